//! Tests time arithmetic.

use sim::{Time, ms, us};

#[test]
fn add_assign_and_sub_assign() {
    let mut span = ms(5);
    span += us(250);
    assert_eq!(span, us(5_250));
    span -= ms(4);
    assert_eq!(span, us(1_250));
    assert_eq!(Time::MAX + ms(1), Time::MAX);
}
