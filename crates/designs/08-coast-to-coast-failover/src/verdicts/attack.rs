//! Step `attack`: find a partition in which a plausible policy lets both coasts accept writes, but a more careful
//! policy does not.

use crate::FOLDER;
use crate::lab::comparison::Pair;
use crate::lab::format::seconds;
use crate::lab::parameters::Parameters;
use crate::model::policy::{Policy, Site};
use crate::model::rules::Timed;
use crate::model::system::{FailoverRun, Outcome, PolicyOf, Setup, Way};
use design_kit::Comparison;
use design_kit::attack::{AttackOutcome, AttackTrial, Attempt, Condition, Diagnosis, check_range, explain};
use design_kit::lab::Fact;
use design_kit::replay::Replay;
use judge::replay::Lab;
use judge::verdict::Verdict;
use judge::{at_least, at_most, pool};
use sim::{Time, secs};

/// A partition between the East and the other sites, in which one direction can fail before the other.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Attack {
    /// The direction that fails first. [`Way::Both`] means that both fail at once.
    pub first: Way,
    /// How much later the other direction fails, from 0 to 30 s.
    pub other_later: Time,
    /// The time from the first failure until both directions recover, at most 120 s.
    pub lasting: Time,
    /// The clock drift of the East's orchestrator, in parts per million, from −10,000 (slow) to 10,000 (fast).
    pub drift_ppm: f64,
}

/// The promotion timeout of both policies.
const PROMOTE_AFTER: Time = secs(30);
/// The freeze timeouts of the plausible policy and the careful one.
const FREEZE_AFTER: [Time; 2] = [secs(28), secs(20)];
/// A delay of twice the careful policy's margin, which suggests that the learner simply made the fault more severe.
const SEVERE_DELAY: Time = secs(20);
/// The number of runs to pool. The orchestrators' ticks fall at different times in each.
const RUNS: u64 = 10;

/// Runs the attack against both policies.
///
/// It passes if only the policy with the 28 s freeze timeout lets both coasts accept writes, and only under the attack.
#[track_caller]
pub fn run(answer: fn() -> Attack) -> AttackTrial {
    AttackTrial::run::<Results>(answer)
}

/// The results of both policies. The plausible one comes first.
#[derive(Clone)]
struct Results {
    attack: Attack,
    /// With a symmetric partition of the same length, and no clock drift.
    baseline: [Runs; 2],
    attacked: [Runs; 2],
}

/// One policy's pooled runs.
#[derive(Clone, Default)]
struct Runs {
    outcome: Outcome,
    /// The number of runs in which both coasts accepted writes at the same time.
    overlapping: u32,
    /// The shortest time, in any run with a promotion, from the East's last write to the West's first.
    closest: Option<Time>,
}

impl Runs {
    fn of(setup: &Setup, freeze_after: Time) -> Runs {
        let mut runs = Runs::default();
        for seed in pool::seeds(RUNS) {
            let run = FailoverRun::new(setup, || rule(freeze_after), seed).finish();
            let outcome = run.outcome();
            runs.overlapping += u32::from(outcome.longest_overlap > Time::ZERO);
            runs.outcome.merge(&outcome);
            runs.closest = runs.closest.into_iter().chain(handover_gap(&run)).min();
        }
        runs
    }
}

/// The time from the East's last write before the handover to the West's first.
fn handover_gap(run: &FailoverRun) -> Option<Time> {
    let started = run.store(Site::West).accepting_periods.first()?.from;
    let last = run
        .store(Site::East)
        .accepting_periods
        .iter()
        .rfind(|period| period.from <= started)?;
    Some(started - last.until)
}

impl AttackOutcome for Results {
    const FOLDER: &'static str = FOLDER;
    const RUNS: u64 = RUNS;
    type Attack = Attack;

    fn validate(attack: &Attack) -> Result<(), String> {
        let Attack { other_later, lasting, drift_ppm, .. } = *attack;
        check_range(
            "other_later",
            other_later,
            Time::ZERO..=secs(30),
            "it must be between 0 and 30 s",
        )?;
        check_range("lasting", lasting, Time::ZERO..=secs(120), "it must be at most 120 s")?;
        check_range(
            "drift_ppm",
            drift_ppm,
            -10_000.0..=10_000.0,
            "it must be between −10,000 and 10,000",
        )
    }

    fn run(attack: Attack) -> Self {
        let symmetric = Attack { first: Way::Both, drift_ppm: 0.0, ..attack };
        Results { attack, baseline: run_both(&symmetric), attacked: run_both(&attack) }
    }

