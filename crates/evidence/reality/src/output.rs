//! Formats terminal output and parses the reader's prediction intervals.

use crate::check::{Check, quantile};
use crate::report::{Report, Verdict};
use std::collections::BTreeMap;

/// `a, b and c`
pub(crate) fn list<'a>(items: impl IntoIterator<Item = &'a str>) -> String {
    let items: Vec<&str> = items.into_iter().collect();
    match items.as_slice() {
        [] => String::new(),
        [one] => (*one).into(),
        [first @ .., last] => format!("{} and {last}", first.join(", ")),
    }
}

/// Parses an interval in `unit`: `200..600`, `200 to 600 ms`, `200-600` or `0,5 1,5`. Any other unit or multiplier
/// is an error, because ignoring it would record a different prediction.
pub(crate) fn interval(text: &str, unit: &str) -> Result<(f64, f64), String> {
    if text.trim_start().starts_with(['-', '–']) {
        return Err("the lower bound cannot be negative".into());
    }
    let spaced = text.to_lowercase().replace("..", " ").replace(['-', '–'], " ");
    let (numbers, words): (Vec<&str>, Vec<&str>) = spaced
        .split_whitespace()
        .map(|word| word.trim_end_matches('.'))
        .map(|word| {
            word.strip_suffix(unit)
                .filter(|rest| rest.ends_with(|c: char| c.is_ascii_digit()))
                .unwrap_or(word)
        })
        .partition(|word| word.contains(|c: char| c.is_ascii_digit()));
    let spelt_out: &[&str] = match unit {
        "ms" => &["milliseconds"],
        "s" => &["seconds", "sec"],
        "%" => &["percent"],
        _ => &[],
    };
    let known =
        |word: &str| ["", "about", "from", "to", "between", "and", unit].contains(&word) || spelt_out.contains(&word);
    if let Some(word) = words.iter().find(|word| !known(word)) {
        let wanted = if unit.is_empty() {
            "without a unit".into()
        } else {
            format!("in {unit}")
        };
        return Err(format!("cannot read “{word}”; enter two numbers {wanted}"));
    }
    let numbers: Vec<f64> = numbers
        .into_iter()
        .map(quantity::number::parse)
        .collect::<Result<_, _>>()?;
    match numbers[..] {
        [low, high] if low <= high => Ok((low, high)),
        _ => Err("enter two numbers with the smaller first, such as 200..600".into()),
    }
}

/// ` with Redis 7.0.15 and etcd 3.4.23`, or nothing if there are no servers.
pub(crate) fn with_servers(versions: &BTreeMap<String, String>) -> String {
    let servers: Vec<String> = versions
        .iter()
        .map(|(name, version)| format!("{name} {version}"))
        .collect();
    if servers.is_empty() {
        String::new()
    } else {
        format!(" with {}", list(servers.iter().map(String::as_str)))
    }
}

/// The introduction printed before a check.
pub(crate) fn head(check: &Check, trials: u32, versions: &BTreeMap<String, String>) -> String {
    let with = with_servers(versions);
    let noun = if trials == 1 { "trial" } else { "trials" };
    format!(
        "\n{}  {}\n{}\nRunning {trials} {noun} ({}){with}. This takes about {:.0} s.",
        check.id,
        check.title,
        check.question,
        check.trial,
        (check.seconds)(trials)
    )
}

/// Lists a small sample in full, or summarises a larger one by three quantiles.
fn spread(values: &[f64], digits: usize, amount: impl Fn(f64) -> String) -> String {
    if values.len() <= 12 {
        let mut sorted = values.to_vec();
        sorted.sort_by(f64::total_cmp);
        let words: Vec<String> = sorted.iter().map(|value| format!("{value:.digits$}")).collect();
        return format!("individual values: {}", list(words.iter().map(String::as_str)));
    }
    let up_to = |share| amount(quantile(values, share));
    format!(
        "{} values: p10 {}, median {}, p90 {}",
        values.len(),
        up_to(0.1),
        up_to(0.5),
        up_to(0.9)
    )
}

