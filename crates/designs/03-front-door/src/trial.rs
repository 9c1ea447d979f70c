//! Runs and measures a learner's weights, and defines the objectives that tests can set limits on.

use crate::FOLDER;
use crate::comparison::Pair;
use crate::policy::{Answer, Fleet, Policy, Server, Weights};
use crate::probes::{Probes, probe_weights};
use crate::rules::{AllAlike, ByWeight, FirstNoWeight, NoWeight};
use crate::system::{System, SystemRun, Totals, ratio};
use design_kit::experiment::{Experiment, ScenarioSpec, pool_runs};
use design_kit::format::distinct_from_limit;
use design_kit::replay::Replay;
use design_kit::trial::{Metric, Objective};
use design_kit::{Axis, Comparison};
use judge::replay::Lab;
use judge::trial::Unfit;
use judge::{Bound, Percent};
use sim::Time;
use std::cell::Cell;
use std::ops::Deref;
use std::rc::Rc;

/// A scenario and its pooled measurements.
pub type Evidence = design_kit::experiment::Evidence<Measured>;

/// The measurements of one or more runs.
#[derive(Clone, Debug, Default)]
pub struct Measured {
    /// The results of the runs.
    pub totals: Totals,
    /// Requests sent to each run's busiest server, summed over the runs.
    pub most_sent: u64,
    /// The number of calls for a weight.
    pub weight_calls: u64,
    /// The number of those calls for a server with no recent responses, while other servers had some.
    pub unheard: u64,
    /// The answer's responses to made-up inputs.
    pub probes: Probes,
    /// The first invalid weight, if there was one.
    pub invalid_weight: Option<NoWeight>,
}

impl Measured {
    /// The error rate, including timeouts.
    pub fn failed(&self) -> Percent {
        Percent::of(self.totals.failed())
    }

    /// The success rate.
    pub fn served(&self) -> Percent {
        Percent::of(self.totals.served())
    }

    /// The percentage of requests sent to the first server, which is the first to be faulty.
    pub fn first(&self) -> Percent {
        self.percent_of_requests(self.totals.sent.first().copied().unwrap_or(0))
    }

    /// The percentage of requests sent to each run's busiest server.
    pub fn largest(&self) -> Percent {
        self.percent_of_requests(self.most_sent)
    }

    pub(crate) fn percent_of_requests(&self, count: u64) -> Percent {
        Percent::of(ratio(count, self.totals.requests))
    }

    /// The percentage of requests that timed out.
    pub fn timed_out(&self) -> Percent {
        self.percent_of_requests(self.totals.timed_out)
    }

    /// The percentage of requests that were not sent to any server.
    pub fn turned_away(&self) -> Percent {
        self.percent_of_requests(self.totals.turned_away)
    }
}

/// Runs a system with each of `runs` seeds and pools the results. `policy` is called for each load balancer in each
/// run.
pub fn pooled(system: &System, runs: u64, policy: &mut dyn FnMut() -> Box<dyn Policy>) -> Totals {
    let run = |seed| SystemRun::new(system, policy, seed).finish().totals();
    pool_runs(runs, run)
}

/// Turns weights into a factory for load-balancing policies.
pub(crate) fn by_weight(answer: impl Fn() -> Answer) -> impl FnMut() -> Box<dyn Policy> {
    move || Box::new(ByWeight::new(answer()))
}

/// Wraps weights to count the calls for [`Measured::weight_calls`] and [`Measured::unheard`].
struct Counted(Answer, Rc<Cell<[u64; 2]>>);

impl Weights for Counted {
    fn weight(&mut self, server: &Server, fleet: &Fleet) -> f64 {
        let is_unheard = server.answers + server.errors == 0.0 && fleet.answers > 0.0;
        self.1
            .update(|[weight_calls, unheard]| [weight_calls + 1, unheard + u64::from(is_unheard)]);
        self.0.weight(server, fleet)
    }
}

impl sim::parts::Merge for Measured {
    fn merge(&mut self, other: &Self) {
        self.totals.merge(&other.totals);
        self.most_sent += other.most_sent;
        self.weight_calls += other.weight_calls;
        self.unheard += other.unheard;
        self.invalid_weight = self.invalid_weight.or(other.invalid_weight);
    }
}

