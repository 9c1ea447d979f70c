//! Step `attack`: a fault within bounds with which one balancing policy breaks its promise and another keeps it.

use super::FOLDER;
use super::pair::Pair;
use super::rules::{FewestOpen, Ties};
use super::system::{Fault, System, SystemRun};
use super::trial::{pooled, share, time};
use crate::judged::{Struck, attack, explain, reasons, within};
use crate::replay;
use judge::replay::Lab;
use judge::verdict::Verdict;
use judge::{Percent, percent};
use sim::{Time, ms, secs};

/// A load, and a fault.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Attack {
    /// Requests, as a share of what all 20 servers can finish: 5 % to 100 %.
    pub load: Percent,
    /// How many servers the fault strikes.
    pub servers: u32,
    /// Share of its requests that such a server fails.
    pub fails: Percent,
    /// How long a failed reply takes: 1 ms to 900 ms. The other requests take the usual time.
    pub takes: Time,
}

/// Runs that are pooled.
const RUNS: u64 = 3;
/// A policy keeps its promise when it serves this share of its users …
const SERVED: Percent = Percent(90.0);
/// … and 99 of 100 of these within this time.
const PROMISE: Time = ms(600);
/// It must break it clearly: 99 of 100 of the served users are not within this.
const BROKEN: Time = ms(700);

/// What users had of one policy.
#[derive(Clone, Copy)]
struct Had {
    served: Percent,
    p99: Time,
}

impl Had {
    fn kept(&self) -> bool {
        self.served >= SERVED && self.p99 <= PROMISE
    }
}

/// What users had of both policies: without counting errors, and counting them.
type Shown = Struck<Attack, Had>;

attack! {
    /// Runs the attack against two policies: the fewest open requests, and the same with recent errors counted as open.
    strike(RUNS, far when |s| s.struck[1].p99 < ms(500));
    /// Passes when only the policy that counts errors breaks its promise, and only under the attack.
    only_the_policy_that_counts_errors_breaks;
}

/// What the attack does to both.
fn show(attack: Attack) -> Shown {
    Struck::by(attack, &Attack { fails: percent(0), ..attack }, run)
}

fn bounds(attack: &Attack) -> Result<(), String> {
    let Attack { load, servers, fails, takes } = *attack;
    within("load", load, percent(5)..=percent(100), "it is 5 % to 100 %")?;
    within("servers", servers, 1..=20, "it is 1 to 20")?;
    within("fails", fails, percent(0)..=percent(100), "it is 0 % to 100 %")?;
    within("takes", takes, ms(1)..=ms(900), "it is 1 ms to 900 ms")?;
    let whole = f64::from(servers) * fails.fraction();
    // A thousandth more is a matter of rounding.
    if whole > 1.001 {
        return Err(format!("it breaks {whole:.2} whole servers; at most one"));
    }
    Ok(())
}

fn struck(attack: &Attack) -> System {
    let fault = Fault {
        servers: attack.servers,
        fails: attack.fails.fraction(),
        takes: attack.takes,
        ..Fault::FAST
    };
    let (load, judged) = (attack.load.fraction(), (secs(5), secs(20)));
    System { load, faults: vec![fault], judged, end: judged.1, ..System::default() }
}

/// Both policies, with what they are called in a drawing.
const POLICIES: [(&str, FewestOpen); 2] = [
    ("fewest open", FewestOpen { ties: Ties::Random, count_errors: false }),
    (
        "errors count as open",
        FewestOpen { ties: Ties::Random, count_errors: true },
    ),
];

/// What users have without counting errors, and counting them.
fn run(attack: &Attack) -> [Had; 2] {
    let system = struck(attack);
    POLICIES.map(|(_, policy)| {
        let totals = pooled(&system, RUNS, &mut || Box::new(policy));
        Had { served: Percent::of(totals.served()), p99: totals.users.quantile(0.99) }
    })
}

/// Both policies in one run under the attack.
fn draw(attack: &Attack, seed: u64) -> replay::Shown {
    let system = struck(attack);
    let sides = POLICIES.map(|(name, policy)| (name, SystemRun::new(&system, &mut || Box::new(policy), seed)));
    Pair::new(sides, system).finish().shown()
}

impl Judged {
    fn judge(&self, shown: &Shown) -> Verdict {
        if !shown.quiet.iter().all(Had::kept) {
            let observed = "users are not well at this load even without a fault";
            return self
                .0
                .no_result(observed, "which load do both policies bear on an ordinary day?");
        }
        let [plain, counting] = shown.struck;
        if counting.p99 > BROKEN && plain.kept() {
            return self.0.holds();
        }
        let mut v = self.0.fails();
        v.observed = format!(
            "99 of 100 served users within {} where errors count as open (needed: over {}); within {} by fewest open requests, {} of the users served (needed: {}, {SERVED})",
            time(counting.p99),
            time(BROKEN),
            time(plain.p99),
            share(plain.served),
            time(PROMISE),
        );
        explain(v, shown, REASONS)
    }
}

impl Shown {
    /// Does the fault break a whole server, or nearly?
    fn whole(&self) -> bool {
        f64::from(self.attack.servers) * self.attack.fails.fraction() >= 0.8
    }

    /// The p99 where errors are counted.
    fn counting(&self) -> String {
        time(self.struck[1].p99)
    }
}

reasons! {
    /// Why the attack does not tell the two policies apart.
    REASONS(s: Shown);

    _ when s.struck[1].p99 > BROKEN;
    instead "the policy that does not count errors broke its promise too";
    ask "how many of the requests does your fault fail where nobody avoids it?";

    slow_hurts_most when s.whole() && s.attack.servers <= 2 && s.attack.takes >= ms(100);
    assumes "the slower a failure, the more users it hurts";
    instead "each failed request was open for {} and counted once more after that: hardly any went there, and the p99 was {}",
        s.attack.takes, s.counting();
    ask "how many requests did the other servers get instead, and how much of that could they bear?";

    whole_is_worst when s.whole() && s.attack.servers <= 2;
    assumes "what is hardest for one rule is hardest for the other";
    instead "the rule that counts errors sent hardly anything to what you broke; the other servers bore it, with a p99 of {}",
        s.counting();
    ask "what does this rule do to a server that fails a few of its requests, and who gets the rest of them?";

    more_servers_more_harm when s.whole() && s.attack.servers >= 16;
    assumes "a fault at more servers does more harm";
    instead "with {} servers struck alike the rule had few others to prefer, or none, and the p99 was {}",
        s.attack.servers, s.counting();
    ask "whom does a rule avoid when all have equally many errors?";

    load_does_not_matter when
        // The others could do the work of those struck as well.
        s.whole() && s.attack.load.0 < 65.0 && s.attack.load.0 <= 5.0 * f64::from(20 - s.attack.servers.min(20));
    assumes "what a rule does to a fault does not depend on the load";
    instead "at a load of {} the {} other servers had room for all that was kept from those struck; the p99 was {}",
        s.attack.load, 20 - s.attack.servers.min(20), s.counting();
    ask "when have the other servers no room for what is kept from these?";

    _ when true;
    instead "the servers bore what was sent to them: the p99 was {}", s.counting();
    ask "how many requests a second are kept from the servers that fail, and where do they go?";
}

/// How the lab shows an attack.
fn lab(attack: &Attack) -> Lab {
    let knobs = format!(
        "load={:.0} broken={} fails={:.0} takes={:.0} against=aware run_lasts=20",
        attack.load.0.clamp(5.0, 100.0),
        attack.servers,
        attack.fails.0,
        attack.takes.as_ms()
    );
    Lab { knobs: Some(knobs), otherwise: String::new() }
}
