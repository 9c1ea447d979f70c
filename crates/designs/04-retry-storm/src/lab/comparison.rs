//! Presents two policies under the same fault, for the lab and for replays.

use crate::model::system::{SLICE, Slice, System, SystemRun, Totals, ratio};
use design_kit::comparison::{Side, join_summaries, results_table};
use design_kit::lab::{Chart, Column, Fact, Table, View};
use design_kit::playback::Playable;
use design_kit::replay::Layout;
use design_kit::{Axis, Comparison, timeline};
use figures::{About, TimeSeries, number};
use sim::{Time, secs};

/// The period that results are reported for. It ends with the measurement period.
#[derive(Clone, Debug)]
pub(crate) struct Period {
    /// Its start, which is usually the start of the fault.
    pub(crate) from: Time,
    /// Whether to include facts that don't apply to this run. The lab does, so that its table always has the same rows.
    pub(crate) all_facts: bool,
    /// The table's caption.
    pub(crate) caption: String,
    /// The label of the success rate.
    pub(crate) success_label: &'static str,
}

/// Two policies, run on the same requests.
pub(crate) struct Pair {
    sides: [Side<SystemRun>; 2],
    system: System,
    period: Period,
}

/// One policy's results.
struct Report {
    totals: Totals,
    /// The recovery time, measured from the end of the fault.
    recovery: Option<Time>,
    success_rate: f64,
}

impl Comparison for Pair {
    fn runs(&mut self) -> [&mut dyn Playable; 2] {
        self.sides.each_mut().map(|side| &mut *side.run as &mut dyn Playable)
    }

    fn names(&self) -> [&'static str; 2] {
        self.sides.each_ref().map(|side| side.name)
    }

    fn progress(&self) -> f64 {
        self.completed_until().as_secs() / self.system.end.as_secs()
    }

    fn view(&self) -> View {
        let reports = &self.sides.each_ref().map(|side| self.report(side));
        let summary = self.summary(reports);
        let useful = About::new("lab-04-useful", "Goodput over time, under both policies", &summary);
        let sent = About::new(
            "lab-04-sent",
            "Attempts sent to the dependency over time, under both policies",
            "Each line shows one policy's first attempts plus retries. The queue grows while a line is above the \
             capacity.",
        );
        let capacity = self.system.capacity();
        let peak = reports.iter().flat_map(|r| &r.totals.slices).map(Slice::attempts).max();
        View {
            charts: vec![
                Chart::new(
                    "useful",
                    "Goodput: responses that arrived before their attempt timed out.",
                    self.over_time(useful, "goodput", reports, |s| s.goodput)
                        .range(0.0, capacity.max(self.system.rate) * 1.3),
                ),
                Chart::new(
                    "sent",
                    "Load on the dependency: all attempts sent, including retries.",
                    self.over_time(sent, "attempts sent", reports, Slice::attempts)
                        .limit("capacity", capacity)
                        .range(0.0, (peak.unwrap_or(0) as f64).max(capacity) * 1.2),
                ),
            ],
            summary,
            facts: self.facts(reports),
            table: self.table(reports),
        }
    }

    fn replay_layout(&self) -> Layout {
        let summaries = self
            .sides
            .each_ref()
            .map(|side| self.describe(side, &self.report(side)));
        Layout::new(summaries).lead_with("sent")
    }
}

impl Pair {
    pub(crate) fn new(sides: [Side<SystemRun>; 2], system: System, period: Period) -> Pair {
        Pair { sides, system, period }
    }

    /// Whether the measurement period extends past the end of a fault.
    fn covers_recovery(&self) -> bool {
        let to = self.system.measured_period.1.min(self.system.end);
        self.system.slowdown.is_some_and(|t| to > t.end())
    }

    /// The end of the reporting period so far.
    fn until(&self) -> Time {
        self.completed_until().min(self.system.measured_period.1)
    }

    /// The last whole second that both runs have completed.
    fn completed_until(&self) -> Time {
        let now = self.sides.each_ref().map(|side| side.run.now());
        timeline::completed_until(now, SLICE, self.system.end)
    }

