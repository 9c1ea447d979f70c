//! The sizing formulas give the numbers in the brief.

use designs::photo_store::gb;
use designs::photo_store::sizing::{Choice, Layout, MAX_UTILISATION, World, album, archive, designs_in_brief};

fn assert_near(a: f64, b: f64) {
    assert!((a - b).abs() < 1e-9 * b.abs().max(1.0), "{a} is not {b}");
}

#[test]
fn the_default_pod_matches_the_brief() {
    let w = World::default();
    let [files, needles] = designs_in_brief();
    assert_near(w.reads(w.hit_rate), 2_100.0);
    assert_near(w.reads(w.bad_hour_hit_rate()), 4_200.0);
    assert_near(w.disk_iops(), 100.0);
    assert_near(w.index(&files).as_gb(), 120.6);
    assert_near(w.index(&needles).as_gb(), 2.25);
    assert_near(w.operations_per_read(&needles), 1.0);
    assert_near(w.operations_per_read(&files), 1.0 + 2.0 * (1.0 - 48.0 / 120.6));
    assert_near(w.read_load(&needles, w.bad_hour_hit_rate(), 1), 0.7);
    assert_eq!(
        (w.min_machines(&files, 1), w.min_machines(&needles, 1)),
        (Some(10), Some(6))
    );
    // The published saving is 28% for the same usable space.
    assert_near(Layout::Needles.machine().0 / Layout::Files.machine().0, 0.72);
}

#[test]
fn each_service_has_a_different_bottleneck() {
    let w = World::default();
    let disks = w.disks(&designs_in_brief()[1]);
    assert_near(disks.space, 36.0);
    assert_near(disks.operations, 60.0);
    assert_near(disks.memory, 450e6 * 3.0 * 10.0 / 4e9);
    // The other two services have different bottlenecks.
    let two = Choice { copies: 2, memory: gb(2), ..designs_in_brief()[0] };
    let archive_needs = archive().disks(&Choice { layout: Layout::Needles, ..two });
    assert!(archive_needs.space > 10.0 * archive_needs.operations);
    let album_needs = album().disks(&Choice { machines: 2, ..two });
    assert!(album_needs.memory > 2.0 * album_needs.space.max(album_needs.operations));
}

/// The SLO covers the loss of one machine. Two replicas on two machines survive that, and one machine can serve all
/// the reads.
#[test]
fn the_album_needs_two_replicas() {
    let w = album();
    let two = Choice { layout: Layout::Files, machines: 2, copies: 2, memory: gb(8) };
    assert_near(w.surviving_share(&two, 1), 1.0);
    assert!(w.read_load(&two, w.bad_hour_hit_rate(), 1) < MAX_UTILISATION);
    assert!(w.surviving_share(&Choice { copies: 1, ..two }, 1) < 0.999);
}

#[test]
fn replicas_need_space_and_separate_machines() {
    let w = World::default();
    let c = |machines, copies| Choice { machines, copies, ..designs_in_brief()[1] };
    assert_near(w.replica_share_stored(&c(3, 3)), 1.0);
    assert_near(w.replica_share_stored(&c(2, 3)), 2.0 / 3.0);
    assert_near(w.replica_share_stored(&c(6, 6)), 1.0);
    assert!(w.replica_share_stored(&c(5, 0)) <= 1.0);
    assert_near(w.surviving_share(&c(6, 3), 2), 1.0);
    assert_near(w.surviving_share(&c(6, 2), 2), 1.0 - 1.0 / 15.0);
    assert_near(w.surviving_share(&c(6, 1), 1), 5.0 / 6.0);
    assert_near(w.surviving_share(&c(6, 3), 0), 1.0);
    assert_near(w.surviving_share(&c(1, 1), 2), 0.0);
}

#[test]
fn skewed_reads_find_more_metadata_in_memory() {
    let files = designs_in_brief()[0];
    let uniform = World::default();
    let skewed = World { skew: 0.5, ..uniform };
    assert!(skewed.in_memory(&files) > uniform.in_memory(&files));
    assert_near(uniform.in_memory(&Choice { memory: gb(300), ..files }), 1.0);
}
