//! Step `calculate`: four formulas, checked against published numbers, known properties and the simulator.

use crate::FOLDER;
use crate::lab::system_with;
use crate::model::rules::{AlwaysAdvance, Staged};
use crate::model::system::{System, hours, minutes};
use crate::verdicts::trial::pooled;
use design_kit::formula::{Case, Formula, Mistake, WithCases};
use judge::{Percent, percent};
use models::change;

/// One stage of a plan.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Stage {
    /// Share of the fleet that has the change.
    pub share: Percent,
    /// How long the stage lasts, in hours.
    pub hours: f64,
}

/// Exposure in fleet-hours, given `(stages, hours since the first stage began)`. After the last stage, every machine
/// has the change.
pub type Exposure = fn(&[Stage], f64) -> f64;
/// The probability that at least one machine reads the rows, given `(machines, reads per machine per hour, hours)`.
pub type ChanceOfARead = fn(f64, f64, f64) -> Percent;
/// The overall error rate, given `(usual error rate, error rate of the updated machines, their share of
/// requests)`.
pub type OverallErrors = fn(Percent, Percent, Percent) -> Percent;
/// The recovery time, in minutes, of machines that restart in lockstep, given
/// `(machines, loads per second, timeout in seconds, restart interval in seconds)`.
pub type MinutesInStep = fn(f64, f64, f64, f64) -> f64;

static LAST_STAGE_ONLY: Mistake = Mistake {
    key: "last_stage_counts_for_all",
    assumes: "the final share of the fleet had the change from the start",
    instead: "your formula applies the last stage's share to the earlier stages too",
    ask: "how much of the fleet had the change in the first stage, and for how long?",
};

static WHOLE_STAGES: Mistake = Mistake {
    key: "stages_are_whole",
    assumes: "every stage of the plan runs to completion",
    instead: "your formula adds up the full stages, regardless of when the change was removed",
    ask: "which stage is running at `until_hours`, and how long has it been running?",
};

static CHANCES_ADD_UP: Mistake = Mistake {
    key: "chances_add_up",
    assumes: "the expected number of reads is the probability of at least one read",
    instead: "some runs have several reads and others have none, but the expected number counts every read",
    ask: "if you expect two reads on average, how often will there be none?",
};

static TIME_ALONE: Mistake = Mistake {
    key: "time_alone",
    assumes: "only a canary's duration matters, not its size",
    instead: "your formula ignores the number of machines",
    ask: "how many more reads do 100 machines make in an hour than one machine does?",
};

static THE_GRAPH_SHOWS_IT: Mistake = Mistake {
    key: "the_graph_shows_it",
    assumes: "the whole service shows the same error rate as the updated machines",
    instead: "your formula leaves out the requests to all the other machines, which have the usual error rate",
    ask: "out of 100 requests to the service, how many go to an updated machine?",
};

static FULL_RATE: Mistake = Mistake {
    key: "busy_is_useful",
    assumes: "every load that the store completes brings a machine back",
    instead: "your formula counts loads that finish after their machines have timed out",
    ask: "when all the loads arrive at once, how many finish before the timeout?",
};

static PART_OF_A_ROUND: Mistake = Mistake {
    key: "part_of_a_round",
    assumes: "a partial round takes only part of the restart interval",
    instead: "your formula stops counting before the last round's restart interval is over",
    ask: "if one machine is left over after a round, when does it next restart?",
};

static ONE_ROUND_SHORT: Mistake = Mistake {
    key: "one_round_short",
    assumes: "only full rounds count",
    instead: "your formula leaves out the machines in the last round",
    ask: "how many machines are in the last round, and when does that round end?",
};

static START_TO_START: Mistake = Mistake {
    key: "from_start_to_start",
    assumes: "recovery ends at the moment when the last machines restart",
    instead: "your formula counts to the start of the last round instead of its end",
    ask: "according to the function's comment, when does the measured time start and end?",
};

static WHOLE_HOURS: Mistake = Mistake {
    key: "reads_are_tosses",
    assumes: "a machine reads either once or not at all in each hour, like a coin toss",
    instead: "your formula treats each hour as a single trial, but reads can happen at any time within it",
    ask: "would your formula give the same result if you counted in half hours?",
};

static THE_REST_IS_FORGOTTEN: Mistake = Mistake {
    key: "the_rest_is_added_whole",
    assumes: "the updated machines' errors are added to the usual errors of the whole fleet",
    instead: "your formula counts the updated machines twice, at their own error rate and at the usual rate",
    ask: "what would your formula return if every machine had the change?",
};

