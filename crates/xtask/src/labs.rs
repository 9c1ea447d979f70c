//! `cargo xtask labs` and `cargo xtask regenerate`: compile the labs to WebAssembly and refresh the generated files.
//!
//! The `labs` crate is compiled once per module, selected by a cargo feature. The `steps` module, which judges
//! exercises, is the `step-runner` crate. The book build wraps the raw modules in scripts.

mod compiler;

use anyhow::{Context, Result, ensure};
use compiler::Source;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::{env, fs, io, panic, thread};
use workbook::steps::Catalogue;

pub(crate) const PREBUILT: &str = "crates/browser/labs/prebuilt";
/// Records the sources of each module or cached result in a folder, in the format of `cargo book labs-hash`.
const FINGERPRINTS: &str = "fingerprint.txt";
/// Has cached results, but no module.
const LEDGER: &str = "ledger";

#[derive(Debug, Default, clap::Args)]
pub(crate) struct Args {
    /// Write the modules to this folder, for use with DSR_LABS_DIR [default: crates/browser/labs/prebuilt]
    #[arg(long, value_name = "DIR")]
    pub(crate) out: Option<PathBuf>,
    /// Build only this module: a design's two-digit number, `calculators`, `steps` or `system`
    #[arg(long, value_name = "NAME", requires = "out")]
    pub(crate) only: Option<String>,
    /// Take the modules that aren't stale from crates/browser/labs/prebuilt or DIR instead of building them, or only the one named
    #[arg(long, value_name = "NAME", requires = "out", conflicts_with = "only")]
    pub(crate) reuse: Option<Option<String>>,
}

/// What each module is compiled from, by module name.
type Modules = BTreeMap<String, Source>;

/// A compiled module.
struct Built {
    name: String,
    wasm: Vec<u8>,
    /// `None` if the module must count as stale.
    fingerprint: Option<String>,
}

/// Source fingerprints by module name.
type Fingerprints = BTreeMap<String, String>;

/// Refreshes the committed labs and cached results: the stale ones, or `all` of them.
pub(crate) fn regenerate(root: &Path, all: bool) -> Result<()> {
    let mut modules = modules(root)?;
    let folder = root.join(PREBUILT);
    remove_unknown_modules(&folder, &modules)?;
    if !all {
        let fresh = fresh_modules(&folder, &current_fingerprints(root)?);
        modules.retain(|name, _| !fresh.contains(name));
    }
    build(root, &modules, &folder)?;
    compute_results(root, (!all).then_some("--stale-only"))?;
    println!("{PREBUILT} and crates/site/book/cache are up to date.");
    Ok(())
}

/// Rebuilds the named modules, stale or not, and updates the cached results of the same names.
pub(crate) fn regenerate_named(root: &Path, names: &[String]) -> Result<()> {
    let mut modules = modules(root)?;
    for name in names {
        ensure_known(name, modules.keys().map(String::as_str).chain([LEDGER]).collect())?;
    }
    modules.retain(|name, _| names.contains(name));
    build(root, &modules, &root.join(PREBUILT))?;
    let has_results = |name: &&str| *name == LEDGER || name.parse::<u8>().is_ok();
    let results: Vec<_> = names.iter().map(String::as_str).filter(has_results).collect();
    if !results.is_empty() {
        compute_results(root, results)?;
    }
    println!("Regenerated {}.", names.join(", "));
    Ok(())
}

fn compute_results<'a>(root: &Path, arguments: impl IntoIterator<Item = &'a str>) -> Result<()> {
    output(
        book(root, "compute")
            .args(arguments)
            .env_remove("DSR_LABS_DIR")
            .stdout(Stdio::inherit()),
    )?;
    // The READMEs and terminal pages quote the results.
    output(book(root, "sync").stdout(Stdio::inherit()))?;
    Ok(())
}

fn ensure_known(name: &str, known: Vec<&str>) -> Result<()> {
    ensure!(
        known.contains(&name),
        "unknown module “{name}”; available: {}",
        known.join(", ")
    );
    Ok(())
}

