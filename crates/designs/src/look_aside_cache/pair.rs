//! Two rules on the same requests, side by side: what the lab and a replay draw.

use super::system::{SLICE, Slice, System, SystemRun, Totals, ratio};
use crate::beside::side_by_side;
use crate::lab::{Drawn, Fact, Table, View, measured};
use figures::{About, TimeSeries, number};
use sim::{Time, secs};

struct Side {
    name: &'static str,
    run: SystemRun,
}

/// Two rules and what is reported about them.
pub(super) struct Pair {
    sides: [Side; 2],
    system: System,
}

side_by_side!(|pair| pair.system.end, |s| s.name, |s| s.name);

impl Pair {
    /// Two runs of a system, each with the name of its rule.
    pub(super) fn new(sides: [(&'static str, SystemRun); 2], system: System) -> Pair {
        Pair { sides: sides.map(|(name, run)| Side { name, run }), system }
    }

    /// What they show.
    pub(super) fn view(&self) -> View {
        let totals = &self.sides.each_ref().map(|side| side.run.totals());
        let summary = self.summary(totals);
        let served = About::new("lab-05-served", "Success rate over time for both policies", &summary);
        let asked = About::new(
            "lab-05-asked",
            "Database queries per second for both policies",
            "The database's queue grows whenever the query rate is above the capacity line.",
        );
        let capacity = self.system.capacity();
        let most = totals
            .iter()
            .flat_map(|t| &t.slices)
            .map(|s| s.queries)
            .max()
            .unwrap_or(0) as f64;
        View {
            charts: vec![
                Drawn::new(
                    "served",
                    "The percentage of each second's requests that succeeded within the timeout.",
                    self.over_time(served, ("success rate", "%"), totals, |s| {
                        100.0 * ratio(s.served, s.requests)
                    })
                    .range(0.0, 110.0),
                ),
                Drawn::new(
                    "asked",
                    "Queries sent to the database each second.",
                    self.over_time(asked, ("queries", "per s"), totals, |s| s.queries as f64)
                        .limit("capacity", capacity)
                        .range(0.0, most.max(capacity) * 1.2),
                ),
            ],
            summary,
            facts: self.facts(totals),
            table: self.table(totals),
        }
    }

    /// How far both have come, in whole seconds: only these can be compared.
    fn so_far(&self) -> Time {
        let [a, b] = self.sides.each_ref().map(|side| side.run.now());
        (SLICE * (a.min(b).as_ns() / SLICE.as_ns())).min(self.system.end)
    }

    /// Does anything happen to the cache or to the database?
    fn has_trouble(&self) -> bool {
        self.system.emptied > 0 || self.system.away > Time::ZERO || self.system.changes > 0.0
    }

    fn summary(&self, totals: &[Totals; 2]) -> String {
        let (from, until) = (self.system.at, self.so_far());
        if until < from + secs(5) {
            return "The measurement period has not started yet.".into();
        }
        let [a, b] = [0, 1].map(|i| {
            let (t, name) = (&totals[i], self.sides[i].name);
            let long = |time: Time| number(time.as_secs(), 0, "s");
            let well = match t.well_after(from, until) {
                _ if !self.has_trouble() => String::new(),
                Some(Time::ZERO) => "there was no noticeable dip, and ".into(),
                Some(well) => format!("the success rate recovered in {}, and ", long(well)),
                None => format!("the success rate had not recovered after {}, and ", long(until - from)),
            };
            let all = t.span(from, until);
            let old = 100.0 * ratio(all.old, all.served);
            let old = match old >= 0.5 {
                true => format!(
                    " ({} of those responses were more than 10 s stale)",
                    number(old, 0, "%")
                ),
                false => String::new(),
            };
            let served = number(100.0 * t.served(from, until), 1, "%");
            format!("With “{name}”, {well}{served} of requests succeeded{old}.")
        });
        if a == b { a } else { format!("{a} {b}") }
    }

    fn facts(&self, totals: &[Totals; 2]) -> Vec<Fact> {
        let mut facts = Vec::new();
        let (from, until) = (self.system.at, self.so_far());
        for (i, key) in ["chosen", "other"].into_iter().enumerate() {
            let (t, name) = (&totals[i], self.sides[i].name);
            let all = t.span(from, until);
            let seconds = (until - from).as_secs().max(1.0);
            let back = t.well_after(from, until);
            measured! { facts, i, key, name;
                Failure "served" "Success rate excluding the first 10 s", "Success rate" => 100.0 * t.served(from, until), "%", 1;
                Failure "back" "Time until the success rate is back at 99%", "Recovery time" => back.unwrap_or(until - from).as_secs(), "s", 0;
                Cost "queries" "Database queries excluding the first 10 s", "Database queries" => all.queries as f64 / seconds, "per s", 0;
                Cost "first" "Queries in the first measured second (10–11 s)", "Queries in the first second" => t.span(from, from + SLICE).queries as f64, "", 0;
                Cost "alike" "Peak number of queries in flight for one key", "Peak queries in flight for one key" => f64::from(t.most_alike), "", 0;
                Performance "p99" "p99 latency of successful requests" => t.users.quantile(0.99).as_ms(), "ms", 0;
                Performance "missed" "Requests that found no fresh cache entry", "Miss rate" => 100.0 * ratio(all.missed, all.requests), "%", 1;
            }
            // A time that is not over yet is no time until users are well.
            if back.is_none()
                && let Some(fact) = facts.iter_mut().find(|f| f.key == format!("back_{key}"))
            {
                fact.label = format!("Time without recovery (still below 99% at the end), {name}");
                *fact = fact.clone().note("not within");
            }
        }
        facts
    }

    fn over_time(
        &self,
        about: About,
        (quantity, unit): (&str, &str),
        totals: &[Totals; 2],
        of: fn(&Slice) -> f64,
    ) -> TimeSeries {
        let seconds = (self.so_far().as_ns() / SLICE.as_ns()) as usize;
        let mut figure = TimeSeries::new(about, quantity, unit);
        for (side, t) in self.sides.iter().zip(totals) {
            let points = t.slices.iter().take(seconds).enumerate();
            figure = figure.line(side.name, points.map(|(i, s)| (i as f64 + 0.5, of(s))));
        }
        let at = self.system.at.as_secs();
        match self.system.away.as_secs() {
            away if away > 0.0 => figure.shade(at, at + away, "database down"),
            _ if self.system.emptied > 0 => figure.shade(at, at + 1.0, "cold restart"),
            _ => figure,
        }
    }

    fn table(&self, totals: &[Totals; 2]) -> Table {
        let (from, until) = (self.system.at, self.so_far());
        let row = |label: &str, f: &dyn Fn(&Totals) -> String| vec![label.to_owned(), f(&totals[0]), f(&totals[1])];
        let count = |f: fn(&Slice) -> u64| move |t: &Totals| number(f(&t.span(from, until)) as f64, 0, "");
        let rows = vec![
            row("requests", &count(|s| s.requests)),
            row("success rate", &|t| number(100.0 * t.served(from, until), 1, "%")),
            row("responses more than 10 s stale", &count(|s| s.old)),
            row("cache misses", &count(|s| s.missed)),
            row("database queries", &count(|s| s.queries)),
            row("p99 latency of successful requests", &|t| {
                number(t.users.quantile(0.99).as_ms(), 0, "ms")
            }),
        ];
        let [one, other] = self.sides.each_ref().map(|side| side.name.into());
        Table {
            caption: "Totals, excluding the first 10 s".into(),
            head: vec!["".into(), one, other],
            rows,
        }
    }
}
