//! Explains why a method, associated item or variant was not found.

use super::Checker;
use super::advice::UNWRAP;
use super::calls::hash_order;
use super::methods::is_iterator_method;
use crate::definitions::{Function, Origin};
use crate::error::{Position, Result, doubtful, invalid, unsupported};
use crate::gaps;
use crate::library::UNMODELLED_METHODS;
use crate::spelling::{listing, look_up, slip, suggestion};
use crate::types::{FLOAT, Head, Type};

/// The methods that would reveal the order of a `HashMap` or `HashSet`.
const ITERATING: [&str; 9] = [
    "iter",
    "iter_mut",
    "into_iter",
    "keys",
    "into_keys",
    "values",
    "values_mut",
    "into_values",
    "drain",
];

/// What other languages and types call a method, and its name here.
const SYNONYMS: [(&str, &str); 7] = [
    ("length size", "len"),
    ("add push_back", "push"),
    ("add push", "push_back"),
    ("popleft poll shift", "pop_front"),
    ("includes", "contains"),
    ("pow", "powf"),
    ("stream", "iter"),
];

impl Checker<'_> {
    pub(super) fn missing_member<T>(&self, owner: &Type, name: &str, position: Position) -> Result<T> {
        let shown = self.show(owner);
        if owner.is_variable() && self.member_names(owner).contains(&name) {
            return self.ambiguous_number(owner, name, position);
        }
        let is_declared = self.defs.is_from(owner, Origin::Program) || self.defs.is_from(owner, Origin::Host);
        if owner.is_hashed() && ITERATING.contains(&name) {
            return hash_order(owner, position);
        }
        let workaround = gaps::method_advice(name).filter(|_| !is_declared);
        let mut advice = self.member_advice(owner, name, is_declared);
        if workaround.is_some() || UNMODELLED_METHODS.contains(&name) || (advice.is_empty() && !is_declared) {
            return unsupported(
                position,
                format!("`{name}` on `{shown}`; {}", workaround.unwrap_or(gaps::WRITE_IT)),
            );
        }
        if advice.is_empty() {
            advice = listing("; try", self.member_names(owner));
        }
        let message = format!("cannot find `{name}` on `{shown}`{advice}");
        // All the members of the program's own types are known, apart from those that traits provide.
        let mut provided = self.defs.traits.iter().flat_map(|known| &known.methods);
        if self.defs.is_from(owner, Origin::Program)
            && !self.scope.is_open
            && !provided.any(|method| method.signature.name == name)
        {
            invalid(position, message)
        } else {
            doubtful(position, message)
        }
    }

    fn ambiguous_number<T>(&self, owner: &Type, name: &str, position: Position) -> Result<T> {
        let example = if owner.is_float() { "2.0_f64" } else { "2_u32" };
        let message =
            format!("cannot call `{name}` on a number whose type is not known yet; add a suffix, as in `{example}`");
        if self.obligations.has_deferred || self.context.is_closure {
            doubtful(position, message)
        } else {
            invalid(position, message)
        }
    }

    fn member_advice(&self, owner: &Type, name: &str, is_declared: bool) -> String {
        let members = self.member_names(owner);
        let belongs_to = |ty: &Type| self.member_names(ty).contains(&name);
        let structure = self.defs.data_of(owner).filter(|data| is_declared && !data.is_enum);
        let mut fields = structure.iter().flat_map(|data| &data.variants[0].fields);
        let synonyms: Vec<_> = SYNONYMS
            .into_iter()
            .filter(|(_, ours)| members.contains(ours))
            .collect();
        if fields.any(|field| field.name == name && !field.is_private) {
            "; it is a field, so remove the `()`".into()
        } else if let Some(ours) = look_up(&synonyms, name) {
            format!("; did you mean `{ours}`?")
        } else if owner.is_list()
            && self
                .defs
                .members_named(name)
                .any(|(_, method)| is_iterator_method(method))
        {
            "; call `.iter()` first".into()
        } else if owner.is_integer() && name == "abs" {
            "; it cannot be negative, so for a distance write `a.abs_diff(b)`".into()
        } else if owner.is_integer() && belongs_to(&FLOAT) {
            format!("; convert it first, as in `(n as f64).{name}(…)`")
        } else if members.contains(&name) {
            structure.map_or_else(String::new, |_| {
                "; give the function a `&self` parameter, or call it with `::`".into()
            })
        } else if owner.head == Head::Option && belongs_to(owner.inner().peeled()) {
            UNWRAP.into()
        } else if structure.is_some() && belongs_to(&FLOAT) {
            self.reading(owner)
        } else if name == "clone" && self.defs.is_from(owner, Origin::Program) {
            "; add `#[derive(Clone)]` to it".into()
        } else if name == "default" && self.defs.is_from(owner, Origin::Program) {
            "; add `#[derive(Default)]` to it".into()
        } else if is_declared {
            suggestion(name, members)
        } else {
            slip(name, members)
        }
    }

    /// The names that a type's members and variants have, roughly.
    fn member_names(&self, owner: &Type) -> Vec<&str> {
        let belongs = |function: &&Function| match &function.owner {
            Some(_) if function.is_blanket() => owner.is_integer(),
            Some(ty) if is_iterator_method(function) => {
                matches!(owner.head, Head::Range { .. }) || (ty.head.is_lazy() && owner.head.is_lazy())
            }
            Some(ty) => {
                ty.head == owner.head
                    || (ty.head == Head::Slice && matches!(owner.head, Head::Vec | Head::Array(_)))
                    || (ty.is_float() && owner.is_float())
            }
            None => false,
        };
        let functions = self
            .defs
            .functions
            .iter()
            .filter(belongs)
            .map(|function| function.signature.name.as_str());
        let variants = self
            .defs
            .data_of(owner)
            .filter(|data| data.is_enum)
            .into_iter()
            .flat_map(|data| &data.variants);
        functions.chain(variants.map(|variant| variant.name.as_str())).collect()
    }
}
