use sim::secs;
use tills::{answer, judged};

#[test]
fn keeps_the_line_short_on_a_saturday() {
    judged::saturday(answer::tills, 11, secs(120));
}
