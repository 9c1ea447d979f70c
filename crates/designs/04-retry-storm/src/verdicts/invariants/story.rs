//! Describes the harm that a policy did in a generated case.

use super::process::{Episode, HIDDEN_WITHIN, Process, SERVICE_TIME, SHARDS, Tally, Trouble};
use super::{Harm, SOON};
use crate::model::policy::Next;
use crate::model::system::MAX_BACKOFF;
use crate::model::system::journal::Step;
use crate::verdicts::trial::example::moments::decision;
use design_kit::example::{Draft, Event, Story, duration};
use design_kit::format::{counted, grouped};
use design_kit::invariants::{Counterexample, Violation};
use sim::Time;

const PROCESS: &str = "process";
const DEPENDENCY: &str = "dependency";

/// Tells the story up to now, when `tally` has just been measured.
pub(super) fn tell(process: &Process, harm: Harm, tally: &Tally) -> Counterexample {
    let now = process.clock();
    let (latest, earlier) = process.episodes.split_last().expect("a fault has started");
    let (name, lasted) = (name(latest.trouble), duration(length(latest, now)));
    let mut story = Story::new([PROCESS, DEPENDENCY]);
    let traffic = "the process gets 40 requests/s, or fewer during long healthy periods";
    story.push(Event::new(Time::ZERO, traffic).on(PROCESS));
    for episode in earlier {
        let text = format!("{} for {}", start(episode.trouble), duration(length(episode, now)));
        story.push(
            Event::fault(episode.from, text)
                .then("your policy recovers")
                .on(DEPENDENCY),
        );
    }
    story.push(Event::fault(latest.from, start(latest.trouble)).on(DEPENDENCY));
    if let Some((at, skipped)) = latest.skip {
        let text = format!("the fault continues; the test skips {} of calls", duration(skipped));
        story.push(Event::new(at, text).on(PROCESS));
    }
    if let Some(until) = latest.until {
        let text = format!("the fault ends after {lasted}; up to 2% of attempts are lost from now on");
        story.push(Event::new(until, text).on(DEPENDENCY));
    }
    let mut decisions = tally.decisions.iter().rev().chain(&latest.latest_retry);
    if let Some(event) = decisions.find_map(|step| quote(harm, step)) {
        story.push(event.on(PROCESS));
    }
    let result = format!("your policy {}", result(harm, tally, latest.retries));
    story.push(Event::failure(now, &result).on(PROCESS));

    let when = match latest.until {
        Some(until) => format!("{} after the end of {name} that lasted {lasted}", duration(now - until)),
        None => format!("{lasted} into {name}"),
    };
    let history = match earlier.len() as u64 {
        0 if latest.from == SOON => String::new(),
        0 => format!(" (the process had been healthy for {})", duration(latest.from)),
        count => format!(" (it had recovered from {})", counted(count, "earlier fault")),
    };
    let (title, wanted, ask) = wording(harm);
    let violation = Violation { observed: format!("{result}, {when}{history}"), wanted, ask };
    Counterexample::new(violation, Draft::story(title, story))
}

/// Tells the story of a process that had low traffic and no fault, all of which `tally` measured.
pub(super) fn tell_quiet_day(tally: &Tally) -> Counterexample {
    let harm = Harm::FailsWhenQuiet;
    let mut story = Story::new([PROCESS, DEPENDENCY]);
    story.push(Event::new(Time::ZERO, "the process gets one request every 5 s").on(PROCESS));
    story.push(Event::fault(Time::ZERO, "5% of first attempts are lost; nothing else fails").on(DEPENDENCY));
    if let Some(event) = tally.decisions.iter().rev().find_map(|step| quote(harm, step)) {
        story.push(event.on(PROCESS));
    }
    let result = format!("your policy {}", result(harm, tally, 0));
    story.push(Event::failure(tally.length, &result).on(PROCESS));

    let (title, wanted, ask) = wording(harm);
    let violation = Violation { observed: format!("{result}, at one request every 5 s"), wanted, ask };
    Counterexample::new(violation, Draft::story(title, story))
}

fn length(episode: &Episode, now: Time) -> Time {
    episode.until.unwrap_or(now) - episode.from
}

fn start(trouble: Trouble) -> String {
    match trouble {
        Trouble::Errors(percent) => format!("{percent}% of attempts fail immediately"),
        Trouble::Slowdown(100) => "the dependency stalls".into(),
        Trouble::Slowdown(lost) => format!("the dependency slows to {}% of its capacity", 100 - lost),
        Trouble::DeadShard(shard) => format!("shard {shard} goes down"),
    }
}

fn name(trouble: Trouble) -> String {
    match trouble {
        Trouble::Errors(percent) => format!("a period of {percent}% errors"),
        Trouble::Slowdown(100) => "a stall".into(),
        Trouble::Slowdown(_) => "a slowdown".into(),
        Trouble::DeadShard(shard) => format!("an outage of shard {shard}"),
    }
}

