//! Tests facts and comparisons that come from a lab run.

use super::*;

#[test]
fn runs_are_allowed_inside_a_spoiler_section_but_not_around_it() {
    let run = "{{holds 02 p90_hedge < p90_wait storm=2 \"faster\"}}\n";
    let (open, close) = ("{{spoiler Result}}\n", "{{end spoiler}}\n");
    assert!(
        page(&[open, open, close, run, close].concat())
            .unwrap()
            .contains("faster")
    );
    for (lines, error) in [
        ([run, open, close], "page.md:1: a comparison of runs would give"),
        ([open, close, run], "page.md:3: a comparison of runs would give"),
        ([open, close, close], "page.md:3: {{end spoiler}} has no"),
        ([open, open, close], "has no {{end spoiler}}"),
    ] {
        let found = page(&lines.concat()).unwrap_err();
        assert!(found.contains(error), "{found}");
    }
}

#[test]
fn a_comparison_fails_the_build_if_any_seed_refutes_it() {
    let debrief = |text: &str| {
        book(&[
            (DEBRIEF, &format!("# D\n\n{text}\n")),
            (README, "# R\n"),
            ("designs/02-fixture-search/evaluate.md", "# E\n\n{{lab 02}}\n"),
        ])
    };
    let out = debrief("It is {{holds 02 p90_hedge < p90_wait storm=2 \"faster\"}}.").unwrap();
    assert!(
        out.contains("#lab=02&amp;storm=2\" title=\"Open this run in the lab\">faster</a>."),
        "{out}"
    );
    let out = debrief("They change places{{holds 02 p90_hedge < p90_wait storm=2..4}}.").unwrap();
    assert!(out.contains("They change places."), "{out}");

    // Settings for the second result are not part of the linked run.
    let out = debrief("{{holds 02 p90_hedge < p90_wait with storm=2 \"faster\"}}").unwrap();
    assert!(
        out.contains("#lab=02\" title=\"Open this run in the lab\">faster</a>"),
        "{out}"
    );

    let errors = |text: &str| debrief(text).unwrap_err();
    let e = errors("{{holds 02 p90_hedge > p90_wait storm=2 \"slower\"}}");
    assert!(
        e.contains(
            "debrief.md:3: the text claims p90_hedge > p90_wait storm=2, but that is true for only 3 of 20 seeds"
        ),
        "{e}"
    );
    let e = errors("{{holds 02 p90_hedge < p90_wait storm=2..3}}");
    assert!(
        e.contains("the text claims p90_hedge > p90_wait storm=3, but that is true for only 3 of 20"),
        "{e}"
    );
    assert!(errors("{{holds 02 p90_hedge}}").contains("contains no comparison"));
    assert!(
        page("{{holds 02 p90_hedge < p90_wait}}")
            .unwrap_err()
            .contains("move it to the essay")
    );
}

#[test]
fn a_fact_can_come_from_a_lab_run() {
    let debrief = |text: &str| {
        book(&[
            (DEBRIEF, text),
            (README, "# R\n"),
            ("designs/02-fixture-search/evaluate.md", "# E\n\n{{lab 02}}\n"),
        ])
    };
    let out = debrief("# D\n\n{{fact 02 hedge_after=20 storm=2 p90_wait 600..700 ms}}\n").unwrap();
    assert!(
        out.contains("<a class=\"run\" href=\"evaluate.html#lab=02&amp;hedge&#95;after=20&amp;storm=2\" title=\"Open this run in the lab\"><data "),
        "{out}"
    );
    assert!(out.contains(">654\u{202f}ms</data></a>"), "{out}");
    // Default settings, with replacement text.
    let out = debrief("# D\n\n{{fact 02 p90_wait 600..700 ms \"two thirds of a second\"}}\n").unwrap();
    assert!(
        out.contains("#lab=02\" title=\"654\u{202f}ms. Open this run in the lab\""),
        "{out}"
    );
    assert!(out.contains(">two thirds of a second</data></a>"), "{out}");

    let errors = |text: &str| debrief(&format!("# D\n\n{text}\n")).unwrap_err();
    assert!(
        errors("{{fact 02 storm=2 p90_wait 1..2 ms \"one\"}}")
            .contains("now 654\u{202f}ms, outside the expected range 1 to 2")
    );
    assert!(
        errors("{{fact 02 strom=2 p90_wait 1..2 ms}}")
            .contains("src/designs/02-fixture-search/debrief.md:3: no knob “strom=2”")
    );
    assert!(errors("{{fact 02 storm=2 p90 1..2 ms}}").contains("the lab of design 02 has no fact “p90”"));
    assert!(errors("{{fact 02 storm=2 p90_wait}}").contains("is missing its key or its expected range"));
    assert!(errors("{{fact 02.p90_wait 600..700 ms \"open}}").contains("between two quotation marks"));
    let way_in = page("{{fact 02 storm=2 p90_wait 600..700 ms}}").unwrap_err();
    assert!(
        way_in.contains("comes from a lab run and would give the answer away here"),
        "{way_in}"
    );
}
