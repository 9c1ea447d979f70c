//! The misconceptions that a failed operate step can demonstrate. Each has a stored wrong answer of the same name.

use crate::model::system::Fault;
use crate::verdicts::trial::{Evidence, NEW_TENANT_GOODPUT, NEW_TENANT_SUCCESS_RATE, SUCCESS_RATE};
use design_kit::format::percentage;
use design_kit::trial::Misconception;

/// Whether many requests timed out at workers that a poison tenant had spared, and that were saturated.
fn survivors_overloaded(e: &Evidence) -> bool {
    e.scenario.system.fault == Fault::Poison && e.survivor_utilisation().0 > 95.0 && e.regular.timeout_rate().0 > 10.0
}

pub(crate) static OPERATE: &[Misconception<Evidence>] = &[
    Misconception {
        key: "any_healthy_worker",
        signature: |e, _| e.scenario.system.fault == Fault::Poison && e.crashed_workers() > 2.5,
        assumes: "it is safe to send a request to any healthy worker",
        instead: |e| {
            format!(
                "the poison crashed every worker that it reached: {:.1} of the 8 per run",
                e.crashed_workers()
            )
        },
        ask: "if both of a tenant's workers have just crashed, what might its next request do?",
    },
    Misconception {
        key: "no_failover",
        signature: |e, unmet| *unmet == SUCCESS_RATE && e.regular.share(e.regular.misrouted).0 > 5.0,
        assumes: "a second worker protects a tenant, whichever worker the router picks",
        instead: |e| {
            format!(
                "your policy sent {} of regular requests to a crashed worker while the shard's other worker was up",
                percentage(e.regular.share(e.regular.misrouted))
            )
        },
        ask: "how does a crashed worker look to your policy?",
    },
    Misconception {
        key: "isolation_is_free",
        signature: |e, _| survivors_overloaded(e) && e.regular.shed == 0,
        assumes: "a tenant is safe as long as one of its workers is up",
        instead: |e| {
            format!(
                "your policy admitted every regular request that had a healthy worker, and {} of regular requests timed out",
                percentage(e.regular.timeout_rate())
            )
        },
        ask: "where does the crashed workers' traffic go, and how much of it fits there?",
    },
    Misconception {
        key: "any_limit_will_do",
        signature: |e, _| survivors_overloaded(e) && e.regular.shed > 0,
        assumes: "any limit is enough to protect an overloaded worker",
        instead: |e| {
            format!(
                "your policy rejected some regular requests, but the queues still grew so long that {} timed out",
                percentage(e.regular.timeout_rate())
            )
        },
        ask: "how long can a queue get under your limits, and how long does its last request wait?",
    },
    Misconception {
        key: "shedding_is_fair",
        signature: |e, unmet| {
            let failed = e.regular.arrived - e.regular.succeeded;
            *unmet == SUCCESS_RATE
                && !e.limits.exist()
                && e.regular.shed_while_idle == 0
                && 10 * e.regular.crowded_out > 8 * failed
        },
        assumes: "a full queue only hurts the tenant that filled it",
        instead: |e| {
            format!(
                "your policy rejected {} of regular requests while one new tenant held most of a queue in their shard",
                percentage(e.regular.share(e.regular.crowded_out))
            )
        },
        ask: "when a place in a full queue becomes free, whose request is most likely to take it?",
    },
    Misconception {
        key: "fixed_quota",
        signature: |e, unmet| {
            (*unmet == NEW_TENANT_GOODPUT || *unmet == NEW_TENANT_SUCCESS_RATE)
                && e.new.share(e.new.shed_while_idle).0 > 15.0
                && e.regular.shed_while_idle == 0
        },
        assumes: "a tenant that sends much more than the others must be harming them",
        instead: |e| {
            format!(
                "your policy rejected {} of the requests from new tenants while a worker in their shard was idle",
                percentage(e.new.share(e.new.shed_while_idle))
            )
        },
        ask: "which input tells you whether a tenant's requests are actually piling up?",
    },
];