/// The row for a decision, if it contributed to the harm.
fn quote(harm: Harm, step: &Step) -> Option<Event> {
    let (seen, retry_at) = match *step {
        Step::Failed(seen, Next::Retry(delay)) => (seen, Some(seen.waited + delay.min(MAX_BACKOFF))),
        Step::Failed(seen, Next::GiveUp) | Step::Rejected(seen) => (seen, None),
        _ => return None,
    };
    let is_abandoned = retry_at.is_none_or(|waited| waited + SERVICE_TIME > HIDDEN_WITHIN);
    let contributed = match harm {
        Harm::MultipliesLoad | Harm::StaysOverloaded => retry_at.is_some(),
        Harm::RejectsHealthyShards | Harm::KeepsRejecting => seen.tries == 0,
        Harm::SavesNothing | Harm::FailsWhenQuiet => is_abandoned,
        Harm::StopsHidingLosses(shard) => {
            is_abandoned && seen.tries > 0 && shard.is_none_or(|shard| shard == seen.shard as usize)
        }
    };
    decision(seen.now, step).filter(|_| contributed)
}

/// Completes "your policy …".
fn result(harm: Harm, tally: &Tally, retries: u64) -> String {
    let [attempts, requests, saved, rejected] =
        [tally.attempts, tally.requests, tally.saved, tally.rejected()].map(grouped);
    let (period, quickly) = (duration(tally.length), duration(HIDDEN_WITHIN));
    match harm {
        Harm::MultipliesLoad => format!("sent {attempts} attempts for {requests} requests in {period}"),
        Harm::SavesNothing => {
            format!("saved {saved} of {requests} requests with a retry in {period}, and rejected {rejected} locally")
        }
        Harm::RejectsHealthyShards => {
            format!("rejected {rejected} of {requests} requests for healthy shards in {period}")
        }
        Harm::StaysOverloaded => format!(
            "had retried {} since the fault began, and the dependency still had {} of work queued",
            counted(retries, "time"),
            duration(tally.backlog)
        ),
        Harm::KeepsRejecting => {
            let only = (0..SHARDS).find(|&shard| tally.rejections[shard] == tally.rejected());
            let which = only.map_or(String::new(), |shard| format!(", all for shard {shard}"));
            format!("still rejected {rejected} of {requests} requests in {period}{which}")
        }
        Harm::StopsHidingLosses(None) => {
            let hidden: u64 = tally.hidden.iter().sum();
            let lost = counted(hidden + tally.exposed, "lost attempt");
            format!("hid {hidden} of the last {lost} with a response within {quickly}")
        }
        Harm::StopsHidingLosses(Some(shard)) => {
            format!("still hid none of shard {shard}'s lost attempts with a response within {quickly}")
        }
        Harm::FailsWhenQuiet => {
            let missed = grouped(tally.rejected() + tally.exposed);
            format!("left {missed} of {requests} requests in {period} without a successful response within {quickly}")
        }
    }
}

/// The story's title, what the task wants, and the question.
fn wording(harm: Harm) -> (&'static str, &'static str, &'static str) {
    const WHAT_LIMITS: &str = "what limits your retries, and how does that limit depend on what happened earlier?";
    match harm {
        Harm::MultipliesLoad => (
            "Retries multiplied the load",
            "the load must stay limited when most attempts fail, whenever that starts and however long it lasts",
            WHAT_LIMITS,
        ),
        Harm::SavesNothing => (
            "Retries no longer helped",
            "your policy must do better than no retries whenever 20% of attempts fail, however long that lasts",
            "does anything that happened earlier make this retry less likely to succeed?",
        ),
        Harm::RejectsHealthyShards => (
            "Requests for healthy shards were never sent",
            "the healthy shards must be served for as long as the other one is down",
            "what does one shard's outage tell you about the other nine?",
        ),
        Harm::StaysOverloaded => (
            "The overload outlasted the fault",
            "the dependency must recover by itself from a brief fault, whatever happened before it",
            WHAT_LIMITS,
        ),
        Harm::KeepsRejecting => (
            "The rejections outlasted the fault",
            "a shard that has recovered is healthy, and must be served again",
            "what does your policy need to see before it resumes sending, and when will it see that?",
        ),
        Harm::StopsHidingLosses(_) => (
            "Lost attempts were no longer hidden",
            "lost attempts must be hidden quickly again once a fault is over",
            "what did the fault change in your policy's state, and what changes it back?",
        ),
        Harm::FailsWhenQuiet => (
            "A quiet process did not hide its lost attempts",
            "lost attempts must be hidden quickly at low traffic too, however long that lasts",
            "what does your policy need to see before it retries, and how often does a quiet process see that?",
        ),
    }
}
