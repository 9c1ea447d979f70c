//! Accepts only attributes that cannot change what a program does, in places where rustc allows them.

mod sites;

use crate::error::{Position, Result, at, unsupported};
use proc_macro2::Group;
use sites::{Site, Sites};
use std::collections::BTreeSet;
use syn::Meta;
use syn::punctuated::Punctuated;

/// rustc's groups of lints.
const LINT_GROUPS: &str = "unused nonstandard_style bad_style let_underscore future_incompatible deprecated_safe \
    keyword_idents refining_impl_trait rust_2018_idioms rust_2018_compatibility rust_2021_compatibility \
    rust_2024_compatibility unknown_or_malformed_diagnostic_attributes";

pub(super) struct Attributes {
    sites: Sites,
    /// The lints that have been forbidden so far, and those that have been allowed, expected or made warnings.
    forbidden: BTreeSet<String>,
    relaxed: BTreeSet<String>,
}

impl Attributes {
    pub(super) fn of(file: &syn::File) -> Attributes {
        Attributes { sites: Sites::of(file), forbidden: BTreeSet::new(), relaxed: BTreeSet::new() }
    }

    /// Checks the attribute whose `#` is at `start`.
    pub(super) fn check(&mut self, start: Position, brackets: &Group, is_inner: bool) -> Result<()> {
        let Ok(meta) = syn::parse2::<Meta>(brackets.stream()) else {
            return unsupported(at(brackets), "this attribute");
        };
        let site = self.sites.0.get(&start).cloned();
        let is_harmless = self.is_harmless(&meta, site.as_ref().unwrap_or(&Site::Code), is_inner);
        let name = name_of(meta.path());
        let what = match (is_harmless, &site, &meta) {
            (true, Some(_), _) => return self.check_levels(brackets),
            (_, _, Meta::NameValue(_)) if name == "doc" => "a doc comment here; use `//` instead".into(),
            _ if is_harmless || name == "rustfmt::skip" => {
                format!("the attribute `{name}` here; put it on the enclosing `let` or function")
            }
            _ => format!("the attribute `{name}` here; remove it"),
        };
        unsupported(at(brackets), what)
    }

    fn is_harmless(&mut self, meta: &Meta, site: &Site, is_inner: bool) -> bool {
        let name = name_of(meta.path());
        let arguments = arguments_of(meta);
        let is_bare = matches!(meta, Meta::Path(_));
        let (is_function, is_type) = (matches!(site, Site::Function(_)), matches!(site, Site::Type(_)));
        // A tool's attributes are unstable in these places.
        let allows_tools = !is_inner && *site != Site::Expression;
        match (name.as_str(), arguments.as_deref()) {
            ("allow" | "expect" | "warn" | "deny" | "forbid", Some(lints)) => self.add_lints(&name, lints),
            ("rustfmt::skip", _) => is_bare && allows_tools,
            ("rustfmt::skip::macros" | "rustfmt::skip::attributes", Some(_)) => allows_tools,
            ("clippy::msrv" | "clippy::cognitive_complexity", _) => text_of(meta).is_some() && allows_tools,
            // Only rustfmt and Clippy set these two conditions.
            ("cfg_attr", Some([Meta::Path(tool), _, ..])) if tool.is_ident("rustfmt") || tool.is_ident("clippy") => {
                true
            }
            ("cfg_attr", Some([condition, attributes @ ..])) if is_condition(condition) && !attributes.is_empty() => {
                let has_effect = |meta: &Meta| meta.path().is_ident("derive") || meta.path().is_ident("default");
                attributes
                    .iter()
                    .all(|meta| !has_effect(meta) && self.is_harmless(meta, site, is_inner))
            }
            ("doc", None) => text_of(meta).is_some() && *site != Site::Parameter,
            ("doc", Some(options)) => options.iter().all(|option| is_doc_option(option, site)),
            ("must_use", None) => (is_bare || text_of(meta).is_some()) && (is_function || is_type),
            ("inline", Some([Meta::Path(when)])) => is_function && (when.is_ident("always") || when.is_ident("never")),
            ("inline" | "cold", _) => is_bare && is_function,
            ("non_exhaustive", _) => is_bare && (is_type || *site == Site::Variant),
            // The declaration of the type acts on these two.
            ("derive", Some(_)) => is_type,
            ("default", _) => is_bare && *site == Site::Variant,
            _ => false,
        }
    }

