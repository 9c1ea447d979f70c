//! Hashes of source files: they tell a stale lab script and stale answers of the simulator.

use std::path::{Path, PathBuf};

/// The crates that the lab script is built from.
pub const LABS: &[&str] = &[
    "sim",
    "models",
    "judge",
    "design-schema",
    "figures",
    "designs",
    "system-analyser",
    "labs",
];

/// The crates that computed numbers and drawings come from.
pub const SIMULATED: &[&str] = &[
    "sim",
    "models",
    "judge",
    "design-schema",
    "figures",
    "designs",
    "lab-runner",
];

/// FNV-1a, 128 bits: short, and the same on every platform and in every version of Rust.
#[derive(Clone)]
pub struct Fnv(u128);

impl Default for Fnv {
    fn default() -> Self {
        Self(0x6c62_272e_07bb_0142_62b8_2175_6295_c58d)
    }
}

impl Fnv {
    /// Takes in bytes.
    pub fn write(&mut self, bytes: &[u8]) {
        for b in bytes {
            self.0 = (self.0 ^ u128::from(*b)).wrapping_mul(0x0000_0000_0100_0000_0000_0000_0000_013b);
        }
    }

    /// 32 hexadecimal digits.
    pub fn hex(&self) -> String {
        format!("{:032x}", self.0)
    }
}

/// Hash of a text.
pub fn of_text(text: &str) -> String {
    let mut fnv = Fnv::default();
    fnv.write(text.as_bytes());
    fnv.hex()
}

/// Hash over `Cargo.toml` and every file below `src/` of the named crates. Line ends are normalised, so that a checkout
/// with CR LF has the same hash; paths are part of it, so that a renamed file changes it.
///
/// # Errors
/// The file or folder that cannot be read.
pub fn of_crates(root: &Path, crates: &[&str]) -> std::io::Result<String> {
    let mut fnv = Fnv::default();
    for (name, file) in source_files(root, crates)? {
        fnv.write(name.as_bytes());
        fnv.write(&[0]);
        write_lines(&mut fnv, &std::fs::read(&file)?);
        fnv.write(&[0]);
    }
    Ok(fnv.hex())
}

/// Takes in a text with its line ends normalised.
fn write_lines(fnv: &mut Fnv, text: &[u8]) {
    let mut lines = text.split(|b| *b == b'\n').peekable();
    while let Some(line) = lines.next() {
        fnv.write(line.strip_suffix(b"\r").unwrap_or(line));
        if lines.peek().is_some() {
            fnv.write(b"\n");
        }
    }
}

/// The sources of all that is simulated, each with its own hash: what one design's numbers come from is a part of them.
#[derive(Clone, Debug, PartialEq)]
pub struct Sources(Vec<(String, String)>);

impl Sources {
    /// Reads them.
    ///
    /// # Errors
    /// The file or folder that cannot be read.
    pub fn read(root: &Path) -> std::io::Result<Self> {
        let mut files = source_files(root, SIMULATED)?;
        files.extend(source_files(root, &["ledger"])?);
        walk(&root.join("data/ledger"), ENTRIES, &mut files)?;
        let hashed = files.into_iter().map(|(name, file)| {
            let mut text = std::fs::read(file)?;
            if name == REGISTRY {
                text = without_names(&text);
            }
            let mut fnv = Fnv::default();
            write_lines(&mut fnv, &text);
            Ok((name, fnv.hex()))
        });
        hashed.collect::<std::io::Result<_>>().map(Self)
    }

    /// Hash of what the numbers of a design come from: the code that all designs share, its own, in `folder`, and what its manifest
    /// gives them. The manifest's texts are no part of it.
    pub fn of_design(&self, folder: &str, given: &str) -> String {
        let own = format!("{DESIGNS}{folder}/");
        let is_others = |name: &str| {
            let folder = name.strip_prefix(DESIGNS).and_then(|rest| rest.split_once('/'));
            !name.starts_with(&own) && folder.is_some_and(|(f, _)| self.has_manifest(f))
        };
        self.of(
            |name| !name.starts_with("ledger/") && !name.starts_with(ENTRIES) && !is_others(name),
            given,
        )
    }

    /// Hash of what the recomputed ledger comes from: of the designs only those whose experiments it runs.
    pub fn of_ledger(&self) -> String {
        let is_idle = |name: &str| {
            let folder = name.strip_prefix(DESIGNS).and_then(|rest| rest.split_once('/'));
            folder.is_some_and(|(f, _)| self.has_manifest(f) && !self.has(&format!("{DESIGNS}{f}/experiments.rs")))
        };
        self.of(|name| !name.starts_with("lab-runner/") && !is_idle(name), "")
    }

    fn has_manifest(&self, folder: &str) -> bool {
        self.has(&format!("{DESIGNS}{folder}/design.toml"))
    }

    fn has(&self, file: &str) -> bool {
        self.0.iter().any(|(name, _)| name == file)
    }

    fn of(&self, counts: impl Fn(&str) -> bool, more: &str) -> String {
        let mut fnv = Fnv::default();
        for (name, hash) in self
            .0
            .iter()
            .filter(|(name, _)| !name.ends_with("/design.toml") && counts(name))
        {
            fnv.write(format!("{name} {hash}\n").as_bytes());
        }
        fnv.write(more.as_bytes());
        fnv.hex()
    }
}

/// The list of designs without their names: a design more changes no number of the others.
fn without_names(registry: &[u8]) -> Vec<u8> {
    let text = String::from_utf8_lossy(registry);
    let is_name = |line: &&str| line.starts_with("pub mod ") || line.contains("::DESIGN");
    text.lines()
        .filter(|line| !is_name(line))
        .flat_map(|line| [line, "\n"])
        .collect::<String>()
        .into_bytes()
}

