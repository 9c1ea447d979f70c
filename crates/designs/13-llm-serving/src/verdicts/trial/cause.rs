//! Finds the kinds of decision that cost a policy requests. A verdict describes them, and its example quotes one.
//!
//! Every policy spills, queues and rejects some requests in an overload. So a kind of decision is blamed only if the
//! policy makes clearly more of them than the reference does in the same scenario.

use crate::model::rules::Routing;
use crate::model::setup::{QUESTION_TOKENS, Setup};
use crate::model::system::{Decisions, Outcomes, Totals, simulate};
use design_kit::format::{counted, fraction, list};
use sim::parts::ratio;

/// Above this share of the admitted requests, spills waste enough capacity to explain queues and rejections too.
pub(super) const MANY_SPILLS: f64 = 0.2;
/// Below this share, they are the normal price of balancing the load.
pub(super) const FEW_SPILLS: f64 = 0.1;
/// A cause is mentioned only if it cost this share of the requests.
const NOTABLE_LOSS: f64 = 0.01;
/// Or this many replicas per run. It is below 1 because the replica that a policy skips may be one that crashes.
const NOTABLE_REPLICAS: f64 = 0.2;
/// A share is clearly above the reference's if it is this many times as large. That allows for chance in its one run.
const CLEARLY_MORE: f64 = 1.25;
const REFERENCE_SEED: u64 = 1;

/// A kind of decision that can make a policy fail.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Cause {
    /// Never choosing one of the live replicas.
    UnusedReplica,
    /// Passing over a replica that has the prefix.
    Spills,
    /// Admitting a request behind others.
    Queueing,
    /// Rejecting a request.
    Rejections,
}

/// What a policy decided in one or more runs, and what came of it.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Conduct {
    pub(crate) outcomes: Outcomes,
    decisions: Decisions,
    unused_replicas: u64,
    runs: u64,
}

sim::merge!(Conduct { outcomes, decisions, unused_replicas, runs });

impl Conduct {
    pub(crate) fn of(&Totals { outcomes, decisions, unused_replicas, runs, .. }: &Totals) -> Conduct {
        Conduct { outcomes, decisions, unused_replicas, runs }
    }

    /// The replicas per run, or the share of requests, that a kind of decision cost.
    fn amount(&self, cause: Cause) -> f64 {
        let Conduct { outcomes, decisions, .. } = self;
        match cause {
            // A policy that rejects everything has another problem.
            Cause::UnusedReplica if outcomes.completed() == 0 => 0.0,
            Cause::UnusedReplica => ratio(self.unused_replicas, self.runs),
            Cause::Spills => ratio(decisions.spilled, outcomes.completed()),
            Cause::Queueing => outcomes.late_share(),
            Cause::Rejections => ratio(decisions.rejected_avoidably, outcomes.total()),
        }
    }

    /// Short prefixes are cheap to copy, so spilling them explains nothing.
    pub(super) fn costly_spills(&self, setup: &Setup) -> f64 {
        if setup.prefix_tokens > QUESTION_TOKENS {
            self.amount(Cause::Spills)
        } else {
            0.0
        }
    }
}

/// A policy's conduct in one scenario or incident, beside the reference's.
pub(crate) struct Behaviour {
    setup: Setup,
    own: Conduct,
    reference: Conduct,
}

impl Behaviour {
    /// This runs the reference, so it is only for explaining a failure.
    pub(crate) fn new(setup: Setup, own: Conduct) -> Behaviour {
        let reference = Conduct::of(&simulate(&setup, Routing::WITH_QUEUE_LIMIT, REFERENCE_SEED));
        Behaviour { setup, own, reference }
    }

    pub(crate) fn is_to_blame(&self, cause: Cause) -> bool {
        let least = if cause == Cause::UnusedReplica {
            NOTABLE_REPLICAS
        } else {
            NOTABLE_LOSS
        };
        self.own.amount(cause) > CLEARLY_MORE * self.reference.amount(cause) + least
    }

    /// The likeliest cause that is to blame. If none is, this is the larger of the two ways to lose a request.
    pub(crate) fn main_cause(&self) -> Cause {
        let (larger, smaller) = if self.own.amount(Cause::Queueing) > self.own.amount(Cause::Rejections) {
            (Cause::Queueing, Cause::Rejections)
        } else {
            (Cause::Rejections, Cause::Queueing)
        };
        let spills = self.own.costly_spills(&self.setup);
        let [many_spills, some_spills] =
            [MANY_SPILLS, FEW_SPILLS].map(|share| (spills > share).then_some(Cause::Spills));
        let suspects = [
            Some(Cause::UnusedReplica),
            many_spills,
            Some(larger),
            Some(smaller),
            some_spills,
        ];
        suspects
            .into_iter()
            .flatten()
            .find(|cause| self.is_to_blame(*cause))
            .unwrap_or(larger)
    }

    /// Opens a verdict, without statistics.
    pub(crate) fn headline(&self, cause: Cause) -> Option<&'static str> {
        self.is_to_blame(cause).then_some(match cause {
            Cause::UnusedReplica => "your policy sent no requests to a replica that was up",
            Cause::Spills => "your policy sent requests away from their cached prefix",
            Cause::Queueing => "your policy admitted requests that had to wait too long",
            Cause::Rejections => "your policy rejected requests although the best replica for them had no queue",
        })
    }

    /// What the policy did, starting with the main cause, and then how the requests ended.
    pub(crate) fn describe(&self) -> String {
        let outcomes = &self.own.outcomes;
        if outcomes.completed() == 0 {
            return "your policy rejected every measured request".into();
        }
        let main = self.main_cause();
        let others = [Cause::Spills, Cause::Queueing, Cause::Rejections].into_iter();
        let others = others.filter(|cause| *cause != main && self.is_notable(*cause));
        let actions = std::iter::once(main).chain(others).map(|cause| self.action(cause));
        let [hits, late] = [outcomes.hit_rate(), outcomes.late_share()].map(fraction);
        format!(
            "your policy {}; the hit rate was {hits}, and {late} of requests were late",
            list(actions)
        )
    }

    /// A clause whose subject is the policy.
    pub(crate) fn action(&self, cause: Cause) -> String {
        let Conduct { outcomes, decisions, unused_replicas, runs } = &self.own;
        match cause {
            Cause::UnusedReplica if unused_replicas.is_multiple_of(*runs) => {
                format!("left {} unused", counted(unused_replicas / runs, "live replica"))
            }
            Cause::UnusedReplica => format!("left a mean of {:.1} live replicas unused", self.own.amount(cause)),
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
        let [own, reference] = [self.own, self.reference].map(|conduct| conduct.outcomes.rejected_share());
        match cause {
            Cause::Spills if self.own.costly_spills(&self.setup) <= FEW_SPILLS => false,
            // Rejections that couldn't be avoided when they were made may still show capacity that was lost earlier.
            Cause::Rejections if own > CLEARLY_MORE * reference + NOTABLE_LOSS => true,
            _ => self.is_to_blame(cause),
        }
    }
}
