//! The answer: the method's seven questions, in words. Names from the description stand in it as they are, as plain text.

mod against;
mod reverses;
mod slo;
mod struggle;

use crate::availability::{self, Availability};
use crate::crew::Crew;
use crate::day::Day;
use crate::description::{Call, Copies, Kind, System};
use crate::faults::{self, Class, Struggle};
use crate::run::Scale;
use crate::words::{about, counted, exact, exact_share, list, money, share, span, whole};
use crate::{Effort, flow, overload};
pub(crate) use against::compare;
pub use against::{Row, against};
use serde::Serialize;

/// One question, and what was found.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Section {
    /// One word.
    pub title: &'static str,
    /// Never none.
    pub findings: Vec<Finding>,
}

/// A few sentences, and perhaps the verdict that they come to.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Finding {
    /// Plain text.
    pub text: String,
    /// Shown after it.
    pub mark: Option<Mark>,
}

/// A verdict in a few words.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Mark {
    /// For the system.
    Good(&'static str),
    /// Against it.
    Bad(&'static str),
    /// Luck could turn it.
    Open(&'static str),
}

impl From<String> for Finding {
    fn from(text: String) -> Finding {
        Finding { text, mark: None }
    }
}

/// What the runs of a system showed.
pub struct Answer<'a> {
    system: &'a System,
    effort: Effort,
    day: Day,
    /// The worst of each kind, then those that the description names.
    struggles: Vec<(Option<Class>, Struggle)>,
    /// The effect of freezing each dependency.
    hangs: Vec<struggle::Hang>,
    availability: Availability,
}

impl<'a> Answer<'a> {
    /// Runs an ordinary day, and every fault.
    pub fn of(system: &'a System, effort: Effort) -> Answer<'a> {
        Crew::here(async |crew| Answer::of_a_day(system, effort).struck(crew).await)
    }

    /// Without any fault.
    pub(crate) fn of_a_day(system: &'a System, effort: Effort) -> Answer<'a> {
        let day = Day::of(system, effort);
        let availability = availability::of(system, &day.in_use(system));
        Answer { system, effort, day, struggles: Vec::new(), hangs: Vec::new(), availability }
    }

    /// With every fault.
    pub(crate) async fn struck(self, crew: &Crew) -> Answer<'a> {
        let Answer { system, effort, .. } = self;
        let mut faults: Vec<_> = faults::candidates(system)
            .into_iter()
            .map(|(class, fault)| (Some(class), fault))
            .collect();
        faults.extend(system.faults.iter().map(|fault| (None, fault.clone())));
        // A system that is down on an ordinary day has nothing to come back to.
        if self.day.kept.share < 0.5 || overload::is_unstable(system) {
            faults.clear();
        }
        let mut struggles: Vec<(Option<Class>, Struggle)> = Vec::new();
        let all = crew
            .sweep(&faults, |(_, fault)| Struggle::of(system, fault, effort.for_search()))
            .await;
        let automatic = faults.iter().zip(&all).filter(|((class, _), _)| class.is_some());
        let mut hangs: Vec<_> = automatic.filter_map(|(_, struggle)| self.hang(struggle)).collect();
        for ((class, _), struggle) in faults.into_iter().zip(all) {
            match (class, struggles.iter_mut().find(|(of, _)| *of == class)) {
                (Some(class), Some((_, worst))) if struggle.is_worse(worst, class) => *worst = struggle,
                (Some(_), Some(_)) => {}
                _ => struggles.push((class, struggle)),
            }
        }
        struggles.sort_by_key(|(class, _)| class.map_or(u8::MAX, |class| class as u8));
        let closer = crew
            .sweep(&struggles, |(_, struggle)| struggle.closer(system, effort))
            .await;
        for ((_, struggle), closer) in struggles.iter_mut().zip(closer) {
            closer.into_iter().for_each(|closer| *struggle = closer);
        }
        // A fault that was rerun at a larger scale must show the same result in both places.
        for rerun in struggles
            .iter()
            .filter_map(|(class, struggle)| class.and(self.hang(struggle)))
        {
            hangs
                .iter_mut()
                .filter(|hang| hang.part == rerun.part)
                .for_each(|hang| *hang = rerun);
        }
        Answer { struggles, hangs, ..self }
    }

    /// The first six questions. The seventh takes longer: [`Answer::reverses`].
    pub fn sections(&self) -> [Section; 6] {
        let plain = |texts: Vec<String>| texts.into_iter().map(Finding::from).collect();
        [
            Section { title: "promise", findings: self.promises() },
            Section { title: "path", findings: plain(vec![self.path()]) },
            Section { title: "bill", findings: plain(vec![self.bill(), self.binds()]) },
            Section { title: "tail", findings: plain(vec![self.tail()]) },
            Section { title: "faults", findings: self.faults() },
            Section { title: "whole", findings: vec![self.whole()] },
        ]
    }

    /// The faults that the fifth question tells, in its order, each with its label and what went wrong; none where the run shows nothing of one.
    pub(crate) fn told(&self) -> impl Iterator<Item = Option<([String; 2], &Struggle)>> {
        self.struggles.iter().map(|(class, one)| {
            self.is_telling(one)
                .then(|| ([struggle::label(*class, one), self.fault(one)], one))
        })
    }

    /// What a reader must know of how it was simulated.
    pub fn caveats(&self) -> Vec<String> {
        let of = |scale: &Scale, what: &str| {
            let cramped: Vec<String> = scale.cramped(self.system).map(str::to_owned).collect();
            let bias = match &cramped[..] {
                [] => String::new(),
                _ => format!(
                    " That leaves {} with few workers, so queueing delays there are overstated.",
                    list(&cramped, "and")
                ),
            };
            (scale.by > 1.0).then(|| format!("{what} at 1/{} of the real load and capacity.{bias}", whole(scale.by)))
        };
        let faults = self
            .struggles
            .iter()
            .map(|(_, struggle)| &struggle.scale)
            .max_by(|a, b| a.by.total_cmp(&b.by))
            .and_then(|scale| of(scale, "Faults were simulated"));
        of(&self.day.scale, "Steady state was simulated")
            .into_iter()
            .chain(faults)
            .collect()
    }

    fn name(&self, part: usize) -> &str {
        &self.system.parts[part].name
    }

    fn path(&self) -> String {
        let system = self.system;
        let mut all = vec![format!("Users call {}.", self.call(&system.calls[0]))];
        for part in system.parts.iter().filter(|part| !part.steps.is_empty()) {
            let steps = part.steps.iter().map(|step| {
                let calls: Vec<String> = step.calls.iter().map(|c| self.call(&system.calls[*c])).collect();
                match (calls.len(), step.any) {
                    (1, _) => calls.concat(),
                    (_, true) => format!("{} in parallel (the first response wins)", list(&calls, "and")),
                    (_, false) => format!("{} in parallel", list(&calls, "and")),
                }
            });
            let (name, steps) = (&part.name, steps.collect::<Vec<_>>().join(", then "));
            all.push(match part.kind {
                Kind::Cache { hits, .. } => {
                    format!(
                        "On a miss ({} of reads), {name} calls {steps}.",
                        exact_share(1.0 - hits)
                    )
                }
                Kind::Queue(_) => format!("{name} delivers work to {steps} asynchronously."),
                _ => format!("{name} calls {steps}."),
            });
        }
        let calls: f64 = flow::visits(system).iter().sum();
        all.push(format!(
            "On average, each user request results in {}, not counting retries.",
            counted(&about(calls), "call")
        ));
        all.join(" ")
    }

    fn call(&self, call: &Call) -> String {
        let to = &self.system.parts[call.to];
        let (sent, needed) = call.width(to);
        let notes = [
            (call.share < 1.0).then(|| format!("for {} of requests", exact_share(call.share))),
            (call.times > 1.0).then(|| format!("{} times in sequence", exact(call.times))),
            (sent > 1.0).then(|| format!("fan-out of {}", whole(sent))),
            (needed < sent).then(|| format!("waits for {}", whole(needed))),
            (call.copies != Copies::Any)
                .then(|| format!("quorum of {} out of {}", call.copies.needed(to.copies), to.copies)),
            call.optional.then(|| "optional".into()),
        ];
        match notes.into_iter().flatten().collect::<Vec<_>>().join(", ") {
            notes if notes.is_empty() => to.name.clone(),
            notes => format!("{} ({notes})", to.name),
        }
    }

    fn bill(&self) -> String {
        let system = self.system;
        let (total, money) = (flow::monthly(system), |value| money(value, &system.currency));
        let Some(&(dearest, most)) = flow::bill(system).first() else {
            return "The cost is unknown because nothing has a `price`.".into();
        };
        let free: Vec<String> = system
            .parts
            .iter()
            .filter(|part| part.price.is_none())
            .map(|part| part.name.clone())
            .collect();
        let free = if free.is_empty() {
            String::new()
        } else {
            format!(" No price is given for {}.", list(&free, "and"))
        };
        let each = money(1e6 * total / flow::requests_a_month(system));
        format!(
            "{} a month, or {each} per million requests. The largest item is {dearest}, at {} of the total.{free}",
            money(total),
            share(most / total)
        )
    }

    fn binds(&self) -> String {
        let p = flow::greatest(&self.day.busy);
        let (name, busy) = (self.name(p), self.day.busy[p]);

        let full: Vec<String> = (0..self.day.busy.len())
            .filter(|p| self.day.busy[*p] > 0.97)
            .map(|p| self.name(p).into())
            .collect();
        match busy {
            0.0 => "No component has a concurrency limit (`slots`), so there is no bottleneck.".into(),
            _ if !full.is_empty() => format!(
                "At peak load, {} {} already saturated.",
                list(&full, "and"),
                if full.len() == 1 { "is" } else { "are" }
            ),
            _ => format!(
                "The bottleneck is {name}, at {} peak utilisation, so the system can handle at most about {}× this load.",
                share(busy),
                about(busy.recip())
            ),
        }
    }

    /// The p99 latency, with its confidence interval unless rounding hides it.
    fn p99(&self) -> Option<String> {
        let (low, high) = self.day.percentile_interval(0.99)?;
        let [p99, low, high] = [self.day.percentile(0.99)?, low, high].map(span);
        Some(if low == high {
            p99
        } else {
            format!("{p99} (likely {low} to {high})")
        })
    }

    fn tail(&self) -> String {
        if let Some(p) = self.day.unbounded_latency(self.system) {
            return format!(
                "Latency has no steady state: it rises with the backlog at {} until requests time out.",
                self.name(p)
            );
        }
        let (Some(p50), Some(p99), Some((stop, of_them))) =
            (self.day.percentile(0.5), self.p99(), self.day.slowest(0.99))
        else {
            return "No request succeeded.".into();
        };
        let name = self.name(stop.part.into());
        let stop = if stop.is_a_wait {
            format!("queueing at {name}")
        } else {
            format!("the time spent in {name}")
        };
        let most = if of_them > 0.95 {
            "nearly all".into()
        } else {
            share(crate::words::rounded(of_them, 2))
        };
        format!(
            "p50 {}, p99 {p99}. For {most} of the requests slower than p99, the largest delay is {stop}.",
            span(p50),
        )
    }
}
