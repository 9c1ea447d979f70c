//! Where a formula has no choice, the simulated system agrees with it.

use super::{day, effort, near, system};
use crate::availability;
use crate::crew::Crew;
use crate::day::Day;
use crate::faults::Struggle;
use crate::numbers::Bears;
use crate::recovery::Recovery;
use crate::reversal::nearest;
use crate::{Effort, System, flow};
use models::{queueing, quorum, tails};

/// A part that takes no time, and asks others.
fn front(asks: &str) -> String {
    format!(
        "[part.front]\nmachines = 1\nslots = 100000\nup = \"100 %\"\ntakes = {{ mean = \"1 us\" }}\nasks = {asks}\n"
    )
}

/// A part at which nobody waits.
fn other(name: &str, more: &str) -> String {
    format!("[part.{name}]\nkind = \"third party\"\ntakes = {{ mean = \"10 ms\" }}\n{more}\n")
}

fn up(system: &System) -> f64 {
    availability::of(system, &vec![0.0; system.parts.len()]).up
}

#[test]
fn a_single_queue_is_erlang_c() {
    // Eight slots, four fifths busy. A wait is none, or exponential; the work is exponential too.
    let (slots, per_s, work, within) = (8, 640.0, 0.01, 0.04);
    let waits = queueing::erlang_c(slots, per_s * work).unwrap();
    let (of_work, of_wait) = (1.0 / work, f64::from(slots) / work - per_s);
    let both = (of_wait * libm::exp(-of_work * within) - of_work * libm::exp(-of_wait * within)) / (of_wait - of_work);
    let late = (1.0 - waits) * libm::exp(-of_work * within) + waits * both;
    let day = day(&system(
        "99 % within 40 ms",
        per_s,
        "[part.desk]\nmachines = 1\nslots = 8\ntakes = { mean = \"10 ms\" }",
    ));
    near(1.0 - day.kept.share, late, 0.08);
    near(day.busy[0], 0.8, 0.02);
}

#[test]
fn a_pool_without_room_to_wait_is_erlang_b() {
    let day = day(&system(
        "99 % within 1 s",
        640.0,
        "[part.desk]\nmachines = 1\nslots = 8\nwaiting = 0\ntakes = { mean = \"10 ms\" }",
    ));
    near(day.users().failed / day.users().asked, queueing::erlang_b(8, 6.4), 0.03);
}

#[test]
fn a_fan_out_is_the_tail_formula_and_a_hedge_its_product() {
    let leaves = "[part.leaf]\nkind = \"store\"\nshards = 20\nslots = 1000\ntakes = { p50 = \"10 ms\", p99 = \"100 ms\" }\n[call.front.leaf]\nat_once = \"every shard\"\n";
    let late = |more: &str| {
        1.0 - day(&system(
            "99 % within 100 ms",
            50.0,
            &format!("{}{leaves}{more}", front("\"leaf\"")),
        ))
        .kept
        .share
    };
    near(late(""), tails::any_slow(0.01, 20), 0.05);
    near(late("needs = 19"), quorum::quorum_probability(20, 2, 0.01), 0.2);
    // A second request after 90 ms has the median's time left.
    near(late("hedge_after = \"90 ms\""), tails::any_slow(0.01 * 0.5, 20), 0.07);
}

#[test]
fn a_quorum_waits_for_the_second_of_three() {
    let store =
        "[part.db]\nkind = \"store\"\nslots = 1000\ntakes = { mean = \"10 ms\" }\n[call.front.db]\ncopies = \"most\"";
    let day = day(&system(
        "99 % within 10 ms",
        100.0,
        &format!("{}{store}", front("\"db\"")),
    ));
    near(
        day.kept.share,
        quorum::quorum_probability(3, 2, 1.0 - libm::exp(-1.0)),
        0.01,
    );
}