/// Tabulates the reader's prediction, the models' predictions and the measurement.
pub(crate) fn comparison(check: &Check, report: &Report) -> String {
    let row = |yours: &str, model: &str, machine: &str| format!("{yours:>24}{model:>24}{machine:>24}");
    let mark = |inside: bool| if inside { "✓" } else { "✗" };
    let mut lines = vec![String::new(), row("your prediction", "model prediction", "measured")];
    for answer in &report.answers {
        let amount = |value: f64| {
            let space = if answer.unit == "%" { "" } else { " " };
            format!("{value:.*}{space}{}", answer.digits, answer.unit)
                .trim_end()
                .to_string()
        };
        let between = |(low, high): (f64, f64)| match low == high {
            true => amount(low),
            false => format!("{low:.*} to {}", answer.digits, amount(high)),
        };
        let yours = answer.yours.map_or(String::new(), |(low, high)| {
            format!(
                "{} {}",
                between((low, high)),
                mark((low..=high).contains(&answer.machine))
            )
        });
        lines.push(answer.text.clone());
        if let Some(model) = answer.models.first() {
            let expected = format!("{} {}", between((model.low, model.high)), mark(answer.holds()));
            lines.push(row(&yours, &expected, &amount(answer.machine)));
        }
        for other in answer.models.iter().skip(1) {
            lines.push(format!(
                "    {} {}  {}",
                mark(other.holds(answer.machine)),
                between((other.low, other.high)),
                other.model
            ));
        }
        if let Some(values) = report.samples.get(&answer.values).filter(|v| v.len() > 1) {
            lines.push(format!("    {}", spread(values, answer.digits, amount)));
        }
        if !answer.judged {
            lines.push("    exploratory: does not affect the result, because this close to a tipping point machines differ too much".into());
        }
    }
    lines.push(String::new());
    match report.verdict() {
        Verdict::InBand => {
            lines.push("IN BAND: the measurements are within the predicted intervals. This run does not refute the model, but cannot prove it either.".into());
            lines.push(format!("Limits of this experiment: {}", check.limitations));
        }
        Verdict::OutOfBand => {
            lines.push(
                "OUT OF BAND: at least one measurement is outside the predicted interval. Unless this was chance, one of these assumptions is false on this machine or the list is incomplete:"
                    .into(),
            );
            lines.extend(check.assumes.iter().map(|assumption| format!("  · {assumption}")));
        }
    }
    lines.join("\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_interval_is_read_however_it_is_typed() {
        for text in ["200..600", "200 600", "200 to 600 ms", " 200-600\n", "200. .. 600.0"] {
            assert_eq!(interval(text, "ms"), Ok((200.0, 600.0)), "{text:?}");
        }
        assert_eq!(interval("0,5 to 1,5", "ms"), Ok((0.5, 1.5)));
        assert!(
            interval("1,200 2,400", "ms")
                .unwrap_err()
                .contains("could mean 1.2 or 1200")
        );
        for text in ["", "200", "600..200", "1..2..3", "a lot", "10k..20k"] {
            assert!(interval(text, "ms").is_err(), "{text:?}");
        }
    }

    #[test]
    fn units_multipliers_and_signs_are_never_dropped() {
        for (text, unit, error) in [
            ("1 to 2 s", "ms", "“s”; enter two numbers in ms"),
            ("500 to 900 ms", "s", "“ms”; enter two numbers in s"),
            ("1 to 2 thousand", "writes", "“thousand”"),
            ("1 in 20", "%", "“in”"),
            ("-5..10", "%", "negative"),
        ] {
            assert!(interval(text, unit).unwrap_err().contains(error), "{text}");
        }
        assert_eq!(interval("5%-10%", "%"), Ok((5.0, 10.0)));
        assert_eq!(interval("Between 1 and 2 seconds.", "s"), Ok((1.0, 2.0)));
    }

    #[test]
    fn lists_read_as_people_write_them() {
        assert_eq!(list(["R1"]), "R1");
        assert_eq!(list(["R1", "R2", "R3"]), "R1, R2 and R3");
    }
}
