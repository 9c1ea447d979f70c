//! The sample programs, which between them use the whole subset.

use crate::support::{assert_same_as_compiled, check, samples};

#[test]
fn samples_print_and_panic_as_they_do_when_compiled() {
    let (mut programs, mut rejected) = (Vec::new(), Vec::new());
    for source in samples() {
        match check(&source) {
            Ok(program) => programs.push((source, program)),
            Err(error) => rejected.push(format!(
                "{error}\n{}",
                source.lines().nth(error.position.line.saturating_sub(1)).unwrap()
            )),
        }
    }
    assert!(rejected.is_empty(), "{}", rejected.join("\n"));
    assert_eq!(assert_same_as_compiled(&programs), programs.len());
}
