//! Finds what each attribute is attached to. syn also parses attributes in places where stable rustc rejects them.

use crate::error::{Position, at};
use std::collections::BTreeMap;
use syn::parse::ParseStream;
use syn::visit::{self, Visit};
use syn::{Expr, Item, Pat, Token};

/// What an attribute is attached to.
#[derive(Clone, PartialEq)]
pub(super) enum Site {
    File,
    /// These two have the item's name.
    Function(String),
    Type(String),
    OtherItem,
    Variant,
    Field,
    Parameter,
    /// A statement that ends with `;`, a match arm, or a field in a struct literal or pattern.
    Code,
    /// Any other statement, the value of a block, or an element of a list.
    Expression,
}

/// The site of each attribute that is in a place where rustc allows one, by the position of its `#`.
#[derive(Default)]
pub(super) struct Sites(pub(super) BTreeMap<Position, Site>);

impl Sites {
    pub(super) fn of(file: &syn::File) -> Sites {
        let mut sites = Sites::default();
        sites.add(&file.attrs, Site::File);
        sites.visit_file(file);
        sites
    }

    fn add(&mut self, attributes: &[syn::Attribute], site: Site) {
        for attribute in attributes {
            self.0.insert(at(&attribute.pound_token.span), site.clone());
        }
    }

    /// An expression can have attributes only as a statement, as the value of a block or in a list. Even there, one
    /// before an infix operator would belong to the left operand.
    fn add_expression(&mut self, expr: &Expr, site: Site) {
        let attributes = match expr {
            Expr::Array(syn::ExprArray { attrs, .. })
            | Expr::Block(syn::ExprBlock { attrs, .. })
            | Expr::Break(syn::ExprBreak { attrs, .. })
            | Expr::Call(syn::ExprCall { attrs, .. })
            | Expr::Closure(syn::ExprClosure { attrs, .. })
            | Expr::Continue(syn::ExprContinue { attrs, .. })
            | Expr::Field(syn::ExprField { attrs, .. })
            | Expr::ForLoop(syn::ExprForLoop { attrs, .. })
            | Expr::If(syn::ExprIf { attrs, .. })
            | Expr::Index(syn::ExprIndex { attrs, .. })
            | Expr::Lit(syn::ExprLit { attrs, .. })
            | Expr::Loop(syn::ExprLoop { attrs, .. })
            | Expr::Macro(syn::ExprMacro { attrs, .. })
            | Expr::Match(syn::ExprMatch { attrs, .. })
            | Expr::MethodCall(syn::ExprMethodCall { attrs, .. })
            | Expr::Paren(syn::ExprParen { attrs, .. })
            | Expr::Path(syn::ExprPath { attrs, .. })
            | Expr::Reference(syn::ExprReference { attrs, .. })
            | Expr::Repeat(syn::ExprRepeat { attrs, .. })
            | Expr::Return(syn::ExprReturn { attrs, .. })
            | Expr::Struct(syn::ExprStruct { attrs, .. })
            | Expr::Try(syn::ExprTry { attrs, .. })
            | Expr::Tuple(syn::ExprTuple { attrs, .. })
            | Expr::Unary(syn::ExprUnary { attrs, .. })
            | Expr::While(syn::ExprWhile { attrs, .. }) => attrs,
            _ => return,
        };
        self.add(attributes, site);
    }

    fn add_closure_parameter(&mut self, pattern: &Pat) {
        if let Pat::Ident(syn::PatIdent { attrs, .. })
        | Pat::Reference(syn::PatReference { attrs, .. })
        | Pat::Struct(syn::PatStruct { attrs, .. })
        | Pat::Tuple(syn::PatTuple { attrs, .. })
        | Pat::TupleStruct(syn::PatTupleStruct { attrs, .. })
        | Pat::Type(syn::PatType { attrs, .. })
        | Pat::Wild(syn::PatWild { attrs, .. }) = pattern
        {
            self.add(attrs, Site::Parameter);
        }
    }
}

