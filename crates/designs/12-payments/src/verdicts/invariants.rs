//! Checks a policy on made-up payments that are older, or have had more attempts, than the runs cover.

use crate::model::policy::{Action, Answer, Payment, SearchResult, hours};
use crate::model::system::{RESOLVE_WITHIN, TURN_INTERVAL};
use crate::verdicts::duration::format_duration;
use crate::verdicts::trial::example::story::{CHECKOUT, PROVIDER, WORKER, decide};
use design_kit::example::{Draft, Event, Story};
use design_kit::format::counted;
use design_kit::invariants::{Counterexample, Violation};
use design_kit::units::mins;
use sim::{Time, secs};

/// These include the last minute in which a search can miss a charge, and the first in which its key has expired.
/// The oldest outlasts a timer of 90 days.
const AGES_IN_MINUTES: [u64; 16] = [
    2, 20, 45, 59, 90, 180, 360, 720, 1_410, 1_441, 1_800, 2_880, 6_000, 14_400, 43_200, 144_000,
];
/// The longest time that a charge takes to reach the search index.
const MAX_SEARCH_LAG: Time = hours(1);
/// The longest time that a retry takes to reach the provider, as the task states.
const MAX_RETRY_DELAY: Time = mins(1);
/// How many payments the task says that one worker may handle. That exhausts a budget that is never refilled.
const PAYMENTS: usize = 100_000;

/// Each payment, and how long ago its card was charged, if it was.
fn cases(retention: Time) -> Vec<(Payment, Option<Time>)> {
    // This comes last, so that a policy that ignores expiry is shown a key that has plainly expired.
    let nearly_expired = retention - MAX_RETRY_DELAY + secs(1);
    let mut cases = Vec::new();
    for age in AGES_IN_MINUTES.map(mins).into_iter().chain([nearly_expired]) {
        let counts = [0, 1, 2, 3, (age.as_ns() / TURN_INTERVAL.mean().as_ns()) as u32];
        for (refusals, timeouts) in counts
            .into_iter()
            .flat_map(|refusals| counts.map(|timeouts| (refusals, timeouts)))
        {
            // The card may have been charged by the first attempt, by the latest one, or not at all.
            let charge_ages: &[Option<Time>] = match (refusals, timeouts) {
                (0, 0) => &[],
                (_, 0) => &[None],
                (0, 1) => &[None, Some(age)],
                _ => &[None, Some(age), Some(mins(1))],
            };
            let payment = |reordered| Payment { age, refusals, timeouts, reordered, search: SearchResult::NotSearched };
            for &charge_age in charge_ages {
                cases.extend([(payment(false), charge_age), (payment(true), charge_age)]);
            }
        }
    }
    cases
}

/// Describes the first made-up payment that the policy mishandles, if there is one. One instance handles them all, over
/// and over, as it would in a worker that has been running for a long time.
pub(crate) fn first_violation(answer: &dyn Fn() -> Answer, retention: Time) -> Option<Counterexample> {
    let (mut policy, cases, mut calls) = (answer(), cases(retention), Vec::new());
    for (handled, &(payment, charge_age)) in cases.iter().cycle().take(PAYMENTS).enumerate() {
        calls.clear();
        let Some(mistake) = mistake(&mut policy, payment, charge_age, retention, &mut calls) else {
            continue;
        };
        let Payment { age, refusals, timeouts, reordered, .. } = payment;
        let (history, lag) = (history(payment, charge_age), lag(&calls, charge_age));
        let mut observed = format!(
            "a made-up payment had age: {}, refusals: {refusals}, timeouts: {timeouts} and reordered: {reordered}. \
             {history}{lag}. Your policy {mistake}",
            format_duration(age)
        );
        if handled >= cases.len() {
            let earlier = counted(handled as u64, "payment");
            observed += &format!(". It had already handled {earlier} correctly, including this kind");
        }
        let violation = Violation {
            observed,
            wanted: "every order must be resolved in time, with the right status and no avoidable charge or lost sale",
            ask: "what could have happened to this payment at the provider, and is your action right in each case?",
        };
        let story = tell(payment, charge_age, retention, &calls, mistake);
        return Some(Counterexample::new(
            violation,
            Draft::story("A pending order was mishandled", story),
        ));
    }
    None
}

