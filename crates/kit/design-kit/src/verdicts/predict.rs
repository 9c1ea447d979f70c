//! Judges a predict step's worksheet against a design's simulator.

use crate::Design;
use judge::verdict::{TestId, Verdict};
use judge::worksheet::Question;
use std::panic::Location;
use std::path::Path;

impl Design {
    /// Judges the worksheet at `path`. The simulator runs only if the worksheet has been committed.
    ///
    /// # Panics
    /// If the embedded manifest is invalid, which a test rules out.
    #[track_caller]
    pub fn judge_worksheet(&self, path: &str) -> Verdict {
        let test = TestId::of(Location::caller());
        let manifest = self.manifest().expect("a test parses every manifest");
        let (folder, questions) = (manifest.folder(), &manifest.questions);
        let truths = |asked: &[&Question]| self.truths(asked);
        judge::predict::with_rebuttals(&folder, &test, Path::new(path), questions, &manifest.why_wrong, truths)
    }
}
