//! Simulations of published results, which the ledger recomputes.

use crate::model::random_quorums::random_quorum_miss_rate;
use crate::model::rules;
use crate::model::system::{Delays, Paired, Pairs, Settings, Setup, StoreRun, When, Work};
use design_kit::lab::SEED;
use models::{Input, Model, Output, exactly, input, output};
use sim::{Time, ms, ns};

/// The experiments of this design.
pub static ALL: &[Model] = &[SOLID_STATE, DISK, YAMMER, WIDE_AREA, DRAWN, SUM];

const N: Input = input("copies", "Replicas (N)", "", (1.0, 3.0, 16.0), true);
const R: Input = input("read", "Replies that a read waits for (R)", "", (1.0, 1.0, 16.0), true);
const W: Input = input(
    "write",
    "Acknowledgements that a write waits for (W)",
    "",
    (1.0, 1.0, 16.0),
    true,
);
const GAP: Input = input(
    "after",
    "Delay between a successful write and the read",
    "ms",
    (0.0, 0.0, 10_000.0),
    false,
);
const PAIRS: Input = input("pairs", "Write–read pairs", "", (1_000.0, 200_000.0, 1_000_000.0), true);

const INPUTS: &[Input] = &[N, R, W, GAP, PAIRS];
const OUTPUTS: &[Output] = &[
    output("fresh", "Reads that see the write", "%", 2),
    output("visible", "Time until 99.9% of reads see the write", "ms", 1),
    output("read_time", "p99.9 read latency", "ms", 2),
    output("write_time", "p99.9 write latency", "ms", 2),
];

/// A model that measures the freshness and latency of a simulated store.
const fn store(id: &'static str, title: &'static str, run: fn(&[f64]) -> Result<Vec<f64>, String>) -> Model {
    Model { id, title, tex: "", source: "bailis2012", inputs: INPUTS, outputs: OUTPUTS, run }
}

/// The published simulation of LinkedIn's store on SSDs.
pub const SOLID_STATE: Model = store("quorum_store.solid_state", "Simulated store on SSDs", |v| {
    measure(v, Delays::solid_state())
});
/// LinkedIn's store on spinning disks.
pub const DISK: Model = store("quorum_store.disk", "Simulated store on spinning disks", |v| {
    measure(v, Delays::disk())
});
/// Yammer's store, with the paper's exponent.
pub const YAMMER: Model = store("quorum_store.yammer", "Simulated store with Yammer's delays", |v| {
    measure(v, Delays::yammer())
});
/// Replicas in three regions.
pub const WIDE_AREA: Model = store("quorum_store.wide_area", "Simulated store across three regions", |v| {
    measure(v, Delays::wide_area())
});

fn measure(values: &[f64], delays: Delays) -> Result<Vec<f64>, String> {
    let [copies, read, write, after, pairs] = exactly(values)?;
    if read.max(write) > copies {
        return Err("R and W cannot exceed the number of replicas".into());
    }
    let settings = Settings::of(copies as u32, read as u32, write as u32);
    // Split the work into ten runs to limit the memory that each one needs.
    let (pairs, read) = ((pairs / 10.0) as u32, When::After(Time::from_ms_f64(after)));
    let work = Work::Pairs(Pairs { pairs, interval: ns(100_000), read, ..Pairs::default() });
    let setup = Setup { settings, delays, work, write_timeout: ms(60_000), ..Setup::default() };
    let mut all = Paired::default();
    let mut waits = Vec::new();
    for part in 0..10 {
        let run = StoreRun::new(&setup, &rules::always_repair, SEED + part).finish();
        all.merge(&run.paired());
        waits.extend(run.visible_after());
    }
    waits.sort_by(f64::total_cmp);
    let visible = waits.get(waits.len() * 999 / 1_000).copied().unwrap_or(0.0).max(0.0);
    Ok(vec![
        100.0 * (1.0 - all.stale()),
        visible,
        all.read_times.quantile(0.999).as_ms(),
        all.write_times.quantile(0.999).as_ms(),
    ])
}

/// The published k-staleness, measured with random quorums.
pub const DRAWN: Model = Model {
    id: "quorum_store.drawn",
    title: "Reads that see one of the latest versions, with random quorums",
    tex: "",
    source: "bailis2012",
    inputs: &[N, R, W, input("versions", "Versions", "", (1.0, 1.0, 20.0), true)],
    outputs: &[output("fresh", "Reads that see one of those versions", "%", 2)],
    run: |values| {
        let [copies, read, write, versions] = exactly(values)?;
        if read.max(write) > copies {
            return Err("R and W cannot exceed the number of replicas".into());
        }
        let missed = random_quorum_miss_rate(copies as u32, read as u32, write as u32, versions as u32);
        Ok(vec![100.0 * (1.0 - missed)])
    },
};

/// The sum of four published percentages.
pub const SUM: Model = Model {
    id: "quorum_store.sum",
    title: "Sum of the published percentages",
    tex: "",
    source: "decandia2007",
    inputs: &[
        input("one", "One version", "%", (0.0, 99.94, 100.0), false),
        input("two", "Two versions", "%", (0.0, 0.000_57, 100.0), false),
        input("three", "Three versions", "%", (0.0, 0.000_47, 100.0), false),
        input("four", "Four versions", "%", (0.0, 0.000_09, 100.0), false),
    ],
    outputs: &[
        output("sum", "Total", "%", 5),
        output("several", "More than one version", "%", 5),
        output("missing", "Unaccounted for", "%", 5),
    ],
    run: |values| {
        let [one, two, three, four] = exactly(values)?;
        let several = two + three + four;
        Ok(vec![one + several, several, 100.0 - one - several])
    },
};