/// Checks `exposure` against worked examples and the simulator.
#[track_caller]
pub fn exposure(f: Exposure) -> Formula {
    let three_stages = |hours: f64| Vec::from([1.0, 10.0, 50.0].map(|share| Stage { share: Percent(share), hours }));
    let exposure_until = |stages: &[Stage], until: f64| {
        let (mut sum, mut left) = (0.0, until);
        for stage in stages {
            let span = stage.hours.min(left);
            sum += stage.share.fraction() * span;
            left -= span;
        }
        sum + left
    };
    let mistakes = |stages: &[Stage], until: f64| {
        let mut over = 0.0;
        let last = stages.iter().find(|stage| {
            over += stage.hours;
            until <= over
        });
        let whole = stages.iter().map(|s| s.share.fraction() * s.hours).sum::<f64>();
        let last = last.map_or(1.0, |stage| stage.share.fraction());
        vec![(last * until, &LAST_STAGE_ONLY), (whole, &WHOLE_STAGES)]
    };
    let case = |description: &str, stages: Vec<Stage>, until: f64| {
        let (expected, mistakes) = (exposure_until(&stages, until), mistakes(&stages, until));
        Case {
            description: description.into(),
            actual: move || f(&stages, until),
            expected,
            tolerance: 1e-9,
            mistakes,
        }
    };
    // Simulate a slow leak that the plan stops. The rollback takes another half an hour.
    let plan = Staged { bake: hours(2), margin: percent(3), by_region: true, reads: 0 };
    let system = system_with("fault=leak run_lasts=24");
    let totals = pooled(&system, 3, &|| Box::new(plan));
    let until = totals.mean(|run| run.stopped.unwrap_or(system.end).as_secs() / 3_600.0) + 0.5;
    let two = three_stages(2.0);
    let mistakes = mistakes(&two, until);
    let measured = totals.mean(|run| run.exposure);
    let ask = "what should the exposure be for one stage of 100%, for a stop at time zero, and for a stop halfway \
               through the second stage?";
    Formula::new(FOLDER, " fleet-hours", ask)
        .cases([
            case(
                "1%, 10% and 50% for 4 h each, stopped after 6 h",
                three_stages(4.0),
                6.0,
            ),
            case(
                "1%, 10% and 50% for 4 h each, stopped after 0 h",
                three_stages(4.0),
                0.0,
            ),
            case(
                "1%, 10% and 50% for 4 h each, stopped after 14 h",
                three_stages(4.0),
                14.0,
            ),
            case(
                "1% for ten minutes, stopped after 3 h",
                vec![Stage { share: Percent(1.0), hours: 1.0 / 6.0 }],
                3.0,
            ),
            case(
                "5% for 1 h and 25% for 3 h, stopped after 2.5 h",
                vec![
                    Stage { share: Percent(5.0), hours: 1.0 },
                    Stage { share: Percent(25.0), hours: 3.0 },
                ],
                2.5,
            ),
            case("all machines at once, stopped after 30 min", Vec::new(), 0.5),
        ])
        .case(Case {
            description: "2 h stages, rolled back after a leak, compared with the simulator".into(),
            actual: move || f(&two, until),
            expected: measured,
            tolerance: 0.02 * measured,
            mistakes,
        })
        .conclude(move || {
            let canary = f(&[Stage { share: Percent(1.0), hours: 1.0 / 6.0 }], 3.0);
            let timed = f(&three_stages(4.0), 3.0);
            format!(
                "By your formula, when the leak appears after 3 h, the short canary has an exposure of {canary:.2} \
                 fleet-hours and timed stages have {timed:.2}. The short canary has put {:.0}× as much at risk.",
                canary / timed
            )
        })
}

/// Checks `chance_of_a_read` against worked examples and the simulator.
#[track_caller]
pub fn chance_of_a_read(f: ChanceOfARead) -> Formula {
    let chance = |mean| 100.0 * change::at_least_once(mean);
    let case = |description: &str, machines: f64, reads: f64, hours: f64| {
        let mean = machines * reads * hours;
        let mistakes = vec![
            (100.0 * mean, &CHANCES_ADD_UP),
            (100.0 * mean.min(1.0), &CHANCES_ADD_UP),
            (chance(reads * hours), &TIME_ALONE),
            (100.0 * (1.0 - libm::pow(1.0 - reads, machines * hours)), &WHOLE_HOURS),
        ];
        let actual = move || f(machines, reads, hours).0;
        Case { description: description.into(), actual, expected: chance(mean), tolerance: 0.01, mistakes }
    };
    // Simulate 600 canaries of 4 h, each of which advances only if one of its machines has read a row.
    let system = System {
        machines: 200,
        stages: vec![0.1, 0.5],
        reads: 0.01,
        end: hours(4) + minutes(1),
        ..System::default()
    };
    let plan = Staged { bake: hours(4), margin: percent(50), by_region: false, reads: 1 };
    let totals = pooled(&system, 600, &|| Box::new(plan));
    let read = 100.0 * totals.share(|run| run.reach > 0.2);
    let ask = "what is the probability of no read in a very short interval, and how do you combine many such \
               intervals?";
    Formula::new(FOLDER, "%", ask)
        .cases([
            case("20 machines, each reading once per 100 h, 4 h", 20.0, 0.01, 4.0),
            case("20 machines, each reading once per 20 h, 4 h", 20.0, 0.05, 4.0),
            case("1 machine, reading once per 100 h, 4 h", 1.0, 0.01, 4.0),
            case("50 machines, each reading once per 10 h, 30 min", 50.0, 0.1, 0.5),
            case("200 machines, no reads, 4 h", 200.0, 0.0, 4.0),
        ])
        .case(Case {
            description: "20 machines, each reading once per 100 h, 4 h, compared with the simulator".into(),
            actual: move || f(20.0, 0.01, 4.0).0,
            expected: read,
            tolerance: 8.0,
            mistakes: Vec::new(),
        })
        .conclude(move || {
            let read = f(20.0, System::default().reads, 1.0 / 6.0).0;
            format!(
                "By your formula, the short canary's 20 machines read the changed rows with a probability of \
                 {read:.0}%. The other {:.0}% of changes go to the whole fleet without having been read at all.",
                100.0 - read
            )
        })
}

