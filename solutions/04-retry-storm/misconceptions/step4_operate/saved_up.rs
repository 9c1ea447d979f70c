//! Believes: retries that were saved on good days may be spent at once.
//! Seen in: no public source that we know of.
//! Rejected by: comes_back_after_a_stall
//! Must hear: how many retries has your policy saved when the trouble begins, and how long does the dependency need for those of all processes?

use designs::retry_storm::{Answer, Claim, Expect, Gate, Limit, Next, Policy, Quantity, Seen, ms, percent, secs};

/// Tokens of a full bucket. A retry takes one, and a success gives one back.
const DEPTH: u32 = 2_000;

#[derive(Default)]
pub struct Retrier {
    taken: u32,
}

impl Policy for Retrier {
    fn may_send(&mut self, _: &Seen) -> Gate {
        Gate::Send
    }

    fn on_success(&mut self, _: &Seen) {
        self.taken = self.taken.saturating_sub(1);
    }

    fn on_failure(&mut self, seen: &Seen) -> Next {
        if seen.tries < 4 && self.taken < DEPTH {
            self.taken += 1;
            return Next::Retry(ms(50));
        }
        Next::GiveUp
    }
}

pub fn answer() -> Answer {
    Box::new(Retrier::default())
}

pub fn claim() -> Claim {
    Claim {
        binding: Limit::Capacity,
        expects: [
            Expect::WellAgain(secs(52), secs(100)),
            Expect::ServedWithErrors(percent(83), percent(92)),
        ],
        reverses_when: (Quantity::RequestsPerSecond, 125.0),
    }
}
