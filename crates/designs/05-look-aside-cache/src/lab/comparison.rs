//! Presents two policies on the same requests, for the lab and for replays.

use crate::model::system::{SLICE, Slice, System, SystemRun, Totals, ratio};
use design_kit::comparison::{Side, join_summaries, progress_until, results_table};
use design_kit::lab::{Chart, Column, Fact, Table, View};
use design_kit::playback::Playable;
use design_kit::replay::Layout;
use design_kit::{Axis, Comparison, timeline};
use figures::{About, TimeSeries, number};
use sim::{Time, secs};

/// Two policies, run on the same requests.
pub(crate) struct Pair {
    sides: [Side<SystemRun>; 2],
    system: System,
}

impl Comparison for Pair {
    fn runs(&mut self) -> [&mut dyn Playable; 2] {
        self.sides.each_mut().map(|side| &mut *side.run as &mut dyn Playable)
    }

    fn names(&self) -> [&'static str; 2] {
        self.sides.each_ref().map(|side| side.name)
    }

    fn progress(&self) -> f64 {
        progress_until(self.sides.each_ref().map(|side| side.run.now()), self.system.end)
    }

    fn view(&self) -> View {
        let totals = &self.sides.each_ref().map(|side| side.run.totals());
        let summary = self.summary(totals);
        let served = About::new("lab-05-served", "Success rate over time for both policies", &summary);
        let queries = About::new(
            "lab-05-asked",
            "Database queries per second for both policies",
            "The database's queue grows whenever the query rate is above the capacity line.",
        );
        let capacity = self.system.capacity();
        let peak = totals
            .iter()
            .flat_map(|t| &t.slices)
            .map(|s| s.queries)
            .max()
            .unwrap_or(0) as f64;
        View {
            charts: vec![
                Chart::new(
                    "served",
                    "The percentage of each second's requests that succeeded within the timeout.",
                    self.over_time(served, ("success rate", "%"), totals, |s| {
                        100.0 * ratio(s.succeeded, s.requests)
                    })
                    .range(0.0, 110.0),
                ),
                Chart::new(
                    "asked",
                    "Queries sent to the database each second.",
                    self.over_time(queries, ("queries", "per s"), totals, |s| s.queries as f64)
                        .limit("capacity", capacity)
                        .range(0.0, peak.max(capacity) * 1.2),
                ),
            ],
            summary,
            facts: self.facts(totals),
            table: self.table(totals),
        }
    }

    fn replay_layout(&self) -> Layout {
        let totals = self.sides.each_ref().map(|side| side.run.totals());
        Layout::new(self.summaries(&totals)).lead_with("asked")
    }
}

impl Pair {
    pub(crate) fn new(sides: [Side<SystemRun>; 2], system: System) -> Pair {
        Pair { sides, system }
    }

    /// The last whole second that both runs have completed.
    fn completed_until(&self) -> Time {
        let now = self.sides.each_ref().map(|side| side.run.now());
        timeline::completed_until(now, SLICE, self.system.end)
    }

    fn has_fault(&self) -> bool {
        self.system.cold_nodes > 0 || self.system.outage > Time::ZERO || self.system.change_rate > 0.0
    }

    fn summary(&self, totals: &[Totals; 2]) -> String {
        if self.completed_until() < self.system.fault_start + secs(5) {
            return "The measurement period has not started yet.".into();
        }
        join_summaries(self.summaries(totals))
    }

    fn summaries(&self, totals: &[Totals; 2]) -> [String; 2] {
        let (from, until) = (self.system.fault_start, self.completed_until());
        [0, 1].map(|i| {
            let (t, name) = (&totals[i], self.sides[i].name);
            let format_seconds = |time: Time| number(time.as_secs(), 0, "s");
            let recovery = match t.recovery_time(from, until) {
                _ if !self.has_fault() => String::new(),
                Some(Time::ZERO) => "there was no noticeable dip, and ".into(),
                Some(recovery) => format!("the success rate recovered in {}, and ", format_seconds(recovery)),
                None => format!(
                    "the success rate had not recovered after {}, and ",
                    format_seconds(until - from)
                ),
            };
            let all = t.span(from, until);
            let stale = 100.0 * ratio(all.stale, all.succeeded);
            let stale = if stale >= 0.5 {
                format!(
                    " ({} of those responses were more than 10 s stale)",
                    number(stale, 0, "%")
                )
            } else {
                String::new()
            };
            let served = number(100.0 * t.success_rate(from, until), 1, "%");
            format!("With “{name}”, {recovery}{served} of requests succeeded{stale}.")
        })
    }

