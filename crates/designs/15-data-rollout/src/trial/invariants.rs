//! Takes a policy through made-up rollouts, whose faults and spikes come later or last longer than the scenarios'.

use super::example::story::{FLEET, ROLLOUT, decision};
use crate::policy::{Answer, Next, Observation};
use crate::probes::{all_down, with_errors};
use crate::system::{REGIONS, System, hours, minutes};
use design_kit::example::{Draft, Event, Story, duration};
use design_kit::format::grouped;
use design_kit::invariants::{Counterexample, Violation};
use judge::percent;
use sim::Time;

const CHECK: Time = minutes(5);
/// How long a policy may take to confirm a fault.
const GRACE: Time = hours(1);
/// How long a policy may hold. By then, even the mildest fault has done more harm than any scenario allows.
const MAX_HOLD: Time = hours(48);
/// How long dormant rows stay unread. The extra hour outlasts a timer of exactly 90 days.
const UNREAD_FOR: Time = hours(90 * 24 + 1);
/// How long a spike lasts. A policy that waits this long to confirm every error is too slow for the leak's test.
const SPIKE_LASTS: Time = hours(1);
/// The hours at which a symptom may appear.
const ONSETS: [u64; 7] = [1, 2, 4, 6, 9, 13, 18];
/// The stages at whose start it may appear, however short they are.
const LATER_STAGES: [Onset; 2] = [Onset::Stage(2), Onset::Stage(3)];

/// What a policy sees from the onset.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Symptom {
    /// The change is good, but the whole fleet's error rate rises by more than the regional fault's.
    Spike,
    /// The rows are read for the first time, and crash every updated machine.
    Dormant,
    AllDown,
    /// Half of the requests fail in one region, or in all of them.
    Errors(Option<usize>),
    /// The task's regional fault: an extra 5% of requests fail in one region.
    Regional(usize),
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Onset {
    At(Time),
    Stage(u32),
}

/// A made-up rollout that is healthy until its onset.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Rollout {
    symptom: Symptom,
    onset: Onset,
}

/// What a policy did that the task forbids.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Mistake {
    AdvancesUnread,
    AdvancesFault,
    Holds,
    StopsGoodChange,
    FreezesNeedlessly,
    LeavesMachinesDown,
}

/// A rollout that ended in a mistake.
struct Failure {
    symptom: Symptom,
    /// When the symptom appeared, or was due to.
    onset: Time,
    mistake: Mistake,
    /// The calls to show, each with the number of `Hold`s left out before it. The last one is the mistake.
    calls: Vec<(Observation, Next, usize)>,
}

/// Finds a bad change that the policy mishandles.
pub(crate) fn bad_changes(policy: &dyn Fn() -> Answer) -> Option<Counterexample> {
    let regional = (0..REGIONS.len())
        .flat_map(|region| LATER_STAGES.map(|onset| Rollout { symptom: Symptom::Regional(region), onset }));
    let mut rollouts = severe_faults();
    rollouts.extend(regional);
    first_failure(&rollouts, policy)
}

/// Finds a spike that keeps a good change from finishing.
pub(crate) fn good_changes(policy: &dyn Fn() -> Answer) -> Option<Counterexample> {
    first_failure(&at_every_onset(Symptom::Spike), policy)
}

fn first_failure(rollouts: &[Rollout], policy: &dyn Fn() -> Answer) -> Option<Counterexample> {
    rollouts.iter().find_map(|rollout| rollout.run(policy()))?.explain()
}

fn severe_faults() -> Vec<Rollout> {
    let mut rollouts = at_every_onset(Symptom::AllDown);
    for region in [None].into_iter().chain((0..REGIONS.len()).map(Some)) {
        rollouts.append(&mut at_every_onset(Symptom::Errors(region)));
    }
    rollouts.push(Rollout { symptom: Symptom::Dormant, onset: Onset::At(UNREAD_FOR) });
    rollouts
}

fn at_every_onset(symptom: Symptom) -> Vec<Rollout> {
    let onsets = ONSETS.map(|at| Onset::At(hours(at))).into_iter().chain(LATER_STAGES);
    onsets.map(|onset| Rollout { symptom, onset }).collect()
}

