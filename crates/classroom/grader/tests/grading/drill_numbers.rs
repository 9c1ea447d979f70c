//! A drill's repair is graded on the learner's own numbers.

use crate::fixture::{Class, assert_has, file, zip};

#[test]
fn only_a_passing_number_or_an_old_letter_earns_points() {
    let repairs = [
        ("ann", "timeout = 0,2 s"),
        ("bob", "F"),
        ("cat", "turn-off"),
        ("dan", "timeout = 9 s"),
    ];
    let class = Class::new(&repairs.map(|(name, change)| {
        let answer = format!("cause = 'events/slow'\nevidence = 'events/latency'\nchanges = ['{change}']");
        file(
            &format!("in/{name}.zip"),
            zip(&[file("exercises/drills/01.toml", answer)]),
        )
    }));
    class.grade(&["in", "--drills", "01"], 0);
    assert_eq!(class.totals(), ["ann,,15", "bob,,15", "cat,,0", "dan,,0"]);
    assert_has(&class.read("grades/feedback/cat.html"), &["Mitigated", "Still to do"]);
    assert_has(
        &class.read("grades/feedback/dan.html"),
        &["01.toml:3", "takes 5 to 3,000 ms"],
    );
}
