//! The standard changes. Each instruction, followed literally, must give the system that is tested.

use crate::cause::Cause;
use crate::description::{Call, CircuitBreaker, ConnectionPool, Fault, Kind, Standby, System};
use crate::faults::{FaultImpact, MITIGATIONS, is_affected};
use crate::flow;
use crate::format::{given, list, money, rounded};
use crate::overload::{Limit, Utilisation};
use crate::parameters::Parameter;
use crate::report::Report;
use crate::retries::Retries;
use crate::routes::RouteView;

/// Added capacity at least doubles a limit, and brings its utilisation down to this.
const TARGET_UTILISATION: f64 = 0.7;
/// The seconds that a suggested standby is assumed to need to take over.
const FAILOVER_TIME: f64 = 30.0;
/// What `circuit_breaker = true` means.
const DEFAULT_BREAKER: CircuitBreaker =
    CircuitBreaker { error_rate: 0.5, min_calls: 20.0, window: 10.0, open_for: 5.0 };

/// An instruction, and the system that results.
pub(super) type Change = (String, System);

impl Report<'_> {
    /// A clause on what a change costs. Empty if it only changes settings.
    pub(super) fn price(&self, changed: &System) -> String {
        for (before, now) in self.system.components.iter().zip(&changed.components) {
            if before.kind == Kind::ThirdParty && before != now {
                return ", at whatever its provider charges for that".into();
            }
            if now.concurrency > before.concurrency {
                return ", at the cost of larger machines".into();
            }
            if now.price.is_none() && flow::paid_replicas(now) > flow::paid_replicas(before) {
                return format!(", at an unknown cost ({} has no `price`)", now.name);
            }
        }
        match flow::monthly(changed) - flow::monthly(self.system) {
            more if more > 0.0 => format!(", for {} more a month", money(more, &self.system.currency)),
            _ => String::new(),
        }
    }

    pub(super) fn mitigations(&self) -> impl Iterator<Item = Change> {
        MITIGATIONS.iter().map(|mitigation| {
            let mut changed = self.system.clone();
            (mitigation.apply)(&mut changed);
            (format!("Set {}", mitigation.advice), changed)
        })
    }

    pub(super) fn without(&self, cause: Option<Cause>) -> Option<Change> {
        let advice = match cause? {
            // Turning off redelivery would lose work, and no key does it.
            Cause::Retries(Retries::Redeliveries { .. }) => return None,
            Cause::Retries(retries) => format!("Turn off {}", retries.describe(self.system)),
            Cause::Deadlock { from, to } => format!(
                "Set `async = true` on call.{}.{} to break the cycle, if the caller can do without the response",
                self.name(from),
                self.name(to)
            ),
        };
        Some((advice, cause?.removed_from(self.system)))
    }

    /// Ways to stop callers from waiting for a faulty component that they can do without.
    pub(super) fn isolate_optional(&self, is_faulty: impl Fn(usize) -> bool) -> Vec<Change> {
        let routes = RouteView::all(self.system);
        let leads_to_fault = |call: &Call| {
            let mut downstream = routes
                .iter()
                .flat_map(|view| view.downstream_of(call.to).into_iter().enumerate());
            downstream.any(|(p, is_reached)| is_reached && is_faulty(p))
        };
        self.isolate(|call| call.optional && leads_to_fault(call))
    }

    /// A timeout, a bulkhead, or a timeout with a circuit breaker, on all of the selected calls.
    pub(super) fn isolate(&self, is_selected: impl Fn(&Call) -> bool) -> Vec<Change> {
        let mut calls: Vec<&Call> = self.system.calls.iter().collect();
        // Users and queues can have no pool or circuit breaker.
        let has_clients = |from: usize| !matches!(self.system.components[from].kind, Kind::Queue(_));
        calls.retain(|call| call.from.is_some_and(has_clients) && !call.is_async && is_selected(call));
        calls.sort_by_key(|call| (call.from, call.to));
        calls.dedup_by_key(|call| (call.from, call.to));
        if calls.is_empty() {
            return Vec::new();
        }
        let (set_timeout, with_timeout) = self.timeout(&calls);
        let breaker = (
            if with_timeout == *self.system {
                format!("Set `circuit_breaker = true` on {}", self.keys(&calls))
            } else {
                format!("{set_timeout}, with `circuit_breaker = true`")
            },
            edited(&with_timeout, &calls, |call| call.breaker = Some(DEFAULT_BREAKER)),
        );
        [Some((set_timeout, with_timeout)), self.bulkhead(&calls), Some(breaker)]
            .into_iter()
            .flatten()
            .collect()
    }

    fn keys(&self, calls: &[&Call]) -> String {
        list(
            &Vec::from_iter(calls.iter().map(|call| self.system.key_of(call))),
            "and",
        )
    }

    /// A third of the tightest latency target, unless that would cut off a healthy callee's responses.
    fn timeout(&self, calls: &[&Call]) -> Change {
        let system = self.system;
        let target = system
            .routes
            .iter()
            .map(|route| route.slo.within)
            .fold(system.slo.within, f64::min);
        let slowest = calls.iter().map(|call| flow::slow_response(system, call.to));
        let timeout = rounded(slowest.fold(target / 3.0, f64::max), 2);
        let routes = if system.routes.is_empty() {
            ""
        } else {
            " on every route"
        };
        (
            format!(
                "Limit the `timeout` of {} to {}{routes}",
                self.keys(calls),
                given(timeout)
            ),
            edited(system, calls, |call| call.timeout = call.timeout.min(timeout)),
        )
    }

    fn bulkhead(&self, calls: &[&Call]) -> Option<Change> {
        let workers = calls
            .iter()
            .filter_map(|call| Some(self.system.components[call.from?].concurrency));
        let size = (workers.reduce(f64::min)? / 4.0).ceil();
        let changed = edited(self.system, calls, |call| {
            call.pool = Some(ConnectionPool { size, timeout: 0.0 })
        });
        // A pool that is too small for normal traffic would pass by skipping the call.
        let mut pools = flow::Flow::of(&changed).pools(true).into_iter();
        let is_ample = pools.all(|pool| calls.iter().all(|call| call.to != pool.to) || pool.needed < pool.size / 4.0);
        let advice = format!(
            "Add a bulkhead to {}: `pool = {size}` and `pool_timeout = \"0 s\"`",
            self.keys(calls)
        );
        (is_ample && calls.iter().all(|call| call.pool.is_none())).then_some((advice, changed))
    }

    /// A standby for an unreplicated store, or one more replica of anything else.
    pub(super) fn redundancy(&self, p: usize) -> Option<Change> {
        let component = &self.system.components[p];
        if component.kind != Kind::Store || component.replicas_per_shard > 1.0 {
            return raise(
                self.system,
                &format!("component.{}.replicas", component.name),
                |replicas| replicas.value + 1.0,
            );
        }
        let mut changed = self.system.clone();
        changed.components[p]
            .standby
            .get_or_insert(Standby { count: 1.0, failover_time: FAILOVER_TIME });
        let keys = format!("`standbys = 1` and `failover_time = \"{FAILOVER_TIME} s\"`");
        Some((format!("Give {} a standby, with {keys}", component.name), changed))
    }

    pub(super) fn faster_failover(&self, p: usize) -> Option<Change> {
        let mut changed = self.system.clone();
        let time = &mut changed.components[p].standby.as_mut()?.failover_time;
        *time = rounded(*time / 4.0, 1);
        Some((
            format!("Cut the `failover_time` of {} to {}", self.name(p), given(*time)),
            changed,
        ))
    }

    /// Shortens the failure detection that the fault waited for.
    pub(super) fn faster_detection(&self, outcome: &FaultImpact) -> Option<Change> {
        let (system, mut changed) = (self.system, self.system.clone());
        let time = rounded(system.components[outcome.detected?].detection_time / 4.0, 1);
        let is_slower =
            |p: &usize| is_affected(system, &outcome.fault, *p) && system.components[*p].detection_time > time;
        let slower: Vec<usize> = (0..system.components.len()).filter(is_slower).collect();
        for &p in &slower {
            changed.components[p].detection_time = time;
            // An explicit value also makes calls fail fast; see `System::fails_fast`.
            let key = format!("component.{}.detection_time", self.name(p));
            changed.assumed.retain(|(assumed, _)| *assumed != key);
        }
        Some((
            format!(
                "Cut the `detection_time` of {} to {}",
                self.names(&slower, "and"),
                given(time)
            ),
            changed,
        ))
    }

    pub(super) fn more_capacity(&self) -> Option<Change> {
        self.enlarged(self.system, self.tightest_limit())
    }

    /// Raises every limit that a load fault comes close to.
    pub(super) fn capacity_for(&self, fault: &Fault) -> Option<Change> {
        let (mut steps, mut changed) = (Vec::new(), self.system.clone());
        for limit in self
            .limits_during(fault)?
            .into_iter()
            .filter(|limit| limit.ratio > TARGET_UTILISATION)
        {
            let (step, larger) = self.enlarged(&changed, limit)?;
            steps.push(if steps.is_empty() {
                step
            } else {
                step.replacen("Raise ", "", 1)
            });
            changed = larger;
        }
        (!steps.is_empty()).then(|| (list(&steps, "and"), changed))
    }

    fn enlarged(&self, system: &System, limit: Utilisation) -> Option<Change> {
        let name = self.name(limit.component);
        let key = match limit.limit {
            Limit::Pool(pool) => format!("{}.pool", system.key_of(&system.calls[pool.call])),
            Limit::Rate(_) => format!("component.{name}.rate_limit"),
            Limit::Workers => format!("component.{name}.{}", self.scaling(limit.component).0),
        };
        raise(system, &key, |parameter| {
            parameter.times((limit.ratio / TARGET_UTILISATION).max(2.0))
        })
    }

    /// Halves the service time of the component that delays the slowest requests most.
    pub(super) fn faster_component(&self) -> Option<Change> {
        let (delay, _) = self
            .steady
            .latencies(None)
            .slowest(0.99, self.system.components.len())?;
        let name = self.name(delay.component.into());
        let keys = [
            format!("component.{name}.latency"),
            format!("component.{name}.latency.mean"),
        ];
        let parameter = self
            .system
            .parameters()
            .into_iter()
            .find(|one| keys.contains(&one.key))?;
        Some((
            format!("Halve the `latency` of {name}"),
            self.system.varied(&parameter.key, parameter.value / 2.0)?,
        ))
    }
}

fn raise(system: &System, key: &str, to: impl Fn(&Parameter) -> f64) -> Option<Change> {
    let parameter = system.parameters().into_iter().find(|one| one.key == key)?;
    let value = parameter.clamped(to(&parameter));
    let [from, to] = [parameter.value, value].map(|value| parameter.print(value, system));
    Some((format!("Raise {key} from {from} to {to}"), system.varied(key, value)?))
}

/// A copy in which `edit` has been applied to every route's version of these calls.
fn edited(system: &System, calls: &[&Call], edit: impl Fn(&mut Call)) -> System {
    let mut changed = system.clone();
    let is_selected = |one: &&mut Call| calls.iter().any(|call| (call.from, call.to) == (one.from, one.to));
    changed.calls.iter_mut().filter(is_selected).for_each(edit);
    changed
}
