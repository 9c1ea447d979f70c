//! Tests what is drawn, and that each kind of bad definition or crowded layout is reported.

use diagrams::{Diagram, Screen};
use figures::About;

const SHOP: &str = r#"
parts = [
  { id = "users", shape = "client", label = "Users <all>" },
  { id = "web", shape = "service", label = "Web", detail = "stateless", stack = true },
  { id = "db", shape = "store", label = "Database" },
]
boundaries = [
  { id = "zone", kind = "zone", label = "Zone", contains = ["db"] },
  { id = "region", kind = "region", label = "Region", contains = ["web", "zone"] },
]
arrows = [
  { from = "users", to = "web", step = 1, label = "request" },
  { from = "web", to = "db", label = "write", async = true },
]
path = { title = "One request", steps = ["A user calls."] }
wide.grid = "users web db"
narrow.grid = "users users \n web db"
"#;

fn about() -> About {
    About::new("shop", "A shop", "Users call the web servers.")
}

fn parse(text: &str) -> Diagram {
    toml::from_str(text).unwrap()
}

fn draw(text: &str) -> Result<String, String> {
    parse(text).draw(&about(), Screen::Wide).map(|svg| svg.0)
}

#[test]
fn a_figure_has_its_text_steps_and_only_the_symbols_it_uses() {
    let svg = draw(SHOP).unwrap();
    for text in [
        "Users &lt;all&gt;",
        "stateless",
        "Region",
        "request",
        "1",
        "store",
        "several",
        "asynchronous",
    ] {
        assert!(svg.contains(&format!(">{text}</text>")), "{text} is missing from {svg}");
    }
    assert!(!svg.contains(">queue<") && !svg.contains("\n\n"));
    assert!(!draw(&SHOP.replace(", async = true", "")).unwrap().contains("async"));
}

#[test]
fn a_slide_gets_a_narrower_drawing_without_the_legend() {
    let for_slide = |text: &str| parse(text).draw_for_slide(&about(), [1200.0, 400.0]);
    let svg = for_slide(SHOP).unwrap().0;
    assert!(
        svg.contains("viewBox=\"0 0 540 ") && svg.contains(">stateless<"),
        "{svg}"
    );
    assert!(!svg.contains(">several<"));
    let crowded = SHOP.replace("stateless", &"x".repeat(120));
    assert!(for_slide(&crowded).unwrap_err().contains("the text needs a width"));

    let with_layout = format!("{SHOP}slide.grid = 'db web users'");
    assert_ne!(for_slide(&with_layout).unwrap().0, svg);
    assert_eq!(draw(&with_layout), draw(SHOP));
}

#[test]
fn every_class_is_styled() {
    let styles = format!("{}{}", figures::CSS, include_str!("../../../../theme/css/diagrams.css"));
    let svg = draw(SHOP).unwrap() + &parse(SHOP).miniature().unwrap().0;
    let lists = svg.split("class=\"").skip(1).filter_map(|rest| rest.split('"').next());
    for class in lists.flat_map(str::split_whitespace) {
        assert!(styles.contains(&format!(".{class}")), "{class}");
    }
}

#[test]
fn the_table_gives_types_boundaries_and_connections() {
    let rows: Vec<String> = parse(SHOP).rows().iter().map(|row| row.join(" | ")).collect();
    assert_eq!(rows[0], "Users <all> | client |  | Web (step 1, request, synchronous)");
    assert_eq!(
        rows[1],
        "Web | service (several) | stateless | Database (write, asynchronous)"
    );
    assert_eq!(rows[4], "Region | region | contains Web; Zone | ");
}

