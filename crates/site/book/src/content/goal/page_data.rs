//! Converts a goal to the JSON that its page reads, which `theme/js/goal/types.d.ts` describes.

use super::settings::{self, CheckedControl, Settings};
use super::{Feedback, Goal, MAX_DIGITS, Target, first_repeat};
use design_schema::page::Form;
use serde_json::{Value, json};

/// Renders a paragraph of Markdown, with its directives, as HTML.
type Render<'a> = dyn FnMut(&str) -> Result<String, String> + 'a;

/// Says where in the file an error is.
fn within<T>(place: &str, result: Result<T, String>) -> Result<T, String> {
    result.map_err(|e| format!("{place}: {e}"))
}

impl Goal {
    /// Checks the goal against its lab, and returns its data. The keys of results and charts need a run, so the
    /// browser tests check those.
    ///
    /// # Errors
    /// Names the first key or entry that is wrong.
    pub(crate) fn page_data(&self, form: &Form, render: &mut Render<'_>) -> Result<Value, String> {
        let mut controls = Vec::new();
        for control in &self.controls {
            let place = format!("control {}", control.knob);
            controls.push(within(&place, CheckedControl::new(control, form))?);
        }
        let mut targets = Vec::new();
        for target in &self.targets {
            targets.push(within(&format!("target {}", target.id), self.target(form, target))?);
        }
        let tempting = within("tempting", moves(form, &controls, &self.tempting))?;
        let winners = within("winners", moves(form, &controls, &self.winners))?;
        if first_repeat(&winners).is_some() {
            return Err("winners: two of them have the same settings; change or remove one".into());
        }
        Ok(json!({
            "title": self.title,
            "situation": within("situation", render(&self.situation))?,
            "fixed": within("fixed", self.locked_settings(form, &self.fixed))?,
            "fixedNote": within("fixed-note", render(&self.fixed_note))?,
            "series": self.series,
            "hint": within("hint", render(&self.hint))?,
            "explanation": within("explanation", render(&self.explanation))?,
            "controls": controls.iter().map(control).collect::<Vec<_>>(),
            "targets": targets,
            "start": start(&controls),
            "tempting": tempting,
            "winners": winners,
            "misses": within("misses", self.feedback(form, &self.misses, render))?,
            "wins": within("wins", self.feedback(form, &self.wins, render))?,
        }))
    }

    /// Reads settings that the reader can't change.
    fn locked_settings(&self, form: &Form, text: &str) -> Result<Settings, String> {
        let locked = settings::parse(form, text)?;
        match self.controls.iter().find(|control| locked.contains_key(&control.knob)) {
            Some(control) => Err(format!("{} is a control; set its `start` instead", control.knob)),
            None => Ok(locked),
        }
    }

    fn target(&self, form: &Form, target: &Target) -> Result<Value, String> {
        let (operator, limit) = match (target.at_least, target.at_most, target.below) {
            (Some(limit), None, None) => (">=", limit),
            (None, Some(limit), None) => ("<=", limit),
            (None, None, Some(limit)) => ("<", limit),
            _ => return Err("write exactly one of `at-least`, `at-most` and `below`".into()),
        };
        let divide_by = target.divide_by.unwrap_or(1.0);
        if !(limit.is_finite() && divide_by.is_finite() && divide_by > 0.0) {
            return Err("the limit must be a finite number, and `divide-by` a positive one".into());
        }
        if target.digits > MAX_DIGITS {
            return Err(format!("`digits` can be at most {MAX_DIGITS}"));
        }
        let counts_when = self.conditions(form, &target.counts_when)?;
        if counts_when.iter().any(|condition| condition.value.is_none()) {
            return Err("`counts-when` takes only comparisons, such as “success >= 50”".into());
        }
        // The goal's caption describes the goal's chart.
        let inherited_caption = self.caption.as_ref().filter(|_| target.chart.is_none());
        Ok(json!({
            "id": target.id,
            "fact": target.fact,
            "label": target.label,
            "note": target.note,
            "operator": operator,
            "limit": limit,
            "unit": target.unit,
            "digits": target.digits,
            "divideBy": divide_by,
            "scenario": within("scenario", self.locked_settings(form, &target.scenario))?,
            "chart": target.chart.as_ref().unwrap_or(&self.chart),
            "caption": target.caption.as_ref().or(inherited_caption),
            "countsWhen": counts_when,
        }))
    }

    fn feedback(&self, form: &Form, entries: &[Feedback], render: &mut Render<'_>) -> Result<Vec<Value>, String> {
        let convert = |Feedback { when, text }: &Feedback| {
            Ok(json!({ "when": self.conditions(form, when)?, "text": render(text)? }))
        };
        entries.iter().map(convert).collect()
    }
}

fn control(checked: &CheckedControl<'_>) -> Value {
    let CheckedControl { control, knob, stops, .. } = checked;
    let stop = |(index, value)| json!({ "value": value, "name": checked.stop_name(index) });
    json!({
        "knob": knob.name,
        "kind": checked.kind(),
        "label": control.label.as_ref().unwrap_or(&knob.label),
        "help": control.help.as_ref().unwrap_or(&knob.help),
        "unit": control.unit.as_ref().unwrap_or(&knob.unit),
        "stops": stops.iter().enumerate().map(stop).collect::<Vec<_>>(),
    })
}

fn start(controls: &[CheckedControl<'_>]) -> Settings {
    let setting = |control: &CheckedControl<'_>| (control.knob.name.clone(), control.start);
    controls.iter().map(setting).collect()
}

/// Every control's value after each of these changes from the start.
fn moves(form: &Form, controls: &[CheckedControl<'_>], texts: &[String]) -> Result<Vec<Settings>, String> {
    let apply = |text: &str| {
        let mut all = start(controls);
        for (name, value) in settings::parse(form, text)? {
            let control = controls.iter().find(|control| control.knob.name == name);
            let control = control.ok_or_else(|| format!("{name} is not a control, so the reader can't change it"))?;
            control.check_stop(value)?;
            all.insert(name, value);
        }
        Ok(all)
    };
    let placed = |text: &String| within(&format!("“{text}”"), apply(text));
    texts.iter().map(placed).collect()
}
