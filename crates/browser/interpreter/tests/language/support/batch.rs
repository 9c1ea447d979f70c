//! Compiles many programs in one call to rustc, each as a module. `step-runner`'s tests also use this file.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use std::process::{Command, Output};

/// The kinds of mistake that the mutations must include, with rustc's error codes.
pub(crate) const MISTAKES: [(&str, &[&str]); 6] = [
    ("wrong type", &["E0308", "E0277"]),
    ("missing `mut`", &["E0384", "E0594", "E0596"]),
    ("missing arm", &["E0004"]),
    ("unknown name", &["E0425"]),
    ("use after move", &["E0382"]),
    ("borrow conflict", &["E0499", "E0502", "E0505", "E0506"]),
];

/// The code of the first error in each program that rustc rejects, by index. An error without a code gives "".
pub(crate) fn errors(sources: &[&str], root: &str, flags: &[&str]) -> BTreeMap<usize, String> {
    let folder = tempfile::tempdir().unwrap();
    let mut errors = BTreeMap::new();
    // One kind of error can hide another, so repeat with the programs that are left.
    loop {
        let remaining = sources
            .iter()
            .copied()
            .enumerate()
            .filter(|(index, _)| !errors.contains_key(index));
        // The lints for certain panics run only when rustc goes further than `cargo check` does.
        let output = compile(folder.path(), remaining, root, &[flags, &["--emit=mir"]].concat());
        if output.status.success() {
            return errors;
        }
        let (report, known) = (String::from_utf8_lossy(&output.stderr), errors.len());
        for (index, code) in report.lines().filter_map(parse_error) {
            errors.entry(index).or_insert(code);
        }
        assert!(errors.len() > known, "rustc failed outside the programs:\n{report}");
    }
}

pub(crate) fn rustc() -> Command {
    Command::new(std::env::var_os("RUSTC").unwrap_or_else(|| "rustc".into()))
}

/// `root` is the rest of the crate, including `main`.
pub(crate) fn compile<'a>(
    folder: &Path,
    sources: impl Iterator<Item = (usize, &'a str)>,
    root: &str,
    flags: &[&str],
) -> Output {
    let mut root = root.to_owned();
    for (index, source) in sources {
        fs::write(folder.join(format!("program{index}.rs")), source).unwrap();
        root += &format!("pub mod program{index};\n");
    }
    fs::write(folder.join("main.rs"), root).unwrap();
    let mut rustc = rustc();
    rustc.arg(folder.join("main.rs")).arg("--out-dir").arg(folder);
    rustc
        .args(["--edition=2024", "--error-format=short", "-Awarnings"])
        .args(flags)
        .output()
        .unwrap()
}

/// Reads a line such as `/folder/program7.rs:1:20: error[E0308]: mismatched types`.
pub(crate) fn parse_error(line: &str) -> Option<(usize, String)> {
    let (location, message) = line.split_once(": error")?;
    let index = location.rsplit_once("program")?.1.split_once(".rs")?.0.parse().ok()?;
    let code = message
        .strip_prefix('[')
        .and_then(|rest| rest.split_once(']'))
        .map_or("", |(code, _)| code);
    Some((index, code.to_owned()))
}
