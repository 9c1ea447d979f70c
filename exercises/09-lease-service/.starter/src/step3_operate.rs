//! Step 3 · operate: stop a former lease holder from doing damage.
//!
//! The lease lasts 15 s, and its holder renews it every 2 s. A new holder reads the list once,
//! prepares, and then runs two rounds a second. Each round writes the list to the store, and sends
//! an order straight to the couriers. A worker stops if it learns that it has lost the lease, or
//! the store rejects its request. Run the starter to see what goes wrong, then fix it.
//!
//! Your policy must:
//!
//! - never *corrupt* the list, by accepting a former holder's write after a new holder's read;
//! - send almost no orders without the lease;
//! - keep working through a 6 s election in the lock service, and resume soon after other faults.
//!
//! After up to a day of work, the holder can crash, or pause or be partitioned for up to a day. Any
//! of its messages can be delayed. Its clock can be wrong by minutes, and can run 25% slow (3 s for
//! every 4 s).

use designs::lease_service::{Answer, Kind, Observation, Policy, Request, ms, secs};

/// State kept between calls. Each worker has its own instance, and so does the store. A field such
/// as `count: u64` starts at 0, and you use it as `self.count`.
#[derive(Default)]
pub struct Rules {}

impl Policy for Rules {
    /// Whether the holder runs this round, whose order and write are sent 100 ms later.
    ///
    /// `observation.silence` is the time on its own clock since it sent its last successful
    /// renewal, and `observation.term` is the lease duration.
    fn goes_on(&mut self, observation: &Observation) -> bool {
        observation.silence < observation.term
    }

    /// Whether the store accepts this request, which has:
    ///
    /// - `kind`: `Kind::Read` or `Kind::Write`.
    /// - `number`: the sender's fencing token, a `u64` that increases with each new holder.
    /// - `valid_until`: when the lease expires, on the sender's clock.
    /// - `now`: the time on the store's clock.
    fn accepts(&mut self, request: &Request) -> bool {
        true
    }
}

/// Creates the policy for the checker.
pub fn answer() -> Answer {
    Box::new(Rules::default())
}
