//! The lab: files and needles on the same machines, on the same reads, while the edge's hit rate falls for a while.

use super::front::{ANSWERS, FRONT};
use super::pair::{Names, Pair, Reported};
use super::sizing::{Choice, Layout, World};
use super::system::{Phase, Pod};
use super::units::{Bytes, gb, kb};
use crate::lab::{ASSUMPTION, Fact, MapOf, Run, SETTING, Typed, View, knobs, lab, measured, watched};
use crate::manifest::Axis;
use crate::replay::sentence;
use judge::percent;
use sim::{Time, secs};

knobs! {
    pub(super) struct Knobs;
    machines: ("Machines", "", 1.0..=60.0 by 1.0, 6.0, SETTING, &[], "How many machines the pod has, each with 12 disks. Both layouts get the same number.", "the pod has {} machines", &[(1.0, "the pod has one machine")]);
    memory: ("Memory per machine", "GB", 1.0..=256.0 by 1.0, 48.0, SETTING, &[], "How much memory each machine has for the metadata of its images.", "each machine has {} of memory", &[]);
    copies: ("Replicas", "", 1.0..=6.0 by 1.0, 3.0, SETTING, &[], "How many machines store each image.", "each image has {} replicas", &[(1.0, "each image has one replica")]);
    requests: ("Request rate at the edge", "per s", 500.0..=100_000.0 by 500.0, 21_000.0, SETTING, &[], "How many requests reach the edge cache per second.", "the edge gets {n} requests/s", &[]);
    hit_rate: ("Edge hit rate", "%", 0.0..=99.0 by 1.0, 90.0, SETTING, &[], "The percentage of requests that the edge cache serves without reading from the store.", "the hit rate is {}", &[(0.0, "every request misses the edge cache")]);
    fall: ("Hit rate drops by", "points", 0.0..=50.0 by 1.0, 10.0, SETTING, &[(0.0, "not at all")], "How many percentage points lower the hit rate is from 10 s to 30 s into the run.", "the hit rate drops by {}", &[(0.0, "the hit rate does not drop"), (1.0, "the hit rate drops by one point")]);
    machines_lost: ("Machines down", "", 0.0..=3.0 by 1.0, 0.0, SETTING, &[(0.0, "none")], "How many machines are down for the whole run.", "{} machines are down", &[(0.0, "all machines are up"), (1.0, "one machine is down")]);
    images: ("Images", "million", 10.0..=5_000.0 by 10.0, 450.0, SETTING, &[], "How many images the pod holds, not counting replicas.", "the pod holds {n} million images", &[]);
    image_size: ("Image size", "KB", 2.0..=200.0 by 1.0, 80.0, ASSUMPTION, &[], "The average size of an image.", "images average {}", &[]);
    file_lookups: ("Lookups per file", "", 1.0..=9.0 by 1.0, 2.0, ASSUMPTION, &[], "How many disk operations it takes to find a file when none of its metadata is in memory.", "finding a file takes {} lookups", &[(1.0, "finding a file takes one lookup")]);
    operation: ("Mean disk operation time", "ms", 0.1..=30.0 by 0.1, 10.0, ASSUMPTION, &[], "The mean time for one disk operation. Times are uniformly distributed between 30% and 170% of the mean.", "a disk operation takes {}", &[]);
    skew: ("Read skew", "", 0.0..=0.9 by 0.1, 0.0, ASSUMPTION, &[(0.0, "none")], "How strongly the reads that reach the store favour popular photos. With no skew, all photos are read equally often.", "the read skew is {}", &[(0.0, "all photos are read equally often")]);
    space: ("Usable space per machine", "TB", 1.0..=200.0 by 1.0, 36.0, ASSUMPTION, &[], "The total usable space on a machine's 12 disks.", "each machine has {} of space", &[]);
    pods: ("Pods that share the software", "", 1.0..=100.0 by 1.0, 50.0, ASSUMPTION, &[], "How many pods share the cost of the custom software for needles.", "{} pods share the software", &[(1.0, "one pod pays for the software")]);
    memory_price: ("Price of memory", "$ a GB", 1.0..=200.0 by 1.0, 40.0, ASSUMPTION, &[], "The price of 1 GB of memory.", "memory costs ${n} per GB", &[]);
}

/// The hit rate falls here …
const FALL_FROM: Time = secs(10);
/// … and rises again here.
const FALL_UNTIL: Time = secs(30);
/// The phase of the fall.
const FALL: usize = 2;

