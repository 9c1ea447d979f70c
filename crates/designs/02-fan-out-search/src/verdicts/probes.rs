//! Calls a policy with made-up inputs, so that feedback can tell similar failures apart.

use crate::model::policy::{Action, Observation, Policy};
use crate::model::system::{Cell, MAX_POLICY_CALLS, MIN_CALL_INTERVAL};
use sim::{Time, ms};

/// The original requests in 5 s at peak load.
const QUIET_REQUESTS: u32 = 100_000;
/// Saving fewer hedged requests than this adds under 2 points to the extra requests of a 3 s storm.
const LARGE_BURST: usize = 1_000;

/// How a policy responds to a request that has been outstanding for 500 ms.
#[derive(Clone, Copy, Debug, Default)]
pub struct Probes {
    /// Whether it hedges, if this is the first call for the request.
    pub hedges: bool,
    /// Whether it returns `Wait` as soon as a request is sent.
    pub waits_at_once: bool,
    /// When it hedges a query's last outstanding request, if nothing has been hedged recently.
    pub delay: Option<Time>,
    /// Whether it still returns `AskAgain`, if it was also called when the request was sent.
    pub keeps_asking: bool,
    /// Whether it hedges in that case with one, three and all leaves outstanding.
    pub hedges_with_outstanding: [bool; 3],
    /// The budget at which it stops hedging, as a percentage of the last second's original requests. A budget above 100
    /// is never reached.
    pub budget_percent: Option<f64>,
    /// The budget as a number of hedged requests per second, if that number doesn't depend on the load.
    pub fixed_budget: Option<u32>,
    /// Whether it stops hedging although the input shows no recent hedges, which means that it keeps its own count.
    pub keeps_own_count: bool,
    /// Whether it returns `Wait` when its budget is used up.
    pub waits_at_budget: bool,
    /// Whether it has a budget, but hedges if that budget was used up only after the request was sent.
    pub checks_budget_early: bool,
    /// Whether a few seconds without hedging earn it a large but limited burst of hedged requests.
    pub saves_budget: bool,
}

impl Probes {
    /// Probes at the cell's own load, because a budget may depend on the load.
    pub(crate) fn of(cell: &Cell, new_policy: &dyn Fn() -> Box<dyn Policy>) -> Probes {
        let leaves = cell.leaves;
        let observation_at = |requests, waited, still_waiting, hedges| Observation {
            waited,
            leaves,
            still_waiting,
            requests_last_second: requests,
            hedges_last_second: hedges,
        };
        let late_at = |requests, still_waiting, hedges| {
            let mut policy = new_policy();
            match policy.decide(&observation_at(requests, Time::ZERO, leaves, hedges)) {
                Action::AskAgain(_) => policy.decide(&observation_at(requests, ms(500), still_waiting, hedges)),
                action => action,
            }
        };
        let usual = (cell.rate * f64::from(leaves)) as u32;
        let observation = |waited, still_waiting, hedges| observation_at(usual, waited, still_waiting, hedges);
        let late = |still_waiting, hedges| late_at(usual, still_waiting, hedges);
        let hedges = |still_waiting, hedges| late(still_waiting, hedges) == Action::Hedge;
        // Search in steps of 0.1% up to 100%, then in steps of 100%, and finally one request at a time.
        let stops = |requests: u32| {
            let steps = (0..=1_000).map(|n| n * requests / 1_000);
            let all: Vec<u32> = steps.chain((2..=200).map(|n| n * requests)).collect();
            let sends = |hedges: &u32| late_at(requests, 1, *hedges) == Action::Hedge;
            let first = all.iter().position(|n| !sends(n))?;
            let before = first.checked_sub(1).map_or(0, |i| all[i]);
            (before..=all[first]).find(|n| !sends(n))
        };
        let stop = stops(usual);
        let sent = observation(Time::ZERO, leaves, 0);
        let after_sending = |requests: u32| {
            let mut policy = new_policy();
            (0..requests).for_each(|_| _ = policy.decide(&sent));
            policy
        };
        // How many of `late` late requests it hedges.
        let burst = |requests, late: usize| {
            let mut policy = after_sending(requests);
            (0..late)
                .filter(|_| policy.decide(&observation(ms(500), 1, 0)) == Action::Hedge)
                .count()
        };
        let first_action = new_policy().decide(&sent);
        Probes {
            hedges: new_policy().decide(&observation(ms(500), 1, 0)) == Action::Hedge,
            waits_at_once: first_action == Action::Wait,
            delay: hedge_delay(after_sending(usual), sent),
            keeps_asking: matches!(late(1, 0), Action::AskAgain(_)),
            hedges_with_outstanding: [1, 3.min(leaves), leaves].map(|out| hedges(out, 0)),
            budget_percent: stop.map(|n| 100.0 * f64::from(n) / f64::from(usual)),
            fixed_budget: stop.filter(|n| *n > 0 && stops(usual / 2) == Some(*n)),
            waits_at_budget: stop.is_some_and(|n| late(1, n) == Action::Wait),
            checks_budget_early: stop.is_some_and(|n| {
                n > 0
                    && matches!(first_action, Action::AskAgain(_))
                    && after_sending(1).decide(&observation(ms(500), 1, 2 * n)) == Action::Hedge
            }),
            keeps_own_count: (1..1_000).contains(&burst(1_000, 1_000)),
            saves_budget: (LARGE_BURST..20 * LARGE_BURST).contains(&burst(QUIET_REQUESTS, 20 * LARGE_BURST)),
        }
    }
}

/// Follows one request that never gets a response, calling the policy as the root would.
fn hedge_delay(mut policy: Box<dyn Policy>, mut observation: Observation) -> Option<Time> {
    for _ in 0..MAX_POLICY_CALLS {
        match policy.decide(&observation) {
            Action::Hedge => return Some(observation.waited),
            Action::Wait => return None,
            Action::AskAgain(after) => {
                let waited = observation.waited + after.clamp(MIN_CALL_INTERVAL, Cell::default().deadline);
                observation = Observation { waited, still_waiting: 1, ..observation };
            }
        }
    }
    None
}
