//! Design 18. The repair times and the everyday faults are private, so they are measured in runs without shards.

use super::{gives_exactly, in_minutes, knob, worksheet_setting};
use designs::fleet_repair::lab::{run, system_with};
use designs::fleet_repair::system::{NEEDED, NODES, RACK_SIZE, SystemRun};
use designs::fleet_repair::{Action, DESIGN, Node, Policy, Time};
use std::cell::RefCell;
use std::rc::Rc;

const STEADY_DAY: &str = "fault=none run_lasts=24 shards=0";

/// Repeats a repair as soon as it has failed, and records how long it took.
struct Repeat {
    repair: Action,
    durations: Rc<RefCell<Vec<Time>>>,
}

impl Policy for Repeat {
    fn observe(&mut self, _: Time, _: &[Node]) {}

    fn decide(&mut self, node: &Node) -> Action {
        if node.reboots + node.replacements > 0 {
            self.durations.borrow_mut().push(node.since_repair);
        }
        self.repair
    }
}

/// The mean duration of a repair, to the nearest minute. No repair clears a false alarm, so there are thousands.
fn repair_minutes(repair: Action) -> f64 {
    let durations: Rc<RefCell<Vec<Time>>> = Rc::default();
    let policy = Box::new(Repeat { repair, durations: Rc::clone(&durations) });
    let system = system_with("fault=false-alarm nodes=120 run_lasts=12 shards=0");
    let _ = SystemRun::new(&system, policy, 1).finish();
    let durations = durations.take();
    (in_minutes(durations.iter().copied().sum()) / durations.len() as f64).round()
}

/// The hangs and the deaths in a day. Both get a reboot, and only a death then needs a replacement.
fn lasting_faults() -> (f64, f64) {
    let settings = format!("{STEADY_DAY} transients=0 policy=reboot-first rate=off grace=0");
    // A run misses a fault that strikes in its last minutes, so take the highest counts.
    let (mut reboots, mut replacements) = (0, 0);
    for seed in 1..=4 {
        let totals = run(&settings, seed).latest();
        reboots = totals.reboots.max(reboots);
        replacements = totals.replacements.max(replacements);
    }
    (f64::from(reboots - replacements), f64::from(replacements))
}

/// The mean duration of a transient fault, to the nearest minute.
///
/// A share of exp(−grace / mean) outlasts the grace period. Those are replaced, as are the day's lasting faults.
fn transient_minutes(lasting_per_day: f64) -> f64 {
    let (days, transients, grace) = (8_u32, 200.0_f64, 5.0_f64);
    let settings = format!("{STEADY_DAY} transients={transients} policy=unguarded grace={grace}");
    let replacements: u32 = (1..=days)
        .map(|day| run(&settings, day.into()).latest().replacements)
        .sum();
    let outlasting = f64::from(replacements) / f64::from(days) - lasting_per_day;
    (-grace / libm::log(outlasting / transients)).round()
}

#[test]
fn every_given_matches_the_model() {
    let system = system_with("");
    let (hangs, deaths) = lasting_faults();
    let simulated = [
        ("nodes", NODES as f64),
        ("needed", f64::from(NEEDED)),
        ("racks", (NODES / RACK_SIZE) as f64),
        ("shards", system.shards as f64),
        ("reboot", repair_minutes(Action::Reboot)),
        ("replacement", repair_minutes(Action::Replace)),
        ("transients", system.transients as f64),
        ("hangs", hangs),
        ("deaths", deaths),
        ("transient_lasts", transient_minutes(hangs + deaths)),
        ("grace", knob(&DESIGN, "grace")),
        ("rate", knob(&DESIGN, "rate")),
        // These two safeguards are off when the lab opens.
        ("at_once", worksheet_setting(&DESIGN, "at_once")),
        ("threshold", worksheet_setting(&DESIGN, "stop_above")),
        ("affected", system.nodes as f64),
    ];
    gives_exactly(&DESIGN, &simulated);
}
