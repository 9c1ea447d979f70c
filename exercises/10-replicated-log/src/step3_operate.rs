//! Step 3 · operate: decide when to accept writes and which replica to elect.
//!
//! The log has three replicas and receives 100 records/s. The leader acknowledges a record once all
//! the in-sync replicas (ISR) have it, and brokers flush to disk every 30 s. Run the starter to see
//! what goes wrong, then fix it.
//!
//! Brokers can crash or lose power, together or one after another, and stay down for up to a day.
//! Your policy must:
//!
//! - lose no acknowledged record when one broker is destroyed and none loses power;
//! - never discard an acknowledged record that some broker still has, even one that is down
//!   (assume that a longer log contains every record of a shorter one);
//! - otherwise keep the log available, because a record times out after 15 s of retries.

use designs::replicated_log::{Answer, Elect, Policy, Replica};

/// State kept between calls, if you need any.
#[derive(Default)]
pub struct Controller {}

impl Policy for Controller {
    /// Whether the leader accepts writes while the ISR has this many members, including itself.
    fn accepts(&mut self, isr_size: u32) -> bool {
        isr_size >= 1
    }

    /// Called every 100 ms while there is no leader. After an election, the other replicas discard
    /// any records that the new leader lacks. Each replica has:
    ///
    /// - `number`: 0, 1 or 2, assigned differently in each run.
    /// - `up`: whether it is running. Only then can it be elected.
    /// - `in_sync`: whether it is in the ISR. The last member stays in it even while down.
    /// - `eligible`: whether it was in the ISR when the last record was acknowledged, or has caught
    ///   up since.
    /// - `lost_power`: whether it has lost power, and so its unflushed records, since it last
    ///   caught up.
    /// - `records`: the length of its log, or 0 while it is down.
    fn elect(&mut self, replicas: &[Replica]) -> Elect {
        for replica in replicas {
            if replica.up && replica.in_sync {
                return Elect::Broker(replica.number);
            }
        }
        Elect::Nobody
    }
}

/// Creates the policy for the checker.
pub fn answer() -> Answer {
    Box::new(Controller::default())
}
