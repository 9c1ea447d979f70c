//! Keys and alarms at random, half of them good but for one field.
//!
//! What they are told is held against runs of their own, and against days that are worked out from growth alone.

use designs::sharded_check_ins::growth::Service;
use designs::sharded_check_ins::system::{Site, SiteRun, Totals};
use designs::sharded_check_ins::{Choice, Claim, Expect, Key, Limit, Plan, Quantity, Watch, percent};
use judge::Verdict;

pub fn answer() -> Plan {
    let mut of = crate::picks(if crate::is_claimed() { 1.0 } else { 0.5 }, 9);
    let mut choice = |keys: [Key; 2], at: [u32; 12]| Choice {
        key: keys[of(2)],
        watch: [Watch::Fullest, Watch::Mean][of(2)],
        at: percent(at[of(12)]),
    };
    let usual = [92, 90, 95, 0, 50, 70, 80, 85, 100, 104, 110, 300];
    Plan {
        check_ins: choice([Key::Hash, Key::Range], usual),
        orders: choice([Key::Hash, Key::Range], usual),
        meters: choice(
            [Key::Range, Key::Hash],
            [75, 72, 78, 0, 50, 60, 88, 90, 95, 100, 110, 300],
        ),
    }
}

pub fn claim() -> Claim {
    let mut luck = crate::luck();
    // Numbers beside those that draw the plan. Most expectations hold, so that what stands behind them is judged too.
    let mut of = |n: u64| luck.below(1, n) as usize;
    let full = [40.0, 40.0, 40.0, 40.0, 20.0, 70.0][of(6)];
    let second = match of(4) {
        0 => Expect::MoveTakes(2.0, 4.0),
        1 => Expect::AnsweredAlone(percent(60), percent(70)),
        _ => Expect::AnsweredAlone(percent(80), percent(90)),
    };
    Claim {
        binding: [Limit::Memory, Limit::Memory, Limit::Memory, Limit::Disk, Limit::Pages][of(5)],
        expects: [Expect::FullOn(full, 1.7 * full), second],
        reverses_when: [
            (Quantity::LargestShop, 21.0),
            (Quantity::LargestShop, 21.0),
            (Quantity::LargestShop, 8.0),
            (Quantity::Requests, 73.0),
            (Quantity::Requests, 20.0),
        ][of(5)],
    }
}

fn large_shop() -> Service {
    Service { first_half: percent(50), largest: percent(40), ..Service::default() }
}

/// The services anew, by the tests that judge them.
fn site(test: &str) -> Site {
    let (plan, all) = (answer(), Service::default());
    let (service, choice) = match test {
        "the_check_ins_go_on" => (Service { days: 85.0, ..all }, plan.check_ins),
        "the_orders_go_on_with_a_large_shop" => (large_shop(), plan.orders),
        "the_orders_go_on_with_small_shops" => (Service { first_half: percent(50), ..all }, plan.orders),
        "the_meters_go_on" => {
            let meters = Service { first_half: percent(50), requests: 800.0, neighbours: true, days: 15.0, ..all };
            (meters, plan.meters)
        }
        other => panic!("no service for {other}"),
    };
    Site { service, choice }
}

/// The days on which the alarm rings and on which a shard is full, if nothing moves: both old shards begin with 33 GB.
pub fn days(Site { service: s, choice: c }: &Site) -> [f64; 2] {
    let a_day = s.requests * 28_800.0 * 300.0 / 1e9;
    let one = s.largest.0 / 100.0;
    let half = if c.key == Key::Range {
        s.first_half.0 / 100.0
    } else {
        0.5
    };
    let fullest = a_day * (one + (1.0 - one) * half);
    let watched = if c.watch == Watch::Mean { a_day / 2.0 } else { fullest };
    [
        (c.at.0 / 100.0 * s.memory - 33.0).max(0.0) / watched,
        (s.memory - 33.0) / fullest,
    ]
}

fn run(site: &Site, seed: u64) -> Totals {
    SiteRun::new(site, seed).finish().totals().clone()
}

/// Share of the requests that are answered, in percent.
fn answered(service: Service, choice: Choice, seed: u64) -> f64 {
    let days = run(&Site { service, choice }, seed).days;
    let [all, well] = [0, 1].map(|i| days.iter().map(|day| day[i]).sum::<u64>() as f64);
    100.0 * well / all
}

