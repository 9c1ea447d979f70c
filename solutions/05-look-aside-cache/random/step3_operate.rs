//! Policies at random: how long one waits for whoever has asked, how many queries may be under way, and what is done with an old copy.
//!
//! What they are told is held against runs of their own.

use designs::look_aside_cache::rules::OneForAll;
use designs::look_aside_cache::system::{System, SystemRun, Totals};
use designs::look_aside_cache::{
    Answer, Claim, Expect, Limit, OnError, OnMiss, Policy, Quantity, Seen, Time, ms, percent, secs,
};
use judge::Verdict;

/// A policy as it was drawn.
#[derive(Debug)]
struct Drawn {
    /// Whoever asked for the same less than this ago is waited for.
    again: Time,
    most: u32,
    /// Is there an old copy for who would wait, and for who would be refused?
    old: [bool; 2],
    /// Is the old copy enough, whoever asked?
    content: bool,
    after: OnError,
    limit: Counts,
}

/// For whom the limit counts.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Counts {
    WhoWouldAsk,
    WhoHasACopy,
    Everybody,
}

impl Policy for Drawn {
    fn on_miss(&mut self, seen: &Seen) -> OnMiss {
        let or = |old: bool, otherwise| if old && seen.has_copy { OnMiss::Old } else { otherwise };
        match seen.queries {
            _ if self.content && seen.has_copy => OnMiss::Old,
            queries if self.limit == Counts::Everybody && queries >= self.most => OnMiss::Refuse,
            _ if seen.asked < self.again => or(self.old[0], OnMiss::Wait),
            _ if self.limit == Counts::WhoHasACopy && !seen.has_copy => OnMiss::Fetch,
            queries if queries < self.most => OnMiss::Fetch,
            _ => or(self.old[1], OnMiss::Refuse),
        }
    }

    fn on_error(&mut self, _: &Seen) -> OnError {
        self.after
    }
}

fn drawn() -> Drawn {
    // Half of them are good, the first of each list, but for one thing; the others are anything. In the claim's test all are good.
    let mut of = crate::picks(if crate::is_claimed() { 1.0 } else { 0.5 }, 7);
    Drawn {
        again: [secs(1), Time::ZERO, ms(200), secs(3), secs(10), secs(86_400)][of(6)],
        most: [50, 0, 3, 20, 200, 1_000, u32::MAX][of(7)],
        old: [[true, false][of(2)], [true, false][of(2)]],
        content: [false, false, true][of(3)],
        after: [OnError::Old, OnError::GiveUp, OnError::FetchAgain, OnError::Delete][of(4)],
        limit: [Counts::WhoWouldAsk, Counts::WhoWouldAsk, Counts::WhoHasACopy, Counts::Everybody][of(4)],
    }
}

pub fn answer() -> Answer {
    Box::new(drawn())
}

pub fn claim() -> Claim {
    let mut luck = crate::luck();
    // Numbers beside those that draw the policy. Most expectations hold for a good one, so that what stands behind them is judged too.
    let mut of = |n: u64| luck.below(1, n) as usize;
    let queries = [22.0, 22.0, 22.0, 22.0, 10.0, 60.0][of(6)];
    let second = match of(4) {
        0 => Expect::UsersP99(ms(60), ms(110)),
        1 => Expect::UsersP99(ms(5), ms(10)),
        _ => Expect::ServedFromNothing(percent(70), percent(80)),
    };
    let quantity = [Quantity::EmptiedNodes, Quantity::DatabaseSlots][of(2)];
    let value = match quantity {
        Quantity::EmptiedNodes => [3.5, 3.5, 1.0, 15.0][of(4)],
        Quantity::DatabaseSlots => [11.5, 11.5, 4.0, 40.0][of(4)],
    };
    Claim {
        binding: [
            Limit::Slots,
            Limit::Slots,
            Limit::Slots,
            Limit::Lifetime,
            Limit::Patience,
            Limit::Network,
        ][of(6)],
        expects: [Expect::Queries(queries, 1.8 * queries), second],
        reverses_when: (quantity, value),
    }
}

