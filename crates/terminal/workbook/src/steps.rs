//! The catalogue of designs and steps, with lookup by the names that users type.

use anyhow::{Context, Result, anyhow, bail};
use cli_support::suggest::closest;
use design_schema::manifest::{Manifest, Step, StepKind};
use std::path::{Path, PathBuf};

/// The races' folder in `exercises/` and `solutions/`.
pub const RACES: &str = "races";

/// A design and its parsed manifest.
pub struct Entry {
    /// Its manifest.
    pub manifest: Manifest,
    /// Its folder, `02-fan-out-search`.
    pub folder: String,
    /// What readers call the page that `cargo learn debrief` shows: "essay" or "debrief".
    pub debrief_name: &'static str,
}

/// Every design, in order of number.
pub struct Catalogue {
    /// The designs.
    pub entries: Vec<Entry>,
}

/// One step of one design, by position.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StepId {
    /// Index into [`Catalogue::entries`].
    pub design: usize,
    /// Index into the manifest's steps.
    pub step: usize,
}

/// A design or step named on the command line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Target {
    /// A whole design.
    Design(usize),
    /// One step.
    Step(StepId),
}

impl Target {
    /// The index of the target's design.
    pub fn design(self) -> usize {
        match self {
            Target::Design(design) | Target::Step(StepId { design, .. }) => design,
        }
    }
}

impl Entry {
    /// The two-digit design number, such as `02`.
    pub fn number(&self) -> String {
        format!("{:02}", self.manifest.number)
    }

    /// Whether `name` is this design's number (`02`, `2`), slug or folder.
    fn matches_name(&self, name: &str) -> bool {
        name.parse::<u32>().is_ok_and(|n| n == self.manifest.number)
            || name == self.manifest.slug
            || name == self.folder
    }

    /// The name of a step's test target, such as `step4_operate`.
    pub fn test(&self, step: usize) -> String {
        format!("step{}_{}", step + 1, self.manifest.steps[step].kind.word())
    }

    /// A step's answer file, relative to the exercise: `worksheet.toml` or `src/step4_operate.rs`.
    pub fn file(&self, step: usize) -> PathBuf {
        match self.manifest.steps[step].kind {
            StepKind::Predict => PathBuf::from("worksheet.toml"),
            _ => Path::new("src").join(format!("{}.rs", self.test(step))),
        }
    }

    /// A step's test file, relative to the exercise: `tests/step4_operate.rs`.
    pub fn tests(&self, step: usize) -> PathBuf {
        Path::new("tests").join(format!("{}.rs", self.test(step)))
    }

    fn kinds(&self) -> String {
        let words: Vec<_> = self.manifest.steps.iter().map(|s| s.kind.word()).collect();
        words.join(", ")
    }

    pub(crate) fn find_step(&self, name: &str) -> Option<usize> {
        (0..self.manifest.steps.len()).find(|&i| {
            let place = (i + 1).to_string();
            name == self.manifest.steps[i].kind.word()
                || name == place
                || name.strip_prefix("step") == Some(place.as_str())
                || name == self.test(i)
        })
    }
}

/// The list in `DSR_DESIGNS`, unless it is blank.
pub(crate) fn course_designs() -> Option<String> {
    std::env::var("DSR_DESIGNS")
        .ok()
        .filter(|names| !names.trim().is_empty())
}

impl Catalogue {
    /// Loads all designs, or only those that a course lists in `DSR_DESIGNS`.
    pub fn load(root: &Path) -> Result<Catalogue> {
        match course_designs() {
            Some(names) => Catalogue::chosen(root, &names),
            None => Catalogue::all_in(root),
        }
    }

    /// Loads the designs in a list such as `"02, 04"`, in book order.
    pub fn chosen(root: &Path, names: &str) -> Result<Catalogue> {
        let mut all = Catalogue::all_in(root)?;
        let mut numbers = Vec::new();
        for name in names.split(',').map(str::trim) {
            let Some(entry) = all.entries.iter().find(|e| e.matches_name(name)) else {
                bail!(
                    "DSR_DESIGNS is {names:?}, but there is no design {name:?}; use comma-separated design numbers, as in DSR_DESIGNS=02,04"
                );
            };
            numbers.push(entry.manifest.number);
        }
        all.entries.retain(|e| numbers.contains(&e.manifest.number));
        Ok(all)
    }

