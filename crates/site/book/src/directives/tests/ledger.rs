//! Tests the ledger page and the excerpts on other pages.

use super::*;

/// Two entries from `cargo run -p ledger -- --format json`.
const LEDGER: &str = include_str!("ledger.json");

/// A book with the ledger above.
fn with_ledger(report: &str, pages: &[(&str, &str)]) -> Result<String, String> {
    let report = report.to_owned();
    let simulator = Simulator::from_fn(move |program, _| match program {
        crate::simulation::simulator::Program::Ledger => Ok(report.clone()),
        _ => Err(format!("{program:?} is not asked here")),
    });
    book_with(&catalogue(), &simulator, pages)
}

const PAGES: [(&str, &str); 4] = [
    ("ledger.md", "# L\n\n{{ledger}}\n"),
    ("blocks/queues-and-tails.md", "# Q\n\n{{calculator tails.any_slow}}\n"),
    (README, "# R\n\n{{givens 02}}\n"),
    ("designs/02-fixture-search/debrief.md", "# D\n"),
];

#[test]
fn the_ledger_shows_each_entry_once_with_links_both_ways() {
    let out = with_ledger(LEDGER, &PAGES).unwrap();
    assert_eq!(out.matches("id=\"fan-out\"").count(), 1, "{out}");
    for part in [
        "<h2 id=\"of-blocks-queues-and-tails\"><a href=\"blocks/queues-and-tails.html\">",
        "Fan-out of &#42;ten&#42;</h3>",
        "href=\"#source-dean2013\">Dean &amp; Barroso 2013, p.&nbsp;75</a>",
        &format!("F{}.", &design_schema::published::Provenance::NotSeen.sentence()[1..]),
        "href=\"blocks/queues-and-tails.html#calc-tails-any_slow-title\"",
        "Parts that a request needs: 100 (our assumption).</caption>",
        "63%<br>±&nbsp;0.5&nbsp;points</td><td>63.4%<br>✓ agrees</td>",
        "expected to differ by more than 50%",
        "✗ does not agree</strong><br>rounded.",
        "<strong>Not reproduced.</strong>",
        "Used in <a href=\"blocks/queues-and-tails.html\">",
        "<a href=\"designs/02-fixture-search/index.html\">02 Fixture search</a>",
        "The ledger has 2 entries. One is not reproduced, and the entry explains why. For 1 entry,",
    ] {
        assert!(out.contains(part), "{part}\n{out}");
    }
}

#[test]
fn entries_with_spoilers_are_gated_and_the_page_is_excluded() {
    let out = with_ledger(LEDGER, &PAGES).unwrap();
    let gate = out.split("<details class=\"gate\" data-design=\"02\">").nth(1).unwrap();
    assert!(
        gate.contains("id=\"held-back\"") && !gate.contains("id=\"fan-out\""),
        "{out}"
    );
    assert!(out.starts_with("<div class=\"not-in-print\">"), "{out}");
    let pages = [("a.md", ""), PAGES[0], ("b.md", "")];
    let before = with_ledger(LEDGER, &pages).unwrap();
    assert!(
        before.contains("href=\"b.html\""),
        "the reading path goes round the ledger: {before}"
    );
}

#[test]
fn a_page_lists_its_entries_without_spoilers() {
    let list = |path: &'static str, text: &'static str| {
        with_ledger(
            LEDGER,
            &[
                (path, text),
                ("ledger.md", "{{ledger}}\n"),
                (README, "# R\n\n{{givens 02}}\n"),
            ],
        )
    };
    let block = list("blocks/queues-and-tails.md", "{{ledger queues-and-tails}}\n").unwrap();
    assert!(block.contains("<a href=\"../ledger.html#fan-out\">"), "{block}");
    let way_in = list("page.md", "{{ledger 02}}\n").unwrap();
    assert!(
        way_in.contains("#fan-out") && !way_in.contains("#held-back"),
        "{way_in}"
    );
    let debrief = list(DEBRIEF, "# D\n\n{{ledger 02}}\n").unwrap();
    assert!(debrief.contains("#held-back"), "{debrief}");
    let e = list("page.md", "# T\n\n{{ledger caches}}\n").unwrap_err();
    assert!(
        e.starts_with("src/page.md:3: blocks/caches uses no ledger entry that can be shown on this page"),
        "{e}"
    );
    let e = with_ledger(LEDGER, &[("page.md", "{{ledger 02}}\n")]).unwrap_err();
    assert!(e.contains("no page shows the ledger"), "{e}");
}

#[test]
fn an_entry_out_of_tolerance_stops_the_build() {
    let e = with_ledger(&LEDGER.replace("\"reproduced\"", "\"wrong\""), &PAGES).unwrap_err();
    assert!(
        e.starts_with("src/ledger.md:3: ledger entry held-back is out of tolerance"),
        "{e}"
    );
    let unknown = with_ledger(&LEDGER.replacen("\"dean2013\"", "\"dean2031\"", 1), &PAGES).unwrap_err();
    assert!(
        unknown.contains("ledger entry fan-out: sources.toml has no source “dean2031”"),
        "{unknown}"
    );
}
