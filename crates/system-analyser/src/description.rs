//! A system as its owner described it. Times are seconds, shares lie between 0 and 1, and a limit that is not set is infinite.

use serde::{Deserialize, Serialize};
use sim::{Quantiles, Time};

/// A system, read from its description by [`read`](crate::read()).
#[derive(Clone, Debug, PartialEq)]
pub struct System {
    pub(crate) name: String,
    pub(crate) promise: Promise,
    /// The promised share of time in which it works.
    pub(crate) up: Option<f64>,
    pub(crate) load: Load,
    pub(crate) parts: Vec<Part>,
    /// That of the users comes first.
    pub(crate) calls: Vec<Call>,
    pub(crate) shared: Vec<Shared>,
    /// Faults that the owner wants to see.
    pub(crate) faults: Vec<Fault>,
    /// What prices are in; empty where there is none.
    pub(crate) currency: String,
    /// What the description leaves open: the word's whole name, and what stands in for it.
    pub(crate) assumed: Vec<(String, String)>,
}

impl System {
    /// What its owner calls it.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// What the description leaves open: each word by its whole name, and what stands in for it.
    pub fn assumed(&self) -> &[(String, String)] {
        &self.assumed
    }

    /// Whether component `p` uses the default value for `key`.
    pub(crate) fn is_default(&self, p: usize, key: &str) -> bool {
        let key = format!("part.{}.{key}", self.parts[p].name);
        self.assumed.iter().any(|(assumed, _)| *assumed == key)
    }

    /// Whether callers stop calling component `p` even with no replica to fail over to. That amounts to a circuit
    /// breaker, so it takes an explicit `noticed_after`.
    pub(crate) fn fails_fast(&self, p: usize) -> bool {
        self.parts[p].noticed.is_finite() && !self.is_default(p, "noticed_after")
    }

    /// Whether component `p` pulls its work from a queue.
    pub(crate) fn is_consumer(&self, p: usize) -> bool {
        let is_queue = |from: usize| matches!(self.parts[from].kind, Kind::Queue(_));
        self.calls
            .iter()
            .any(|call| call.to == p && call.from.is_some_and(is_queue))
    }

    /// A call as the description names it: `call.web.stock`.
    pub(crate) fn key_of(&self, call: &Call) -> String {
        let from = call.from.map_or(USERS, |from| &self.parts[from].name);
        format!("call.{from}.{}", self.parts[call.to].name)
    }
}

/// The name of those who ask the first part.
pub(crate) const USERS: &str = "users";

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Promise {
    pub(crate) share: f64,
    pub(crate) within: f64,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Load {
    /// Requests a second, at the peak.
    pub(crate) per_s: f64,
    pub(crate) peak_to_mean: f64,
    /// What one request moves, and the price of a byte.
    pub(crate) bytes: f64,
    pub(crate) price: f64,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Kind {
    Service,
    /// `hot` answers are in it when it is warm; at most `fetches` misses are under way.
    Cache {
        hits: f64,
        hot: f64,
        fetches: f64,
    },
    /// It answers at once, and has the work done later.
    Queue(Promise),
    Store,
    ThirdParty,
}

/// How one of several copies is chosen.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Balance {
    AtRandom,
    InTurn,
    LeastBusy,
}

/// A part has shards, and each shard has copies that can stand in for each other. A service is one shard; a cache has one copy of each.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Part {
    pub(crate) name: String,
    pub(crate) line: usize,
    pub(crate) kind: Kind,
    pub(crate) shards: f64,
    pub(crate) copies: f64,
    /// Requests that a machine serves at once. Each holds its slot until the part has answered it.
    pub(crate) slots: f64,
    /// Requests that may wait at a machine; in a queue, its items.
    pub(crate) waiting: f64,
    pub(crate) skips_late: bool,
    pub(crate) balance: Balance,
    pub(crate) takes: Takes,
    pub(crate) errors: f64,
    /// Of one machine.
    pub(crate) up: f64,
    /// How long a silent machine is still asked.
    pub(crate) noticed: f64,
    /// Of a machine for a month; of a third party, for a request.
    pub(crate) price: Option<f64>,
    /// One after the other.
    pub(crate) steps: Vec<Step>,
}

impl Part {
    pub(crate) fn machines(&self) -> f64 {
        self.shards * self.copies
    }
}

/// Calls that are made at the same time.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Step {
    pub(crate) calls: Vec<usize>,
    /// Is one answer enough?
    pub(crate) any: bool,
}

/// Which copies of a shard must answer. For `Any` one is asked, else all.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Copies {
    Any,
    Most,
    All,
}

impl Copies {
    pub(crate) fn asked(self, of: f64) -> f64 {
        if self == Copies::Any { 1.0 } else { of }
    }

