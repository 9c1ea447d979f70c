//! Calls a policy with made-up inputs, so that misconceptions can tell similar failures apart.

use crate::model::policy::{Action, Observation, Policy, Site, UPTIME_AT_START};
use crate::model::rules::Timed;
use sim::{Time, ms, secs};

/// How many seconds each probe lasts.
const PROBE_SECONDS: u64 = 900;

/// How a policy responds to made-up inputs. Each probe starts healthy, and then holds one condition.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Probes {
    /// When it promotes the West, if it runs there with a majority and the primary is unresponsive.
    pub promotes_after: Option<Time>,
    /// When it freezes, if it runs in the East without a majority and the primary is healthy.
    pub freezes_after: Option<Time>,
    /// Whether it freezes despite a majority and a healthy primary.
    pub freezes_when_healthy: bool,
    /// Whether it tries to freeze an unreachable primary from the West.
    pub freezes_remotely: bool,
    /// Whether it promotes another site despite a majority and a healthy primary.
    pub promotes_when_healthy: bool,
    /// Whether it requests a promotion of another site in any probe.
    pub ever_promotes: bool,
    /// Whether it promotes a replica with no lag, but not one with the normal lag.
    pub refuses_any_lag: bool,
    /// The highest lag at which it promotes the replica, in whole seconds up to 60.
    pub max_lag: Time,
    /// Whether it fails back to the East, with a majority, although the East is not replicating from the West.
    pub fails_back: bool,
}

/// Whether a policy in the West replaces an unresponsive primary while the replica still receives data from it.
pub(crate) fn promotes_with_live_stream(mut policy: Box<dyn Policy>) -> bool {
    (1..=PROBE_SECONDS).map(secs).any(|t| {
        let observation = Observation { here: Site::West, now: HEALTHY.now + t, primary_silent: t, ..HEALTHY };
        policy.tick(&observation) == Action::Promote(Site::West)
    })
}

/// Whether a policy in the East freezes on a symptom that a partition doesn't cause there.
pub(crate) fn freezes_on_other_inputs(policy: &dyn Fn() -> Box<dyn Policy>) -> bool {
    let symptoms: [fn(Observation, Time) -> Observation; 3] = [
        |seen, t| Observation { primary_silent: t, ..seen },
        |seen, t| Observation { replica_behind: t, writes_behind: t.as_ns() / ms(2).as_ns(), ..seen },
        |seen, t| Observation { primary: Site::West, since_promotion: t, ..seen },
    ];
    let freezes = |symptom: fn(Observation, Time) -> Observation, with_majority| {
        let mut policy = policy();
        (1..=PROBE_SECONDS).map(secs).any(|t| {
            let seen = Observation { with_majority, majority_for: t, now: HEALTHY.now + t, ..HEALTHY };
            policy.tick(&symptom(seen, t)) == Action::Freeze
        })
    };
    symptoms
        .into_iter()
        .any(|symptom| freezes(symptom, true) || freezes(symptom, false))
}

/// The highest lag from 1 to 60 s that a policy allows. Each lag that it refuses costs a whole probe, so this bisects.
fn highest_lag(allows: impl Fn(&Time) -> bool) -> Time {
    // This also covers a policy whose comparison is the wrong way round.
    if allows(&secs(60)) {
        return secs(60);
    }
    let lags = Vec::from_iter((1..60).map(secs));
    lags[lags.partition_point(allows).saturating_sub(1)]
}

impl Probes {
    /// Runs each probe on a new instance of the policy.
    pub fn of(policy: &dyn Fn() -> Box<dyn Policy>) -> Probes {
        // The time at which a new policy first takes a matching action in a probe.
        let first = |initial: Observation, case: fn(Observation, Time) -> Observation, matches: fn(Action) -> bool| {
            let mut policy = policy();
            let acts = |t: &Time| matches(policy.tick(&Observation { now: initial.now + *t, ..case(initial, *t) }));
            (1..=PROBE_SECONDS).map(secs).find(acts)
        };
        let silent = |s, t| Observation { primary_silent: t, stream_silent: t, ..s };
        let partitioned = |s, t| Observation { with_majority: false, majority_for: t, stream_silent: t, ..s };
        let healthy = |s: Observation, t| Observation { majority_for: s.majority_for + t, ..s };
        let after_promotion = |s, t| Observation { since_promotion: t, ..s };
        // Two more cases: only health checks fail while replication continues, or the majority returned just as the
        // primary became unresponsive.
        let unresponsive = |s, t| Observation { primary_silent: t, ..s };
        let rejoined = |s, t| Observation { majority_for: t, primary_silent: t, stream_silent: t, ..s };
        let freezes = |a| a == Action::Freeze;
        // The East is the primary in every probe except the failback one.
        let ever_promotes = |a| matches!(a, Action::Promote(Site::Cloud | Site::West));

        let west = Observation { here: Site::West, ..HEALTHY };
        let behind =
            |lag: Time| Observation { replica_behind: lag, writes_behind: lag.as_ns() / ms(2).as_ns(), ..west };
        let sites = || [Site::East, Site::Cloud, Site::West].into_iter();
        let lags = [Time::ZERO, HEALTHY.replica_behind, secs(40)].map(behind);
        let mut anywhere = sites().flat_map(|here| lags.map(|s| Observation { here, ..s }));
        let cases: [fn(Observation, Time) -> Observation; 4] = [silent, partitioned, unresponsive, rejoined];
        let failed_over =
            Observation { primary: Site::West, replica_behind: Time::MAX, writes_behind: u64::MAX, ..HEALTHY };
        let promotes_west = |from| first(from, silent, |a| a == Action::Promote(Site::West));
        let promotes_after = promotes_west(west);
        let may_be_behind = |lag: &Time| promotes_west(behind(*lag)).is_some();
        Probes {
            promotes_after,
            freezes_after: first(HEALTHY, partitioned, freezes),
            freezes_when_healthy: first(HEALTHY, healthy, freezes).is_some(),
            freezes_remotely: first(west, silent, freezes).is_some(),
            promotes_when_healthy: sites()
                .any(|here| first(Observation { here, ..HEALTHY }, healthy, ever_promotes).is_some()),
            ever_promotes: anywhere.any(|s| cases.iter().any(|case| first(s, *case, ever_promotes).is_some())),
            refuses_any_lag: promotes_after.is_none() && may_be_behind(&Time::ZERO),
            max_lag: highest_lag(may_be_behind),
            fails_back: first(failed_over, after_promotion, |a| a == Action::Promote(Site::East)).is_some(),
        }
    }

    /// The closest built-in policy.
    pub fn rule(&self) -> Timed {
        Timed {
            promote_after: self.promotes_after.unwrap_or(Time::MAX),
            freeze_after: self.freezes_after.unwrap_or(Time::MAX),
            max_lag: self.max_lag,
        }
    }
}

/// What the East's orchestrator observes in steady state.
pub(crate) const HEALTHY: Observation = Observation {
    here: Site::East,
    primary: Site::East,
    with_majority: true,
    majority_for: UPTIME_AT_START,
    primary_silent: ms(100),
    stream_silent: ms(50),
    replica_behind: ms(300),
    writes_behind: 150,
    since_promotion: Time::MAX,
    now: UPTIME_AT_START,
};
