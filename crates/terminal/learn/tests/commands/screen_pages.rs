//! Tests of reading the debrief and the discussion on watch mode's screen.

use crate::fixture::{DESIGN, Fixture, OPERATE};
use crate::reading::record;
use crate::screen::{PASS, fail, save, watch};

#[test]
fn the_pages_unlock_with_the_design_and_reveal_only_an_answer_in_view() {
    let fixture = Fixture::new();
    let solved = ["predict", "calculate", "choose", "attack"].map(|step| format!("{DESIGN}/{step}"));
    record(&fixture, DESIGN, &solved.each_ref().map(String::as_str));
    fail(&fixture, "step4_operate", 0, "too slow");
    let mut t = watch(&fixture, &["watch", "02/operate"]);
    t.until(&["too slow"]);
    t.press_each(&[("i", "first solve 02/operate"), ("d", "The debrief opens once")]);

    fixture.stub_tests(PASS, 0, &[]);
    save(&fixture, OPERATE, "// solved");
    t.until(&["Design 02 is solved", "i discuss", "d debrief"]);
    assert!(!t.text().contains("The debrief opens once"), "{}", t.text());

    t.press_each(&[("d", "02 debrief"), ("r", "Scroll to a section"), ("i", "02 discuss")]);
    t.press("\x1b[F");
    t.until(&["▸ Our answer", "↑"]);
    assert!(!t.text().contains('▾'), "{}", t.text());
    t.press_each(&[("r", "▾ Our answer"), ("\x1b[H", "─ ↓")]);
    assert!(t.text().contains('▸') && !t.text().contains('▾'), "{}", t.text());
    t.press_each(&[("\x1b", "✓ 02/operate")]);
}
