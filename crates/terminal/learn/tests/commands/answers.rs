//! Tests of `solution`, `dispute` and `export`.

use crate::fixture::{DESIGN, Fixture, OPERATE, execute, results, tests_of, verdict};
use std::fs;
use std::path::Path;

#[test]
fn a_solution_is_not_shown_before_a_pass_unless_asked_for_twice() {
    let fixture = Fixture::with_solution();
    let result = fixture.learn(&["solution", "02/operate"]);
    assert_eq!((result.code, result.out.as_str()), (2, ""));
    assert!(
        result.err.contains("--anyway") && result.err.contains("hint"),
        "{}",
        result.err
    );
    let result = fixture.learn(&["solution", "02/operate", "--anyway"]);
    assert_eq!(result.code, 0, "{}", result.err);
    assert!(result.out.contains("-        let delay = ms(18);"), "{}", result.out);
    // The confirmation applies to this step only.
    assert_eq!(fixture.learn(&["solution", "02/operate"]).code, 0);
    assert_eq!(fixture.learn(&["solution", "02/choose"]).code, 2);
    let predict = fixture.learn(&["solution", "02/predict"]);
    assert!(
        predict.code == 0 && predict.out.contains("cargo learn debrief 02") && !predict.out.contains("answer ="),
        "{}",
        predict.out
    );
}

#[test]
fn a_description_that_spans_lines_is_shown_whole() {
    let fixture = Fixture::with_solution();
    let style = fixture.path(&format!("solutions/{DESIGN}/styles/step4_operate/long.rs"));
    fs::write(
        style,
        "//! Another way: promotes at most\n//! once.\n//!\n//! A detail.\n",
    )
    .unwrap();
    let out = fixture.learn(&["solution", "02/operate", "--anyway"]).out;
    assert!(
        out.contains("promotes at most once.\n") && !out.contains("A detail"),
        "{out}"
    );
}

#[test]
fn extracts_only_the_requested_solution() {
    let fixture = Fixture::new();
    let name = |file: &str| format!("solutions/{DESIGN}/{file}");
    let (style, other) = ("styles/step4_operate/other.rs", "src/step3_choose.rs");
    let mut zip = rawzip::ZipArchiveWriter::new(Vec::new());
    for file in [OPERATE, style, other] {
        let text = format!("//! It is {file}.\n");
        let (mut inside, _) = zip.new_file(name(file)).start().unwrap();
        std::io::Write::write_all(&mut inside, text.as_bytes()).unwrap();
        let what = rawzip::DataDescriptorOutput::new(rawzip::crc32(text.as_bytes()), text.len() as u64);
        inside.finish(what).unwrap();
    }
    fs::create_dir(fixture.path(".dsr")).unwrap();
    fs::write(fixture.path(".dsr/solutions.zip"), zip.finish().unwrap()).unwrap();

    assert_eq!(fixture.learn(&["solution", "02/operate"]).code, 2);
    assert!(!fixture.path("solutions").exists());
    let result = fixture.learn(&["solution", "02/operate", "--anyway"]);
    assert!(
        result.out.contains(&format!("It is {style}.")),
        "{}{}",
        result.out,
        result.err
    );
    let there = |file| fixture.path(&name(file)).is_file();
    assert_eq!((there(OPERATE), there(style), there(other)), (true, true, false));

    // The file may contain notes or come from an older release.
    fs::write(fixture.path(&name(OPERATE)), "// my notes").unwrap();
    let result = fixture.learn(&["solution", "02/operate"]);
    assert!(result.out.contains(&format!("It is {OPERATE}.")), "{}", result.out);
    assert_eq!(fixture.read("kept/solution_step4_operate.1.rs"), "// my notes");
}

#[test]
fn a_missing_solution_is_not_recorded_as_viewed() {
    let fixture = Fixture::new();
    let result = fixture.learn(&["solution", "02/operate", "--anyway"]);
    assert_eq!(result.code, 2, "{}", result.out);
    assert!(result.err.contains("restore the solutions/ folder"), "{}", result.err);
    assert!(!fixture.progress().contains("solution_shown"), "{}", fixture.progress());
}

