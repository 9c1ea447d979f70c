//! Step `calculate`: four formulas, checked against cases that you can work out by hand, edge cases and the simulator.

use crate::FOLDER;
use crate::lab::format::hours_of;
use crate::lab::parameters::Parameters;
use crate::model::repair::{self, Givens};
use crate::model::rules::Timed;
use crate::model::system::{Outcome, run_once};
use design_kit::experiment::pool_runs;
use design_kit::formula::{Case, Formula, Mistake, WithCases};
use judge::{Percent, percent};
use sim::{Time, ms, secs};

/// Stranded writes: `(writes per second, East's share, replication lag, partition length, freeze timeout)`.
pub type Stranded = fn(f64, Percent, Time, Time, Time) -> f64;
/// Write downtime, in seconds: `(East's share, partition length, promotion timeout, freeze timeout)`.
pub type SecondsDown = fn(Percent, Time, Time, Time) -> f64;
/// Repair time, in hours: `(hours to restore, writes per second, writes replayed per second, stranded writes, writes
/// reconciled per hour)`.
pub type RepairHours = fn(f64, f64, f64, f64, f64) -> f64;
/// The longest safe freeze timeout, in seconds: `(promotion timeout, delays, drift in parts per million)`.
pub type LongestFreeze = fn(Time, Time, f64) -> f64;

static LAG_IS_THE_LOSS: Mistake = Mistake {
    key: "lag_is_the_loss",
    assumes: "only the writes that were being replicated when the partition began are stranded",
    instead: "the East's users kept writing after the partition began, and the East's database kept accepting their \
              writes",
    ask: "what is the old primary doing 1 s into the partition, and 10 s into it?",
};

static LAG_OF_ONE_COAST: Mistake = Mistake {
    key: "lag_of_one_coast",
    assumes: "only writes from the East's users were on their way to the replica",
    instead: "before the partition, the primary accepted writes from both coasts, and all of them have to be \
              replicated",
    ask: "whose writes did the primary accept just before the partition?",
};

static NOTHING_STOPS_IT: Mistake = Mistake {
    key: "nothing_stops_it",
    assumes: "the East accepts writes for the whole partition, regardless of the freeze",
    instead: "in this case, the East froze before the partition ended",
    ask: "which comes first, the end of the partition or the freeze?",
};

static FAILOVER_ENDS_IT: Mistake = Mistake {
    key: "failover_ends_it",
    assumes: "everyone can write once the West has been promoted",
    instead: "the promotion helps only users on the West's side of the partition; users in the East have to wait for \
              the link to recover",
    ask: "which side of the partition has most of the users, and which primary can they reach?",
};

static THE_FROZEN_WRITE_ON: Mistake = Mistake {
    key: "the_frozen_write_on",
    assumes: "the East's users can write throughout the partition",
    instead: "in this case, the East froze before the partition ended",
    ask: "what can the East's users do between the freeze and the end of the partition?",
};

static RESTORED_IS_LEVEL: Mistake = Mistake {
    key: "restored_is_level",
    assumes: "a restored replica is up to date",
    instead: "the backup dates from the start of the restore, and the primary has kept accepting writes since then",
    ask: "what was written during the restore, and how does the replica get it?",
};

static NOBODY_WRITES_MEANWHILE: Mistake = Mistake {
    key: "nobody_writes_meanwhile",
    assumes: "no new writes arrive while the replica catches up",
    instead: "the primary keeps accepting writes, so the gap closes only at the replay rate minus the write rate",
    ask: "how far behind is the replica once it has replayed everything written during the restore?",
};

static CLOCKS_AGREE: Mistake = Mistake {
    key: "clocks_agree",
    assumes: "the clocks on both sides run at the same rate",
    instead: "a slow clock shows less time than has really passed",
    ask: "how much real time has passed when a clock that is 1% slow shows 20 s?",
};

static DRIFT_GIVES_ROOM: Mistake = Mistake {
    key: "drift_gives_room",
    assumes: "clock drift allows a longer freeze timeout",
    instead: "a slow clock already makes the timeout fire late, and a longer timeout fires later still",
    ask: "when a clock that is 1% slow shows 20 s, has more or less than 20 s passed?",
};

const NEVER: Time = Time::MAX;

