//! Compiles the test files against stored answers, and lists their tests as checks.

use crate::answers::Answer;
use crate::test_file::TestFile;
use anyhow::Result;
use proc_macro2::TokenStream;
use quote::{format_ident, quote};
use syn::Ident;

/// One module for each answer, and `BY_ANSWER`, which lists their checks.
pub(crate) fn checks(answers: &[Answer]) -> Result<TokenStream> {
    let mut names = Vec::new();
    let mut modules = Vec::new();
    for (index, answer) in answers.iter().enumerate() {
        names.push(format_ident!("answer_{index}"));
        modules.push(module(answer)?);
    }
    Ok(quote! {
        #(mod #names { #modules })*
        static BY_ANSWER: &[&[crate::Check]] = &[#(#names::CHECKS),*];
    })
}

/// A step's tests, next to a module that has the exercise crate's name, so that their imports resolve to the answer.
fn module(answer: &Answer) -> Result<TokenStream> {
    let Answer { design, step, name, .. } = answer;
    let TestFile { items, tests } = TestFile::read(&design.tests(step))?;
    let tests: Vec<_> = tests.into_iter().map(|test| test.name).collect();
    let test_names = tests.iter().map(Ident::to_string);
    let exercise_crate = format_ident!("{}", design.module);
    let design = &design.folder;
    let step_module = format_ident!("{step}");
    let source = answer.source.to_string_lossy();
    Ok(quote! {
        // Answers are written as public modules, and wrong ones leave things unused on purpose.
        #[allow(unreachable_pub, unused)]
        mod #exercise_crate {
            #[path = #source]
            pub mod #step_module;
        }

        #(#items)*

        pub(super) const CHECKS: &[crate::Check] = &[
            #(crate::Check { design: #design, step: #step, answer: #name, test: #test_names, body: #tests }),*
        ];
    })
}
