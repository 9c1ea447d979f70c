//! The formula for the repair time after a promotion, and its assumptions.

/// The brief's assumptions about a repair. They are not measured.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Givens {
    /// Size of the database that is restored from its backup, in gigabytes.
    pub database_gb: f64,
    /// The restore speed in MB/s, including transfer, decompression, verification and loading.
    pub restore_mb_per_s: f64,
    /// Writes per second that a restored replica replays.
    pub replay_per_s: f64,
    /// Stranded writes that engineers reconcile per hour.
    pub by_hand_per_h: f64,
}

impl Default for Givens {
    fn default() -> Self {
        Givens { database_gb: 1_800.0, restore_mb_per_s: 200.0, replay_per_s: 1_500.0, by_hand_per_h: 250.0 }
    }
}

/// Hours to restore a replica from a backup.
pub fn restore_hours(givens: &Givens) -> f64 {
    givens.database_gb * 1_000.0 / givens.restore_mb_per_s / 3_600.0
}

/// Hours for a restored replica to catch up with a primary that keeps accepting writes. Infinite if the replay rate
/// does not exceed the write rate.
pub fn catch_up_hours(givens: &Givens, writes_per_s: f64) -> f64 {
    let gain = givens.replay_per_s - writes_per_s;
    if gain <= 0.0 {
        return f64::INFINITY;
    }
    restore_hours(givens) * writes_per_s / gain
}

/// Hours of repair after a promotion that left the old primary with a divergent history. It is restored and catches up,
/// and then engineers reconcile the stranded writes.
pub fn hours(givens: &Givens, writes_per_s: f64, stranded: f64) -> f64 {
    restore_hours(givens) + catch_up_hours(givens, writes_per_s) + stranded / givens.by_hand_per_h
}