impl Experiment for Measured {
    const FOLDER: &'static str = FOLDER;
    const REACHED: &'static str = include_str!("../reached.toml");
    /// Some weights do well in most runs and badly in one in three, which a small sample could miss.
    const INITIAL_RUNS: u64 = 12;
    const MAX_RUNS: u64 = 48;

    type System = System;
    type Answer = Answer;
    type Trial = Trial;

    fn run(system: &System, answer: &dyn Fn() -> Answer, seed: u64) -> Measured {
        let first = FirstNoWeight::default();
        let counts = Rc::<Cell<[u64; 2]>>::default();
        let counted = || Counted(answer(), Rc::clone(&counts));
        let mut watched = || -> Box<dyn Policy> { Box::new(ByWeight::watched(counted(), first.clone())) };
        let totals = SystemRun::new(system, &mut watched, seed).finish().totals();
        let (most_sent, [weight_calls, unheard]) = (totals.sent.iter().copied().max().unwrap_or(0), counts.get());
        Measured {
            totals,
            most_sent,
            weight_calls,
            unheard,
            invalid_weight: first.get(),
            ..Measured::default()
        }
    }

    fn probe(&mut self, _: &System, answer: &dyn Fn() -> Answer) {
        self.probes = probe_weights(answer);
    }

    /// Compares the answer with equal weights.
    fn replay(scenario: &ScenarioSpec<Self::System>, answer: &dyn Fn() -> Answer, seed: u64) -> Replay {
        let system = scenario.system.clone();
        let yours = SystemRun::new(&system, &mut by_weight(answer), seed);
        let equal = SystemRun::new(&system, &mut by_weight(|| Box::new(AllAlike)), seed);
        let runs = [("your weights", yours), ("equal weights", equal)];
        Pair::new(runs, system).into_replay()
    }

    fn lab_settings(e: &Evidence) -> Lab {
        let otherwise = "The lab runs two built-in policies instead of your weights, so the result may differ.";
        Lab { knobs: Some(e.scenario.knobs.into()), otherwise: otherwise.into() }
    }

    fn question(e: &Evidence, unmet: &Objective) -> &'static str {
        if 2.0 * e.turned_away().0 > e.failed().0 {
            "where does a request go when every weight is zero?"
        } else {
            unmet.ask
        }
    }

    fn summary(e: &Evidence) -> String {
        let (served, largest) = (format_percent(e.served()), format_percent(e.largest()));
        let mut summary =
            format!("{served} of requests succeeded, and the busiest server got {largest} of the traffic");
        if e.timed_out().0 >= 0.1 {
            summary += &format!("; {} of requests timed out", format_percent(e.timed_out()));
        }
        if e.turned_away().0 >= 0.1 {
            summary += &format!(
                "; {} of requests were rejected because every weight was zero",
                format_percent(e.turned_away())
            );
        }
        summary
    }

    /// An invalid weight makes the results meaningless, so no misconception is named.
    fn invalid_output(e: &Evidence) -> Option<Unfit> {
        let NoWeight { server, at, given } = e.invalid_weight.as_ref()?;
        Some(Unfit {
            observed: format!(
                "your weight for server {server} was {given} at {:.0} s into the run, {}",
                at.as_secs(),
                e.scenario.description
            ),
            wanted: "a weight must be finite and at least 0",
            ask: if *given < 0.0 {
                "what do you subtract, and when can that make the result negative?"
            } else {
                "what do you divide by, and what is its value when there have been no responses?"
            },
        })
    }
}

/// Formats a percentage, with two decimal places below 10%.
pub fn format_percent(p: Percent) -> String {
    let digits = if p.0 < 10.0 { 2 } else { 1 };
    format!("{:.digits$}%", p.0)
}

/// Formats a time in milliseconds.
pub fn format_time(t: Time) -> String {
    format!("{:.0} ms", t.as_ms())
}

pub(crate) static ERROR_RATE: Metric<Measured, Percent> = Metric {
    objective: Objective {
        key: "error_rate",
        axis: Axis::Failure,
        name: "error rate",
        success_share: false,
        ask: "which servers were the failed requests sent to, and what did you know about those servers at the time?",
    },
    measure: |e| e.failed(),
    to_number: |value| value.0,
    unit: "%",
    format: |value, limit| distinct_from_limit(value, limit, format_percent, 4),
    phrase: "of requests failed",
};

