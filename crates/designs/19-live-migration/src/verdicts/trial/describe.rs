//! Says what happened in a run, without saying which steps would have prevented it.

use super::Run;
use crate::model::policy::Step;
use crate::model::system::{Command, Db, Ending, Event, MAX_ATTEMPTS, Part, RETRY_FOR, Sample};
use design_kit::example::duration;
use design_kit::format::{counted, list};

pub(super) fn database(db: Db) -> &'static str {
    ["old database", "new database"][db]
}

pub(crate) fn writes(count: f64) -> String {
    counted(count.round() as u64, "write")
}

pub(super) fn field(part: Part) -> &'static str {
    match part {
        Part::Prepare => "prepare",
        Part::Cutover => "cutover",
        Part::Rollback => "rollback",
        Part::OnTimeout => "on_timeout",
    }
}

pub(crate) fn code(step: Step) -> String {
    match step {
        Step::Sleep(time) => format!("Sleep({})", duration(time)),
        _ => format!("{step:?}"),
    }
}

/// Where the servers are: "60 servers on the old database (blocked)".
pub(super) fn servers(sample: &Sample) -> String {
    let in_use = [Db::Old, Db::New].into_iter().filter(|db| sample.servers[*db] > 0);
    list(in_use.map(|db| {
        let state = if sample.open[db] { "open" } else { "blocked" };
        format!(
            "{} on the {} ({state})",
            counted(sample.servers[db], "server"),
            database(db)
        )
    }))
}

/// Why the cutover, or else the rollback, was never complete.
pub(crate) fn unfinished(run: &Run) -> Option<String> {
    if run.used_before_copy().is_some() {
        return Some("the new database took writes before the 360 million existing rows had been copied to it; replication carries only new commits".into());
    }
    let left_behind = |part, target: Db| {
        let sample = run.at(run.first(Event::Finished(part))?);
        let mut text = format!("`{}` ended with {}", field(part), servers(sample));
        if run.dns_at(sample.at) != target {
            text += &format!("; DNS pointed at the {}", database(target.other()));
        }
        if !sample.open[target] && sample.servers[target] == 0 {
            text += &format!("; the {} was blocked", database(target));
        }
        Some(text)
    };
    if run.ended_without_moving() {
        return left_behind(Part::Cutover, Db::New);
    }
    if let Some((part, step, sample)) = run.last_wait() {
        let place = format!("`{}` in `{}`", code(step), field(part));
        let state = match step {
            Step::WaitForBacklog(_) if sample.backlog >= 0.5 => {
                let db = sample.replicating_from?;
                let state = if sample.open[db] { "open" } else { "blocked" };
                format!(
                    ", with {} in the backlog from the {} ({state})",
                    writes(sample.backlog),
                    database(db)
                )
            }
            Step::Drain => ", with transactions still open".into(),
            _ => String::new(),
        };
        return Some(if run.ending == Some(Ending::Stuck) {
            format!("after ten days, the runbook was still at {place}{state}")
        } else {
            let first = run.first_interrupted(part).filter(|first| *first != step);
            let first = first.map_or(String::new(), |first| format!("the first at `{}` and ", code(first)));
            format!("all {MAX_ATTEMPTS} attempts timed out, {first}the last at {place}{state}")
        });
    }
    if run.ending == Some(Ending::NoWayBack) {
        let [kept, ordered] = [run.kept_old_for()?, run.system.rollback_after?].map(duration);
        return Some(format!(
            "the old database was deleted {kept} after the cutover, and the rollback was ordered after {ordered}"
        ));
    }
    left_behind(Part::Rollback, Db::Old).filter(|_| run.rollback_time().is_none())
}

pub(crate) fn missing(run: &Run) -> Option<String> {
    Some(run.handover()?.explanation())
}

pub(crate) fn failed(run: &Run) -> Option<String> {
    let sample = run.retries_ran_out()?;
    let when = match run.event_at(sample.at)? {
        Event::Began(part, Command::Step(step)) if !matches!(step, Step::Drain | Step::WaitForBacklog(_)) => {
            format!(
                "during `{}` in `{}`, which no timeout interrupts",
                code(step),
                field(part)
            )
        }
        Event::Began(part, Command::Step(step)) if !run.timeout_had_started(sample.at) => format!(
            "during `{}` in `{}` (`timeout` wasn't running: it counts from an attempt's `Block(Source)`)",
            code(step),
            field(part)
        ),
        Event::Began(part, Command::Step(step)) => format!("during `{}` in `{}`", code(step), field(part)),
        Event::Finished(part) => format!("after `{}` had ended", field(part)),
        Event::Deleted => return Some("writes began to fail when the old database was deleted".into()),
        _ => return None,
    };
    Some(format!(
        "the {} of retries ran out {when}, with {}",
        duration(RETRY_FOR),
        servers(sample)
    ))
}

/// Everything that went wrong, or else where the time went.
pub(crate) fn problems(run: &Run) -> String {
    let found = [unfinished(run), missing(run), failed(run)].into_iter().flatten();
    found
        .reduce(|all, next| all + "\n" + &next)
        .unwrap_or_else(|| durations(run))
}

/// Where the time went.
pub(crate) fn durations(run: &Run) -> String {
    let spans = [
        ("the cutover was complete after", run.moved_at()),
        ("the old database was kept for another", run.kept_old_for()),
        ("the rollback took", run.rollback_time()),
    ];
    let spans = list(
        spans
            .iter()
            .filter_map(|(what, time)| Some(format!("{what} {}", duration((*time)?)))),
    );
    let aborted = counted(run.latest().aborted.round() as u64, "aborted write");
    format!("{spans}, with {} and {aborted}", counted(run.timeouts(), "timeout"))
}
