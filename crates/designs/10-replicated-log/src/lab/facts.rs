//! The numbers that the design's pages quote by key, and the published result that the ledger recomputes.

use crate::lab::{LAB, system_with};
use crate::model::policy::{Acks, Election, Settings};
use crate::model::system::schedules::{FaultKind, ScheduledFault};
use crate::model::system::{Fate, System, SystemRun, Totals, WRITES};
use design_kit::lab::{Fact, SEED, worksheet_answers};
use models::{Model, exactly, input, output};
use sim::{Time, secs};

/// The facts that answer the worksheet's questions.
pub fn answers() -> Vec<Fact> {
    worksheet_answers(&LAB)
}

/// Extra timeouts per record that min ISR 2 saves, given the probability that the last broker is destroyed and the
/// delivery timeout.
fn timeouts_per_record_saved(p_destroyed: f64, delivery_timeout: Time) -> f64 {
    let with_min_isr = |min_in_sync| {
        let settings = Settings { min_in_sync, ..Settings::RECOMMENDED };
        mean_losses(p_destroyed, |system| {
            SystemRun::new(&System { settings, delivery_timeout, ..system.clone() }, None, SEED)
                .finish()
                .totals()
        })
    };
    let ([lost, timed_out], [still_lost, more_timed_out]) = (with_min_isr(1), with_min_isr(2));
    (more_timed_out - timed_out) / (lost - still_lost)
}

/// All of the design's facts.
pub fn all() -> Vec<Fact> {
    let mut all = answers();
    let timeout = System::default().delivery_timeout;
    all.extend([
        Fact::new(
            "price_tenth",
            "Timeouts per record saved, if the last broker is destroyed in 10% of incidents",
            timeouts_per_record_saved(0.1, timeout),
            "",
            0,
        ),
        Fact::new(
            "price_thousandth",
            "Timeouts per record saved, if the last broker is destroyed in 0.1% of incidents",
            timeouts_per_record_saved(0.001, timeout),
            "",
            0,
        ),
        Fact::new(
            "price_two_minutes",
            "Timeouts per record saved, if the last broker is destroyed in 10% of incidents and the delivery timeout \
             is 120 s",
            timeouts_per_record_saved(0.1, secs(120)),
            "",
            0,
        ),
    ]);
    all
}

/// A leader acknowledges records on its own, and is then replaced in an unclean election (Kingsbury, 2013).
pub const ALONE: Model = Model {
    id: "replicated_log.alone",
    title: "Records lost after a leader acknowledges them on its own",
    tex: "",
    source: "kingsbury2013c",
    inputs: &[input(
        "cut",
        "Point in the run at which the followers are cut off",
        "%",
        (1.0, 47.0, 99.0),
        false,
    )],
    outputs: &[output("lost", "Acknowledged records lost", "%", 1)],
    run: |values| {
        let [cut] = exactly(values)?;
        let follower = |broker| ScheduledFault {
            broker,
            kind: FaultKind::Crashes,
            from: WRITES.scale(cut / 100.0),
            until: WRITES,
        };
        let leader = ScheduledFault { broker: 0, kind: FaultKind::Crashes, from: WRITES, until: WRITES + secs(60) };
        let settings = Settings { acks: Acks::Leader, election: Election::Unclean, ..Settings::RECOMMENDED };
        let system = System { settings, faults: vec![follower(1), follower(2), leader], ..System::default() };
        let totals = SystemRun::new(&system, None, SEED).finish().totals();
        let (lost, kept) = (totals.per_run(Fate::Lost), totals.per_run(Fate::Stored));
        Ok(vec![100.0 * lost / (lost + kept)])
    },
};

/// The mean records lost and timed out when both followers crash, if the leader is then destroyed with probability
/// `p_destroyed`.
fn mean_losses(p_destroyed: f64, run: impl Fn(&System) -> Totals) -> [f64; 2] {
    let [survived, destroyed] = ["schedule=both", "schedule=last-burns"].map(|knobs| run(&system_with(knobs)));
    [Fate::Lost, Fate::TimedOut]
        .map(|fate| (1.0 - p_destroyed) * survived.per_run(fate) + p_destroyed * destroyed.per_run(fate))
}
