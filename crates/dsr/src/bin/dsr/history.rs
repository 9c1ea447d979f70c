//! Tells newer work from older without trusting a clock. A file's history lists the hashes of its text at each export
//! and import. `theme/js/answers/revisions.js` follows the same rules.

use std::collections::BTreeMap;
use std::hash::Hasher;

/// Where an exercise or the progress folder stores its histories. `cargo learn export` includes an exercise's `kept/`.
pub(crate) const FILE: &str = "kept/history.txt";
const HEADER: &str = "# Lets an import tell newer answers from older ones.\n";
const MAX_REVISIONS: usize = 500;

/// One file's revisions, ending with its current text.
pub(crate) struct History(Vec<String>);

impl History {
    pub(crate) fn is_newer_than(&self, other: &History) -> bool {
        self.has_seen(other) && !other.has_seen(self)
    }

    /// Going back to an earlier text repeats its hash, so the count matters.
    fn has_seen(&self, other: &History) -> bool {
        let is_known = |hash| occurrences(&self.0, hash) >= occurrences(&other.0, hash);
        other.0.last().map(String::as_str).is_none_or(is_known)
    }

    /// Adds the revisions of `other`, and still ends with this text.
    pub(crate) fn merge(&self, other: &History) -> History {
        let is_unseen = |&(at, hash): &(usize, &String)| occurrences(&other.0[at..], hash) > occurrences(&self.0, hash);
        let unseen = other.0.iter().enumerate().filter(is_unseen).map(|(_, hash)| hash);
        // Choosing text that the other side has moved on from is a new revision.
        let is_reverted = self.0.last() != other.0.last() && other.has_seen(self);
        let repeated = self.0.last().filter(|_| is_reverted);
        History(unseen.chain(&self.0).chain(repeated).cloned().collect())
    }
}

/// The contents of a [`FILE`].
pub(crate) struct Histories(BTreeMap<String, String>);

impl Histories {
    pub(crate) fn parse(text: &str) -> Histories {
        let lines = text.lines().filter_map(|line| line.split_once(": "));
        Histories(lines.map(|(file, hashes)| (file.into(), hashes.into())).collect())
    }

    /// The history of `file`, up to its current contents if it exists.
    pub(crate) fn of(&self, file: &str, contents: Option<&[u8]>) -> History {
        let recorded = self.0.get(file).map_or("", String::as_str).split_whitespace();
        let mut hashes: Vec<String> = recorded.rev().take(MAX_REVISIONS).map(String::from).collect();
        hashes.reverse();
        let unrecorded = contents.map(hash).filter(|current| hashes.last() != Some(current));
        hashes.extend(unrecorded);
        History(hashes)
    }

    pub(crate) fn set(&mut self, file: &str, history: &History) {
        self.0.insert(file.into(), history.0.join(" "));
    }

    pub(crate) fn to_text(&self) -> String {
        let lines = self.0.iter().flat_map(|(file, hashes)| [file, ": ", hashes, "\n"]);
        [HEADER].into_iter().chain(lines).collect()
    }
}

fn occurrences(hashes: &[String], hash: &str) -> usize {
    hashes.iter().filter(|each| *each == hash).count()
}

/// FNV-1a, ignoring a byte-order mark and carriage returns. A page served over plain HTTP cannot compute SHA-256.
fn hash(contents: &[u8]) -> String {
    let contents = contents.strip_prefix("\u{feff}".as_bytes()).unwrap_or(contents);
    let mut hasher = fnv::FnvHasher::default();
    contents
        .split(|byte| *byte == b'\r')
        .for_each(|piece| hasher.write(piece));
    format!("{:016x}", hasher.finish())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hashes_match_the_stored_format() {
        assert_eq!(hash("\u{feff}foo\rbar".as_bytes()), "85944171f73967e8");
    }
}
