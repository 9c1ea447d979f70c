//! Policies at random: after a delay, within a limit over the last second or over all time, for any leaf or for the last ones only.
//!
//! What they are told is held against runs of their own, in which the policy itself counts.

use designs::fan_out_search::system::{Cell, CellRun, Storm, Totals};
use designs::fan_out_search::{Action, Answer, Claim, Expect, Limit, Policy, Quantity, Seen, Time, ms, percent, secs};
use judge::Verdict;
use std::cell::RefCell;
use std::rc::Rc;

/// A policy as it was drawn.
#[derive(Debug)]
struct Hedger {
    after: Time,
    /// Second requests for a hundred first ones, in the last second; above 100 there is no limit.
    limit: u32,
    /// The same over all time.
    budget: f64,
    /// Only when so many of a hundred leaves, or fewer, are still out.
    last: u32,
    /// Asked again after so long, or never, when it may not send.
    again: Option<Time>,
    first: f64,
    second: f64,
}

impl Policy for Hedger {
    fn decide(&mut self, seen: &Seen) -> Action {
        if seen.waited == ms(0) {
            self.first += 1.0;
        }
        if seen.waited < self.after {
            return Action::AskAgain(self.after - seen.waited);
        }
        let allowed = self.limit > 100 || seen.hedges_last_second * 100 < seen.requests_last_second * self.limit;
        let saved = self.second < self.budget * self.first;
        if allowed && saved && seen.still_waiting * 100 <= self.last * seen.leaves {
            self.second += 1.0;
            return Action::Hedge;
        }
        self.again.map_or(Action::Wait, Action::AskAgain)
    }
}

fn drawn() -> Hedger {
    // Half of them are good, the first of each list, but for one thing; the others are anything.
    let mut of = crate::picks(if crate::is_claimed() { 0.9 } else { 0.5 }, 8);
    Hedger {
        after: ms([20, 0, 3, 8, 12, 15, 18, 22, 30, 60, 150, 400, 2_000][of(13)]),
        limit: [5, 0, 2, 4, 6, 8, 12, 30, 101, 101][of(10)],
        budget: [9.0, 9.0, 9.0, 0.05, 0.1][of(5)],
        last: [100, 100, 100, 2, 10, 50][of(6)],
        again: [Some(20), Some(20), None, Some(5), Some(100)][of(5)].map(ms),
        first: 0.0,
        second: 0.0,
    }
}

pub fn answer() -> Answer {
    Box::new(drawn())
}

pub fn claim() -> Claim {
    let mut luck = crate::luck();
    // Numbers beside those that draw the policy. Most expectations hold for a good one, so that what stands behind them is judged too.
    let mut of = |n: u64| luck.below(1, n) as usize;
    let low = [45, 45, 45, 45, 45, 45, 25, 100, 300][of(9)];
    let share = [3.0, 3.0, 3.0, 3.0, 3.0, 0.5, 8.0, 30.0][of(8)];
    let median = [150, 150, 200, 200, 80, 400][of(6)];
    let storm = Expect::StormMedian(ms(median), ms(2 * median));
    let extra = Expect::ExtraRequests(percent(share), percent(2.0 * share));
    let quantity = [Quantity::StormFactor, Quantity::StormFactor, Quantity::Leaves, Quantity::QueriesPerSecond, Quantity::SharedCause];
    let quantity = quantity[of(5)];
    let value = match quantity {
        Quantity::StormFactor => [3.2, 1.5, 2.5, 4.0, 8.0][of(5)],
        Quantity::Leaves => [5.0, 50.0, 150.0][of(3)],
        Quantity::QueriesPerSecond => [40.0, 120.0, 300.0][of(3)],
        Quantity::SharedCause => [10.0, 50.0, 80.0][of(3)],
    };
    Claim {
        binding: [Limit::Slots, Limit::Slots, Limit::LeafTail, Limit::Network, Limit::Deadline][of(5)],
        expects: [Expect::UsersP99(ms(low), ms(2 * low - 5)), if of(3) == 0 { storm } else { extra }],
        reverses_when: (quantity, value),
    }
}

/// What a policy did, as it saw it: how long the request had waited, and which share of its query was still out.
type Sent = Rc<RefCell<Vec<(Time, f64)>>>;

struct Watched(Answer, Sent);

impl Policy for Watched {
    fn decide(&mut self, seen: &Seen) -> Action {
        let action = self.0.decide(seen);
        if action == Action::Hedge {
            let out = f64::from(seen.still_waiting) / f64::from(seen.leaves);
            self.1.borrow_mut().push((seen.waited, out));
        }
        action
    }
}

