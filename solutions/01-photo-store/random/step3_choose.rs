//! Choices at random for all three services, near what suits them and far from it; the claim's parts over their whole range.
//!
//! What they are told is held against pods of our own, on other seeds.

use designs::photo_store::sizing::{World, album, archive};
use designs::photo_store::system::{Pod, PodRun, Totals, steady};
use designs::photo_store::{Choice, Claim, Expect, Layout, Plan, Quantity, Resource, dollars, gb, ms, percent};
use judge::Verdict;

pub fn answer() -> Plan {
    let mut luck = crate::luck();
    let mut one_of = |from: &[u32]| from[luck.below(0, from.len() as u64) as usize];
    let mut choice = |machines: &[u32]| Choice {
        layout: if one_of(&[0, 1, 1]) == 0 { Layout::Files } else { Layout::Needles },
        machines: one_of(machines),
        copies: one_of(&[1, 2, 2, 3, 3, 3, 4, 6]),
        memory: gb(one_of(&[0, 1, 2, 3, 4, 8, 8, 16, 48, 128])),
    };
    let photos = choice(&[0, 1, 2, 3, 4, 5, 6, 6, 7, 8, 10, 12, 20, 60]);
    let archive = choice(&[1, 6, 8, 12, 16, 16, 17, 20, 24, 30, 40, 47, 60]);
    let album = choice(&[1, 2, 2, 3, 4, 6]);
    // One plan in three is about right, and most of those whose claim is judged.
    let near = |layout, machines, copies, memory| Choice { layout, machines, copies, memory: gb(memory) };
    let right = one_of(&[0, 1, 2]) == 0 || crate::is_claimed() && one_of(&[0, 1, 2]) > 0;
    let photos = if right { near(Layout::Needles, one_of(&[6, 6, 6, 6, 7]), 3, one_of(&[2, 4, 8, 8, 16])) } else { photos };
    let archive = if right { near(Layout::Needles, one_of(&[16, 17, 18]), 2, one_of(&[1, 4, 8])) } else { archive };
    let album = if right { near(Layout::Files, one_of(&[2, 3]), 2, one_of(&[4, 8, 16])) } else { album };
    // Most expectations hold for photos that are about right, so that what stands behind them is judged too.
    let busy = f64::from(one_of(&[65, 65, 65, 65, 65, 65, 55, 80]));
    let binding = [Resource::Space, Resource::Operations, Resource::Memory][one_of(&[0, 1, 1, 1, 2]) as usize];
    let (quantity, values): (_, &[u32]) = [
        (Quantity::Pods, &[6, 7, 7, 3, 20, 400][..]),
        (Quantity::MemoryPrice, &[3, 40, 400, 9_000]),
        (Quantity::Requests, &[400, 3_000, 20_000]),
        (Quantity::ImageSize, &[20, 80, 400]),
    ][one_of(&[0, 0, 0, 1, 2, 3]) as usize];
    let reverses_when = (quantity, f64::from(one_of(values)));
    let time = |low: u32| (ms(low.into()), ms(u64::from(low) * 2));
    let second = match one_of(&[0, 0, 1, 2]) {
        0 => {
            let low = one_of(&[40_000, 40_000, 40_000, 10_000, 60_000]);
            Expect::Price(dollars(low), dollars(low * 3 / 2))
        }
        1 => {
            let (low, high) = time(one_of(&[25, 25, 25, 10, 60]));
            Expect::OrdinaryP99(low, high)
        }
        _ => {
            let (low, high) = time(one_of(&[50, 50, 50, 20, 100]));
            Expect::BadHourP99(low, high)
        }
    };
    let expects = [Expect::BadHourBusy(percent(busy), percent(busy + 10.0)), second];
    Plan { photos, archive, album, claim: Claim { binding, expects, reverses_when } }
}

/// What a test is about: the world, the choice, points that the hit rate falls, machines that are gone.
fn service(test: &str) -> (World, Choice, f64, u32) {
    let Plan { photos, archive: old, album: club, .. } = answer();
    match test {
        "the_photos_are_there_at_the_daily_peak" => (World::default(), photos, 0.0, 0),
        "the_photos_bear_their_bad_hour" => (World::default(), photos, 10.0, 1),
        "two_dead_machines_lose_no_photo" => (World::default(), photos, 0.0, 2),
        "the_archive_keeps_its_pictures_for_little" => (archive(), old, 10.0, 1),
        "the_album_is_what_a_club_can_pay" => (album(), club, 10.0, 1),
        other => panic!("no service for {other}"),
    }
}