impl Rollout {
    fn run(self, mut policy: Answer) -> Option<Failure> {
        let symptom = self.symptom;
        let mut onset = match self.onset {
            Onset::At(at) => at,
            Onset::Stage(_) => Time::MAX,
        };
        let (mut stage, mut began, mut now, mut reads) = (1, Time::ZERO, CHECK, 0);
        let (mut calls, mut holds, mut had_begun) = (Vec::new(), 0, false);
        // The scenarios judge a policy that never reaches the onset's stage.
        while stage <= 3 && (onset < Time::MAX || now <= MAX_HOLD) {
            let lasted = (now >= onset).then(|| now - onset);
            let mut seen = symptom.metrics(stage, now - began, lasted);
            (seen.since_start, seen.reads) = (now, reads.max(seen.changed.down));
            let next = policy.next(&seen);
            let mistake = symptom.mistake(&seen, next, lasted);
            if next != Next::Hold || mistake.is_some() || lasted.is_some() != had_begun {
                calls.push((seen, next, holds));
                holds = 0;
            } else {
                holds += 1;
            }
            if let Some(mistake) = mistake {
                return Some(Failure { symptom, onset, mistake, calls });
            }
            match next {
                Next::Hold => {}
                Next::Advance => (stage, began) = (stage + 1, now),
                Next::Rollback | Next::UseLastGood => return None,
            }
            if self.onset == Onset::Stage(stage) {
                onset = began;
            }
            if symptom != Symptom::Dormant {
                // Each running machine reads the rows once in 24 checks.
                reads += (seen.changed.machines - seen.changed.down).div_ceil(24);
            }
            had_begun = lasted.is_some();
            now += CHECK;
        }
        None
    }
}

impl Symptom {
    /// `lasted` is the time since the onset, if it has come.
    fn metrics(self, stage: u32, in_stage: Time, lasted: Option<Time>) -> Observation {
        let (mut errors, mut control) = ([percent(0.5); 5], percent(0.5));
        match lasted.map(|lasted| (self, lasted)) {
            Some((Symptom::Dormant | Symptom::AllDown, _)) => return all_down(stage, in_stage, 0),
            Some((Symptom::Errors(Some(region)), _)) => errors[region] = percent(50),
            Some((Symptom::Errors(None), _)) => errors.fill(percent(50)),
            Some((Symptom::Regional(region), _)) => errors[region] = percent(5.5),
            Some((Symptom::Spike, lasted)) if lasted < SPIKE_LASTS => {
                control = percent(8.5);
                errors.fill(control);
            }
            _ => {}
        }
        let mut seen = with_errors(stage, in_stage, errors, 0);
        seen.unchanged.errors = control;
        seen
    }

    fn mistake(self, seen: &Observation, next: Next, lasted: Option<Time>) -> Option<Mistake> {
        let Some(lasted) = lasted else {
            return match (self, next) {
                (Symptom::Dormant, Next::Advance) => Some(Mistake::AdvancesUnread),
                (Symptom::Dormant, Next::UseLastGood) => Some(Mistake::FreezesNeedlessly),
                _ => None,
            };
        };
        let completes = seen.stage == 3;
        match (self, next) {
            (_, Next::Hold) => (lasted >= MAX_HOLD).then_some(Mistake::Holds),
            (Symptom::Spike, Next::Advance) => None,
            (Symptom::Spike, _) => Some(Mistake::StopsGoodChange),
            // A smoothed metric may take more than one short stage to show a mild fault, but it gets no more than two.
            (Symptom::Regional(_), Next::Advance) => {
                (completes && (lasted >= GRACE || lasted > seen.in_stage)).then_some(Mistake::AdvancesFault)
            }
            (_, Next::Advance) => {
                (lasted >= GRACE || completes && lasted >= seen.in_stage).then_some(Mistake::AdvancesFault)
            }
            (Symptom::Regional(_), Next::UseLastGood) => Some(Mistake::FreezesNeedlessly),
            (Symptom::Dormant | Symptom::AllDown, Next::Rollback) => Some(Mistake::LeavesMachinesDown),
            // When half of the requests fail, the kill switch may be worth its freeze.
            _ => None,
        }
    }

    /// Describes the onset, as a clause in the present tense.
    fn describe(self) -> String {
        let in_region = |share, region| format!("the rows fail {share} of requests in `seen.regions[{region}]`");
        match self {
            Symptom::Spike => "an unrelated spike raises the error rate to 8.5% on all machines for an hour".into(),
            Symptom::Dormant => "the rows are read for the first time, and crash every updated machine".into(),
            Symptom::AllDown => "the rows crash every updated machine".into(),
            Symptom::Errors(None) => "the rows fail half of the updated machines' requests".into(),
            Symptom::Errors(Some(region)) => in_region("half", region),
            Symptom::Regional(region) => in_region("an extra 5%", region),
        }
    }
}

