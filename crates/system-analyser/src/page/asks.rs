//! Whom a part asks: as a list in the text, and in the form as one says it: "cart and stock, then payment".

use toml_edit::{Array, InlineTable, Value};

/// Parts that are asked at the same time.
#[derive(Debug, PartialEq)]
pub(super) struct Step {
    pub(super) names: Vec<String>,
    /// Is one answer enough?
    pub(super) any: bool,
}

/// What stands between two names, the longer of two that begin alike first.
const JOINTS: [&str; 7] = [", then ", ", and ", ", or ", " then ", " and ", " or ", ","];

/// A value as a field shows it.
pub(super) fn said(value: &Value) -> String {
    value
        .as_str()
        .map_or_else(|| value.clone().decorated("", "").to_string(), String::from)
}

pub(super) fn of_value(value: &Value) -> Vec<Step> {
    fn items(value: &Value) -> Vec<&Value> {
        value.as_array().map_or(vec![value], |list| list.iter().collect())
    }
    let step = |item: &Value| {
        let any = item.as_inline_table().and_then(|table| table.get("any"));
        Step { names: items(any.unwrap_or(item)).into_iter().map(said).collect(), any: any.is_some() }
    };
    items(value).into_iter().map(step).collect()
}

pub(super) fn to_value(steps: &[Step]) -> Option<Value> {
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

/// A name that is `known` is taken whole, whatever stands in it.
pub(super) fn of_words(words: &str, known: &[&str]) -> Vec<Step> {
    let joint = |rest: &str| JOINTS.into_iter().find(|joint| rest.starts_with(joint));
    let mut steps = vec![Step { names: Vec::new(), any: false }];
    // A joint at the end, where somebody is still typing, is one too.
    let words = format!("{} ", words.trim());
    let mut rest = words.as_str();
    while !rest.is_empty() {
        let ends = |at: &usize| rest[*at..].trim().is_empty() || joint(&rest[*at..]).is_some();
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
        let joint = joint(&rest[end..]).unwrap_or(&rest[end..]);
        match joint.trim_matches([',', ' ']) {
            "and" => {}
            "or" => step.any = true,
            _ => steps.push(Step { names: Vec::new(), any: false }),
        }
        rest = rest[end + joint.len()..].trim_start();
    }
    steps.retain(|step| !step.names.is_empty());
    steps
}

pub(super) fn to_words(steps: &[Step]) -> String {
    let each = steps
        .iter()
        .map(|step| step.names.join(if step.any { " or " } else { " and " }));
    each.collect::<Vec<_>>().join(", then ")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn listed(words: &str, known: &[&str]) -> String {
        to_value(&of_words(words, known)).map_or(String::new(), |value| value.to_string())
    }

    #[test]
    fn words_become_the_list_and_the_list_words() {
        let words = "a, then b and c, then d or e";
        assert_eq!(listed(words, &[]), r#"["a", ["b", "c"], { any = ["d", "e"] }]"#);
        assert_eq!(to_words(&of_value(&listed(words, &[]).parse().unwrap())), words);
        assert_eq!(listed(" a,b then c, ", &[]), r#"["a", "b", "c"]"#);
        assert_eq!([listed("a and", &[]), listed(" , ", &[])], [r#"["a"]"#, ""]);
    }

    #[test]
    fn a_known_name_is_not_cut() {
        let known = ["search", "search and rank", "a, b"];
        assert_eq!(
            listed("search and rank and a, b", &known),
            r#"[["search and rank", "a, b"]]"#
        );
        assert_eq!(listed("searcher, 検索", &known), r#"["searcher", "検索"]"#);
    }
}
