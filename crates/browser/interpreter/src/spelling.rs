//! Suggestions for misspelt names.

/// The end of an error message that suggests the closest candidate, or nothing if none is close.
pub(crate) fn suggestion<'a>(name: &str, candidates: impl IntoIterator<Item = &'a str>) -> String {
    const MAX_LENGTH: usize = 40;
    if name.len() > MAX_LENGTH {
        return String::new();
    }
    let tolerance = name.len() / 3;
    candidates
        .into_iter()
        .filter(|candidate| *candidate != name && candidate.len().abs_diff(name.len()) <= tolerance)
        .map(|candidate| (edit_distance(name, candidate), candidate))
        .filter(|(distance, _)| *distance <= tolerance)
        .min()
        .map_or_else(String::new, |(_, closest)| format!("; did you mean `{closest}`?"))
}

/// Like [`suggestion`], for a name that may exist in `std`. A near miss could be another function there, as
/// `div_euclid` is beside `rem_euclid`, so this corrects only the case, or two neighbours that were swapped.
pub(crate) fn slip<'a>(name: &str, candidates: impl IntoIterator<Item = &'a str>) -> String {
    let letters = |word: &str| {
        let mut letters = word.as_bytes().to_ascii_lowercase();
        letters.sort_unstable();
        letters
    };
    let wanted = letters(name);
    suggestion(
        name,
        candidates
            .into_iter()
            .filter(|candidate| letters(candidate) == wanted && edit_distance(name, candidate) <= 1),
    )
}

/// A phrase and the first few names, as in "try `a`, `b` or `c`", or nothing if there are no names.
pub(crate) fn listing(phrase: &str, names: Vec<impl AsRef<str>>) -> String {
    const MAX_NAMES: usize = 12;
    let names: Vec<_> = names.iter().take(MAX_NAMES).map(AsRef::as_ref).collect();
    match &names[..] {
        [] => String::new(),
        [only] => format!("{phrase} `{only}`"),
        [others @ .., last] => format!("{phrase} `{}` or `{last}`", others.join("`, `")),
    }
}

/// Finds a name in a table whose keys are names separated by spaces.
pub(crate) fn look_up(table: &[(&str, &'static str)], name: &str) -> Option<&'static str> {
    let entry = table
        .iter()
        .find(|(names, _)| names.split(' ').any(|known| known == name));
    entry.map(|(_, text)| *text)
}

/// The number of insertions, deletions, substitutions and swaps of neighbours between two names, ignoring case.
fn edit_distance(a: &str, b: &str) -> usize {
    strsim::osa_distance(&a.to_ascii_lowercase(), &b.to_ascii_lowercase())
}
