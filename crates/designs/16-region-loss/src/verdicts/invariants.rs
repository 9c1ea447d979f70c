//! Generated combinations of the task's conditions, because each scenario fixes most of them at one value.
//!
//! In the task, the loss, a rise in traffic and an outage of the Launcher all last until the run ends.

use crate::model::plane::Plane;
use crate::model::policy::Answer;
use crate::model::system::journal::Decision;
use crate::model::system::{System, SystemRun};
use crate::verdicts::trial::HEALTHY_REGION_DOWNTIME;
use crate::verdicts::trial::example::{Run, Symptom};
use design_kit::format::{fraction, percentage_near_limit};
use design_kit::invariants::{Counterexample, Draw, Fault, Violation, search};
use design_kit::journal;
use judge::Percent;
use std::array::from_fn;

/// The ranges are the task's. Without a rise, a run that gets no machines is no harder than the start of one that does.
static FAULTS: [Fault<Case>; 4] = [
    // Every utilisation in turn, so that a policy with a table of thresholds has no gap to hide in, whatever the seeds.
    Fault {
        cases: 2 + UTILISATIONS as u64,
        draw: |draw| {
            let highest_first: [u64; UTILISATIONS] = from_fn(|below| 80 - below as u64);
            Case::draw(System::default(), draw.one_of(&highest_first), draw)
        },
    },
    Fault { cases: 6, draw: |draw| Case::draw(surge(draw), draw.size(60..=74), draw) },
    // Low utilisation invites a large first step, so this range starts from its other end.
    Fault { cases: 6, draw: |draw| Case::draw(surge(draw), draw.count(45..=59), draw) },
    Fault { cases: 8, draw: |draw| Case::draw(growth(draw), draw.size(45..=74), draw) },
];

/// The whole percentages from 45 to 80. After its first two cases, a search takes each of this many options once.
const UTILISATIONS: usize = 36;
/// The scenarios' limit on minutes of downtime in the healthy regions.
const MAX_DOWNTIME: f64 = 0.5;
/// The scenarios require a mean of 95%, and a policy that only just meets that falls short in some runs.
const MIN_RESTORED: Percent = Percent(90.0);

struct Case {
    system: System,
    seed: u64,
}

impl Case {
    fn draw(system: System, utilisation: u64, draw: &mut Draw) -> Case {
        let system = System {
            utilisation: utilisation as f64 / 100.0,
            cold_cache_load: draw.size(20..=40) as f64 / 10.0,
            ..system
        };
        Case { system, seed: draw.seed() }
    }
}

fn surge(draw: &mut Draw) -> System {
    System { plane: plane(draw), surge: rise(draw), ..System::default() }
}

fn growth(draw: &mut Draw) -> System {
    System { plane: plane(draw), growth: rise(draw), ..System::default() }
}

/// A healthy control plane, or one that never recovers from an outage of DNS.
fn plane(draw: &mut Draw) -> Plane {
    Plane { minutes: draw.one_of(&[0, 30]), ..Plane::HEALTHY }
}

/// A smaller rise is hard to tell from noise.
fn rise(draw: &mut Draw) -> f64 {
    draw.size(5..=25) as f64 / 100.0
}

/// The first case in which the policy takes the healthy regions down, or leaves out users whom it could have served.
pub(crate) fn first_violation(answer: &dyn Fn() -> Answer) -> Option<Counterexample> {
    search(&FAULTS, |case| run(&case, answer()))
}

fn run(Case { system, seed }: &Case, policy: Answer) -> Option<Counterexample> {
    let (totals, decisions) = journal::fold(
        || SystemRun::new(system, policy, *seed).finish().totals(),
        |all: &mut Vec<_>, _, decision: &Decision| all.push(*decision),
    );
    let downtime = totals.healthy_region_downtime();
    let restored = Percent::of(totals.recent_mean(|minute| minute.restored));
    let rise = system.surge + system.growth;
    let mut start = format!("after a loss at {} utilisation", fraction(system.utilisation));
    if rise > 0.0 {
        start += &format!(" and a {} rise in traffic", fraction(rise));
    }
    let (violation, symptom, limit) = if downtime > MAX_DOWNTIME {
        let violation = Violation {
            observed: format!("{start}, your policy took the healthy regions down for {downtime:.1} minutes"),
            wanted: "the surviving regions must stay up under any combination of the task's conditions",
            ask: HEALTHY_REGION_DOWNTIME.objective.ask,
        };
        (violation, Symptom::Downtime, MAX_DOWNTIME)
    } else if rise == 0.0 && restored < MIN_RESTORED {
        let violation = Violation {
            observed: format!(
                "{start}, your policy ended up serving only {} of the lost region's users",
                percentage_near_limit(restored, MIN_RESTORED)
            ),
            wanted: "if machines can be launched and traffic doesn't rise, nearly everyone must be served at the end",
            ask: "were the remaining users waiting for capacity, or for your policy to move them?",
        };
        (violation, Symptom::NotRestored, MIN_RESTORED.0)
    } else {
        return None;
    };
    let story = Run { totals: &totals, system: *system, decisions, symptom, limit }.draft();
    Some(Counterexample { violation, story })
}