    /// Returns whether the list is well formed.
    fn add_lints(&mut self, level: &str, list: &[Meta]) -> bool {
        let lints = match list {
            [lints @ .., reason] if reason.path().is_ident("reason") && text_of(reason).is_some() => lints,
            _ => list,
        };
        lints.iter().all(|lint| {
            let name = name_of(lint.path());
            let is_known_tool = name
                .split_once("::")
                .is_none_or(|(tool, _)| ["clippy", "rustdoc"].contains(&tool));
            match level {
                "forbid" => drop(self.forbidden.insert(name)),
                "deny" => {}
                _ => drop(self.relaxed.insert(name)),
            }
            is_known_tool && matches!(lint, Meta::Path(_))
        })
    }

    /// rustc rejects relaxing a lint inside code that forbids it. This applies the rule to the whole file.
    fn check_levels(&mut self, brackets: &Group) -> Result<()> {
        let is_group = |lint: &str| LINT_GROUPS.split_whitespace().any(|group| group == lint);
        // The lints that are certainly in none of the groups.
        let is_ungrouped =
            |lint: &String| lint.contains("::") || ["unsafe_code", "missing_docs"].contains(&lint.as_str());
        for lint in std::mem::take(&mut self.relaxed) {
            if self.forbidden.contains(&lint) || (is_group(&lint) && !self.forbidden.iter().all(is_ungrouped)) {
                return unsupported(
                    at(brackets),
                    format!("relaxing `{lint}` after a `forbid`; write `deny` instead of `forbid`"),
                );
            }
        }
        Ok(())
    }
}

/// A path as it is written, such as `rustfmt::skip`.
fn name_of(path: &syn::Path) -> String {
    let root = path.leading_colon.map(|_| String::new());
    let segments = path.segments.iter().map(|segment| segment.ident.to_string());
    Vec::from_iter(root.into_iter().chain(segments)).join("::")
}

/// The list in `name(a, b = "c", d(e))`.
fn arguments_of(meta: &Meta) -> Option<Vec<Meta>> {
    let Meta::List(list @ syn::MetaList { delimiter: syn::MacroDelimiter::Paren(_), .. }) = meta else {
        return None;
    };
    let arguments = list.parse_args_with(Punctuated::<Meta, syn::Token![,]>::parse_terminated);
    Some(arguments.ok()?.into_iter().collect())
}

/// The string in `name = "text"`.
fn text_of(meta: &Meta) -> Option<String> {
    match meta {
        Meta::NameValue(syn::MetaNameValue {
            value: syn::Expr::Lit(syn::ExprLit { lit: syn::Lit::Str(text), attrs }),
            ..
        }) if text.suffix().is_empty() && attrs.is_empty() => Some(text.value()),
        _ => None,
    }
}

/// Whether this is one of the usual conditions of a `cfg_attr`. Many others are unstable.
fn is_condition(meta: &Meta) -> bool {
    match (name_of(meta.path()).as_str(), arguments_of(meta)) {
        ("all" | "any", Some(conditions)) => conditions.iter().all(is_condition),
        ("not", Some(conditions)) => matches!(&conditions[..], [condition] if is_condition(condition)),
        ("feature", _) => text_of(meta).is_some(),
        ("clippy" | "debug_assertions" | "doc" | "rust_analyzer" | "rustfmt" | "test", _) => {
            matches!(meta, Meta::Path(_))
        }
        _ => false,
    }
}

fn is_doc_option(option: &Meta, site: &Site) -> bool {
    match (name_of(option.path()).as_str(), site) {
        (_, Site::Parameter | Site::Code | Site::Expression) => false,
        ("hidden", _) => matches!(option, Meta::Path(_)),
        ("alias", Site::Function(name) | Site::Type(name)) => text_of(option).is_some_and(|alias| {
            let is_word =
                |word: &str| !word.is_empty() && word.chars().all(|c| c.is_alphanumeric() || "_-".contains(c));
            alias != *name && alias.split(' ').all(is_word)
        }),
        _ => false,
    }
}
