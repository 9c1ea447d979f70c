//! Cuts a whole step's test output down to the tests that the arguments select, as the real harness would.

/// The filters of one run.
pub(crate) struct Selection<'a> {
    names: Vec<&'a str>,
    skipped: Vec<&'a str>,
    is_exact: bool,
}

impl Selection<'_> {
    /// A run of ignored tests selects everything, because the stubbed output doesn't name them.
    pub(crate) fn new(arguments: &[String]) -> Selection<'_> {
        let mut selection = Selection { names: Vec::new(), skipped: Vec::new(), is_exact: false };
        if runs_ignored(arguments) {
            return selection;
        }
        let mut arguments = arguments.iter().map(String::as_str);
        while let Some(argument) = arguments.next() {
            match argument {
                "--skip" => selection.skipped.extend(arguments.next()),
                "--exact" => selection.is_exact = true,
                "--color" => _ = arguments.next(),
                name if !name.starts_with('-') => selection.names.push(name),
                _ => {}
            }
        }
        selection
    }

    pub(crate) fn includes(&self, test: &str) -> bool {
        let matches = |filter: &&str| test == *filter || (!self.is_exact && test.contains(filter));
        (self.names.is_empty() || self.names.iter().any(matches)) && !self.skipped.iter().any(matches)
    }

    /// The output and exit code of this run, given those of the whole step. Without any test's line, they don't change.
    pub(crate) fn apply(&self, output: &str, code: i32) -> (String, i32) {
        let results = Vec::from_iter(output.lines().filter_map(result));
        if results.is_empty() {
            return (output.into(), code);
        }
        let is_kept = |line: &&str| result(line).is_none_or(|(test, _)| self.includes(test));
        let lines = output.lines().filter(|line| !line.starts_with("test result: "));
        let text: String = lines.filter(is_kept).map(|line| format!("{line}\n")).collect();
        let selected = Vec::from_iter(results.iter().filter(|(test, _)| self.includes(test)));
        let passed = selected.iter().filter(|(_, how)| *how == "ok").count();
        let (word, code) = if passed == selected.len() {
            ("ok", 0)
        } else {
            ("FAILED", code)
        };
        (format!("{text}test result: {word}. {passed} passed\n"), code)
    }
}

pub(crate) fn runs_ignored(arguments: &[String]) -> bool {
    arguments.iter().any(|argument| argument.ends_with("-ignored"))
}

fn result(line: &str) -> Option<(&str, &str)> {
    line.strip_prefix("test ")?.split_once(" ... ")
}
