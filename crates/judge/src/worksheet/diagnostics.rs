//! Explains worksheet syntax errors to people who do not know TOML. Each statement is parsed separately, so one error
//! does not hide the others.

use super::{Scale, commas};
use crate::text::{TOO_DEEP, code_fence_problem, toml_problem};
use std::ops::Range;
use toml::de::{DeTable, Error};

/// An example interval.
pub(super) const PAIR: &str = "answer = [120, 200]";
/// An example string.
const TEXT: &str = "reason = \"because …\"";
/// The most errors to list. Finding each one's line means scanning the text.
const MAX_SHOWN: usize = 20;

/// One problem in a worksheet.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Diagnostic {
    /// Its byte offset in the file.
    pub(super) at: usize,
    /// What is wrong, and what it should look like.
    pub(super) message: String,
}

/// Formats the first diagnostics one per line, in file order.
pub(super) fn render(text: &str, mut diagnostics: Vec<Diagnostic>) -> String {
    diagnostics.sort();
    let mut lines: Vec<String> = diagnostics
        .iter()
        .take(MAX_SHOWN)
        .map(|Diagnostic { at, message }| format!("line {}: {message}", line_of(text, *at)))
        .collect();
    if diagnostics.len() > MAX_SHOWN {
        lines.push(format!("and {} more; fix these first", diagnostics.len() - MAX_SHOWN));
    }
    lines.join("\n")
}

/// The 1-based line number of a byte offset.
pub(super) fn line_of(text: &str, byte: usize) -> usize {
    1 + text.bytes().take(byte).filter(|b| *b == b'\n').count()
}

/// Returns the syntax errors, and the text with those statements blanked out so that the rest can be parsed.
pub(super) fn syntax(text: &str, error: &Error) -> (Vec<Diagnostic>, String) {
    let mut diagnostics = Vec::new();
    let mut rest = text.to_owned();
    let statements = statements(text);
    let mut at = 0;
    while at < statements.len() {
        let statement = statements[at].clone();
        at += 1;
        let Err(why) = DeTable::parse(&text[statement.clone()]) else {
            continue;
        };
        // A multi-line string can contain lines that look like statements, so look for its closing quotes.
        let quotes = ["\"\"\"", "'''"]
            .into_iter()
            .find(|q| text[statement.clone()].contains(q));
        if let Some(quotes) = quotes
            && let Some(end) = (at..statements.len()).find(|i| text[statements[*i].clone()].contains(quotes))
            && DeTable::parse(&text[statement.start..statements[end].end]).is_ok()
        {
            at = end + 1;
            continue;
        }
        diagnostics.push(diagnose(text, &statement, &why));
        let blank: String = text[statement.clone()].chars().filter(|c| *c == '\n').collect();
        let spaces = " ".repeat(statement.len() - blank.len());
        rest.replace_range(statement, &(spaces + &blank));
    }
    if diagnostics.is_empty() {
        // Every statement is valid on its own, so two of them must conflict.
        let (at, message) = toml_problem(error);
        diagnostics.push(Diagnostic { at: at.unwrap_or(0), message });
    }
    (diagnostics, rest)
}

/// Splits the text into table headers and key-value pairs, each with its continuation lines.
fn statements(text: &str) -> Vec<Range<usize>> {
    let mut begins = vec![0];
    let mut at = 0;
    for line in text.split_inclusive('\n') {
        if at > 0 && (is_header(line) || key(line).is_some()) {
            begins.push(at);
        }
        at += line.len();
    }
    begins.push(text.len());
    begins.windows(2).map(|w| w[0]..w[1]).collect()
}

/// Whether a line looks like `[answers.p90]`.
fn is_header(line: &str) -> bool {
    let line = line.trim_start().trim_start_matches('[');
    line.starts_with(|c: char| c.is_alphabetic()) && !line.contains('=') && key(line).is_none()
}

/// The key of a line that looks like `key = value`.
fn key(line: &str) -> Option<&str> {
    let (key, _) = line.split_once('=')?;
    let key = key.trim();
    let plain = |c: char| c.is_alphanumeric() || matches!(c, '_' | '-' | '.' | '"');
    (!key.is_empty() && key.chars().all(plain)).then_some(key)
}

/// Diagnoses an invalid statement.
fn diagnose(text: &str, statement: &Range<usize>, why: &Error) -> Diagnostic {
    let whole = &text[statement.clone()];
    let first = whole.lines().next().unwrap_or_default();
    let (at, message) = toml_problem(why);
    // If the first line is valid, the error is in a later one.
    let (offset, line) = if DeTable::parse(first).is_ok() {
        let at = at.unwrap_or(0).min(whole.len());
        let from = whole[..at].rfind('\n').map_or(0, |n| n + 1);
        (from, whole[from..].lines().next().unwrap_or_default())
    } else {
        (0, first)
    };
    let shown: String = line.trim().chars().take(60).collect();
    let advice = comma_advice(&whole[offset..]).unwrap_or_else(|| explain(line.trim(), &message));
    Diagnostic { at: statement.start + offset, message: format!("`{shown}`: {advice}") }
}

