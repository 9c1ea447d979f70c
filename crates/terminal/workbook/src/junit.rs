//! Writes JUnit XML, for `cargo learn check` and the grader.

use judge::{Kind, Report};
use serde_json::Value;
use std::time::Duration;

/// How a test case ended.
#[derive(Clone, Copy, PartialEq)]
pub enum Status {
    /// The answer passes.
    Passed,
    /// There is no answer yet.
    Skipped,
    /// The answer was judged and fails.
    Failure,
    /// The answer could not be judged.
    Error,
}

/// The result of one step.
pub struct Case {
    /// The exercise's folder.
    pub suite: String,
    /// For example, `02/operate`.
    pub name: String,
    /// How long the check took, if it was timed.
    pub duration: Option<Duration>,
    /// Decides which of the fields below are written.
    pub status: Status,
    /// The `type` of a failure or error.
    pub kind: String,
    /// Why the case did not pass, in one line.
    pub message: String,
    /// The full text of a failure or error.
    pub details: String,
    /// A failure's [`properties`].
    pub properties: Vec<(String, String)>,
}

/// Serialises the cases, which must be grouped by suite.
pub fn document(cases: &[Case]) -> String {
    let mut xml = String::from("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n");
    xml += &format!("<testsuites name=\"cargo learn\" {}>\n", totals(cases));
    for suite in cases.chunk_by(|a, b| a.suite == b.suite) {
        xml += &format!(
            "  <testsuite name=\"{}\" {}>\n",
            attribute(&suite[0].suite),
            totals(suite)
        );
        xml.extend(suite.iter().map(test_case));
        xml += "  </testsuite>\n";
    }
    xml + "</testsuites>\n"
}

fn totals(cases: &[Case]) -> String {
    let count = |status| cases.iter().filter(|case| case.status == status).count();
    let [failures, errors, skipped] = [Status::Failure, Status::Error, Status::Skipped].map(count);
    let (tests, time) = (cases.len(), time(cases.iter().map(|case| case.duration).sum()));
    format!("tests=\"{tests}\" failures=\"{failures}\" errors=\"{errors}\" skipped=\"{skipped}\"{time}")
}

fn time(duration: Option<Duration>) -> String {
    duration.map_or(String::new(), |time| format!(" time=\"{:.3}\"", time.as_secs_f64()))
}

fn test_case(case: &Case) -> String {
    let [name, suite, kind, message] = [&case.name, &case.suite, &case.kind, &case.message].map(|s| attribute(s));
    let head = format!(
        "    <testcase name=\"{name}\" classname=\"{suite}\"{}",
        time(case.duration)
    );
    let details = text(&case.details);
    let problem = |element| format!("      <{element} type=\"{kind}\" message=\"{message}\">{details}</{element}>");
    let body = match case.status {
        Status::Passed => return head + "/>\n",
        Status::Skipped => format!("      <skipped message=\"{message}\"/>"),
        Status::Failure => property_list(&case.properties) + &problem("failure"),
        Status::Error => problem("error"),
    };
    format!("{head}>\n{body}\n    </testcase>\n")
}

fn property_list(properties: &[(String, String)]) -> String {
    if properties.is_empty() {
        return String::new();
    }
    let mut xml = String::from("      <properties>\n");
    for (name, value) in properties {
        let (name, value) = (attribute(name), attribute(value));
        xml += &format!("        <property name=\"{name}\" value=\"{value}\"/>\n");
    }
    xml + "      </properties>\n"
}

/// Escapes element content.
fn text(plain: &str) -> String {
    // A bare carriage return would be read as a line feed.
    cli_support::text::html(plain)
        .replace('\r', "&#13;")
        .replace(|c| !allowed(c), "\u{fffd}")
}

/// Escapes an attribute value, preserving tabs and newlines.
fn attribute(plain: &str) -> String {
    text(plain).replace('\t', "&#9;").replace('\n', "&#10;")
}

/// Whether XML 1.0 permits this character.
fn allowed(c: char) -> bool {
    matches!(c, '\t' | '\n' | '\r' | ' '..='\u{d7ff}' | '\u{e000}'..='\u{fffd}' | '\u{10000}'..)
}

/// The `type` of a failure with this kind of verdict.
pub fn kind(kind: Kind) -> String {
    let name = serde_json::to_value(kind).expect("a kind is serialisable");
    name.as_str().expect("a kind is serialised as its name").into()
}

/// Flattens a report into properties. Each is named by its path in the JSON format, such as `objectives.0.value`.
pub fn properties(report: &Report) -> Vec<(String, String)> {
    const FIELDS: [&str; 7] = [
        "test",
        "belief",
        "failed_part",
        "scenario",
        "runs",
        "objectives",
        "evidence",
    ];
    let json = serde_json::json!(report);
    let mut properties = Vec::new();
    for field in FIELDS {
        flatten(field.to_owned(), &json[field], &mut properties);
    }
    properties.retain(|(_, value)| !value.is_empty());
    properties
}

fn flatten(path: String, value: &Value, properties: &mut Vec<(String, String)>) {
    match value {
        Value::Null => {}
        Value::String(text) => properties.push((path, text.clone())),
        Value::Bool(_) | Value::Number(_) => properties.push((path, value.to_string())),
        Value::Array(seeds) if seeds.iter().all(Value::is_number) => {
            let seeds: Vec<String> = seeds.iter().map(Value::to_string).collect();
            properties.push((path, seeds.join(" ")));
        }
        Value::Array(items) => {
            for (index, item) in items.iter().enumerate() {
                flatten(format!("{path}.{index}"), item, properties);
            }
        }
        Value::Object(fields) => {
            for (name, field) in fields {
                flatten(format!("{path}.{name}"), field, properties);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn escapes_test_output() {
        assert_eq!(text("a<b> & ]]>"), "a&lt;b&gt; &amp; ]]&gt;");
        assert_eq!(
            text("\u{0}\u{8}\u{1b}[31m\u{fffe}ü\u{1f600}"),
            "\u{fffd}\u{fffd}\u{fffd}[31m\u{fffd}ü\u{1f600}"
        );
        assert_eq!(attribute("\"x\"\n\ty\r"), "&quot;x&quot;&#10;&#9;y&#13;");
    }
}
