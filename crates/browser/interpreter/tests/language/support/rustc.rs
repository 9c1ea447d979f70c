//! Compiles and runs test programs with the host's module.

use super::INPUTS;
use super::batch::{self, compile, parse_error};
use std::collections::BTreeMap;
use std::process::Command;
use std::sync::LazyLock;

const HOST: &str = include_str!("../programs/host.rs");
const SEPARATOR: &str = "\u{1e}";

/// Whether rustc is the version that the interpreter imitates: the workspace's `rust-version`. A later one may reword
/// std's messages, deny new lints and accept more programs.
pub(crate) static IS_REFERENCE: LazyLock<bool> = LazyLock::new(|| {
    let version = batch::rustc().arg("--version").output().unwrap().stdout;
    version.starts_with(concat!("rustc ", env!("CARGO_PKG_RUST_VERSION")).as_bytes())
});

fn lint_flags() -> &'static [&'static str] {
    if *IS_REFERENCE { &[] } else { &["--cap-lints=allow"] }
}

/// See [`batch::errors`].
pub(crate) fn errors(sources: &[&str]) -> BTreeMap<usize, String> {
    batch::errors(sources, &root(""), lint_flags())
}

/// Compiles all the programs, and returns the transcripts of those with the given indices.
pub(crate) fn transcripts(sources: &[&str], indices: &[usize]) -> Vec<String> {
    let functions: String = indices.iter().map(|index| format!("program{index}::run,")).collect();
    let main = format!(
        r#"std::panic::set_hook(Box::new(|info| {{
            println!("panicked: {{}}", info.payload_as_str().unwrap().replace('\n', "\\n"))
        }}));
        let programs: &[fn(u32, f64)] = &[{functions}];
        for run in programs {{
            for (a, x) in {INPUTS:?} {{
                let _ = std::panic::catch_unwind(|| {{ run(a, x); println!("finished"); }});
            }}
            print!({SEPARATOR:?});
        }}"#
    );
    let folder = tempfile::tempdir().unwrap();
    let output = compile(
        folder.path(),
        sources.iter().copied().enumerate(),
        &root(&main),
        lint_flags(),
    );
    let report = String::from_utf8_lossy(&output.stderr);
    let explain = |line| parse_error(line).map(|(index, _)| format!("{line}\n{}\n", sources[index]));
    assert!(
        output.status.success(),
        "rustc rejects:\n{}\n{report}",
        report.lines().filter_map(explain).collect::<String>()
    );

    let output = Command::new(folder.path().join("main")).output().unwrap();
    let transcripts: Vec<_> = String::from_utf8(output.stdout)
        .unwrap()
        .split_terminator(SEPARATOR)
        .map(str::to_owned)
        .collect();
    assert!(
        output.status.success() && transcripts.len() == indices.len(),
        "the compiled programs crashed"
    );
    transcripts
}

fn root(main: &str) -> String {
    format!("mod host {{ {HOST} }}\nfn main() {{ {main} }}\n")
}
