//! Checks that design 01 behaves as its chapter describes.

use design_kit::slices::{SLICE, Slice};
use designs::photo_store::choose;
use designs::photo_store::sizing::{self, World, designs_in_brief};
use designs::photo_store::system::{Phase, Pod, PodRun, SLOW_LATENCY, Totals, steady};
use designs::photo_store::{
    Attack, Choice, Configuration, Layout, at_least, at_most, attack, dollars, gb, kb, ms, percent,
};
use sim::secs;

fn pod(world: World, choice: Choice, machines_down: u32, hits: f64) -> Pod {
    Pod { world, choice, machines_down, phases: steady(percent(hits), secs(1), secs(6)) }
}

fn run(pod: &Pod, seed: u64) -> Totals {
    PodRun::new(pod, seed).finish().totals().swap_remove(1)
}

fn needles(machines: u32) -> Choice {
    Choice { layout: Layout::Needles, machines, copies: 3, memory: gb(8) }
}

#[test]
fn the_same_seed_gives_the_same_run() {
    let pod = pod(World::default(), needles(6), 1, 80.0);
    assert_eq!(format!("{:?}", run(&pod, 3)), format!("{:?}", run(&pod, 3)));
    assert_ne!(format!("{:?}", run(&pod, 3)), format!("{:?}", run(&pod, 4)));
}

#[test]
fn more_of_any_resource_lowers_latency() {
    let world = World::default();
    let p99 = |machines, memory: u32, lost, hits| {
        let choice = Choice { layout: Layout::Files, memory: gb(memory), ..needles(machines) };
        run(&pod(world, choice, lost, hits), 1).latencies.quantile(0.99)
    };
    let base = p99(8, 48, 1, 85.0);
    assert!(p99(10, 48, 1, 85.0) < base, "machines");
    assert!(p99(8, 96, 1, 85.0) < base, "memory");
    assert!(p99(8, 48, 0, 85.0) < base, "one fewer machine down");
    assert!(p99(8, 48, 1, 90.0) < base, "hit rate");
}

#[test]
fn the_layouts_perform_equally_with_all_metadata_in_memory() {
    let world = World::default();
    let [files, needles] = designs_in_brief().map(|c| Choice { memory: gb(128), ..c });
    let [a, b] = [files, needles].map(|c| run(&pod(world, c, 1, 80.0), 2));
    assert_eq!((a.reads, a.operations), (b.reads, b.operations));
    assert!(world.price(&files) > world.price(&needles));
}

#[test]
fn only_relaxing_the_bottleneck_helps() {
    let (world, choice) = (World::default(), needles(6));
    let p99 = |world, choice| run(&pod(world, choice, 1, 80.0), 5).latencies.quantile(0.99);
    let baseline = p99(world, choice);
    let (min, max) = world.operation_time;
    let faster_disks = World { operation_time: (min * 10 / 11, max * 10 / 11), ..world };
    assert!(p99(faster_disks, choice) < baseline.scale(0.9));
    assert_eq!(p99(World { space: world.space * 1.1, ..world }, choice), baseline);
    assert_eq!(p99(world, Choice { memory: choice.memory * 1.1, ..choice }), baseline);
}

/// A scenario that measures a quarter of the reads, for a verdict that space or price decides.
fn shortened(mut choice: choose::Scenario) -> choose::Scenario {
    let phases = &mut choice.scenario.spec.system.phases;
    phases[1].until = phases[0].until + (phases[1].until - phases[0].until) / 4;
    choice
}

/// A plan with needles and three replicas for the photo site. The other services are filler.
fn plan(machines: u32, memory: u32) -> Configuration {
    let photos = Choice { memory: gb(memory), ..needles(machines) };
    Configuration { photos, archive: photos, album: photos }
}

fn in_the_bad_hour(plan: fn() -> Configuration) -> judge::verdict::Verdict {
    choose::photos_in_the_bad_hour()
        .run(plan)
        .reads_p99(at_most(ms(130)))
        .verdict()
}

#[track_caller]
fn assert_blames_the_index(plan: fn() -> Configuration) {
    let v = in_the_bad_hour(plan);
    assert!(!v.passed && v.misconception.is_none(), "{v}");
    assert!(
        v.instead.contains("disk operations per read") && v.ask.contains("more than one operation"),
        "{v}"
    );
}

/// A pod with enough machines for the bad hour but too little memory has allowed for both the drop and the lost
/// machine.
#[test]
fn an_index_that_does_not_fit_is_not_blamed_on_the_load() {
    assert_blames_the_index(|| plan(6, 1));
}

