//! Format strings.

use super::Checker;
use super::obligations::Condition;
use crate::error::{Position, Result, at, doubtful, invalid, unsupported};
use crate::ir::{Alignment, Expr, Format, Piece, Spec, Style};
use crate::traits::Trait;

/// A part of a format string.
enum Segment<'t> {
    Text(&'t str),
    /// What stands between a pair of braces.
    Placeholder(&'t str),
}

impl Checker<'_> {
    /// Checks the arguments of a formatting macro, of which the first is the format string.
    pub(super) fn format(&mut self, args: &[syn::Expr]) -> Result<Format> {
        let [template, values @ ..] = args else {
            return Ok(Format::default());
        };
        let position = at(template);
        let text = match template {
            syn::Expr::Lit(syn::ExprLit { lit: syn::Lit::Str(text), .. }) if text.suffix().is_empty() => text.value(),
            _ => return doubtful(position, "the first argument must be a format string, such as `\"{}\"`"),
        };
        if values.iter().any(|value| matches!(value, syn::Expr::Assign(_))) {
            return unsupported(position, "named arguments in a format");
        }
        let mut format = Format {
            pieces: Vec::new(),
            args: values
                .iter()
                .map(|value| self.format_argument(value))
                .collect::<Result<_>>()?,
        };
        let mut used = 0;
        for segment in segments(&text, position)? {
            let placeholder = match segment {
                Segment::Text(text) => {
                    format.pieces.push(Piece::Text(text.into()));
                    continue;
                }
                Segment::Placeholder(placeholder) => placeholder,
            };
            let (name, spec) = placeholder.split_once(':').unwrap_or((placeholder, ""));
            if spec.ends_with(['f', 'd', 's']) {
                return invalid(
                    position,
                    "a placeholder needs no letter for its type; write `{}` or `{:.2}`",
                );
            }
            if name.contains(['.', '(', '[']) {
                return invalid(
                    position,
                    format!("only a variable can go between braces; write `\"{{}}\", {name}`"),
                );
            }
            let (Some(spec), true) = (parse_spec(spec), name.is_empty() || is_name(name)) else {
                return unsupported(position, format!("the placeholder `{{{placeholder}}}`"));
            };
            let index = if name.is_empty() {
                if used == values.len() {
                    return invalid(position, "the format string has more placeholders than arguments");
                }
                used += 1;
                used - 1
            } else {
                let path = syn::Ident::new(name, syn::spanned::Spanned::span(template)).into();
                format.args.push(self.format_argument(&syn::Expr::Path(syn::ExprPath {
                    attrs: Vec::new(),
                    qself: None,
                    path,
                }))?);
                format.args.len() - 1
            };
            let required = if spec.style == Style::Display {
                Trait::Display
            } else {
                Trait::Debug
            };
            self.require(
                Condition::Implements(format.args[index].ty.inner().clone(), required),
                format.args[index].position,
            );
            format.pieces.push(Piece::Argument(index, spec));
        }
        if used < values.len() {
            return invalid(
                position,
                "the format string has fewer placeholders than arguments; add a `{}` for each",
            );
        }
        Ok(format)
    }

    /// Borrows an argument. It looks through references first, so that `&mut self` can be printed.
    fn format_argument(&mut self, syntax: &syn::Expr) -> Result<Expr> {
        let mut value = self.infer(syntax)?;
        value.ty = self.resolve(&value.ty);
        if matches!(value.ty.head, crate::types::Head::Slice | crate::types::Head::Str) {
            return invalid(value.position, "this value has no fixed size; borrow it with `&`");
        }
        Ok(if value.ty.is_reference() {
            value.dereferenced()
        } else {
            value
        }
        .borrowed())
    }
}

fn segments(mut text: &str, position: Position) -> Result<Vec<Segment<'_>>> {
    let mut segments = Vec::new();
    while let Some(start) = text.find(['{', '}']) {
        let (before, rest) = text.split_at(start);
        segments.push(Segment::Text(before));
        if rest.starts_with("{{") || rest.starts_with("}}") {
            segments.push(Segment::Text(&rest[..1]));
            text = &rest[2..];
        } else if let Some((placeholder, after)) = rest.strip_prefix('{').and_then(|rest| rest.split_once('}')) {
            segments.push(Segment::Placeholder(placeholder));
            text = after;
        } else {
            return invalid(position, "unmatched brace in the format string");
        }
    }
    segments.push(Segment::Text(text));
    Ok(segments)
}

fn is_name(name: &str) -> bool {
    name != "_"
        && !name.starts_with(|c: char| c.is_ascii_digit())
        && name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_')
}

/// Parses `[<^>][width][.precision]`, `[.precision]?` or `#[.precision]?`.
fn parse_spec(text: &str) -> Option<Spec> {
    let (text, style) = match text.strip_suffix('?') {
        Some(text) => text
            .strip_prefix('#')
            .map_or((text, Style::Debug), |text| (text, Style::PrettyDebug)),
        None => (text, Style::Display),
    };
    let (padding, precision) = match text.split_once('.') {
        Some((padding, digits)) => (padding, Some(parse_count(digits)?)),
        None => (text, None),
    };
    let alignment = match padding.chars().next() {
        Some('<') => Some(Alignment::Left),
        Some('^') => Some(Alignment::Centre),
        Some('>') => Some(Alignment::Right),
        _ => None,
    };
    let width = match &padding[usize::from(alignment.is_some())..] {
        "" => 0,
        digits if style == Style::Display && !digits.starts_with('0') => parse_count(digits)?,
        _ => return None,
    };
    (alignment.is_none() || style == Style::Display).then_some(Spec { style, alignment, width, precision })
}

fn parse_count(digits: &str) -> Option<usize> {
    digits
        .parse::<u8>()
        .ok()
        .filter(|_| !digits.starts_with('+'))
        .map(usize::from)
}
