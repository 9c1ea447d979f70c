//! Presents two runs with the same load and fault, for the lab and for replays.

use crate::model::sizing::Fault;
use crate::model::system::{
    BEFORE, HEALTHY_SUCCESS_RATE, PartitionRun, Scenario, Slice, Totals, is_stale, is_still_unhealthy, over_time,
    time_to_recover,
};
use design_kit::comparison::{ReportedPhase, SideNames, progress_until};
use design_kit::lab::{Chart, Column, Fact, Table, View};
use design_kit::playback::Playable;
use design_kit::replay::Layout;
use design_kit::{Axis, Comparison};
use figures::{About, Bars, TimeSeries, number};
use sim::{Time, ms, secs};

/// Formats a time for a verdict or a summary.
pub(crate) fn format_time(t: Time) -> String {
    if t >= secs(1) {
        format!("{:.1} s", t.as_secs())
    } else {
        format!("{:.*} ms", usize::from(t < ms(10)), t.as_ms())
    }
}

/// The names of proposal A when it is compared with [`B`].
pub(crate) const A: SideNames = SideNames { key: "a", legend: "A", label: "proposal A", subject: "proposal A" };
/// The names of proposal B when it is compared with [`A`].
pub(crate) const B: SideNames = SideNames { key: "b", legend: "B", label: "proposal B", subject: "proposal B" };

/// One scenario and its run.
struct Side {
    names: SideNames,
    scenario: Scenario,
    run: PartitionRun,
}

impl Side {
    /// This side's column of the results table, from its measurements before and during the fault.
    fn facts(&self, index: usize, before: &Totals, during: &Totals) -> Vec<Fact> {
        let column = Column { index, key: self.names.key, name: self.names.label };
        let cost = |fact| column.fact(Axis::Cost, fact);
        let performance = |fact| column.fact(Axis::Performance, fact);
        let failure = |fact| column.fact(Axis::Failure, fact);
        let count = |key, label, value| Fact::new(key, label, value, "", 0);
        let latency = |key, label, time: Time| Fact::new(key, label, time.as_ms(), "ms", 0);
        let percent = |key, label, fraction: f64, digits| Fact::new(key, label, fraction * 100.0, "%", digits);

        let Scenario { world, choice, from, until, end, .. } = &self.scenario;
        let (read_p99, ack_p99) = (before.read_latency(0.99), before.ack_latencies.quantile(0.99));
        let lag_p99 = before.visibility_lags.quantile(0.99);
        let (success, acked) = (during.read_success_rate(), during.acknowledged());
        let mut facts = vec![
            cost(count("month", "Monthly bill ($)", world.monthly_bill(choice).0)),
            cost(count(
                "year",
                "Annual cost with downtime ($)",
                world.annual_cost(choice).0,
            )),
            cost(percent("busy", "Utilisation before the fault", before.utilisation(), 0)),
            performance(latency("p99", "p99 read latency before the fault", read_p99)),
            performance(latency("scan_p99", "p99 ack latency before the fault", ack_p99)),
            performance(latency("age", "p99 visibility lag before the fault", lag_p99)),
            failure(percent("answered", "Read success rate during the fault", success, 1)),
            failure(percent("acknowledged", "Scans acknowledged during the fault", acked, 1)),
        ];
        // Leave out what the run couldn't measure, because nothing succeeded or because it ended too early.
        if during.reads() < 1.0 || !during.none_answered() {
            let p99 = during.read_latency(0.99);
            facts.push(failure(latency("bad_p99", "p99 read latency during the fault", p99)));
        }
        let utilisation = percent("bad_busy", "Utilisation during the fault", during.utilisation(), 0);
        facts.push(failure(utilisation));
        if during.scans == 0 || !during.visibility_lags.is_empty() {
            let (label, p99) = (
                "p99 visibility lag during the fault",
                during.visibility_lags.quantile(0.99),
            );
            facts.push(failure(Fact::new("bad_age", label, p99.as_secs(), "s", 1)));
        }
        let is_failing = |slice: &Slice| {
            slice
                .read_success_rate()
                .is_some_and(|rate| rate < HEALTHY_SUCCESS_RATE)
        };
        facts.push(self.recovery(column, "unanswered", "Recovery time for reads", *from, is_failing));
        if *end >= *until + secs(10) {
            let label = "Time views stay stale after the fault";
            facts.push(self.recovery(column, "old", label, *until, is_stale));
        }
        facts.push(failure(count("stranded", "Stranded scans", self.run.stranded())));
        facts
    }

