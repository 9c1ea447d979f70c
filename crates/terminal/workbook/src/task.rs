//! Reads a step's task from its starter file, and its scenarios from its test file.

/// A source file's opening `//!` comment as Markdown, and the lines that follow it.
pub fn split(source: &str) -> (String, impl Iterator<Item = &str>) {
    let lines = source.lines().map_while(|line| line.strip_prefix("//!"));
    let comment: Vec<&str> = lines.map(|line| line.strip_prefix(' ').unwrap_or(line)).collect();
    (comment.join("\n"), source.lines().skip(comment.len()))
}

/// The task, as Markdown: the starter's opening comment without its `Step 3 · operate:` label.
pub fn text(starter: &str) -> String {
    let (comment, _) = split(starter);
    match comment
        .split_once(": ")
        .filter(|(label, _)| label.starts_with("Step ") && !label.contains('\n'))
    {
        Some((_, task)) => design_schema::replay::sentence(task),
        None => comment,
    }
}

/// Each test that runs by default, with its doc comment on one line.
pub fn scenarios(tests: &str) -> Vec<(String, String)> {
    let tests = judge::test_file::tests(tests)
        .into_iter()
        .filter(|test| !test.is_ignored);
    tests.map(|test| (test.name.into(), test.about)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_task_is_the_opening_comment() {
        let starter =
            "//! Step 3 · operate: stay up.\r\n//!\r\n//! - Load: high,\r\n//!   or low.\r\n\r\n/// Not this.\r\n";
        assert_eq!(text(starter), "Stay up.\n\n- Load: high,\n  or low.");
    }

    #[test]
    fn a_scenario_is_its_tests_doc_comment() {
        let tests = "/// A zone\n/// fails.\n#[test]\nfn a() {}\n#[test]\nfn b() {}\n/// Hidden.\n#[test]\n#[ignore]\nfn c() {}";
        assert_eq!(
            scenarios(tests),
            [("a".into(), "A zone fails.".into()), ("b".into(), String::new())]
        );
    }
}
