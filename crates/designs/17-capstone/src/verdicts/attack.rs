//! Step `attack`: two fault cards, one for each proposal, each with the load at which proposal B starts to miss the
//! SLO.

mod diagnoses;

use crate::FOLDER;
use crate::lab::comparison::{A, B, Pair};
use crate::model::sizing::{Fault, as_proposed};
use crate::model::system::{DURING, PartitionRun, Scenario, Slice, Totals, is_stale, time_to_recover};
use crate::verdicts::trial;
use design_kit::Comparison;
use design_kit::attack::{AttackOutcome, AttackTrial, Attempt, Condition, check_range, explain};
use design_kit::comparison::ReportedPhase;
use design_kit::experiment::{Experiment, pool_runs};
use design_kit::format::fraction;
use design_kit::lab::Fact;
use design_kit::replay::{Replay, from_view};
use diagnoses::DIAGNOSES;
use judge::verdict::{TestId, Verdict};
use judge::{Percent, at_least, at_most, percent};
use sim::{Time, secs};
use std::panic::Location;

/// A fault card.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Card {
    /// The fault to inject.
    pub fault: Fault,
    /// How long the fault lasts: 120 to 180 s.
    pub seconds: u64,
    /// The load at which proposal B starts to miss the SLO under this fault, from 10% to 100% of peak. B must meet the
    /// SLO at 0.85× this load and miss it at 1.25×.
    pub load: Percent,
}

/// Your two fault cards.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Cards {
    /// A fault that breaks proposal A, and the highest load at which B survives it.
    pub against_a: Card,
    /// A fault that proposal A survives, and the lowest load at which it breaks B.
    pub against_b: Card,
}

/// The SLO for both proposals: the share of reads that must succeed, and of scans that must be acknowledged, in every
/// [`WINDOW`] from [`GRACE`] after the fault starts until it ends.
pub const SLO: f64 = 0.95;
/// How soon after the fault ends the views must have caught up.
pub const CURRENT_AFTER: Time = secs(60);
/// Time allowed for detecting a fault and reacting to it.
pub const GRACE: Time = secs(40);
/// The length of a measurement window, in seconds.
pub const WINDOW: usize = 10;
/// A card is run at these multiples of its load.
pub const LOAD_FACTORS: [f64; 2] = [0.85, 1.25];

/// How long a run continues after the fault. It must exceed [`CURRENT_AFTER`].
const RUN_AFTER_FAULT: Time = secs(80);

/// One proposal's results under a card at one load.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Results {
    /// The read success rate in the worst window, from 0 to 1.
    pub(crate) read_success: f64,
    /// The fraction of scans acknowledged in the worst window.
    acknowledged: f64,
    /// Seconds from the end of the fault until the views catch up, up to [`RUN_AFTER_FAULT`].
    pub(crate) catch_up: f64,
}

impl Results {
    pub(crate) fn meets_slo(&self) -> bool {
        self.violations().is_empty()
    }

    /// The percentage that was used of the SLO's allowance for failed reads, failed scans or catching up, whichever is
    /// highest. It is rounded so that it exceeds 100 exactly when the SLO is missed.
    fn allowance_used(&self) -> f64 {
        let failed = 1.0 - self.read_success.min(self.acknowledged);
        let used = libm::round(100.0 * (failed / (1.0 - SLO)).max(self.catch_up / CURRENT_AFTER.as_secs()));
        if self.meets_slo() {
            used.min(100.0)
        } else {
            used.max(101.0)
        }
    }

    /// Describes each part of the SLO that was missed.
    fn violations(&self) -> Vec<String> {
        let shares = [
            (self.read_success, "reads succeeded"),
            (self.acknowledged, "scans were acknowledged"),
        ];
        let too_few = shares
            .into_iter()
            .filter(|(share, _)| *share < SLO)
            .map(|(share, what)| {
                // Round down, so that a miss can't look equal to the limit.
                let share = fraction(libm::floor(1e3 * share) / 1e3);
                format!(
                    "{share} of {what} in the worst 10 s window (required: at least {:.0}%)",
                    100.0 * SLO
                )
            });
        let (after, limit) = (RUN_AFTER_FAULT.as_secs(), CURRENT_AFTER.as_secs());
        let too_late = (self.catch_up > limit).then(|| {
            if self.catch_up + 1.0 >= after {
                format!(
                    "the views were still stale when the run stopped, {after} s after the fault ended \
                     (limit {limit} s)"
                )
            } else {
                format!(
                    "the views caught up {:.0} s after the fault ended (limit {limit} s)",
                    self.catch_up
                )
            }
        });
        too_few.chain(too_late).collect()
    }
}

