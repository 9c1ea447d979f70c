//! Generates the function that declares a design's API to the interpreter.

use super::model::{Api, Constant, Data, Function, INTO_F64, Operator, Trait, Variant, code};
use proc_macro2::TokenStream;
use quote::quote;
use syn::Member;

/// `fn host()`, for the module that answers import as `path`.
pub(super) fn function(api: &Api, path: &str) -> TokenStream {
    let aliases = api.aliases.iter().map(|(name, ty)| format!("type {name} = {ty};"));
    let types = api.data.iter().map(declare_data).chain(aliases);
    let types: String = types.chain(api.traits.iter().map(declare_trait)).collect();
    let boxed = api.traits.iter().filter_map(|policy| {
        let (alias, name) = (policy.boxed.as_ref()?, &policy.name);
        Some(quote!(host.boxed_trait(#alias, #name)?;))
    });
    let functions = api.functions.iter().map(bind_function);
    let constants = api.constants.iter().map(bind_constant);
    let operators = api.operators.iter().map(bind_operator);
    let impls = api
        .data
        .iter()
        .flat_map(|data| data.implements.iter().map(|name| bind_impl(&data.name, name)));
    quote! {
        fn host() -> Result<interpreter::Host, interpreter::Error> {
            let mut host = interpreter::Host::new(#path);
            host.types(#types)?;
            #(#boxed)*
            #(#functions)*
            #(#constants)*
            #(#operators)*
            #(#impls)*
            Ok(host)
        }
    }
}

fn declare_data(data: &Data) -> String {
    // Types that contain this one can derive these traits only if it lists them. `bind_impl` then overrides them.
    let by_hand = data.implements.iter();
    let by_hand = by_hand.filter(|name| ["Debug", "PartialEq"].contains(&name.as_str()));
    let derives: Vec<_> = data.derives.iter().chain(by_hand).map(String::as_str).collect();
    let name = &data.name;
    let body = if data.is_time() {
        format!("struct {name}(u64);")
    } else if data.is_enum {
        let variants = data.variants.iter().map(|variant| {
            let default = if variant.is_default { "#[default] " } else { "" };
            format!("{default}{}{},", variant.name, declare_fields(variant, "", false))
        });
        format!("enum {name} {{ {} }}", variants.collect::<String>())
    } else {
        let fields = declare_fields(&data.variants[0], "pub ", data.has_private_fields);
        let end = if fields.ends_with('}') { "" } else { ";" };
        format!("struct {name}{fields}{end}")
    };
    format!("#[derive({})] {body}\n", derives.join(", "))
}

/// One extra field stands for all the private ones.
fn declare_fields(variant: &Variant, visibility: &str, has_private_fields: bool) -> String {
    let fields = variant.fields.iter().map(|(member, ty)| match member {
        Member::Named(name) => format!("{visibility}{name}: {ty},"),
        Member::Unnamed(_) => format!("{visibility}{ty},"),
    });
    let fields: String = fields.collect();
    match (variant.fields.first(), has_private_fields) {
        (None, false) => String::new(),
        (Some((Member::Unnamed(_), _)), false) => format!("({fields})"),
        (Some((Member::Unnamed(_), _)), true) => format!("({fields} ())"),
        (_, false) => format!(" {{ {fields} }}"),
        (_, true) => format!(" {{ {fields} private: () }}"),
    }
}

fn declare_trait(policy: &Trait) -> String {
    let methods = policy.methods.iter().map(|method| {
        let body = if method.has_default { " {}" } else { ";" };
        format!("{}{body}", method.signature)
    });
    format!("trait {} {{ {} }}\n", policy.name, methods.collect::<String>())
}

fn bind_function(Function { owner, signature }: &Function) -> TokenStream {
    let receiver = signature.receiver.zip(owner.as_ref());
    let receiver = receiver.map(|(receiver, owner)| receiver.replace("self", owner));
    let types = receiver.iter().chain(signature.params.iter().map(|(_, ty)| ty));
    let arguments = types.enumerate().map(|(index, ty)| argument(index, ty));
    let (owner, path) = locate(owner, &signature.name);
    let signature = signature.to_string();
    quote!(host.function(#owner, #signature, |args| #path(#(#arguments),*).to_value())?;)
}

fn bind_constant(Constant { owner, name, ty }: &Constant) -> TokenStream {
    let (owner, path) = locate(owner, name);
    quote!(host.constant(#owner, #name, #ty, |_| #path.to_value())?;)
}

fn bind_operator(Operator { symbol, left, right, output }: &Operator) -> TokenStream {
    let (first, operator, second) = (argument(0, left), code(symbol), argument(1, right));
    let value = match output {
        Some(_) => quote!((#first #operator #second)),
        None => quote!({ let mut target = #first; target #operator #second; target }),
    };
    let output = output.as_ref().unwrap_or(left);
    quote!(host.operator(#symbol, [#left, #right, #output], |args| ToValue::to_value(&#value))?;)
}

/// Binds the real implementation of a standard trait. Answers cannot use other traits.
fn bind_impl(owner: &str, name: &str) -> TokenStream {
    let ty = code(owner);
    let format = |name: TokenStream| quote!(|value, f| std::fmt::#name::fmt(&#ty::from_value(value), f));
    let (display, debug) = (format(quote!(Display)), format(quote!(Debug)));
    let default = format!("fn default() -> {owner}");
    let (left, right) = (argument(0, owner), argument(1, owner));
    match name {
        "Display" => quote!(host.display(#owner, #display)?;),
        "Debug" => quote!(host.debug(#owner, #debug)?;),
        "Sum" => quote!(host.sum(#owner)?;),
        "Default" => quote!(host.function(Some(#owner), #default, |_| #ty::default().to_value())?;),
        "PartialEq" => quote!(host.operator("==", [#owner, #owner, "bool"], |args| (#left == #right).to_value())?;),
        _ => TokenStream::new(),
    }
}

/// The `owner` argument of a declaration, and the item's Rust path.
fn locate(owner: &Option<String>, name: &str) -> (TokenStream, TokenStream) {
    match owner {
        Some(owner) => (quote!(Some(#owner)), code(format!("{owner}::{name}"))),
        None => (quote!(None), code(name)),
    }
}

/// Converts a host function's argument to the parameter's type.
fn argument(index: usize, ty: &str) -> TokenStream {
    let value = quote!(&args[#index]);
    let (borrow, owned) = match ty.strip_prefix('&') {
        _ if ty == INTO_F64 => return quote!(convert::number(#value)),
        Some(slice) if slice.starts_with('[') && !slice.contains(';') => {
            (quote!(&), code(format!("Vec<{}>", &slice[1..slice.len() - 1])))
        }
        Some(target) => (quote!(&), code(target)),
        None => (quote!(), code(ty)),
    };
    quote!(#borrow <#owned as FromValue>::from_value(#value))
}