#[test]
#[ignore = "slow: diagnoses eight configurations"]
fn too_little_memory_is_told_apart_from_too_few_machines() {
    assert_blames_the_index(|| plan(6, 2));
    assert_blames_the_index(|| plan(5, 2));
    assert_blames_the_index(|| plan(5, 1));
    assert_blames_the_index(|| plan(4, 1));
    let named = |plan| in_the_bad_hour(plan).misconception.unwrap_or_default();
    assert_eq!(named(|| plan(5, 8)), "one_thing_at_a_time");
    assert_eq!(named(|| plan(4, 8)), "ten_points_are_ten_per_cent");
    // A small memory shortfall doesn't hide a load that no amount of memory could handle.
    assert_eq!(named(|| plan(4, 3)), "ten_points_are_ten_per_cent");
    // With three machines, more memory would not have been enough.
    assert_eq!(named(|| plan(3, 2)), "a_store_is_its_bytes");
}

/// If the layout is what costs too much, the verdict asks about layouts rather than spare machines.
#[test]
fn an_expensive_layout_prompts_a_question_about_layouts() {
    let question = |plan: fn() -> Configuration| {
        let trial = shortened(choose::photos_in_the_bad_hour()).run(plan);
        trial.price(at_most(dollars(65_000))).verdict().ask
    };
    let files = question(|| {
        let p = plan(6, 128);
        Configuration { photos: Choice { layout: Layout::Files, ..p.photos }, ..p }
    });
    assert!(files.contains("each of the two layouts"), "{files}");
    let spare = question(|| plan(12, 8));
    assert!(spare.contains("more than you need"), "{spare}");
}

/// Runs the brief's workload.
fn brief(choice: Choice, lost: u32, hits: f64) -> Totals {
    run(&pod(World::default(), choice, lost, hits), 3)
}

#[test]
fn disk_utilisation_matches_the_calculation() {
    let (w, [files, needles]) = (World::default(), designs_in_brief());
    for (choice, lost, hits) in [(needles, 0, 90.0), (needles, 1, 80.0), (files, 0, 90.0)] {
        let t = brief(choice, lost, hits);
        let asked = w.read_load(&choice, percent(hits), lost);
        assert!(
            (t.utilisation() - asked).abs() < 0.03,
            "{} against {asked}",
            t.utilisation()
        );
        assert!((t.operations_per_read() - w.operations_per_read(&choice)).abs() < 0.02);
        assert_eq!((t.unreadable, t.rejected), (0, 0));
    }
}

#[test]
fn mean_latency_matches_pollaczek_khinchine() {
    // Uniform from 3 to 17 ms gives a mean of 10 ms and c² = 0.163. The mean wait is ρ/(1−ρ) · (1+c²)/2 · 10 ms.
    let wait = 0.7 / 0.3 * (1.0 + 0.1633) / 2.0 * 10.0;
    let mean = brief(designs_in_brief()[1], 1, 80.0).latencies.mean().as_ms();
    assert!((mean - 10.0 - wait).abs() < 2.0, "{mean} ms");
}

#[test]
fn reads_fail_when_all_their_replicas_are_down() {
    let unreadable = |copies, lost| {
        let t = brief(Choice { copies, ..designs_in_brief()[1] }, lost, 90.0);
        t.unreadable as f64 / t.reads as f64
    };
    assert!((unreadable(1, 1) - 1.0 / 6.0).abs() < 0.02);
    assert!((unreadable(2, 2) - 1.0 / 15.0).abs() < 0.01);
    assert_eq!((unreadable(3, 2), unreadable(3, 9)), (0.0, 1.0));
}

#[test]
fn photos_that_do_not_fit_are_unreadable() {
    let (world, too_small) = (sizing::archive(), Choice { copies: 3, ..needles(8) });
    let t = run(&pod(world, too_small, 0, 30.0), 3);
    assert!((t.readable() - 8.0 * 36.0 / 840.0).abs() < 0.03, "{}", t.readable());
}

