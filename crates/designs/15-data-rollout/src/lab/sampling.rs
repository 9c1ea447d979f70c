//! Samples each stage's leak and errors, and the averages that the check and the pager watch, for the essay's system
//! figure. Every error rate is the change's own, without the background errors that the control group has too.

use crate::lab;
use crate::lab::knobs::{self, BuiltInPlan};
use crate::model::system::{Fleet, Outcome, System, SystemRun, in_hours, minutes};
use design_kit::lab::{KnobValues, SEED};
use design_kit::recording::Samples;
use sim::{Time, ms};

/// The machines that one stage adds, at one moment.
struct Stage {
    machines: f64,
    was_reached: bool,
    /// How long they have had the change, if they have it now.
    age: Option<Time>,
    error_rate: f64,
}

/// Samples the first `until` minutes of the lab's first plan, at each check and when the engineer is paged or acts.
///
/// # Errors
/// Fails if the run ends before then, or has a plan or a fault that the samples can't describe.
pub fn sample(values: &KnobValues, until: f64) -> Result<Samples, String> {
    let plan = values.get(&knobs::PLAN);
    let system = lab::system(plan, values);
    if 60.0 * until >= system.end.as_secs() {
        return Err(format!("the run ends by minute {until}; raise run_lasts"));
    }
    if plan != BuiltInPlan::Timed {
        return Err("the samples describe three stages and a check of their average; set plan=by-the-clock".into());
    }
    let Some(fault) = system.fault.filter(|fault| !fault.crashes && fault.region.is_none()) else {
        return Err("the samples describe errors in every region; set fault=leak".into());
    };
    if system.read_from > Time::ZERO || system.kill_switch_coverage < 1.0 {
        return Err("the samples can't describe a dormant row or a partly working kill switch; remove it".into());
    }
    let mut run = lab::start_plan(plan, values, SEED);
    let mut samples = Samples::new("min");
    let mut checked = 0.0;
    for minute in 0..=until as u64 {
        let now = minutes(minute);
        run.sim.run_until(now + ms(1));
        let outcome = run.outcome();
        if !now.as_ns().is_multiple_of(system.check_interval.as_ns())
            && ![outcome.paged_at, outcome.frozen_at].contains(&Some(now))
        {
            continue;
        }
        let stages = stages(&run, &system, now);
        let updated = machines_in(&stages, |stage| stage.age.is_some());
        let failing = failing_in(&stages);
        // Once the rollout has ended, the check keeps its last reading. It never sees the rest of the fleet.
        if outcome.completed_at.or(outcome.stopped).is_none_or(|end| end == now) {
            let watched = &stages[..system.stages.len()];
            checked = failing_in(watched) / machines_in(watched, |stage| stage.age.is_some()).max(1.0);
        }
        samples.frame(minute as f64);
        samples.whole("updated", updated);
        samples.tenths("checked", 100.0 * checked);
        samples.tenths("margin", values.get(&knobs::ROLLBACK_MARGIN));
        samples.tenths("fleet_errors", 100.0 * failing / f64::from(system.machines));
        samples.tenths("pages_at", 100.0 * system.paging_threshold);
        samples.tenths("onset", in_hours(fault.after));
        add_stages(&mut samples, &stages);
        add_decisions(&mut samples, outcome, updated > 0.0);
    }
    Ok(samples)
}

fn stages(run: &SystemRun, system: &System, now: Time) -> Vec<Stage> {
    let fleet = run.sim.only::<Fleet>();
    let reached = (run.outcome().reach * f64::from(system.machines)).round() as usize;
    let stage = |index: usize| {
        let earlier = index.checked_sub(1).map_or(0, |previous| system.reach(previous));
        let age = fleet.time_with_change(index, now);
        Stage {
            machines: (system.reach(index) - earlier) as f64,
            was_reached: reached > earlier,
            age,
            // The fault is the same in every region.
            error_rate: age.map_or(0.0, |_| fleet.fails(index, 0, now)),
        }
    };
    (0..=system.stages.len()).map(stage).collect()
}

fn machines_in(stages: &[Stage], test: impl Fn(&Stage) -> bool) -> f64 {
    let selected = stages.iter().filter(|stage| test(stage));
    selected.map(|stage| stage.machines).sum()
}

/// In machines' worth of requests.
fn failing_in(stages: &[Stage]) -> f64 {
    stages.iter().map(|stage| stage.machines * stage.error_rate).sum()
}

fn add_stages(samples: &mut Samples, stages: &[Stage]) {
    for (stage, number) in stages.iter().zip(1..) {
        let name = |quantity: &str| format!("{quantity}_{number}");
        let updated = if stage.age.is_some() { stage.machines } else { 0.0 };
        let failing = if stage.error_rate > 0.0 { updated } else { 0.0 };
        samples.whole(&name("machines"), stage.machines);
        samples.flag(&name("reached"), stage.was_reached);
        samples.flag(&name("updated"), stage.age.is_some());
        samples.tenths(&name("age"), stage.age.map_or(0.0, in_hours));
        samples.percent(&name("errors"), stage.error_rate);
        // In machines' worth of requests.
        samples.whole(&name("successes"), updated * (1.0 - stage.error_rate));
        samples.whole(&name("failures"), updated * stage.error_rate);
        samples.counts(&name("old"), [(stage.machines - updated) as u64]);
        samples.counts(&name("healthy"), [(updated - failing) as u64]);
        samples.counts(&name("failing"), [failing as u64]);
        samples.event(&name("stage"), stage.was_reached);
    }
    let is_healthy = |stage: &Stage| stage.age.is_some() && stage.error_rate == 0.0;
    samples.whole("healthy", machines_in(stages, is_healthy));
    samples.whole("reached", machines_in(stages, |stage| stage.was_reached));
    samples.event("canary_down", stages[0].error_rate >= 1.0);
}

fn add_decisions(samples: &mut Samples, outcome: &Outcome, is_deployed: bool) {
    let has_rolled_back = outcome.stopped.is_some() && outcome.stopped_by_policy;
    samples.flag("checking", outcome.stopped.is_none() && outcome.completed_at.is_none());
    samples.flag("rolled_back", has_rolled_back);
    samples.flag("paged", outcome.paged_at.is_some());
    samples.event("paged", outcome.paged_at.is_some());
    samples.event("rolled_back", has_rolled_back);
    samples.event("reverted", !is_deployed);
}
