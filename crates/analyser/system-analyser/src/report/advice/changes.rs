//! The standard changes. Each instruction, followed literally, must give the system that is tested.

use crate::cause::Cause;
use crate::description::{Call, CircuitBreaker, ConnectionPool, Kind, LoadBalancing, Quorum, Standby, System};
use crate::faults::{FaultImpact, MITIGATIONS, is_affected};
use crate::flow;
use crate::format::{given, list, money, rounded};
use crate::parameters::Tunable;
use crate::report::Report;
use crate::retries::Retries;
use crate::timeouts::timeout_for;

/// What [`retry_once`] does. The budget keeps the cure from starting a retry storm.
const RETRY: &str = "`attempts = 2` with `retry_budget = \"10%\"`, if repeating a call is safe";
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
        self.isolate(|call| call.optional && self.leads_to(call, &is_faulty))
    }

    /// A timeout, a bulkhead, or a timeout with a circuit breaker, on all of the selected calls.
    pub(super) fn isolate(&self, is_selected: impl Fn(&Call) -> bool) -> Vec<Change> {
        let calls = self.system.awaited_calls(&is_selected);
        if calls.is_empty() {
            return Vec::new();
        }
        let (set_timeout, with_timeout) = self.timeout(&calls, timeout_for(self.system, &calls));
        let breaker = (
            if with_timeout == *self.system {
                format!("Set `circuit_breaker = true` on {}", self.keys(&calls))
            } else {
                format!("{set_timeout}, with `circuit_breaker = true`")
            },
            with_timeout.with_calls(&calls, &|call| call.breaker = Some(DEFAULT_BREAKER)),
        );
        [Some((set_timeout, with_timeout)), self.bulkhead(&calls), Some(breaker)]
            .into_iter()
            .flatten()
            .collect()
    }

    fn on_every_route(&self) -> &'static str {
        if self.system.routes.is_empty() {
            ""
        } else {
            " on every route"
        }
    }

    fn timeout(&self, calls: &[&Call], timeout: f64) -> Change {
        let routes = self.on_every_route();
        (
            format!(
                "Limit the `timeout` of {} to {}{routes}",
                self.keys(calls),
                given(timeout)
            ),
            self.system
                .with_calls(calls, &|call| call.timeout = call.timeout.min(timeout)),
        )
    }

    /// A timeout on the calls to these components, alone and then with a retry.
    pub(super) fn shorter_timeout(&self, is_callee: &dyn Fn(usize) -> bool) -> Vec<Change> {
        let calls = self.system.awaited_calls(&|call| is_callee(call.to));
        self.timeout_and_retry(is_callee, timeout_for(self.system, &calls))
    }

    /// A timeout on each of the selected calls that suits its own callee, alone and then with a retry.
    pub(super) fn timeouts(&self, is_selected: &dyn Fn(&Call) -> bool) -> Vec<Change> {
        let system = self.system;
        let suited = |call: &Call| timeout_for(system, &[call]);
        let calls = system.awaited_calls(&|call| is_selected(call) && call.timeout > suited(call));
        let (mut steps, mut changed, mut rest) = (Vec::new(), system.clone(), calls.clone());
        while let Some(timeout) = rest.first().copied().map(suited) {
            let alike: Vec<&Call>;
            (alike, rest) = rest.into_iter().partition(|call| suited(call) == timeout);
            steps.push(format!("of {} to {}", self.keys(&alike), given(timeout)));
            changed = changed.with_calls(&alike, &|call| call.timeout = call.timeout.min(timeout));
        }
        let advice = format!("Limit the `timeout` {}{}", list(&steps, "and"), self.on_every_route());
        self.alone_and_retried(&calls, (advice, changed))
    }

    /// A timeout for the slowest responses of a healthy component, if that leaves at least 90% of them alone.
    pub(super) fn tail_timeout(&self, p: usize) -> Vec<Change> {
        let timeout = timeout_for(self.system, &[]);
        if self.system.components[p].service_time.quantiles().at(0.9).as_secs() > timeout {
            return Vec::new();
        }
        self.timeout_and_retry(&|callee| callee == p, timeout)
    }

    fn timeout_and_retry(&self, is_callee: &dyn Fn(usize) -> bool, timeout: f64) -> Vec<Change> {
        let calls = self
            .system
            .awaited_calls(&|call| is_callee(call.to) && call.timeout > timeout);
        self.alone_and_retried(&calls, self.timeout(&calls, timeout))
    }

    fn alone_and_retried(&self, calls: &[&Call], (advice, changed): Change) -> Vec<Change> {
        if calls.is_empty() {
            return Vec::new();
        }
        let retried = self.can_retry(calls).then(|| {
            let advice = format!("{advice}, and add {RETRY}");
            (advice, changed.with_calls(calls, &retry_once))
        });
        [(advice, changed)].into_iter().chain(retried).collect()
    }

    /// Lets the calls to these components wait for responses that are `slowdown` times slower than usual, for no
    /// longer than the latency target.
    pub(super) fn longer_timeout(
        &self,
        is_callee: &dyn Fn(usize) -> bool,
        slowdown: f64,
        target: f64,
    ) -> Option<Change> {
        let calls = self
            .system
            .distinct_calls(&|call| is_callee(call.to) && call.timeout < target);
        let needed = |call: &&Call| (slowdown * flow::slow_response(self.system, call.to)).max(2.0 * call.timeout);
        let timeout = rounded(calls.iter().map(needed).reduce(f64::max)?, 2).min(target);
        let routes = self.on_every_route();
        Some((
            format!(
                "Raise the `timeout` of {} to at least {}{routes}",
                self.keys(&calls),
                given(timeout)
            ),
            self.system
                .with_calls(&calls, &|call| call.timeout = call.timeout.max(timeout)),
        ))
    }

    /// One retry of the calls to these components. A queue already redelivers.
    pub(super) fn retry(&self, is_callee: &dyn Fn(usize) -> bool) -> Option<Change> {
        let system = self.system;
        let calls = system.distinct_calls(&|call| is_callee(call.to) && !call.is_async && !system.is_consumer(call.to));
        self.can_retry(&calls).then(|| {
            let advice = format!("On {}, add {RETRY}", self.keys(&calls));
            (advice, system.with_calls(&calls, &retry_once))
        })
    }

    /// Whether there are any calls, and no route repeats them yet.
    fn can_retry(&self, calls: &[&Call]) -> bool {
        let repeated = self.system.distinct_calls(&Call::repeats);
        let is_new = |call: &&Call| repeated.iter().all(|one| (one.from, one.to) != (call.from, call.to));
        !calls.is_empty() && calls.iter().all(is_new)
    }

    /// Least connections for those of these components whose callers choose a replica.
    pub(super) fn balancing(&self, is_selected: &dyn Fn(usize) -> bool) -> Option<Change> {
        let (system, mut changed) = (self.system, self.system.clone());
        let can_improve = |p: &usize| {
            let component = &system.components[*p];
            matches!(component.kind, Kind::Service | Kind::Store)
                && component.replicas_per_shard > 1.0
                && component.load_balancing != LoadBalancing::LeastConnections
                && !system.is_consumer(*p)
                && system
                    .calls
                    .iter()
                    .any(|call| call.to == *p && call.quorum == Quorum::One)
        };
        let all = (0..system.components.len()).filter(|p| is_selected(*p));
        let balanced: Vec<usize> = all.filter(can_improve).collect();
        for &p in &balanced {
            changed.components[p].load_balancing = LoadBalancing::LeastConnections;
        }
        let advice = format!(
            "Set `load_balancing = \"least connections\"` on {}",
            self.names(&balanced, "and")
        );
        (!balanced.is_empty()).then_some((advice, changed))
    }

    fn bulkhead(&self, calls: &[&Call]) -> Option<Change> {
        let workers = calls
            .iter()
            .filter_map(|call| Some(self.system.components[call.from?].concurrency));
        let size = (workers.reduce(f64::min)? / 4.0).ceil();
        let changed = self
            .system
            .with_calls(calls, &|call| call.pool = Some(ConnectionPool { size, timeout: 0.0 }));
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
            return self.one_more_replica(p);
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

    /// Halves the service time of the component that delays the late requests or items most.
    pub(super) fn faster_component(&self) -> Option<Change> {
        let name = self.name(self.slowest_component()?);
        let keys = [
            format!("component.{name}.latency"),
            format!("component.{name}.latency.mean"),
        ];
        let parameter = keys.iter().find_map(|key| self.parameter(key))?;
        Some((
            format!("Halve the `latency` of {name}"),
            self.system.varied(&parameter.key, parameter.value / 2.0)?,
        ))
    }
}

fn retry_once(call: &mut Call) {
    (call.attempts, call.retry_budget) = (2.0, 0.1);
}
