//! The comment that asks each question in a worksheet: `# Axis: wording (unit)`, just above its table.

use crate::migrate;
use anyhow::{Context, Result, ensure};
use judge::worksheet::{Axis, Item, Question};

/// The widest line of a comment, in characters.
const WIDTH: usize = 100;

/// A worksheet can add this to a question's wording. It is not in `design.toml`, which the Predict page itself shows.
const SEE_THE_PAGE: &str = " (“Before you start”, on the Predict page, describes this scenario in full.)";

/// A change to a question's text.
#[derive(Debug, PartialEq, Eq)]
pub struct Rewording {
    /// The question's ID.
    pub id: String,
    /// The text that the worksheet had, starting with a capital letter.
    pub old: String,
    /// The text in `design.toml`.
    pub new: String,
}

/// A question's comment as it is in the file.
struct Comment {
    axis: Axis,
    wording: String,
    unit: String,
    line_count: usize,
}

/// Formats a question as a wrapped comment, with `wording` as its text.
pub(crate) fn lines(question: &Question, wording: &str) -> Vec<String> {
    let text = format!("{}: {wording} ({})", question.axis.words(), question.unit);
    let text = text.split_ascii_whitespace().collect::<Vec<_>>().join(" ");
    let lines = cli_support::term::wrap(&text, WIDTH - "# ".len());
    lines.iter().map(|line| format!("# {line}")).collect()
}

/// Rewrites the comments that differ from `questions`, adds any that are missing, and lists the changes of wording.
/// Every other line is kept, including answers and a learner's own comments.
///
/// # Errors
/// Fails if a question has no table, or if its comment has no unit to show where it ends.
pub fn with_current_wording(worksheet: &str, questions: &[Item]) -> Result<(String, Vec<Rewording>)> {
    let newline = if worksheet.contains("\r\n") { "\r\n" } else { "\n" };
    let mut file: Vec<String> = worksheet.split_inclusive('\n').map(String::from).collect();
    let mut rewordings = Vec::new();
    for question in questions {
        let id = &question.id;
        let find_table = |id: &str| {
            let header = format!("[answers.{id}]");
            file.iter().position(|line| line.starts_with(&header))
        };
        let Some(table) = find_table(id) else {
            let asks_former = question.former.iter().any(|former| find_table(&former.id).is_some());
            ensure!(asks_former, "there is no [answers.{id}]; add that table");
            continue;
        };

        // Among the comments just above the table, the question starts at the line that names an axis.
        let above = (0..table).rev().take_while(|&n| file[n].starts_with('#'));
        let start = above.filter(|&n| axis_of(&file[n]).is_some()).last();
        let mut wording = question.text.split_ascii_whitespace().collect::<Vec<_>>().join(" ");
        let mut replaced = table..table;
        if let Some(start) = start {
            let comment = read(&file[start..table], question).with_context(|| {
                format!("the comment above [answers.{id}] has no unit; delete the comment to have it written again")
            })?;
            let without_remark = comment.wording.strip_suffix(SEE_THE_PAGE);
            let old = capitalised(without_remark.unwrap_or(&comment.wording));
            if old != capitalised(&wording) {
                rewordings.push(Rewording { id: id.clone(), old, new: wording.clone() });
            } else if comment.axis == question.axis && is_unit_of(question, &comment.unit) {
                continue;
            }
            wording = in_case_of(&comment.wording, wording);
            if without_remark.is_some() {
                wording += SEE_THE_PAGE;
            }
            replaced = start..start + comment.line_count;
        }
        let new_lines = lines(question, &wording).into_iter().map(|line| line + newline);
        file.splice(replaced, new_lines);
    }
    Ok((file.concat(), rewordings))
}

fn axis_of(line: &str) -> Option<Axis> {
    [Axis::Cost, Axis::Performance, Axis::Failure]
        .into_iter()
        .find(|axis| line.starts_with(&format!("# {}:", axis.words())))
}

/// Parses the question at the start of `lines`. It ends at the first line that ends with a unit in parentheses.
fn read(lines: &[String], question: &Question) -> Option<Comment> {
    let axis = axis_of(lines.first()?)?;
    let mut words = Vec::new();
    for (line, line_count) in lines.iter().zip(1..) {
        words.extend(line.trim_start_matches('#').split_ascii_whitespace());
        let text = words.join(" ");
        let (_, text) = text.split_once(':')?;
        let Some((wording, unit)) = text.strip_suffix(')').and_then(|text| text.rsplit_once(" (")) else {
            continue;
        };
        // The wording can have parentheses too, so an unfamiliar unit must follow a sentence without being one.
        let follows_sentence = wording.ends_with(['?', '.', ')']) && !unit.ends_with(['?', '.']);
        if is_unit_of(question, unit) || follows_sentence {
            return Some(Comment { axis, wording: wording.trim_start().into(), unit: unit.into(), line_count });
        }
    }
    None
}

fn is_unit_of(question: &Question, unit: &str) -> bool {
    unit == question.unit || migrate::is_renamed_unit(unit, &question.unit)
}

