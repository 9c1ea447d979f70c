//! `cargo xtask labs` and `cargo xtask regenerate`: compile the labs to WebAssembly and refresh the generated files.
//!
//! The `labs` crate is compiled once per module, selected by `LABS_MODULE`. The book build wraps the raw modules in
//! scripts.

use anyhow::{Context, Result, ensure};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::{env, fs};

const PREBUILT: &str = "crates/labs/prebuilt";
const TARGET: &str = "wasm32-unknown-unknown";
const DEBIAN_RUSTC: &str = "/usr/bin/rustc";
const DEBIAN_LINKER: &str = "wasm-ld-19";

#[derive(Debug, Default, clap::Args)]
pub(crate) struct Args {
    /// Write the modules to this folder, for use with DSR_LABS_DIR [default: crates/labs/prebuilt]
    #[arg(long, value_name = "DIR")]
    pub(crate) out: Option<PathBuf>,
    /// Build only this module: a design's two-digit number, `calculators` or `system`
    #[arg(long, value_name = "NAME", requires = "out")]
    pub(crate) only: Option<String>,
}

/// Refreshes the committed labs and cached results.
pub(crate) fn regenerate(root: &Path) -> Result<()> {
    run(root, &Args::default())?;
    output(
        cargo(root)
            .args(["book", "compute"])
            .env_remove("DSR_LABS_DIR")
            .stdout(Stdio::inherit()),
    )?;
    println!("Refreshed {PREBUILT} and crates/book/cache.");
    Ok(())
}

/// Builds the modules and checks their size budgets. Nothing is written unless all of them compile.
pub(crate) fn run(root: &Path, args: &Args) -> Result<()> {
    let mut names = module_names(root)?;
    if let Some(only) = &args.only {
        ensure!(
            names.contains(only),
            "unknown module “{only}”; available: {}",
            names.join(", ")
        );
        names = vec![only.clone()];
    }
    let mut build = build_command(root)?;
    let fingerprint = || output(cargo(root).args(["run", "--quiet", "--package", "book", "--", "labs-hash"]));
    let before = fingerprint()?;
    // Cargo would miss a source file that was replaced with an older one, and the fingerprint would then be wrong.
    if target_dir(root).exists() {
        output(wasm_cargo(root, "clean").arg("--workspace"))?;
    }
    let (mut modules, mut oversized) = (Vec::new(), Vec::new());
    for name in names {
        output(build.env("LABS_MODULE", &name))?;
        let wasm = fs::read(target_dir(root).join(TARGET).join("wasm/labs.wasm")).context("cannot read labs.wasm")?;
        let (size, budget) = (download_kib(&wasm), budget_kib(&name));
        println!(
            "{name}.wasm: {} KiB, about {size} KiB to download (budget {budget} KiB)",
            wasm.len() / 1024
        );
        if size > budget {
            oversized.push(name.clone());
        }
        modules.push((name, wasm));
    }
    ensure!(
        fingerprint()? == before,
        "the sources changed during the build; run the command again"
    );

    let out = args.out.clone().unwrap_or_else(|| root.join(PREBUILT));
    // Drop the modules of removed designs, but never clear a folder that the user named.
    if args.out.is_none() && out.exists() {
        fs::remove_dir_all(&out).with_context(|| format!("cannot clear {PREBUILT}"))?;
    }
    // A partial or oversized set must not count as fresh when a release is packed.
    let recorded = if args.only.is_none() && oversized.is_empty() {
        &before
    } else {
        "incomplete"
    };
    write_modules(&out, &modules, recorded).with_context(|| format!("cannot write to {}", out.display()))?;
    ensure!(
        oversized.is_empty(),
        "over the size budget: {}; shrink the code or raise the budget in {}",
        oversized.join(", "),
        file!()
    );
    Ok(())
}

/// One module per design, one for the calculators and one for the system analyser.
fn module_names(root: &Path) -> Result<Vec<String>> {
    let mut names = vec!["calculators".to_owned(), "system".to_owned()];
    for entry in fs::read_dir(root.join("crates/designs")).context("cannot list the designs")? {
        let file = entry?.path().join("design.toml");
        if file.is_file() {
            let manifest = design_schema::manifest::Manifest::parse(&fs::read_to_string(&file)?)
                .map_err(|e| anyhow::anyhow!("{}: {e}", file.display()))?;
            names.push(format!("{:02}", manifest.number));
        }
    }
    names.sort();
    Ok(names)
}

