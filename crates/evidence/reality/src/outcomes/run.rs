//! Runs the cases of one experiment, and compares their outcomes with the book's.

use super::report::{Report, Row};
use super::{Case, Column, Experiment, Observation, TRIALS, Trial, faults, needs, seconds};
use crate::check::Settings;
use crate::machine::{Host, InvalidCut, Machine, Network, PrivateMounts, SuspendDetector};
use crate::machine::{dirty_expire_centisecs, require};
use crate::output;
use crate::run::{Options, Outcome, save, watchdog};
use anyhow::Result;
use std::collections::BTreeMap;
use std::io::{self, IsTerminal};
use std::time::{Duration, SystemTime};

/// How often to try a power cut whose control files show that it was not valid.
const ATTEMPTS: u32 = 3;

/// Runs the selected cases whose servers are installed, and prints the result.
pub(crate) fn run(
    check: &Experiment,
    options: &Options,
    only: Option<&str>,
    network: Network,
    mounts: Option<PrivateMounts>,
) -> Result<Outcome> {
    let mut cases = check.selected(only);
    let versions = keep_runnable(check, &mut cases, options);
    if cases.is_empty() {
        return Ok(Outcome::Skipped);
    }
    let trials = options.trials.unwrap_or(if options.quick { 1 } else { TRIALS });
    let times = if trials == 1 {
        "once".into()
    } else {
        format!("{trials} times")
    };
    options.say(&format!(
        "\n{}  {}\n{}\nRunning each case {times}{}. This takes about {:.0} s.",
        check.id,
        check.title,
        check.question,
        output::with_servers(&versions),
        seconds(cases.iter().copied(), trials, mounts.is_some())
    ));
    if !options.json && io::stdin().is_terminal() {
        println!(
            "First, write down your predictions for the table in src/{}. Then press Enter.",
            check.page
        );
        io::stdin().read_line(&mut String::new())?;
    }
    let mut setting: Settings = check
        .setting
        .iter()
        .map(|(name, value)| (name.to_string(), *value))
        .collect();
    setting.insert("trials".into(), trials.into());
    if let Some(value) = mounts.and(dirty_expire_centisecs()) {
        setting.insert("dirty_expire_centisecs".into(), value);
    }
    let machine = Machine::here(network);
    let mut rows = Vec::new();
    for case in cases {
        let if_hung = unfinished(&rows, check.columns, Outcome::Unfit);
        let observations = match repeat(check, case, &setting, trials, mounts, if_hung) {
            Ok(observations) => observations,
            Err(why) => {
                let Some(outcome) = Outcome::of(&why) else {
                    return Err(why.context(format!("cannot run {}, case {}", check.id, case.id)));
                };
                options.say(&format!(
                    "ENVIRONMENT NOT FIT for {}, case {}: {why}. Try again, preferably on an idle machine.",
                    check.id, case.id
                ));
                return Ok(unfinished(&rows, check.columns, outcome));
            }
        };
        let row = Row::new(case, observations);
        options.say(&row.summary(check.columns));
        rows.push(row);
    }
    let report = Report {
        schema: 1,
        check: check.id,
        date: humantime::format_rfc3339_seconds(SystemTime::now()).to_string(),
        machine,
        versions,
        setting,
        columns: check.columns,
        cases: rows,
    };
    conclude(check, &report, options, mounts.is_some())
}

/// The outcome of a run that can't go on after `rows`. The `obstacle` must not hide a disagreement.
fn unfinished(rows: &[Row], columns: &[Column], obstacle: Outcome) -> Outcome {
    match rows.iter().all(|row| row.as_expected(columns)) {
        true => obstacle,
        false => Outcome::OutOfBand,
    }
}

/// Drops the cases that lack a program, says why, and returns the versions of the programs that the rest use.
fn keep_runnable(check: &Experiment, cases: &mut Vec<&Case>, options: &Options) -> BTreeMap<String, String> {
    let uses = |case: &Case, name: &str| case.needs.iter().any(|(program, _)| program.name == name);
    let mut versions = BTreeMap::new();
    for (program, least) in needs(cases.iter().copied()) {
        match require(program, least) {
            Ok(found) => {
                if let Some(warning) = program.untested_warning(&found.version) {
                    options.say(&format!("! {warning}"));
                }
                versions.insert(program.name.to_string(), found.version);
            }
            Err(why) => {
                options.say(&format!(
                    "SKIPPED {}, cases that use {}: {why}.",
                    check.id, program.name
                ));
                cases.retain(|case| !uses(case, program.name));
            }
        }
    }
    versions.retain(|name, _| cases.iter().any(|case| uses(case, name)));
    versions
}

/// Runs a case `trials` times with each fault. If it hangs, the program exits with `if_hung`.
fn repeat(
    check: &Experiment,
    case: &Case,
    setting: &Settings,
    trials: u32,
    mounts: Option<PrivateMounts>,
    if_hung: Outcome,
) -> Result<Vec<Observation>> {
    let suspend = SuspendDetector::begin();
    let mut all = Vec::new();
    for fault in (0..trials).flat_map(|_| faults(mounts)) {
        for attempt in 1.. {
            let _guard = watchdog(Duration::from_secs_f64(60.0 + 40.0 * case.seconds), check.id, if_hung);
            let host = Host::new()?;
            match (case.measure)(&Trial { host: &host, setting, fault }) {
                Err(why) if why.is::<InvalidCut>() && attempt < ATTEMPTS => {
                    eprintln!("! Repeating a run, because {why}.")
                }
                result => {
                    all.extend(result?);
                    break;
                }
            }
        }
    }
    suspend.check()?;
    Ok(all)
}

fn conclude(check: &Experiment, report: &Report, options: &Options, power_cut: bool) -> Result<Outcome> {
    let file = save(check.id, &report.date, report)?;
    if options.json {
        println!("{}", serde_json::to_string_pretty(report)?);
    }
    let as_expected = report.cases.iter().all(|row| row.as_expected(check.columns));
    options.say(match as_expected {
        true => "\nSAME OUTCOMES: every run agrees with the book.",
        false => "\nDIFFERENT OUTCOMES: at least one run disagrees with the book. Timing can cause that once. If it repeats, compare your versions with the book's.",
    });
    if check.cuts_power() && !power_cut {
        options.say("The power was not cut. That needs --power-cut, Linux and root: see src/reality/README.md.");
    }
    options.say(&format!("Limits of this experiment: {}", check.limitations));
    options.say(&format!("Full report: {}", file.display()));
    Ok(if as_expected {
        Outcome::InBand
    } else {
        Outcome::OutOfBand
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::checks::EXPERIMENTS;

    #[test]
    fn an_unfit_case_does_not_hide_an_earlier_disagreement() {
        let (columns, case) = (EXPERIMENTS[0].columns, &EXPERIMENTS[0].cases[0]);
        let row = |outcome| Row::new(case, vec![columns[0].observe(outcome, 0.0)]);
        assert_eq!(unfinished(&[], columns, Outcome::Unfit), Outcome::Unfit);
        assert_eq!(unfinished(&[row("none")], columns, Outcome::Busy), Outcome::Busy);
        assert_eq!(
            unfinished(&[row("all"), row("none")], columns, Outcome::Busy),
            Outcome::OutOfBand
        );
    }
}