/// Checks `stranded` against worked cases and the simulator.
#[track_caller]
pub fn stranded(f: Stranded) -> Formula {
    let case = |description: &str, rate: f64, east: f64, lag: Time, partition: Time, freeze: Time| {
        let from_east = |span: Time| rate * east / 100.0 * span.as_secs();
        let in_flight = rate * lag.as_secs();
        let expected = in_flight + from_east(partition.min(freeze));
        let mistakes = vec![
            (in_flight, &LAG_IS_THE_LOSS),
            (
                in_flight * east / 100.0 + from_east(partition.min(freeze)),
                &LAG_OF_ONE_COAST,
            ),
            (in_flight + from_east(partition), &NOTHING_STOPS_IT),
        ];
        let actual = move || f(rate, percent(east), lag, partition, freeze);
        Case {
            description: description.into(),
            actual,
            expected,
            tolerance: 1e-3 * expected.max(1.0),
            mistakes,
        }
    };
    let measured = simulated().stranded_per_run();
    let cases = [
        case(
            "100 writes/s, 50% from the East, no lag, 10 s partition, no freeze",
            100.0,
            50.0,
            Time::ZERO,
            secs(10),
            NEVER,
        ),
        case(
            "200 writes/s, 75% from the East, 1 s lag, 60 s partition, freeze after 20 s",
            200.0,
            75.0,
            secs(1),
            secs(60),
            secs(20),
        ),
        case(
            "200 writes/s, 75% from the East, 1 s lag, 12 s partition, freeze after 20 s",
            200.0,
            75.0,
            secs(1),
            secs(12),
            secs(20),
        ),
        case(
            "300 writes/s, none from the East, 2 s lag, 60 s partition, no freeze",
            300.0,
            0.0,
            secs(2),
            secs(60),
            NEVER,
        ),
    ];
    // The freeze waits for the next tick, half a second on average, which the formula leaves out.
    let cross_check = Case {
        description: "the brief's 43 s partition, promotion after 12 s, freeze after 10 s, compared with the simulator"
            .into(),
        actual: move || f(500.0, percent(80), ms(300), secs(43), secs(10)),
        expected: measured,
        tolerance: 0.12 * measured,
        mistakes: Vec::new(),
    };
    let ask = "which writes were still being replicated when the partition began, and for how long did the East \
               accept more?";
    Formula::new(FOLDER, " writes", ask).cases(cases).case(cross_check)
}

/// Checks `seconds_down` against worked cases and the simulator.
#[track_caller]
pub fn seconds_down(f: SecondsDown) -> Formula {
    let case = |description: &str, east: f64, partition: Time, promote: Time, freeze: Time| {
        let share = east / 100.0;
        let west = partition.min(promote).as_secs() * (1.0 - share);
        let expected = west + (partition - freeze).as_secs() * share;
        let mistakes = vec![
            (partition.min(promote).as_secs(), &FAILOVER_ENDS_IT),
            (west, &THE_FROZEN_WRITE_ON),
        ];
        let actual = move || f(percent(east), partition, promote, freeze);
        Case {
            description: description.into(),
            actual,
            expected,
            tolerance: 1e-3 * expected.max(1.0),
            mistakes,
        }
    };
    let measured = simulated().downtime().as_secs();
    let cases = [
        case(
            "60% from the East, 100 s partition, promotion after 20 s, freeze after 10 s",
            60.0,
            secs(100),
            secs(20),
            secs(10),
        ),
        case(
            "75% from the East, 40 s partition, no promotion, no freeze",
            75.0,
            secs(40),
            NEVER,
            NEVER,
        ),
        case(
            "75% from the East, 5 s partition, promotion after 20 s, freeze after 10 s",
            75.0,
            secs(5),
            secs(20),
            secs(10),
        ),
        case(
            "100% from the East, 50 s partition, promotion after 20 s, freeze after 10 s",
            100.0,
            secs(50),
            secs(20),
            secs(10),
        ),
    ];
    let cross_check = Case {
        description: "the brief's 43 s partition, promotion after 12 s, freeze after 10 s, compared with the simulator"
            .into(),
        actual: move || f(percent(80), secs(43), secs(12), secs(10)),
        expected: measured,
        tolerance: 0.08 * measured,
        mistakes: Vec::new(),
    };
    let ask = "on a timeline for each coast, when are its users unable to write, and what share of all writes is \
               theirs?";
    Formula::new(FOLDER, " s", ask).cases(cases).case(cross_check)
}

