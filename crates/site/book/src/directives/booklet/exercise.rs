//! An exercise's page in a booklet, which is drawn from its starter file.

use design_schema::manifest::StepKind;
use regex::Regex;
use std::sync::LazyLock;

/// The syntax that the solutions need. A browser test runs it through the interpreter.
const CRIB: &str = include_str!("crib.rs.txt");

const DURATIONS: [&str; 5] = ["ms", "secs", "mins", "minutes", "hours"];

/// The task, the inputs and a Rust crib, as Markdown.
pub(super) fn page(starter: &str, kind: StepKind) -> String {
    let (task, _) = workbook::task::split(starter);
    // In a Rust comment, a dollar sign is money and not the start of a formula.
    let text = format!("## Exercise\n\n### {task}\n\n{}", documented_items(starter)).replace('$', "\\$");
    format!("{text}### Rust crib\n\n{}", crib(starter, kind))
}

/// The starter's code, without the comments that the exercise's page has.
pub(super) fn code(starter: &str) -> String {
    let is_code = |line: &&str| !line.is_empty() && !line.trim_start().starts_with("///");
    let lines: Vec<_> = workbook::task::split(starter).1.filter(is_code).collect();
    lines.join("\n")
}

/// Each function's or struct's name and doc comment, which says what it receives, returns or can keep.
fn documented_items(starter: &str) -> String {
    static ITEM: LazyLock<Regex> = LazyLock::new(|| {
        Regex::new(r"(?m)((?:^ *///.*\n)+)(?:#\[.*\n)* *(?:pub )?(?:fn )?(struct \w+|\w+\([^{]+)")
            .expect("the pattern is valid")
    });
    let mut text = String::new();
    for (_, [comment, signature]) in ITEM.captures_iter(starter).map(|found| found.extract()) {
        let signature = signature.split_whitespace().collect::<Vec<_>>().join(" ");
        // This one only hands the policy to the checker.
        if signature.ends_with("-> Answer") {
            continue;
        }
        text += &format!("#### `{}`\n\n", signature.replace("&mut self, ", ""));
        for line in comment.lines() {
            let line = line.trim_start().trim_start_matches("///");
            text += &format!("{}\n", line.strip_prefix(' ').unwrap_or(line));
        }
        text += "\n";
    }
    text
}

/// Mentions only the units that the starter imports, so that everything in it compiles there.
fn crib(starter: &str, kind: StepKind) -> String {
    static VARIANT: LazyLock<Regex> =
        LazyLock::new(|| Regex::new(r"\b([A-Z]\w+::[A-Z][a-z]\w*)[^\w(]").expect("the pattern is valid"));
    let code = code(starter);
    let imports = code.split_once("use ").and_then(|(_, rest)| rest.split_once(';'));
    let imports: Vec<_> = imports
        .unwrap_or_default()
        .0
        .split(|c: char| !c.is_alphanumeric())
        .collect();
    let mut text = match kind {
        StepKind::Choose => "Change only the values, and keep the commas between them.".to_owned(),
        _ => format!("```rust\n{CRIB}```\n\n"),
    };
    if let Some(variant) = VARIANT.captures(&code) {
        text += &format!(" Put an enum's name before its variant, as in `{}`.", &variant[1]);
    }
    let durations = DURATIONS.iter().filter(|unit| imports.contains(unit));
    let durations: Vec<_> = durations.map(|unit| format!("`{unit}(7)`")).collect();
    if !durations.is_empty() {
        text += &format!(
            " Write a duration as {}, with a whole number. You can compare, add and subtract durations.",
            durations.join(" or ")
        );
    }
    if imports.contains(&"percent") {
        text += " Write 7% as `percent(7)`.";
    }
    text
}
