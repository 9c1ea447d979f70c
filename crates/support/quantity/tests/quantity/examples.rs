//! Forms that people type, with the expected value or error.

use crate::is_close;
use quantity::{Billing, Price, Slo, bytes, count, factor, fraction, number, per_second, seconds};

#[track_caller]
fn accepts(parse: impl Fn(&str) -> Result<f64, String>, expected: f64, texts: &[&str]) {
    for text in texts {
        assert!(
            parse(text).is_ok_and(|value| is_close(value, expected)),
            "{text}: {:?}",
            parse(text)
        );
    }
}

#[track_caller]
fn rejects<T: std::fmt::Debug>(parse: impl Fn(&str) -> Result<T, String>, cases: &[(&str, &str)]) {
    for (text, message) in cases {
        assert!(
            parse(text).is_err_and(|error| error.contains(message)),
            "{text}: {:?}",
            parse(text)
        );
    }
}

/// `tests/unit/numbers.test.mjs` runs the same table against the page's parser.
#[test]
fn cases_shared_with_the_browser() {
    let cases: Vec<serde_json::Value> = serde_json::from_str(include_str!("../cases.json")).unwrap();
    for case in cases {
        let (unit, max) = (
            case["unit"].as_str().unwrap_or(""),
            case["max"].as_f64().unwrap_or(f64::INFINITY),
        );
        let parse = |text: &str| number::parse_field(text, unit, max);
        let text = case["text"].as_str().unwrap();
        match (
            case["value"].as_f64(),
            case["readings"][0].as_str().zip(case["readings"][1].as_str()),
        ) {
            (Some(value), _) => assert_eq!(parse(text), Ok(value), "{text}"),
            (_, Some((decimal, grouped))) => {
                rejects(parse, &[(text, &format!("could mean {decimal} or {grouped};"))]);
                assert_eq!(number::readings(text).unwrap(), [decimal, grouped]);
                assert!(parse(decimal).is_ok() && parse(grouped).is_ok());
            }
            _ => rejects(parse, &[(text, "is not a number")]),
        }
    }
}

#[test]
fn rates() {
    accepts(
        per_second,
        50e6 / 86_400.0,
        &["50 Million a day", "50M/day", "50 MILLION PER DAY", "0.05bn/d"],
    );
    accepts(
        per_second,
        1e4,
        &["1e4/s", "10^4 per second", "1 × 10⁴ rps", "10krps", "600k RPM"],
    );
    accepts(per_second, 2e5, &["200,000 per second", "2 lakh a second"]);
    accepts(
        per_second,
        2e3,
        &[
            "2k rps",
            "2000 QPS",
            "~2k/s",
            "2000req/sec",
            "２０００／ｓ",
            "7.2 million an hour",
        ],
    );
    for noun in [
        "orders",
        "billing events",
        "S3 reads",
        "third party calls",
        "reads/writes",
        "Anfragen",
        "HTTP/2 calls",
        "512-byte reads",
    ] {
        accepts(
            per_second,
            2e3,
            &[&format!("2 000 {noun} a second"), &format!("2k {noun}/s")],
        );
    }
    rejects(
        per_second,
        &[
            ("100 to 2000 per second", "“to”"),
            ("100-200/s", "“-200/s”"),
            ("1k-2k per second", "“k-2k”"),
            ("100 reads and 50 writes per second", "“50”"),
            ("100 requests (3x at peak) per second", "“(3x”"),
            ("100 x3 per second", "“x3”"),
            ("50 mil a day", "“mil”"),
            ("50 Mio. a day", "“Mio.”"),
            ("5万/s", "“万/s”"),
            ("50m a day", "“m a day”"),
            ("2B requests/day", "billion or bytes"),
            ("100 per server per second", "“per server per second”"),
            ("100 requests/server per second", "unrecognised unit"),
            ("100 MB/s", "“MB/s”"),
            ("200.000 per second", "could mean 200 or 200000"),
            ("1,250 million a day", "could mean 1.25 or 1250"),
            ("1e308 billion/s", "too large"),
        ],
    );
}

#[test]
fn nouns_that_look_like_quantities_are_skipped() {
    let nouns = [
        "4K streams",
        "1080p streams",
        "H.264 frames",
        "5G sessions",
        "x86 builds",
        "M2M messages",
        "P1 alerts",
        "3rd party calls",
        "TLS 1.3 handshakes",
        "SHA-256 hashes",
        "tier 1 requests",
        "B-tree lookups",
        "double writes",
        "@mentions",
        ".jpg uploads",
    ];
    for noun in nouns {
        accepts(
            per_second,
            2e3,
            &[&format!("2k {noun}/s"), &format!("2 thousand {noun} a second")],
        );
    }
    for noun in nouns
        .iter()
        .chain(&["all live 4K streams", "GET /api/v2/cart requests"])
    {
        let slo = |text: &str| Slo::parse(text).map(|slo| slo.fraction * slo.seconds);
        accepts(slo, 0.99 * 2.0, &[&format!("99% of {noun} within 2 s")]);
    }
}

