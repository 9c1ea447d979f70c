//! Number formatting.

use system_analyser::format::{given, money, request_rate, share, span};
use system_analyser::parameters::Tunable;

#[test]
fn numbers_are_rounded_for_display() {
    let plain = |text: String| text.replace('\u{202f}', " ");
    assert_eq!(
        [0.0123, 0.9996, 1.26, 754.0].map(span).map(plain),
        ["12 ms", "1 s", "1.3 s", "13 min"]
    );
    assert_eq!([0.125, 90.0, 300.0].map(given).map(plain), ["125 ms", "90 s", "5 min"]);
    assert_eq!(
        [0.0, 0.0456, 0.5, 0.998_712, 1.0].map(share).map(plain),
        ["0%", "4.6%", "50%", "99.87%", "100%"]
    );
    assert_eq!(
        ["$", "CHF"].map(|currency| plain(money(13_449.0, currency))),
        ["$13,400", "13,400 CHF"]
    );
    assert_eq!(
        [2_000.0, 1.0, 0.5, 0.01].map(request_rate),
        ["2,000 requests/s", "1 request/s", "30 requests/min", "36 requests/h"]
    );
}

#[test]
fn values_from_the_description_are_not_rounded() {
    let system = super::verdicts::fixture("fractional-calls", "");
    for (key, value, shown) in [
        ("call.users.a.count", 2.4, "2.4"),
        ("load.peak_to_mean", 1.2, "1.2"),
        ("load.rate", 12_345.0, "12,345/s"),
        ("component.a.error_rate", 0.125, "12.5%"),
        ("component.a.availability", 0.99875, "99.875%"),
    ] {
        let number = system
            .with(key, value)
            .parameters()
            .into_iter()
            .find(|number| number.key == key)
            .unwrap();
        assert_eq!(number.print(number.value, &system), shown);
    }
    assert_eq!(system_analyser::format::share_beside(0.9897, 0.99), "98.97%");
}
