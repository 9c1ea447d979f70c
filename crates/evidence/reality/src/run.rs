//! Runs one check: calibrate, predict, inject the fault, measure and compare.

use crate::check::{Check, Settings};
use crate::machine::{Account, Busy, Host, InvalidCut, Machine, Network, SuspendDetector, Unfit, require};
use crate::output;
use crate::report::{Report, Verdict, answers};
use anyhow::{Context, Result};
use std::collections::BTreeMap;
use std::fs;
use std::io::{self, BufRead, IsTerminal, Write};
use std::path::PathBuf;
use std::process;
use std::sync::mpsc::{self, RecvTimeoutError, Sender};
use std::thread;
use std::time::{Duration, SystemTime, UNIX_EPOCH};

/// Options of the `run` subcommand.
pub(crate) struct Options {
    /// The number of trials.
    pub(crate) trials: Option<u32>,
    /// Use the minimum useful number of trials.
    pub(crate) quick: bool,
    /// The report goes to standard output, all else to standard error.
    pub(crate) json: bool,
}

impl Options {
    /// Prints a message for the reader.
    pub(crate) fn say(&self, text: &str) {
        if self.json {
            eprintln!("{text}")
        } else {
            println!("{text}")
        }
    }
}

/// How a check ended. A run of several checks reports the greatest, so that an excuse cannot hide a failure.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Outcome {
    /// Every judged metric is within its prediction interval, or every outcome is the expected one.
    InBand,
    /// A server is missing, or too old.
    Skipped,
    /// See [`Busy`].
    Busy,
    /// See [`Unfit`]. A check that hangs also ends like this.
    Unfit,
    /// At least one metric or outcome disagrees.
    OutOfBand,
}

impl Outcome {
    /// The outcome that an error stands for, if it only prevented a measurement.
    pub(crate) fn of(error: &anyhow::Error) -> Option<Outcome> {
        if error.is::<Busy>() {
            Some(Outcome::Busy)
        } else {
            (error.is::<Unfit>() || error.is::<InvalidCut>()).then_some(Outcome::Unfit)
        }
    }

    /// The program's exit code.
    pub(crate) fn exit_code(self) -> u8 {
        match self {
            Outcome::InBand | Outcome::Skipped => 0,
            Outcome::OutOfBand => 1,
            Outcome::Busy => 3,
            Outcome::Unfit => 4,
        }
    }
}

/// Runs a check and prints the result.
pub(crate) fn run(check: &Check, options: &Options, network: Network) -> Result<Outcome> {
    let say = |text: &str| options.say(text);
    let mut versions = BTreeMap::new();
    for (program, least) in check.needs {
        let server = match require(program, least) {
            Ok(server) => server,
            Err(why) => {
                say(&format!(
                    "SKIPPED {}: {why}. The lab simulates the same scenario without it.",
                    check.id
                ));
                return Ok(Outcome::Skipped);
            }
        };
        if let Some(warning) = program.untested_warning(&server.version) {
            say(&format!("! {warning}"));
        }
        versions.insert(program.name.to_string(), server.version);
    }
    let trials = options
        .trials
        .unwrap_or(if options.quick { check.trials.1 } else { check.trials.0 });
    say(&output::head(check, trials, &versions));
    match compare(check, trials, versions, options, network, &say) {
        Ok(ended) => Ok(ended),
        Err(error) => match Outcome::of(&error) {
            Some(outcome) => {
                say(&format!(
                    "ENVIRONMENT NOT FIT for {}: {error:#}. This is not evidence for or against the model. Try again, preferably on an idle machine.",
                    check.id
                ));
                Ok(outcome)
            }
            None => Err(error.context(format!("cannot run {}", check.id))),
        },
    }
}

