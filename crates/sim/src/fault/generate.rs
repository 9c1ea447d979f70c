//! Generates seeded random fault schedules.

use super::{Fault, FaultKind, FaultTarget, Schedule, partition};
use crate::{Dist, Id, Stream, Time, ms};

/// Parameters for [`Schedule::generate`].
#[derive(Clone, Debug, PartialEq)]
pub struct Generator {
    /// The candidate targets.
    pub nodes: Vec<Id>,
    /// Templates to choose from uniformly. Repeat an entry to give it more weight.
    pub kinds: Vec<FaultTemplate>,
    /// Number of incidents.
    pub incidents: u32,
    /// The earliest start time.
    pub from: Time,
    /// All faults end by this time, so that the rest of the run can test recovery.
    pub until: Time,
    /// The duration of each incident, truncated at `until`.
    pub lasting: Dist,
}

/// A kind of incident whose targets and severity the generator chooses at random.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum FaultTemplate {
    /// One node slows down by a factor drawn uniformly from 1 to `most`.
    Slow {
        /// The largest factor.
        most: f64,
    },
    /// One node goes down.
    Down,
    /// One node crashes.
    Crash,
    /// A one-way partition between two random groups.
    Cut,
    /// A symmetric partition between two random groups, made of two faults.
    Partition,
    /// One node pauses.
    Pause,
    /// One node's clock jumps forward or back by a uniformly drawn amount.
    ClockStep {
        /// The largest step.
        most: Time,
    },
    /// One node crashes and loses its disk.
    DiskLoss,
    /// Messages between the nodes are dropped at random.
    Loss {
        /// Upper bound of the probability, which is drawn uniformly.
        most: f64,
    },
    /// Messages between the nodes are duplicated at random.
    Duplicate {
        /// Upper bound of the probability, which is drawn uniformly.
        most: f64,
    },
    /// Messages between the nodes are reordered by random delays.
    Reorder {
        /// Upper bound of the jitter, which is drawn for each incident.
        most: Time,
    },
}

/// Salts the seed, so that a schedule is independent of a run with the same seed.
const SEED_SALT: u64 = u64::from_be_bytes(*b"strikes.");

impl Schedule {
    /// Generates a schedule sorted by start time. A seed gives the same schedule on every platform.
    ///
    /// Each incident has its own random stream, so adding one leaves the others unchanged.
    ///
    /// ```
    /// use sim::fault::{Generator, FaultTemplate, Schedule};
    /// use sim::{Dist, secs};
    /// let storm = Generator {
    ///     nodes: (0..5).collect(),
    ///     kinds: vec![FaultTemplate::Crash, FaultTemplate::Crash, FaultTemplate::Partition],
    ///     incidents: 6,
    ///     from: secs(10),
    ///     until: secs(60),
    ///     lasting: Dist::Exponential { mean: secs(5) },
    /// };
    /// let schedule = Schedule::generate(7, &storm);
    /// assert_eq!(schedule, Schedule::generate(7, &storm));
    /// assert!(schedule.0.len() >= 6 && schedule.end() <= secs(60));
    /// ```
    ///
    /// # Panics
    /// If there are no templates, no nodes (fewer than two for a partition), or no time between `from` and `until`, or
    /// if a factor is below 1.
    pub fn generate(seed: u64, generator: &Generator) -> Schedule {
        let incidents =
            (0..generator.incidents).flat_map(|n| generator.incident(&mut Stream::new(seed ^ SEED_SALT, n.into())));
        let mut faults: Vec<Fault> = incidents.collect();
        faults.sort_by_key(|fault| fault.from);
        Schedule(faults)
    }
}

