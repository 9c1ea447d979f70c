//! Answers from release 0.10.0, which named each change with a letter.

use crate::drill;
use drills::{Model, SEED};

/// Every combination that passed, according to that release's `sweep --size 10`.
const PASSED: [(&str, &str); 9] = [
    ("01", "f ac af bf cf"),
    ("02", "a"),
    ("03", "b e bc bd ae be ce de bf bg dg bh eh bch bdh"),
    ("04", "c d cf cg dg cfg"),
    ("05", "h ac ah bh ch abh"),
    ("06", "f bc bcg"),
    ("07", "c h ac bc ah bh eh fh aeh beh"),
    ("08", "d ac ace acg aceg"),
    (
        "09",
        "d ad dg bh dh eh fh di adg abh adh aeh afh adi dgi bhi dhi ehi fhi abhi",
    ),
];

#[test]
fn every_letter_is_still_valid() {
    for ((number, _), last) in PASSED.into_iter().zip(['i', 'd', 'i', 'g', 'h', 'g', 'h', 'g', 'i']) {
        let spec = drill(number).spec;
        for letter in 'a'..=last {
            spec.parse_repair(&[letter.into()]).unwrap();
        }
    }
}

#[test]
#[ignore = "slow: simulates every repair that passed in 0.10.0"]
fn every_repair_that_passed_still_passes() {
    for (number, repairs) in PASSED {
        let drill = drill(number);
        let model = Model::new(number, &drill.system, &drill.spec).unwrap();
        for letters in repairs.split(' ') {
            let changes: Vec<String> = letters.chars().map(String::from).collect();
            let trial = model.trial(&model.picks(&changes).unwrap(), SEED).unwrap();
            assert!(trial.passed(), "drill {number}, {letters}: {}", trial.summary());
        }
    }
}