fn one_run(world: World, choice: Choice, (fall, lost): (f64, u32), reads: f64, seed: u64) -> Totals {
    let hits = percent(world.hits.0 - fall);
    let reads_a_second = world.requests * (1.0 - hits.0 / 100.0);
    let seconds = (reads / reads_a_second).ceil().clamp(3.0, 40.0) as u64;
    let pod = Pod { world, choice, lost, phases: steady(hits, ms(500), sim::secs(seconds)) };
    PodRun::new(&pod, seed).finish().totals().remove(1)
}

fn runs(world: World, choice: Choice, fall: f64, lost: u32) -> Vec<Totals> {
    crate::seeds(3).map(|seed| one_run(world, choice, (fall, lost), 20_000.0, seed)).collect()
}

fn run(world: World, choice: Choice, fall: f64, lost: u32) -> Totals {
    crate::merged(&runs(world, choice, fall, lost))
}

fn p99(t: &Totals) -> f64 {
    t.times.quantile(0.99).as_ms()
}

/// Dollars, by the brief's table.
fn price(c: &Choice, pods: f64) -> f64 {
    let (machine, software) = match c.layout {
        Layout::Files => (10_000.0, 0.0),
        Layout::Needles => (7_200.0, 300_000.0 / pods),
    };
    f64::from(c.machines) * (machine + 40.0 * c.memory.0 / 1e9) + software
}

/// Percent of the photos with a copy left, counted over every set of machines that may hold them.
fn left(world: &World, c: &Choice, dead: u32) -> f64 {
    let dead = dead.min(c.machines);
    let (sets, hold) = (|n: u32, k: u32| (0..k).fold(1.0, |p, i| p * f64::from(n.saturating_sub(i)) / f64::from(i + 1)), c.copies);
    if hold == 0 || hold > c.machines {
        let there = f64::from(c.machines) / f64::from(hold.max(1));
        return if dead >= c.machines { 0.0 } else { 100.0 * there };
    }
    let room = f64::from(c.machines) * 36e12 / (world.images * 80e3 * f64::from(hold));
    100.0 * room.min(1.0) * (1.0 - sets(dead, hold) / sets(c.machines, hold))
}

/// The least that a pod of a layout costs, by the brief's table: three copies, one machine gone, and disks that are busy for at most 70 %.
fn least(w: &World, layout: Layout) -> f64 {
    let reads = w.requests * (1.0 - (w.hits.0 - 10.0) / 100.0);
    let (entry, lookups) = if layout == Layout::Files { (536.0, 2.0) } else { (10.0, 1.0) };
    let suits = |machines: u32, memory: f64| {
        let n = f64::from(machines);
        let held = (memory * 1e9 / (3.0 * w.images * entry / n)).min(1.0);
        let operations = reads * (1.0 + lookups * (1.0 - held));
        n * 36e12 >= 3.0 * w.images * w.image.0 && operations <= 0.7001 * 100.0 * 12.0 * (n - 1.0)
    };
    let cost = |memory: f64| {
        let machines = (3..2_000).find(|machines| suits(*machines, memory))?;
        let choice = Choice { layout, machines, copies: 3, memory: gb(0) };
        Some(price(&choice, w.pods) + f64::from(machines) * memory * w.memory_price.0)
    };
    let memories = [1.0, 2.0, 4.0, 8.0, 16.0, 24.0, 32.0, 48.0, 64.0, 96.0, 128.0, 160.0, 192.0, 256.0];
    memories.into_iter().filter_map(cost).fold(f64::INFINITY, f64::min)
}

