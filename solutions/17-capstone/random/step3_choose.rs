//! Decisions at random: either proposal for either sentence, from no partition to far too many, in one cache or two.
//!
//! What they are told is held against partitions of our own, on other seeds.

use designs::capstone::sizing::{World, on_the_table};
use designs::capstone::system::{DURING, PartitionRun, Scenario, Totals};
use designs::capstone::{Choice, Claim, Currency, Expect, Fault, Percent, Plan, Proposal, Quantity, dollars};
use judge::Verdict;
use sim::Time;

pub fn answer() -> Plan {
    let mut luck = crate::luck();
    let mut choice = || Choice {
        proposal: Proposal::BOTH[luck.below(0, 2) as usize],
        partitions: [0, 1, 12, 25, 35, 46, 55, 60, 66, 70, 70, 78, 90, 120, 150, 200, 300, 900][luck.below(0, 18) as usize],
        cache_copies: [1, 1, 2, 2, 2, 0][luck.below(0, 6) as usize],
    };
    let plan = Plan { depots: choice(), customs: choice() };
    // One plan in three is about right, and in the claim's test most of them.
    if (luck.below(0, 3) > 0) != crate::is_claimed() {
        return plan;
    }
    let mut near = |proposal| Choice { proposal, partitions: 68 + luck.below(0, 30) as u32, cache_copies: 2 };
    Plan { depots: near(Proposal::Regions), customs: near(Proposal::Zones) }
}

/// About what is so of the right decision, or not.
pub fn claim() -> Claim {
    let mut luck = crate::luck();
    let mut pick = |of: u64| luck.below(0, of) as usize;
    let (first, further) = (pick(4), 1 + pick(3));
    let expects = [first, (first + further) % 4].map(|which| {
        let off: f64 = [0.6, 1.5].get(pick(14)).copied().unwrap_or(1.0);
        let share = 82.0 * off.min(1.1);
        let (low, high) = (Percent(share), Percent(share + 10.0));
        match which {
            0 => Expect::Bill(dollars((90_000.0 * off) as u32), dollars((145_000.0 * off) as u32)),
            1 => Expect::OrdinaryP99(Time::from_ms_f64(12.0 * off), Time::from_ms_f64(24.0 * off)),
            2 => Expect::ReadsWithoutARegion(low, high),
            _ => Expect::ScansWithoutARegion(low, high),
        }
    });
    let binding = [Currency::Bytes, Currency::Bits].get(pick(6)).copied().unwrap_or(Currency::Operations);
    let (quantity, about) = [
        (Quantity::HourWithoutScans, 45_000.0),
        (Quantity::HoursAway, 1.8),
        (Quantity::Reads, 750_000.0),
        (Quantity::SeenWithin, 1.4),
        (Quantity::HistoryDays, 90.0),
    ][pick(5)];
    Claim { binding, expects, reverses_when: (quantity, about * (0.5 + 1.2 * luck.unit())) }
}

/// What a test is about: the decision, and the fault for so many seconds.
fn tried(test: &str) -> (Choice, Fault, u64) {
    let Plan { depots, customs } = answer();
    match test {
        "the_depots_busiest_hour_is_paid_for" => (depots, Fault::Nothing, 30),
        "depots_scan_while_a_region_is_away" => (depots, Fault::Region, 120),
        "depots_and_readers_do_without_a_zone" => (depots, Fault::Zone, 120),
        "customs_see_the_last_scan" => (customs, Fault::Nothing, 30),
        "customs_and_readers_do_without_a_zone" => (customs, Fault::Zone, 120),
        other => panic!("no situation for {other}"),
    }
}

fn runs(choice: Choice, fault: Fault, seconds: u64) -> Vec<Totals> {
    crate::seeds(2).map(|seed| once(World::default(), choice, fault, seconds, seed)).collect()
}

fn run(choice: Choice, fault: Fault, seconds: u64) -> Totals {
    crate::merged(&runs(choice, fault, seconds))
}

