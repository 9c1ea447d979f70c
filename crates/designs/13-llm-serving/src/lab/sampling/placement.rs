//! Where each tenant's latest requests went, which shows whether the router keeps a tenant on one replica.

use super::Replicas;
use design_kit::recording::Samples;
use sim::parts::ratio;
use std::collections::{BTreeSet, VecDeque};

/// The names of the tenants that the figures draw, which are simply the first three.
pub(super) const FOLLOWED: [&str; 3] = ["a", "b", "c"];
/// The requests that are kept for each tenant: about two minutes' worth.
const LATEST: usize = 10;
/// The tenants are scattered once the average one uses more replicas than this.
const SCATTERED: f64 = 2.0;

/// For each tenant, the replicas that its latest requests were sent to.
pub(super) struct Placements(Vec<VecDeque<usize>>);

impl Placements {
    pub(super) fn new(tenants: usize) -> Placements {
        Placements(vec![VecDeque::new(); tenants])
    }

    pub(super) fn note(&mut self, replica: usize, tenant: usize) {
        self.0[tenant].push_front(replica);
        self.0[tenant].truncate(LATEST);
    }

    /// `holders` says which replicas have each followed tenant's prefix.
    pub(super) fn add_to(&self, samples: &mut Samples, replicas: &Replicas, holders: &[Vec<bool>]) {
        for ((name, latest), holders) in FOLLOWED.iter().zip(&self.0).zip(holders) {
            let sent = (0..replicas.len()).map(|replica| latest.iter().filter(|to| **to == replica).count() as u64);
            samples.counts(&format!("{name}_sent"), sent);
            samples.counts(&format!("{name}_cached"), holders.iter().map(|has| u64::from(*has)));
        }
        let used = self.0.iter().map(|latest| {
            let live = latest.iter().filter(|replica| replicas[**replica].is_some());
            live.collect::<BTreeSet<_>>().len() as u64
        });
        let used = used.filter(|count| *count > 0);
        let spread = ratio(used.clone().sum(), used.count() as u64);
        samples.tenths("spread", spread);
        samples.flag("scattered", spread > SCATTERED);
    }
}
