//! Converts `calls` between its TOML list and the form's phrasing, such as "cart and stock, then payment".

use toml_edit::{Array, InlineTable, Value};

/// Components that are called in parallel.
#[derive(Debug, PartialEq)]
pub struct Step {
    pub(super) names: Vec<String>,
    /// Whether the first response is enough.
    pub(super) any: bool,
}

/// Separators between names. Longer ones precede their prefixes.
const SEPARATORS: [&str; 7] = [", then ", ", and ", ", or ", " then ", " and ", " or ", ","];

/// Formats a value for a form field.
pub(super) fn field_text(value: &Value) -> String {
    value
        .as_str()
        .map_or_else(|| value.clone().decorated("", "").to_string(), String::from)
}

pub fn of_value(value: &Value) -> Vec<Step> {
    fn items(value: &Value) -> Vec<&Value> {
        value.as_array().map_or(vec![value], |list| list.iter().collect())
    }
    let step = |item: &Value| {
        let any = item.as_inline_table().and_then(|table| table.get("any"));
        Step {
            names: items(any.unwrap_or(item)).into_iter().map(field_text).collect(),
            any: any.is_some(),
        }
    };
    items(value).into_iter().map(step).collect()
}

pub fn to_value(steps: &[Step]) -> Option<Value> {
    let item = |Step { names, any }: &Step| -> Option<Value> {
        let list = Value::from(Array::from_iter(names));
        match (&names[..], any) {
            ([], _) => None,
            ([one], _) => Some(one.into()),
            (_, true) => Some(InlineTable::from_iter([("any", list)]).into()),
            (_, false) => Some(list),
        }
    };
    let list: Array = steps.iter().filter_map(item).collect();
    (!list.is_empty()).then(|| list.into())
}

/// Parses the form's phrasing. A `known` name is never split, even if it contains a separator.
pub fn parse(text: &str, known: &[&str]) -> Vec<Step> {
    let separator = |rest: &str| SEPARATORS.into_iter().find(|separator| rest.starts_with(separator));
    let mut steps = vec![Step { names: Vec::new(), any: false }];
    // The added space lets a trailing separator match while the user is still typing.
    let text = format!("{} ", text.trim());
    let mut rest = text.as_str();
    while !rest.is_empty() {
        let ends = |at: &usize| rest[*at..].trim().is_empty() || separator(&rest[*at..]).is_some();
        let whole = known
            .iter()
            .filter(|name| rest.starts_with(**name))
            .map(|name| name.len())
            .filter(ends)
            .max();
        let end = whole
            .or(rest.char_indices().map(|(at, _)| at).find(ends))
            .unwrap_or(rest.len());
        let step = steps.last_mut().expect("there is one from the beginning");
        step.names.extend(
            Some(rest[..end].trim())
                .filter(|name| !name.is_empty())
                .map(String::from),
        );
        let separator = separator(&rest[end..]).unwrap_or(&rest[end..]);
        match separator.trim_matches([',', ' ']) {
            "and" => {}
            "or" => step.any = true,
            _ => steps.push(Step { names: Vec::new(), any: false }),
        }
        rest = rest[end + separator.len()..].trim_start();
    }
    steps.retain(|step| !step.names.is_empty());
    steps
}

pub fn display(steps: &[Step]) -> String {
    let each = steps
        .iter()
        .map(|step| step.names.join(if step.any { " or " } else { " and " }));
    each.collect::<Vec<_>>().join(", then ")
}
