//! Renders a replay as a self-contained HTML page.

use super::run::Recording;
use super::{Links, MARKER};
use crate::check::Session;
use crate::page::served;
use cli_support::term::bind_units;
use cli_support::text::html;
use design_schema::replay::{Figure, MinimalFailure, RunComparison, Table};
use feedback::metrics::additional_facts;
use judge::Report;
use std::fmt::Write as _;
use workbook::steps::StepId;

/// The inlined style sheets.
const STYLE: [&str; 5] = [
    include_str!("../../../../../theme/css/tokens.css"),
    include_str!("../../../../../theme/css/figures.css"),
    include_str!("../../../../../theme/css/player.css"),
    figures::CSS,
    include_str!("page.css"),
];

/// The inlined animation player.
const SCRIPT: &str = include_str!("../../../../../theme/bundles/replay.js");

pub(super) fn page(session: &Session, at: StepId, recording: &Recording, links: Option<&Links>) -> String {
    let short = session.catalogue.short(at);
    let design = &session.catalogue.entry(at).manifest.title;
    let test = recording.verdict.test.replace('_', " ");
    let (seed, title) = (recording.seed, format!("{short}, {test}, seed {}", recording.seed));
    let mut out = format!(
        "<!doctype html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n<meta name=\"color-scheme\" content=\"light dark\">\n{MARKER}\n<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; script-src 'nonce-player'; style-src 'unsafe-inline'; img-src data:\">\n<link rel=\"icon\" href=\"data:,\">\n<title>{}</title>\n<style>\n{}</style>\n</head>\n<body>\n<main>\n",
        html(&title),
        STYLE.concat()
    );
    write!(
        out,
        "<h1>{}</h1>\n<p class=\"quiet\">{} · {} · <code>{}</code> · one run, seed {seed}</p>\n",
        html(&capital(recording.verdict.description().unwrap_or(&test))),
        html(design),
        html(&short),
        html(&recording.verdict.test)
    )
    .expect("writing to a string");
    out += &verdict(recording);
    match recording.shown() {
        Some(shown) => out += &run(shown, seed),
        None => out += "<h2>The run</h2>\n<p>There is no run to show; the verdict explains why.</p>\n",
    }
    if let Some(links) = links {
        out += &in_the_lab(links);
    }
    out += &footer(session, at, recording);
    out
}

fn verdict(recording: &Recording) -> String {
    let v = &recording.verdict;
    if v.passed {
        return "<section class=\"verdict holds\">\n<h2>✓ Passes</h2>\n<p>This test passes, based on all the runs used for the verdict.</p>\n</section>\n".into();
    }
    let mut out = String::from("<section class=\"verdict\">\n<h2>✗ Fails</h2>\n<dl>\n");
    let place = recording.place.clone().unwrap_or_default();
    for (head, text) in v.lines().into_iter().chain([("where", place.as_str())]) {
        if !text.is_empty() {
            let _ = writeln!(out, "<dt>{}</dt><dd>{}</dd>", html(head), html(text));
        }
    }
    out + "</dl>\n" + &table(&objectives(v), "") + "</section>\n"
}

/// Tabulates the objectives of a failed trial.
fn objectives(report: &Report) -> Table {
    let rows = report.objectives.iter().map(|objective| {
        let result = match (objective.met, objective.is_within_noise()) {
            (false, _) => "✗ not met",
            (true, true) => "≈ too close to call",
            (true, false) => "✓ met",
        };
        vec![
            objective.name.clone(),
            objective.measurement(),
            objective.requirement(),
            result.into(),
        ]
    });
    Table {
        caption: format!("Objectives, {}", report.basis()),
        head: ["objective", "measured", "required", "result"].map(String::from).into(),
        rows: rows.collect(),
    }
}

fn run(shown: &RunComparison, seed: u64) -> String {
    let mut out = format!("<h2>The run with seed {seed}</h2>\n");
    if let [one, other] = shown.shown_sides() {
        let _ = writeln!(
            out,
            "<p>Two runs with the same arrivals and the same random seed: “{}” and “{}”.</p>",
            html(one),
            html(other)
        );
    }
    let _ = writeln!(out, "<p>{}</p>", html(&shown.summary));
    for f in &shown.figures {
        out += &figure(f);
    }
    if let Some(least) = &shown.least {
        out += &minimal_faults(least);
    }
    out += "<h2>Results</h2>\n";
    out += &table(&shown.table, "");
    out += &table(&additional_facts(&shown.table, &shown.facts), "");
    if !shown.watched.is_empty() {
        out += &watch(shown);
    }
    out
}

/// Embeds the recorded runs, and the script that adds their folded animation. Without JavaScript, nothing appears.
fn watch(shown: &RunComparison) -> String {
    // Escape the data so that it cannot close its script element.
    let data =
        serde_json::to_string(&(&shown.watched, shown.shown_sides(), &shown.marked)).expect("a run is plain text");
    let data = data.replace('<', "\\u003c");
    format!(
        "<div id=\"watch\"></div>\n<script type=\"application/json\" id=\"run\">{data}</script>\n<script nonce=\"player\">{SCRIPT}</script>\n"
    )
}