#[test]
fn parts_in_a_row_multiply_and_parts_that_stand_in_do_not() {
    let with = |asks: &str, more: &str| {
        let parts = [
            front(asks),
            other("a", "errors = \"10 %\"\nup = \"90 %\""),
            other("b", "errors = \"20 %\"\nup = \"80 %\""),
        ];
        system("99 % within 10 s", 100.0, &(parts.concat() + more))
    };
    for (asks, more, served) in [
        ("[\"a\", \"b\"]", "", 0.9 * 0.8),
        ("[[\"a\", \"b\"]]", "", 0.9 * 0.8),
        ("[{ any = [\"a\", \"b\"] }]", "", 1.0 - 0.1 * 0.2),
        (
            "[\"a\", \"b\"]",
            "[call.front.b]\noptional = true\ntime_out = \"1 s\"",
            0.9,
        ),
        ("[\"a\", \"b\"]", "[call.front.b]\nshare = \"50 %\"", 0.9 * 0.9),
    ] {
        near(day(&with(asks, more)).kept.share, served, 0.01);
        for (key, perfect) in [("errors", 0.0), ("up", 1.0)] {
            let one_cause = ["a", "b"].iter().fold(with(asks, more), |system, part| {
                system.with(&format!("part.{part}.{key}"), perfect)
            });
            near(up(&one_cause), served, 1e-9);
        }
    }
    // Errors strike each try anew; a part that is down is down for all of them.
    for (more, served) in [
        ("tries = 2", 0.9 * 0.96),
        ("times = 2", 0.9 * 0.64),
        ("tries = 2\nbudget = \"5 %\"", 0.9 * 0.84),
    ] {
        let system = with("[\"a\", \"b\"]", &format!("[call.front.b]\n{more}"));
        near(day(&system).kept.share, served, 0.01);
        near(up(&system), 0.9 * 0.8 * served, 1e-9);
    }
}

#[test]
fn copies_are_no_better_than_what_they_share() {
    let with = |shared: &str| {
        let store = "[part.db]\nkind = \"store\"\nup = \"100 %\"\ntakes = { mean = \"1 ms\" }\n[call.front.db]\ncopies = \"most\"\n";
        system(
            "99 % within 1 s",
            1.0,
            &format!(
                "{}{store}[shared.rack]\nparts = \"db\"\nup = \"99 %\"\n{shared}",
                front("\"db\"")
            ),
        )
    };
    near(up(&with("")), 0.99, 1e-9);
    near(up(&with("count = 3")), quorum::quorum_probability(3, 2, 0.99), 1e-9);
}

#[test]
fn a_circle_with_a_way_out_is_a_geometric_series() {
    let parts = "[part.a]\nmachines = 1\nslots = 1000\ntakes = { mean = \"10 ms\" }\nasks = \"a\"\n[call.a.a]\nshare = \"50 %\"";
    let system = system("99 % within 1 s", 100.0, parts);
    near(flow::visits(&system)[0], 2.0, 1e-6);
    // Twice as many requests, each held twice as long.
    near(day(&system).busy[0], 100.0 * 2.0 * 0.02 / 1_000.0, 0.02);
}

#[test]
fn a_fraction_of_a_large_system_is_like_a_small_one() {
    let of = |times: f64| {
        let parts = format!(
            "[part.web]\nmachines = {}\nslots = 4\ntakes = {{ mean = \"10 ms\" }}",
            6.0 * times
        );
        day(&system("99 % within 50 ms", 1_800.0 * times, &parts))
    };
    let (small, large) = (of(1.0), of(1_000.0));
    assert!(small.scale.by == 1.0 && large.scale.by > 5.0);
    near(1.0 - large.kept.share, 1.0 - small.kept.share, 0.3);
    near(large.busy[0], 0.75, 0.03);
}

#[test]
fn a_backlog_is_worked_off_with_what_is_to_spare() {
    let after = |per_s: f64| {
        let parts = "[part.web]\nmachines = 1\nslots = 4\ntakes = { p50 = \"10 ms\", p99 = \"10 ms\" }\n[fault.stall]\npart = \"web\"\nis = \"frozen\"\nlasts = \"10 s\"";
        let system = system("99 % within 100 ms", per_s, parts);
        Struggle::of(&system, &system.faults[0], effort(&system)).recovery
    };
    // Ten seconds of requests, over what the part can do beyond them: 400 a second in all.
    assert!(matches!(after(300.0), Recovery::After(seconds) if (27.0..34.0).contains(&seconds)));
    assert!(matches!(after(360.0), Recovery::Mending(seconds) if (75.0..110.0).contains(&seconds)));
}

#[test]
fn a_reversal_is_found_where_the_formula_has_it() {
    // Exponential work is late for one in a hundred when its mean is the promise over ln 100: 21.7 ms.
    let system = system("99 % within 100 ms", 100.0, &other("a", ""));
    let mut numbers = system.numbers();
    numbers.retain(|number| number.bears == Bears::Runs);
    let found = Crew::here(async |crew| {
        nearest(crew, numbers, Some(true), |key, value| {
            Day::of(&system.with(key, value), effort(&system).times(0.2))
                .kept
                .reaches(0.99)
                == Some(false)
        })
        .await
    });
    assert_eq!(found.len(), 1, "{found:?}");
    assert_eq!(found[0].number.key, "part.a.takes.mean");
    assert!((0.0217..0.0245).contains(&found[0].value), "{found:?}");
}

#[test]
fn a_promise_that_luck_could_turn_is_not_called_kept() {
    let verdict = |promise| day(&system(promise, 100.0, &other("a", ""))).kept.reaches(0.99);
    // The true share is 99 % within 46.05 ms.
    assert_eq!(
        ["99 % within 44 ms", "99 % within 46.05 ms", "99 % within 48 ms"].map(verdict),
        [Some(false), None, Some(true)]
    );
}

