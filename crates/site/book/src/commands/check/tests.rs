//! Injects one error of each kind and verifies that only that error is reported, at the right line.

use super::*;
use crate::fixture;
use crate::site::build;
use crate::support::config;
use std::fs;

/// A valid book, built into `out`.
struct TestBook(tempfile::TempDir);

impl TestBook {
    fn new() -> Self {
        let dir = tempfile::tempdir().unwrap();
        let test_book = Self(dir);
        test_book.write(
            "book.toml",
            "[book]\ntitle = \"Small\"\n[preprocessor.workbook]\ncommand = \"x\"\nbefore = [\"katex\", \"links\"]\n\
             [preprocessor.katex]\ncommand = \"x\"\nbefore = [\"links\"]\nno-css = true\n[output.html]\nplayground = { runnable = false }\n\
             additional-css = [\"theme/own.css\"]\n",
        );
        // Without this folder, every build would load the real designs.
        fs::create_dir_all(test_book.0.path().join("crates/designs")).unwrap();
        test_book.write("theme/own.css", "a { color: red }\n");
        // Unlike ours, mdBook's template has a second title and its own navigation links.
        test_book.write("theme/index.hbs", "<!DOCTYPE html><html lang=\"en\"><head><title>{{ title }}</title>{{#each additional_css}}<link rel=\"stylesheet\" href=\"{{ resource this }}\">{{/each}}</head><body><main>{{{ content }}}</main></body></html>");
        test_book.write(
            "src/SUMMARY.md",
            "# Summary\n\n- [One](one.md)\n- [Sub](sub/README.md)\n",
        );
        test_book.write("src/one.md", "# One\n\n[sub](sub/README.md#part)\n");
        test_book.write(
            "src/sub/README.md",
            "# Sub\n\n## Part\n\n[one](../one.md) costs \\$5 or \\$6\n",
        );
        test_book
    }

    fn write(&self, name: &str, text: &str) {
        let file = self.0.path().join(name);
        fs::create_dir_all(file.parent().unwrap()).unwrap();
        fs::write(file, text).unwrap();
    }

    fn build(&self) {
        build::build(self.0.path(), &self.0.path().join("out")).unwrap();
    }

    /// The findings, one per line.
    fn findings(&self) -> String {
        let root = self.0.path();
        let mut catalogue = fixture::catalogue();
        catalogue.sources = crate::content::sources::Sources::parse(
            "[dean2013]\nauthors = [\"D\"]\ntitle = \"T\"\nvenue = \"V\"\nyear = 2013\n",
        )
        .unwrap();
        let report = check_with(root, &root.join("out"), &catalogue, config::read(root).unwrap()).unwrap();
        assert!(report.pages >= 4 && report.links > 0);
        report.findings.to_string()
    }

    /// Appends text to `one.md`, rebuilds and returns the findings.
    fn one(&self, text: &str) -> String {
        self.write("src/one.md", &format!("# One\n\n[sub](sub/README.md#part)\n\n{text}\n"));
        self.build();
        self.findings()
    }
}

#[test]
fn a_valid_book_has_no_findings() {
    let p = TestBook::new();
    p.build();
    assert_eq!(p.findings(), "");
}

#[test]
fn dead_links_and_anchors_name_the_markdown_line() {
    let p = TestBook::new();
    assert_eq!(
        p.one(
            "[a](none.md)\n[b](sub/README.md#nope) [c](#nowhere) [d](../../out.md)\n[e](/one.html)\n[f](javascript:x)"
        ),
        "src/one.md:5: dead link none.html: none.html does not exist\n\
         src/one.md:6: dead link #nowhere: one.html has no anchor “nowhere”\n\
         src/one.md:6: dead link ../../out.html: it points outside the book\n\
         src/one.md:6: dead link sub/index.html#nope: sub/index.html has no anchor “nope”\n\
         src/one.md:7: /one.html begins with a slash, so it breaks when the book is served from a sub-path; use a relative link\n\
         src/one.md:8: javascript:x is a script, not a URL"
    );
}

#[test]
fn a_link_to_a_labs_state_needs_the_lab() {
    let p = TestBook::new();
    let lab = "<h3 id=\"lab-02-title\">A lab</h3>\n\n";
    assert_eq!(p.one(&format!("{lab}[a run](#lab=02&hedge_after=20)")), "");
    assert_eq!(
        p.one(&format!("{lab}[a run](#lab=03&hedge_after=20)")),
        "src/one.md:7: dead link #lab=03&hedge_after=20: one.html has no anchor “lab=03&hedge_after=20”"
    );
}

#[test]
fn external_resources_are_rejected_but_external_links_are_allowed() {
    let p = TestBook::new();
    assert_eq!(
        p.one("[fine](https://example.org)\n\n<script src=\"https://evil.example/x.js\"></script>\n\n<img src=\"//evil.example/x.png\" alt=\"x\">\n\n<p style=\"background: url(http://evil.example/y.png)\">x</p>"),
        "src/one.md:7: loads https://evil.example/x.js from another host; the book must not make external requests\n\
         src/one.md:9: loads //evil.example/x.png from another host; the book must not make external requests\n\
         src/one.md:11: loads http://evil.example/y.png from another host; the book must not make external requests"
    );
}

