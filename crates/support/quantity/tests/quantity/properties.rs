//! Property tests: printed values parse back, and no part of the input that affects the value is dropped.

use crate::is_close;
use proptest::prelude::*;
use proptest::sample::select;
use quantity::{Billing, Price, Slo, number};

type Parser = fn(&str) -> Result<f64, String>;

/// Each parser, with a template in which `#` stands for a number in the base unit.
const FORMS: &[(Parser, &str)] = &[
    (quantity::factor, "#"),
    (quantity::seconds, "# s"),
    (quantity::bytes, "# bytes"),
    (quantity::per_second, "#/s"),
    (quantity::per_second, "# orders a second"),
    (|text| Ok(100.0 * quantity::fraction(text)?), "# %"),
    (|text| Ok(Price::parse(text, Billing::Month)?.amount), "$# a month"),
    (|text| Ok(Price::parse(text, Billing::Month)?.amount), "# kr a month"),
    (|text| Ok(Slo::parse(text)?.seconds), "p99 < # s"),
    (
        |text| Ok(100.0 * Slo::parse(text)?.fraction),
        "# % of orders within 1 s",
    ),
];

const SCALES: &[(&str, f64)] = &[
    ("k", 1e3),
    (" Thousand", 1e3),
    (" grand", 1e3),
    ("M", 1e6),
    ("m", 1e6),
    (" MILLION", 1e6),
    (" Millionen", 1e6),
    (" mil", 1e6),
    (" (million)", 1e6),
    ("bn", 1e9),
    ("B", 1e9),
    (" hundred thousand", 1e5),
    ("e4", 1e4),
    ("E+4", 1e4),
    (" e4", 1e4),
    ("e-2", 1e-2),
    (" x 10^3", 1e3),
    ("×10³", 1e3),
];

proptest! {
    #![proptest_config(test_support::cases(500))]

    #[test]
    fn printed_values_parse_back((parse, form) in select(FORMS), digits in 1..200_000, power in -9..9) {
        let value: f64 = format!("{digits}e{power}").parse().unwrap();
        let plain = number::unambiguous(value);
        for text in [plain.replace('.', ","), plain, format!("{value:e}")] {
            prop_assert_eq!(number::parse(&text), Ok(value));
            prop_assert!(is_close(parse(&form.replace('#', &text)).unwrap(), value));
        }
    }

    #[test]
    fn a_multiplier_or_exponent_is_applied_or_rejected(
        (parse, form) in select(FORMS), (suffix, scale) in select(SCALES), n in 1..10_000,
    ) {
        let text = form.replace('#', &format!("{n}{suffix}"));
        if let Ok(value) = parse(&text) {
            prop_assert!(is_close(value, f64::from(n) * scale), "{text}: {value}");
        }
    }

    #[test]
    fn a_range_is_rejected(
        (parse, form) in select(FORMS),
        range in r"[1-9][0-9]{0,3}k? ?(-|–|to|or|\.\.|±|\+|/|~|x) ?[1-9][0-9]{0,3}k?",
    ) {
        let text = form.replace('#', &range);
        prop_assert!(parse(&text).is_err(), "{text}");
    }

    #[test]
    fn a_second_quantity_is_rejected(
        (parse, form) in select(FORMS), (_, other) in select(FORMS), joint in "(,|;| and| plus|) ", a in 1..99_u8, b in 1..99_u8,
    ) {
        let text = form.replace('#', &a.to_string()) + &joint + &other.replace('#', &b.to_string());
        prop_assert!(parse(&text).is_err(), "{text}");
    }

    #[test]
    fn arbitrary_text_never_panics((parse, form) in select(FORMS), text in r"([0-9.,e /k$%-]|\PC){0,12}") {
        prop_assert!(!parse(&form.replace('#', &text)).is_ok_and(f64::is_nan));
    }
}