#[test]
fn availability_counts_each_failure_once_and_for_those_whom_it_strikes() {
    let with = |asks: &str, parts: &[String]| up(&system("99 % within 1 s", 1.0, &(front(asks) + &parts.concat())));
    let [a, b, c] = ["a", "b", "c"].map(|name| other(name, "up = \"90 %\""));
    let own = |name: &str, more: &str| format!("[part.{name}]\ntakes = {{ mean = \"1 ms\" }}\n{more}\n");
    // Three that stand in for each other, and what all of them share.
    let dns = "[shared.dns]\nparts = [\"a\", \"b\", \"c\"]\nup = \"90 %\"".into();
    near(
        with(
            "{ any = [\"a\", \"b\", \"c\"] }",
            &[a.clone(), b.clone(), c.clone(), dns],
        ),
        0.999 * 0.9,
        1e-9,
    );
    // Two ways to one part.
    let [x, y] = ["x", "y"].map(|name| own(name, "machines = 1\nup = \"100 %\"\nasks = \"c\""));
    for asks in ["[\"x\", \"y\"]", "{ any = [\"x\", \"y\"] }"] {
        near(with(asks, &[x.clone(), y.clone(), c.clone()]), 0.9, 1e-9);
    }
    // One that stands in for a tenth of the requests.
    near(
        with(
            "{ any = [\"a\", \"b\"] }",
            &[a, b, "[call.front.b]\nshare = \"10 %\"".into()],
        ),
        1.0 - 0.1 * (0.9 + 0.1 * 0.1),
        1e-9,
    );
    // One machine stands in one zone of the three.
    let zone = "[shared.zone]\nparts = \"one\"\ncount = 3\nup = \"99 %\"".into();
    near(
        with("\"one\"", &[own("one", "machines = 1\nup = \"100 %\""), zone]),
        0.99,
        1e-9,
    );
    // All read from any copy, and one in a hundred writes to all of them.
    let writes = "[call.front.x]\nshare = \"1 %\"\n[call.x.c]\ncopies = \"all\"".into();
    let (none, not_all) = (0.001, 1.0 - 0.9 * 0.9 * 0.9);
    near(
        with(
            "[\"c\", \"x\"]",
            &[
                x,
                own("c", "kind = \"store\"\nup = \"90 %\"\nnoticed_after = \"0 s\""),
                writes,
            ],
        ),
        1.0 - none - 0.01 * (not_all - none),
        1e-9,
    );
}

/// A queue that a fiftieth of the users put work into, with a worker that has so much to do; and a fault that stops the worker.
fn queue(promise: &str, worker: &str) -> System {
    let queue = format!(
        "[call.front.jobs]\nshare = \"2 %\"\n[part.jobs]\nkind = \"queue\"\nfeeds = \"worker\"\npromise = \"99 % within {promise}\"\n"
    );
    let fault = "[fault.stall]\npart = \"worker\"\nis = \"frozen\"\n";
    system(
        "99 % within 1 s",
        1_000.0,
        &format!(
            "{}{queue}{fault}[part.worker]\nmachines = 1\n{worker}",
            front("\"jobs\"")
        ),
    )
}

#[test]
fn a_queue_comes_back_if_it_drains_whatever_it_has_promised() {
    let recovery = |system: System| Struggle::of(&system, &system.faults[0], Effort::of(&system, 1)).recovery;
    let draining = recovery(queue(
        "2 s",
        "slots = 4\ntakes = { p50 = \"170 ms\", p99 = \"170 ms\" }",
    ));
    // A backlog of 400 drains to 40 at 3.5 items/s, which takes 102 s.
    assert!(
        matches!(draining, Recovery::After(70.0..140.0) | Recovery::Mending(70.0..140.0)),
        "{draining:?}"
    );
    // With all its slots at work, the worker asks more than the store can answer in time.
    let store = "[part.db]\nmachines = 1\nslots = 1\ntakes = { mean = \"25 ms\" }\n[call.worker.db]\ntime_out = \"500 ms\"\ntries = 3";
    assert_eq!(
        recovery(queue(
            "10 min",
            &format!("takes = {{ mean = \"1 ms\" }}\nasks = \"db\"\n{store}")
        )),
        Recovery::Never
    );
}

#[test]
fn an_item_that_failed_keeps_no_other_waiting() {
    let system = queue("500 ms", "slots = 1\nerrors = \"20 %\"\ntakes = { mean = \"5 ms\" }");
    near(day(&system).of_queue(&system, 1).unwrap().share, 0.8, 0.06);
}
