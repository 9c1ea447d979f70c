//! Tests the parsing and rendering of `pictures.toml`.

use super::*;
use crate::fixture;

fn drawn(text: &str, name: &str) -> Result<[Figure; 2], String> {
    let catalogue = fixture::catalogue();
    let design = catalogue.design("02").unwrap();
    let pictures = Pictures::parse(text).map_err(|e| e.to_string())?;
    pictures
        .draw(&(&fixture::simulator(), design), "02", name, [720.0, 340.0])
        .unwrap()
}

fn placed(grid: &str, arrows: &str) -> Result<[Figure; 2], String> {
    let text = format!(
        "[search]\ntitle = \"T\"\ntold = \"D\"\n\
         parts = [[\"root\", \"root\", \"merges\"], [\"a\", \"leaf\", \"\"], [\"more\", \"and more\"]]\n\
         wide = {{ grid = \"\"\"{grid}\"\"\", arrows = [{arrows}] }}\nnarrow = {{ grid = \"root\\na\" }}\n"
    );
    drawn(&text, "search")
}

#[test]
fn both_layouts_share_their_labels() {
    let [wide, narrow] = placed("root a\nroot more\n", "\"root ~> a\"").unwrap();
    assert!(wide.svg.contains("design-02-search-720") && narrow.svg.contains("design-02-search-340"));
    assert_eq!(wide.rows[0], ["root", "merges", "leaf (dashed)"]);
    assert_eq!((wide.rows.len(), narrow.rows.len()), (3, 2));
}

#[test]
fn invalid_definitions_are_reported() {
    for (grid, arrows, says) in [
        ("root b", "", "“b” is in the grid but not in `parts`"),
        ("root a\na root", "", "“root” do not form a rectangle"),
        ("root a\nroot", "", "“root” is not the same length"),
        ("root a", "\"root to a\"", "an arrow must be"),
        ("root a", "\"root > c\"", "“c”, which is not a box"),
    ] {
        let e = placed(grid, arrows).unwrap_err();
        assert!(
            e.starts_with("pictures.toml of design 02, “search”: ") && e.contains(says),
            "{e}"
        );
    }
    for (text, says) in [
        ("[x]\ntitel = \"T\"", "missing field `title`"),
        (
            "[x]\ntitle = \"T\"\ntold = \"D\"\nfigure = \"times\"\nrum = \"storm=2\"",
            "unknown field `rum`",
        ),
    ] {
        let e = Pictures::parse(text).unwrap_err().to_string();
        assert!(e.contains(says), "{e}");
    }
}

#[test]
fn a_lab_figure_uses_the_pages_title_and_alt_text() {
    let text = "[storm]\ntitle = \"T & T\"\ntold = \"Told.\"\nfigure = \"times\"\nrun = \"storm=2\"";
    let [wide, narrow] = drawn(text, "storm").unwrap();
    for (figure, width) in [(wide, 720), (narrow, 340)] {
        assert!(
            figure.svg.contains(&format!(
                "<title id=\"design-02-storm-{width}-title\">T &amp; T</title>"
            )),
            "{}",
            figure.svg
        );
        assert!(figure.svg.contains(">Told.</desc>") && !figure.svg.contains("lab-02"));
    }
    assert_eq!(Pictures::parse(text).unwrap().run("storm").unwrap(), "storm=2");
}

#[test]
fn a_sweep_draws_one_line_per_result() {
    let text = "[waits]\ntitle = \"T\"\ntold = \"D\"\nturned = \"storm=1,2,3 leaves=5\"\nacross = \"storm\"\nup = [\"p90\", \"ms\"]\nto = 9\nlines = [[\"wait\", \"p90_wait\"]]";
    let [wide, _] = drawn(text, "waits").unwrap();
    assert_eq!(wide.rows.len(), 3);
    assert_eq!(Pictures::parse(text).unwrap().run("waits").unwrap(), "leaves=5");
}