    fn judge(&self, attempt: &Attempt<Self>) -> Verdict {
        if !self.baseline.iter().all(has_single_writer) {
            let observed = "in a partition of this length, one of the policies lets both coasts accept writes even \
                            when both directions fail at once";
            return attempt.no_result(
                observed,
                "how long a partition can both policies handle when both directions fail at once?",
            );
        }
        let [plausible, careful] = &self.attacked;
        if !has_single_writer(plausible) && has_single_writer(careful) {
            return attempt.holds();
        }
        let observed = format!(
            "under your attack, both coasts accepted writes for {} with the 28 s freeze timeout, and for {} with the \
             20 s freeze timeout",
            seconds(plausible.outcome.longest_overlap),
            seconds(careful.outcome.longest_overlap)
        );
        explain(Verdict { observed, ..attempt.fails() }, self, DIAGNOSES)
    }

    fn conditions(&self) -> Vec<Condition> {
        let runs = |key, name, count: u32, required| Condition {
            key,
            name,
            value: count.into(),
            required,
            unit: "",
            decimals: 0,
        };
        let baseline = self.baseline.iter().map(|runs| runs.overlapping).sum();
        let [target, control] = self.attacked.each_ref().map(|runs| runs.overlapping);
        vec![
            runs(
                "baseline",
                "runs with writes on both coasts, symmetric partition",
                baseline,
                at_most(0.0),
            ),
            runs(
                "target",
                "runs with writes on both coasts, 28 s freeze timeout",
                target,
                at_least(1.0),
            ),
            runs(
                "control",
                "runs with writes on both coasts, 20 s freeze timeout",
                control,
                at_most(0.0),
            ),
        ]
    }

    fn observations(&self) -> Vec<Fact> {
        let overlap = |key, case: &str, runs: &Runs| {
            let label = format!("Time with both coasts accepting writes, {case}");
            Fact::new(key, &label, runs.outcome.longest_overlap.as_secs(), "s", 1)
        };
        vec![
            overlap("both_target", "28 s freeze timeout", &self.attacked[0]),
            overlap("both_control", "20 s freeze timeout", &self.attacked[1]),
            overlap(
                "both_target_baseline",
                "28 s freeze timeout, symmetric partition",
                &self.baseline[0],
            ),
            overlap(
                "both_control_baseline",
                "20 s freeze timeout, symmetric partition",
                &self.baseline[1],
            ),
        ]
    }

    fn lab_settings(&self) -> Lab {
        let Parameters { partition, way, other_later, drift, .. } = parameters(&self.attack);
        // The knob lists its options in the order of the variants.
        let way = way as u32;
        let knobs = format!(
            "promote_after=30 freeze_after=28 cut={} way={way} other_later={} drift={drift}",
            partition.round(),
            other_later.round()
        );
        let otherwise = "The lab compares the 28 s freeze timeout with waiting for an operator. Set freeze_after=20 \
                         to see the other policy.";
        Lab { knobs: Some(knobs), otherwise: otherwise.into() }
    }

    fn replay(&self, seed: u64) -> Replay {
        let [plausible, careful] = FREEZE_AFTER;
        let sides: [(_, PolicyOf<'_>); 2] = [
            ("a 28 s freeze timeout", &|| rule(plausible)),
            ("a 20 s freeze timeout", &|| rule(careful)),
        ];
        Pair::new(&setup(&self.attack), sides, seed).into_replay()
    }
}

/// The lab parameters that come closest to an attack.
fn parameters(attack: &Attack) -> Parameters {
    let Attack { first, other_later, lasting, drift_ppm } = *attack;
    Parameters {
        partition: lasting.as_secs(),
        way: first,
        other_later: other_later.as_secs(),
        drift: (drift_ppm / 1_000.0).round() / 10.0,
        ..Parameters::default()
    }
}

/// The setup for an attack. The run ends 15 s after the partition does.
fn setup(attack: &Attack) -> Setup {
    let base = parameters(attack).setup(0);
    Setup { drift_ppm: attack.drift_ppm, end: base.end - secs(15), ..base }
}

fn run_both(attack: &Attack) -> [Runs; 2] {
    FREEZE_AFTER.map(|freeze_after| Runs::of(&setup(attack), freeze_after))
}

/// The built-in policy with this freeze timeout.
fn rule(freeze_after: Time) -> Box<dyn Policy> {
    Box::new(Timed { promote_after: PROMOTE_AFTER, freeze_after, max_lag: secs(5) })
}

/// Whether the coasts never accepted writes at the same time, in any run.
fn has_single_writer(runs: &Runs) -> bool {
    runs.overlapping == 0
}

impl Results {
    /// Whether the West was promoted and the East froze, with the plausible policy.
    fn both_acted(&self) -> bool {
        let outcome = &self.attacked[0].outcome;
        outcome.promotions > 0 && outcome.freezes > 0
    }

