//! Advice on converting between numbers and the host's types. The conversions differ in scale, so wherever there is a
//! choice, each comes with a computed example.

use super::Checker;
use crate::Value;
use crate::definitions::{Function, Implementation, Origin};
use crate::ir::{Expr, ExprKind, Literal};
use crate::spelling::listing;
use crate::types::{FLOAT, Head, Type};
use std::fmt;

const NOT_EQUIVALENT: &str = ", which give different results";
/// How many of a smaller unit can make up a larger one.
const UNIT_RATIOS: [u32; 5] = [1, 60, 1_000, 60_000, 1_000_000];

impl Checker<'_> {
    /// How to make this type from a number.
    pub(super) fn making(&self, ty: &Type) -> String {
        let (phrase, makers) = (format!("; make a `{}` with", self.show(ty)), self.makers(ty));
        let Some(display) = self
            .defs
            .data_of(ty)
            .and_then(|data| data.display)
            .filter(|_| makers.len() > 1)
        else {
            return choice(&phrase, makers.iter().map(|maker| self.show_call(maker, "…")).collect());
        };
        let describe = |maker: &&Function| {
            let (call, value) = self.example(maker);
            format!("`{call}` is {}", fmt::from_fn(|f| display(&value, f)))
        };
        format!(
            "{phrase} the right scale: {}",
            makers.iter().map(describe).collect::<Vec<_>>().join(", ")
        )
    }

    /// How to get a number from this type.
    pub(super) fn reading(&self, ty: &Type) -> String {
        let phrase = format!("; get a number from a `{}` with", self.show(ty));
        let mut readers = self.functions_of(ty, |params, result| {
            matches!(params, [only] if only.peeled() == ty) && result.is_number()
        });
        let maker = self.makers(ty).into_iter().find(|maker| maker.owner.is_none());
        if let Some(maker) = maker {
            readers = one_of_each(readers, |reader| apply(reader, self.example(maker).1));
        }
        let mut names: Vec<_> = readers.iter().map(|reader| self.show_call(reader, "…")).collect();
        if let Some(data) = self.defs.data_of(ty).filter(|data| !data.is_enum)
            && let [field] = &data.variants[0].fields[..]
            && field.ty.is_number()
            && !field.is_private
        {
            names.push(format!(".{}", field.name));
        }
        let Some(maker) = maker.filter(|_| names.len() > 1) else {
            return choice(&phrase, names);
        };
        let (call, value) = self.example(maker);
        let numbers = readers
            .iter()
            .map(|reader| apply(reader, value.clone()))
            .chain(value.parts().first().cloned());
        let describe = |(name, number)| match number {
            Value::Float(x) => format!("`{name}` gives {x:?}"),
            integer => format!("`{name}` gives {}", integer.int()),
        };
        format!(
            "{phrase} the right scale: for `{call}`, {}",
            names.iter().zip(numbers).map(describe).collect::<Vec<_>>().join(", ")
        )
    }

    /// What to write instead of passing a float to a function of one integer, such as `secs(3.5)`.
    pub(super) fn fraction_advice(&self, function: &Function, argument: &Expr) -> Option<String> {
        let (name, ty) = (function.signature.name.as_str(), &function.signature.result);
        let literal = match argument.kind {
            ExprKind::Literal(Literal::Float(x)) => Some(x),
            _ => None,
        };
        let shown = literal.map_or("…".into(), |x| format!("{x:?}"));
        let call = match name {
            "powi" if function.is_from_library() => format!(".powf({shown})"),
            "pow" if function.is_from_library() => format!("(n as f64).powf({shown})"),
            _ if function.signature.has_self => return None,
            _ if function.is_from_library() && name.starts_with("from_") && self.defs.is_from(ty, Origin::Library) => {
                format!("{}.mul_f64({shown})", self.show_call(function, "1"))
            }
            _ if !function.is_from_host() => return None,
            _ => literal.and_then(|x| self.in_whole_units(function, x)).or_else(|| {
                let scalings = self.functions_of(ty, |params, result| params == [ty.clone(), FLOAT] && result == ty);
                Some(self.show_call(function, "1") + &self.show_call(scalings.first()?, &shown))
            })?,
        };
        Some(format!("`{name}` takes a whole number; write `{call}`"))
    }

    /// The call that makes `amount` of `unit` from the smallest whole number.
    fn in_whole_units(&self, unit: &Function, amount: f64) -> Option<String> {
        let mut makers = self.makers(&unit.signature.result);
        makers.retain(|maker| maker.signature.params == unit.signature.params);
        UNIT_RATIOS.into_iter().find_map(|ratio| {
            let count = (amount * f64::from(ratio)).round();
            let is_same = |maker: &&&Function| apply(maker, Value::Int(ratio.into())) == apply(unit, Value::Int(1));
            let maker = makers.iter().find(is_same)?;
            (count / f64::from(ratio) == amount).then(|| self.show_call(maker, &count.to_string()))
        })
    }

    fn makers(&self, ty: &Type) -> Vec<&Function> {
        let makers = self.functions_of(ty, |params, result| {
            matches!(params, [number] if number.is_number() || matches!(number.head, Head::Param(_))) && result == ty
        });
        one_of_each(makers, |maker| (maker.signature.params.clone(), self.example(maker).1))
    }

    /// A call with the number 1, and its result.
    fn example(&self, maker: &Function) -> (String, Value) {
        let (text, one) = if maker.signature.params[0].is_float() {
            ("1.0", Value::Float(1.0))
        } else {
            ("1", Value::Int(1))
        };
        (self.show_call(maker, text), apply(maker, one))
    }

    /// The host's functions whose parameters and result pass a test, if `ty` is one of its types.
    pub(super) fn functions_of(&self, ty: &Type, fits: impl Fn(&[Type], &Type) -> bool) -> Vec<&Function> {
        if !self.defs.is_from(ty, Origin::Host) {
            return Vec::new();
        }
        let hosts = self.defs.functions.iter().filter(|function| function.is_from_host());
        hosts
            .filter(|function| fits(&function.signature.params, &function.signature.result))
            .collect()
    }

    pub(super) fn show_call(&self, Function { signature, owner, .. }: &Function, argument: &str) -> String {
        match owner {
            Some(_) if signature.has_self && signature.params.len() == 1 => format!(".{}()", signature.name),
            Some(_) if signature.has_self => format!(".{}({argument})", signature.name),
            Some(owner) => format!("{}::{}({argument})", self.show(owner), signature.name),
            None => format!("{}({argument})", signature.name),
        }
    }
}

fn choice(phrase: &str, names: Vec<String>) -> String {
    let warning = if names.len() > 1 { NOT_EQUIVALENT } else { "" };
    listing(phrase, names) + warning
}

/// Keeps the first of the functions with each `effect`, because advice gains nothing from a second name for it.
fn one_of_each<T: PartialEq>(mut functions: Vec<&Function>, effect: impl Fn(&Function) -> T) -> Vec<&Function> {
    let mut seen = Vec::new();
    functions.retain(|function| {
        let effect = effect(function);
        let is_new = !seen.contains(&effect);
        seen.push(effect);
        is_new
    });
    functions
}

fn apply(function: &Function, argument: Value) -> Value {
    let Implementation::Host(code) = function.implementation else {
        unreachable!("the function is the host's")
    };
    code(&[argument])
}
