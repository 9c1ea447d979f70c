//! Number formatting.

use system_analyser::format::{given, money, request_rate, share, span};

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
