//! Parses an entry's tolerance.

use crate::entry::Tolerance;
use quantity::{Notation, Quantity, Unit};

/// Reads `relative 3%`, `absolute 0.5 ms`, `exact`, `at least`, `at most`, `contrast 20%`, `information`.
pub(crate) fn read(words: &str, published: Option<&Quantity>) -> Result<Tolerance, String> {
    let forms = "write \"exact\", \"relative 3%\", \"absolute 0.5 ms\", \"at least\", \"at most\", \"contrast 20%\" or \"information\"";
    let (kind, amount) = words.split_once(' ').unwrap_or((words, ""));
    let share = |what: &str| {
        let share = Quantity::parse(amount, Notation::English)
            .ok()
            .and_then(|q| q.unit.convert(q.value, &Unit::share()))
            .filter(|s| *s > 0.0);
        share.ok_or_else(|| {
            format!("“{words}”: {what} needs a percentage of the published value, for example \"{what} 3%\"")
        })
    };
    let read = match (kind, amount) {
        ("information", "") => Tolerance::Information,
        ("exact", "") => Tolerance::Exact,
        ("at", "least") => Tolerance::AtLeast,
        ("at", "most") => Tolerance::AtMost,
        ("relative", _) => Tolerance::Relative(share("relative")?),
        ("contrast", _) => Tolerance::Contrast(share("contrast")?),
        ("absolute", _) => {
            let of = published.map(|p| p.unit.clone()).unwrap_or_else(Unit::share);
            let amount = Quantity::parse(amount, Notation::English)
                .ok()
                .and_then(|q| q.unit.convert(q.value, &of))
                .filter(|a| *a >= 0.0);
            let amount = amount
                .ok_or_else(|| format!("“{words}”: the amount needs a unit compatible with the published value"))?;
            Tolerance::Absolute(amount)
        }
        _ => return Err(format!("“{words}” is not a valid tolerance: {forms}")),
    };
    match (&read, published) {
        (Tolerance::Information, Some(_)) => {
            Err("\"information\" cannot have a published value; remove the value or choose another tolerance".into())
        }
        (Tolerance::Information, None) => Ok(read),
        (_, None) => Err(format!(
            "“{words}” needs a published value; if there is none, use \"information\""
        )),
        (Tolerance::Relative(_) | Tolerance::Contrast(_), Some(p)) if p.value == 0.0 => {
            Err("a percentage of 0 is always 0; use \"absolute\" with an amount".into())
        }
        _ => Ok(read),
    }
}
