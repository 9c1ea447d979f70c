//! The seventh question: what would reverse the verdict.

use super::{Answer, Finding, Section};
use crate::crew::Crew;
use crate::day::Day;
use crate::description::{Fault, Kind, Struck, System};
use crate::faults::{Class, REMEDIES, Struggle};
use crate::numbers::{Bears, Number};
use crate::reversal::{FURTHEST, Reversal, Turn, nearest};
use crate::words::list;
use crate::{availability, flow, overload};

impl Answer<'_> {
    /// Turns every number, one at a time, and names those that turn a verdict soonest. It takes several times as long as the answer.
    pub fn reverses(&self) -> Section {
        Crew::here(async |crew| self.turn_all(crew).await)
    }

    pub(crate) async fn turn_all(&self, crew: &Crew) -> Section {
        let findings = [
            self.of_promise(crew).await,
            self.of_recovery(crew).await,
            self.of_availability(crew).await,
        ]
        .concat();
        Section { title: "reverses", findings: findings.into_iter().map(Finding::from).collect() }
    }

    fn numbers(&self, on: &[Bears]) -> Vec<Number> {
        let mut all = self.system.numbers();
        all.retain(|number| on.contains(&number.bears));
        all
    }

    async fn of_promise(&self, crew: &Crew) -> Vec<String> {
        let has_queues = self.system.parts.iter().any(|part| matches!(part.kind, Kind::Queue(_)));
        let outcomes = if has_queues {
            ["The user and queue SLOs are all met", "A user or queue SLO is missed"]
        } else {
            ["The SLO is met", "The SLO is missed"]
        };
        let away_from = |is_kept: bool| {
            nearest(crew, self.numbers(&[Bears::Runs]), Some(is_kept), move |key, value| {
                self.system
                    .turned(key, value)
                    .is_some_and(|turned| Day::quick(&turned, self.effort).keeps_all(&turned) == Some(!is_kept))
            })
        };
        if let Some(is_kept) = self.day.keeps_all(self.system) {
            let [stands, reversed] = from(is_kept, outcomes);
            let stands = format!("{stands}, or the result is too close to call,");
            return vec![sentence([&stands, reversed], &away_from(is_kept).await, self.system)];
        }
        // Where it is too close to tell, both are news.
        let both = [
            (outcomes[0], away_from(false).await),
            (outcomes[1], away_from(true).await),
        ];
        let told = |(outcome, found): &(&str, Vec<Reversal>)| {
            sentence(["The result is too close to call", outcome], found, self.system)
        };
        let all: Vec<String> = both.iter().filter(|(_, found)| !found.is_empty()).map(told).collect();
        if all.is_empty() { vec![told(&both[0])] } else { all }
    }

    /// Of a fault that it does not come back from, or else of the fault of recovery.
    async fn of_recovery(&self, crew: &Crew) -> Vec<String> {
        let telling = || self.struggles.iter().filter(|(_, struggle)| self.is_telling(struggle));
        let worst = telling().rfind(|(_, struggle)| struggle.recovery.stays_down());
        let Some((_, struggle)) = worst.or(telling().find(|(class, _)| *class == Some(Class::Recovery))) else {
            return Vec::new();
        };
        let comes_back = struggle.recovery.comes_back();
        let does = |system: &System| {
            if overload::is_unstable(system) {
                return Some(false);
            }
            let turned = Struggle::of(
                system,
                &same_fault(&struggle.fault, self.system, system),
                self.effort.for_search(),
            );
            // Returning to a baseline that is itself unhealthy is not a recovery.
            let recovers = turned.recovery.comes_back() && turned.usual.share() > struggle.usual.share() - 0.1;
            (recovers || turned.recovery.stays_down()).then_some(recovers)
        };
        if does(self.system) != Some(comes_back) {
            let why = "The smaller simulations used for that search did not confirm an outcome, so recovery may be borderline";
            return vec![format!(
                "The search for crossover points skipped the fault in which {}. {why}.",
                self.fault(struggle)
            )];
        }
        let found = nearest(
            crew,
            self.numbers(&[Bears::Runs]),
            Some(comes_back),
            |key, value| match self.system.turned(key, value).and_then(|turned| does(&turned)) {
                None if comes_back => Turn::Beyond,
                does => Turn::from(does == Some(!comes_back)),
            },
        )
        .await;
        let [back, down] =
            ["recovers", "fails to recover"].map(|does| format!("After {}, the system {does}", self.fault(struggle)));
        let [stands, reversed] = from(comes_back, [&back, &down]);
        let stands = format!("{stands}, unless it is already unhealthy or the run is inconclusive,");
        let mut all = vec![sentence([&stands, reversed], &found, self.system)];
        if !comes_back {
            let helps = crew
                .sweep(&REMEDIES, |remedy| {
                    let mut mended = self.system.clone();
                    (remedy.give)(&mut mended);
                    (mended != *self.system && does(&mended) == Some(true))
                        .then(|| format!("{} (design {})", remedy.words, remedy.design))
                })
                .await;
            let helps: Vec<String> = helps.into_iter().flatten().collect();
            all.push(match &helps[..] {
                [] => "None of these mitigations is enough on its own: a retry budget (`budget`), bounded queues (`waiting`), a limit on in-flight cache misses (`fetches`), or dropping expired requests (`skips_late`).".into(),
                _ => format!("The system recovers if you set {}.", helps.join(", or ")),
            });
        }
        all
    }

    async fn of_availability(&self, crew: &Crew) -> Vec<String> {
        let Some(promised) = self.system.up.filter(|_| !self.is_unavailable_at_peak()) else {
            return Vec::new();
        };
        let (is_kept, in_use) = (self.availability.up >= promised, self.day.in_use(self.system));
        let demand = |system: &System| -> Vec<f64> {
            let each = flow::visits(system).into_iter().zip(flow::held(system, true));
            each.map(|(visits, held)| system.load.per_s * visits * held).collect()
        };
        let today = demand(self.system);
        let found = nearest(
            crew,
            self.numbers(&[Bears::Runs, Bears::Availability]),
            Some(is_kept),
            |key, value| {
                self.system.turned(key, value).is_some_and(|turned| {
                    let each = demand(&turned).into_iter().zip(&today).zip(&in_use);
                    let in_use: Vec<f64> = each
                        .map(|((now, today), in_use)| in_use * now / today.max(1e-12))
                        .collect();
                    (availability::whole(&turned, &in_use) >= promised) != is_kept
                })
            },
        )
        .await;
        let outcomes = ["The availability target is met", "The availability target is missed"];
        vec![sentence(from(is_kept, outcomes), &found, self.system)]
    }
}

