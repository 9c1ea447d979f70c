//! The macro that gives a design's tests one method for each objective.

/// Defines a design's wrapper around [`Trial`](crate::trial::Trial), for [`Experiment::Trial`].
///
/// Each `fn` becomes a method that takes a [`Bound`](judge::Bound) on the named [`Metric`](crate::trial::Metric), and
/// keeps its documentation. The wrapper dereferences to the trial, for `assert_passes`.
///
/// ```text
/// define_trial! {
///     /// A policy that is being checked.
///     pub struct Trial(Measured);
///
///     /// The time within which 99% of requests complete.
///     fn p99_latency(Bound<Time>) = P99_LATENCY;
/// }
/// ```
///
/// Write any other method in an `impl` block beside it, where `self.0` is the trial.
///
/// [`Experiment::Trial`]: crate::experiment::Experiment::Trial
#[macro_export]
macro_rules! define_trial {
    (
        $(#[$attribute:meta])*
        pub struct $name:ident($experiment:ty);

        $(
            $(#[$method_attribute:meta])*
            fn $method:ident($bound:ty) = $metric:path;
        )*
    ) => {
        $(#[$attribute])*
        #[must_use = "call `assert_passes`, or the test checks nothing"]
        pub struct $name($crate::trial::Trial<$experiment>);

        impl $name {
            $(
                $(#[$method_attribute])*
                pub fn $method(self, bound: $bound) -> Self {
                    Self(self.0.require(&$metric, bound))
                }
            )*

            /// Fails a result that misses its limit, even by less than the noise.
            pub fn without_tolerance(self) -> Self {
                Self(self.0.without_tolerance())
            }
        }

        impl From<$crate::trial::Trial<$experiment>> for $name {
            fn from(trial: $crate::trial::Trial<$experiment>) -> Self {
                Self(trial)
            }
        }

        impl ::std::ops::Deref for $name {
            type Target = $crate::trial::Trial<$experiment>;

            fn deref(&self) -> &Self::Target {
                &self.0
            }
        }
    };
}
