//! Step `attack`: a fault that one plan lets through to the whole fleet and the other stops in its first stage.
//!
//! Both plans monitor everything that step `operate` teaches, and none of its scenarios distinguishes them. Here a
//! check measures all requests instead of a sample, because hours of checks on one machine's sample would eventually
//! stop a plan by chance.

use crate::FOLDER;
use crate::lab::comparison::Pair;
use crate::lab::knobs::{self, KNOBS};
use crate::model::policy::Answer;
use crate::model::rules::{LongFirst, Staged};
use crate::model::system::{EVERY_REQUEST, Fault, Outcome, REGIONS, System, SystemRun, Totals, hours, in_hours};
use crate::verdicts::trial::pooled;
use design_kit::Comparison;
use design_kit::attack::{AttackOutcome, AttackTrial, Attempt, Condition, Diagnosis, check_range, explain};
use design_kit::lab::Fact;
use design_kit::replay::Replay;
use judge::replay::Lab;
use judge::verdict::Verdict;
use judge::{Percent, percent};
use sim::Time;

/// Which machines have the fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Where {
    /// All of them.
    Everywhere,
    /// The machines in one region, from 1 (the largest, with 40% of the fleet) to 5 (the smallest, with 5%).
    Region(u32),
}

/// A fault.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Attack {
    /// When the changed rows are first read, measured from the start of the first stage: 0 to 48 h.
    pub read_from: Time,
    /// How long a machine runs with the rows before it starts to fail: 0 to 48 h.
    pub shows_after: Time,
    /// The share of its requests that then fail: 0% to 100%.
    pub fails: Percent,
    /// Which machines are affected.
    pub machines: Where,
}

/// A plan lets a fault through if it causes at least this much harm, in fleet-minutes.
pub(crate) const MIN_HARM: f64 = 3.0;
/// A plan stops a fault if it causes at most this much harm.
pub(crate) const MAX_HARM: f64 = 1.0;
/// The number of runs that are pooled. It is high because the reads that both plans wait for sometimes come late.
pub(crate) const RUNS: u64 = 24;
/// The length of a run.
pub(crate) const END: Time = hours(96);

/// The results of both plans. The plan with equal stages comes first, then the one with a long first stage.
#[derive(Clone)]
struct AttackResult {
    totals: [Totals; 2],
    attack: Attack,
}

/// Runs the attack against two plans.
///
/// It passes when only the plan with equal stages lets the fault through.
#[track_caller]
pub fn run(answer: fn() -> Attack) -> AttackTrial {
    AttackTrial::run::<AttackResult>(answer)
}

