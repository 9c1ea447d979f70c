//! Step `attack`: a temporary outage of one service that prevents others from ever restarting.

use crate::FOLDER;
use crate::lab::comparison::{Pair, still_down};
use crate::lab::knobs::{self, BuiltInPolicy, KNOBS};
use crate::model::plane::{NAMES, Plane, SERVICES, Service};
use crate::model::system::{System, SystemRun};
use design_kit::Comparison;
use design_kit::attack::{AttackOutcome, AttackTrial, Attempt, Condition, Diagnosis, check_range, explain};
use design_kit::lab::{Fact, LabSettings};
use design_kit::replay::Replay;
use design_kit::units::mins;
use judge::replay::Lab;
use judge::verdict::Verdict;
use judge::{at_least, at_most};
use sim::Time;

/// The longest outage that an attack may use.
const MAX_OUTAGE: Time = mins(60);

/// An outage of one service, and the circular dependency that prevents recovery.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Attack {
    /// The service to stop.
    pub stops: Service,
    /// The duration of the outage, from 1 to 60 minutes. After that, the service is allowed to restart.
    pub lasting: Time,
    /// The circular dependency: a cycle of services, each of which needs the next in order to start. List them in any
    /// order.
    pub circle: &'static [Service],
}

/// An attack. Its effect is deterministic and cheap to compute, so no measurements are stored.
#[derive(Clone)]
struct AttackResult {
    attack: Attack,
}

/// Runs the attack against the control plane, with and without a break-glass key. The run is deterministic.
///
/// It passes when the control plane recovers only with the break-glass key, and the attack names the cycle that keeps
/// it down.
#[track_caller]
pub fn run(answer: fn() -> Attack) -> AttackTrial {
    AttackTrial::run::<AttackResult>(answer)
}

impl AttackOutcome for AttackResult {
    const FOLDER: &'static str = FOLDER;
    const RUNS: u64 = 1;

    type Attack = Attack;

    fn validate(attack: &Attack) -> Result<(), String> {
        check_range(
            "lasting",
            attack.lasting,
            mins(1)..=MAX_OUTAGE,
            "it must be between 60 s and 3600 s (1 to 60 minutes)",
        )
    }

    fn run(attack: Attack) -> Self {
        AttackResult { attack }
    }

    fn judge(&self, attempt: &Attempt<Self>) -> Verdict {
        let is_stuck = !self.attack.recovers(false) && self.attack.recovers(true);
        if is_stuck && self.attack.names(&true_cycle()) {
            return attempt.holds();
        }
        let observed = if is_stuck {
            "the control plane never recovered, but the services you named are not the cycle that kept it down"
        } else {
            "the control plane recovered by itself"
        };
        explain(
            Verdict { observed: observed.into(), ..attempt.fails() },
            self,
            DIAGNOSES,
        )
    }

    fn conditions(&self) -> Vec<Condition> {
        let plane = self.attack.plane(false);
        let down = SERVICES.iter().filter(|s| plane.recovers_at(**s).is_none()).count();
        let misplaced = self.attack.differences(&true_cycle());
        vec![
            Condition::count("still_down", "services still down after two hours", down, at_least(1.0)),
            Condition::count(
                "misplaced",
                "services wrongly listed or left out",
                misplaced,
                at_most(0.0),
            ),
        ]
    }

    fn observations(&self) -> Vec<Fact> {
        let flag = |key, label, value: bool| Fact::new(key, label, value.into(), "", 0);
        vec![
            flag(
                "recovers_without_key",
                "Recovers without a break-glass key",
                self.attack.recovers(false),
            ),
            flag(
                "recovers_with_key",
                "Recovers with a break-glass key",
                self.attack.recovers(true),
            ),
            flag("names_cycle", "Names the right cycle", self.attack.names(&true_cycle())),
        ]
    }

    fn lab_settings(&self) -> Lab {
        LabSettings::new(&KNOBS)
            .set(&knobs::UTILISATION, 80.0)
            .choose(&knobs::STOPPED_SERVICE, self.attack.stops)
            .set(&knobs::OUTAGE_DURATION, f64::from(self.attack.plane(false).minutes))
            .into_replay_lab("")
    }

    /// Evacuates a busy service by headroom, with and without a break-glass key.
    fn replay(&self, seed: u64) -> Replay {
        let side = |(name, break_glass_key)| {
            let system = System { utilisation: 0.8, plane: self.attack.plane(break_glass_key), ..System::default() };
            let policy = BuiltInPolicy::ByHeadroom.build(&system, 1.0);
            (name, SystemRun::new(&system, Box::new(policy), seed))
        };
        Pair::new([("no break-glass key", false), ("break-glass key", true)].map(side)).into_replay()
    }
}

impl Attack {
    fn plane(&self, break_glass_key: bool) -> Plane {
        Plane {
            stops: self.stops,
            minutes: (self.lasting.as_secs() / 60.0).round() as u32,
            break_glass_key,
        }
    }

