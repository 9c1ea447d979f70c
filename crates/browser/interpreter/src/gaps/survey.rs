//! Finds what is outside the subset from the tokens alone, so that one obstacle does not hide the next.

use super::{FUNCTION_POINTER, GENERICS, IMPL_TRAIT, MACRO, MODULE, OTHER_TRAIT, STATIC, TRAIT, WRITE_IT};
use crate::declare::{Item, Scope};
use crate::definitions::{Definitions, ModuleId};
use crate::error::{Error, unsupported};
use crate::source::{Token, flatten};
use crate::types::IntType;
use proc_macro2::TokenStream;
use std::collections::BTreeSet;

struct Survey<'a> {
    defs: &'a Definitions,
    /// The functions and types that the file declares.
    declared: BTreeSet<&'a str>,
    tokens: &'a [Token],
    found: Vec<Error>,
}

/// `defs` and `scope` are those that a program starts with.
pub(crate) fn survey(defs: &Definitions, scope: &Scope, stream: TokenStream) -> Vec<Error> {
    let mut tokens = Vec::new();
    flatten(stream, &mut tokens);
    let words: Vec<_> = tokens.iter().map(|token| token.text.as_str()).collect();
    let declarations = words
        .windows(2)
        .filter(|pair| ["fn", "struct", "enum", "type"].contains(&pair[0]));
    let mut survey = Survey {
        defs,
        declared: declarations.map(|pair| pair[1]).collect(),
        tokens: &tokens,
        found: Vec::new(),
    };
    for index in 0..words.len() {
        let (before, rest) = words.split_at(index);
        if let [root @ ("std" | "core"), "::", ..] = rest
            && let Some(&Item::Module(std)) = scope.get(root)
        {
            survey.path(index + 2, std);
        } else if let Some(what) = survey.gap(before.last().unwrap_or(&""), rest) {
            survey.report(index, &what);
        }
    }
    survey.found
}

impl Survey<'_> {
    fn report(&mut self, index: usize, what: &str) {
        self.found
            .extend(unsupported::<()>(self.tokens[index].start, what).err());
    }

    fn gap(&self, previous: &str, rest: &[&str]) -> Option<String> {
        let is_known = |name: &str| self.declared.contains(name) || self.defs.members.contains_key(name);
        let can_implement = |name: &str| name == "Default" || self.defs.traits.iter().any(|known| known.name == name);
        let what = match (previous, rest) {
            (_, ["static", _, ":", ..] | ["static", "mut", _, ":", ..]) => STATIC,
            (_, ["mod", ..]) => MODULE,
            (_, ["trait", ..]) => TRAIT,
            (_, ["macro_rules", ..]) => MACRO,
            (_, ["fn", "(", ..]) => FUNCTION_POINTER,
            ("fn" | "struct" | "enum" | "type", [_, "<", ..]) => GENERICS,
            (":" | "->" | "&", ["impl", ..]) => IMPL_TRAIT,
            ("" | "}" | ";", ["impl", name, "for" | "<" | "::", ..]) if !can_implement(name) && !is_known(name) => {
                OTHER_TRAIT
            }
            (_, [name @ ("f32" | "i128" | "u128" | "String"), ..]) if !is_known(name) => {
                return Some(super::item(name));
            }
            (_, [name @ ("format" | "write" | "writeln"), "!", ..]) => return Some(super::item(&format!("{name}!"))),
            (".", [name, "(" | "::<", ..]) if name.starts_with(char::is_lowercase) && !is_known(name) => {
                return Some(format!("`{name}`; {}", super::method_advice(name).unwrap_or(WRITE_IT)));
            }
            _ => return None,
        };
        Some(what.into())
    }

    /// Follows the rest of a path or `use` tree, which starts at `index` in `module`.
    fn path(&mut self, index: usize, module: ModuleId) {
        let word = |index: usize| self.tokens.get(index).map_or("", |token| token.text.as_str());
        match (word(index), self.defs.modules[module].get(word(index))) {
            ("{", _) => self.group(index, module),
            (_, Some(&Item::Module(inner))) if word(index + 1) == "::" => self.path(index + 2, inner),
            (name, None)
                if name != "self" && IntType::named(name).is_none() && name.starts_with(char::is_alphabetic) =>
            {
                self.report(index, &super::item(name))
            }
            _ => {}
        }
    }

    fn group(&mut self, start: usize, module: ModuleId) {
        let mut depth = 0;
        for (index, token) in self.tokens.iter().enumerate().skip(start) {
            depth += i32::from(token.text == "{") - i32::from(token.text == "}");
            match (depth, token.text.as_str()) {
                (0, _) => break,
                (1, "{" | ",") => self.path(index + 1, module),
                _ => {}
            }
        }
    }
}
