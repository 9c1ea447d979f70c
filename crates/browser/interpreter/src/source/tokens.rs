//! Screens names and attributes, which can appear almost anywhere and which syn accepts more freely than rustc.

use crate::error::{Result, at, invalid, unsupported};
use proc_macro2::{Delimiter, Group, Ident, TokenStream, TokenTree};

/// The words that may start a statement after a doc comment or `#[allow]`.
const STATEMENT_KEYWORDS: [&str; 10] = [
    "fn", "let", "const", "use", "if", "match", "for", "while", "loop", "return",
];

/// What a sequence of tokens contains.
#[derive(Clone, Copy, PartialEq)]
enum Context {
    Items,
    Fields,
    Variants,
    Code,
}

/// Removes each top-level `#[cfg(test)] mod name { … }`, with its other attributes. `None` if there are none.
pub(super) fn without_test_modules(stream: TokenStream) -> Option<TokenStream> {
    let tokens: Vec<TokenTree> = stream.into_iter().collect();
    let (mut rest, mut kept) = (&tokens[..], Vec::new());
    while !rest.is_empty() {
        let (mut item, mut is_test) = (rest, false);
        while let [_, TokenTree::Group(_), ..] = item
            && let Some((attribute, after)) = split_attribute(item)
        {
            is_test |= attribute.stream().to_string() == "cfg (test)";
            item = after;
        }
        match item {
            [TokenTree::Ident(keyword), _, TokenTree::Group(_), after @ ..] if is_test && keyword == "mod" => {
                rest = after
            }
            _ => kept.extend_from_slice(rest.split_off(..(rest.len() - item.len()).max(1))?),
        }
    }
    (kept.len() < tokens.len()).then(|| kept.into_iter().collect())
}

pub(crate) fn screen(stream: TokenStream) -> Result<()> {
    scan(stream, Context::Items)
}

fn scan(stream: TokenStream, context: Context) -> Result<()> {
    let tokens: Vec<TokenTree> = stream.into_iter().collect();
    // What the brackets of the current item contain.
    let mut inner = if context == Context::Variants {
        Context::Fields
    } else {
        Context::Code
    };
    let mut starts_element = true;
    let mut rest = &tokens[..];
    while let [token, tail @ ..] = rest {
        if let Some((attribute, after)) = split_attribute(rest) {
            let is_inner = matches!(tail[0], TokenTree::Punct(_));
            if is_inner && !matches!(first_word(attribute).as_deref(), Some("doc" | "allow")) {
                return unsupported(at(attribute), "this attribute");
            }
            check_attribute(attribute, after, context, starts_element)?;
            rest = after;
            continue;
        }
        check_tuple_index(rest)?;
        starts_element = false;
        match token {
            TokenTree::Ident(ident) => {
                check_name(ident, tail.first())?;
                if context == Context::Variants && ident == "pub" {
                    return invalid(at(ident), "a variant cannot be marked `pub`");
                }
                if context == Context::Items {
                    inner = contents_of_item(ident).unwrap_or(inner);
                }
            }
            TokenTree::Group(group) => {
                scan(group.stream(), inner)?;
                starts_element = group.delimiter() == Delimiter::Brace;
            }
            TokenTree::Punct(punct) => {
                starts_element = punct.as_char() == ';' || (punct.as_char() == ',' && context != Context::Code);
            }
            TokenTree::Literal(_) => {}
        }
        let ends_item = starts_element && !matches!(token, TokenTree::Punct(comma) if comma.as_char() == ',');
        if context == Context::Items && ends_item {
            inner = Context::Code;
        }
        rest = tail;
    }
    Ok(())
}

fn contents_of_item(keyword: &Ident) -> Option<Context> {
    match keyword.to_string().as_str() {
        "struct" => Some(Context::Fields),
        "enum" => Some(Context::Variants),
        "impl" | "mod" | "trait" => Some(Context::Items),
        "fn" | "const" => Some(Context::Code),
        _ => None,
    }
}

fn check_name(ident: &Ident, next: Option<&TokenTree>) -> Result<()> {
    let name = ident.to_string();
    if name == "gen" || name.starts_with("r#") || !name.is_ascii() {
        return unsupported(at(ident), format!("the name `{name}`"));
    }
    if let Some(next) = next
        && next.span().start() == ident.span().end()
        && !matches!(next, TokenTree::Group(_))
        && next
            .span()
            .source_text()
            .is_some_and(|text| text.starts_with(['"', '\'', '#']))
    {
        let advice = if name == "f" {
            "remove it, as in `println!(\"{x}\")`"
        } else {
            "put a space after it"
        };
        return invalid(at(ident), format!("`{name}` is not a known prefix; {advice}"));
    }
    if let Some(TokenTree::Group(group)) = next
        && name == "pub"
        && first_word(group).is_some_and(|word| word == "in")
    {
        return unsupported(at(ident), "`pub(in …)`");
    }
    Ok(())
}

