//! The supported macros.

use super::Checker;
use super::obligations::Condition;
use crate::error::{Position, Result, at, doubtful, invalid, unsupported};
use crate::ir::{Arm, Expr, ExprKind, Format, Pattern, Piece, Spec, Style};
use crate::operators::{Comparison, Operator};
use crate::spelling::suggestion;
use crate::traits::Trait;
use crate::types::{BOOL, Head, NEVER, Type, UNIT};
use syn::Token;
use syn::parse::ParseStream;
use syn::punctuated::Punctuated;
use syn::spanned::Spanned;

impl Checker<'_> {
    pub(super) fn macro_call(&mut self, call: &syn::Macro) -> Result<Expr> {
        let position = at(&call.path);
        let name = call.path.get_ident().map(ToString::to_string).unwrap_or_default();
        match name.as_str() {
            "matches" => self.matches(call, position),
            "vec" => self.vec(call, position),
            "println" | "eprintln" => self.print(&arguments(call)?, true, position),
            "print" | "eprint" => self.print(&arguments(call)?, false, position),
            "dbg" => self.dbg(&arguments(call)?, position),
            "assert" | "assert_eq" | "assert_ne" => self.assertion(&name, call, position),
            // These expand to an `if`, so later code cannot rely on what they do.
            "debug_assert" | "debug_assert_eq" | "debug_assert_ne" => {
                let assertion =
                    self.conditionally(|checker| checker.assertion(&name["debug_".len()..], call, position))?;
                Ok(Expr::branch(
                    Expr::bool(true, position),
                    assertion,
                    Expr::unit(position),
                    UNIT,
                    position,
                ))
            }
            "panic" => match &arguments(call)?[..] {
                [] => self.panic("explicit panic", &[], position),
                message => self.panic("", message, position),
            },
            "todo" => self.panic("not yet implemented", &arguments(call)?, position),
            "unimplemented" => self.panic("not implemented", &arguments(call)?, position),
            "unreachable" => self.panic("internal error: entered unreachable code", &arguments(call)?, position),
            "" => unsupported(position, "this macro"),
            _ => match suggestion(
                &name,
                ["println", "matches", "assert", "assert_eq", "panic", "todo", "vec"],
            )
            .as_str()
            {
                "" => unsupported(position, crate::gaps::item(&format!("{name}!"))),
                advice => doubtful(position, format!("cannot find the macro `{name}`{advice}")),
            },
        }
    }

    /// Expands to `match value { value => { eprintln!(…); value } }`.
    fn dbg(&mut self, args: &[syn::Expr], position: Position) -> Result<Expr> {
        let [syntax] = args else {
            return unsupported(position, "`dbg!` with anything but one argument");
        };
        let value = self.infer(syntax)?;
        let ty = value.ty.clone();
        self.require(Condition::Implements(ty.clone(), Trait::Debug), position);
        let local = self.declare_hidden(&ty, position);
        let label = format!(
            "[{}:{}] {} = ",
            position.line,
            position.column,
            syntax.span().source_text().unwrap_or_default()
        );
        let spec = Spec { style: Style::PrettyDebug, ..Spec::default() };
        let format = Format {
            pieces: vec![Piece::Text(label), Piece::Argument(0, spec), Piece::Text("\n".into())],
            args: vec![self.variable(local, position).borrowed()],
        };
        let statements = vec![Expr::new(ExprKind::Print(format), UNIT, position)];
        let body = self
            .variable(local, position)
            .wrap(|result| ExprKind::Block { statements, result }, ty.clone());
        let arm = Arm { pattern: Pattern::Bind { local, by_ref: false }, guard: None, body };
        Ok(value.wrap(|value| ExprKind::Match(value, vec![arm]), ty))
    }

    fn assertion(&mut self, name: &str, call: &syn::Macro, position: Position) -> Result<Expr> {
        let args = arguments(call)?;
        match name {
            "assert_eq" => self.assert_comparison(Comparison::Eq, &args, position),
            "assert_ne" => self.assert_comparison(Comparison::Ne, &args, position),
            _ => self.assert(&args, position),
        }
    }

    fn matches(&mut self, call: &syn::Macro, position: Position) -> Result<Expr> {
        let (value, pattern, guard) = call.parse_body_with(|input: ParseStream| {
            let value: syn::Expr = input.parse()?;
            input.parse::<Token![,]>()?;
            let pattern = syn::Pat::parse_multi_with_leading_vert(input)?;
            let guard: Option<syn::Expr> = input
                .parse::<Option<Token![if]>>()?
                .map(|_| input.parse())
                .transpose()?;
            input.parse::<Option<Token![,]>>()?;
            Ok((value, pattern, guard))
        })?;
        let value = self.infer(&value)?;
        let matched = self.scoped(|checker| {
            let pattern = checker.pattern(&pattern, &value.ty, checker.visible.len())?;
            Ok(Arm { pattern, guard: checker.guard(guard.as_ref())?, body: Expr::bool(true, position) })
        })?;
        let otherwise = Arm { pattern: Pattern::Wildcard, guard: None, body: Expr::bool(false, position) };
        Ok(Expr::new(
            ExprKind::Match(value.into(), vec![matched, otherwise]),
            BOOL,
            position,
        ))
    }

    fn vec(&mut self, call: &syn::Macro, position: Position) -> Result<Expr> {
        let repeated = call
            .parse_body_with(|input: ParseStream| Ok((input.parse()?, input.parse::<Token![;]>()?, input.parse()?)));
        if let Ok((item, _, length)) = repeated {
            return self.repeat(&item, &length, Head::Vec, Trait::Clone);
        }
        let ty = Head::Vec.of(self.inference.fresh());
        self.list(&arguments(call)?, ty, position)
    }

    fn print(&mut self, args: &[syn::Expr], ends_line: bool, position: Position) -> Result<Expr> {
        if args.is_empty() && !ends_line {
            return invalid(position, "this macro needs a format string");
        }
        let mut format = self.format(args)?;
        if ends_line {
            format.pieces.push(Piece::Text("\n".into()));
        }
        Ok(Expr::new(ExprKind::Print(format), UNIT, position))
    }

    /// A panic whose message is `prefix`, `message` or both.
    fn panic(&mut self, prefix: &str, message: &[syn::Expr], position: Position) -> Result<Expr> {
        let mut format = self.conditionally(|checker| checker.format(message))?;
        let separator = if prefix.is_empty() || message.is_empty() {
            ""
        } else {
            ": "
        };
        format.pieces.insert(0, Piece::Text(format!("{prefix}{separator}")));
        Ok(Expr::new(ExprKind::Panic(format), NEVER, position))
    }

    fn assert(&mut self, args: &[syn::Expr], position: Position) -> Result<Expr> {
        let [condition, message @ ..] = args else {
            return invalid(position, "this macro needs a condition");
        };
        let text = condition.span().source_text().unwrap_or_default();
        let prefix = if message.is_empty() {
            format!("assertion failed: {text}")
        } else {
            String::new()
        };
        // The macro negates its condition, which also works for `&bool`.
        let condition = self.check(condition, &BOOL).map_err(crate::Error::uncertain)?;
        Ok(Expr::branch(
            condition,
            Expr::unit(position),
            self.panic(&prefix, message, position)?,
            UNIT,
            position,
        ))
    }

    /// Expands to `match (&left, &right) { (left, right) => if *left == *right {} else { panic!(…) } }`.
    fn assert_comparison(&mut self, comparison: Comparison, args: &[syn::Expr], position: Position) -> Result<Expr> {
        let [left, right, message @ ..] = args else {
            return invalid(position, "this macro needs two values");
        };
        let operands = vec![self.infer(left)?.borrowed(), self.infer(right)?.borrowed()];
        let ty = Type::tuple(operands.iter().map(|operand| operand.ty.clone()).collect());
        let locals = [0, 1].map(|index| self.declare_hidden(&ty.args[index], position));
        let [left, right] = locals.map(|local| self.variable(local, position).dereferenced());
        let condition = self.operation(Operator::Compare(comparison), left, right, position)?;

        let symbol = if comparison == Comparison::Eq { "==" } else { "!=" };
        let mut failure = self.panic(&format!("assertion `left {symbol} right` failed"), message, position)?;
        let ExprKind::Panic(format) = &mut failure.kind else {
            unreachable!("`panic` makes a panic")
        };
        for (label, local) in ["\n  left: ", "\n right: "].into_iter().zip(locals) {
            let spec = Spec { style: Style::Debug, ..Spec::default() };
            format
                .pieces
                .extend([Piece::Text(label.into()), Piece::Argument(format.args.len(), spec)]);
            format.args.push(self.variable(local, position));
            self.require(
                Condition::Implements(self.locals[local].ty.clone(), Trait::Debug),
                position,
            );
        }
        let arm = Arm {
            pattern: Pattern::Variant(0, locals.map(|local| Pattern::Bind { local, by_ref: false }).into()),
            guard: None,
            body: Expr::branch(condition, Expr::unit(position), failure, UNIT, position),
        };
        Ok(Expr::record(0, operands, ty, position).wrap(|operands| ExprKind::Match(operands, vec![arm]), UNIT))
    }
}

fn arguments(call: &syn::Macro) -> Result<Vec<syn::Expr>> {
    Ok(call
        .parse_body_with(Punctuated::<syn::Expr, Token![,]>::parse_terminated)?
        .into_iter()
        .collect())
}
