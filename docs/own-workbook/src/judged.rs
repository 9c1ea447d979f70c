use judge::trial::{Belief, Evidence, Objective, Trial};
use judge::verdict::Place;
use judge::worksheet::Axis;
use judge::{at_most, pool, replay::Lab};
use sim::{Latencies, Time};

/// What the runs showed together.
struct Days {
    needed: f64,
    tills: usize,
    waits: Latencies,
}

impl Evidence for Days {
    const FOLDER: &'static str = "01-tills";
    const POOL: u64 = 40;

    fn words(&self) -> &str {
        "on a Saturday"
    }
    fn lab(&self) -> Lab {
        Lab::default()
    }
    fn did(&self) -> String {
        format!("{} tills were open for the work of {:.1}", self.tills, self.needed)
    }
}

static WAIT: Objective = Objective {
    key: "wait",
    axis: Axis::Performance,
    name: "the wait",
    success_share: false,
    ask: "what does one till more do to the line?",
};

static STAFF: Objective = Objective {
    key: "staff",
    axis: Axis::Cost,
    name: "open tills",
    success_share: false,
    ask: "what did the last till buy?",
};

static BELIEFS: [Belief<Days>; 1] = [Belief {
    key: "plans_for_the_average",
    // It is named only when the runs prove it.
    signature: |days, unmet| {
        *unmet == WAIT && days.tills == days.needed.ceil() as usize
    },
    assumes: "that enough tills for the average keep the line short",
    instead: |days| format!("{}, and customers came in bunches", days.did()),
    ask: "when do the tills catch up with a bunch?",
}];

/// Judges an answer on a Saturday, and fails the test with the verdict if it does not hold.
#[track_caller]
pub fn saturday(answer: fn(f64) -> usize, most_tills: usize, longest_wait: Time) {
    let customers = 3.8;
    let place = Place::of(std::panic::Location::caller());
    let trial = Trial::run(place, &BELIEFS, move || {
        let (tills, mut waits) = (answer(customers), Latencies::new());
        for seed in pool::seeds(Days::POOL) {
            waits.merge(&crate::shop::day(customers, tills, seed));
        }
        Days { needed: customers * 2.0, tills, waits }
    });
    let p95 = |days: &Days| days.waits.quantile(0.95);
    let minutes = |wait: Time| format!("{:.1} min", wait.as_secs() / 60.0);
    let verdict = trial
        .look(
            &WAIT,
            at_most(longest_wait),
            p95,
            Time::as_secs,
            minutes,
            "of waiting at p95",
        )
        .look(
            &STAFF,
            at_most(most_tills),
            |days| days.tills,
            |n| n as f64,
            |n| n.to_string(),
            "tills",
        )
        .verdict();
    // Two lines of a verdict point to `cargo learn`, which this workbook does not have.
    let text = verdict.to_string();
    let lines: Vec<&str> =
        text.lines().filter(|line| !line.contains("cargo learn")).collect();
    assert!(verdict.passed, "{}", lines.join("\n"));
}