/// The situations anew, by the tests that judge them, and the phase that counts.
fn cell(test: &str) -> (Cell, usize) {
    let storm = |factor, from| Some(Storm { factor, share: 1.0, from, lasting: secs(3) });
    let phases = |ends: &[u64]| ends.iter().copied().map(ms).collect();
    match test {
        "cuts_the_tail_of_an_ordinary_day" => (Cell::default(), 1),
        "works_around_one_slow_machine" => (Cell { slow_machine: Some(10.0), ..Cell::default() }, 1),
        "keeps_extra_work_within_the_limit_in_a_storm" => {
            (Cell { storm: storm(5.0, ms(4_500)), phases: phases(&[500, 4_500, 7_500]), ..Cell::default() }, 2)
        }
        "keeps_the_limit_when_every_leaf_is_a_little_slower" => {
            let phases = phases(&[500, 1_000, 4_000]);
            (Cell { rate: 100.0, storm: storm(1.5, ms(1_000)), phases, ..Cell::default() }, 2)
        }
        "is_back_to_normal_after_the_storm" => {
            let phases = phases(&[500, 2_000, 5_000, 6_500, 9_500]);
            (Cell { storm: storm(5.0, ms(2_000)), phases, ..Cell::default() }, 4)
        }
        other => panic!("no situation for {other}"),
    }
}

/// The reasons for a policy, each looked at in a cell of its own.
fn reasons(v: &Verdict) -> Vec<String> {
    let claim = claim();
    let day = Cell { phases: vec![ms(500), ms(7_500)], ..Cell::default() };
    let storm = Storm { factor: 5.0, share: 1.0, from: ms(800), lasting: secs(3) };
    let stormy = Cell { storm: Some(storm), phases: vec![ms(800), ms(3_800)], ..Cell::default() };
    let run = |cell: &Cell, policy: Answer, seed| CellRun::new(cell, policy, seed).finish().totals().remove(1);
    let median = |cell: &Cell, seed| run(cell, answer(), seed).users.quantile(0.5).as_ms();
    let value = |expect, pool: u64| match expect {
        Expect::UsersP99(..) => run(&day, answer(), 91_000 + pool).users.quantile(0.99).as_ms(),
        Expect::ExtraRequests(..) => 100.0 * run(&day, answer(), 91_000 + pool).extra(),
        Expect::StormMedian(..) => median(&stormy, 92_000 + pool),
    };
    let of = |expect| match expect {
        Expect::UsersP99(low, high) => ("users' p99", (low.as_ms(), high.as_ms())),
        Expect::ExtraRequests(low, high) => ("extra requests", (low.0, high.0)),
        Expect::StormMedian(low, high) => ("users' median in the storm", (low.as_ms(), high.as_ms())),
    };
    let relief = |pool| {
        // A leaf's p95 is 18 ms.
        let shorter = |&(share, t): &(f64, f64)| (share, if t > 18.0 { 18.0 + 0.9 * (t - 18.0) } else { t });
        let relieved = [
            (Limit::LeafTail, Cell { work: stormy.work.iter().map(shorter).collect(), ..stormy.clone() }),
            (Limit::Slots, Cell { slots: 9, ..stormy.clone() }),
            (Limit::Network, Cell { network: stormy.network * 9 / 10, ..stormy.clone() }),
            (Limit::Deadline, Cell { deadline: ms(1_100), ..stormy.clone() }),
        ];
        let before = median(&stormy, 93_000 + pool);
        let gain = |cell: &Cell| 1.0 - median(cell, 93_000 + pool) / before;
        relieved.iter().map(|(limit, cell)| (format!("{limit:?}"), gain(cell))).collect()
    };
    // Is the policy better in the storm than second requests after 20 ms without a limit?
    let reverses = |pool, times: f64| {
        let (quantity, value): (_, f64) = (claim.reverses_when.0, claim.reverses_when.1 * times);
        let cell = match quantity {
            // Leaves are whole, and tried a little farther apart.
            Quantity::Leaves => {
                let leaves = if times < 1.0 { value.floor() } else { value.ceil() };
                Cell { leaves: leaves.clamp(1.0, 400.0) as u32, ..stormy.clone() }
            }
            Quantity::SharedCause => Cell { shared: (value / 100.0).min(1.0), ..stormy.clone() },
            Quantity::QueriesPerSecond => Cell { rate: value, ..stormy.clone() },
            Quantity::StormFactor => {
                Cell { storm: Some(Storm { factor: value.max(1.0), ..storm }), ..stormy.clone() }
            }
        };
        let without_limit = Hedger { after: ms(20), limit: 101, budget: 9.0, last: 100, again: None, first: 0.0, second: 0.0 };
        let [yours, other] = [answer(), Box::new(without_limit)].map(|policy| run(&cell, policy, 94_000 + pool));
        let complete = |t: &Totals| 100.0 * t.complete as f64 / t.queries as f64;
        match complete(&yours) - complete(&other) {
            gain if gain.abs() >= 1.0 => gain > 0.0,
            _ => yours.users.quantile(0.99) < other.users.quantile(0.99),
        }
    };
    crate::claimed(v, &crate::Reasons {
        about: format!("{:?}", drawn()),
        expects: claim.expects.map(of),
        value: &|which, pool| value(claim.expects[which], pool),
        binding: (format!("{:?}", claim.binding), &relief),
        first: "your policy",
        reverses: (format!("{:?}", claim.reverses_when), &reverses),
    })
}

