//! Failover with asynchronous replication: stranded writes, split brain, downtime and recovery.

use super::{Model, exactly, out, real};

/// A network partition between a primary and its replica. Times are true seconds since the partition began.
///
/// During the partition, clients reach only their own side. The replica is promoted at `promote` if the partition is
/// still active, and the old primary stops accepting writes at `fence`. When the partition heals, all clients
/// immediately follow the newest primary.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Failover {
    /// Writes per second, at both sites together.
    pub rate: f64,
    /// The fraction of writes from the old primary's side.
    pub near: f64,
    /// Replication lag in seconds.
    pub lag: f64,
    /// The duration of the partition.
    pub cut: f64,
    /// When the old primary fences itself. Any value above `cut` means never.
    pub fence: f64,
    /// When the replica is promoted.
    pub promote: f64,
}

impl Failover {
    /// Whether the replica is promoted before the partition heals.
    pub fn promotes(&self) -> bool {
        self.promote < self.cut
    }

    /// Acknowledged writes stranded because they had not been replicated when the partition began.
    pub fn in_flight(&self) -> f64 {
        if self.promotes() { self.rate * self.lag } else { 0.0 }
    }

    /// Acknowledged writes stranded because the old primary accepted them during the partition.
    pub fn taken_alone(&self) -> f64 {
        if self.promotes() {
            self.rate * self.near * self.fence.min(self.cut)
        } else {
            0.0
        }
    }

    /// Writes that exist in the old primary's history only.
    pub fn stranded(&self) -> f64 {
        self.in_flight() + self.taken_alone()
    }

    /// Seconds of split brain, in which both sides accept writes.
    pub fn both(&self) -> f64 {
        if self.promotes() {
            (self.fence.min(self.cut) - self.promote).max(0.0)
        } else {
            0.0
        }
    }

    /// Seconds without writes on the old primary's side, and on the other.
    pub fn without(&self) -> (f64, f64) {
        ((self.cut - self.fence).max(0.0), self.promote.min(self.cut))
    }

    /// Write downtime in seconds, weighted by each side's traffic.
    pub fn weighted(&self) -> f64 {
        let (near, far) = self.without();
        self.near * near + (1.0 - self.near) * far
    }
}

/// Seconds for a replica to clear a backlog of `behind` writes, applying `apply` per second while `arrivals` per second
/// continue.
///
/// Source: arithmetic, as `overload.drain`.
///
/// # Errors
/// If writes arrive at least as fast as they are applied.
pub fn catch_up(behind: f64, apply: f64, arrivals: f64) -> Result<f64, String> {
    if arrivals >= apply {
        return Err(format!(
            "the primary accepts {arrivals:.1} writes/s and the replica applies {apply:.1} writes/s, so the replica never catches up"
        ));
    }
    Ok(behind / (apply - arrivals))
}

/// The stages of rebuilding a replica from a backup.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Restore {
    /// Seconds until the backup is loaded.
    pub load: f64,
    /// Writes that have been made since the backup by then.
    pub behind: f64,
    /// Seconds until these, and those that are made meanwhile, are applied.
    pub catch_up: f64,
}

/// Models restoring `gigabytes` from a backup that is `age` seconds old, followed by [`catch_up`].
///
/// Source: arithmetic.
///
/// # Errors
/// As [`catch_up`].
pub fn restore(
    gigabytes: f64,
    megabytes_per_second: f64,
    age: f64,
    apply: f64,
    arrivals: f64,
) -> Result<Restore, String> {
    let load = gigabytes * 1e3 / megabytes_per_second;
    let behind = arrivals * (age + load);
    Ok(Restore { load, behind, catch_up: catch_up(behind, apply, arrivals)? })
}

/// `replication.stranded`
pub static STRANDED: Model = Model {
    id: "replication.stranded",
    title: "How many writes are stranded on the old primary?",
    tex: r"X = \lambda\,\ell + a\,\lambda\,\min(F, C) \quad \text{if } P \lt C, \text{ otherwise } 0",
    source: "arithmetic",
    inputs: &[
        real("rate", r"\lambda", "Writes", "per second", (0.0, 200.0, 1e8)),
        real(
            "near",
            "a",
            "Share of writes from the old primary’s side",
            "%",
            (0.0, 60.0, 100.0),
        ),
        real("lag", r"\ell", "Replication lag", "s", (0.0, 1.0, 1e6)),
        real("cut", "C", "Partition duration", "s", (0.0, 120.0, 1e7)),
        real(
            "fence",
            "F",
            "Time until the old primary stops (never, if longer than the partition)",
            "s",
            (0.0, 40.0, 1e7),
        ),
        real(
            "promote",
            "P",
            "Time until the replica is promoted",
            "s",
            (0.0, 45.0, 1e7),
        ),
    ],
    outputs: &[
        out(
            "stranded",
            "Acknowledged writes that exist only on the old primary",
            "",
            0,
        ),
        out(
            "in_flight",
            "Of those, writes not yet replicated when the partition began",
            "",
            0,
        ),
        out("alone", "Of those, writes accepted during the partition", "", 0),
        out("both", "Time during which both sides accept writes", "s", 1),
    ],
    run: |values| {
        let [rate, near, lag, cut, fence, promote] = exactly(values)?;
        let now = Failover { rate, near: near / 100.0, lag, cut, fence, promote };
        Ok(vec![now.stranded(), now.in_flight(), now.taken_alone(), now.both()])
    },
};