/// Copies every committed module to `out`, stale or not, and returns the names of those that are missing, such as a
/// new design's. Each must fit its size budget.
pub(crate) fn copy_committed(root: &Path, out: &Path) -> Result<Vec<String>> {
    let (modules, prebuilt) = (modules(root)?, root.join(PREBUILT));
    let (mut committed, mut missing) = (Vec::new(), Vec::new());
    for name in modules.keys() {
        match fs::read(wasm_file(&prebuilt, name)) {
            Ok(wasm) => committed.push((name, wasm)),
            Err(error) if error.kind() == io::ErrorKind::NotFound => missing.push(name.clone()),
            Err(error) => return Err(error).with_context(|| format!("cannot read {PREBUILT}/{name}.wasm")),
        }
    }
    write_within_budgets(root, committed, &recorded_fingerprints(&prebuilt), out)?;
    Ok(missing)
}

/// The modules in `folder` that were built from other sources.
pub(crate) fn stale_modules(root: &Path, folder: &Path) -> Result<Vec<String>> {
    let current = current_fingerprints(root)?;
    let fresh = fresh_modules(folder, &current);
    Ok(current.into_keys().filter(|name| !fresh.contains(name)).collect())
}

/// Builds the requested modules from source, except those that `--reuse` can copy.
pub(crate) fn run(root: &Path, args: &Args) -> Result<()> {
    let mut modules = modules(root)?;
    if let Some(name) = args.only.iter().chain(args.reuse.iter().flatten()).next() {
        ensure_known(name, modules.keys().map(String::as_str).collect())?;
    }
    if let Some(only) = &args.only {
        modules.retain(|name, _| name == only);
    }
    let prebuilt = root.join(PREBUILT);
    // Never delete from a folder that the user named.
    if args.out.is_none() {
        remove_unknown_modules(&prebuilt, &modules)?;
    }
    let out = args.out.as_ref().unwrap_or(&prebuilt);
    if let Some(named) = &args.reuse {
        let mut wanted = current_fingerprints(root)?;
        wanted.retain(|name, _| named.as_ref().is_none_or(|named| named == name));
        let reused = reuse(&prebuilt, out, &wanted)?;
        println!("Reused {} of {} modules.", reused.len(), modules.len());
        modules.retain(|name, _| !reused.contains(name));
    }
    build(root, &modules, out)
}

/// Copies the fresh `prebuilt` modules to `out`, and returns their names and those of any that were fresh there already.
fn reuse(prebuilt: &Path, out: &Path, current: &Fingerprints) -> Result<Vec<String>> {
    copy_fresh(prebuilt, out, current)?;
    Ok(fresh_modules(out, current))
}

/// Copies the modules that were built from the `current` sources, and returns their names.
pub(crate) fn copy_fresh(from: &Path, to: &Path, current: &Fingerprints) -> Result<Vec<String>> {
    let names = fresh_modules(from, current);
    let mut modules = Vec::new();
    for name in &names {
        let wasm = fs::read(wasm_file(from, name))?;
        modules.push(Built { name: name.clone(), wasm, fingerprint: current.get(name).cloned() });
    }
    write_modules(to, modules).with_context(|| format!("cannot write to {}", to.display()))?;
    Ok(names)
}

/// Builds modules into `out` and checks their size budgets. Nothing is written unless all of them compile.
fn build(root: &Path, modules: &Modules, out: &Path) -> Result<()> {
    if modules.is_empty() {
        return Ok(());
    }
    let before = current_fingerprints(root)?;
    // Link-time optimisation uses one core. Cargo runs one build per profile at a time, so each profile gets a thread.
    let profiles: BTreeSet<_> = modules.values().map(Source::profile).collect();
    let compiled: Result<Vec<_>> = thread::scope(|scope| {
        let start = |profile| scope.spawn(move || compile_profile(root, modules, profile));
        let threads: Vec<_> = profiles.into_iter().map(start).collect();
        threads.into_iter().map(join).collect()
    });
    let compiled = compiled?.concat();
    let after = current_fingerprints(root)?;
    ensure!(
        modules.keys().all(|name| after.get(name) == before.get(name)),
        "the sources changed during the build; run the command again"
    );
    write_within_budgets(root, compiled, &before, out)
}

