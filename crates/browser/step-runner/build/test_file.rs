//! Turns a test file into ordinary functions.

use anyhow::{Context, Result, ensure};
use std::fs;
use std::path::Path;
use syn::{Ident, Item};

/// A step's test file, without its test attributes.
pub(crate) struct TestFile {
    pub(crate) items: Vec<Item>,
    pub(crate) tests: Vec<Test>,
}

pub(crate) struct Test {
    pub(crate) name: Ident,
    pub(crate) ignored: bool,
}

impl TestFile {
    pub(crate) fn read(path: &Path) -> Result<TestFile> {
        println!("cargo::rerun-if-changed={}", path.display());
        let convert = || -> Result<TestFile> {
            let mut items = syn::parse_file(&fs::read_to_string(path)?)?.items;
            let tests = remove_test_attributes(&mut items)?;
            Ok(TestFile { items, tests })
        };
        convert().with_context(|| format!("cannot convert {}", path.display()))
    }
}

/// Removes `#[test]`, without which a function exists outside `cargo test`. Returns the tests in source order.
fn remove_test_attributes(items: &mut [Item]) -> Result<Vec<Test>> {
    let mut tests = Vec::new();
    for item in items {
        let Item::Fn(function) = item else { continue };
        let Some(index) = function.attrs.iter().position(|attr| attr.path().is_ident("test")) else {
            continue;
        };
        function.attrs.remove(index);
        let ignored = function.attrs.iter().any(|attr| attr.path().is_ident("ignore"));
        // Claims and customers are ignored only so that `cargo test` doesn't run them. Callers choose their own checks.
        function.attrs.retain(|attr| !attr.path().is_ident("ignore"));
        let name = &function.sig.ident;
        ensure!(
            function.attrs.iter().all(|attr| attr.path().is_ident("doc")),
            "{name} has an attribute other than #[test] or #[ignore], which would have no effect outside `cargo test`; remove it"
        );
        tests.push(Test { name: name.clone(), ignored });
    }
    Ok(tests)
}
