//! Retry policies at random: so many tries, after a pause, within a share of the first tries, for some failures; and a gate that closes.
//!
//! What they are told is held against runs of their own, in which each answer of the policy is written down.

use designs::retry_storm::system::{System, SystemRun, Totals, Trouble};
use designs::retry_storm::{
    Answer, Claim, Expect, Failure, Gate, Limit, Next, Policy, Quantity, Seen, Time, ms, percent, secs,
};
use judge::Verdict;
use std::cell::RefCell;
use std::rc::Rc;

/// When nothing is sent.
#[derive(Clone, Copy, Debug)]
enum Closes {
    Never,
    /// At so many failures.
    Count(u32),
    /// When so many of a hundred tries fail.
    Share(u32),
    /// The same, of the request's shard.
    OfShard(u32),
}

/// A policy as it was drawn.
#[derive(Debug)]
struct Drawn {
    tries: u32,
    pause: Time,
    random: bool,
    /// Retries for a hundred first tries; above 1,000 there is no limit.
    limit: u32,
    /// Is one more allowed?
    one_more: bool,
    only: Option<Failure>,
    closes: Closes,
    /// Are retries limited to half of the failures, in place of `limit`?
    of_failures: bool,
    /// In place of both: a bucket of so many retries, of which each success gives one back …
    bucket: Option<u32>,
    /// … and how many are taken.
    taken: u32,
}

impl Policy for Drawn {
    fn may_send(&mut self, seen: &Seen) -> Gate {
        let (all, shard) = (seen.process, seen.this_shard);
        let closed = match self.closes {
            Closes::Never => false,
            Closes::Count(n) => all.failures >= n,
            Closes::Share(n) => all.failures >= 3 && all.failures * 100 > n * (all.failures + all.successes),
            Closes::OfShard(n) => shard.failures >= 3 && shard.failures * 100 > n * (shard.failures + shard.successes),
        };
        if closed { Gate::Refuse } else { Gate::Send }
    }

    fn on_success(&mut self, _: &Seen) {
        self.taken = self.taken.saturating_sub(1);
    }

    fn on_failure(&mut self, seen: &Seen) -> Next {
        let retries = 100 * u64::from(seen.process.retries);
        let may = u64::from(self.limit) * u64::from(seen.process.first_tries);
        let allowed = self.limit > 1_000 || retries < may || self.one_more && retries <= may;
        let allowed = if self.of_failures { 2 * seen.process.retries < seen.process.failures } else { allowed };
        let allowed = self.bucket.map_or(allowed, |depth| self.taken < depth);
        if seen.tries >= self.tries || !allowed || self.only.is_some_and(|only| only != seen.failure) {
            return Next::GiveUp;
        }
        self.taken += 1;
        Next::Retry(if self.random { self.pause.scale(seen.random) } else { self.pause })
    }
}

fn drawn() -> Drawn {
    // Half of them are good, the first of each list, but for one thing; the others are anything.
    let mut of = crate::picks(if crate::is_claimed() { 0.9 } else { 0.5 }, 10);
    let closes = [Closes::Never, Closes::Never, Closes::Count(20), Closes::Share(1), Closes::Share(12), Closes::Share(50), Closes::OfShard(50)];
    Drawn {
        tries: [3, 1, 2, 3, 4, 10][of(6)],
        pause: ms([100, 0, 0, 10, 400, 3_000][of(6)]),
        random: [true, false][of(2)],
        limit: [10, 1, 5, 20, 100, 5_000, 5_000][of(7)],
        one_more: [true, false][of(2)],
        only: [None, None, None, Some(Failure::Failed), Some(Failure::TimedOut)][of(5)],
        closes: closes[of(7)],
        of_failures: of(5) == 4,
        bucket: [None, None, None, None, None, None, Some(20), Some(1_000)][of(8)],
        taken: 0,
    }
}

pub fn answer() -> Answer {
    Box::new(drawn())
}

