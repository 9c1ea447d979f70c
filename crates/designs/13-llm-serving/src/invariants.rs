//! Checks a policy on made-up fleets, which cover the tenant ids that the runs don't.

use crate::policy::{Action, Answer, Replica};

/// Every tenant id is below this number.
const TENANT_IDS: usize = 10_000;
const REPLICAS: usize = 8;
/// The most requests in flight on a lightly loaded replica.
const LIGHT_LOAD: usize = 3;
/// The requests in flight and queued on each replica, from the lightest load to the heaviest.
const LOADS: [(u32, u32); 8] = [(1, 0), (5, 0), (10, 0), (20, 0), (40, 0), (80, 0), (40, 1), (40, 2)];
/// Identical decisions in a row that show that a decision isn't random.
const REPEATS: usize = 30;
/// Bounds the time spent on a policy that rejects many requests at random.
const MAX_SUSPECTS: usize = 200;

/// A fleet whose live replicas are almost equally loaded: half of them have one more request in flight.
#[derive(Clone, Copy)]
struct Fleet {
    live: usize,
    /// The requests in flight and queued on the less loaded replicas.
    load: (u32, u32),
    has_prefix: bool,
}

impl Fleet {
    /// The busier half alternates with `attempt`, so that it doesn't matter which replica a tenant is assigned to.
    fn admits(self, policy: &mut Answer, tenant: usize, attempt: usize) -> bool {
        let Fleet { live, load: (in_flight, queued), has_prefix } = self;
        let all: [Replica; REPLICAS] = std::array::from_fn(|id| Replica {
            id,
            in_flight: in_flight + ((id + attempt) % 2) as u32,
            queued,
            has_prefix,
        });
        let first = tenant % (REPLICAS - live + 1);
        let replicas = &all[first..first + live];
        let action = policy.route(tenant, replicas);
        replicas.iter().any(|replica| action == Action::Send(replica.id))
    }

    fn always_admits(self, policy: &mut Answer, tenant: usize) -> bool {
        (0..REPEATS).all(|attempt| self.admits(policy, tenant, attempt))
    }

    fn never_admits(self, policy: &mut Answer, tenant: usize) -> bool {
        !(0..REPEATS).any(|attempt| self.admits(policy, tenant, attempt))
    }

    fn describe(self) -> String {
        let Fleet { live, load: (in_flight, queued), has_prefix } = self;
        format!(
            "with {live} of {REPLICAS} replicas up (each with in_flight: {in_flight} or {}, queued: {queued}, \
             has_prefix: {has_prefix})",
            in_flight + 1
        )
    }
}

/// Describes the first rule that the policy breaks, if there is one.
pub(crate) fn first_violation(answer: &dyn Fn() -> Answer) -> Option<String> {
    rejects_at_light_load(answer()).or_else(|| {
        let mut sizes = (1..=REPLICAS).rev();
        sizes.find_map(|live| depends_on_id(answer, live, live % 2 == 0))
    })
}

/// Sends two requests from every id to one instance.
fn rejects_at_light_load(mut policy: Answer) -> Option<String> {
    (0..2 * TENANT_IDS).find_map(|request| {
        let in_flight = (request / REPLICAS % LIGHT_LOAD) as u32;
        let fleet = Fleet {
            live: REPLICAS - request % REPLICAS,
            load: (in_flight, 0),
            has_prefix: request >= TENANT_IDS,
        };
        let tenant = request % TENANT_IDS;
        (!fleet.admits(&mut policy, tenant, request / TENANT_IDS)).then(|| {
            format!(
                "{}, your policy didn't send a request from tenant {tenant} to any of them",
                fleet.describe()
            )
        })
    })
}

/// Tries every id at the heaviest load that the policy admits, where discrimination is most likely to show.
fn depends_on_id(answer: &dyn Fn() -> Answer, live: usize, has_prefix: bool) -> Option<String> {
    // One instance screens the ids, because a new one for each would be slow.
    let (fleet, mut policy, admitted) = LOADS.into_iter().rev().find_map(|load| {
        let (fleet, mut policy) = (Fleet { live, load, has_prefix }, answer());
        let admitted = [0, TENANT_IDS - 1]
            .into_iter()
            .find(|&tenant| fleet.always_admits(&mut policy, tenant))?;
        Some((fleet, policy, admitted))
    })?;
    let suspects: Vec<usize> = (0..TENANT_IDS)
        .filter(|&tenant| !fleet.admits(&mut policy, tenant, 0))
        .take(MAX_SUSPECTS)
        .collect();
    // A new instance shows a bias that is built in, and the used one shows a bias that it has acquired.
    let rejected = suspects.into_iter().find(|&tenant| {
        fleet.never_admits(&mut answer(), tenant)
            || (fleet.never_admits(&mut policy, tenant) && fleet.always_admits(&mut policy, admitted))
    })?;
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
    fn hashing_with_a_concurrency_limit_is_allowed() {
        struct Pinned(u32);
        impl Policy for Pinned {
            fn route(&mut self, tenant: usize, replicas: &[Replica]) -> Action {
                let home = replicas[tenant % replicas.len()];
                if home.in_flight > self.0 {
                    Action::Reject
                } else {
                    Action::Send(home.id)
                }
            }
        }
        for limit in [39, 40, 41] {
            assert_eq!(first_violation(&|| Box::new(Pinned(limit))), None, "{limit}");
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
