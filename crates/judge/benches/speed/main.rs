//! Benchmarks the cost of judging against the cost of the simulation being judged.
//!
//! `cargo bench -p judge` alternates the two for several rounds and prints the medians.
//!
//! | what | judged | beside |
//! |---|---|---|
//! | verdict | what twenty runs of a queue showed, by three objectives and a misconception | the twenty runs |
//! | history | what eight clients saw of one register: linearizable? | the run that gave it |
//! | sheet | a filled worksheet of eight questions, read and checked | the same text, read by the library for TOML alone |

mod simulated;

use judge::replay::Lab;
use judge::trial::{Evidence, Misconception, Objective, Trial};
use judge::verdict::TestId;
use judge::worksheet::{Axis, Mechanism, Question, Scale, Sheet};
use judge::{at_least, at_most};
use sim::Time;
use std::hint::black_box;
use std::time::Instant;

/// The waiting times measured in a queue.
#[derive(Clone)]
struct Waits {
    mean: Time,
    most: Time,
    served: u64,
}

impl Evidence for Waits {
    const FOLDER: &'static str = "00-queue";
    const POOL: u64 = 20;

    fn words(&self) -> &str {
        "in steady state"
    }

    fn lab(&self) -> Lab {
        Lab { knobs: None, otherwise: String::new() }
    }

    fn did(&self) -> String {
        format!("{} were served", self.served)
    }
}

const fn objective(key: &'static str, axis: Axis) -> Objective {
    Objective { key, axis, name: key, success_share: false, ask: "what waits for what?" }
}

static MEAN: Objective = objective("mean_wait", Axis::Performance);
static MOST: Objective = objective("longest_wait", Axis::Performance);
static SERVED: Objective = objective("served", Axis::Cost);
static MISCONCEPTIONS: &[Misconception<Waits>] = &[Misconception {
    key: "no_queue",
    signature: |seen, unmet| unmet.key == MOST.key && seen.most > seen.mean * 4,
    assumes: "nobody waits much longer than the mean",
    instead: |seen| format!("somebody waited {}", seen.most),
    ask: "who comes when others already wait?",
}];

/// Pools the runs for one verdict.
fn pool() -> Waits {
    let runs: Vec<Waits> = (1..=Waits::POOL).map(simulated::queue).collect();
    Waits {
        mean: runs.iter().map(|r| r.mean).sum::<Time>() / Waits::POOL,
        most: runs.iter().map(|r| r.most).max().unwrap(),
        served: runs.iter().map(|r| r.served).sum(),
    }
}

fn weigh(seen: &Waits) {
    let (place, seen) = (
        TestId { step: "step4_operate".into(), test: "waits".into() },
        seen.clone(),
    );
    let print = |time: Time| time.to_string();
    let verdict = Trial::run(place, MISCONCEPTIONS, move || seen)
        .look(
            &SERVED,
            at_least(1),
            |w| w.served,
            |n| n as f64,
            |n| n.to_string(),
            "served",
        )
        .look(
            &MEAN,
            at_most(sim::secs(1)),
            |w| w.mean,
            Time::as_ms,
            print,
            "on average",
        )
        .look(&MOST, at_most(sim::ms(1)), |w| w.most, Time::as_ms, print, "at most")
        .verdict();
    assert_eq!(verdict.misconception.as_deref(), Some("no_queue"));
}

fn questions() -> Vec<Question> {
    let mechanism = |key: &str| Mechanism { key: key.into(), text: key.into(), right: key == "b" };
    let question = |i: usize| Question {
        id: format!("question_{i}"),
        axis: Axis::Cost,
        text: "How many?".into(),
        unit: "ms".into(),
        scale: Scale::Ratio,
        fact: String::new(),
        mechanisms: ["a", "b", "c", "d"].map(mechanism).into(),
    };
    (0..8).map(question).collect()
}

/// A completed worksheet.
fn sheet(questions: &[Question]) -> String {
    let answer = |q: &Question| {
        let id = &q.id;
        format!(
            "# {}\n[answers.{id}]\nanswer = [20, 90]\nreason = \"as I see it\"\nmechanism = \"b\"\nfirst = [10, 40]\n",
            q.text
        )
    };
    let answers: String = questions.iter().map(answer).collect();
    format!("design = \"00-queue\"\nschema = 1\n{answers}[verdict]\nstrongest = \"cost\"\n")
}

fn median(mut all: Vec<f64>) -> f64 {
    all.sort_by(f64::total_cmp);
    all[all.len() / 2]
}

/// The mean time per call, in microseconds.
fn cost<T>(calls: u32, work: impl Fn() -> T) -> f64 {
    let begun = Instant::now();
    (0..calls).for_each(|_| _ = black_box(work()));
    begun.elapsed().as_secs_f64() * 1e6 / f64::from(calls)
}

/// Times both alternately, with enough calls per round for the clock's resolution.
fn compare<J, B>(
    what: &str,
    rounds: usize,
    (often, judged): (u32, impl Fn() -> J),
    (seldom, beside): (u32, impl Fn() -> B),
) {
    let (judged, beside): (Vec<f64>, Vec<f64>) = (0..rounds)
        .map(|_| (cost(often, &judged), cost(seldom, &beside)))
        .unzip();
    let ratio = median(
        judged
            .iter()
            .zip(&beside)
            .map(|(judged, beside)| judged / beside)
            .collect(),
    );
    println!(
        "{what:<8} {:>9.1} µs   beside {:>9.1} µs   ratio {ratio:.3}",
        median(judged),
        median(beside)
    );
}

fn main() {
    // Only `cargo bench` passes `--bench`; `cargo test --benches` is a smoke test.
    let rounds = if std::env::args().any(|flag| flag == "--bench") {
        25
    } else {
        1
    };
    let seen = pool();
    compare("verdict", rounds, (20, || weigh(&seen)), (1, pool));
    let histories: Vec<_> = (0..100).map(simulated::register).collect();
    let judge = || {
        histories
            .iter()
            .for_each(|h| assert!(judge::register::linearizable(0, h)))
    };
    compare(
        "history",
        rounds,
        (1, judge),
        (1, || (0..100).for_each(|seed| _ = black_box(simulated::register(seed)))),
    );
    let questions = questions();
    let text = sheet(&questions);
    let read = || Sheet::parse(&text, "00-queue", &questions).expect("a good sheet");
    compare(
        "sheet",
        rounds,
        (200, read),
        (200, || text.parse::<toml::Table>().unwrap()),
    );
}
