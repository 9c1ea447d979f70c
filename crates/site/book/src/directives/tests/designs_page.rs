//! Tests the header and footer of a design's pages.

use super::*;

#[test]
fn a_designs_page_has_kicker_and_tabs() {
    let out = book(&[
        (README, "# Fixture search\n\ntext\n"),
        ("designs/02-fixture-search/evaluate.md", "# E\n"),
        ("blocks/queues-and-tails.md", "# Q\n"),
        ("errata.md", "# E\n"),
    ])
    .unwrap();
    assert!(out.starts_with("<p class=\"kicker\"><b>Design 02</b> · 90 min of self-study · <a href=\"../../blocks/queues-and-tails.html\">"), "{out}");
    assert!(out.contains("# Fixture search\n\n<p class=\"promise\">Asks many, waits for all.</p>\n\n<nav class=\"tabs\" aria-label=\"Pages of design 02\"><ul><li><a href=\"index.html\" aria-current=\"page\">Read</a></li><li><a href=\"evaluate.html\">Predict</a></li></ul></nav>"), "{out}");
    assert!(
        out.contains(
            "<p class=\"as-of\">Figures as of November 2026. <a href=\"../../errata.html\">Report an error</a></p>"
        ),
        "{out}"
    );
    assert!(
        out.contains(
            "<nav class=\"reading-path\" aria-label=\"Reading path\"> <a rel=\"next\" href=\"evaluate.html\">"
        ),
        "{out}"
    );
    assert!(!out.contains("gate"), "{out}");
}

#[test]
fn a_pages_date_does_not_cover_sources_that_may_be_newer() {
    let newer = "Cited figures are as of their sources, the newest from 2013. The rest are as of";
    for (as_of, text, expected) in [
        ("2010-12", "[@dean2013]", format!("{newer} December 2010.")),
        ("2013-06", "[@dean2013]", format!("{newer} June 2013.")),
        ("2013-12", "[@dean2013]", "Figures as of December 2013.".into()),
        ("2014-01", "[@dean2013]", "Figures as of January 2014.".into()),
        ("2010-12", "Nothing is cited.", "Figures as of December 2010.".into()),
    ] {
        let mut catalogue = catalogue();
        catalogue.designs[0].manifest.as_of = as_of.into();
        for page in [README, DEBRIEF] {
            let out = book_of(&catalogue, &[(page, &format!("# T\n\n{text}\n"))]).unwrap();
            assert!(out.contains(&format!("<p class=\"as-of\">{expected}</p>")), "{out}");
        }
    }
}

#[test]
fn a_debrief_is_inside_its_gate_and_not_in_print() {
    let out = book(&[
        (DEBRIEF, "# D\n\nAnswer [@dean2013].\n"),
        ("designs/02-fixture-search/evaluate.md", "# E\n"),
    ])
    .unwrap();
    let gate = out
        .find("<details class=\"gate\" data-design=\"02\" data-essay ")
        .unwrap();
    let (answer, sources, close) = (
        out.find("Answer").unwrap(),
        out.find("class=\"sources\"").unwrap(),
        out.find("</details>").unwrap(),
    );
    assert!(gate < answer && answer < sources && sources < close, "{out}");
    assert!(
        out.starts_with("<div class=\"not-in-print\">\n\n") && out.trim_end().ends_with("</div>"),
        "{out}"
    );
    assert!(out.contains("<a href=\"evaluate.html#worksheet-02\">"), "{out}");
}

#[test]
fn facilitation_has_neither_tabs_nor_kicker_and_warns_a_learner() {
    let out = book(&[("designs/02-fixture-search/facilitate.md", "# F\n\ntext\n")]).unwrap();
    assert!(
        out.starts_with("<div class=\"not-in-print\">")
            && !out.contains("tabs")
            && !out.contains("kicker")
            && !out.contains("<details class=\"gate\""),
        "{out}"
    );
    assert!(
        out.contains("<p class=\"gate-note\" data-design=\"02\">This page is for instructors."),
        "{out}"
    );
}

#[test]
fn a_design_page_needs_a_title_and_a_known_design() {
    assert_eq!(
        book(&[(README, "text\n\n# R\n")]).unwrap_err(),
        format!("src/{README}:1: a design’s page must begin with its title (`# …`)")
    );
    let e = book(&[("designs/09-none/README.md", "# R\n")]).unwrap_err();
    assert!(
        e.contains("no design uses the folder 09-none; available: 02-fixture-search"),
        "{e}"
    );
}

#[test]
fn the_frame_and_wrapped_directives_keep_the_line_numbers() {
    let text = "# R\n\none {{fact 02.p90_wait\n600..700 ms}} two\n\n{{map}}\nthree\n\n{{objectives\n02}}\n\nlast\n";
    let out = book(&[(README, text)]).unwrap();
    for (word, line) in [("# R", 1), ("one <data", 3), ("two", 4), ("three", 7), ("last", 12)] {
        assert_eq!(
            markdown::line_of(&out, out.find(word).unwrap()),
            line,
            "{word} in\n{out}"
        );
    }
}

#[test]
fn a_brief_says_that_the_dossier_can_wait() {
    let text = "# R\n\n## The brief\n\nOne.\n\n## The dossier\n\nTwo.\n\n{{givens 02}}\n";
    let out = book(&[(README, text)]).unwrap();
    let (end, dossier) = (
        out.find("<div class=\"brief-end\">").unwrap(),
        out.find("\n## The dossier\n").unwrap(),
    );
    assert!(out.find("One.").unwrap() < end && end < dossier, "{out}");
    assert_eq!(crate::support::markdown::line_of(&out, dossier + 1), 7, "{out}");
    let out = book(&[(README, &text.replace("The dossier", "Details {#the-dossier}"))]).unwrap();
    assert!(out.contains("brief-end"), "{out}");
    let out = book(&[(README, "# R\n\nOne.\n\n{{givens 02}}\n")]).unwrap();
    assert!(!out.contains("brief-end"), "{out}");
}
