//! Describes a case in which a policy broke a rule.

use super::shard::Decision;
use super::{Case, DAY, History, Incident, Kind};
use crate::model::policy::{Request, Route};
use crate::verdicts::trial::example::story::worker_fields;
use design_kit::example::{Call, Draft, Event, Story, duration};
use design_kit::format::{counted, list};
use design_kit::invariants::{Counterexample, Violation};
use figures::number;
use sim::Time;
use std::ops::Range;

const ROUTER: &str = "router";
const SHARD: &str = "shard";
const OTHERS: &str = "other workers";

/// An incident that has ended, and the calls that the policy got during it.
pub(super) struct Scene {
    pub(super) case: Case,
    pub(super) start: Time,
    pub(super) end: Time,
    pub(super) decisions: Vec<Decision>,
}

/// How a policy broke a rule.
pub(super) struct Failure {
    pub(super) title: &'static str,
    /// What the task requires, and the question for the learner.
    pub(super) rule: (&'static str, &'static str),
    /// The calls that the story shows.
    pub(super) quoted: Vec<Decision>,
    pub(super) at: Time,
    /// A clause in the past tense.
    pub(super) damage: String,
}

impl Scene {
    /// The calls in a period for the case's tenant, and those for the other tenants.
    pub(super) fn split(&self, period: Range<Time>) -> (Vec<Decision>, Vec<Decision>) {
        let index = |time| self.decisions.partition_point(|each| each.request.now < time);
        let calls = self.decisions[..index(period.end)].iter().skip(index(period.start));
        calls.partition(|each| each.request.tenant == self.case.tenant)
    }

    pub(super) fn tell(&self, Failure { title, rule: (wanted, ask), quoted, at, damage }: Failure) -> Counterexample {
        let Case { tenant, uptime, ordinary_requests, history, incident, .. } = self.case;
        let mut story = Story::new([ROUTER, SHARD, OTHERS]).starting_at(self.start);
        let age = match uptime.as_ns() / DAY.as_ns() {
            1 => "a day".into(),
            days => format!("{days} days"),
        };
        let mut opening = format!("the router ran for {age} without an incident");
        let mut before = Vec::new();
        if ordinary_requests > 0 {
            let record = format!(
                "{} from tenant {tenant}",
                counted(ordinary_requests, "ordinary request")
            );
            opening += &format!(", with {record}");
            before.push(record);
        }
        story.push(Event::new(self.start, opening).on(ROUTER));
        if let Some(history) = history {
            let (earlier, length, gap) = (history.summary(tenant), history.incident.duration, history.gap);
            let each = if history.count == 1 { "it" } else { "each" };
            let timing = format!(
                "{each} lasted {}, and was followed by a gap of {}",
                duration(length),
                duration(gap)
            );
            story.push(
                Event::new(self.start, format!("it has since handled {earlier}"))
                    .then(&timing)
                    .on(ROUTER),
            );
            before.push(earlier);
        }
        let mut observed = incident.summary(tenant);
        if !before.is_empty() {
            observed = format!("after {}, {observed}", list(before));
        }
        story.push(Event::fault(self.start, incident.opening(tenant)).then("`now` is shown from this point"));
        if at > self.end {
            let ending = Event::new(self.end, "the incident ends, and both workers are up");
            story.push(ending.then(&format!("tenant {tenant} sends only ordinary requests from now on")));
            let degraded = quoted.iter().filter(|each| !each.request.second.up);
            if let Some(now) = degraded.map(|each| each.request.now).min() {
                story.push(Event::fault(now, "one worker is now down with a hardware failure"));
            }
        }
        quoted.iter().for_each(|decision| story.push(self.event(decision)));
        story.push(Event::failure(at, &damage));
        let violation = Violation { observed: format!("{observed}; {damage}"), wanted, ask };
        Counterexample::new(violation, Draft::story(title, story))
    }

    fn event(&self, decision: &Decision) -> Event {
        let Request { tenant, now, first, second } = decision.request;
        let call = Call::new("route")
            .input("tenant", tenant)
            .input("now", number((now - self.start).as_secs(), 1, "s"))
            .input("first", worker_fields(first))
            .input("second", worker_fields(second))
            .returns(format_args!("{:?}", decision.route));
        let event = Event::decision(now, call).on(ROUTER);
        let is_poison = self.case.incident.kind == Kind::Poison && now < self.end;
        match decision.route {
            Route::Reject => event,
            Route::Elsewhere => event.message(ROUTER, OTHERS),
            _ if decision.worker().is_none() => event.lost_message(ROUTER, SHARD),
            _ if is_poison => event
                .message(ROUTER, SHARD)
                .then("the poison request crashes that worker"),
            _ if decision.succeeds() => event.message(ROUTER, SHARD),
            _ => event.message(ROUTER, SHARD).then("the request times out in the queue"),
        }
    }
}

impl Incident {
    fn summary(&self, tenant: usize) -> String {
        let action = match self.kind {
            Kind::Flood if self.is_worker_down => " flooded its only healthy worker",
            Kind::Flood => " flooded its shard",
            Kind::Poison => " sent poison",
            Kind::Import => " ran an import",
            Kind::Overload => "'s only healthy worker was overloaded",
        };
        format!("tenant {tenant}{action} for {}", duration(self.duration))
    }

    fn opening(&self, tenant: usize) -> String {
        let [rate, regular] = [self.rate, self.regular_rate].map(|rate| number(rate as f64, 0, "requests/s"));
        let mut text = match self.kind {
            Kind::Flood => format!("tenant {tenant} starts a flood of {rate}"),
            Kind::Poison => format!("tenant {tenant} starts sending poison at {rate}"),
            Kind::Import => format!("tenant {tenant} starts an import of {rate}"),
            Kind::Overload => format!("tenant {tenant}'s shard is overloaded"),
        };
        if self.is_worker_down {
            text += ", with one of its workers down";
        }
        if self.regular_rate > 0 {
            text += &format!("; regular tenants send {regular} to the shard");
        }
        if self.full_time * 2 < self.duration {
            text += "; the test routes only a sample of the requests, except at the start and the end";
        }
        text
    }
}

impl History {
    fn summary(&self, tenant: usize) -> String {
        let is_flood = self.incident.kind == Kind::Flood;
        let incidents = counted(self.count, if is_flood { "flood" } else { "poison incident" });
        match (self.is_by_others, self.count) {
            (false, _) => format!("{incidents} from tenant {tenant}"),
            (true, 1) => format!("{incidents} from another tenant"),
            (true, _) => format!("{incidents} from a series of tenants"),
        }
    }
}
