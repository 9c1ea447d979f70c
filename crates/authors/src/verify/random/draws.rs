use std::sync::atomic::{AtomicU64, Ordering::Relaxed};

/// How far `list` has come beyond the number in DSR_ANSWER.
static FURTHER: AtomicU64 = AtomicU64::new(0);

fn asked(name: &str) -> u64 {
    std::env::var(name).ok().and_then(|n| n.parse().ok()).unwrap_or(0)
}

/// The answer's number.
pub fn number() -> u64 {
    asked("DSR_ANSWER") + FURTHER.load(Relaxed)
}

/// The test that judges the answer: those in DSR_TESTS take turns. A claim takes many runs and has few parts, so its test has every third of
/// its turns.
fn test() -> String {
    let tests = std::env::var("DSR_TESTS").expect("the step's tests");
    let (all, but_claims) = (tests.split(' '), tests.split(' ').filter(|test| !is_of_a_claim(test)));
    let turns: Vec<&str> = all.chain(but_claims.clone()).chain(but_claims).collect();
    turns[number() as usize % turns.len()].into()
}

fn is_of_a_claim(test: &str) -> bool {
    test.starts_with("the_claim")
}

/// Is it the answer's claim that is judged? Then most answers should be good ones, or no reason behind the first is ever reached.
pub fn is_claimed() -> bool {
    is_of_a_claim(&test())
}

/// Prints a line an answer, up to DSR_UNTIL: its test, and what that sees of it.
pub fn list(judged: fn(&str) -> String) {
    while number() < asked("DSR_UNTIL") {
        println!("\n> {} {}", test(), judged(&test()));
        FURTHER.fetch_add(1, Relaxed);
    }
}

/// What a test sees: that of a claim the reasons with what they are for, any other its own part of the answer.
pub fn seen<T: std::fmt::Debug>(test: &str, claimed: impl std::fmt::Debug, part: impl FnOnce() -> T) -> String {
    if is_of_a_claim(test) { format!("{claimed:?}") } else { format!("{:?}", part()) }
}

/// Random numbers that are the answer's own: the same each time that it is asked for.
pub fn luck() -> sim::Stream {
    sim::Stream::new(number(), 1)
}

/// Picks one of `n`, for each of so many fields of an answer. With this chance the answer is a good one, which has the first of each list,
/// but for one field.
pub fn picks(chance: f64, fields: u64) -> impl FnMut(u64) -> usize {
    let mut luck = luck();
    let (good, odd, mut drawn) = (luck.chance(chance), luck.below(0, fields), 0);
    move |n| {
        drawn += 1;
        if good && drawn != odd {
            0
        } else {
            luck.below(0, n) as usize
        }
    }
}

/// A verdict may rest on what one seed in a hundred shows. So a sentence is untrue when so many looks, each at other runs, all refute it.
const LOOKS: u64 = 10;

thread_local! {
    /// Which look at a verdict this is, from 0 on.
    static LOOK: std::cell::Cell<u64> = const { std::cell::Cell::new(0) };
}

/// Seeds of runs beside the judge's: other ones at each look, and more of them.
pub fn seeds(runs: u64) -> std::ops::Range<u64> {
    let first = 90_001 + 100_000 * LOOK.get();
    first..first + runs * (1 + LOOK.get())
}

/// What several runs measured, together.
pub fn merged<'a, T: sim::parts::Merge + Default + 'a>(runs: impl IntoIterator<Item = &'a T>) -> T {
    let mut all = T::default();
    runs.into_iter().for_each(|run| all.merge(run));
    all
}

/// Prints each sentence of the verdict in DSR_SAID that is not so.
pub fn said(untrue: fn(&judge::Verdict) -> Vec<String>) {
    let Ok(text) = std::env::var("DSR_SAID") else { return };
    let verdict = serde_json::from_str(&text).expect("a verdict");
    let looks = (0..LOOKS).map(|look| {
        LOOK.set(look);
        untrue(&verdict)
    });
    let refuted: Vec<_> = looks.take_while(|found| !found.is_empty()).collect();
    if refuted.len() as u64 == LOOKS {
        refuted[0].iter().for_each(|what| println!("\n> {what}"));
    }
}