#[test]
fn style_sheet_resources_must_exist() {
    let p = TestBook::new();
    p.write(
        "theme/own.css",
        "a{}\nb { background: url(none.png) }\nc { src: url(\"https://evil.example/f.woff2\") }\n",
    );
    p.build();
    let found = p.findings();
    assert!(
        found.contains(".css:2: loads none.png, which is not in the book"),
        "{found}"
    );
    assert!(
        found.contains(".css:3: loads https://evil.example/f.woff2 from another host"),
        "{found}"
    );
    assert_eq!(found.lines().count(), 2, "{found}");
}

#[test]
fn ids_must_be_unique() {
    let p = TestBook::new();
    assert_eq!(
        p.one("<p id=\"x\">a</p>\n\n<p id=\"x\">b</p>"),
        "src/one.md:5: the id “x” appears more than once on the page"
    );
}

#[test]
fn a_page_has_one_title() {
    let p = TestBook::new();
    assert_eq!(
        p.one("# Two"),
        "src/one.md:5: the page has 2 titles (h1); it must have exactly one, in its Markdown source"
    );
}

#[test]
fn images_need_alt_text() {
    let p = TestBook::new();
    p.write("src/x.png", "");
    let found = p.one("![](x.png)\n\n![words](x.png)\n\n<svg role=\"img\"><path d=\"M0 0\" /></svg>");
    assert_eq!(
        found,
        "src/one.md: an SVG image has no title or aria-label\n\
         src/one.md:5: the image x.png has no alt text"
    );
}

#[test]
fn inline_scripts_are_rejected() {
    let p = TestBook::new();
    assert_eq!(
        p.one("<script>alert(1)</script>\n\n<p onclick=\"x()\">x</p>\n\n<script type=\"application/json\">{}</script>"),
        "src/one.md:5: the content security policy blocks inline scripts; move this script to a file\n\
         src/one.md:7: the content security policy blocks the inline handler onclick=…; attach it from a script file"
    );
}

#[test]
fn unexpanded_markup_is_reported_except_in_code() {
    let p = TestBook::new();
    assert_eq!(p.one("`{{fact x}}` `[@a]` `$x^2$`"), "");
    // As if a preprocessor had not run.
    let page = p.0.path().join("out/one.html");
    let text = fs::read_to_string(&page).unwrap();
    fs::write(
        &page,
        text.replace("</main>", "<p>{{fact x}} and [@a] and $x^2$</p></main>"),
    )
    .unwrap();
    let found = p.findings();
    assert_eq!(found.lines().count(), 3, "{found}");
    assert!(found.contains("a directive was not expanded: {{fact x}}"), "{found}");
    assert!(
        found.contains("a citation was not resolved: [@a]") && found.contains("a formula was not rendered: $x^2$"),
        "{found}"
    );
}

#[test]
fn names_of_labs_and_calculators_are_known() {
    let p = TestBook::new();
    for name in ["02", "99", "calculators"] {
        p.write(&format!("src/assets/labs/{name}.js"), "");
    }
    let found = p.one("<design-lab name=\"99\"></design-lab>\n\n<block-calculator name=\"tails.no\"></block-calculator>\n\n<design-lab name=\"02\"></design-lab>");
    assert_eq!(
        found,
        "src/one.md:5: <design-lab>: unknown design “99”; available: 02\n\
         src/one.md:7: <block-calculator>: unknown calculator “tails.no”; available: tails.any_slow"
    );
}

#[test]
fn a_missing_lab_is_an_error_unless_the_modules_are_stale() {
    let p = TestBook::new();
    let lab = "<design-lab name=\"02\"></design-lab>";
    let missing = |name: &str| {
        format!("assets/labs/{name}.js: does not exist, but a page needs it; run `cargo xtask regenerate NAME`")
    };
    assert_eq!(p.one(lab), missing("02"));
    assert_eq!(
        p.one("<block-calculator name=\"tails.any_slow\"></block-calculator>"),
        missing("calculators")
    );
    assert_eq!(p.one("<own-system></own-system>"), missing("system"));
    p.write("crates/browser/labs/src/worker.js", "");
    p.write("crates/browser/labs/prebuilt/01.wasm", "\0asm");
    assert_eq!(p.one(lab), "");
}

#[test]
fn a_page_that_summary_does_not_name_is_found() {
    let p = TestBook::new();
    p.write("src/lost.md", "# Lost\n");
    p.build();
    assert_eq!(p.findings(), "src/lost.md: this page is not listed in SUMMARY.md");
}

