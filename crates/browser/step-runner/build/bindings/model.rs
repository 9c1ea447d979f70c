//! What a design offers to answers. Types are spelt with the names that the design exports, so the same text is valid
//! in a declaration for the interpreter and in generated Rust.

use super::sources::ItemPath;
use std::fmt;

/// The parameter type of unit functions such as `percent`, which accept integers too.
pub(super) const INTO_F64: &str = "impl Into<f64>";

#[derive(Default)]
pub(super) struct Api {
    pub(super) data: Vec<Data>,
    pub(super) traits: Vec<Trait>,
    /// Each alias with its target, except for boxed traits.
    pub(super) aliases: Vec<(String, String)>,
    pub(super) functions: Vec<Function>,
    pub(super) constants: Vec<Constant>,
    pub(super) operators: Vec<Operator>,
}

/// A struct or enum.
pub(super) struct Data {
    pub(super) name: String,
    pub(super) path: ItemPath,
    pub(super) is_enum: bool,
    /// A struct has one variant, with its own name.
    pub(super) variants: Vec<Variant>,
    pub(super) has_private_fields: bool,
    pub(super) derives: Vec<String>,
    /// The traits for which the interpreter calls the real implementation, such as `Display`.
    pub(super) implements: Vec<String>,
}

impl Data {
    /// `Time` has a private field, but is too common to be stored as a foreign value. It is converted by hand.
    pub(super) fn is_time(&self) -> bool {
        self.path == ["sim", "time", "Time"]
    }
}

pub(super) struct Variant {
    pub(super) name: String,
    pub(super) is_default: bool,
    /// The public fields, with their types.
    pub(super) fields: Vec<(syn::Member, String)>,
}

/// A trait that answers implement.
pub(super) struct Trait {
    pub(super) name: String,
    pub(super) path: ItemPath,
    /// The alias of `Box<dyn Trait>`.
    pub(super) boxed: Option<String>,
    pub(super) methods: Vec<Method>,
}

pub(super) struct Method {
    pub(super) signature: Signature,
    pub(super) has_default: bool,
}

/// A function, which is associated with a type if it has an owner.
pub(super) struct Function {
    pub(super) owner: Option<String>,
    pub(super) signature: Signature,
}

pub(super) struct Constant {
    pub(super) owner: Option<String>,
    pub(super) name: String,
    pub(super) ty: String,
}

pub(super) struct Operator {
    /// Such as `+` or `+=`.
    pub(super) symbol: String,
    pub(super) left: String,
    pub(super) right: String,
    /// `None` for an assignment.
    pub(super) output: Option<String>,
}

pub(super) struct Signature {
    pub(super) name: String,
    pub(super) is_const: bool,
    /// `self`, `&self` or `&mut self`.
    pub(super) receiver: Option<&'static str>,
    /// Each parameter's name and type.
    pub(super) params: Vec<(String, String)>,
    pub(super) result: Option<String>,
}

impl fmt::Display for Signature {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let params = self.params.iter().map(|(name, ty)| format!("{name}: {ty}"));
        let params: Vec<_> = self.receiver.map(String::from).into_iter().chain(params).collect();
        let constness = if self.is_const { "const " } else { "" };
        write!(f, "{constness}fn {}({})", self.name, params.join(", "))?;
        self.result.iter().try_for_each(|ty| write!(f, " -> {ty}"))
    }
}

/// Turns text from this model into tokens.
pub(super) fn code(text: impl fmt::Display) -> proc_macro2::TokenStream {
    text.to_string().parse().expect("it was spelt from valid Rust")
}
