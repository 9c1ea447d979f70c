//! Describes a failure that shows no misconception.

use super::{Evidence, PRICE, READS_P99, pod, time};
use crate::model::sizing::{Layout, MAX_UTILISATION};
use crate::model::system::Pod;
use design_kit::divergence::{Series, Signal, Worse};
use design_kit::format::fraction;
use design_kit::trial::Objective;

/// Whether reads took one disk operation each, as they do when all the metadata is in memory.
fn reads_take_one_operation(e: &Evidence) -> bool {
    e.operations_per_read() < 1.02
}

/// Whether the other layout costs less, when each has the machines and memory that suit it best.
fn other_layout_is_cheaper(Pod { world, choice, machines_down, .. }: &Pod) -> bool {
    let [files, needles] = [Layout::Files, Layout::Needles].map(|layout| {
        let offers = world.candidates(layout, choice.copies, *machines_down);
        offers.first().map_or(f64::INFINITY, |(price, _)| price.0)
    });
    match choice.layout {
        Layout::Files => needles < files,
        Layout::Needles => files < needles,
    }
}

/// The guiding question.
pub(super) fn question(e: &Evidence, unmet: &Objective) -> &'static str {
    // If the disks would be too busy even at one operation per read, memory is not the first thing to fix.
    let lookups_matter = !reads_take_one_operation(e)
        && (e.operations_per_read() > 1.2 || e.utilisation() / e.operations_per_read() < MAX_UTILISATION + 0.05);
    if *unmet == READS_P99 && lookups_matter {
        return match pod(e).choice.layout {
            Layout::Needles => {
                "why do some reads take more than one operation, and what would each machine need to prevent that?"
            }
            Layout::Files => {
                "how many disk operations does each read perform in sequence, and which of them would more memory \
                 eliminate?"
            }
        };
    }
    if *unmet == PRICE && other_layout_is_cheaper(pod(e)) {
        return "what does each of the two layouts cost for this service, with the machines and memory that suit it \
                best?";
    }
    unmet.ask
}

/// The fraction of the pod's space that its replicas need. It exceeds 1 if they don't fit.
fn space_needed(e: &Evidence) -> f64 {
    let Pod { world, choice, .. } = pod(e);
    world.images * f64::from(choice.copies) * world.image / (f64::from(choice.machines.max(1)) * world.space)
}

/// What the choice costs, how much of each resource it uses, and how it performed.
pub(super) fn summary(e: &Evidence) -> String {
    let Pod { world, choice, machines_down, .. } = pod(e);
    let machines = if choice.machines == 1 { "machine" } else { "machines" };
    let mut purchase = format!(
        "the pod had {} {machines} and cost {}",
        choice.machines,
        world.price(choice)
    );
    if e.latencies.is_empty() {
        return format!("{purchase}, and no reads completed");
    }
    let (left, room) = (
        world.surviving_share(choice, *machines_down),
        world.replica_share_stored(choice),
    );
    if room < 0.9995 {
        purchase += &format!(", with space for only {} of the replicas", fraction(room));
    } else if left < 0.9995 {
        purchase += &format!(
            ", and {} of the photos had no replica on a surviving machine",
            fraction(1.0 - left)
        );
    } else {
        purchase += &format!(", and the replicas filled {} of the space", fraction(space_needed(e)));
    }
    let qualifier = if e.readable() < 0.99 {
        " for successful reads"
    } else {
        ""
    };
    format!(
        "{purchase}. Each machine had {:.1} GB of memory for {:.1} GB of metadata. The pod averaged {:.2} disk \
         operations per read at {} disk utilisation, with a median latency of {} and a p99 of {}{qualifier}",
        choice.memory.as_gb(),
        world.index(choice).as_gb(),
        e.operations_per_read(),
        fraction(e.utilisation()),
        time(e.latencies.quantile(0.5)),
        time(e.latencies.quantile(0.99)),
    )
}

const fn percentage(name: &'static str, margin: f64) -> Signal {
    Signal { name, unit: "%", decimals: 1, worse: Worse::HigherBy(margin) }
}

const OPERATIONS: Signal = Signal {
    name: "the number of disk operations per read",
    unit: "",
    decimals: 2,
    worse: Worse::HigherBy(0.08),
};

/// The load is steady, so each signal has one value. The price is left out, because it would reveal the solution.
pub(super) fn series(e: &Evidence) -> Vec<Series> {
    vec![
        percentage("the share of reads that failed", 0.5)
            .overall(100.0 * (1.0 - e.readable()))
            .explaining(&["readable", "photos_left", "reads_p99"]),
        OPERATIONS.overall(e.operations_per_read()).explaining(&["reads_p99"]),
        percentage("disk utilisation", 8.0)
            .overall(100.0 * e.utilisation())
            .explaining(&["reads_p99"]),
        percentage("the share of disk space left empty", 15.0)
            .overall(100.0 * (1.0 - space_needed(e)).max(0.0))
            .explaining(&["price"]),
    ]
}
