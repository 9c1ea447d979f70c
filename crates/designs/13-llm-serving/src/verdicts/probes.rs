//! Calls an answer with made-up replicas, to tell similar mistakes apart.

use crate::model::policy::{Action, Answer, Replica};

#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Probes {
    /// It picks the same replica for a tenant, whichever one is idle and has the prefix.
    pub(crate) ignores_the_cache: bool,
    /// Among equally loaded replicas, it picks one without the prefix, whichever one has it.
    pub(crate) avoids_the_cache: bool,
    /// It sends a request elsewhere when the replica that it would otherwise pick is full.
    pub(crate) spills_when_full: bool,
    /// It rejects when each replica runs 100 requests and has no queue, but not when they are idle.
    pub(crate) limits_concurrency: bool,
    /// It admits a request when every replica has five queued.
    pub(crate) allows_long_queues: bool,
    /// It admits a hit when every replica has 1,000 queued.
    pub(crate) admits_every_hit: bool,
    /// It rejects a miss in the same state.
    pub(crate) limits_misses: bool,
    /// Among equally loaded replicas, it leaves the one with the prefix and five queued for one with no queue.
    pub(crate) spills_from_a_queue: bool,
}

impl Probes {
    pub(crate) fn of(answer: &dyn Fn() -> Answer) -> Probes {
        let fleet = |in_flight, queued, has_prefix| -> [Replica; 8] {
            std::array::from_fn(|id| Replica { id, in_flight, queued, has_prefix })
        };
        let rejects = |in_flight, queued| answer().route(1, &fleet(in_flight, queued, true)) == Action::Reject;
        let with_best = |id: usize| {
            let mut replicas = fleet(20, 0, false);
            replicas[id] = Replica { id, in_flight: 0, queued: 0, has_prefix: true };
            answer().route(1, &replicas)
        };
        let avoids = |id: usize| {
            let mut replicas = fleet(20, 0, false);
            replicas[id].has_prefix = true;
            ![Action::Send(id), Action::Reject].contains(&answer().route(1, &replicas))
        };
        let spills_from = |id: usize| {
            let mut replicas = fleet(50, 0, false);
            replicas[id] = Replica { id, in_flight: 50, queued: 5, has_prefix: true };
            ![Action::Send(id), Action::Reject].contains(&answer().route(1, &replicas))
        };
        let mut replicas = fleet(20, 0, false);
        let usual = answer().route(1, &replicas);
        if let Some(picked) = replicas.iter_mut().find(|replica| usual == Action::Send(replica.id)) {
            (picked.in_flight, picked.queued) = (100, 20);
        }
        Probes {
            spills_when_full: ![usual, Action::Reject].contains(&answer().route(1, &replicas)),
            ignores_the_cache: with_best(0) != Action::Reject && (1..8).all(|id| with_best(id) == with_best(0)),
            limits_concurrency: rejects(100, 0) && !rejects(0, 0),
            allows_long_queues: !rejects(50, 5),
            admits_every_hit: !rejects(1_050, 1_000),
            limits_misses: answer().route(1, &fleet(1_050, 1_000, false)) == Action::Reject,
            spills_from_a_queue: (0..8).all(spills_from),
            avoids_the_cache: (0..8).all(avoids),
        }
    }
}