fn compare(
    check: &Check,
    trials: u32,
    versions: BTreeMap<String, String>,
    options: &Options,
    network: Network,
    say: &dyn Fn(&str),
) -> Result<Outcome> {
    let suspend = SuspendDetector::begin();
    let machine = Machine::here(network);
    for warning in machine.warnings() {
        say(&format!("! {warning}"));
    }
    let host = Host::new()?;
    // The seed reproduces only the generated load; real runs still vary.
    let seed = SystemTime::now()
        .duration_since(UNIX_EPOCH)
        .unwrap_or_default()
        .as_secs()
        % 1_000_000;
    let mut setting = Settings::from([("trials".into(), trials.into()), ("seed".into(), seed as f64)]);
    (check.calibrate)(&host, &versions, &mut setting)?;
    // Fix the predictions before measuring.
    let expected = (check.expect)(&setting);
    let asked = !options.json && io::stdin().is_terminal();
    let predictions = if asked { predictions(check)? } else { BTreeMap::new() };
    say("· measuring");
    let guard = watchdog(
        Duration::from_secs_f64(60.0 + 5.0 * (check.seconds)(trials)),
        check.id,
        Outcome::Unfit,
    );
    let samples = (check.measure)(&host, &setting)?;
    drop(guard);
    drop(host);
    suspend.check()?;
    let mut answers = answers(check, &expected, &samples);
    for answer in &mut answers {
        answer.yours = predictions.get(&answer.question).copied();
    }
    let date = humantime::format_rfc3339_seconds(SystemTime::now()).to_string();
    let report = Report {
        schema: Report::SCHEMA,
        check: check.id.into(),
        date,
        machine,
        versions,
        trial: check.trial.into(),
        assumes: check.assumes.iter().map(|a| a.to_string()).collect(),
        limitations: check.limitations.into(),
        setting,
        answers,
        samples,
    };
    let file = save(check.id, &report.date, &report)?;
    if options.json {
        println!("{}", serde_json::to_string_pretty(&report)?);
    }
    say(&output::comparison(check, &report));
    say(&format!("Full report: {}", file.display()));
    Ok(match report.verdict() {
        Verdict::InBand => Outcome::InBand,
        Verdict::OutOfBand => Outcome::OutOfBand,
    })
}

/// Exits the program unless the returned guard is dropped within `limit`, so that a hung server can't hang the command.
/// The janitor then cleans up.
pub(crate) fn watchdog(limit: Duration, id: &'static str, outcome: Outcome) -> Sender<()> {
    let (guard, waits) = mpsc::channel();
    thread::spawn(move || {
        if waits.recv_timeout(limit) == Err(RecvTimeoutError::Timeout) {
            eprintln!(
                "ENVIRONMENT NOT FIT for {id}: the check timed out after {:.0} s, far longer than it normally takes. This is not evidence for or against the model.",
                limit.as_secs_f64()
            );
            process::exit(outcome.exit_code().into());
        }
    });
    guard
}

/// Prompts for the reader's predictions.
fn predictions(check: &Check) -> Result<BTreeMap<String, (f64, f64)>> {
    println!(
        "First, make your predictions. For each quantity, enter an interval that you are 90% sure contains the result, such as 200..600, or press Enter to skip."
    );
    let mut all = BTreeMap::new();
    for question in check.metrics {
        loop {
            let unit = if question.unit.is_empty() {
                String::new()
            } else {
                format!(" [{}]", question.unit)
            };
            print!("  {}{unit}: ", question.text);
            io::stdout().flush()?;
            let mut line = String::new();
            io::stdin().lock().read_line(&mut line)?;
            if line.trim().is_empty() {
                break;
            }
            match output::interval(&line, question.unit) {
                Ok(interval) => {
                    all.insert(question.key.into(), interval);
                    break;
                }
                Err(why) => println!("  Invalid interval: {why}."),
            }
        }
    }
    Ok(all)
}

/// Saves a report in the target directory and returns its path.
pub(crate) fn save(check: &str, date: &str, report: &impl serde::Serialize) -> Result<PathBuf> {
    let program = std::env::current_exe()?;
    let built = program
        .parent()
        .and_then(|p| p.parent())
        .context("cannot determine the directory of this executable")?;
    let folder = built.join("reality");
    fs::create_dir_all(&folder).with_context(|| format!("cannot create {}", folder.display()))?;
    let file = folder.join(format!("{check}-{}.json", date.replace(':', "")));
    fs::write(&file, serde_json::to_string_pretty(report)?)
        .with_context(|| format!("cannot write {}", file.display()))?;
    // After `sudo`, a folder that belongs to root would make the next ordinary run fail.
    Account::caller().own(&folder)?;
    Account::caller().own(&file)?;
    Ok(file)
}