fn capitalised(text: &str) -> String {
    let mut chars = text.chars();
    let first = chars.next().map(|first| first.to_ascii_uppercase());
    first.into_iter().chain(chars).collect()
}

/// A comment continues in lower case after its colon, unless it starts with a name such as "N" or "DNS". Only the old
/// wording can tell the two apart, so a question that now starts with another letter keeps its capital.
fn in_case_of(old: &str, mut new: String) -> String {
    let first_word = new.split(' ').next().unwrap_or_default();
    let is_acronym = first_word.chars().skip(1).any(char::is_uppercase);
    if !is_acronym
        && let Some(initial) = new.get_mut(..1)
        && old.starts_with(&initial.to_ascii_lowercase())
    {
        initial.make_ascii_lowercase();
    }
    new
}

#[cfg(test)]
mod tests {
    use super::*;

    const WORKSHEET: &str = "\
# My plan
# Cost: the leaf has 8 workers (request slots)
# in all. How many are bsuy? (Ignore hedges.)
# (slots)
# Check this later (maybe)
[answers.busy] # mine
answer = [1, 2]
";
    const TYPO: &str = "The leaf has 8 workers (request slots) in all. How many are bsuy? (Ignore hedges.)";

    fn question(id: &str, text: &str, unit: &str) -> Item {
        let fields =
            format!("id = {id:?}\naxis = 'cost'\ntext = {text:?}\nunit = {unit:?}\nfact = ''\nmechanisms = []");
        Item { question: toml::from_str(&fields).unwrap(), former: Vec::new() }
    }

    fn rewritten(worksheet: &str, text: &str, unit: &str) -> String {
        let questions = [question("busy", text, unit)];
        let (output, _) = with_current_wording(worksheet, &questions).unwrap();
        let again = with_current_wording(&output, &questions).unwrap();
        assert_eq!(again, (output.clone(), Vec::new()));
        output
    }

    #[test]
    fn a_typo_is_fixed_without_touching_answers_notes_or_line_endings() {
        let fixed = TYPO.replace("bsuy", "busy");
        let expected = "\
# My plan
# Cost: the leaf has 8 workers (request slots) in all. How many are busy? (Ignore hedges.) (workers)
# Check this later (maybe)
[answers.busy] # mine
answer = [1, 2]
";
        for newline in ["\n", "\r\n"] {
            let output = rewritten(&WORKSHEET.replace('\n', newline), &fixed, "workers");
            assert_eq!(output, expected.replace('\n', newline));
        }
        let (_, rewordings) = with_current_wording(WORKSHEET, &[question("busy", &fixed, "workers")]).unwrap();
        assert_eq!(
            rewordings,
            [Rewording { id: "busy".into(), old: TYPO.into(), new: fixed }]
        );
    }

    #[test]
    fn a_renamed_unit_is_kept_but_another_unit_is_replaced() {
        assert_eq!(rewritten(WORKSHEET, TYPO, "workers"), WORKSHEET);
        let output = rewritten(WORKSHEET, TYPO, "%");
        assert!(output.contains("(Ignore hedges.) (%)\n# Check this later"), "{output}");
    }

    #[test]
    fn a_pointer_to_the_page_is_kept() {
        let worksheet = format!("# Cost: Q1?{SEE_THE_PAGE} (s)\n[answers.busy]\n");
        assert_eq!(rewritten(&worksheet, "Q1?", "s"), worksheet);
        assert_eq!(rewritten(&worksheet, "Q2?", "s"), worksheet.replace("Q1", "Q2"));
    }

    #[test]
    fn a_name_keeps_its_capital() {
        for text in ["N = 3. How many?", "TTL is 3 s. How many?"] {
            assert!(rewritten(WORKSHEET, text, "s").contains(&format!("# Cost: {text} (s)\n")));
        }
    }

    #[test]
    fn a_missing_comment_is_added_and_wrapped() {
        let output = rewritten("[answers.busy]\n", &format!("{}\nx = 1?", "word ".repeat(19)), "s");
        let expected = format!("# Cost:{}\n# word x = 1? (s)\n[answers.busy]\n", " word".repeat(18));
        assert_eq!(output, expected);
    }

    #[test]
    fn a_former_question_is_left_alone() {
        let mut current = question("idle", "How many are idle?", "workers");
        let error = with_current_wording(WORKSHEET, &[current.clone()]).unwrap_err();
        assert_eq!(error.to_string(), "there is no [answers.idle]; add that table");
        current.former.push(question("busy", "Other words?", "s").question);
        assert_eq!(with_current_wording(WORKSHEET, &[current]).unwrap().0, WORKSHEET);
    }

    #[test]
    fn a_comment_without_a_unit_is_an_error() {
        let worksheet = WORKSHEET.replace("# (slots)\n", "");
        let error = with_current_wording(&worksheet, &[question("busy", TYPO, "workers")]).unwrap_err();
        assert!(error.to_string().contains("has no unit"), "{error}");
    }
}