/// Checks `overall_errors` against the published example and edge cases.
#[track_caller]
pub fn overall_errors(f: OverallErrors) -> Formula {
    let case = |description: &str, usual: f64, changed: f64, share: f64| {
        let expected = change::mixture(usual, changed, share / 100.0);
        let on_top = usual + changed * share / 100.0;
        let mistakes = vec![(changed, &THE_GRAPH_SHOWS_IT), (on_top, &THE_REST_IS_FORGOTTEN)];
        let actual = move || f(percent(usual), percent(changed), percent(share)).0;
        Case { description: description.into(), actual, expected, tolerance: 1e-6, mistakes }
    };
    let ask = "what should the result be if no machine has the change, and if every machine has it?";
    Formula::new(FOLDER, "%", ask)
        .cases([
            case(
                "usual error rate 0%, and 20% on machines that serve 5% of requests",
                0.0,
                20.0,
                5.0,
            ),
            case(
                "usual error rate 0.5%, and 5.5% on machines that serve 1% of requests",
                0.5,
                5.5,
                1.0,
            ),
            case(
                "usual error rate 0.5%, and 0.5% on machines that serve 30% of requests",
                0.5,
                0.5,
                30.0,
            ),
            case("usual error rate 0.5%, and no updated machines", 0.5, 60.0, 0.0),
        ])
        .conclude(move || {
            format!(
                "By your formula, a first stage that fails every request raises the service's error rate from 0.5% to \
             only {:.1}%. That is too little to page the on-call engineer, so the plan has to notice it.",
                f(percent(0.5), percent(100), percent(1)).0
            )
        })
}

/// Checks `minutes_in_step` against worked examples and the simulator.
#[track_caller]
pub fn minutes_in_step(f: MinutesInStep) -> Formula {
    let case = |description: &str, machines: f64, rate: f64, timeout: f64, period: f64| {
        let (rounds, round) = (machines / (rate * timeout), period / 60.0);
        let mistakes = vec![
            (machines / rate / 60.0, &FULL_RATE),
            (rounds * round, &PART_OF_A_ROUND),
            (rounds.floor() * round, &ONE_ROUND_SHORT),
            ((rounds.ceil() - 1.0) * round, &START_TO_START),
        ];
        let actual = move || f(machines, rate, timeout, period);
        Case {
            description: description.into(),
            actual,
            expected: rounds.ceil() * round,
            tolerance: 1e-6,
            mistakes,
        }
    };
    // Simulate a crash of the whole fleet, after which the on-call engineer activates the kill switch.
    let system = system_with("against=all-at-once fault=crash run_lasts=6");
    let totals = pooled(&system, 3, &|| Box::new(AlwaysAdvance));
    let measured = totals.mean(|run| run.recovery().as_secs() / 60.0);
    let machines = f64::from(system.machines);
    let rate = system.store_concurrency as f64 / system.mean_load_time.as_secs();
    let (timeout, period) = (system.load_timeout.as_secs(), system.restart_interval.as_secs());
    let ask = "how many machines get their data in one round, and how many rounds does the fleet need?";
    Formula::new(FOLDER, " min", ask)
        .cases([
            case(
                "3,000 machines, 10 loads/s, 20 s timeout, restarts every 5 min",
                3_000.0,
                10.0,
                20.0,
                300.0,
            ),
            case(
                "150 machines, 10 loads/s, 20 s timeout, restarts every 5 min",
                150.0,
                10.0,
                20.0,
                300.0,
            ),
            case(
                "450 machines, 10 loads/s, 20 s timeout, restarts every 5 min",
                450.0,
                10.0,
                20.0,
                300.0,
            ),
            case(
                "1,000 machines, 5 loads/s, 30 s timeout, restarts every 6 min",
                1_000.0,
                5.0,
                30.0,
                360.0,
            ),
        ])
        .case(Case {
            description: "the brief's fleet with every machine down, compared with the simulator".into(),
            actual: move || f(machines, rate, timeout, period),
            expected: measured,
            tolerance: 0.15 * measured,
            mistakes: vec![(machines / rate / 60.0, &FULL_RATE)],
        })
        .conclude(move || {
            format!(
                "By your formula, the brief's fleet takes {:.0} min to recover, although the store could serve every \
                 machine in {:.1} min. Even a store twice as large would leave it at {:.0} min.",
                f(machines, rate, timeout, period),
                machines / rate / 60.0,
                f(machines, 2.0 * rate, timeout, period)
            )
        })
}
