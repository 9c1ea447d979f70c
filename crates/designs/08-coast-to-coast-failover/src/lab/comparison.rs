//! Presents two policies under the same faults, for the lab and for replays.

mod diagrams;

use crate::lab::format::{hours_of, page_time, seconds, writes};
use crate::model::rules::NeverPromote;
use crate::model::system::{FailoverRun, Outcome, PolicyOf, Setup};
use design_kit::comparison::progress_until;
use design_kit::lab::{Chart, Column, Fact, Table, View};
use design_kit::playback::Playable;
use design_kit::replay::{EVENTS, Layout, sentence};
use design_kit::{Axis, Comparison};
use figures::number;
use sim::{Trace, secs};

pub(crate) use diagrams::histories;

/// The names of one side.
struct Names {
    /// The heading of its column.
    column: &'static str,
    /// The suffix of its facts' labels.
    label: &'static str,
    /// The phrase for it at the start of a sentence.
    opening: String,
    /// The phrase for it inside a sentence.
    within: String,
}

fn describe(names: &Names, outcome: &Outcome) -> String {
    let promoted = match outcome.promotions {
        0 => "there was no promotion".to_owned(),
        1 => "the West was promoted once".to_owned(),
        n => format!("the primary changed {n} times"),
    };
    format!(
        "{}, {promoted}. Write downtime was {}, with {} stranded and {} of repair.",
        names.opening,
        seconds(outcome.downtime()),
        writes(outcome.stranded_per_run()),
        hours_of(outcome.repair()),
    )
}

/// Two policies and their runs.
pub(crate) struct Pair {
    names: [Names; 2],
    runs: [FailoverRun; 2],
    /// The first run's trace, once both runs have finished.
    trace: Option<Trace>,
}

impl Comparison for Pair {
    fn runs(&mut self) -> [&mut dyn Playable; 2] {
        self.runs.each_mut().map(|run| &mut **run as &mut dyn Playable)
    }

    fn names(&self) -> [&'static str; 2] {
        self.names.each_ref().map(|names| names.column)
    }

    fn fact_names(&self) -> [&'static str; 2] {
        self.names.each_ref().map(|names| names.label)
    }

    fn progress(&self) -> f64 {
        progress_until(
            self.runs.each_ref().map(|run| run.now()),
            self.runs[0].setup.end + secs(1),
        )
    }

    /// Also takes the first run's trace once both runs have finished.
    fn advance(&mut self, events: u64) -> bool {
        let more = self.runs.each_mut().map(|run| run.advance(events.div_ceil(2)));
        let running = more[0] || more[1];
        if !running && self.trace.is_none() {
            self.trace = Some(self.runs[0].sim.take_trace());
        }
        running
    }

    fn view(&self) -> View {
        let both = self.runs.each_ref().map(|run| run.outcome());
        let [one, two] = &self.names;
        let mut charts = vec![
            Chart::new(
                "histories",
                format!(
                    "When each coast accepted writes, {}. Hatching marks writes that only the old primary has, and \
                     the period in which the two histories diverged.",
                    one.within
                ),
                histories(&self.runs[0], "lab-08-histories", one.label),
            ),
            Chart::new(
                "waiting",
                format!("The same timeline, {}.", two.within),
                histories(&self.runs[1], "lab-08-waiting", two.label),
            ),
        ];
        if let Some(trace) = &self.trace {
            let caption = format!(
                "Messages between the databases and orchestrators (“orch.”) around the failover decision, {}. A cross \
                 marks a lost message.",
                one.within
            );
            charts.push(Chart::new(
                EVENTS,
                caption,
                diagrams::decision(&self.runs[0], trace, "lab-08-decision"),
            ));
        }
        View { summary: self.summary(&both), charts, facts: self.facts(&both), table: self.table(&both) }
    }

    fn replay_layout(&self) -> Layout {
        let summaries = [0, 1].map(|i| {
            let outcome = self.runs[i].outcome();
            let mut summary = describe(&self.names[i], &outcome);
            if self.serves_no_pages(&outcome) {
                summary += " The run ended with no pages being served.";
            }
            summary
        });
        Layout::new(summaries)
            .own_charts(0, &["histories", EVENTS])
            .own_charts(1, &["waiting"])
    }
}

impl Pair {
    /// Compares a policy with waiting for an operator. `name` completes "with …", as in "with your timeouts".
    pub(crate) fn beside_waiting(setup: &Setup, name: &'static str, policy: PolicyOf<'_>, seed: u64) -> Pair {
        let mut pair = Pair::new(setup, [(name, policy), ("", &|| Box::new(NeverPromote))], seed);
        pair.names[1] = Names {
            column: "wait for an operator",
            label: "waiting for an operator",
            opening: "When waiting for an operator".into(),
            within: "when waiting for an operator".into(),
        };
        pair
    }