pub(crate) static SUCCESS_RATE: Metric<Measured, Percent> = Metric {
    objective: Objective {
        key: "success_rate",
        axis: Axis::Failure,
        name: "success rate",
        success_share: false,
        ask: "how much traffic did each working server get, and how much can it handle?",
    },
    measure: |e| e.served(),
    to_number: |value| value.0,
    unit: "%",
    format: |value, limit| distinct_from_limit(value, limit, format_percent, 4),
    phrase: "of requests succeeded",
};

pub(crate) static LATENCY_P99: Metric<Measured, Time> = Metric {
    objective: Objective {
        key: "latency_p99",
        axis: Axis::Performance,
        name: "p99 latency",
        success_share: false,
        ask: "which servers got more traffic than they could handle, and why did your weights send it there?",
    },
    measure: |e| e.totals.users.quantile(0.99),
    to_number: Time::as_ms,
    unit: "ms",
    format: |value, _| format_time(value),
    phrase: "p99 latency",
};

/// An answer that is being checked. Set limits on its objectives, then call `assert_passes`.
#[must_use = "call `assert_passes`, or the test checks nothing"]
pub struct Trial(design_kit::trial::Trial<Measured>);

impl Trial {
    /// The percentage of requests that return an error or time out.
    pub fn error_rate(self, bound: Bound<Percent>) -> Self {
        Self(self.0.require(&ERROR_RATE, bound))
    }

    /// The percentage of requests that succeed within the timeout.
    pub fn success_rate(self, bound: Bound<Percent>) -> Self {
        Self(self.0.require(&SUCCESS_RATE, bound))
    }

    /// The p99 latency of successful requests.
    pub fn latency_p99(self, bound: Bound<Time>) -> Self {
        Self(self.0.require(&LATENCY_P99, bound))
    }
}

impl From<design_kit::trial::Trial<Measured>> for Trial {
    fn from(trial: design_kit::trial::Trial<Measured>) -> Self {
        Self(trial)
    }
}

impl Deref for Trial {
    type Target = design_kit::trial::Trial<Measured>;

    fn deref(&self) -> &Self::Target {
        &self.0
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{DESIGN, operate};
    use design_kit::testing::assert_scenarios_replay;

    fn equal_weights() -> Answer {
        Box::new(AllAlike)
    }

    #[test]
    fn every_scenario_can_be_replayed_and_opened_in_the_lab() {
        for (scenario, replay) in assert_scenarios_replay(crate::scenarios::all_scenarios(), DESIGN.lab, &equal_weights)
        {
            let run = SystemRun::new(&scenario.system, &mut by_weight(equal_weights), 3).finish();
            let row = replay.table.rows.iter().find(|r| r[0] == "success rate").unwrap();
            assert_eq!(row[1], figures::number(run.totals().served() * 100.0, 2, "%"));
        }
    }

    /// Weights that ignore the fleet's statistics.
    struct By(fn(&Server) -> f64);

    impl Weights for By {
        fn weight(&mut self, server: &Server, _: &Fleet) -> f64 {
            (self.0)(server)
        }
    }

    #[test]
    fn an_invalid_weight_is_reported_with_its_server_and_time() {
        // The first gives 0 ÷ 0 before any response. The second is negative for a failing server.
        let success_ratio = || -> Answer { Box::new(By(|s| s.answers / (s.answers + s.errors))) };
        let below = || -> Answer { Box::new(By(|s| if s.errors > s.answers { -1.0 } else { 1.0 })) };
        for (verdict, given) in [
            (operate::steady_state().run(success_ratio).verdict(), "NaN at 0 s "),
            (operate::one_fails_fast().run(below).verdict(), "-1 at 1"),
        ] {
            assert!(!verdict.passed && verdict.belief.is_none());
            let observed = format!("your weight for server 0 was {given}");
            assert!(verdict.observed.starts_with(&observed), "{}", verdict.observed);
            assert_eq!(verdict.ask.contains("subtract"), given.starts_with('-'));
        }
        assert!(operate::steady_state().run(below).verdict().passed);
    }

    #[test]
    fn equal_weights_are_equal_in_every_probe() {
        let Probes { failing, red, one_error, half_fail, most_fail, slow, unheard, idle } =
            probe_weights(&equal_weights);
        let all = [failing, red, one_error, half_fail, most_fail, slow, unheard, idle];
        assert_eq!(all, [1.0; 8]);
    }
}