#[test]
fn a_name_does_not_hide_a_multiplier_or_second_quantity() {
    rejects(
        per_second,
        &[
            ("100 reads and 4K writes per second", "“4K”"),
            ("100 reads + 4K writes per second", "“4K”"),
            ("100 to 4K requests per second", "“to”"),
            ("100 4K per second", "“4K per second”"),
            ("100 requests, double at peak, per second", "“double”"),
            ("100 double million requests a day", "“million”"),
            ("100 tier 1 million requests a day", "“million”"),
            ("100 HTTP 200 HTTPS requests per second", "“200”"),
            ("100 orders-200 orders a second", "“orders-200”"),
            ("100 requests @200 per second", "“@200”"),
        ],
    );
    rejects(
        Slo::parse,
        &[
            ("99% of 4K streams and 95% of others within 1 s", "95%"),
            ("99% of /cart within 200 ms, 99.9% within 1 s", "200 ms"),
            ("99% of requests at 500 rps within 1 s", "500 rps"),
            ("99% of half the requests within 1 s", "half"),
            ("999 of 1 Mio requests within 1 s", "Mio"),
        ],
    );
}

#[test]
fn durations() {
    accepts(
        seconds,
        1.5,
        &[
            "1.5 s",
            "1,5s",
            "1 500\u{a0}ms",
            "1,500 ms",
            "0.025 min",
            "1.5 Seconds",
            "1s 500ms",
        ],
    );
    accepts(seconds, 5_400.0, &["1h30min", "1.5 hrs", "90 mins"]);
    rejects(
        seconds,
        &[
            ("40", "has no unit"),
            ("5 m", "unrecognised unit"),
            ("1,200 s", "could mean 1.2 or 1200"),
            ("1.200 ms", "could mean 1.2 or 1200"),
            ("100 ms 200 ms", "“200”"),
            ("1 s -200 ms", "“-200”"),
        ],
    );
}

#[test]
fn fractions_sizes_and_counts() {
    accepts(
        fraction,
        0.999,
        &[
            "99.9%",
            "99,900 %",
            "3 nines",
            "Three 9s",
            "999 in 1,000",
            "999 of 1.000",
        ],
    );
    accepts(
        fraction,
        0.999_99,
        &["99.999 percent", "five nines", "99,999 of 100,000"],
    );
    accepts(fraction, 0.99, &["2 nines"]);
    accepts(fraction, 0.9, &["one nine"]);
    rejects(
        fraction,
        &[
            ("0.9", "has no unit"),
            ("3.5 nines", "whole number"),
            ("5 min a year", "“min a year”"),
        ],
    );
    accepts(bytes, 2_048.0, &["2 KiB", "2,048 bytes", "2.0480KB"]);
    rejects(bytes, &[("40 kb", "kbit or kB"), ("1,500 GB", "could mean")]);
    accepts(count, 4_350.0, &["4350", "4,350", "4.35k"]);
    rejects(count, &[("2.5", "not a whole number"), ("3-5", "“-5”")]);
    accepts(factor, 2.5, &["2.5", "2,5x", "2.5 times"]);
}

#[test]
fn prices() {
    let per = |billing| move |text: &str| Price::parse(text, billing).map(|price| price.amount);
    accepts(per(Billing::Month), 735.84, &["$1.008/hour", "1.008 USD per hr"]);
    accepts(
        per(Billing::Month),
        73.0,
        &["73 € a month", "€73/mo", "€ 876 per year", "$.10/hour", "Rs.73/month"],
    );
    accepts(
        per(Billing::Month),
        1_200.0,
        &["$1,200 a month", "1.2k€/month", "1.200,00 zł a month"],
    );
    accepts(
        per(Billing::Request),
        4e-7,
        &["$0.40 per million requests", "$0.0004 per 1,000 calls", "$0.40/1M"],
    );
    accepts(per(Billing::Byte), 9e-11, &["$0.09 per GB", "$90/TB"]);
    assert_eq!(Price::parse("R$ 95 a month", Billing::Month).unwrap().currency, "R$");
    rejects(
        per(Billing::Month),
        &[
            ("95 a month", "a currency"),
            ("2 Million a month", "a currency"),
            ("95 $", "a billing unit"),
            ("$95 per GB", "“GB”"),
            ("$50 to $90 a month", "“to $90”"),
            ("50 to 90 € a month", "“to 90 €”"),
            ("2 Mio € a month", "“Mio”"),
            ("€1.200 a month", "could mean 1.2 or 1200"),
            ("€1,008/hour", "could mean 1.0080 or 1008"),
        ],
    );
}

#[test]
fn slos() {
    for (text, fraction) in [
        ("99 % within 500 ms", 0.99),
        ("99% under 500ms", 0.99),
        ("99% of requests in less than 0.5 s", 0.99),
        ("99 in 100 in 500 ms", 0.99),
        ("p99 < 500ms", 0.99),
        ("P99 latency<=500ms", 0.99),
        ("p95 within 500ms", 0.95),
        ("95th percentile: 500 ms", 0.95),
        ("p99.9 ≤ 500 ms", 0.999),
        ("p999 below 500 ms", 0.999),
        ("999 of 1,000 orders are answered within 0.5 s.", 0.999),
        ("999 of 1 thousand within 500 ms", 0.999),
    ] {
        let slo = Slo::parse(text).unwrap();
        assert!(
            is_close(slo.fraction, fraction) && slo.seconds == 0.5,
            "{text}: {slo:?}"
        );
    }
    rejects(
        Slo::parse,
        &[
            ("95% within 200ms, 99% within 1s", "“within 200ms, 99%”"),
            ("95% to 99% within 1 s", "“to 99%”"),
            ("p95 and p99 < 1 s", "“and p99”"),
            ("1% not within 1 s", "“not”"),
            ("p99 >= 1 s", "“>”"),
            ("p99 latency>=1 s", "“latency>”"),
            ("p99 < 500", "has no unit"),
            ("fast", "one percentage and one time"),
        ],
    );
}
