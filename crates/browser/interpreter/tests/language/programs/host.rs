//! The host's module as rustc sees it. `support/bindings.rs` declares the same items to the interpreter.

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Time(u64);
#[derive(Clone, Copy, Debug, Default, PartialEq, PartialOrd)]
pub struct Share(pub f64);
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Action {
    Wait,
    Retry(Time),
    Route { node: u32 },
}
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Node {
    pub id: u32,
    pub up: bool,
    pub lag: Time,
}
#[derive(Clone, Copy, Debug)]
pub struct Plan {
    pub route: &'static [Action],
    pub delay: Delay,
}
pub type Delay = Option<Time>;
pub type Answer = Box<dyn Policy>;
pub const LIMIT: u32 = 5;

pub trait Policy {
    fn decide(&mut self, nodes: &[Node]) -> Action;
    fn reset(&mut self) {}
}

pub const fn ms(n: u64) -> Time {
    Time(n)
}

pub fn share(n: impl Into<f64>) -> Share {
    Share(n.into())
}

impl Time {
    pub const ZERO: Time = Time(0);

    pub fn as_ms(self) -> f64 {
        self.0 as f64
    }
}

impl Default for Node {
    fn default() -> Node {
        Node { id: 9, up: true, lag: Time(0) }
    }
}

impl std::ops::Add for Time {
    type Output = Time;
    fn add(self, other: Time) -> Time {
        Time(self.0.saturating_add(other.0))
    }
}

impl std::ops::AddAssign for Time {
    fn add_assign(&mut self, other: Time) {
        *self = *self + other;
    }
}

impl std::ops::Mul<u64> for Time {
    type Output = Time;
    fn mul(self, times: u64) -> Time {
        Time(self.0.saturating_mul(times))
    }
}

impl std::iter::Sum for Time {
    fn sum<I: Iterator<Item = Time>>(times: I) -> Time {
        times.fold(Time(0), |a, b| a + b)
    }
}

impl std::fmt::Display for Time {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{} ms", self.0)
    }
}

impl Share {
    pub fn fraction(self) -> f64 {
        self.0 / 100.0
    }

    pub fn of(fraction: f64) -> Share {
        Share(fraction * 100.0)
    }
}

impl std::fmt::Display for Share {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}%", self.0)
    }
}
