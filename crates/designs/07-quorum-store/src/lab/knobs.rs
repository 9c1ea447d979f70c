//! The lab's knobs.

use crate::model::rules::Merge;
use crate::model::system::{Delays, Repair};
use design_kit::lab::{ChoiceKnob, ChoiceOption, KnobKind, KnobSet, NumberKnob};

/// A published set of message delay distributions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum DelayProfile {
    SolidState,
    Disk,
    Yammer,
}

impl DelayProfile {
    pub(crate) fn delays(self) -> Delays {
        match self {
            Self::SolidState => Delays::solid_state(),
            Self::Disk => Delays::disk(),
            Self::Yammer => Delays::yammer(),
        }
    }
}

pub(crate) const READ_QUORUM: NumberKnob = NumberKnob {
    name: "read",
    label: "R: read quorum",
    range: 1.0..=5.0,
    step: 1.0,
    default: 1.0,
    help: "How many replies a read waits for in configuration A. It is capped at N.",
    phrase: "a read waits for {} replies",
    special_phrases: &[(1.0, "a read waits for one reply")],
    ..NumberKnob::SETTING
};

pub(crate) const WRITE_QUORUM: NumberKnob = NumberKnob {
    name: "write",
    label: "W: write quorum",
    range: 1.0..=5.0,
    step: 1.0,
    default: 1.0,
    help: "How many acknowledgements a write waits for in configuration A. It is capped at N.",
    phrase: "a write waits for {} acknowledgements",
    special_phrases: &[(1.0, "a write waits for one acknowledgement")],
    ..NumberKnob::SETTING
};

pub(crate) const REPLICAS: NumberKnob = NumberKnob {
    name: "copies",
    label: "N: replicas",
    range: 1.0..=5.0,
    step: 1.0,
    default: 3.0,
    help: "The replicas are spread over three zones. Every operation is sent to all of them.",
    phrase: "there are {} replicas",
    special_phrases: &[(1.0, "there is one replica")],
    ..NumberKnob::SETTING
};

pub(crate) const REPAIR: ChoiceKnob<Repair> = ChoiceKnob {
    name: "repair",
    label: "Repair",
    kind: KnobKind::Setting,
    options: &[
        ChoiceOption { value: Repair::Never, word: "never", label: "none" },
        ChoiceOption { value: Repair::AfterReads, word: "after-reads", label: "read repair" },
        ChoiceOption { value: Repair::Hints, word: "hints", label: "hinted handoff" },
    ],
    default: Repair::Never,
    help: "Read repair runs after a read finds that the replicas differ. With hinted handoff, the coordinator keeps a \
           write for the replicas that did not acknowledge it, and resends it every 5 s.",
    phrase: "the repair method is {}",
    special_phrases: &[
        (Repair::Never, "there is no repair"),
        (Repair::AfterReads, "read repair is on"),
        (Repair::Hints, "hinted handoff is on"),
    ],
};

pub(crate) const OTHER_READ_QUORUM: NumberKnob = NumberKnob {
    name: "other_read",
    label: "R in configuration B",
    range: 1.0..=5.0,
    step: 1.0,
    default: 2.0,
    help: "Configuration B has the same number of replicas and the same repair method as A.",
    phrase: "reads in configuration B wait for {} replies",
    special_phrases: &[(1.0, "reads in configuration B wait for one reply")],
    ..NumberKnob::SETTING
};

pub(crate) const OTHER_WRITE_QUORUM: NumberKnob = NumberKnob {
    name: "other_write",
    label: "W in configuration B",
    range: 1.0..=5.0,
    step: 1.0,
    default: 2.0,
    help: "Configuration B handles the same writes and reads as A.",
    phrase: "writes in configuration B wait for {} acknowledgements",
    special_phrases: &[(1.0, "writes in configuration B wait for one acknowledgement")],
    ..NumberKnob::SETTING
};

pub(crate) const READ_DELAY: NumberKnob = NumberKnob {
    name: "read_after",
    label: "Delay before the read",
    unit: "ms",
    range: 0.0..=1000.0,
    step: 1.0,
    default: 0.0,
    words: &[(0.0, "at once")],
    help: "The time from the response to a write until the same key is read.",
    phrase: "the read starts after {}",
    special_phrases: &[(0.0, "the read starts immediately")],
    ..NumberKnob::SETTING
};

pub(crate) const ZONES_DOWN: NumberKnob = NumberKnob {
    name: "lost",
    label: "Zones down",
    range: 0.0..=2.0,
    step: 1.0,
    default: 0.0,
    words: &[(0.0, "none")],
    help: "The replicas in these zones stop responding 1 s into the run. Writes start at 2 s.",
    phrase: "{} zones are down",
    special_phrases: &[(0.0, "no zone is down"), (1.0, "one zone is down")],
    ..NumberKnob::SETTING
};

/// 1 if the zones recover. A `SwitchKnob` would display and accept words, which this knob was released without.
pub(crate) const ZONES_RECOVER: NumberKnob = NumberKnob {
    name: "back",
    label: "Zones recover before the reads",
    range: 0.0..=1.0,
    step: 1.0,
    default: 0.0,
    help: "The zones recover 5 s after the last write, and the reads start 15 s to 30 s after that.",
    phrase: "the zones recover: {}",
    special_phrases: &[
        (0.0, "failed zones stay down"),
        (1.0, "failed zones recover before the reads"),
    ],
    ..NumberKnob::SETTING
};