fn reasons(v: &Verdict) -> Vec<String> {
    let (claim, choice, orders) = (claim(), answer().orders, large_shop());
    let never = Choice { at: percent(900), ..choice };
    let value = |expect, pool: u64| match expect {
        Expect::FullOn(..) => days(&Site { service: orders, choice })[1],
        // A third of what the many have on the fuller shard, at 6 GB a day.
        Expect::MoveTakes(..) => 0.33 * (33.0 + 0.3 * 0.864 * days(&Site { service: orders, choice })[0]) / 6.0,
        Expect::AnsweredAlone(..) => answered(orders, never, 81_000 + pool),
    };
    let of = |expect| match expect {
        Expect::FullOn(low, high) => ("the day on which a shard is full", (low, high)),
        Expect::MoveTakes(low, high) => ("days of the move", (low, high)),
        Expect::AnsweredAlone(low, high) => ("requests answered if nobody adds a shard", (low.0, high.0)),
    };
    let relief = |pool: u64| {
        let failing = |service| 100.0 - answered(service, never, 82_000 + pool);
        let before = failing(orders);
        let relieved = [
            ("Memory", Service { memory: 1.1 * orders.memory, ..orders }),
            ("Disk", Service { disk: 1.1 * orders.disk, ..orders }),
            ("Pages", Service { pages: 0.9 * orders.pages, ..orders }),
        ];
        relieved
            .map(|(limit, service)| (limit.into(), 1.0 - failing(service) / before))
            .into()
    };
    let reverses = |pool: u64, times: f64| {
        let (quantity, value) = claim.reverses_when;
        let service = match quantity {
            Quantity::LargestShop => Service { largest: percent(times * value), ..orders },
            Quantity::Requests => Service { requests: times * value, ..orders },
        };
        let with = |watch| answered(service, Choice { watch, ..choice }, 83_000 + pool);
        with(Watch::Fullest) - with(Watch::Mean) >= 0.5
    };
    crate::claimed(
        v,
        &crate::Reasons {
            about: format!("{:?}", choice),
            expects: claim.expects.map(of),
            value: &|which, pool| value(claim.expects[which], pool),
            binding: (format!("{:?}", claim.binding), &relief),
            first: "the alarm on the fullest shard",
            reverses: (format!("{:?}", claim.reverses_when), &reverses),
        },
    )
}

/// What a test sees of the answer.
pub fn judged(test: &str) -> String {
    crate::seen(test, (answer().orders, claim()), || site(test).choice)
}

pub fn untrue(v: &Verdict) -> Vec<String> {
    if v.test == "the_claim_about_the_orders_holds" {
        return reasons(v);
    }
    let site = site(&v.test);
    let Site { service, choice } = site;
    let [rings, full] = days(&site);
    let runs: Vec<Totals> = crate::seeds(4).map(|seed| run(&site, seed)).collect();
    let mut found = crate::unlike(v, 3, &runs, |objective, runs| {
        let mut all = Totals::default();
        runs.iter().for_each(|run| all.merge(run));
        match objective {
            "behaviour under failure (requests answered)" => {
                100.0 * all.all().served as f64 / all.all().requests as f64
            }
            "cost (days of a third shard)" => (service.days - rings).max(0.0),
            "performance (shards asked for a request)" => all.all().asked as f64 / all.all().requests as f64,
            other => panic!("no such objective: {other}"),
        }
    });
    let so = match v.belief.as_deref() {
        None => true,
        Some("the_mean_speaks_for_all") => choice.key == Key::Range && choice.watch == Watch::Mean && full < rings,
        Some("a_hash_makes_all_alike") => {
            choice.key == Key::Hash && choice.watch == Watch::Mean && service.largest.0 > 0.0 && full < rings
        }
        Some("a_new_shard_helps_at_once") => full <= rings + 0.2 && rings < service.days,
        Some("a_move_takes_no_time") => rings < full && full < rings + 4.0,
        Some("sooner_is_safer") => choice.at.0 < 75.0,
        Some("a_full_shard_is_a_full_site") => {
            choice.key == Key::Range && choice.watch == Watch::Fullest && service.first_half.0 > 50.0
        }
        Some("a_hash_is_always_better") => choice.key == Key::Hash && service.neighbours,
        Some(other) => panic!("no check for {other}"),
    };
    if !so {
        found.push(format!("{}: {choice:?}: told {:?}, {:?}", v.test, v.assumes, v.instead));
    }
    // What both shards hold when the alarm rings, the fuller first. A third of what the many have there moves, at 6 GB a day.
    let grown = service.requests * 28_800.0 * 300.0 / 1e9 * rings;
    let fuller = 33.0 + (service.memory - 33.0) * rings / full;
    let (other, one) = (66.0 + grown - fuller, service.largest.0 / 100.0 * grown);
    let lasts = 0.33 * (fuller - one).max(other) / 6.0;
    found.extend(crate::misprinted(v, 3, &runs, |runs| {
        let all = crate::merged(runs.iter().copied()).all();
        vec![
            ("began on day {}", rings),
            ("your limit on day {}", rings),
            ("full on day {}", if full < rings + lasts { full } else { f64::NAN }),
            ("took {} days", lasts),
            ("for {} days", lasts),
            ("{} of the requests were answered", 100.0 * all.served as f64 / all.requests as f64),
            ("{} of the requests were for one", service.largest.0),
            ("that shard had {} GB", fuller),
            ("the other {} GB", other),
            ("fullest of the two had {} GB", service.memory - fuller),
            ("one of the two had {} GB", service.memory - other),
            ("had to ask {} of them", all.asked as f64 / all.requests as f64),
        ]
    }));
    found
}
