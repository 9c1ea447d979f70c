//! Property tests: any worksheet either parses or gives an error with a line number.
//!
//! The cases are seeded. Set `ROUNDS=1000` to run 1,000 times as many.

use judge::worksheet::{Axis, Interval, Mechanism, Question, Scale, Sheet, no_toml};
use proptest::prelude::*;
use test_support::cases;

const DESIGN: &str = "02-x";

fn questions() -> Vec<Question> {
    let mechanism = |key: &str| Mechanism { key: key.into(), text: key.into(), right: key == "b" };
    let question = |id: &str, scale| Question {
        id: id.into(),
        axis: Axis::Cost,
        text: "?".into(),
        unit: "ms".into(),
        scale,
        fact: id.into(),
        mechanisms: ["a", "b", "c", "d"].map(mechanism).into(),
    };
    vec![question("p90", Scale::Ratio), question("busy", Scale::Share)]
}

/// A valid, committed worksheet, split into lines that can be corrupted individually.
const GOOD: &[&str] = &[
    "# my notes",
    "design = \"02-x\"",
    "schema = 1",
    "[answers.p90]",
    "answer = [120, 200]",
    "reason = \"it waits for the slowest\"",
    "mechanism = \"b\"",
    "first = [100, 150.5]",
    "",
    "[answers.busy]",
    "answer = [5, 20.5] # per cent",
    "reason = \"\"\"",
    "several lines",
    "\"\"\"",
    "mechanism = \"\"",
    "first = [5, 15]",
    "[verdict]",
    "strongest = 'cheap'",
    "swap = \"\"",
];

const FIRST: [Interval; 2] = [Interval { low: 100.0, high: 150.5 }, Interval { low: 5.0, high: 15.0 }];

/// Valid and invalid single-line fragments, separated by `|`.
const PIECES: &str = concat!(
    "answer|first|reason|mechanism|design|schema|swap|colour|answers|verdict|p90|busy| = |=|[|]|[[|]]|{|",
    "}|[answers.p90]|[answers.busy]|[answers.nope]|[verdict]|answers.p90.first|.|,|, |\"|\"\"\"|'|'''|\\|",
    "\\u|#| |\t|\r|“|”|„|«|1|0|-1|1,5|1.5|.5|1e999|0x1f|0xffffffffffffffffff|nan|inf|-inf|1_0|1979-05-27|",
    "true|é|\u{feff}|\u{a0}|\u{2028}",
);

fn piece() -> impl Strategy<Value = String> {
    let known = prop::sample::select(PIECES.split('|').collect::<Vec<_>>());
    prop_oneof![8 => known.prop_map(String::from), 1 => "\\PC{0,4}", 1 => any::<char>().prop_map(String::from)]
}

fn line() -> impl Strategy<Value = String> {
    prop::collection::vec(piece(), 0..7).prop_map(|all| all.concat())
}

/// Parses a worksheet, and asserts that any error names an existing or a missing line.
fn read(text: &str) -> Option<Sheet> {
    let lines = text.matches('\n').count() + 1;
    let names = |said: &str| {
        let number = said.strip_prefix("line ").and_then(|s| s.split_once(": "));
        number.is_some_and(|(n, says)| !says.is_empty() && n.parse().is_ok_and(|n| (1..=lines).contains(&n)))
    };
    let questions = questions();
    let refused = match Sheet::parse(text, DESIGN, &questions) {
        Ok(sheet) => {
            let ids: Vec<_> = sheet.answers.iter().map(|a| a.id.as_str()).collect();
            assert_eq!(ids, ["p90", "busy"]);
            assert!(sheet.refusals(&questions).len() <= 2);
            return Some(sheet);
        }
        Err(why) => why,
    };
    let lacks =
        (refused.starts_with("missing line `") || refused == "the file is empty") && refused.lines().count() == 1;
    assert!(
        lacks || (!refused.is_empty() && refused.lines().all(names)),
        "{refused}\n--- of\n{text}"
    );
    if let Some(why) = no_toml(text) {
        assert!(why.lines().all(names), "{why}\n--- of\n{text}");
    }
    None
}

proptest! {
    #![proptest_config(cases(250))]

    #[test]
    fn arbitrary_text_parses_or_names_a_line(lines in prop::collection::vec(line(), 0..9), headed in any::<bool>()) {
        // A valid header lets the parser get further.
        let head = if headed { "design = \"02-x\"\nschema = 1\n" } else { "" };
        read(&format!("{head}{}", lines.join("\n")));
    }

    #[test]
    fn mutated_worksheet_parses_or_names_a_line(
        edits in prop::collection::vec((any::<prop::sample::Index>(), 0..12_usize, line()), 1..4),
        windows in any::<bool>(),
    ) {
        let mut text: Vec<char> = GOOD.join(if windows { "\r\n" } else { "\n" }).chars().collect();
        for (at, gone, new) in edits {
            let at = at.index(text.len());
            let end = text.len().min(at + gone);
            text.splice(at..end, new.chars());
        }
        read(&text.into_iter().collect::<String>());
    }

    #[test]
    fn unrelated_errors_preserve_first_commits(
        at in prop::sample::select((0..GOOD.len()).filter(|n| !GOOD[*n].starts_with("first")).collect::<Vec<_>>()),
        new in line(),
    ) {
        let mut lines = GOOD.to_vec();
        lines[at] = &new;
        if let Some(sheet) = read(&lines.join("\n")) {
            prop_assert_eq!(sheet.answers.iter().map(|a| a.first).collect::<Vec<_>>(), FIRST.map(Some));
        }
    }
}

#[test]
fn fixture_is_valid() {
    let sheet = read(&GOOD.join("\n")).expect("it is read");
    assert_eq!(
        sheet.answers.iter().map(|a| a.first).collect::<Vec<_>>(),
        FIRST.map(Some)
    );
}

#[test]
fn stray_quote_gives_a_short_error() {
    let sheet = GOOD.join("\n").replace("\"02-x\"", "\"\"\"02-x\"");
    let why = Sheet::parse(&sheet, DESIGN, &questions()).unwrap_err();
    assert_eq!(
        why,
        "line 2: this worksheet is for design \"\"\"02-x\", but it should be for \"02-x\""
    );
}
