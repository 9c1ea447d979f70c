//! Checks a policy on made-up fleets, which cover the tenant ids that the runs don't.

use crate::policy::{Action, Answer, Replica};

/// Every tenant id is below this number.
const TENANT_IDS: usize = 10_000;
const REPLICAS: usize = 8;
/// The live replicas in the crash scenario.
const SURVIVORS: usize = 5;
/// The most requests in flight on a lightly loaded replica.
const LIGHT_LOAD: usize = 3;
/// The requests in flight and queued on each replica, from the lightest load to the heaviest.
const LOADS: [(u32, u32); 8] = [(1, 0), (5, 0), (10, 0), (20, 0), (40, 0), (80, 0), (40, 1), (40, 2)];
/// Identical decisions in a row that show that a decision isn't random.
const REPEATS: usize = 30;
/// Bounds the time spent on a policy that rejects many requests at random.
const MAX_SUSPECTS: usize = 200;

/// A fleet whose live replicas are all in the same state, so that it doesn't matter which one a policy prefers.
#[derive(Clone, Copy)]
struct Fleet {
    live: usize,
    load: (u32, u32),
    has_prefix: bool,
}

impl Fleet {
    fn admits(self, policy: &mut Answer, tenant: usize) -> bool {
        let Fleet { live, load: (in_flight, queued), has_prefix } = self;
        let all: [Replica; REPLICAS] = std::array::from_fn(|id| Replica { id, in_flight, queued, has_prefix });
        let first = tenant % (REPLICAS - live + 1);
        let replicas = &all[first..first + live];
        let action = policy.route(tenant, replicas);
        replicas.iter().any(|replica| action == Action::Send(replica.id))
    }

    fn always_admits(self, mut policy: Answer, tenant: usize) -> bool {
        (0..REPEATS).all(|_| self.admits(&mut policy, tenant))
    }

    fn never_admits(self, mut policy: Answer, tenant: usize) -> bool {
        !(0..REPEATS).any(|_| self.admits(&mut policy, tenant))
    }

    fn describe(self) -> String {
        let Fleet { live, load: (in_flight, queued), has_prefix } = self;
        format!(
            "with {live} of {REPLICAS} replicas up (each with in_flight: {in_flight}, queued: {queued}, has_prefix: \
             {has_prefix})"
        )
    }
}

/// Describes the first rule that the policy breaks, if there is one.
pub(crate) fn first_violation(answer: &dyn Fn() -> Answer) -> Option<String> {
    rejects_at_light_load(answer())
        .or_else(|| depends_on_id(answer, REPLICAS, true))
        .or_else(|| depends_on_id(answer, SURVIVORS, false))
}

/// Sends two requests from every id to one instance.
fn rejects_at_light_load(mut policy: Answer) -> Option<String> {
    (0..2 * TENANT_IDS).find_map(|request| {
        let in_flight = (request / REPLICAS % (LIGHT_LOAD + 1)) as u32;
        let fleet = Fleet {
            live: REPLICAS - request % REPLICAS,
            load: (in_flight, 0),
            has_prefix: request >= TENANT_IDS,
        };
        let tenant = request % TENANT_IDS;
        (!fleet.admits(&mut policy, tenant)).then(|| {
            format!(
                "{}, your policy didn't send a request from tenant {tenant} to any of them",
                fleet.describe()
            )
        })
    })
}

/// Tries every id at the heaviest load that the policy admits, where discrimination is most likely to show.
fn depends_on_id(answer: &dyn Fn() -> Answer, live: usize, has_prefix: bool) -> Option<String> {
    let (fleet, admitted) = LOADS.into_iter().rev().find_map(|load| {
        let fleet = Fleet { live, load, has_prefix };
        let admitted = [0, TENANT_IDS - 1]
            .into_iter()
            .find(|&tenant| fleet.always_admits(answer(), tenant))?;
        Some((fleet, admitted))
    })?;
    // One instance screens the ids, because a new one for each would be slow. New instances confirm a suspect.
    let mut policy = answer();
    let rejected = (0..TENANT_IDS)
        .filter(|&tenant| !fleet.admits(&mut policy, tenant))
        .take(MAX_SUSPECTS)
        .find(|&tenant| fleet.never_admits(answer(), tenant))?;
    Some(format!(
        "{}, your policy always admitted tenant {admitted} and always rejected tenant {rejected}",
        fleet.describe()
    ))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::policy::Policy;
    use crate::rules::Routing;
    use sim::Stream;

    struct ShedsAtRandom(u64);

    impl Policy for ShedsAtRandom {
        fn route(&mut self, tenant: usize, replicas: &[Replica]) -> Action {
            self.0 += 1;
            let sheds = Stream::new(self.0, tenant as u64).below(0, 20) < u64::from(replicas[0].queued);
            if sheds {
                Action::Reject
            } else {
                Action::Send(replicas[0].id)
            }
        }
    }

    #[test]
    fn hashing_queue_limits_and_random_shedding_are_allowed() {
        let hashing = Routing { queue_limit: Some(1), ..Routing::TENANT_HASH };
        for routing in [hashing, Routing::LEAST_CONNECTIONS, Routing::WITH_QUEUE_LIMIT] {
            assert_eq!(first_violation(&|| Box::new(routing)), None);
        }
        assert_eq!(first_violation(&|| Box::new(ShedsAtRandom(0))), None);
    }
}
