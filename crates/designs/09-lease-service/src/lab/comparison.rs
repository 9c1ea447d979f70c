//! Presents two policies in the same incidents, for the lab and for replays.

use crate::model::system::{Incident, IncidentKind, System, SystemRun, Totals};
use design_kit::comparison::Side;
use design_kit::lab::{Chart, Column, Fact, Table, View};
use design_kit::playback::Playable;
use design_kit::replay::Layout;
use design_kit::{Axis, Comparison};
use figures::{About, Bars, SpaceTime, Span, number};
use sim::parts::ratio;
use sim::{Time, secs};

const LANES: [&str; 4] = ["first worker", "lock service", "second worker", "store"];

/// Two policies, run on the same incidents.
pub struct Pair {
    sides: [Side<SystemRun>; 2],
}

impl Comparison for Pair {
    fn runs(&mut self) -> [&mut dyn Playable; 2] {
        self.sides.each_mut().map(|side| &mut *side.run as &mut dyn Playable)
    }

    fn names(&self) -> [&'static str; 2] {
        self.sides.each_ref().map(|side| side.name)
    }

    fn progress(&self) -> f64 {
        let [first, second] = self.sides.each_ref().map(|side| side.run.incidents().len());
        first.min(second) as f64 / self.sides[0].run.system.incidents as f64
    }

    /// A run covers hours, so only its first few incidents are animated.
    fn animation_limit(&self) -> f64 {
        150.0
    }

    fn view(&self) -> View {
        let totals = self.sides.each_ref().map(|side| side.run.totals());
        let summary = self.summaries(&totals).join(" ");
        let example = self.example_incident();
        let mut charts = Vec::new();
        for (i, key) in ["first", "second"].into_iter().enumerate() {
            let Side { name, run } = &self.sides[i];
            let incident = example.map(|both| both[i]);
            let what = ["One incident, chosen to show what can go wrong", "The same incident"][i];
            let story = incident
                .as_ref()
                .map_or_else(|| "No incident has finished yet.".into(), describe);
            let about = About::new(format!("lab-09-{key}"), format!("One incident, with “{name}”"), &story);
            let figure = SpaceTime::new(about, &LANES);
            let figure = match incident {
                Some(incident) => diagram(figure, &run.system, &incident),
                None => figure.window(0.0, 30.0),
            };
            charts.push(Chart::new(key, format!("{what}, with “{name}”. {story}"), figure));
        }
        let about = About::new(
            "lab-09-spoilt",
            "Incidents that corrupt the list, with each policy",
            &summary,
        );
        let bars = (0..2).fold(Bars::new(about, "%"), |bars, i| {
            bars.bar(self.sides[i].name, totals[i].corrupted_percent())
        });
        charts.push(Chart::new(
            "spoilt",
            "Incidents in which the store accepted a late write.",
            bars,
        ));
        View { charts, facts: self.facts(&totals), table: self.table(&totals), summary }
    }

    fn replay_layout(&self) -> Layout {
        let totals = self.sides.each_ref().map(|side| side.run.totals());
        Layout::new(self.summaries(&totals))
            .own_charts(0, &["first"])
            .own_charts(1, &["second"])
    }
}

impl Pair {
    /// Pairs two runs.
    pub fn new(sides: [Side<SystemRun>; 2]) -> Pair {
        Pair { sides }
    }

    /// Runs both sides to the end.
    pub(crate) fn finish(self) -> Pair {
        Pair::new(self.sides.map(|Side { name, run }| Side { name, run: run.finish() }))
    }

    /// Picks the incident to draw: the first policy's worst one, preferring those that are short enough to follow
    /// and end differently with the second policy.
    pub(crate) fn example_incident(&self) -> Option<[Incident; 2]> {
        let [first, second] = self.sides.each_ref().map(|side| side.run.incidents());
        let term = self.sides[0].run.system.lease_duration;
        let both = first.into_iter().zip(second).map(<[Incident; 2]>::from);
        both.min_by_key(|[first, second]| {
            let is_readable = (term + secs(5)..term + secs(20)).contains(&first.fault_duration);
            (
                !first.is_corrupted(),
                first.granted.is_none(),
                !is_readable,
                first.is_corrupted() == second.is_corrupted(),
            )
        })
    }

    fn summaries(&self, totals: &[Totals; 2]) -> [String; 2] {
        [0, 1].map(|i| {
            let t = &totals[i];
            format!(
                "With “{}”, {} of incidents corrupt the list. On average, an incident causes {} of \
                 downtime, and {} orders are sent without the lease.",
                self.sides[i].name,
                number(t.corrupted_percent(), 1, "%"),
                number(t.downtime_per_incident().as_secs(), 1, "s"),
                number(t.orders_per_incident(), 1, "")
            )
        })
    }

