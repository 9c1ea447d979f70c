//! Varies a scenario's faults by seed, so that a policy can't rely on the details of one schedule.

use crate::lab::parameters::Parameters;
use crate::model::system::{Setup, SiteFault, Way};
use sim::{Stream, Time, ms, secs};

/// The random stream for these variations, which no node uses.
const STREAM: u64 = u64::MAX - 9;
/// How long a run continues after a partition of [`Schedule::RandomLength`].
const AFTERMATH: Time = secs(150);

/// How a scenario's faults differ from the lab's. All but the first start at a random time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Schedule {
    /// Exactly as in the lab.
    Lab,
    /// Only the start differs.
    RandomStart,
    /// Odd seeds drop the East's outbound traffic, and even seeds its inbound traffic.
    EitherDirection,
    /// The partition lasts 120 to 180 s, and the run continues for long enough to show a late failback.
    RandomLength,
    /// The fault occurs three times, 20 to 60 s apart.
    Repeated,
}

impl Schedule {
    /// The setup of one run.
    pub(crate) fn setup(self, mut parameters: Parameters, seed: u64) -> Setup {
        let mut rng = Stream::new(seed, STREAM);
        let mut between = |low: u64, high: u64| ms(rng.below(1_000 * low, 1_000 * high));
        // Late enough for a long lag to build up, so that the start doesn't reveal the scenario.
        let start = between(45, 65);
        match self {
            Self::Lab => return parameters.setup(seed),
            Self::EitherDirection => parameters.way = if seed % 2 == 1 { Way::FromEast } else { Way::ToEast },
            Self::RandomLength => parameters.partition = between(120, 180).as_secs(),
            Self::RandomStart | Self::Repeated => {}
        }
        let setup = parameters.setup(seed);
        let [original] = setup.faults[..] else {
            panic!("{self:?} needs a scenario with exactly one fault");
        };
        let mut last = SiteFault { from: start, ..original };
        let mut faults = vec![last];
        if self == Self::Repeated {
            for _ in 0..2 {
                last.from = last.end() + between(20, 60);
                faults.push(last);
            }
        }
        let aftermath = match self {
            Self::RandomLength => AFTERMATH,
            _ => setup.end - original.end(),
        };
        Setup { faults, end: last.end() + aftermath, ..setup }
    }

    /// How the lab's fault differs, if that can change the result.
    pub(crate) fn lab_difference(self) -> Option<&'static str> {
        match self {
            Self::Lab | Self::RandomStart => None,
            Self::EitherDirection => Some("Set way=to-east for the runs with an even seed."),
            Self::RandomLength => Some("The lab's partition has a fixed length, and its run ends sooner."),
            Self::Repeated => Some("The lab shows only one of the three partitions."),
        }
    }
}
