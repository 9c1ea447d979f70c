//! Numbers of the chapter beside those that its text reads off a run of the lab: what the worksheet asks, and what no run shows.

use super::lab::{Knobs, LAB};
use super::repair::{self, Givens};
use super::rules::Timed;
use super::system::{Setup, Trouble, Way, Wrong, once};
use crate::lab::{Fact, SEED, answered, facts_of};
use sim::{Time, secs};

/// Evenings on which the link comes and goes: so many that the mean is known to a few per cent.
const EVENINGS: u64 = 60;
/// Cuts, of which the worst hundredth decides: so many that it is known to a few per cent.
const CUTS: u64 = 600;

/// Seconds without writes while the link comes and goes, for each second in one cut that is as long. The West is promoted after 10 s.
fn comes_and_goes(first: u64) -> f64 {
    let down = |knobs: &str| {
        // Fewer writes than the brief's: a share of them is measured, and each costs time.
        let knobs = Knobs::typed(&format!("{knobs} writes=50"));
        let seeds = first..first + EVENINGS;
        let run = |seed| once(&knobs.setup(seed), &|| Box::new(knobs.policy()), seed).down();
        seeds.map(run).sum::<Time>().as_secs()
    };
    down("flaps=5") / down("cut=70")
}

/// By how many seconds the wait before the freeze must be the shorter one, so that in 99 of 100 cuts one coast at a time takes writes:
/// for how long both do so where the waits are equal. A freeze that is due earlier ends that earlier by as much.
fn freeze_lead(first: u64) -> f64 {
    let wait = secs(10);
    let rule = Timed { promote_after: wait, freeze_after: wait, max_lag: secs(5) };
    let cut = Trouble { what: Wrong::Cut(Way::Both), from: secs(2), lasting: secs(13) };
    let setup = Setup { end: cut.end(), ..Setup::with(cut) };
    let seeds = first..first + CUTS;
    let mut both: Vec<Time> = seeds.map(|seed| once(&setup, &|| Box::new(rule), seed).both).collect();
    both.sort();
    both[(CUTS - CUTS / 100) as usize].as_secs()
}

/// The facts that answer the worksheet's questions.
pub fn answers() -> Vec<Fact> {
    let [bare, careful] = [&[][..], &[("freeze_after", "8")]].map(|knobs| facts_of(&LAB, knobs));
    let stranded = bare["stranded_chosen"].value / careful["stranded_chosen"].value;
    let down = careful["down_chosen"].value / careful["down_wait"].value;
    let mut out = answered(&LAB);
    let label = "Stranded writes, no freeze ÷ freeze after 8 s";
    out.push(Fact::new("stranded_factor", label, stranded, "×", 1));
    let label = "Write downtime, freeze and promote ÷ waiting";
    out.push(Fact::new("down_factor", label, down, "×", 1));
    let label = "Write downtime, five partitions ÷ one of the same total length";
    out.push(Fact::new("comes_and_goes", label, comes_and_goes(SEED), "×", 0));
    let label = "Margin needed between the freeze and promotion timeouts";
    out.push(Fact::new("freeze_lead", label, freeze_lead(SEED), "s", 2));
    out
}

/// All facts of the chapter.
pub fn all() -> Vec<Fact> {
    let givens = Givens::default();
    let (restored, level) = (repair::restore_hours(&givens), repair::catch_up_hours(&givens, 500.0));
    let mut out = answers();
    out.extend([
        Fact::new("restore_hours", "Time to restore a backup", restored, "h", 1),
        Fact::new("catch_up_hours", "Time to catch up", level, "h", 2),
    ]);
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn answers_that_rest_on_chance_are_the_same_with_other_seeds() {
        for (name, answer) in [
            ("comes_and_goes", comes_and_goes as fn(u64) -> f64),
            ("freeze_lead", freeze_lead),
        ] {
            let found: Vec<f64> = (0..10).map(|pool| answer(SEED + 1_000 * pool)).collect();
            let mean = found.iter().sum::<f64>() / found.len() as f64;
            let far = found.iter().filter(|v| (*v / mean - 1.0).abs() > 0.1);
            assert_eq!(far.count(), 0, "{name}: {found:?}");
        }
    }
}
