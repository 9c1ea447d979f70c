//! Recognises an untouched worksheet or drill answer from any release, without its starter.

/// Whether a file has only comments, headers and empty fields.
pub fn is_blank(contents: &[u8]) -> bool {
    let unwritten = |line: &str| {
        ["#", "[", "design = ", "schema = "].iter().any(|s| line.starts_with(s))
            || line.is_empty()
            || line
                .split_once(" = ")
                .is_some_and(|(_, value)| ["[]", "\"\""].contains(&value))
    };
    std::str::from_utf8(contents).is_ok_and(|text| text.lines().all(unwritten))
}
