//! Illustrates a failure with the steps that led to it, and failed writes with a chart as well.

use super::describe::{code, database, field, servers, writes};
use super::{COST, CUTOVER_TIME, FAILED, Gap, Handover, MISSING, PAUSE, Run, SWITCH_TIME};
use crate::model::policy::Step;
use crate::model::system::{self, Command, Db, Ending, Entry, Fault, Part, RETRY_FOR, SERVERS, Sample, hours};
use design_kit::example::{Draft, Event, Story, duration};
use design_kit::format::{counted, grouped};
use design_kit::trial::Objective;
use figures::{About, TimeSeries};
use sim::{Time, ms, secs};

const RUNBOOK: &str = "runbook";
const CLIENTS: &str = "clients";
/// Enough for the longest list of steps. Twenty attempts wouldn't fit in an example.
const MAX_ROWS: usize = 24;

pub(crate) fn of(run: &Run, unmet: &Objective) -> Draft {
    let totals = run.latest();
    let peak_of = |value: fn(&Sample) -> f64| {
        let higher = |peak, next| if value(next) > value(peak) { next } else { peak };
        run.samples.iter().reduce(higher).unwrap_or(totals).at
    };
    // The futile attempts after a forced move would crowd out its harm.
    if (*unmet == MISSING || (run.never_met(unmet) && run.forced_at().is_some()))
        && let Some(handover) = run.handover()
    {
        let end = peak_of(Sample::missing).max(handover.first_write.at);
        return Draft::story(
            "Clients wrote to an outdated database",
            missing_writes(run, &handover, end),
        );
    }
    if *unmet == FAILED
        && let Some(sample) = run.retries_ran_out()
    {
        let mut story = steps(run, phase_start(run, sample.at), sample.at);
        if let Some(event) = stray_reconnection(run, sample) {
            story.push(event);
        }
        story.push(Event::new(
            sample.at,
            format!("retries begin to run out, with {}", servers(sample)),
        ));
        let end = peak_of(|sample| sample.failed);
        let text = format!("{} have failed; {}", writes(totals.failed), pauses(run.at(end)));
        story.push(Event::failure(end, text));
        return Draft::chart("Writes ran out of retries", story, |about| {
            rejections(about, run, sample.at)
        });
    }
    if *unmet == SWITCH_TIME
        && let Some((began, ended)) = run.switch()
    {
        let mut story = steps(run, began, ended);
        let text = format!(
            "the last server moves, {} after the switch began",
            duration(ended - began)
        );
        story.push(Event::failure(ended, text).on(RUNBOOK));
        return Draft::story("The switch took too long", story);
    }
    let (title, (at, text)) = if *unmet == COST {
        let at = peak_of(|sample| sample.cost);
        let text = format!("the cost reaches ${}", grouped(totals.cost.round() as u64));
        ("Both databases ran for too long", (at, text))
    } else if *unmet == PAUSE || *unmet == FAILED {
        let at = peak_of(if *unmet == PAUSE { |s| s.paused } else { |s| s.failed });
        let text = format!("{}, with {} aborted", pauses(run.at(at)), writes(run.at(at).aborted));
        ("Clients were interrupted too much", (at, text))
    } else if run.ending == Some(Ending::NoWayBack) && *unmet != CUTOVER_TIME {
        ("The old database was deleted too soon", late_ending(run, unmet))
    } else {
        ("The move wasn't complete in time", late_ending(run, unmet))
    };
    let start = if *unmet == COST || run.used_before_copy().is_some() {
        Time::ZERO
    } else if *unmet == PAUSE || *unmet == FAILED {
        // These totals include the cutover.
        after_preparation(run, at)
    } else if run.ending == Some(Ending::NoWayBack) && *unmet != CUTOVER_TIME {
        at
    } else {
        phase_start(run, at)
    };
    // Later attempts repeat the first, or suffer from what it left behind.
    let gave_up = run.ending == Some(Ending::GaveUp) && run.never_met(unmet) && run.last_wait().is_some();
    let first_attempt = (run.log.iter())
        .find(|entry| gave_up && entry.at >= start && entry.event == system::Event::Finished(Part::OnTimeout));
    let mut story = steps(run, start, first_attempt.map_or(at, |entry| entry.at));
    story.push(Event::failure(at, text).on(RUNBOOK));
    Draft::story(title, story)
}