/// The situations anew, by the tests that judge them.
fn system(test: &str) -> System {
    let to = |end| System { judged: (secs(10), secs(end)), end: secs(end), ..System::default() };
    match test {
        "serves_an_ordinary_day" => to(40),
        "asks_once_for_what_many_want" => System { changes: 2.0, ..to(40) },
        "fills_empty_nodes" => System { emptied: 4, ..to(60) },
        "does_without_the_database" => System { away: secs(20), ..to(60) },
        other => panic!("no situation for {other}"),
    }
}

fn run(system: &System, policy: &dyn Fn() -> Answer, seed: u64) -> Totals {
    SystemRun::new(system, Box::new(policy()), seed).finish().totals()
}

fn reasons(v: &Verdict) -> Vec<String> {
    let claim = claim();
    let (day, nothing) = (
        system("serves_an_ordinary_day"),
        System { emptied: 20, ..system("fills_empty_nodes") },
    );
    let share = |system: &System, pool: u64| 100.0 * run(system, &answer, 91_000 + pool).served(secs(10), system.end);
    let value = |expect, pool: u64| match expect {
        Expect::Queries(..) => run(&day, &answer, 91_000 + pool).span(secs(10), day.end).queries as f64 / 30.0,
        Expect::UsersP99(..) => run(&day, &answer, 91_000 + pool).users.quantile(0.99).as_ms(),
        Expect::ServedFromNothing(..) => share(&nothing, pool),
    };
    let of = |expect| match expect {
        Expect::Queries(low, high) => ("queries a second on an ordinary day", (low, high)),
        Expect::UsersP99(low, high) => ("users' p99 on an ordinary day", (low.as_ms(), high.as_ms())),
        Expect::ServedFromNothing(low, high) => ("users served after all nodes were emptied", (low.0, high.0)),
    };
    let relief = |pool| {
        let failing = |system: System| 100.0 - share(&system, pool);
        let before = failing(nothing.clone());
        let gain = |system| {
            if before > 0.0 {
                1.0 - failing(system) / before
            } else {
                0.0
            }
        };
        vec![
            ("Slots".into(), gain(System { slots: 11, ..nothing.clone() })),
            (
                "Lifetime".into(),
                gain(System { lifetime: secs(660), ..nothing.clone() }),
            ),
            (
                "Patience".into(),
                gain(System { patience: ms(1_100), ..nothing.clone() }),
            ),
            (
                "Network".into(),
                gain(System { network: nothing.network * 9 / 10, ..nothing.clone() }),
            ),
        ]
    };
    let reverses = |pool: u64, times: f64| {
        let (quantity, value): (_, f64) = (claim.reverses_when.0, claim.reverses_when.1 * times);
        let mut system = system("fills_empty_nodes");
        match quantity {
            Quantity::EmptiedNodes => system.emptied = value.clamp(0.0, 20.0).round() as u32,
            Quantity::DatabaseSlots => system.slots = value.clamp(1.0, 1_000.0).round() as usize,
        }
        let later = |policy: &dyn Fn() -> Answer| run(&system, policy, 92_000 + pool).served(secs(30), secs(60));
        later(&answer) - later(&|| Box::new(OneForAll::LEASE)) >= 0.02
    };
    crate::claimed(
        v,
        &crate::Reasons {
            about: format!("{:?}", drawn()),
            expects: claim.expects.map(of),
            value: &|which, pool| value(claim.expects[which], pool),
            binding: (format!("{:?}", claim.binding), &relief),
            first: "your policy",
            reverses: (format!("{:?}", claim.reverses_when), &reverses),
        },
    )
}

/// What a test sees of the answer.
pub fn judged(test: &str) -> String {
    crate::seen(test, (drawn(), claim()), drawn)
}

