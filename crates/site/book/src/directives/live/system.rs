//! Binds a system's layout to each position's run, and checks that the picture can show those runs truthfully.

use super::clock::Clock;
use super::narration;
use super::quantities::{levels_of, series_of};
use crate::content::catalogue::Entry;
use crate::content::layouts::{Kind, Layout, Part};
use crate::content::live::LiveFigure;
use crate::simulation::simulator::Simulator;
use cli_support::suggest;
use design_schema::samples::Samples;
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// What the page's script needs, as `theme/js/live/system/types.d.ts` describes it.
pub(super) struct Embedded {
    pub shared: Value,
    /// One for each position.
    pub recordings: Vec<Value>,
}

impl Embedded {
    /// `None` for another kind of drawing.
    pub(super) fn of(simulator: &Simulator, design: &Entry, figure: &LiveFigure) -> Result<Option<Self>, String> {
        let (Some(name), Some(time)) = (&figure.layout, figure.time) else {
            return Ok(None);
        };
        let layout = design.layouts.get(name)?;
        let strip = layout.strips.get(&figure.plot).ok_or_else(|| {
            let known = suggest::available(&figure.plot, layout.strips.keys().map(String::as_str));
            format!("the layout has no strip “{}” to plot; {known}", figure.plot)
        })?;
        let mut runs = Vec::new();
        for position in &figure.positions {
            runs.push(simulator.samples(design, time.until, &figure.settings(position, 0, ""))?);
        }
        let clock = Clock::new(&figure.speeds, &runs[0].unit)?;
        let mut recordings = Vec::new();
        for (position, run) in figure.positions.iter().zip(&runs) {
            let embedded = recording(layout, &figure.plot, run, &clock);
            recordings.push(embedded.map_err(|e| format!("“{}”: {e}", position.label))?);
        }
        let [wide, narrow] = layout.sizes();
        let shared = json!({
            "sizes": { "wide": wide, "narrow": narrow },
            "parts": layout.parts.iter().map(part_with_shapes).collect::<Vec<_>>(),
            "strip": strip,
            "unit": runs[0].unit,
            "speeds": clock.speeds,
        });
        Ok(Some(Self { shared, recordings }))
    }
}

/// The quantities that the figure reads, and its narration. Frames before it starts would distort its scales.
fn recording(layout: &Layout, plot: &str, run: &Samples, clock: &Clock) -> Result<Value, String> {
    let first = run.times.iter().rposition(|time| *time <= clock.start());
    let first = first.ok_or("the run has no frame at `from`; start the figure later")?;
    let (mut series, mut levels) = (
        BTreeMap::from([(plot, &series_of(run, plot)?[first..])]),
        BTreeMap::new(),
    );
    for (index, part) in layout.parts.iter().enumerate() {
        let located = |e: String| part.error(index, &e);
        for name in part.quantities() {
            series.insert(name, &series_of(run, name).map_err(located)?[first..]);
        }
        if let Kind::Machines { levels: name, .. } = &part.kind {
            let machines = levels_of(run, name).map_err(located)?.iter();
            levels.insert(name, machines.map(|levels| &levels[first..]).collect::<Vec<_>>());
        }
        check_scale(part, &series, run.times.len() - first).map_err(located)?;
    }
    let lines = narration::lines(&layout.lines, run, clock)?;
    Ok(json!({ "times": run.times[first..], "series": series, "levels": levels, "lines": lines }))
}

fn check_scale(part: &Part, series: &BTreeMap<&str, &[f64]>, frames: usize) -> Result<(), String> {
    let Some((names, room)) = part.capped() else {
        return Ok(());
    };
    let shown = (0..frames).filter(|frame| part.when.holds(|name| series[name][*frame]));
    let totals = shown.map(|frame| names.iter().map(|name| series[name][frame]).sum());
    let highest = totals.fold(0.0, f64::max);
    if highest > room {
        return Err(format!(
            "it reaches {highest}, but has room for only {room}; raise `full`"
        ));
    }
    Ok(())
}

/// A machine's outline comes from the architecture diagrams, so that a database looks the same throughout the book.
fn part_with_shapes(part: &Part) -> Value {
    let mut value = json!(part);
    if let Kind::Machine { shape, .. } = part.kind {
        let draw = |place: &[f64]| place.get(2..4).map(|size| shape.svg(size[0], size[1]));
        value["shapes"] = json!({ "wide": draw(&part.wide), "narrow": draw(&part.narrow) });
    }
    value
}