/// A card and its results.
#[derive(Clone)]
struct Outcome {
    /// Both proposals, at each of the [`LOAD_FACTORS`].
    at: [[Results; 2]; 2],
    card: Card,
    against: Against,
}

/// Which proposal a card is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Against {
    A,
    B,
}

/// Runs the card against A on both designs as proposed, at 0.85× and 1.25× its load.
///
/// It passes if only B meets the SLO at 0.85×, and B misses it at 1.25×.
#[track_caller]
pub fn against_a(answer: fn() -> Cards) -> AttackTrial {
    run(TestId::of(Location::caller()), Against::A, move || answer().against_a)
}

/// Runs the card against B in the same way.
///
/// It passes if B meets the SLO at 0.85×, and only A meets it at 1.25×.
#[track_caller]
pub fn against_b(answer: fn() -> Cards) -> AttackTrial {
    run(TestId::of(Location::caller()), Against::B, move || answer().against_b)
}

fn run(test: TestId, against: Against, card: impl Fn() -> Card + Send + 'static) -> AttackTrial {
    let attempt = Attempt::by(FOLDER, Outcome::RUNS, test, move || {
        let attack = (card(), against);
        Outcome::validate(&attack)?;
        Ok(Outcome::run(attack))
    });
    AttackTrial::of(&attempt)
}

impl AttackOutcome for Outcome {
    const FOLDER: &'static str = FOLDER;
    const RUNS: u64 = Totals::INITIAL_RUNS;
    type Attack = (Card, Against);

    fn validate((card, _): &(Card, Against)) -> Result<(), String> {
        validate(card)
    }

    fn run((card, against): (Card, Against)) -> Outcome {
        let at = LOAD_FACTORS.map(|factor| measure(&scaled(&card, factor)));
        Outcome { at, card, against }
    }

    fn judge(&self, attempt: &Attempt<Self>) -> Verdict {
        if self.fails() == [false; 2] {
            return attempt.holds();
        }
        explain(
            Verdict { observed: self.observed(), ..attempt.fails() },
            self,
            DIAGNOSES,
        )
    }

    fn conditions(&self) -> Vec<Condition> {
        let (meets, misses) = (at_most(100.0), at_least(101.0));
        let used = |key, name, results: &Results, required| Condition {
            key,
            name,
            value: results.allowance_used(),
            required,
            unit: "%",
            decimals: 0,
        };
        let [[a_low, b_low], [a_high, b_high]] = &self.at;
        vec![
            match self.against {
                Against::A => used("a_low", "SLO allowance used by A at 0.85× your load", a_low, misses),
                Against::B => used("a_high", "SLO allowance used by A at 1.25× your load", a_high, meets),
            },
            used("b_low", "SLO allowance used by B at 0.85× your load", b_low, meets),
            used("b_high", "SLO allowance used by B at 1.25× your load", b_high, misses),
        ]
    }

    fn observations(&self) -> Vec<Fact> {
        let mut facts = Vec::new();
        for ((load, factor), both) in ["low", "high"].into_iter().zip(LOAD_FACTORS).zip(&self.at) {
            for (names, results) in [A, B].iter().zip(both) {
                let fact = |key: &str, label: &str, value, unit| {
                    let key = format!("{key}_{load}_{}", names.key);
                    let label = format!("{label} at {factor}× the card's load, {}", names.label);
                    Fact::new(&key, &label, value, unit, 1)
                };
                facts.extend([
                    fact("reads", "Worst read success rate", 100.0 * results.read_success, "%"),
                    fact("scans", "Worst scan success rate", 100.0 * results.acknowledged, "%"),
                    fact("catch_up", "Time for the views to catch up", results.catch_up, "s"),
                ]);
            }
        }
        facts
    }