#[test]
fn a_takeaway_outside_its_debrief_is_reported() {
    let p = TestBook::new();
    assert_eq!(
        p.one("They say: the slowest of *many* decides."),
        "",
        "a text that only sounds like it"
    );
    assert_eq!(
        p.one("The slowest of *many*\ndecides."),
        "src/one.md: gives away the takeaway of design 02; move it to the essay"
    );
    let booklet = |field: &str| {
        format!("<script type='application/json'>{{\"{field}\":\"The slowest of many decides.\"}}</script>")
    };
    assert_eq!(p.one(&booklet("takeaways")), "");
    assert!(p.one(&booklet("html")).contains("gives away the takeaway"));
}

#[test]
fn a_design_with_a_page_needs_all_six_and_its_blocks() {
    let p = TestBook::new();
    p.build();
    // Only the test's catalogue knows the fixture design, so its page is added after the build.
    p.write("src/designs/02-fixture-search/README.md", "# F\n");
    p.write(
        "src/SUMMARY.md",
        "# Summary\n\n- [One](one.md)\n- [Sub](sub/README.md)\n- [F](designs/02-fixture-search/README.md)\n",
    );
    let found = p.findings();
    for file in [
        "evaluate.md",
        "discuss.md",
        "exercise.md",
        "debrief.md",
        "facilitate.md",
    ] {
        assert!(
            found.contains(&format!(
                "src/SUMMARY.md: design 02 is missing the page designs/02-fixture-search/{file}"
            )),
            "{found}"
        );
    }
    assert!(found.contains("the primer “queues-and-tails” has no page"), "{found}");
}

#[test]
fn answer_keys_are_not_searchable_or_linked_for_learners() {
    let p = TestBook::new();
    p.write(
        "src/SUMMARY.md",
        "# Summary\n\n- [One](one.md)\n- [Sub](sub/README.md)\n- [Key](instructor/check-key.md)\n- [Plan](instructor/plan.md)\n",
    );
    p.write("src/instructor/check-key.md", "# Key\n\nIt is zygomorphic.\n");
    p.write("src/instructor/plan.md", "# Plan\n\n[key](check-key.md)\n");
    p.build();
    assert_eq!(p.findings(), "", "whoever teaches may go to the key");
    let index = fs::read_dir(p.0.path().join("out"))
        .unwrap()
        .map(|e| e.unwrap().path())
        .find(|f| f.file_name().unwrap().to_string_lossy().starts_with("searchindex"))
        .unwrap();
    assert!(!fs::read_to_string(index).unwrap().contains("zygomorphic"));

    p.write(
        "src/one.md",
        "# One\n\n[sub](sub/README.md#part)\n\n[key](instructor/check-key.md)\n",
    );
    p.build();
    p.write("out/searchindex-1.js", "[\"instructor/check-key.html\"]");
    let found = p.findings();
    assert!(
        found.contains("src/one.md:5: links to check-key.md, which is for instructors only"),
        "{found}"
    );
    assert!(
        found.contains("searchindex-1.js: instructor/check-key.html contains answers but is in the search index"),
        "{found}"
    );
}

#[test]
fn navigation_and_search_do_not_lead_to_answers() {
    let p = TestBook::new();
    p.build();
    p.write("src/designs/02-fixture-search/facilitate.md", "# D\n");
    p.write(
        "src/SUMMARY.md",
        "# Summary\n\n- [One](one.md)\n- [Sub](sub/README.md)\n- [D](designs/02-fixture-search/facilitate.md)\n",
    );
    p.write("out/designs/02-fixture-search/facilitate.html", "<h1>D</h1>");
    p.write(
        "out/searchindex-1.js",
        "[\"designs/02-fixture-search/facilitate.html\"]",
    );
    let page = p.0.path().join("out/one.html");
    let text = fs::read_to_string(&page).unwrap();
    fs::write(
        &page,
        text.replace(
            "</main>",
            "<a rel=\"next\" href=\"designs/02-fixture-search/facilitate.html\">on</a></main>",
        ),
    )
    .unwrap();
    let found = p.findings();
    assert!(
        found.contains("src/one.md: a previous or next link points to designs/02-fixture-search/facilitate.html"),
        "{found}"
    );
    assert!(
        found.contains(
            "searchindex-1.js: designs/02-fixture-search/facilitate.html contains answers but is in the search index"
        ),
        "{found}"
    );
}

#[test]
fn two_pages_of_a_design_cannot_share_a_browser_title() {
    let p = TestBook::new();
    p.build();
    let findings = |titles: [&str; 2]| {
        let mut summary = String::from("# Summary\n\n- [One](one.md)\n- [Sub](sub/README.md)\n");
        for (name, title) in ["evaluate", "discuss"].into_iter().zip(titles) {
            let page = format!("designs/02-fixture-search/{name}");
            summary += &format!("- [{name}]({page}.md)\n");
            p.write(&format!("src/{page}.md"), "# T\n");
            let html = format!("<head><title>{title}</title></head><h1>T</h1>");
            p.write(&format!("out/{page}.html"), &html);
        }
        p.write("src/SUMMARY.md", &summary);
        p.findings()
    };
    let found = findings(["A", "A"]);
    assert!(
        found.contains("discuss.md:1: its browser title, “A”, is also that of"),
        "{found}"
    );
    assert!(!findings(["A", "B"]).contains("browser title"));
}
