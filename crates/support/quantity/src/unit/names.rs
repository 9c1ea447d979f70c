//! The names of units and multipliers.

use super::{Dimension, Unit};
use crate::nouns::listed;
use crate::text::split_while;
use Dimension::{Count, Data, Energy, Factor, Length, Money, Share, Time};

/// A unit's names, and the numerator and denominator of its size in base units.
type Row = (&'static [&'static str], f64, f64);

const BITS_PER_BYTE: f64 = 8.0;

static UNITS: &[(Dimension, &[Row])] = &[
    (Count, &[(&[""], 1.0, 1.0)]),
    (
        Time,
        &[
            (&["ns", "nanosecond", "nanoseconds"], 1.0, 1e9),
            (&["µs", "μs", "us", "usec", "microsecond", "microseconds"], 1.0, 1e6),
            (
                &["ms", "msec", "msecs", "millis", "millisecond", "milliseconds"],
                1.0,
                1e3,
            ),
            (&["s", "sec", "secs", "second", "seconds"], 1.0, 1.0),
            (&["min", "mins", "minute", "minutes"], 60.0, 1.0),
            (&["h", "hr", "hrs", "hour", "hours"], 3600.0, 1.0),
            (&["day", "days", "d"], 86_400.0, 1.0),
            (&["week", "weeks", "wk"], 604_800.0, 1.0),
            (&["year", "years", "yr", "yrs"], 31_536_000.0, 1.0),
            // A twelfth of a year, so that three years are 36 months; a month of 30 days is stated in days.
            (&["month", "months", "mo"], 31_536_000.0, 12.0),
        ],
    ),
    (
        Data,
        &[
            (&["bit", "bits"], 1.0, BITS_PER_BYTE),
            (&["kbit", "Kbit"], 1e3, BITS_PER_BYTE),
            (&["Mbit", "megabit", "megabits"], 1e6, BITS_PER_BYTE),
            (&["Gbit", "gigabit", "gigabits"], 1e9, BITS_PER_BYTE),
            (&["Tbit", "terabit", "terabits"], 1e12, BITS_PER_BYTE),
            (&["B", "byte", "bytes"], 1.0, 1.0),
            (&["kB", "KB", "kilobyte", "kilobytes"], 1e3, 1.0),
            (&["MB", "megabyte", "megabytes"], 1e6, 1.0),
            (&["GB", "gigabyte", "gigabytes"], 1e9, 1.0),
            (&["TB", "terabyte", "terabytes"], 1e12, 1.0),
            (&["PB", "petabyte", "petabytes"], 1e15, 1.0),
            (&["EB", "exabyte", "exabytes"], 1e18, 1.0),
            (&["KiB"], 1024.0, 1.0),
            (&["MiB"], 1_048_576.0, 1.0),
            (&["GiB"], 1_073_741_824.0, 1.0),
            (&["TiB"], 1_099_511_627_776.0, 1.0),
            (&["PiB"], 1_125_899_906_842_624.0, 1.0),
        ],
    ),
    (
        Energy,
        &[
            (&["Wh"], 1.0, 1.0),
            (&["kWh"], 1e3, 1.0),
            (&["MWh"], 1e6, 1.0),
            (&["GWh"], 1e9, 1.0),
        ],
    ),
    (
        Length,
        &[
            (&["m", "metres"], 1.0, 1.0),
            (&["km"], 1e3, 1.0),
            (&["mile", "miles"], 1609.344, 1.0),
        ],
    ),
    (
        Share,
        &[
            (&["%", "percent", "per cent", "pct"], 1.0, 100.0),
            (&["‰"], 1.0, 1e3),
            (&["ppm"], 1.0, 1e6),
            (&["ppb"], 1.0, 1e9),
        ],
    ),
    (Factor, &[(&["×", "x", "times"], 1.0, 1.0)]),
    (Money("$"), &[(&["$", "US$", "USD", "dollar", "dollars"], 1.0, 1.0)]),
    (Money("€"), &[(&["€", "EUR", "euro", "euros"], 1.0, 1.0)]),
    (Money("£"), &[(&["£", "GBP"], 1.0, 1.0)]),
    (Money("¥"), &[(&["¥", "JPY", "yen"], 1.0, 1.0)]),
    (Money("CHF"), &[(&["CHF"], 1.0, 1.0)]),
    (Money("CNY"), &[(&["CNY", "RMB", "yuan"], 1.0, 1.0)]),
    (Money("₹"), &[(&["₹", "INR", "rupees"], 1.0, 1.0)]),
    (Money("cent"), &[(&["¢", "cent", "cents"], 1.0, 1.0)]),
];

