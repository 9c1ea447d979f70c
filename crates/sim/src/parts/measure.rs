//! Aggregates metrics into time buckets and across runs.

use crate::{Latencies, Properties, Time};

/// Metrics that can be combined across periods or runs. [`merge!`](crate::merge) implements it for a struct.
pub trait Merge {
    /// Adds `other` to these metrics.
    fn merge(&mut self, other: &Self);
}

/// Implements [`Merge`](crate::parts::Merge) and an inherent `merge` method for a struct. List every field: those after
/// `largest` keep their maximum, and the rest are summed.
///
/// ```
/// use sim::{Latencies, ms};
/// #[derive(Default)]
/// struct Totals { requests: u64, times: Latencies, longest_queue: u32 }
/// sim::merge!(Totals { requests, times; largest longest_queue });
///
/// let mut pool = Totals::default();
/// for (requests, longest_queue) in [(3, 7), (4, 2)] {
///     let mut run = Totals { requests, longest_queue, ..Totals::default() };
///     run.times.record(ms(5));
///     pool.merge(&run);
/// }
/// assert_eq!((pool.requests, pool.times.len(), pool.longest_queue), (7, 2, 7));
/// ```
#[macro_export]
macro_rules! merge {
    ($Counts:ident { $($sum:ident),* $(; largest $($largest:ident),+)? }) => {
        impl $Counts {
            /// Adds `other` to these metrics.
            pub fn merge(&mut self, other: &Self) {
                // Exhaustive destructuring makes a forgotten field a compile error.
                let Self { $($sum,)* $($($largest,)+)? } = other;
                $($crate::parts::Merge::merge(&mut self.$sum, $sum);)*
                $($(if *$largest > self.$largest { self.$largest = *$largest; })+)?
            }
        }

        impl $crate::parts::Merge for $Counts {
            fn merge(&mut self, other: &Self) {
                $Counts::merge(self, other);
            }
        }
    };
}

macro_rules! sums {
    ($($Number:ty)*) => {
        $(impl Merge for $Number {
            #[inline]
            fn merge(&mut self, other: &Self) {
                *self += *other;
            }
        })*
    };
}

sums! { u32 u64 f64 Time }

impl Merge for Latencies {
    fn merge(&mut self, other: &Self) {
        self.merge(other);
    }
}

impl Merge for Properties {
    fn merge(&mut self, other: &Self) {
        self.merge(other);
    }
}

impl<T: Merge, const N: usize> Merge for [T; N] {
    fn merge(&mut self, other: &Self) {
        self.iter_mut().zip(other).for_each(|(sum, one)| sum.merge(one));
    }
}

/// Merges element-wise, extending to the longer length.
impl<T: Merge + Default> Merge for Vec<T> {
    fn merge(&mut self, other: &Self) {
        if self.len() < other.len() {
            self.resize_with(other.len(), T::default);
        }
        self.iter_mut().zip(other).for_each(|(sum, one)| sum.merge(one));
    }
}

/// Returns the time bucket of width `each` that contains `at`, growing the vector as needed.
///
/// ```
/// use sim::parts::{ratio, slice_at, slices_between};
/// use sim::{ms, secs};
/// let mut arrived: Vec<u64> = Vec::new();
/// for at in [ms(100), ms(2_500), ms(2_900), ms(3_000)] {
///     *slice_at(&mut arrived, secs(1), at) += 1;
/// }
/// assert_eq!(arrived, [1, 0, 2, 1]);
/// assert_eq!(slices_between(&arrived, secs(1), secs(2), secs(9)), [2, 1]);
/// assert_eq!(ratio(arrived[2], arrived.iter().sum()), 0.5);
/// ```
#[inline]
pub fn slice_at<T: Default>(slices: &mut Vec<T>, each: Time, at: Time) -> &mut T {
    place(slices, (at.as_ns() / each.as_ns()) as usize)
}

/// Returns element `n`, growing the vector with defaults as needed.
#[inline]
pub fn place<T: Default>(list: &mut Vec<T>, n: usize) -> &mut T {
    if list.len() <= n {
        list.resize_with(n + 1, T::default);
    }
    &mut list[n]
}

/// Returns the existing buckets from the one containing `from` up to, but excluding, the one containing `to`.
pub fn slices_between<T>(slices: &[T], each: Time, from: Time, to: Time) -> &[T] {
    let [from, to] = [from, to].map(|t| slices.len().min((t.as_ns() / each.as_ns()) as usize));
    &slices[from.min(to)..to]
}

/// Returns `part / whole`, or 0 if `whole` is zero.
pub fn ratio(part: u64, whole: u64) -> f64 {
    if whole == 0 { 0.0 } else { part as f64 / whole as f64 }
}