fn budget_kib(module: &str) -> usize {
    // The system module also contains a TOML editor, the quantity parser and the analyses; see decision 0020.
    if module == "system" { 450 } else { 300 }
}

/// Estimates the size of a module's script over compressed HTTP: base64 adds about 1%, and the worker 4 KiB.
fn download_kib(wasm: &[u8]) -> usize {
    (miniz_oxide::deflate::compress_to_vec(wasm, 6).len() * 101 / 100).div_ceil(1024) + 4
}

fn write_modules(out: &Path, modules: &[(String, Vec<u8>)], fingerprint: &str) -> std::io::Result<()> {
    fs::create_dir_all(out)?;
    for (name, wasm) in modules {
        fs::write(out.join(format!("{name}.wasm")), wasm)?;
    }
    fs::write(out.join("fingerprint.txt"), format!("{fingerprint}\n"))
}

/// Uses the current toolchain if it has the WebAssembly target, or else Debian's with `std` built from source.
fn build_command(root: &Path) -> Result<Command> {
    let sysroot_of =
        |rustc| output(Command::new(rustc).args(["--print", "sysroot"]).current_dir(root)).map(PathBuf::from);
    let mut build = wasm_cargo(root, "build");
    build.args(["--locked", "--package", "labs", "--lib"]);
    let mut sysroot = sysroot_of("rustc")?;
    if !sysroot.join("lib/rustlib").join(TARGET).is_dir() {
        ensure!(
            Path::new(DEBIAN_RUSTC).is_file() && output(Command::new(DEBIAN_LINKER).arg("--version")).is_ok(),
            "no WebAssembly toolchain found; run `rustup target add {TARGET}`, or install Debian's rustc-web, \
             rust-web-src and lld-19"
        );
        sysroot = sysroot_of(DEBIAN_RUSTC)?;
        // RUSTC_BOOTSTRAP enables -Zbuild-std on a stable compiler.
        build
            .arg("-Zbuild-std=std,panic_abort")
            .env("RUSTC", DEBIAN_RUSTC)
            .env("RUSTC_BOOTSTRAP", "1")
            .env("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_LINKER", DEBIAN_LINKER);
    }
    // Panic messages contain source paths. Remap them so that a module says nothing about the machine that built it.
    let cargo_home = env::var_os("CARGO_HOME")
        .map(PathBuf::from)
        .or_else(|| Some(env::home_dir()?.join(".cargo")));
    let prefixes = [
        (root.to_path_buf(), "."),
        (
            cargo_home.context("cannot find cargo's home folder; set CARGO_HOME")?,
            "cargo",
        ),
        (sysroot.join("lib/rustlib/src/rust"), "rust"),
    ];
    let flags = prefixes.map(|(from, to)| format!("--remap-path-prefix={}={to}", from.display()));
    build.env("CARGO_ENCODED_RUSTFLAGS", flags.join("\x1f"));
    Ok(build)
}

fn target_dir(root: &Path) -> PathBuf {
    root.join("target/labs-build")
}

fn wasm_cargo(root: &Path, subcommand: &str) -> Command {
    let mut command = cargo(root);
    command
        .args([subcommand, "--quiet", "--profile", "wasm", "--target", TARGET])
        .env("CARGO_TARGET_DIR", target_dir(root));
    command
}

fn cargo(root: &Path) -> Command {
    let mut command = Command::new(env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
    command.current_dir(root);
    command
}

/// Runs a command and returns its trimmed standard output.
fn output(command: &mut Command) -> Result<String> {
    let output = command
        .stderr(Stdio::inherit())
        .output()
        .with_context(|| format!("cannot start {command:?}"))?;
    ensure!(output.status.success(), "{command:?} failed; see its output above");
    Ok(String::from_utf8_lossy(&output.stdout).trim().to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_unknown_module_is_rejected_with_the_available_names() {
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
        let out = tempfile::tempdir().unwrap();
        let error = run(&root, &Args { out: Some(out.path().into()), only: Some("2".into()) })
            .unwrap_err()
            .to_string();
        assert!(
            error.contains("available: 01, 02, ") && error.ends_with("calculators, system"),
            "{error}"
        );
    }
}
