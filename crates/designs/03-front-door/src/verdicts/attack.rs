//! Step `attack`: find a bounded fault at which one load-balancing policy misses its target and another meets it.

use crate::FOLDER;
use crate::lab::comparison::Pair;
use crate::model::rules::{LeastConnections, Ties};
use crate::model::system::{Fault, System, SystemRun};
use crate::verdicts::trial::{format_percent, format_time, pooled};
use design_kit::Comparison;
use design_kit::attack::{AttackOutcome, AttackTrial, Attempt, Condition, Diagnosis, check_range, explain};
use design_kit::lab::Fact;
use design_kit::replay::Replay;
use judge::replay::Lab;
use judge::verdict::Verdict;
use judge::{Percent, at_least, at_most, percent};
use sim::{Time, ms, secs};

/// A load and a fault.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Attack {
    /// The request rate, from 5% to 100% of the total capacity of the 20 servers.
    pub load: Percent,
    /// The number of faulty servers.
    pub servers: u32,
    /// The error rate of each faulty server.
    pub fails: Percent,
    /// The latency of an error, from 1 ms to 900 ms. Other requests take the usual time.
    pub takes: Time,
}

/// The number of runs that are pooled for each policy.
const RUNS: u64 = 3;
/// The target's minimum success rate.
const MIN_SUCCESS_RATE: Percent = Percent(90.0);
/// The target's maximum p99 latency.
const MAX_P99: Time = ms(600);
/// An attack must push the p99 latency above this, which is a clear miss.
const CLEAR_MISS_P99: Time = ms(700);
/// Above this p99 latency, an attack has visibly built up queues.
const NEAR_MISS_P99: Time = ms(550);

/// The results of one policy.
#[derive(Clone, Copy)]
struct PolicyResult {
    success_rate: Percent,
    p99: Time,
}

impl PolicyResult {
    fn meets_target(&self) -> bool {
        self.success_rate >= MIN_SUCCESS_RATE && self.p99 <= MAX_P99
    }
}

/// The results of both policies. Plain least connections comes first, then error counting.
#[derive(Clone)]
struct AttackResult {
    attack: Attack,
    /// At the same load, without the fault.
    baseline: [PolicyResult; 2],
    attacked: [PolicyResult; 2],
}

/// Runs the attack against least connections, with and without counting recent errors as requests in flight.
///
/// It passes if only the policy that counts errors misses its target, and only when the fault is present.
#[track_caller]
pub fn run(answer: fn() -> Attack) -> AttackTrial {
    AttackTrial::run::<AttackResult>(answer)
}

impl AttackOutcome for AttackResult {
    const FOLDER: &'static str = FOLDER;
    const RUNS: u64 = RUNS;

    type Attack = Attack;

    fn validate(attack: &Attack) -> Result<(), String> {
        let Attack { load, servers, fails, takes } = *attack;
        check_range(
            "load",
            load,
            percent(5)..=percent(100),
            "it must be between 5% and 100%",
        )?;
        check_range("servers", servers, 1..=20, "it must be between 1 and 20")?;
        check_range(
            "fails",
            fails,
            percent(0)..=percent(100),
            "it must be between 0% and 100%",
        )?;
        check_range("takes", takes, ms(1)..=ms(900), "it must be between 1 ms and 900 ms")?;
        let failed_equivalent = f64::from(servers) * fails.fraction();
        // Allow for rounding.
        if failed_equivalent > 1.001 {
            return Err(format!(
                "the fault is equivalent to {failed_equivalent:.2} fully failed servers; servers × fails must be at \
                 most 100%"
            ));
        }
        Ok(())
    }

    fn run(attack: Attack) -> Self {
        AttackResult {
            attack,
            baseline: measure(&Attack { fails: percent(0), ..attack }),
            attacked: measure(&attack),
        }
    }

    fn judge(&self, attempt: &Attempt<Self>) -> Verdict {
        if !self.baseline.iter().all(PolicyResult::meets_target) {
            let observed = "at this load, at least one policy misses the target even without a fault";
            let ask = "what load can both policies handle in steady state?";
            let worst = self.worst_baseline();
            let instead = format!(
                "at {} load with no fault, p99 latency reached {} and the success rate was as low as {}",
                self.attack.load,
                format_time(worst.p99),
                format_percent(worst.success_rate)
            );
            return Verdict { instead, ..attempt.no_result(observed, ask) };
        }
        let [plain, counting] = self.attacked;
        if counting.p99 > CLEAR_MISS_P99 && plain.meets_target() {
            return attempt.holds();
        }
        let observed = format!(
            "with error counting, p99 latency is {0} (must be above {1}); with plain least connections, it is {2} \
             (must be at most {4}) and the success rate is {3} (must be at least {MIN_SUCCESS_RATE})",
            format_time(counting.p99),
            format_time(CLEAR_MISS_P99),
            format_time(plain.p99),
            format_percent(plain.success_rate),
            format_time(MAX_P99)
        );
        explain(Verdict { observed, ..attempt.fails() }, self, DIAGNOSES)
    }

