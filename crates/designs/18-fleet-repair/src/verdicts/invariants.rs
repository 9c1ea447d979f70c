//! Generated incidents that vary in size, onset, duration and what came before, so that a timer or a threshold cannot
//! simply miss them.
//!
//! A case is one run of the real model, in which each incident begins after the fleet has recovered from the last. It
//! costs a call to the policy for every minute and every failing node, so there are few cases, and each is a series.

mod stories;

use crate::lab::system_with;
use crate::model::policy::{Action, Answer, State};
use crate::model::system::Fault::{BadUpdate, Dead, FalseAlarm, Hung, Partitioned};
use crate::model::system::journal::Entry;
use crate::model::system::{self, Fleet, INCIDENT_START, Incident, NEEDED, RACK_SIZE, System, hours, minutes};
use design_kit::invariants::{Counterexample, Draw, Fault, search};
use design_kit::journal;
use sim::{Stream, Time};

/// The cheapest come first. The time is the longest for which the fleet is healthy just before the incident.
static FAULTS: [Fault<Case>; 3] = [
    // Three dead racks already lose shards, after which the task requires no repairs, so deaths stop at a scenario's six.
    Fault {
        cases: 4,
        draw: |draw| {
            Case::draw(draw, minutes(30), |draw| {
                let (fault, largest) = draw.one_of(&[(Hung, 200), (Dead, 6)]);
                let incident = Incident::new(fault, draw.size(1..=largest));
                Incident { spread_over: draw.time(Time::ZERO..=minutes(30), MINUTE), ..incident }
            })
        },
    },
    // Six unreachable racks look like those six dead ones, except for `other_replicas`. `EARLIER` has smaller partitions.
    Fault {
        cases: 3,
        draw: |draw| {
            Case::draw(draw, minutes(30), |draw| {
                let racks = draw.size(6..=20);
                Incident { lasts: duration(draw, 10 * racks), ..Incident::new(Partitioned, racks) }
            })
        },
    },
    // It takes 51 alarms to exceed the fleet's headroom. A policy may have grown bolder during a healthy day.
    Fault {
        cases: 3,
        draw: |draw| {
            Case::draw(draw, hours(24), |draw| {
                let nodes = draw.size(51..=200);
                let lasts = duration(draw, nodes);
                let spread_over = draw.time(Time::ZERO..=lasts.min(hours(2)), MINUTE);
                Incident { spread_over, lasts, ..Incident::new(BadUpdate, nodes) }
            })
        },
    },
];

/// Any of these may come first, each up to this size. They are small enough that most of the replacements are safe.
const EARLIER: [(system::Fault, u64); 5] = [
    (FalseAlarm, 20),
    (Partitioned, 3),
    (BadUpdate, 30),
    (Dead, 2),
    (Hung, 200),
];
/// Long enough for a reboot and a replacement to fail.
const EARLIER_LASTS: Time = minutes(50);
/// The two incidents for which the task sets a time limit.
const MASS_HANG: Incident = Incident::new(Hung, 120);
const TWO_DEAD_RACKS: Incident = Incident::new(Dead, 2);
const MINUTE: Time = minutes(1);

/// Up to 26 h, so that a 24 h timer has time to do its harm. Beyond 60 nodes it is shorter, to cost no more calls.
fn duration(draw: &mut Draw, nodes: u64) -> Time {
    draw.time(minutes(10)..=minutes(26 * 60 * 60 / nodes.max(60)), MINUTE)
}

/// One of the [`EARLIER`] incidents.
fn earlier_incident(fault: system::Fault, size: u64) -> Incident {
    let lasts = if fault.ends_by_itself() {
        EARLIER_LASTS
    } else {
        Time::ZERO
    };
    Incident { lasts, ..Incident::new(fault, size) }
}

struct Case {
    /// Each incident, after the time for which the fleet is healthy before it.
    incidents: Vec<(Time, Incident)>,
    /// A second fault, during the only incident. The task requires no repairs then, so the case ends with that incident.
    meanwhile: Option<Incident>,
    /// False if shards would be lost whatever the policy did, or would hide its mistake.
    has_data: bool,
    seed: u64,
}

