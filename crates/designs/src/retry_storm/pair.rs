//! Two policies through the same trouble, side by side: what the lab and a replay draw.

use super::system::{SLICE, Slice, System, SystemRun, Totals, ratio};
use crate::beside::side_by_side;
use crate::lab::{Drawn, Fact, Table, View, measured};
use figures::{About, TimeSeries, number};
use judge::Percent;
use sim::{Time, secs};

/// One policy and its run.
struct Side {
    name: &'static str,
    run: SystemRun,
}

/// What is reported on, up to the end of what is judged.
#[derive(Clone, Debug)]
pub(super) struct Reported {
    /// Its begin: mostly that of the trouble.
    pub(super) from: Time,
    /// Is every fact given, also one that this run says nothing about? The lab keeps its facts whatever is turned.
    pub(super) always: bool,
    /// Over the table.
    pub(super) caption: String,
    /// Label of the share of users served.
    pub(super) served: &'static str,
}

/// Two policies and what is reported about them.
pub(super) struct Pair {
    sides: [Side; 2],
    system: System,
    reported: Reported,
}

/// What is reported about one policy.
struct Report {
    totals: Totals,
    /// When every later window is well, counted from the trouble's end.
    well: Option<Time>,
    served: f64,
}

side_by_side!(
    done | pair | pair.so_far().as_secs() / pair.system.end.as_secs(),
    |s| s.name,
    |s| s.name
);

