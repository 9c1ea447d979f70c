//! Each ready description has a surprise, which a closed form confirms.

use super::{day, effort, near};
use crate::description::{Fault, Ill, Struck};
use crate::faults::Struggle;
use crate::recovery::Recovery;
use crate::{Answer, Effort, READY, System, against, availability, flow};

fn text(name: &str) -> &'static str {
    READY.iter().find(|(known, _)| *known == name).unwrap().1
}

fn ready(name: &str) -> System {
    crate::read(text(name)).unwrap()
}

fn struggle(system: &System, part: &str, is: Ill, lasts: f64) -> Struggle {
    let part = system.parts.iter().position(|one| one.name == part).unwrap();
    let struck = Struck::Machines { part, count: system.parts[part].machines() };
    Struggle::of(
        system,
        &Fault { name: String::new(), struck, is, lasts },
        Effort::of(system, 1),
    )
}

#[test]
fn the_checkout_is_down_for_what_it_does_not_run_itself_and_for_its_releases() {
    let system = ready("checkout");
    let whole = availability::of(&system, &day(&system).in_use(&system));
    near(1.0 - whole.up, 1.0 - 0.999 * 0.9995, 0.01);
    assert_eq!([&whole.causes[0].0, &whole.causes[1].0], ["payment", "release"]);
}

#[test]
fn the_feed_misses_a_promise_that_each_of_its_shards_keeps() {
    let system = ready("feed");
    // The feed's own work leaves a shard about 145 ms.
    let one = system.parts[1].takes.quantiles().survival(sim::ms(145));
    assert!(one < 0.001);
    near(1.0 - day(&system).kept.share, models::tails::any_slow(one, 40), 0.2);
}

#[test]
fn thumbnails_are_late_long_after_their_resizers_are_back() {
    let system = ready("upload");
    let can = 24.0 / system.parts[3].takes.quantiles().mean().as_secs();
    // Of ten seconds' uploads, so many must be worked off that the rest waits for no more than the promised five.
    let expected = (10.0 * 40.0 - 5.0 * 40.0) / (can - 40.0);
    let (Recovery::After(seconds) | Recovery::Mending(seconds)) =
        struggle(&system, "resizer", Ill::Frozen, 10.0).recovery
    else {
        panic!()
    };
    assert!(expected > 40.0);
    near(seconds, expected, 0.35);
}

#[test]
fn the_login_does_not_come_back_from_an_empty_cache() {
    let system = ready("login");
    let can = 12.0 / system.parts[2].takes.quantiles().mean().as_secs();
    assert!(0.05 * 3_000.0 < can / 5.0 && 3_000.0 > 2.0 * can);
    assert_eq!(struggle(&system, "sessions", Ill::Empty, 0.0).recovery, Recovery::Never);
    let carried = system.with("load.requests", 0.8 * can);
    assert!(struggle(&carried, "sessions", Ill::Empty, 0.0).recovery.comes_back());
}

#[test]
fn telemetry_pays_more_for_its_bytes_than_for_all_its_machines() {
    let system = ready("telemetry");
    let traffic = 600.0 / 1.2 * 730.0 * 3_600.0 * 200e3 * 0.02 / 1e9;
    let machines = 6.0 * 70.0 + 3.0 * 200.0 + 6.0 * 70.0 + 6.0 * 350.0;
    assert!(traffic > machines && flow::bill(&system)[0].0 == "traffic");
    near(flow::monthly(&system), traffic + machines, 1e-9);
}

#[test]
fn one_seed_gives_one_answer() {
    let system = ready("checkout");
    let answer = |seed| Answer::of(&system, Effort::of(&system, seed).times(0.02)).sections();
    assert_eq!(answer(7), answer(7));
    assert_ne!(answer(7), answer(8));
}

#[test]
fn the_word_that_brings_a_system_back_is_named() {
    let parts = "[part.web]\nmachines = 1\nslots = 4\ntakes = { mean = \"40 ms\" }\n[call.users.web]\ntime_out = \"1 s\"\ntries = 3";
    let system = super::system("99 % within 1 s", 60.0, parts);
    let said = format!("{:?}", Answer::of(&system, effort(&system).times(0.05)).reverses());
    assert!(
        said.contains("the system recovers if") && said.contains("call.users.web.tries is 1 (currently 3)"),
        "{said}"
    );
    assert!(said.contains("`budget = ") && !said.contains("`fetches`"), "{said}");
}

#[test]
fn the_cheaper_of_two_is_ahead_until_the_load_is_too_much_for_it() {
    let with = |machines: u32| {
        let parts = format!(
            "[part.web]\nmachines = {machines}\nslots = 4\nprice = \"9 $ a month\"\ntakes = {{ mean = \"10 ms\" }}"
        );
        super::system("99 % within 200 ms", f64::from(machines) * 200.0, &parts)
    };
    let (rows, ahead) = against(&with(1), &with(4), effort(&with(1)).times(0.1)).unwrap();
    // The second is run on the load of the first.
    assert!(
        ["web, 12", "web, 13"].iter().any(|busy| rows[3][2].starts_with(busy)),
        "{rows:?}"
    );
    assert!(
        ahead.findings[0]
            .text
            .contains("(the first) is ahead: both meet the SLOs, and it costs less")
    );
    let turn = ahead.findings[1].text.split("load.requests is ").nth(1).unwrap();
    // One machine can do 400 a second.
    assert!((350..=420).contains(&turn[..3].parse::<u32>().unwrap()), "{turn}");
}

#[test]
fn a_price_that_only_one_of_two_has_is_turned_for_that_one() {
    let with = |price: u32| {
        let parts = format!(
            "[part.web]\nmachines = 2\nprice = \"{price} $ a month\"\ntakes = {{ mean = \"1 ms\" }}\n[fault.f]\npart = \"web\"\nis = \"slow\""
        );
        super::system("99 % within 200 ms", 50.0, &parts)
    };
    let (rows, ahead) = against(&with(100), &with(150), effort(&with(100)).times(0.02)).unwrap();
    let said = ahead.findings[1].text.replace('\u{202f}', " ");
    assert!(
        said.contains("part.web.price in the first system is $160 (currently $100)"),
        "{said}"
    );
    let last: Vec<&str> = rows.iter().rev().take(2).map(|row| row[0].as_str()).collect();
    assert_eq!(last, ["part.web.price", "your fault “f”"]);
}

#[test]
fn a_fault_of_all_copies_of_a_shard_stays_one_in_a_smaller_run() {
    let parts = "[part.db]\nkind = \"store\"\nshards = 600\ntakes = { mean = \"5 ms\" }\n[fault.f]\npart = \"db\"\nmachines = 3\nis = \"silent\"\nlasts = \"5 s\"\n[call.users.db]\ncopies = \"most\"";
    let system = super::system("99 % within 200 ms", 100_000.0, parts);
    let struggle = crate::faults::Struggle::of(&system, &system.faults[0], effort(&system).times(16.0));
    near(1.0 - struggle.during.share(), 1.0 / 600.0, 0.4);
}

#[test]
fn the_picture_counts_the_wait_for_a_quorum() {
    let parts = "[part.api]\nmachines = 1\nslots = 10\ntakes = { mean = \"10 ms\" }\nasks = \"db\"\n[part.db]\nkind = \"store\"\ntakes = { mean = \"40 ms\" }\n[call.api.db]\ncopies = \"most\"";
    near(
        crate::course::State::usual(&super::system("99 % within 1 s", 100.0, parts))[0]
            .busy
            .into(),
        0.5,
        0.02,
    );
}