/// The numbers of a verdict's sentences, in this step and in the one before; `limit` is what the answer allows itself.
pub fn numbers(t: &Totals, limit: f64) -> Vec<(&'static str, f64)> {
    let share = |part: u64, whole: u64| 100.0 * part as f64 / whole as f64;
    let (extra, complete) = (share(t.hedges, t.requests), share(t.complete, t.queries));
    let [p50, p99] = [0.5, 0.99].map(|q| t.users.quantile(q).as_secs());
    let waited = t.hedge_waits.quantile(0.5).as_secs();
    vec![
        ("| {} second requests per", extra),
        ("half of them after {}", waited),
        ("users' p50 {}", p50),
        (", p99 {}", p99),
        ("{} of answers complete", complete),
        ("you allow {} second", limit),
        ("your limit of {} second", limit),
        ("half of them left within {}", waited),
        ("median user waited {}", p50),
        ("one in a hundred {}", p99),
        ("{} of the second requests left before", share(t.hedges_at_once, t.hedges)),
        ("second requests left after {}", waited),
        ("{} more in it", extra),
        ("| {} more requests", extra),
        ("{} of them while less", share(t.hedges - t.hedges_in_crowd, t.hedges)),
        ("{} of the second requests left while", share(t.hedges_in_crowd, t.hedges)),
        ("p99 stayed at {}", p99),
        ("{} of the answers left", 100.0 - complete),
        ("{} of the suggestions", complete),
        ("for {} more requests", extra),
    ]
}

/// What a test sees of the answer.
pub fn judged(test: &str) -> String {
    crate::seen(test, (drawn(), claim()), drawn)
}

pub fn untrue(v: &Verdict) -> Vec<String> {
    if v.test == "the_claim_holds" {
        return reasons(v);
    }
    let ((cell, counts), sent) = (cell(&v.test), Sent::default());
    let run = |seed| CellRun::new(&cell, Box::new(Watched(answer(), Rc::clone(&sent))), seed).finish().totals();
    let runs: Vec<Vec<Totals>> = crate::seeds(3).map(run).collect();
    let phase = |i: usize, runs: &[&Vec<Totals>]| {
        let mut all = Totals::default();
        runs.iter().for_each(|phases| all.merge(&phases[i]));
        all
    };
    let all: Vec<_> = runs.iter().collect();
    let (before, t) = (phase(1, &all), phase(counts, &all));
    let share_of = |t: &Totals| 100.0 * t.hedges as f64 / t.requests as f64;
    let extra = share_of(&t);
    // Whatever was measured is what other seeds give, but for their luck.
    let mut found = crate::unlike(v, 5, &runs, |objective, runs| {
        let t = phase(counts, runs);
        match objective {
            "cost (extra requests)" => share_of(&t),
            "performance (users' p99)" => t.users.quantile(0.99).as_ms(),
            "behaviour under failure (complete answers)" => 100.0 * t.complete as f64 / t.queries as f64,
            other => panic!("no such objective: {other}"),
        }
    });
    let mut check = |what: &str, so: bool| {
        if !so {
            found.push(format!("{what}; told {:?}, {:?}, {:?}", v.observed, v.assumes, v.instead));
        }
    };
    let sent = sent.borrow();
    let share = |of: &dyn Fn(&(Time, f64)) -> bool| sent.iter().filter(|s| of(s)).count() as f64 / sent.len().max(1) as f64;
    match v.belief.as_deref() {
        None => check("it asks again", !v.instead.contains("no later chance") || drawn().again.is_none()),
        Some("never_hedge") => check("second requests were sent", sent.is_empty()),
        Some("hedge_at_once") => check("few left before a leaf could answer", share(&|s| s.0 < ms(5)) > 0.4),
        Some("hedge_at_the_median") => {
            check("they left at another time", share(&|s| (ms(8)..=ms(15)).contains(&s.0)) > 0.4);
        }
        Some("only_rare_stalls") => check("most left earlier", share(&|s| s.0 >= ms(90)) > 0.4),
        Some("no_budget") => check("few left in a crowd", share(&|s| s.1 >= 0.45) > 0.3 && extra > 40.0),
        Some("lifetime_budget") => check("there were as many before the storm", extra > 1.3 * share_of(&before)),
        Some("limit_pays_for_haste") => {
            let haste = share(&|s| s.0 < ms(18));
            check("few left early", haste > 0.4 && extra > 0.5);
        }
        Some("one_late_leaf") => check("they left while many were out", share(&|s| s.1 >= 0.05) < 0.1),
        Some("crowd_is_a_limit") => check("they left in a crowd", share(&|s| s.1 < 0.55) > 0.4 && extra > 7.5),
        Some("latched_brake") => check("second requests left after the storm", t.hedges == 0 && before.hedges > 0),
        Some(other) => check(&format!("no check for {other}"), false),
    }
    found.extend(crate::misprinted(v, 5, &runs, |runs| {
        let before = ("{} more before the storm", share_of(&phase(1, runs)));
        [numbers(&phase(counts, runs), drawn().limit.into()), vec![before]].concat()
    }));
    found
}