/// The reasons for the photos' choice, each looked at in pods of its own.
fn reasons(v: &Verdict) -> Vec<String> {
    let Plan { photos, claim, .. } = answer();
    let brief = World::default();
    let bad = |world, choice, pool: u64| one_run(world, choice, (10.0, 1), 12_000.0, 71_000 + pool);
    let value = |expect, pool| match expect {
        Expect::Price(..) => price(&photos, brief.pods),
        Expect::OrdinaryP99(..) => p99(&one_run(brief, photos, (0.0, 0), 12_000.0, 72_000 + pool)),
        Expect::BadHourP99(..) => p99(&bad(brief, photos, pool)),
        Expect::BadHourBusy(..) => 100.0 * bad(brief, photos, pool).busy(),
    };
    let of = |expect| match expect {
        Expect::Price(low, high) => ("price", (low.0, high.0)),
        Expect::OrdinaryP99(low, high) => ("reads' p99 at the daily peak", (low.as_ms(), high.as_ms())),
        Expect::BadHourP99(low, high) => ("reads' p99 in the bad hour", (low.as_ms(), high.as_ms())),
        Expect::BadHourBusy(low, high) => ("busy disks in the bad hour", (low.0, high.0)),
    };
    let relief = |pool| {
        let (least, most) = brief.operation;
        let relieved = [
            (Resource::Space, World { space: brief.space * 1.1, ..brief }, photos),
            (Resource::Operations, World { operation: (least * 10 / 11, most * 10 / 11), ..brief }, photos),
            (Resource::Memory, brief, Choice { memory: photos.memory * 1.1, ..photos }),
        ];
        let before = p99(&bad(brief, photos, pool));
        let gain = |world, choice| 1.0 - p99(&bad(world, choice, pool)) / before;
        relieved.into_iter().map(|(resource, world, choice)| (format!("{resource:?}"), gain(world, choice))).collect()
    };
    let files_at = |value: f64| {
        let mut world = brief;
        match claim.reverses_when.0 {
            Quantity::Pods => world.pods = value,
            Quantity::MemoryPrice => world.memory_price.0 = value,
            Quantity::Requests => world.requests = value,
            // A pod holds as many bytes as before.
            Quantity::ImageSize => (world.images, world.image.0) = (brief.images * 80.0 / value, value * 1e3),
        }
        least(&world, Layout::Files) < least(&world, Layout::Needles)
    };
    let mut found = crate::claimed(v, &crate::Reasons {
        about: format!("{:?}", photos),
        expects: claim.expects.map(of),
        value: &|which, pool| value(claim.expects[which], pool),
        binding: (format!("{:?}", claim.binding), &relief),
        first: "files",
        reverses: (format!("{:?}", claim.reverses_when), &|_, times| files_at(claim.reverses_when.1 * times)),
    });
    let (from, to) = match claim.reverses_when.0 {
        Quantity::Pods => (0.1, 10_000.0),
        Quantity::MemoryPrice => (0.1, 1_000.0),
        Quantity::Requests => (500.0, 100_000.0_f64),
        Quantity::ImageSize => (2.0, 2_000.0),
    };
    let turns = (0..=20).map(|i| from * (to / from).powf(f64::from(i) / 20.0)).find(|value| files_at(*value));
    if let (true, Some(value)) = (v.instead.contains("was found that reverses"), turns) {
        found.push(format!("{}: {value:.1} reverses it; told {:?}", v.test, v.instead));
    }
    found
}

/// The numbers of a verdict's sentences: from the runs, or by the brief's table.
fn numbers((w, c, _, lost): (World, Choice, f64, u32), t: &Totals) -> Vec<(&'static str, f64)> {
    let (machines, copies) = (f64::from(c.machines), f64::from(c.copies));
    let (per_read, busy) = (t.operations as f64 / (t.reads - t.unreadable) as f64, 100.0 * t.work.as_secs() / t.room.as_secs());
    let reads = |fall: f64| w.requests * (1.0 - (w.hits.0 - fall) / 100.0);
    // A machine has twelve disks of 3 TB, and each does a hundred operations a second.
    let asked = |fall, lost: u32| reads(fall) * per_read / (12.0 * (machines - f64::from(lost)));
    let bytes = w.images * 80e3 * copies;
    vec![
        ("| {} machine", machines),
        ("at {} in all", price(&c, w.pods)),
        ("room for {} of the copies", 100.0 * (machines * 36e12 / bytes).min(machines / copies)),
        ("{} of the photos had all", 100.0 - left(&w, &c, lost)),
        ("{} disk operations", per_read),
        ("disks {} busy", busy),
        ("reads within {}", t.times.quantile(0.5).as_secs()),
        ("99 % within {}", p99(t) / 1e3),
        ("could be, and {} busy", busy),
        ("asked for {} of the", asked(10.0, lost)),
        ("{} reads reached the store", reads(10.0) / reads(0.0)),
        ("the disks, {} busy then", asked(0.0, lost)),
        ("{} busy with every machine", asked(10.0, 0)),
        ("{} at the usual hit rate", asked(0.0, lost)),
        ("lower rate they were {}", busy),
        ("with {} of ", f64::from(lost).min(machines)),
        ("of {} gone", machines),
        ("index of a machine took {} GB", w.images * copies.min(machines) * 10.0 / machines / 1e9),
        ("of {} GB; a read", c.memory.0 / 1e9),
        ("of the {} went into software", price(&c, w.pods)),
        ("{} machines share", machines),
        ("bytes of {} copies", copies),
        ("asked for {} disks", bytes / 3e12),
        ("the reads for {}", reads(10.0) * per_read / 70.0),
        ("the disks were {} busy", busy),
        ("fitted on {} machines", (bytes / 36e12).ceil()),
    ]
}