    /// Loads every folder that has a `design.toml`.
    pub fn all_in(root: &Path) -> Result<Catalogue> {
        let folder = root.join("crates/designs");
        let mut entries: Vec<Entry> = Vec::new();
        let found = std::fs::read_dir(&folder).with_context(|| format!("cannot read {}", folder.display()))?;
        let mut files: Vec<PathBuf> = found.flatten().map(|f| f.path().join("design.toml")).collect();
        files.sort();
        for file in files.iter().filter(|f| f.is_file()) {
            let below = cli_support::files::with_slashes(file.strip_prefix(root).unwrap_or(file));
            let manifest = Manifest::parse(&crate::read_text(file)?)
                .map_err(|e| anyhow!(e))
                .with_context(|| format!("a design's manifest is invalid; fix {below}"))?;
            if let Some(other) = entries.iter().find(|e| e.manifest.number == manifest.number) {
                bail!(
                    "two designs have number {}: {} and {}; change the number in one design.toml",
                    other.number(),
                    other.folder,
                    manifest.folder()
                );
            }
            let folder = manifest.folder();
            let debrief_name = judge::report::debrief_name(&root.join("exercises").join(&folder));
            entries.push(Entry { manifest, folder, debrief_name });
        }
        entries.sort_by_key(|e| e.manifest.number);
        Ok(Catalogue { entries })
    }

    /// Resolves a name such as `02`, `fan-out-search`, `02/operate`, `02/4` or `02/step4_operate`.
    pub fn target(&self, name: &str) -> Result<Target> {
        let name = name.trim().trim_end_matches('/');
        let (design, step) = name.split_once('/').map_or((name, None), |(d, s)| (d, Some(s)));
        if design == crate::drills::FOLDER {
            bail!(
                "drills have their own commands, such as `cargo learn drill check {}`",
                step.unwrap_or("01")
            );
        }
        if design == RACES {
            bail!(
                "a race is not a step; check it with `cargo test -p {RACES} {0}`, which also gives its hint, \
                 or see our moves with `cargo learn solution {RACES}/{0}`",
                step.unwrap_or("leases_1")
            );
        }
        let design = self.design(design)?;
        let Some(step) = step else {
            return Ok(Target::Design(design));
        };
        let entry = &self.entries[design];
        if let Some(step) = entry.find_step(step) {
            return Ok(Target::Step(StepId { design, step }));
        }
        let number = entry.number();
        let names = entry.manifest.steps.iter().map(|s| s.kind.word());
        if let Some(meant) = closest(step, names) {
            bail!("design {number} has no step {step:?}; did you mean {number}/{meant}?");
        }
        bail!("design {number} has no step {step:?}; its steps are {}", entry.kinds())
    }

    /// A design from its number, slug or folder.
    pub fn design(&self, name: &str) -> Result<usize> {
        if let Some(found) = self.entries.iter().position(|e| e.matches_name(name)) {
            return Ok(found);
        }
        // A common mistake is to name a step without its design.
        if let Some(e) = self
            .entries
            .iter()
            .find(|e| e.find_step(name).is_some() && name.parse::<u32>().is_err())
        {
            bail!(
                "no design {name:?}; to name a step, include its design, for example {}/{name}",
                e.number()
            );
        }
        if let Some(meant) = self.suggest_design(name) {
            bail!("no design {name:?}; did you mean {meant}?");
        }
        let all: Vec<_> = self
            .entries
            .iter()
            .map(|e| format!("{} ({})", e.number(), e.manifest.slug))
            .collect();
        bail!(
            "no design {name:?}; the designs are {}. Run `cargo learn list` to see all steps",
            all.join(", ")
        )
    }

    /// Suggests a correction for a mistyped design or step name.
    fn suggest_design(&self, name: &str) -> Option<String> {
        let designs = self.entries.iter().flat_map(|e| [&*e.manifest.slug, &*e.folder]);
        if let Some(meant) = closest(name, designs) {
            let entry = self
                .entries
                .iter()
                .find(|e| e.manifest.slug == meant || e.folder == meant)?;
            return Some(format!("{} ({})", entry.number(), entry.manifest.slug));
        }
        // `04-operate` has its design's number, but not the slash.
        let number = name.split(|c: char| !c.is_ascii_digit()).next()?;
        let named = self.entries.iter().find(|e| e.matches_name(number));
        let entry = named.or(self.entries.first())?;
        let word = name.trim_start_matches(|c: char| !c.is_alphabetic());
        let step = closest(word, entry.manifest.steps.iter().map(|s| s.kind.word()))?;
        Some(format!("{}/{step}", entry.number()))
    }

    /// The design that a step belongs to.
    pub fn entry(&self, at: StepId) -> &Entry {
        &self.entries[at.design]
    }

    /// A step's manifest entry.
    pub fn step(&self, at: StepId) -> &Step {
        &self.entries[at.design].manifest.steps[at.step]
    }

    /// A step's kind.
    pub fn kind(&self, at: StepId) -> StepKind {
        self.step(at).kind
    }

    /// A step's display name, such as `02/operate`.
    pub fn short(&self, at: StepId) -> String {
        format!("{}/{}", self.entry(at).number(), self.kind(at).word())
    }

