//! A layout's conditions and labels, which both refer to a run's quantities by name.

use serde::{Deserialize, Serialize};

/// `cut !promoted`: quantities that must not be zero, or with `!`, that must be. An empty condition is true.
#[derive(Debug, Default, Deserialize, Serialize)]
#[serde(transparent)]
pub(crate) struct Condition(String);

impl Condition {
    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(crate) fn quantities(&self) -> impl Iterator<Item = &str> {
        self.0.split_whitespace().map(|term| term.trim_start_matches('!'))
    }

    pub(crate) fn holds(&self, value_of: impl Fn(&str) -> f64) -> bool {
        let mut terms = self.0.split_whitespace().zip(self.quantities());
        terms.all(|(term, name)| term.starts_with('!') == (value_of(name) == 0.0))
    }
}

/// A label, in which `{name}` is a quantity's current value.
#[derive(Debug, Deserialize, Serialize)]
#[serde(
    untagged,
    expecting = "a label must be a string, or a list of { text, when, tone }, with a tone of good or bad"
)]
pub(crate) enum Text {
    Fixed(String),
    /// The first whose condition is true is shown.
    Varying(Vec<Phrase>),
}

#[derive(Debug, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Phrase {
    text: String,
    #[serde(default, skip_serializing_if = "Condition::is_empty")]
    when: Condition,
    #[serde(skip_serializing_if = "Option::is_none")]
    tone: Option<Tone>,
}

#[derive(Debug, Deserialize, Serialize)]
#[serde(rename_all = "lowercase")]
enum Tone {
    Good,
    Bad,
}

impl Default for Text {
    fn default() -> Self {
        Self::Fixed(String::new())
    }
}

impl Text {
    pub(crate) fn quantities(&self) -> Vec<&str> {
        match self {
            Self::Fixed(text) => placeholders(text).collect(),
            Self::Varying(phrases) => phrases
                .iter()
                .flat_map(|phrase| placeholders(&phrase.text).chain(phrase.when.quantities()))
                .collect(),
        }
    }
}

/// The names in braces.
pub(crate) fn placeholders(text: &str) -> impl Iterator<Item = &str> {
    let after_braces = text.split('{').skip(1);
    after_braces.map(|rest| rest.split_once('}').map_or(rest, |(name, _)| name))
}
