//! Writes TeX formulas as Unicode text, such as `(λ × (1 − h)) / μ`.

use std::iter::Peekable;
use std::str::Chars;

/// Commands that stand for a value.
const LETTERS: &[(&str, &str)] = &[
    ("alpha", "α"),
    ("beta", "β"),
    ("delta", "δ"),
    ("Delta", "Δ"),
    ("ell", "ℓ"),
    ("infty", "∞"),
    ("lambda", "λ"),
    ("mu", "μ"),
    ("rho", "ρ"),
    ("sigma", "σ"),
    ("tau", "τ"),
];

/// Commands that go between two values.
const OPERATORS: &[(&str, &str)] = &[
    ("approx", "≈"),
    ("cdot", "×"),
    ("div", "÷"),
    ("ge", "≥"),
    ("gt", ">"),
    ("le", "≤"),
    ("lt", "<"),
    ("ne", "≠"),
    ("times", "×"),
    ("to", "→"),
];

/// Wide spaces, which separate equations, become line breaks.
///
/// # Errors
/// Fails on a command that has no text form.
pub(super) fn text(tex: &str) -> Result<String, String> {
    let text = group(&mut tex.chars().peekable()).map_err(|error| format!("in the formula “{tex}”, {error}"))?;
    Ok(text.lines().map(str::trim).collect::<Vec<_>>().join("\n"))
}

type Input<'a> = Peekable<Chars<'a>>;

enum Piece {
    Value(String),
    Operator(String),
    /// An opening bracket or a function's name.
    Prefix(String),
    /// A closing bracket, subscript or exponent.
    Suffix(String),
    Separator(&'static str),
    Space,
}

/// Reads up to a closing brace. Products get a sign, because `nbc` in upright letters reads as a word.
fn group(input: &mut Input<'_>) -> Result<String, String> {
    let (mut out, mut follows_value) = (String::new(), false);
    while let Some(first) = input.next().filter(|c| *c != '}') {
        let times = if follows_value { " × " } else { "" };
        let (text, is_value) = match piece(first, input)? {
            Piece::Value(text) => (format!("{times}{text}"), true),
            Piece::Prefix(text) => (format!("{times}{text}"), false),
            Piece::Suffix(text) => (text, true),
            Piece::Operator(sign) if follows_value => (format!(" {sign} "), false),
            Piece::Operator(sign) => (sign, false),
            Piece::Separator(text) => (text.into(), false),
            Piece::Space => continue,
        };
        out += &text;
        follows_value = is_value;
    }
    Ok(out)
}

fn piece(first: char, input: &mut Input<'_>) -> Result<Piece, String> {
    Ok(match first {
        '\\' => command(input)?,
        '{' => Piece::Value(group(input)?),
        '^' => Piece::Suffix(script('^', "⁰¹²³⁴⁵⁶⁷⁸⁹", &argument(input)?)),
        '_' => Piece::Suffix(script('_', "₀₁₂₃₄₅₆₇₈₉", &argument(input)?)),
        '(' | '[' => Piece::Prefix(first.into()),
        ')' | ']' | '.' | '!' | '\'' => Piece::Suffix(first.into()),
        '-' => Piece::Operator("−".into()),
        '+' | '=' | '<' | '>' | '/' => Piece::Operator(first.into()),
        ',' => Piece::Separator(", "),
        '0'..='9' => Piece::Value(format!("{first}{}", run(input, |c| c.is_ascii_digit() || *c == '.'))),
        _ if first.is_whitespace() => Piece::Space,
        _ if first.is_alphabetic() => Piece::Value(first.into()),
        _ => return Err(unsupported(&first.to_string())),
    })
}

fn command(input: &mut Input<'_>) -> Result<Piece, String> {
    let mut name = run(input, char::is_ascii_alphabetic);
    if name.is_empty() {
        name.extend(input.next());
    }
    let find = |table: &[(&str, &str)]| {
        table
            .iter()
            .find(|(known, _)| *known == name)
            .map(|(_, text)| (*text).to_owned())
    };
    Ok(match name.as_str() {
        "," | ";" | "!" | " " | "left" | "right" => Piece::Space,
        "quad" | "qquad" => Piece::Separator("\n"),
        "text" | "mathrm" => {
            let words = run(input, |c| *c != '}');
            input.next();
            Piece::Value(words.trim_start_matches('{').trim().into())
        }
        "frac" => {
            let fraction = format!("{} / {}", bracketed(&argument(input)?), bracketed(&argument(input)?));
            run(input, |c| c.is_whitespace());
            let ends_term = input.peek().is_none_or(|next| ",.+-=<>)}".contains(*next));
            Piece::Value(if ends_term { fraction } else { format!("({fraction})") })
        }
        "sqrt" => Piece::Value(format!("√{}", bracketed(&argument(input)?))),
        "min" | "max" => Piece::Prefix(name),
        "lceil" => Piece::Prefix("ceil(".into()),
        "lfloor" => Piece::Prefix("floor(".into()),
        "rceil" | "rfloor" => Piece::Suffix(")".into()),
        "%" => Piece::Suffix(name),
        _ => {
            let known = find(LETTERS)
                .map(Piece::Value)
                .or_else(|| find(OPERATORS).map(Piece::Operator));
            known.ok_or_else(|| unsupported(&format!("\\{name}")))?
        }
    })
}

/// A group in braces, or a single symbol.
fn argument(input: &mut Input<'_>) -> Result<String, String> {
    let first = input.find(|c| !c.is_whitespace()).ok_or("an argument is missing")?;
    if first.is_ascii_digit() {
        return Ok(first.into());
    }
    match piece(first, input)? {
        Piece::Value(text) => Ok(text),
        _ => Err("an argument needs braces".into()),
    }
}

fn run(input: &mut Input<'_>, belongs: impl Fn(&char) -> bool) -> String {
    std::iter::from_fn(|| input.next_if(&belongs)).collect()
}

/// Only digits are raised or lowered, because terminal fonts lack most such letters.
fn script(sign: char, digits: &str, text: &str) -> String {
    let small: Option<String> = text
        .chars()
        .map(|c| digits.chars().nth(c.to_digit(10)? as usize))
        .collect();
    small.unwrap_or_else(|| format!("{sign}{}", bracketed(text)))
}

fn bracketed(text: &str) -> String {
    if text.contains([' ', '−']) {
        format!("({text})")
    } else {
        text.into()
    }
}

fn unsupported(symbol: &str) -> String {
    format!(
        "“{symbol}” has no text form for `cargo learn`; rewrite the formula, or add one in crates/site/book/src/directives/plain/formula.rs"
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn formulas_keep_their_meaning() {
        for (tex, expected) in [
            (
                r"D_{\text{ops}} = \frac{\lambda\,(1-h)}{\mu\,\rho}, \qquad x",
                "D_ops = (λ × (1 − h)) / (μ × ρ),\nx",
            ),
            (r"\frac13 p^2", "(1 / 3) × p²"),
            (r"1 - e^{-m\lambda t}", "1 − e^(−m × λ × t)"),
            (r"e_0(1-s) + e_1 s", "e₀ × (1 − s) + e₁ × s"),
            (r"\lceil N/(\mu p) \rceil\,P", "ceil(N / (μ × p)) × P"),
            (r"2.5 \times \text{request rate} \ge 10.", "2.5 × request rate ≥ 10."),
        ] {
            assert_eq!(text(tex).unwrap(), expected);
        }
    }
}
