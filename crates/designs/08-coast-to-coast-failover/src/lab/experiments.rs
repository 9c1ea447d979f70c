//! Simulations that the ledger recomputes.

use crate::lab::knobs::PERMANENT_LOSS;
use crate::lab::parameters::Parameters;
use crate::model::system::{Outcome, run_once};
use design_kit::merge_runs;
use models::{Input, Model, exactly, input, output};

/// The experiments of this design.
pub static ALL: &[Model] = &[CUT, LOSS];

const WRITES: Input = input("writes", "Writes", "per second", (10.0, 500.0, 1_400.0), false);
const LAG: Input = input("lag", "Replication lag", "s", (0.0, 0.3, 5.0), false);

/// The East is partitioned from the other sites.
pub const CUT: Model = Model {
    id: "coast_to_coast_failover.cut",
    title: "Stranded writes and downtime when the primary's site is partitioned (simulated)",
    tex: "",
    source: "github2018 for the architecture; you choose the timeouts and the load",
    inputs: &[
        input("cut", "Length of the partition", "s", (1.0, 43.0, 600.0), false),
        input("promote_after", "Promote after", "s", (1.0, 10.0, 600.0), false),
        input("freeze_after", "Freeze after", "s", (1.0, 600.0, 600.0), false),
        WRITES,
        input(
            "east_share",
            "Writes from the partitioned site",
            "%",
            (0.0, 80.0, 100.0),
            false,
        ),
        LAG,
    ],
    outputs: &[
        output("stranded", "Stranded writes", "", 0),
        output("down", "Write downtime (weighted)", "s", 1),
        output("repair", "Repair time", "h", 1),
    ],
    run: |v| {
        let [partition, promote_after, freeze_after, writes, east_share, lag] = exactly(v)?;
        let lag = lag * 1_000.0;
        let o = run(Parameters {
            partition,
            promote_after,
            freeze_after,
            writes,
            east_share,
            lag,
            ..Parameters::default()
        });
        Ok(vec![o.stranded_per_run(), o.downtime().as_secs(), o.repair()])
    },
};

/// The primary's databases are permanently lost.
pub const LOSS: Model = Model {
    id: "coast_to_coast_failover.loss",
    title: "Lost writes and downtime when the primary's databases are lost (simulated)",
    tex: "",
    source: "github2018 for the architecture; you choose the timeouts and the load",
    inputs: &[
        input("promote_after", "Promote after", "s", (1.0, 10.0, 120.0), false),
        WRITES,
        LAG,
    ],
    outputs: &[
        output("stranded", "Lost writes", "", 0),
        output("down", "Write downtime", "s", 1),
    ],
    run: |v| {
        let [promote_after, writes, lag] = exactly(v)?;
        let lag = lag * 1_000.0;
        let o = run(Parameters {
            partition: 0.0,
            outage: PERMANENT_LOSS,
            promote_after,
            writes,
            lag,
            ..Parameters::default()
        });
        Ok(vec![o.stranded_per_run(), o.downtime().as_secs()])
    },
};

/// Runs the lab's timeout policy, allowing up to 10 s of replication lag.
fn run(parameters: Parameters) -> Outcome {
    let rule = Parameters { max_lag: 10.0, ..parameters }.policy();
    // Use fixed seeds, independent of any verdict's sample.
    merge_runs((1..=5).map(|seed| run_once(&parameters.setup(seed), &|| Box::new(rule), seed)))
}
