//! The numbers that the design's pages quote by key.

use crate::lab::LAB;
use crate::lab::knobs::WRITE_RATE;
use crate::lab::parameters::Parameters;
use crate::model::repair::{self, Givens};
use crate::model::rules::Timed;
use crate::model::system::{Setup, SiteFault, SiteFaultKind, Way, run_once};
use design_kit::lab::{Fact, SEED, facts_of, worksheet_answers};
use sim::{Time, secs};

/// Runs with a flapping link: enough to estimate the mean to within a few per cent.
const FLAPPING_RUNS: u64 = 60;
/// Runs with a partition: enough to estimate the p99 to within a few per cent.
const PARTITION_RUNS: u64 = 600;

/// Seconds of write downtime, summed over [`FLAPPING_RUNS`] runs. The West is promoted after 10 s.
fn total_downtime(knobs: &str, first_seed: u64) -> f64 {
    // Use a lower write rate than the brief's, which is quicker and gives the same fraction of failures.
    let parameters = Parameters::parse(&format!("{knobs} writes=50"));
    let seeds = first_seed..first_seed + FLAPPING_RUNS;
    let run = |seed| run_once(&parameters.setup(seed), &|| Box::new(parameters.policy()), seed).downtime();
    seeds.map(run).sum::<Time>().as_secs()
}

/// The mean number of writes that fail with a flapping link, and its ratio to that of one partition of the same total
/// length.
pub(crate) fn flapping_failures(first_seed: u64) -> (f64, f64) {
    let downtime = total_downtime("flaps=5", first_seed);
    let failures = downtime / FLAPPING_RUNS as f64 * WRITE_RATE.default;
    (failures.round(), downtime / total_downtime("cut=70", first_seed))
}

/// How many seconds shorter the freeze timeout must be than the promotion timeout to avoid a split brain in 99% of
/// partitions. This equals the p99 overlap with equal timeouts, because an earlier freeze shortens the overlap by the
/// same amount.
pub(crate) fn freeze_lead(first_seed: u64) -> f64 {
    let wait = secs(10);
    let rule = Timed { promote_after: wait, freeze_after: wait, max_lag: secs(5) };
    let cut = SiteFault { kind: SiteFaultKind::Partition(Way::Both), from: secs(2), lasting: secs(13) };
    let setup = Setup { end: cut.end(), ..Setup::with(cut) };
    let seeds = first_seed..first_seed + PARTITION_RUNS;
    let mut both: Vec<Time> = seeds
        .map(|seed| run_once(&setup, &|| Box::new(rule), seed).longest_overlap)
        .collect();
    both.sort();
    both[(PARTITION_RUNS - PARTITION_RUNS / 100) as usize].as_secs()
}

/// The facts that answer the worksheet's questions.
pub fn answers() -> Vec<Fact> {
    let [unfrozen, careful] = [&[][..], &[("freeze_after", "8")]].map(|knobs| facts_of(&LAB, knobs));
    let stranded = unfrozen["stranded_chosen"].value / careful["stranded_chosen"].value;
    let down = careful["down_chosen"].value / careful["down_wait"].value;
    let mut out = worksheet_answers(&LAB);
    let label = "Stranded writes, no freeze ÷ freeze after 8 s";
    out.push(Fact::new("stranded_factor", label, stranded, "×", 1));
    let label = "Write downtime, freeze and promote ÷ waiting";
    out.push(Fact::new("down_factor", label, down, "×", 1));
    let (failures, ratio) = flapping_failures(SEED);
    let label = "Failed writes, five partitions";
    out.push(Fact::new("flapping_failures", label, failures, "", 0));
    let label = "Write downtime, five partitions ÷ one of the same total length";
    out.push(Fact::new("comes_and_goes", label, ratio, "×", 0));
    let label = "Margin needed between the freeze and promotion timeouts";
    out.push(Fact::new("freeze_lead", label, freeze_lead(SEED), "s", 2));
    out
}

/// All of the design's facts.
pub fn all() -> Vec<Fact> {
    let givens = Givens::default();
    let (restored, catch_up) = (repair::restore_hours(&givens), repair::catch_up_hours(&givens, 500.0));
    let mut out = answers();
    out.extend([
        Fact::new("restore_hours", "Time to restore a backup", restored, "h", 1),
        Fact::new("catch_up_hours", "Time to catch up", catch_up, "h", 2),
    ]);
    out
}
