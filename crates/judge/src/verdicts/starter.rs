//! Recognises a starter file that the learner has not changed.

use crate::{Report, text};
use std::path::Path;

/// Whether the code of a step, such as `step3_operate`, is still that of the exercise's pristine starter.
pub fn is_untouched(exercise: &Path, step: &str) -> bool {
    let read = |folder: &str| text::read(&exercise.join(folder).join(format!("{step}.rs")));
    matches!((read(".starter/src"), read("src")), (Ok(starter), Ok(answer)) if code(&starter) == code(&answer))
}

/// Marks a report as the starter's, whose policy the learner didn't write.
pub fn mark(report: &mut Report) {
    report.is_starter = true;
    let verdict = &mut report.verdict;
    for text in [&mut verdict.observed, &mut verdict.instead, &mut verdict.ask] {
        *text = text
            .replace("your policy", "this policy")
            .replace("Your policy", "This policy");
    }
}

/// Drops comment lines and white space, which a reworded task or an editor may have changed.
fn code(source: &str) -> String {
    let lines = source.lines().filter(|line| !line.trim_start().starts_with("//"));
    lines.flat_map(str::split_whitespace).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_change_to_the_code_counts() {
        let starter = code("//! A task.\nfn f() -> u32 {\n    1\n}\n");
        assert_eq!(
            starter,
            code("//! Reworded.\r\nfn f() -> u32 {\r\n\t// A note.\r\n\t1\r\n}")
        );
        assert_ne!(starter, code("//! A task.\nfn f() -> u32 {\n    2\n}\n"));
    }

    #[test]
    fn a_starters_verdict_does_not_blame_the_learner() {
        let test = crate::verdict::TestId { step: "step3_operate".into(), test: "t".into() };
        let mut report = Report::from(crate::Verdict::fail("99-x", &test, crate::Kind::Misconception));
        (report.verdict.misconception, report.verdict.instead) = (Some("key".into()), "your policy retried".into());
        mark(&mut report);
        assert_eq!(
            (report.lines()[1].0, report.lines()[2].1),
            ("this policy acts as if", "this policy retried")
        );
    }

    #[test]
    fn a_folder_without_starters_has_none_untouched() {
        assert!(!is_untouched(Path::new("."), "lib"));
    }
}
