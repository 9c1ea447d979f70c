//! Step `attack`: a load and a short loss of capacity, within bounds, after which one policy stays down and the other comes back.

use super::FOLDER;
use super::pair::{Pair, Reported};
use super::rules::RetryUpTo;
use super::system::{System, SystemRun, Trouble};
use crate::judged::{Struck, attack, explain, reasons, within};
use crate::replay;
use judge::replay::Lab;
use judge::verdict::Verdict;
use judge::{Percent, percent, pool};
use sim::{Time, secs};

/// A load, and a loss of capacity.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Attack {
    /// Requests a second throughout: 100 to 490.
    pub requests_per_second: f64,
    /// Capacity that the dependency has left meanwhile: 0 % (it stands still) to 100 %.
    pub capacity_left: Percent,
    /// How long it lasts.
    pub lasting: Time,
}

/// What an attack may take: so many seconds of the full capacity, in all.
pub const MOST_LOST: Time = sim::ms(1_500);
/// Users are judged from this long after the trouble's end …
const LATER: Time = secs(20);
/// … for this long.
const FOR: Time = secs(10);
/// A system is up when it serves this share of its users, and down when it does not serve half of them.
const UP: Percent = Percent(99.0);
const DOWN: Percent = Percent(50.0);

/// Runs of each policy: what goes wrong in one of ten shows itself in them.
const RUNS: u64 = 24;
/// Without an attack nothing is left to luck.
const QUIET_RUNS: u64 = 6;

/// Users served later, under both policies: without a limit, and with one.
type Shown = Struck<Attack, Served>;

/// Share of the users served some time after the attack, one entry a run.
#[derive(Clone)]
struct Served(Vec<f64>);

impl Served {
    fn mean(&self) -> Percent {
        Percent::of(self.0.iter().sum::<f64>() / self.0.len() as f64)
    }

    /// In how many of the runs fewer were served than this, in words.
    fn below(&self, share: Percent) -> String {
        let runs = self.0.iter().filter(|served| Percent::of(**served) < share);
        format!("{} of {} runs", runs.count(), self.0.len())
    }
}

attack! {
    /// Runs the attack against two policies: one retry at once, and the same within a limit of 20 %.
    strike(RUNS, far when |s| s.struck[0].mean() > percent(90));
    /// Passes when only the policy without a limit stays down, and only after the attack.
    only_the_policy_without_a_limit_stays_down;
}

/// What the attack does to both.
fn show(attack: Attack) -> Shown {
    Struck::by(attack, &Attack { capacity_left: percent(100), ..attack }, run)
}

/// Capacity that an attack takes, in seconds of the full capacity.
fn lost(attack: &Attack) -> f64 {
    (1.0 - attack.capacity_left.fraction()) * attack.lasting.as_secs()
}

fn bounds(attack: &Attack) -> Result<(), String> {
    let Attack { requests_per_second, capacity_left, lasting } = *attack;
    let (rates, shares) = (100.0..=490.0, percent(0)..=percent(100));
    within("requests_per_second", requests_per_second, rates, "it is 100 to 490")?;
    within("capacity_left", capacity_left, shares, "it is 0 % to 100 %")?;
    within("lasting", lasting, Time::ZERO..=secs(60), "at most 60 s")?;
    // A thousandth more is a matter of rounding.
    let (lost, most) = (lost(attack), MOST_LOST.as_secs());
    let told = format!("it takes {lost:.2} s of the full capacity; at most {most:.1} s");
    if lost > most + 0.001 { Err(told) } else { Ok(()) }
}

/// The system under an attack, and the moment from which users are judged.
fn struck(attack: &Attack) -> (System, Time) {
    let speed = attack.capacity_left.fraction();
    let trouble = Trouble { lasting: attack.lasting, speed, ..Trouble::STALL };
    let from = trouble.over() + LATER;
    let system = System {
        rate: attack.requests_per_second,
        trouble: (speed < 1.0).then_some(trouble),
        end: from + FOR,
        ..System::default()
    };
    (system, from)
}

const NO_LIMIT: RetryUpTo = RetryUpTo::at_once(2);
const LIMIT: RetryUpTo = RetryUpTo { budget: Percent(20.0), ..NO_LIMIT };
/// Both policies, with what they are called in a drawing.
const POLICIES: [(&str, RetryUpTo); 2] = [("no limit", NO_LIMIT), ("a limit of 20 %", LIMIT)];

