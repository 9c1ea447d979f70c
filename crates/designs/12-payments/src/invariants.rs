//! Checks a policy on made-up payments that are older, or have had more attempts, than the runs cover.

use crate::duration::format_duration;
use crate::policy::{Action, Answer, Payment, SearchResult, hours};
use crate::system::{RESOLVE_WITHIN, TURN_INTERVAL};
use design_kit::invariants::Violation;
use design_kit::units::mins;
use sim::Time;

const AGES_IN_MINUTES: [u64; 14] = [
    2, 20, 45, 90, 180, 360, 720, 1_410, 1_441, 1_800, 2_880, 6_000, 14_400, 43_200,
];
/// The longest time that a charge takes to reach the search index.
const MAX_SEARCH_LAG: Time = hours(1);

/// The age in minutes, refusals and timeouts of each payment.
fn cases() -> Vec<(u64, u32, u32)> {
    let mut cases = Vec::new();
    for minutes in AGES_IN_MINUTES {
        let counts = [0, 1, 2, 3, 2 * minutes as u32];
        for refusals in counts {
            cases.extend(counts.map(|timeouts| (minutes, refusals, timeouts)));
        }
    }
    cases.retain(|(_, refusals, timeouts)| refusals + timeouts > 0);
    cases
}

/// Describes the first made-up payment that the policy mishandles, if there is one. One instance handles them all, as
/// it would in a worker that has been running for a long time.
pub(crate) fn first_violation(answer: &dyn Fn() -> Answer, retention: Time) -> Option<Violation> {
    let mut policy = answer();
    for (minutes, refusals, timeouts) in cases() {
        // The card may have been charged by the first attempt, by the latest one, or not at all.
        let charge_ages = match (refusals, timeouts) {
            (_, 0) => vec![None],
            (0, 1) => vec![None, Some(mins(minutes))],
            _ => vec![None, Some(mins(minutes)), Some(mins(1))],
        };
        for (reordered, charge_age) in charge_ages.into_iter().flat_map(|age| [(false, age), (true, age)]) {
            let payment =
                Payment { age: mins(minutes), refusals, timeouts, reordered, search: SearchResult::NotSearched };
            if let Some(harm) = harm(&mut policy, payment, charge_age, retention) {
                return Some(Violation {
                    observed: format!(
                        "a made-up payment had age: {}, refusals: {refusals}, timeouts: {timeouts} and reordered: \
                         {reordered}. {harm}",
                        format_duration(payment.age)
                    ),
                    wanted: "every order must be resolved in time, with the right status and no avoidable charge or \
                             lost sale",
                    ask: "what could have happened to this payment at the provider, and is your action right in each \
                          case?",
                });
            }
        }
    }
    None
}

/// Follows one payment against a healthy provider. `charge_age` says how long ago the card was charged, if it was.
fn harm(policy: &mut Answer, initial: Payment, charge_age: Option<Time>, retention: Time) -> Option<String> {
    let charged = charge_age.is_some();
    let (mut waited, mut search) = (Time::ZERO, SearchResult::NotSearched);
    let mistake = loop {
        if waited >= RESOLVE_WITHIN {
            break "left the order pending for five minutes";
        }
        let payment = Payment { age: initial.age + waited, ..initial };
        let charge_is_older_than = |limit| charge_age.is_some_and(|age| age + waited >= limit);
        let mut action = policy.decide(&payment);
        if action == Action::Search {
            search = if charge_is_older_than(MAX_SEARCH_LAG) {
                SearchResult::Found
            } else {
                SearchResult::NotFound
            };
            action = policy.decide(&Payment { search, ..payment });
        }
        match action {
            Action::Wait | Action::Search => waited += TURN_INTERVAL.mean(),
            Action::MarkPaid if !charged => break "marked the order as paid",
            Action::Cancel if charged => break "cancelled the order",
            Action::Cancel if !payment.reordered => break "cancelled the shopper's only order",
            Action::Retry | Action::RetryWithNewKey if payment.reordered && payment.timeouts == 0 => {
                break "charged the shopper for both orders";
            }
            Action::Retry if charge_is_older_than(retention) => break "charged it again with an expired key",
            Action::RetryWithNewKey if charged => break "charged it again with a new key",
            _ => return None,
        }
    };
    let history = match charge_age {
        None => "No attempt had charged the card",
        Some(age) if age == initial.age => "Its first attempt timed out, but had charged the card",
        Some(_) => "Its latest attempt timed out a minute ago, but had charged the card",
    };
    let lag = if charged && search == SearchResult::NotFound {
        ", too recently for the search to find"
    } else {
        ""
    };
    Some(format!("{history}{lag}. Your policy {mistake}"))
}
