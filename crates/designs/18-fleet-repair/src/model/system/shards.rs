//! Where each shard's replicas are, and which of them still exist.

use super::{NODES, RACK_SIZE, sample};
use sim::Stream;

const REPLICAS: usize = 3;

struct Replica {
    node: usize,
    on_disk: bool,
}

/// The replicas of every shard in the fleet.
pub struct Shards {
    replicas: Vec<[Replica; REPLICAS]>,
    /// For each node, the shards that belong on it.
    assigned: Vec<Vec<usize>>,
    /// For each node, those of them that are not on its disk.
    missing: Vec<Vec<usize>>,
}

impl Shards {
    /// Puts each shard on a random node in each of three random racks.
    pub fn place(count: usize, mut rng: Stream) -> Shards {
        let mut assigned = vec![Vec::new(); NODES];
        let place = |shard| {
            let racks = sample(NODES / RACK_SIZE, REPLICAS, &mut rng);
            std::array::from_fn(|index| {
                let node = racks[index] * RACK_SIZE + rng.below(0, RACK_SIZE as u64) as usize;
                assigned[node].push(shard);
                Replica { node, on_disk: true }
            })
        };
        Shards { replicas: (0..count).map(place).collect(), assigned, missing: vec![Vec::new(); NODES] }
    }

    /// The shards that are on a node's disk.
    pub fn on_disk(&self, node: usize) -> Vec<usize> {
        self.assigned[node]
            .iter()
            .copied()
            .filter(|shard| !self.missing[node].contains(shard))
            .collect()
    }

    /// The nodes that each shard belongs on.
    pub(crate) fn placements(&self) -> impl Iterator<Item = [usize; REPLICAS]> {
        self.replicas
            .iter()
            .map(|replicas| replicas.each_ref().map(|replica| replica.node))
    }

    /// Of the nodes in one of the [`Shards::placements`], those that have that shard on their disks.
    pub(crate) fn holders(&self, placement: &[usize]) -> Vec<usize> {
        let shard = self.placements().position(|nodes| nodes == placement);
        let replicas = &self.replicas[shard.expect("a shard has this placement")];
        replicas.iter().filter(|r| r.on_disk).map(|r| r.node).collect()
    }

    /// Erases a node's disk, and returns the shards whose last replica was on it.
    pub fn erase(&mut self, node: usize) -> Vec<usize> {
        let mut lost = Vec::new();
        for &shard in &self.assigned[node] {
            let replicas = &mut self.replicas[shard];
            let Some(own) = replicas.iter_mut().find(|r| r.node == node && r.on_disk) else {
                continue;
            };
            own.on_disk = false;
            self.missing[node].push(shard);
            if !replicas.iter().any(|r| r.on_disk) {
                lost.push(shard);
            }
        }
        lost
    }

    /// Each serving node copies its missing shards, if another serving node has them.
    pub fn rebuild(&mut self, is_serving: impl Fn(usize) -> bool) {
        for (node, missing) in self.missing.iter_mut().enumerate() {
            if missing.is_empty() || !is_serving(node) {
                continue;
            }
            missing.retain(|&shard| {
                let replicas = &mut self.replicas[shard];
                let has_source = replicas.iter().any(|r| r.on_disk && is_serving(r.node));
                for own in replicas.iter_mut().filter(|r| r.node == node) {
                    own.on_disk = has_source;
                }
                !has_source
            });
        }
    }

    /// For each node, the fewest replicas that any of its shards has on other, healthy nodes.
    pub fn other_replicas(&self, is_healthy: impl Fn(usize) -> bool) -> [u32; NODES] {
        let mut fewest = [REPLICAS as u32 - 1; NODES];
        // Only a shard with an unhealthy or missing replica can lower a count, and most minutes have few of those.
        let degraded = |node| {
            if is_healthy(node) {
                &self.missing[node]
            } else {
                &self.assigned[node]
            }
        };
        let counts = |r: &Replica| u32::from(r.on_disk && is_healthy(r.node));
        for &shard in (0..NODES).flat_map(degraded) {
            let healthy: u32 = self.replicas[shard].iter().map(counts).sum();
            for replica in &self.replicas[shard] {
                fewest[replica.node] = fewest[replica.node].min(healthy - counts(replica));
            }
        }
        fewest
    }
}