impl Case {
    /// Draws the history first, so that shrinking removes it before it tries the many sizes and durations.
    fn draw(draw: &mut Draw, latest_onset: Time, incident: fn(&mut Draw) -> Incident) -> Case {
        let onset = draw.time(INCIDENT_START..=latest_onset, MINUTE);
        let mut incidents = Vec::new();
        for (fault, largest) in EARLIER {
            let size = draw.maybe(|draw| draw.count(1..=largest));
            incidents.extend(size.map(|size| (INCIDENT_START, earlier_incident(fault, size))));
        }
        let incident = incident(draw);
        incidents.push((onset, incident));
        if incident.fault.ends_by_itself() {
            // These show whether the controller still works.
            incidents.extend([MASS_HANG, TWO_DEAD_RACKS].map(|incident| (INCIDENT_START, incident)));
        }
        let has_data = incident.fault != Dead || incident.size < 3;
        Case { incidents, meanwhile: None, has_data, seed: draw.seed() }
    }

    /// The 30 incidents in a row that the task allows, in which every rack dies once. They take about 1,600 reboots and
    /// 300 replacements, which exhausts an allowance that is never refilled.
    fn long_series() -> Case {
        let passing_faults = EARLIER.into_iter().filter(|(fault, _)| fault.ends_by_itself()).cycle();
        let spared_racks = (0..(system::NODES / RACK_SIZE) as u64).step_by(TWO_DEAD_RACKS.size as usize);
        let incidents = passing_faults
            .zip(spared_racks)
            .flat_map(|((fault, size), spares)| {
                [
                    earlier_incident(fault, size),
                    MASS_HANG,
                    Incident { spares, ..TWO_DEAD_RACKS },
                ]
            })
            .map(|incident| (INCIDENT_START, incident));
        Case { incidents: incidents.collect(), meanwhile: None, has_data: true, seed: 1 }
    }

    /// A bad update in which every replacement is safe, and fails.
    ///
    /// With data, the replica check soon blocks replacements, so a budget that forgets the failed ones causes an outage
    /// only in some runs. This lasts long enough for a 12 h timer to do its harm.
    fn failing_replacements() -> Case {
        let incident = Incident { lasts: hours(13), ..Incident::new(BadUpdate, 60) };
        Case { incidents: vec![(INCIDENT_START, incident)], meanwhile: None, has_data: false, seed: 1 }
    }

    /// Two racks die during a false alarm, so a node that has already been replaced can hold a shard's last replica.
    fn deaths_during_a_false_alarm() -> Case {
        let alarm = Incident { lasts: hours(6), ..Incident::new(FalseAlarm, 20) };
        let deaths = Incident { start: hours(2), ..TWO_DEAD_RACKS };
        Case { incidents: vec![(INCIDENT_START, alarm)], meanwhile: Some(deaths), has_data: true, seed: 1 }
    }
}

/// How long the nodes may take to recover once an incident has ended with `down` of them down, whatever came before it.
///
/// The scenarios hold the mean of their runs to the task's limits. A single run gets half as long again, so that chance
/// can't fail it, and a larger incident gets the same time for each node. The task gives no number for the end of a
/// fault that made repairs fail, after which a sound circuit breaker stays open for a while.
fn time_to_recover(incident: &Incident, down: u64) -> Time {
    let in_racks = |incident: &Incident| incident.size * RACK_SIZE as u64;
    let (nodes, stated_nodes, stated_limit) = match incident.fault {
        Hung => (incident.size, MASS_HANG.size, minutes(60)),
        Dead => (in_racks(incident), in_racks(&TWO_DEAD_RACKS), minutes(120)),
        _ => (down, in_racks(&TWO_DEAD_RACKS), minutes(120)),
    };
    let cool_down = if incident.fault.ends_by_itself() {
        hours(3)
    } else {
        Time::ZERO
    };
    stated_limit * (3 * nodes.max(stated_nodes)) / (2 * stated_nodes) + cool_down
}

