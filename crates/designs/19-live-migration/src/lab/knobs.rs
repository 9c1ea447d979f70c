//! The lab's knobs.

use crate::model::system::Fault;
use design_kit::lab::{ChoiceKnob, ChoiceOption, KnobKind, KnobSet, NumberKnob, SwitchKnob};

/// The runbooks that the lab can compare.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum BuiltIn {
    DnsChange,
    Offline,
    DualWrites,
    Pause,
    Proxy,
}

pub(crate) const POLICY: ChoiceKnob<BuiltIn> = ChoiceKnob {
    name: "policy",
    label: "Runbook",
    kind: KnobKind::Setting,
    options: &[
        ChoiceOption { value: BuiltIn::DnsChange, word: "dns", label: "DNS change" },
        ChoiceOption { value: BuiltIn::Offline, word: "offline", label: "offline copy" },
        ChoiceOption { value: BuiltIn::DualWrites, word: "dual", label: "dual writes" },
        ChoiceOption { value: BuiltIn::Pause, word: "pause", label: "short pause" },
        ChoiceOption { value: BuiltIn::Proxy, word: "proxy", label: "pause with proxy" },
    ],
    default: BuiltIn::DnsChange,
    help: "“DNS change” replicates, and then points the name at the new database. “Offline copy” stops writes for the \
           whole copy. “Dual writes” has the servers write to both databases. “Short pause” replicates, and stops \
           writes only for the cutover. “Pause with proxy” does so through a proxy, and aborts open transactions.",
    phrase: "the runbook is {}",
    special_phrases: &[],
};

pub(crate) const COMPARED_WITH: ChoiceKnob<BuiltIn> = ChoiceKnob {
    name: "against",
    label: "Compared with",
    default: BuiltIn::Pause,
    help: "The runbook to compare with. It faces the same load and the same fault.",
    phrase: "it is compared with {}",
    ..POLICY
};

pub(crate) const FAULT: ChoiceKnob<Option<Fault>> = ChoiceKnob {
    name: "fault",
    label: "Fault",
    kind: KnobKind::Setting,
    options: &[
        ChoiceOption { value: None, word: "none", label: "none" },
        ChoiceOption { value: Some(Fault::ForgottenWorker), word: "worker", label: "forgotten worker" },
        ChoiceOption { value: Some(Fault::LongTransaction), word: "transaction", label: "long transaction" },
        ChoiceOption { value: Some(Fault::Stall), word: "stall", label: "replication stall" },
    ],
    default: None,
    help: "A forgotten worker writes to the old database's address once a second. A transaction with 100 writes, or a \
           replication stall, begins just as writes start to move.",
    phrase: "there is a {}",
    special_phrases: &[(None, "there is no fault")],
};

pub(crate) const WRITE_RATE: NumberKnob = NumberKnob {
    name: "writes",
    label: "Write rate",
    unit: "writes/s",
    range: 200.0..=1_600.0,
    step: 100.0,
    default: 1_000.0,
    help: "The servers' total write rate, which is constant.",
    phrase: "the servers send {}",
    ..NumberKnob::SETTING
};

pub(crate) const COPY_RATE: NumberKnob = NumberKnob {
    name: "copy",
    label: "Copy rate",
    unit: "rows/s",
    range: 4_000.0..=18_000.0,
    step: 2_000.0,
    default: 10_000.0,
    help: "How fast rows are copied. The copy competes with writes on the source.",
    phrase: "the copy runs at {}",
    ..NumberKnob::SETTING
};

pub(crate) const APPLY_RATE: NumberKnob = NumberKnob {
    name: "apply",
    label: "Replication capacity",
    unit: "writes/s",
    range: 1_000.0..=5_000.0,
    step: 500.0,
    default: 1_500.0,
    help: "How fast replication can apply writes. Each extra 100 writes/s costs $1 an hour.",
    phrase: "replication can apply {}",
    ..NumberKnob::SETTING
};

pub(crate) const TIMEOUT: NumberKnob = NumberKnob {
    name: "timeout",
    label: "Pause timeout",
    unit: "s",
    range: 1.0..=300.0,
    step: 1.0,
    default: 8.0,
    help: "When a pause stops waiting and reopens the source. It tries again a minute later.",
    phrase: "a pause times out after {}",
    ..NumberKnob::SETTING
};