/// Follows one payment against a healthy provider, and adds the policy's decisions to `calls`. `charge_age` says how
/// long ago the card was charged, if it was.
fn mistake(
    policy: &mut Answer,
    initial: Payment,
    charge_age: Option<Time>,
    retention: Time,
    calls: &mut Vec<(Payment, Action)>,
) -> Option<&'static str> {
    let charged = charge_age.is_some();
    let mut call = |payment| {
        let action = policy.decide(&payment);
        calls.push((payment, action));
        action
    };
    let mut waited = Time::ZERO;
    Some(loop {
        if waited >= RESOLVE_WITHIN {
            break "left the order pending for five minutes";
        }
        let payment = Payment { age: initial.age + waited, ..initial };
        let charge_is_older_than = |limit| charge_age.is_some_and(|age| age + waited >= limit);
        let mut action = call(payment);
        if action == Action::Search {
            let search = if charge_is_older_than(MAX_SEARCH_LAG) {
                SearchResult::Found
            } else {
                SearchResult::NotFound
            };
            action = call(Payment { search, ..payment });
        }
        match action {
            Action::Wait | Action::Search => waited += TURN_INTERVAL.mean(),
            Action::MarkPaid if !charged => break "marked the order as paid",
            Action::Cancel if charged => break "cancelled the order",
            Action::Cancel if !payment.reordered => break "cancelled the shopper's only order",
            Action::Retry | Action::RetryWithNewKey if payment.reordered && payment.timeouts == 0 => {
                break "charged the shopper for both orders";
            }
            Action::Retry if charge_is_older_than(retention) => break "charged the card again with an expired key",
            Action::Retry if charge_age.is_some_and(|age| expires_in_flight(age + waited, retention)) => {
                break "charged the card again with a key that expired while the retry was in flight";
            }
            Action::RetryWithNewKey if charged => break "charged the card again with a new key",
            _ => return None,
        }
    })
}

/// Whether the slowest retry arrives too late for a key that is still valid when it is sent. A margin of exactly that
/// delay is enough, because the provider received the key a moment after the first attempt was sent.
fn expires_in_flight(key_age: Time, retention: Time) -> bool {
    key_age < retention && key_age + MAX_RETRY_DELAY > retention
}

fn history(initial: Payment, charge_age: Option<Time>) -> &'static str {
    match charge_age {
        None => "No attempt had charged the card",
        Some(age) if age == initial.age => "Its first attempt timed out, but had charged the card",
        Some(_) => "Its latest attempt timed out a minute ago, but had charged the card",
    }
}

/// Says so if the latest search missed a charge.
fn lag(calls: &[(Payment, Action)], charge_age: Option<Time>) -> &'static str {
    let mut results = calls.iter().map(|(payment, _)| payment.search);
    match results.rfind(|search| *search != SearchResult::NotSearched) {
        Some(SearchResult::NotFound) if charge_age.is_some() => ", too recently for the search to find",
        _ => "",
    }
}

/// Times count from the order, so they equal the payment's age.
fn tell(
    initial: Payment,
    charge_age: Option<Time>,
    retention: Time,
    calls: &[(Payment, Action)],
    mistake: &str,
) -> Story {
    let mut story = Story::new([CHECKOUT, PROVIDER, WORKER]);
    story.push(Event::new(Time::ZERO, "checkout sends the order's first attempt").on(CHECKOUT));
    let is_too_slow = |payment: &Payment| {
        charge_age.is_some_and(|age| expires_in_flight(age + (payment.age - initial.age), retention))
    };
    let slow_retry = calls
        .last()
        .filter(|(payment, action)| *action == Action::Retry && is_too_slow(payment));
    let end = match calls.last() {
        Some((payment, _)) if slow_retry.is_some() => payment.age + MAX_RETRY_DELAY,
        Some((payment, action)) if !matches!(action, Action::Wait | Action::Search) => payment.age,
        _ => initial.age + RESOLVE_WITHIN,
    };
    if let Some(at) = charge_age.map(|age| initial.age - age) {
        let charge = "an attempt charges the card, and the provider stores its key; the response is lost";
        story.push(Event::fault(at, charge).on(PROVIDER));
        if at + retention <= end {
            story.push(Event::new(at + retention, "the provider deletes the key").on(PROVIDER));
        }
    } else {
        story.push(Event::fault(initial.age, "no attempt so far has reached the provider").on(PROVIDER));
    }
    if initial.reordered {
        story.push(Event::new(initial.age, "by now, the shopper has ordered the basket again").on(CHECKOUT));
    }
    for (payment, action) in calls {
        story.push(Event::decision(payment.age, decide(payment, *action)).on(WORKER));
    }
    if slow_retry.is_some() {
        let text = format!(
            "the retry reaches the provider, after {}",
            format_duration(MAX_RETRY_DELAY)
        );
        story.push(Event::fault(end, text).on(PROVIDER).message(WORKER, PROVIDER));
    }
    story.push(Event::failure(end, format!("the worker has {mistake}")).on(WORKER));
    story
}
