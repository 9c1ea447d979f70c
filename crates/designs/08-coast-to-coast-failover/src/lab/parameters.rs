//! Turns lab settings into a policy and a simulation setup. Scenarios use it too, so that the lab can reproduce them.

use crate::lab::knobs::{self, KNOBS, PERMANENT_LOSS, STAYS_ONE_WAY};
use crate::model::repair::Givens;
use crate::model::rules::Timed;
use crate::model::system::{FAULT_START, Setup, SiteFault, SiteFaultKind, Way, flapping};
use design_kit::lab::KnobValues;
use sim::{Time, secs};

/// The value of each knob, in the knob's unit. Attacks and experiments may set values that the knobs can't take.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Parameters {
    pub(crate) promote_after: f64,
    pub(crate) freeze_after: f64,
    pub(crate) max_lag: f64,
    pub(crate) partition: f64,
    pub(crate) way: Way,
    pub(crate) other_later: f64,
    pub(crate) outage: f64,
    pub(crate) flaps: u32,
    pub(crate) crash: f64,
    pub(crate) writes: f64,
    pub(crate) east_share: f64,
    pub(crate) lag: f64,
    pub(crate) coast_latency: f64,
    pub(crate) drift: f64,
    pub(crate) tick: f64,
    pub(crate) group_commit: f64,
    pub(crate) database: f64,
    pub(crate) reconciliation_rate: f64,
}

impl Default for Parameters {
    fn default() -> Self {
        Parameters::from_knobs(&KNOBS.defaults())
    }
}

impl Parameters {
    pub(crate) fn from_knobs(values: &KnobValues) -> Parameters {
        Parameters {
            promote_after: values.get(&knobs::PROMOTION_TIMEOUT),
            freeze_after: values.get(&knobs::FREEZE_TIMEOUT),
            max_lag: values.get(&knobs::MAX_LAG),
            partition: values.get(&knobs::PARTITION_DURATION),
            way: values.get(&knobs::DIRECTION),
            other_later: values.get(&knobs::OTHER_DIRECTION_DELAY),
            outage: values.get(&knobs::OUTAGE_DURATION),
            flaps: values.get(&knobs::FLAPS) as u32,
            crash: values.get(&knobs::CRASH_DURATION),
            writes: values.get(&knobs::WRITE_RATE),
            east_share: values.get(&knobs::EAST_SHARE),
            lag: values.get(&knobs::REPLICATION_LAG),
            coast_latency: values.get(&knobs::COAST_LATENCY),
            drift: values.get(&knobs::CLOCK_DRIFT),
            tick: values.get(&knobs::TICK_INTERVAL),
            group_commit: values.get(&knobs::GROUP_COMMIT),
            database: values.get(&knobs::DATABASE_SIZE),
            reconciliation_rate: values.get(&knobs::RECONCILIATION_RATE),
        }
    }

    /// Parses lab settings such as `cut=43 lag=40000`.
    pub(crate) fn parse(settings: &str) -> Parameters {
        Parameters::from_knobs(&KNOBS.parse(settings))
    }

    /// The timeout policy. A timeout of 0 means never.
    pub(crate) fn policy(&self) -> Timed {
        let timeout = |s: f64| if s > 0.0 { from_seconds(s) } else { Time::MAX };
        Timed {
            promote_after: timeout(self.promote_after),
            freeze_after: timeout(self.freeze_after),
            max_lag: from_seconds(self.max_lag),
        }
    }

    /// The setup of one run. The seed decides when a flapping link fails.
    pub(crate) fn setup(&self, seed: u64) -> Setup {
        let lag = from_seconds(self.lag / 1_000.0);
        // A long lag needs time to build up before the fault.
        let begin = if lag > secs(5) { lag + FAULT_START } else { FAULT_START };
        let faults = self.faults(begin, seed);
        let faults_end = faults.iter().map(SiteFault::end).max().unwrap_or(begin);
        Setup {
            writes_per_s: self.writes,
            east_share: self.east_share / 100.0,
            lag,
            coast_latency: from_seconds(self.coast_latency / 1_000.0),
            group_commit: from_seconds(self.group_commit / 1_000.0),
            tick: from_seconds(self.tick),
            drift_ppm: self.drift * 10_000.0,
            faults,
            end: faults_end + secs(30),
            repair: Givens { database_gb: self.database, by_hand_per_h: self.reconciliation_rate, ..Givens::default() },
            ..Setup::default()
        }
    }

    fn faults(&self, begin: Time, seed: u64) -> Vec<SiteFault> {
        let mut faults = Vec::new();
        let mut add = |kind, from, lasting| faults.push(SiteFault { kind, from, lasting });
        let lasting = from_seconds(self.partition);
        if self.flaps == 0 && lasting > Time::ZERO {
            let other = match self.way {
                Way::Both => None,
                Way::FromEast => Some(Way::ToEast),
                Way::ToEast => Some(Way::FromEast),
            };
            add(SiteFaultKind::Partition(self.way), begin, lasting);
            let later = from_seconds(self.other_later);
            if let Some(way) = other.filter(|_| self.other_later < STAYS_ONE_WAY && later < lasting) {
                add(SiteFaultKind::Partition(way), begin + later, lasting - later);
            }
        }
        if self.outage > 0.0 {
            let is_permanent = self.outage >= PERMANENT_LOSS;
            add(
                SiteFaultKind::Outage,
                begin,
                if is_permanent {
                    Time::MAX
                } else {
                    from_seconds(self.outage)
                },
            );
        }
        if self.crash > 0.0 {
            add(SiteFaultKind::Crash, begin, from_seconds(self.crash));
        }
        [flapping(seed, self.flaps), faults].concat()
    }
}

pub(crate) fn from_seconds(seconds: f64) -> Time {
    Time::from_ms_f64(seconds * 1_000.0)
}