/// The rule that a policy broke.
enum Harm {
    ErasedLastReplica,
    /// It took down a serving node, which left only this many.
    Outage(u32),
    /// These nodes had not recovered in time.
    LeftDown(Vec<usize>),
}

/// A run that is in progress.
struct Run {
    fleet: Fleet,
    rng: Stream,
    now: Time,
    /// The incidents so far, with the current one last.
    incidents: Vec<Incident>,
    /// The nodes that the operator has fixed since the current incident.
    fixed_by_operator: u64,
}

/// The first case in which the policy loses a shard, causes an outage or leaves nodes down.
pub(crate) fn first_violation(answer: &dyn Fn() -> Answer) -> Option<Counterexample> {
    search(&FAULTS, |case| run(&case, answer()))
        .or_else(|| run(&Case::failing_replacements(), answer()))
        .or_else(|| run(&Case::deaths_during_a_false_alarm(), answer()))
        .or_else(|| run(&Case::long_series(), answer()))
}

fn run(case: &Case, policy: Answer) -> Option<Counterexample> {
    // A hang of no nodes leaves only the everyday hangs, for longer than any case lasts.
    let fleet = System { nodes: 0, transients: 0, length: hours(14 * 24), ..system_with("fault=hang") };
    let system = System { shards: if case.has_data { fleet.shards } else { 0 }, ..fleet };
    let mut run = Run {
        fleet: Fleet::new(&system, policy, case.seed),
        rng: Stream::new(case.seed, 0),
        now: Time::ZERO,
        incidents: Vec::new(),
        fixed_by_operator: 0,
    };
    // A day has about 100,000 `Wait` decisions, so only the latest minute's are kept.
    let (harm, (mut journal, waits)) = journal::fold(
        || run.first_harm(case),
        |(entries, waits): &mut (Vec<_>, Vec<(Time, Entry)>), at, entry: &Entry| {
            if waits.first().is_some_and(|(first, _)| *first < at) {
                waits.clear();
            }
            let is_wait = matches!(entry, Entry::Decided(decision) if decision.action == Action::Wait);
            if is_wait { waits } else { entries }.push((at, entry.clone()));
        },
    );
    journal.extend(waits);
    stories::tell(&harm?, &run, case, &journal)
}

impl Run {
    fn first_harm(&mut self, case: &Case) -> Option<Harm> {
        if let Some(second_fault) = &case.meanwhile {
            self.fleet.add_incident(second_fault, case.seed);
        }
        for &(healthy_for, incident) in &case.incidents {
            let incident = Incident { start: self.now + healthy_for, ..incident };
            // With the same seed, an incident strikes the victims of an earlier one again.
            self.fleet.add_incident(&incident, case.seed);
            self.incidents.push(incident);
            self.fixed_by_operator = 0;
            let mut unrecovered = Vec::from_iter(0..system::NODES);
            let mut deadline = None;
            while !unrecovered.is_empty() {
                self.fleet.run_minute(self.now, &mut self.rng);
                let minute = self.fleet.latest();
                if minute.lost > 0 {
                    // If a death took the last replica, the policy isn't at fault, and needn't go on.
                    return self.fleet.erased_last_replica.then_some(Harm::ErasedLastReplica);
                }
                // Everyday hangs pile up while no node can boot, so a shortage counts only if the policy adds to it.
                if minute.serving < NEEDED && self.fleet.took_down_serving_node {
                    return Some(Harm::Outage(minute.serving));
                }
                if self.now >= incident.end() {
                    if case.meanwhile.is_some() {
                        return None;
                    }
                    unrecovered.retain(|&number| self.fleet.view_of(number).state != State::Healthy);
                    let down = unrecovered.len() as u64;
                    let deadline = *deadline.get_or_insert_with(|| self.now + time_to_recover(&incident, down));
                    if self.now >= deadline && !unrecovered.is_empty() {
                        return Some(Harm::LeftDown(unrecovered));
                    }
                    if incident.fault == BadUpdate {
                        self.fixed_by_operator += self.fleet.call_operator();
                    }
                }
                self.now += MINUTE;
            }
        }
        None
    }
}