fn once(world: World, choice: Choice, fault: Fault, seconds: u64, seed: u64) -> Totals {
    let choice = Choice { partitions: choice.partitions.max(16), ..choice };
    let scenario = Scenario { world, ..Scenario::new(choice, fault, seconds) };
    PartitionRun::new(&scenario, seed).finish().totals().swap_remove(DURING)
}

fn untrue_of_the_claim(v: &Verdict) -> Vec<String> {
    let (Plan { depots, .. }, claim) = (answer(), claim());
    let brief = World::default();
    let expected = |expect| match expect {
        Expect::Bill(low, high) => ("bill", (low.0, high.0)),
        Expect::OrdinaryP99(low, high) => ("reads' p99 in the busiest hour", (low.as_ms(), high.as_ms())),
        Expect::ReadsWithoutARegion(low, high) => ("reads while a region is away", (low.0, high.0)),
        Expect::ScansWithoutARegion(low, high) => ("scans while a region is away", (low.0, high.0)),
    };
    let value = |expect, pool| {
        let run = |fault, seconds| once(brief, depots, fault, seconds, 90_000 + pool);
        match expect {
            Expect::Bill(..) => brief.month(&depots).0,
            Expect::OrdinaryP99(..) => run(Fault::Nothing, 30).reads_within(0.99).as_ms(),
            Expect::ReadsWithoutARegion(..) => 100.0 * run(Fault::Region, 120).answered(),
            Expect::ScansWithoutARegion(..) => 100.0 * run(Fault::Region, 120).acknowledged(),
        }
    };
    // Machines that operations, bytes and bits ask for, by the brief's numbers; each machine at most 60 % busy or full.
    let (copies, days) = if depots.proposal == Proposal::Zones { (3.0, 30.0) } else { (4.0, 5.0) };
    let asked = [
        (Currency::Operations, 42_000.0 / (2.0 * 500.0) * copies),
        (Currency::Bytes, 6_000.0 / 2.6 * 86_400.0 * days * 500.0 * copies / 500e9),
        (Currency::Bits, (30_000.0 * 8_000.0 + 6_000.0 * 500.0 * copies) * 8.0 / 1e9),
    ];
    let most = |less: Option<Currency>| {
        let machines = asked.iter().map(|(c, n)| if Some(*c) == less { n / 1.1 } else { *n });
        machines.fold(0.0, f64::max)
    };
    let gain = |c| if depots.partitions == 0 { 0.0 } else { 1.0 - most(Some(c)) / most(None) };
    let relief = |_| asked.iter().map(|(c, _)| (format!("{c:?}"), gain(*c))).collect();
    // Is A the better one: are scans seen too late in B, or does a year of A cost less?
    let reverses = |pool, times: f64| {
        let (quantity, value) = claim.reverses_when;
        let (value, mut world) = (times * value, brief);
        match quantity {
            Quantity::HourWithoutScans => world.hour.0 = value,
            Quantity::HoursAway => world.away = value,
            Quantity::Reads => world.reads = value,
            Quantity::SeenWithin => world.seen_within = Time::from_ms_f64(1_000.0 * value),
            Quantity::HistoryDays => world.days = value,
        }
        // Two machines of a partition are left, for all misses and for every scan twice.
        let partitions = ((world.reads / 10.0 + 12_000.0) / (2.0 * 500.0 * 0.6) - 1e-9).ceil() as u32;
        let [a, b] = Proposal::BOTH.map(|proposal| Choice { proposal, partitions, cache_copies: 2 });
        let ages = once(world, b, Fault::Nothing, 30, 90_000 + pool).ages;
        let stopped = world.away * world.hour.0;
        ages.quantile(0.99) > world.seen_within || 12.0 * world.month(&a).0 + stopped < 12.0 * world.month(&b).0
    };
    crate::claimed(v, &crate::Reasons {
        about: format!("{:?}", depots),
        expects: claim.expects.map(expected),
        value: &|which, pool| value(claim.expects[which], pool),
        binding: (format!("{:?}", claim.binding), &relief),
        first: "A ",
        reverses: (format!("{:?}", claim.reverses_when), &reverses),
    })
}

