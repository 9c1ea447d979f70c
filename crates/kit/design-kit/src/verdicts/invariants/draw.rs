//! Draws the values of one generated case, and records them so that the case can be shrunk.

use sim::{Stream, Time, ms, ns, secs};
use std::iter::{once, successors};
use std::ops::RangeInclusive;

/// The share of the random cases that take each end of a range.
const AT_EACH_END: f64 = 0.15;

/// A value that was drawn, and the values that shrinking may put in its place.
#[derive(Clone, Debug)]
pub(super) struct Choice {
    pub(super) value: u64,
    /// The range's ends and the round numbers between them, simplest first. Empty if the case ignores this choice.
    pub(super) round: Vec<u64>,
}

/// The source of one case's values. Every range includes both of its ends.
pub struct Draw {
    seed: u64,
    /// This case's position among the `cases` of its kind of fault.
    index: u64,
    cases: u64,
    /// While shrinking, the values to repeat.
    replayed: Vec<u64>,
    pub(super) choices: Vec<Choice>,
}

impl Draw {
    pub(super) fn new(seed: u64, index: u64, cases: u64) -> Draw {
        Draw { seed, index, cases, replayed: Vec::new(), choices: Vec::new() }
    }

    /// The same case, except for one choice.
    pub(super) fn with(&self, position: usize, value: u64) -> Draw {
        let mut replayed = Vec::from_iter(self.choices.iter().map(|choice| choice.value));
        replayed[position] = value;
        Draw { replayed, choices: Vec::new(), ..*self }
    }

    /// A seed for the case's own randomness, such as which requests fail. Shrinking doesn't change it.
    pub fn seed(&self) -> u64 {
        Stream::new(self.seed, u64::MAX - self.index).below(0, u64::MAX)
    }

    /// An onset or a duration, in multiples of `unit`, which must divide both ends. It shrinks to the shortest.
    pub fn time(&mut self, range: RangeInclusive<Time>, unit: Time) -> Time {
        let (low, high, unit) = (range.start().as_ns(), range.end().as_ns(), unit.as_ns());
        assert!(
            low.is_multiple_of(unit) && high.is_multiple_of(unit),
            "the unit must divide both ends of {range:?}"
        );
        let whole = round_times().map(Time::as_ns).filter(|time| time.is_multiple_of(unit));
        let round = between(low / unit, high / unit, &mut whole.map(|time| time / unit));
        ns(self.number(round) * unit)
    }

    /// A number of things, such as earlier incidents. It shrinks to the smallest.
    pub fn count(&mut self, range: RangeInclusive<u64>) -> u64 {
        self.number(between(*range.start(), *range.end(), &mut round_counts()))
    }

    /// A fault's size, such as the percentage of requests that fail. It shrinks to the largest, because a story about
    /// an obvious fault is more convincing than one about a marginal fault.
    pub fn size(&mut self, range: RangeInclusive<u64>) -> u64 {
        let mut round = between(*range.start(), *range.end(), &mut round_counts());
        round.reverse();
        self.number(round)
    }

    /// One of `options`, each equally often. It shrinks to the first.
    pub fn one_of<T: Copy>(&mut self, options: &[T]) -> T {
        let count = options.len() as u64;
        options[self.choose((0..count).collect(), &|quantile| (quantile * count as f64) as u64) as usize]
    }

    /// Something that half of the cases have, such as an earlier fault. It shrinks to `None`.
    pub fn maybe<T>(&mut self, part: impl FnOnce(&mut Draw) -> T) -> Option<T> {
        let is_present = self.one_of(&[false, true]);
        // Drawing the part either way keeps the later choices in their positions when shrinking removes it.
        let first = self.choices.len();
        let part = part(self);
        if is_present {
            return Some(part);
        }
        for choice in &mut self.choices[first..] {
            choice.round.clear();
        }
        None
    }

    fn number(&mut self, round: Vec<u64>) -> u64 {
        let (low, high) = ends(&round);
        let span = (high - low) as f64;
        // A range from a second to a day needs cases that last minutes, and cases that last many hours.
        let is_logarithmic = self.index.is_multiple_of(2);
        self.choose(round, &|quantile| {
            let position = ((quantile - AT_EACH_END) / (1.0 - 2.0 * AT_EACH_END)).clamp(0.0, 1.0);
            let offset = if is_logarithmic {
                libm::pow(span + 1.0, position) - 1.0
            } else {
                span * position
            };
            low + (offset + 0.5) as u64
        })
    }

    /// Makes the next choice. `at_quantile` maps `0.0..1.0` onto its range.
    fn choose(&mut self, round: Vec<u64>, at_quantile: &dyn Fn(f64) -> u64) -> u64 {
        let (low, high) = ends(&round);
        let value = match self.replayed.get(self.choices.len()) {
            Some(&value) => value,
            None if self.index == 0 => round[0],
            None if self.index == 1 => round[round.len() - 1],
            None => at_quantile(self.quantile()),
        };
        // A range can depend on an earlier choice, which shrinking may have changed.
        let value = value.clamp(low, high);
        self.choices.push(Choice { value, round });
        value
    }

    /// Latin hypercube sampling: each choice deals equal slices of its range to the random cases, in its own order. A
    /// few cases then cover every range, which independent draws would not.
    fn quantile(&self) -> f64 {
        let mut random = Stream::new(self.seed, self.choices.len() as u64);
        let keys = Vec::from_iter((2..self.cases).map(|_| (random.unit(), random.unit())));
        let (key, within_slice) = keys[self.index as usize - 2];
        let slice = keys.iter().filter(|(other, _)| *other < key).count();
        (slice as f64 + within_slice) / keys.len() as f64
    }
}

fn ends(round: &[u64]) -> (u64, u64) {
    let (first, last) = (round[0], round[round.len() - 1]);
    (first.min(last), first.max(last))
}

/// `low`, `high` and the `ascending` numbers between them.
fn between(low: u64, high: u64, ascending: &mut dyn Iterator<Item = u64>) -> Vec<u64> {
    assert!(low <= high, "the range {low}..={high} is empty");
    let inside = ascending.skip_while(|&n| n <= low).take_while(|&n| n < high);
    Vec::from_iter(once(low).chain(inside).chain((low < high).then_some(high)))
}

/// 1, 2, 3, 5, 10, 20, 30, 50, 100 and so on.
fn round_counts() -> impl Iterator<Item = u64> {
    let powers = successors(Some(1_u64), |power| power.checked_mul(10));
    powers.flat_map(|power| [1, 2, 3, 5].map(|digit| power.saturating_mul(digit)))
}

fn round_times() -> impl Iterator<Item = Time> {
    const MULTIPLES: [(Time, &[u64]); 5] = [
        (ms(1), &[10, 100, 200, 500]),
        (secs(1), &[1, 2, 5, 10, 20, 30]),
        (secs(60), &[1, 2, 5, 10, 20, 30]),
        (secs(3_600), &[1, 2, 4, 8, 12]),
        (secs(86_400), &[1, 2, 7, 30, 90]),
    ];
    MULTIPLES
        .into_iter()
        .flat_map(|(unit, multiples)| multiples.iter().map(move |&n| unit * n))
}