impl Visit<'_> for Sites {
    /// An attribute's own value has no sites.
    fn visit_attribute(&mut self, _: &syn::Attribute) {}

    /// This includes the items that the subset lacks, so that the error is about the item.
    fn visit_item(&mut self, item: &Item) {
        match item {
            Item::Fn(function) => self.add(&function.attrs, Site::Function(function.sig.ident.to_string())),
            Item::Struct(syn::ItemStruct { attrs, ident, .. }) | Item::Enum(syn::ItemEnum { attrs, ident, .. }) => {
                self.add(attrs, Site::Type(ident.to_string()))
            }
            Item::Const(syn::ItemConst { attrs, .. })
            | Item::Impl(syn::ItemImpl { attrs, .. })
            | Item::Macro(syn::ItemMacro { attrs, .. })
            | Item::Mod(syn::ItemMod { attrs, .. })
            | Item::Static(syn::ItemStatic { attrs, .. })
            | Item::Trait(syn::ItemTrait { attrs, .. })
            | Item::Type(syn::ItemType { attrs, .. })
            | Item::Use(syn::ItemUse { attrs, .. }) => self.add(attrs, Site::OtherItem),
            _ => {}
        }
        visit::visit_item(self, item);
    }

    fn visit_impl_item(&mut self, item: &syn::ImplItem) {
        match item {
            syn::ImplItem::Fn(method) => self.add(&method.attrs, Site::Function(method.sig.ident.to_string())),
            syn::ImplItem::Const(syn::ImplItemConst { attrs, .. })
            | syn::ImplItem::Type(syn::ImplItemType { attrs, .. }) => self.add(attrs, Site::OtherItem),
            _ => {}
        }
        visit::visit_impl_item(self, item);
    }

    fn visit_trait_item_fn(&mut self, method: &syn::TraitItemFn) {
        self.add(&method.attrs, Site::Function(method.sig.ident.to_string()));
        visit::visit_trait_item_fn(self, method);
    }

    fn visit_variant(&mut self, variant: &syn::Variant) {
        self.add(&variant.attrs, Site::Variant);
        visit::visit_variant(self, variant);
    }

    fn visit_field(&mut self, field: &syn::Field) {
        self.add(&field.attrs, Site::Field);
    }

    fn visit_fn_arg(&mut self, parameter: &syn::FnArg) {
        let (syn::FnArg::Receiver(syn::Receiver { attrs, .. }) | syn::FnArg::Typed(syn::PatType { attrs, .. })) =
            parameter;
        self.add(attrs, Site::Parameter);
        visit::visit_fn_arg(self, parameter);
    }

    fn visit_stmt(&mut self, statement: &syn::Stmt) {
        match statement {
            syn::Stmt::Local(syn::Local { attrs, .. }) | syn::Stmt::Macro(syn::StmtMacro { attrs, .. }) => {
                self.add(attrs, Site::Code)
            }
            syn::Stmt::Expr(expr, Some(_)) => self.add_expression(expr, Site::Code),
            syn::Stmt::Expr(expr, None) => self.add_expression(expr, Site::Expression),
            syn::Stmt::Item(_) => {}
        }
        visit::visit_stmt(self, statement);
    }

    fn visit_expr(&mut self, expr: &Expr) {
        match expr {
            Expr::Array(syn::ExprArray { elems: list, .. })
            | Expr::Tuple(syn::ExprTuple { elems: list, .. })
            | Expr::Call(syn::ExprCall { args: list, .. })
            | Expr::MethodCall(syn::ExprMethodCall { args: list, .. }) => list
                .iter()
                .for_each(|element| self.add_expression(element, Site::Expression)),
            Expr::Struct(literal) => literal
                .fields
                .iter()
                .for_each(|field| self.add(&field.attrs, Site::Code)),
            Expr::Match(choice) => choice.arms.iter().for_each(|arm| self.add(&arm.attrs, Site::Code)),
            Expr::Closure(closure) => closure
                .inputs
                .iter()
                .for_each(|input| self.add_closure_parameter(input)),
            _ => {}
        }
        visit::visit_expr(self, expr);
    }

    fn visit_field_pat(&mut self, field: &syn::FieldPat) {
        self.add(&field.attrs, Site::Code);
        visit::visit_field_pat(self, field);
    }

    /// syn leaves a macro's arguments as tokens. Those that are not expressions are left without sites.
    fn visit_macro(&mut self, call: &syn::Macro) {
        let mut is_list = call.path.is_ident("vec");
        let _ = call.parse_body_with(|input: ParseStream| {
            while !input.is_empty() {
                let argument: Expr = input.parse()?;
                is_list &= input.parse::<Option<Token![;]>>()?.is_none();
                if is_list {
                    self.add_expression(&argument, Site::Expression);
                }
                self.visit_expr(&argument);
                input.parse::<Option<Token![,]>>()?;
            }
            Ok(())
        });
    }
}
