//! Collects everything at a design's root that can be bound, with the methods and operators of its types.

use super::model::{Api, Constant, Data, Function, Method, Operator, Trait, Variant};
use super::scope::{Scope, type_argument};
use super::sources::{Definition, ItemPath, Sources, has_attribute, is_documented, is_public};
use std::collections::BTreeMap;
use syn::punctuated::Punctuated;
use syn::{Attribute, ImplItem, Item, ItemImpl, Token, TraitItem};

const OPERATORS: [(&str, &str); 5] = [("Add", "+"), ("Sub", "-"), ("Mul", "*"), ("Div", "/"), ("Rem", "%")];

/// The derives that matter to an answer, unlike `Serialize`.
const DERIVES: [&str; 9] = [
    "Clone",
    "Copy",
    "Debug",
    "Default",
    "PartialEq",
    "Eq",
    "PartialOrd",
    "Ord",
    "Hash",
];

/// The API of a design's crate, and the exported name of each type in it.
pub(super) fn api(sources: &Sources, design: &str) -> (Api, BTreeMap<ItemPath, String>) {
    let exports = sources.exports(design);
    let mut names = BTreeMap::new();
    for (name, definition) in &exports {
        // A type that is exported twice goes by its own name.
        if definition.path.ends_with(std::slice::from_ref(name)) || !names.contains_key(&definition.path) {
            names.insert(definition.path.clone(), name.clone());
        }
    }
    // Dropping an item can rule out the items that mention it, so repeat until all the rest can be bound.
    loop {
        let mut api = Api::default();
        let mut bound = BTreeMap::new();
        let scope = Scope { sources, names: &names, module: &[], owner: None };
        for (name, definition) in &exports {
            let scope = Scope { module: definition.module(), ..scope };
            if add_item(&mut api, scope, name, definition).is_some() {
                bound.insert(definition.path.clone(), names[&definition.path].clone());
            }
        }
        if bound == names {
            name_boxed_traits(&mut api, scope, &exports);
            for (module, block) in sources.impls() {
                add_impl(&mut api, Scope { module, ..scope }, block);
            }
            return (api, bound);
        }
        names = bound;
    }
}

fn add_item(api: &mut Api, scope: Scope<'_>, name: &str, definition: &Definition<'_>) -> Option<()> {
    let own_name = scope.names.get(&definition.path)?;
    match definition.item {
        Item::Fn(function) => {
            let mut signature = scope.signature(&function.sig)?;
            signature.name = name.into();
            api.functions.push(Function { owner: None, signature });
        }
        Item::Const(constant) => {
            let ty = scope.ty(&constant.ty)?;
            api.constants.push(Constant { owner: None, name: name.into(), ty });
        }
        Item::Type(alias) => match scope.boxed_trait(&alias.ty) {
            Some(path) => return scope.names.contains_key(&path).then_some(()),
            None => api.aliases.push((name.into(), scope.ty(&alias.ty)?)),
        },
        Item::Trait(item) if name == own_name => api.traits.push(policy(scope, name, &definition.path, item)?),
        Item::Struct(_) | Item::Enum(_) if name == own_name => api.data.push(data(scope, name, definition)?),
        Item::Struct(_) | Item::Enum(_) => api.aliases.push((name.into(), own_name.clone())),
        _ => return None,
    }
    Some(())
}

fn data(scope: Scope<'_>, name: &str, definition: &Definition<'_>) -> Option<Data> {
    let variant = |name: String, attrs: &[Attribute], fields: &syn::Fields, is_enum: bool| {
        let members = fields.members().zip(fields);
        let public = members.filter(|(_, field)| is_enum || is_public(&field.vis));
        let fields = public.map(|(member, field)| Some((member, scope.ty(&field.ty)?)));
        let fields = fields.collect::<Option<_>>()?;
        Some(Variant { name, is_default: has_attribute(attrs, "default"), fields })
    };
    let (attrs, generics, variants, has_private_fields) = match definition.item {
        Item::Struct(item) => {
            let only = variant(name.into(), &[], &item.fields, false)?;
            let has_private_fields = only.fields.len() < item.fields.len();
            (&item.attrs, &item.generics, vec![only], has_private_fields)
        }
        Item::Enum(item) => {
            let variants = item.variants.iter();
            let variants = variants.map(|each| variant(each.ident.to_string(), &each.attrs, &each.fields, true));
            (&item.attrs, &item.generics, variants.collect::<Option<_>>()?, false)
        }
        _ => return None,
    };
    let derives = derives(attrs);
    let can_be_foreign = ["Clone", "Debug", "PartialEq"].map(|needed| derives.iter().any(|name| name == needed));
    let mut data = Data {
        name: name.into(),
        path: definition.path.clone(),
        is_enum: matches!(definition.item, Item::Enum(_)),
        variants,
        has_private_fields,
        derives,
        implements: Vec::new(),
    };
    if has_private_fields && !data.is_time() {
        if can_be_foreign != [true; 3] {
            return None;
        }
        // The interpreter cannot derive these without seeing every field.
        let needs_fields = |name: &String| ["Debug", "Default", "PartialEq"].contains(&name.as_str());
        (data.implements, data.derives) = data.derives.into_iter().partition(needs_fields);
    }
    (generics.params.is_empty() && !has_attribute(attrs, "non_exhaustive")).then_some(data)
}

