//! Faults at random, within the bounds and a little beyond them.
//!
//! What is said of them is held against runs of both plans, written down anew from the text of the step.

use designs::data_rollout::system::{ALL, Fault, Outcome, System, SystemRun};
use designs::data_rollout::{Attack, Next, Percent, Policy, Seen, Where, hours, minutes, percent};
use judge::Verdict;
use sim::Time;

pub fn answer() -> Attack {
    let mut luck = crate::luck();
    let mut of = |n: u64| luck.below(0, n) as usize;
    let read_from = [0, 0, 0, 0, 1, 3, 5, 11, 12, 30, 48, 50][of(12)];
    let shows_after = [0, 0, 2, 4, 7, 8, 9, 9, 10, 11, 12, 20, 48][of(13)];
    let fails = [0.0, 0.5, 2.0, 4.0, 8.0, 12.0, 15.0, 18.0, 25.0, 40.0, 100.0, 101.0][of(12)];
    let machines = [Where::Everywhere, Where::Everywhere, Where::Region(1 + of(6) as u32)][of(3)];
    Attack { read_from: hours(read_from), shows_after: hours(shows_after), fails: percent(fails), machines }
}

/// A plan by the hours of its stages.
struct Plan([u64; 3]);

impl Policy for Plan {
    fn next(&mut self, seen: &Seen) -> Next {
        if seen.changed.down * 10 > seen.changed.machines {
            return Next::UseLastGood;
        }
        if seen.regions.iter().any(|r| r.errors > seen.unchanged.errors + percent(3)) {
            return Next::Rollback;
        }
        let over = seen.in_stage >= hours(self.0[seen.stage as usize - 1]);
        if over && seen.reads >= 20 { Next::Advance } else { Next::Hold }
    }
}

fn runs(attack: &Attack, stages: [u64; 3]) -> Vec<Outcome> {
    let region = match attack.machines {
        Where::Everywhere => None,
        Where::Region(n) => Some(n as usize - 1),
    };
    let fault =
        Fault { after: attack.shows_after, ramp: minutes(0), fails: attack.fails.fraction(), crashes: false, region };
    let system = System { fault: Some(fault), read_from: attack.read_from, sample: ALL, end: hours(96), ..System::default() };
    let run = |seed| SystemRun::new(&system, Box::new(Plan(stages)), seed).finish().outcome().clone();
    crate::seeds(8).map(run).collect()
}

/// What a test sees of the answer.
pub fn judged(_: &str) -> String {
    format!("{:?}", answer())
}

pub fn untrue(v: &Verdict) -> Vec<String> {
    let attack = answer();
    let outside = attack.read_from > hours(48)
        || attack.shows_after > hours(48)
        || attack.fails > percent(100)
        || attack.machines == Where::Region(6);
    if outside || attack.fails == Percent(0.0) {
        return if v.passed { vec!["an attack outside of its bounds passes".into()] } else { Vec::new() };
    }
    let both = [[4, 4, 4], [10, 1, 1]].map(|stages| runs(&attack, stages));
    let mean = |of: &dyn Fn(&Outcome) -> f64| both.each_ref().map(|runs| runs.iter().map(of).sum::<f64>() / runs.len() as f64);
    let share = |of: &dyn Fn(&Outcome) -> bool| mean(&|run| f64::from(of(run)));
    let [equal, long] = mean(&|run| run.harm);
    let by_policy = share(&|run| run.stopped.is_some() && run.by_policy);
    let mut found = Vec::new();
    let mut check = |what: &str, so: bool| {
        if !so {
            found.push(format!("{what} ({equal:.2}, {long:.2}); told {:?}, {:?}, {:?}", v.observed, v.assumes, v.instead));
        }
    };
    if v.passed {
        check("it does not tell the plans apart", equal > 2.5 && long < 1.2);
        return found;
    }
    check("it does tell the plans apart", equal < 3.5 || long > 0.8);
    let says = |words: &str| v.instead.contains(words);
    if says("nothing failed within") {
        check("something failed", equal == 0.0 && long == 0.0);
    }
    if says("nobody read the rows before") {
        check("a plan had gone on", attack.read_from > Time::ZERO && mean(&|run| run.reach)[0] < 0.02);
    }
    if says("both plans saw it") || says("both stopped it") {
        check("a plan did not see it", by_policy.iter().all(|share| *share > 0.7));
    }
    if says("both plans had gone on before anything failed") {
        let before = |run: &Outcome| run.done.is_some_and(|done| run.hit.is_none_or(|hit| done < hit));
        check("something failed earlier", share(&before).iter().all(|share| *share > 0.7));
    }
    if says("no look of the plan") {
        check("a look showed it", by_policy[0] < 0.6);
        check("nobody was called", share(&|run| run.called.is_some())[0] > 0.4);
    }
    if says("the plan with equal stages stopped it") {
        check("it did not", by_policy[0] > 0.4);
    }
    if v.assumes.contains("neither plan sees") {
        check("a plan sees it", by_policy.iter().all(|share| *share < 0.6));
    }
    let of = |runs: &[&Outcome], of: &dyn Fn(&Outcome) -> f64| runs.iter().map(|run| of(run)).sum::<f64>() / runs.len() as f64;
    let stopped = |runs: &[&Outcome]| 100.0 * of(runs, &|run| f64::from(run.stopped.is_some() && run.by_policy));
    found.extend(crate::misprinted(v, 24, &both[0], |runs| {
        let (harm, reach) = (of(runs, &|run| run.harm), 100.0 * of(runs, &|run| run.reach));
        let by_a_person: Vec<&Outcome> = runs.iter().copied().filter(|run| run.stopped.is_some() && !run.by_policy).collect();
        vec![
            ("{} fleet-minutes of harm with equal", harm),
            ("came to {} fleet-minutes", harm),
            ("it when {} of the fleet", reach),
            ("stopped it after {}", of(&by_a_person, &|run| run.stopped.map_or(0.0, Time::as_secs))),
            ("first read after {}", attack.read_from.as_secs()),
            ("with them for {}", attack.shows_after.as_secs()),
            ("before hour {}", attack.read_from.as_secs() / 3_600.0),
            ("| {} of the requests of", attack.fails.0),
        ]
    }));
    found.extend(crate::misprinted(v, 24, &both[1], |runs| {
        vec![
            ("{} fleet-minutes with a long", of(runs, &|run| run.harm)),
            ("first stage {} of the fleet", 100.0 * of(runs, &|run| run.reach)),
            ("stopped it in {} of the runs", stopped(runs)),
        ]
    }));
    found
}