    /// Compares two policies. The first one's failover decision is drawn.
    pub(crate) fn new(setup: &Setup, sides: [(&'static str, PolicyOf<'_>); 2], seed: u64) -> Pair {
        let names = sides.map(|(name, _)| {
            let with = format!("with {name}");
            Names { column: name, label: name, opening: sentence(&with), within: with }
        });
        let mut runs = sides.map(|(_, policy)| FailoverRun::new(setup, policy, seed));
        runs[0].sim.trace(true);
        Pair { names, runs, trace: None }
    }

    fn facts(&self, both: &[Outcome; 2]) -> Vec<Fact> {
        let mut facts = Vec::new();
        for (side, (o, key)) in both.iter().zip(["chosen", "wait"]).enumerate() {
            let column = Column { index: side, key, name: self.names[side].label };
            let fact = Fact::new(
                "down",
                "Write downtime, weighted by share of writes",
                o.downtime().as_secs(),
                "s",
                1,
            );
            facts.push(column.fact(Axis::Failure, fact).short("Write downtime"));
            let fact = Fact::new("stranded", "Stranded writes", o.stranded_per_run(), "", 0);
            facts.push(column.fact(Axis::Failure, fact));
            let fact = Fact::new(
                "both",
                "Time with both coasts accepting writes",
                o.longest_overlap.as_secs(),
                "s",
                1,
            );
            facts.push(column.fact(Axis::Failure, fact).short("Writes on both coasts"));
            let fact = Fact::new("lost", "Acknowledged writes lost in a crash", o.lost as f64, "", 0);
            facts.push(column.fact(Axis::Failure, fact).short("Writes lost in a crash"));
            let fact = Fact::new("promotions", "Promotions", o.promotions_per_run(), "", 0);
            facts.push(column.fact(Axis::Failure, fact));
            let fact = Fact::new("repair", "Repair time", o.repair(), "h", 1);
            facts.push(column.fact(Axis::Cost, fact));
            // Page latency is undefined if no primary responded.
            if let Some(page) = o.page_east(true) {
                let fact = Fact::new("page_east", "Final page latency in the East", page.as_ms(), "ms", 0);
                facts.push(column.fact(Axis::Performance, fact));
            }
            if let Some(page) = o.page_west(true) {
                let fact = Fact::new("page_west", "Final page latency in the West", page.as_ms(), "ms", 0);
                facts.push(column.fact(Axis::Performance, fact));
            }
            if let Some(page) = o.page(true) {
                let fact = Fact::new("page", "Final mean page latency", page.as_ms(), "ms", 0);
                facts.push(column.fact(Axis::Performance, fact));
            }
        }
        facts
    }

    fn summary(&self, [chosen, other]: &[Outcome; 2]) -> String {
        if chosen.offered == 0 || other.offered == 0 {
            return "No writes have been sent yet.".into();
        }
        let [one, two] = &self.names;
        let summary = format!(
            "{} {}, write downtime was {}, with {} stranded.",
            describe(one, chosen),
            two.opening,
            seconds(other.downtime()),
            writes(other.stranded_per_run()),
        );
        let whose = match (self.serves_no_pages(chosen), self.serves_no_pages(other)) {
            (false, false) => return summary,
            (true, true) => "with either policy",
            (true, false) => &one.within,
            (false, true) => &two.within,
        };
        format!("{summary} The run ended with no pages being served {whose}.")
    }

    fn serves_no_pages(&self, outcome: &Outcome) -> bool {
        self.trace.is_some() && outcome.page_east(true).is_none() && outcome.page_west(true).is_none()
    }

    fn table(&self, both: &[Outcome; 2]) -> Table {
        let row = |name: &str, f: fn(&Outcome) -> String| vec![name.to_owned(), f(&both[0]), f(&both[1])];
        Table {
            caption: "Results for each policy over the whole run".into(),
            head: vec!["".into(), self.names[0].column.into(), self.names[1].column.into()],
            rows: vec![
                row("writes sent", |o| number(o.offered as f64, 0, "")),
                row("write downtime (weighted)", |o| seconds(o.downtime())),
                row("stranded writes", |o| number(o.stranded_per_run(), 0, "")),
                row("time with both coasts accepting writes", |o| seconds(o.longest_overlap)),
                row("writes lost in a crash", |o| number(o.lost as f64, 0, "")),
                row("promotions", |o| number(o.promotions_per_run(), 0, "")),
                row("damage score (1 per failed write, 5 per stranded write)", |o| {
                    number(o.damage(), 0, "")
                }),
                row("repair time", |o| hours_of(o.repair())),
                row("final page latency in the East", |o| page_time(o.page_east(true))),
                row("final page latency in the West", |o| page_time(o.page_west(true))),
            ],
        }
    }
}