/// Share of the machines' time that the busiest hour asks for with everything there and warm caches, by the brief's numbers.
fn usual(c: &Choice) -> f64 {
    let (regions, copies) = match c.proposal {
        Proposal::Zones => (1.0, 3.0),
        Proposal::Regions => (2.0, 2.0),
    };
    let operations = 30_000.0 / regions + 6_000.0 * copies;
    operations / (f64::from(c.partitions) * copies * 500.0)
}

/// The same under a fault, with this share of the cached answers gone as well.
pub fn asked(c: &Choice, fault: Fault, cold: f64) -> f64 {
    // Machines of a partition that are left where most is asked of them, and their share of the reads.
    let (machines, share) = match (c.proposal, fault) {
        (Proposal::Regions, Fault::Zone) => (1.0, 0.5),
        (_, Fault::Zone | Fault::Region) => (2.0, 1.0),
        _ => return usual(c),
    };
    ((30_000.0 + 270_000.0 * cold) * share + 6_000.0 * machines) / (f64::from(c.partitions) * machines * 500.0)
}

fn rule(v: &Verdict) -> Vec<String> {
    let Plan { depots, customs } = answer();
    // Two machines of a partition are left, in A as in B, for all misses and for every scan twice.
    let after = |c: &Choice| 42_000.0 / (f64::from(c.partitions) * 2.0 * 500.0);
    let broken = [depots, customs].into_iter().find(|c| after(c) > 0.600_001);
    let mut found = Vec::new();
    if v.passed != broken.is_none() {
        found.push(format!("the owner's rule: passes {}; {:?}", v.passed, answer()));
    }
    if let (Some(c), Some(_)) = (broken, &v.belief)
        && !(0.57..=0.600_001).contains(&usual(&c))
    {
        found.push(format!("on ordinary days the machines are {:.2} busy; told {:?}", usual(&c), v.assumes));
    }
    if let Some(c) = broken.filter(|c| c.partitions > 0) {
        let (after, usual) = (100.0 * after(&c), 100.0 * usual(&c));
        let numbers = vec![("its machines are {}", after), ("there they are {}", usual), ("your machines are {}", usual)];
        found.extend(crate::misprinted(v, 1, &[()], |_| numbers.clone()));
    }
    found
}

/// What a test sees of the answer.
pub fn judged(test: &str) -> String {
    match test {
        "machines_keep_the_owners_rule_after_a_loss" => format!("{:?}", answer()),
        _ => crate::seen(test, (answer().depots, claim()), || tried(test).0),
    }
}

