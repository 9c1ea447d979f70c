//! Splits work across machines by deterministic round-robin sharding.

use anyhow::{Result, bail};
use std::cell::Cell;

/// Selects this machine's work items. Every machine enumerates the same items in the same order and takes every n-th.
#[derive(Debug)]
pub(super) struct Shard {
    /// 1 to `of`.
    part: u64,
    of: u64,
    seen: Cell<u64>,
    taken: Cell<u64>,
}

impl Shard {
    /// Parses `2/4`. `None` selects all the work.
    pub(super) fn read(text: Option<&str>) -> Result<Shard> {
        let Some(text) = text else {
            return Ok(Shard::new(1, 1));
        };
        let parts = text.split_once('/').map(|(i, n)| (i.parse(), n.parse()));
        match parts {
            Some((Ok(part), Ok(of))) if 0 < part && part <= of => Ok(Shard::new(part, of)),
            _ => bail!("--shard {text:?} is not valid; write I/N with I between 1 and N, for example 2/4"),
        }
    }

    fn new(part: u64, of: u64) -> Shard {
        Shard { part, of, seen: Cell::new(0), taken: Cell::new(0) }
    }

    /// Whether the next item belongs to this shard. Call it exactly once per item, regardless of earlier results.
    pub(super) fn mine(&self) -> bool {
        let n = self.seen.get();
        self.seen.set(n + 1);
        let mine = n % self.of == self.part - 1;
        self.taken.set(self.taken.get() + u64::from(mine));
        mine
    }

    /// Selects this shard's items from a batch.
    pub(super) fn ours<'a, T>(&self, all: impl IntoIterator<Item = &'a T>) -> Vec<&'a T> {
        all.into_iter().filter(|_| self.mine()).collect()
    }

    /// Whether there is more than one shard.
    pub(super) fn is_part(&self) -> bool {
        self.of > 1
    }

    /// Summarises this shard's share of the work, if sharded.
    pub(super) fn summary(&self) -> Option<String> {
        (self.of > 1).then(|| {
            format!(
                "shard {} of {}: ran {} of {} work items",
                self.part,
                self.of,
                self.taken.get(),
                self.seen.get()
            )
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn shards_partition_the_work() {
        let pieces: Vec<u32> = (0..37).collect();
        for of in 1..=40 {
            let mut done: Vec<u32> = Vec::new();
            for part in 1..=of {
                let shard = Shard::read(Some(&format!("{part}/{of}"))).unwrap();
                // Mix single items and batches, as `verify` does.
                done.extend(pieces[..1].iter().filter(|_| shard.mine()));
                done.extend(shard.ours(&pieces[1..20]));
                done.extend(shard.ours(&pieces[20..]));
            }
            done.sort();
            assert_eq!(done, pieces, "{of} shards");
        }
        let shard = Shard::read(Some("2/3")).unwrap();
        shard.ours(&pieces);
        assert_eq!(shard.summary().unwrap(), "shard 2 of 3: ran 12 of 37 work items");
        assert_eq!(Shard::read(None).unwrap().summary(), None);
    }

    #[test]
    fn invalid_shard_is_rejected() {
        for bad in ["0/3", "4/3", "x", "", "1", "1/", "/3", "1/0", "-1/3", "1/3/5", "1.0/3"] {
            let said = Shard::read(Some(bad)).unwrap_err().to_string();
            assert!(said.contains("2/4") && said.lines().count() == 1, "{said}");
        }
    }
}
