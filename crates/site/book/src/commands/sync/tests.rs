use super::*;
use crate::fixture::{MANIFEST, Workspace};

const DESIGN: &str = "crates/designs/02-fixture-search/design.toml";
const DECK: &str = "crates/designs/02-fixture-search/deck.toml";
const WORKSHEETS: [&str; 3] = [
    "exercises/02-fixture-search/worksheet.toml",
    "solutions/02-fixture-search/worksheet.toml",
    "exercises/02-fixture-search/.starter/worksheet.toml",
];

fn worksheet(wording: &str, answer: usize) -> String {
    format!("# Cost: {wording} (%)\n[answers.busy]\nanswer = [{answer}, 50]\n")
}

fn deck(title: &str) -> String {
    format!(
        "[[slide]]\nkind = 'predict'\nquestion = 'busy'\nminutes = 2\ntitle = '{title}'\nnote = 'How bsuy is a leaf?'\n\
         [[slide]]\nkind = 'result'\nquestion = 'busy'\nminutes = 2\ntitle = '{{result}}'\nnote = 'Why'\n"
    )
}

/// A workspace in which a typo has been fixed only in `design.toml`.
fn after_the_edit(slide_title: &str) -> Workspace {
    let workspace = Workspace::new();
    std::fs::remove_dir_all(workspace.root().join("crates/designs")).unwrap();
    workspace.write(DESIGN, MANIFEST);
    workspace.write(DECK, &deck(slide_title));
    for (answer, file) in WORKSHEETS.iter().enumerate() {
        workspace.write(file, &worksheet("how bsuy is a leaf?", answer));
    }
    workspace
}

fn sync(workspace: &Workspace) -> Plan {
    let plan = Plan::new(workspace.root()).unwrap();
    plan.apply(workspace.root()).unwrap();
    plan
}

#[test]
fn one_edit_reaches_every_worksheet_and_the_slide() {
    let workspace = after_the_edit("At peak. How bsuy is a leaf now?");
    assert_eq!(sync(&workspace).reminders, []);
    for (answer, file) in WORKSHEETS.iter().enumerate() {
        assert_eq!(workspace.read(file), worksheet("how busy is a leaf?", answer));
    }
    assert_eq!(workspace.read(DECK), deck("At peak. How busy is a leaf now?"));
    assert_eq!(sync(&workspace).updates, []);
}

#[test]
fn a_slide_in_other_words_is_left_to_the_author() {
    let workspace = after_the_edit("Is a leaf bsuy?");
    let reminders = sync(&workspace).reminders;
    assert_eq!(workspace.read(DECK), deck("Is a leaf bsuy?"));
    let [reminder] = &reminders[..] else {
        panic!("{reminders:?}")
    };
    assert!(reminder.to_string().starts_with(&format!("{DECK}:5: ")), "{reminder}");
}

#[test]
fn the_solutions_are_optional_but_a_damaged_worksheet_is_named() {
    let workspace = after_the_edit("How bsuy is a leaf?");
    std::fs::remove_dir_all(workspace.root().join("solutions")).unwrap();
    assert_eq!(Plan::new(workspace.root()).unwrap().updates.len(), 3);
    workspace.write(WORKSHEETS[0], "");
    assert_eq!(
        Plan::new(workspace.root()).unwrap_err().to_string(),
        format!("{}: there is no [answers.busy]; add that table", WORKSHEETS[0])
    );
}

const PAGE: &str = "src/designs/02-fixture-search/README.md";
const README: &str = "exercises/02-fixture-search/README.md";

/// A workspace whose brief has this text, and whose READMEs have nothing generated yet.
fn with_brief(brief: &str) -> Workspace {
    let workspace = after_the_edit("How busy is a leaf?");
    workspace.write(
        PAGE,
        &format!("# Search\n\n## The brief\n\n{brief}\n\n## The dossier\n\nDetail.\n"),
    );
    workspace.write(README, "# Exercise 02\n");
    workspace.write("exercises/README.md", "# Exercises\n");
    workspace
}

#[test]
fn a_readme_keeps_its_opening_and_gets_the_current_brief() {
    let workspace = with_brief(
        "<span class=\"not-in-booklet\">Asks</span> {{given 02.leaves}} [leaves](../x.md) for \\$5 within {{given 02.deadline}}.",
    );
    sync(&workspace);
    let readme = workspace.read(README);
    assert!(readme.starts_with("# Exercise 02\n\n<!--"), "{readme}");
    assert!(
        readme.contains("\nAsks 1,000 leaves for $5 within 0.5 s.\n"),
        "{readme}"
    );
    assert!(!readme.contains("Detail"), "{readme}");

    workspace.write(DESIGN, &MANIFEST.replace("value = 1000", "value = 20"));
    sync(&workspace);
    assert_eq!(workspace.read(README), readme.replace("1,000", "20"));
}

#[test]
fn the_index_lists_packages_steps_and_times() {
    let workspace = with_brief("Text.");
    sync(&workspace);
    let index = workspace.read("exercises/README.md");
    let row = "| [02 Fixture search](02-fixture-search/README.md) | `fixture-search` | predict, ";
    assert!(index.contains(row) && index.contains("| 1 h 30 min |"), "{index}");
}

#[test]
fn windows_line_endings_are_not_a_change() {
    let workspace = with_brief("One.\n\nTwo.");
    sync(&workspace);
    for file in [PAGE, README] {
        workspace.write(file, &workspace.read(file).replace('\n', "\r\n"));
    }
    assert_eq!(sync(&workspace).updates, []);
}

#[test]
fn an_error_in_the_brief_names_its_line() {
    let workspace = with_brief("One.\n\n{{given 02.leafs}}");
    let error = Plan::new(workspace.root()).unwrap_err().to_string();
    assert!(
        error.starts_with(&format!("{PAGE}:7: design 02 has no assumption")),
        "{error}"
    );
}

#[test]
fn a_directive_that_a_readme_cannot_show_is_an_error() {
    let error = Plan::new(with_brief("{{lab 02}}").root()).unwrap_err().to_string();
    assert!(
        error.starts_with(&format!("{PAGE}:5: {{{{lab}}}} has no text form")),
        "{error}"
    );
}

#[test]
fn a_terminal_page_is_created_and_follows_its_numbers() {
    let workspace = with_brief("Text.");
    let stored = "data/pages/02-fixture-search/debrief.json";
    workspace.write(&PAGE.replace("README", "debrief"), "{{given 02.leaves}} leaves\n");
    sync(&workspace);
    assert!(workspace.read(stored).contains("1,000 leaves"));
    assert_eq!(sync(&workspace).updates, []);
    workspace.write(DESIGN, &MANIFEST.replace("value = 1000", "value = 20"));
    sync(&workspace);
    assert!(workspace.read(stored).contains("20 leaves"));
}

#[test]
fn the_repository_is_in_sync() {
    let plan = Plan::new(&workbook::workspace::source_root()).unwrap();
    let stale: Vec<_> = plan.updates.iter().map(|(file, _)| file).collect();
    assert!(stale.is_empty(), "{stale:#?} are out of date; run `cargo book sync`");
}
