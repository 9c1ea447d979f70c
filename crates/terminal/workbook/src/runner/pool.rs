//! Runs test processes in order, a few at a time, under one limit on their total time and output.

use super::process::Process;
use super::slots::{SLOTS, Slot, Slots};
use super::time_limit::TimeLimit;
use super::{MAX_OUTPUT_BYTES, POLL_INTERVAL, RETAINED_BYTES, Ran};
use anyhow::Result;
use std::collections::VecDeque;
use std::num::NonZero;
use std::process::Command;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;
use std::{env, thread};

/// The last few commands start together. Otherwise a long last test, which is common, would leave the other CPUs idle.
const FINAL_BATCH: usize = 3;

/// Processes start only while the caller waits. Dropping the pool kills them.
pub(crate) struct Pool {
    /// These two hold each command's index in `results`.
    queued: VecDeque<(usize, Command)>,
    running: Vec<(usize, Process, Slot)>,
    results: Vec<Option<Ran>>,
    concurrency: usize,
    slots: &'static Slots,
    time_limit: TimeLimit,
    printed: Arc<AtomicUsize>,
}

impl Pool {
    pub(crate) fn new(commands: Vec<Command>, timeout: Duration) -> Pool {
        Pool {
            results: commands.iter().map(|_| None).collect(),
            queued: commands.into_iter().enumerate().collect(),
            running: Vec::new(),
            concurrency: concurrency(),
            slots: &SLOTS,
            time_limit: TimeLimit::new(timeout),
            printed: Arc::default(),
        }
    }

    /// Waits for one command's result. Once a limit is reached or `stop` returns true, every command has one.
    pub(crate) fn wait_for(&mut self, index: usize, stop: &dyn Fn() -> bool) -> Result<&Ran> {
        while self.results[index].is_none() {
            self.poll(stop)?;
        }
        Ok(self.results[index].as_ref().expect("the loop has ended"))
    }

    pub(crate) fn wait_for_all(&mut self, stop: &dyn Fn() -> bool) -> Result<()> {
        (0..self.results.len()).try_for_each(|index| self.wait_for(index, stop).map(drop))
    }

    /// The results so far, in the order of the commands.
    pub(crate) fn into_results(self) -> Vec<Ran> {
        self.results.into_iter().flatten().collect()
    }

    fn poll(&mut self, stop: &dyn Fn() -> bool) -> Result<()> {
        let before = self.running.len();
        for (index, process, _) in &mut self.running {
            self.results[*index] = process.try_finish()?;
        }
        self.running.retain(|(index, ..)| self.results[*index].is_none());
        let has_new_result = self.running.len() < before;
        while self.has_room()
            && let Some(slot) = self.slots.take(self.running.is_empty())
            && let Some((index, command)) = self.queued.pop_front()
        {
            let retained = RETAINED_BYTES / self.results.len();
            self.running
                .push((index, Process::start(command, &self.printed, retained)?, slot));
        }
        let Some((_, oldest, _)) = self.running.first() else {
            return Ok(());
        };
        let timed_out =
            self.time_limit.has_expired(oldest.id()) || self.printed.load(Ordering::Relaxed) > MAX_OUTPUT_BYTES;
        if timed_out || stop() {
            self.cut_short(timed_out);
        } else if !has_new_result {
            thread::sleep(POLL_INTERVAL);
        }
        Ok(())
    }

    fn has_room(&self) -> bool {
        let is_final_batch = self.queued.len() <= FINAL_BATCH && self.results.iter().any(Option::is_some);
        self.running.len() < self.concurrency || (is_final_batch && self.concurrency > 1)
    }

    fn cut_short(&mut self, timed_out: bool) {
        let killed = self
            .running
            .drain(..)
            .map(|(index, process, _slot)| (index, process.kill()));
        let unstarted = self.queued.drain(..).map(|(index, _)| (index, Ran::default()));
        for (index, ran) in killed.chain(unstarted) {
            let printed = self.printed.load(Ordering::Relaxed);
            self.results[index] = Some(Ran { timed_out, stopped: !timed_out, printed, ..ran });
        }
    }
}

/// As many tests as the harness would run at once. Each uses one CPU, so more would only delay the first result.
fn concurrency() -> usize {
    let chosen = env::var("RUST_TEST_THREADS").ok().and_then(|count| count.parse().ok());
    chosen.or(thread::available_parallelism().ok()).map_or(1, NonZero::get)
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;
    use crate::runner::{TIMEOUT, test_command};
    use std::path::Path;

    fn one_at_a_time(folder: &Path, scripts: &[&str], timeout: Duration) -> Pool {
        let command = |script: &&str| test_command(Path::new("/bin/sh"), folder, &["-c", script], &[]);
        Pool { concurrency: 1, ..Pool::new(scripts.iter().map(command).collect(), timeout) }
    }

    fn results(scripts: &[&str], timeout: Duration) -> Vec<Ran> {
        let mut pool = one_at_a_time(&env::temp_dir(), scripts, timeout);
        pool.wait_for_all(&|| false).unwrap();
        pool.into_results()
    }

    #[test]
    fn commands_start_in_order_and_a_result_does_not_wait_for_later_ones() {
        let folder = tempfile::tempdir().unwrap();
        let scripts = ["echo z >> log", "echo a >> log; cat log", "exec sleep 600", "true"];
        let mut pool = one_at_a_time(folder.path(), &scripts, TIMEOUT);
        assert_eq!(pool.wait_for(1, &|| false).unwrap().output.trim(), "z\na");
        pool.wait_for_all(&|| true).unwrap();
        let stopped = Vec::from_iter(pool.into_results().iter().map(|ran| ran.stopped));
        assert_eq!(stopped, [false, false, true, true]);
    }

    #[test]
    fn the_last_commands_do_not_wait_for_a_free_cpu() {
        let scripts = ["true", "exec sleep 600", "exec sleep 600", "true"];
        let mut pool = Pool { concurrency: 2, ..one_at_a_time(&env::temp_dir(), &scripts, TIMEOUT) };
        assert!(!pool.wait_for(3, &|| false).unwrap().timed_out);
    }

    #[test]
    fn pools_share_a_cap_but_each_can_run_one_process() {
        static THREE: Slots = Slots::new(3);
        let pool = || {
            let pool = one_at_a_time(&env::temp_dir(), &["exec sleep 600"; 4], TIMEOUT);
            Pool { concurrency: 4, slots: &THREE, ..pool }
        };
        let running = |pool: &mut Pool| {
            pool.poll(&|| false).unwrap();
            pool.running.len()
        };
        let (mut first, mut second) = (pool(), pool());
        assert_eq!((running(&mut first), running(&mut second)), (3, 1));
        drop(first);
        assert_eq!(running(&mut second), 3);
    }

    #[test]
    fn the_time_limit_covers_all_the_commands() {
        let all = results(&["exec sleep 0.1"; 100], Duration::from_millis(400));
        assert!(all.last().unwrap().timed_out);
    }

    #[test]
    fn the_output_limit_covers_all_the_commands() {
        let script = format!("head -c {} /dev/zero", MAX_OUTPUT_BYTES / 2 + 1);
        let last = results(&[&script, &script, "true"], TIMEOUT).pop().unwrap();
        assert!(last.timed_out && last.printed > MAX_OUTPUT_BYTES);
    }
}