pub fn claim() -> Claim {
    let mut luck = crate::luck();
    // Numbers beside those that draw the policy. Most expectations hold for a good one, so that what stands behind them is judged too.
    let mut of = |n: u64| luck.below(1, n) as usize;
    let well = [52, 52, 52, 52, 10, 100][of(6)];
    let served = [83.0, 83.0, 83.0, 83.0, 60.0, 90.0][of(6)];
    let second = match of(6) {
        0 => Expect::UsersP99(ms(900), ms(1_500)),
        1 => Expect::ExtraTries(percent(1.5), percent(3)),
        2 => Expect::PeakTries(1.0, 1.9),
        _ => Expect::ServedWithErrors(percent(served), percent(served + 10.0)),
    };
    let quantity = [Quantity::RequestsPerSecond, Quantity::RequestsPerSecond, Quantity::StallSeconds][of(3)];
    let value = match quantity {
        Quantity::RequestsPerSecond => [125.0, 125.0, 60.0, 200.0, 350.0][of(5)],
        Quantity::StallSeconds => [0.3, 1.0, 3.0, 20.0][of(4)],
    };
    Claim {
        binding: [Limit::Capacity, Limit::Capacity, Limit::Capacity, Limit::TimeOut, Limit::Queue, Limit::Network][of(6)],
        expects: [Expect::WellAgain(secs(well), secs(2 * well)), second],
        reverses_when: (quantity, value),
    }
}

/// What a policy said after failures, and before first tries.
#[derive(Default)]
struct Said {
    after: Vec<(Seen, Next)>,
    refused: Vec<Seen>,
}

struct Watched(Answer, Rc<RefCell<Said>>);

impl Policy for Watched {
    fn may_send(&mut self, seen: &Seen) -> Gate {
        let gate = self.0.may_send(seen);
        if gate == Gate::Refuse {
            self.1.borrow_mut().refused.push(*seen);
        }
        gate
    }

    fn on_success(&mut self, seen: &Seen) {
        self.0.on_success(seen);
    }

    fn on_failure(&mut self, seen: &Seen) -> Next {
        let next = self.0.on_failure(seen);
        self.1.borrow_mut().after.push((*seen, next));
        next
    }
}

/// The situations anew, by the tests that judge them, and the span that counts.
fn system(test: &str) -> (System, Time, Time) {
    let of = |system: System, from, to, end| (System { judged: (secs(from), secs(to)), end: secs(end), ..system }, secs(from), secs(to));
    let good = System::default();
    match test {
        "hides_lost_tries_from_users" => of(System { lost: 0.02, ..good }, 5, 30, 30),
        "comes_back_after_a_stall" => of(System { trouble: Some(Trouble::STALL), ..good }, 10, 180, 180),
        "comes_back_after_a_slow_down" => {
            let trouble = Trouble { lasting: secs(20), speed: 0.7, ..Trouble::STALL };
            of(System { trouble: Some(trouble), ..good }, 10, 120, 120)
        }
        "retries_in_a_quiet_process" => of(System { rate: 2.0, lost: 0.05, ..good }, 0, 300, 300),
        "does_no_harm_when_one_shard_is_dead" => of(System { dead_shard: true, ..good }, 20, 60, 60),
        "helps_while_errors_persist" => of(System { failing: 0.2, ..good }, 5, 30, 30),
        other => panic!("no situation for {other}"),
    }
}

/// Does the choice turn out the better one in such a system, whose stall is over then? It is asked for a pool.
type Better<'a> = &'a dyn Fn(&System, Time, u64) -> bool;