/// `replication.outage`
pub static OUTAGE: Model = Model {
    id: "replication.outage",
    title: "How long are writes unavailable during a failover?",
    tex: r"D_{\text{near}} = \max(0,\; C-F), \qquad D_{\text{far}} = \min(P, C), \qquad D = a\, D_{\text{near}} + (1-a)\, D_{\text{far}}",
    source: "arithmetic",
    inputs: &[
        real(
            "near",
            "a",
            "Share of writes from the old primary’s side",
            "%",
            (0.0, 60.0, 100.0),
        ),
        real("cut", "C", "Partition duration", "s", (0.0, 120.0, 1e7)),
        real(
            "fence",
            "F",
            "Time until the old primary stops (never, if longer than the partition)",
            "s",
            (0.0, 40.0, 1e7),
        ),
        real(
            "promote",
            "P",
            "Time until the replica is promoted",
            "s",
            (0.0, 45.0, 1e7),
        ),
    ],
    outputs: &[
        out("near_down", "Write downtime on the old primary’s side", "s", 1),
        out("far_down", "Write downtime on the other side", "s", 1),
        out("weighted", "Write downtime weighted by traffic", "s", 1),
        out(
            "site_lost",
            "Write downtime if the old primary’s site is lost instead",
            "s",
            1,
        ),
    ],
    run: |values| {
        let [near, cut, fence, promote] = exactly(values)?;
        let now = Failover { rate: 0.0, near: near / 100.0, lag: 0.0, cut, fence, promote };
        let (near_down, far_down) = now.without();
        Ok(vec![near_down, far_down, now.weighted(), promote])
    },
};

/// `replication.catch_up`
pub static CATCH_UP: Model = Model {
    id: "replication.catch_up",
    title: "How long does a replica take to catch up?",
    tex: r"T = \frac{\lambda\, b}{\mu - \lambda} \quad \text{if } \lambda \lt \mu, \text{ otherwise never}",
    source: "arithmetic",
    inputs: &[
        real("behind", "b", "Replication lag", "min", (0.0, 90.0, 1e7)),
        real(
            "apply",
            r"\mu",
            "Rate at which the replica applies writes",
            "per second",
            (0.001, 900.0, 1e8),
        ),
        real(
            "arrivals",
            r"\lambda",
            "Incoming write rate",
            "per second",
            (0.0, 600.0, 1e8),
        ),
    ],
    outputs: &[
        out("writes", "Backlog of writes", "", 0),
        out("minutes", "Time to catch up", "min", 1),
        out("each", "Catch-up minutes per minute of lag", "", 2),
    ],
    run: |values| {
        let [minutes, apply, arrivals] = exactly(values)?;
        let behind = arrivals * minutes * 60.0;
        let each = catch_up(arrivals, apply, arrivals)?;
        Ok(vec![behind, catch_up(behind, apply, arrivals)? / 60.0, each])
    },
};

/// `replication.restore`
pub static RESTORE: Model = Model {
    id: "replication.restore",
    title: "How long does it take to rebuild a replica from a backup?",
    tex: r"T_{\text{load}} = \frac{G}{v}, \qquad T_{\text{catch-up}} = \frac{\lambda\,(A + T_{\text{load}})}{\mu - \lambda}, \qquad T = T_{\text{load}} + T_{\text{catch-up}}",
    source: "arithmetic",
    inputs: &[
        real("size", "G", "Data size", "GB", (0.0, 800.0, 1e9)),
        real("speed", "v", "Download and restore speed", "MB/s", (0.001, 150.0, 1e7)),
        real("age", "A", "Age of the backup", "h", (0.0, 6.0, 1e5)),
        real(
            "apply",
            r"\mu",
            "Rate at which the replica applies writes",
            "per second",
            (0.001, 900.0, 1e8),
        ),
        real(
            "arrivals",
            r"\lambda",
            "Incoming write rate",
            "per second",
            (0.0, 300.0, 1e8),
        ),
    ],
    outputs: &[
        out("load", "Time to restore the backup", "h", 2),
        out("behind", "Writes to replay after the restore", "", 0),
        out("level", "Time to catch up after the restore", "h", 2),
        out("all", "Total time", "h", 2),
    ],
    run: |values| {
        let [size, speed, hours, apply, arrivals] = exactly(values)?;
        let now = restore(size, speed, hours * 3600.0, apply, arrivals)?;
        Ok(vec![
            now.load / 3600.0,
            now.behind,
            now.catch_up / 3600.0,
            (now.load + now.catch_up) / 3600.0,
        ])
    },
};
