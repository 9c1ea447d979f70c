//! Judges a whole answer, simulating its repair once the diagnosis is right.

use crate::explain::{prevention, trade_offs};
use crate::model::{Model, SEED};
use crate::panels::{is_named, is_visible};
use crate::response::Response;
use crate::trial::{DAY_RATE, Trial};
use drill_kit::{Answer, Dashboard, Drill, Error, Outcome, Pick, Plot, Point, Replay, Stage, Verdict, amount};
use std::path::Path;

/// Judges the text of an answer file.
pub fn judge(drill: &Drill, answer: &str) -> Result<Verdict, Error> {
    let answer = Answer::parse(answer, drill)?;
    let mut verdict = drill.diagnose(&answer);
    if !drill.needs_simulation(&answer) {
        return Ok(verdict);
    }
    let (model, picks) = (Model::new(&drill.number, &drill.system, &drill.spec)?, &answer.changes);
    let trial = model.trial(picks, SEED)?;
    verdict.attempted = true;
    verdict.headline = headline(&trial, picks);
    if let Some(response) = &trial.response {
        verdict.findings = vec![response.finding(), prevention(&trial, picks)];
    }
    verdict.objectives = trial.objectives().cloned().collect();
    verdict.paragraphs.extend(model.failures(&trial));
    match trial.outcome() {
        Outcome::Passes => {
            verdict.stage = Stage::Solved;
            verdict.warning = model.thin_margin(picks)?;
            verdict.trade_offs = trade_offs(&trial, picks);
            verdict.plot = Some(plot(drill, trial.point(picks)));
        }
        Outcome::Mitigates => {
            verdict.stage = Stage::Mitigated;
            let remains = drill.spec.remains.iter();
            verdict
                .paragraphs
                .extend(remains.map(|remains| still_to_do(remains, picks)));
            verdict.trade_offs = trade_offs(&trial, picks);
        }
        Outcome::Fails => {}
    }
    Ok(Verdict { replays: replays(&model, &trial, picks)?, ..verdict })
}

fn still_to_do(remains: &str, picks: &[Pick]) -> String {
    if picks.iter().all(|pick| pick.change.temporary) {
        format!("Still to do: {remains}")
    } else {
        format!("Still to do: adjust your lasting changes, or add another. The aim is to {remains}")
    }
}

fn headline(trial: &Trial, picks: &[Pick]) -> String {
    let missed = format!(
        "{} of {} objectives",
        trial.missed().count(),
        trial.objectives().count()
    );
    match trial.outcome() {
        Outcome::Passes if picks.is_empty() => "Solved: the design meets every objective as it is.".into(),
        Outcome::Passes if trial.response.is_none() => {
            "Solved: with your changes, the system meets every objective.".into()
        }
        Outcome::Passes => match trial.ends_outage() {
            Some(true) => "Solved: your repair ends this outage, and prevents the next one.".into(),
            Some(false) => "Solved: your repair prevents the next outage, but doesn't end this one.".into(),
            None => "Solved: your repair prevents the next outage.".into(),
        },
        Outcome::Mitigates if trial.prevents_outage() => {
            format!("Mitigated: your repair ends this outage, but misses {missed}.")
        }
        Outcome::Mitigates if trial.runs[0].recovers_late() => {
            "Mitigated: your repair ends this outage, but would recover too slowly from the next one.".into()
        }
        Outcome::Mitigates => "Mitigated: your repair ends this outage, but wouldn't prevent the next one.".into(),
        Outcome::Fails if trial.ends_outage() == Some(true) => {
            let reason = if trial.is_within_budget() {
                "misses an objective when nothing is wrong"
            } else {
                "is over budget"
            };
            format!("Your repair ends this outage, but it doesn't count as a mitigation, because it {reason}.")
        }
        Outcome::Fails => format!("Your diagnosis is right, but your changes miss {missed}."),
    }
}

fn replays(model: &Model<'_>, trial: &Trial, picks: &[Pick]) -> Result<Vec<Replay>, Error> {
    let mut replays = Vec::new();
    if let Some(Response { run: Some(run), unattended, .. }) = &trial.response {
        replays.push(replay(
            model,
            "This outage".into(),
            &run.dashboard,
            Some(&unattended.dashboard),
        ));
    }
    // Once temporary changes are undone, a run is the same as the original's.
    if replays.is_empty() || picks.iter().any(|pick| !pick.change.temporary) {
        let run = trial.most_telling_run();
        let original = (!picks.is_empty())
            .then(|| model.simulate(&run.scenario, &[], SEED))
            .transpose()?;
        let original = original.as_ref().map(|original| &original.dashboard);
        replays.push(replay(model, run.scenario.title(), &run.dashboard, original));
    }
    Ok(replays)
}

/// A run's dashboard, beside that of the original system in the same scenario.
fn replay(model: &Model<'_>, mut title: String, yours: &Dashboard, original: Option<&Dashboard>) -> Replay {
    let mut dashboard = yours.clone();
    // A drill may hide the on-time rates during the diagnosis, but a repair is judged on them.
    dashboard
        .panels
        .retain(|panel| is_visible(panel, model.spec) || is_named(panel, "on-time"));
    if let Some(original) = original {
        title += ", with and without your changes";
        for panel in &mut dashboard.panels {
            if let Some(original) = original.panel(&panel.id) {
                *panel = panel.beside(original, ["yours", "original"]);
            }
        }
    }
    Replay { title, dashboard }
}

/// Judges an answer file against a drill in the workbook at `root`.
pub fn check_file(root: &Path, number: &str, answer: &Path) -> Result<Verdict, Error> {
    let (drill, file) = (Drill::load(root, number)?, answer.display().to_string());
    let text = judge::text::read(answer).map_err(|error| Error::new(&file, error))?;
    judge(&drill, &text).map_err(|error| {
        if error.file.is_empty() {
            Error { file, ..error }
        } else {
            error
        }
    })
}

fn plot(drill: &Drill, yours: Point) -> Plot {
    let mut points = drill.results.repairs.clone();
    points.retain(|point| point.label != yours.label);
    points.push(Point { yours: true, ..yours });
    points.sort_by(|a, b| a.cost.total_cmp(&b.cost));
    let mut note = format!("The comparison counts an engineer-day as {}.", amount(DAY_RATE, "$"));
    if points.iter().any(|point| point.mitigated) {
        note += " A mitigation ends this outage, so a low rate comes from the next one.";
    }
    if points.iter().any(|point| !point.exempt.is_empty()) {
        note += " The lowest rate leaves out exempt routes, so the table also lists those that missed their SLO.";
    }
    // The axis starts at zero, so it can show differences from today's cost only if no repair saves money.
    let today = 12.0 * drill.results.monthly;
    if points[0].cost < today {
        return Plot { cost_title: "first-year cost".into(), note, points };
    }
    points.iter_mut().for_each(|point| point.cost -= today);
    Plot { cost_title: "extra first-year cost".into(), note, points }
}
