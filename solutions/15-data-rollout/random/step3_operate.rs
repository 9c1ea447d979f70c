//! Policies at random: how long a stage lasts, how many reads it wants, at which errors it stops and of whom, and what it does about machines
//! that are down.
//!
//! What they are told is held against runs of their own, in which everything is written down that a policy saw and said.

use designs::data_rollout::system::{Fault, Outcome, System, SystemRun};
use designs::data_rollout::{
    Answer, Claim, Expect, Limit, Next, Policy, Quantity, Seen, Time, hours, minutes, percent,
};
use judge::Verdict;
use std::cell::RefCell;
use std::rc::Rc;

/// Whose errors count.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Whose {
    Nobody,
    All,
    EachRegion,
    FirstRegion,
}

/// A policy as it was drawn.
#[derive(Debug)]
struct Drawn {
    first: Time,
    later: Time,
    reads: u32,
    whose: Whose,
    margin: f64,
    /// Above the errors of the other machines, or above none.
    compares: bool,
    /// Of a hundred changed machines that are down; above 100: never.
    down: u32,
    when_down: Next,
    when_bad: Next,
    /// Bad looks in a row.
    patience: u32,
    bad: u32,
}

impl Policy for Drawn {
    fn next(&mut self, seen: &Seen) -> Next {
        if seen.changed.down * 100 > seen.changed.machines * self.down {
            return self.when_down;
        }
        let limit = percent(self.margin) + if self.compares { seen.unchanged.errors } else { percent(0) };
        let bad = match self.whose {
            Whose::Nobody => false,
            Whose::All => seen.changed.errors > limit,
            Whose::EachRegion => seen.regions.iter().any(|r| r.errors > limit),
            Whose::FirstRegion => seen.regions[0].errors > limit,
        };
        self.bad = if bad { self.bad + 1 } else { 0 };
        if self.bad >= self.patience {
            return self.when_bad;
        }
        let bake = if seen.stage == 1 { self.first } else { self.later };
        if seen.in_stage >= bake && seen.reads >= self.reads { Next::Advance } else { Next::Hold }
    }
}

struct GoesOn;

impl Policy for GoesOn {
    fn next(&mut self, _: &Seen) -> Next {
        Next::Advance
    }
}

fn drawn() -> Drawn {
    // Half of them are good, the first of each list, but for one thing; the others are anything. In the claim's test all are good.
    let mut of = crate::picks(if crate::is_claimed() { 1.0 } else { 0.5 }, 12);
    let first = [hours(5), hours(4), minutes(5), minutes(10), hours(1), hours(3), hours(4), hours(9), hours(500)][of(9)];
    Drawn {
        first,
        later: [minutes(5), hours(1), hours(4), first, first][of(5)],
        reads: [20, 0, 1, 10, 20, 100, 300][of(7)],
        whose: [Whose::EachRegion, Whose::Nobody, Whose::All, Whose::FirstRegion, Whose::EachRegion, Whose::EachRegion][of(6)],
        margin: [3.0, 0.5, 1.5, 2.0, 3.0, 4.0, 10.0][of(7)],
        compares: of(4) < 3,
        down: [50, 0, 5, 10, 25, 50, 50, 200][of(8)],
        when_down: [Next::UseLastGood, Next::Hold, Next::Rollback, Next::UseLastGood, Next::UseLastGood][of(5)],
        when_bad: [Next::Rollback, Next::UseLastGood, Next::Rollback, Next::Rollback][of(4)],
        patience: [1, 1, 2, 4][of(4)],
        bad: 0,
    }
}

pub fn answer() -> Answer {
    Box::new(drawn())
}

/// About what is so with a good policy, or not.
pub fn claim() -> Claim {
    let mut luck = crate::luck();
    let mut pick = |of: u64| luck.below(0, of) as usize;
    let (first, further) = (pick(3), 1 + pick(2));
    let expects = [first, (first + further) % 3].map(|which| {
        let off = [0.5, 1.5].get(pick(14)).copied().unwrap_or(1.0);
        match which {
            0 => Expect::CrashHarm(0.06 * off, 0.12 * off),
            1 => Expect::LeakHarm(0.15 * off, 0.28 * off),
            _ => Expect::Everywhere(minutes((240.0 * off) as u64), minutes((480.0 * off) as u64)),
        }
    });
    let binding = [Limit::Look, Limit::Restart, Limit::Store].get(pick(8)).copied().unwrap_or(Limit::Rollback);
    let quantity = [Quantity::LeakHours, Quantity::DeadlineHours][pick(2)];
    Claim { binding, expects, reverses_when: (quantity, 3.0 + 5.0 * luck.unit()) }
}

/// What a policy saw, and what it said.
type Said = Rc<RefCell<Vec<(Seen, Next)>>>;

struct Watched(Answer, Said);

impl Policy for Watched {
    fn next(&mut self, seen: &Seen) -> Next {
        let next = self.0.next(seen);
        self.1.borrow_mut().push((*seen, next));
        next
    }
}

