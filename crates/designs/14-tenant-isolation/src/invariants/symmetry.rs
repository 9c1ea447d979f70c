//! The clock, the tenant IDs and floods that ended long ago must not change how many requests are served.

use super::{DAY, Violation, day_of_requests, flood, in_any_state, is_served_in_shard};
use crate::policy::{Answer, Request, TENANT_IDS, Worker};
use sim::{Stream, Time, ms, secs};

/// Whole hours, so that a policy's fixed windows stay aligned, but not whole days, so that the time of day changes.
const CLOCK_SHIFT: Time = secs(29 * 3_600);
/// The length of the periods in which the two copies of a policy are compared.
const PERIOD_SECONDS: u64 = 600;
/// Identical decisions in a row that show that a decision isn't random.
const REPEATS: u64 = 30;
/// Bounds the time spent on a policy that makes many random choices.
const MAX_SUSPECTS: usize = 200;
/// The longest that a policy may hold a flood against a tenant.
const MAX_PENALTY: Time = secs(3_600);

pub(super) fn check(answer: &dyn Fn() -> Answer) -> Option<Violation> {
    if let Some(observed) = depends_on_clock_or_id(answer) {
        return Some(Violation {
            observed,
            rule: "the task requires a policy that treats all times and tenant IDs alike",
            ask: "what does your policy depend on, apart from the load?",
        });
    }
    remembers_a_flood(answer(), answer()).then(|| Violation {
        observed: "an hour after a tenant's flood, your policy served clearly fewer of its requests than if another \
                   tenant had flooded"
            .into(),
        rule: "the task requires a policy that treats that tenant like any other by then",
        ask: "when does what your policy remembers about a tenant expire?",
    })
}

fn relabel(tenant: usize) -> usize {
    (tenant + 37) % TENANT_IDS
}

/// The same request, later and from another tenant.
fn twin(request: Request) -> Request {
    Request { tenant: relabel(request.tenant), now: request.now + CLOCK_SHIFT, ..request }
}

/// Counts the requests that only the first of two copies served, and those that only the second served.
#[derive(Clone, Copy, Default)]
struct Disagreements([u64; 2]);

impl Disagreements {
    /// A sign test at five standard deviations. A policy that uses the clock or the ID as a source of randomness
    /// disagrees with itself too, but equally often in each direction.
    fn are_one_sided(self) -> bool {
        let [original, shifted] = self.0;
        original.abs_diff(shifted).pow(2) > 25 * (original + shifted)
    }
}

/// Gives two copies of the policy the same traffic, one of them with a later clock and different tenant IDs.
fn depends_on_clock_or_id(answer: &dyn Fn() -> Answer) -> Option<String> {
    let (mut original, mut shifted, mut suspects) = (answer(), answer(), Vec::new());
    let period_of = |now: Time| now.as_ns() / secs(PERIOD_SECONDS).as_ns();
    let mut by_period = vec![Disagreements::default(); period_of(DAY) as usize + 1];
    let mut by_tenant = vec![Disagreements::default(); TENANT_IDS];
    for request in day_of_requests(in_any_state) {
        let served = is_served_in_shard(&mut shifted, &twin(request));
        if served != is_served_in_shard(&mut original, &request) {
            by_period[period_of(request.now) as usize].0[usize::from(served)] += 1;
            by_tenant[request.tenant].0[usize::from(served)] += 1;
            suspects.push(request);
        }
    }
    let first_biased = |groups: &[Disagreements]| groups.iter().position(|group| group.are_one_sided());
    let difference = match (first_biased(&by_period), first_biased(&by_tenant)) {
        (Some(period), _) => {
            let from = period as u64 * PERIOD_SECONDS;
            let later = (secs(from) + CLOCK_SHIFT).as_secs();
            format!("in the ten minutes from {from} s and from {later:.0} s, with different tenant IDs")
        }
        (None, Some(tenant)) => format!("from tenants {tenant} and {}, at different times", relabel(tenant)),
        (None, None) => {
            return suspects
                .into_iter()
                .take(MAX_SUSPECTS)
                .find_map(|r| always_differs(answer, r));
        }
    };
    Some(format!(
        "two copies of your policy got the same traffic {difference}, and one served clearly more of it"
    ))
}

/// Repeats a request on which the two copies disagreed, to find a bias that is too rare for the sign test.
fn always_differs(answer: &dyn Fn() -> Answer, request: Request) -> Option<String> {
    let times_served = |request: Request| {
        let mut policy = answer();
        let swapped = Request { first: request.second, second: request.first, ..request };
        // Both orders, because a policy may use the ID to choose between the workers.
        let repeats = (0..REPEATS).zip([request, swapped].into_iter().cycle());
        repeats
            .map(|(nth, request)| Request { now: request.now + ms(1_009) * nth, ..request })
            .filter(|request| is_served_in_shard(&mut policy, request))
            .count() as u64
    };
    let (favoured, excluded) = match [request, twin(request)].map(times_served) {
        [REPEATS, 0] => (request, twin(request)),
        [0, REPEATS] => (twin(request), request),
        _ => return None,
    };
    Some(format!(
        "with the same load on the shard, your policy always served tenant {} at {:.0} s, but never tenant {} at \
         {:.0} s",
        favoured.tenant,
        favoured.now.as_secs(),
        excluded.tenant,
        excluded.now.as_secs()
    ))
}

/// Gives two copies of the policy the same requests from one tenant, whose flood only the first of them has seen.
fn remembers_a_flood(mut flooded_by_it: Answer, mut flooded_by_another: Answer) -> bool {
    flood(&mut flooded_by_another, 1);
    let (start, mut loads) = (flood(&mut flooded_by_it, 0) + MAX_PENALTY, Stream::new(0, 0));
    let mut disagreements = Disagreements::default();
    for elapsed in 0..3_600 {
        // The tenant has little in flight, so that these requests don't look like a new flood.
        let [first, second] = [(); 2].map(|()| {
            let worker = in_any_state(&mut loads);
            Worker { tenant_in_flight: worker.in_flight.min(loads.below(0, 4) as u32), ..worker }
        });
        let request = Request { tenant: 0, now: start + secs(elapsed), first, second };
        let served = is_served_in_shard(&mut flooded_by_another, &request);
        if served != is_served_in_shard(&mut flooded_by_it, &request) {
            disagreements.0[usize::from(served)] += 1;
        }
    }
    let [only_after_its_flood, only_without_it] = disagreements.0;
    only_without_it > only_after_its_flood && disagreements.are_one_sided()
}
