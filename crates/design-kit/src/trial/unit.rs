//! Works out the unit of a metric's numeric value from its type.

use crate::units::Dollars;
use judge::Percent;
use sim::{ms, secs};
use std::any::Any;

/// The unit of the numbers that `to_number` returns, or `None` for a type that a design defines itself.
pub(super) fn unit_of<T: Copy + 'static>(to_number: fn(T) -> f64) -> Option<&'static str> {
    let ones: [(&dyn Any, &str); 6] = [
        (&secs(1), "s"),
        (&ms(1), "ms"),
        (&Percent(1.0), "%"),
        (&Dollars(1.0), "$"),
        (&1.0_f64, ""),
        (&1_u32, ""),
    ];
    ones.into_iter()
        .find(|(one, _)| one.downcast_ref().is_some_and(|one| to_number(*one) == 1.0))
        .map(|(_, unit)| unit)
}

#[cfg(test)]
mod tests {
    use super::*;
    use sim::Time;

    #[test]
    fn the_unit_depends_on_the_type_and_the_conversion() {
        assert_eq!((unit_of(Time::as_secs), unit_of(Time::as_ms)), (Some("s"), Some("ms")));
        assert_eq!(unit_of(|share: Percent| share.0), Some("%"));
        assert_eq!(unit_of(Percent::fraction), None);
        assert_eq!(unit_of::<u32>(f64::from), Some(""));
    }
}
