//! Samples what a limit on reboots counts, in two incidents that raise the same alarms.

use crate::model::policy::State;
use crate::model::rules::Rules;
use crate::model::system::{Fault, INCIDENT_START, NEEDED, NODES, System, SystemRun, minutes};
use design_kit::lab::SEED;
use design_kit::recording::Samples;
use sim::{Time, secs};

/// A controller's only limit.
#[derive(Clone, Copy)]
enum Limit {
    PerMinute(usize),
    Concurrency(usize),
    Threshold(usize),
    Budget(usize),
}

impl Limit {
    fn of(rules: &Rules) -> Result<Limit, String> {
        let limit = match (rules.per_hour, rules.max_concurrent, rules.stop_above, rules.budget) {
            (Some(rate), None, None, None) if rate % 60 == 0 => Some(Limit::PerMinute(rate / 60)),
            (None, Some(size), None, None) => Some(Limit::Concurrency(size)),
            (None, None, Some(size), None) if rules.counts_repairing => Some(Limit::Threshold(size)),
            (None, None, None, Some(size)) if rules.probation == Time::ZERO => Some(Limit::Budget(size)),
            _ => None,
        };
        limit.filter(|_| rules.escalates).ok_or_else(|| {
            "the picture shows a controller that reboots first, with exactly one limit: a whole rate, a concurrency \
             limit, a threshold that counts repairs, or a budget without probation"
                .into()
        })
    }

    /// How many nodes count against the limit.
    fn counted(self, frame: &Frame) -> usize {
        match self {
            Limit::PerMinute(_) => 0,
            Limit::Concurrency(_) => frame.rebooting,
            Limit::Threshold(_) => frame.waiting() + frame.rebooting + frame.failed,
            Limit::Budget(_) => frame.rebooting + frame.failed,
        }
    }

    /// Whether the limit blocks new reboots, and will still do so when those in progress end.
    fn has_stopped(self, frame: &Frame) -> bool {
        match self {
            Limit::PerMinute(_) | Limit::Concurrency(_) => false,
            Limit::Threshold(size) => self.counted(frame) > size,
            Limit::Budget(size) => frame.failed >= size,
        }
    }
}

/// One incident's nodes in one minute, after the controller's decisions.
#[derive(Default)]
struct Frame {
    /// Nodes that fail their checks and haven't been rebooted, but are serving.
    waiting_up: usize,
    /// Likewise, but down.
    waiting_down: usize,
    rebooting: usize,
    /// Nodes that are still down after a reboot.
    failed: usize,
    /// The reboots so far after which the node passed a check.
    fixed: usize,
    serving: u32,
}

impl Frame {
    fn waiting(&self) -> usize {
        self.waiting_up + self.waiting_down
    }
}

/// Samples a bad update, and the same run with hung nodes instead.
pub(super) fn sample(system: &System, rules: &Rules, until: u64) -> Result<Samples, String> {
    let limit = Limit::of(rules)?;
    if system.works_for > Time::ZERO {
        return Err("the picture shows only an update that stops nodes from booting; set works_for=0".into());
    }
    let hung = frames_of(&System { incident: Some(Fault::Hung), ..system.clone() }, rules, until)?;
    let update = frames_of(system, rules, until)?;

    let mut samples = Samples::new("min");
    for (minute, (hung, update)) in (0..).zip(hung.iter().zip(&update)) {
        samples.frame(minute as f64);
        add_limit(&mut samples, limit);
        add_incident(&mut samples, "hung", limit, hung);
        add_incident(&mut samples, "update", limit, update);
        samples.whole("alarms", system.nodes as f64);
        samples.whole("needed", NEEDED.into());
        samples.whole("worst_down", NODES as f64 - f64::from(hung.serving.min(update.serving)));

        let has_begun = minutes(minute) >= INCIDENT_START;
        samples.flag("has_begun", has_begun);
        samples.event("start", true);
        samples.event("alarms", has_begun);
        samples.event("grace_over", minutes(minute) >= INCIDENT_START + rules.grace);
        samples.event("failed", update.failed > 0);
        samples.event("outage", update.serving < NEEDED);
    }
    Ok(samples)
}

fn frames_of(system: &System, rules: &Rules, until: u64) -> Result<Vec<Frame>, String> {
    let mut run = SystemRun::new(system, rules.controller(), SEED);
    let frame_at = |minute| {
        run.simulation.sim.run_until(minutes(minute) + secs(1));
        let fleet = run.simulation.sim.node(0);
        let totals = fleet.latest();
        let mut frame = Frame { serving: totals.serving, ..Frame::default() };
        for number in 0..NODES {
            let node = fleet.view_of(number);
            match node.state {
                State::Healthy => {}
                State::Failing if node.reboots > 0 => frame.failed += 1,
                State::Failing if fleet.is_serving(number) => frame.waiting_up += 1,
                State::Failing => frame.waiting_down += 1,
                State::Rebooting => frame.rebooting += 1,
                State::Replacing => {
                    return Err(format!(
                        "the picture shows only reboots, but a replacement starts at minute {minute}; end it sooner"
                    ));
                }
            }
        }
        frame.fixed = (totals.reboots - totals.repairing - totals.failed_repairs) as usize;
        Ok(frame)
    };
    (0..=until).map(frame_at).collect()
}

/// Each kind of limit has a quantity, which is its size, or zero if the controller has another kind.
fn add_limit(samples: &mut Samples, limit: Limit) {
    let (own, size) = match limit {
        Limit::PerMinute(size) => ("rate", size),
        Limit::Concurrency(size) => ("concurrency", size),
        Limit::Threshold(size) => ("threshold", size),
        Limit::Budget(size) => ("budget", size),
    };
    for name in ["rate", "concurrency", "threshold", "budget"] {
        samples.whole(name, if name == own { size as f64 } else { 0.0 });
    }
}

fn add_incident(samples: &mut Samples, incident: &str, limit: Limit, frame: &Frame) {
    let name = |quantity: &str| format!("{incident}_{quantity}");
    for (quantity, count) in [
        ("waiting", frame.waiting()),
        ("waiting_up", frame.waiting_up),
        ("waiting_down", frame.waiting_down),
        ("rebooting", frame.rebooting),
        ("failed", frame.failed),
        ("fixed", frame.fixed),
        ("counted", limit.counted(frame)),
    ] {
        samples.whole(&name(quantity), count as f64);
    }
    samples.whole(&name("serving"), frame.serving.into());
    samples.flag(&name("short"), frame.serving < NEEDED);
    samples.flag(&name("stopped"), limit.has_stopped(frame));
}