/// Names the values of a verdict that are not those of other runs, and limits that they miss though the answer passes. `least` is the fewest runs
/// that a verdict rests on, `value` what some runs give for an objective; no number where they cannot be compared.
pub fn unlike<T>(v: &judge::Verdict, least: u64, runs: &[T], value: impl Fn(&str, &[&T]) -> f64) -> Vec<String> {
    let all: Vec<&T> = runs.iter().collect();
    let without = |i: usize| [&all[..i], &all[i + 1..]].concat();
    let mut found = Vec::new();
    for m in &v.measured {
        let is = value(&m.objective, &all);
        let others: Vec<f64> = (0..all.len()).map(|i| value(&m.objective, &without(i))).collect();
        // The luck of these runs and of those that were judged, and a twentieth of limit or value, which nobody minds.
        let luck = judge::scatter::error(&others) * (1.0 + all.len() as f64 / least as f64).sqrt();
        // Where all of these agree, some of those may have met what is rare.
        let rare = if luck <= 1e-6 * is.abs() { 0.1 * is.abs() } else { 0.0 };
        let room = 5.0 * luck
            + rare
            + 0.05
                * if m.success_share {
                    100.0 - m.limit
                } else {
                    m.limit.max(is)
                };
        if (m.value - is).abs() > room {
            found.push(format!("{} is {is:.2} with other seeds, not {:.2}", m.objective, m.value));
        }
        let beyond = if m.at_most { is - m.limit } else { m.limit - is };
        if v.passed && beyond > room {
            found.push(format!("{} breaks its limit: {is:.2}", m.objective));
        }
    }
    found
}