/// A fault that strikes all machines of a part does so however many there are.
fn same_fault(fault: &Fault, before: &System, now: &System) -> Fault {
    match fault.struck {
        Struck::Machines { part, count } if count >= before.parts[part].machines() => {
            Fault { struck: Struck::Machines { part, count: now.parts[part].machines() }, ..fault.clone() }
        }
        _ => fault.clone(),
    }
}

/// What is reversed, and with which values; or that the verdict `stands`.
pub(super) fn sentence([stands, reversed]: [&str; 2], found: &[Reversal], system: &System) -> String {
    let each: Vec<String> = found
        .iter()
        .map(|one| format!("· {}", one.number.with(one.value, system)))
        .collect();
    let guessed = found.iter().filter(|one| one.number.is_assumed(system));
    let guessed: Vec<String> = guessed.map(|one| one.number.key.clone()).collect();
    let ask = if guessed.is_empty() {
        String::new()
    } else {
        let values = if guessed.len() == 1 {
            "that value"
        } else {
            "those values"
        };
        format!(
            "\nYou did not specify {}, so check {values} first.",
            list(&guessed, "and")
        )
    };
    match &each[..] {
        [] => format!("{stands} for every value tried (one parameter at a time, up to {FURTHEST}× larger or smaller)."),
        _ => format!("{reversed} if\n{}.{ask}", each.join(", or\n")),
    }
}

/// The outcome that stands, and the other one.
fn from(is_good: bool, [good, bad]: [&str; 2]) -> [&str; 2] {
    if is_good { [good, bad] } else { [bad, good] }
}
