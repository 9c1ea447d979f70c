//! Dispatches JSON requests to labs and calculators, and tracks the active runs.

use crate::map::{Grid, KnobPair, Map, Rendered};
use crate::module::LabEntry;
use designs::lab::{Fact, Headline, Knob, Lab, LabRun, Picture, headline, read_knobs};
use designs::playback::{Length, Segment};
use models::{Input, Model};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::collections::BTreeMap;

/// More runs than any page needs, so exceeding this indicates a leak.
const MAX_RUNS: usize = 64;
/// Bounds one `advance`, so that the caller can cancel between slices.
const MAX_EVENTS: u64 = 50_000_000;
/// The most simulated seconds in one playback response.
const MAX_PLAYBACK_SECONDS: f64 = 60.0;
/// Figures are drawn for this range of widths, in CSS pixels.
const WIDTHS: (f64, f64) = (240.0, 1600.0);

/// The available labs and calculators, and the active runs.
pub struct Session {
    labs: Vec<LabEntry>,
    models: &'static [&'static Model],
    runs: BTreeMap<u32, ActiveRun>,
    last_run: u32,
}

/// An active run and its lab.
struct ActiveRun {
    run: Box<dyn LabRun>,
    lab: &'static (dyn Lab + Sync),
    values: Vec<f64>,
    /// The facts and column headings of its latest picture.
    drawn: (Vec<Fact>, Vec<String>),
}

impl ActiveRun {
    fn picture(&mut self, width: f64, series: &[String]) -> Picture {
        let picture = self.run.relabelled_picture(width, series);
        let sides = picture.table.head.iter().skip(1).cloned().collect();
        self.drawn = (picture.facts.clone(), sides);
        picture
    }
}

#[derive(Deserialize)]
#[serde(tag = "op", rename_all = "lowercase", deny_unknown_fields)]
enum Request {
    Labs,
    Start {
        lab: String,
        #[serde(default)]
        knobs: BTreeMap<String, Value>,
        seed: u64,
    },
    Advance {
        run: u32,
        events: u64,
    },
    Picture {
        run: u32,
        width: f64,
        #[serde(default)]
        series: Vec<String>,
    },
    Glance {
        run: u32,
    },
    Length {
        run: u32,
    },
    Stretch {
        run: u32,
        from: f64,
        until: f64,
    },
    Facts {
        run: u32,
    },
    Grid(KnobPair),
    Map(Map),
    #[cfg(feature = "calculators")]
    Calibration(crate::calibration::Request),
    Drop {
        run: u32,
    },
    Calculate {
        model: String,
        #[serde(default)]
        inputs: BTreeMap<String, f64>,
    },
}

#[derive(Serialize)]
#[serde(untagged)]
enum Response {
    Labs {
        labs: Vec<LabInfo>,
        models: &'static [&'static Model],
    },
    Run {
        run: u32,
    },
    More {
        more: bool,
    },
    Picture(Box<Picture>),
    Glance(Headline),
    Length(Length),
    Stretch {
        sides: Vec<Segment>,
    },
    Facts {
        done: f64,
        facts: Vec<Fact>,
        sides: Vec<String>,
    },
    Grid(Grid),
    Map(Rendered),
    #[cfg(feature = "calculators")]
    Calibration(crate::calibration::Report),
    Outputs {
        outputs: Vec<OutputValue>,
    },
    Done {},
    Error {
        error: String,
    },
}

#[derive(Serialize)]
struct LabInfo {
    name: String,
    title: &'static str,
    knobs: &'static [Knob],
}

#[derive(Serialize)]
struct OutputValue {
    name: &'static str,
    value: f64,
    text: String,
}

