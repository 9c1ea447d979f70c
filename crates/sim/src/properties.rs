//! Safety, liveness and coverage assertions over runs: always, eventually and sometimes.

use crate::Time;
use std::fmt;

/// When a property must be true.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// Safety: true at every observation.
    Always,
    /// Liveness: true at the last observation, so the system has recovered.
    Eventually,
    /// Coverage: true at least once. This stops a run in which nothing happens from passing vacuously.
    Sometimes,
}

/// A property and a summary of its observations.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Property {
    /// When it must be true.
    pub kind: Kind,
    /// A description of the condition.
    pub name: String,
    /// Number of observations.
    pub looks: u64,
    /// Number of observations at which it was false.
    pub misses: u64,
    /// When it was first false.
    pub first_miss: Option<Time>,
    /// When it was first true.
    pub first_hold: Option<Time>,
    /// When it took on its latest value.
    pub since: Time,
    /// Its latest value.
    pub at_last: bool,
}

impl Property {
    /// Whether the property is satisfied.
    pub fn holds(&self) -> bool {
        match self.kind {
            Kind::Always => self.misses == 0,
            Kind::Eventually => self.at_last,
            Kind::Sometimes => self.misses < self.looks,
        }
    }

    /// The time of the violation, if any: the first false observation for [`Always`](Kind::Always) and
    /// [`Sometimes`](Kind::Sometimes), or the start of the final false period for [`Eventually`](Kind::Eventually).
    pub fn violated_at(&self) -> Option<Time> {
        match self.kind {
            _ if self.holds() => None,
            Kind::Eventually => Some(self.since),
            Kind::Always | Kind::Sometimes => self.first_miss,
        }
    }

    fn observe(&mut self, holds: bool, at: Time) {
        if self.looks == 0 || holds != self.at_last {
            (self.since, self.at_last) = (at, holds);
        }
        self.looks += 1;
        self.misses += u64::from(!holds);
        let first = if holds {
            &mut self.first_hold
        } else {
            &mut self.first_miss
        };
        first.get_or_insert(at);
    }
}

/// `always "one leader": missed 2 of 9 looks, first at 31 s`.
impl fmt::Display for Property {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let kind = match self.kind {
            Kind::Always => "always",
            Kind::Eventually => "eventually",
            Kind::Sometimes => "sometimes",
        };
        write!(f, "{kind} \"{}\": ", self.name)?;
        match (self.violated_at(), self.kind) {
            (None, Kind::Always) => write!(f, "true in {0} of {0} observations", self.looks),
            (None, Kind::Eventually) => write!(f, "true since {}", self.since),
            (None, Kind::Sometimes) => write!(f, "true in {} of {} observations", self.looks - self.misses, self.looks),
            (Some(at), Kind::Always) => write!(
                f,
                "false in {} of {} observations, first at {at}",
                self.misses, self.looks
            ),
            (Some(at), Kind::Eventually) => write!(f, "false since {at}"),
            (Some(_), Kind::Sometimes) => write!(f, "true in 0 of {} observations", self.looks),
        }
    }
}

/// Named properties of one run, or of many.
///
/// Record observations between events or from inside a node. The first observation registers a property.
///
/// ```
/// use sim::properties::Properties;
/// use sim::{ms, secs};
///
/// let mut properties = Properties::new();
/// for (at, leaders) in [(secs(1), 1), (secs(31), 2), (secs(32), 0), (secs(45), 1)] {
///     properties.always("at most one leader", leaders <= 1, at);
///     properties.eventually("there is a leader", leaders > 0, at);
///     properties.sometimes("there is no leader", leaders == 0, at);
/// }
/// let [safe, live, shown] = properties.results() else { panic!("three properties") };
/// assert_eq!(safe.violated_at(), Some(secs(31)));
/// assert!(live.holds() && live.since == secs(45));
/// assert!(shown.holds());
/// assert_eq!(safe.to_string(), "always \"at most one leader\": false in 1 of 4 observations, first at 31 s");
/// assert!(!properties.hold());
/// ```
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Properties(Vec<Property>);

impl Properties {
    /// Creates an empty set.
    pub const fn new() -> Self {
        Properties(Vec::new())
    }

    /// Observes a property that must always be true.
    pub fn always(&mut self, name: &str, holds: bool, at: Time) {
        self.observe(Kind::Always, name, holds, at);
    }

    /// Observes a property that must be true at its last observation.
    pub fn eventually(&mut self, name: &str, holds: bool, at: Time) {
        self.observe(Kind::Eventually, name, holds, at);
    }

    /// Observes a property that must be true at least once.
    pub fn sometimes(&mut self, name: &str, holds: bool, at: Time) {
        self.observe(Kind::Sometimes, name, holds, at);
    }

    /// The properties, in order of first observation.
    pub fn results(&self) -> &[Property] {
        &self.0
    }

    /// The properties that are not satisfied.
    pub fn violated(&self) -> impl Iterator<Item = &Property> {
        self.0.iter().filter(|property| !property.holds())
    }

    /// Whether every property is satisfied.
    pub fn hold(&self) -> bool {
        self.violated().next().is_none()
    }

