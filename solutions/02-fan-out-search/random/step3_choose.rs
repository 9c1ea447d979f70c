//! Settings at random for all three services, from no second request to all of them, with deadlines from none to far too long.
//!
//! What they are told is held against cells of our own, on other seeds.

use crate::merged;
use crate::random__step4_operate::step4_operate::numbers;
use designs::fan_out_search::rules::{HedgeAfter, NeverHedge};
use designs::fan_out_search::system::{Cell, CellRun, Storm, Totals};
use designs::fan_out_search::{Claim, Expect, Hedge, Limit, Plan, Policy, Quantity, Settings, ms, percent, secs};
use judge::Verdict;

pub fn answer() -> Plan {
    let mut luck = crate::luck();
    let mut one_of = |from: &[u64]| from[luck.below(0, from.len() as u64) as usize];
    let mut settings = |deadlines: &[u64]| {
        let hedge = Hedge::After {
            delay: ms(one_of(&[0, 5, 8, 10, 12, 18, 20, 20, 25, 60, 300, 2_000])),
            budget: percent(one_of(&[0, 1, 5, 6, 7, 8, 12, 40, 100, 100, 250]) as u32),
        };
        let hedge = if one_of(&[0, 1, 1, 1]) == 0 { Hedge::Never } else { hedge };
        Settings { hedge, deadline: ms(one_of(deadlines)) }
    };
    let web_search = settings(&[0, 24, 60, 90, 300, 555, 1_000, 1_000, 1_000, 5_000, 20_000]);
    let suggestions = settings(&[5, 15, 20, 26, 26, 26, 1_000]);
    let archive = settings(&[50, 150, 290, 290, 370, 1_000, 5_000]);
    let suggestions = if one_of(&[0, 1, 2, 3]) == 0 { web_search } else { suggestions };
    // One plan in three is about right, and most of those whose claim is judged.
    let right = one_of(&[0, 1, 2]) == 0 || crate::is_claimed() && one_of(&[0, 1, 2]) > 0;
    let near = |delay, budget, deadline| Settings {
        hedge: Hedge::After { delay: ms(delay), budget: percent(budget) },
        deadline: ms(deadline),
    };
    let web_search = if right { near(one_of(&[18, 20, 25]), 6, one_of(&[700, 1_000, 5_000])) } else { web_search };
    let suggestions = if right { near(one_of(&[9, 10, 11]), 100, one_of(&[26, 1_000])) } else { suggestions };
    let archive = if right { Settings { hedge: Hedge::Never, deadline: ms(one_of(&[200, 290, 350])) } } else { archive };
    // Most expectations hold for a plan that is about right, so that what stands behind them is judged too.
    let (low, share) = (one_of(&[20, 45, 45, 45, 45, 45, 45, 100]), one_of(&[1, 3, 3, 3, 3, 3, 3, 8]) as u32);
    let median = one_of(&[80, 150, 150, 200, 200, 400]);
    let extra = Expect::ExtraRequests(percent(share), percent(2 * share));
    let second = if one_of(&[0, 1, 2, 3]) == 0 { Expect::StormMedian(ms(median), ms(2 * median)) } else { extra };
    let binding = [Limit::LeafTail, Limit::LeafTail, Limit::Slots, Limit::Network, Limit::Deadline];
    let quantity = [Quantity::Leaves, Quantity::Leaves, Quantity::SharedCause, Quantity::QueriesPerSecond, Quantity::StormFactor];
    let claim = Claim {
        binding: binding[one_of(&[0, 1, 2, 3, 4]) as usize],
        expects: [Expect::UsersP99(ms(low), ms(2 * low - 5)), second],
        reverses_when: (quantity[one_of(&[0, 1, 2, 3, 4]) as usize], one_of(&[2, 2, 5, 60, 900]) as f64),
    };
    Plan { web_search, suggestions, archive, claim }
}