pub(crate) const DISCONNECTS: SwitchKnob = SwitchKnob {
    name: "disconnect",
    label: "Close old connections",
    kind: KnobKind::Setting,
    default: true,
    help: "Whether a runbook that stops writes also closes the source's connections.",
    phrase_on: "the source's connections are closed",
    phrase_off: "the source's connections stay open",
};

pub(crate) const REVERSES: SwitchKnob = SwitchKnob {
    name: "reverse",
    label: "Reverse replication",
    kind: KnobKind::Setting,
    default: true,
    help: "Whether a pause also starts replication from the new database to the old one.",
    phrase_on: "replication is reversed",
    phrase_off: "replication is one-way",
};

pub(crate) const REPAIR_PASSES: NumberKnob = NumberKnob {
    name: "passes",
    label: "Repair passes",
    range: 0.0..=4.0,
    step: 1.0,
    default: 1.0,
    help: "With dual writes, how many times every row is compared and repaired after the copy.",
    phrase: "there are {} repair passes",
    special_phrases: &[(0.0, "there is no repair pass"), (1.0, "there is one repair pass")],
    ..NumberKnob::SETTING
};

pub(crate) const KEEP_OLD: NumberKnob = NumberKnob {
    name: "keep",
    label: "Old database kept for",
    unit: "h",
    range: 1.0..=168.0,
    step: 1.0,
    default: 24.0,
    help: "How long after the cutover the old database is deleted.",
    phrase: "the old database is kept for {}",
    ..NumberKnob::SETTING
};

pub(crate) const ROLLBACK_AFTER: NumberKnob = NumberKnob {
    name: "rollback",
    label: "Rollback ordered after",
    unit: "min",
    range: 0.0..=1_440.0,
    step: 1.0,
    default: 0.0,
    help: "How long after the cutover a rollback is ordered.",
    phrase: "a rollback is ordered after {}",
    words: &[(0.0, "never")],
    special_phrases: &[(0.0, "there is no rollback")],
    ..NumberKnob::SETTING
};

pub(crate) const IMPORT_RATE: NumberKnob = NumberKnob {
    name: "import",
    label: "Import rate",
    unit: "rows/s",
    range: 0.0..=2_000.0,
    step: 100.0,
    default: 0.0,
    help: "An import of two million rows starts at the cutover, and stops if a rollback is ordered.",
    phrase: "an import runs at {}",
    words: &[(0.0, "off")],
    special_phrases: &[(0.0, "there is no import")],
    ..NumberKnob::ASSUMPTION
};

pub(crate) const THROTTLED: SwitchKnob = SwitchKnob {
    name: "throttled",
    label: "Throttle the import",
    kind: KnobKind::Setting,
    default: false,
    help: "Whether the import slows down to keep the backlog within 2,000 writes.",
    phrase_on: "the import is throttled",
    phrase_off: "the import isn't throttled",
};

pub(crate) const FAULT_DURATION: NumberKnob = NumberKnob {
    name: "fault_lasts",
    label: "Fault duration",
    unit: "s",
    range: 10.0..=1_800.0,
    step: 2.0,
    default: 120.0,
    help: "How long the long transaction or the replication stall lasts.",
    phrase: "the fault lasts {}",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const SECOND_WRITE_FAILS: NumberKnob = NumberKnob {
    name: "second_fails",
    label: "Failed second writes",
    unit: "per million",
    range: 0.0..=1_000.0,
    step: 10.0,
    default: 100.0,
    help: "With dual writes, how often the second write fails. It isn't retried.",
    phrase: "{n} second writes in a million fail",
    special_phrases: &[(0.0, "no second write fails")],
    ..NumberKnob::ASSUMPTION
};

/// All knobs, in display order.
pub(crate) static KNOBS: KnobSet = KnobSet::new(&[
    &POLICY,
    &COMPARED_WITH,
    &FAULT,
    &WRITE_RATE,
    &COPY_RATE,
    &APPLY_RATE,
    &TIMEOUT,
    &DISCONNECTS,
    &REVERSES,
    &REPAIR_PASSES,
    &KEEP_OLD,
    &ROLLBACK_AFTER,
    &IMPORT_RATE,
    &THROTTLED,
    &FAULT_DURATION,
    &SECOND_WRITE_FAILS,
]);
