//! Finds the kinds of decision that cost a policy requests. A verdict describes them, and its example quotes one.

use crate::model::setup::{QUESTION_TOKENS, Setup};
use crate::model::system::{Decisions, Outcomes};
use design_kit::format::{fraction, list};
use sim::parts::ratio;

/// Above this share of the admitted requests, spills waste enough capacity to explain queues and rejections too.
const MANY_SPILLS: f64 = 0.2;
/// Below this share, they are the normal price of balancing the load.
pub(super) const FEW_SPILLS: f64 = 0.1;
/// A second cause is mentioned if it cost this share of the requests.
const NOTABLE_LOSS: f64 = 0.01;

/// A kind of decision that can make a policy fail.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Cause {
    /// Passing over a replica that has the prefix.
    Spills,
    /// Admitting a request behind others.
    Queueing,
    /// Rejecting a request.
    Rejections,
}

/// What a policy decided in one scenario or incident, and what came of it.
pub(crate) struct Behaviour {
    pub(crate) setup: Setup,
    pub(crate) outcomes: Outcomes,
    pub(crate) decisions: Decisions,
}

impl Behaviour {
    pub(crate) fn main_cause(&self) -> Cause {
        // Every policy rejects requests in an overload, so only the avoidable rejections count.
        if self.costly_spills() > MANY_SPILLS {
            Cause::Spills
        } else if self.outcomes.late > self.decisions.rejected_avoidably {
            Cause::Queueing
        } else {
            Cause::Rejections
        }
    }

    /// Opens a verdict, without statistics.
    pub(crate) fn headline(&self, cause: Cause) -> Option<&'static str> {
        let Behaviour { outcomes, decisions, .. } = self;
        let (count, text) = match cause {
            Cause::Spills => (
                decisions.spilled,
                "your policy sent requests away from their cached prefix",
            ),
            Cause::Queueing => (outcomes.late, "your policy admitted requests that had to wait too long"),
            Cause::Rejections => (
                decisions.rejected_avoidably,
                "your policy rejected requests that a replica with no queue could have taken",
            ),
        };
        (count > 0).then_some(text)
    }

    /// What the policy did, starting with the main cause, and then how the requests ended.
    pub(crate) fn describe(&self) -> String {
        if self.outcomes.completed() == 0 {
            return "your policy rejected every measured request".into();
        }
        let main = self.main_cause();
        let others = [Cause::Spills, Cause::Queueing, Cause::Rejections].into_iter();
        let others = others.filter(|cause| *cause != main && self.is_notable(*cause));
        let actions = std::iter::once(main).chain(others).map(|cause| self.action(cause));
        let [hits, late] = [self.outcomes.hit_rate(), self.outcomes.late_share()].map(fraction);
        format!(
            "your policy {}; the hit rate was {hits}, and {late} of requests were late",
            list(actions)
        )
    }

    /// A clause whose subject is the policy.
    pub(crate) fn action(&self, cause: Cause) -> String {
        let Behaviour { outcomes, decisions, .. } = self;
        match cause {
            Cause::Spills => format!(
                "passed over a replica with the prefix for {} of the requests that it admitted",
                fraction(ratio(decisions.spilled, outcomes.completed()))
            ),
            Cause::Queueing if decisions.behind_a_queue == 0 => "admitted requests that couldn't start in time".into(),
            Cause::Queueing => format!(
                "admitted {} of requests behind a queue (mean length {:.1})",
                fraction(ratio(decisions.behind_a_queue, outcomes.total())),
                ratio(decisions.queued_ahead, decisions.behind_a_queue)
            ),
            Cause::Rejections if 2 * decisions.rejected_without_queues > outcomes.rejected => {
                format!(
                    "rejected {} of requests (mostly while no replica had a queue)",
                    fraction(outcomes.rejected_share())
                )
            }
            Cause::Rejections => format!("rejected {} of requests", fraction(outcomes.rejected_share())),
        }
    }

    fn is_notable(&self, cause: Cause) -> bool {
        match cause {
            Cause::Spills => self.costly_spills() > FEW_SPILLS,
            Cause::Queueing => self.outcomes.late_share() > NOTABLE_LOSS,
            Cause::Rejections => self.outcomes.rejected_share() > NOTABLE_LOSS,
        }
    }

    /// Short prefixes are cheap to copy, so spilling them explains nothing.
    fn costly_spills(&self) -> f64 {
        if self.setup.prefix_tokens > QUESTION_TOKENS {
            ratio(self.decisions.spilled, self.outcomes.completed())
        } else {
            0.0
        }
    }
}
