//! The incidents of the soak test, which cover the range of each thing that can go wrong in the brief.

use crate::lab::system_with;
use crate::model::formulas::overlap;
use crate::model::layout::WORKERS;
use crate::model::system::{Fault, System};
use figures::number;

/// The brief's utilisations at night, for most of the day and at the peak, in percent.
const UTILISATIONS: [u64; 3] = [40, 70, 85];
/// Above this utilisation of the surviving workers, a policy with short queues sheds some load.
const MAX_SURVIVOR_UTILISATION: f64 = 0.9;

/// Each fault as lab settings, with the highest utilisation at which it happens.
const FAULTS: [(&str, u64); 12] = [
    ("fault=flood flood=400", 85),
    ("fault=hardware count=1", 85),
    ("fault=flood flood=60", 85),
    ("fault=poison count=1", 85),
    ("fault=flood flood=400 count=4", 70),
    ("fault=hardware count=3", 85),
    ("fault=flood flood=1000", 85),
    ("fault=poison count=2", 85),
    ("fault=flood flood=200 count=2", 70),
    ("fault=hardware count=2", 85),
    ("fault=hardware count=4", 85),
    ("fault=flood flood=200", 85),
];

/// One fault at one utilisation, or the steady state that follows the last one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Incident {
    /// The fault, as lab settings.
    pub fault: &'static str,
    /// The utilisation, in percent.
    pub utilisation: u64,
}

impl Incident {
    /// Ends every run, and shows whether the tenants that caused incidents are served normally again.
    pub const STEADY_STATE: Incident = Incident { fault: "fault=none", utilisation: 85 };

    /// The incidents of one run. Three consecutive seeds cover each fault at each utilisation up to its highest.
    pub fn series(seed: u64) -> impl Iterator<Item = Incident> {
        // A step of 5 is coprime with the number of faults, so each of them gets to be first.
        let first = (5 * (seed % FAULTS.len() as u64)) as usize;
        let incidents = FAULTS
            .into_iter()
            .zip(seed..)
            .map(|((fault, highest), level)| Incident {
                fault,
                utilisation: UTILISATIONS[(level % UTILISATIONS.len() as u64) as usize].min(highest),
            });
        incidents
            .cycle()
            .skip(first)
            .take(FAULTS.len())
            .chain([Incident::STEADY_STATE])
    }

    /// The lab settings that reproduce it.
    pub(crate) fn knobs(self) -> String {
        // The steady state is judged tenant by tenant, which needs more requests.
        let duration = if self == Incident::STEADY_STATE { 30 } else { 10 };
        format!("{} utilisation={} duration={duration}", self.fault, self.utilisation)
    }

    pub(crate) fn system(self) -> System {
        system_with(&self.knobs())
    }

    /// A phrase that can follow a measurement.
    pub(crate) fn describe(self) -> String {
        let System { fault, count, flood_rate, .. } = self.system();
        let rate = number(flood_rate, 0, "requests/s");
        let fault = match (fault, count) {
            (Fault::None, _) => return "in the steady state after the incidents".into(),
            (Fault::Flood, 1) => format!("one new tenant sending {rate}"),
            (Fault::Flood, _) => format!("{count} new tenants sending {rate} each"),
            (Fault::Poison, 1) => "one poison tenant".into(),
            (Fault::Poison, _) => format!("{count} poison tenants"),
            (Fault::Hardware, 1) => "one hardware failure".into(),
            (Fault::Hardware, _) => format!("{count} hardware failures"),
        };
        format!("with {fault} at {}% utilisation", self.utilisation)
    }

    /// The workers that crash even if no poison request leaves its shard.
    fn unavoidable_crashes(self) -> u32 {
        let System { fault, count, .. } = self.system();
        match fault {
            Fault::None | Fault::Flood => 0,
            Fault::Poison => 2 * count as u32,
            Fault::Hardware => count as u32,
        }
    }

    /// The regular load, as a fraction of the surviving workers' capacity.
    fn survivor_load(self) -> f64 {
        let survivors = WORKERS as f64 - f64::from(self.unavoidable_crashes());
        self.utilisation as f64 / 100.0 * WORKERS as f64 / survivors
    }

    /// The fraction of regular requests that have a healthy worker in their shard, and fit the remaining capacity.
    pub fn achievable_success_rate(self) -> f64 {
        let crashed = self.unavoidable_crashes();
        let without_a_worker = overlap(WORKERS as u32, 2, crashed, 2);
        (1.0 - without_a_worker).min(1.0 / self.survivor_load())
    }

    /// Whether every regular tenant keeps a worker, and the survivors have headroom.
    pub(crate) fn is_within_capacity(self) -> bool {
        self.unavoidable_crashes() < 2 && self.survivor_load() <= MAX_SURVIVOR_UTILISATION
    }
}