#[test]
fn mistakes_are_reported() {
    let long = "x".repeat(120);
    for (from, to, expected) in [
        (
            "users web db",
            "users web cache",
            "“cache” is in the layout but not in `parts`",
        ),
        ("users web db", "users web", "“db” is missing from the grid"),
        ("users web db", "users web db users", "“users” do not form a rectangle"),
        ("users web db", "users web \\n db", "“db” is not the same length"),
        ("users web db", "web users db", "“region” covers “users”"),
        (
            "wide.grid",
            "wide.exits.wed = 'top'\nwide.grid",
            "“wed” is given a side",
        ),
        ("id = \"db\"", "id = \"web\"", "“web” is used twice"),
        ("[\"db\"]", "[\"region\"]", "not a part or an earlier boundary"),
        ("to = \"db\"", "to = \"disk\"", "“disk” is not a part or a boundary"),
        ("step = 1", "step = 2", "is step 2, which is not in `path.steps`"),
        ("step = 1,", "", "step 1 of the path is on no arrow"),
        ("Database", &long, "the text needs a width of"),
        ("\"Zone\"", "\"A zone with a very long name\"", "the boundary label"),
        (
            "wide.grid",
            "wide.exits.web = 'left'\nwide.grid",
            "would pass through a part",
        ),
    ] {
        let error = draw(&SHOP.replace(from, to)).expect_err(to);
        assert!(error.contains(expected), "{error}");
    }
}

#[test]
fn a_label_with_no_free_space_is_reported() {
    let crowded = SHOP.replace("request\" }", &format!("{}\" }}", "x".repeat(60)));
    let error = parse(&crowded).draw(&about(), Screen::Narrow).unwrap_err();
    assert!(
        error.starts_with("in the narrow layout, the label of the arrow from “users” to “web”"),
        "{error}"
    );
}

/// The stage as the page's script receives it.
fn stage(text: &str, animation: &str) -> Result<serde_json::Value, String> {
    let diagram = parse(&format!("{text}\nanimation = {{ {animation} }}"));
    Ok(serde_json::to_value(diagram.stage(&about())?).unwrap())
}

#[test]
fn an_arrow_goes_around_a_part_in_its_way() {
    let text = SHOP.replace("from = \"web\"", "from = \"users\"");
    let wide = &stage(&text, "places.server = ['web']").unwrap()["wide"];
    let [left, top, width, height]: [f64; 4] = serde_json::from_value(wide["slots"]["web"].clone()).unwrap();
    let points = |i: usize| serde_json::from_value::<Vec<(f64, f64)>>(wide["routes"][i]["points"].clone()).unwrap();
    assert_eq!((points(0).len(), points(1).len()), (2, 4));
    assert_eq!(
        figures::crossing((left, top, left + width, top + height), &points(1)),
        0.0
    );
}

#[test]
fn a_stage_has_room_in_the_animated_parts_only() {
    assert!(parse(SHOP).stage(&about()).unwrap().is_none());
    let both = stage(SHOP, "places.server = ['web'], queues.server = ['db'], grids = ['web']").unwrap();
    assert_eq!(both["queues"]["server"][0], "db");
    for layout in ["wide", "narrow"] {
        let slots = both[layout]["slots"].as_object().unwrap();
        assert_eq!(slots.keys().collect::<Vec<_>>(), ["db", "web"]);
        assert!(slots["web"][3].as_f64() >= Some(64.0) && slots["db"][3].as_f64() >= Some(32.0));
    }
    assert_eq!(
        stage(SHOP, "places.server = ['wed']").unwrap_err(),
        "“wed” is in `animation` but not in `parts`"
    );
}

#[test]
fn every_designs_miniature_is_small_and_has_no_text() {
    let designs = std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../../designs")).unwrap();
    let files = designs.map(|entry| entry.unwrap().path().join("pictures.toml"));
    let files: Vec<_> = files.filter(|file| file.exists()).collect();
    assert!(!files.is_empty());
    for file in files {
        let pictures: toml::Table = toml::from_str(&std::fs::read_to_string(&file).unwrap()).unwrap();
        let mut table = pictures["architecture"].as_table().unwrap().clone();
        table.retain(|key, _| key != "title" && key != "told");
        let svg = table.try_into::<Diagram>().unwrap().miniature().unwrap().0;
        assert!(svg.len() <= 2000, "{}: {} bytes", file.display(), svg.len());
        assert!(!svg.contains("<text") && !svg.contains(" id="));
    }
}
