//! Step `attack`: a slow-down, within bounds, that a plausible design does not survive and the repaired one does.

use super::FOLDER;
use super::lab::LAB;
use super::pair::{ALLOWED, Names, Pair, Reported};
use super::policy::Policy;
use super::rules::HedgeAfter;
use super::system::{Cell, Storm, Totals};
use super::trial::pooled;
use crate::judged::{Struck, attack, explain, reasons, within};
use crate::lab::Typed;
use crate::replay;
use judge::replay::Lab;
use judge::verdict::Verdict;
use judge::{Percent, percent};
use sim::{Time, ms, secs};

/// A load, and a slow-down of leaf machines.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Attack {
    /// Queries a second that the cell takes throughout: 100 to 500.
    pub queries_per_second: f64,
    /// Share of the leaf machines that slow down.
    pub machines: Percent,
    /// How many times slower they work: 1 to 3.
    pub factor: f64,
    /// How long it lasts: at most 4 s.
    pub lasting: Time,
}

/// Runs of each design under an attack.
const RUNS: u64 = 3;
/// The longest that an attack may last.
const LONGEST: Time = secs(4);

/// The promise of both designs: at least this share of the answers that begin in the slow-down is complete.
pub const PROMISE: Percent = Percent(60.0);

/// Both designs, without a limit first: what was measured in the judged phase.
type Shown = Struck<Attack, Totals>;

attack! {
    /// Runs the attack against both designs: a second request after 18 ms, without a limit and with the owner's limit of 8 %.
    strike(RUNS, far when |s| s.struck[0].complete_share() > 0.95);
    /// Passes when only the design without a limit breaks its promise, and only under the attack.
    breaks_only_the_design_without_a_limit;
}

/// What the attack does to both.
fn show(attack: Attack) -> Shown {
    Struck::by(attack, &Attack { factor: 1.0, ..attack }, run)
}

/// How the lab shows an attack: it slows all machines or none.
fn lab(attack: &Attack) -> Lab {
    if attack.machines < percent(100) {
        let otherwise = "It slows all machines or none, and your attack slows some.".into();
        return Lab { knobs: None, otherwise };
    }
    Typed::of(&LAB)
        .and("queries_per_second", attack.queries_per_second)
        .and("storm_factor", attack.factor)
        .and("hedge_after", 18.0)
        .lab("Its slow-down lasts 5 s, and beside the design without a limit it shows waiting; hedge_budget=8 adds the limit.")
}

fn bounds(attack: &Attack) -> Result<(), String> {
    let (queries, machines) = (attack.queries_per_second, attack.machines);
    within("queries_per_second", queries, 100.0..=500.0, "it is 100 to 500")?;
    if !(0.0..=100.0).contains(&machines.0) {
        return Err(format!("machines: {machines} of the machines; it is 0 % to 100 %"));
    }
    within("factor", attack.factor, 1.0..=3.0, "it is 1 to 3")?;
    within("lasting", attack.lasting, Time::ZERO..=LONGEST, "at most 4 s")
}

/// The cell under an attack. What is judged is its last phase: as long as the slow-down lasts, at least half a second.
fn cell(attack: &Attack) -> Cell {
    let begin = ms(1_000);
    let Attack { queries_per_second, machines, factor, lasting } = *attack;
    let storm = (factor > 1.0).then_some(Storm { factor, share: machines.fraction(), from: begin, lasting });
    Cell {
        rate: queries_per_second,
        storm,
        phases: vec![ms(500), begin, begin + lasting.max(ms(500))],
        ..Cell::default()
    }
}

/// The limits of both designs: none first, then the owner's.
const LIMITS: [Percent; 2] = [Percent(100.0), Percent(ALLOWED)];

/// A design with a limit.
fn design(budget: Percent) -> Box<dyn Policy> {
    Box::new(HedgeAfter { after: ms(18), budget })
}

fn run(attack: &Attack) -> [Totals; 2] {
    LIMITS.map(|budget| pooled(RUNS, &cell(attack), || design(budget)).swap_remove(2))
}

/// Both designs in one run under the attack.
fn draw(attack: &Attack, seed: u64) -> replay::Shown {
    let [without, with] = LIMITS.map(design);
    let reported = Reported {
        phase: 2,
        when: "Under your attack".into(),
        caption: "Queries that arrived under your attack".into(),
    };
    let mut pair = Pair::new([(NO_LIMIT, without), (WITH_LIMIT, with)], cell(attack), reported, seed);
    pair.allowed = Some(ALLOWED);
    pair.finish().shown()
}

const NO_LIMIT: Names = Names {
    key: "without",
    legend: "no limit",
    column: "without a limit",
    label: "without a limit",
    subject: "the design without a limit",
};

const WITH_LIMIT: Names = Names {
    key: "with",
    legend: "limit",
    column: "with a limit",
    label: "with a limit",
    subject: "The design with a limit",
};

fn kept(t: &Totals) -> bool {
    Percent::of(t.complete_share()) >= PROMISE
}

impl Judged {
    fn judge(&self, shown: &Shown) -> Verdict {
        if !shown.quiet.iter().all(kept) {
            let observed = "a design breaks its promise at this load even with no slow-down";
            let ask = "which load do both designs bear on an ordinary day?";
            return self.0.no_result(observed, ask);
        }
        let [without, with] = &shown.struck;
        if !kept(without) && kept(with) {
            return self.0.holds();
        }
        let mut v = self.0.fails();
        v.observed = format!(
            "complete answers under your attack: {} without a limit, {} with one (promise {PROMISE})",
            Percent::of(without.complete_share()),
            Percent::of(with.complete_share())
        );
        explain(v, shown, REASONS)
    }
}

reasons! {
    /// Why the attack does not tell the two designs apart.
    REASONS(s: Shown);

    harder_is_better when !kept(&s.struck[0]);
    assumes "the harder the blow, the more it proves";
    instead "the design with a limit broke as well: your attack shows that machines are finite, not that the missing limit matters";
    ask "how slow may leaves become before even the first requests are too many?";

    worst_is_one_machine when
        // One or two of two hundred, and as slow as the bounds allow, or nearly.
        (0.25..=1.0).contains(&s.attack.machines.0) && s.attack.factor >= 2.5 && s.attack.lasting >= ms(500);
    assumes "the worst fault is a machine that is as slow as can be";
    instead "the other replicas were well: for {} more requests {} of the answers were complete",
        Percent::of(s.struck[0].extra()), Percent::of(s.struck[0].complete_share());
    ask "which slowness leaves no other replica to turn to?";

    _ when true;
    instead by survived;
    ask "how many slots does one second's work need, with copies and without, and how many are there?";
}

/// What kept the design without a limit going.
fn survived(shown: &Shown) -> String {
    let [without, with] = &shown.struck;
    let busy = Percent::of(without.busy());
    if !kept(with) {
        "the design with a limit broke, and the other did not: here the copies are what saves the users".into()
    } else if shown.attack.machines.0 > 0.0 && shown.attack.machines <= percent(50) {
        // Those that are slowed are spread evenly.
        format!(
            "of each leaf's two machines one was well, and answered the second requests; {busy} of all slot time was in use"
        )
    } else if busy > percent(90) && shown.attack.lasting >= LONGEST {
        format!(
            "{busy} of the slot time was in use, and even in the longest time allowed the queues did not grow enough"
        )
    } else if busy > percent(90) {
        format!("{busy} of the slot time was in use, and not for long enough: queues take time to build")
    } else {
        format!("there was room for the copies: with them, {busy} of the slot time was in use")
    }
}
