//! `cargo learn debrief` and `cargo learn discuss`, on the repository's own pages.

use crate::fixture::{DESIGN, Fixture, execute};
#[cfg(unix)]
use crate::pty::Terminal;
use cli_support::zip::{self, Compression};
use serde_json::json;
use std::fs;
use std::io::{Read, Write};
use std::net::TcpListener;
use workbook::pages::PageKind;

/// Runs a command, in a workbook that offers only its design, and returns everything that it printed.
fn run(fixture: &Fixture, line: &str, code: i32) -> String {
    let arguments: Vec<_> = line.split(' ').collect();
    let result = execute(
        fixture
            .command(fixture.folder.path(), &arguments)
            .env("DSR_DESIGNS", arguments[1]),
    );
    assert_eq!(result.code, code, "{line}: {}", result.err);
    assert!(code == 0 || result.out.is_empty(), "{}", result.out);
    result.out + &result.err
}

pub(crate) fn record(fixture: &Fixture, design: &str, solved: &[&str]) {
    let mut text = format!("schema = 1\n[designs.{design}]\ncommitted = '2026-03-04T05:06:07Z'\n");
    for key in solved {
        text += &format!("[steps.'{key}']\nsolved = '2026-03-04T05:06:07Z'\n");
    }
    fs::create_dir_all(fixture.path(".learn")).unwrap();
    fs::write(fixture.path(".learn/progress.toml"), text).unwrap();
}

fn edit_worksheet(fixture: &Fixture, design: &str, from: &str, to: &str) {
    let path = fixture.path(&format!("exercises/{design}/worksheet.toml"));
    fs::write(&path, fs::read_to_string(&path).unwrap().replace(from, to)).unwrap();
}

#[cfg(unix)]
#[test]
fn a_debrief_waits_for_the_predictions_and_an_early_look_is_recorded() {
    let fixture = Fixture::new();
    for line in ["debrief 02", "debrief 02 --answers", "debrief 02 --show 1"] {
        assert!(run(&fixture, line, 2).contains("cargo learn check 02/predict"));
    }
    for (reply, code) in [("\n", 1), ("y\n", 0)] {
        let mut terminal = Terminal::start(&fixture, (80, 24), &["debrief", "02"], &[]);
        terminal.until(&["Show it anyway?"]);
        terminal.press(reply);
        assert_eq!(terminal.wait_for_exit(), code);
        assert_eq!(fixture.progress().contains("shown_anyway = true"), code == 0);
    }
    record(&fixture, DESIGN, &[]);
    assert!(run(&fixture, "debrief 02", 0).contains("What to check at work"));
    assert_eq!((fixture.calls(), fixture.simulator_builds()), (0, 0));
}

#[test]
fn an_early_look_at_the_lab_unlocks_neither_page() {
    let fixture = Fixture::new();
    fs::create_dir_all(fixture.path(".learn")).unwrap();
    let progress = format!("schema = 1\n[designs.{DESIGN}]\nshown_anyway = true\n");
    fs::write(fixture.path(".learn/progress.toml"), progress).unwrap();
    for line in ["debrief 02", "discuss 02"] {
        assert!(run(&fixture, line, 2).contains("cargo learn check 02/predict"));
    }
}

#[test]
fn a_short_version_opens_both_pages_and_is_not_an_early_look() {
    let fixture = Fixture::new();
    run(&fixture, "discuss 02 --short", 0);
    assert!(run(&fixture, "debrief 02", 0).contains("What to check at work"));
    let progress = fixture.progress();
    assert!(
        progress.contains("short_version = true") && !progress.contains("shown_anyway = true"),
        "{progress}"
    );
    fixture.add_exercise("17-capstone");
    assert!(run(&fixture, "discuss 17 --short", 2).contains("no short version"));
}