    /// A step's key in the progress file, such as `02-fan-out-search/operate`.
    pub fn key(&self, at: StepId) -> String {
        format!("{}/{}", self.entry(at).folder, self.kind(at).word())
    }

    /// Every step, in order.
    pub fn all(&self) -> impl Iterator<Item = StepId> + '_ {
        (0..self.entries.len()).flat_map(|design| self.of_design(design))
    }

    /// The steps of a design, in order.
    pub fn of_design(&self, design: usize) -> impl Iterator<Item = StepId> + '_ {
        (0..self.entries[design].manifest.steps.len()).map(move |step| StepId { design, step })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::workspace::source_root;

    fn catalogue() -> Catalogue {
        Catalogue::chosen(&source_root(), "02, 04, 08").expect("the manifests of this version are valid")
    }

    #[test]
    fn a_step_has_many_names() {
        let c = catalogue();
        let want = c.target("02/operate").unwrap();
        let Target::Step(at) = want else { panic!("{want:?}") };
        let test = c.entry(at).test(at.step);
        let place = at.step + 1;
        for name in [
            "2/operate".to_owned(),
            "fan-out-search/operate".to_owned(),
            "02-fan-out-search/operate".to_owned(),
            format!("02/{place}"),
            format!("02/step{place}"),
            format!("02/{test}"),
            "02/operate/".to_owned(),
        ] {
            assert_eq!(c.target(&name).unwrap(), want, "{name}");
        }
        assert_eq!(c.short(at), "02/operate");
        assert_eq!(c.key(at), "02-fan-out-search/operate");
    }

    /// The order must match too.
    #[test]
    fn the_folders_with_a_manifest_are_the_registered_designs() {
        let found = Catalogue::all_in(&source_root()).unwrap().entries;
        let folders: Vec<&str> = found.iter().map(|e| e.folder.as_str()).collect();
        let registered = designs::DESIGNS.iter().map(|d| d.manifest().unwrap().folder());
        assert_eq!(folders, registered.collect::<Vec<_>>());
    }

    /// A temporary clone with these manifests.
    fn clone_with(texts: &[&str]) -> tempfile::TempDir {
        let clone = tempfile::tempdir().unwrap();
        for (i, text) in texts.iter().enumerate() {
            let folder = clone.path().join(format!("crates/designs/design_{i}"));
            std::fs::create_dir_all(&folder).unwrap();
            std::fs::write(folder.join("design.toml"), text).unwrap();
        }
        clone
    }

    #[test]
    fn duplicate_design_numbers_are_rejected() {
        let [first, second] = [0, 1].map(|i| designs::DESIGNS[i].manifest_toml);
        let error = Catalogue::all_in(clone_with(&[first, second, first]).path()).err();
        let message = error.expect("one number, two designs").to_string();
        assert!(
            message.contains("two designs have number 01") && message.contains("design.toml"),
            "{message}"
        );
        assert_eq!(message.lines().count(), 1);
    }

    #[test]
    fn a_broken_manifest_is_named() {
        let [first, second] = [0, 1].map(|i| designs::DESIGNS[i].manifest_toml);
        let broken = second.replacen("number = ", "nubmer = ", 1);
        let error = Catalogue::all_in(clone_with(&[first, &broken]).path()).err();
        let message = format!("{:#}", error.expect("an unknown key"));
        assert!(
            message.contains("fix crates/designs/design_1/design.toml") && message.contains("nubmer"),
            "{message}"
        );
    }

    #[test]
    fn a_course_can_select_designs() {
        let numbers = |names: &str| {
            let entries = Catalogue::chosen(&source_root(), names).unwrap().entries;
            entries.iter().map(|e| e.manifest.number).collect::<Vec<_>>()
        };
        assert_eq!(numbers("04, fan-out-search,08"), [2, 4, 8]);
        let message = Catalogue::chosen(&source_root(), "02,97")
            .err()
            .expect("no such design")
            .to_string();
        assert!(
            message.contains("no design \"97\"") && message.contains("DSR_DESIGNS=02,04"),
            "{message}"
        );
    }

    #[test]
    fn an_unknown_name_lists_the_choices() {
        let c = catalogue();
        let error = |name: &str| c.target(name).unwrap_err().to_string();
        assert!(error("00").contains("02 (fan-out-search)"));
        assert!(error("02/nope").contains("predict"));
        assert!(error("02/9").contains("no step"));
        assert!(error("operate").contains("02/operate"));
        assert!(error("").contains("no design"));
        assert!(error("02/operat").ends_with("no step \"operat\"; did you mean 02/operate?"));
        assert!(error("fan-out-serch/operate").contains("did you mean 02 (fan-out-search)?"));
        assert!(error("operat").contains("did you mean 02/operate?"));
        assert!(
            error("03").contains("the designs are 02 ("),
            "a number is near to every other"
        );
    }
}