#[test]
fn a_solution_is_shown_with_its_reasons_after_a_pass() {
    let fixture = Fixture::with_solution();
    let tests = tests_of(&fixture, "step4_operate");
    fixture.stub_tests(&results(&tests, &[]), 0, &[]);
    let style = fs::read_to_string(fixture.path(&format!("solutions/{DESIGN}/styles/step4_operate/token_bucket.rs")));
    fs::write(fixture.exercise(OPERATE), style.unwrap()).unwrap();
    let result = fixture.learn(&["check", "02/operate"]);
    assert!(result.out.contains("cargo learn solution 02/operate"), "{}", result.out);
    let result = fixture.learn(&["check", "02/operate"]);
    assert!(
        !result.out.contains("cargo learn solution"),
        "only when it was just solved: {}",
        result.out
    );
    let result = fixture.learn(&["solution", "02/operate"]);
    assert_eq!(result.code, 0, "{}", result.err);
    for says in [
        &format!("--- exercises/{DESIGN}/{OPERATE}"),
        &format!("+++ solutions/{DESIGN}/{OPERATE}"),
        "-    tokens: f64,",
        "+        // The budget covers only the last second",
        "rising_delay.rs",
        "Another way: use the delay as the limit.",
        "once the design is solved; the next step is 02/predict",
    ] {
        assert!(result.out.contains(says), "{says}: {}", result.out);
    }
    assert!(!result.out.contains('\x1b'), "no colour without a terminal");
}

#[test]
fn a_dispute_is_complete_and_redacted() {
    let fixture = Fixture::with_solution();
    let tests = tests_of(&fixture, "step4_operate");
    fs::write(fixture.exercise(OPERATE), "// mine\n//! ````\nfn f() {}\n").unwrap();
    let (name, json) = verdict("step4_operate", &tests[0], "extra 38 %");
    let home = fixture.path("home/ada");
    let output = format!(
        "{}\n---- {} stdout ----\nthread 'x' panicked at {}/.cargo/x.rs:1:1:\n",
        results(&tests, &[&tests[0]]),
        tests[0],
        home.display()
    );
    fixture.stub_tests(&output, 101, &[(&name, json)]);
    let dispute = || {
        execute(
            fixture
                .command(fixture.folder.path(), &["dispute", "02/operate"])
                .env("HOME", &home)
                .env("USER", "ada"),
        )
    };
    let result = dispute();
    assert_eq!(result.code, 0, "{}", result.err);
    assert!(
        result.out.contains(".learn/disputes/02-operate-1.md") && result.out.contains("errata"),
        "{}",
        result.out
    );
    let text = fs::read_to_string(fixture.path(".learn/disputes/02-operate-1.md")).unwrap();
    for says in [
        "## Why the verdict is wrong",
        "observed                extra 38 %",
        "\"belief\": \"no_budget\"",
        "`````rust\n// mine\n//! ````\nfn f() {}\n`````\n",
        "Seed set: 0",
        "rustc 1.",
        "host: ",
        "downloaded without git",
        &format!("learn {}", env!("CARGO_PKG_VERSION")),
    ] {
        assert!(text.contains(says), "{says}: {text}");
    }
    let folder = fixture.folder.path().display().to_string();
    // Compare whole words, because a commit hash can contain "ada".
    let names_the_user = text.split(|c: char| !c.is_alphanumeric()).any(|word| word == "ada");
    assert!(!text.contains(&folder) && !names_the_user, "{text}");
    assert_eq!(fixture.progress(), "", "nothing is recorded");
    // What was filled in is not overwritten.
    fs::write(fixture.path(".learn/disputes/02-operate-1.md"), "filled in").unwrap();
    assert!(dispute().out.contains("02-operate-2.md"));
    assert_eq!(
        fs::read_to_string(fixture.path(".learn/disputes/02-operate-1.md")).unwrap(),
        "filled in"
    );
    // A wrong pass can be disputed too.
    fixture.stub_tests(&results(&tests, &[]), 0, &[]);
    assert!(dispute().out.contains("02-operate-3.md"));
    let text = fs::read_to_string(fixture.path(".learn/disputes/02-operate-3.md")).unwrap();
    assert!(text.contains("passes ("), "{text}");
}

