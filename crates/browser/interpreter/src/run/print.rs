//! Formats values for `println!` and panics.

use crate::Value;
use crate::definitions::{Definitions, Shape};
use crate::ir::{Alignment, Piece, Spec, Style};
use crate::types::{Head, Type};
use std::fmt::{self, Write};

/// The length at which a panic's message is cut off.
pub(super) const MAX_MESSAGE_BYTES: usize = 2_000;

/// Formats the arguments, and cuts the text off at `room` bytes.
pub(super) fn format(defs: &Definitions, pieces: &[Piece], values: &[Value], types: &[Type], room: usize) -> String {
    let mut output = Capped { text: String::new(), room };
    for piece in pieces {
        let written = match piece {
            Piece::Text(text) => output.write_str(text),
            Piece::Argument(index, spec) => write_padded(
                &mut output,
                Typed { defs, value: &values[*index], ty: &types[*index] },
                *spec,
            ),
        };
        if written.is_err() {
            break;
        }
    }
    output.text
}

impl super::Machine {
    /// A value as `{:?}` shows it in the message of a panic.
    pub(crate) fn debug(&self, value: Value, ty: &Type) -> String {
        let piece = Piece::Argument(0, Spec { style: Style::Debug, ..Spec::default() });
        format(
            &self.definitions,
            &[piece],
            &[value],
            std::slice::from_ref(ty),
            MAX_MESSAGE_BYTES,
        )
    }
}

/// A writer that fails when it is full, which stops the formatting of a huge value early.
struct Capped {
    text: String,
    room: usize,
}

impl Write for Capped {
    fn write_str(&mut self, text: &str) -> fmt::Result {
        let fitting = &text[..text.floor_char_boundary(self.room)];
        self.text += fitting;
        self.room -= fitting.len();
        if fitting.len() < text.len() {
            Err(fmt::Error)
        } else {
            Ok(())
        }
    }
}

fn write_padded(output: &mut Capped, value: Typed, spec: Spec) -> fmt::Result {
    if spec.width == 0 {
        return write_value(output, value, spec);
    }
    let mut text = String::new();
    write_value(&mut text, value, spec)?;
    let natural = if value.ty.peeled().is_number() {
        Alignment::Right
    } else {
        Alignment::Left
    };
    let width = spec.width;
    match spec.alignment.unwrap_or(natural) {
        Alignment::Left => write!(output, "{text:<width$}"),
        Alignment::Centre => write!(output, "{text:^width$}"),
        Alignment::Right => write!(output, "{text:>width$}"),
    }
}

fn write_value(output: &mut dyn Write, value: Typed, spec: Spec) -> fmt::Result {
    match (spec.style, spec.precision) {
        (Style::Display, None) => write!(output, "{value}"),
        (Style::Display, Some(digits)) => write!(output, "{value:.digits$}"),
        (Style::Debug, None) => write!(output, "{value:?}"),
        (Style::Debug, Some(digits)) => write!(output, "{value:.digits$?}"),
        (Style::PrettyDebug, None) => write!(output, "{value:#?}"),
        (Style::PrettyDebug, Some(digits)) => write!(output, "{value:#.digits$?}"),
    }
}

#[derive(Clone, Copy)]
struct Typed<'a> {
    defs: &'a Definitions,
    value: &'a Value,
    ty: &'a Type,
}

impl<'a> Typed<'a> {
    fn part(self, value: &'a Value, ty: &'a Type) -> Typed<'a> {
        Typed { value, ty, ..self }
    }

    /// The value behind any references and boxes.
    fn pointee(self) -> Typed<'a> {
        if self.ty.is_reference() || self.ty.head == Head::Box {
            self.part(self.value, self.ty.inner()).pointee()
        } else {
            self
        }
    }

    fn debug_record(self, index: usize, parts: &[Value], f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let variant = self.defs.variant(self.ty, index);
        let fields = variant
            .fields
            .iter()
            .zip(parts)
            .map(|(field, value)| (&field.name, Typed { defs: self.defs, value, ty: &field.ty }));
        match variant.shape {
            _ if self.ty.head == Head::Tuple && parts.is_empty() => f.write_str("()"),
            Shape::Named => fields
                .fold(&mut f.debug_struct(&variant.name), |text, (name, value)| {
                    text.field(name, &value)
                })
                .finish(),
            Shape::Unit | Shape::Tuple => fields
                .fold(&mut f.debug_tuple(&variant.name), |text, (_, value)| text.field(&value))
                .finish(),
        }
    }
}

impl fmt::Display for Typed<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Typed { defs, value, ty } = self.pointee();
        match (defs.data_of(ty).and_then(|data| data.display), value) {
            (Some(formatter), _) => formatter(value, f),
            (None, Value::Bool(b)) => b.fmt(f),
            (None, Value::Int(n)) => n.fmt(f),
            (None, Value::Float(x)) => x.fmt(f),
            (None, Value::Str(text)) => text.fmt(f),
            (None, _) => unreachable!("no other type implements `Display`"),
        }
    }
}

impl fmt::Debug for Typed<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let this @ Typed { defs, value, ty } = self.pointee();
        let data = defs.data_of(ty);
        if let Some(formatter) = data.and_then(|data| data.debug) {
            return formatter(value, f);
        }
        match (ty.head, value) {
            _ if data.is_some_and(|data| data.is_transparent()) => this.debug_record(0, std::slice::from_ref(value), f),
            (Head::Range { inclusive }, _) => {
                this.part(&value.parts()[0], ty.inner()).fmt(f)?;
                f.write_str(if inclusive { "..=" } else { ".." })?;
                this.part(&value.parts()[1], ty.inner()).fmt(f)
            }
            (Head::Map { .. }, _) => {
                let pairs = value.parts().iter().map(Value::parts);
                let entries = pairs.map(|pair| (this.part(&pair[0], &ty.args[0]), this.part(&pair[1], &ty.args[1])));
                f.debug_map().entries(entries).finish()
            }
            (Head::Set { .. }, _) => f
                .debug_set()
                .entries(value.parts().iter().map(|key| this.part(key, ty.inner())))
                .finish(),
            (_, Value::Bool(b)) => b.fmt(f),
            (_, Value::Int(n)) => n.fmt(f),
            (_, Value::Float(x)) => x.fmt(f),
            (_, Value::Str(text)) => text.fmt(f),
            (_, Value::Foreign(foreign)) => foreign.fmt(f),
            (_, Value::List(items)) => f
                .debug_list()
                .entries(items.iter().map(|item| this.part(item, ty.inner())))
                .finish(),
            (_, Value::Record(variant, _)) => this.debug_record(*variant, value.parts(), f),
        }
    }
}