    /// Merges another run: `always` and `eventually` must hold in every run, and `sometimes` in at least one. Times
    /// come from the first run that has one, or for `eventually`, the first that violates it.
    pub fn merge(&mut self, other: &Properties) {
        for theirs in &other.0 {
            let Some(ours) = self.find(theirs.kind, &theirs.name) else {
                self.0.push(theirs.clone());
                continue;
            };
            ours.looks += theirs.looks;
            ours.misses += theirs.misses;
            ours.first_miss = ours.first_miss.or(theirs.first_miss);
            ours.first_hold = ours.first_hold.or(theirs.first_hold);
            if ours.at_last && !theirs.at_last {
                (ours.since, ours.at_last) = (theirs.since, false);
            }
        }
    }

    fn find(&mut self, kind: Kind, name: &str) -> Option<&mut Property> {
        self.0.iter_mut().find(|p| p.kind == kind && p.name == name)
    }

    fn observe(&mut self, kind: Kind, name: &str, holds: bool, at: Time) {
        if let Some(property) = self.find(kind, name) {
            return property.observe(holds, at);
        }
        let mut new = Property {
            kind,
            name: name.into(),
            looks: 0,
            misses: 0,
            first_miss: None,
            first_hold: None,
            since: at,
            at_last: holds,
        };
        new.observe(holds, at);
        self.0.push(new);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::secs;

    /// Observes all three kinds once per second, starting at 1 s.
    fn observed(at: &[bool]) -> Properties {
        let mut p = Properties::new();
        for (second, holds) in (1..).zip(at) {
            p.always("a", *holds, secs(second));
            p.eventually("e", *holds, secs(second));
            p.sometimes("s", *holds, secs(second));
        }
        p
    }

    fn violated_at(p: &Properties) -> [Option<Time>; 3] {
        let at: Vec<_> = p.results().iter().map(Property::violated_at).collect();
        at.try_into().expect("three properties")
    }

    #[test]
    fn each_kind_detects_its_own_violations() {
        let (t, f) = (true, false);
        assert_eq!(violated_at(&observed(&[t, t, t])), [None, None, None]);
        assert_eq!(violated_at(&observed(&[t, f, t])), [Some(secs(2)), None, None]);
        assert_eq!(
            violated_at(&observed(&[f, t, f, f])),
            [Some(secs(1)), Some(secs(3)), None]
        );
        assert_eq!(
            violated_at(&observed(&[f, f])),
            [Some(secs(1)), Some(secs(1)), Some(secs(1))]
        );
        assert!(observed(&[]).hold() && observed(&[t]).hold() && !observed(&[t, f]).hold());
    }

    #[test]
    fn merges_runs() {
        let (t, f) = (true, false);
        let mut all = observed(&[t, t]);
        all.merge(&observed(&[t, f, t]));
        assert_eq!(violated_at(&all), [Some(secs(2)), None, None]);
        all.merge(&observed(&[f, f, f]));
        all.merge(&observed(&[t, t, t, t]));
        assert_eq!(violated_at(&all), [Some(secs(2)), Some(secs(1)), None]);
        assert_eq!(all.results()[0].looks, 12);
        assert_eq!(all.results()[2].first_hold, Some(secs(1)));
        assert_eq!(all.results()[0].misses, 4);

        // A property that is false in every run.
        let mut never = observed(&[f]);
        never.merge(&observed(&[f, f]));
        assert_eq!(never.results()[2].violated_at(), Some(secs(1)));
        let mut at_last = never.clone();
        at_last.merge(&observed(&[f, f, f, t]));
        assert!(at_last.results()[2].holds());
        assert_eq!(at_last.results()[2].first_hold, Some(secs(4)));
        // A property observed in only one run is copied unchanged.
        let mut other = Properties::new();
        other.always("b", false, secs(9));
        never.merge(&other);
        assert_eq!(never.results()[3].violated_at(), Some(secs(9)));
    }

    #[test]
    fn different_kinds_can_share_a_name() {
        let mut p = Properties::new();
        p.always("quorum", true, secs(1));
        p.sometimes("quorum", false, secs(1));
        assert_eq!(p.results().len(), 2);
        assert_eq!(p.violated().map(|p| p.kind).collect::<Vec<_>>(), [Kind::Sometimes]);
    }

    #[test]
    fn property_display() {
        let text = |at: &[bool]| {
            observed(at)
                .results()
                .iter()
                .map(Property::to_string)
                .collect::<Vec<_>>()
        };
        assert_eq!(
            text(&[false, true]),
            [
                "always \"a\": false in 1 of 2 observations, first at 1 s",
                "eventually \"e\": true since 2 s",
                "sometimes \"s\": true in 1 of 2 observations",
            ]
        );
        assert_eq!(
            text(&[false]),
            [
                "always \"a\": false in 1 of 1 observations, first at 1 s",
                "eventually \"e\": false since 1 s",
                "sometimes \"s\": true in 0 of 1 observations",
            ]
        );
        assert_eq!(text(&[true])[0], "always \"a\": true in 1 of 1 observations");
    }
}
