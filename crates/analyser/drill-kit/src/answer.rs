//! Reads and writes a learner's answer file.

use crate::change::combine;
use crate::error::parse_toml;
use crate::{Choice, Drill, Error, Pick, Stage};
use serde::Deserialize;
use toml::Spanned;

const SCHEMA: u32 = 1;
const MAX_BYTES: usize = 16_000;

/// A learner's answer. Whatever they have not answered yet is empty.
#[derive(Clone, Debug, Default)]
pub struct Answer {
    /// One of [`Drill::causes`].
    pub cause: String,
    /// One of [`Drill::evidence`].
    pub evidence: String,
    /// The chosen changes, sorted by name.
    pub changes: Vec<Pick>,
}

/// Read first, because a newer format may have other keys.
#[derive(Deserialize)]
struct Version {
    schema: Option<Spanned<u32>>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Written {
    #[serde(rename = "schema")]
    _schema: Option<u32>,
    cause: Option<Spanned<String>>,
    evidence: Option<Spanned<String>>,
    changes: Option<Spanned<Vec<Spanned<String>>>>,
}

impl Answer {
    /// Parses an answer, and checks that the drill offers everything that it names.
    pub fn parse(text: &str, drill: &Drill) -> Result<Answer, Error> {
        if text.len() > MAX_BYTES {
            return Err(Error::new(
                "",
                "the answer is over the limit of 16 kB; shorten its comments",
            ));
        }
        let text = &judge::text::plain_blanks(text);
        let written = Written::parse(text)?;
        let pick = |value: Option<Spanned<String>>, what, choices: Vec<Choice>| {
            let ids: Vec<String> = choices.into_iter().map(|choice| choice.id).collect();
            let value = value.filter(|value| !visible(value.get_ref()).is_empty());
            value.map_or(Ok(String::new()), |value| one_of(text, &value, what, &ids))
        };
        Ok(Answer {
            cause: pick(written.cause, "causes", drill.causes())?,
            evidence: pick(written.evidence, "panels", drill.evidence())?,
            changes: written
                .changes
                .map_or(Ok(Vec::new()), |list| changes(text, &list, drill))?,
        })
    }

    /// The list of changes, in TOML.
    pub fn changes_toml(&self) -> String {
        format!("{:?}", self.changes.iter().map(Pick::to_string).collect::<Vec<_>>())
    }
}

impl Written {
    fn parse(text: &str) -> Result<Written, Error> {
        let with_example = |error: Error| {
            // TOML takes an unquoted word for a misspelt value of another type, depending on its first letter.
            let guesses = ["invalid boolean", "invalid float", "string values must be quoted"];
            let line = error
                .line
                .and_then(|line| text.lines().nth(line - 1))
                .unwrap_or_default();
            let is_bare_list = line
                .split_once('[')
                .is_some_and(|(_, list)| list.trim_start().starts_with(char::is_alphabetic));
            let problem = if (is_bare_list && line.contains('='))
                || guesses.iter().any(|guess| error.message.starts_with(guess))
            {
                "put each value in quotation marks"
            } else {
                &error.message
            };
            let message = format!(r#"{problem}; lines look like cause = "…" or changes = ["NAME", "NAME = NUMBER"]"#);
            Error { message, ..error }
        };
        let version: Version = parse_toml("", text).map_err(with_example)?;
        if let Some(schema) = version.schema.filter(|schema| *schema.get_ref() != SCHEMA) {
            let message = format!("this version reads only schema {SCHEMA}; update the workbook or correct the number");
            return Err(Error::new("", message).at(text, Some(schema.span().start)));
        }
        parse_toml("", text).map_err(with_example)
    }
}

/// Drops the invisible characters that copied text can bring with it.
fn visible(value: &str) -> String {
    judge::text::plain_blanks(value).trim().to_owned()
}

fn one_of(text: &str, value: &Spanned<String>, what: &str, ids: &[String]) -> Result<String, Error> {
    let typed = &visible(value.get_ref());
    ids.iter()
        .find(|id| id.eq_ignore_ascii_case(typed))
        .cloned()
        .ok_or_else(|| {
            let message = format!(
                "“{typed}” is not one of this drill's {what}; choose from {}",
                ids.join(", ")
            );
            Error::new("", message).at(text, Some(value.span().start))
        })
}

fn changes(text: &str, list: &Spanned<Vec<Spanned<String>>>, drill: &Drill) -> Result<Vec<Pick>, Error> {
    let error_at = |offset| move |message| Error::new("", message).at(text, Some(offset));
    let parse = |item: &Spanned<String>| {
        drill
            .spec
            .parse_pick(&visible(item.get_ref()))
            .map_err(error_at(item.span().start))
    };
    let picks = list.get_ref().iter().map(parse).collect::<Result<_, _>>()?;
    combine(&drill.spec, picks).map_err(error_at(list.span().start))
}

impl Drill {
    /// Whether an answer has a right diagnosis and something to simulate. If not, [`Drill::diagnose`] is its verdict.
    pub fn needs_simulation(&self, answer: &Answer) -> bool {
        (self.spec.is_sound() || !answer.changes.is_empty()) && self.diagnose(answer).stage == Stage::Repair
    }

    /// The answer file that a learner starts with.
    pub fn starter(&self) -> String {
        self.answer_file(&Answer::default())
    }

    /// An answer file that passes.
    pub fn solution(&self) -> String {
        let repair = self.spec.repairs.iter().find(|repair| repair.passes);
        self.answer_file(&Answer {
            cause: self.spec.diagnosis.cause.clone(),
            evidence: self.spec.diagnosis.evidence[0].clone(),
            changes: repair
                .and_then(|repair| self.spec.parse_repair(&repair.changes).ok())
                .unwrap_or_default(),
        })
    }

    /// Writes an answer, with the options as comments.
    pub fn answer_file(&self, answer: &Answer) -> String {
        let (number, causes) = (&self.number, self.causes());
        let width = causes.iter().map(|cause| cause.id.len()).max().unwrap_or(0);
        let mut text = format!("# Drill {number}: {}\n", self.spec.title);
        text += &format!("# Read it in the book, then check your answer with `cargo learn drill check {number}`.\n");
        text += &format!("schema = {SCHEMA}\n\n# {}\n", self.question());
        for Choice { id, label } in causes {
            text += &format!("#   {id:width$}  {label}\n");
        }
        text += &format!("cause = {:?}\n\n# {}\n", answer.cause, self.evidence_question());
        for group in self.results.dashboard.panels.chunk_by(|a, b| a.group == b.group) {
            let ids: Vec<&str> = group.iter().map(|panel| panel.id.as_str()).collect();
            text += &format!("#   {}\n", ids.join("  "));
        }
        text += &format!("evidence = {:?}\n\n", answer.evidence);
        text += "# Once your diagnosis is right, the check lists possible changes. Write them like [\"x\", \"y = 20 ms\"].\n";
        text + &format!("changes = {}\n", answer.changes_toml())
    }
}