/// Holds the reasons for a policy in a system against other runs: `bound` is where a limit is relieved, and what that should lower.
pub fn reasons_of(
    v: &Verdict,
    (about, claim): (String, Claim),
    usual: &System,
    policy: &dyn Fn() -> Answer,
    (bound, lower): (&System, &dyn Fn(&Totals) -> f64),
    better: Better<'_>,
) -> Vec<String> {
    let run = |system: &System, pool| run(system, policy, pool);
    let (lost, stalled) = (lost(usual), stalled(usual, 180));
    let errors = System { lost: 0.0, failing: 0.2, ..lost.clone() };
    let value = |expect, pool| match expect {
        Expect::UsersP99(..) => run(&lost, pool).users.quantile(0.99).as_ms(),
        Expect::ExtraTries(..) => 100.0 * (run(&lost, pool).tries_per_request(secs(5), secs(30)) - 1.0),
        Expect::ServedWithErrors(..) => 100.0 * run(&errors, pool).success(secs(5), secs(30)),
        Expect::PeakTries(..) => run(&stalled, pool).peak_tries(secs(10), secs(180)),
        Expect::WellAgain(..) => run(&stalled, pool).well_after(secs(20), secs(180)).unwrap_or(Time::MAX).as_ms(),
    };
    let of = |expect| match expect {
        Expect::UsersP99(low, high) => ("users' p99", (low.as_ms(), high.as_ms())),
        Expect::ExtraTries(low, high) => ("extra tries", (low.0, high.0)),
        Expect::ServedWithErrors(low, high) => ("users served with errors", (low.0, high.0)),
        Expect::PeakTries(low, high) => ("tries at the peak", (low, high)),
        Expect::WellAgain(low, high) => ("time until well again", (low.as_ms(), high.as_ms())),
    };
    let relief = |pool| {
        let with = |change: &dyn Fn(&mut System)| {
            let mut system = bound.clone();
            change(&mut system);
            lower(&run(&system, pool))
        };
        let before = with(&|_| ());
        // A time-out and a queue can be too long as well as too short, and nobody makes a change for the worse.
        let gain = |after: f64| if before > 0.0 { (1.0 - after / before).max(0.0) } else { 0.0 };
        let queue = bound.queue;
        let relieved = [
            (Limit::Capacity, with(&|s| s.slots += s.slots.div_ceil(10))),
            (Limit::TimeOut, with(&|s| s.time_out = s.time_out * 9 / 10).min(with(&|s| s.time_out = s.time_out * 11 / 10))),
            (Limit::Queue, with(&|s| s.queue = queue / 10 * 9).min(with(&|s| s.queue = queue.saturating_add(queue / 10)))),
            (Limit::Network, with(&|s| s.network = s.network * 9 / 10)),
        ];
        relieved.into_iter().map(|(limit, after)| (format!("{limit:?}"), gain(after))).collect()
    };
    let reverses = |pool, times: f64| {
        let (quantity, value): (_, f64) = (claim.reverses_when.0, claim.reverses_when.1 * times);
        let (mut system, mut stall) = (stalled.clone(), Trouble::STALL);
        match quantity {
            Quantity::StallSeconds => stall.lasting = Time::from_ms_f64(1_000.0 * value.clamp(0.01, 60.0)),
            Quantity::RequestsPerSecond => system.rate = value,
        }
        // Seconds are counted whole.
        let over = secs((stall.from + stall.lasting).as_secs().ceil() as u64);
        system.trouble = Some(stall);
        better(&system, over, pool)
    };
    crate::claimed(v, &crate::Reasons {
        about,
        expects: claim.expects.map(of),
        value: &|which, pool| value(claim.expects[which], pool),
        binding: (format!("{:?}", claim.binding), &relief),
        first: "your ",
        reverses: (format!("{:?}", claim.reverses_when), &reverses),
    })
}

/// A run of a pool that is beside the judge's.
pub fn run(system: &System, mut policy: &dyn Fn() -> Answer, pool: u64) -> Totals {
    SystemRun::new(system, &mut policy, 91_000 + pool).finish().totals()
}

/// Half a minute in which single tries are lost.
pub fn lost(usual: &System) -> System {
    System { lost: 0.02, judged: (secs(5), secs(30)), end: secs(30), ..usual.clone() }
}

/// The stall, up to this second.
fn stalled(usual: &System, end: u64) -> System {
    System { trouble: Some(Trouble::STALL), judged: (secs(10), secs(end)), end: secs(end), ..usual.clone() }
}

fn reasons(v: &Verdict) -> Vec<String> {
    let usual = System::default();
    let failing = |t: &Totals| 1.0 - t.success(secs(10), secs(90));
    let four = || -> Answer {
        let closes = Closes::Never;
        Box::new(Drawn { tries: 4, pause: ms(0), random: false, limit: 5_000, one_more: true, only: None, closes, of_failures: false, bucket: None, taken: 0 })
    };
    // Is it back within two minutes of the stall, and four tries at once without a limit are not within one?
    let better = |system: &System, over, pool| {
        let system = System { end: over + secs(160), ..system.clone() };
        let back = |policy, within| {
            run(&system, policy, pool).well_after(over, system.end).is_some_and(|time| time <= secs(within))
        };
        !back(&four, 60) && back(&answer, 120)
    };
    reasons_of(v, (format!("{:?}", drawn()), claim()), &usual, &answer, (&stalled(&usual, 90), &failing), &better)
}

