//! "Did you mean" suggestions, by Damerau-Levenshtein distance.

const MAX_LISTED: usize = 12;
/// Ranking costs time for each character typed, so the rest of a very long input is ignored.
const MAX_COMPARED: usize = 60;

/// The unique closest name by edit distance, or else by prefix. `None` if there is no match or a tie.
pub fn closest<'a>(typed: &str, names: impl IntoIterator<Item = &'a str>) -> Option<&'a str> {
    let typed = typed.to_lowercase();
    let names: Vec<&str> = names.into_iter().collect();
    let letters = typed.chars().count();
    // Allow one edit per three characters, so very short names never match by accident.
    let limit = letters / 3;
    let distances = names
        .iter()
        .map(|n| (strsim::damerau_levenshtein(&typed, &n.to_lowercase()), *n));
    let mut close: Vec<(usize, &str)> = distances.filter(|(d, _)| *d <= limit).collect();
    close.sort();
    match close[..] {
        [(_, only)] => return Some(only),
        [(nearest, best), (next, _), ..] if nearest < next => return Some(best),
        [_, _, ..] => return None,
        [] => {}
    }
    let mut prefixed = names
        .iter()
        .filter(|n| letters > 1 && n.to_lowercase().starts_with(&typed));
    match (prefixed.next(), prefixed.next()) {
        (Some(only), None) => Some(only),
        _ => None,
    }
}

/// Lists the valid names for an error message, closest first: `available: slow, parts`.
pub fn available<'a>(typed: &str, names: impl IntoIterator<Item = &'a str>) -> String {
    let typed: String = typed.chars().take(MAX_COMPARED).collect();
    let mut names: Vec<&str> = names.into_iter().collect();
    names.sort_by_cached_key(|name| (strsim::damerau_levenshtein(&typed, name), *name));
    match names.len() {
        0 => "none are available".into(),
        1..=MAX_LISTED => format!("available: {}", names.join(", ")),
        count => format!(
            "available: {} and {} more",
            names[..MAX_LISTED].join(", "),
            count - MAX_LISTED
        ),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_closest_name_comes_first_and_the_list_is_short() {
        assert_eq!(available("slwo", ["parts", "slow"]), "available: slow, parts");
        assert_eq!(available("x", []), "none are available");
        let many: Vec<String> = (0..15).map(|i| format!("k{i:02}")).collect();
        let first = |count| available("x", many.iter().take(count).map(String::as_str));
        assert!(first(12).ends_with("k10, k11"));
        assert!(first(15).ends_with("k10, k11 and 3 more"));
    }

    #[test]
    fn typos_match_and_unrelated_words_do_not() {
        let steps = ["predict", "calculate", "choose", "operate", "attack"];
        for (typed, meant) in [
            ("operat", Some("operate")),
            ("oeprate", Some("operate")),
            ("Operate", Some("operate")),
            ("op", Some("operate")),
            ("calcualte", Some("calculate")),
            ("chosse", Some("choose")),
            ("dance", None),
            ("", None),
            ("o", None),
            ("7", None),
        ] {
            assert_eq!(closest(typed, steps), meant, "{typed:?}");
        }
        // A tie gives no suggestion.
        assert_eq!(closest("leave_", ["leaves", "leaved"]), None);
        assert_eq!(closest("hedge_", ["hedge_after", "hedge_budget"]), None);
    }
}