/// What a test is about: the settings, the cell, and the longest time that somebody listens.
fn tried(test: &str) -> (Settings, Cell, u64) {
    let Plan { web_search, suggestions, archive, .. } = answer();
    let storm = Storm { factor: 5.0, share: 1.0, from: ms(2_500), lasting: secs(3) };
    match test {
        "web_search_keeps_its_promise" => (web_search, Cell::default(), 10_000),
        "web_search_stays_within_its_limit_in_a_storm" => {
            (web_search, Cell { storm: Some(storm), phases: vec![ms(2_500), ms(5_500)], ..Cell::default() }, 10_000)
        }
        "suggestions_come_while_the_user_types" => {
            (suggestions, Cell { leaves: 20, rate: 120.0, phases: vec![ms(500), ms(20_500)], ..Cell::default() }, 26)
        }
        "the_archive_spares_its_disks" => (archive, Cell { shared: 0.9, ..Cell::default() }, 10_000),
        other => panic!("no situation for {other}"),
    }
}

fn one_run(settings: Settings, cell: &Cell, seed: u64) -> Totals {
    let policy: Box<dyn Policy> = match settings.hedge {
        Hedge::Never => Box::new(NeverHedge),
        Hedge::After { delay, budget } => Box::new(HedgeAfter { after: delay, budget }),
    };
    CellRun::new(cell, policy, seed).finish().totals().pop().expect("a phase")
}

fn runs(settings: Settings, cell: &Cell, listens: u64) -> Vec<Totals> {
    let cell = Cell { deadline: settings.deadline.clamp(ms(1), ms(listens)), ..cell.clone() };
    crate::seeds(4).map(|seed| one_run(settings, &cell, seed)).collect()
}

fn run(settings: Settings, cell: &Cell, listens: u64) -> Totals {
    merged(&runs(settings, cell, listens))
}

/// The reasons for web search's settings, each looked at in a cell of its own.
fn reasons(v: &Verdict) -> Vec<String> {
    let Plan { web_search, claim, .. } = answer();
    let usual = Cell { deadline: web_search.deadline, ..Cell::default() };
    let day = |cell: &Cell, settings, pool| {
        let lasts = ms((1_400_000.0 / cell.rate).max(2_000.0) as u64);
        one_run(settings, &Cell { phases: vec![ms(500), ms(500) + lasts], ..cell.clone() }, 91_000 + pool)
    };
    let p99 = |t: &Totals| t.users.quantile(0.99).as_ms();
    let today = |pool| day(&usual, web_search, pool);
    let storm = Storm { factor: 5.0, share: 1.0, from: ms(800), lasting: secs(3) };
    let stormy = Cell { storm: Some(storm), phases: vec![ms(800), ms(3_800)], ..usual.clone() };
    let value = |expect, pool: u64| match expect {
        Expect::UsersP99(..) => p99(&today(pool)),
        Expect::ExtraRequests(..) => 100.0 * today(pool).extra(),
        Expect::StormMedian(..) => one_run(web_search, &stormy, 92_000 + pool).users.quantile(0.5).as_ms(),
    };
    let of = |expect| match expect {
        Expect::UsersP99(low, high) => ("users' p99", (low.as_ms(), high.as_ms())),
        Expect::ExtraRequests(low, high) => ("extra requests", (low.0, high.0)),
        Expect::StormMedian(low, high) => ("users' median in the storm", (low.as_ms(), high.as_ms())),
    };
    let relief = |pool: u64| {
        // A leaf's p95 is 18 ms.
        let shorter = |&(share, t): &(f64, f64)| (share, if t > 18.0 { 18.0 + 0.9 * (t - 18.0) } else { t });
        let relieved = [
            (Limit::LeafTail, Cell { work: usual.work.iter().map(shorter).collect(), ..usual.clone() }),
            (Limit::Slots, Cell { slots: 9, ..usual.clone() }),
            (Limit::Network, Cell { network: usual.network * 9 / 10, ..usual.clone() }),
            (Limit::Deadline, Cell { deadline: usual.deadline * 11 / 10, ..usual.clone() }),
        ];
        let before = p99(&today(pool));
        let gain = |cell: &Cell| 1.0 - p99(&day(cell, web_search, pool)) / before;
        relieved.iter().map(|(limit, cell)| (format!("{limit:?}"), gain(cell))).collect()
    };
    // Are second requests worth their price: do they alone keep the promise of 90 ms?
    let reverses = |pool, times: f64| {
        let (quantity, value): (_, f64) = (claim.reverses_when.0, claim.reverses_when.1 * times);
        let cell = match quantity {
            // Leaves are whole, and tried a little farther apart.
            Quantity::Leaves => {
                let leaves = if times < 1.0 { value.floor() } else { value.ceil() };
                Cell { leaves: leaves.clamp(1.0, 400.0) as u32, ..usual.clone() }
            }
            Quantity::SharedCause => Cell { shared: (value / 100.0).min(1.0), ..usual.clone() },
            Quantity::QueriesPerSecond => Cell { rate: value.min(2_000.0), ..usual.clone() },
            Quantity::StormFactor => usual.clone(),
        };
        let keeps = |hedge| p99(&day(&cell, Settings { hedge, ..web_search }, pool)) <= 90.0;
        keeps(web_search.hedge) && !keeps(Hedge::Never)
    };
    crate::claimed(v, &crate::Reasons {
        about: format!("{:?}", web_search),
        expects: claim.expects.map(of),
        value: &|which, pool| value(claim.expects[which], pool),
        binding: (format!("{:?}", claim.binding), &relief),
        first: "second requests",
        reverses: (format!("{:?}", claim.reverses_when), &reverses),
    })
}