/// Names the numbers of a verdict's sentences that other runs do not give, in this step and in the one before.
pub fn misprinted(v: &Verdict, system: &System, runs: &[Totals]) -> Vec<String> {
    let ((from, to), waits) = (system.judged, system.time_out.min(system.patience));
    crate::misprinted(v, 3, runs, |runs| {
        let t: Totals = crate::merged(runs.iter().copied());
        let (c, share) = (t.span(from, to), |part: u64, whole: u64| 100.0 * part as f64 / whole as f64);
        let (tries, served) = (c.first_tries + c.retries, share(c.succeeded, c.requests));
        let last = t.span(to - secs(10), to).tries() as f64 / 10.0 / runs.len() as f64;
        let useful = if system.patience < system.time_out { c.succeeded } else { c.useful };
        vec![
            ("{} of the users were served", served),
            ("{} of the users were not served", 100.0 - served),
            ("of the users {} were not", 100.0 - served),
            ("; {} tries sent per", share(tries, c.requests) / 100.0),
            (", {} at the peak", t.peak_tries(from, to)),
            ("{} tries for each arriving", t.peak_tries(from, to)),
            ("{} of the requests were held", share(c.held_back, c.requests)),
            ("refused retries of {}", share(c.refused_retries, c.requests)),
            ("queue refused {}", share(c.queue_full, tries)),
            ("calls up to {} times", system.calls.into()),
            ("tried {} times", t.most_tries.into()),
            (", {} more tries", share(tries, c.requests) - 100.0),
            ("with {} more tries", share(tries, c.requests) - 100.0),
            (": {} more tries", share(tries, c.requests) - 100.0),
            ("{} tries/s arrived", last),
            ("waited for {} or longer", t.users.quantile(0.99).as_secs()),
            ("{} of the answers came", 100.0 - share(useful.min(c.served), c.served)),
            ("is given up after {}", waits.as_secs()),
            ("was given up after {}", system.time_out.as_secs()),
        ]
    })
}

/// What a test sees of the answer.
pub fn judged(test: &str) -> String {
    crate::seen(test, (drawn(), claim()), drawn)
}

