//! A statistical cache model that tracks hit rate and warm-up.

use serde::{Deserialize, Serialize};

/// A cache modelled by its hit rate rather than its contents.
///
/// A warm cache contains every hot entry. Each miss on a hot entry goes to the backing store and restores that entry.
///
/// A cache of 3,000 entries restarts cold. The store normally sees 10% of reads, but at first gets them all:
///
/// ```
/// use sim::Stream;
/// use sim::parts::Cache;
/// let mut cache = Cache { lacks: 3_000.0, ..Cache::warm(0.9, 3_000.0) };
/// let mut stream = Stream::new(1, 0);
/// let mut misses_of_thousand = |cache: &mut Cache| {
///     let mut misses = 0;
///     for _ in 0..1_000 {
///         if !stream.chance(cache.hit_rate()) {
///             misses += 1;
///             if stream.chance(cache.fills()) { cache.fill() }
///         }
///     }
///     misses
/// };
/// let first = misses_of_thousand(&mut cache);
/// (0..15).for_each(|_| _ = misses_of_thousand(&mut cache));
/// let later = misses_of_thousand(&mut cache);
/// assert!(first > 800 && later < 150, "{first} {later}");
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct Cache {
    /// Hit rate when warm, from 0 to 1.
    pub hits: f64,
    /// Number of entries when warm.
    pub hot: f64,
    /// Number of hot entries currently missing.
    #[serde(default)]
    pub lacks: f64,
}

impl Cache {
    /// Creates a fully warm cache.
    pub const fn warm(hits: f64, hot: f64) -> Cache {
        Cache { hits, hot, lacks: 0.0 }
    }

    /// The fraction of hot entries that are missing.
    fn cold(&self) -> f64 {
        if self.hot > 0.0 { self.lacks / self.hot } else { 0.0 }
    }

    /// The current hit rate.
    pub fn hit_rate(&self) -> f64 {
        self.hits * (1.0 - self.cold())
    }

    /// The fraction of misses that [restore](Cache::fill) a hot entry.
    pub fn fills(&self) -> f64 {
        let cold = self.cold();
        self.hits * cold / (1.0 - self.hits * (1.0 - cold)).max(1e-9)
    }

    /// Restores one hot entry.
    pub fn fill(&mut self) {
        self.lacks = (self.lacks - 1.0).max(0.0);
    }
}