    /// The first whole second after the fault, or the start of the period if there is no fault.
    fn fault_end(&self) -> Time {
        self.system.slowdown.map_or(self.period.from, |t| t.end_rounded_up())
    }

    fn report(&self, side: &Side<SystemRun>) -> Report {
        let totals = side.run.totals();
        let until = self.until();
        Report {
            recovery: totals.recovery_time(self.fault_end(), until),
            success_rate: totals.success_rate(self.period.from, until),
            totals,
        }
    }

    fn facts(&self, reports: &[Report; 2]) -> Vec<Fact> {
        let mut facts = Vec::new();
        let (fault_end, until) = (self.fault_end(), self.until());
        for (i, report) in reports.iter().enumerate() {
            let column = Column::new(i, self.sides[i].name);
            let Column { key, name, .. } = column;
            let t = &report.totals;
            let all = t.span(self.period.from, until);
            let last = t.span(fault_end - secs(5), fault_end).attempts() as f64 / 5.0;
            let late = t.span(fault_end + secs(60), fault_end + secs(65));
            let first = t.span(fault_end, fault_end + SLICE);
            let latency = |q| t.latencies.quantile(q).as_ms();

            let fact = Fact::new("served", self.period.success_label, report.success_rate * 100.0, "%", 1);
            facts.push(column.fact(Axis::Failure, fact).short("Success rate"));

            let fact = Fact::new(
                "well",
                "Recovery time after the fault",
                report.recovery.unwrap_or(until - fault_end).as_secs(),
                "s",
                0,
            );
            facts.push(column.fact(Axis::Failure, fact).short("Recovery time"));

            let fact = Fact::new(
                "tries_at_end",
                "Attempt rate in the last 5 s of the fault",
                last,
                "per s",
                0,
            );
            facts.push(
                column
                    .fact(Axis::Cost, fact)
                    .short("Attempt rate at the end of the fault"),
            );

            let fact = Fact::new(
                "peak",
                "Peak attempts per request (worst 5 s)",
                t.peak_amplification(self.period.from, until),
                "",
                2,
            );
            facts.push(column.fact(Axis::Cost, fact));

            let fact = Fact::new(
                "extra",
                "Retries per 100 requests",
                100.0 * ratio(all.retries, all.requests),
                "",
                1,
            );
            facts.push(column.fact(Axis::Cost, fact));

            let fact = Fact::new(
                "useful",
                "Responses in time per 1,000 completed attempts, one minute after the fault",
                1_000.0 * ratio(late.goodput, late.completed),
                "",
                0,
            );
            facts.push(
                column
                    .fact(Axis::Performance, fact)
                    .short("In time, per 1,000 (a minute later)"),
            );

            let fact = Fact::new(
                "wait",
                "Queueing delay for an attempt that arrives just after the fault",
                ratio(first.waits_us, first.started) / 1e6,
                "s",
                1,
            );
            facts.push(
                column
                    .fact(Axis::Performance, fact)
                    .short("Queueing delay after the fault"),
            );

            let fact = Fact::new(
                "held_back",
                "Requests for healthy shards rejected locally",
                100.0 * ratio(all.healthy_rejected_locally, all.to_healthy_shards),
                "%",
                1,
            );
            facts.push(column.fact(Axis::Failure, fact).short("Healthy requests rejected"));

            let fact = Fact::new(
                "refused",
                "Attempts rejected by a full queue",
                100.0 * ratio(all.queue_full, all.attempts()),
                "%",
                1,
            );
            facts.push(column.fact(Axis::Failure, fact));

            let fact = Fact::new("p50", "p50 latency of successful requests", latency(0.5), "ms", 0);
            facts.push(column.fact(Axis::Performance, fact));

            let fact = Fact::new("p99", "p99 latency of successful requests", latency(0.99), "ms", 0);
            facts.push(column.fact(Axis::Performance, fact));

            // A replay omits the facts that don't apply to its run.
            let mut omitted = Vec::new();
            if !self.period.all_facts {
                if !self.covers_recovery() {
                    omitted.extend(["well", "tries_at_end", "wait"]);
                }
                if !self.covers_recovery() || until < fault_end + secs(65) {
                    omitted.push("useful");
                }
                if t.latencies.is_empty() {
                    omitted.extend(["p50", "p99"]);
                }
            }
            facts.retain(|f| !omitted.iter().any(|what| f.key == format!("{what}_{key}")));
            if until < fault_end + secs(65)
                && let Some(fact) = facts.iter_mut().find(|f| f.key == format!("useful_{key}"))
            {
                *fact = fact.clone().note("(run too short)");
            }
            // Without a recovery, the value is only a lower bound.
            if report.recovery.is_none()
                && let Some(fact) = facts.iter_mut().find(|f| f.key == format!("well_{key}"))
            {
                fact.label = format!("Time elapsed after the fault (still not recovered), {name}");
                *fact = fact.clone().note("not within");
            }
        }
        facts
    }

