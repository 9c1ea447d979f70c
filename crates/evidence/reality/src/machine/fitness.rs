//! Checks that this machine is fit for measurement: timer accuracy, fsync latency and suspend detection.

use super::{Busy, Network};
use crate::check::quantile;
use serde::{Deserialize, Serialize};
use std::fs::{self, File};
use std::io::Write;
use std::path::Path;
use std::time::{Duration, Instant, SystemTime};
use std::{env, thread};

/// The machine that a report comes from.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Machine {
    /// Operating system.
    pub(crate) system: String,
    /// CPU architecture.
    pub(crate) processor: String,
    /// Cores that this program may use.
    pub(crate) cores: usize,
    /// Whether the servers ran in a private network namespace.
    pub(crate) private_network: bool,
    /// The p90 overshoot of a 1 ms sleep, in ms.
    pub(crate) late_ms: f64,
    /// The median fsync latency in the temporary directory, in ms.
    pub(crate) sync_ms: f64,
}

impl Machine {
    /// Measures the current machine.
    pub(crate) fn here(network: Network) -> Machine {
        let late = || {
            let started = Instant::now();
            thread::sleep(Duration::from_millis(1));
            (started.elapsed().as_secs_f64() - 1e-3) * 1e3
        };
        let late: Vec<f64> = (0..100).map(|_| late()).collect();
        let scratch = env::temp_dir().join(format!("reality-sync-{}", std::process::id()));
        Machine {
            system: env::consts::OS.into(),
            processor: env::consts::ARCH.into(),
            cores: thread::available_parallelism().map_or(1, usize::from),
            private_network: network == Network::Private,
            late_ms: (quantile(&late, 0.9) * 1e3).round() / 1e3,
            sync_ms: sync(&scratch).map_or(f64::NAN, |ms| (ms * 1e3).round() / 1e3),
        }
    }

    /// Warnings about conditions that could skew the results.
    pub(crate) fn warnings(&self) -> Vec<String> {
        let mut all = Vec::new();
        if self.cores < 2 {
            all.push("Only one core is available, so the load generator and the servers will compete for it.".into());
        }
        if self.late_ms > 2.0 {
            all.push(format!(
                "Timers fire {:.1} ms late. This machine is busy, or its CPU is shared.",
                self.late_ms
            ));
        }
        if self.sync_ms > 10.0 {
            all.push(format!(
                "Flushing a write to disk takes {:.0} ms, so etcd may hold unnecessary elections.",
                self.sync_ms
            ));
        }
        all
    }
}

/// Measures the median fsync latency of a small write.
fn sync(path: &Path) -> std::io::Result<f64> {
    // Anyone can predict the name, so an existing file or link isn't ours.
    let mut file = File::create_new(path)?;
    let mut one = || {
        let started = Instant::now();
        file.write_all(b"0123456789")?;
        file.sync_data()?;
        Ok(started.elapsed().as_secs_f64() * 1e3)
    };
    let times: std::io::Result<Vec<f64>> = (0..20).map(|_| one()).collect();
    fs::remove_file(path)?;
    Ok(quantile(&times?, 0.5))
}

/// Detects a suspend by comparing the wall clock with the monotonic clock.
#[derive(Debug)]
pub(crate) struct SuspendDetector {
    started: Instant,
    wall: SystemTime,
}

impl SuspendDetector {
    /// Records both clocks.
    pub(crate) fn begin() -> SuspendDetector {
        SuspendDetector { started: Instant::now(), wall: SystemTime::now() }
    }

    /// Checks that both clocks advanced equally.
    ///
    /// # Errors
    /// If they differ by more than a second.
    pub(crate) fn check(&self) -> Result<(), Busy> {
        let wall = self.wall.elapsed().unwrap_or_default().as_secs_f64();
        let apart = wall - self.started.elapsed().as_secs_f64();
        if apart.abs() > 1.0 {
            return Err(Busy(format!(
                "the wall clock and the monotonic clock diverged by {apart:.0} s during the check; the machine may have been suspended"
            )));
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn timing_a_flush_leaves_an_existing_file_alone() {
        let path = env::temp_dir().join(format!("reality-existing-{}", std::process::id()));
        fs::write(&path, "someone else's").unwrap();
        assert!(sync(&path).is_err());
        assert_eq!(fs::read_to_string(&path).unwrap(), "someone else's");
        fs::remove_file(&path).unwrap();
    }
}