#[test]
fn without_a_verdict_there_is_nothing_to_dispute() {
    let fixture = Fixture::new();
    let result = fixture.learn(&["dispute", "02/predict"]);
    assert!(
        result.code == 1 && result.out.contains("not committed"),
        "{}{}",
        result.out,
        result.err
    );
    let tests = tests_of(&fixture, "step4_operate");
    let todo = format!(
        "{}\n---- {} stdout ----\n\nthread 'x' (1) panicked at exercises/{DESIGN}/{OPERATE}:9:9:\nnot yet implemented: step 4\n",
        results(&tests, &tests.iter().collect::<Vec<_>>()),
        tests[0]
    );
    fixture.stub_tests(&todo, 101, &[]);
    let result = fixture.learn(&["dispute", "02/operate"]);
    assert!(
        result.code == 1 && result.out.contains("not written yet"),
        "{}",
        result.out
    );
    fs::write(fixture.path("fake/compile-error"), "").unwrap();
    let result = fixture.learn(&["dispute", "02/operate"]);
    assert!(
        result.code == 1 && result.out.contains("does not compile"),
        "{}",
        result.out
    );
    assert!(!fixture.path(".learn").exists());
}

/// The names and contents of a zip's entries.
fn unpacked(path: &Path) -> Vec<(String, String)> {
    let bytes = fs::read(path).unwrap();
    let zip = rawzip::ZipArchive::from_slice(&bytes).unwrap();
    let mut entries = zip.entries();
    let mut out = Vec::new();
    while let Some(entry) = entries.next_entry().unwrap() {
        let name = entry.file_path().try_normalize().unwrap().as_ref().to_owned();
        let packed = zip.get_entry(entry.wayfinder()).unwrap();
        let text = miniz_oxide::inflate::decompress_to_vec(packed.data()).unwrap();
        assert!(entry.last_modified().year() >= 2025, "{name} is backdated");
        assert_eq!(rawzip::crc32(&text), entry.crc32());
        out.push((name, String::from_utf8(text).unwrap()));
    }
    out
}

#[test]
fn an_export_contains_the_learners_files() {
    let fixture = Fixture::with_solution();
    fixture.answer("[10, 20]");
    fs::write(fixture.exercise(OPERATE), "// one\n").unwrap();
    fixture.learn(&["reset", "02/operate"]);
    fs::write(fixture.exercise(OPERATE), "// two\n").unwrap();
    fs::create_dir(fixture.exercise("src/step4_operate")).unwrap();
    fs::write(fixture.exercise("src/step4_operate/table.csv"), "1,2\n").unwrap();
    fixture.learn(&["hint", "02/operate"]);
    for untouched in ["", ".starter/"] {
        let folder = fixture.path("exercises/04-retry-storm").join(untouched);
        fs::create_dir_all(&folder).unwrap();
        fs::write(folder.join("worksheet.toml"), "answer = []\n").unwrap();
    }
    let result = fixture.learn(&["export"]);
    assert_eq!(result.code, 0, "{}", result.err);
    let pieces = unpacked(&fixture.path("my-answers.zip"));
    let names: Vec<&str> = pieces.iter().map(|(n, _)| n.as_str()).collect();
    let below = |name: &str| format!("exercises/{DESIGN}/{name}");
    assert_eq!(
        names,
        [
            ".learn/progress.toml",
            "README.txt",
            &below("kept/step4_operate.1.rs"),
            &below(OPERATE),
            &below("src/step4_operate/table.csv"),
            &below("worksheet.toml"),
        ]
    );
    assert_eq!(pieces[2].1, "// one\n");
    assert_eq!(pieces[3].1, "// two\n");
    assert_eq!(pieces[5].1, fixture.sheet());
    // The same answers give the same entries, and a file that is there is left alone.
    assert_eq!(fixture.learn(&["export", "b.zip"]).code, 0);
    assert_eq!(unpacked(&fixture.path("b.zip")), pieces);
    fs::write(fixture.path("b.zip"), "mine").unwrap();
    let result = fixture.learn(&["export", "b.zip"]);
    assert!(
        result.code == 2 && result.err.contains("already exists"),
        "{}",
        result.err
    );
    assert_eq!(fs::read(fixture.path("b.zip")).unwrap(), b"mine");
    let result = fixture.learn(&["export", "no/folder.zip"]);
    assert!(
        result.code == 2 && result.err.contains("no/folder.zip"),
        "{}",
        result.err
    );
}

#[test]
fn export_reports_unreadable_files() {
    let fixture = Fixture::with_solution();
    // Even root cannot read a directory as a file.
    fs::create_dir_all(fixture.path(".learn/progress.toml")).unwrap();
    let result = fixture.learn(&["export", "a.zip"]);
    assert_eq!(result.code, 1, "{}{}", result.out, result.err);
    assert!(
        result.out.contains("skipped") && result.out.contains(".learn/progress.toml"),
        "{}",
        result.out
    );
    assert!(unpacked(&fixture.path("a.zip")).iter().any(|(n, _)| n == "README.txt"));
}
