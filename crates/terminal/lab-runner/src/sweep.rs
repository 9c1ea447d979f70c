//! Runs a parameter sweep over the Cartesian product of settings and seeds, and outputs CSV.

use crate::{design, finish};
use designs::lab::{Fact, Knob, Lab, read_knobs};
use std::fmt::Write as _;
use std::io::{IsTerminal as _, Write as _};

/// Maximum runs per sweep.
const MAX_RUNS: usize = 1_000_000;

/// Parsed arguments: `NN SEEDS [NAME=VALUES …] [--shard I/N]`.
pub(crate) struct Sweep<'a> {
    lab: &'static (dyn Lab + Sync),
    /// The names of the swept knobs.
    names: Vec<&'a str>,
    /// This shard's combinations of settings and seeds.
    cases: Vec<Case>,
}

/// One run.
#[derive(Clone, Debug, PartialEq)]
struct Case {
    /// The swept knobs' values, as typed.
    named: Vec<String>,
    /// The values of all knobs.
    values: Vec<f64>,
    seed: u64,
}

impl<'a> Sweep<'a> {
    pub(crate) fn read(words: &[&'a str]) -> Result<Sweep<'a>, String> {
        let (words, shard) = match words {
            [words @ .., "--shard", shard] => (words, read_shard(shard)?),
            words => (words, (1, 1)),
        };
        let [name, seeds, knobs @ ..] = words else {
            return Err("specify a design and a number of seeds, for example: sweep 02 100".into());
        };
        let seeds: u64 = match seeds.parse() {
            Ok(seeds) if seeds > 0 => seeds,
            _ => return Err(format!("{seeds:?} is not a valid number of seeds")),
        };
        let lab = design(name)?.0.lab;
        // Check before expanding the product, which might not fit in memory.
        let check_size = |settings: usize| match settings.saturating_mul(seeds as usize) {
            0..=MAX_RUNS => Ok(()),
            _ => Err(format!("more than {MAX_RUNS} runs; use fewer seeds or values")),
        };
        check_size(1)?;
        let mut names = Vec::new();
        let mut settings = vec![Vec::new()];
        for knob in knobs {
            let Some((name, values)) = knob.split_once('=') else {
                return Err(format!(
                    "{knob:?} is not a parameter setting; write name=value,value or name=first..last"
                ));
            };
            let values = read_values(lab.knobs(), name, values);
            check_size(settings.len().saturating_mul(values.len()))?;
            names.push(name);
            let with = |setting: &Vec<String>| {
                let more = |value: &String| setting.iter().chain([value]).cloned().collect();
                values.iter().map(more).collect::<Vec<Vec<String>>>()
            };
            settings = settings.iter().flat_map(with).collect();
        }
        let mut cases = Vec::new();
        for named in settings {
            let pairs = names.iter().copied().zip(named.iter().map(String::as_str));
            let values = read_knobs(lab, pairs)?;
            cases.extend((1..=seeds).map(|seed| Case { named: named.clone(), values: values.clone(), seed }));
        }
        // Shards are contiguous, so concatenating their rows gives the full table.
        let (part, of) = shard;
        let range = cases.len() * (part - 1) / of..cases.len() * part / of;
        Ok(Sweep { lab, names, cases: cases.drain(range).collect() })
    }

    /// Runs every case on at most `threads` threads. Each CSV row has the swept knobs, the seed and the results.
    pub(crate) fn table(&self, threads: usize) -> String {
        let run = |case: &Case| -> Vec<Fact> { finish(&mut *self.lab.start(&case.values, case.seed)).facts };
        let shown = std::io::stderr().is_terminal();
        let progress = |done| {
            if shown {
                draw_progress(done, self.cases.len());
            }
        };
        let results = sim::sweep_on(threads, &self.cases, run, progress);
        let mut keys: Vec<&str> = Vec::new();
        for fact in results.iter().flatten() {
            if !keys.contains(&fact.key.as_str()) {
                keys.push(&fact.key);
            }
        }
        let mut table = String::new();
        let header = self.names.iter().copied().chain(["seed"]).chain(keys.iter().copied());
        table += &header.collect::<Vec<_>>().join(",");
        for (case, facts) in self.cases.iter().zip(&results) {
            table.push('\n');
            case.named.iter().for_each(|value| _ = write!(table, "{value},"));
            _ = write!(table, "{}", case.seed);
            for key in &keys {
                table.push(',');
                if let Some(fact) = facts.iter().find(|fact| fact.key == *key) {
                    _ = write!(table, "{}", fact.value);
                }
            }
        }
        table
    }
}

/// Parses `2/4` into the shard number and shard count.
fn read_shard(text: &str) -> Result<(usize, usize), String> {
    let parts = text.split_once('/').map(|(part, of)| (part.parse(), of.parse()));
    match parts {
        Some((Ok(part), Ok(of))) if 0 < part && part <= of => Ok((part, of)),
        _ => Err(format!(
            "--shard {text:?} is not valid; write the shard number and the shard count, for example 2/4"
        )),
    }
}

/// Expands a list (`5,10,20`) or an inclusive range (`5..20`). Values are validated later.
fn read_values(knobs: &[Knob], name: &str, text: &str) -> Vec<String> {
    let ends = text.split_once("..").map(|(first, last)| (first.parse(), last.parse()));
    let (Some((Ok(first), Ok(last))), Some(knob)) = (ends, knobs.iter().find(|knob| knob.name == name)) else {
        return text.split(',').map(str::to_owned).collect();
    };
    let (first, last): (f64, f64) = (first, last);
    // One out-of-range step is enough to trigger the validation error.
    let most = (knob.max - knob.min) / knob.step + 1.0;
    let steps = ((last - first) / knob.step + 1e-6).clamp(0.0, most) as usize;
    // Snap to the knob's grid to remove floating-point error.
    (0..=steps)
        .map(|n| first + n as f64 * knob.step)
        .map(|value| {
            if (knob.min..=knob.max).contains(&value) {
                knob.snap(value)
            } else {
                value
            }
        })
        .map(|value| value.to_string())
        .collect()
}

/// Redraws the progress bar.
fn draw_progress(done: usize, all: usize) {
    const WIDTH: usize = 40;
    // Throttle updates, and use a single write so that threads don't interleave.
    if done == all || done.is_multiple_of(all / 500 + 1) {
        let full = WIDTH * done / all;
        let end = if done == all { "\n" } else { "" };
        let line = format!(
            "\r{}{} {done} of {all} runs{end}",
            "█".repeat(full),
            "░".repeat(WIDTH - full)
        );
        _ = std::io::stderr().write_all(line.as_bytes());
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const WORDS: [&str; 5] = ["02", "2", "leaves=10,20", "hedge_after=20..22", "queries_per_second=20"];

    fn table(words: &[&str], threads: usize) -> String {
        Sweep::read(words).unwrap().table(threads)
    }

    #[test]
    fn output_is_independent_of_threads_and_sharding() {
        let whole = table(&WORDS, 1);
        assert_eq!(table(&WORDS, 5), whole);
        let shards = (1..=3).map(|part| {
            let shard = format!("{part}/3");
            let words = [&WORDS[..], &["--shard", &shard]].concat();
            let part = table(&words, 2);
            let (header, rows) = part.split_once('\n').unwrap();
            assert!(whole.starts_with(header));
            rows.to_owned()
        });
        let rows = shards.collect::<Vec<_>>().join("\n");
        assert_eq!(whole.split_once('\n').unwrap().1, rows);
    }

    #[test]
    fn row_contains_settings_seed_and_results() {
        let table = table(&["02", "3", "leaves=20"], 2);
        let rows: Vec<Vec<&str>> = table.lines().map(|line| line.split(',').collect()).collect();
        assert_eq!((rows.len(), &rows[0][..2]), (4, &["leaves", "seed"][..]));
        assert!(
            rows[1..]
                .iter()
                .enumerate()
                .all(|(n, row)| row[0] == "20" && row[1] == (n + 1).to_string())
        );
        let lab = design("02").unwrap().0.lab;
        let facts = finish(&mut *lab.start(&read_knobs(lab, [("leaves", "20")]).unwrap(), 3)).facts;
        assert_eq!(rows[0].len(), 2 + facts.len());
        for (n, fact) in facts.iter().enumerate() {
            assert_eq!((rows[0][n + 2], rows[3][n + 2]), (&*fact.key, &*fact.value.to_string()));
        }
    }

    #[test]
    fn invalid_arguments_give_descriptive_errors() {
        for (words, says) in [
            (&["02"][..], "a design and a number of seeds"),
            (&["02", "0"], "not a valid number of seeds"),
            (&["00", "5"], "no design"),
            (&["02", "5", "leaves"], "name=value"),
            (&["02", "5", "nope=1..3"], "it has"),
            (&["02", "5", "leaves=1..900"], "out of range"),
            (&["02", "5", "--shard", "5/4"], "for example 2/4"),
            (&["02", "900000", "leaves=1,2"], "more than 1000000 runs"),
            (&["02", "900000000000"], "more than 1000000 runs"),
        ] {
            let why = Sweep::read(words).err().unwrap();
            assert!(why.contains(says), "{words:?}: {why}");
        }
    }
}