/// Checks `repair_hours` against worked cases and the brief's numbers.
#[track_caller]
pub fn repair_hours(f: RepairHours) -> Formula {
    let case = |description: &str, restore: f64, rate: f64, replay: f64, stranded: f64, reconcile_rate: f64| {
        let reconcile = stranded / reconcile_rate;
        let expected = restore + restore * rate / (replay - rate) + reconcile;
        let mistakes = vec![
            (restore + restore * rate / replay + reconcile, &NOBODY_WRITES_MEANWHILE),
            (restore + reconcile, &RESTORED_IS_LEVEL),
        ];
        let actual = move || f(restore, rate, replay, stranded, reconcile_rate);
        Case { description: description.into(), actual, expected, tolerance: 1e-3 * expected, mistakes }
    };
    let g = Givens::default();
    let restore = repair::restore_hours(&g);
    let expected = repair::hours(&g, 500.0, 3_000.0);
    let cases = [
        case(
            "4 h to restore, 100 writes/s, replay at 300 writes/s, none stranded",
            4.0,
            100.0,
            300.0,
            0.0,
            100.0,
        ),
        case(
            "4 h to restore, 200 writes/s, replay at 250 writes/s, none stranded",
            4.0,
            200.0,
            250.0,
            0.0,
            100.0,
        ),
        case(
            "2 h to restore, no new writes, 500 stranded, 100 reconciled per hour",
            2.0,
            0.0,
            300.0,
            500.0,
            100.0,
        ),
    ];
    let cross_check = Case {
        description: "the brief's database with 3,000 stranded writes".into(),
        actual: move || f(restore, 500.0, g.replay_per_s, 3_000.0, g.by_hand_per_h),
        expected,
        tolerance: 1e-3 * expected,
        mistakes: Vec::new(),
    };
    let ask = "how long does each phase take (restore, catch up, reconcile), and how fast does the gap close while \
               catching up?";
    Formula::new(FOLDER, " h", ask)
        .cases(cases)
        .case(cross_check)
        .conclude(move || {
            let [today, grown] =
                [500.0, 1_400.0].map(|rate| hours_of(f(restore, rate, g.replay_per_s, 0.0, g.by_hand_per_h)));
            format!(
                "By your formula, a promotion that strands nothing still needs {today} of repair at the brief's 500 \
             writes/s, and {grown} at 1,400 writes/s. Unless replay gets faster, the service can't triple its writes \
             and still rebuild a replica."
            )
        })
}

/// Checks `longest_freeze` against worked cases. No drift within the bound may let both sides accept writes.
#[track_caller]
pub fn longest_freeze(f: LongestFreeze) -> Formula {
    let case = |description: &str, promote: Time, late: Time, ppm: f64| {
        let margin = (promote - late).as_secs();
        let drift = ppm / 1e6;
        let mistakes = vec![
            (margin, &CLOCKS_AGREE),
            (margin * (1.0 + drift), &DRIFT_GIVES_ROOM),
            (margin / (1.0 - drift), &DRIFT_GIVES_ROOM),
        ];
        let expected = margin * (1.0 - drift);
        Case {
            description: description.into(),
            actual: move || f(promote, late, ppm),
            expected,
            tolerance: 1e-4 * margin,
            mistakes,
        }
    };
    let cases = [
        case(
            "promotion after 30 s, 2 s of delays, no clock drift",
            secs(30),
            secs(2),
            0.0,
        ),
        case(
            "promotion after 30 s, 2 s of delays, 1% clock drift",
            secs(30),
            secs(2),
            10_000.0,
        ),
        case(
            "promotion after 600 s, 1 s of delays, 200 ppm clock drift",
            secs(600),
            secs(1),
            200.0,
        ),
        case(
            "promotion after 100 s, 10 s of delays, a clock that may run at half speed",
            secs(100),
            secs(10),
            500_000.0,
        ),
    ];
    let ask = "working back from the promotion, when must the freeze timeout fire, and what does a slow clock show at \
               that moment?";
    Formula::new(FOLDER, " s", ask).cases(cases)
}

/// Simulates the brief's 43 s partition, with a promotion after 12 s and a freeze after 10 s.
fn simulated() -> Outcome {
    let rule = Timed { promote_after: secs(12), freeze_after: secs(10), max_lag: secs(5) };
    let setup = Parameters::default().setup(0);
    pool_runs(5, |seed| run_once(&setup, &|| Box::new(rule), seed))
}