impl Pair {
    /// Two runs of a system, each with the name of its policy.
    pub(super) fn new(sides: [(&'static str, SystemRun); 2], system: System, reported: Reported) -> Pair {
        Pair { sides: sides.map(|(name, run)| Side { name, run }), system, reported }
    }

    /// Share of the users of a span of time that each of them served.
    pub(super) fn served(&self, from: Time, to: Time) -> [Percent; 2] {
        self.sides
            .each_ref()
            .map(|side| Percent::of(side.run.totals().success(from, to)))
    }

    /// What they show.
    pub(super) fn view(&self) -> View {
        let reports = &self.sides.each_ref().map(|side| self.report(side));
        let summary = self.summary(reports);
        let useful = About::new("lab-04-useful", "Goodput over time, under both policies", &summary);
        let sent = About::new(
            "lab-04-sent",
            "Attempts sent to the dependency over time, under both policies",
            "Each line shows one policy's first attempts plus retries. The queue grows while a line is above the capacity.",
        );
        let capacity = self.system.capacity();
        let most = reports.iter().flat_map(|r| &r.totals.slices).map(Slice::tries).max();
        View {
            charts: vec![
                Drawn::new(
                    "useful",
                    "Goodput: responses that arrived before their attempt timed out.",
                    self.over_time(useful, "goodput", reports, |s| s.useful)
                        .range(0.0, capacity.max(self.system.rate) * 1.3),
                ),
                Drawn::new(
                    "sent",
                    "Load on the dependency: all attempts sent, including retries.",
                    self.over_time(sent, "attempts sent", reports, Slice::tries)
                        .limit("capacity", capacity)
                        .range(0.0, (most.unwrap_or(0) as f64).max(capacity) * 1.2),
                ),
            ],
            summary,
            facts: self.facts(reports),
            table: self.table(reports),
        }
    }

    /// Is there anything to say about the time after the trouble?
    fn has_aftermath(&self) -> bool {
        let to = self.system.judged.1.min(self.system.end);
        self.system.trouble.is_some_and(|t| to > t.end())
    }

    /// How far what is reported on has come.
    fn until(&self) -> Time {
        self.so_far().min(self.system.judged.1)
    }

    /// How far both runs have come; whole seconds, as only these can be compared.
    fn so_far(&self) -> Time {
        let [a, b] = self.sides.each_ref().map(|side| side.run.now());
        (SLICE * (a.min(b).as_ns() / SLICE.as_ns())).min(self.system.end)
    }

    /// The first whole second after the trouble; begin of what is reported on where there is none.
    fn calm(&self) -> Time {
        self.system.trouble.map_or(self.reported.from, |t| t.over())
    }

    fn report(&self, side: &Side) -> Report {
        let totals = side.run.totals();
        let until = self.until();
        Report {
            well: totals.well_after(self.calm(), until),
            served: totals.success(self.reported.from, until),
            totals,
        }
    }

    fn facts(&self, reports: &[Report; 2]) -> Vec<Fact> {
        let mut facts = Vec::new();
        let (calm, until) = (self.calm(), self.until());
        for (column, key) in ["chosen", "other"].into_iter().enumerate() {
            let (name, report) = (self.sides[column].name, &reports[column]);
            let t = &report.totals;
            let all = t.span(self.reported.from, until);
            let last = t.span(calm - secs(5), calm).tries() as f64 / 5.0;
            let late = t.span(calm + secs(60), calm + secs(65));
            let first = t.span(calm, calm + SLICE);
            let users = |q| t.users.quantile(q).as_ms();
            measured! { facts, column, key, name;
                Failure "served" self.reported.served, "Success rate" => report.served * 100.0, "%", 1;
                Failure "well" "Recovery time after the fault", "Recovery time" => report.well.unwrap_or(until - calm).as_secs(), "s", 0;
                Cost "tries_at_end" "Attempt rate in the last 5 s of the fault", "Attempt rate at the end of the fault" => last, "per s", 0;
                Cost "peak" "Peak attempts per request (worst 5 s)" => t.peak_tries(self.reported.from, until), "", 2;
                Cost "extra" "Retries per 100 requests" => 100.0 * ratio(all.retries, all.requests), "", 1;
                Performance "useful" "Responses in time per 1,000 completed attempts, one minute after the fault", "In time, per 1,000 (a minute later)" => 1_000.0 * ratio(late.useful, late.served), "", 0;
                Performance "wait" "Queueing delay for an attempt that arrives just after the fault", "Queueing delay after the fault" => ratio(first.waits_us, first.begun) / 1e6, "s", 1;
                Failure "held_back" "Requests for healthy shards rejected locally", "Healthy requests rejected" => 100.0 * ratio(all.good_held_back, all.good), "%", 1;
                Failure "refused" "Attempts rejected by a full queue" => 100.0 * ratio(all.queue_full, all.tries()), "%", 1;
                Performance "p50" "p50 latency of successful requests" => users(0.5), "ms", 0;
                Performance "p99" "p99 latency of successful requests" => users(0.99), "ms", 0;
            }
            // A replay leaves out what its run says nothing about.
            let mut silent = Vec::new();
            if !self.reported.always {
                if !self.has_aftermath() {
                    silent.extend(["well", "tries_at_end", "wait"]);
                }
                if !self.has_aftermath() || until < calm + secs(65) {
                    silent.push("useful");
                }
                if t.users.is_empty() {
                    silent.extend(["p50", "p99"]);
                }
            }
            facts.retain(|f| !silent.iter().any(|what| f.key == format!("{what}_{key}")));
            if until < calm + secs(65)
                && let Some(fact) = facts.iter_mut().find(|f| f.key == format!("useful_{key}"))
            {
                *fact = fact.clone().note("(run too short)");
            }
            // A time that is not over yet is no time until users are well: its name and its row say so.
            if report.well.is_none()
                && let Some(fact) = facts.iter_mut().find(|f| f.key == format!("well_{key}"))
            {
                fact.label = format!("Time elapsed after the fault (still not recovered), {name}");
                *fact = fact.clone().note("not within");
            }
        }
        facts
    }

    fn verdict(&self, side: &Side, report: &Report) -> String {
        let (name, served) = (side.name, number(report.served * 100.0, 1, "%"));
        let long = |t: Time| number(t.as_secs(), 0, "s");
        let well = match report.well {
            _ if !self.has_aftermath() => return format!("With “{name}”, {served} of requests succeeded."),
            Some(Time::ZERO) => "recovered as soon as the fault ended".into(),
            Some(well) => format!("recovered {} after the fault ended", long(well)),
            None => format!(
                "had not recovered {} after the fault ended",
                long(self.until() - self.calm())
            ),
        };
        let until = self.until().as_secs();
        format!(
            "With “{name}”, the system {well}. From the start of the fault until {until:.0} s into the run, {served} of requests succeeded."
        )
    }

    fn summary(&self, reports: &[Report; 2]) -> String {
        if (self.reported.always || self.has_aftermath()) && self.so_far() < self.calm() + secs(5) {
            return "The run has not gone far enough past the fault to show a result.".into();
        }
        let [a, b] = [0, 1].map(|i| self.verdict(&self.sides[i], &reports[i]));
        if a == b { a } else { format!("{a} {b}") }
    }

    /// A quantity second by second under both policies.
    fn over_time(&self, about: About, quantity: &str, reports: &[Report; 2], of: fn(&Slice) -> u64) -> TimeSeries {
        let seconds = (self.so_far().as_ns() / SLICE.as_ns()) as usize;
        let mut figure = TimeSeries::new(about, quantity, "per s");
        for (side, report) in self.sides.iter().zip(reports) {
            let points = report.totals.slices.iter().take(seconds).enumerate();
            figure = figure.line(side.name, points.map(|(i, s)| (i as f64 + 0.5, of(s) as f64)));
        }
        match self.system.trouble {
            Some(t) => figure.shade(t.from.as_secs(), t.end().as_secs(), "fault"),
            None => figure,
        }
    }

    fn table(&self, reports: &[Report; 2]) -> Table {
        let (from, until) = (self.reported.from, self.until());
        let row = |label: &str, f: &dyn Fn(&Report) -> String| vec![label.to_owned(), f(&reports[0]), f(&reports[1])];
        let count = |f: fn(&Slice) -> u64| move |r: &Report| number(f(&r.totals.span(from, until)) as f64, 0, "");
        let well = |t: Time| number(t.as_secs(), 0, "s");
        let mut rows = vec![
            row("requests", &count(|s| s.requests)),
            row("success rate", &|r| number(r.served * 100.0, 1, "%")),
            row("recovery time", &|r| r.well.map_or("not recovered".into(), well)),
            row("attempts sent", &count(Slice::tries)),
            row("attempts completed by the dependency", &count(|s| s.served)),
            row("responses in time", &count(|s| s.useful)),
            row("attempts rejected by a full queue", &count(|s| s.queue_full)),
            row("requests rejected locally", &count(|s| s.held_back)),
            row("p99 latency of successful requests", &|r| match &r.totals.users {
                none if none.is_empty() && !self.reported.always => String::new(),
                users => number(users.quantile(0.99).as_ms(), 0, "ms"),
            }),
        ];
        if !self.reported.always && !self.has_aftermath() {
            rows.retain(|row| row[0] != "recovery time");
        }
        let [one, other] = self.sides.each_ref().map(|side| side.name.into());
        Table { caption: self.reported.caption.clone(), head: vec!["".into(), one, other], rows }
    }
}
