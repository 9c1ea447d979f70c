//! Tests the parsing and rendering of `pictures.toml`.

use super::*;
use crate::fixture;

fn drawn(text: &str, name: &str) -> Result<[Figure; 2], String> {
    let catalogue = fixture::catalogue();
    let design = catalogue.design("02").unwrap();
    let pictures = Pictures::parse(text).map_err(|e| e.to_string())?;
    pictures
        .draw(&(&fixture::simulator(), design), "02", name, [720.0, 304.0])
        .unwrap()
}

const SEARCH: &str = r#"
[architecture]
title = "T"
told = "D"
parts = [{ id = "root", shape = "service", label = "Root" }, { id = "leaf", shape = "store", label = "Leaf" }]
arrows = [{ from = "root", to = "leaf", step = 1 }]
path = { title = "One query", steps = ["The root calls a leaf."] }
wide.grid = "root leaf"
narrow.grid = "root \n leaf"
"#;

#[test]
fn a_diagram_has_two_layouts_a_path_and_a_miniature() {
    let [wide, narrow] = drawn(SEARCH, "architecture").unwrap();
    assert!(wide.svg.contains("design-02-architecture-720") && narrow.svg.contains("design-02-architecture-304"));
    assert_eq!(wide.rows[0], ["Root", "service", "", "Leaf (step 1, synchronous)"]);
    let pictures = Pictures::parse(SEARCH).unwrap();
    assert_eq!(pictures.path("architecture").unwrap().steps, ["The root calls a leaf."]);
    assert!(
        pictures
            .miniature()
            .unwrap()
            .unwrap()
            .starts_with("<svg class=\"miniature\"")
    );
    assert_eq!(Pictures::default().miniature(), Ok(None));
}

#[test]
fn a_timeline_lists_its_events_and_rejects_unknown_names() {
    let text = r#"
        [ping]
        title = "T"
        told = "D"
        lanes = ["A", "B"]
        spans = [{ lane = "B", start = 0, end = 3, state = "waiting", label = "waits" }]
        messages = [{ from = "A", to = "B", sent = 1, label = "ping" }]
        marks = [{ lane = "A", at = 2, label = "gives up" }]
    "#;
    let draw = |text: &str, name| Pictures::parse(text).unwrap().draw_for_block(name, [720.0, 340.0]);
    let [wide, _] = draw(text, "ping").unwrap();
    assert_eq!(
        wide.rows,
        [
            ["0", "B", "waits until 3 s"],
            ["1", "A → B", "ping (lost)"],
            ["2", "A", "gives up"]
        ]
    );

    let with_lanes = |lanes| draw(&text.replace(r#"["A", "B"]"#, lanes), "ping").unwrap_err();
    assert_eq!(
        with_lanes("['A', 'C']"),
        "data/pictures.toml, “ping”: there is no lane “B”; the lanes are A, C"
    );
    assert!(with_lanes("[]").contains("`lanes` is empty"));
    assert!(draw(text, "pong").unwrap_err().contains("has no figure “pong”"));
}

#[test]
fn an_animation_must_explain_every_policy() {
    let animation = |extra: &str, policy: &str| {
        let pictures = Pictures::parse(&format!("{SEARCH}{extra}")).unwrap();
        pictures.animation(&[&policy.to_string()])
    };
    assert_eq!(animation("", "hedging"), Ok(None));
    let animated = "animation.places.leaf = ['leaf']\npolicies.hedging = 'Sends a duplicate.'";
    let json: serde_json::Value = serde_json::from_str(&animation(animated, "hedging").unwrap().unwrap()).unwrap();
    assert_eq!(json["policies"]["hedging"], "Sends a duplicate.");
    assert_eq!(json["diagram"]["wide"]["routes"][0]["to"][0], "leaf");
    assert_eq!(
        animation(animated, "waiting").unwrap_err(),
        "pictures.toml doesn't explain the lab's policy “waiting”; add it to `[architecture.policies]`"
    );
}

#[test]
fn invalid_definitions_are_reported() {
    assert_eq!(
        drawn(&SEARCH.replace("root leaf", "root"), "architecture").unwrap_err(),
        "pictures.toml of design 02, “architecture”: in the wide layout, “leaf” is missing from the grid"
    );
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
    for (figure, width) in [(wide, 720), (narrow, 304)] {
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
