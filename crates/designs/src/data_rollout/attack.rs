//! Step `attack`: a fault, within bounds, that one plan lets through to the whole fleet and the other stops at its first stage.
//!
//! Both plans look at all that step `operate` teaches, and none of its situations tells them apart. A look shows the errors of all
//! requests here and not of a sample: hours of looks at a sample of one machine's requests would stop a plan by chance.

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
    /// Those of one region, 1 (the largest, two fifths of the fleet) to 5 (the smallest, a twentieth).
    Region(u32),
}

/// A fault.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Attack {
    /// When the changed rows are first read, counted from the begin of the first stage: 0 to 48 h.
    pub read_from: Time,
    /// How long a machine works with the rows before it fails: 0 to 48 h.
    pub shows_after: Time,
    /// Share of its requests that it then fails: 0 % to 100 %.
    pub fails: Percent,
    /// Which machines have it.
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
    only_the_plan_with_equal_stages_lets_it_through;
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
            return Err(format!("{name}: {:.0} h; at most 48 h", in_hours(time)));
        }
    }
    within("fails", fails, percent(0)..=percent(100), "it is 0 % to 100 %")?;
    match machines {
        Where::Region(n) if !(1..=5).contains(&n) => Err(format!("Region({n}); there are regions 1 to 5")),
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
            let ask = "which share of its requests must a machine fail for anybody to be harmed?";
            return self.0.no_result("nothing fails, so no plan can fail", ask);
        }
        let [equal, long] = shown.struck.each_ref().map(Totals::harm);
        if equal >= THROUGH && long <= STOPPED {
            return self.0.holds();
        }
        let mut v = self.0.fails();
        v.observed = format!(
            "{equal:.1} fleet-minutes of harm with equal stages (needed: {THROUGH:.0} or more), {long:.1} fleet-minutes with a long first stage (needed: {STOPPED:.0} or less)"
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
    instead "the rows were first read after {:.1} h, and a machine works with them for {:.1} h more: nothing failed within 96 h",
        in_hours(s.attack.read_from), in_hours(s.attack.shows_after);
    ask "at which hour does the first machine fail, and what has each plan done by then?";

    _ when s.at_first() && s.attack.read_from >= hours(1);
    instead "nobody read the rows before hour {:.1}; neither plan had gone on by then, and both stopped it when {} of the fleet had the change",
        in_hours(s.attack.read_from), s.struck[0].reach();
    ask "what do both plans wait for, and what did each do once it had come?";

    harder_is_better when s.at_first() && s.attack.fails >= percent(50) && s.attack.shows_after == Time::ZERO;
    assumes "the worse a fault is, the further it comes";
    instead "both plans saw it when {} of the fleet had the change: what fails that much, and at once, is easy to see",
        s.struck[0].reach();
    ask "what did both plans look at when it showed, and is there a time at which they look at different machines?";

    late_is_hidden when s.after_both() && s.attack.shows_after >= hours(12) && s.attack.read_from < hours(1);
    assumes "what shows late is what a repaired plan would have found";
    instead "the rows were read from early on, every machine was well, and both plans had gone on before anything failed";
    ask "what does the other plan see at that time that the first one does not?";

    _ when s.struck.iter().all(|t| t.stopped().0 > 50.0);
    instead "the plan with equal stages stopped it when {} of the fleet had the change", s.struck[0].reach();
    ask "how large is your fault in the numbers that this plan looks at, at the hour at which it shows?";

    _ when s.struck[0].stopped().0 > 50.0;
    instead "the plan with equal stages stopped it when {} of the fleet had the change; the other stopped it in {} of the runs",
        s.struck[0].reach(), s.struck[1].stopped();
    ask "which machines does each plan look at, at the hour at which your fault shows?";

    _ when s.too_little() && s.by_a_person().0 > 0.5;
    instead "no look of the plan with equal stages showed it; a person was called, and stopped it after {:.1} h",
        s.by_a_person().1;
    ask "what called that person, and how would your fault have to differ for nobody to be called so soon?";

    _ when s.too_little();
    instead "{} of the requests of {} of the fleet fail in the end; that came to {:.1} fleet-minutes within 96 h",
        s.attack.fails, Percent::of(region(&s.attack).map_or(20, |r| REGIONS[r]) as f64 / 20.0), s.struck[0].harm();
    ask "how many requests fail in an hour when the change is everywhere, and for how many hours?";

    _ when s.struck[1].stopped().0 > 50.0;
    instead "with the long first stage {} of the fleet had the change when the plan stopped it", s.struck[1].reach();
    ask "on which stage is the second plan when your fault shows?";

    _ when true;
    instead "with the long first stage {} of the fleet had the change; the plan stopped it in {} of the runs",
        s.struck[1].reach(), s.struck[1].stopped();
    ask "how large is your fault in the numbers of the second plan while it is on its first stage?";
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
    let otherwise = "Its plan by reads is the one with equal stages; its looks see a sample of the requests.".into();
    Lab { knobs: Some(knobs), otherwise }
}

#[cfg(test)]
mod tests {
    use super::super::operate;
    use super::*;

    /// Step 3 must not hand over an answer of step 4: no fault of its situations is a valid attack.
    #[test]
    #[ignore = "a slow proof: .ci/run runs it"]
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
