//! Tests the command's exit codes, table and JSON output, and external files.

use std::path::Path;
use std::process::{Command, Output};

const GOOD: &str = "[[entry]]\nid = \"mine\"\ntitle = \"Mine\"\nsource = \"anybody\"\nseen = \"primary\"\n[[entry.run]]\n\
    model = \"queueing.littles_law\"\ninputs = { rate = \"30 per second\", time = \"0.2 s\" }\n[[entry.run.check]]\n\
    output = \"inside\"\npublished = 6\ntolerance = \"exact\"\n";

fn run(arguments: &[&str], folder: &Path) -> Output {
    Command::new(env!("CARGO_BIN_EXE_ledger"))
        .args(arguments)
        .current_dir(folder)
        .output()
        .expect("the program runs")
}

fn code(out: &Output) -> Option<i32> {
    out.status.code()
}

fn text(bytes: &[u8]) -> String {
    String::from_utf8(bytes.to_vec()).expect("text")
}

/// Runs the command on a file with this text.
fn with(entry: &str, more: &[&str]) -> Output {
    let dir = tempfile::tempdir().unwrap();
    std::fs::write(dir.path().join("mine.toml"), entry).unwrap();
    run(&[&["--file", "mine.toml"], more].concat(), dir.path())
}

#[test]
fn recomputes_an_external_file() {
    let out = with(GOOD, &[]);
    assert_eq!(code(&out), Some(0));
    let table = text(&out.stdout);
    assert!(table.contains("mine · Mine") && table.contains("agrees"), "{table}");
    assert!(
        table.contains("queueing.littles_law(rate = 30 per second, time = 0.2 s)"),
        "{table}"
    );
    assert!(table.contains("1 entry, 1 value: 1 reproduced"), "{table}");
}

#[test]
fn a_value_out_of_tolerance_makes_the_exit_code_1() {
    let out = with(&GOOD.replace("published = 6", "published = 7"), &[]);
    assert_eq!(code(&out), Some(1));
    assert!(text(&out.stdout).contains("OUT OF TOLERANCE"));
}

#[test]
fn a_marked_miss_is_shown_with_its_reason_and_passes() {
    let marked = GOOD
        .replace("published = 6", "published = 7")
        .replace("\"exact\"\n", "\"exact\"\nfails = \"one thread is spare.\"\n");
    let out = with(&marked, &[]);
    assert_eq!(code(&out), Some(0));
    let table = text(&out.stdout);
    assert!(
        table.contains("NOT REPRODUCED") && table.contains("reason: one thread is spare."),
        "{table}"
    );
}

#[test]
fn invalid_input_exits_with_2_and_names_file_and_line() {
    for (from, to, says) in [
        (
            "0.2 s",
            "0.2 %",
            "mine.toml:8: queueing.littles_law: time is in ms, but “0.2 %” is not",
        ),
        (
            "littles_law",
            "little",
            "mine.toml:7: unknown model or experiment “queueing.little”; available: queueing.",
        ),
        (
            "time =",
            "tmie =",
            "mine.toml:8: queueing.littles_law has no input “tmie”; available: time",
        ),
    ] {
        let out = with(&GOOD.replace(from, to), &[]);
        assert_eq!(code(&out), Some(2), "{to}");
        let said = text(&out.stderr);
        assert!(said.contains(says), "{said}");
    }
    assert_eq!(code(&run(&["--file", "nowhere.toml"], Path::new("."))), Some(2));
}

#[test]
fn json_has_numbers_and_verdicts() {
    let out = with(GOOD, &["--format", "json"]);
    let json: serde_json::Value = serde_json::from_slice(&out.stdout).unwrap();
    let check = &json["entries"][0]["runs"][0]["checks"][0];
    assert_eq!(check["recomputed_value"], 6.0);
    assert_eq!(check["verdict"], "agrees");
    assert_eq!(json["entries"][0]["state"], "reproduced");
}

