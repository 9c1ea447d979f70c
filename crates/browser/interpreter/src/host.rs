//! The API with which an application offers its own items to programs.

use crate::declare::{Declarer, Item, Resolver, Scope};
use crate::definitions::{Data, Definitions, Function, FunctionKind, HostOperator, Implementation, Origin, Signature};
use crate::error::{Position, Result, at, invalid};
use crate::library;
use crate::operators::Operator;
use crate::traits::{Bound, Trait};
use crate::types::{FLOAT, Head, Type};
use crate::value::Value;
use std::fmt;

/// The implementation of a host's function, constant or operator. The arguments have the declared types.
pub type HostFunction = fn(&[Value]) -> Value;

/// The implementation of `Display` or `Debug` for a host's type.
pub type HostFormatter = fn(&Value, &mut fmt::Formatter<'_>) -> fmt::Result;

/// A module that programs can import from. Its items are declared in Rust syntax, each after the types that it uses.
///
/// A host may leave out items and methods, and a program that uses one is outside the subset. It must declare all the
/// operators and standard traits of the types that it does include, because a program that uses any other is invalid.
///
/// Every method returns an error if its declaration is malformed or outside the subset.
#[derive(Clone)]
pub struct Host {
    definitions: Definitions,
    path: String,
    program_module: Option<String>,
    pub(crate) scope: Scope,
}

impl Host {
    /// An empty module with a path such as `designs::retry_storm`.
    pub fn new(path: &str) -> Host {
        let (definitions, scope) = library::prelude();
        Host { definitions, path: path.into(), program_module: None, scope }
    }

    /// Says that a program is the module `crate::NAME`, so that it can refer to its own items by that path.
    pub fn set_program_module(&mut self, name: &str) {
        self.program_module = Some(name.into());
    }

    /// Declares structs, enums, type aliases and traits.
    ///
    /// Programs cannot use a private field, or construct a struct that has one. A struct whose only field is private
    /// is stored as that field, not as a [`Value::Record`].
    pub fn types(&mut self, source: &str) -> Result<()> {
        let file: syn::File = syn::parse_str(source)?;
        self.declarer().host_types(&file.items)
    }

    /// Declares `type ALIAS = Box<dyn NAME>`.
    pub fn boxed_trait(&mut self, alias: &str, name: &str) -> Result<()> {
        self.types(&format!("type {alias} = Box<dyn {name}>;"))
    }

    /// Declares a function such as `const fn ms(n: u64) -> Time`, or a member of the type `owner`.
    ///
    /// A parameter may be `impl Into<f64>`, and then arrives as any scalar. A member `fn default() -> Self` implements
    /// `Default`. A `const fn` must be pure, because its result may be cached.
    pub fn function(&mut self, owner: Option<&str>, signature: &str, code: HostFunction) -> Result<()> {
        let owner = owner.map(|name| self.resolve(name)).transpose()?;
        let mut syntax: syn::Signature = syn::parse_str(signature)?;
        let generic = replace_impl_parameters(&mut syntax)?;
        let mut signature = self.resolver(owner.as_ref()).signature(&syntax)?;
        let mut bounds = Vec::new();
        for index in generic {
            let parameter = Head::Param(index).plain();
            signature.params[index] = parameter.clone();
            bounds.push(Bound { subject: FLOAT, required: Trait::From, argument: Some(parameter) });
        }
        let is_default =
            signature.name == "default" && signature.params.is_empty() && Some(&signature.result) == owner.as_ref();
        let kind = if syntax.constness.is_some() {
            FunctionKind::ConstFn
        } else {
            FunctionKind::Plain
        };
        let function = Function { bounds, ..Function::new(signature, kind, owner, Implementation::Host(code)) };
        let id = self.declarer().add_function(function, at(&syntax.ident))?;
        if is_default {
            self.definitions.implement_default(id);
        }
        Ok(())
    }

    /// Declares a constant, which is an associated constant if it has an `owner`.
    pub fn constant(&mut self, owner: Option<&str>, name: &str, ty: &str, code: HostFunction) -> Result<()> {
        let owner = owner.map(|name| self.resolve(name)).transpose()?;
        let ty = self.resolver(owner.as_ref()).constant_type(&syn::parse_str(ty)?)?;
        let signature = Signature::of_constant(name.into(), ty);
        let constant = Function::new(signature, FunctionKind::Constant, owner, Implementation::Host(code));
        self.declarer().add_function(constant, Position::default()).map(drop)
    }

    /// Declares an operator such as `+` or `+=`, with its left, right and result types. `+=` returns the new value.
    ///
    /// `==` replaces the derived `==` and `!=` between two values of a type, but not inside other values.
    pub fn operator(&mut self, symbol: &str, [left, right, result]: [&str; 3], code: HostFunction) -> Result<()> {
        let Some(operator) = Operator::from_syntax(&syn::parse_str(symbol)?) else {
            return invalid(Position::default(), format!("`{symbol}` is not a binary operator"));
        };
        let (left, right, result) = (self.resolve(left)?, self.resolve(right)?, self.resolve(result)?);
        self.definitions
            .operators
            .push(HostOperator { operator, left, right, result, code, overflow: None });
        Ok(())
    }

    /// Implements `Display` for a type.
    pub fn display(&mut self, ty: &str, formatter: HostFormatter) -> Result<()> {
        self.implement(ty, Trait::Display)?.display = Some(formatter);
        Ok(())
    }

    /// Implements `Debug` for a type, in place of the derived implementation.
    pub fn debug(&mut self, ty: &str, formatter: HostFormatter) -> Result<()> {
        self.implement(ty, Trait::Debug)?.debug = Some(formatter);
        Ok(())
    }

    /// Implements `Sum` for a type, by applying its `+` operator to its default value and each item in turn.
    pub fn sum(&mut self, ty: &str) -> Result<()> {
        self.implement(ty, Trait::Sum).map(drop)
    }

    /// The definitions and the names that a program starts with.
    pub(crate) fn environment(&self) -> (Definitions, Scope) {
        let mut definitions = self.definitions.clone();
        let mut scope = self.scope.prelude();
        scope.module_name = self.program_module.clone();
        definitions.host_module = definitions.add_module(&mut scope, &self.path);
        let items = self
            .scope
            .own_items()
            .map(|(name, item): (&str, &Item)| (name.to_owned(), item.clone()));
        definitions.modules[definitions.host_module].extend(items);
        (definitions, scope)
    }

    fn implement(&mut self, name: &str, implemented: Trait) -> Result<&mut Data> {
        let Head::Data(id) = self.resolve(name)?.head else {
            return invalid(Position::default(), format!("`{name}` is not a struct or enum"));
        };
        let data = &mut self.definitions.data[id];
        data.traits.push(implemented);
        Ok(data)
    }

    fn declarer(&mut self) -> Declarer<'_> {
        Declarer::new(&mut self.definitions, &mut self.scope, Origin::Host)
    }

    fn resolver<'a>(&'a self, owner: Option<&'a Type>) -> Resolver<'a> {
        Resolver::new(&self.definitions, &self.scope, owner)
    }

    fn resolve(&self, ty: &str) -> Result<Type> {
        self.resolver(None).ty(&syn::parse_str(ty)?)
    }
}

/// Replaces each `impl Into<f64>` parameter with `f64`, and returns their indices.
fn replace_impl_parameters(signature: &mut syn::Signature) -> Result<Vec<usize>> {
    let mut indices = Vec::new();
    for (index, input) in signature.inputs.iter_mut().enumerate() {
        if let syn::FnArg::Typed(typed) = input
            && matches!(*typed.ty, syn::Type::ImplTrait(_))
        {
            *typed.ty = syn::parse_str("f64")?;
            indices.push(index);
        }
    }
    Ok(indices)
}
