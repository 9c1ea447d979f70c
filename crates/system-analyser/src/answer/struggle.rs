//! The fifth question: faults, in words.

use super::{Answer, Finding, Mark};
use crate::description::{Ill, Kind, Struck};
use crate::faults::{Class, Recovery, Struggle};
use crate::words::{about, given, rounded, share, span, whole};

/// A smaller run whose users fare worse than the real ones by this share, before any fault, tells nothing of faults.
const ASTRAY: f64 = 0.1;

impl Answer<'_> {
    pub(super) fn faults(&self) -> Vec<Finding> {
        if self.struggles.is_empty() {
            return vec![
                "No faults were injected, because most requests are late or fail even in steady state."
                    .to_owned()
                    .into(),
            ];
        }
        let one = |(class, struggle): &(Option<Class>, Struggle)| {
            let class = label(*class, struggle);
            let is_enlarged = matches!(struggle.fault.struck, Struck::Machines { part, count } if self.really_struck(struggle, part, count) > count);
            let why = if is_enlarged {
                " (each simulated machine represents several real ones)"
            } else {
                ""
            };
            let head = format!("{class}: {}{why}.", self.fault(struggle));
            if !self.is_telling(struggle) {
                let why = "The system is too large to simulate at full scale, and the scaled-down version is not representative. Describe a single cell or region instead.";
                return Finding { text: format!("{head} {why}"), mark: Some(Mark::Open("INCONCLUSIVE")) };
            }
            let (after, mark) = recovery(struggle);
            Finding { text: format!("{head} {}{after}", self.harm(struggle)), mark }
        };
        self.struggles.iter().map(one).collect()
    }

    pub(super) fn is_telling(&self, struggle: &Struggle) -> bool {
        struggle.scale.by <= self.day.scale.by || struggle.usual.share() > self.day.kept.share - ASTRAY
    }

    /// The real machines that a fault of so many has struck in the run.
    fn really_struck(&self, Struggle { scale, .. }: &Struggle, p: usize, count: f64) -> f64 {
        let (part, size) = (&self.system.parts[p], &scale.sizes[p]);
        (scale.struck(part, p, count) as f64 * part.machines() / (size.shards * size.copies) as f64).round()
    }

    /// What went wrong, as it was simulated.
    pub(super) fn fault(&self, struggle: &Struggle) -> String {
        let fault = &struggle.fault;
        let (who, are) = match fault.struck {
            Struck::Shared(s) => match &self.system.shared[s] {
                shared if shared.count == 1 => return format!("{} is down for {}", shared.name, given(fault.lasts)),
                shared => {
                    return format!(
                        "one {} out of {} is down for {}",
                        shared.name,
                        shared.count,
                        given(fault.lasts)
                    );
                }
            },
            Struck::Machines { part: p, count } => {
                let (part, count) = (&self.system.parts[p], self.really_struck(struggle, p, count));
                let who = format!(
                    "{} of the {} machines in {}",
                    whole(count),
                    whole(part.machines()),
                    part.name
                );
                if count >= part.machines() {
                    (part.name.clone(), "is")
                } else {
                    (who, if count == 1.0 { "is" } else { "are" })
                }
            }
        };
        let (lasts, s) = (given(fault.lasts), if are == "is" { "s" } else { "" });
        match fault.is {
            Ill::Slow(by) => format!("{who} run{s} {}× slower for {lasts}", about(by)),
            Ill::Failing(_) => format!("{who} return{s} errors for {lasts}"),
            Ill::Silent => format!("{who} {are} down for {lasts}"),
            Ill::Frozen => format!("{who} {are} frozen for {lasts}"),
            Ill::Empty => format!("{who} restart{s} cold"),
        }
    }

    fn harm(&self, struggle: &Struggle) -> String {
        let Struggle { usual, during, most_asked: (asked, times), oldest: (queue, age), .. } = *struggle;
        let when = match struggle.counted {
            counted if counted == struggle.fault.lasts => "During the fault".into(),
            counted => format!("In the first {}", given(counted)),
        };
        let p99 = struggle
            .waits
            .filter(|_| during.failed < during.asked / 2.0)
            .map_or(String::new(), |(p50, p99)| {
                format!(" (p50 {}, p99 {})", span(p50), span(p99))
            });
        let failed = if during.failed > 0.01 * during.asked {
            format!(" and {} fail", share(during.failed / during.asked))
        } else {
            String::new()
        };
        let mut text = if during.share() > usual.share() - 0.01 {
            format!("{when}, users barely notice.")
        } else {
            format!(
                "{when}, {} of requests are served on time{failed}{p99}.",
                share(during.share())
            )
        };
        if times >= 1.5 {
            text += &format!(
                " During or after the fault, traffic to {} peaks at {}× its normal level.",
                self.name(asked),
                about(times)
            );
        }
        if matches!(self.system.parts[queue].kind, Kind::Queue(promise) if age > promise.within / 10.0) {
            text += &format!(" Items in {} wait for up to {}.", self.name(queue), span(age));
        }
        text
    }
}

/// "Partial", or "Your fault “storm”".
pub(super) fn label(class: Option<Class>, struggle: &Struggle) -> String {
    match class {
        Some(Class::Partial) => "Partial".into(),
        Some(Class::Correlated) => "Correlated".into(),
        Some(Class::Recovery) => "Recovery".into(),
        None => format!("Your fault “{}”", struggle.fault.name),
    }
}

fn recovery(struggle: &Struggle) -> (String, Option<Mark>) {
    let (back, down) = (Some(Mark::Good("RECOVERS")), Some(Mark::Bad("DOES NOT RECOVER")));
    let watched = span(struggle.watched);
    match struggle.recovery {
        Recovery::After(0.0) => (" The system is healthy as soon as the fault ends.".into(), back),
        Recovery::After(seconds) => (
            format!(" The system recovers {} after the fault ends.", span(seconds)),
            back,
        ),
        Recovery::Mending(seconds) => {
            let text = format!(
                " The system is still catching up {watched} after the fault ends; at this rate, recovery takes about {} in total.",
                span(rounded(seconds, 1).max(struggle.watched))
            );
            (text, Some(Mark::Open("RECOVERS SLOWLY")))
        }
        Recovery::Never if struggle.course.piles_up() => (
            format!(" The system has not recovered {watched} after the fault ends, and the backlog is still growing."),
            down,
        ),
        Recovery::Never => (
            format!(" The system has not recovered {watched} after the fault ends, and it is not catching up."),
            down,
        ),
        Recovery::Flooded => (
            " Retries multiply the load until the simulation has to be stopped.".into(),
            Some(Mark::Bad("RETRY STORM")),
        ),
    }
}
