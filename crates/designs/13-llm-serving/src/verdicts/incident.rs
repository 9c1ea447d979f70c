//! The incidents of the soak test, which cover the range of each thing that can go wrong in the brief.

use crate::lab::knobs;
use crate::model::setup::Setup;
use figures::number;
use sim::secs;

/// The load during an incident that doesn't change it, in requests/s.
pub(crate) const BASE_RATE: f64 = 12.0;

/// One change to the exercise's fleet or workload.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Incident {
    /// This many replicas crash.
    Crash(usize),
    /// One tenant takes over this share of the traffic.
    HotTenant(f64),
    /// There are this many tenants.
    Tenants(usize),
    /// Prefixes have this many tokens.
    Prefix(u64),
    /// The load is this many requests/s.
    Load(f64),
}

/// Whether the fleet has the capacity to meet the SLO during an incident.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Capacity {
    /// A good policy meets the SLO.
    Enough,
    /// The SLO is not required, and the answer is compared with the reference policy instead.
    Overloaded,
}

/// Mild incidents follow overloads, so that a policy also has to recover from each of them.
pub const INCIDENTS: [(Incident, Capacity); 18] = [
    (Incident::Crash(2), Capacity::Overloaded),
    (Incident::HotTenant(0.2), Capacity::Enough),
    (Incident::Tenants(1_000), Capacity::Overloaded),
    (Incident::Crash(1), Capacity::Enough),
    (Incident::Crash(5), Capacity::Overloaded),
    (Incident::Prefix(1_000), Capacity::Enough),
    (Incident::Load(30.0), Capacity::Overloaded),
    (Incident::Tenants(10), Capacity::Enough),
    (Incident::Crash(6), Capacity::Overloaded),
    (Incident::HotTenant(0.7), Capacity::Enough),
    (Incident::Prefix(12_000), Capacity::Overloaded),
    (Incident::Tenants(250), Capacity::Enough),
    (Incident::Crash(4), Capacity::Overloaded),
    (Incident::Load(4.0), Capacity::Enough),
    (Incident::Tenants(500), Capacity::Overloaded),
    (Incident::Prefix(7_500), Capacity::Enough),
    (Incident::Crash(7), Capacity::Overloaded),
    (Incident::Load(14.0), Capacity::Enough),
];

impl Incident {
    /// The fleet and workload during this incident.
    pub fn setup(self) -> Setup {
        let base = Setup { rate: BASE_RATE, window: secs(120), ..Setup::default() };
        match self {
            Incident::Crash(crashed) => Setup { crashed, ..base },
            Incident::HotTenant(hot_share) => Setup { hot_share, ..base },
            Incident::Tenants(tenants) => Setup { tenants, ..base },
            Incident::Prefix(prefix_tokens) => Setup { prefix_tokens, ..base },
            Incident::Load(rate) => Setup { rate, ..base },
        }
    }

    /// A phrase that can follow a measurement.
    pub fn describe(self) -> String {
        match self {
            Incident::Crash(1) => "with 1 replica down".into(),
            Incident::Crash(crashed) => format!("with {crashed} replicas down"),
            Incident::HotTenant(share) => {
                format!("with {} of the traffic from one tenant", number(100.0 * share, 0, "%"))
            }
            Incident::Tenants(tenants) => format!("with {} tenants", number(tenants as f64, 0, "")),
            Incident::Prefix(tokens) => format!("with prefixes of {} tokens", number(tokens as f64, 0, "")),
            Incident::Load(rate) => format!("at {rate} requests/s"),
        }
    }

    /// The lab settings for this incident, unless it is outside the lab's range.
    pub fn knobs(self) -> Option<String> {
        let change = match self {
            Incident::Crash(crashed) if !knobs::CRASHED.range.contains(&(crashed as f64)) => return None,
            Incident::Crash(crashed) => format!("crashed={crashed}"),
            Incident::HotTenant(share) => format!("hot={:.0}", 100.0 * share),
            Incident::Tenants(tenants) => format!("tenants={tenants}"),
            Incident::Prefix(tokens) => format!("prefix={tokens}"),
            Incident::Load(rate) => return Some(format!("rate={rate}")),
        };
        Some(format!("rate={BASE_RATE} {change}"))
    }
}