fn figure(f: &Figure) -> String {
    let mut out = format!(
        "<figure class=\"drawing\">\n<div class=\"wide\">{}</div>\n<div class=\"narrow\">{}</div>\n<figcaption>{}</figcaption>\n",
        f.wide,
        f.narrow,
        html(&f.caption)
    );
    if f.events {
        out += "</figure>\n<h3>Sequence of events</h3>\n<ol class=\"events\" role=\"list\">\n";
        for row in &f.table.rows {
            if let [at, place, what] = &row[..] {
                let _ = writeln!(out, "<li><b>{} s</b> {}: {}</li>", html(at), html(place), html(what));
            }
        }
        return out + "</ol>\n";
    }
    let class = if f.table.head.len() == 3 && f.table.head[1] == figures::SpaceTime::HEAD[1] {
        "told"
    } else {
        ""
    };
    out += "<details><summary>Data for this figure</summary>\n";
    out += &table(&f.table, class);
    out + "</details>\n</figure>\n"
}

fn minimal_faults(least: &MinimalFailure) -> String {
    let list = |faults: &[String]| -> String { faults.iter().map(|f| format!("<li>{}</li>\n", html(f))).collect() };
    let count = |n: usize| {
        if n == 1 {
            "one fault".into()
        } else {
            format!("{n} faults")
        }
    };
    format!(
        "<h2>Minimal fault schedule</h2>\n<p>This run had {}. The schedule below is enough to reproduce the failure: {}. (Finding it took {} simulated runs.)</p>\n<ol>\n{}</ol>\n<p>The original fault schedule:</p>\n<ol>\n{}</ol>\n{}",
        count(least.before.len()),
        html(&least.wrong),
        least.runs,
        list(&least.after),
        list(&least.before),
        figure(&least.figure)
    )
}

fn in_the_lab(links: &Links) -> String {
    let mut out = String::from("<h2>In the lab</h2>\n");
    match &links.same_run {
        Some((address, command)) => {
            let _ = writeln!(
                out,
                "<p>The lab runs this kind of scenario with built-in policies and its own duration. Open <a href=\"{served}\">{address}</a> (while <code>cargo book</code> is running), or run <code>{command}</code>.</p>",
                served = html(&served(address)),
                address = html(address),
                command = html(command)
            );
        }
        None => out += "<p>The lab cannot run this scenario.</p>\n",
    }
    if !links.otherwise.is_empty() {
        let _ = writeln!(out, "<p>{}</p>", html(&links.otherwise));
    }
    out
}

/// The command that generated the page, and the basis of the verdict.
fn footer(session: &Session, at: StepId, recording: &Recording) -> String {
    let command = format!(
        "cargo learn replay {} --test {} --seed {}",
        session.catalogue.short(at),
        recording.verdict.test,
        recording.seed
    );
    let pool = recording
        .replay
        .as_ref()
        .map_or_else(String::new, |r| match &r.pool[..] {
            [] => String::new(),
            [only] => format!(" The verdict is based on the run with seed {only}."),
            [first, .., last] => {
                let part = if r.pool.contains(&r.seed) {
                    "this run is one of them"
                } else {
                    "this run is not one of them"
                };
                format!(
                    " The verdict is based on {} runs combined, with seeds {first} to {last}; {part}.",
                    r.pool.len()
                )
            }
        });
    format!(
        "</main>\n<footer>\n<p>Generated by <code>{}</code>.{pool} The same command produces the same page as long as your answer and the workbook are unchanged.</p>\n</footer>\n</body>\n</html>\n",
        html(&command)
    )
}

fn table(t: &Table, class: &str) -> String {
    if t.rows.is_empty() {
        return String::new();
    }
    let caption = html(&t.caption);
    let mut out = format!(
        "<div class=\"scroll\" role=\"region\" tabindex=\"0\" aria-label=\"{caption}\"><table class=\"{class}\">\n<caption>{caption}</caption>\n<thead><tr>"
    );
    for head in &t.head {
        out += &if head.is_empty() {
            "<td></td>".into()
        } else {
            // Keep a unit on the same line as its label, as in `time, s`.
            let head = bind_units(head).replace(", ", ",\u{a0}");
            format!("<th scope=\"col\">{}</th>", html(&head))
        };
    }
    out += "</tr></thead>\n<tbody>\n";
    for row in &t.rows {
        out += "<tr>";
        for (i, cell) in row.iter().enumerate() {
            let cell = if cell.is_empty() {
                "–".into()
            } else {
                html(&bind_units(cell))
            };
            out += &if i == 0 {
                format!("<th scope=\"row\">{cell}</th>")
            } else {
                format!("<td>{cell}</td>")
            };
        }
        out += "</tr>\n";
    }
    out + "</tbody>\n</table></div>\n"
}

fn capital(text: &str) -> String {
    design_schema::replay::sentence(text)
}
