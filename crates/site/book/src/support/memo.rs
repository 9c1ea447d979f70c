//! In-memory memoisation keyed by file contents, so that a rebuild only processes the files that changed.

use std::collections::BTreeMap;
use std::convert::Infallible;
use std::sync::{Mutex, PoisonError};

/// The latest contents of each file, and the text computed from them.
pub(crate) struct Memo(Mutex<BTreeMap<String, (Vec<u8>, String)>>);

impl Memo {
    pub(crate) const fn new() -> Self {
        Self(Mutex::new(BTreeMap::new()))
    }

    /// Returns `compute(contents)`, reusing the last result for `name` if its contents are identical.
    pub(crate) fn get(&self, name: &str, contents: Vec<u8>, compute: impl FnOnce(&[u8]) -> String) -> String {
        let Ok(result) = self.try_get(name, contents, |contents| Ok::<_, Infallible>(compute(contents)));
        result
    }

    /// Like [`Self::get`], for a computation that can fail. Errors are not remembered.
    pub(crate) fn try_get<E>(
        &self,
        name: &str,
        contents: Vec<u8>,
        compute: impl FnOnce(&[u8]) -> Result<String, E>,
    ) -> Result<String, E> {
        let mut entries = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some((_, result)) = entries.get(name).filter(|(known, _)| *known == contents) {
            return Ok(result.clone());
        }
        let result = compute(&contents)?;
        entries.insert(name.to_owned(), (contents, result.clone()));
        Ok(result)
    }
}