#[test]
fn a_hit_rate_drop_leaves_a_backlog_if_there_are_too_few_disks() {
    let phases = [(5, 90), (10, 80), (30, 90)].map(|(s, hits)| Phase { until: secs(s), hit_rate: percent(hits) });
    let (world, choice) = (World::default(), designs_in_brief()[0]);
    let run = PodRun::new(&Pod { world, choice, machines_down: 0, phases: phases.to_vec() }, 1);
    let run = run.with_slices().finish();
    let [before, fall, after] = [0, 1, 2].map(|phase| run.totals_of(phase));
    assert!((fall.reads as f64 / before.reads as f64 - 2.0).abs() < 0.1);
    assert!(fall.latencies.quantile(0.5) > before.latencies.quantile(0.5) * 4);
    assert!(after.latencies.quantile(0.99) > ms(100));
    let slow = |s: &Slice| s.quantile_ms(0.5) > Some(SLOW_LATENCY.as_ms());
    let last = run.slices().iter().rposition(slow).expect("some are slow") as u64;
    // 5 s at 128% load leaves 1.4 s of work, which drains in about 4 s at 64% load.
    assert!(SLICE * last > secs(10) && SLICE * last < secs(17), "slice {last}");
}

fn archive(choice: fn() -> Configuration) -> judge::Verdict {
    shortened(choose::archive_in_the_bad_hour())
        .run(choice)
        .photos_left(at_least(percent(99.9)))
        .price(at_most(dollars(155_000)))
        .reads_p99(at_most(ms(110)))
        .verdict()
}

#[test]
fn failed_reads_do_not_count_as_fast() {
    let v = archive(|| Configuration { archive: Choice { copies: 1, ..needles(1) }, ..plan(6, 8) });
    assert!(
        v.instead.contains("1 machine and cost $13,520, and no reads completed"),
        "{v}"
    );
    assert!(!v.assumes.contains("p99"), "{v}");
    let at_the_peak = |plan: fn() -> Configuration| {
        choose::photos_at_the_daily_peak()
            .run(plan)
            .price(at_most(dollars(65_000)))
            .reads_p99(at_most(ms(110)))
            .verdict()
    };
    let v = at_the_peak(|| plan(0, 8));
    assert!(!v.passed && v.observed.starts_with("machines: 0"), "{v}");
}

#[test]
fn overprovisioning_the_archive_is_attributed_to_the_right_misconception() {
    fn bought(machines: u32, copies: u32) -> Configuration {
        Configuration { archive: Choice { copies, ..needles(machines) }, ..plan(6, 8) }
    }
    let outcome = |v: judge::Verdict| v.misconception.unwrap_or_default();
    assert_eq!(outcome(archive(|| bought(30, 2))), "");
    assert_eq!(outcome(archive(|| bought(47, 2))), "every_terabyte_is_as_hot");
    assert_eq!(outcome(archive(|| bought(24, 3))), "a_third_copy_is_free");
    assert_eq!(outcome(archive(|| bought(40, 3))), "");
}

#[test]
fn impossible_hardware_is_rejected_before_it_is_measured() {
    fn with_memory(size: f64) -> Configuration {
        Configuration { photos: Choice { memory: gb(size), ..needles(20) }, ..plan(6, 8) }
    }
    for impossible in [|| with_memory(-150.0), || with_memory(f64::NAN), || plan(2, 8)] {
        let v = in_the_bad_hour(impossible);
        assert!(
            !v.passed && v.kind == judge::Kind::Trade && v.measured.is_empty(),
            "{v}"
        );
    }
}

#[test]
fn a_failure_names_only_the_setting_that_fixes_it() {
    let trial = choose::photos_in_the_bad_hour().run(|| plan(6, 1));
    let report = trial
        .reads_p99(at_most(ms(130)))
        .price(at_most(dollars(65_000)))
        .report();
    assert_eq!(report.evidence.settings, ["memory"]);
}

#[test]
fn an_attack_that_nearly_works_is_told_so() {
    let near = || Attack { image: kb(8), requests_per_second: 10_500.0, edge_hits: percent(80) };
    let v = attack::run(near).verdict();
    assert!(
        v.instead.starts_with("you are close") && v.misconception.is_none(),
        "{v}"
    );
}

#[test]
fn overload_before_the_drop_is_not_blamed_on_the_drop() {
    let outcome = |plan: fn() -> Configuration| {
        let trial = choose::photos_in_the_bad_hour().run(plan);
        trial.reads_p99(at_most(ms(130))).verdict()
    };
    let v = outcome(|| plan(4, 8));
    assert_eq!(v.misconception.as_deref(), Some("ten_points_are_ten_per_cent"), "{v}");
    let v = outcome(|| Configuration { photos: Choice { copies: 4, memory: gb(3), ..needles(4) }, ..plan(4, 8) });
    assert!(
        !v.passed && v.misconception.as_deref() != Some("ten_points_are_ten_per_cent"),
        "{v}"
    );
}
