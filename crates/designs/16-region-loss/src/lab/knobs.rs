//! The lab's knobs.

use crate::model::plane::Service;
use crate::model::policy::Rule;
use crate::model::system::System;
use design_kit::lab::{ChoiceKnob, ChoiceOption, KnobKind, KnobSet, NumberKnob, SwitchKnob};
use judge::Percent;

/// The policies that the lab can compare.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum BuiltInPolicy {
    Wait,
    AllAtOnce,
    MachinesFirst,
    ByHeadroom,
}

impl BuiltInPolicy {
    /// Creates the policy. It requests enough machines to serve every user at 95% utilisation. `MachinesFirst` also
    /// allows for cold caches, and only `ByHeadroom` uses `step`.
    pub(crate) fn build(self, system: &System, step: f64) -> Rule {
        let machines = |work| Percent::of((system.utilisation_with(1.0, work) / 0.95 - 1.0).clamp(0.0, 1.0));
        match self {
            Self::Wait => Rule::Wait,
            Self::AllAtOnce => Rule::AtOnce(machines(1.0)),
            Self::MachinesFirst => Rule::MachinesFirst(machines(system.cold_cache_load)),
            Self::ByHeadroom => Rule::ByHeadroom(machines(1.0), step),
        }
    }
}

const POLICIES: &[ChoiceOption<BuiltInPolicy>] = &[
    ChoiceOption { value: BuiltInPolicy::Wait, word: "wait", label: "wait" },
    ChoiceOption { value: BuiltInPolicy::AllAtOnce, word: "at-once", label: "all at once" },
    ChoiceOption { value: BuiltInPolicy::MachinesFirst, word: "machines-first", label: "machines first" },
    ChoiceOption { value: BuiltInPolicy::ByHeadroom, word: "by-room", label: "by headroom" },
];

const SERVICES: &[ChoiceOption<Service>] = &[
    ChoiceOption { value: Service::Names, word: "names", label: "DNS" },
    ChoiceOption { value: Service::Table, word: "table", label: "Table" },
    ChoiceOption { value: Service::SignIn, word: "sign-in", label: "Sign-in" },
    ChoiceOption { value: Service::Console, word: "console", label: "Console" },
    ChoiceOption { value: Service::Secrets, word: "secrets", label: "Secrets" },
    ChoiceOption { value: Service::Launcher, word: "launcher", label: "Launcher" },
];

pub(crate) const POLICY: ChoiceKnob<BuiltInPolicy> = ChoiceKnob {
    name: "rule",
    label: "Policy",
    kind: KnobKind::Setting,
    options: POLICIES,
    default: BuiltInPolicy::AllAtOnce,
    help: "How the lost region's users are moved. “Wait” moves nobody. “All at once” moves everyone immediately. \
           “Machines first” moves everyone once the new machines are running. “By headroom” moves some users each \
           minute, in proportion to the spare capacity.",
    phrase: "the policy is {}",
    special_phrases: &[],
};

pub(crate) const UTILISATION: NumberKnob = NumberKnob {
    name: "usual",
    label: "Utilisation before the loss",
    unit: "%",
    range: 30.0..=90.0,
    step: 1.0,
    default: 66.0,
    help: "Lower utilisation means paying for more idle machines all year.",
    phrase: "utilisation is {}",
    ..NumberKnob::SETTING
};

pub(crate) const REGIONS: NumberKnob = NumberKnob {
    name: "regions",
    label: "Regions",
    range: 2.0..=10.0,
    step: 1.0,
    default: 3.0,
    help: "The number of identical regions. One of them is lost.",
    phrase: "there are {} regions",
    ..NumberKnob::SETTING
};

pub(crate) const COMPARED_WITH: ChoiceKnob<BuiltInPolicy> = ChoiceKnob {
    name: "against",
    label: "Compared with",
    kind: KnobKind::Setting,
    options: POLICIES,
    default: BuiltInPolicy::ByHeadroom,
    help: "A second policy, run on the same traffic.",
    phrase: "it is compared with {}",
    special_phrases: &[],
};

pub(crate) const OUTAGE_DURATION: NumberKnob = NumberKnob {
    name: "stops_for",
    label: "Control plane outage",
    unit: "min",
    range: 0.0..=60.0,
    step: 1.0,
    default: 0.0,
    help: "One control plane service stops when the region is lost, and is allowed to restart after this long.",
    phrase: "a control plane service is down for {}",
    special_phrases: &[(0.0, "the control plane is healthy")],
    ..NumberKnob::SETTING
};

