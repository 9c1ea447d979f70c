//! Two policies in the same troubles, side by side: what the lab and a replay draw.

mod draw;

use super::rules::NeverPromote;
use super::system::{FailoverRun, Outcome, PolicyOf, Setup};
use super::words::{hours_of, page_time, seconds, writes};
use crate::lab::{Drawn, Fact, Table, View, measured};
use crate::playback::Watched;
use crate::replay::{EVENTS, Shown, sentence};
pub(super) use draw::histories;
use figures::number;
use sim::{Trace, secs};

/// What a side is called.
struct Names {
    /// Over its column, and behind the labels of its facts.
    column: &'static str,
    label: &'static str,
    /// At the beginning of a sentence, within one, and under a figure.
    opening: String,
    within: String,
    captioned: String,
}

/// Two policies and their runs.
pub(super) struct Pair {
    names: [Names; 2],
    runs: [FailoverRun; 2],
    /// What was said between the parts in the first run, once both are over.
    trace: Option<Trace>,
}

impl Pair {
    /// A policy, made afresh for each orchestrator and called by what it has (`your timeouts`), beside waiting for a person. Its decision is
    /// drawn.
    pub(super) fn beside_waiting(setup: &Setup, name: &'static str, policy: PolicyOf<'_>, seed: u64) -> Pair {
        let mut pair = Pair::new(setup, [(name, policy), ("", &|| Box::new(NeverPromote))], seed);
        pair.names[1] = Names {
            column: "wait for an operator",
            label: "waiting for an operator",
            opening: "When waiting for an operator".into(),
            within: "when waiting for an operator".into(),
            captioned: "when waiting for an operator".into(),
        };
        pair
    }

    /// Two such policies.
    pub(super) fn new(setup: &Setup, sides: [(&'static str, PolicyOf<'_>); 2], seed: u64) -> Pair {
        let names = sides.map(|(name, _)| {
            let with = format!("with {name}");
            Names { column: name, label: name, opening: sentence(&with), within: with.clone(), captioned: with }
        });
        let mut runs = sides.map(|(_, policy)| FailoverRun::new(setup, policy, seed));
        runs[0].sim.trace(true);
        Pair { names, runs, trace: None }
    }

    /// Goes on for about `events` events; false when both runs are over.
    pub(super) fn advance(&mut self, events: u64) -> bool {
        let more = self.runs.each_mut().map(|run| run.advance(events.div_ceil(2)));
        let running = more[0] || more[1];
        if !running && self.trace.is_none() {
            self.trace = Some(self.runs[0].sim.take_trace());
        }
        running
    }

    /// Share of the run that both have come through.
    pub(super) fn so_far(&self) -> f64 {
        let [a, b] = &self.runs;
        a.now().min(b.now()).as_secs() / (a.setup.end + secs(1)).as_secs()
    }

    /// Both runs, for whoever watches.
    pub(super) fn watched(&mut self) -> Vec<&mut dyn Watched> {
        self.runs.iter_mut().map(|run| run as _).collect()
    }

    /// What they show in a replay, at the end.
    pub(super) fn shown(mut self) -> Shown {
        crate::playback::record_if_capturing(&mut self.watched());
        while self.advance(1 << 20) {}
        let names = self.names.each_ref();
        crate::replay::shown(&self.view(), names.map(|n| n.column), names.map(|n| n.label))
    }

    /// What they show.
    pub(super) fn view(&self) -> View {
        let both = self.runs.each_ref().map(|run| run.outcome());
        let [one, two] = &self.names;
        let mut drawn = vec![
            Drawn::new(
                "histories",
                format!(
                    "When each coast accepted writes, {}. Hatching marks writes that only the old primary has, and the period in which the two histories diverged.",
                    one.captioned
                ),
                histories(&self.runs[0], "lab-08-histories", one.label),
            ),
            Drawn::new(
                "waiting",
                format!("The same timeline, {}.", two.captioned),
                histories(&self.runs[1], "lab-08-waiting", two.label),
            ),
        ];
        if let Some(trace) = &self.trace {
            let caption = format!(
                "Messages between the databases and orchestrators (“orch.”) around the failover decision, {}. A cross marks a lost message.",
                one.captioned
            );
            drawn.push(Drawn::new(
                EVENTS,
                caption,
                draw::decision(&self.runs[0], trace, "lab-08-decision"),
            ));
        }
        View {
            summary: self.summary(&both),
            charts: drawn,
            facts: self.facts(&both),
            table: self.table(&both),
        }
    }