/// The latest time that connections expired and moved to a blocked database, where servers are still being rejected.
fn stray_reconnection(run: &Run, failing: &Sample) -> Option<Event> {
    let moves_servers = |at| match run.log_until(at).last() {
        Some(&Entry { at: began, event: system::Event::Began(_, Command::Step(step)), .. }) => {
            step == Step::DeployProxy || (began == at && matches!(step, Step::Disconnect(_) | Step::PointDns(_)))
        }
        _ => false,
    };
    run.samples.windows(2).rev().find_map(|pair| {
        let (before, after) = (&pair[0], &pair[1]);
        let db = [Db::Old, Db::New]
            .into_iter()
            .find(|db| after.servers[*db] > before.servers[*db])?;
        let is_recent = after.at <= failing.at && failing.at <= after.at + RETRY_FOR;
        let is_stuck = !after.open[db] && failing.writing_to(db) < failing.servers[db];
        (is_recent && is_stuck && !moves_servers(after.at)).then(|| {
            let text = format!(
                "routine reconnection moves {} to the {}, which is blocked",
                counted(after.servers[db] - before.servers[db], "server"),
                database(db)
            );
            Event::new(after.at, text).message(CLIENTS, database(db))
        })
    })
}

/// The first and last moments whose steps explain the missing writes.
fn blamed_period(run: &Run, handover: &Handover<'_>) -> (Time, Time) {
    let end = handover.later_write().unwrap_or(handover.first_write).at;
    match (handover.gap(), handover.copy) {
        (_, Some((_, copied))) if handover.peak_missing() - handover.missed_by_copy() < 0.5 => (handover.start, copied),
        // The rollback only revealed a gap that the cutover's last attempt had left.
        (Some((at, gap)), _) if at < handover.start => {
            let retry =
                (run.log_until(at).iter()).rfind(|entry| entry.event == system::Event::Finished(Part::OnTimeout));
            let start = retry.filter(|_| gap != Gap::Reversed).map(|entry| entry.at);
            (start.unwrap_or(after_preparation(run, at)), handover.start - ms(1))
        }
        (Some((at, _)), _) if at < phase_start(run, end) => (Time::ZERO, end),
        _ => (phase_start(run, end), end),
    }
}

fn missing_writes(run: &Run, handover: &Handover<'_>, end: Time) -> Story {
    let (source, target) = (database(handover.source), database(handover.source.other()));
    let (at, (first, last)) = (handover.first_write.at, blamed_period(run, handover));
    let mut story = steps(run, first, last.min(end));
    if let Some((gap, _)) = handover.gap() {
        story.push(Event::new(gap, format!("the {source} takes writes that nothing replicates")).on(source));
    }
    if let Some(ordered) = run
        .first(system::Event::RollbackOrdered)
        .filter(|ordered| last < *ordered && *ordered <= end)
    {
        let mut text = "a rollback is ordered".to_owned();
        if at < ordered {
            text += &format!(", with {} missing so far", writes(run.at(ordered - ms(1)).missing()));
        }
        story.push(Event::fault(ordered, text).on(RUNBOOK));
    }
    if let Some((_, Gap::Until(began))) = handover.gap()
        && began > last
    {
        story.push(Event::new(began, format!("replication from the {source} begins")).message(source, target));
    }
    let mut text = format!("the {target} begins to take writes");
    if let Some(writes) = handover.lacking() {
        text += &format!(", and lacks {writes}");
    }
    let uncommitted = handover.will_commit(handover.first_write);
    if uncommitted >= 0.5 {
        text += &format!("; open transactions have yet to commit {}", writes(uncommitted));
    }
    story.push(Event::new(at, text).message(CLIENTS, target));
    if let Some(sample) = handover.later_write().filter(|sample| sample.at <= end) {
        story.push(
            Event::new(sample.at, format!("the {source} isn't blocked, and takes writes too")).message(CLIENTS, source),
        );
    }
    let text = format!(
        "the total missing peaks at {}, counting any that arrived late",
        writes(run.peak_missing())
    );
    story.push(Event::failure(end, text).on(CLIENTS));
    story
}

fn pauses(sample: &Sample) -> String {
    let total = duration(secs(sample.paused.round() as u64));
    format!("the pauses add up to {total} (the mean across servers)")
}

/// The last row for a cutover or rollback that was slow, or never complete.
fn late_ending(run: &Run, unmet: &Objective) -> (Time, String) {
    if let Some(at) = run.used_before_copy() {
        return (
            at,
            "the new database takes writes, but the rows haven't been copied".into(),
        );
    }
    let part = if *unmet == CUTOVER_TIME {
        Part::Cutover
    } else {
        Part::Rollback
    };
    if let (Part::Rollback, Some(ordered), Some(took)) =
        (part, run.first(system::Event::RollbackOrdered), run.rollback_time())
    {
        return (
            ordered + took,
            format!("the rollback is complete, {} after the order", duration(took)),
        );
    }
    if let Some(at) = run.first(system::Event::Finished(part)) {
        return (at, format!("no steps remain, with {}", servers(run.at(at))));
    }
    let text = match run.ending {
        Some(Ending::NoWayBack) => "there is no database to go back to",
        Some(Ending::GaveUp) => "every later attempt has timed out too",
        _ => "the step is still running, and the migration is abandoned",
    };
    (
        run.first(system::Event::Deleted).unwrap_or(run.latest().at),
        text.into(),
    )
}