/// Users served some time after the attack, without a limit and with one.
fn run(attack: &Attack) -> [Served; 2] {
    let (system, from) = struck(attack);
    let runs = if system.trouble.is_some() { RUNS } else { QUIET_RUNS };
    POLICIES.map(|(_, policy)| {
        let run = |seed| {
            SystemRun::new(&system, &mut || Box::new(policy), seed)
                .finish()
                .totals()
        };
        Served(
            pool::seeds(runs)
                .map(|seed| run(seed).success(from, from + FOR))
                .collect(),
        )
    })
}

/// Both policies in one run under the attack.
fn draw(attack: &Attack, seed: u64) -> replay::Shown {
    let (system, later) = struck(attack);
    let sides = POLICIES.map(|(name, policy)| (name, SystemRun::new(&system, &mut || Box::new(policy), seed)));
    let reported = Reported {
        from: Trouble::STALL.from,
        always: false,
        caption: "From the begin of your attack to the end".into(),
        served: "Users served from the begin of your attack to the end",
    };
    let pair = Pair::new(sides, system, reported).finish();
    let [without, with] = pair.served(later, later + FOR);
    let mut shown = pair.shown();
    shown.summary += &format!(
        " What is judged, the 10 s that begin 20 s after your attack: {without} of the users were served with no limit, {with} with one."
    );
    shown
}

impl Judged {
    fn judge(&self, shown: &Shown) -> Verdict {
        if shown.quiet.iter().any(|p| p.mean() < UP) {
            let observed = "users are not well at this load even without an attack";
            let ask = "which load do both policies bear on an ordinary day?";
            return self.0.no_result(observed, ask);
        }
        let [without, with] = shown.struck.each_ref().map(Served::mean);
        if without < DOWN && with >= UP {
            return self.0.holds();
        }
        let mut v = self.0.fails();
        v.observed = format!(
            "20 s after your attack: {without} of the users served without a limit (needed: under {DOWN}), {with} with one (needed: {UP})"
        );
        explain(v, shown, REASONS)
    }
}

impl Shown {
    /// Was as much capacity taken as may be, or nearly?
    fn hard(&self) -> bool {
        lost(&self.attack) >= 0.8 * MOST_LOST.as_secs()
    }

    /// Tries a second that could still be finished.
    fn left(&self) -> f64 {
        System::default().capacity() * self.attack.capacity_left.fraction()
    }

    /// Do two tries a request ask for more than there is?
    fn twice_is_too_much(&self) -> bool {
        2.0 * self.attack.requests_per_second > System::default().capacity()
    }
}

reasons! {
    /// Why the attack does not tell the two policies apart.
    REASONS(s: Shown);

    _ when s.struck[0].mean() < DOWN;
    instead "the policy with a limit did not come back in time either, in {}; it may send {:.0} tries/s, and {:.0} can be finished",
        s.struck[1].below(UP), (1.0 + LIMIT.budget.fraction()) * s.attack.requests_per_second, System::default().capacity();
    ask "at which load has the limited policy room to spare, and the other none?";

    _ when s.struck[0].0.iter().any(|served| Percent::of(*served) < DOWN);
    instead "luck decided: without a limit the system stayed down in {}", s.struck[0].below(DOWN);
    ask "what would have to be worse, within the bounds, so that no luck helps?";

    any_load_will_do when s.hard() && s.left() < s.attack.requests_per_second && !s.twice_is_too_much();
    assumes "a blow brings a system down at any load";
    instead "even two tries for each request are {:.0} tries/s, and {:.0} can be finished: the queue went away again",
        2.0 * s.attack.requests_per_second, System::default().capacity();
    ask "how much must arrive, retries included, to keep the queue from shrinking?";

    lost_is_lost when s.hard() && s.left() >= s.attack.requests_per_second && s.twice_is_too_much();
    assumes "lost capacity does the same harm however it is spread";
    instead "{:.0} tries/s could still be finished, and {:.0} arrived: nothing had to wait for long, so nothing timed out",
        s.left(), s.attack.requests_per_second;
    ask "which part of the capacity did nobody need at that time?";

    _ when true;
    instead "{:.1} s of capacity were lost at {:.0} requests/s; too few tries timed out, or their retries found room",
        lost(&s.attack), s.attack.requests_per_second;
    ask "how long is the queue when the trouble ends, in seconds of work, and how long is the time-out?";
}

/// How the lab shows an attack.
fn lab(attack: &Attack) -> Lab {
    let knobs = format!(
        "requests_per_second={} stall_lasts={:.1} capacity_left={:.0} tries=2 against=limit budget=20",
        (attack.requests_per_second / 2.0).round() * 2.0,
        attack.lasting.as_secs().min(40.0),
        attack.capacity_left.0
    );
    let otherwise = match attack.lasting > secs(40) {
        true => "There the trouble lasts 40 s at most.",
        false => "",
    };
    Lab { knobs: Some(knobs), otherwise: otherwise.into() }
}