pub fn untrue(v: &Verdict) -> Vec<String> {
    if v.test == "the_claim_holds" {
        return reasons(v);
    }
    let system = system(&v.test);
    let (from, to) = system.judged;
    let runs: Vec<Totals> = crate::seeds(4).map(|seed| run(&system, &answer, seed)).collect();
    let mut found = crate::unlike(v, 3, &runs, |objective, runs| {
        let mut all = Totals::default();
        runs.iter().for_each(|run| all.merge(run));
        let c = all.span(from, to);
        match objective {
            "behaviour under failure (users served)" => 100.0 * c.served as f64 / c.requests as f64,
            "behaviour under failure (time until users are well again)" => {
                all.well_after(from, to).map_or(f64::NAN, Time::as_secs)
            }
            "performance (answers more than 10 s out of date)" => 100.0 * c.old as f64 / c.requests as f64,
            "cost (queries for 100 requests)" => 100.0 * c.queries as f64 / c.requests as f64,
            other => panic!("no such objective: {other}"),
        }
    });
    let mut check = |what: &str, so: bool| {
        if !so {
            found.push(format!("{what}; told {:?}, {:?}, {:?}", v.observed, v.assumes, v.instead));
        }
    };
    let on_miss = |queries, asked, has_copy| answer().on_miss(&Seen { queries, asked, has_copy });
    let after = answer().on_error(&Seen { queries: 9, asked: Time::MAX, has_copy: true });
    let queries: u64 = runs.iter().map(|run| run.span(from, to).queries).sum();
    let has_a_limit_for_some = drawn().limit == Counts::WhoHasACopy && drawn().most <= 1_000 && !drawn().content && drawn().most > 0;
    match v.belief.as_deref() {
        None => check(
            "it spares them",
            !v.instead.contains("also refuses") || on_miss(drawn().most, ms(1), true) == OnMiss::Refuse,
        ),
        Some("who_has_nothing_may_ask") => check("its limit is for all, or for none", has_a_limit_for_some),
        Some("misses_come_one_by_one") => {
            check(
                "it asks once",
                on_miss(1, ms(1), false) == OnMiss::Fetch && runs.iter().any(|t| t.most_alike > 3),
            );
        }
        Some("merging_saves_a_cold_cache") => {
            check("it has a limit", on_miss(900, Time::MAX, false) == OnMiss::Fetch && !has_a_limit_for_some);
            check(
                "the database had room",
                queries > 100 * runs.len() as u64 * (to - from).as_secs() as u64,
            );
        }
        Some("somebody_is_at_it") => check("it asks again", on_miss(0, secs(6), false) == OnMiss::Wait),
        Some("old_is_good_enough") => check("it asks for a new one", on_miss(0, Time::MAX, true) == OnMiss::Old),
        Some("what_fails_is_gone") => check("it keeps the copy", after == OnError::Delete),
        Some("errors_pass_at_once") => check("it does not ask again", after == OnError::FetchAgain),
        Some("an_error_is_honest") => check("it has an answer", after == OnError::GiveUp),
        Some("a_miss_is_an_error") => check("it asked", queries == 0),
        Some(other) => check(&format!("no check for {other}"), false),
    }
    found.extend(crate::misprinted(v, 12, &runs, |runs| {
        let t: Totals = crate::merged(runs.iter().copied());
        let (c, each) = (t.span(from, to), |count: u64| count as f64 / runs.len() as f64);
        let share = |part: u64| 100.0 * part as f64 / c.requests as f64;
        vec![
            ("{} of the users were served", share(c.served)),
            ("; {} were served", share(c.served)),
            ("of {} requests that", each(c.missed)),
            ("{} became queries", each(c.queries)),
            ("; {} of the answers had", share(c.old)),
            ("lets {} queries", drawn().most.into()),
            ("up to {} queries for one", t.most_alike.into()),
            ("still got {} times", each(c.queries) / (to - from).as_secs() / 100.0),
            ("{} queries left for every", share(c.queries)),
        ]
    }));
    found
}