/// syn reads `pair.01` as `pair.1`.
fn check_tuple_index(tokens: &[TokenTree]) -> Result<()> {
    let is_padded = |digits: &str| digits.len() > 1 && (digits.starts_with('0') || digits.contains('_'));
    if let [base, TokenTree::Punct(dot), TokenTree::Literal(index), ..] = tokens
        && dot.as_char() == '.'
        && !matches!(base, TokenTree::Punct(range) if range.as_char() == '.')
        && index.to_string().split('.').any(is_padded)
    {
        return invalid(at(index), "write a tuple's field as a plain number, such as `.0`");
    }
    Ok(())
}

/// Splits off the brackets of a leading `#[…]` or `#![…]`.
fn split_attribute(tokens: &[TokenTree]) -> Option<(&Group, &[TokenTree])> {
    match tokens {
        [TokenTree::Punct(hash), TokenTree::Group(group), rest @ ..]
        | [
            TokenTree::Punct(hash),
            TokenTree::Punct(_),
            TokenTree::Group(group),
            rest @ ..,
        ] if hash.as_char() == '#' => Some((group, rest)),
        _ => None,
    }
}

/// Accepts only attributes that cannot change what a program means, in places where rustc allows them.
fn check_attribute(attribute: &Group, following: &[TokenTree], context: Context, starts_element: bool) -> Result<()> {
    let Ok(meta) = syn::parse2::<syn::Meta>(attribute.stream()) else {
        return unsupported(at(attribute), "this attribute");
    };
    let name = first_word(attribute).unwrap_or_default();
    let precedes = |keywords: &[&str]| leading_keyword(following).is_some_and(|word| keywords.contains(&word.as_str()));
    let may_annotate = || context != Context::Code || precedes(&STATEMENT_KEYWORDS);
    let is_allowed = match (name.as_str(), &meta) {
        ("doc", syn::Meta::NameValue(doc)) => {
            matches!(doc.value, syn::Expr::Lit(syn::ExprLit { lit: syn::Lit::Str(_), .. })) && may_annotate()
        }
        (_, syn::Meta::List(list)) if !matches!(list.delimiter, syn::MacroDelimiter::Paren(_)) => false,
        ("allow", syn::Meta::List(list)) => is_list_of_lints(list) && may_annotate(),
        ("derive", syn::Meta::List(_)) => precedes(&["struct", "enum"]),
        ("inline" | "must_use", syn::Meta::Path(_)) => precedes(&["fn"]),
        ("default", syn::Meta::Path(_)) => context == Context::Variants,
        _ => false,
    };
    match (
        is_allowed && starts_element && meta.path().get_ident().is_some(),
        name.as_str(),
    ) {
        (true, _) => Ok(()),
        (false, "doc") => unsupported(at(attribute), "a doc comment here; use `//` instead"),
        (false, _) => unsupported(at(attribute), format!("the attribute `{name}` here; remove it")),
    }
}

fn is_list_of_lints(list: &syn::MetaList) -> bool {
    let lints = list.parse_args_with(syn::punctuated::Punctuated::<syn::Path, syn::Token![,]>::parse_terminated);
    lints.is_ok_and(|lints| {
        lints.iter().all(|lint| {
            lint.get_ident().is_some() || (lint.leading_colon.is_none() && lint.segments[0].ident == "clippy")
        })
    })
}

/// The first word of an item or statement, after its attributes and visibility.
fn leading_keyword(mut tokens: &[TokenTree]) -> Option<String> {
    while let Some((_, rest)) = split_attribute(tokens) {
        tokens = rest;
    }
    let tokens = match tokens {
        [TokenTree::Ident(word), TokenTree::Group(_), rest @ ..] | [TokenTree::Ident(word), rest @ ..]
            if word == "pub" =>
        {
            rest
        }
        _ => tokens,
    };
    match tokens {
        [TokenTree::Ident(first), TokenTree::Ident(second), ..] if first == "const" && second == "fn" => {
            Some("fn".into())
        }
        [TokenTree::Ident(word), ..] => Some(word.to_string()),
        _ => None,
    }
}

fn first_word(group: &Group) -> Option<String> {
    match group.stream().into_iter().next() {
        Some(TokenTree::Ident(word)) => Some(word.to_string()),
        _ => None,
    }
}