    fn lab_settings(&self) -> judge::replay::Lab {
        trial::lab(&scenarios(&self.reported_card())[0])
    }

    fn replay(&self, seed: u64) -> Replay {
        replay(&self.reported_card(), seed)
    }
}

pub(crate) fn validate(card: &Card) -> Result<(), String> {
    check_range("seconds", card.seconds, 120..=180, "it must be from 120 to 180")?;
    check_range(
        "load",
        card.load,
        percent(10)..=percent(100),
        "it must be from 10% to 100%",
    )
}

/// The card with its load multiplied by `factor`.
pub(crate) fn scaled(card: &Card, factor: f64) -> Card {
    Card { load: percent(card.load.0 * factor), ..*card }
}

/// Both proposals under a card.
pub(crate) fn scenarios(card: &Card) -> [Scenario; 2] {
    as_proposed().map(|choice| {
        let s = Scenario::new(choice, card.fault, card.seconds);
        Scenario { load: card.load.fraction(), end: s.until + RUN_AFTER_FAULT, ..s }
    })
}

/// Runs both proposals under a card, pooling several seeds.
pub(crate) fn measure(card: &Card) -> [Results; 2] {
    scenarios(card).map(|s| {
        let second = |at: Time| at.as_secs() as usize;
        let run = |seed| PartitionRun::new(&s, seed).finish().slices().to_vec();
        let slices = pool_runs(Outcome::RUNS, run);
        let measured = &slices[second(s.from + GRACE)..second(s.until)];
        let worst = |share: fn(&Slice) -> Option<f64>| {
            let windows = measured.as_chunks::<WINDOW>().0.iter().map(|window| Slice::of(window));
            windows.map(|window| share(&window).unwrap_or(1.0)).fold(1.0, f64::min)
        };
        Results {
            read_success: worst(Slice::read_success_rate),
            acknowledged: worst(Slice::acknowledged),
            catch_up: time_to_recover(&slices, s.until.as_secs(), is_stale),
        }
    })
}

/// One run of both proposals under a card, without an animation.
pub(crate) fn replay(card: &Card, seed: u64) -> Replay {
    let when = format!("During your fault, at {} of peak load", card.load);
    let reported =
        ReportedPhase { phase: DURING, when, caption: "Reads and scans that arrived during your fault".into() };
    let [a, b] = scenarios(card);
    let mut pair = Pair::new([(A, a), (B, b)], reported, seed);
    while pair.advance(1 << 20) {}
    from_view(&pair.view(), pair.names(), pair.fact_names())
}

/// The index of the lower load in [`LOAD_FACTORS`].
const LOW: usize = 0;
/// The index of the higher load.
const HIGH: usize = 1;

impl Outcome {
    fn a_meets_slo(&self, load: usize) -> bool {
        self.at[load][0].meets_slo()
    }

    fn b_meets_slo(&self, load: usize) -> bool {
        self.at[load][1].meets_slo()
    }

    /// Whether the card fails at the lower load, and at the higher one.
    ///
    /// B must meet the SLO at the lower load and miss it at the higher one. A must miss it at the lower load under the
    /// card against A, and meet it at the higher load under the card against B.
    fn fails(&self) -> [bool; 2] {
        match self.against {
            Against::A => [self.a_meets_slo(LOW) || !self.b_meets_slo(LOW), self.b_meets_slo(HIGH)],
            Against::B => [
                !self.b_meets_slo(LOW),
                self.b_meets_slo(HIGH) || !self.a_meets_slo(HIGH),
            ],
        }
    }

    /// The index of the load that the verdict reports on.
    fn reported_load(&self) -> usize {
        usize::from(self.fails() == [false, true])
    }

    /// The card at the load that the verdict reports on.
    fn reported_card(&self) -> Card {
        scaled(&self.card, LOAD_FACTORS[self.reported_load()])
    }

    /// Describes both proposals' results at that load.
    fn observed(&self) -> String {
        let [a, b] = self.at[self.reported_load()].map(|results| {
            if results.meets_slo() {
                "met the SLO".into()
            } else {
                format!("missed the SLO: {}", results.violations().join(", and "))
            }
        });
        format!("at {}× your load, A {a}; B {b}", LOAD_FACTORS[self.reported_load()])
    }
}