    fn conditions(&self) -> Vec<Condition> {
        let latency = |key, name, p99: Time, required| Condition {
            key,
            name,
            value: p99.as_ms(),
            required,
            unit: "ms",
            decimals: 0,
        };
        let success = |key, name, rate: Percent| Condition {
            key,
            name,
            value: rate.0,
            required: at_least(MIN_SUCCESS_RATE.0),
            unit: "%",
            decimals: 1,
        };
        let (baseline, [plain, counting]) = (self.worst_baseline(), self.attacked);
        let within_target = at_most(MAX_P99.as_ms());
        vec![
            latency("baseline_p99", "p99 latency with no fault", baseline.p99, within_target),
            success(
                "baseline_success_rate",
                "success rate with no fault",
                baseline.success_rate,
            ),
            latency(
                "counting_p99",
                "p99 latency with error counting",
                counting.p99,
                at_least(CLEAR_MISS_P99.as_ms()),
            ),
            latency(
                "plain_p99",
                "p99 latency with least connections",
                plain.p99,
                within_target,
            ),
            success(
                "plain_success_rate",
                "success rate with least connections",
                plain.success_rate,
            ),
        ]
    }

    fn observations(&self) -> Vec<Fact> {
        let rows = [
            ("plain", "least connections", self.attacked[0]),
            ("counting", "error counting", self.attacked[1]),
            (
                "plain_baseline",
                "least connections without the fault",
                self.baseline[0],
            ),
            (
                "counting_baseline",
                "error counting without the fault",
                self.baseline[1],
            ),
        ];
        let mut facts = Vec::new();
        for (key, name, result) in rows {
            facts.extend([
                Fact::new(
                    &format!("p99_{key}"),
                    &format!("p99 latency, {name}"),
                    result.p99.as_ms(),
                    "ms",
                    0,
                ),
                Fact::new(
                    &format!("success_rate_{key}"),
                    &format!("Success rate, {name}"),
                    result.success_rate.0,
                    "%",
                    1,
                ),
            ]);
        }
        facts
    }

    fn lab_settings(&self) -> Lab {
        let Attack { load, servers, fails, takes } = self.attack;
        let knobs = format!(
            "load={:.0} broken={servers} fails={:.0} takes={:.0} against=aware run_lasts=20",
            load.0.clamp(5.0, 100.0),
            fails.0,
            takes.as_ms()
        );
        Lab { knobs: Some(knobs), otherwise: String::new() }
    }

    fn replay(&self, seed: u64) -> Replay {
        let system = system_under(&self.attack);
        let sides = POLICIES.map(|(name, policy)| (name, SystemRun::new(&system, &mut || Box::new(policy), seed)));
        Pair::new(sides, system).into_replay()
    }

    fn is_clear_miss(&self) -> bool {
        self.attacked[1].p99 < ms(500)
    }
}

fn system_under(attack: &Attack) -> System {
    let fault = Fault {
        servers: attack.servers,
        fails: attack.fails.fraction(),
        takes: attack.takes,
        ..Fault::FAST
    };
    let (load, measured_period) = (attack.load.fraction(), (secs(5), secs(20)));
    System { load, faults: vec![fault], measured_period, end: measured_period.1, ..System::default() }
}

/// Both policies, with their names in figures.
const POLICIES: [(&str, LeastConnections); 2] = [
    (
        "least connections",
        LeastConnections { ties: Ties::Random, count_errors: false },
    ),
    (
        "error counting",
        LeastConnections { ties: Ties::Random, count_errors: true },
    ),
];

fn measure(attack: &Attack) -> [PolicyResult; 2] {
    let system = system_under(attack);
    POLICIES.map(|(_, policy)| {
        let totals = pooled(&system, RUNS, &mut || Box::new(policy));
        PolicyResult { success_rate: Percent::of(totals.success_rate()), p99: totals.latencies.quantile(0.99) }
    })
}

impl AttackResult {
    /// Whether the fault is nearly equivalent to one fully failed server.
    fn is_full_strength(&self) -> bool {
        f64::from(self.attack.servers) * self.attack.fails.fraction() >= 0.8
    }

    /// The worse of the two policies' results without the fault, on each measure.
    fn worst_baseline(&self) -> PolicyResult {
        let [a, b] = self.baseline;
        PolicyResult { success_rate: Percent(a.success_rate.0.min(b.success_rate.0)), p99: a.p99.max(b.p99) }
    }

    /// The healthy servers' load if they got all the traffic, as a percentage of their capacity. It is infinite if
    /// no server is healthy.
    fn load_if_diverted(&self) -> f64 {
        let servers = System::default().servers;
        self.attack.load.0 * f64::from(servers) / f64::from(servers - self.attack.servers)
    }

