//! A lab's list of knobs, and their values for one run.

use super::{AnyKnob, Knob, TypedKnob, parse};
use std::sync::OnceLock;

/// All the knobs of one lab. Declare it as a `static`.
pub struct KnobSet {
    declared: &'static [&'static dyn AnyKnob],
    described: OnceLock<Vec<Knob>>,
}

impl KnobSet {
    /// Lists the knobs in display order, with settings before assumptions.
    pub const fn new(knobs: &'static [&'static dyn AnyKnob]) -> KnobSet {
        KnobSet { declared: knobs, described: OnceLock::new() }
    }

    /// Describes every knob.
    pub fn all(&self) -> &[Knob] {
        let describe = || self.declared.iter().map(|knob| knob.describe()).collect();
        self.described.get_or_init(describe)
    }

    /// Finds a knob by name.
    pub fn find(&self, name: &str) -> Option<&Knob> {
        self.all().iter().find(|knob| knob.name == name)
    }

    /// The values that the lab opens with.
    pub fn defaults(&'static self) -> KnobValues {
        KnobValues::snapped(self.all(), &[])
    }

    /// Parses settings that a design's own code contains, such as `fault=crash incidents=50`.
    ///
    /// # Panics
    /// If a name is unknown or a value is invalid. Use [`read_knobs`](super::read_knobs) for a user's input.
    pub fn parse(&'static self, arguments: &str) -> KnobValues {
        let pairs = arguments.split_whitespace().map(|argument| {
            let pair = argument.split_once('=');
            pair.unwrap_or_else(|| panic!("{arguments}: write “{argument}” as name=value"))
        });
        let values = parse::read_values(self.all(), pairs).unwrap_or_else(|e| panic!("{arguments}: {e}"));
        KnobValues::snapped(self.all(), &values)
    }

    /// Formats the command-line argument that sets a knob as close to `value` as it can go: `leaves=80`.
    pub fn argument(&self, name: &str, value: f64) -> String {
        let snapped = self.find(name).map_or(value, |knob| knob.snap(value));
        // Rounding hides floating-point error.
        let text = format!("{snapped:.3}");
        format!("{name}={}", text.trim_end_matches('0').trim_end_matches('.'))
    }
}

/// The value of every knob in a lab.
#[derive(Clone, Debug)]
pub struct KnobValues {
    knobs: &'static [Knob],
    values: Vec<f64>,
}

impl KnobValues {
    /// Snaps each value to a valid one. Missing values get their defaults.
    pub fn snapped(knobs: &'static [Knob], values: &[f64]) -> KnobValues {
        let value = |(i, knob): (usize, &Knob)| knob.snap(values.get(i).copied().unwrap_or(knob.default));
        KnobValues::exact(knobs, knobs.iter().enumerate().map(value).collect())
    }

    /// Takes values that are already valid.
    pub(in crate::lab) fn exact(knobs: &'static [Knob], values: Vec<f64>) -> KnobValues {
        KnobValues { knobs, values }
    }

    /// Returns a knob's value: an `f64`, an enum or a `bool`, depending on the type of knob.
    ///
    /// # Panics
    /// If the knob is not in the lab's [`KnobSet`].
    pub fn get<K: TypedKnob>(&self, knob: &K) -> K::Value {
        knob.decode(self.number(knob.name()))
    }

    fn number(&self, name: &str) -> f64 {
        let index = self.knobs.iter().position(|knob| knob.name == name);
        self.values[index.unwrap_or_else(|| panic!("the knob `{name}` is missing from the lab's `KnobSet`; add it"))]
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab::{ChoiceKnob, ChoiceOption, KnobKind, NumberKnob, SwitchKnob};

    #[derive(Clone, Copy, Debug, PartialEq)]
    enum Order {
        Fifo,
        Lifo,
    }

    const DELAY: NumberKnob = NumberKnob {
        name: "delay",
        unit: "ms",
        range: 0.0..=50.0,
        step: 0.1,
        default: 0.5,
        ..NumberKnob::SETTING
    };
    const ORDER: ChoiceKnob<Order> = ChoiceKnob {
        name: "order",
        label: "Order",
        kind: KnobKind::Setting,
        options: &[
            ChoiceOption { value: Order::Fifo, word: "fifo", label: "oldest first" },
            ChoiceOption { value: Order::Lifo, word: "lifo", label: "newest first" },
        ],
        default: Order::Lifo,
        help: "",
        phrase: "the queue serves the {}",
        special_phrases: &[(Order::Lifo, "the queue is a stack")],
    };
    const SHEDS: SwitchKnob = SwitchKnob {
        name: "sheds",
        label: "Load shedding",
        kind: KnobKind::Assumption,
        default: false,
        help: "",
        phrase_on: "it sheds load",
        phrase_off: "it queues",
    };
    static KNOBS: KnobSet = KnobSet::new(&[&DELAY, &ORDER, &SHEDS]);

    #[test]
    fn values_have_their_knobs_types() {
        let read = |values: KnobValues| (values.get(&DELAY), values.get(&ORDER), values.get(&SHEDS));
        assert_eq!(read(KNOBS.defaults()), (0.5, Order::Lifo, false));
        assert_eq!(
            read(KNOBS.parse("delay=2 order=fifo sheds=yes")),
            (2.0, Order::Fifo, true)
        );
        assert_eq!(read(KNOBS.parse("order=0 sheds=1")), (0.5, Order::Fifo, true));
        let out_of_range = KnobValues::snapped(KNOBS.all(), &[f64::NAN, 9.0, -1.0]);
        assert_eq!(read(out_of_range), (0.5, Order::Lifo, false));
    }

    #[test]
    fn choices_and_switches_describe_their_values() {
        let (order, sheds) = (ORDER.describe(), SHEDS.describe());
        assert_eq!(order.said(0.0), "the queue serves the oldest first");
        assert_eq!(order.said(1.0), "the queue is a stack");
        assert_eq!([sheds.said(0.0), sheds.said(1.0)], ["it queues", "it sheds load"]);
    }

    #[test]
    fn an_argument_has_the_nearest_valid_value() {
        assert_eq!(KNOBS.argument("delay", 7.96), "delay=8");
        assert_eq!(KNOBS.argument("delay", 0.1 + 0.2), "delay=0.3");
        assert_eq!(KNOBS.argument("delay", f64::INFINITY), "delay=50");
        assert_eq!(KNOBS.argument("delay", f64::NAN), "delay=0.5");
    }

    #[test]
    #[should_panic(expected = "the knob `unlisted` is missing from the lab's `KnobSet`")]
    fn reading_an_unlisted_knob_says_how_to_fix_it() {
        KNOBS.defaults().get(&NumberKnob { name: "unlisted", ..DELAY });
    }
}