/// Three stages of 4 h. Both plans monitor each region separately, and wait for 20 reads.
const EQUAL: Staged = Staged { bake: hours(4), margin: Percent(3.0), by_region: true, reads: 20 };
/// The same 12 h in total, with most of it in the first stage.
const LONG_FIRST: LongFirst = LongFirst { first: hours(10), then: Staged { bake: hours(1), ..EQUAL } };
/// A plan, with its name in figures.
type Plan = (&'static str, fn() -> Answer);

pub(crate) const PLANS: [Plan; 2] = [
    ("equal stages", || Box::new(EQUAL)),
    ("long first stage", || Box::new(LONG_FIRST)),
];

impl AttackOutcome for AttackResult {
    const FOLDER: &'static str = FOLDER;
    const RUNS: u64 = RUNS;

    type Attack = Attack;

    fn validate(attack: &Attack) -> Result<(), String> {
        let Attack { read_from, shows_after, fails, machines } = *attack;
        for (name, time) in [("read_from", read_from), ("shows_after", shows_after)] {
            if time > hours(48) {
                return Err(format!("{name} is {:.0} h; it must be at most 48 h", in_hours(time)));
            }
        }
        check_range(
            "fails",
            fails,
            percent(0)..=percent(100),
            "it must be between 0% and 100%",
        )?;
        match machines {
            Where::Region(n) if !(1..=5).contains(&n) => {
                Err(format!("machines is Region({n}); the region must be between 1 and 5"))
            }
            _ => Ok(()),
        }
    }

    fn run(attack: Attack) -> Self {
        let totals = PLANS.map(|(_, plan)| pooled(&system(&attack), RUNS, &plan));
        AttackResult { totals, attack }
    }

    fn judge(&self, attempt: &Attempt<Self>) -> Verdict {
        if self.attack.fails.0 == 0.0 {
            let ask = "how much harm can a fault cause if it makes no requests fail?";
            return attempt.no_result("`fails` is 0%, so the fault causes no harm under either plan", ask);
        }
        let [equal, long] = self.totals.each_ref().map(Totals::harm);
        if equal >= MIN_HARM && long <= MAX_HARM {
            return attempt.holds();
        }
        let observed = format!(
            "{equal:.1} fleet-minutes of harm with equal stages (required: at least {MIN_HARM:.0}), and {long:.1} \
             fleet-minutes with a long first stage (required: at most {MAX_HARM:.0})"
        );
        let mut verdict = explain(Verdict { observed, ..attempt.fails() }, self, DIAGNOSES);
        verdict.instead += &format!(". {}", self.describe_distance());
        verdict
    }

    fn conditions(&self) -> Vec<Condition> {
        let harm =
            |key, name, value, required| Condition { key, name, value, required, unit: "fleet-minutes", decimals: 1 };
        let [equal, long] = self.totals.each_ref().map(Totals::harm);
        vec![
            harm("target", "harm with equal stages", equal, judge::at_least(MIN_HARM)),
            harm(
                "control",
                "harm with a long first stage",
                long,
                judge::at_most(MAX_HARM),
            ),
        ]
    }

    fn observations(&self) -> Vec<Fact> {
        let [equal, long] = self.totals.each_ref().map(Totals::harm);
        vec![
            Fact::new("harm_equal_stages", "Harm, equal stages", equal, "fleet-minutes", 1),
            Fact::new(
                "harm_long_first_stage",
                "Harm, long first stage",
                long,
                "fleet-minutes",
                1,
            ),
        ]
    }

    fn lab_settings(&self) -> Lab {
        let attack = &self.attack;
        let region = region(attack).map_or(0, |index| index + 1);
        let arguments = format!(
            "plan=by-reads fault=errors {} {} {} region={region} run_lasts=96",
            KNOBS.argument(knobs::FIRST_READ.name, in_hours(attack.read_from)),
            KNOBS.argument(knobs::FAULT_DELAY.name, in_hours(attack.shows_after)),
            KNOBS.argument(knobs::FAULT_ERROR_RATE.name, attack.fails.0)
        );
        let otherwise = "In the lab, “read-gated stages” is the plan with equal stages, except that its checks use a \
                         sample of requests.";
        Lab { knobs: Some(arguments), otherwise: otherwise.into() }
    }

    fn replay(&self, seed: u64) -> Replay {
        let system = system(&self.attack);
        let runs = PLANS.map(|(name, plan)| (name, SystemRun::new(&system, plan(), seed)));
        Pair::new(runs, system).into_replay()
    }

    fn is_clear_miss(&self) -> bool {
        self.totals[0].harm() < MIN_HARM / 5.0 || self.totals[1].harm() > 5.0 * MAX_HARM
    }
}

/// The affected region's index in [`REGIONS`].
fn region(attack: &Attack) -> Option<usize> {
    match attack.machines {
        Where::Everywhere => None,
        Where::Region(n) => Some(n as usize - 1),
    }
}

fn system(attack: &Attack) -> System {
    let Attack { read_from, shows_after: after, fails, .. } = *attack;
    let (fails, region) = (fails.fraction(), region(attack));
    let fault = Fault { after, ramp: Time::ZERO, fails, crashes: false, region };
    System { fault: Some(fault), read_from, sample_size: EVERY_REQUEST, end: END, ..System::default() }
}

impl AttackResult {
    /// Says how close a failed attack came to each limit.
    fn describe_distance(&self) -> String {
        let [equal, long] = self.totals.each_ref().map(Totals::harm);
        let target = if self.too_little_harm() {
            format!(
                "Equal stages let through {:.0}% of the harm that you need",
                (100.0 * equal / MIN_HARM).floor()
            )
        } else {
            "Equal stages let through enough harm".into()
        };
        let control = if long > MAX_HARM {
            format!("exceeded its limit by {:.2} fleet-minutes", long - MAX_HARM)
        } else if self.long_plan_stopped() {
            "stopped the fault in time, as required".into()
        } else {
            "stayed within its limit".into()
        };
        format!("{target}, and the long first stage {control}")
    }

    /// Whether both plans stopped the change in their first stage.
    fn stopped_in_first_stage(&self) -> bool {
        self.totals.iter().all(|t| t.stopped().0 > 99.0 && t.reach().0 < 1.5)
    }

    /// Whether the plan with a long first stage stopped the change in most runs. If not, more harm would not help.
    fn long_plan_stopped(&self) -> bool {
        self.totals[1].stopped().0 > 50.0
    }

    /// Whether the fault caused too little harm under the plan with equal stages.
    fn too_little_harm(&self) -> bool {
        self.totals[0].harm() < MIN_HARM
    }

    /// Whether both rollouts were complete before anything failed.
    fn failed_after_both_rollouts(&self) -> bool {
        let after = |run: &Outcome| {
            run.completed_at
                .zip(run.first_failure)
                .is_some_and(|(done, hit)| done < hit)
        };
        self.totals.iter().all(|t| t.share(after) > 0.99)
    }

    /// The fraction of runs in which the on-call engineer stopped the plan with equal stages, and the mean hours until
    /// then.
    fn on_call_stops(&self) -> (f64, f64) {
        let stops = self.totals[0]
            .runs
            .iter()
            .filter(|run| !run.stopped_by_policy)
            .filter_map(|run| run.stopped);
        let hours: Vec<f64> = stops.map(in_hours).collect();
        let count = hours.len() as f64;
        (
            count / self.totals[0].runs.len() as f64,
            hours.iter().sum::<f64>() / count,
        )
    }
}

/// The reasons why an attack may fail to tell the two plans apart.
static DIAGNOSES: &[Diagnosis<AttackResult>] = &[
    Diagnosis {
        misconception: None,
        applies: |result| {
            result
                .totals
                .iter()
                .all(|t| t.share(|run| run.first_failure.is_some()) == 0.0)
        },
        assumes: "",
        instead: |result| {
            format!(
                "the rows were first read after {:.1} h, and the fault takes another {:.1} h to appear, so nothing \
                 failed within 96 h",
                in_hours(result.attack.read_from),
                in_hours(result.attack.shows_after)
            )
        },
        ask: |_| "when does the first machine fail, and which stage has each plan reached by then?",
    },
    Diagnosis {
        misconception: None,
        applies: |result| result.stopped_in_first_stage() && result.attack.read_from >= EQUAL.bake,
        assumes: "",
        instead: |result| {
            format!(
                "the rows were not read until hour {:.1}, so neither plan had advanced, and both stopped the change \
                 at {} of the fleet",
                in_hours(result.attack.read_from),
                result.totals[0].reach()
            )
        },
        ask: |_| "what do both plans wait for before they advance, and what did each do once the wait was over?",
    },
    Diagnosis {
        misconception: Some("harder_is_better"),
        applies: |result| {
            result.stopped_in_first_stage()
                && result.attack.fails >= percent(50)
                && result.attack.shows_after == Time::ZERO
        },
        assumes: "the more severe a fault is, the further it spreads",
        instead: |result| {
            format!(
                "both plans stopped the change at {} of the fleet, because a severe, immediate fault is easy to \
                 detect",
                result.totals[0].reach()
            )
        },
        ask: |_| {
            "which machines were the plans monitoring when the fault appeared, and when do they monitor different \
             machines?"
        },
    },
    Diagnosis {
        misconception: Some("late_is_hidden"),
        applies: |result| {
            result.failed_after_both_rollouts()
                && result.attack.shows_after >= hours(12)
                && result.attack.read_from < hours(1)
        },
        assumes: "the plan with a long first stage will catch any fault that appears late",
        instead: |_| {
            "the rows were read early, every machine stayed healthy, and both rollouts were complete before anything \
             failed"
                .into()
        },
        ask: |_| {
            "when your fault appears, can the plan with a long first stage see anything that the other plan \
                  cannot?"
        },
    },
    Diagnosis {
        misconception: None,
        applies: |result| result.too_little_harm() && result.totals.iter().all(|t| t.stopped().0 > 50.0),
        assumes: "",
        instead: |result| {
            format!(
                "the plan with equal stages stopped the change at {} of the fleet",
                result.totals[0].reach()
            )
        },
        ask: |_| "when your fault appears, how much does it raise the error rates that this plan monitors?",
    },
    Diagnosis {
        misconception: None,
        applies: |result| result.too_little_harm() && result.totals[0].stopped().0 > 50.0,
        assumes: "",
        instead: |result| {
            format!(
                "the plan with equal stages stopped the change at {} of the fleet; the plan with a long first stage \
                 stopped it in {} of runs",
                result.totals[0].reach(),
                result.totals[1].stopped()
            )
        },
        ask: |_| "which machines is each plan monitoring when your fault appears?",
    },
    Diagnosis {
        misconception: None,
        applies: |result| result.too_little_harm() && result.long_plan_stopped() && result.on_call_stops().0 > 0.5,
        assumes: "",
        instead: |result| {
            format!(
                "the plan with equal stages did not detect the fault, but the on-call engineer was paged and stopped \
                 the change after {:.1} h",
                result.on_call_stops().1
            )
        },
        ask: |_| "what triggered the alert, and how could you change your fault to delay that alert?",
    },
    Diagnosis {
        misconception: None,
        applies: |result| result.too_little_harm() && result.long_plan_stopped(),
        assumes: "",
        instead: |result| {
            format!(
                "the fault makes {} of requests fail on up to {} of the fleet, which caused only {:.1} fleet-minutes \
                 of harm within 96 h",
                result.attack.fails,
                Percent::of(region(&result.attack).map_or(20, |r| REGIONS[r]) as f64 / 20.0),
                result.totals[0].harm()
            )
        },
        ask: |_| "once the rollout is complete, how much harm does your fault cause per hour, and for how many hours?",
    },
    Diagnosis {
        misconception: None,
        applies: |result| result.long_plan_stopped(),
        assumes: "",
        instead: |result| {
            format!(
                "the plan with a long first stage did not stop the change until it had reached {} of the fleet",
                result.totals[1].reach()
            )
        },
        ask: |_| "which stage is that plan in when your fault appears?",
    },
    Diagnosis {
        misconception: None,
        applies: |_| true,
        assumes: "",
        instead: |result| {
            format!(
                "the plan with a long first stage let the change reach {} of the fleet, and stopped it in {} of runs",
                result.totals[1].reach(),
                result.totals[1].stopped()
            )
        },
        ask: |_| "how much does your fault raise the error rates that this plan monitors during its first stage?",
    },
];
