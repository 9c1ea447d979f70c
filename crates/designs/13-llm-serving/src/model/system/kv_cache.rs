//! A replica's KV cache: running requests pin memory, and idle prefixes stay in the rest until they are evicted.

use std::collections::VecDeque;

/// One replica's KV cache. Sizes are in tokens.
pub struct KvCache {
    free: u64,
    prefix_tokens: u64,
    /// For each tenant whose prefix is cached, the number of running requests that share it.
    users: Vec<Option<u32>>,
    /// The cached prefixes with no users, least recently used first.
    idle: VecDeque<usize>,
    pub(super) evictions: u64,
}

impl KvCache {
    /// An empty cache.
    pub fn new(capacity: u64, prefix_tokens: u64, tenants: usize) -> KvCache {
        KvCache {
            free: capacity,
            prefix_tokens,
            users: vec![None; tenants],
            idle: VecDeque::new(),
            evictions: 0,
        }
    }

    /// Whether a tenant's prefix is cached.
    pub fn contains(&self, tenant: usize) -> bool {
        self.users[tenant].is_some()
    }

    /// The number of cached prefixes.
    pub(super) fn prefixes(&self) -> u64 {
        self.users.iter().flatten().count() as u64
    }

    /// Pins a prefix and a request's own tokens. Returns false, and evicts nothing, if they don't fit.
    pub fn reserve(&mut self, tenant: usize, private_tokens: u64) -> bool {
        let needed = private_tokens + if self.contains(tenant) { 0 } else { self.prefix_tokens };
        let is_idle = self.users[tenant] == Some(0);
        let evictable = self.idle.len() as u64 - u64::from(is_idle);
        if needed > self.free + evictable * self.prefix_tokens {
            return false;
        }
        if is_idle {
            self.idle.retain(|other| *other != tenant);
        }
        while self.free < needed {
            let evicted = self.idle.pop_front().expect("enough prefixes are evictable");
            self.users[evicted] = None;
            self.evictions += 1;
            self.free += self.prefix_tokens;
        }
        self.free -= needed;
        *self.users[tenant].get_or_insert(0) += 1;
        true
    }

    /// Frees a request's own tokens, and unpins its prefix.
    pub fn release(&mut self, tenant: usize, private_tokens: u64) {
        self.free += private_tokens;
        let users = self.users[tenant].as_mut().expect("a running request pins its prefix");
        *users -= 1;
        if *users == 0 {
            self.idle.push_back(tenant);
        }
    }
}
