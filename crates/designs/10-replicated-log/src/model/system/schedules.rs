//! The faults, and the lab's twelve fault schedules.

use FaultKind::{AcksLost, Crashes, Destroyed, Hangs, LosesPower, Restarts};
use design_kit::lab::ChoiceOption;
use sim::{Time, secs};

/// A kind of fault, in a broker or in the producer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FaultKind {
    /// The broker's process crashes. The machine keeps its page cache.
    Crashes,
    /// The broker appears healthy but stops replicating.
    Hangs,
    /// The machine loses any records that were not yet on disk.
    LosesPower,
    /// The broker and its disk are destroyed.
    Destroyed,
    /// The leader's acknowledgements do not reach the producer.
    AcksLost,
    /// The producer restarts, and resends the last 2 s of records.
    Restarts,
}

/// One fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ScheduledFault {
    /// The broker's index. Broker 0 is the initial leader.
    pub broker: usize,
    /// The kind of fault.
    pub kind: FaultKind,
    /// When it begins.
    pub from: Time,
    /// When it ends.
    pub until: Time,
}

/// A fault whose times are in seconds.
pub(crate) const fn fault(broker: usize, kind: FaultKind, from: u64, until: u64) -> ScheduledFault {
    ScheduledFault { broker, kind, from: secs(from), until: secs(until) }
}

/// A time in seconds that is after the end of every run.
const NEVER: u64 = 1_000;

const FOLLOWER_CRASH: &[ScheduledFault] = &[fault(1, Crashes, 20, 80)];
const LEADER_CRASH: &[ScheduledFault] = &[fault(0, Crashes, 20, 80)];
const HUNG_FOLLOWER: &[ScheduledFault] = &[fault(1, Hangs, 20, 80)];
const BOTH_FOLLOWERS_CRASH: &[ScheduledFault] = &[fault(1, Crashes, 20, 80), fault(2, Crashes, 20, 80)];
const LAST_BROKER_CRASH: &[ScheduledFault] = &[
    fault(1, Crashes, 20, 70),
    fault(2, Crashes, 20, 70),
    fault(0, Crashes, 60, 110),
];
const LAST_BROKER_DESTROYED: &[ScheduledFault] = &[
    fault(1, Crashes, 20, 70),
    fault(2, Crashes, 20, 70),
    fault(0, Destroyed, 60, NEVER),
];
const LAST_BROKER_POWER_CUT: &[ScheduledFault] = &[
    fault(1, Crashes, 20, 60),
    fault(2, Crashes, 20, 60),
    fault(0, LosesPower, 35, 40),
];
const STAGGERED_CRASHES: &[ScheduledFault] = &[
    fault(1, Crashes, 20, 70),
    fault(2, Crashes, 45, 80),
    fault(0, Crashes, 60, 130),
];
const TWO_BROKERS_DESTROYED: &[ScheduledFault] = &[
    fault(1, Hangs, 20, 70),
    fault(0, Destroyed, 70, NEVER),
    fault(2, Destroyed, 70, NEVER),
];
const POWER_CUT: &[ScheduledFault] = &[
    fault(0, LosesPower, 35, 50),
    fault(1, LosesPower, 35, 52),
    fault(2, LosesPower, 35, 54),
];
const LOST_ACKS: &[ScheduledFault] = &[fault(0, AcksLost, 20, 25)];
const PRODUCER_RESTART: &[ScheduledFault] = &[fault(0, Restarts, 20, 20)];

/// Only in the exercise: the one complete replica is the last to come back.
pub(crate) const STAGGERED_CRASHES_AND_POWER_CUT: &[ScheduledFault] = &[
    fault(1, Crashes, 20, 70),
    fault(2, Crashes, 45, 130),
    fault(0, LosesPower, 60, 65),
];
/// Only in the operate step's claim: one broker comes back a minute after the others.
pub(crate) const POWER_CUT_WITH_SLOW_BROKER: &[ScheduledFault] = &[
    fault(0, LosesPower, 35, 50),
    fault(1, LosesPower, 35, 50),
    fault(2, LosesPower, 35, 110),
];

/// A built-in fault schedule. [`OPTIONS`] describes each one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Schedule {
    NoFaults,
    FollowerCrash,
    LeaderCrash,
    HungFollower,
    BothFollowersCrash,
    LastBrokerCrash,
    LastBrokerDestroyed,
    LastBrokerPowerCut,
    StaggeredCrashes,
    TwoBrokersDestroyed,
    PowerCut,
    LostAcks,
    ProducerRestart,
}

impl Schedule {
    pub(crate) const fn faults(self) -> &'static [ScheduledFault] {
        match self {
            Self::NoFaults => &[],
            Self::FollowerCrash => FOLLOWER_CRASH,
            Self::LeaderCrash => LEADER_CRASH,
            Self::HungFollower => HUNG_FOLLOWER,
            Self::BothFollowersCrash => BOTH_FOLLOWERS_CRASH,
            Self::LastBrokerCrash => LAST_BROKER_CRASH,
            Self::LastBrokerDestroyed => LAST_BROKER_DESTROYED,
            Self::LastBrokerPowerCut => LAST_BROKER_POWER_CUT,
            Self::StaggeredCrashes => STAGGERED_CRASHES,
            Self::TwoBrokersDestroyed => TWO_BROKERS_DESTROYED,
            Self::PowerCut => POWER_CUT,
            Self::LostAcks => LOST_ACKS,
            Self::ProducerRestart => PRODUCER_RESTART,
        }
    }
}

/// Every schedule, with its word on the command line and its label.
pub(crate) const OPTIONS: [ChoiceOption<Schedule>; 13] = [
    ChoiceOption { value: Schedule::NoFaults, word: "none", label: "no faults" },
    ChoiceOption { value: Schedule::FollowerCrash, word: "follower", label: "a follower crashes" },
    ChoiceOption { value: Schedule::LeaderCrash, word: "leader", label: "the leader crashes" },
    ChoiceOption { value: Schedule::HungFollower, word: "hangs", label: "a follower hangs" },
    ChoiceOption { value: Schedule::BothFollowersCrash, word: "both", label: "both followers crash" },
    ChoiceOption { value: Schedule::LastBrokerCrash, word: "last-crashes", label: "the last broker crashes" },
    ChoiceOption {
        value: Schedule::LastBrokerDestroyed,
        word: "last-burns",
        label: "the last broker is destroyed",
    },
    ChoiceOption {
        value: Schedule::LastBrokerPowerCut,
        word: "last-power",
        label: "the last broker loses power",
    },
    ChoiceOption { value: Schedule::StaggeredCrashes, word: "one-by-one", label: "staggered crashes" },
    ChoiceOption { value: Schedule::TwoBrokersDestroyed, word: "two-burn", label: "two brokers are destroyed" },
    ChoiceOption { value: Schedule::PowerCut, word: "power", label: "all brokers lose power" },
    ChoiceOption { value: Schedule::LostAcks, word: "answers", label: "acks are lost" },
    ChoiceOption { value: Schedule::ProducerRestart, word: "producer", label: "the producer restarts" },
];