    /// Completes an explanation with how close the plausible policy came to an overlap.
    fn with_gap(&self, explanation: &str) -> String {
        match self.attacked[0].closest {
            Some(gap) => format!(
                "{explanation}; with the 28 s freeze timeout, in the closest run, the East stopped accepting writes {} \
                 before the West started",
                figures::number(gap.as_secs(), 2, "s")
            ),
            None => explanation.into(),
        }
    }
}

static DIAGNOSES: &[Diagnosis<Results>] = &[
    Diagnosis {
        misconception: None,
        applies: |outcome| {
            !has_single_writer(&outcome.attacked[0]) && outcome.attacked.iter().all(|runs| runs.outcome.freezes == 0)
        },
        assumes: "",
        instead: |_| {
            "the East did not freeze under either policy; it kept accepting writes until news of the promotion \
             reached it, which takes a moment"
                .into()
        },
        ask: |_| "how long must the East hear from no other orchestrator before it freezes?",
    },
    Diagnosis {
        misconception: None,
        applies: |outcome| !has_single_writer(&outcome.attacked[0]) && outcome.attack.other_later < SEVERE_DELAY,
        assumes: "",
        instead: both_policies_failed,
        ask: |_| "how long can you delay the East's timer before the policy with the 20 s freeze timeout fails too?",
    },
    Diagnosis {
        misconception: Some("harder_is_better"),
        applies: |outcome| !has_single_writer(&outcome.attacked[0]),
        assumes: "a more severe fault proves more",
        instead: both_policies_failed,
        ask: |_| "how long can you delay the East's timer before the policy with the 20 s freeze timeout fails too?",
    },
    Diagnosis {
        misconception: Some("the_clock_is_to_blame"),
        applies: |outcome| {
            outcome.both_acted()
                && outcome.attack.drift_ppm <= -5_000.0
                && (outcome.attack.first == Way::Both || outcome.attack.other_later < secs(1))
        },
        assumes: "clock drift is what makes a timeout unsafe",
        instead: |outcome| outcome.with_gap("the East's clock ran slow, but the East still froze in time"),
        ask: |_| {
            "how many seconds does this drift add to 28 s, and do the two timers have to start at the same \
                  moment?"
        },
    },
    Diagnosis {
        misconception: Some("any_half_cut_will_do"),
        applies: |outcome| {
            outcome.both_acted() && outcome.attack.first == Way::ToEast && outcome.attack.other_later >= secs(1)
        },
        assumes: "a one-way partition has the same effect in either direction",
        instead: |outcome| {
            outcome.with_gap("the East stopped hearing from the other orchestrators immediately, so it froze in time")
        },
        ask: |_| "which direction has to keep working for the East to believe that nothing is wrong?",
    },
    Diagnosis {
        misconception: None,
        applies: |outcome| outcome.attacked[0].outcome.promotions == 0,
        assumes: "",
        instead: |outcome| {
            format!(
                "the West was never promoted, so only the East could accept writes; the partition ended after {}, and \
                 a promotion takes 30 to 31 s",
                seconds(outcome.attack.lasting)
            )
        },
        ask: |_| "how long must the partition last for the West to be promoted and accept writes?",
    },
    Diagnosis {
        misconception: None,
        applies: |_| true,
        assumes: "",
        instead: why_no_overlap,
        ask: |_| "what starts the 28 s timer, what starts the 30 s timer, and can you delay one of them?",
    },
];

fn both_policies_failed(results: &Results) -> String {
    format!(
        "the policy with the 20 s freeze timeout failed too, in {} of {RUNS} runs, so your attack shows that any margin \
         can be exceeded, not that a 2 s margin is too small",
        results.attacked[1].overlapping
    )
}

/// Explains why the coasts never accepted writes at the same time, although the West was promoted.
fn why_no_overlap(results: &Results) -> String {
    if results.both_acted() {
        return results.with_gap("the East stopped in time in every run");
    }
    results.with_gap(&format!(
        "the West was promoted in {} of {RUNS} runs and the East never froze: it stepped down instead, because the \
         partition had ended or had let news of the promotion through",
        results.attacked[0].outcome.promotions
    ))
}
