//! Tests edge cases of distributions.

use sim::{Dist, Time, ms, ns, secs};

#[test]
fn survival_is_one_below_the_minimum() {
    let between = Dist::Uniform(ms(2), ms(6));
    let longer = [ms(1), ms(2), ms(3), ms(6), ms(7)].map(|t| between.survival(t));
    assert_eq!(longer, [1.0, 1.0, 0.75, 0.0, 0.0]);
    let never_less = Dist::Later { by: ms(5), than: Box::new(Dist::Constant(Time::ZERO)) };
    let longer = [ms(3), ms(5) - ns(1), ms(5)].map(|t| never_less.survival(t));
    assert_eq!(longer, [1.0, 1.0, 0.0]);
}

#[test]
fn a_tail_that_is_too_heavy_has_no_mean() {
    for alpha in [0.5, 1.0] {
        assert_eq!(Dist::Pareto { least: ms(1), alpha }.mean(), Time::MAX, "{alpha}");
    }
    assert_eq!(Dist::Pareto { least: secs(1), alpha: 2.0 }.mean(), secs(2));
}
