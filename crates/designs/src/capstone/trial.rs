//! One choice in one situation: the pooled runs, and this design's objectives by name.

use super::FOLDER;
use super::lab::typed;
use super::pair::{Names, Pair, Reported, part, share, time};
use super::sizing::{Choice, Fault, Proposal, World, on_the_table};
use super::system::{DURING, PartitionRun, Scenario, Totals};
use crate::judged::{self, Runs, objectives};
use crate::replay::{Shown, sentence};
use judge::Percent;
use judge::replay::Lab;
use judge::trial::{Objective, Unfit};
use judge::worksheet::Axis;
use sim::Time;

impl Evidence {
    /// The choice, and the world that it is for.
    pub fn chosen(&self) -> (&World, &Choice) {
        (&self.situation.system.world, &self.situation.system.choice)
    }

    /// The bill of a month, as a share of proposal B's.
    fn bill_beside_b(&self) -> Percent {
        let ([_, b], (world, choice)) = (on_the_table(), self.chosen());
        Percent::of(world.month(choice).0 / world.month(&b).0)
    }

    /// What goes wrong.
    pub fn fault(&self) -> Fault {
        self.situation.system.fault
    }

    /// Does anything go wrong?
    pub fn bad_hour(&self) -> bool {
        self.fault() != Fault::Nothing
    }

    /// Share of the machines' time that this choice's load asks for after a loss, with the caches as they then are or kept warm.
    pub fn asked(&self, fault: Fault, warm: bool) -> f64 {
        let (world, choice) = self.chosen();
        let cache_copies = if warm { 2 } else { choice.cache_copies };
        world.busy(&Choice { cache_copies, ..*choice }, fault)
    }
}

/// The busiest hour as a choice is tried in it: half a minute, or two minutes of a fault.
pub fn tried(choice: Choice, fault: Fault) -> Scenario {
    let seconds = if fault == Fault::Nothing { 30 } else { 120 };
    Scenario::new(choice, fault, seconds)
}

/// Runs a scenario, and measures while the fault lasted; in an ordinary situation, in the same time.
fn once(s: &Scenario, seed: u64) -> Totals {
    PartitionRun::new(&simulated(s), seed)
        .finish()
        .totals()
        .swap_remove(DURING)
}

/// The same once a seed, pooled.
pub fn pooled(s: &Scenario, runs: u64) -> Totals {
    judged::pooled(runs, |seed| once(s, seed))
}

/// Fewest partitions that are simulated: fewer are overloaded many times over, which takes long to watch and shows the same.
const FEWEST: u32 = 16;

/// The scenario as it is simulated.
fn simulated(s: &Scenario) -> Scenario {
    let partitions = s.choice.partitions.clamp(FEWEST, 100_000);
    Scenario { choice: Choice { partitions, ..s.choice }, ..*s }
}

impl Runs for Totals {
    const FOLDER: &'static str = FOLDER;
    const RUNS: [u64; 2] = [2, 64];
    type System = Scenario;
    type Answer = Choice;

    fn with(s: Scenario, choice: &dyn Fn() -> Choice) -> Scenario {
        Scenario { choice: choice(), ..s }
    }

    fn of(s: &Scenario, _: &dyn Fn() -> Choice, seed: u64) -> Totals {
        once(s, seed)
    }

    /// Beside it is the other proposal as its page has it.
    fn shown(situation: &Situation, _: &dyn Fn() -> Choice, seed: u64) -> Shown {
        let words = situation.words;
        let reported = Reported {
            phase: DURING,
            when: sentence(words),
            caption: format!("Reads and scans that arrived in the time that is judged, {words}"),
        };
        let yours = simulated(&situation.system);
        let [a, b] = on_the_table();
        let (legend, told, other) = match yours.choice.proposal {
            Proposal::Zones => ("B as proposed", "proposal B as proposed", b),
            Proposal::Regions => ("A as proposed", "proposal A as proposed", a),
        };
        let names = Names { key: "table", legend, label: told, subject: told };
        let sides = [(names, Scenario { choice: other, ..yours }), (YOURS, yours)];
        Pair::new(sides, reported, seed).finish().shown()
    }

    fn lab(e: &Evidence) -> Lab {
        lab(&e.situation.system)
    }

