//! Reruns one test to find what the answer prints.
//!
//! The verdict's run can't tell, because `println!` and `dbg!` use different pipes there, and it marks no cases.

use super::{POLL_INTERVAL, VERDICTS, kill, test_command, verdict_folder};
use anyhow::{Context, Result};
use judge::formula::{CASE_MARK, MARK_CASE};
use judge::report::SKIP_DIAGNOSIS;
use judge::watchdog::Watchdog;
use std::io::{self, BufRead, BufReader, Read};
use std::path::Path;
use std::thread;
use std::time::Duration;

/// The test is stopped once it has printed this much.
const MAX_BYTES: u64 = 16_000;

/// The start of what an answer printed in one test.
#[derive(Debug, PartialEq, Eq)]
pub struct Printed {
    /// Standard output and standard error together. It may contain any character.
    pub text: String,
    /// Whether the answer is known to have printed nothing else.
    pub is_complete: bool,
}

/// Runs `test` until it ends, has printed enough or reaches `timeout`.
///
/// `case` selects one of a formula's cases, by its [description](judge::Report::failed_part).
pub fn printed_by(
    test: &str,
    case: Option<&str>,
    program: &Path,
    folder: &Path,
    timeout: Duration,
    stop: &dyn Fn() -> bool,
) -> Result<Printed> {
    let verdicts = verdict_folder()?;
    let (pipe, writer) = io::pipe().context("cannot create a pipe for your code's output")?;
    let mut child = test_command(program, folder, &[test, "--exact", "--test-threads=1"], &[])
        .env(VERDICTS, verdicts.path())
        .env(SKIP_DIAGNOSIS, "1")
        .envs(case.map(|case| (MARK_CASE, case)))
        .stdout(writer.try_clone()?)
        .stderr(writer)
        .spawn()
        .with_context(|| format!("cannot start {}", program.display()))?;
    let has_case = case.is_some();
    let reader = thread::spawn(move || {
        let (mut pipe, mut bytes) = (BufReader::new(pipe), Vec::new());
        if has_case {
            let _ = pipe.skip_until(CASE_MARK);
        }
        // After an error, the bytes so far are still worth showing.
        let _ = pipe.take(MAX_BYTES).read_to_end(&mut bytes);
        bytes
    });
    let watchdog = Watchdog::for_process(child.id(), timeout);
    while !reader.is_finished() && !watchdog.has_expired() && !stop() {
        thread::sleep(POLL_INTERVAL);
    }
    kill(&mut child);
    let bytes = reader.join().unwrap_or_default();
    let output = String::from_utf8_lossy(&bytes);
    Ok(match case {
        Some(_) => within_case(&output),
        None => without_harness(&output, test),
    })
}

/// Keeps what comes before the case's closing mark, or before its panic.
fn within_case(output: &str) -> Printed {
    let closed = output.split_once(char::from(CASE_MARK)).map(|(case, _)| case);
    let case = closed.unwrap_or(output);
    match split_at_crash(case) {
        Some((before, _)) => Printed { text: before.to_owned(), is_complete: true },
        None => Printed { text: case.to_owned(), is_complete: closed.is_some() },
    }
}

fn split_at_crash(output: &str) -> Option<(&str, &str)> {
    let is_crash = |line: &str| line.contains(" panicked at ") || line.ends_with("has overflowed its stack");
    let mut threads = output.match_indices("\nthread '").map(|(at, _)| output.split_at(at));
    threads.find(|(_, after)| after.lines().nth(1).is_some_and(is_crash))
}

/// Removes the harness's lines, and everything from the first panic, which is how a verdict fails a test.
fn without_harness(output: &str, test: &str) -> Printed {
    let output = output.split_once(&format!("test {test} ... ")).unwrap_or_default().1;
    if let Some((before, after)) = split_at_crash(output) {
        // A `print!` without a newline stays buffered until the harness prints the result.
        let before_result = after.rsplit_once("FAILED\n\nfailures:").unwrap_or_default().0;
        let unfinished_line = before_result.rsplit('\n').next().unwrap_or_default();
        return Printed { text: format!("{before}{unfinished_line}"), is_complete: true };
    }
    let before_pass = output.rsplit_once("ok\n\ntest result: ok").map(|(before, _)| before);
    Printed { text: before_pass.unwrap_or(output).to_owned(), is_complete: before_pass.is_some() }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::runner::TIMEOUT;
    use judge::formula::Formula;
    use std::env;

    /// The next test runs this one as if it were an exercise's.
    #[test]
    fn a_formula_that_prints_fails_in_its_third_case() {
        let unchecked = |write_rate: f64| 600.0 * write_rate / (400.0 - write_rate);
        let catch_up_time = move |write_rate: f64| {
            eprintln!("write_rate = {write_rate:?}");
            print!("no newline");
            assert!(write_rate != 400.0, "no headroom");
            unchecked(write_rate)
        };
        let mut formula = Formula::new("99-x", " s", "why?");
        let negative = judge::formula::Mistake { key: "negative", assumes: "", instead: "", ask: "" };
        for (rate, time) in [
            (100.0, 200.0),
            (0.0, 0.0),
            (500.0, f64::INFINITY),
            (400.0, f64::INFINITY),
        ] {
            // A suspected mistake keeps the later cases running.
            let mistakes = [(unchecked(rate), &negative)];
            let case = format!("{rate} writes/s");
            formula = formula.expect(&case, move || catch_up_time(rate), time, 0.0, &mistakes);
        }
        assert_eq!(formula.report().failed_part.as_deref(), Some("500 writes/s"));
    }

    #[test]
    fn a_cases_output_is_picked_out_even_if_it_panics() {
        let test = "runner::printed::tests::a_formula_that_prints_fails_in_its_third_case";
        for (case, text, is_complete) in [
            ("500 writes/s", "write_rate = 500.0\nno newline", true),
            ("400 writes/s", "write_rate = 400.0\n", true),
            ("unknown", "", false),
        ] {
            let program = env::current_exe().unwrap();
            let printed = printed_by(test, Some(case), &program, &env::temp_dir(), TIMEOUT, &|| false).unwrap();
            assert_eq!(printed, Printed { text: text.into(), is_complete }, "{case}");
        }
    }

    #[test]
    fn only_what_the_answer_printed_is_kept() {
        let panic = "\nthread 'a' (7) panicked at tests/x.rs:1:1:\n\n✗ 02/operate\nnote: run with…\n";
        for (output, text, is_complete) in [
            ("ok\n\ntest result: ok. 1 passed", "", true),
            ("ok\nthread 'b'\nok\n\ntest result: ok", "ok\nthread 'b'\n", true),
            (&format!("{panic}FAILED\n\nfailures:\n"), "", true),
            (&format!("1\n{panic}{panic}2 FAILED\n\nfailures:\n"), "1\n2 ", true),
            ("1\n\nthread '<unknown>' has overflowed its stack\n", "1\n", true),
            ("1\n2", "1\n2", false),
        ] {
            let printed = without_harness(&format!("\nrunning 1 test\ntest a ... {output}"), "a");
            assert_eq!(printed, Printed { text: text.into(), is_complete }, "{output}");
        }
    }
}
