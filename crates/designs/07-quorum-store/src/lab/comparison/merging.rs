//! Presents two runs of the same basket updates, for replays and for the lab.

use crate::lab::format::fraction;
use crate::model::system::{Merged, StoreRun};
use design_kit::lab::{Chart, Column, Fact, Table, View};
use design_kit::playback::Playable;
use design_kit::replay::{Layout, Replay};
use design_kit::{Axis, Comparison};
use figures::{About, Bars, number};

/// The lab's two configurations, with the basket workload.
pub(crate) struct BasketPair {
    names: [&'static str; 2],
    runs: [StoreRun; 2],
    /// Zero until both runs have finished, because only the final merge shows which items are lost.
    results: [Merged; 2],
}

impl BasketPair {
    pub(crate) fn new(sides: [(&'static str, StoreRun); 2]) -> BasketPair {
        BasketPair {
            names: sides.each_ref().map(|(name, _)| *name),
            runs: sides.map(|(_, run)| run),
            results: Default::default(),
        }
    }
}

impl Comparison for BasketPair {
    fn runs(&mut self) -> [&mut dyn Playable; 2] {
        self.runs.each_mut().map(|run| &mut **run as &mut dyn Playable)
    }

    fn names(&self) -> [&'static str; 2] {
        self.names
    }

    fn progress(&self) -> f64 {
        self.runs[0].share_done().min(self.runs[1].share_done())
    }

    fn advance(&mut self, events: u64) -> bool {
        let running = self.runs().map(|run| run.advance(events.div_ceil(2))).contains(&true);
        if !running {
            self.results = self.runs.each_mut().map(StoreRun::merged);
        }
        running
    }

    fn view(&self) -> View {
        let mut view = view(self.names, &self.results);
        // These come first, because a lab whose usual headline is missing shows its first fact.
        for (side, merged) in self.results.iter().enumerate() {
            let fact = Fact::new("lost_items", "Number of items lost", merged.lost as f64, "", 0);
            view.facts
                .insert(side, Column::new(side, self.names[side]).fact(Axis::Failure, fact));
        }
        view
    }

    fn replay_layout(&self) -> Layout {
        Layout::new([0, 1].map(|i| describe(self.names[i], &self.results[i])))
    }
}

/// Presents the learner's run, and then a built-in policy's.
pub(crate) fn replay(names: [&'static str; 2], both: &[Merged; 2]) -> Replay {
    let yours = &both[0];
    let lead = if yours.lost == 0 && yours.resurrected > 0 {
        "back"
    } else {
        "lost"
    };
    let layout = Layout::new([0, 1].map(|i| describe(names[i], &both[i]))).lead_with(lead);
    layout.apply(view(names, both), names, names)
}

fn describe(name: &str, m: &Merged) -> String {
    let [lost, resurrected, repairs] = [m.lost(), m.resurrected(), m.repairs_per_read()].map(fraction);
    format!(
        "With {name}, {lost} of added items were lost, {resurrected} of removed items were resurrected, and the \
         repair rate was {repairs} of reads."
    )
}

fn view(names: [&'static str; 2], both: &[Merged; 2]) -> View {
    let mut facts = Vec::new();
    for (side, m) in both.iter().enumerate() {
        let column = Column::new(side, names[side]);
        let fact = Fact::new("repairs", "Repair rate", 100.0 * m.repairs_per_read(), "%", 2);
        facts.push(column.fact(Axis::Cost, fact));
        let fact = Fact::new("lost", "Items lost", 100.0 * m.lost(), "%", 2);
        facts.push(column.fact(Axis::Failure, fact));
        let fact = Fact::new("back", "Items resurrected", 100.0 * m.resurrected(), "%", 2);
        facts.push(column.fact(Axis::Failure, fact));
        let fact = Fact::new("behind", "Replicas out of date", 100.0 * m.out_of_date(), "%", 2);
        facts.push(column.fact(Axis::Failure, fact));
    }
    let [yours, other] = names;
    let summary = [0, 1].map(|i| describe(names[i], &both[i])).join(" ");
    let bars = |id: &str, title: &str, of: fn(&Merged) -> f64| {
        let bars = Bars::new(About::new(id, title, summary.clone()), "%");
        bars.bar(yours, 100.0 * of(&both[0])).bar(other, 100.0 * of(&both[1]))
    };
    let lost = bars("replay-07-lost", "Items lost", Merged::lost);
    let resurrected = bars("replay-07-back", "Items resurrected", Merged::resurrected);
    let count = |n: u64| number(n as f64, 0, "");
    let row = |what: &str, of: fn(&Merged) -> u64| vec![what.to_owned(), count(of(&both[0])), count(of(&both[1]))];
    View {
        charts: vec![
            Chart::new("lost", "Added items that are missing at the end.", lost),
            Chart::new("back", "Removed items that are present at the end.", resurrected),
        ],
        facts,
        table: Table {
            caption: "Operations and their outcomes".into(),
            head: vec![String::new(), yours.into(), other.into()],
            rows: vec![
                row("updates attempted", |m| m.changes),
                row("successful updates", |m| m.succeeded),
                row("items added and never removed", |m| m.adds),
                row("of these, lost", |m| m.lost),
                row("items removed", |m| m.removes),
                row("of these, resurrected", |m| m.resurrected),
                row("reads", |m| m.reads),
                row("repairs sent", |m| m.repairs),
                row("replicas out of date at the end", |m| m.out_of_date),
            ],
        },
        summary,
    }
}
