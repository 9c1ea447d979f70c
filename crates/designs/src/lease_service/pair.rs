//! Two rules in the same incidents, side by side: what the lab and a replay draw.

use super::system::{Incident, System, SystemRun, Totals, Trouble};
use crate::beside::side_by_side;
use crate::lab::{Drawn, Fact, Table, View, measured};
use crate::playback::{Length, Stretch, Watched};
use figures::{About, Bars, SpaceTime, Span, number};
use sim::parts::ratio;
use sim::{Time, secs};

struct Side {
    name: &'static str,
    run: SystemRun,
}

/// Two rules and what is reported about them.
pub(super) struct Pair {
    sides: [Side; 2],
}

side_by_side!(done Pair::incidents_done, |s| s.name, |s| s.name);

/// Hours of incidents are nothing to watch, so the page's player gets the first few.
const WATCHED: f64 = 150.0;

impl Watched for Side {
    fn advance(&mut self, events: u64) -> bool {
        self.run.advance(events)
    }

    fn segment(&mut self, from: Time, until: Time) -> Stretch {
        self.run.segment(from, until)
    }

    fn length(&self) -> Length {
        let whole = self.run.length();
        Length { end: whole.end.min(WATCHED), ..whole }
    }
}

const LANES: [&str; 4] = ["first worker", "lock service", "second worker", "store"];

impl Pair {
    /// Both runs, each with the name of its rule.
    pub(super) fn new(sides: [(&'static str, SystemRun); 2]) -> Pair {
        Pair { sides: sides.map(|(name, run)| Side { name, run }) }
    }

    /// Both runs, for whoever watches their beginning.
    pub(super) fn beginning(&mut self) -> Vec<&mut dyn Watched> {
        self.sides.iter_mut().map(|side| side as _).collect()
    }

    fn incidents_done(&self) -> f64 {
        let [a, b] = self.sides.each_ref().map(|side| side.run.incidents().len());
        a.min(b) as f64 / self.sides[0].run.setup.incidents as f64
    }

    /// The incident that is drawn: the first in which most went wrong under the first rule, of those that are short enough to follow.
    fn telling(&self) -> Option<[Incident; 2]> {
        let [one, other] = self.sides.each_ref().map(|side| side.run.incidents());
        let term = self.sides[0].run.setup.term;
        let both = one.into_iter().zip(other).map(<[Incident; 2]>::from);
        both.min_by_key(|[i, other]| {
            let clear = (term + secs(5)..term + secs(20)).contains(&i.lasts);
            (!i.spoilt(), i.granted.is_none(), !clear, other.spoilt())
        })
    }

    /// What they show.
    pub(super) fn view(&self) -> View {
        let totals = self.sides.each_ref().map(|side| side.run.totals());
        let says = |i: usize| {
            let t = &totals[i];
            format!(
                "With “{}”, {} of incidents corrupt the list. On average, an incident causes {} of downtime, and {} orders are sent without the lease.",
                self.sides[i].name,
                number(t.spoilt_share(), 1, "%"),
                number(t.idle_each().as_secs(), 1, "s"),
                number(t.orders_each(), 1, "")
            )
        };
        let summary = format!("{} {}", says(0), says(1));
        let telling = self.telling();
        let mut drawn = Vec::new();
        for (i, key) in ["first", "second"].into_iter().enumerate() {
            let Side { name, run } = &self.sides[i];
            let incident = telling.map(|both| both[i]);
            let what = ["One incident, chosen to show what can go wrong", "The same incident"][i];
            let told = incident
                .as_ref()
                .map_or_else(|| "No incident has finished yet.".into(), told);
            let about = About::new(format!("lab-09-{key}"), format!("One incident, with “{name}”"), &told);
            let figure = SpaceTime::new(about, &LANES);
            let figure = match incident {
                Some(incident) => diagram(figure, &run.setup, &incident),
                None => figure.window(0.0, 30.0),
            };
            drawn.push(Drawn::new(key, format!("{what}, with “{name}”. {told}"), figure));
        }
        let about = About::new(
            "lab-09-spoilt",
            "Incidents that corrupt the list, with each policy",
            &summary,
        );
        let bars = (0..2).fold(Bars::new(about, "%"), |bars, i| {
            bars.bar(self.sides[i].name, totals[i].spoilt_share())
        });
        drawn.push(Drawn::new(
            "spoilt",
            "Incidents in which the store accepted a late write.",
            bars,
        ));
        View { charts: drawn, facts: self.facts(&totals), table: self.table(&totals), summary }
    }

    fn facts(&self, totals: &[Totals; 2]) -> Vec<Fact> {
        let mut facts = Vec::new();
        for (i, (key, t)) in ["chosen", "other"].into_iter().zip(totals).enumerate() {
            measured! { facts, i, key, self.sides[i].name;
                Failure "spoilt" "Incidents that corrupt the list" => t.spoilt_share(), "%", 1;
                Failure "handed_over" "Incidents with a failover" => 100.0 * ratio(t.handed_over, t.incidents), "%", 0;
                Performance "idle" "Downtime per incident" => t.idle_each().as_secs(), "s", 1;
                Cost "orders" "Orders without the lease per incident" => t.orders_each(), "", 2;
            }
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
                row("with a corrupted list", |t| t.spoilt),
                row("orders without the lease", |t| t.orders),
            ],
        }
    }
}

/// An incident in words.
pub(super) fn told(i: &Incident) -> String {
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
            let fate = if late.taken { "accepted" } else { "rejected" };
            format!(
                "a write from the first worker arrived at {} and was {fate}",
                at(late.arrived)
            )
        },
    );
    format!("The second worker read the list at {} and {writes}; {late}.", at(read))
}

