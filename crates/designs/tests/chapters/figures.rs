//! Every figure in a debrief that `pictures.toml` doesn't describe can be drawn by its design.

use designs::DESIGNS;
use std::path::Path;

#[test]
#[ignore = "slow: simulates every design"]
fn every_figure_of_a_page_is_drawn_wide_and_narrow_and_told_as_a_table() {
    let pages = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../src/designs");
    for design in DESIGNS {
        let m = design.manifest().unwrap();
        let text = std::fs::read_to_string(pages.join(m.folder()).join("debrief.md")).unwrap();
        let crate_folder = Path::new(env!("CARGO_MANIFEST_DIR")).join(m.folder());
        let data = std::fs::read_to_string(crate_folder.join("pictures.toml")).unwrap();
        let begin = format!("{{{{figure {:02}.", m.number);
        let names: Vec<&str> = text
            .split(&begin)
            .skip(1)
            .filter_map(|rest| rest.split(['}', ' ']).next())
            .filter(|name| !data.contains(&format!("\n[{name}]\n")))
            .collect();
        for name in names {
            for width in [320.0, 720.0] {
                let figure = (design.figure)(name, width).unwrap_or_else(|| panic!("no figure {begin}{name}"));
                let (head, rows) = (figure.head(), figure.rows());
                assert!(figure.draw(width).0.starts_with("<svg"), "{name}");
                assert!(!rows.is_empty() && rows.iter().all(|r| r.len() == head.len()), "{name}");
            }
        }
        assert!((design.figure)("nothing", 320.0).is_none());
    }
}
