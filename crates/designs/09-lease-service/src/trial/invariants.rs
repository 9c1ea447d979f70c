//! Calls a store with made-up requests, in orders that the simulated incidents don't produce.

use crate::lab::system_with;
use crate::policy::{Answer, Kind, Request};
use design_kit::invariants::Violation;
use sim::{Time, secs};

const HOUR: Time = secs(3_600);
/// The time from the newest holder's read to the late write.
const DELAY: Time = secs(2);

type Factory<'a> = &'a dyn Fn() -> Answer;

/// A former holder's write that arrives after a new holder's read.
struct LateWrite {
    /// How many times the lease has changed hands since.
    handovers: u64,
    /// Whether the former holder's read was delayed too, and arrives just before the write.
    late_read: bool,
    /// Whether the newest holder has written yet.
    successor_wrote: bool,
}

/// Returns the first rule that the policy breaks, if there is one.
pub fn first_violation(policy: Factory<'_>) -> Option<Violation> {
    let term = system_with("").term;
    Some(Violation {
        observed: late_writes().find(|write| write.is_accepted(policy, term))?.describe(),
        wanted: "once a new holder has read the list, the store must reject every write from every former holder",
        ask: "what do all former holders' requests have in common, however late they arrive?",
    })
}

/// Every combination, with the simplest first.
fn late_writes() -> impl Iterator<Item = LateWrite> {
    [false, true].into_iter().flat_map(|late_read| {
        (1..=2).flat_map(move |handovers| {
            [true, false].map(|successor_wrote| LateWrite { handovers, late_read, successor_wrote })
        })
    })
}

impl LateWrite {
    /// Replays the handovers on a new store. The write has token 1.
    fn is_accepted(&self, policy: Factory<'_>, term: Time) -> bool {
        let mut store = policy();
        let granted = |number: u64| HOUR + term * 2 * number;
        let mut send =
            |kind, number, now| store.accepts(&Request { kind, number, valid_until: granted(number) + term, now });
        let newest = 1 + self.handovers;
        for number in if self.late_read { 2 } else { 1 }..=newest {
            // If the store rejects a new holder's read, the runs report the downtime.
            if !send(Kind::Read, number, granted(number)) {
                return false;
            }
            if number < newest || self.successor_wrote {
                send(Kind::Write, number, granted(number) + secs(1));
            }
        }
        let now = granted(newest) + DELAY;
        // A worker whose read is rejected stops.
        (!self.late_read || send(Kind::Read, 1, now)) && send(Kind::Write, 1, now)
    }

    fn describe(&self) -> String {
        let (requests, accepted) = if self.late_read {
            ("a delayed read and then a write", "both")
        } else {
            ("a write", "it")
        };
        format!(
            "if {requests} with token 1 arrived {:.0} s after the holder with token {} had read the list{}, the \
             store would accept {accepted}",
            DELAY.as_secs(),
            1 + self.handovers,
            if self.successor_wrote {
                ""
            } else {
                ", and before its first write"
            }
        )
    }
}