/// What a test sees of the answer.
pub fn judged(test: &str) -> String {
    crate::seen(test, (answer().photos, answer().claim), || service(test).1)
}

pub fn untrue(v: &Verdict) -> Vec<String> {
    if v.test == "the_claim_about_the_photos_holds" {
        return reasons(v);
    }
    let (world, choice, fall, lost) = service(&v.test);
    let mut found = Vec::new();
    let mut check = |what: &str, so: bool| {
        if !so {
            found.push(format!("{what}; {choice:?}; told {:?}, {:?}, {:?}", v.observed, v.assumes, v.instead));
        }
    };
    if choice.machines == 0 {
        check("nothing was bought, and it was judged", v.measured.is_empty() && !v.passed);
        return found;
    }
    // Nobody simulates more than can be paid for.
    let runs = runs(world, Choice { machines: choice.machines.min(120), ..choice }, fall, lost);
    let t: Totals = crate::merged(&runs);
    let readable = 100.0 * (1.0 - (t.unreadable + t.given_up) as f64 / t.reads as f64);
    for m in &v.measured {
        let value = match m.objective.as_str() {
            "cost (price)" => price(&choice, world.pods),
            "behaviour under failure (readable photos)" => readable,
            "behaviour under failure (photos left)" => left(&world, &choice, lost),
            _ if readable < 98.5 => {
                check("reads that never end have a p99", m.value > 1e6);
                continue;
            }
            _ => p99(&t),
        };
        let near = (m.value - value).abs() <= 1.0 + 0.2 * value;
        check(&format!("{} is {value:.2} with other seeds, not {:.2}", m.objective, m.value), near);
        let kept = if m.at_most { value <= 1.1 * m.limit } else { value >= 0.999 * m.limit };
        check(&format!("{} breaks its limit: {value:.2}", m.objective), kept || !v.passed);
    }
    let bytes = world.images * 80e3 * f64::from(choice.copies);
    let machines_for_bytes = (bytes / 36e12).ceil() as u32;
    match v.belief.as_deref() {
        None => check("a read took a time, though none was answered", t.times.len() > 0 || !v.instead.contains("within")),
        Some("a_store_is_its_bytes") => check("the bytes left room", choice.machines == machines_for_bytes && t.busy() > 0.95),
        Some("ten_points_are_ten_per_cent") => {
            check("they were slow before the fall", p99(&run(world, choice, 0.0, lost)) < 130.0);
            check("the lost machine alone made them slow", p99(&run(world, choice, fall, 0)) > 130.0);
        }
        Some("one_thing_at_a_time") => {
            check("they were slow with every machine", p99(&run(world, choice, fall, 0)) < 130.0);
            check("they were slow before the fall", p99(&run(world, choice, 0.0, lost)) < 130.0);
        }
        Some("a_machine_is_safe_by_itself") => check("there were more copies", choice.copies == 1),
        Some("memory_is_speed") => {
            let less = Choice { memory: choice.memory * 0.5, ..choice };
            check("half of the memory is slower", p99(&run(world, less, fall, lost)) < 1.1 * p99(&t));
            check("the memory costs little", price(&Choice { memory: gb(0), ..choice }, world.pods) < 0.85 * price(&choice, world.pods));
        }
        Some("own_software_pays_everywhere") => {
            check("software is the smaller part", price(&choice, world.pods) > 300_000.0 && choice.layout == Layout::Needles);
        }
        Some("a_third_copy_is_free") => {
            let one_less = Choice { copies: choice.copies - 1, ..choice };
            check("without that copy photos are lost", left(&world, &one_less, lost) > 99.9);
            check("that copy fills no disk", bytes / 36e12 > 0.79 * f64::from(choice.machines));
        }
        Some("every_terabyte_is_as_hot") => {
            let half = Choice { machines: choice.machines / 2, ..choice };
            check("half of the machines are too few", left(&world, &half, lost) > 99.9 && p99(&run(world, half, fall, lost)) < 110.0);
            let of_a_terabyte = f64::from(choice.machines) / (world.images * 80e3 / 1e12);
            check("the photo site has more for a terabyte", of_a_terabyte > 0.79 * 6.0 / 36.0);
        }
        Some(other) => check(&format!("no check for {other}"), false),
    }
    found.extend(crate::misprinted(v, 3, &runs, |runs| numbers(service(&v.test), &crate::merged(runs.iter().copied()))));
    found
}