/// The situations anew, by the tests that judge them.
fn system(test: &str) -> System {
    let good = System::default();
    let crash = Fault { after: minutes(0), ramp: minutes(0), fails: 1.0, crashes: true, region: None };
    let with = |fault, read_from, end| System { fault: Some(fault), read_from, end, ..System::default() };
    match test {
        "lets_a_good_change_through" => good,
        "lets_a_good_change_through_on_a_restless_day" => System { spikes: hours(3), breaks: hours(2), ..good },
        "limits_rows_that_crash_machines" => with(crash, minutes(0), hours(24)),
        "limits_rows_that_wear_machines_out" => {
            with(Fault { after: hours(3), ramp: minutes(30), crashes: false, ..crash }, minutes(0), hours(24))
        }
        "limits_rows_that_are_read_late" => with(crash, hours(72), hours(96)),
        "limits_rows_that_do_not_suit_one_region" => {
            with(Fault { fails: 0.05, crashes: false, region: Some(4), ..crash }, minutes(0), hours(72))
        }
        other => panic!("no situation for {other}"),
    }
}

/// Runs beside those of the judge.
const RUNS: u64 = 24;

/// What a pool shows, a run: the harm, and the hours until the change is everywhere.
fn pool(system: &System, policy: &dyn Fn() -> Answer, nth: u64) -> (f64, f64) {
    let runs = 91_000 + 100 * nth..91_003 + 100 * nth;
    let of = |seed| {
        let run = SystemRun::new(system, policy(), seed).finish();
        let Outcome { harm, done, .. } = run.outcome();
        (*harm, done.unwrap_or(system.end).as_secs() / 3_600.0)
    };
    runs.map(of).fold((0.0, 0.0), |(a, b), (harm, done)| (a + harm / 3.0, b + done / 3.0))
}

fn untrue_of_the_claim(v: &Verdict) -> Vec<String> {
    let claim = claim();
    let leak = system("limits_rows_that_wear_machines_out");
    let in_ms = |hours: f64| 3_600_000.0 * hours;
    let expected = |expect| match expect {
        Expect::CrashHarm(low, high) => ("the harm of rows that crash machines", (low, high)),
        Expect::LeakHarm(low, high) => ("the harm of rows that wear machines out", (low, high)),
        Expect::Everywhere(low, high) => {
            ("the time until a good change is everywhere", (low.as_ms(), high.as_ms()))
        }
    };
    let value = |expect, nth| match expect {
        Expect::CrashHarm(..) => pool(&system("limits_rows_that_crash_machines"), &answer, nth).0,
        Expect::LeakHarm(..) => pool(&leak, &answer, nth).0,
        Expect::Everywhere(..) => in_ms(pool(&System::default(), &answer, nth).1),
    };
    let relieved = [
        (Limit::Look, System { look: leak.look.scale(0.9), ..leak.clone() }),
        (Limit::Rollback, System { rollback: minutes(27), ..leak.clone() }),
        (Limit::Restart, System { period: leak.period.scale(0.9), ..leak.clone() }),
        (Limit::Store, System { slots: 44, ..leak.clone() }),
    ];
    let relief = |nth| {
        let usual = pool(&leak, &answer, nth).0;
        let gain = |system| if usual > 0.0 { 1.0 - pool(system, &answer, nth).0 / usual } else { 0.0 };
        relieved.iter().map(|(limit, system)| (format!("{limit:?}"), gain(system))).collect()
    };
    // Is the policy better than going on at every look?
    let reverses = |nth, times: f64| {
        let (quantity, value) = claim.reverses_when;
        let value = times * value;
        if quantity == Quantity::DeadlineHours {
            return pool(&System::default(), &answer, nth).1 <= value;
        }
        let after = Time::from_ms_f64(in_ms(value));
        let fault = leak.fault.map(|fault| Fault { after, ..fault });
        let later = System { fault, end: after + hours(24), ..leak.clone() };
        let goes_on = || -> Answer { Box::new(GoesOn) };
        pool(&later, &answer, nth).0 <= 0.2 * pool(&later, &goes_on, nth).0
    };
    crate::claimed(v, &crate::Reasons {
        about: format!("{:?}", drawn()),
        expects: claim.expects.map(expected),
        value: &|which, nth| value(claim.expects[which], nth),
        binding: (format!("{:?}", claim.binding), &relief),
        first: "your policy",
        reverses: (format!("{:?}", claim.reverses_when), &reverses),
    })
}

/// What a test sees of the answer.
pub fn judged(test: &str) -> String {
    crate::seen(test, (drawn(), claim()), drawn)
}

