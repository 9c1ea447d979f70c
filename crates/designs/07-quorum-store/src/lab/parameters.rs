//! Turns lab settings into a simulation setup. Scenarios use it too, so that the lab can reproduce them.

use crate::lab::knobs::{self, DelayProfile, KNOBS};
use crate::model::system::{Delays, Pairs, Settings, Setup, StoreFault, StoreFaultKind, When, Work, scaled};
use design_kit::lab::KnobValues;
use sim::{Time, ms, secs};

/// The knob values for configuration A.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Parameters {
    pub(crate) settings: Settings,
    /// The delay before each read, in milliseconds.
    pub(crate) read_after: f64,
    pub(crate) zones_down: u32,
    pub(crate) zones_recover: bool,
    /// The number of zones that writes can't reach.
    pub(crate) unreachable_zones: u32,
    pub(crate) delay_profile: DelayProfile,
    /// The write delay, as a percentage of the profile's.
    pub(crate) write_delay: f64,
    pub(crate) zone_latency: Time,
    pub(crate) write_timeout: Time,
    pub(crate) pairs: u32,
}

impl Default for Parameters {
    fn default() -> Self {
        Parameters::from_knobs(&KNOBS.defaults())
    }
}

impl Parameters {
    pub(crate) fn from_knobs(values: &KnobValues) -> Parameters {
        let count = |knob| values.get(knob) as u32;
        Parameters {
            settings: Settings {
                copies: count(&knobs::REPLICAS),
                read: count(&knobs::READ_QUORUM),
                write: count(&knobs::WRITE_QUORUM),
                repair: values.get(&knobs::REPAIR),
            },
            read_after: values.get(&knobs::READ_DELAY),
            zones_down: count(&knobs::ZONES_DOWN),
            zones_recover: count(&knobs::ZONES_RECOVER) > 0,
            unreachable_zones: count(&knobs::UNREACHABLE_ZONES),
            delay_profile: values.get(&knobs::DELAY_PROFILE),
            write_delay: values.get(&knobs::WRITE_DELAY),
            zone_latency: Time::from_ms_f64(values.get(&knobs::ZONE_LATENCY)),
            write_timeout: Time::from_ms_f64(values.get(&knobs::WRITE_TIMEOUT)),
            pairs: count(&knobs::PAIRS),
        }
    }

    /// Parses lab settings such as `read_after=10 lost=1`.
    pub(crate) fn parse(settings: &str) -> Parameters {
        Parameters::from_knobs(&KNOBS.parse(settings))
    }

    pub(crate) fn setup(&self) -> Setup {
        let Parameters { zones_down, unreachable_zones, pairs, .. } = *self;
        let delays = self.delay_profile.delays();
        let write = scaled(&delays.write, self.write_delay / 100.0);
        let recovers = self.zones_recover && zones_down > 0;
        let from = if zones_down > 0 { secs(2) } else { Time::ZERO };
        let writes_end = from + ms(pairs.into());
        let mut faults = Vec::new();
        if zones_down > 0 {
            let lasting = if recovers { writes_end + secs(4) } else { Time::MAX };
            faults.push(StoreFault { kind: StoreFaultKind::ZonesDown(zones_down), from: secs(1), lasting });
        }
        if unreachable_zones > 0 {
            faults.push(StoreFault {
                kind: StoreFaultKind::WritesBlocked(unreachable_zones),
                from: Time::ZERO,
                lasting: Time::MAX,
            });
        }
        let read = if recovers {
            When::Between(writes_end + secs(20), writes_end + secs(35))
        } else {
            When::After(Time::from_ms_f64(self.read_after))
        };
        let read_failed = zones_down > 0 || unreachable_zones > 0;
        Setup {
            settings: self.settings.possible(),
            delays: Delays { write, cross_zone: self.zone_latency, ..delays },
            work: Work::Pairs(Pairs { pairs, from, read, read_failed, ..Pairs::default() }),
            faults,
            write_timeout: self.write_timeout,
            ..Setup::default()
        }
    }
}
