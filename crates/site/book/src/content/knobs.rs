//! Looks up the knobs and values that an author names.

use cli_support::suggest;
use design_schema::page::{Form, Knob};

/// The lab's knob with this name.
pub(crate) fn find<'a>(form: &'a Form, name: &str) -> Result<&'a Knob, String> {
    form.knobs.iter().find(|knob| knob.name == name).ok_or_else(|| {
        let known = form.knobs.iter().map(|knob| knob.name.as_str());
        format!("the lab has no knob “{name}”; {}", suggest::available(name, known))
    })
}

/// Reads a number, or the name of one of the knob's values.
pub(crate) fn number(knob: &Knob, text: &str) -> Result<f64, String> {
    let named = knob.words.iter().find(|(_, word)| word == text);
    let number = named.map(|(value, _)| *value).or_else(|| text.parse().ok());
    number.filter(|number| number.is_finite()).ok_or_else(|| {
        let names = suggest::available(text, knob.words.iter().map(|(_, word)| word.as_str()));
        format!(
            "“{text}” is neither a number nor a name that {} has; {names}",
            knob.name
        )
    })
}
