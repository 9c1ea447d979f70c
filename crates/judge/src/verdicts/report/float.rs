//! Serialises floats that may be infinite or NaN. By default, `serde_json` writes these as `null` and then fails to
//! read them.

use serde::de::{Error, Unexpected};
use serde::{Deserialize, Deserializer, Serializer};

/// Writes a number, or one of the strings that JavaScript's `Number` and Python's `float` understand.
pub(crate) fn serialize<S: Serializer>(value: &f64, serializer: S) -> Result<S::Ok, S::Error> {
    match *value {
        f64::INFINITY => serializer.serialize_str("Infinity"),
        f64::NEG_INFINITY => serializer.serialize_str("-Infinity"),
        value if value.is_nan() => serializer.serialize_str("NaN"),
        value => serializer.serialize_f64(value),
    }
}

/// Reads what [`serialize`] writes. `null`, which does not say which non-finite value it was, becomes NaN.
pub(crate) fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<f64, D::Error> {
    #[derive(Deserialize)]
    #[serde(untagged)]
    enum Written {
        Number(f64),
        Text(String),
    }

    match Option::deserialize(deserializer)? {
        None => Ok(f64::NAN),
        Some(Written::Number(value)) => Ok(value),
        Some(Written::Text(text)) => text
            .parse()
            .map_err(|_| Error::invalid_value(Unexpected::Str(&text), &"a number")),
    }
}
