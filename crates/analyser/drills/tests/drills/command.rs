//! Runs the program in a temporary workbook.

use std::fs;
use std::process::Command;

#[test]
fn recording_keeps_an_edited_answer_and_judging_sets_the_exit_code() {
    let (root, files) = (tempfile::tempdir().unwrap(), crate::files("01"));
    let write = |path: &str, text: &str| fs::write(root.path().join(path), text).unwrap();
    let run = |arguments: &str| {
        let output = Command::new(env!("CARGO_BIN_EXE_drills"))
            .args(arguments.split(' '))
            .stdin(fs::File::open(root.path().join("input")).unwrap())
            .current_dir(&root)
            .output()
            .unwrap();
        (
            output.status.code().unwrap(),
            String::from_utf8([output.stdout, output.stderr].concat()).unwrap(),
        )
    };
    write("input", &crate::drill("01").solution());
    fs::create_dir_all(root.path().join("data/drills/01")).unwrap();
    write("data/drills/01/system.toml", &files.system);
    // Recording simulates every repair, so keep only the first two: no change, and the solution.
    let (third_repair, _) = files.drill.match_indices("[[repair]]").nth(2).unwrap();
    write(
        "data/drills/01/drill.toml",
        &files.drill[..third_repair].replace("act_at = 60", "run = { seconds = 9, calls = 10_000 }"),
    );
    assert!(run("judge 01 answer.toml").1.contains("record 01"));
    assert_eq!(run("record").0, 0);
    assert_eq!(run("judge 01 solutions/drills/01.toml").0, 0);
    assert_eq!(run("judge 01 -").0, 0);
    assert!(
        run("try 01 timeout=0.1s,app=7")
            .1
            .contains("[app = 7, timeout = 100 ms] passes")
    );
    assert_eq!(run("judge 01 exercises/drills/01.toml").0, 1);

    write("exercises/drills/01.toml", "\ncause = 'mine'");
    assert_eq!(run("record 01").0, 0);
    let (code, output) = run("judge 01 exercises/drills/01.toml");
    assert!(code == 2 && output.contains("01.toml:2: “mine”"), "{output}");
}
