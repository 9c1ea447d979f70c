//! Two runs side by side: what the lab and a replay draw.

use super::sizing::Fault;
use super::system::{BEFORE, PartitionRun, Scenario, Slice, Totals, WELL, not_current, over_time, still, until_well};
use crate::beside::side_by_side;
pub(super) use crate::beside::{Names, Reported};
pub(super) use crate::judged::{part, share};
use crate::lab::{Drawn, Fact, Table, View, measured};
use figures::{About, Bars, TimeSeries, number};
use sim::{Time, ms, secs};

/// A time as a verdict prints it.
pub(super) fn time(t: Time) -> String {
    match t >= secs(1) {
        true => format!("{:.1} s", t.as_secs()),
        false => format!("{:.*} ms", usize::from(t < ms(10)), t.as_ms()),
    }
}

/// Proposal A in a run beside [`B`].
pub(super) const A: Names = Names { key: "a", legend: "A", label: "proposal A", subject: "proposal A" };
/// Proposal B in a run beside [`A`].
pub(super) const B: Names = Names { key: "b", legend: "B", label: "proposal B", subject: "proposal B" };

/// One scenario and its run.
struct Side {
    names: Names,
    scenario: Scenario,
    run: PartitionRun,
}

/// Two runs and what is reported about them.
pub(super) struct Pair {
    sides: [Side; 2],
    reported: Reported,
}

side_by_side!(|pair| pair.sides[0].scenario.end, |s| s.names.legend, |s| s.names.label);

impl Pair {
    /// Sets both runs up.
    pub(super) fn new(sides: [(Names, Scenario); 2], reported: Reported, seed: u64) -> Pair {
        let sides = sides.map(|(names, scenario)| Side { names, scenario, run: PartitionRun::new(&scenario, seed) });
        Pair { sides, reported }
    }

    /// What they show.
    pub(super) fn view(&self) -> View {
        let totals = self.sides.each_ref().map(|s| s.run.totals());
        let reported = totals.each_ref().map(|phases| &phases[self.reported.phase]);
        let drawn = vec![
            self.over_time(
                "answered",
                "Read success rate in 10 s windows, by arrival time.",
                "Read success rate",
                "One line per proposal, showing the percentage of reads that succeeded in each 10 s window.",
                ("read success rate", "%"),
                |ten| Some(100.0 * ten.answered()?),
            ),
            self.over_time(
                "acknowledged",
                "Percentage of scans acknowledged, in 10 s windows.",
                "Scans acknowledged",
                "One line per proposal, showing the percentage of scans that were acknowledged in each 10 s window.",
                ("scans acknowledged", "%"),
                |ten| Some(100.0 * ten.acknowledged()?),
            ),
            self.over_time(
                "age",
                "Longest visibility lag in each 10 s window: the time from a scan's ack until readers can see it.",
                "Visibility lag",
                "One line per proposal, showing the longest time from a scan's ack until a region's readers can see it.",
                ("visibility lag", "s"),
                Slice::oldest,
            ),
            Drawn::new("bill", "Monthly bill, in thousands of dollars.", self.bill()),
        ];
        View {
            summary: self.summary(reported),
            charts: drawn,
            facts: self.facts(reported, totals.each_ref().map(|phases| &phases[BEFORE])),
            table: self.table(reported),
        }
    }

    fn over_time(
        &self,
        key: &'static str,
        caption: &str,
        title: &str,
        words: &str,
        (quantity, unit): (&str, &str),
        value: fn(&Slice) -> Option<f64>,
    ) -> Drawn {
        let about = About::new(format!("lab-17-{key}"), title, words);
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
        Drawn::new(key, caption, figure)
    }

    fn bill(&self) -> Bars {
        let [(na, a), (nb, b)] = self.sides.each_ref().map(|Side { names, scenario: s, .. }| {
            let thousands = s.world.month(&s.choice).0 / 1e3;
            (names.legend, thousands)
        });
        let (told_a, told_b) = (number(a, 0, ""), number(b, 0, ""));
        let told = format!("{na}: {told_a} thousand dollars; {nb}: {told_b} thousand dollars.");
        let about = About::new("lab-17-bill", "Monthly bill", told);
        Bars::new(about, "k$").bar(na, a).bar_b(nb, b)
    }