/// Where the designs lie, their list, and the ledger's entries, as [`Sources`] names them.
const DESIGNS: &str = "designs/src/";
const REGISTRY: &str = "designs/src/lib.rs";
const ENTRIES: &str = "entries";

/// `crate/path` with forward slashes, and the file, in order of name.
fn source_files(root: &Path, crates: &[&str]) -> std::io::Result<Vec<(String, PathBuf)>> {
    let mut out = Vec::new();
    for name in crates {
        let folder = root.join("crates").join(name);
        out.push((format!("{name}/Cargo.toml"), folder.join("Cargo.toml")));
        walk(&folder.join("src"), &format!("{name}/src"), &mut out)?;
    }
    out.sort();
    Ok(out)
}

fn walk(folder: &Path, name: &str, out: &mut Vec<(String, PathBuf)>) -> std::io::Result<()> {
    for entry in std::fs::read_dir(folder)? {
        let entry = entry?;
        let file = entry.file_name();
        let file = file.to_string_lossy();
        // Editors leave hidden files and backups beside the sources. Pictures are drawn without the simulator.
        if file.starts_with('.') || file.ends_with('~') || file == crate::pictures::FILE {
            continue;
        }
        let name = format!("{name}/{file}");
        if entry.path().is_dir() {
            walk(&entry.path(), &name, out)?;
        } else {
            out.push((name, entry.path()));
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn tree(root: &Path, text: &str) {
        std::fs::create_dir_all(root.join("crates/sim/src/deep")).unwrap();
        std::fs::write(root.join("crates/sim/Cargo.toml"), "[package]\n").unwrap();
        std::fs::write(root.join("crates/sim/src/deep/lib.rs"), text).unwrap();
    }

    #[test]
    fn the_hash_follows_names_and_text_but_not_line_ends() {
        let dir = tempfile::tempdir().unwrap();
        tree(dir.path(), "a\nb\n");
        let first = of_crates(dir.path(), &["sim"]).unwrap();
        tree(dir.path(), "a\r\nb\r\n");
        assert_eq!(of_crates(dir.path(), &["sim"]).unwrap(), first);
        tree(dir.path(), "a\nb");
        assert_ne!(of_crates(dir.path(), &["sim"]).unwrap(), first);
        tree(dir.path(), "a\nb\n");
        std::fs::write(dir.path().join("crates/sim/src/.swp"), "x").unwrap();
        assert_eq!(of_crates(dir.path(), &["sim"]).unwrap(), first);
        std::fs::rename(
            dir.path().join("crates/sim/src/deep/lib.rs"),
            dir.path().join("crates/sim/src/lib.rs"),
        )
        .unwrap();
        assert_ne!(of_crates(dir.path(), &["sim"]).unwrap(), first);
    }

    #[test]
    fn a_missing_crate_is_an_error_and_not_an_empty_hash() {
        let dir = tempfile::tempdir().unwrap();
        assert!(of_crates(dir.path(), &["sim"]).is_err());
        assert!(Sources::read(dir.path()).is_err());
    }

    #[test]
    fn a_design_s_numbers_come_from_its_code_and_from_what_all_share() {
        let file = |name: &str, hash: &str| (name.to_owned(), hash.to_owned());
        let all = [
            ("designs/src/a/design.toml", "1"),
            ("designs/src/a/experiments.rs", "1"),
            ("designs/src/a/mod.rs", "2"),
            ("designs/src/b/design.toml", "3"),
            ("designs/src/b/mod.rs", "4"),
            ("designs/src/lab/grid.rs", "5"),
            ("entries/x.toml", "6"),
            ("ledger/src/lib.rs", "7"),
            ("sim/src/lib.rs", "8"),
            ("lab-runner/src/main.rs", "9"),
        ];
        let hashes = |changed: &str| {
            let hash = |(name, hash): &(&str, &str)| file(name, if *name == changed { "new" } else { hash });
            let sources = Sources(all.iter().map(hash).collect());
            (sources.of_design("a", ""), sources.of_ledger())
        };
        let before = hashes("");
        for (changed, design, ledger) in [
            ("designs/src/a/design.toml", false, false),
            ("designs/src/a/mod.rs", true, true),
            ("designs/src/b/mod.rs", false, false),
            ("designs/src/lab/grid.rs", true, true),
            ("entries/x.toml", false, true),
            ("ledger/src/lib.rs", false, true),
            ("sim/src/lib.rs", true, true),
            ("lab-runner/src/main.rs", true, false),
        ] {
            let after = hashes(changed);
            assert_eq!(
                (after.0 != before.0, after.1 != before.1),
                (design, ledger),
                "{changed}"
            );
        }
        let sources = Sources(vec![file("sim/src/lib.rs", "8")]);
        assert_ne!(sources.of_design("a", "copies=3 "), sources.of_design("a", "copies=5 "));
    }

    #[test]
    fn a_design_more_in_the_list_changes_no_number() {
        let before = "pub mod a;\nmod run;\nstatic DESIGNS: &[&Design] = &[\n    &a::DESIGN,\n];\nfn find() {}\n";
        let with = before
            .replace("mod run", "pub mod b;\nmod run")
            .replace("\n];", "\n    &b::DESIGN,\n];");
        assert_eq!(without_names(before.as_bytes()), without_names(with.as_bytes()));
        let other = before.replace("find", "search");
        assert_ne!(without_names(before.as_bytes()), without_names(other.as_bytes()));
    }

    #[test]
    fn known_values_of_fnv_1a() {
        assert_eq!(Fnv::default().hex(), "6c62272e07bb014262b821756295c58d");
        assert_eq!(of_text("a"), "d228cb696f1a8caf78912b704e4a8964");
    }
}