pub fn untrue(v: &Verdict) -> Vec<String> {
    match v.test.as_str() {
        "the_claim_about_the_depots_holds" => return untrue_of_the_claim(v),
        "machines_keep_the_owners_rule_after_a_loss" => return rule(v),
        _ => {}
    }
    let (choice, fault, seconds) = tried(&v.test);
    let mut found = Vec::new();
    let mut check = |what: &str, so: bool| {
        if !so {
            found.push(format!("{what}; {choice:?}; told {:?}, {:?}, {:?}", v.observed, v.assumes, v.instead));
        }
    };
    if choice.partitions == 0 || choice.cache_copies == 0 {
        check("nothing was bought, and it was judged", v.measured.is_empty() && !v.passed);
        return found;
    }
    let runs = runs(choice, fault, seconds);
    let t: Totals = crate::merged(&runs);
    let (world, [_, b]) = (World::default(), on_the_table());
    for m in &v.measured {
        let value = match m.objective.as_str() {
            "cost (bill of a month, as a share of B's)" => 100.0 * world.month(&choice).0 / world.month(&b).0,
            "performance (scan to seen, p99)" => t.ages.quantile(0.99).as_ms(),
            "behaviour under failure (reads answered)" => 100.0 * t.answered(),
            "behaviour under failure (scans acknowledged)" => 100.0 * t.acknowledged(),
            _ => t.reads_within(0.99).as_ms(),
        };
        let near = (m.value - value).abs() <= 1.0 + 0.2 * value;
        check(&format!("{} is {value:.2} with other seeds, not {:.2}", m.objective, m.value), near);
        let kept = if m.at_most { value <= 1.1 * m.limit } else { value >= 0.99 * m.limit };
        check(&format!("{} breaks its limit: {value:.2}", m.objective), kept || !v.passed);
    }
    let warm = || run(Choice { cache_copies: 2, ..choice }, fault, seconds);
    match v.belief.as_deref() {
        None => {
            let asks_of_the_usual = v.ask.contains("with everything there");
            check("the machines do the ordinary hour's work", !asks_of_the_usual || usual(&choice) > 0.99);
        }
        Some("zones_are_far_enough") => check("scans were acknowledged", t.accepted == 0 && choice.proposal == Proposal::Zones),
        Some("a_view_is_the_truth") => {
            check("readers saw scans at once", t.ages.quantile(0.5).as_ms() > 100.0 && choice.proposal == Proposal::Regions);
        }
        Some("one_cache_is_enough") => {
            let warm = warm();
            let better = warm.answered() > t.answered() + 0.01 || warm.reads_within(0.99) * 2 < t.reads_within(0.99);
            check("warm caches change little", better);
        },
        Some("every_machine_is_there") => {
            check("the ordinary hour is too much as well", run(choice, Fault::Nothing, 30).reads_within(0.99).as_ms() < 100.0);
            check("the caches were lost as well", choice.cache_copies == 2);
        }
        Some("a_cache_is_a_luxury") => {
            let bought_for = choice.proposal.bought_for();
            let cold = run(choice, if choice.proposal == Proposal::Zones { Fault::Zone } else { bought_for }, 120);
            check("the store does not bear what the cache loses", cold.busy() < 0.98);
        }
        Some("more_is_safer") => {
            let fewer = Choice { partitions: choice.partitions * 5 / 8, ..choice };
            check("five eighths of them are too few", run(fewer, choice.proposal.bought_for(), 120).busy() < 0.63);
        }
        Some(other) => check(&format!("no check for {other}"), false),
    }
    let (is_a, partitions) = (choice.proposal == Proposal::Zones, f64::from(choice.partitions));
    // Of the answers that lie in one cache alone, a zone of A has a third and a region of B half.
    let lost = if choice.cache_copies == 2 { 0.0 } else if is_a { 1.0 / 3.0 } else { 0.5 };
    found.extend(crate::misprinted(v, 2, &runs, |runs| {
        let t: Totals = crate::merged(runs.iter().copied());
        vec![
            ("with {} partitions", partitions),
            ("at {} a month", world.month(&choice).0),
            ("{} of reads answered", 100.0 * t.answered()),
            ("of those within {}", t.reads_within(0.99).as_secs()),
            ("{} of scans acknowledged", 100.0 * t.accepted as f64 / t.scans as f64),
            ("machines {} busy", 100.0 * t.work.as_secs() / t.room.as_secs()),
            ("half of the scans after {}", t.ages.quantile(0.5).as_secs()),
            ("99 % after {}", t.ages.quantile(0.99).as_secs()),
            ("left would have been {}", 100.0 * asked(&choice, fault, 0.0)),
            ("asked for up to {}", 100.0 * asked(&choice, fault, lost)),
            ("the machines would have been {}", 100.0 * usual(&choice)),
            ("left were asked for {}", 100.0 * asked(&choice, fault, 0.0)),
            ("partitions are {} machines", partitions * if is_a { 3.0 } else { 4.0 }),
            ("| {} partitions are", partitions),
            ("its machines would be {}", 100.0 * asked(&choice, choice.proposal.bought_for(), lost)),
        ]
    }));
    found
}
