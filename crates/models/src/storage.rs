//! Object store sizing: disks for space, IOPS and memory, replication overhead and loss rates.

mod transfer;

pub use transfer::{COPYING, FETCHES, copy_time, fetch};

use crate::{Model, count, exactly, out, real};

/// Disks needed for storage space.
///
/// Source: arithmetic.
///
/// # Errors
/// If space is needed but a disk provides none.
pub fn disks_for_space(objects: f64, bytes: f64, replicas: f64, disk_bytes: f64) -> Result<f64, String> {
    divided(objects * bytes * replicas, disk_bytes)
}

/// Disks needed to serve `reads` per second at maximum utilisation `busy`.
///
/// Source: arithmetic, by Little's law.
///
/// # Errors
/// If IOPS are needed but a disk provides none.
pub fn disks_for_operations(reads: f64, per_read: f64, disk_operations: f64, busy: f64) -> Result<f64, String> {
    divided(reads * per_read, disk_operations * busy)
}

/// Disks needed for their accompanying memory to hold the index of every replica.
///
/// Source: arithmetic.
///
/// # Errors
/// If a disk comes with no memory.
pub fn disks_for_memory(objects: f64, replicas: f64, index_bytes: f64, memory_bytes: f64) -> Result<f64, String> {
    divided(objects * replicas * index_bytes, memory_bytes)
}

/// Divides demand by per-disk capacity. Zero demand needs no disks.
fn divided(need: f64, of_one: f64) -> Result<f64, String> {
    match (need > 0.0, of_one > 0.0) {
        (false, _) => Ok(0.0),
        (true, true) => Ok(need / of_one),
        (true, false) => Err("no number of disks is enough if each provides none of a required resource".into()),
    }
}

/// Bytes stored per byte of data, when each replica is also protected by parity.
///
/// Source: arithmetic.
pub fn effective_replication_factor(replicas: f64, data: f64, parity: f64) -> f64 {
    replicas * (data + parity) / data
}

/// The annual loss rate of an object with n `replicas`, annual machine failure rate λ and repair time τ: n · λ^n ·
/// τ^(n−1). Assumes independent failures, λτ ≪ 1 and parallel repairs. Sequential repairs multiply it by (n−1)!.
///
/// Source: arithmetic; all replicas are down for a fraction (λτ)^n of the time, and such periods end at rate n ÷ τ.
pub fn losses_a_year(replicas: u32, failures: f64, repair_years: f64) -> f64 {
    (1..replicas).fold(f64::from(replicas) * failures, |rate, _| rate * failures * repair_years)
}

/// `storage.needs`
pub static NEEDS: Model = Model {
    id: "storage.needs",
    title: "Which determines the number of disks: space, IOPS or memory?",
    // Show only the general formula, because the specific ones are an exercise's answer.
    tex: r"D = \max_r \frac{\text{demand for resource } r}{\text{capacity of one disk for } r} \qquad \text{from } n,\ b,\ c,\ \lambda,\ k,\ B,\ \mu,\ \rho,\ i,\ M",
    source: "arithmetic",
    inputs: &[
        real("objects", "n", "Objects", "million", (0.0, 20.0, 1e9)),
        real("size", "b", "Object size", "KB", (0.0, 1000.0, 1e9)),
        real("copies", "c", "Replicas", "", (1.0, 2.0, 100.0)),
        real("reads", r"\lambda", "Peak read rate", "per second", (0.0, 500.0, 1e9)),
        real("per_read", "k", "Disk operations per read", "", (0.0, 2.0, 1000.0)),
        real("disk", "B", "Usable space per disk", "TB", (0.0, 4.0, 1e6)),
        real(
            "operations",
            r"\mu",
            "Operations per disk at 100% utilisation",
            "per second",
            (0.0, 100.0, 1e9),
        ),
        real("busy", r"\rho", "Maximum disk utilisation", "%", (0.0, 50.0, 100.0)),
        real(
            "index",
            "i",
            "Index size per object replica",
            "bytes",
            (0.0, 100.0, 1e9),
        ),
        real("memory", "M", "Memory per disk", "GB", (0.0, 2.0, 1e6)),
    ],
    outputs: &[
        out("for_space", "Disks needed for space", "", 1),
        out("for_operations", "Disks needed for IOPS", "", 1),
        out("for_memory", "Disks needed for memory", "", 1),
        out("most", "Minimum disks to meet all three needs", "", 0),
        out("full", "Space used with that many disks", "%", 0),
    ],
    run: |values| {
        let [
            objects,
            size,
            replicas,
            reads,
            per_read,
            disk,
            operations,
            busy,
            index,
            memory,
        ] = exactly(values)?;
        let objects = objects * 1e6;
        let space = disks_for_space(objects, size * 1e3, replicas, disk * 1e12)?;
        let work = disks_for_operations(reads, per_read, operations, busy / 100.0)?;
        let held = disks_for_memory(objects, replicas, index, memory * 1e9)?;
        let most = libm::ceil(space.max(work).max(held) - 1e-9);
        let full = if most > 0.0 { space / most * 100.0 } else { 0.0 };
        Ok(vec![space, work, held, most, full])
    },
};