    fn describe(&self, side: &Side<SystemRun>, report: &Report) -> String {
        let (name, success_rate) = (side.name, number(report.success_rate * 100.0, 1, "%"));
        let recovery = match report.recovery {
            _ if !self.covers_recovery() => return format!("With “{name}”, {success_rate} of requests succeeded."),
            Some(Time::ZERO) => "recovered as soon as the fault ended".into(),
            Some(recovery) => format!("recovered {} after the fault ended", format_seconds(recovery)),
            None => format!(
                "had not recovered {} after the fault ended",
                format_seconds(self.until() - self.fault_end())
            ),
        };
        let until = self.until().as_secs();
        format!(
            "With “{name}”, the system {recovery}. From the start of the fault until {until:.0} s into the run, \
             {success_rate} of requests succeeded."
        )
    }

    fn summary(&self, reports: &[Report; 2]) -> String {
        if (self.period.all_facts || self.covers_recovery()) && self.completed_until() < self.fault_end() + secs(5) {
            return "The run has not gone far enough past the fault to show a result.".into();
        }
        let summaries = [0, 1].map(|i| self.describe(&self.sides[i], &reports[i]));
        join_summaries(summaries)
    }

    /// Plots a per-second counter for both policies.
    fn over_time(&self, about: About, quantity: &str, reports: &[Report; 2], of: fn(&Slice) -> u64) -> TimeSeries {
        let seconds = (self.completed_until().as_ns() / SLICE.as_ns()) as usize;
        let mut figure = TimeSeries::new(about, quantity, "per s");
        for (side, report) in self.sides.iter().zip(reports) {
            let points = report.totals.slices.iter().take(seconds).enumerate();
            figure = figure.line(side.name, points.map(|(i, s)| (i as f64 + 0.5, of(s) as f64)));
        }
        match self.system.slowdown {
            Some(t) => figure.shade(t.from.as_secs(), t.end().as_secs(), "fault"),
            None => figure,
        }
    }

    fn table(&self, reports: &[Report; 2]) -> Table {
        let (from, until) = (self.period.from, self.until());
        let count = |f: fn(&Slice) -> u64| move |r: &Report| number(f(&r.totals.span(from, until)) as f64, 0, "");
        let mut table = results_table(
            &self.period.caption,
            self.names(),
            reports,
            &[
                ("requests", &count(|s| s.requests)),
                ("success rate", &|r| number(r.success_rate * 100.0, 1, "%")),
                ("recovery time", &|r| {
                    r.recovery.map_or("not recovered".into(), format_seconds)
                }),
                ("attempts sent", &count(Slice::attempts)),
                ("attempts completed by the dependency", &count(|s| s.completed)),
                ("responses in time", &count(|s| s.goodput)),
                ("attempts rejected by a full queue", &count(|s| s.queue_full)),
                ("requests rejected locally", &count(|s| s.rejected_locally)),
                ("p99 latency of successful requests", &|r| {
                    let latencies = &r.totals.latencies;
                    if latencies.is_empty() && !self.period.all_facts {
                        String::new()
                    } else {
                        number(latencies.quantile(0.99).as_ms(), 0, "ms")
                    }
                }),
            ],
        );
        if !self.period.all_facts && !self.covers_recovery() {
            table.rows.retain(|row| row[0] != "recovery time");
        }
        table
    }
}

fn format_seconds(time: Time) -> String {
    number(time.as_secs(), 0, "s")
}