impl Generator {
    fn incident(&self, rng: &mut Stream) -> Vec<Fault> {
        assert!(
            self.from < self.until,
            "`from` ({}) must be earlier than `until` ({})",
            self.from,
            self.until
        );
        assert!(!self.kinds.is_empty(), "`kinds` must not be empty");
        let kind = self.kinds[rng.below(0, self.kinds.len() as u64) as usize];
        let from = crate::ns(rng.below(self.from.as_ns(), self.until.as_ns()));
        let lasting = self.lasting.sample(rng).min(self.until - from);
        let one = |what, rng: &mut Stream| {
            assert!(!self.nodes.is_empty(), "`nodes` must not be empty");
            let node = self.nodes[rng.below(0, self.nodes.len() as u64) as usize];
            vec![Fault { who: FaultTarget::One(node), what, from, lasting }]
        };
        match kind {
            FaultTemplate::Slow { most } => {
                assert!(
                    most >= 1.0 && most.is_finite(),
                    "slowdown factor {most} must be finite and at least 1"
                );
                // Round to hundredths for readability.
                let factor = 1.0 + libm::floor((most - 1.0) * rng.unit() * 100.0) / 100.0;
                one(FaultKind::Slow { factor }, rng)
            }
            FaultTemplate::Down => one(FaultKind::Down, rng),
            FaultTemplate::Crash => one(FaultKind::Crash, rng),
            FaultTemplate::Cut => {
                let (who, to) = self.split(rng);
                vec![Fault { who, what: FaultKind::Cut { to }, from, lasting }]
            }
            FaultTemplate::Partition => {
                let (a, b) = self.split(rng);
                partition(a, b, from, lasting).to_vec()
            }
            FaultTemplate::Pause => one(FaultKind::Pause, rng),
            FaultTemplate::ClockStep { most } => {
                let (forward, by) = (rng.chance(0.5), Self::span(most, rng));
                let what = if forward {
                    FaultKind::ClockAhead { by }
                } else {
                    FaultKind::ClockBehind { by }
                };
                one(what, rng)
            }
            FaultTemplate::DiskLoss => one(FaultKind::DiskLoss, rng),
            FaultTemplate::Loss { most } => {
                let share = Self::share(most, rng);
                self.between_all(|to| FaultKind::Loss { to, share }, from, lasting)
            }
            FaultTemplate::Duplicate { most } => {
                let share = Self::share(most, rng);
                self.between_all(|to| FaultKind::Duplicate { to, share }, from, lasting)
            }
            FaultTemplate::Reorder { most } => {
                let jitter = Self::span(most, rng);
                self.between_all(|to| FaultKind::Delay { to, by: Time::ZERO, jitter }, from, lasting)
            }
        }
    }

    /// Draws a probability up to `most`, rounded to thousandths for readability.
    fn share(most: f64, rng: &mut Stream) -> f64 {
        assert!(
            (0.0..=1.0).contains(&most),
            "probability {most} must be between 0 and 1"
        );
        libm::ceil(most * rng.unit() * 1_000.0) / 1_000.0
    }

    /// Draws a duration up to `most`, in whole milliseconds if `most` is at least 1 ms.
    fn span(most: Time, rng: &mut Stream) -> Time {
        let unit = if most >= ms(1) { ms(1).as_ns() } else { 1 };
        crate::ns(rng.below(0, most.as_ns() / unit) * unit + unit)
    }

    /// Builds a network fault that covers every pair of nodes.
    fn between_all(&self, what: impl FnOnce(FaultTarget) -> FaultKind, from: Time, lasting: Time) -> Vec<Fault> {
        assert!(!self.nodes.is_empty(), "`nodes` must not be empty");
        let nodes = FaultTarget::Some(self.nodes.clone());
        vec![Fault { who: nodes.clone(), what: what(nodes), from, lasting }]
    }