    fn facts(&self, both: &[Outcome; 2]) -> Vec<Fact> {
        let mut facts = Vec::new();
        for (side, (o, key)) in both.iter().zip(["chosen", "wait"]).enumerate() {
            let name = self.names[side].label;
            measured! { facts, side, key, name;
                Failure "down" "Write downtime, weighted by share of writes", "Write downtime" => o.down().as_secs(), "s", 1;
                Failure "stranded" "Stranded writes" => o.stranded_each(), "", 0;
                Failure "both" "Time with both coasts accepting writes", "Writes on both coasts" => o.both.as_secs(), "s", 1;
                Failure "lost" "Acknowledged writes lost in a crash", "Writes lost in a crash" => o.lost as f64, "", 0;
                Failure "promotions" "Promotions" => o.promotions_each(), "", 0;
                Cost "repair" "Repair time" => o.repair(), "h", 1;
            }
            // Where no primary answers there is no page to give the time of.
            if let Some(page) = o.page_east(true) {
                measured! { facts, side, key, name; Performance "page_east" "Final page latency in the East" => page.as_ms(), "ms", 0; }
            }
            if let Some(page) = o.page_west(true) {
                measured! { facts, side, key, name; Performance "page_west" "Final page latency in the West" => page.as_ms(), "ms", 0; }
            }
            if let Some(page) = o.page(true) {
                measured! { facts, side, key, name; Performance "page" "Final mean page latency" => page.as_ms(), "ms", 0; }
            }
        }
        facts
    }

    fn summary(&self, [chosen, other]: &[Outcome; 2]) -> String {
        if chosen.offered == 0 || other.offered == 0 {
            return "No writes have been sent yet.".into();
        }
        let promoted = match chosen.promotions {
            0 => "there was no promotion".to_owned(),
            1 => "the West was promoted once".to_owned(),
            n => format!("the primary changed {n} times"),
        };
        let [one, two] = &self.names;
        let said = format!(
            "{}, {promoted}. Write downtime was {}, with {} stranded and {} of repair. {}, write downtime was {}, with {} stranded.",
            one.opening,
            seconds(chosen.down()),
            writes(chosen.stranded_each()),
            hours_of(chosen.repair()),
            two.opening,
            seconds(other.down()),
            writes(other.stranded_each()),
        );
        let silent = |o: &Outcome| self.trace.is_some() && o.page_east(true).is_none() && o.page_west(true).is_none();
        let whose = match (silent(chosen), silent(other)) {
            (false, false) => return said,
            (true, true) => "with either policy",
            (true, false) => &one.within,
            (false, true) => &two.within,
        };
        format!("{said} The run ended with no pages being served {whose}.")
    }

    fn table(&self, both: &[Outcome; 2]) -> Table {
        let row = |name: &str, f: fn(&Outcome) -> String| vec![name.to_owned(), f(&both[0]), f(&both[1])];
        Table {
            caption: "Results for each policy over the whole run".into(),
            head: vec!["".into(), self.names[0].column.into(), self.names[1].column.into()],
            rows: vec![
                row("writes sent", |o| number(o.offered as f64, 0, "")),
                row("write downtime (weighted)", |o| seconds(o.down())),
                row("stranded writes", |o| number(o.stranded_each(), 0, "")),
                row("time with both coasts accepting writes", |o| seconds(o.both)),
                row("writes lost in a crash", |o| number(o.lost as f64, 0, "")),
                row("promotions", |o| number(o.promotions_each(), 0, "")),
                row("damage score (1 per failed write, 5 per stranded write)", |o| {
                    number(o.hurt(), 0, "")
                }),
                row("repair time", |o| hours_of(o.repair())),
                row("final page latency in the East", |o| page_time(o.page_east(true))),
                row("final page latency in the West", |o| page_time(o.page_west(true))),
            ],
        }
    }
}
