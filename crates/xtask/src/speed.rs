//! `cargo xtask speed`: detects slowdowns of the simulator by counting instructions per event with callgrind.
//!
//! Unlike timings, instruction counts don't depend on the machine's load. Each scenario of `cargo bench -p sim` runs
//! at two sizes, so that start-up costs cancel out.

use crate::repo;
use anyhow::{Context, Result, ensure};
use regex::Regex;
use std::collections::BTreeMap;
use xshell::{Shell, cmd};

const BASELINE: &str = "crates/sim/benches/speed/instructions.toml";
/// Sizes are in hops, customers and simulated seconds respectively.
const SCENARIOS: [(&str, [u32; 2]); 3] = [
    ("ring", [100_000, 300_000]),
    ("queue", [50_000, 150_000]),
    ("gossip", [10, 30]),
];
const MAX_GROWTH_PERCENT: f64 = 5.0;

pub(crate) fn check(sh: &Shell, accept: bool) -> Result<()> {
    ensure!(cfg!(target_arch = "x86_64"), "the baseline is only valid on x86-64");
    repo::find_program(&["valgrind"]).context("valgrind was not found; install it")?;
    let benchmark = build_benchmark(sh)?;
    let mut measured = BTreeMap::new();
    for (scenario, [small, large]) in SCENARIOS {
        let (small, large) = (
            count(sh, &benchmark, scenario, small)?,
            count(sh, &benchmark, scenario, large)?,
        );
        let per_event = (large.instructions - small.instructions) / (large.events - small.events);
        measured.insert(scenario, per_event.round() as u32);
    }
    if accept {
        let header = "# Instructions per event in each scenario. Written by `cargo xtask speed --accept`.";
        sh.write_file(BASELINE, format!("{header}\n{}", toml::to_string(&measured)?))?;
    }
    let baselines: BTreeMap<String, f64> = repo::read_toml(sh, BASELINE)?;
    let mut regressed = false;
    for (scenario, count) in measured {
        let baseline = baselines
            .get(scenario)
            .with_context(|| format!("{BASELINE} has no `{scenario}`"))?;
        let growth = 100.0 * (f64::from(count) / baseline - 1.0);
        println!("{scenario:<7} {count} instructions per event, baseline {baseline}: {growth:+.1}%");
        regressed |= growth > MAX_GROWTH_PERCENT;
    }
    ensure!(
        !regressed,
        "more than {MAX_GROWTH_PERCENT}% above {BASELINE}; fix the regression or run `cargo xtask speed --accept`"
    );
    Ok(())
}

fn build_benchmark(sh: &Shell) -> Result<String> {
    let messages = cmd!(
        sh,
        "cargo bench --locked -p sim --bench speed --no-run --message-format json-render-diagnostics"
    )
    .read()?;
    messages
        .lines()
        .filter_map(|line| serde_json::from_str::<serde_json::Value>(line).ok())
        .find_map(|message| message["executable"].as_str().map(String::from))
        .context("cargo did not report the benchmark's executable")
}

struct Counts {
    instructions: f64,
    events: f64,
}

fn count(sh: &Shell, benchmark: &str, scenario: &str, size: u32) -> Result<Counts> {
    let size = size.to_string();
    let output = cmd!(
        sh,
        "valgrind --tool=callgrind --log-fd=1 --callgrind-out-file=/dev/null {benchmark} {scenario} sim {size}"
    )
    .read()?;
    let number = |pattern| -> Result<f64> {
        let found = Regex::new(pattern)?.captures(&output);
        Ok(found.with_context(|| format!("no match for `{pattern}` in:\n{output}"))?[1].parse()?)
    };
    Ok(Counts { instructions: number(r"Collected : (\d+)")?, events: number(r": (\d+) events")? })
}