    fn facts(&self, totals: &[Totals; 2]) -> Vec<Fact> {
        let mut facts = Vec::new();
        for (i, t) in totals.iter().enumerate() {
            let (corrupted, failovers) = (t.corrupted_percent(), 100.0 * ratio(t.handed_over, t.incidents));
            let rows = [
                (
                    Axis::Failure,
                    Fact::new("spoilt", "Incidents that corrupt the list", corrupted, "%", 1),
                ),
                (
                    Axis::Failure,
                    Fact::new("handed_over", "Incidents with a failover", failovers, "%", 0),
                ),
                (
                    Axis::Performance,
                    Fact::new(
                        "idle",
                        "Downtime per incident",
                        t.downtime_per_incident().as_secs(),
                        "s",
                        1,
                    ),
                ),
                (
                    Axis::Cost,
                    Fact::new(
                        "orders",
                        "Orders without the lease per incident",
                        t.orders_per_incident(),
                        "",
                        2,
                    ),
                ),
            ];
            let column = Column::new(i, self.sides[i].name);
            facts.extend(rows.map(|(axis, fact)| column.fact(axis, fact)));
        }
        facts
    }

    fn table(&self, totals: &[Totals; 2]) -> Table {
        let row = |what: &str, of: fn(&Totals) -> u64| {
            let [a, b] = totals.each_ref().map(|t| number(of(t) as f64, 0, ""));
            vec![what.into(), a, b]
        };
        Table {
            caption: "All incidents".into(),
            head: ["", self.sides[0].name, self.sides[1].name].map(String::from).into(),
            rows: vec![
                row("incidents", |t| t.incidents),
                row("with a failover", |t| t.handed_over),
                row("with a corrupted list", |t| t.corrupted),
                row("orders without the lease", |t| t.orders),
            ],
        }
    }
}

/// Describes an incident in a sentence.
pub(crate) fn describe(i: &Incident) -> String {
    let at = |time: Time| format!("{:.1} s", (time - i.begins).as_secs());
    let Some(read) = i.read else {
        return "The first worker kept the lease.".into();
    };
    let writes = i.wrote.map_or_else(
        || "never completed a write".into(),
        |wrote| format!("started writing at {}", at(wrote)),
    );
    let late = i.late.map_or_else(
        || "no write from the first worker arrived after that read".into(),
        |late| {
            let fate = if late.accepted { "accepted" } else { "rejected" };
            format!(
                "a write from the first worker arrived at {} and was {fate}",
                at(late.arrived)
            )
        },
    );
    format!("The second worker read the list at {} and {writes}; {late}.", at(read))
}

/// Draws an incident's timeline, with only the messages that decide its outcome.
fn diagram(figure: SpaceTime, system: &System, i: &Incident) -> SpaceTime {
    let s = |time: Time| (time - i.begins).as_secs();
    let (fault_start, over, latency) = (
        s(i.fault_start),
        s(i.fault_start + i.fault_duration),
        system.network.as_secs(),
    );
    let last = [i.wrote, i.late.map(|late| late.arrived)].into_iter().flatten().map(s);
    let end = last.fold(over, f64::max) + 3.0;
    let mut figure = figure
        .window(0.0, end)
        .span(0, 0.0, s(i.stopped).min(end), Span::Leads, "active");
    figure = match system.fault {
        IncidentKind::Pause => figure.span(0, fault_start, over, Span::Stopped, "paused"),
        IncidentKind::Crash => figure.span(0, fault_start, end, Span::Down, "crashed"),
        IncidentKind::Outage => figure.span(1, fault_start, over, Span::Down, "no leader"),
        IncidentKind::Partition => figure.mark(0, fault_start, "partitioned").mark(0, over, "reconnected"),
        IncidentKind::Delay => figure.mark(0, fault_start, "delay begins"),
    };
    let Some(granted) = i.granted.map(s) else {
        return figure.span(1, 0.0, end, Span::Leads, "lease 1");
    };
    figure = figure
        .span(1, 0.0, s(i.renewed + system.lease_duration), Span::Leads, "lease 1")
        .span(1, granted, end, Span::Leads, "lease 2")
        .message(0, s(i.renewed) - latency, 1, Some(s(i.renewed)), "last renewal")
        .message(1, granted, 2, Some(granted + latency), "");
    if let Some(read) = i.read.map(s) {
        figure = figure.message(2, read - latency, 3, Some(read), "read");
    }
    if let Some(wrote) = i.wrote.map(s) {
        figure =
            figure
                .span(2, wrote, end, Span::Leads, "active")
                .message(2, wrote - latency, 3, Some(wrote), "write 2");
    }
    match i.late {
        Some(late) => figure
            .message(0, s(late.sent), 3, Some(s(late.arrived)), "write 1")
            .mark(3, s(late.arrived), if late.accepted { "accepted" } else { "rejected" }),
        None => figure,
    }
}
