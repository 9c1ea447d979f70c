//! A timeout that discounts CPU contention, using Linux scheduler statistics.
//!
//! Elapsed time is scaled by the fraction of requested CPU time that the process received. Looping and sleeping count
//! in full, but waiting in the run queue of a busy machine does not.

use std::path::PathBuf;
use std::time::{Duration, Instant};

/// The hard limit on wall-clock time, as a multiple of the timeout.
const MAX_EXTENSION: u32 = 4;

/// A running timeout.
#[derive(Debug)]
pub struct Watchdog {
    started: Instant,
    limit: Duration,
    /// The process's directory name under `/proc`.
    process: String,
    before: SchedStats,
}

/// Nanoseconds that a process's threads spent running, and waiting for a CPU.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
struct SchedStats {
    running: u64,
    waiting: u64,
}

impl Watchdog {
    /// Starts a timeout for the current process.
    pub fn for_current_process(limit: Duration) -> Watchdog {
        Watchdog::with("self".into(), limit)
    }

    /// Starts a timeout for the process with this PID.
    pub fn for_process(process: u32, limit: Duration) -> Watchdog {
        Watchdog::with(process.to_string(), limit)
    }

    fn with(process: String, limit: Duration) -> Watchdog {
        Watchdog { started: Instant::now(), limit, before: SchedStats::of(&process), process }
    }

    /// Whether the timeout has expired.
    pub fn has_expired(&self) -> bool {
        let waited = self.started.elapsed();
        if waited < self.limit {
            return false;
        }
        let now = SchedStats::of(&self.process);
        let work = SchedStats {
            running: now.running.saturating_sub(self.before.running),
            waiting: now.waiting.saturating_sub(self.before.waiting),
        };
        waited >= self.limit * MAX_EXTENSION || waited.mul_f64(work.share()) >= self.limit
    }
}

impl SchedStats {
    /// Sums the statistics of all threads. Returns zeros on platforms without `/proc`.
    fn of(process: &str) -> SchedStats {
        let threads = std::fs::read_dir(PathBuf::from("/proc").join(process).join("task"));
        let texts = threads
            .into_iter()
            .flatten()
            .flatten()
            .filter_map(|thread| std::fs::read_to_string(thread.path().join("schedstat")).ok());
        texts
            .filter_map(|text| SchedStats::parse(&text))
            .fold(SchedStats::default(), |a, b| SchedStats {
                running: a.running + b.running,
                waiting: a.waiting + b.waiting,
            })
    }

    /// Parses a `schedstat` line: run time, wait time and number of time slices.
    fn parse(line: &str) -> Option<SchedStats> {
        let mut numbers = line.split_ascii_whitespace().map(str::parse);
        let (running, waiting) = (numbers.next()?.ok()?, numbers.next()?.ok()?);
        Some(SchedStats { running, waiting })
    }

    /// The fraction of requested CPU time that was received.
    fn share(self) -> f64 {
        match self.running + self.waiting {
            0 => 1.0,
            wanted => self.running as f64 / wanted as f64,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn run_queue_time_is_discounted() {
        assert_eq!(SchedStats { running: 0, waiting: 0 }.share(), 1.0);
        assert_eq!(SchedStats { running: 8, waiting: 0 }.share(), 1.0);
        assert_eq!(SchedStats { running: 1, waiting: 3 }.share(), 0.25);
        assert_eq!(
            SchedStats::parse("2400 600 17\n"),
            Some(SchedStats { running: 2400, waiting: 600 })
        );
        assert_eq!(SchedStats::parse("none"), None);
    }

    #[test]
    fn expires_after_the_limit() {
        let watchdog = Watchdog::for_current_process(Duration::from_millis(30));
        assert!(!watchdog.has_expired());
        std::thread::sleep(Duration::from_millis(30 * u64::from(MAX_EXTENSION)));
        assert!(watchdog.has_expired());
        assert!(
            Watchdog::for_process(0, Duration::ZERO).has_expired(),
            "a process that is gone"
        );
    }

    #[cfg(target_os = "linux")]
    #[test]
    fn reads_scheduler_statistics() {
        // This process's totals fall whenever another test's thread exits, so watch a child.
        let mut busy = std::process::Command::new("yes");
        let mut child = busy.stdout(std::process::Stdio::null()).spawn().unwrap();
        let process = child.id().to_string();
        let before = SchedStats::of(&process);
        let has_run = (0..1_000).any(|_| {
            std::thread::sleep(Duration::from_millis(10));
            SchedStats::of(&process).running > before.running
        });
        child.kill().unwrap();
        child.wait().unwrap();
        assert!(has_run, "still {before:?}");
    }
}
