//! Tests of `.ci/learner`, with a fake cargo that rebuilds by modification time.

use crate::fixture::{CommandOutput, Fixture, execute};
use std::fs;
use std::path::Path;
use std::process::Command;

/// The cargo that the scripts call, which runs the prebuilt `learn`.
const CARGO: &str = r#"#!/bin/sh
[ "$1" = run ] || exit 0
while [ "$1" != -- ]; do shift; done
shift
exec "$LEARN" "$@"
"#;

/// The cargo that `learn` calls. A file containing `broken` does not compile.
const COMPILER: &str = r#"#!/bin/sh
made=${CARGO_TARGET_DIR:-$PWD/target}/made
mkdir -p "$made"
success=true
for folder in "$PWD"/exercises/*; do
  for source in "$folder"/src/step*.rs; do
    step=$(basename "$source" .rs)
    program=$made/$step
    if [ ! -e "$program" ] || [ "$source" -nt "$program" ]; then
      rm -f "$program"
      if grep -qx broken "$source"; then success=false; continue; fi
      if grep -qx right "$source"; then
        says='test a ... ok\ntest result: ok.\n'
      elif grep -qx wrong "$source"; then
        says='test a ... FAILED\ntest result: FAILED.\n'
      else
        says='test a ... FAILED\nthread panicked at x.rs:1:1:\nnot yet implemented\ntest result: FAILED.\n'
      fi
      printf '#!/bin/sh\nprintf "%s"\n' "$says" >"$program"
      chmod +x "$program"
    fi
    echo "{\"reason\":\"compiler-artifact\",\"manifest_path\":\"$folder/Cargo.toml\",\"target\":{\"name\":\"$step\",\"kind\":[\"test\"]},\"executable\":\"$program\"}"
  done
done
echo "{\"reason\":\"build-finished\",\"success\":$success}"
[ $success = true ] || exit 101
"#;

/// A clone with the scripts, and everything in one commit.
fn fixture() -> Fixture {
    let fixture = Fixture::new();
    fs::write(fixture.exercise("Cargo.toml"), "").unwrap();
    fs::write(fixture.path(".gitignore"), "/target\n/fake\n").unwrap();
    let scripts = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../.ci");
    fs::create_dir_all(fixture.path(".ci")).unwrap();
    fixture.script(".ci/learner", &fs::read_to_string(scripts.join("learner")).unwrap());
    fs::create_dir_all(fixture.path("fake/path")).unwrap();
    fixture.script("fake/path/cargo", CARGO);
    fixture.script("fake/cargo", COMPILER);
    for arguments in [
        &["init", "--quiet"][..],
        &["add", "."],
        &[
            "-c",
            "user.name=a",
            "-c",
            "user.email=a@b",
            "commit",
            "--quiet",
            "--message=all",
        ],
    ] {
        let git = Command::new("git")
            .args(arguments)
            .current_dir(fixture.folder.path())
            .status();
        assert!(git.unwrap().success(), "git {arguments:?}");
    }
    fixture
}

impl Fixture {
    fn runs(&self, script: &str, arguments: &[&str]) -> CommandOutput {
        let path = std::env::var("PATH").unwrap();
        let mut command = Command::new(self.path(".ci").join(script));
        command
            .args(arguments)
            .current_dir(self.folder.path())
            .env("PATH", format!("{}:{path}", self.path("fake/path").display()))
            .env("LEARN", env!("CARGO_BIN_EXE_learn"))
            .env("CARGO", self.path("fake/cargo"))
            .env("DSR_DESIGNS", "02")
            .env("CI", "true")
            .env("GITHUB_STEP_SUMMARY", self.path("fake/summary"))
            .env_remove("CARGO_TARGET_DIR");
        execute(&mut command)
    }
}

#[test]
fn a_fork_is_green_only_if_attempted_steps_pass() {
    for (text, code, says) in [
        ("todo", 0, "| 02/operate | ○ not written yet |"),
        ("right", 0, "| 02/operate | ✓ passes |"),
        ("wrong", 1, "| 02/operate | ✗ "),
        ("broken", 1, "| 02/operate | ✗ does not compile: "),
    ] {
        let fixture = fixture();
        fs::write(fixture.exercise("src/step4_operate.rs"), text).unwrap();
        let result = fixture.runs("learner", &[]);
        let summary = fs::read_to_string(fixture.path("fake/summary")).unwrap();
        assert_eq!(result.code, code, "{text}: {}{summary}", result.err);
        assert!(summary.contains(says), "{text}: {summary}");
        assert!(summary.contains("| 02/predict | ○ not committed"), "{summary}");
    }
    let fixture = fixture();
    fs::write(fixture.exercise("worksheet.toml"), "[[").unwrap();
    assert_eq!(fixture.runs("learner", &[]).code, 1, "a sheet that cannot be read");
}
