//! `cargo learn lab`: runs a lab in the terminal and links to the same run in the book.

use crate::check::Session;
use anyhow::{Result, anyhow, bail};
use cli_support::Outcome;
use cli_support::suggest::closest;
use cli_support::term::{self, Term, Tone, say};
use design_schema::lab::{Lab, Override, Run};
use design_schema::page::LabScenario;
use workbook::simulator::Simulator;
use workbook::steps::Entry;
use workbook::verdict::Failure;
use workbook::worksheet::WorksheetFile;

/// The seed used by the book's labs and debriefs.
pub(crate) const SEED: u64 = 7;

/// Arguments of `cargo learn lab`.
#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    /// A design, or one of its steps
    #[arg(value_name = "NN[/step]")]
    pub(crate) target: String,
    /// Parameters to set; --parameters lists them
    #[arg(value_name = "parameter=value")]
    pub(crate) knobs: Vec<String>,
    /// Random seed; the default is the one that the book uses
    #[arg(long, value_name = "N", default_value_t = SEED)]
    pub(crate) seed: u64,
    /// Show results even if you have not committed your predictions
    #[arg(long)]
    pub(crate) anyway: bool,
    /// Run a named scenario; --parameters lists them
    #[arg(long, value_name = "NAME")]
    pub(crate) scenario: Option<String>,
    /// List the parameters and scenarios without running the lab
    #[arg(long, conflicts_with_all = ["knobs", "seed", "scenario"])]
    pub(crate) parameters: bool,
}

/// `cargo learn lab`.
pub(crate) fn lab(session: &Session, args: &Args) -> Result<Outcome> {
    let design = session.target(&args.target)?.design();
    let entry = &session.catalogue.entries[design];
    let pairs = pairs(&args.knobs)?;
    // Report unknown parameters before prompting. With none to validate, prompt before compiling the simulator.
    let plain = pairs.is_empty() && args.scenario.is_none();
    if plain && !confirm_spoiler(session, entry, args.anyway)? {
        return Ok(Outcome::Failed);
    }
    let simulator = Simulator::ready(&session.workspace, [entry])?;
    let (lab, mut overrides) = read(&simulator, entry, &pairs)?;
    let mut knobs = to_arguments(&pairs);
    if let Some(name) = &args.scenario {
        let named = |knob: &String| pairs.iter().any(|(typed, _)| knob.split('=').next() == Some(typed));
        knobs.extend(
            find_scenario(&lab, name)?
                .knobs
                .iter()
                .filter(|knob| !named(knob))
                .cloned(),
        );
        overrides = read(&simulator, entry, &self::pairs(&knobs)?)?.1;
    }
    if !plain && !confirm_spoiler(session, entry, args.anyway)? {
        return Ok(Outcome::Failed);
    }
    let run = simulator.run(entry, &knobs, args.seed)?;
    say(&report(&session.term, &lab, &overrides, args.seed, &run));
    Ok(Outcome::Done)
}

/// `cargo learn lab NN --parameters`: lists parameters and scenarios without showing results.
pub(crate) fn knobs(session: &Session, name: &str) -> Result<Outcome> {
    let design = session.target(name)?.design();
    let entry = &session.catalogue.entries[design];
    let (lab, _) = read(&Simulator::ready(&session.workspace, [entry])?, entry, &[])?;
    let mut out = format!("{}\n\n", session.term.tone(Tone::Strong, &lab.title));
    out += &session.term.hang("", 2, &lab.setup);
    for (assumed, head) in [(false, "Settings"), (true, "Assumptions")] {
        let mut some = lab.knobs.iter().filter(|k| k.assumed == assumed).peekable();
        if some.peek().is_some() {
            out += &format!("\n{}\n", session.term.tone(Tone::Strong, head));
        }
        for k in some {
            out += &session.term.hang(&format!("  {:<20} ", k.name), 23, &k.range);
            out += &session.term.hang("", 23, &k.help);
        }
    }
    if !lab.scenarios.is_empty() {
        out += &format!("\n{}\n", session.term.tone(Tone::Strong, "Scenarios"));
    }
    for s in &lab.scenarios {
        let knobs = if s.knobs.is_empty() {
            "default parameters".into()
        } else {
            s.knobs.join(" ")
        };
        out += &session.term.hang(&format!("  {:<30} ", s.key), 33, &knobs);
    }
    out += "\n";
    // Take the example from a scenario, so that it differs from the defaults.
    if let Some(scenario) = lab.scenarios.iter().find(|s| !s.knobs.is_empty()) {
        let text = format!(
            "To set parameters: cargo learn lab {} {}",
            entry.number(),
            scenario.knobs.join(" ")
        );
        out += &(session.term.hang("", 2, &text) + &condition(session, entry));
    }
    say(&out);
    Ok(Outcome::Done)
}

