//! Explains a made-up rollout that ended in a mistake.

use super::metrics::{Episodes, Rollout, UPDATED, USUAL_ERRORS};
use super::rules::{Failure, Mistake};
use super::{Defect, Noise};
use crate::model::policy::Observation;
use crate::model::system::{REGIONS, System};
use crate::verdicts::wording::{FLEET, ROLLOUT, decision, format_harm};
use design_kit::example::{Draft, Event, Story, duration};
use design_kit::format::{grouped, list};
use design_kit::invariants::{Counterexample, Violation};
use sim::Time;

pub(super) fn explain(rollout: &Rollout, failure: &Failure) -> Counterexample {
    let (last, ..) = failure.calls.last().expect("the mistake is a call");
    let (now, system) = (last.since_start, System::default());
    let [title, action, wanted, ask] = texts(failure.mistake);

    let mut story = Story::new([ROLLOUT, FLEET]);
    let quality = if rollout.defect.is_some() { "bad" } else { "good" };
    let start = format!("a {quality} change goes to 20 machines");
    story.push(Event::new(Time::ZERO, start).on(ROLLOUT).message(ROLLOUT, FLEET));
    for (seen, next, holds) in &failure.calls {
        let is_harmless = seen.since_start <= rollout.onset || failure.crashed == 0;
        story.push(decision(seen, *next, *holds, &system, is_harmless));
    }
    // A fault follows any call at the same time, which didn't see it.
    let mut clauses = Vec::new();
    for (at, text) in faults_before(now, rollout) {
        story.push(Event::fault(at, text.replace('`', "")).on(FLEET));
        clauses.push(format!("at {}, {text}", duration(at)));
    }
    story.push(damage(failure, last, &system).on(FLEET));

    if rollout.is_dormant && now <= rollout.onset {
        clauses.push("no machine has read the rows".into());
    } else if clauses.is_empty() {
        clauses.push("every machine is healthy".into());
    }
    let observed = format!(
        "in a made-up rollout, {}; at {}, this policy {action} stage {}",
        clauses.join("; "),
        duration(now),
        last.stage
    );
    Counterexample::new(Violation { observed, wanted, ask }, Draft::story(title, story))
}

/// The noise and the defect that began before `now`, in order. Each is a clause in the present tense.
fn faults_before(now: Time, rollout: &Rollout) -> Vec<(Time, String)> {
    let mut faults = Vec::new();
    let mut add = |at: Time, text: String| {
        if at < now {
            faults.insert(faults.partition_point(|(earlier, _)| *earlier <= at), (at, text));
        }
    };
    if let Some(Episodes { start, noise }) = rollout.spikes {
        let (rate, length) = (USUAL_ERRORS.0 + noise.size as f64, length(noise));
        add(
            start,
            format!("an unrelated spike raises the error rate to {rate}% on all machines {length}"),
        );
    }
    if let Some(Episodes { start, noise }) = rollout.restarts {
        let (one_in, length) = (noise.size, length(noise));
        add(
            start,
            format!("unrelated restarts keep 1 in {one_in} of all machines down {length}"),
        );
    }
    if let Some(defect) = rollout.defect {
        add(rollout.onset, describe(defect, rollout.is_dormant));
    }
    faults
}

fn length(Noise { count, lasts, gap, .. }: Noise) -> String {
    match count {
        1 => format!("for {}", duration(lasts)),
        _ => format!("for {} ({count} episodes, {} apart)", duration(lasts), duration(gap)),
    }
}

fn describe(defect: Defect, is_dormant: bool) -> String {
    let name = |region: &usize| format!("`seen.regions[{region}]`");
    let rows = if is_dormant {
        "the rows are read for the first time, and"
    } else {
        "the rows"
    };
    match defect {
        Defect::Crash(100) => format!("{rows} crash every updated machine"),
        Defect::Crash(percent) => format!("{rows} crash {percent}% of the updated machines"),
        Defect::RegionsCrash(regions) => format!(
            "{rows} crash {}% of the updated machines: all of those in {}",
            regions.iter().map(|&region| 5 * REGIONS[region]).sum::<u64>(),
            list(regions.iter().map(name))
        ),
        Defect::Errors { percent, region, ramp } => {
            let place = region.as_ref().map_or_else(|| "every region".into(), name);
            match ramp {
                None => format!("{rows} fail {percent}% of the updated machines' requests in {place}"),
                Some(ramp) => format!(
                    "a leak in {place} starts to fail requests on machines that have had the rows for 3 h, rising to \
                     {percent}% over {}",
                    duration(ramp)
                ),
            }
        }
    }
}

/// The story's title, what the policy did, what the task wants instead, and a question.
fn texts(mistake: Mistake) -> [&'static str; 4] {
    const GOOD: &str = "a good change must finish, even on a day with unrelated error spikes and restarts";
    const BAD: &str = "a bad change must be stopped, whenever its fault appears";
    match mistake {
        Mistake::AdvancesUnread => [
            "Dormant rows got past the first stage",
            "advances from",
            "a dormant fault must cause little harm, however long it stays dormant",
            "what has all that time shown about rows that no machine has read?",
        ],
        Mistake::AdvancesFault => [
            "A visible fault spread",
            "advances from",
            BAD,
            "which fields of `seen` showed the fault in that call, and why didn't they keep your policy from advancing?",
        ],
        Mistake::HoldsFault => [
            "A bad change stayed in place",
            "is still holding in",
            BAD,
            "what happens to the updated machines' users while your policy holds?",
        ],
        Mistake::HoldsGoodChange => [
            "A good change was stuck",
            "is still holding in",
            GOOD,
            "what is your policy still waiting for, after a total of 24 h with normal metrics?",
        ],
        Mistake::StopsGoodChange => [
            "A good change was stopped",
            "stops the rollout in",
            GOOD,
            "would your policy have seen the same symptoms without this change?",
        ],
        Mistake::FreezesNeedlessly => [
            "All data was frozen needlessly",
            "activates the kill switch in",
            "a bad change must cause no needless data freeze",
            "what other data was waiting to go out to the fleet?",
        ],
        Mistake::LeavesMachinesDown => [
            "Crashed machines stayed down",
            "rolls back in",
            "a bad change must cause few manual repairs, whichever stage its fault appears in",
            "how does a crashed machine find out what your policy decided?",
        ],
    }
}

/// The story's last row.
fn damage(failure: &Failure, last: &Observation, system: &System) -> Event {
    let now = last.since_start;
    let (at, text) = match failure.mistake {
        Mistake::AdvancesUnread => (
            now,
            "the rows will crash machines when they are read, and 200 have them instead of 20".into(),
        ),
        Mistake::AdvancesFault => {
            let machines = grouped(UPDATED[last.stage as usize].into());
            (now, format!("{machines} machines have the bad rows"))
        }
        Mistake::HoldsFault => {
            let harm = format_harm(failure.harm);
            (
                now,
                format!("the change has caused {harm} of harm, and is still in place"),
            )
        }
        Mistake::HoldsGoodChange => (now, "the change is neither finished nor stopped".into()),
        Mistake::StopsGoodChange => (now, "the change is withdrawn, although it did no harm".into()),
        Mistake::FreezesNeedlessly => (
            now,
            "all data is frozen for 8 h, although no machine has crashed".into(),
        ),
        Mistake::LeavesMachinesDown => {
            let machines = grouped(failure.crashed.into());
            let text = format!("the rollback ends, and {machines} machines are still down");
            (now + system.rollback_time, text)
        }
    };
    Event::failure(at, text)
}