/// Writes modules to `out`, and then fails if any is over its size budget.
fn write_within_budgets(
    root: &Path,
    compiled: Vec<(&String, Vec<u8>)>,
    fingerprints: &Fingerprints,
    out: &Path,
) -> Result<()> {
    let sizes = download_kib(root, &compiled)?;
    let (mut built, mut oversized) = (Vec::new(), Vec::new());
    for (name, wasm) in compiled {
        let (size, budget) = (sizes[name], budget_kib(name));
        println!(
            "{name}.wasm: {} KiB, about {size} KiB to download (budget {budget} KiB)",
            wasm.len() / 1024
        );
        if size > budget {
            oversized.push(name.as_str());
        }
        // An oversized module must not count as fresh when a release is packed.
        let fingerprint = fingerprints.get(name).filter(|_| size <= budget).cloned();
        built.push(Built { name: name.clone(), wasm, fingerprint });
    }
    write_modules(out, built).with_context(|| format!("cannot write to {}", out.display()))?;
    ensure!(
        oversized.is_empty(),
        "over the size budget: {}; shrink the code or raise the budget in {}",
        oversized.join(", "),
        file!()
    );
    Ok(())
}

/// Compiles the modules that use this cargo profile.
fn compile_profile<'m>(root: &Path, modules: &'m Modules, profile: &str) -> Result<Vec<(&'m String, Vec<u8>)>> {
    let mut compiled = Vec::new();
    for (name, source) in modules.iter().filter(|(_, source)| source.profile() == profile) {
        println!("Compiling {name}.wasm");
        compiled.push((name, source.compile(root)?));
    }
    Ok(compiled)
}

fn join<T>(thread: thread::ScopedJoinHandle<'_, T>) -> T {
    thread.join().unwrap_or_else(|payload| panic::resume_unwind(payload))
}

/// One module per design, and one each for the calculators, the system analyser and the exercises.
fn modules(root: &Path) -> Result<Modules> {
    let mut modules = Modules::from(["calculators", "system"].map(|name| (name.into(), Source::Labs(name.into()))));
    modules.insert("steps".into(), Source::StepRunner);
    for entry in Catalogue::all_in(root)?.entries {
        modules.insert(entry.number(), Source::Labs(format!("designs/{}", entry.manifest.slug)));
    }
    Ok(modules)
}

fn current_fingerprints(root: &Path) -> Result<Fingerprints> {
    let listing = output(&mut book(root, "labs-hash"))?;
    Ok(parse_fingerprints(&listing))
}

pub(crate) fn recorded_fingerprints(folder: &Path) -> Fingerprints {
    parse_fingerprints(&fs::read_to_string(folder.join(FINGERPRINTS)).unwrap_or_default())
}

fn parse_fingerprints(listing: &str) -> Fingerprints {
    let lines = listing.lines().filter_map(|line| line.split_once(' '));
    lines
        .map(|(name, fingerprint)| (name.into(), fingerprint.into()))
        .collect()
}

/// The modules in `folder` that were built from the `current` sources.
fn fresh_modules(folder: &Path, current: &Fingerprints) -> Vec<String> {
    let mut recorded = recorded_fingerprints(folder);
    recorded.retain(|name, fingerprint| current.get(name) == Some(fingerprint) && wasm_file(folder, name).is_file());
    recorded.into_keys().collect()
}

/// Deletes the modules of designs that no longer exist.
fn remove_unknown_modules(folder: &Path, modules: &Modules) -> Result<()> {
    for entry in fs::read_dir(folder).into_iter().flatten() {
        let path = entry?.path();
        let is_known = modules.keys().any(|name| wasm_file(folder, name) == path);
        if path.extension().is_some_and(|e| e == "wasm") && !is_known {
            fs::remove_file(&path).with_context(|| format!("cannot delete {}", path.display()))?;
        }
    }
    Ok(())
}

fn wasm_file(folder: &Path, name: &str) -> PathBuf {
    folder.join(format!("{name}.wasm"))
}

fn budget_kib(module: &str) -> usize {
    match module {
        // It also contains a TOML editor, the analyses, the trace importer, the reports and the drills; see decision 0020.
        "system" => 1_175,
        // It contains the interpreter and every design; see docs/performance.md.
        "steps" => 1_600,
        _ => 300,
    }
}