    /// The p99 latency with error counting, formatted.
    fn counting_p99(&self) -> String {
        format_time(self.attacked[1].p99)
    }
}

/// The reasons why an attack may fail to tell the two policies apart.
static DIAGNOSES: &[Diagnosis<AttackResult>] = &[
    Diagnosis {
        misconception: None,
        applies: |result| result.attacked[1].p99 > CLEAR_MISS_P99,
        assumes: "",
        instead: |result| {
            let plain = result.attacked[0];
            let miss = if plain.success_rate < MIN_SUCCESS_RATE {
                format!("only {} of its requests succeeded", format_percent(plain.success_rate))
            } else {
                format!("its p99 latency was {}", format_time(plain.p99))
            };
            format!("error counting missed the target, as required, but so did plain least connections: {miss}")
        },
        ask: |result| {
            if result.attacked[0].success_rate < MIN_SUCCESS_RATE {
                "how much traffic does least connections send to a server that fails this many requests this quickly?"
            } else {
                "how much headroom does plain least connections have left at this load, with your fault?"
            }
        },
    },
    Diagnosis {
        misconception: None,
        applies: |result| result.attacked[1].p99 > NEAR_MISS_P99 && result.attacked[0].meets_target(),
        assumes: "",
        instead: |result| {
            format!(
                "you are close: plain least connections met the target, and error counting raised p99 latency to {}, \
                 but the queues did not grow long enough",
                result.counting_p99()
            )
        },
        ask: |_| "what would leave the servers that get the diverted traffic with a little less headroom?",
    },
    Diagnosis {
        misconception: Some("slow_hurts_most"),
        applies: |result| result.is_full_strength() && result.attack.servers <= 2 && result.attack.takes >= ms(100),
        assumes: "the slower a failure is, the more users it affects",
        instead: |result| {
            format!(
                "each failed request was in flight for {} and then counted as an error, so the faulty servers got \
                 hardly any traffic and p99 latency was {}",
                result.attack.takes,
                result.counting_p99()
            )
        },
        ask: |_| "how much extra traffic did the healthy servers get, and how much can they handle?",
    },
    Diagnosis {
        misconception: Some("whole_is_worst"),
        applies: |result| result.is_full_strength() && result.attack.servers <= 2,
        assumes: "the worst fault for one policy is also the worst for the other",
        instead: |result| {
            format!(
                "error counting sent hardly any traffic to the faulty servers, and the healthy servers absorbed the \
                 rest with a p99 latency of {}",
                result.counting_p99()
            )
        },
        ask: |_| {
            "how does error counting treat a server that fails only a few of its requests, and where does that \
             server's traffic go?"
        },
    },
    Diagnosis {
        misconception: Some("more_servers_more_harm"),
        applies: |result| result.is_full_strength() && result.attack.servers >= 16,
        assumes: "a fault does more harm if it affects more servers",
        instead: |result| {
            format!(
                "with {} equally faulty servers, the policy had few or no healthy servers to prefer, and p99 latency \
                 was {}",
                result.attack.servers,
                result.counting_p99()
            )
        },
        ask: |_| "which server does the policy avoid when they all have the same number of errors?",
    },
    Diagnosis {
        misconception: Some("load_does_not_matter"),
        applies: |result| {
            // The healthy servers can carry the whole load.
            result.is_full_strength()
                && result.attack.load.0 < 65.0
                && result.attack.load.0 <= 5.0 * f64::from(20 - result.attack.servers.min(20))
        },
        assumes: "the effect of a fault on a policy does not depend on the load",
        instead: |result| {
            format!(
                "at {} load, the {} healthy servers had enough headroom for all the diverted traffic, and p99 \
                 latency was {}",
                result.attack.load,
                20 - result.attack.servers.min(20),
                result.counting_p99()
            )
        },
        ask: |_| "when do the healthy servers lack the headroom for the diverted traffic?",
    },
    Diagnosis {
        misconception: None,
        applies: |result| result.load_if_diverted() < 100.0,
        assumes: "",
        instead: |result| {
            format!(
                "even with all the traffic, the healthy servers would run at only {:.0}% of their capacity, so p99 \
                 latency with error counting was {}",
                result.load_if_diverted(),
                result.counting_p99()
            )
        },
        ask: |_| "how many servers does error counting have to avoid, and at what load, to overload the rest?",
    },
    Diagnosis {
        misconception: None,
        applies: |_| true,
        assumes: "",
        instead: |result| {
            format!(
                "error counting diverted too little traffic for long queues to build up at {} load, so p99 latency \
                 was {}; your fault is {:.0}% of the largest allowed",
                result.attack.load,
                result.counting_p99(),
                f64::from(result.attack.servers) * result.attack.fails.0
            )
        },
        ask: |_| {
            "how many requests per second does your fault divert from the faulty servers, and how far above their \
             capacity does that push the others?"
        },
    },
];