pub fn untrue(v: &Verdict) -> Vec<String> {
    if v.test == "the_claim_holds" {
        return reasons(v);
    }
    let ((system, from, to), said) = (system(&v.test), Rc::<RefCell<Said>>::default());
    let mut policy = || -> Answer { Box::new(Watched(answer(), Rc::clone(&said))) };
    let runs: Vec<Totals> =
        crate::seeds(4).map(|seed| SystemRun::new(&system, &mut policy, seed).finish().totals()).collect();
    let mut found = Vec::new();
    let mut check = |what: &str, so: bool| {
        if !so {
            found.push(format!("{what}; told {:?}, {:?}, {:?}", v.observed, v.assumes, v.instead));
        }
    };
    for m in &v.measured {
        let of = |t: &Totals| match m.objective.as_str() {
            "performance (users' p99)" => t.users.quantile(0.99).as_ms(),
            "cost (extra tries)" => 100.0 * (t.span(from, to).retries as f64 / t.span(from, to).requests as f64),
            "cost (tries sent per arriving request at the peak)" => t.peak_tries(from, to),
            "behaviour under failure (time until users are well again)" => {
                t.well_after(secs(20), to).map_or(1e9, Time::as_secs)
            }
            "behaviour under failure (good requests held back)" => {
                100.0 * (t.span(from, to).good_held_back as f64 / t.span(from, to).good as f64)
            }
            "behaviour under failure (users served)" | "performance (users served)" => 100.0 * t.success(from, to),
            other => panic!("no such objective: {other}"),
        };
        let (least, most) = runs.iter().map(of).fold((f64::MAX, 0.0_f64), |(a, b), x| (a.min(x), b.max(x)));
        let luck = 0.1 * if m.success_share { 100.0 - m.limit } else { m.limit } + 0.5 * (most - least);
        check(
            &format!("{} is {least:.2} to {most:.2} with other seeds, not {:.2}", m.objective, m.value),
            m.value > 1e9 && most >= 1e9 || (least - luck..=most + luck).contains(&m.value),
        );
    }
    let said = said.borrow();
    let retried = |of: &dyn Fn(&Seen, Time) -> bool| {
        let all: Vec<bool> = said
            .after
            .iter()
            .filter_map(|(s, next)| match next {
                Next::Retry(after) => Some(of(s, *after)),
                Next::GiveUp => None,
            })
            .collect();
        all.iter().filter(|so| **so).count() as f64 / all.len().max(1) as f64
    };
    // Was more than this share of the failures in trouble with a try to spare followed by none?
    let gave_up = |share: f64| {
        let most = said.after.iter().map(|(s, _)| s.tries).max().unwrap_or(0);
        let hopeless: Vec<_> = said.after.iter().filter(|(s, _)| s.process.successes == 0 && s.tries < most).collect();
        let gave_up = hopeless.iter().filter(|(_, next)| *next == Next::GiveUp).count();
        gave_up as f64 > share * hopeless.len() as f64
    };
    let limited = || gave_up(0.2);
    match v.belief.as_deref() {
        None => {}
        Some("never_retry") => check("it retried", retried(&|_, _| true) == 0.0 && said.refused.is_empty()),
        Some("endless") => check("it gives up early", retried(&|s, _| s.tries >= 6) > 0.0),
        Some("spread_out") => check("it has a limit, or no pause", !limited() && retried(&|_, after| after >= ms(50)) > 0.4),
        Some("few_for_each") => check("it has a limit", !limited()),
        Some("at_once") => check("it has a limit, or a pause", !limited() && retried(&|_, after| after < ms(50)) > 0.4),
        Some("any_limit_will_do") => check("it has no limit", gave_up(0.0)),
        Some("share_of_nothing") => {
            let quiet = |s: &Seen| s.tries == 1 && s.process.first_tries <= 2;
            let quiet_gate = |s: &Seen| s.process.successes + s.process.failures <= 2;
            let gives_up = said.after.iter().any(|(s, next)| quiet(s) && *next == Next::GiveUp);
            check("it retries when it is quiet", gives_up || said.refused.iter().any(quiet_gate));
        }
        Some("time_outs_mean_overload") => {
            check("it retried one", retried(&|s, _| s.failure == Failure::TimedOut) == 0.0);
        }
        Some("count_stops_retries" | "errors_must_be_rare") => {
            let alive = |s: &Seen| s.tries == 1 && s.process.successes > 2 * s.process.failures;
            let gave_up = said.after.iter().filter(|(s, next)| alive(s) && *next == Next::GiveUp).count();
            check("it hardly ever gave up", 3 * gave_up > said.after.len());
        }
        Some("share_of_the_failures") => check("its limit is of something else", drawn().of_failures && drawn().bucket.is_none()),
        Some("saved_up") => check("it saves none, or has some left", drawn().bucket.is_some() && gave_up(0.0)),
        Some("pause_mends") => check("it has no pause", retried(&|_, after| after >= ms(500)) > 0.3),
        Some("count_is_a_rate") => check(
            "most had failed",
            said.refused.iter().any(|s| s.process.successes > 5 * s.process.failures),
        ),
        Some("a_part_is_the_whole") => check(
            "most had failed",
            said.refused.iter().any(|s| s.process.successes > 3 * s.process.failures),
        ),
        Some("latched_brake") => check("it sent again", said.refused.iter().any(|s| s.now > to - secs(10))),
        Some(other) => check(&format!("no check for {other}"), false),
    }
    check("it treats both alike", !v.instead.contains("about an error it gives up") || drawn().only == Some(Failure::TimedOut));
    let arrived = crate::numbers::find(&v.instead, "{} tries/s arrived").map_or(0.0, |n| n.value);
    check("that is no more than can be finished", !v.instead.contains("nothing is left") || arrived >= 500.0);
    check("that is more than can be finished", !v.instead.contains("little is left") || arrived <= 500.0);
    found.extend(misprinted(v, &system, &runs));
    found
}
