//! Step `attack`: a fault that one plan lets through to the whole fleet and the other stops in its first stage.
//!
//! Both plans monitor everything that step `operate` teaches, and none of its scenarios distinguishes them. Here a check measures all
//! requests instead of a sample, because hours of checks on one machine's sample would eventually stop a plan by chance.

use super::pair::Pair;
use super::policy::Answer;
use super::rules::{LongFirst, Staged};
use super::system::{ALL, Fault, Outcome, REGIONS, System, SystemRun, Totals, hours, in_hours};
use super::trial::pooled;
use super::{DESIGN, FOLDER};
use crate::judged::{attack, explain, reasons, within};
use crate::lab::turned;
use crate::replay;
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

/// A plan lets a fault through when it does at least this harm, in fleet-minutes …
const THROUGH: f64 = 3.0;
/// … and stops it when it does at most this.
const STOPPED: f64 = 1.0;
/// Runs that are pooled: now and then the reads that both plans wait for come late.
const RUNS: u64 = 24;
/// The run goes on for this long.
const END: Time = hours(96);

/// What both plans did: the one with equal stages, and the one with a long first stage.
#[derive(Clone)]
struct Shown {
    struck: [Totals; 2],
    attack: Attack,
}

attack! {
    /// Runs the attack against two plans.
    strike(RUNS, far when |s| s.struck[0].harm() < THROUGH / 5.0 || s.struck[1].harm() > 5.0 * STOPPED);
    /// Passes when only the plan with equal stages lets the fault through.
    assert_passes;
}

/// What the attack does to both.
fn show(attack: Attack) -> Shown {
    let struck = PLANS.map(|(_, plan)| pooled(&system(&attack), RUNS, &plan));
    Shown { struck, attack }
}