    fn facts(&self, reported: [&Totals; 2], before: [&Totals; 2]) -> Vec<Fact> {
        let mut facts = Vec::new();
        for (i, side) in self.sides.iter().enumerate() {
            let (t, calm, Names { key, label, .. }) = (reported[i], before[i], side.names);
            let Scenario { world: w, choice: c, from, until, end, .. } = &side.scenario;
            let slices = side.run.slices();
            let lost = |s: &Slice| s.answered().is_some_and(|a| a < WELL);
            measured! { facts, i, key, label;
                Cost "month" "Monthly bill ($)" => w.month(c).0, "", 0;
                Cost "year" "Annual cost with downtime ($)" => w.year(c).0, "", 0;
                Cost "busy" "Utilisation before the fault" => calm.busy() * 100.0, "%", 0;
                Performance "p99" "p99 read latency before the fault" => calm.reads_within(0.99).as_ms(), "ms", 0;
                Performance "scan_p99" "p99 ack latency before the fault" => calm.scan_times.quantile(0.99).as_ms(), "ms", 0;
                Performance "age" "p99 visibility lag before the fault" => calm.ages.quantile(0.99).as_ms(), "ms", 0;
                Failure "answered" "Read success rate during the fault" => t.answered() * 100.0, "%", 1;
                Failure "acknowledged" "Scans acknowledged during the fault" => t.acknowledged() * 100.0, "%", 1;
                Failure "bad_p99" "p99 read latency during the fault" => t.reads_within(0.99).as_ms(), "ms", 0;
                Failure "bad_busy" "Utilisation during the fault" => t.busy() * 100.0, "%", 0;
                Failure "bad_age" "p99 visibility lag during the fault" => t.ages.quantile(0.99).as_secs(), "s", 1;
                Failure "unanswered" "Recovery time for reads" => until_well(slices, from.as_secs(), lost), "s", 0;
                Failure "old" "Time views stay stale after the fault" => until_well(slices, until.as_secs(), not_current), "s", 0;
                Failure "stranded" "Stranded scans" => side.run.stranded(), "", 0;
            }
            // A run that ends too early, or shows nobody an answer or a scan, has no such number.
            let silent = [
                ("bad_p99", t.reads() >= 1.0 && t.none_answered()),
                ("bad_age", t.scans > 0 && t.ages.is_empty()),
                ("old", *end < *until + secs(10)),
            ];
            facts.retain(|f| !silent.iter().any(|(what, so)| *so && f.key == format!("{what}_{key}")));
            for (what, open) in [("unanswered", still(slices, lost)), ("old", still(slices, not_current))] {
                if let Some(fact) = facts.iter_mut().find(|f| open && f.key == format!("{what}_{key}")) {
                    fact.label = fact.label.replacen(", ", ", at least, ", 1);
                    *fact = fact.clone().note("at least");
                }
            }
        }
        facts
    }

    fn summary(&self, totals: [&Totals; 2]) -> String {
        let when = &self.reported.when;
        if totals.iter().any(|t| t.reads() < 1.0) {
            return format!("{when}, nothing has arrived yet.");
        }
        let says = |i: usize| {
            let t = totals[i];
            let shown = match t.ages.is_empty() {
                true => "made none of them visible".to_owned(),
                false => format!("had a p99 visibility lag of {}", time(t.ages.quantile(0.99))),
            };
            format!(
                "{} served {} of reads, acknowledged {} of scans and {shown}",
                self.sides[i].names.subject,
                number(t.answered() * 100.0, 1, "%"),
                number(t.acknowledged() * 100.0, 1, "%"),
            )
        };
        format!("{when}, {}; {}.", says(0), says(1))
    }

    fn table(&self, totals: [&Totals; 2]) -> Table {
        let row = |name: &str, f: &dyn Fn(&Totals) -> String| vec![name.to_owned(), f(totals[0]), f(totals[1])];
        let percent = |part: f64, digits: usize| number(part * 100.0, digits, "%");
        let time = |t: Time| match t >= secs(1) {
            true => number(t.as_secs(), 1, "s"),
            false => number(t.as_ms(), 0, "ms"),
        };
        let within = |t: &Totals, share: f64| match t.none_answered() {
            true => "none succeeded".to_owned(),
            false => time(t.reads_within(share)),
        };
        let mut rows = vec![
            row("reads per partition", &|t| number(t.reads(), 0, "")),
            row("read success rate", &|t| percent(t.answered(), 1)),
            row("cache hit rate", &|t| percent(t.hit_share(), 1)),
            row("p50 latency of successful reads", &|t| within(t, 0.5)),
            row("p99 latency of successful reads", &|t| within(t, 0.99)),
            row("scans acknowledged", &|t| percent(t.acknowledged(), 1)),
            row("p99 visibility lag", &|t| match t.ages.is_empty() {
                true => "none visible".to_owned(),
                false => time(t.ages.quantile(0.99)),
            }),
            row("utilisation", &|t| percent(t.busy(), 0)),
        ];
        let [a, b] = self.sides.each_ref().map(|s| &s.scenario);
        let mut paid = |what: &str, of: [f64; 2]| {
            let [a, b] = of.map(|dollars| number(dollars, 0, ""));
            rows.push(vec![format!("{what} ($/month)"), a, b]);
        };
        for ((_, what, a), (.., b)) in a.world.bill(&a.choice).into_iter().zip(b.world.bill(&b.choice)) {
            paid(what, [a.0, b.0]);
        }
        paid("total", [a, b].map(|s| s.world.month(&s.choice).0));
        let [one, other] = self.sides.each_ref().map(|s| s.names.legend.to_owned());
        Table { caption: self.reported.caption.clone(), head: vec!["".into(), one, other], rows }
    }
}