/// Finds a scenario by name, written with spaces or hyphens.
fn find_scenario<'a>(lab: &'a Lab, name: &str) -> Result<&'a LabScenario> {
    let key = name.trim().to_lowercase().replace([' ', '_'], "-");
    if let Some(scenario) = lab.scenarios.iter().find(|s| s.key == key) {
        return Ok(scenario);
    }
    let keys = || lab.scenarios.iter().map(|s| s.key.as_str());
    match closest(&key, keys()) {
        Some(meant) => bail!("this lab has no scenario {name:?}; did you mean {meant}?"),
        None => bail!(
            "this lab has no scenario {name:?}; its scenarios are {}",
            keys().collect::<Vec<_>>().join(", ")
        ),
    }
}

/// Parses `name=value` arguments.
fn pairs(words: &[String]) -> Result<Vec<(&str, &str)>> {
    words.iter().map(|w| pair(w)).collect()
}

fn pair(text: &str) -> Result<(&str, &str)> {
    match text.split_once('=') {
        Some((name, value)) if !name.trim().is_empty() && !value.trim().is_empty() => Ok((name.trim(), value.trim())),
        _ => bail!("{text:?} is not a parameter setting; use name=value, for example hedge_after=18"),
    }
}

/// Formats pairs as `name=value` arguments.
fn to_arguments(pairs: &[(&str, &str)]) -> Vec<String> {
    pairs.iter().map(|(name, value)| format!("{name}={value}")).collect()
}

/// Loads the lab and the settings that differ from its defaults.
fn read(simulator: &Simulator, entry: &Entry, pairs: &[(&str, &str)]) -> Result<(Lab, Vec<Override>)> {
    let mut lab = simulator.lab(entry, &to_arguments(pairs))?;
    validate_names(&lab, pairs)?;
    let overrides = std::mem::replace(&mut lab.overrides, Ok(Vec::new())).map_err(|why| anyhow!(why))?;
    Ok((lab, overrides))
}

/// Rejects duplicate and misspelt parameter names.
fn validate_names(lab: &Lab, pairs: &[(&str, &str)]) -> Result<()> {
    for (i, (name, _)) in pairs.iter().enumerate() {
        if pairs[..i].iter().any(|(other, _)| other == name) {
            bail!("{name} is set twice; set each parameter only once");
        }
        let names = || lab.knobs.iter().map(|k| k.name.as_str());
        if !names().any(|known| known == *name)
            && let Some(meant) = closest(name, names())
        {
            bail!("this lab has no parameter {name:?}; did you mean {meant}?");
        }
    }
    Ok(())
}

/// The URL of this run in the book, such as `designs/…/evaluate.html#lab=02&seed=7&storm_factor=5`.
pub(crate) fn address(session: &Session, entry: &Entry, knobs: &[String], seed: u64) -> Result<String> {
    let pairs = pairs(knobs)?;
    let overrides = if pairs.is_empty() {
        Vec::new()
    } else {
        read(&Simulator::ready(&session.workspace, [entry])?, entry, &pairs)?.1
    };
    let overrides = overrides.iter().map(|t| format!("&{}={}", t.name, t.value));
    Ok(format!(
        "designs/{}/evaluate.html#lab={}&seed={seed}{}",
        entry.folder,
        entry.number(),
        overrides.collect::<String>()
    ))
}

/// Asks for confirmation, once, before showing results to a learner who has not committed.
pub(crate) fn confirm_spoiler(session: &Session, entry: &Entry, anyway: bool) -> Result<bool> {
    if may_show_results(session, entry)? || anyway {
        return Ok(true);
    }
    let number = entry.number();
    // It may hold a commit that the progress file doesn't know about.
    crate::worksheet::warn_if_unreadable(session, entry);
    if !term::is_interactive() {
        bail!(
            "this would show results, but your predictions for {number} are not committed; commit them with `cargo learn check {number}/predict`, or add --anyway"
        );
    }
    if !term::confirm(&format!(
        "Your predictions for {number} are not committed. Show the results anyway?"
    )) {
        say(&session.term.message(&format!(
            "No results shown. Commit your predictions with `cargo learn check {number}/predict`."
        )));
        return Ok(false);
    }
    session
        .store
        .update(|p| p.design_mut(&entry.folder).shown_anyway = true)?;
    Ok(true)
}

/// Whether the design's predictions are committed, or the learner has chosen to see results without them.
fn may_show_results(session: &Session, entry: &Entry) -> Result<bool> {
    let record = session.store.read()?.design(&entry.folder);
    // An unreadable worksheet counts as uncommitted; `confirm_spoiler` explains the error.
    let committed = || WorksheetFile::read(&session.workspace, entry).is_ok_and(|disk| disk.committed());
    Ok(record.shown_anyway || record.short_version || record.committed.is_some() || committed())
}

/// The line to print below a suggested `lab` or `replay` command. Empty if the command works as it is.
pub(crate) fn condition(session: &Session, entry: &Entry) -> String {
    if may_show_results(session, entry).unwrap_or(false) {
        return String::new();
    }
    let text = format!(
        "That command shows results, so commit {}/predict first, or add --anyway.",
        entry.number()
    );
    session
        .term
        .tone(Tone::Faint, session.term.hang("", 2, &text).trim_end())
        + "\n"
}

