//! What a claim names, declared once: limits with what relieves them, objectives with how they are measured, quantities with their
//! knobs.

use crate::lab::{Lab, Typed, turned};
use crate::units::Dollars;
use judge::claim::{self, Miss, Width};
use judge::{Percent, pool};
use sim::Time;
use std::fmt::{Debug, Display};

/// A limit of a design.
pub(crate) trait Limits<System>: Copy + Debug + PartialEq + 'static {
    /// Every limit.
    const ALL: &'static [Self];

    /// The system with about a tenth more room at this limit. Where a limit can be too high as well as too low, both are tried.
    fn relieved(self, system: &System) -> Vec<System>;
}

/// Declares what can limit a design.
///
/// ```text
/// Limit of the System that has them;
/// /// What it is.
/// Name: |system| what gives it a tenth more room, |system| another way where it can be too high as well as too low;
/// ```
macro_rules! limits {
    ($(#[$doc:meta])* $Limit:ident of $System:ty; $($(#[$what:meta])* $Name:ident: $($relieve:expr),+;)+) => {
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum $Limit { $($(#[$what])* $Name,)+ }

        impl $crate::claimed::Limits<$System> for $Limit {
            const ALL: &'static [$Limit] = &[$($Limit::$Name),+];

            fn relieved(self, system: &$System) -> Vec<$System> {
                let ways: &[fn(&mut $System)] = match self { $($Limit::$Name => &[$($relieve),+],)+ };
                let relieved = |relieve: &fn(&mut $System)| {
                    let mut system = system.clone();
                    relieve(&mut system);
                    system
                };
                ways.iter().map(relieved).collect()
            }
        }
    };
}

/// What the lab shows of a claim's situation, where its numbers could be taken for the learner's.
pub(crate) const NOT_YOURS: &str = "using the lab's built-in policies, so your answer's numbers will differ";

/// Looks with other seeds before a part of a claim is refused.
const OTHERS: u64 = 2;

/// Judges a part of a claim, and before it is refused once more with other seeds: whom other luck would have let pass has the benefit. It
/// is told whether these are the first seeds.
fn surely(mut judge: impl FnMut(bool) -> Result<(), Miss>) -> Result<(), Miss> {
    let refused = judge(true);
    if refused.is_err() && (1..=OTHERS).any(|nth| pool::other(nth, || judge(false)).is_ok()) {
        return Ok(());
    }
    refused
}

/// Judges which limit binds: `measure` gives the number that relief should lower, which is `base` without any. Requests and luck stay
/// the same, so that only a limit's effect shows.
pub(crate) fn binding<L: Limits<S>, S>(
    claimed: L,
    base: f64,
    system: &S,
    mut measure: impl FnMut(&S) -> f64,
) -> Result<(), Miss> {
    surely(|first| {
        let base = if first { base } else { measure(system) };
        let mut gain = |limit: L| {
            let relieved = limit.relieved(system);
            let least = relieved.iter().map(&mut measure).fold(f64::INFINITY, f64::min);
            if base > 0.0 { (base - least) / base } else { 0.0 }
        };
        let relief: Vec<(L, f64)> = L::ALL.iter().map(|limit| (*limit, gain(*limit))).collect();
        claim::binding(claimed, &relief)
    })
}

/// A value as it is compared with others of its kind: shares in percent, times in milliseconds.
pub(crate) trait Plain {
    fn plain(self) -> f64;
}

macro_rules! plain {
    ($($T:ty: $plain:expr;)+) => {
        $(impl Plain for $T {
            fn plain(self) -> f64 {
                let plain: fn($T) -> f64 = $plain;
                plain(self)
            }
        })+
    };
}

plain! {
    f64: |x| x;
    u32: f64::from;
    Percent: |share| share.0;
    Time: Time::as_ms;
    Dollars: |price| price.0;
}

/// An interval in which an objective is expected, and how it is measured: in which situation, and read off what of its runs.
pub(crate) struct Expected<Situation, Runs> {
    pub what: &'static str,
    pub interval: (f64, f64),
    pub width: Width,
    pub situation: Situation,
    pub measure: fn(&Runs) -> f64,
    /// The question when the value lies outside the interval; empty where the usual one will do.
    pub ask: &'static str,
}

/// Declares the objectives that a claim can be about.
///
/// ```text
/// Expect in a Situation, of the Runs that it gives;
/// /// What it is.
/// Name(Type): "what it is called in a verdict", Factor or Points for how wide an interval may be,
///     the situation in which it is measured, |runs| how it is read off them, ask "the question after a miss";
/// ```
///
/// Without a question of its own it has the usual one.
macro_rules! expects {
    ($(#[$doc:meta])* $Expect:ident in $Situation:ty, of $Runs:ty;
     $($(#[$about:meta])* $Name:ident($T:ty): $what:literal, $Width:ident, $situation:expr, $measure:expr
       $(, ask $ask:literal)?;)+) => {
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, PartialEq)]
        pub enum $Expect { $($(#[$about])* $Name($T, $T),)+ }

        impl From<$Expect> for $crate::claimed::Expected<$Situation, $Runs> {
            fn from(expect: $Expect) -> Self {
                use $crate::claimed::Plain;
                match expect {
                    $($Expect::$Name(low, high) => Self {
                        what: $what,
                        interval: (low.plain(), high.plain()),
                        width: judge::claim::Width::$Width,
                        situation: $situation,
                        measure: |runs| {
                            let measure: fn(&$Runs) -> _ = $measure;
                            measure(runs).plain()
                        },
                        ask: concat!($($ask)?),
                    },)+
                }
            }
        }
    };
}

/// Judges what is expected of one objective: `run` gives the runs of a situation, and `seen` says of a miss how the situation is seen.
pub(crate) fn expectation<S, R>(
    expect: impl Into<Expected<S, R>>,
    mut run: impl FnMut(&S) -> R,
    seen: impl FnOnce(&S, Miss) -> Miss,
) -> Result<(), Miss> {
    let Expected { what, interval: (low, high), width, situation, measure, ask } = expect.into();
    // Whatever is wrong with the interval itself needs no run.
    claim::expectation(what, low, high, width, low).map_err(Miss::shown_nowhere)?;
    surely(|_| claim::expectation(what, low, high, width, measure(&run(&situation)))).map_err(|miss| {
        let ask = if ask.is_empty() { miss.ask.clone() } else { ask.into() };
        seen(&situation, Miss { ask, ..miss })
    })
}

/// The same of two objectives; `ask` is the question when both are the same one.
pub(crate) fn expectations<S, R>(
    expects: &[impl Copy + Into<Expected<S, R>>; 2],
    ask: &str,
    mut run: impl FnMut(&S) -> R,
    seen: impl Fn(&S, Miss) -> Miss,
) -> Result<(), Miss> {
    claim::two_objectives(expects, ask).map_err(Miss::shown_nowhere)?;
    expects
        .iter()
        .try_for_each(|expect| expectation(*expect, &mut run, &seen))
}

/// The values of a quantity that are tried: beyond them no such system is thinkable, or no run is possible.
pub(crate) struct Tried {
    pub least: f64,
    pub most: f64,
    /// A value with its unit: `{} a second`.
    pub words: &'static str,
}

impl Tried {
    pub(crate) const ANY: Tried = Tried { least: 0.0, most: f64::INFINITY, words: "{}" };

    pub(crate) fn has(&self, value: f64) -> bool {
        value > 0.0 && (self.least..=self.most).contains(&value)
    }
}

/// A quantity that could change a mind.
pub(crate) trait Quantities: Copy + Debug {
    /// What has such a quantity.
    type System;

    /// The system with a value of this quantity.
    fn turn(self, system: Self::System, value: f64) -> Self::System;

    /// The knobs of the lab that show a value, as typed: `cut=90 east_share={}`.
    fn knobs(self) -> &'static str;

    /// The values that are tried.
    fn tried(self) -> Tried;

    /// The lab whose knobs these are.
    fn lab(self) -> &'static dyn Lab;
}

/// Declares the quantities that could change a mind.
///
/// ```text
/// Quantity of the System that has them;
/// /// What it is.
/// Name: "knobs of the lab that show a value={}", |system, value| what the value changes,
///     0.1 to 50.0 are tried, "{} a second";
/// ```
///
/// What does not apply is left out from the end.
macro_rules! quantities {
    (@turn) => { |_, _| {} };
    (@turn $turn:expr) => { $turn };
    (@tried) => { $crate::claimed::Tried::ANY };
    (@tried $least:literal $most:literal $words:literal) => {
        $crate::claimed::Tried { least: $least, most: $most, words: $words }
    };
    ($(#[$doc:meta])* $Quantity:ident of $System:ty;
     $($(#[$what:meta])* $Name:ident: $knobs:literal
       $(, $turn:expr $(, $least:literal to $most:literal are tried, $words:literal)?)?;)+) => {
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum $Quantity { $($(#[$what])* $Name,)+ }

        impl $crate::claimed::Quantities for $Quantity {
            type System = $System;

            fn turn(self, mut system: $System, value: f64) -> $System {
                let turn: fn(&mut $System, f64) = match self {
                    $($Quantity::$Name => $crate::claimed::quantities!(@turn $($turn)?),)+
                };
                turn(&mut system, value);
                system
            }

            fn knobs(self) -> &'static str {
                match self { $($Quantity::$Name => $knobs,)+ }
            }

            fn tried(self) -> $crate::claimed::Tried {
                match self {
                    $($Quantity::$Name => $crate::claimed::quantities!(@tried $($($least $most $words)?)?),)+
                }
            }

            fn lab(self) -> &'static dyn $crate::lab::Lab {
                super::DESIGN.lab
            }
        }
    };
}

pub(crate) use {expects, limits, quantities};

/// Judges where the better of two choices changes: `prefer` names it at a value of the quantity.
pub(crate) fn reversal<Q: Quantities, C: PartialEq + Display>(
    (quantity, value): (Q, f64),
    mut prefer: impl FnMut(Q, f64) -> C,
) -> Result<(), Miss> {
    let typed = |knob: &str| match knob.strip_suffix("={}") {
        // The first of the two values of which a verdict speaks.
        Some(name) => turned(quantity.lab(), name, 0.8 * value),
        None => knob.into(),
    };
    surely(|_| claim::reversal(&with_unit(quantity, value), value, |v| prefer(quantity, v))).map_err(|miss| {
        let knobs: Vec<String> = quantity.knobs().split(' ').map(typed).collect();
        miss.seen_with(knobs.join(" "))
    })
}

/// A quantity with its claimed value in the unit of its knob: whoever took another unit sees it there.
fn with_unit<Q: Quantities>(quantity: Q, value: f64) -> String {
    let knob = quantity.knobs().split(' ').find_map(|knob| knob.strip_suffix("={}"));
    let knob = quantity.lab().knobs().iter().find(|k| Some(k.name) == knob);
    let unit = knob.map_or("", |k| k.unit);
    let attached = unit.is_empty() || unit.starts_with(['%', '×']);
    format!("{quantity:?} = {value}{}{unit}", if attached { "" } else { " " })
}

/// Situations, and the tests of a step whose replays show them with the learner's own answer, which no lab does.
pub(crate) type Replayed = [(&'static str, &'static str)];

/// A miss with the replay that shows its situation; without one where no test of the step is about it.
pub(crate) fn replayed(by: &Replayed, situation: &str, miss: Miss) -> Miss {
    let test = by.iter().find(|(of, _)| *of == situation);
    miss.replayed_by(test.map_or("", |(_, test)| test))
}

/// How many values are tried to find one that changes a choice.
const SOUGHT: u32 = 7;

/// The same for a whole world of which one quantity is changed. A miss says so when no value is found that changes the choice; `ask` is
/// the question then. `digits` are those after the point of a value.
pub(crate) fn sought<Q: Quantities<System: Default>, C: PartialEq + Display>(
    (quantity, value): (Q, f64),
    digits: fn(f64) -> usize,
    ask: &str,
    prefer: impl Fn(&Q::System) -> C,
) -> Result<(), Miss> {
    let tried = quantity.tried();
    let Tried { least, most, words } = tried;
    let print = |value: f64| words.replace("{}", &figures::number(value, digits(value), ""));
    let at = |value: f64| prefer(&quantity.turn(Q::System::default(), value));
    if value.is_finite() && value > 0.0 && !tried.has(value) {
        let (value, least, most) = (print(value), print(least), print(most));
        let how = format!("{quantity:?} = {value} is out of range: choose a value between {least} and {most}");
        return Err(miss("reverses_when", &how, "at what value would you change your mind?"));
    }
    surely(|_| claim::reversal(&with_unit(quantity, value), value, at)).map_err(|miss| {
        if !tried.has(value) || turns(quantity, &prefer) {
            return miss;
        }
        let (least, most) = (print(least), print(most));
        let how = format!(
            "{}. The checker also tried {SOUGHT} values of {quantity:?} from {least} to {most}, and none reversed the decision",
            miss.how
        );
        Miss { how, ask: ask.into(), ..miss }
    })
}

/// Is there a value of a quantity, from its least to its most by equal factors, at which the other choice is the better one?
pub(crate) fn turns<Q: Quantities<System: Default>, C: PartialEq>(
    quantity: Q,
    prefer: impl Fn(&Q::System) -> C,
) -> bool {
    let Tried { least, most, .. } = quantity.tried();
    let at = |i: u32| least * libm::pow(most / least, f64::from(i) / f64::from(SOUGHT - 1));
    let usual = prefer(&Q::System::default());
    (0..SOUGHT).any(|i| prefer(&quantity.turn(Q::System::default(), at(i))) != usual)
}

/// A part of a claim that does not hold: which, how, and the question that leads on.
pub(crate) fn miss(part: &str, how: &str, ask: &str) -> Miss {
    Miss { part: part.into(), how: how.into(), ask: ask.into(), knobs: String::new(), test: None }
}

/// A miss with the situation as knobs of the lab, and with a sentence for each value that the lab cannot show.
pub(crate) fn seen(miss: Miss, typed: Typed) -> Miss {
    let mut miss = miss.seen_with(typed.knobs);
    for sentence in typed.beyond {
        miss.how += ". ";
        miss.how += sentence.trim_end_matches('.');
    }
    miss
}