    /// The time from `since` until the system recovers. It is a lower bound if the run is still unhealthy.
    fn recovery(
        &self,
        column: Column<'_>,
        key: &str,
        label: &str,
        since: Time,
        is_unhealthy: fn(&Slice) -> bool,
    ) -> Fact {
        let slices = self.run.slices();
        let seconds = time_to_recover(slices, since.as_secs(), is_unhealthy);
        let fact = column.fact(Axis::Failure, Fact::new(key, label, seconds, "s", 0));
        if is_still_unhealthy(slices, is_unhealthy) {
            Fact { label: format!("{label}, at least, {}", column.name), ..fact }.note("at least")
        } else {
            fact
        }
    }
}

/// Two runs with the same load and fault.
pub(crate) struct Pair {
    sides: [Side; 2],
    reported: ReportedPhase,
}

impl Comparison for Pair {
    fn runs(&mut self) -> [&mut dyn Playable; 2] {
        self.sides.each_mut().map(|side| &mut *side.run as &mut dyn Playable)
    }

    fn names(&self) -> [&'static str; 2] {
        self.sides.each_ref().map(|side| side.names.legend)
    }

    fn fact_names(&self) -> [&'static str; 2] {
        self.sides.each_ref().map(|side| side.names.label)
    }

    fn progress(&self) -> f64 {
        progress_until(
            self.sides.each_ref().map(|side| side.run.now()),
            self.sides[0].scenario.end,
        )
    }

    fn view(&self) -> View {
        let totals = self.sides.each_ref().map(|s| s.run.totals());
        let reported = totals.each_ref().map(|phases| &phases[self.reported.phase]);
        let charts = vec![
            self.over_time(
                "answered",
                "Read success rate in 10 s windows, by arrival time.",
                "Read success rate",
                "One line per proposal, showing the percentage of reads that succeeded in each 10 s window.",
                ("read success rate", "%"),
                |window| Some(100.0 * window.read_success_rate()?),
            ),
            self.over_time(
                "acknowledged",
                "Percentage of scans acknowledged, in 10 s windows.",
                "Scans acknowledged",
                "One line per proposal, showing the percentage of scans that were acknowledged in each 10 s window.",
                ("scans acknowledged", "%"),
                |window| Some(100.0 * window.acknowledged()?),
            ),
            self.over_time(
                "age",
                "Longest visibility lag in each 10 s window: the time from a scan's ack until readers can see it.",
                "Visibility lag",
                "One line per proposal, showing the longest time from a scan's ack until a region's readers can see \
                 it.",
                ("visibility lag", "s"),
                Slice::visibility_lag,
            ),
            Chart::new("bill", "Monthly bill, in thousands of dollars.", self.bill()),
        ];
        let facts = (0..2).flat_map(|i| self.sides[i].facts(i, &totals[i][BEFORE], reported[i]));
        View {
            summary: self.summary(reported),
            charts,
            facts: facts.collect(),
            table: self.table(reported),
        }
    }

    fn replay_layout(&self) -> Layout {
        let ReportedPhase { phase, when, .. } = &self.reported;
        Layout::new([0, 1].map(|i| format!("{when}, {}.", self.describe(i, &self.sides[i].run.totals()[*phase]))))
    }
}

impl Pair {
    pub(crate) fn new(sides: [(SideNames, Scenario); 2], reported: ReportedPhase, seed: u64) -> Pair {
        let sides = sides.map(|(names, scenario)| Side { names, scenario, run: PartitionRun::new(&scenario, seed) });
        Pair { sides, reported }
    }