#[test]
fn filter_selects_entries_or_reports_no_match() {
    for text in ["mine", "Mine", "anybody", "littles"] {
        assert_eq!(code(&with(GOOD, &["--filter", text])), Some(0), "{text}");
    }
    let out = with(GOOD, &["--filter", "mien"]);
    assert_eq!(code(&out), Some(2));
    assert!(text(&out.stderr).contains("no ledger entry matches “mien”; available: mine"));
}

#[test]
fn the_repositorys_entries_are_found_from_any_folder_in_it() {
    let out = run(
        &["--filter", "tail-at-scale-fanout"],
        Path::new(env!("CARGO_MANIFEST_DIR")),
    );
    assert_eq!(code(&out), Some(0), "{}", text(&out.stderr));
    let elsewhere = tempfile::tempdir().unwrap();
    let out = run(&[], elsewhere.path());
    assert_eq!(code(&out), Some(2));
    assert!(text(&out.stderr).contains("name a file with --file"));
}

#[test]
fn the_models_are_listed_with_inputs_and_units() {
    let out = run(&["models", "tails.any"], Path::new("."));
    let list = text(&out.stdout);
    assert!(
        list.contains("in   slow · Probability that one server is slow · %, 0 to 100\n"),
        "{list}"
    );
    assert!(list.contains("out  any"), "{list}");
    let out = run(&["models", "tails.any", "--format", "json"], Path::new("."));
    let json: serde_json::Value = serde_json::from_slice(&out.stdout).unwrap();
    assert_eq!(json[0]["inputs"][0]["default"], 0.5);
    assert_eq!(code(&run(&["models", "zebra"], Path::new("."))), Some(2));
}

#[test]
fn eval_runs_a_model() {
    let model = ["eval", "storage.copying", "amount=6GB", "streams=1"];
    let out = run(&[&model[..], &["speed=100 MB/s"]].concat(), Path::new("."));
    assert!(
        text(&out.stdout).contains("1\u{202f}min  Time to copy"),
        "{}",
        text(&out.stdout)
    );
    let out = run(
        &[&model[..], &["speed=100 MB/s", "--format", "json"]].concat(),
        Path::new("."),
    );
    let json: serde_json::Value = serde_json::from_slice(&out.stdout).unwrap();
    assert_eq!(json["outputs"][0]["value"], 1.0);
    let out = run(&[&model[..], &["speed=fast"]].concat(), Path::new("."));
    assert_eq!(code(&out), Some(2));
    let said = text(&out.stderr);
    assert!(
        said.starts_with("storage.copying: speed: “fast” is not a valid quantity") && said.lines().count() == 1,
        "{said}"
    );
}

#[test]
fn accepts_windows_encodings() {
    let text = GOOD.replace('\n', "\r\n");
    let wide: Vec<u8> = format!("\u{feff}{text}")
        .encode_utf16()
        .flat_map(u16::to_le_bytes)
        .collect();
    let dir = tempfile::tempdir().unwrap();
    for (bytes, expected) in [
        (format!("\u{feff}{text}").into_bytes(), ""),
        (wide, ""),
        (
            text.replace("Mine", "M\u{e9}n").chars().map(|c| c as u8).collect(),
            "save the file as UTF-8",
        ),
        (vec![b'#'; 200_001], "exceeds the 200 kB limit"),
    ] {
        std::fs::write(dir.path().join("mine.toml"), bytes).unwrap();
        let out = run(&["--file", "mine.toml"], dir.path());
        let said = self::text(&out.stderr);
        assert!(
            said.contains(expected) && code(&out) == Some(if expected.is_empty() { 0 } else { 2 }),
            "{said}"
        );
    }
}

#[test]
fn multiplier_in_a_rate_is_not_dropped() {
    let millions = GOOD.replace("30 per second", "30 million per second");
    assert_eq!(code(&with(&millions, &[])), Some(1));
    assert_eq!(
        code(&with(
            &millions.replace("published = 6", "published = \"6 million\""),
            &[]
        )),
        Some(0)
    );
}

#[test]
fn the_help_has_examples() {
    let help = text(&run(&["--help"], Path::new(".")).stdout);
    assert!(help.contains("eval tails.any_slow slow=1% parts=100"), "{help}");
}