/// What a test sees of the answer.
pub fn judged(test: &str) -> String {
    let plan = answer();
    let copied = test.starts_with("suggestions") && plan.suggestions == plan.web_search;
    crate::seen(test, (plan.web_search, plan.claim), || (tried(test).0, copied))
}

pub fn untrue(v: &Verdict) -> Vec<String> {
    if v.test == "the_claim_about_web_search_holds" {
        return reasons(v);
    }
    let (settings, cell, listens) = tried(&v.test);
    let runs = runs(settings, &cell, listens);
    let t: Totals = merged(&runs);
    let complete = |t: &Totals| 100.0 * t.complete as f64 / t.queries as f64;
    let mut found = crate::unlike(v, 5, &runs, |objective, runs| {
        let t: Totals = merged(runs.iter().copied());
        match objective {
            "cost (extra requests)" => 100.0 * t.hedges as f64 / t.requests as f64,
            "performance (users' p99)" => t.users.quantile(0.99).as_ms(),
            _ => complete(&t),
        }
    });
    let mut check = |what: &str, so: bool| {
        if !so {
            found.push(format!("{what}; {settings:?}; told {:?}, {:?}, {:?}", v.observed, v.assumes, v.instead));
        }
    };
    check("it was asked too often", !v.instead.contains("Wait is final"));
    match v.belief.as_deref() {
        None => {}
        Some("early_is_complete") => {
            let longer = run(Settings { deadline: ms(1_000), ..settings }, &cell, listens);
            check("who waits longer gets no more", complete(&longer) > complete(&t) + 10.0);
            check("most answers were complete", complete(&t) < 87.0);
        }
        Some("late_is_soon_enough") => {
            // Without a limit, which may be too small as well.
            let sooner = Settings { hedge: Hedge::After { delay: ms(8), budget: percent(100) }, ..settings };
            check("a sooner one brings no more", complete(&run(sooner, &cell, listens)) > complete(&t) + 2.0);
        }
        Some("limit_pays_for_haste") => {
            let Hedge::After { budget, .. } = settings.hedge else { panic!("{settings:?}") };
            let later = Settings { hedge: Hedge::After { delay: ms(20), budget }, ..settings };
            let p99 = |t: &Totals| t.users.quantile(0.99);
            check("a later one is no better", p99(&run(later, &cell, listens)) <= p99(&t));
        }
        Some("copies_fail_apart") => check("no second request left, or the disks were apart", t.hedges > 0 && cell.shared > 0.5),
        Some("one_setting_for_all") => {
            let Plan { web_search, suggestions, .. } = answer();
            check("the two services have settings of their own", web_search == suggestions && listens == 26);
        }
        Some(other) => check(&format!("no check for {other}"), false),
    }
    let limit = if let Hedge::After { budget, .. } = settings.hedge { budget.0 } else { 0.0 };
    let deadline = settings.deadline.clamp(ms(1), ms(listens)).as_secs();
    found.extend(crate::misprinted(v, 5, &runs, |runs| {
        let t: Totals = merged(runs.iter().copied());
        let left = deadline - t.hedge_waits.quantile(0.5).as_secs();
        let own = vec![("deadline of {}", deadline), ("{} before the root", left), ("in {} of cases", 100.0 * cell.shared)];
        [numbers(&t, limit), own].concat()
    }));
    found
}
