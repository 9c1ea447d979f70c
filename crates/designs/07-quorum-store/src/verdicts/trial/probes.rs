//! Calls a merge and repair policy with made-up inputs. The results describe what it would do, not what it did.

use crate::model::policy::{Answer, Keep, Observation, Version};
use sim::{Time, ms, secs};

/// How a policy responds to made-up inputs. Misconceptions use this to tell similar failures apart.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Probes {
    /// Whether it keeps the later of two concurrent versions, in either argument order.
    pub last_write_wins: bool,
    /// Whether it takes the union of a version and its ancestor.
    pub unions_with_ancestor: bool,
    /// Whether it keeps the first version even if the second descends from it.
    pub keeps_the_first: bool,
    /// Whether it keeps the second version even if the first descends from it.
    pub keeps_the_second: bool,
    /// Whether it discards either of two concurrent versions.
    pub discards_concurrent: bool,
    /// Describes an ancestor whose items it keeps when it is merged with its descendant.
    pub keeps_ancestor: Option<&'static str>,
    /// Describes a pair of versions for which it takes the union in only one argument order.
    pub order_dependent_on: Option<&'static str>,
    /// Whether it repairs a difference 5 ms after a write.
    pub repairs_recent_writes: bool,
    /// Whether it repairs 20 s or 10 min after a write, for any number of out-of-date replicas.
    pub repairs_old_writes: bool,
    /// The age of a write that may still be in flight, and that it repairs anyway.
    pub repairs_too_soon: Option<Time>,
    /// An old difference that it does not repair.
    pub ignores: Option<Observation>,
}

impl Probes {
    /// Probes a new instance of the policy for each input.
    pub fn of(answer: &dyn Fn() -> Answer) -> Probes {
        let (ancestor, descendant) = (Version::of(0b1, 0b1, secs(10)), Version::of(0b111, 0b110, secs(11)));
        let (one, two) = (
            Version::of(0b101, 0b101, secs(12)),
            Version::of(0b1001, 0b1001, secs(13)),
        );
        let smaller = Version::of(0b10001, 0b10000, secs(13));
        let simultaneous = Version { clock: one.clock + ms(10), ..two };
        let ancestor_from_fast_clock = Version { clock: secs(14), ..ancestor };
        let keep = |a: &Version, b: &Version| answer().merge(a, b);
        // Whether it keeps exactly the items of `a`, in both argument orders.
        let prefers = |a: &Version, b: &Version| keep(a, b) == Keep::First && keep(b, a) == Keep::Second;
        let always = |side| {
            let pairs = [
                (&one, &two),
                (&two, &one),
                (&ancestor, &descendant),
                (&descendant, &ancestor),
            ];
            pairs.into_iter().all(|(a, b)| keep(a, b) == side)
        };
        let keeps_ancestor = if prefers(&descendant, &ancestor) {
            (!prefers(&descendant, &ancestor_from_fast_clock)).then_some("an ancestor with a later timestamp")
        } else {
            Some("its ancestor")
        };
        let differs = |a: &Version, b: &Version| (keep(a, b) == Keep::Both) != (keep(b, a) == Keep::Both);
        let order_dependent_on = if differs(&ancestor, &descendant) {
            Some("a version and its descendant")
        } else {
            differs(&one, &two).then_some("two concurrent versions")
        };
        let repairs = |age, lacking| answer().repair(&Observation { lacking, copies: 3, age });
        let mut old_differences = [secs(10), secs(2)]
            .into_iter()
            .flat_map(|age| (1..=3).map(move |lacking| Observation { lacking, copies: 3, age }));
        Probes {
            last_write_wins: prefers(&two, &one) && prefers(&smaller, &one),
            unions_with_ancestor: keep(&descendant, &ancestor) == Keep::Both
                || keep(&ancestor, &descendant) == Keep::Both,
            keeps_the_first: always(Keep::First),
            keeps_the_second: always(Keep::Second),
            discards_concurrent: [two, smaller, simultaneous]
                .iter()
                .any(|other| keep(&one, other) != Keep::Both),
            keeps_ancestor,
            order_dependent_on,
            repairs_recent_writes: repairs(ms(5), 1),
            repairs_old_writes: [secs(20), secs(600)]
                .iter()
                .any(|age| (1..=3).any(|lacking| repairs(*age, lacking))),
            repairs_too_soon: [ms(5), ms(20)]
                .into_iter()
                .find(|age| (1..=3).any(|lacking| repairs(*age, lacking))),
            ignores: old_differences.find(|difference| !answer().repair(difference)),
        }
    }

    /// Describes a merge whose result depends on the order of its arguments, if there is one.
    pub(crate) fn order_dependence(&self) -> Option<String> {
        self.order_dependent_on.map(|pair| {
            format!(
                "given {pair}, your policy would keep the items of both in one argument order, but of only one in the \
                 other order"
            )
        })
    }

    /// Describes the responses that could explain a failure. Missed repairs matter only after a fault, and needless
    /// ones are limited only without one.
    pub(crate) fn hypotheticals(&self, has_fault: bool) -> Vec<String> {
        let mut findings = Vec::new();
        if self.discards_concurrent {
            findings.push("given two concurrent versions, your policy could discard one of them".into());
        }
        if let Some(finding) = self.order_dependence() {
            findings.push(finding);
        } else if let Some(ancestor) = self.keeps_ancestor {
            findings.push(format!(
                "given a version and {ancestor}, your policy could keep the ancestor's items"
            ));
        }
        if let Some(age) = self.repairs_too_soon.filter(|_| !has_fault) {
            findings.push(format!(
                "if asked about a write that is only {age} old, your policy could repair it"
            ));
        }
        if let Some(Observation { lacking, copies, age }) = self.ignores.filter(|_| has_fault) {
            findings.push(format!(
                "if asked about a write that is {age} old and missing from {lacking} of {copies} replicas, a new \
                 instance of your policy would not repair it"
            ));
        }
        findings
    }
}