/// `storage.density`
pub static DENSITY: Model = Model {
    id: "storage.density",
    title: "How many IOPS are available per terabyte?",
    tex: r"a = \frac{\mu}{B}, \qquad d = \frac{\lambda\, k}{T}",
    source: "arithmetic",
    inputs: &[
        real(
            "operations",
            r"\mu",
            "Operations per disk",
            "per second",
            (0.0, 80.0, 1e9),
        ),
        real("disk", "B", "Disk capacity", "TB", (0.001, 4.0, 1e6)),
        real("reads", r"\lambda", "Reads", "per second", (0.0, 4000.0, 1e9)),
        real("per_read", "k", "Disk operations per read", "", (0.0, 1.0, 1000.0)),
        real(
            "stored",
            "T",
            "Data stored, including all replicas",
            "TB",
            (0.001, 96.0, 1e9),
        ),
    ],
    outputs: &[
        out("per_tb", "Operations available per terabyte of disk", "per second", 1),
        out("wanted", "Operations needed per terabyte stored", "per second", 1),
    ],
    run: |values| {
        let [operations, disk, reads, per_read, stored] = exactly(values)?;
        Ok(vec![operations / disk, reads * per_read / stored])
    },
};

/// `storage.effective_copies`
pub static EFFECTIVE_COPIES: Model = Model {
    id: "storage.effective_copies",
    title: "What is the effective replication factor?",
    tex: r"r = c \cdot \frac{d + p}{d}",
    source: "arithmetic",
    inputs: &[
        real("copies", "c", "Replicas", "", (1.0, 3.0, 100.0)),
        count("data", "d", "Data disks or blocks per group", (1.0, 10.0, 1000.0)),
        count("parity", "p", "Parity disks or blocks per group", (0.0, 2.0, 1000.0)),
    ],
    outputs: &[
        out("effective", "Bytes stored per byte of data", "", 2),
        out("may_fail", "Failures tolerated per group", "", 0),
    ],
    run: |values| {
        let [replicas, data, parity] = exactly(values)?;
        Ok(vec![effective_replication_factor(replicas, data, parity), parity])
    },
};

/// `storage.losses`
pub static LOSSES: Model = Model {
    id: "storage.losses",
    title: "How often are all replicas lost?",
    tex: r"L = V\, c\; \lambda^{c}\, \tau^{\,c-1}",
    source: "arithmetic",
    inputs: &[
        count("copies", "c", "Replicas", (1.0, 3.0, 10.0)),
        real(
            "failures",
            r"\lambda",
            "Permanent failures per 100 machines",
            "a year",
            (0.0, 4.0, 1000.0),
        ),
        real(
            "repair",
            r"\tau",
            "Time to re-replicate a failed machine’s data",
            "hours",
            (0.0, 24.0, 8760.0),
        ),
        count(
            "volumes",
            "V",
            "Groups of objects stored on the same machines",
            (1.0, 2000.0, 1e12),
        ),
    ],
    outputs: &[
        out("losses", "Groups lost", "a year", 9),
        out("years", "Mean years between losses", "", 0),
    ],
    run: |values| {
        let [replicas, failures, repair, volumes] = exactly(values)?;
        let losses = volumes * losses_a_year(replicas as u32, failures / 100.0, repair / 8_760.0);
        if losses <= 0.0 {
            return Err(
                "no data is lost if machines never fail or are re-replicated instantly, so the time between losses is undefined".into(),
            );
        }
        Ok(vec![losses, 1.0 / losses])
    },
};

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn bottleneck_resource_determines_the_disk_count() {
        let out = NEEDS
            .call(&[450.0, 80.0, 3.0, 4_200.0, 1.0, 3.0, 100.0, 70.0, 10.0, 4.0])
            .unwrap();
        assert_eq!(out[0], 36.0);
        assert!((out[1] - 60.0).abs() < 1e-9);
        assert!((out[2] - 3.375).abs() < 1e-9);
        assert_eq!((out[3], out[4]), (60.0, 60.0));
        // Zero demand needs no disks, even if they have zero capacity.
        assert_eq!(disks_for_memory(0.0, 3.0, 10.0, 0.0), Ok(0.0));
        assert!(disks_for_operations(1.0, 1.0, 100.0, 0.0).is_err());
    }

    #[test]
    fn replication_and_parity_overheads_multiply() {
        assert!((EFFECTIVE_COPIES.call(&[3.0, 10.0, 2.0]).unwrap()[0] - 3.6).abs() < 1e-12);
        assert_eq!(EFFECTIVE_COPIES.call(&[1.0, 6.0, 0.0]).unwrap(), [1.0, 0.0]);
    }

    #[test]
    fn iops_per_terabyte() {
        assert_eq!(DENSITY.call(&[80.0, 4.0, 1_000.0, 3.0, 100.0]).unwrap(), [20.0, 30.0]);
    }

    #[test]
    fn loss_rate_matches_the_markov_model() {
        // Two replicas: the published mean time to data loss of a mirrored pair, MTTF² ÷ (2 MTTR).
        let (failures, repair) = (0.04, 1.0 / 365.0);
        let pair = 1.0 / losses_a_year(2, failures, repair);
        assert!((pair - (1.0 / failures) * (1.0 / failures) / (2.0 * repair)).abs() < 1e-6 * pair);
        assert_eq!(losses_a_year(1, failures, repair), failures);
        assert!(losses_a_year(3, failures, repair) < losses_a_year(2, failures, repair) / 1_000.0);
        assert!(LOSSES.call(&[3.0, 0.0, 24.0, 10.0]).is_err());
    }
}