    fn facts(&self, totals: &[Totals; 2]) -> Vec<Fact> {
        let mut facts = Vec::new();
        let (from, until) = (self.system.fault_start, self.completed_until());
        for (i, t) in totals.iter().enumerate() {
            let column = Column::new(i, self.sides[i].name);
            let Column { key, name, .. } = column;
            let all = t.span(from, until);
            let seconds = (until - from).as_secs().max(1.0);
            let recovery = t.recovery_time(from, until);

            let fact = Fact::new(
                "served",
                "Success rate excluding the first 10 s",
                100.0 * t.success_rate(from, until),
                "%",
                1,
            );
            facts.push(column.fact(Axis::Failure, fact).short("Success rate"));

            let fact = Fact::new(
                "back",
                "Time until the success rate is back at 99%",
                recovery.unwrap_or(until - from).as_secs(),
                "s",
                0,
            );
            facts.push(column.fact(Axis::Failure, fact).short("Recovery time"));

            let rejected = all.rejected + all.rejected_with_entry;
            let fact = Fact::new("rejected", "Requests rejected by the limit", rejected as f64, "", 0);
            facts.push(column.fact(Axis::Cost, fact).short("Rejected requests"));

            let fact = Fact::new(
                "queries",
                "Database queries excluding the first 10 s",
                all.queries as f64 / seconds,
                "per s",
                0,
            );
            facts.push(column.fact(Axis::Cost, fact).short("Database queries"));

            let fact = Fact::new(
                "first",
                "Queries in the first measured second (10–11 s)",
                t.span(from, from + SLICE).queries as f64,
                "",
                0,
            );
            facts.push(column.fact(Axis::Cost, fact).short("Queries in the first second"));

            let fact = Fact::new(
                "alike",
                "Peak number of queries in flight for one key",
                f64::from(t.peak_in_flight_per_key),
                "",
                0,
            );
            facts.push(
                column
                    .fact(Axis::Cost, fact)
                    .short("Peak queries in flight for one key"),
            );

            let fact = Fact::new(
                "p99",
                "p99 latency of successful requests",
                t.latencies.quantile(0.99).as_ms(),
                "ms",
                0,
            );
            facts.push(column.fact(Axis::Performance, fact));

            let fact = Fact::new(
                "missed",
                "Requests that found no fresh cache entry",
                100.0 * ratio(all.missed, all.requests),
                "%",
                1,
            );
            facts.push(column.fact(Axis::Performance, fact).short("Miss rate"));

            let fact = Fact::new("capacity", "Database capacity", self.system.capacity(), "per s", 0);
            facts.push(column.fact(Axis::Cost, fact));

            // Without a recovery, the value is only a lower bound.
            if recovery.is_none()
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
        let seconds = (self.completed_until().as_ns() / SLICE.as_ns()) as usize;
        let mut figure = TimeSeries::new(about, quantity, unit);
        for (side, t) in self.sides.iter().zip(totals) {
            let points = t.slices.iter().take(seconds).enumerate();
            figure = figure.line(side.name, points.map(|(i, s)| (i as f64 + 0.5, of(s))));
        }
        let at = self.system.fault_start.as_secs();
        match self.system.outage.as_secs() {
            away if away > 0.0 => figure.shade(at, at + away, "database down"),
            _ if self.system.cold_nodes > 0 => figure.shade(at, at + 1.0, "cold restart"),
            _ => figure,
        }
    }

    fn table(&self, totals: &[Totals; 2]) -> Table {
        let (from, until) = (self.system.fault_start, self.completed_until());
        let count = |f: fn(&Slice) -> u64| move |t: &Totals| number(f(&t.span(from, until)) as f64, 0, "");
        results_table(
            "Totals, excluding the first 10 s",
            self.names(),
            totals,
            &[
                ("requests", &count(|s| s.requests)),
                ("success rate", &|t| number(100.0 * t.success_rate(from, until), 1, "%")),
                ("responses more than 10 s stale", &count(|s| s.stale)),
                ("cache misses", &count(|s| s.missed)),
                ("database queries", &count(|s| s.queries)),
                ("p99 latency of successful requests", &|t| {
                    number(t.latencies.quantile(0.99).as_ms(), 0, "ms")
                }),
            ],
        )
    }
}
