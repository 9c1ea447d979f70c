//! An answer that panics or runs away gets a verdict.

use crate::{first_outcome, verdict};
use interpreter::ErrorKind;
use judge::Kind;
use step_runner::Outcome;

/// Runs a hedging policy whose method has this body, which is on line 4.
fn policy(body: &str) -> Outcome {
    let source = format!(
        "use designs::fan_out_search::{{Action, Answer, Observation, Policy, ms}};
        #[derive(Default)] pub struct Hedger {{ calls: u32, kept: Vec<Vec<u64>> }}
        impl Policy for Hedger {{ fn decide(&mut self, seen: &Observation) -> Action {{
            {body}
        }} }}
        fn deeper(depth: u64) -> u64 {{ 1 + deeper(depth + 1) }}
        pub fn answer() -> Answer {{ Box::new(Hedger::default()) }}"
    );
    first_outcome("02/operate", &source)
}

#[test]
fn a_panic_is_reported_with_its_line_and_the_earlier_output() {
    let outcome = policy(r#"self.calls += 1; println!("call {}", self.calls); let _ = 1 - self.calls; Action::Wait"#);
    let verdict = verdict(&outcome);
    assert_eq!(verdict.kind, Kind::Crash);
    assert_eq!(
        verdict.observed,
        "your code panicked: attempt to subtract with overflow"
    );
    assert!(outcome.output.ends_with("call 1\ncall 2\n"), "{}", outcome.output);
    assert_eq!(outcome.fault.unwrap().position.line, 4);
}

#[test]
fn a_panic_in_one_of_the_designs_functions_is_a_verdict() {
    let verdict = verdict(&policy("Action::AskAgain(ms(1) / self.calls as u64)"));
    assert_eq!(verdict.observed, "your code panicked: attempt to divide by zero");
}

#[test]
fn runaway_answers_are_stopped() {
    for body in [
        "loop {}",
        "Action::AskAgain(ms(deeper(0)))",
        "let mut all = Vec::new(); loop { all.push(seen.leaves); }",
        "self.kept.push(vec![0; 500_000]); Action::Wait",
    ] {
        let outcome = policy(body);
        assert_eq!(verdict(&outcome).kind, Kind::Timeout, "{body}");
        assert_eq!(outcome.fault.unwrap().kind, ErrorKind::Limit, "{body}");
    }
}

#[test]
fn output_is_capped() {
    let outcome = policy(r#"self.calls += 1; assert!(self.calls < 20_000); println!("µµµµµ"); Action::Wait"#);
    assert!(
        (64_000..64_100).contains(&outcome.output.len()),
        "{}",
        outcome.output.len()
    );
    assert_eq!(outcome.output.matches("further output is not shown").count(), 1);
}
