//! Says what a failing policy did.

use super::{Evidence, NEW_TENANT_GOODPUT, NEW_TENANT_SUCCESS_RATE, P99_LATENCY};
use crate::model::system::{Fault, System, Totals};
use crate::verdicts::limits::TenantLimits;
use design_kit::format::{list, percentage};
use design_kit::trial::Objective;
use judge::Percent;

/// The kind of decision that cost the most requests, without statistics.
pub(crate) fn behaviour(totals: &Totals, system: &System, unmet: &Objective) -> Option<&'static str> {
    if system.fault == Fault::Poison && totals.crashed_workers() > 2.0 * system.count as f64 {
        return Some("your policy sent poison requests outside their shard");
    }
    if *unmet == P99_LATENCY {
        return Some("your policy admitted requests to long queues");
    }
    let (victims, rejection) = if *unmet == NEW_TENANT_GOODPUT || *unmet == NEW_TENANT_SUCCESS_RATE {
        (&totals.new, "your policy rejected a new tenant's requests")
    } else {
        (&totals.regular, "your policy rejected regular tenants' requests")
    };
    let losses = [
        (victims.share(victims.shed).0, rejection),
        (
            victims.share(victims.misrouted).0,
            "your policy sent requests to crashed workers",
        ),
        (
            victims.timeout_rate().0,
            "your policy admitted requests to queues that outlasted the timeout",
        ),
    ];
    let (loss, text) = losses.into_iter().max_by(|a, b| a.0.total_cmp(&b.0))?;
    (loss > 0.0).then_some(text)
}

/// Relates a policy's per-tenant limits to the load, if regular requests failed.
pub(super) fn describe_limits(e: &Evidence) -> Option<String> {
    let system = &e.scenario.system;
    match e.limits {
        _ if e.regular.succeeded == e.regular.arrived => None,
        TenantLimits { tight_cap: Some(cap), .. } if e.regular.shed > 0 => Some(format!(
            "your policy can reject a tenant that has only {cap} in flight in its shard, which is so tight that regular \
             tenants reach it too"
        )),
        TenantLimits { rate: Some(rate), in_flight: None, .. } if system.fault == Fault::Flood => {
            let (tenants, spare) = (system.count, system.spare_capacity());
            (tenants as f64 * rate as f64 > spare && tenants > 1).then(|| {
                format!("your policy's rate limit allows {tenants} × {rate} requests/s, but only {spare:.0} are spare")
            })
        }
        _ => None,
    }
}

/// Says how the failed requests failed.
pub(crate) fn summary(Totals { regular, new, .. }: &Totals, fault: Fault) -> String {
    // A few failures are enough to cost a tenant its SLO, so they must not be rounded to zero.
    let share = |value: Percent| {
        if value.0 > 0.0 && value.0 < 0.05 {
            "less than 0.1%".into()
        } else {
            percentage(value)
        }
    };
    let flood_shed = if fault == Fault::Flood { new.shed } else { 0 };
    let actions = [
        (
            "rejected",
            regular.share(regular.shed),
            "of regular requests while their shard had a healthy worker",
        ),
        (
            "sent",
            regular.share(regular.misrouted),
            "of regular requests to a crashed worker",
        ),
        (
            "queued",
            regular.timeout_rate(),
            "of regular requests until they timed out",
        ),
        ("rejected", new.share(flood_shed), "of the new tenants' requests"),
    ];
    let taken = actions.into_iter().filter(|(_, value, _)| value.0 > 0.0);
    let taken = Vec::from_iter(taken.map(|(verb, value, object)| format!("{verb} {} {object}", share(value))));
    if taken.is_empty() {
        "your policy admitted every regular request that had a healthy worker".into()
    } else {
        format!("your policy {}", list(taken))
    }
}
