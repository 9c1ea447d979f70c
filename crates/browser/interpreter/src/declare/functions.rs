//! Functions, constants and `impl` blocks.

use super::{BodySyntax, Declarer, Item, PendingBody, reject_generics};
use crate::definitions::{
    DataId, DefaultValue, Definitions, Function, FunctionId, FunctionKind, Implementation, Origin, Signature, TraitId,
};
use crate::error::{Position, Result, at, invalid, unsupported};
use crate::gaps;
use crate::library::UNMODELLED_METHODS;
use crate::spelling::suggestion;
use crate::traits::Trait;
use crate::types::{Head, Type};

impl Declarer<'_> {
    pub(crate) fn add_function(&mut self, function: Function, position: Position) -> Result<FunctionId> {
        let name = &function.signature.name;
        match &function.owner {
            None => self
                .scope
                .define(name, Item::Function(self.defs.functions.len()), position)?,
            Some(owner) => {
                let is_taken = self
                    .defs
                    .members_named(name)
                    .any(|(_, other)| other.owner.as_ref() == Some(owner));
                let is_reserved =
                    self.origin == Origin::Program && (name == "_" || UNMODELLED_METHODS.contains(&name.as_str()));
                if is_taken || is_reserved {
                    return unsupported(
                        position,
                        format!("a second item named `{name}` on `{}`", self.defs.show(owner)),
                    );
                }
            }
        }
        Ok(self.defs.add_function(function))
    }

    pub(super) fn free_function<'s>(&mut self, item: &'s syn::ItemFn) -> Result<PendingBody<'s>> {
        reject_default_keyword(item.modifiers.defaultness)?;
        let body = self.function(&item.sig, &item.block, None)?;
        self.defs.functions[body.id].is_public = matches!(item.vis, syn::Visibility::Public(_));
        Ok(body)
    }

    pub(super) fn free_constant<'s>(&mut self, item: &'s syn::ItemConst) -> Result<PendingBody<'s>> {
        reject_default_keyword(item.modifiers.defaultness)?;
        reject_generics(&item.generics, &item.ident)?;
        self.constant(&item.ident, &item.ty, &item.expr, None)
    }

    fn function<'s>(
        &mut self,
        syntax: &'s syn::Signature,
        block: &'s syn::Block,
        owner: Option<&Type>,
    ) -> Result<PendingBody<'s>> {
        let signature = self.resolver(owner).signature(syntax)?;
        let kind = if syntax.constness.is_some() {
            FunctionKind::ConstFn
        } else {
            FunctionKind::Plain
        };
        let function = Function::new(signature, kind, owner.cloned(), Implementation::Pending);
        let id = self.add_function(function, at(&syntax.ident))?;
        Ok(PendingBody { id, syntax: BodySyntax::Function(syntax, block), scope: None })
    }

    fn constant<'s>(
        &mut self,
        name: &syn::Ident,
        ty: &syn::Type,
        value: &'s syn::Expr,
        owner: Option<&Type>,
    ) -> Result<PendingBody<'s>> {
        let signature = Signature::of_constant(name.to_string(), self.resolver(owner).constant_type(ty)?);
        let constant = Function::new(
            signature,
            FunctionKind::Constant,
            owner.cloned(),
            Implementation::Pending,
        );
        let id = self.add_function(constant, at(name))?;
        Ok(PendingBody { id, syntax: BodySyntax::Constant(value), scope: None })
    }

    pub(super) fn impl_block<'s>(&mut self, block: &'s syn::ItemImpl) -> Result<Vec<PendingBody<'s>>> {
        let position = at(&block.impl_token);
        reject_default_keyword(block.modifiers.defaultness)?;
        let is_generic = !block.generics.params.is_empty() || block.generics.where_clause.is_some();
        if is_generic || block.unsafety.is_some() || block.modifiers.polarity.is_some() {
            return unsupported(position, "this kind of `impl`");
        }
        let implemented = block
            .trait_
            .as_ref()
            .map(|(path, _)| self.implemented_trait(path))
            .transpose()?;
        let owner = self.resolver(None).ty(&block.self_ty)?;
        let data = match owner.head {
            Head::Data(id) if self.defs.data[id].origin == Origin::Program => id,
            _ => {
                return unsupported(
                    position,
                    "an `impl` for a type that this file does not define; write a function",
                );
            }
        };
        let bodies: Vec<_> = block
            .items
            .iter()
            .map(|item| self.member(item, &owner, implemented.is_some()))
            .collect::<Result<_>>()?;
        match implemented {
            Some(Item::Trait(id)) => self.implement_host_trait(data, id, &bodies, position)?,
            Some(_) => self.implement_default(data, &bodies, position)?,
            None => {}
        }
        Ok(bodies)
    }

    fn implemented_trait(&self, path: &syn::Path) -> Result<Item> {
        match self.resolver(None).path(path) {
            // The checker assumes that an implemented trait's methods can be called.
            Ok((item @ (Item::Trait(_) | Item::DefaultTrait), None)) if self.scope.has_trait(&item) => return Ok(item),
            Ok((Item::Trait(_), None)) => {
                return unsupported(
                    at(path),
                    "implementing a trait that is not imported; add it to the `use` line",
                );
            }
            Err(error)
                if path
                    .get_ident()
                    .is_some_and(|name| Trait::derivable(&name.to_string()).is_none()) =>
            {
                return Err(error);
            }
            _ => {}
        }
        unsupported(at(path), gaps::OTHER_TRAIT)
    }

    fn member<'s>(&mut self, item: &'s syn::ImplItem, owner: &Type, in_trait: bool) -> Result<PendingBody<'s>> {
        match item {
            syn::ImplItem::Fn(method) => {
                reject_default_keyword(method.modifiers.defaultness)?;
                let body = self.function(&method.sig, &method.block, Some(owner))?;
                if in_trait {
                    if method.sig.constness.is_some() || !matches!(method.vis, syn::Visibility::Inherited) {
                        return invalid(
                            at(&method.sig.ident),
                            "a trait's methods cannot be marked `pub` or `const`",
                        );
                    }
                    self.defs.functions[body.id].kind = FunctionKind::TraitMethod;
                }
                Ok(body)
            }
            syn::ImplItem::Const(constant) if !in_trait => {
                reject_default_keyword(constant.modifiers.defaultness)?;
                reject_generics(&constant.generics, &constant.ident)?;
                self.constant(&constant.ident, &constant.ty, &constant.expr, Some(owner))
            }
            _ => unsupported(at(item), "this kind of item in an `impl`"),
        }
    }

    fn implement_host_trait(
        &mut self,
        data: DataId,
        id: TraitId,
        methods: &[PendingBody],
        position: Position,
    ) -> Result<()> {
        let declared = &self.defs.traits[id];
        if self.defs.data[data].host_traits.contains(&id) {
            return invalid(position, format!("`{}` is implemented twice", declared.name));
        }
        for method in methods {
            self.check_against_trait(method, id)?;
        }
        let is_defined = |name: &str| {
            methods
                .iter()
                .any(|method| self.defs.functions[method.id].signature.name == name)
        };
        if let Some(missing) = declared
            .methods
            .iter()
            .find(|method| method.is_required && !is_defined(&method.signature.name))
        {
            return invalid(
                position,
                format!(
                    "`{}` needs the method `{}`",
                    declared.name,
                    self.show_method(&missing.signature)
                ),
            );
        }
        self.defs.data[data].host_traits.push(id);
        Ok(())
    }

    fn check_against_trait(&self, method: &PendingBody, id: TraitId) -> Result<()> {
        let BodySyntax::Function(syntax, _) = method.syntax else {
            unreachable!("a trait's members are methods")
        };
        let declared = &self.defs.traits[id];
        let mut signature = self.defs.functions[method.id].signature.clone();
        let Some(expected) = declared
            .methods
            .iter()
            .find(|known| known.signature.name == signature.name)
        else {
            let names = declared.methods.iter().map(|known| known.signature.name.as_str());
            let mut advice = suggestion(&signature.name, names);
            if advice.is_empty() {
                advice = "; put helper methods in a separate `impl` block".into();
            }
            return invalid(
                at(&syntax.ident),
                format!("`{}` has no method `{}`{advice}", declared.name, signature.name),
            );
        };
        // The trait's own signature has the trait object in place of `Self`.
        if signature.has_self {
            let receiver = &mut signature.params[0];
            let owner = if receiver.is_reference() {
                &mut receiver.args[0]
            } else {
                receiver
            };
            *owner = Head::Dyn(id).plain();
        }
        if signature != expected.signature {
            return invalid(
                at(&syntax.ident),
                format!(
                    "this method's signature must be `{}`",
                    self.show_method(&expected.signature)
                ),
            );
        }
        Ok(())
    }

    fn show_method(&self, signature: &Signature) -> String {
        let mut params: Vec<_> = signature
            .params
            .iter()
            .map(|ty| format!("_: {}", self.defs.show(ty)))
            .collect();
        if signature.has_self {
            params[0] = match signature.params[0].head {
                Head::Ref => "&self",
                Head::RefMut => "&mut self",
                _ => "self",
            }
            .into();
        }
        format!(
            "fn {}({}) -> {}",
            signature.name,
            params.join(", "),
            self.defs.show(&signature.result)
        )
    }

    fn implement_default(&mut self, data: DataId, methods: &[PendingBody], position: Position) -> Result<()> {
        if self.defs.data[data].traits.contains(&Trait::Default) {
            return invalid(
                position,
                "`Default` is implemented twice; remove it from `#[derive(…)]`",
            );
        }
        let expected = Signature::of_constant("default".into(), Head::Data(data).plain());
        match methods {
            [method] if self.defs.functions[method.id].signature == expected => {
                self.defs.implement_default(method.id);
                Ok(())
            }
            _ => invalid(position, "`Default` needs exactly one method, `fn default() -> Self`"),
        }
    }
}

impl Definitions {
    /// Makes a function the implementation of `Default` for the struct or enum that it returns.
    pub(crate) fn implement_default(&mut self, function: FunctionId) {
        if let Head::Data(id) = self.functions[function].signature.result.head {
            self.data[id].traits.push(Trait::Default);
            self.data[id].default = DefaultValue::Function(function);
        }
    }
}

fn reject_default_keyword(keyword: Option<syn::Token![default]>) -> Result<()> {
    keyword.map_or(Ok(()), |keyword| unsupported(at(&keyword), "specialisation"))
}