/// Advice for an interval whose numbers contain commas. A list can span lines.
fn comma_advice(statement: &str) -> Option<String> {
    key(statement).filter(|key| ["answer", "first"].contains(key))?;
    let (_, value) = statement.split_once('=')?;
    let advice = commas::advice(value, Scale::Ratio)?;
    Some(format!("{advice}; for example: `{PAIR}`"))
}

fn explain(line: &str, parser_message: &str) -> String {
    let Some((key, value)) = key(line).zip(line.split_once('=').map(|(_, v)| v.trim())) else {
        return if let Some(problem) = code_fence_problem(line) {
            problem.into()
        } else if line.starts_with('[') && !line.contains(']') {
            format!("the closing bracket is missing; write `{}]`", line.trim_end())
        } else if parser_message == TOO_DEEP {
            TOO_DEEP.into()
        } else {
            format!("this line is not `key = value`; an answer looks like `{PAIR}`, and a comment starts with #")
        };
    };
    match key {
        "answer" | "first" => {
            let value = value.split('#').next().unwrap_or(value).trim();
            let behind = value
                .split_once(']')
                .map_or("", |(_, rest)| rest.trim_start_matches(']').trim());
            let what = match (value.starts_with('['), value.ends_with(']')) {
                _ if value.is_empty() => "the value is missing",
                (true, false) if !behind.is_empty() => {
                    return format!("{}; for example: `{PAIR}`", trailing_text(behind));
                }
                (false, false) => "the brackets are missing",
                (false, true) => "the opening bracket is missing",
                (true, false) => "the closing bracket is missing",
                (true, true) if value.matches('[').count() != value.matches(']').count() => {
                    "the brackets are unbalanced"
                }
                (true, true) if !value.contains(',') => "a comma is missing between the two numbers",
                (true, true) => return format!("{}; for example: `{PAIR}`", invalid_number(value)),
            };
            format!("{what}; for example: `{PAIR}`")
        }
        "schema" => "the schema version must be a plain number: `schema = 1`".into(),
        "design" | "reason" | "mechanism" | "strongest" | "weakest" | "swap" | "decision" | "reverses_when" => {
            let quote = value.chars().next();
            let inside = value.get(1..).unwrap_or_default();
            let behind = quote
                .and_then(|q| inside.rsplit_once(q))
                .map_or("", |(_, rest)| rest.trim());
            let what = match quote {
                None => "the text is missing",
                Some('“' | '”' | '„' | '‘' | '’' | '«' | '»') => {
                    "use straight quotation marks, not curly ones"
                }
                Some(q @ ('"' | '\'')) if !inside.contains(q) => "the closing quotation mark is missing",
                Some('"' | '\'') if value.contains('\\') => "a backslash in a string must be doubled: \\\\",
                // Trailing punctuation is probably a terminator from another language; a word probably belongs in the
                // string.
                Some('"' | '\'') if !behind.is_empty() && !behind.contains(char::is_alphanumeric) => {
                    return format!(
                        "{}; the line must end at the closing quotation mark",
                        trailing_text(behind)
                    );
                }
                Some('"') => "a quotation mark inside a string must be written \\\"",
                Some('\'') => "this is not a valid quoted string",
                Some(_) => "put the text in quotation marks",
            };
            let like = TEXT.replacen("reason", key, 1);
            let like = if key == "mechanism" {
                "mechanism = \"the_key\"".into()
            } else {
                like
            };
            format!("{what}; for example: `{like}`")
        }
        _ => format!("this is not valid TOML ({parser_message})"),
    }
}

/// Advice for trailing characters after a complete value.
fn trailing_text(what: &str) -> String {
    format!("remove the `{what}` after the value")
}

/// Names the invalid number in a list, with a correction if possible.
fn invalid_number(list: &str) -> String {
    let inside = list.trim_matches(['[', ']']);
    // In `[1,000 ms, 2,000 ms]`, only the comma before a space separates the numbers.
    let separator = if inside.matches(", ").count() == 1 { ", " } else { "," };
    let wrong = inside
        .split(separator)
        .map(str::trim)
        .find(|n| n.parse::<f64>().is_err() || DeTable::parse(&format!("n = {n}")).is_err());
    match wrong.map(|n| (n, quantity::number::parse(n))) {
        None | Some(("", _)) => "this is not a list of two numbers".into(),
        // A stray group of digits, such as `000`, is not a number to be corrected on its own.
        Some((n, _)) if inside.matches(',').count() > 1 && n.chars().all(|c| c.is_ascii_digit() || c == ',') => {
            commas::RULE.into()
        }
        Some((n, Ok(value))) => format!("write `{n}` as {value}"),
        Some((n, Err(_))) => format!("`{n}` is not a number: write a plain number, without a unit"),
    }
}