pub(crate) const STOPPED_SERVICE: ChoiceKnob<Service> = ChoiceKnob {
    name: "stops",
    label: "Service that stops",
    kind: KnobKind::Setting,
    options: SERVICES,
    default: Service::Names,
    help: "The dossier describes the dependencies between the services.",
    phrase: "the service that stops is {}",
    special_phrases: &[],
};

pub(crate) const BREAK_GLASS_KEY: SwitchKnob = SwitchKnob {
    name: "spare_key",
    label: "Break-glass key",
    kind: KnobKind::Setting,
    default: false,
    help: "An emergency key that is kept in a safe and takes 15 minutes to use. The essay explains what it unlocks.",
    phrase_on: "there is a break-glass key",
    phrase_off: "there is no break-glass key",
};

pub(crate) const LOAD_SHEDDING: SwitchKnob = SwitchKnob {
    name: "sheds",
    label: "Load shedding",
    kind: KnobKind::Setting,
    default: false,
    help: "Regions immediately reject requests that exceed their capacity, whichever user sent them. Rejecting a \
           request costs nothing.",
    phrase_on: "regions shed load",
    phrase_off: "requests wait in a queue",
};

pub(crate) const STEP_SIZE: NumberKnob = NumberKnob {
    name: "step",
    label: "Step size",
    unit: "points",
    range: 0.1..=3.0,
    step: 0.1,
    default: 1.0,
    help: "Applies to “by headroom”: the percentage of the lost region's users moved each minute, for every \
           percentage point that utilisation is below 95%.",
    phrase: "each point of headroom moves {n}% of the lost region's users",
    ..NumberKnob::SETTING
};

pub(crate) const COLD_CACHE_LOAD: NumberKnob = NumberKnob {
    name: "cold",
    label: "Cold-cache load",
    unit: "×",
    range: 1.0..=6.0,
    step: 0.1,
    default: 2.0,
    help: "The load that a newly moved user generates for five minutes, until the caches are warm, relative to any \
           other user.",
    phrase: "a newly moved user generates {} the usual load",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const ATTEMPTS_PER_USER: NumberKnob = NumberKnob {
    name: "tries",
    label: "Attempts per user",
    range: 1.0..=5.0,
    step: 1.0,
    default: 3.0,
    help: "Includes the first attempt. Each attempt times out after 2 s.",
    phrase: "users make up to {} attempts",
    special_phrases: &[(1.0, "users never retry")],
    ..NumberKnob::ASSUMPTION
};

pub(crate) const DECISION_TIME: NumberKnob = NumberKnob {
    name: "decides",
    label: "Decision time",
    unit: "min",
    range: 0.0..=60.0,
    step: 1.0,
    default: 5.0,
    help: "No users are moved and no machines are requested until the decision is made.",
    phrase: "the decision takes {}",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const LAUNCH_TIME: NumberKnob = NumberKnob {
    name: "starts",
    label: "Launch time",
    unit: "min",
    range: 1.0..=60.0,
    step: 1.0,
    default: 35.0,
    help: "The mean time from requesting a machine until it serves users.",
    phrase: "a machine launches in {}",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const TRAFFIC_GROWTH: NumberKnob = NumberKnob {
    name: "growth",
    label: "Traffic growth",
    unit: "%",
    range: 0.0..=40.0,
    step: 1.0,
    default: 0.0,
    help: "How much traffic grows over the two hours, as the evening peak approaches.",
    phrase: "traffic grows by {}",
    ..NumberKnob::ASSUMPTION
};

/// All knobs, in display order.
pub(crate) static KNOBS: KnobSet = KnobSet::new(&[
    &POLICY,
    &UTILISATION,
    &REGIONS,
    &COMPARED_WITH,
    &OUTAGE_DURATION,
    &STOPPED_SERVICE,
    &BREAK_GLASS_KEY,
    &LOAD_SHEDDING,
    &STEP_SIZE,
    &COLD_CACHE_LOAD,
    &ATTEMPTS_PER_USER,
    &DECISION_TIME,
    &LAUNCH_TIME,
    &TRAFFIC_GROWTH,
]);