/// What both plans look at, and wait for: each region by itself, and twenty reads. Equal stages of four hours.
const EQUAL: Staged = Staged { bake: hours(4), margin: Percent(3.0), by_region: true, reads: 20 };
/// The same twelve hours, most of them in the first stage.
const LONG_FIRST: LongFirst = LongFirst { first: hours(10), then: Staged { bake: hours(1), ..EQUAL } };
/// A plan, and what it is called in a drawing.
type Plan = (&'static str, fn() -> Answer);

const PLANS: [Plan; 2] = [
    ("equal stages", || Box::new(EQUAL)),
    ("long first stage", || Box::new(LONG_FIRST)),
];

fn bounds(attack: &Attack) -> Result<(), String> {
    let Attack { read_from, shows_after, fails, machines } = *attack;
    for (name, time) in [("read_from", read_from), ("shows_after", shows_after)] {
        if time > hours(48) {
            return Err(format!("{name} is {:.0} h; it must be at most 48 h", in_hours(time)));
        }
    }
    within(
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

/// The region's place in [`REGIONS`].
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
    System { fault: Some(fault), read_from, sample: ALL, end: END, ..System::default() }
}

/// Both plans in one run under the attack.
fn draw(attack: &Attack, seed: u64) -> replay::Shown {
    let system = system(attack);
    let runs = PLANS.map(|(name, plan)| (name, SystemRun::new(&system, plan(), seed)));
    Pair::new(runs, system).finish().shown()
}

impl Judged {
    fn judge(&self, shown: &Shown) -> Verdict {
        if shown.attack.fails.0 == 0.0 {
            let ask = "how much harm can a fault cause if it makes no requests fail?";
            return self
                .0
                .no_result("`fails` is 0%, so the fault causes no harm under either plan", ask);
        }
        let [equal, long] = shown.struck.each_ref().map(Totals::harm);
        if equal >= THROUGH && long <= STOPPED {
            return self.0.holds();
        }
        let mut v = self.0.fails();
        v.observed = format!(
            "{equal:.1} fleet-minutes of harm with equal stages (required: at least {THROUGH:.0}), and {long:.1} fleet-minutes with a long first stage (required: at most {STOPPED:.0})"
        );
        explain(v, shown, REASONS)
    }
}

impl Shown {
    /// Did both plans stop it at their first stage?
    fn at_first(&self) -> bool {
        self.struck.iter().all(|t| t.stopped().0 > 99.0 && t.reach().0 < 1.5)
    }

    /// Did the plan with equal stages let through too little?
    fn too_little(&self) -> bool {
        self.struck[0].harm() < THROUGH
    }

    /// Was the change everywhere, under both plans, before anything failed?
    fn after_both(&self) -> bool {
        let after = |run: &Outcome| run.done.zip(run.hit).is_some_and(|(done, hit)| done < hit);
        self.struck.iter().all(|t| t.share(after) > 0.99)
    }

    /// Share of the runs in which a person stopped the plan with equal stages, and after how many hours on average.
    fn by_a_person(&self) -> (f64, f64) {
        let stops = self.struck[0]
            .runs
            .iter()
            .filter(|run| !run.by_policy)
            .filter_map(|run| run.stopped);
        let hours: Vec<f64> = stops.map(in_hours).collect();
        let count = hours.len() as f64;
        (
            count / self.struck[0].runs.len() as f64,
            hours.iter().sum::<f64>() / count,
        )
    }
}

reasons! {
    /// Why the attack does not tell the two plans apart.
    REASONS(s: Shown);

    _ when s.struck.iter().all(|t| t.share(|run| run.hit.is_some()) == 0.0);
    instead "the rows were first read after {:.1} h, and the fault takes another {:.1} h to appear, so nothing failed within 96 h",
        in_hours(s.attack.read_from), in_hours(s.attack.shows_after);
    ask "when does the first machine fail, and which stage has each plan reached by then?";

    _ when s.at_first() && s.attack.read_from >= hours(1);
    instead "the rows were not read until hour {:.1}, so neither plan had advanced, and both stopped the change at {} of the fleet",
        in_hours(s.attack.read_from), s.struck[0].reach();
    ask "what do both plans wait for before they advance, and what did each do once the wait was over?";

    harder_is_better when s.at_first() && s.attack.fails >= percent(50) && s.attack.shows_after == Time::ZERO;
    assumes "the more severe a fault is, the further it spreads";
    instead "both plans stopped the change at {} of the fleet, because a severe, immediate fault is easy to detect",
        s.struck[0].reach();
    ask "which machines were the plans monitoring when the fault appeared, and when do they monitor different machines?";

    late_is_hidden when s.after_both() && s.attack.shows_after >= hours(12) && s.attack.read_from < hours(1);
    assumes "the plan with a long first stage will catch any fault that appears late";
    instead "the rows were read early, every machine stayed healthy, and both rollouts were complete before anything failed";
    ask "when your fault appears, can the plan with a long first stage see anything that the other plan cannot?";

    _ when s.struck.iter().all(|t| t.stopped().0 > 50.0);
    instead "the plan with equal stages stopped the change at {} of the fleet", s.struck[0].reach();
    ask "when your fault appears, how much does it raise the error rates that this plan monitors?";

    _ when s.struck[0].stopped().0 > 50.0;
    instead "the plan with equal stages stopped the change at {} of the fleet; the plan with a long first stage stopped it in {} of runs",
        s.struck[0].reach(), s.struck[1].stopped();
    ask "which machines is each plan monitoring when your fault appears?";

    _ when s.too_little() && s.by_a_person().0 > 0.5;
    instead "the plan with equal stages did not detect the fault, but the on-call engineer was paged and stopped the change after {:.1} h",
        s.by_a_person().1;
    ask "what triggered the alert, and how could you change your fault to delay that alert?";

    _ when s.too_little();
    instead "{} of requests eventually failed on {} of the fleet, which caused only {:.1} fleet-minutes of harm within 96 h",
        s.attack.fails, Percent::of(region(&s.attack).map_or(20, |r| REGIONS[r]) as f64 / 20.0), s.struck[0].harm();
    ask "once the rollout is complete, how much harm does your fault cause per hour, and for how many hours?";

    _ when s.struck[1].stopped().0 > 50.0;
    instead "the plan with a long first stage did not stop the change until it had reached {} of the fleet", s.struck[1].reach();
    ask "which stage is that plan in when your fault appears?";

    _ when true;
    instead "the plan with a long first stage let the change reach {} of the fleet, and stopped it in {} of runs",
        s.struck[1].reach(), s.struck[1].stopped();
    ask "how much does your fault raise the error rates that this plan monitors during its first stage?";
}

/// How the lab shows an attack.
fn lab(attack: &Attack) -> Lab {
    let turned = |name, value| turned(DESIGN.lab, name, value);
    let region = region(attack).map_or(0, |r| r + 1);
    let knobs = format!(
        "plan=by-reads fault=errors {} {} {} region={region} run_lasts=96",
        turned("read_from", in_hours(attack.read_from)),
        turned("shows_after", in_hours(attack.shows_after)),
        turned("fails", attack.fails.0)
    );
    let otherwise = "In the lab, “read-gated stages” is the plan with equal stages, except that its checks use a sample of requests.".into();
    Lab { knobs: Some(knobs), otherwise }
}

#[cfg(test)]
mod tests {
    use super::super::operate;
    use super::*;

    /// Step 3 must not hand over an answer of step 4: no fault of its situations is a valid attack.
    #[test]
    fn no_situation_of_the_step_before_tells_the_plans_apart() {
        for ready in operate::situations() {
            let system = System { end: END, sample: ALL, ..ready.situation.system };
            let [equal, long] = PLANS.map(|(_, plan)| pooled(&system, RUNS, &plan).harm());
            assert!(
                equal < 0.8 * THROUGH || long > 1.25 * STOPPED,
                "{}: {equal} and {long}",
                ready.situation.name
            );
        }
    }
}
