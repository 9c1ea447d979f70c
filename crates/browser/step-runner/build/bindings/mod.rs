//! Derives the interpreter's bindings from the designs' sources and the starter files.

mod collect;
mod conversions;
mod host;
mod model;
mod scope;
mod sources;

use crate::layout::{self, Design};
use crate::test_file::TestFile;
use anyhow::{Context, Result, ensure};
use model::Signature;
use proc_macro2::TokenStream;
use quote::{format_ident, quote};
use scope::Scope;
use sources::{ItemPath, Sources};
use std::collections::BTreeSet;
use std::env;
use std::path::Path;
use syn::Item;

/// A comma-separated list of design folders.
const SELECTION: &str = "STEP_RUNNER_DESIGNS";

/// The crates from which a design may re-export items, and their folders.
const SHARED_CRATES: [(&str, &str); 4] = [
    ("sim", "crates/sim"),
    ("models", "crates/models"),
    ("judge", "crates/judge"),
    ("design_kit", "crates/kit/design-kit"),
];

/// One module for each selected design, and `BY_DESIGN`, which lists their steps.
pub(crate) fn generate(root: &Path) -> Result<TokenStream> {
    let mut sources = Sources::default();
    for (name, folder) in SHARED_CRATES {
        sources.add_crate(name, &root.join(folder))?;
    }
    let mut converted = BTreeSet::new();
    let mut names = Vec::new();
    let mut modules = Vec::new();
    for folder in selected(root)? {
        let design = Design::new(root, &folder)?;
        sources.add_crate(&design.module, &design.model())?;
        names.push(format_ident!("{}", design.module));
        modules.push(module(&sources, &design, &mut converted).with_context(|| format!("cannot bind {folder}"))?);
    }
    Ok(quote! {
        #(mod #names { #modules })*
        pub(super) static BY_DESIGN: &[&[crate::Step]] = &[#(#names::STEPS),*];
    })
}

/// A build script cannot see the features of `designs`, so a build that picks its own must also list them here.
fn selected(root: &Path) -> Result<Vec<String>> {
    match layout::list_from_env(SELECTION) {
        Some(folders) => Ok(folders),
        None if env::var_os("CARGO_FEATURE_DEFAULT").is_some() => layout::designs(root),
        None => Ok(Vec::new()),
    }
}

/// `converted` lists the types that already have conversions, because designs share types such as `Percent`.
fn module(sources: &Sources, design: &Design, converted: &mut BTreeSet<ItemPath>) -> Result<TokenStream> {
    let (api, names) = collect::api(sources, &design.module);
    let mut conversions = Vec::new();
    for data in &api.data {
        if !data.is_time() && converted.insert(data.path.clone()) {
            conversions.push(conversions::data(data));
        }
    }
    for policy in &api.traits {
        if converted.insert(policy.path.clone()) {
            conversions.push(conversions::policy(policy));
        }
    }
    let host = host::function(&api, &format!("designs::{}", design.module));

    let root = [design.module.clone()];
    let scope = Scope { sources, names: &names, module: &root, owner: None };
    let (folder, module) = (&design.folder, format_ident!("{}", design.module));
    let mut steps = Vec::new();
    let mut step_modules = Vec::new();
    for step in design.steps()? {
        let functions = starter_functions(scope, &design.starter(&step))?;
        let signatures = functions.iter().map(Signature::to_string);
        let forwarders = functions.iter().enumerate();
        let forwarders = forwarders.map(|(index, signature)| conversions::forwarder(index, signature));
        let TestFile { items, tests } = TestFile::read(&design.tests(&step))?;
        let tests = tests.iter().map(|test| {
            let (body, name, ignored) = (&test.name, test.name.to_string(), test.ignored);
            quote!(crate::Test { name: #name, ignored: #ignored, body: #body })
        });
        let step_module = format_ident!("{step}");
        step_modules.push(quote! {
            mod #step_module {
                mod #module {
                    pub mod #step_module {
                        use crate::interpreted::{convert::{FromValue, ToValue}, session};
                        use designs::#module::*;
                        #(#forwarders)*
                    }
                }

                #(#items)*

                pub(super) const TESTS: &[crate::Test] = &[#(#tests),*];
            }
        });
        steps.push(quote! {
            crate::Step { design: #folder, step: #step, tests: #step_module::TESTS, signatures: &[#(#signatures),*], host }
        });
    }
    Ok(quote! {
        use crate::interpreted::{convert::{self, FromValue, ToValue}, session};
        use designs::#module::*;
        #(#conversions)*
        #host
        #(#step_modules)*
        pub(super) const STEPS: &[crate::Step] = &[#(#steps),*];
    })
}

/// The public functions of a starter file. Everything that it imports must be bound.
fn starter_functions(scope: Scope<'_>, starter: &Path) -> Result<Vec<Signature>> {
    const ADVICE: &str = "docs/architecture.md lists the types that answers can use";
    println!("cargo::rerun-if-changed={}", starter.display());
    let exports = scope.sources.exports(&scope.module[0]);
    let mut functions = Vec::new();
    for item in sources::parse(starter)? {
        match item {
            Item::Use(import) => {
                for (name, _) in sources::imports(&import.tree) {
                    ensure!(
                        exports
                            .get(&name)
                            .is_some_and(|item| scope.names.contains_key(&item.path)),
                        "{} imports `{name}`, which has no binding; {ADVICE}",
                        starter.display()
                    );
                }
            }
            Item::Fn(function) if sources::is_public(&function.vis) => {
                let name = &function.sig.ident;
                let problem = || format!("`{name}` in {} has a type with no binding; {ADVICE}", starter.display());
                functions.push(scope.signature(&function.sig).with_context(problem)?);
            }
            _ => {}
        }
    }
    Ok(functions)
}