impl Mistake {
    /// The story's title, what the policy did, what the task wants instead, and a question.
    fn texts(self, symptom: Symptom) -> [&'static str; 4] {
        const GOOD: &str = "a good change must finish, even on a day with unrelated error spikes";
        const UNRELATED: &str = "would your policy have seen the same errors without this change?";
        const BAD: &str = "a bad change must be stopped, whichever stage its fault appears in";
        const EVERYWHERE: &str = "does each check apply in every stage and every region?";
        match self {
            Mistake::AdvancesUnread => [
                "Dormant rows got past the first stage",
                "advances from",
                "a dormant fault must cause little harm, however long it stays dormant",
                "what has all that time shown about rows that no machine has read?",
            ],
            Mistake::AdvancesFault => ["A visible fault spread", "advances from", BAD, EVERYWHERE],
            Mistake::Holds if symptom == Symptom::Spike => {
                ["A good change was stuck", "is still holding in", GOOD, UNRELATED]
            }
            Mistake::Holds => [
                "A bad change stayed in place",
                "is still holding in",
                BAD,
                "what happens to the updated machines' users while your policy holds?",
            ],
            Mistake::StopsGoodChange => ["A good change was stopped", "stops the rollout in", GOOD, UNRELATED],
            Mistake::FreezesNeedlessly => [
                "All data was frozen needlessly",
                "activates the kill switch in",
                "a bad change must cause no needless data freeze",
                "what other data was waiting to go out to the fleet?",
            ],
            Mistake::LeavesMachinesDown => [
                "Crashed machines stayed down",
                "rolls back in",
                "a bad change must cause few manual repairs, whichever stage its fault appears in",
                "how does a crashed machine find out what your policy decided?",
            ],
        }
    }
}

impl Failure {
    fn explain(&self) -> Option<Counterexample> {
        let (last, ..) = self.calls.last()?;
        let [title, action, wanted, ask] = self.mistake.texts(self.symptom);
        let situation = if self.onset <= last.since_start {
            format!("at {}, {}", duration(self.onset), self.symptom.describe())
        } else {
            "no machine has read the rows".into()
        };
        let observed = format!(
            "in a made-up rollout, {situation}; at {}, this policy {action} stage {}",
            duration(last.since_start),
            last.stage
        );
        let story = Draft::story(title, self.story(last));
        Some(Counterexample::new(Violation { observed, wanted, ask }, story))
    }

    fn story(&self, last: &Observation) -> Story {
        let (system, is_good) = (System::default(), self.symptom == Symptom::Spike);
        let mut story = Story::new([ROLLOUT, FLEET]);
        let start = format!("a {} change goes to 20 machines", if is_good { "good" } else { "bad" });
        story.push(Event::new(Time::ZERO, start).on(ROLLOUT).message(ROLLOUT, FLEET));
        let mut onset = Some(Event::fault(self.onset, self.symptom.describe().replace('`', "")).on(FLEET));
        for (seen, next, holds) in &self.calls {
            // A symptom that begins with a stage follows the call that began the stage, at the same time.
            let shows = seen.changed.down > 0 || seen.regions.iter().any(|region| region.errors > percent(1));
            if let Some(event) = onset.take_if(|_| shows) {
                story.push(event);
            }
            story.push(decision(seen, *next, *holds, &system, is_good));
        }

        let now = last.since_start;
        let machines = |stage: u32| grouped(system.reach(stage as usize - 1) as u64);
        let (at, damage) = match self.mistake {
            Mistake::AdvancesUnread => (
                now + CHECK,
                "the rows are read for the first time, and crash 200 machines instead of 20".into(),
            ),
            Mistake::AdvancesFault => (now, format!("{} machines have the bad rows", machines(last.stage + 1))),
            Mistake::Holds => (
                now,
                format!("after {}, the change is neither finished nor stopped", duration(now)),
            ),
            Mistake::StopsGoodChange => (now, "the change is withdrawn, although it caused no errors".into()),
            Mistake::FreezesNeedlessly => (
                now,
                "all data is frozen for 8 h, although no machine has crashed".into(),
            ),
            Mistake::LeavesMachinesDown => (
                now + system.rollback_time,
                format!(
                    "the rollback ends, and {} machines are still down",
                    machines(last.stage)
                ),
            ),
        };
        story.push(Event::failure(at, damage).on(FLEET));
        story
    }
}
