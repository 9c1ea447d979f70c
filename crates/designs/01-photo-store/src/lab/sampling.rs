//! Samples the pod's queues and its two resources, second by second, for the essay's system figure.

use crate::lab;
use crate::model::sizing::{DISKS, Layout, P99_SLO};
use crate::model::system::{Pod, PodRun};
use design_kit::lab::{KnobValues, SEED};
use design_kit::recording::Samples;
use design_kit::slices::{SLICE, Slice};
use judge::Percent;
use sim::parts::ratio;
use sim::{Time, secs, us};
use std::iter::once;

/// The picture has a place for this many machines. The first is the one that is down.
const PLACES: usize = 7;

/// Samples the first `until` seconds of the lab's needles pod. Its request rates are the workload's means.
///
/// # Errors
/// Fails if the run ends before then, or if the picture can't show the pod or its reads.
pub fn sample(values: &KnobValues, until: f64) -> Result<Samples, String> {
    let pod = lab::pod(values, Layout::Needles);
    if pod.phases.iter().all(|phase| phase.until.as_secs() <= until) {
        return Err(format!("the run ends too soon to sample second {until}"));
    }
    if pod.machines_down != 1 || pod.choice.machines as usize > PLACES {
        return Err(format!("the picture shows up to {PLACES} machines, with one down"));
    }
    if pod.world.operations_per_read(&pod.choice) > 1.0 {
        return Err("the picture shows one disk operation per read; raise memory".into());
    }
    let times = (0..=until as u64).map(secs);
    let mut run = PodRun::new(&pod, SEED).with_slices();
    let queues_at = |at| {
        run.sim.run_until(at);
        run.reads_at_live_disks().map(|reads| reads as u64).collect()
    };
    let queues: Vec<Vec<u64>> = times.clone().map(queues_at).collect();
    let run = run.finish();
    if run.totals().iter().any(|totals| totals.readable() < 1.0) {
        return Err("some reads fail, which the picture can't show".into());
    }

    let mut samples = Samples::new("s");
    for ((at, queues), slow) in times.zip(queues).zip(slow_shares(&run)) {
        let hits = hit_rate_at(&pod, at);
        samples.frame(at.as_secs());
        add_traffic(&mut samples, &pod, hits);
        add_resources(&mut samples, &pod);
        add_queues(&mut samples, &pod, &queues);
        samples.percent("slow", slow);
        // The SLO is for the p99 latency.
        samples.flag("misses_slo", slow > 0.01);
        samples.event("start", true);
        samples.event("dropped", hits.0 < pod.world.hit_rate.0);
    }
    Ok(samples)
}

/// Where two phases meet, this is the lower rate, so that a drop includes both its first frame and its last.
fn hit_rate_at(pod: &Pod, at: Time) -> Percent {
    let ended_before = pod.phases.partition_point(|phase| phase.until < at);
    let ended_by = pod.phases.partition_point(|phase| phase.until <= at);
    Percent(pod.phases[ended_before].hit_rate.0.min(pod.phases[ended_by].hit_rate.0))
}

fn working_disks(pod: &Pod) -> f64 {
    f64::from((pod.choice.machines - pod.machines_down) * DISKS)
}

/// How many reads a disk serves, on average, in the time that the SLO allows.
fn reads_within_slo(pod: &Pod) -> u64 {
    (P99_SLO.as_secs() * pod.world.disk_iops()).round() as u64
}

fn add_traffic(samples: &mut Samples, pod: &Pod, hits: Percent) {
    samples.whole("requests", pod.world.requests);
    samples.percent("hit_rate", hits.fraction());
    samples.flag("has_dropped", hits.0 < pod.world.hit_rate.0);
    samples.whole("reads", pod.world.reads(hits));
    samples.flag(
        "is_overloaded",
        pod.world.read_load(&pod.choice, hits, pod.machines_down) > 1.0,
    );
    // A slow read still succeeds.
    samples.percent("failing", 0.0);
}

fn add_resources(samples: &mut Samples, pod: &Pod) {
    let (machines, terabytes_each) = (f64::from(pod.choice.machines), pod.world.space.0 / 1e12);
    let full_machines = pod.world.disks(&pod.choice).space / f64::from(DISKS);
    samples.whole("machines", machines);
    samples.whole("down", pod.machines_down.into());
    samples.whole("space", machines * terabytes_each);
    samples.whole("used", full_machines * terabytes_each);
    samples.whole("disks", working_disks(pod));
    samples.whole("capacity", working_disks(pod) * pod.world.disk_iops());
}

fn add_queues(samples: &mut Samples, pod: &Pod, queues: &[u64]) {
    let (mut timely, mut late) = ([0; PLACES], [0; PLACES]);
    for (disk, reads) in queues.iter().enumerate() {
        let (place, excess) = (1 + disk / DISKS as usize, reads.saturating_sub(reads_within_slo(pod)));
        timely[place] += reads - excess;
        late[place] += excess;
    }
    for place in 1..PLACES {
        let number = place + 1;
        samples.flag(&format!("has_{number}"), place < pod.choice.machines as usize);
        samples.whole(&format!("queued_{number}"), (timely[place] + late[place]) as f64);
    }
    samples.counts("timely", timely);
    samples.counts("late", late);
    let longest = queues.iter().copied().max().unwrap_or_default();
    samples.whole("longest", longest as f64);
    samples.whole("longest_wait", 1e3 * longest as f64 / pod.world.disk_iops());
    samples.flag("is_too_long", longest > reads_within_slo(pod));
}

/// For each whole second of a finished run, the share of the previous second's reads that took longer than the SLO.
fn slow_shares(run: &PodRun) -> impl Iterator<Item = f64> {
    let seconds = run.slices().chunks((secs(1).as_ns() / SLICE.as_ns()) as usize);
    once(0.0).chain(seconds.map(slow_share))
}

fn slow_share(slices: &[Slice]) -> f64 {
    let times = slices.iter().flat_map(|slice| &slice.times_us);
    let slow = times.clone().filter(|time| us(u64::from(**time)) > P99_SLO).count();
    ratio(slow as u64, times.count() as u64)
}
