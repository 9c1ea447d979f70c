//! Formats results with enough digits to compare them with published values.

use quantity::{Quantity, Unit};

/// Wraps a bare TOML number as a quantity.
pub(crate) fn plain(value: f64) -> Quantity {
    let digits = value
        .to_string()
        .split_once('.')
        .map_or(0, |(_, decimals)| decimals.len());
    let as_stated = figures::number(value, digits, "");
    Quantity { value, unit: Unit::parse(""), unit_words: String::new(), digits, as_stated }
}

/// Formats a value in the same unit as `stated`, with two more digits.
pub(crate) fn like(stated: &Quantity, value: f64) -> String {
    // A tiny published value has many decimal places, which would be noise in a much larger result.
    let excess = (magnitude(value) - magnitude(stated.value) - 1).max(0);
    let digits = (stated.digits + 2).saturating_sub(excess as usize).min(20);
    match stated.unit_words.as_str() {
        // A proportion such as `1 in 10,000` is shown as a percentage.
        "" if stated.unit == Unit::share() => show(value * 100.0, 2, "%"),
        words => match words.strip_prefix('$') {
            Some(rest) => format!("${}{rest}", show(value, digits, "")),
            None => show(value, digits, words),
        },
    }
}

/// The power of ten of the leading digit.
fn magnitude(value: f64) -> i32 {
    if value.is_normal() {
        value.abs().log10().floor() as i32
    } else {
        0
    }
}

/// Formats a value with at least `digits` decimal places or four significant digits, without trailing zeros.
pub(crate) fn show(value: f64, digits: usize, unit: &str) -> String {
    let mut digits = match magnitude(value) {
        3.. => 0,
        power => digits.max((3 - power) as usize),
    };
    // Just below 100%, the shortfall is what matters, so show two digits of it.
    if unit == "%" && (1e-12..1.0).contains(&(100.0 - value)) {
        digits = digits.max((1 - magnitude(100.0 - value)) as usize);
    }
    let trim = |text: &str| text.trim_end_matches('0').trim_end_matches('.').to_owned();
    let text = match format!("{value:.3e}").split_once('e') {
        _ if value == 0.0 => "0".into(),
        Some((mantissa, exponent)) if !(1e-9..1e15).contains(&value.abs()) => format!("{}e{exponent}", trim(mantissa)),
        _ if digits == 0 => figures::number(value, 0, ""),
        _ => trim(&figures::number(value, digits, "")),
    };
    match unit {
        "" | "%" | "×" => format!("{text}{unit}"),
        _ => format!("{text}\u{202f}{unit}"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;
    use quantity::Notation;

    proptest! {
        #![proptest_config(test_support::cases(500))]

        #[test]
        fn any_value_is_printed_briefly(stated: f64, value in prop::num::f64::ANY) {
            prop_assert!(like(&plain(stated), value).len() < 40);
        }

        #[test]
        fn printed_values_parse_back(mantissa in -10.0..10.0, power in -20..20, unit in "|%|ms|GB|per second|a year") {
            let value = mantissa * 10_f64.powi(power);
            let parsed = Quantity::parse(&show(value, 0, &unit), Notation::English).unwrap();
            prop_assert!((parsed.value_in(&unit).unwrap() - value).abs() <= 5e-4 * value.abs());
        }
    }

    #[test]
    fn a_recomputed_value_has_the_digits_to_compare() {
        let print = |stated: &str, value: f64| {
            like(&Quantity::parse(stated, Notation::English).unwrap(), value).replace('\u{202f}', " ")
        };
        assert_eq!(print("63 %", 63.396_77), "63.4%");
        assert_eq!(print("99.99 %", 99.999_614), "99.99961%");
        assert_eq!(print("0.0000000000000001 %", 63.396_765_872_677), "63.4%");
        assert_eq!(print("1e-16", 1.234_56e-16), "1.235e-16");
        assert_eq!(print("100 %", 99.9999), "99.9999%");
        assert_eq!(print("100 %", 99.986), "99.986%");
        assert_eq!(print("0.150 %", 0.156_709), "0.15671%");
        assert_eq!(print("74 ms", 53.4003), "53.4 ms");
        assert_eq!(print("64", 64.0), "64");
        assert_eq!(print("1451 min", 1451.0), "1,451 min");
        assert_eq!(print("3,000,000", 2_995_654.9), "2,995,655");
        assert_eq!(print("1 in 5", 0.181_273), "18.13%");
        assert_eq!(print("0", -0.0), "0");
        assert_eq!(print("$7,700 a month", 7722.2), "$7,722 a month");
        assert_eq!(print("0.0001", 0.000_012_345), "0.00001234");
        assert_eq!(print("2.5 billion a day", 2.4981), "2.498 billion a day");
    }
}