lab!(
    "One pod, two layouts",
    "A pod of storage machines serves reads for 60 s, once with its images stored as files and once with them packed into large volumes as “needles”. From 10 s to 30 s, the hit rate of the edge cache in front of the pod can drop. Both layouts get the same number of machines, the same memory and the same reads.",
    MapOf { across: "machines", down: "memory", result: "p99_files" }
);

fn start(value: Knobs, seed: u64) -> Box<dyn Run> {
    let fallen = value.fall > 0.0;
    let when = if fallen {
        "while the hit rate was low"
    } else {
        "between 10 s and 30 s"
    };
    let reported = Reported { phase: FALL, when: sentence(when), caption: format!("Reads that arrived {when}") };
    let sides =
        [(FILES, Layout::Files), (NEEDLES, Layout::Needles)].map(|(names, layout)| (names, pod(&value, layout)));
    let mut pair = Pair::new(sides, reported, seed);
    pair.shaded = fallen.then_some("lower hit rate");
    watched(pair, Pair::advance, Pair::share_done, view, Pair::watched)
}

const FILES: Names = Names { key: "files", legend: "files", label: "files", subject: "the files layout" };
const NEEDLES: Names = Names { key: "needles", legend: "needles", label: "needles", subject: "the needles layout" };

/// The pod that knob values stand for.
fn pod(value: &Knobs, layout: Layout) -> Pod {
    let mean = value.operation;
    let world = World {
        images: value.images * 1e6,
        image: kb(value.image_size),
        requests: value.requests,
        hits: percent(value.hit_rate),
        fall: percent(value.fall),
        pods: value.pods,
        memory_price: super::Dollars(value.memory_price),
        space: Bytes(value.space * 1e12),
        operation: (Time::from_ms_f64(mean * 0.3), Time::from_ms_f64(mean * 1.7)),
        skew: value.skew,
        file_lookups: value.file_lookups as u32,
    };
    let choice = Choice {
        layout,
        machines: value.machines as u32,
        copies: value.copies as u32,
        memory: gb(value.memory),
    };
    let phase = |until, hits| Phase { until, hits };
    Pod {
        choice,
        lost: value.machines_lost as u32,
        phases: vec![
            phase(secs(1), world.hits),
            phase(FALL_FROM, world.hits),
            phase(FALL_UNTIL, world.bad_hits()),
            phase(secs(60), world.hits),
        ],
        world,
    }
}

/// Machines, copies and memory of a choice as knobs of the lab, as typed.
pub(super) fn typed(c: &Choice) -> Typed {
    Typed::of(&LAB)
        .and("machines", f64::from(c.machines))
        .and("copies", f64::from(c.copies))
        .and("memory", c.memory.as_gb())
}

/// What both sides show, and how the fall compares with what was before it.
fn view(pair: &Pair) -> View {
    let mut view = pair.view();
    // The peak before the fall, and how long the fall is felt afterwards.
    let before = pair.totals(1);
    let slow = pair.slow_after(FALL);
    for (i, Names { key, label, .. }) in [FILES, NEEDLES].into_iter().enumerate() {
        let facts = &mut view.facts;
        measured! { facts, i, key, label;
            Performance "p99_before" "p99 read latency before the drop" => before[i].times.quantile(0.99).as_ms(), "ms", 0;
            Cost "busy_before" "Disk utilisation before the drop" => before[i].busy() * 100.0, "%", 0;
            Failure "slow_after" "Time for median latency to return to 100 ms or less after the drop ends", "Recovery time" => slow[i], "s", 1;
        }
    }
    let rate = |t: &super::system::Totals, seconds: f64| t.reads as f64 / seconds;
    let growth = rate(&pair.totals(FALL)[0], (FALL_UNTIL - FALL_FROM).as_secs()) / rate(&before[0], 9.0).max(1e-9);
    let label = "Factor by which the store's read rate grows during the drop";
    let fact = Fact::new("growth", label, growth, "", 2);
    view.facts
        .push(fact.in_table(Axis::Failure, label, 0).short("Growth in read rate"));
    view
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab::checks;

    #[test]
    fn as_it_opens_it_is_the_briefs_pod() {
        let value = Knobs::of(&[]);
        let pod = pod(&value, Layout::Files);
        assert_eq!(pod.world, World::default());
        assert_eq!(pod.choice, super::super::sizing::on_the_table()[0]);
    }

    #[test]
    fn a_run_in_slices_equals_a_run_at_once() {
        checks::slices_equal_the_whole(&LAB, &[("requests", "4000"), ("machines", "2")], 20_000);
    }

    #[test]
    fn extreme_knobs_still_draw() {
        checks::extreme_knobs_draw(&LAB, &[("requests", "1000"), ("machines", "2")]);
    }
}
