//! The labs and calculators in this build, which cargo features select.

use designs::lab::Lab;
use designs::{DESIGNS, Design};
use models::Model;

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
}

/// The labs of the enabled designs.
pub fn labs() -> Vec<LabEntry> {
    // Copied at compile time, because reading `DESIGNS` at run time would link each manifest, answers included.
    const ENTRIES: [Option<LabEntry>; DESIGNS.len()] = {
        let mut entries = [None; DESIGNS.len()];
        let mut i = 0;
        while i < entries.len() {
            let Design { manifest_toml, lab, .. } = *DESIGNS[i];
            entries[i] = Some(LabEntry { number: number(manifest_toml), lab });
            i += 1;
        }
        entries
    };
    ENTRIES.into_iter().flatten().collect()
}

/// The calculators, if they are enabled.
pub static MODELS: &[&Model] = if cfg!(feature = "calculators") {
    models::MODELS
} else {
    &[]
};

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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_design_has_a_lab_with_the_number_in_its_manifest() {
        let expected = DESIGNS.iter().map(|design| design.manifest().unwrap().number);
        let numbers: Vec<u32> = labs().iter().map(|entry| entry.number).collect();
        assert_eq!(numbers, expected.collect::<Vec<_>>());
    }

    #[test]
    fn the_default_build_contains_labs_and_calculators() {
        assert!(labs().len() > 1);
        assert_eq!(MODELS.len(), models::MODELS.len());
    }
}
