//! Explains why a fault card fails.

use super::{Against, CURRENT_AFTER, HIGH, LOAD_FACTORS, LOW, Outcome, scaled, scenarios};
use crate::model::sizing::{Choice, Fault};
use crate::model::system::Scenario;
use design_kit::attack::Diagnosis;
use design_kit::format::fraction;

impl Outcome {
    /// One of the two loads that the card was run at, as a percentage of peak.
    fn load(&self, load: usize) -> String {
        format!("{:.0}%", scaled(&self.card, LOAD_FACTORS[load]).load.0)
    }

    /// The fraction of a view's apply rate that new scans use at the lower load.
    fn new_scan_share(&self) -> f64 {
        let Scenario { world, load, .. } = scenarios(&scaled(&self.card, LOAD_FACTORS[LOW]))[1];
        world.scans * load / world.apply_rate
    }

    /// B's utilisation at the lower load, if all its caches stayed warm.
    fn warm_utilisation(&self) -> f64 {
        let Scenario { world, choice, load, fault, .. } = scenarios(&scaled(&self.card, LOAD_FACTORS[LOW]))[1];
        world.utilisation(&Choice { cache_copies: 2, ..choice }, fault) * load
    }

    /// Whether the card's load is the result of ignoring the scans that arrive while a partition's backlog drains.
    fn ignores_new_scans(&self) -> bool {
        let Scenario { world, load, from, until, .. } = scenarios(&self.card)[1];
        let backlog = world.scans / 2.0 * load * (until - from).as_secs();
        let drain_ratio = backlog / world.apply_rate / CURRENT_AFTER.as_secs();
        self.card.fault == Fault::NetworkPartition && (drain_ratio - 1.0).abs() < 0.1
    }
}

/// Why a card fails. A fault that can never work comes before a wrong load, and the lower load before the higher.
pub(super) static DIAGNOSES: &[Diagnosis<Outcome>] = &[
    Diagnosis {
        misconception: None,
        applies: |o| o.card.fault == Fault::Nothing,
        assumes: "",
        instead: |_| "your card has no fault, and both proposals handle peak load".into(),
        ask: |_| "which fault does only one of the two proposals survive?",
    },
    Diagnosis {
        misconception: None,
        applies: |o| o.against == Against::A && o.card.fault == Fault::NetworkPartition,
        assumes: "",
        instead: |_| "proposal A has only one region, so a network partition doesn't affect it at any load".into(),
        ask: |_| "which failure leaves A with nothing to fall back on?",
    },
    Diagnosis {
        misconception: None,
        applies: |o| o.against == Against::A && o.card.fault == Fault::Zone,
        assumes: "",
        instead: |_| "a zone outage breaks B at a lower load than A, so no load makes it a card against A".into(),
        ask: |_| "how much of A is left during a zone outage, and which fault leaves it with less?",
    },
    Diagnosis {
        misconception: None,
        applies: |o| o.against == Against::A && o.a_meets_slo(LOW),
        assumes: "",
        instead: |o| {
            let [low, high] = [LOW, HIGH].map(|load| o.load(load));
            let at_high = if o.a_meets_slo(HIGH) {
                "and also at"
            } else {
                "but missed it at"
            };
            format!(
                "this fault can break A before B, but your load is too low: A still met the SLO at {low} of peak, \
                 {at_high} {high}"
            )
        },
        ask: |_| "under this fault, how many operations/s does each proposal need, and how many can it handle?",
    },
    Diagnosis {
        misconception: None,
        applies: |o| o.against == Against::B && matches!(o.card.fault, Fault::Region | Fault::ColdCaches),
        assumes: "",
        instead: |o| {
            let reason = "this fault breaks A at a lower load than B, so no load makes it a card against B";
            if o.a_meets_slo(HIGH) {
                reason.into()
            } else {
                format!(
                    "proposal A missed the SLO at {}× your load; {reason}",
                    LOAD_FACTORS[HIGH]
                )
            }
        },
        ask: |_| "which fault removes something that B depends on but A doesn't need?",
    },
    Diagnosis {
        misconception: Some("two_proposals_two_fates"),
        applies: |o| !o.b_meets_slo(LOW) && o.card.fault == Fault::Login && !o.a_meets_slo(LOW),
        assumes: "separately built systems fail independently",
        instead: |_| {
            "both proposals failed the same share of reads at the same time, because they depend on the same service"
                .into()
        },
        ask: |_| "which dependencies do the two proposals share?",
    },
    Diagnosis {
        misconception: Some("a_backlog_has_the_view_to_itself"),
        applies: |o| {
            // A card at full load may be a guess rather than a calculation.
            !o.b_meets_slo(LOW) && o.against == Against::B && o.card.load.0 < 95.0 && o.ignores_new_scans()
        },
        assumes: "a view can spend its whole apply rate on the backlog",
        instead: |o| {
            format!(
                "newly arriving scans used {} of the view's apply rate, leaving only the remainder for the backlog",
                fraction(o.new_scan_share())
            )
        },
        ask: |_| "how many scans per second does a view have to spare for the backlog?",
    },
    Diagnosis {
        misconception: None,
        applies: |o| !o.b_meets_slo(LOW) && o.card.fault == Fault::NetworkPartition,
        assumes: "",
        instead: |o| {
            format!(
                "your load is too high: proposal B already missed the SLO at {} of peak, where new scans from both \
                 regions used {} of the view's apply rate",
                o.load(LOW),
                fraction(o.new_scan_share())
            )
        },
        ask: |_| {
            "how large a backlog builds up during this fault, and how much spare capacity does a view have to drain \
             it?"
        },
    },
    Diagnosis {
        misconception: None,
        applies: |o| !o.b_meets_slo(LOW),
        assumes: "",
        instead: |o| {
            format!(
                "your load is too high: proposal B already missed the SLO at {} of peak. With warm caches its \
                 utilisation would have been {}, but it also had to serve the reads for the lost cache entries",
                o.load(LOW),
                fraction(o.warm_utilisation())
            )
        },
        ask: |_| "what percentage of reads did the lost caches serve, and what serves those reads now?",
    },
    Diagnosis {
        misconception: None,
        applies: |o| o.against == Against::B && o.a_meets_slo(LOW) && !o.a_meets_slo(HIGH) && !o.b_meets_slo(HIGH),
        assumes: "",
        instead: |_| {
            format!(
                "both proposals met the SLO at {}× your load, and both missed it at {}×",
                LOAD_FACTORS[LOW], LOAD_FACTORS[HIGH]
            )
        },
        ask: |_| "which proposal does this fault break first, and at what load does it break only that proposal?",
    },
    Diagnosis {
        misconception: None,
        applies: |o| o.b_meets_slo(HIGH),
        assumes: "",
        instead: |o| {
            format!(
                "this fault can work, but your load is too low: proposal B still met the SLO at {} of peak, using \
                 {:.0}% of its allowance",
                o.load(HIGH),
                o.at[HIGH][1].allowance_used()
            )
        },
        ask: |o| match o.card.fault {
            Fault::NetworkPartition => {
                "which component of B has extra work after this fault ends, and at what load can it only just finish \
                 in time?"
            }
            Fault::Region => {
                "in the surviving region, which reads find a warm cache and which don't, and what is B's utilisation \
                 at your load?"
            }
            _ => "what is B's utilisation under this fault at your load, and how high can it go before reads fail?",
        },
    },
];
