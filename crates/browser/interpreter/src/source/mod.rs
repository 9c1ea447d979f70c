//! Parses source text, after ruling out what the later stages cannot handle safely.

mod attributes;
pub(crate) mod floor_division;
mod lexer;
mod nesting;
mod syntax_errors;
mod tokens;

pub(crate) use syntax_errors::{Token, flatten};
pub(crate) use tokens::screen;

use crate::error::{Position, Result, unsupported};
use proc_macro2::TokenStream;

const MAX_BYTES: usize = 100_000;

/// The file and its tokens, without test modules. The tokens have yet to pass [`screen`].
pub(crate) fn parse(source: &str) -> Result<(syn::File, TokenStream)> {
    if source.len() > MAX_BYTES {
        return unsupported(Position::default(), "a file above 100 kB");
    }
    // rustc has deny-by-default lints for these, even in comments.
    if source.contains(|c| matches!(c, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}')) {
        return unsupported(Position::default(), "characters that change the direction of text");
    }
    let source = source.strip_prefix('\u{feff}').unwrap_or(source);
    parse_text(source).map_err(|error| floor_division::explain(error, source))
}

fn parse_text(source: &str) -> Result<(syn::File, TokenStream)> {
    // Unlike the parser, the lexer does not recurse.
    let stream = lexer::tokenise(source)?;
    nesting::check(stream.clone())?;
    let file = syn::parse2(stream.clone()).map_err(|error| syntax_errors::explain(error.into(), stream.clone()))?;
    match tokens::without_test_modules(stream.clone()) {
        Some(rest) => Ok((syn::parse2(rest.clone())?, rest)),
        None => Ok((file, stream)),
    }
}