/// Asks the book for the modules' download sizes. It keeps what it compresses for its next build.
fn download_kib(root: &Path, modules: &[(&String, Vec<u8>)]) -> Result<BTreeMap<String, usize>> {
    let folder = tempfile::tempdir()?;
    for (name, wasm) in modules {
        fs::write(wasm_file(folder.path(), name), wasm)?;
    }
    let listing = output(book(root, "labs-size").env("DSR_LABS_DIR", folder.path()))?;
    let lines = listing.lines().filter_map(|line| line.split_once(' '));
    lines.map(|(name, size)| Ok((name.into(), size.parse()?))).collect()
}

/// Writes modules and their fingerprints, and keeps the records of the other modules in `out`.
fn write_modules(out: &Path, modules: Vec<Built>) -> std::io::Result<()> {
    fs::create_dir_all(out)?;
    let mut recorded = recorded_fingerprints(out);
    recorded.retain(|name, _| wasm_file(out, name).is_file());
    for Built { name, wasm, fingerprint } in modules {
        fs::write(wasm_file(out, &name), wasm)?;
        recorded.remove(&name);
        recorded.extend(fingerprint.map(|fingerprint| (name, fingerprint)));
    }
    let lines: String = recorded.iter().map(|(name, hash)| format!("{name} {hash}\n")).collect();
    fs::write(out.join(FINGERPRINTS), lines)
}

fn book(root: &Path, subcommand: &str) -> Command {
    let mut command = cargo(root);
    command.args(["run", "--quiet", "--package", "book", "--", subcommand]);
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

    fn built(name: &str, fingerprint: Option<&str>) -> Built {
        Built { name: name.into(), wasm: Vec::new(), fingerprint: fingerprint.map(String::from) }
    }

    #[test]
    fn a_module_is_fresh_only_if_it_exists_with_the_current_fingerprint() {
        let folder = tempfile::tempdir().unwrap();
        let out = folder.path();
        let fresh = || fresh_modules(out, &parse_fingerprints("01 new\n02 new\n03 new"));
        let first = vec![
            built("01", Some("new")),
            built("02", Some("old")),
            built("03", Some("new")),
        ];
        write_modules(out, first).unwrap();
        assert_eq!(fresh(), ["01", "03"]);
        write_modules(out, vec![built("02", Some("new")), built("03", None)]).unwrap();
        assert_eq!(fresh(), ["01", "02"]);
        remove_unknown_modules(out, &Modules::from([("02".into(), Source::StepRunner)])).unwrap();
        assert_eq!(fresh(), ["02"]);
    }

    #[test]
    fn only_a_fresh_module_is_reused() {
        let (from, to) = (tempfile::tempdir().unwrap(), tempfile::tempdir().unwrap());
        write_modules(from.path(), vec![built("01", Some("new")), built("02", Some("old"))]).unwrap();
        let current = parse_fingerprints("01 new\n02 new");
        assert_eq!(copy_fresh(from.path(), to.path(), &current).unwrap(), ["01"]);
        assert_eq!(fresh_modules(to.path(), &current), ["01"]);
    }

    #[test]
    fn a_module_from_an_earlier_run_is_reused_while_it_is_fresh() {
        let (prebuilt, out) = (tempfile::tempdir().unwrap(), tempfile::tempdir().unwrap());
        write_modules(
            prebuilt.path(),
            vec![built("01", Some("new")), built("02", Some("old"))],
        )
        .unwrap();
        write_modules(out.path(), vec![built("02", Some("new")), built("03", Some("old"))]).unwrap();
        let current = parse_fingerprints("01 new\n02 new\n03 new");
        assert_eq!(reuse(prebuilt.path(), out.path(), &current).unwrap(), ["01", "02"]);
    }

    #[test]
    fn an_unknown_module_is_rejected_with_the_available_names() {
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
        let out = tempfile::tempdir().unwrap();
        let error = run(
            &root,
            &Args { out: Some(out.path().into()), only: Some("2".into()), reuse: None },
        )
        .unwrap_err()
        .to_string();
        assert!(
            error.contains("available: 01, 02, ") && error.ends_with("calculators, steps, system"),
            "{error}"
        );
    }
}
