//! Objectives: a limit on one measured quantity.

/// An upper or lower limit on a measured value.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Bound<T> {
    /// The measured value must be less than or equal to the limit.
    AtMost(T),
    /// The measured value must be greater than or equal to the limit.
    AtLeast(T),
}

/// Requires the measured value to be less than or equal to `limit`.
pub fn at_most<T>(limit: T) -> Bound<T> {
    Bound::AtMost(limit)
}

/// Requires the measured value to be greater than or equal to `limit`.
pub fn at_least<T>(limit: T) -> Bound<T> {
    Bound::AtLeast(limit)
}

impl<T: PartialOrd + Copy> Bound<T> {
    /// Returns whether a measured value meets the limit.
    pub fn holds(&self, measured: T) -> bool {
        match *self {
            Bound::AtMost(limit) => measured <= limit,
            Bound::AtLeast(limit) => measured >= limit,
        }
    }

    /// The limit itself.
    pub fn limit(&self) -> T {
        match *self {
            Bound::AtMost(limit) | Bound::AtLeast(limit) => limit,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn bounds_are_inclusive() {
        assert!(at_most(8).holds(8) && !at_most(8).holds(9));
        assert!(at_least(8).holds(8) && !at_least(8).holds(7));
        assert_eq!(at_least(8).limit(), 8);
    }
}