/// The [`condition`] of the command in a verdict's `replay` line, if it has one.
pub(crate) fn replay_condition(session: &Session, entry: &Entry, failure: &Failure) -> String {
    if failure.verdict.replay.starts_with("cargo learn ") {
        condition(session, entry)
    } else {
        String::new()
    }
}

fn report(term: &Term, lab: &Lab, overrides: &[Override], seed: u64, run: &Run) -> String {
    let mut out = format!(
        "{}   {}\n",
        term.tone(Tone::Strong, &lab.title),
        term.tone(Tone::Faint, &format!("seed {seed}"))
    );
    if overrides.is_empty() {
        out += "  default parameters (list them with `--parameters`)\n";
    }
    for t in overrides {
        out += &term.hang("", 2, &t.words);
    }
    out += "\n";
    out += &term.hang("", 2, &run.summary);
    if !run.facts.is_empty() {
        out += "\n";
        let column_width = run
            .facts
            .iter()
            .map(|[label, _]| label.chars().count())
            .max()
            .unwrap_or(0);
        for [label, value] in &run.facts {
            let pad = " ".repeat(column_width - label.chars().count());
            out += &format!("  {label}{pad}   {value}\n");
        }
    }
    let t = &run.table;
    if !t.rows.is_empty() {
        out += &format!("\n  {}\n", term.tone(Tone::Strong, &t.caption));
        out += &grid(&t.head, &t.rows);
    }
    out
}

/// Formats a table with the first column left-aligned and the rest right-aligned.
fn grid(head: &[String], rows: &[Vec<String>]) -> String {
    let lines: Vec<&[String]> = std::iter::once(head).chain(rows.iter().map(Vec::as_slice)).collect();
    let columns = lines.iter().map(|l| l.len()).max().unwrap_or(0);
    let width = |c: usize| {
        lines
            .iter()
            .filter_map(|l| l.get(c))
            .map(|t| t.chars().count())
            .max()
            .unwrap_or(0)
    };
    let widths: Vec<usize> = (0..columns).map(width).collect();
    let mut out = String::new();
    for line in lines {
        let mut text = String::from(" ");
        for (c, cell) in line.iter().enumerate() {
            let pad = " ".repeat(widths[c] - cell.chars().count());
            text += &if c == 0 {
                format!(" {cell}{pad}")
            } else {
                format!("   {pad}{cell}")
            };
        }
        out += text.trim_end();
        out.push('\n');
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn knob_settings_are_pairs() {
        assert_eq!(pair("hedge_after=18").unwrap(), ("hedge_after", "18"));
        assert_eq!(pair("a = b=c").unwrap(), ("a", "b=c"));
        for bad in ["hedge_after", "=18", "a=", "", "="] {
            assert!(pair(bad).unwrap_err().to_string().contains("name=value"), "{bad}");
        }
    }

    #[test]
    fn rejects_duplicate_and_misspelt_parameters() {
        let knob = |name: &str| design_schema::lab::Knob {
            name: name.into(),
            assumed: false,
            range: String::new(),
            help: String::new(),
            default: "1".into(),
        };
        let lab = Lab {
            title: String::new(),
            setup: String::new(),
            knobs: vec![knob("leaves"), knob("hedge_after")],
            scenarios: vec![LabScenario {
                key: "every-leaf-slow".into(),
                name: "every leaf slow".into(),
                knobs: Vec::new(),
            }],
            overrides: Ok(Vec::new()),
        };
        let error = |pairs: &[(&str, &str)]| validate_names(&lab, pairs).err().map(|e| e.to_string());
        assert_eq!(error(&[("leaves", "3"), ("hedge_after", "18")]), None);
        assert!(error(&[("leaves", "3"), ("leaves", "3")]).unwrap().contains("twice"));
        assert!(error(&[("leavs", "3")]).unwrap().contains("did you mean leaves?"));
        assert_eq!(error(&[("dance", "3")]), None, "the simulator lists what there is");
        assert_eq!(to_arguments(&pairs(&["a = b".into()]).unwrap()), ["a=b"]);
        for name in ["every-leaf-slow", "Every leaf slow"] {
            assert_eq!(find_scenario(&lab, name).unwrap().name, "every leaf slow");
        }
        assert!(
            find_scenario(&lab, "every-leaf-slo")
                .unwrap_err()
                .to_string()
                .contains("did you mean every-leaf-slow?")
        );
        assert!(
            find_scenario(&lab, "night")
                .unwrap_err()
                .to_string()
                .contains("its scenarios are every-leaf-slow")
        );
    }

    #[test]
    fn columns_line_up() {
        let rows = [
            vec!["p50".to_owned(), "10 ms".to_owned()],
            vec!["p99.9".to_owned(), "1,200 ms".to_owned()],
        ];
        let want = ["                 A", "  p50        10 ms", "  p99.9   1,200 ms"];
        assert_eq!(
            grid(&[String::new(), "A".into()], &rows).lines().collect::<Vec<_>>(),
            want
        );
    }
}