    pub(crate) fn needed(self, of: f64) -> f64 {
        match self {
            Copies::Any => 1.0,
            Copies::Most => (of / 2.0).floor() + 1.0,
            Copies::All => of,
        }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Call {
    /// The users are no part.
    pub(crate) from: Option<usize>,
    pub(crate) to: usize,
    /// Of the caller's requests.
    pub(crate) share: f64,
    /// One after the other.
    pub(crate) times: f64,
    /// Requests at the same time; none: one to every shard.
    pub(crate) at_once: Option<f64>,
    /// The share of them that must be answered.
    pub(crate) needs: f64,
    pub(crate) copies: Copies,
    /// Does the caller go on when it fails?
    pub(crate) optional: bool,
    pub(crate) time_out: f64,
    pub(crate) tries: f64,
    pub(crate) pause: f64,
    pub(crate) budget: f64,
    pub(crate) hedge_after: f64,
}

impl Call {
    /// How many requests are sent at the same time, and how many of them must be answered.
    pub(crate) fn width(&self, to: &Part) -> (f64, f64) {
        let sent = self.at_once.unwrap_or(to.shards);
        (sent, (sent * self.needs - 1e-9).ceil().max(1.0))
    }
}

/// Something that parts have in common. Their machines are spread evenly over `count` of it.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Shared {
    pub(crate) name: String,
    pub(crate) parts: Vec<usize>,
    pub(crate) count: usize,
    pub(crate) up: f64,
}

/// What is wrong with a machine.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) enum Ill {
    /// Its work takes so many times as long.
    Slow(f64),
    /// It answers with errors, after so many seconds and without a slot.
    Failing(f64),
    /// It is gone, and returns without what it had.
    Silent,
    /// It stands still, and then does all that has come meanwhile.
    Frozen,
    /// A cache has lost what it had.
    Empty,
}

/// Whom a fault strikes.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) enum Struck {
    /// So many machines of a part.
    Machines { part: usize, count: f64 },
    /// The machines in one of the things that are shared.
    Shared(usize),
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Fault {
    /// Empty, unless the description names it.
    pub(crate) name: String,
    pub(crate) struck: Struck,
    pub(crate) is: Ill,
    pub(crate) lasts: f64,
}

/// How long a part's own work takes.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Takes {
    /// Exponentially distributed.
    Mean(f64),
    /// Two or more, in rising order: a place in [`PERCENTILES`], and the time.
    Percentiles(Vec<(usize, f64)>),
}

/// Those that can be named, each with its distance from the median in a normal distribution.
pub(crate) const PERCENTILES: [(&str, f64); 8] = [
    ("p50", 0.0),
    ("p75", 0.674_490),
    ("p90", 1.281_552),
    ("p95", 1.644_854),
    ("p99", 2.326_348),
    ("p995", 2.575_829),
    ("p999", 3.090_232),
    ("p9999", 3.719_016),
];

impl Takes {
    /// From one percentile to the next the distribution is log-normal. Beyond them it goes on as it does between the nearest two, and it
    /// ends where one request in 30,000 would be slower.
    pub(crate) fn quantiles(&self) -> Quantiles {
        const STEPS: i32 = 160;
        let mut table: Vec<(f64, Time)> = (0..=STEPS)
            .map(|i| {
                let z = 8.0 * f64::from(i) / f64::from(STEPS) - 4.0;
                let share = libm::erfc(-z / std::f64::consts::SQRT_2) / 2.0;
                (share, time(self.at(z, share).min(LONGEST)))
            })
            .collect();
        table[0].0 = 0.0;
        table[STEPS as usize].0 = 1.0;
        Quantiles::new(&table).expect("percentiles rise")
    }

    fn at(&self, z: f64, share: f64) -> f64 {
        match self {
            Takes::Mean(mean) => -mean * libm::log1p(-share),
            Takes::Percentiles(named) => {
                let above = named[1..].iter().position(|(p, _)| PERCENTILES[*p].1 >= z);
                let i = above.unwrap_or(named.len() - 2);
                let [(from, low), (to, high)] = [named[i], named[i + 1]].map(|(p, t)| (PERCENTILES[p].1, t));
                low * libm::pow(high / low, (z - from) / (to - from))
            }
        }
    }
}

/// Seconds in a month of 30.4 days, as prices are reckoned.
pub(crate) const MONTH: f64 = 730.0 * 3_600.0;

/// No time in a description is longer than a day.
pub(crate) const LONGEST: f64 = 86_400.0;

/// Seconds on the simulator's clock.
pub(crate) fn time(seconds: f64) -> Time {
    Time::from_ms_f64(seconds * 1e3)
}
