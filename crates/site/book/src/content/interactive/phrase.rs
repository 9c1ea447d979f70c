//! The markup of a figure's sentences: `[words](tone)` takes the colour of what it names, and `{name}` is a value.

use crate::support::html::escape;
use crate::support::markdown;
use regex::Regex;
use std::sync::LazyLock;

static TONED: LazyLock<Regex> = LazyLock::new(|| Regex::new(r"\[([^\[\]]+)\]\((\w+)\)").expect("a valid pattern"));
const TONES: [&str; 5] = ["a", "b", "wait", "fail", "good"];

/// Removes the colours.
pub(crate) fn plain(text: &str) -> String {
    TONED.replace_all(text, "$1").into_owned()
}

/// Renders a sentence that has no values.
pub(crate) fn html(text: &str) -> Result<String, String> {
    html_with(text, &mut |name| {
        Err(format!("only a curve can show the value {{{name}}}"))
    })
}

/// Renders a sentence, calling `value` for the HTML of each value.
pub(crate) fn html_with(text: &str, value: &mut impl FnMut(&str) -> Result<String, String>) -> Result<String, String> {
    let (mut out, mut at) = (String::new(), 0);
    for (whole, parts) in TONED.find_iter(text).zip(TONED.captures_iter(text)) {
        let tone = &parts[2];
        if !TONES.contains(&tone) {
            return Err(format!("there is no tone “{tone}”; the tones are {}", TONES.join(", ")));
        }
        out += &fill(&text[at..whole.start()], value)?;
        out += &format!("<b class=\"tone-{tone}\">{}</b>", fill(&parts[1], value)?);
        at = whole.end();
    }
    Ok(out + &fill(&text[at..], value)?)
}

/// Escapes text, and keeps each number on the same line as its unit.
fn words(text: &str) -> String {
    let mut joined = text.to_string();
    for space in markdown::unit_spaces(text).into_iter().rev() {
        joined.replace_range(space, markdown::BEFORE_UNIT);
    }
    escape(&joined)
}

fn fill(text: &str, value: &mut impl FnMut(&str) -> Result<String, String>) -> Result<String, String> {
    let Some((before, rest)) = text.split_once('{') else {
        return Ok(words(text));
    };
    let (name, after) = rest
        .split_once('}')
        .ok_or_else(|| format!("“{text}” has no closing brace"))?;
    Ok(words(before) + &value(name)? + &fill(after, value)?)
}