/// Times count from the latest switch, because its seconds would be invisible beside the hours of preparation.
fn origin(run: &Run, end: Time) -> Time {
    let log = run.log_until(end);
    let switch = log
        .iter()
        .rfind(|entry| matches!(entry.event, system::Event::SwitchBegan | system::Event::RollbackOrdered));
    switch.or(log.last()).map_or(Time::ZERO, |entry| entry.at)
}

/// The times of the copy and the catch-up answer the worksheet, so they appear only if they are to blame.
fn after_preparation(run: &Run, end: Time) -> Time {
    let prepared = origin(run, end).min(run.first(system::Event::SwitchBegan).unwrap_or(end));
    prepared.max(hours(1)) - hours(1)
}

/// Where a story of the cutover or rollback that was running at `end` starts.
fn phase_start(run: &Run, end: Time) -> Time {
    let ordered = run.first(system::Event::RollbackOrdered).filter(|at| *at <= end);
    ordered.unwrap_or(after_preparation(run, end))
}

fn steps(run: &Run, start: Time, end: Time) -> Story {
    let mut story = Story::new([RUNBOOK, database(Db::Old), database(Db::New), CLIENTS]).starting_at(origin(run, end));
    let mut rows = Vec::from_iter(
        run.log_until(end)
            .iter()
            .filter_map(|entry| Some((entry.at, row(run, entry)?))),
    );
    let hidden = rows.partition_point(|(at, _)| *at < start);
    let shown = rows.split_off(rows.len().saturating_sub(MAX_ROWS).max(hidden));
    if !rows.is_empty() {
        story.push(Event::new(
            shown.first().map_or(end, |(at, _)| *at),
            format!("({} not shown)", counted(rows.len() as u64, "earlier event")),
        ));
    }
    for (_, event) in shown {
        story.push(event);
    }
    story
}

fn row(run: &Run, &Entry { at, source, event }: &Entry) -> Option<Event> {
    let lane = |side| database(source.resolve(side));
    Some(match event {
        system::Event::Began(part, Command::Step(step)) => {
            let row = Event::new(at, format!("{} runs {}", field(part), code(step)));
            match step {
                Step::Block(side) | Step::Open(side) | Step::Disconnect(side) => row.message(RUNBOOK, lane(side)),
                Step::ReplicateFrom(side) => row.message(lane(side), database(source.resolve(side).other())),
                Step::CopyRows => row.message(database(source), database(source.other())),
                Step::PointDns(_) | Step::DeployProxy => row.message(RUNBOOK, CLIENTS),
                Step::Drain | Step::Sleep(_) | Step::WaitForBacklog(_) => row.on(RUNBOOK),
            }
        }
        system::Event::FaultBegan => {
            let what = match run.system.fault? {
                Fault::LongTransaction => "a transaction is open, and is due to commit in",
                Fault::Stall => "replication stalls for",
                Fault::ForgottenWorker => return None,
            };
            Event::fault(at, format!("{what} {}", duration(run.system.fault_duration))).on(database(source))
        }
        system::Event::TimedOut => Event::new(at, "the step times out").on(RUNBOOK),
        system::Event::RollbackOrdered => {
            Event::fault(at, "a rollback is ordered, so the new database is now the source").on(RUNBOOK)
        }
        system::Event::Deleted => Event::new(at, "the old database is deleted").on(database(source)),
        system::Event::Began(..) | system::Event::Finished(_) | system::Event::SwitchBegan => return None,
    })
}

/// The seconds around the first failed write, with the steps that affect clients.
fn rejections(about: About, run: &Run, first_failure: Time) -> TimeSeries {
    let start = first_failure.max(RETRY_FOR + ms(5_000)) - RETRY_FOR - ms(5_000);
    let origin = origin(run, first_failure).as_secs();
    let points = |value: fn(&Sample) -> u64| {
        let times = (0..=140).map(move |tick| start + ms(250) * tick);
        times.map(move |at| (at.as_secs() - origin, value(run.at(at)) as f64))
    };
    let mut chart = TimeSeries::new(about, "servers", "")
        .line("writing to old", points(|sample| sample.writing_to(Db::Old)))
        .line("writing to new", points(|sample| sample.writing_to(Db::New)))
        .line(
            "rejected",
            points(|sample| SERVERS - sample.writing_to(Db::Old) - sample.writing_to(Db::New)),
        )
        .range(0.0, 1.05 * SERVERS as f64)
        .deadline(first_failure.as_secs() - origin, "retries run out");
    for entry in run.log_until(first_failure).iter().filter(|entry| entry.at >= start) {
        if let system::Event::Began(
            _,
            Command::Step(step @ (Step::Block(_) | Step::PointDns(_) | Step::Disconnect(_))),
        ) = entry.event
        {
            chart = chart.mark(entry.at.as_secs() - origin, code(step));
        }
    }
    chart
}
