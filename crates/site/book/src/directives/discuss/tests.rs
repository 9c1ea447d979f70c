use crate::directives::tests::book;
use crate::support::spoiler;

const DISCUSS: &str = "designs/02-fixture-search/discuss.md";
const NOTES: &str = "designs/02-fixture-search/facilitate.md";
const RUN: &str = "{{holds 02 p90_hedge < p90_wait storm=2 \"faster\"}}";
const TEXT: &str = "# Discuss

{{reveals predict operate}}

## The real system

Open1.

Answer: Hidden1.

## The debate

Open2.

{{vote Do you hedge? | Hedge | Don't hedge}}

**Hedge.** Hidden2.

**Don't hedge.** Hidden3.

**What our model shows.** Hidden4.

{{vote again}}

**What decides it.** Hidden5.

## 1. Who pays? {#pays}

Open3. *Who pays for it?*

Tension: within **Cost**, now versus later.

Answer: Hidden6.

**Also.** Hidden7.

## Change one thing

**Half {#old}.** Open4.

Answer: **No.** Hidden8.

**Double.** Open5.

Answer: Hidden9.
";

fn counts(html: &str) -> [usize; 2] {
    ["Open", "Hidden"].map(|word| html.matches(word).count())
}

#[test]
fn answers_and_everything_after_the_first_vote_are_folded() {
    for text in [TEXT, TEXT.trim_end(), &TEXT.replace('\n', "\r\n")] {
        let out = book(&[(DISCUSS, text)]).unwrap();
        assert_eq!(
            [counts(&out), counts(&spoiler::remove(&out))],
            [[5, 9], [5, 0]],
            "{out}"
        );
        assert_eq!(out.matches("class=\"prompt variation\"").count(), 2, "{out}");
        assert!(
            out.contains("\"02/operate\"><a href=\"exercise.html#step-2-operate\">"),
            "{out}"
        );
    }
}

#[test]
fn runs_are_allowed_only_in_folded_text() {
    book(&[(DISCUSS, &TEXT.replace("Hidden", RUN))]).unwrap();
    let errors = book(&[(DISCUSS, &TEXT.replace("Open", RUN))]).unwrap_err();
    let lines: Vec<_> = errors.lines().filter_map(|error| error.split(':').nth(1)).collect();
    assert_eq!(lines, ["7", "13", "29", "39", "43"], "{errors}");
}

#[test]
fn the_teaching_notes_show_every_answer() {
    let out = book(&[(NOTES, "# Notes\n\n{{discussion 02}}\n"), (DISCUSS, TEXT)]).unwrap();
    assert_eq!(counts(&spoiler::remove(&out)), [5, 9], "{out}");
    for part in ["\n### 1. Who pays?\n", "*Do you hedge?*", "**Half.** Open4"] {
        assert!(out.contains(part), "{part}\n{out}");
    }
}

#[test]
fn a_malformed_page_is_reported_with_a_fix() {
    for (from, to, error) in [
        (" | Hedge", "", ":15: write {{vote QUESTION | SIDE | SIDE}}"),
        ("Open2.", "", ":15: put a `##` heading and the situation"),
        (
            "**Hedge.**",
            "**Yes.**",
            ":15: follow the vote with paragraphs that start **Hedge.**",
        ),
        ("{{vote again}}", "", ":15: this section needs one {{vote again}}"),
        ("operate", "choose", ":3: this design has no step “choose”"),
        ("operate", "drill-99", ":3: unknown drill “99”"),
    ] {
        let found = book(&[(DISCUSS, &TEXT.replace(from, to))]).unwrap_err();
        assert!(found.contains(error), "{found}");
    }
}