fn derives(attrs: &[Attribute]) -> Vec<String> {
    let lists = attrs.iter().filter(|attr| attr.path().is_ident("derive"));
    lists
        .flat_map(|attr| attr.parse_args_with(Punctuated::<syn::Path, Token![,]>::parse_terminated))
        .flatten()
        .filter_map(|path| Some(path.get_ident()?.to_string()))
        .filter(|name| DERIVES.contains(&name.as_str()))
        .collect()
}

fn policy(scope: Scope<'_>, name: &str, path: &ItemPath, item: &syn::ItemTrait) -> Option<Trait> {
    let method = |item: &TraitItem| {
        let TraitItem::Fn(method) = item else { return None };
        let signature = scope.signature(&method.sig)?;
        let has_default = method.default.is_some();
        let borrows_self = signature.receiver?.starts_with('&');
        borrows_self.then_some(Method { signature, has_default })
    };
    let methods = item.items.iter().map(method).collect::<Option<_>>()?;
    let is_plain = item.generics.params.is_empty() && item.supertraits.is_empty();
    is_plain.then(|| Trait { name: name.into(), path: path.clone(), boxed: None, methods })
}

fn name_boxed_traits(api: &mut Api, scope: Scope<'_>, exports: &BTreeMap<String, Definition<'_>>) {
    for (name, definition) in exports {
        let Item::Type(alias) = definition.item else { continue };
        let path = Scope { module: definition.module(), ..scope }.boxed_trait(&alias.ty);
        if let Some(policy) = api.traits.iter_mut().find(|policy| Some(&policy.path) == path.as_ref()) {
            policy.boxed = Some(name.clone());
        }
    }
}

fn add_impl(api: &mut Api, scope: Scope<'_>, block: &ItemImpl) -> Option<()> {
    let owner = scope.ty(&block.self_ty)?;
    let scope = Scope { owner: Some(&owner), ..scope };
    let Some((path, _)) = &block.trait_ else {
        for item in &block.items {
            add_associated_item(api, scope, item);
        }
        return Some(());
    };
    let name = path.segments.last()?.ident.to_string();
    let operation = name.strip_suffix("Assign").unwrap_or(&name);
    if let Some((_, symbol)) = OPERATORS.iter().find(|(known, _)| *known == operation) {
        let right = type_argument(path).map_or(Some(owner.clone()), |ty| scope.ty(ty))?;
        let (symbol, output) = match block.items.iter().find(|item| matches!(item, ImplItem::Type(_))) {
            Some(ImplItem::Type(output)) => (symbol.to_string(), Some(scope.ty(&output.ty)?)),
            _ => (format!("{symbol}="), None),
        };
        api.operators.push(Operator { symbol, left: owner, right, output });
    } else if type_argument(path).is_none() {
        let data = api.data.iter_mut().find(|data| data.name == owner)?;
        data.implements.push(name);
    }
    Some(())
}

fn add_associated_item(api: &mut Api, scope: Scope<'_>, item: &ImplItem) -> Option<()> {
    let owner = scope.owner.map(String::from);
    match item {
        ImplItem::Fn(method) if is_documented(&method.vis, &method.attrs) => {
            // A host function receives copies of its arguments, so it cannot change them.
            let signature = scope.signature(&method.sig)?;
            if signature.receiver != Some("&mut self") {
                api.functions.push(Function { owner, signature });
            }
        }
        ImplItem::Const(constant) if is_documented(&constant.vis, &constant.attrs) => {
            let (name, ty) = (constant.ident.to_string(), scope.ty(&constant.ty)?);
            api.constants.push(Constant { owner, name, ty });
        }
        _ => {}
    }
    Some(())
}
