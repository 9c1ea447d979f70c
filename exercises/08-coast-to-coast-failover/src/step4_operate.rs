//! Step 4 · operate: fail over without splitting the write history.
//!
//! Three orchestrators, at `Site::East`, `Cloud` and `West`, each call their own instance of your
//! policy once a second. The primary starts in the East, whose users send 400 of the 500 writes/s.
//! Run the starter to see what goes wrong, then fix it.
//!
//! A fault can last up to a day. Your policy must:
//!
//! - ride out 5 s partitions, and fail over at most once if the link flaps;
//! - strand few writes in longer partitions, and let both coasts accept writes at once for at most
//!   1 s (a partition drops one direction, or both from the same moment);
//! - recover within about a minute if the East's databases are lost at the normal lag of 0.3 s;
//! - not fail over, or stop writes for over a minute, if only the West or replication fails;
//! - resume writes after a fault ends;
//! - never promote a replica that was more than 40 s behind when the primary stopped responding,
//!   unless it has caught up.
//!
//! It can return:
//!
//! - `Freeze`: stops the primary's writes, if the message arrives, until this orchestrator returns
//!   something else.
//! - `Promote(site)`: takes effect only with a majority, and strands any writes that the site
//!   lacks.
//! - `Wait`: does nothing.

use designs::coast_to_coast_failover::{Action, Answer, Observation, Policy, Site, Time, ms, secs};

/// State kept between calls, if you need any.
#[derive(Default)]
pub struct Failover {}

impl Policy for Failover {
    /// `observation` has:
    ///
    /// - `here`, `primary`: this orchestrator's site, and the one it believes is the primary.
    /// - `with_majority`: whether it is in contact with another orchestrator.
    /// - `majority_for`: how long `with_majority` has had its current value, true or false.
    /// - `primary_silent`: the time since the primary last responded to this orchestrator.
    /// - `stream_silent`: the time since the replica last heard from the primary.
    /// - `replica_behind`, `writes_behind`: the replica's lag at that moment, in time and in
    ///   writes. They don't grow while it hears nothing. A former primary has the maximum lag.
    /// - `since_promotion` (initially `Time::MAX`) and `now`.
    fn tick(&mut self, observation: &Observation) -> Action {
        if observation.primary == Site::East && observation.primary_silent >= secs(10) {
            return Action::Promote(Site::West);
        }
        Action::Wait
    }
}

/// Creates the policy for the checker.
pub fn answer() -> Answer {
    Box::new(Failover::default())
}
