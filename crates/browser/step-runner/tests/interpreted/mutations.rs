//! Mistakes made in the stored answers must be rejected before they run, whenever rustc rejects them.

#[path = "../../../interpreter/tests/language/support/batch.rs"]
mod batch;
#[path = "../../../interpreter/tests/language/support/mutate.rs"]
mod mutate;
#[path = "../../../interpreter/tests/language/support/random.rs"]
mod random;

use crate::stored::{self, Role, Stored};
use interpreter::ErrorKind;
use random::Random;
use std::collections::BTreeMap;
use workbook::build::link_flags;
use workbook::workspace::source_root;

const MAIN: &str = "fn main() {}\n";

/// Makes a mistake in a trimmed line, if the line allows it.
type Edit = fn(&str) -> Option<String>;

/// The answers are so simple that random changes to their tokens rarely cause these mistakes.
const EDITS: [Edit; 6] = [
    change_number_type,
    misspell_name,
    remove_mut,
    remove_arm,
    use_after_move,
    change_while_borrowed,
];

#[test]
#[ignore = "slow: tries many random inputs"]
fn mutated_answers_are_rejected_when_rustc_rejects_them() {
    compare_with_rustc(1, 170);
}

#[test]
#[ignore = "compiles thousands of programs"]
fn nightly_mutated_answers_are_rejected_when_rustc_rejects_them() {
    compare_with_rustc(2, 2_000);
}

/// Draws `count` mutants by changing tokens, and as many for each edit.
fn compare_with_rustc(seed: u64, count: usize) {
    let mut files = stored::all();
    files.retain(|file| file.role != Role::Starter);
    if files.is_empty() {
        println!("SKIPPED mutations: this copy has no stored answers");
        return;
    }
    let mutants = mutants(&files, &mut Random::new(seed), count);
    let sources: Vec<_> = mutants.keys().map(String::as_str).collect();
    let flags = link_flags(&source_root(), "designs").unwrap();
    let errors = batch::errors(&sources, MAIN, &flags.iter().map(String::as_str).collect::<Vec<_>>());

    let (mut problems, mut certain) = (Vec::new(), 0);
    for (index, (source, file)) in mutants.iter().enumerate() {
        let error = file.step.check(source).err();
        // An error with no line is about the signatures that the tests call, which rustc has not seen.
        let is_invalid = error
            .as_ref()
            .is_some_and(|error| error.kind == ErrorKind::Invalid && error.position.line > 0);
        let code = errors.get(&index);
        if (code.is_some() && error.is_none()) || (code.is_none() && is_invalid) {
            problems.push(format!(
                "{}\nrustc: {code:?}\ninterpreter: {error:?}\n{source}",
                file.path
            ));
        }
        certain += usize::from(is_invalid);
    }
    assert!(problems.is_empty(), "\n{}", problems.join("\n\n"));

    println!(
        "rustc rejects {} of {} mutants, and {certain} are reported as invalid",
        errors.len(),
        mutants.len()
    );
    let mut total = 0;
    for (mistake, codes) in batch::MISTAKES {
        let count = errors.values().filter(|code| codes.contains(&code.as_str())).count();
        println!("{mistake}: {count}");
        assert!(count >= 5, "only {count} mutants have this mistake: {mistake}");
        total += count;
    }
    assert!(total >= 500, "only {total} mutants have one of these mistakes");
}

/// Distinct mutants, each with its original. A syntax error would stop rustc at once, so they have none.
fn mutants<'a>(files: &'a [Stored], random: &mut Random, count: usize) -> BTreeMap<String, &'a Stored> {
    let parses = |source: &str| syn::parse_str::<syn::File>(source).is_ok();
    let mut mutants = BTreeMap::new();
    while mutants.len() < count {
        let file = random.pick(files);
        let source = mutate::mutate(&mutate::tokens(&code(file).join("\n")), random);
        if parses(&source) {
            mutants.insert(source, file);
        }
    }
    for edit in EDITS {
        let edited = |file| each_edit(file, edit).into_iter().map(move |source| (source, file));
        let candidates: Vec<_> = files.iter().flat_map(edited).collect();
        let chosen = (0..count).map(|_| random.pick(&candidates).clone());
        mutants.extend(chosen.filter(|(source, _)| parses(source)));
    }
    mutants
}

fn code(file: &Stored) -> Vec<&str> {
    file.source
        .lines()
        .map(str::trim)
        .filter(|line| !line.starts_with("//"))
        .collect()
}

/// A version of the file for each line that the edit applies to.
fn each_edit(file: &Stored, edit: Edit) -> Vec<String> {
    let lines = code(file);
    let edited = |index: usize| {
        let line = edit(lines[index])?;
        Some(
            [&lines[..index], &[line.as_str()], &lines[index + 1..]]
                .concat()
                .join("\n"),
        )
    };
    (0..lines.len()).filter_map(edited).collect()
}

fn words(line: &str) -> impl DoubleEndedIterator<Item = &str> {
    line.split(|c: char| !c.is_alphanumeric() && !"_.".contains(c))
}

fn replace_last(line: &str, old: &str, new: &str) -> Option<String> {
    line.rsplit_once(old)
        .map(|(before, after)| format!("{before}{new}{after}"))
}

fn change_number_type(line: &str) -> Option<String> {
    let number = words(line).rfind(|word| word.parse::<f64>().is_ok())?;
    let other = number
        .split_once('.')
        .map_or_else(|| format!("{number}.0"), |(whole, _)| whole.into());
    replace_last(line, number, &other)
}

fn misspell_name(line: &str) -> Option<String> {
    let name = words(line).rfind(|word| word.starts_with(char::is_lowercase))?;
    replace_last(line, name, &format!("my_{name}")).filter(|_| !line.starts_with("use ") && !line.contains("fn "))
}

fn remove_mut(line: &str) -> Option<String> {
    line.strip_prefix("let mut ").map(|rest| format!("let {rest}"))
}

fn remove_arm(line: &str) -> Option<String> {
    (line.contains(" => ") && line.ends_with(',')).then(String::new)
}

fn use_after_move(line: &str) -> Option<String> {
    let policy = line.strip_prefix("Box::new(")?.strip_suffix(')')?;
    Some(format!("let policy = {policy}; let spare = policy; Box::new(policy)"))
}

fn change_while_borrowed(line: &str) -> Option<String> {
    let (place, rest) = line.strip_suffix(';')?.split_once(' ')?;
    let assigns = ["= ", "+= ", "-= ", "*= "]
        .iter()
        .any(|operator| rest.starts_with(operator));
    assigns.then(|| format!("let before = &{place}; {line} let kept = *before;"))
}
