//! Tests the drill directives against the book's first drill.

use super::*;

const PAGE: (&str, &str) = (
    "drills/01.md",
    "# T\n\n{{drill 01 diagram}}\n\n{{drill 01 dashboard}}\n\n{{drill 01 answer}}\n\nThe story [@dean2013].\n",
);

fn with_drill_after(design: u32) -> Catalogue {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../..");
    let mut drill = drill_kit::Drill::load(&root, "01").unwrap();
    drill.spec.after = design;
    Catalogue { drills: vec![drill], ..catalogue() }
}

#[test]
fn the_debrief_and_its_sources_are_gated_and_the_changes_are_absent() {
    let catalogue = with_drill_after(2);
    let html = book_of(&catalogue, &[PAGE]).unwrap();
    let (open, gated) = html.split_once("<details class=\"gate").unwrap();
    let gated = gated.split_once("</details>").unwrap().0;
    assert!(gated.contains("The story") && gated.contains("CACM"), "{gated}");
    let drill = &catalogue.drills[0];
    assert!(drill.causes().iter().all(|cause| open.contains(&escape(&cause.id))));
    assert!(
        !drill
            .menu()
            .changes
            .iter()
            .any(|change| html.contains(&escape(&change.label)))
    );
}

#[test]
fn a_drill_is_suggested_only_after_its_design() {
    for (after, is_suggested) in [(2, true), (3, false)] {
        let html = book_of(&with_drill_after(after), &[(DEBRIEF, "# D\n"), PAGE]).unwrap();
        assert_eq!(
            html.contains("Try a drill:</b> <a href=\"../../drills/01.html\""),
            is_suggested,
            "{html}"
        );
    }
}

#[test]
fn a_recorded_number_is_printed_only_within_its_range() {
    let render = |text| book_of(&with_drill_after(2), &[("page.md", text)]);
    let html = render("{{recorded 01 app/errors before 0..1}} and {{recorded 01 app/busy 99..100}}").unwrap();
    assert!(html.contains("0% and 100%"), "{html}");
    for (text, expected) in [
        ("{{recorded 01 bulkhead = 4 99..100}}", "outside 99..100"),
        ("{{recorded 01 timeout = 45 s 0..100}}", "no panel or repair"),
        ("{{recorded 01 app/busy}}", "write it like"),
    ] {
        let error = render(text).unwrap_err();
        assert!(error.contains(expected), "{error}");
    }
}

#[test]
fn errors_say_what_is_missing() {
    for (text, expected) in [
        ("{{drill 77 answer}}", "unknown drill “77”; available: 01"),
        (
            "{{drill 01 plot}}",
            "a drill has no part “plot”; available: diagram, dashboard, answer",
        ),
        ("{{drills}}", "drill 01 has no page; add drills/01.md to SUMMARY.md"),
    ] {
        let error = book_of(&with_drill_after(2), &[("page.md", text)]).unwrap_err();
        assert_eq!(error, format!("src/page.md:1: {expected}"));
    }
}