    fn over_time(
        &self,
        key: &'static str,
        caption: &str,
        title: &str,
        description: &str,
        (quantity, unit): (&str, &str),
        value: fn(&Slice) -> Option<f64>,
    ) -> Chart {
        let about = About::new(format!("lab-17-{key}"), title, description);
        let mut figure = TimeSeries::new(about, quantity, unit);
        for side in &self.sides {
            figure = figure.line(side.names.legend, over_time(side.run.slices(), value));
        }
        let s = &self.sides[0].scenario;
        if s.fault != Fault::Nothing {
            figure = figure.shade(s.from.as_secs(), s.until.as_secs(), "fault");
        }
        let figure = if unit == "%" {
            figure.range(0.0, 100.0)
        } else {
            figure.log()
        };
        Chart::new(key, caption, figure)
    }

    fn bill(&self) -> Bars {
        let [(name_a, a), (name_b, b)] = self.sides.each_ref().map(|Side { names, scenario: s, .. }| {
            let thousands = s.world.monthly_bill(&s.choice).0 / 1e3;
            (names.legend, thousands)
        });
        let (text_a, text_b) = (number(a, 0, ""), number(b, 0, ""));
        let description = format!("{name_a}: {text_a} thousand dollars; {name_b}: {text_b} thousand dollars.");
        let about = About::new("lab-17-bill", "Monthly bill", description);
        Bars::new(about, "k$").bar(name_a, a).bar_b(name_b, b)
    }

    fn summary(&self, totals: [&Totals; 2]) -> String {
        let when = &self.reported.when;
        if totals.iter().any(|t| t.reads() < 1.0) {
            return format!("{when}, nothing has arrived yet.");
        }
        let [first, second] = [0, 1].map(|i| self.describe(i, totals[i]));
        format!("{when}, {first}; {second}.")
    }

    fn describe(&self, i: usize, t: &Totals) -> String {
        let visibility = if t.visibility_lags.is_empty() {
            "made none of them visible".to_owned()
        } else {
            format!(
                "had a p99 visibility lag of {}",
                format_time(t.visibility_lags.quantile(0.99))
            )
        };
        format!(
            "{} served {} of reads, acknowledged {} of scans and {visibility}",
            self.sides[i].names.subject,
            number(t.read_success_rate() * 100.0, 1, "%"),
            number(t.acknowledged() * 100.0, 1, "%"),
        )
    }

    fn table(&self, totals: [&Totals; 2]) -> Table {
        let row = |name: &str, f: &dyn Fn(&Totals) -> String| vec![name.to_owned(), f(totals[0]), f(totals[1])];
        let percent = |part: f64, digits: usize| number(part * 100.0, digits, "%");
        let time = |t: Time| {
            if t >= secs(1) {
                number(t.as_secs(), 1, "s")
            } else {
                number(t.as_ms(), 0, "ms")
            }
        };
        let latency = |t: &Totals, quantile: f64| {
            if t.none_answered() {
                "none succeeded".to_owned()
            } else {
                time(t.read_latency(quantile))
            }
        };
        let mut rows = vec![
            row("reads per partition", &|t| number(t.reads(), 0, "")),
            row("read success rate", &|t| percent(t.read_success_rate(), 1)),
            row("cache hit rate", &|t| percent(t.hit_rate(), 1)),
            row("p50 latency of successful reads", &|t| latency(t, 0.5)),
            row("p99 latency of successful reads", &|t| latency(t, 0.99)),
            row("scans acknowledged", &|t| percent(t.acknowledged(), 1)),
            row("p99 visibility lag", &|t| {
                if t.visibility_lags.is_empty() {
                    "none visible".to_owned()
                } else {
                    time(t.visibility_lags.quantile(0.99))
                }
            }),
            row("utilisation", &|t| percent(t.utilisation(), 0)),
        ];
        let [a, b] = self.sides.each_ref().map(|s| &s.scenario);
        let mut add_cost = |what: &str, costs: [f64; 2]| {
            let [a, b] = costs.map(|dollars| number(dollars, 0, ""));
            rows.push(vec![format!("{what} ($/month)"), a, b]);
        };
        for ((_, what, a), (.., b)) in a.world.bill(&a.choice).into_iter().zip(b.world.bill(&b.choice)) {
            add_cost(what, [a.0, b.0]);
        }
        add_cost("total", [a, b].map(|s| s.world.monthly_bill(&s.choice).0));
        let [one, other] = self.sides.each_ref().map(|s| s.names.legend.to_owned());
        Table { caption: self.reported.caption.clone(), head: vec!["".into(), one, other], rows }
    }
}
