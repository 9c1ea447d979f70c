//! Selects the contents of a module at compile time.
//!
//! `LABS_MODULE` names one design's lab, `calculators` or `system`. The selection is const-evaluated, so dead-code
//! elimination removes everything else. Without the variable, the build contains every lab and calculator.

use designs::DESIGNS;
use designs::lab::Lab;
use models::Model;
use std::ops::Range;

/// The name of the calculators' module.
const CALCULATORS: &str = "calculators";

/// The name of the system analyser's module.
const SYSTEM: &str = "system";
pub(crate) const IS_SYSTEM: bool = matches!(SELECTED, Some(name) if str_eq(name, SYSTEM));

/// The module being built, or `None` for all labs and calculators.
const SELECTED: Option<&str> = option_env!("LABS_MODULE");

/// A lab and the number of its design.
#[derive(Clone, Copy)]
pub struct LabEntry {
    /// The design's number.
    pub number: u32,
    /// The lab.
    pub lab: &'static (dyn Lab + Sync),
}

impl LabEntry {
    /// The lab's name in requests: the two-digit design number.
    pub fn name(&self) -> String {
        format!("{:02}", self.number)
    }

    /// The entry for the design at this registry index.
    const fn of(index: usize) -> LabEntry {
        let design = DESIGNS[index];
        LabEntry { number: number(design.manifest_toml), lab: design.lab }
    }
}

/// The registry indices of the selected designs.
const INDICES: Range<usize> = match SELECTED {
    None => 0..DESIGNS.len(),
    Some(name) if IS_SYSTEM || str_eq(name, CALCULATORS) => 0..0,
    Some(name) => {
        let index = index_of(digits(name.as_bytes(), 0));
        index..index + 1
    }
};

/// The labs in this build. They are copied, because a slice would keep the whole registry linked.
pub(crate) static LABS: [LabEntry; INDICES.end - INDICES.start] = {
    let mut labs = [LabEntry::of(INDICES.start); INDICES.end - INDICES.start];
    let mut i = 0;
    while i < labs.len() {
        labs[i] = LabEntry::of(INDICES.start + i);
        i += 1;
    }
    labs
};

/// The calculators in this build.
pub(crate) static MODELS: &[&Model] = match SELECTED {
    Some(name) if !str_eq(name, CALCULATORS) => &[],
    _ => models::MODELS,
};

/// The registry index of a design number.
const fn index_of(wanted: u32) -> usize {
    let mut index = 0;
    while index < DESIGNS.len() {
        if number(DESIGNS[index].manifest_toml) == wanted {
            return index;
        }
        index += 1;
    }
    panic!("LABS_MODULE must be a design number, `calculators` or `system`")
}

/// Extracts a manifest's `number` at compile time, which keeps the TOML parser and the manifest's answers out of the
/// module. A test compares it with the real parser.
const fn number(manifest: &str) -> u32 {
    let (text, key) = (manifest.as_bytes(), b"\nnumber = ");
    let mut at = 0;
    while at + key.len() < text.len() {
        let mut matched = 0;
        while matched < key.len() && text[at + matched] == key[matched] {
            matched += 1;
        }
        if matched == key.len() {
            return digits(text, at + matched);
        }
        at += 1;
    }
    panic!("a manifest has a line `number = N`")
}

/// Parses the integer at an offset.
const fn digits(text: &[u8], mut at: usize) -> u32 {
    let mut value = 0;
    while at < text.len() && text[at].is_ascii_digit() {
        value = 10 * value + (text[at] - b'0') as u32;
        at += 1;
    }
    value
}

/// String equality for const contexts.
const fn str_eq(a: &str, b: &str) -> bool {
    let (a, b) = (a.as_bytes(), b.as_bytes());
    let mut i = 0;
    while i < a.len() && i < b.len() && a[i] == b[i] {
        i += 1;
    }
    i == a.len() && i == b.len()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_match_the_manifests() {
        for (index, design) in DESIGNS.iter().enumerate() {
            let manifest = design.manifest().expect("a manifest that parses");
            assert_eq!(LabEntry::of(index).number, manifest.number);
            assert_eq!(index_of(manifest.number), index);
        }
    }

    #[test]
    fn the_default_build_contains_everything() {
        assert_eq!((LABS.len(), MODELS.len()), (DESIGNS.len(), models::MODELS.len()));
    }

    #[test]
    fn string_equality_rejects_prefixes() {
        assert!(str_eq("a", "a") && str_eq("", ""));
        assert!(!str_eq("a", "ab") && !str_eq("ab", "a") && !str_eq("a", "b"));
    }
}