pub(crate) const UNREACHABLE_ZONES: NumberKnob = NumberKnob {
    name: "cut",
    label: "Zones that writes can't reach",
    range: 0.0..=2.0,
    step: 1.0,
    default: 0.0,
    words: &[(0.0, "none")],
    help: "Writes do not reach these zones before the timeout, but reads do. Each key is read even if its write \
           failed.",
    phrase: "writes can't reach {} zones",
    special_phrases: &[(0.0, "writes reach all zones"), (1.0, "writes can't reach one zone")],
    ..NumberKnob::SETTING
};

pub(crate) const DELAY_PROFILE: ChoiceKnob<DelayProfile> = ChoiceKnob {
    name: "delays",
    label: "Message delays",
    kind: KnobKind::Assumption,
    options: &[
        ChoiceOption { value: DelayProfile::SolidState, word: "solid-state", label: "SSDs" },
        ChoiceOption { value: DelayProfile::Disk, word: "disk", label: "spinning disks" },
        ChoiceOption { value: DelayProfile::Yammer, word: "yammer", label: "Yammer’s store" },
    ],
    default: DelayProfile::Disk,
    help: "Published delay distributions for LinkedIn's store, on SSDs or spinning disks, and for Yammer's store.",
    phrase: "the delays are those of {}",
    special_phrases: &[
        (DelayProfile::SolidState, "the delays are those of SSDs"),
        (DelayProfile::Disk, "the delays are those of spinning disks"),
        (DelayProfile::Yammer, "the delays are those of Yammer's store"),
    ],
};

pub(crate) const WRITE_DELAY: NumberKnob = NumberKnob {
    name: "write_delay",
    label: "Write delay",
    unit: "%",
    range: 10.0..=400.0,
    step: 5.0,
    default: 100.0,
    help: "The time for a write to reach a replica, as a percentage of the published delay. Other messages are not \
           affected.",
    phrase: "the write delay is {} of normal",
    special_phrases: &[(100.0, "the write delay is normal")],
    ..NumberKnob::ASSUMPTION
};

pub(crate) const ZONE_LATENCY: NumberKnob = NumberKnob {
    name: "far",
    label: "Extra latency between zones",
    unit: "ms",
    range: 0.0..=100.0,
    step: 1.0,
    default: 0.0,
    words: &[(0.0, "no longer")],
    help: "Added to every message between zones, in each direction. At 75 ms, the zones are as far apart as regions.",
    phrase: "messages between zones take {} longer",
    special_phrases: &[(0.0, "there is no extra latency between zones")],
    ..NumberKnob::ASSUMPTION
};

pub(crate) const WRITE_TIMEOUT: NumberKnob = NumberKnob {
    name: "time_out",
    label: "Write timeout",
    unit: "ms",
    range: 100.0..=5000.0,
    step: 100.0,
    default: 500.0,
    help: "If a write has fewer than W acknowledgements after this long, the client gets an error.",
    phrase: "the timeout is {}",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const PAIRS: NumberKnob = NumberKnob {
    name: "pairs",
    label: "Write–read pairs",
    range: 2000.0..=100000.0,
    step: 1000.0,
    default: 20000.0,
    help: "The length of the run. There are 1,000 pairs per second, each with its own key.",
    phrase: "there are {} write–read pairs",
    ..NumberKnob::ASSUMPTION
};

/// What the lab's clients do.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Workload {
    Pairs,
    Baskets,
}

pub(crate) const WORKLOAD: ChoiceKnob<Workload> = ChoiceKnob {
    name: "workload",
    label: "Update shared baskets",
    kind: KnobKind::Setting,
    options: &[
        ChoiceOption { value: Workload::Pairs, word: "pairs", label: "write–read pairs" },
        ChoiceOption { value: Workload::Baskets, word: "baskets", label: "shared baskets" },
    ],
    default: Workload::Pairs,
    help: "With shared baskets, clients make about 48 updates/s to 60 baskets for 30 s, and there are no faults. An \
           update reads a basket, changes it and writes it back. After 50 ms, its read settles for one reply.",
    phrase: "the workload is {}",
    special_phrases: &[
        (Workload::Pairs, "each key is written once"),
        (Workload::Baskets, "clients update shared baskets"),
    ],
};

pub(crate) const MERGE: ChoiceKnob<Merge> = ChoiceKnob {
    name: "merge",
    label: "Merge conflicts by union",
    kind: KnobKind::Setting,
    options: &[
        ChoiceOption { value: Merge::LastWriteWins, word: "last-write-wins", label: "last write wins" },
        ChoiceOption { value: Merge::ByHistory, word: "union", label: "union" },
    ],
    default: Merge::LastWriteWins,
    help: "Otherwise, the last write wins. This applies to both configurations.",
    phrase: "the merge policy is {}",
    special_phrases: &[
        (Merge::LastWriteWins, "the last write wins"),
        (Merge::ByHistory, "conflicts are merged by union"),
    ],
};

/// All knobs, in display order.
pub(crate) static KNOBS: KnobSet = KnobSet::new(&[
    &READ_QUORUM,
    &WRITE_QUORUM,
    &REPLICAS,
    &REPAIR,
    &OTHER_READ_QUORUM,
    &OTHER_WRITE_QUORUM,
    &READ_DELAY,
    &ZONES_DOWN,
    &ZONES_RECOVER,
    &UNREACHABLE_ZONES,
    &DELAY_PROFILE,
    &WRITE_DELAY,
    &ZONE_LATENCY,
    &WRITE_TIMEOUT,
    &PAIRS,
    &WORKLOAD,
    &MERGE,
]);
