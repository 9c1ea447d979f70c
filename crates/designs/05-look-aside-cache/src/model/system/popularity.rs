//! Picks each request's key by Zipf's law: the kth key gets 1/k of the first key's traffic.

/// The inverse of the keys' cumulative distribution, with a guide table (Chen and Asau, 1974) that says where to start
/// searching. An alias table would be as fast, but would map the same draw to another key, and change published runs.
pub(crate) struct Popularity {
    /// The running total of the keys' request rates, relative to the most popular key.
    cumulative: Vec<f64>,
    /// The key at the start of each of [`BUCKETS`] equal ranges of draws.
    guide: Vec<u32>,
    /// The sum of all the keys' relative request rates.
    pub(crate) total: f64,
}

/// A power of two, so that rounding can't put a draw in the wrong bucket.
const BUCKETS: u32 = 1 << 14;

impl Popularity {
    pub(crate) fn new(keys: u32) -> Popularity {
        let mut total = 0.0;
        let cumulative = Vec::from_iter((1..keys + 1).map(|k| {
            total += 1.0 / f64::from(k);
            total
        }));
        let mut popularity = Popularity { cumulative, guide: Vec::new(), total };
        let mut index = 0;
        for bucket in 0..BUCKETS {
            index = popularity.search_from(index, f64::from(bucket) / f64::from(BUCKETS));
            popularity.guide.push(index as u32);
        }
        popularity
    }

    /// The index of the key for a uniform draw from 0 up to 1.
    pub(crate) fn key_at(&self, draw: f64) -> usize {
        let first = self.guide[(draw * f64::from(BUCKETS)) as usize];
        self.search_from(first as usize, draw)
    }

    fn search_from(&self, mut index: usize, draw: f64) -> usize {
        let (cumulative, target) = (self.cumulative.as_slice(), draw * self.total);
        while index + 1 < cumulative.len() && cumulative[index] <= target {
            index += 1;
        }
        index
    }
}