impl Session {
    /// Creates a session with no active runs.
    pub fn new(labs: Vec<LabEntry>, models: &'static [&'static Model]) -> Self {
        Session { labs, models, runs: BTreeMap::new(), last_run: 0 }
    }

    /// Handles one JSON request. An error is returned as `{"error":"…"}`.
    pub fn handle(&mut self, request: &str) -> String {
        let answer = serde_json::from_str(request)
            .map_err(|e| format!("invalid request: {e}"))
            .and_then(|r| self.answer(r))
            .unwrap_or_else(|error| Response::Error { error });
        serde_json::to_string(&answer)
            .unwrap_or_else(|e| format!(r#"{{"error":"the answer could not be written: {e}"}}"#))
    }

    fn answer(&mut self, request: Request) -> Result<Response, String> {
        match request {
            Request::Labs => {
                let info = |e: &LabEntry| LabInfo { name: e.name(), title: e.lab.title(), knobs: e.lab.knobs() };
                Ok(Response::Labs { labs: self.labs.iter().map(info).collect(), models: self.models })
            }
            Request::Start { lab, knobs, seed } => self.start(&lab, &knobs, seed),
            Request::Advance { run, events } => {
                let active = self.runs.get_mut(&run).ok_or_else(|| no_run(run))?;
                Ok(Response::More { more: active.run.advance(events.clamp(1, MAX_EVENTS)) })
            }
            Request::Picture { run, width, series } => {
                let active = self.runs.get_mut(&run).ok_or_else(|| no_run(run))?;
                Ok(Response::Picture(Box::new(
                    active.picture(width.clamp(WIDTHS.0, WIDTHS.1), &series),
                )))
            }
            Request::Glance { run } => {
                let active = self.runs.get(&run).ok_or_else(|| no_run(run))?;
                let (facts, sides) = &active.drawn;
                Ok(Response::Glance(headline(active.lab, &active.values, facts, sides)))
            }
            Request::Length { run } => {
                let active = self.runs.get_mut(&run).ok_or_else(|| no_run(run))?;
                let length = active.run.length().ok_or("playback is not available for this run")?;
                Ok(Response::Length(length))
            }
            Request::Stretch { run, from, until } => {
                let active = self.runs.get_mut(&run).ok_or_else(|| no_run(run))?;
                let sides = active.run.segments(from, until.min(from + MAX_PLAYBACK_SECONDS));
                Ok(Response::Stretch { sides })
            }
            Request::Facts { run } => {
                let active = self.runs.get_mut(&run).ok_or_else(|| no_run(run))?;
                let done = active.picture(WIDTHS.0, &[]).done;
                let (facts, sides) = active.drawn.clone();
                Ok(Response::Facts { done, facts, sides })
            }
            Request::Grid(pair) => Ok(Response::Grid(pair.grid(self.lab(&pair.lab)?)?)),
            Request::Map(map) => {
                let lab = self.lab(&map.lab)?;
                Ok(Response::Map(map.draw(lab, WIDTHS)?))
            }
            #[cfg(feature = "calculators")]
            Request::Calibration(request) => Ok(Response::Calibration(request.report(WIDTHS))),
            Request::Drop { run } => self
                .runs
                .remove(&run)
                .map(|_| Response::Done {})
                .ok_or_else(|| no_run(run)),
            Request::Calculate { model, inputs } => self.calculate(&model, &inputs),
        }
    }

    fn lab(&self, name: &str) -> Result<&'static (dyn Lab + Sync), String> {
        let entry = self.labs.iter().find(|e| e.name() == name);
        entry.map(|e| e.lab).ok_or_else(|| {
            let known: Vec<_> = self.labs.iter().map(LabEntry::name).collect();
            format!("no lab “{name}”; available labs: {}", known.join(", "))
        })
    }

    fn start(&mut self, name: &str, knobs: &BTreeMap<String, Value>, seed: u64) -> Result<Response, String> {
        let lab = self.lab(name)?;
        let texts: Vec<(&str, String)> = knobs.iter().map(|(k, v)| (k.as_str(), plain(v))).collect();
        let values = read_knobs(lab, texts.iter().map(|(k, v)| (*k, v.as_str())))?;
        if self.runs.len() >= MAX_RUNS {
            return Err(format!("{MAX_RUNS} runs are already in progress; drop one first"));
        }
        self.last_run += 1;
        let run = lab.start(&values, seed);
        let active = ActiveRun { run, lab, values, drawn: Default::default() };
        self.runs.insert(self.last_run, active);
        Ok(Response::Run { run: self.last_run })
    }

    fn calculate(&self, id: &str, given: &BTreeMap<String, f64>) -> Result<Response, String> {
        let model = self
            .models
            .iter()
            .find(|m| m.id == id)
            .ok_or_else(|| format!("no calculator “{id}”"))?;
        if let Some(name) = given
            .keys()
            .find(|k| !model.inputs.iter().any(|i| i.name == k.as_str()))
        {
            let known: Vec<_> = model.inputs.iter().map(|i| i.name).collect();
            return Err(format!("{id} has no input “{name}”; it has {}", known.join(", ")));
        }
        let inputs = model
            .inputs
            .iter()
            .map(|i| checked(i, given.get(i.name).copied().unwrap_or(i.default)))
            .collect::<Result<Vec<_>, _>>()?;
        let values = (model.run)(&inputs)?;
        let outputs = model
            .outputs
            .iter()
            .zip(values)
            .map(|(o, value)| {
                if !value.is_finite() {
                    return Err(format!("{} has no finite value for these inputs", o.label));
                }
                Ok(OutputValue { name: o.name, value, text: figures::number(value, o.digits, o.unit) })
            })
            .collect::<Result<Vec<_>, _>>()?;
        Ok(Response::Outputs { outputs })
    }
}

fn no_run(run: u32) -> String {
    format!("run {run} is not in progress")
}

/// Formats a knob's value as it would be typed, without JSON's quotation marks.
fn plain(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), str::to_string)
}

fn checked(input: &Input, value: f64) -> Result<f64, String> {
    if !(input.min..=input.max).contains(&value) {
        let print = |v: f64| figures::number(v, if v.fract() == 0.0 { 0 } else { 3 }, input.unit);
        return Err(format!(
            "{}: enter a value from {} to {}",
            input.label,
            print(input.min),
            print(input.max)
        ));
    }
    if input.whole && value.fract() != 0.0 {
        return Err(format!("{}: enter a whole number", input.label));
    }
    Ok(value)
}

#[cfg(test)]
mod tests;
