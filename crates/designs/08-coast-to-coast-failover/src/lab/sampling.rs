//! Samples the two databases, their logs and each coast's writes, for the essay's system figures.

use crate::lab::parameters::{Parameters, from_seconds};
use crate::model::policy::Site;
use crate::model::system::journal::{BatchEntry, BatchStep};
use crate::model::system::{FailoverRun, SiteFault, SiteFaultKind, Way};
use design_kit::journal;
use design_kit::lab::{KnobValues, SEED};
use design_kit::recording::Samples;
use sim::Time;
use sim::parts::ratio;
use std::collections::BTreeMap;

/// Seconds between frames.
const STEP: f64 = 0.5;
const COASTS: [(Site, &str); 2] = [(Site::East, "east"), (Site::West, "west")];

/// The databases at one moment. Pairs are the East's and the West's.
struct Frame {
    at: Time,
    leads: [bool; 2],
    is_east_frozen: bool,
    on_both: u64,
    only_here: [u64; 2],
}

impl Frame {
    fn of(run: &FailoverRun, at: Time) -> Frame {
        let stores = COASTS.map(|(site, _)| run.store(site));
        let on_both = stores[0].writes_in(run.replicated_entries());
        Frame {
            at,
            leads: stores.map(|store| store.leads()),
            is_east_frozen: stores[0].leads() && stores[0].is_frozen(),
            on_both,
            only_here: stores.map(|store| store.writes_in(usize::MAX) - on_both),
        }
    }

    /// What decides where writes go, and whether they succeed.
    fn state(&self, fault: &SiteFault) -> impl PartialEq + use<> {
        (
            self.leads,
            self.is_east_frozen,
            self.at >= fault.from,
            self.at >= fault.end(),
        )
    }
}

struct Batch {
    writes: u64,
    to: Site,
    is_acknowledged: bool,
}

/// The East's batches and the West's, by the time when they were sent.
type Batches = [BTreeMap<Time, Batch>; 2];

/// Samples the first `until` seconds with the lab's timeouts.
///
/// # Errors
/// Fails if the run ends before then, or has a fault that the samples can't describe.
pub fn sample(values: &KnobValues, until: f64) -> Result<Samples, String> {
    let parameters = Parameters::from_knobs(values);
    let setup = parameters.setup(SEED);
    let fault = match setup.faults[..] {
        [
            fault @ (SiteFault { kind: SiteFaultKind::Partition(Way::Both), .. }
            | SiteFault { kind: SiteFaultKind::Outage, lasting: Time::MAX, .. }),
        ] => fault,
        _ => return Err("the samples describe one two-way partition, or the permanent loss of the East".into()),
    };
    if until > setup.end.as_secs() {
        let end = setup.end.as_secs();
        return Err(format!("the run ends after {end} s; record less of it"));
    }
    let mut run = FailoverRun::new(&setup, || Box::new(parameters.policy()), SEED);
    let times = (1..=(until / STEP) as u32).map(|frame| from_seconds(f64::from(frame) * STEP));
    let (frames, batches) = journal::fold(|| run.frames(times, Frame::of), note);
    let mut samples = Samples::new("s");
    for (index, frame) in frames.iter().enumerate() {
        samples.frame(frame.at.as_secs());
        add_databases(&mut samples, frame, &fault, setup.writes_per_s);
        // Rates must describe this frame's state, so they come from before it if the state is about to change.
        let is_changing = frames
            .get(index + 1)
            .is_some_and(|next| next.state(&fault) != frame.state(&fault));
        // A freeze can be followed at once by a promotion, and the step before the freeze still has acknowledgements.
        let has_just_frozen = frame.is_east_frozen && !frames[index.saturating_sub(1)].is_east_frozen;
        let rates_from = if is_changing && !has_just_frozen {
            frame.at - from_seconds(STEP)
        } else {
            frame.at
        };
        add_writes(&mut samples, frame.at, rates_from, &batches);
    }
    Ok(samples)
}

fn note(batches: &mut Batches, _: Time, entry: &BatchEntry) {
    let coast = &mut batches[usize::from(entry.coast == Site::West)];
    match entry.step {
        BatchStep::Sent { writes, to } => {
            coast.insert(entry.sent, Batch { writes: writes.into(), to, is_acknowledged: false });
        }
        BatchStep::Acknowledged => coast.get_mut(&entry.sent).expect("it was sent").is_acknowledged = true,
    }
}

fn add_databases(samples: &mut Samples, frame: &Frame, fault: &SiteFault, write_rate: f64) {
    let Frame { at, leads: [east_leads, is_promoted], is_east_frozen, on_both, only_here } = *frame;
    let is_destroyed = fault.kind == SiteFaultKind::Outage && at >= fault.from;
    let is_cut = !is_destroyed && (fault.from..fault.end()).contains(&at);
    let is_healed = !is_destroyed && at >= fault.end();
    samples.event("start", true);
    for (name, is_set) in [
        ("cut", is_cut),
        ("destroyed", is_destroyed),
        ("frozen", is_east_frozen),
        ("promoted", is_promoted),
        ("demoted", !east_leads),
    ] {
        samples.flag(name, is_set);
        samples.event(name, is_set);
    }
    samples.flag("east_unavailable", is_destroyed || is_east_frozen);
    samples.flag("east_unreachable", is_destroyed || is_cut);
    // In steady state, the replica lacks less than a second's writes.
    samples.event(
        "caught_up",
        is_healed && !is_promoted && (only_here[0] as f64) < write_rate,
    );
    samples.whole("on_both", on_both as f64);
    // Writes that only the East has are stranded once the West's history replaces its own.
    let [unreplicated, stranded] = if is_promoted {
        [0, only_here[0]]
    } else {
        [only_here[0], 0]
    };
    samples.whole("unreplicated", unreplicated as f64);
    samples.whole("stranded", stranded as f64);
    samples.whole("new_history", only_here[1] as f64);
}

/// Rates are in writes/s, for the writes that are sent in one step from `rates_from`.
fn add_writes(samples: &mut Samples, at: Time, rates_from: Time, batches: &Batches) {
    let count = |coast: usize, counts: &dyn Fn(&Batch) -> bool| -> u64 {
        let sent = batches[coast]
            .range(rates_from..rates_from + from_seconds(STEP))
            .map(|(_, batch)| batch);
        sent.filter(|batch| counts(batch)).map(|batch| batch.writes).sum()
    };
    for (coast, (home, from)) in COASTS.into_iter().enumerate() {
        let [all, failed] = [count(coast, &|_| true), count(coast, &|batch| !batch.is_acknowledged)];
        samples.percent(&format!("{from}_failing"), ratio(failed, all));
        let local_acks = count(coast, &|batch| batch.to == home && batch.is_acknowledged);
        samples.whole(&format!("{from}_acks"), local_acks as f64 / STEP);
        for (site, to) in COASTS {
            let writes = count(coast, &|batch| batch.to == site);
            samples.whole(&format!("{from}_to_{to}"), writes as f64 / STEP);
        }
    }
    let accepted = |coast| count(coast, &|batch| batch.to == Site::East && batch.is_acknowledged);
    samples.whole("east_accepts", (accepted(0) + accepted(1)) as f64 / STEP);
    let so_far = batches
        .iter()
        .flat_map(|coast| coast.range(..at))
        .map(|(_, batch)| batch);
    let failed: u64 = so_far
        .filter(|batch| !batch.is_acknowledged)
        .map(|batch| batch.writes)
        .sum();
    samples.whole("failed", failed as f64);
}