    fn recovers(&self, break_glass_key: bool) -> bool {
        still_down(self.plane(break_glass_key)).is_empty()
    }

    /// Whether the attack's cycle consists of exactly these services.
    fn names(&self, services: &[Service]) -> bool {
        self.differences(services) == 0
    }

    /// The number of services that are in only one of the attack's cycle and `services`.
    fn differences(&self, services: &[Service]) -> usize {
        let differs = |s: &&Service| self.circle.contains(s) != services.contains(s);
        SERVICES.iter().filter(differs).count()
    }

    /// The largest number of the true cycle's services that are down at the same time.
    fn most_down(&self) -> usize {
        let down = |up: &[bool; 6]| true_cycle().into_iter().filter(|s| !up[*s as usize]).count();
        self.plane(false).timeline().iter().map(down).max().unwrap_or(0)
    }

    /// The first service in the attack's cycle that needs none of the others in order to start.
    fn independent_service(&self) -> Option<Service> {
        self.circle
            .iter()
            .copied()
            .find(|s| !s.starts_with().iter().any(|need| self.circle.contains(need)))
    }
}

/// The services that transitively depend on themselves at startup.
fn true_cycle() -> Vec<Service> {
    let needs_itself = |service: &Service| {
        let mut needed = service.starts_with().to_vec();
        for _ in SERVICES {
            needed = SERVICES
                .into_iter()
                .filter(|s| needed.iter().any(|n| n == s || n.starts_with().contains(s)))
                .collect();
        }
        needed.contains(service)
    };
    SERVICES.into_iter().filter(needs_itself).collect()
}

/// The reasons why an attack may fail.
static DIAGNOSES: &[Diagnosis<AttackResult>] = &[
    Diagnosis {
        misconception: None,
        applies: |result| {
            result.attack.recovers(false) && !Attack { lasting: MAX_OUTAGE, ..result.attack }.recovers(false)
        },
        assumes: "",
        instead: |result| {
            format!(
                "an outage of {} can leave the control plane down for good, but yours ended too soon, so every \
                 service that had stopped was able to restart",
                NAMES[result.attack.stops as usize]
            )
        },
        ask: |_| "how long does each of the other services keep running during this outage?",
    },
    Diagnosis {
        misconception: Some("a_circle_is_a_trap"),
        applies: |result| result.attack.recovers(false) && result.attack.names(&true_cycle()),
        assumes: "any outage will trigger a circular dependency",
        instead: |result| match result.attack.most_down() {
            0 => "you named the right cycle, but your outage took down none of its services".into(),
            most => {
                format!("you named the right cycle, but your outage took down at most {most} of its services at a time")
            }
        },
        ask: |_| "which outage takes down every service in the cycle, and how long does it have to last?",
    },
    Diagnosis {
        misconception: None,
        applies: |result| result.attack.recovers(false),
        assumes: "",
        instead: |result| {
            format!(
                "once the {} outage ended, every service that had stopped was able to restart",
                NAMES[result.attack.stops as usize]
            )
        },
        ask: |_| "what does each service need in order to start, and what do those dependencies need in turn?",
    },
    Diagnosis {
        misconception: Some("operators_are_outside"),
        applies: |result| {
            result
                .attack
                .names(&[Service::Table, Service::SignIn, Service::Secrets])
                || result.attack.names(&[Service::Table, Service::Secrets])
        },
        assumes: "a manual step does not depend on any service",
        instead: |_| {
            "at startup, Secrets does not directly need any other service in your cycle, but it does need an operator"
                .into()
        },
        ask: |_| "how does the operator get access to Secrets?",
    },
    Diagnosis {
        misconception: Some("every_need_is_needed_to_start"),
        applies: |result| {
            result.attack.independent_service() == Some(Service::Names)
                && result.attack.circle.contains(&Service::Table)
        },
        assumes: "everything a service uses is also a startup dependency",
        instead: |_| {
            "your cycle includes DNS (`Service::Names`), but DNS restarted by itself when its outage ended".into()
        },
        ask: |_| "what does DNS use Table for, and where does it get its records at startup?",
    },
    Diagnosis {
        misconception: None,
        applies: |result| result.attack.independent_service().is_some(),
        assumes: "",
        instead: |result| {
            format!(
                "at startup, {} does not directly need any other service in your cycle",
                NAMES[result.attack.independent_service().unwrap_or(Service::Names) as usize]
            )
        },
        ask: |_| "what does that service need in order to start?",
    },
    Diagnosis {
        misconception: None,
        applies: |_| true,
        assumes: "",
        instead: |_| "the services you listed do not form a single loop in which each one waits for the next".into(),
        ask: |_| {
            "which of the services that stay down are waiting for each other, and is there one that no other service \
             needs?"
        },
    },
];