    fn unfit(e: &Evidence) -> Option<Unfit> {
        let (_, Choice { partitions, cache_copies, .. }) = e.chosen();
        (*partitions == 0 || *cache_copies == 0).then(|| Unfit {
            observed: format!(
                "partitions: {partitions}, cache_copies: {cache_copies}, {}",
                e.situation.words
            ),
            wanted: "parcels need a partition to lie in, and a cache has each answer once or twice",
            ask: "how many partitions does the proposal's page have, and in how many caches does an answer lie there?",
        })
    }

    fn ask(e: &Evidence, unmet: &Objective) -> &'static str {
        if unmet.axis != Axis::Cost && *unmet != AGE && e.asked(Fault::Nothing, true) > 1.0 {
            return "how many operations a second does the busiest hour ask for with everything there, and how many can your machines do?";
        }
        unmet.ask
    }

    fn did(e: &Evidence) -> String {
        let (world, choice) = e.chosen();
        let as_simulated = match choice.partitions {
            ..FEWEST => format!(" (simulated with {FEWEST})"),
            _ => String::new(),
        };
        format!(
            "proposal {} with {} partitions{as_simulated} at {} a month: {} of reads answered, 99 % of those within {}; {} of scans acknowledged; machines {} busy",
            choice.proposal.letter(),
            choice.partitions,
            world.month(choice),
            part(e.answered()),
            time(e.reads_within(0.99)),
            part(e.acknowledged()),
            part(e.busy().min(1.0)),
        )
    }
}

const YOURS: Names = Names { key: "yours", legend: "yours", label: "your choice", subject: "your choice" };

/// How the lab shows a situation: both proposals with the partitions and the caches of the choice, as near as its knobs go.
pub fn lab(s: &Scenario) -> Lab {
    let seconds = ("seconds", (s.until - s.from).as_secs());
    let partitions = s.choice.partitions.clamp(20, 400);
    let shown = Choice { partitions, cache_copies: s.choice.cache_copies.clamp(1, 2), ..s.choice };
    typed(s.fault, &[seconds, ("load", s.load * 100.0)], &shown)
        .lab("It shows both proposals with your partitions and your caches.")
}

objectives! {
    of Totals;

    /// What is paid a month, as a share of what proposal B costs as its page has it: a limit in dollars would tell whoever has
    /// not worked a bill out yet how large it is.
    bill_beside_b(Percent) BILL: Cost "bill of a month, as a share of B's";
    is Evidence::bill_beside_b, |p| p.0, share, "of proposal B's bill";
    ask "which line of the bill is the largest of those that you decide, and what is it sized by?";

    /// Time from a scan's acknowledgement within which readers see 99 of 100.
    seen_within(Time) AGE: Performance "scan to seen, p99";
    is |e| e.ages.quantile(0.99), Time::as_ms, time, "from scan to seen, p99,";
    ask "through which steps does a scan go between the depot's receipt and an officer's screen?";

    /// Share of reads that are answered.
    answered(Percent) ANSWERED: Failure "reads answered", of successes;
    is |e| Percent::of(e.answered()), |p| p.0, share, "of the reads answered";
    ask "who answers the readers of what is lost, after how long, and with what in its caches?";

    /// Share of scans that are acknowledged.
    acknowledged(Percent) ACCEPTED: Failure "scans acknowledged", of successes;
    is |e| Percent::of(e.acknowledged()), |p| p.0, share, "of the scans acknowledged";
    ask "whom does a depot reach when the place that it belongs to is gone?";

    /// Time within which 99 of 100 answered reads are done.
    reads_p99(Time) READS_P99: Performance "reads' p99";
    is |e| e.reads_within(0.99), Time::as_ms, time, "reads' p99";
    ask "which reads are the slowest in a hundred, and what do they wait for?",
    or Failure "reads' p99 during the loss" when Evidence::bad_hour,
    ask "which machines are left, and what share of their time do reads and scans then ask for?";
}

#[cfg(test)]
mod tests {
    use super::super::{DESIGN, choose};
    use super::*;
    use crate::judged::checks::can_be_seen;

    #[test]
    fn every_situation_can_be_replayed_and_found_in_the_lab() {
        let [_, b] = on_the_table();
        for (situation, shown) in can_be_seen(choose::situations(), DESIGN.lab, &|| b) {
            let summary = shown.summary;
            assert!(summary.starts_with(&sentence(situation.words)), "{summary}");
        }
    }
}
