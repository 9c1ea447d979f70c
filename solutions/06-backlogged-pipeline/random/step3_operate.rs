//! Policies at random: from which end, how much time must be left, and what is thrown away for its age or for the queue's length.
//!
//! What they are told is held against runs of their own.

use designs::backlogged_pipeline::rules::InOrder;
use designs::backlogged_pipeline::system::{System, SystemRun, Totals};
use designs::backlogged_pipeline::{
    Answer, Claim, Expect, Limit, Next, Policy, Quantity, Seen, Time, Waiting, mins, percent, secs,
};
use judge::Verdict;

/// A policy as it was drawn.
#[derive(Debug)]
struct Drawn {
    newest: bool,
    /// What has less than this left is thrown away.
    spare: Option<Time>,
    /// What is older than this is thrown away.
    oldest: Time,
    /// While more wait than this, messages are thrown away.
    most: u32,
}

impl Policy for Drawn {
    fn next(&mut self, seen: &Seen) -> Next {
        let (message, take, discard) = match self.newest {
            true => (seen.newest, Next::Newest, Next::DiscardNewest),
            false => (seen.oldest, Next::Oldest, Next::DiscardOldest),
        };
        let expires = self
            .spare
            .is_some_and(|spare| message.age + spare >= message.useful_until);
        if seen.waiting > self.most || expires || message.age > self.oldest {
            discard
        } else {
            take
        }
    }
}

fn drawn() -> Drawn {
    // Half of them are good, the first of each list, but for one thing; the others are anything. In the claim's test all are good.
    let mut of = crate::picks(if crate::is_claimed() { 1.0 } else { 0.5 }, 4);
    Drawn {
        newest: [true, false][of(2)],
        spare: [
            Some(secs(5)),
            None,
            Some(Time::ZERO),
            Some(secs(2)),
            Some(secs(60)),
            Some(secs(400)),
        ][of(6)],
        oldest: [mins(1_000), mins(5), mins(10), mins(30), mins(60), mins(120)][of(6)],
        most: [u32::MAX, 0, 50, 500, 3_000][of(5)],
    }
}

pub fn answer() -> Answer {
    Box::new(drawn())
}

pub fn claim() -> Claim {
    let mut luck = crate::luck();
    // Numbers beside those that draw the policy. Most expectations hold for a good one, so that what stands behind them is judged too.
    let mut of = |n: u64| luck.below(1, n) as usize;
    let share = [63, 63, 63, 63, 40, 85][of(6)];
    let second = match of(4) {
        0 => Expect::NoticesP99(secs(4), secs(8)),
        1 => Expect::NoticesP99(secs(20), secs(40)),
        _ => Expect::LongestInvoice(mins(50), mins(90)),
    };
    let quantity = [Quantity::OutageMinutes, Quantity::UsefulMinutes][of(2)];
    let value = match quantity {
        Quantity::OutageMinutes => [12.0, 12.0, 3.0, 45.0][of(4)],
        Quantity::UsefulMinutes => [25.0, 25.0, 5.0, 90.0][of(4)],
    };
    let limits = [
        Limit::Work,
        Limit::Work,
        Limit::Work,
        Limit::Useful,
        Limit::Invoices,
        Limit::Network,
    ];
    Claim {
        binding: limits[of(6)],
        expects: [Expect::InTime(percent(share), percent(share + 10)), second],
        reverses_when: (quantity, value),
    }
}

/// The situations anew, by the tests that judge them.
fn system(test: &str) -> System {
    let long = System { judged: (mins(10), mins(100)), end: mins(220), ..System::default() };
    match test {
        "serves_an_ordinary_day" => System { judged: (mins(10), mins(26)), end: mins(60), ..long },
        "catches_up_after_half_an_hour" => System { outage: mins(30), ..long },
        "bears_a_rush" => System { rush: 1.5, ..long },
        "does_not_choke_on_those_who_ask_again" => System { outage: mins(15), again: true, ..long },
        other => panic!("no situation for {other}"),
    }
}

fn run(system: &System, policy: &dyn Fn() -> Answer, seed: u64) -> Totals {
    SystemRun::new(system, Box::new(policy()), seed).finish().totals()
}

fn in_time(totals: &Totals, system: &System) -> f64 {
    let judged = totals.span(system.judged.0, system.judged.1);
    100.0 * judged.in_time as f64 / judged.notices as f64
}

