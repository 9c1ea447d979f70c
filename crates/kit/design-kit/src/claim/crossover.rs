//! Checks a claimed crossover point: the value of a quantity at which the other choice becomes better.

use super::{miss, with_confirmation};
use crate::lab::KnobSet;
use judge::claim::{self, Miss};
use std::fmt::{Debug, Display};

/// How many values [`has_crossover`] tries.
const SEARCH_POINTS: u32 = 7;

/// The quantities that could reverse a learner's decision.
pub trait Crossover: Copy + Debug {
    /// The system that the quantities belong to.
    type System;

    /// The knobs of the design's lab.
    fn knobs() -> &'static KnobSet;

    /// The lab settings that show this quantity, with `{}` in place of its value: `fault=cut lasts={}`.
    fn lab_settings(self) -> &'static str;

    /// Returns the system with this quantity set to `value`.
    fn apply(self, system: Self::System, value: f64) -> Self::System;
}

/// Quantities with known ranges, which can be searched for a crossover point.
pub trait BoundedCrossover: Crossover<System: Default> {
    /// The plausible values of this quantity.
    fn range(self) -> SearchRange;
}

/// The values of a quantity that are plausible and can be simulated.
pub struct SearchRange {
    /// The smallest value. It must be positive, because the search is log-spaced.
    pub min: f64,
    /// The largest value.
    pub max: f64,
    /// A template that adds the unit to a value: `{} per second`.
    pub unit: &'static str,
}

impl SearchRange {
    /// Whether `value` is positive and within the range.
    pub fn contains(&self, value: f64) -> bool {
        value > 0.0 && (self.min..=self.max).contains(&value)
    }
}

/// Checks that the better choice changes near the claimed value. `prefer` returns the better choice at a given value.
///
/// # Errors
/// The same choice is better on both sides of the value.
pub fn check_crossover<Q: Crossover, C: PartialEq + Display>(
    (quantity, value): (Q, f64),
    mut prefer: impl FnMut(Q, f64) -> C,
) -> Result<(), Miss> {
    let argument = |template: &str| match template.strip_suffix("={}") {
        // The verdict quotes one value on each side of the claim. Show the lower one.
        Some(name) => Q::knobs().argument(name, 0.8 * value),
        None => template.into(),
    };
    let description = describe(quantity, value);
    with_confirmation(|_| claim::reversal(&description, value, |v| prefer(quantity, v))).map_err(|miss| {
        let arguments: Vec<String> = quantity.lab_settings().split(' ').map(argument).collect();
        miss.seen_with(arguments.join(" "))
    })
}

/// Like [`check_crossover`], but applies the quantity to the default system itself, and attaches no lab settings.
///
/// If no value in the range reverses the decision, the verdict says so and asks `ask_if_none`. `decimals` gives the
/// number of decimal places to print for a value.
///
/// # Errors
/// The value is out of range, or the same choice is better on both sides of it.
pub fn check_crossover_in_range<Q: BoundedCrossover, C: PartialEq + Display>(
    (quantity, value): (Q, f64),
    decimals: fn(f64) -> usize,
    ask_if_none: &str,
    prefer: impl Fn(&Q::System) -> C,
) -> Result<(), Miss> {
    let range = quantity.range();
    let format = |value: f64| range.unit.replace("{}", &figures::number(value, decimals(value), ""));
    if value.is_finite() && value > 0.0 && !range.contains(value) {
        let [value, min, max] = [value, range.min, range.max].map(format);
        let how = format!("{quantity:?} = {value} is out of range: choose a value between {min} and {max}");
        return Err(miss("reverses_when", &how, "at what value would you change your mind?"));
    }
    let prefer_at = |value: f64| prefer(&quantity.apply(Q::System::default(), value));
    with_confirmation(|_| claim::reversal(&describe(quantity, value), value, prefer_at)).map_err(|miss| {
        if !range.contains(value) || has_crossover(quantity, &prefer) {
            return miss;
        }
        let [min, max] = [range.min, range.max].map(format);
        let how = format!(
            "{}. The checker also tried {SEARCH_POINTS} values of {quantity:?} from {min} to {max}, and none reversed \
             the decision",
            miss.how
        );
        Miss { how, ask: ask_if_none.into(), ..miss }
    })
}

/// Whether any of several log-spaced values in the quantity's range reverses the default system's decision.
pub fn has_crossover<Q: BoundedCrossover, C: PartialEq>(quantity: Q, prefer: impl Fn(&Q::System) -> C) -> bool {
    let SearchRange { min, max, .. } = quantity.range();
    let point = |i: u32| min * libm::pow(max / min, f64::from(i) / f64::from(SEARCH_POINTS - 1));
    let default_choice = prefer(&Q::System::default());
    (0..SEARCH_POINTS).any(|i| prefer(&quantity.apply(Q::System::default(), point(i))) != default_choice)
}

/// Prints a claimed value with its knob's unit, so that a learner who assumed another unit notices.
fn describe<Q: Crossover>(quantity: Q, value: f64) -> String {
    let mut templates = quantity.lab_settings().split(' ');
    let name = templates.find_map(|template| template.strip_suffix("={}"));
    match name.and_then(|name| Q::knobs().find(name)) {
        Some(knob) => format!("{quantity:?} = {}", knob.with_unit(value)),
        None => format!("{quantity:?} = {value}"),
    }
}