/// Abbreviated rates and their expansions.
static RATES: &[(&str, &str)] = &[
    ("rps", "/s"),
    ("qps", "/s"),
    ("tps", "/s"),
    ("rpm", "/min"),
    ("qpm", "/min"),
    ("IOPS", "/s"),
    ("Hz", "/s"),
    ("bps", "bit/s"),
    ("kbps", "kbit/s"),
    ("Kbps", "kbit/s"),
    ("Mbps", "Mbit/s"),
    ("Gbps", "Gbit/s"),
    ("Tbps", "Tbit/s"),
];

static MULTIPLIERS: &[(&[&str], f64)] = &[
    (&["dozen"], 12.0),
    (&["hundred"], 1e2),
    (&["thousand", "k", "K"], 1e3),
    (&["lakh"], 1e5),
    (&["million", "millions", "M", "mn", "mln"], 1e6),
    (&["crore"], 1e7),
    (&["billion", "bn"], 1e9),
    (&["trillion", "tn"], 1e12),
];

/// Words that take a multiplier as a prefix: `kreq/s`, `Mops/s`.
const PREFIXABLE: &str = "req reqs requests ops msg msgs events rps qps tps rpm iops hz";

/// Looks up a unit by name. Case matters only in short symbols, where it can change the meaning: `MB` and `Mb`.
pub(crate) fn lookup(text: &str) -> Option<Unit> {
    let matches = |name: &str, any_case: bool| name == text || any_case && name.eq_ignore_ascii_case(text);
    if let Some((_, long)) = RATES.iter().find(|(short, long)| matches(short, long.starts_with('/'))) {
        return Some(Unit::parse(long));
    }
    UNITS.iter().find_map(|(dimension, rows)| {
        let is_named = |name: &&str| matches(name, *dimension == Time || name.len() > 4);
        let (_, times, over) = rows.iter().find(|(names, ..)| names.iter().any(is_named))?;
        Some(Unit { dimension: dimension.clone(), times: *times, over: *over })
    })
}

/// Splits `million requests` into 1,000,000 and `requests`.
pub(crate) fn multiplier(text: &str) -> Option<(f64, &str)> {
    let (word, rest) = split_while(text, |c| c != ' ' && c != '/');
    let value = |word: &str| {
        let matches = |name: &&str| *name == word || name.len() > 1 && name.eq_ignore_ascii_case(word);
        Some(MULTIPLIERS.iter().find(|(names, _)| names.iter().any(matches))?.1)
    };
    let prefixed = || {
        let (prefix, rest) = text.split_at_checked(1)?;
        listed(PREFIXABLE, word.get(1..)?).then_some((value(prefix)?, rest))
    };
    value(word).map(|value| (value, rest.trim_start())).or_else(prefixed)
}

/// Splits `$5`, `US$ 5` or `EUR 5` into the currency's symbol and the amount.
pub(crate) fn leading_currency(text: &str) -> Option<(&'static str, &str)> {
    let (name, rest) = split_while(text, |c| !c.is_ascii_digit() && !matches!(c, ' ' | '.' | '-'));
    match lookup(name)?.dimension {
        Money(symbol) => Some((symbol, rest.trim_start())),
        _ => None,
    }
}