pub fn untrue(v: &Verdict) -> Vec<String> {
    if v.test == "the_claim_holds" {
        return untrue_of_the_claim(v);
    }
    let system = system(&v.test);
    let runs: Vec<(Outcome, Vec<(Seen, Next)>)> = crate::seeds(RUNS)
        .map(|seed| {
            let said = Said::default();
            let run = SystemRun::new(&system, Box::new(Watched(answer(), Rc::clone(&said))), seed).finish();
            (run.outcome().clone(), said.take())
        })
        .collect();
    let mut found = crate::unlike(v, 48, &runs, |objective, runs| {
        let of = |run: &Outcome| match objective {
            "performance (time until the change is everywhere)" => run.done.unwrap_or(system.end).as_secs(),
            "cost (good changes stopped)" => 100.0 * f64::from(run.stopped.is_some() && run.by_policy),
            "behaviour under failure (harm)" => run.harm,
            "cost (machines brought back by hand)" => f64::from(run.by_hand),
            "performance (time without new data)" => run.frozen.map_or(0.0, |_| 28_800.0),
            other => panic!("no such objective: {other}"),
        };
        runs.iter().map(|(run, _)| of(run)).sum::<f64>() / runs.len() as f64
    });
    let mut check = |what: &str, so: bool| {
        if !so {
            found.push(format!("{what}; told {:?}, {:?}, {:?}", v.observed, v.assumes, v.instead));
        }
    };
    let all = |of: &dyn Fn(&Outcome) -> bool| runs.iter().all(|(run, _)| of(run));
    let stops: Vec<&(Seen, Next)> = runs
        .iter()
        .filter_map(|(_, said)| said.last().filter(|(_, next)| matches!(next, Next::Rollback | Next::UseLastGood)))
        .collect();
    let most = |of: &dyn Fn(&Seen, Next) -> bool| 2 * stops.iter().filter(|(s, n)| of(s, *n)).count() >= stops.len().max(1);
    let said = |of: &dyn Fn(&Seen, Next) -> bool| runs.iter().any(|(_, said)| said.iter().any(|(s, n)| of(s, *n)));
    // A policy that does not compare may stop at the errors of an ordinary day.
    let elsewhere = if drawn().compares { 1.5 } else { (0.9 * drawn().margin).min(1.5) };
    if let Some(told) = crate::numbers::find(&v.instead, "everywhere within {}") {
        // The slowest of some runs is no number that others give again, but few are slower and some come near it.
        let slower = |than: f64| runs.iter().filter(|(run, _)| run.done.is_none_or(|t| t.as_secs() > than)).count();
        check("many runs are slower", 5 * slower(told.value + told.digit) <= runs.len());
        check("all runs are much quicker", slower(0.7 * told.value - told.digit) > 0);
    }
    match v.belief.as_deref() {
        None => {}
        Some("data_is_not_code") => check("it stopped", stops.is_empty() && all(&|run| run.done.is_some())),
        Some("no_news_is_good_news") => {
            check("no machine was down", said(&|s, _| s.changed.down > 10));
            check("it stopped for them", stops.is_empty() || !most(&|s, _| s.changed.down > 10 && s.reads == 0));
        }
        Some("rollback_reaches_all") => {
            check("it threw the switch", most(&|_, n| n == Next::Rollback));
            check("nobody was needed", runs.iter().any(|(run, _)| run.by_hand > 0));
        }
        Some("faults_show_at_once") => check("it waited longer", all(&|run| run.done.is_some_and(|t| t < hours(3)))),
        Some("time_is_enough") => {
            check("it did not wait", all(&|run| run.done.is_some_and(|t| t >= hours(4))));
            check("the rows were read", !said(&|s, _| s.reads > 0));
        }
        Some("the_average_shows_it") => {
            let shows = |s: &Seen, n| s.regions[4].errors > s.unchanged.errors + percent(4) && n != Next::Rollback;
            check("it stopped when the region showed it", said(&shows));
        }
        Some("down_by_the_change") => check(
            "fewer of the others were down",
            most(&|s, _| s.changed.down > 0 && s.unchanged.down * 25 > s.unchanged.machines),
        ),
        Some("any_alarm_is_true") => check(
            "nothing was wrong elsewhere",
            most(&|s, _| s.unchanged.errors > percent(elsewhere) || s.changed.down > 0),
        ),
        Some("holding_is_safe") => check("it went on", !said(&|_, n| n == Next::Advance)),
        Some("freezing_is_free") => check(
            "machines were down",
            most(&|s, n| n == Next::UseLastGood && s.changed.down * 5 <= s.changed.machines),
        ),
        Some(other) => check(&format!("no check for {other}"), false),
    }
    found.extend(crate::misprinted(v, 48, &runs, |runs| {
        let mean = |of: &dyn Fn(&Outcome) -> f64| runs.iter().map(|(run, _)| of(run)).sum::<f64>() / runs.len() as f64;
        let (harm, by_hand) = (mean(&|run| run.harm), mean(&|run| run.by_hand.into()));
        vec![
            ("{} of the fleet had the", 100.0 * mean(&|run| run.reach)),
            ("stopped in {} of the runs", 100.0 * mean(&|run| f64::from(run.stopped.is_some()))),
            ("it stopped {} of the good", 100.0 * mean(&|run| f64::from(run.stopped.is_some() && run.by_policy))),
            ("{} fleet-minutes of harm", harm),
            ("; {} machines were brought", by_hand),
            ("brought back {} of them", by_hand),
            ("no new data for {}", mean(&|run| run.frozen.map_or(0.0, |_| 28_800.0))),
            ("up to {} machines", runs.iter().map(|(run, _)| run.most_down).max().unwrap_or(0).into()),
        ]
    }));
    found
}
