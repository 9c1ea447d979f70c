//! Parses the doc-comment header of a wrong-answer fixture, `solutions/NN-slug/misconceptions/STEP/NAME.rs`.

/// A wrong answer's misconception and the feedback it must receive.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Header {
    /// The misconception or, for an uncatalogued answer, what it does.
    pub believes: String,
    /// Where the misconception has been observed.
    pub seen_in: String,
    /// The test that rejects the answer.
    pub rejected_by: String,
    /// The question that its verdict asks.
    pub must_hear: String,
    /// Words that its verdict, or the warning on its pass, must contain.
    pub must_say: String,
}

impl Header {
    /// Parses the header fields. A field may span several lines, and missing fields are empty.
    ///
    /// ```
    /// use design_schema::misconception::Header;
    /// let head = Header::of("//! Believes: a retry\n//! costs nothing.\n//! Must hear: who pays?\n");
    /// assert_eq!(head.believes, "a retry costs nothing.");
    /// assert_eq!(head.must_hear, "who pays?");
    /// ```
    pub fn of(source: &str) -> Header {
        let mut head = Header::default();
        let mut current = None;
        for line in source.lines().map_while(|l| l.strip_prefix("//!")).map(str::trim) {
            let entry = [
                ("Believes:", 0),
                ("Outside the catalogue:", 0),
                ("Seen in:", 1),
                ("Rejected by:", 2),
                ("Must hear:", 3),
                ("Must say:", 4),
            ]
            .into_iter()
            .find_map(|(key, i)| line.strip_prefix(key).map(|rest| (i, rest)));
            let text = match entry {
                Some((i, rest)) => {
                    current = Some(i);
                    rest
                }
                None => line,
            };
            let field = match current {
                Some(0) => &mut head.believes,
                Some(1) => &mut head.seen_in,
                Some(2) => &mut head.rejected_by,
                Some(3) => &mut head.must_hear,
                Some(4) => &mut head.must_say,
                _ => continue,
            };
            if !field.is_empty() && !text.trim().is_empty() {
                field.push(' ');
            }
            field.push_str(text.trim());
        }
        head.rejected_by = head.rejected_by.trim_matches(['`', '.']).to_owned();
        head
    }
}

/// Whether this fixture is a plausible wrong answer that matches no catalogued misconception.
pub fn is_outside(name: &str) -> bool {
    name.starts_with("other_")
}

/// Whether this file in `styles/` must keep passing, but is not good enough to show as a solution.
pub fn is_borderline(file: &std::path::Path) -> bool {
    file.file_name()
        .is_some_and(|name| name.to_string_lossy().starts_with("borderline_"))
}