/// An incident with the few messages that decide it.
fn diagram(figure: SpaceTime, system: &System, i: &Incident) -> SpaceTime {
    let s = |time: Time| (time - i.begins).as_secs();
    let (strikes, over, way) = (s(i.strikes), s(i.strikes + i.lasts), system.network.as_secs());
    let last = [i.wrote, i.late.map(|late| late.arrived)].into_iter().flatten().map(s);
    let end = last.fold(over, f64::max) + 3.0;
    let mut figure = figure
        .window(0.0, end)
        .span(0, 0.0, s(i.stopped).min(end), Span::Leads, "active");
    figure = match system.trouble {
        Trouble::Pause => figure.span(0, strikes, over, Span::Stopped, "paused"),
        Trouble::Crash => figure.span(0, strikes, end, Span::Down, "crashed"),
        Trouble::Away => figure.span(1, strikes, over, Span::Down, "no leader"),
        Trouble::Cut => figure.mark(0, strikes, "partitioned").mark(0, over, "reconnected"),
        Trouble::Held => figure.mark(0, strikes, "delay begins"),
    };
    let Some(granted) = i.granted.map(s) else {
        return figure.span(1, 0.0, end, Span::Leads, "lease 1");
    };
    figure = figure
        .span(1, 0.0, s(i.renewed + system.term), Span::Leads, "lease 1")
        .span(1, granted, end, Span::Leads, "lease 2")
        .message(0, s(i.renewed) - way, 1, Some(s(i.renewed)), "last renewal")
        .message(1, granted, 2, Some(granted + way), "");
    if let Some(read) = i.read.map(s) {
        figure = figure.message(2, read - way, 3, Some(read), "read");
    }
    if let Some(wrote) = i.wrote.map(s) {
        figure = figure
            .span(2, wrote, end, Span::Leads, "active")
            .message(2, wrote - way, 3, Some(wrote), "write 2");
    }
    match i.late {
        Some(late) => figure
            .message(0, s(late.sent), 3, Some(s(late.arrived)), "write 1")
            .mark(3, s(late.arrived), if late.taken { "accepted" } else { "rejected" }),
        None => figure,
    }
}