#[test]
fn the_capstone_waits_for_the_verdict_and_quotes_it_as_text() {
    let (fixture, design) = (Fixture::new(), "17-capstone");
    fixture.add_exercise(design);
    record(&fixture, design, &[]);
    edit_worksheet(&fixture, design, "decision = \"\"", r#"decision = "*B*\u001b[2J""#);
    for line in ["debrief 17", "discuss 17"] {
        assert!(run(&fixture, line, 2).contains("`reverses_when`"));
    }
    run(&fixture, "debrief 17 --anyway", 0);
    assert!(!fixture.progress().contains("shown_anyway = true"));
    edit_worksheet(&fixture, design, "reverses_when = \"\"", "reverses_when = \"Never\"");
    assert!(run(&fixture, "debrief 17 --answers", 0).contains("*B*⟨U+001B⟩[2J"));
}

#[test]
fn a_discussion_waits_for_the_steps_and_drills_that_it_gives_away() {
    let (fixture, design) = (Fixture::new(), "04-retry-storm");
    let keys = [
        "04-retry-storm/calculate",
        "04-retry-storm/choose",
        "04-retry-storm/operate",
        "drills/05",
    ];
    record(&fixture, design, &keys[..2]);
    assert!(run(&fixture, "discuss 04", 2).contains("first solve 04/operate and drill 05."));
    record(&fixture, design, &keys);
    assert!(run(&fixture, "discuss 04", 0).contains("cargo learn discuss 04 --show cases"));
}

#[test]
fn a_solved_design_names_the_drill_that_locks_its_discussion() {
    let (fixture, design) = (Fixture::new(), "04-retry-storm");
    fixture.add_exercise(design);
    fixture.stub_tests("test a ... ok\ntest result: ok\n", 0, &[]);
    let steps = ["predict", "calculate", "choose", "operate"].map(|step| format!("{design}/{step}"));
    let mut keys: Vec<_> = steps.iter().map(String::as_str).collect();
    record(&fixture, design, &keys);
    let locked = fixture.learn(&["check", "04/attack"]).out;
    assert!(
        locked.contains("solve that first: cargo learn drill show 05"),
        "{locked}"
    );

    keys.push("drills/05");
    record(&fixture, design, &keys);
    let open = fixture.learn(&["check", "04/attack"]).out;
    assert!(open.contains("Now take a side in the debate"), "{open}");
}

#[test]
fn answers_and_the_stages_of_the_debate_are_shown_one_at_a_time() {
    let fixture = Fixture::new();
    let shown = |flags: &str| {
        let text = run(&fixture, &format!("discuss 02 --anyway{flags}"), 0);
        ["Vote again.", "What decides it.", "▾ Our answer", "(hidden)"].map(|part| text.contains(part))
    };
    assert_eq!(shown(""), [false, false, false, true]);
    assert_eq!(shown(" --show cases"), [true, false, false, true]);
    assert_eq!(shown(" --show outcome"), [false, true, false, false]);
    assert_eq!(shown(" --answers"), [true, true, true, false]);
    let second = run(&fixture, "discuss 02 --anyway --show 2", 0);
    assert!(
        second.starts_with("2. ") && second.matches('▾').count() == 1,
        "{second}"
    );
    assert!(run(&fixture, "discuss 02 --show 99", 2).contains("cases, outcome, 1, 2"));
}

#[test]
fn a_figures_answer_is_hidden_until_it_is_requested() {
    let fixture = Fixture::new();
    let text = |words: &str| json!({ "paragraph": [words] });
    let fold = |name: &str, words: &str| json!({ "fold": { "name": name, "label": "More", "blocks": [text(words)] } });
    let figure = json!({ "aside": [text("Question"), fold("a", "Answer")] });
    let page = json!({ "requires": [], "blocks": [text("Essay"), figure, fold("1", "Detail")] });
    fs::write(
        fixture.path(&PageKind::Debrief.file(DESIGN).display().to_string()),
        page.to_string(),
    )
    .unwrap();
    let parts = |text: String| ["Essay", "Question", "Answer", "Detail"].map(|part| text.contains(part));

    #[cfg(unix)]
    {
        let mut terminal = Terminal::start(&fixture, (80, 24), &["debrief", "02"], &[("PAGER", "cat")]);
        assert_eq!(parts(terminal.output()), [true, true, false, false]);
    }
    assert_eq!(parts(run(&fixture, "debrief 02", 0)), [true, true, false, false]);
    assert_eq!(parts(run(&fixture, "debrief 02 --answers", 0)), [true; 4]);
    assert_eq!(
        parts(run(&fixture, "debrief 02 --show a", 0)),
        [false, true, true, false]
    );
}

#[test]
fn the_first_commits_are_shown_beside_the_results() {
    let fixture = Fixture::new();
    fixture.answer("[30, 40]");
    edit_worksheet(&fixture, DESIGN, "first = []", "first = [10, 20]");
    let text = run(&fixture, "debrief 02 --answers", 0);
    assert_eq!(text.matches("Your interval: [10, 20]").count(), 5, "{text}");
    assert_eq!(text.matches("Your interval: 1 in [10, 20]").count(), 1, "{text}");
    assert!(text.contains("[10, 20] ms"), "{text}");
}

#[test]
fn a_replaced_question_is_explained_only_if_it_is_on_the_worksheet() {
    let fixture = Fixture::new();
    let notes = || {
        run(&fixture, "debrief 02 --anyway --answers", 0)
            .matches("Your worksheet asked")
            .count()
    };
    assert_eq!(notes(), 0);
    edit_worksheet(&fixture, DESIGN, "answers.haste_work", "answers.storm_extra");
    assert_eq!(notes(), 1);
}

#[test]
fn a_learners_folder_reads_the_packed_page_and_links_to_its_own_book() {
    let (fixture, line) = (Fixture::new(), "debrief 02 --anyway");
    assert!(run(&fixture, line, 0).contains("run `cargo book`"));
    let file = PageKind::Debrief.file(DESIGN).display().to_string();
    let page = fs::read_to_string(fixture.path(&file)).unwrap();
    fs::write(fixture.path(&file), "{").unwrap();
    assert!(run(&fixture, line, 2).contains("is damaged; run `cargo book sync`"));

    fs::remove_file(fixture.path(&file)).unwrap();
    let book = fixture.path("book/designs").join(DESIGN);
    fs::create_dir_all(&book).unwrap();
    fs::write(book.join("debrief.html"), "").unwrap();
    fs::create_dir(fixture.path(".dsr")).unwrap();
    assert!(run(&fixture, line, 2).contains("run `dsr update`"));
    let packed = zip::write([(file.as_str(), page)], Compression::Stored, None);
    fs::write(fixture.path(".dsr/solutions.zip"), packed.unwrap()).unwrap();
    let text = run(&fixture, line, 0);
    assert!(text.contains("file:///") && !text.contains("cargo book"), "{text}");
    assert!(!fixture.path(&file).exists());
}

#[test]
fn every_page_is_gated_fits_80_columns_and_has_no_markup() {
    for design in designs::DESIGNS {
        let (fixture, folder) = (Fixture::new(), design.manifest().unwrap().folder());
        fixture.add_exercise(&folder);
        for page in ["discuss", "debrief"] {
            assert!(run(&fixture, &format!("{page} {folder}"), 2).contains("still locked"));
            for line in run(&fixture, &format!("{page} {folder} --anyway --answers"), 0).lines() {
                // An address or a setting's name is never split.
                let is_one_word = !line.trim_start_matches([' ', '│']).contains(' ');
                assert!(line.chars().count() <= 80 || is_one_word, "{folder}: {line}");
                let markup = [
                    "{{", "{#", "[@", "](", "</", "<!", "**", "$$", "\\", "&#", "&amp;", "|--",
                ];
                assert!(!markup.iter().any(|mark| line.contains(mark)), "{folder}: {line}");
            }
        }
    }
}

#[test]
fn an_unreadable_worksheet_is_named_rather_than_treated_as_blank() {
    let fixture = Fixture::new();
    edit_worksheet(
        &fixture,
        DESIGN,
        "decision = \"\"",
        r#"decision = "Reject the "hedge" plan.""#,
    );
    let words = |text: String| text.replace('│', " ").split_whitespace().collect::<Vec<_>>().join(" ");
    for (line, code) in [
        ("debrief 02", 2),
        ("discuss 02", 2),
        ("lab 02", 2),
        ("debrief 02 --anyway --show 2", 0),
        ("debrief 02 --anyway --answers", 0),
        ("discuss 02 --anyway", 0),
    ] {
        let text = words(run(&fixture, line, code));
        assert!(text.contains("worksheet.toml, has an error: line "), "{line}: {text}");
        assert!(text.contains("a quotation mark inside a string"), "{line}: {text}");
        assert!(!text.contains("(left blank)"), "{line}: {text}");
    }
    assert!(fixture.learn(&["next"]).err.contains("has an error: line "));
    fs::write(fixture.exercise("worksheet.toml"), b"\xf6").unwrap();
    assert!(words(run(&fixture, "debrief 02 --anyway", 0)).contains("line 1 is not UTF-8"));
    fs::remove_file(fixture.exercise("worksheet.toml")).unwrap();
    assert!(words(run(&fixture, "debrief 02 --anyway", 0)).contains("worksheet.toml, is missing."));
}

#[test]
fn figures_link_to_the_recorded_address() {
    let (fixture, line) = (Fixture::new(), "debrief 02 --anyway --answers");
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = listener.local_addr().unwrap();
    fs::create_dir_all(fixture.path("target")).unwrap();
    fs::write(fixture.path("target/book.address"), address.to_string()).unwrap();
    let link = format!("http://{address}/designs/{DESIGN}/debrief.html");
    let text = run(&fixture, line, 0);
    assert!(text.contains(&link) && !text.contains(":3000/"), "{text}");

    // A learner's folder has a prebuilt page to fall back on, if the book is not what responds.
    let book = fixture.path("book/designs").join(DESIGN);
    fs::create_dir_all(&book).unwrap();
    fs::write(book.join("debrief.html"), "").unwrap();
    fs::create_dir(fixture.path(".dsr")).unwrap();
    std::thread::spawn(move || {
        for body in [r#"{"book":"built"}"#, "another program"] {
            let (mut connection, _) = listener.accept().unwrap();
            let _ = connection.read(&mut [0; 1024]);
            write!(connection, "HTTP/1.1 200 OK\r\n\r\n{body}").unwrap();
        }
    });
    assert!(run(&fixture, line, 0).contains(&link));
    assert!(run(&fixture, line, 0).contains("file:///"));
}