    /// Splits the nodes into two non-empty groups with a partial Fisher–Yates shuffle. The size is drawn uniformly.
    fn split(&self, rng: &mut Stream) -> (FaultTarget, FaultTarget) {
        assert!(self.nodes.len() > 1, "a partition needs at least two nodes");
        let mut nodes = self.nodes.clone();
        let size = rng.below(1, nodes.len() as u64) as usize;
        for place in 0..size {
            let other = rng.below(place as u64, nodes.len() as u64) as usize;
            nodes.swap(place, other);
        }
        let mut rest = nodes.split_off(size);
        nodes.sort_unstable();
        rest.sort_unstable();
        (FaultTarget::Some(nodes), FaultTarget::Some(rest))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::secs;

    fn generator(kinds: Vec<FaultTemplate>, incidents: u32) -> Generator {
        let lasting = Dist::Exponential { mean: secs(8) };
        Generator { nodes: vec![2, 3, 5, 7], kinds, incidents, from: secs(10), until: secs(40), lasting }
    }

    #[test]
    fn faults_stay_within_the_window_and_node_set() {
        let all = vec![
            FaultTemplate::Slow { most: 4.0 },
            FaultTemplate::Down,
            FaultTemplate::Crash,
            FaultTemplate::Cut,
            FaultTemplate::Partition,
        ];
        let schedule = Schedule::generate(3, &generator(all, 500));
        assert!(schedule.0.is_sorted_by_key(|fault| fault.from));
        let mut seen = [0; 4];
        for fault in &schedule.0 {
            assert!(fault.from >= secs(10) && fault.from < secs(40) && fault.end() <= secs(40));
            assert!([0, 1, 4, 6, 8].iter().all(|id| !fault.who.includes(*id)));
            let place = match &fault.what {
                FaultKind::Slow { factor } => {
                    assert!((1.0..=4.0).contains(factor), "{factor}");
                    0
                }
                FaultKind::Down => 1,
                FaultKind::Crash => 2,
                FaultKind::Cut { to } => {
                    let sides = [2, 3, 5, 7].map(|id| (fault.who.includes(id), to.includes(id)));
                    assert!(sides.iter().all(|(a, b)| a != b), "{fault:?}");
                    assert!(sides.iter().any(|s| s.0) && sides.iter().any(|s| s.1), "{fault:?}");
                    3
                }
                other => panic!("unexpected fault {other:?}"),
            };
            seen[place] += 1;
        }
        // Expect 100 incidents of each kind (standard error 9); a partition counts as two `Cut` faults.
        assert!(
            seen[..3].iter().all(|n| (60..140).contains(n)) && (230..370).contains(&seen[3]),
            "{seen:?}"
        );
    }

    #[test]
    fn network_clock_and_disk_faults_stay_within_bounds() {
        let kinds = vec![
            FaultTemplate::Pause,
            FaultTemplate::ClockStep { most: secs(2) },
            FaultTemplate::DiskLoss,
            FaultTemplate::Loss { most: 0.2 },
            FaultTemplate::Duplicate { most: 0.1 },
            FaultTemplate::Reorder { most: ms(80) },
        ];
        let schedule = Schedule::generate(5, &generator(kinds, 600));
        let all = FaultTarget::Some(vec![2, 3, 5, 7]);
        let (mut seen, mut forward) = ([0; 6], 0);
        for fault in &schedule.0 {
            fault.check();
            let struck_between = |to: &FaultTarget| fault.who == all && *to == all;
            let place = match &fault.what {
                FaultKind::Pause => 0,
                FaultKind::ClockAhead { by } | FaultKind::ClockBehind { by } if *by > Time::ZERO && *by <= secs(2) => {
                    forward += i32::from(matches!(fault.what, FaultKind::ClockAhead { .. }));
                    1
                }
                FaultKind::DiskLoss => 2,
                FaultKind::Loss { to, share } if struck_between(to) && *share <= 0.2 => 3,
                FaultKind::Duplicate { to, share } if struck_between(to) && *share <= 0.1 => 4,
                FaultKind::Delay { to, by: Time::ZERO, jitter } if struck_between(to) && *jitter <= ms(80) => 5,
                other => panic!("{other:?}"),
            };
            seen[place] += 1;
        }
        // About 100 of each kind (standard error 9), and half of the steps forward.
        assert!(seen.iter().all(|n| (60..140).contains(n)), "{seen:?}");
        assert!((25..75).contains(&forward), "{forward}");
    }

    #[test]
    fn partition_sizes_and_members_are_uniform() {
        let schedule = Schedule::generate(4, &generator(vec![FaultTemplate::Cut], 3_000));
        let (mut sizes, mut nodes) = ([0_u32; 5], [0_u32; 8]);
        for fault in &schedule.0 {
            let FaultTarget::Some(group) = &fault.who else {
                panic!("{fault:?}")
            };
            sizes[group.len()] += 1;
            group.iter().for_each(|id| nodes[*id as usize] += 1);
        }
        assert_eq!((sizes[0], sizes[4]), (0, 0));
        assert!(sizes[1..4].iter().all(|n| n.abs_diff(1_000) < 110), "{sizes:?}"); // standard error 26
        assert!(
            [2, 3, 5, 7].iter().all(|id| nodes[*id as usize].abs_diff(1_500) < 120),
            "{nodes:?}"
        ); // 27
    }

    #[test]
    fn adding_an_incident_leaves_the_others_unchanged() {
        let few = Schedule::generate(9, &generator(vec![FaultTemplate::Crash, FaultTemplate::Partition], 5));
        let more = Schedule::generate(9, &generator(vec![FaultTemplate::Crash, FaultTemplate::Partition], 6));
        assert!(more.0.len() > few.0.len());
        assert!(few.0.iter().all(|fault| more.0.contains(fault)));
        assert_ne!(
            few,
            Schedule::generate(10, &generator(vec![FaultTemplate::Crash, FaultTemplate::Partition], 5))
        );
        // A change here changes every published schedule.
        let known = Schedule::generate(1, &generator(vec![FaultTemplate::Crash], 1));
        assert_eq!(known.to_string(), "from 27.46 s for 1.726 s: node 3 crashed\n");
    }

    #[test]
    #[should_panic(expected = "a partition needs at least two nodes")]
    fn partitioning_a_single_node_panics() {
        let mut lonely = generator(vec![FaultTemplate::Cut], 1);
        lonely.nodes = vec![1];
        Schedule::generate(1, &lonely);
    }
}