/// Names the numbers in a verdict's sentences that are not those of other runs. `shown` has each by the words around it, as `numbers::find`
/// takes them, with what some runs give for it; no number where they cannot be compared. `least` is the fewest runs that a verdict rests on.
pub fn misprinted<T>(v: &judge::Verdict, least: u64, runs: &[T], shown: impl Fn(&[&T]) -> Vec<(&'static str, f64)>) -> Vec<String> {
    let (all, text): (Vec<&T>, _) = (runs.iter().collect(), format!("{} | {}", v.observed, v.instead));
    if v.passed {
        return Vec::new();
    }
    let without = (0..all.len()).filter(|_| all.len() > 1).map(|i| shown(&[&all[..i], &all[i + 1..]].concat()));
    let without: Vec<_> = without.collect();
    let wrong = shown(&all).into_iter().enumerate().filter_map(|(row, (words, is))| {
        let told = numbers::find(&text, words)?;
        let others: Vec<f64> = without.iter().map(|shown| shown[row].1).collect();
        let luck = if others.is_empty() { 0.0 } else { judge::scatter::error(&others) };
        // Of a share near all, what is missing counts.
        let size = if text.contains('%') && (50.0..=100.0).contains(&is) { (100.0 - is).max(10.0) } else { is.abs() };
        let room = 5.0 * luck * (1.0 + all.len() as f64 / least as f64).sqrt() + 0.05 * size + told.digit;
        // A percentile that moves in steps, or stands at a deadline, is the same without any one run. Its luck shows in single runs.
        let alone = || all.iter().map(|run| shown(&[run])[row].1);
        let is_a_step = || luck <= 1e-6 * is.abs() && alone().any(|one| one <= told.value + told.digit) && alone().any(|one| one >= told.value - told.digit);
        ((told.value - is).abs() > room && !is_a_step()).then(|| format!("{words:?} is {is:.3} with other seeds; told {text:?}"))
    });
    wrong.collect()
}

/// What other runs show of the reasons that a claim gives. They are asked for in pools, by the number of the pool.
pub struct Reasons<'a> {
    /// What they are reasons for. Many claims are about the same policy or settings, and its runs are made once.
    pub about: String,
    /// Both expectations: what a verdict calls the objective, and the interval.
    pub expects: [(&'a str, (f64, f64)); 2],
    /// The value of the first or of the second objective.
    pub value: &'a dyn Fn(usize, u64) -> f64,
    /// The limit that is said to bind, and by which share the relief of each limit lowers what it should.
    pub binding: (String, &'a dyn Fn(u64) -> Vec<(String, f64)>),
    /// What a verdict calls the first of the two choices.
    pub first: &'a str,
    /// What is said to reverse the choice; and is the first of the two the better one, at so many times that value?
    pub reverses: (String, &'a dyn Fn(u64, f64) -> bool),
}

impl Reasons<'_> {
    fn once<T: serde::Serialize + serde::de::DeserializeOwned>(&self, question: &str, pool: u64, work: impl FnOnce() -> T) -> T {
        let folder = std::path::PathBuf::from(std::env::var_os("DSR_KEPT").expect("a folder"));
        let Ok(found) = kept::or(&folder, (&self.about, question, pool), || Ok::<_, std::convert::Infallible>(work()));
        found
    }
}

/// Names what is not so in the verdict on a claim: that a reason is missed as it says, and that those before it hold.
pub fn claimed(v: &judge::Verdict, reasons: &Reasons) -> Vec<String> {
    let numbers = || (1..=4).map(|pool| 4 * LOOK.get() + pool);
    let pools = |value: &dyn Fn(u64) -> f64| -> (f64, f64) {
        let all: Vec<f64> = numbers().map(value).collect();
        let mean = all.iter().sum::<f64>() / 4.0;
        let spread = (all.iter().map(|x| (x - mean).powi(2)).sum::<f64>() / 3.0).sqrt();
        (mean, spread)
    };
    let parts = reasons.expects.map(|(what, ..)| format!("expects {what}"));
    let parts = [&parts[0], &parts[1], "binding", "reverses_when"];
    let missed = match v.kind {
        judge::Kind::Pass => parts.len(),
        judge::Kind::Claim => match parts.iter().position(|part| **part == v.assumes) {
            Some(part)
                if ["lies below", "lies above", "relieving", "quicker", "a tenth fewer", "better choice"]
                    .iter()
                    .any(|s| v.instead.contains(s)) =>
            {
                part
            }
            // Something is wrong with the claim itself, which no run shows.
            _ => return Vec::new(),
        },
        _ => return Vec::new(),
    };
    let mut found = Vec::new();
    let mut check = |part: usize, so: bool, shown: String| {
        if !so {
            found.push(format!("{}: other runs show {shown}; told {:?}", parts[part], v.instead));
        }
    };
    for (part, (what, (low, high))) in reasons.expects.iter().enumerate().take(missed + 1) {
        let (is, spread) = pools(&|pool| reasons.once(what, pool, || (reasons.value)(part, pool)));
        // Whom one of three pools lets pass, passes.
        let room = 4.0 * spread + 0.02 * is.abs();
        let so = match part == missed {
            true if v.instead.contains("below") => is - room < *low,
            true => is + room > *high,
            false => (low - room..=high + room).contains(&is),
        };
        check(part, so, format!("{is:.2} ± {spread:.2}"));
    }
    if missed >= 2 {
        let (claimed, relief) = &reasons.binding;
        let all: Vec<Vec<(String, f64)>> = numbers().map(|pool| reasons.once("binding", pool, || relief(pool))).collect();
        let gain = |limit: usize| pools(&|pool| all[(pool - 1) as usize % 4][limit].1);
        let own = all[0]
            .iter()
            .position(|(limit, _)| limit == claimed)
            .expect("each limit is relieved");
        let (own, spread) = gain(own);
        let most = (0..all[0].len()).map(|limit| gain(limit).0).fold(f64::MIN, f64::max);
        let room = 0.02 + 4.0 * spread;
        let told = v
            .instead
            .split("helps by ")
            .nth(1)
            .and_then(|s| s.split(' ').next()?.parse::<f64>().ok());
        let so = match (missed == 2, told) {
            (false, _) => own + room + judge::claim::TIE >= most,
            (true, Some(percent)) => most > own && (percent / 100.0 - own).abs() <= room,
            (true, None) => most > own && own <= room,
        };
        check(2, so, format!("{own:.3} of at most {most:.3}"));
    }
    if missed >= 3 {
        let (claimed, first) = &reasons.reverses;
        let sides = |pool| reasons.once(claimed, pool, || [0.8, 1.25].map(|times| first(pool, times)));
        let sides: Vec<[bool; 2]> = numbers().map(sides).collect();
        let differ = sides.iter().filter(|[below, above]| below != above).count();
        let told = v.instead.contains(&format!("the better choice is {}", reasons.first));
        check(3, missed > 3 || sides.contains(&[told; 2]), "the other choice as the better one".into());
        // Here too one of three is enough to pass.
        check(
            3,
            if missed == 3 { differ <= 2 } else { differ >= 1 },
            format!("a difference in {differ} of 4 pools"),
        );
    }
    found
}