fn reasons(v: &Verdict) -> Vec<String> {
    let claim = claim();
    let (day, outage) = (
        system("serves_an_ordinary_day"),
        system("catches_up_after_half_an_hour"),
    );
    let of_pool = |system: &System, pool: u64| run(system, &answer, 91_000 + pool);
    let value = |expect, pool: u64| match expect {
        Expect::NoticesP99(..) => of_pool(&day, pool).waited(0.99).as_secs(),
        Expect::InTime(..) => in_time(&of_pool(&outage, pool), &outage),
        Expect::LongestInvoice(..) => of_pool(&outage, pool).longest.as_secs(),
    };
    let of = |expect| match expect {
        Expect::NoticesP99(low, high) => ("notices' p99 on an ordinary day", (low.as_secs(), high.as_secs())),
        Expect::InTime(low, high) => ("notices in time after the half hour", (low.0, high.0)),
        Expect::LongestInvoice(low, high) => ("the longest wait of an invoice", (low.as_secs(), high.as_secs())),
    };
    let relief = |pool| {
        let gone = |system: System| {
            let drained = of_pool(&system, pool).drained(mins(40), mins(220));
            drained.unwrap_or(mins(180)).as_secs()
        };
        let before = gone(outage.clone());
        let gain = |system| if before > 0.0 { 1.0 - gone(system) / before } else { 0.0 };
        vec![
            (
                "Work".into(),
                gain(System { work: outage.work * 9 / 10, ..outage.clone() }),
            ),
            ("Useful".into(), gain(System { useful: mins(11), ..outage.clone() })),
            ("Invoices".into(), gain(System { invoices: 0.18, ..outage.clone() })),
            (
                "Network".into(),
                gain(System { network: outage.network * 9 / 10, ..outage.clone() }),
            ),
        ]
    };
    let reverses = |pool: u64, times: f64| {
        let (quantity, value): (_, f64) = (claim.reverses_when.0, claim.reverses_when.1 * times);
        let mut system = outage.clone();
        match quantity {
            Quantity::OutageMinutes => system.outage = mins(value.clamp(0.0, 60.0).round() as u64),
            Quantity::UsefulMinutes => system.useful = mins(value.clamp(1.0, 120.0).round() as u64),
        }
        let share = |policy: &dyn Fn() -> Answer| in_time(&run(&system, policy, 92_000 + pool), &system);
        share(&answer) - share(&|| Box::new(InOrder::PLAIN)) >= 2.0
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
    let vain = |all: &Totals| {
        let done = all.span(from, system.end);
        100.0 * done.vain as f64 / done.worked.max(1) as f64
    };
    let mut found = crate::unlike(v, 3, &runs, |objective, runs| {
        let mut all = Totals::default();
        runs.iter().for_each(|run| all.merge(run));
        let judged = all.span(from, to);
        match objective {
            "behaviour under failure (notices in time)" => 100.0 * judged.in_time as f64 / judged.notices as f64,
            "performance (invoices within two hours)" => 100.0 * judged.soon as f64 / judged.invoices as f64,
            "behaviour under failure (notices thrown away in their time)" => 100.0 * judged.thrown as f64 / judged.notices as f64,
            "cost (work for nothing)" => vain(&all),
            other => panic!("no such objective: {other}"),
        }
    });
    let mut check = |what: &str, so: bool| {
        if !so {
            found.push(format!("{what}; told {:?}, {:?}, {:?}", v.observed, v.assumes, v.instead));
        }
    };
    let message = |age, useful_until| Waiting { age, useful_until };
    let next = |oldest, newest, waiting| answer().next(&Seen { oldest, newest, waiting });
    let goes = |next| matches!(next, Next::DiscardOldest | Next::DiscardNewest);
    let (old, new) = (message(mins(21), mins(10)), message(secs(1), mins(10)));
    let wasted = runs.iter().any(|run| vain(run) > 2.0);
    match v.belief.as_deref() {
        None => {}
        Some("a_queue_is_fair") => check(
            "it looks, or takes new ones",
            wasted && next(old, new, 5_000) == Next::Oldest,
        ),
        Some("the_old_ones_do_no_harm") => {
            check("it throws old ones away", wasted && next(old, old, 700) == Next::Newest);
        }
        Some("one_look_is_enough") => {
            let invoice = message(mins(21), mins(1_440));
            check("it looks at the new end too", wasted && !goes(next(invoice, old, 700)));
        }
        Some("old_is_worthless") => {
            let invoice = message(mins(100), mins(1_440));
            check("it sends old invoices", goes(next(invoice, invoice, 1)));
        }
        Some("short_queues_are_healthy") => {
            let waits = message(mins(4), mins(10));
            check("it keeps what is of use", goes(next(waits, new, 5_000)));
        }
        Some("begun_in_time_is_in_time") => {
            let late = message(mins(10) - secs(1) / 2, mins(10));
            check("it leaves time to finish", wasted && !goes(next(late, late, 50)));
        }
        Some(other) => check(&format!("no check for {other}"), false),
    }
    found.extend(crate::misprinted(v, 2, &runs, |runs| {
        let t: Totals = crate::merged(runs.iter().copied());
        let c = t.span(from, to);
        let soon = 100.0 * c.soon as f64 / c.invoices as f64;
        vec![
            ("{} of the notices came", 100.0 * c.in_time as f64 / c.notices as f64),
            (", {} of the invoices", soon),
            ("{} were sent within", soon),
            ("{} of the work w", vain(&t)),
            ("threw away {} of the notices", 100.0 * c.thrown as f64 / c.notices as f64),
        ]
    }));
    found
}
