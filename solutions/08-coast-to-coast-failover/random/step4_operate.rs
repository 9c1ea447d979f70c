//! Policies at random: a freeze and a promotion, each on one of several grounds or on none, and perhaps a way home.
//!
//! What they are told is held against the histories of other runs: who took writes when, and what each orchestrator did.

use designs::coast_to_coast_failover::system::{BEGIN, FailoverRun, Setup, Trouble, Way, Wrong, flapping};
use designs::coast_to_coast_failover::{
    Action, Answer, Claim, Expect, Limit, Policy, Quantity, Seen, Site, Time, ms, secs,
};
use judge::Verdict;
use sim::Stream;

/// What starts a freeze.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Freeze {
    Never,
    /// Without a majority for so long.
    CutOff,
    /// The same; and it lasts until somebody else leads.
    Latched,
    /// The primary is silent, wherever one stands.
    Afar,
    /// The last change of the majority is so long ago, whichever it was.
    Always,
}

/// What a promotion waits for besides silence.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Fresh {
    Any,
    Behind(Time),
    Writes(u64),
    /// Data still comes.
    Stream,
}

/// A policy as it was drawn.
#[derive(Clone, Copy, Debug)]
struct Rule {
    freeze: Freeze,
    freeze_after: Time,
    promote: Option<Site>,
    promote_after: Time,
    /// Only with a majority for so long.
    steady: Time,
    /// Needs no silence.
    hasty: bool,
    fresh: Fresh,
    home: Option<Time>,
    frozen: bool,
}

impl Policy for Rule {
    fn tick(&mut self, seen: &Seen) -> Action {
        let away = seen.primary == Site::West && seen.here == Site::East && seen.with_majority;
        if away && self.home.is_some_and(|after| seen.since_promotion >= after) {
            return Action::Promote(Site::East);
        }
        let gone = seen.primary == Site::East && (self.hasty || seen.primary_silent >= self.promote_after);
        let fresh = match self.fresh {
            Fresh::Any => true,
            Fresh::Behind(most) => seen.replica_behind <= most,
            Fresh::Writes(most) => seen.writes_behind <= most,
            Fresh::Stream => seen.stream_silent < secs(5),
        };
        let steady = seen.with_majority && seen.majority_for >= self.steady;
        if let Some(site) = self.promote.filter(|_| gone && fresh && steady) {
            return Action::Promote(site);
        }
        let cut_off = !seen.with_majority && seen.majority_for >= self.freeze_after;
        self.frozen = seen.primary == Site::East && (self.frozen || cut_off);
        let freezes = match self.freeze {
            Freeze::Never => false,
            Freeze::CutOff => cut_off,
            Freeze::Latched => self.frozen,
            Freeze::Afar => seen.primary_silent >= self.freeze_after,
            Freeze::Always => seen.majority_for >= self.freeze_after,
        };
        if freezes { Action::Freeze } else { Action::Wait }
    }
}

fn drawn() -> Rule {
    let mut luck = crate::luck();
    let mut pick = |of: u64| luck.below(0, of) as usize;
    if crate::is_claimed() {
        // The claim's test: rules that somebody might have reasons for.
        return Rule {
            freeze: [Freeze::CutOff, Freeze::CutOff, Freeze::CutOff, Freeze::Never][pick(4)],
            freeze_after: secs([7, 8, 8, 9][pick(4)]),
            promote: Some(Site::West),
            promote_after: secs([11, 12, 12, 14, 30][pick(5)]),
            steady: Time::ZERO,
            hasty: false,
            fresh: Fresh::Behind(secs(5)),
            home: None,
            frozen: false,
        };
    }
    let freeze_after = secs([1, 2, 4, 8, 8, 9, 12, 14, 20, 30, 40, 60, 85][pick(13)]);
    let later = [-10_i64, 0, 1, 3, 4, 4, 5, 6, 6, 10, 30][pick(11)];
    Rule {
        freeze: [
            Freeze::Never,
            Freeze::Latched,
            Freeze::Afar,
            Freeze::Always,
            Freeze::CutOff,
            Freeze::CutOff,
            Freeze::CutOff,
            Freeze::CutOff,
            Freeze::CutOff,
            Freeze::CutOff,
        ][pick(10)],
        freeze_after,
        promote: [None, Some(Site::Cloud), Some(Site::West)][pick(16).min(2)],
        promote_after: secs((freeze_after.as_secs() as i64 + later).max(2) as u64),
        steady: secs([0, 0, 0, 5, 120, 86_400][pick(6)]),
        hasty: pick(20) == 0,
        fresh: [
            Fresh::Any,
            Fresh::Stream,
            Fresh::Behind(ms(200)),
            Fresh::Behind(secs(50)),
            Fresh::Writes(1_000),
            Fresh::Behind(secs(5)),
            Fresh::Behind(secs(5)),
            Fresh::Behind(secs(5)),
        ][pick(8)],
        home: [Some(secs(5)), Some(secs(60)), None][pick(8).min(2)],
        frozen: false,
    }
}

pub fn answer() -> Answer {
    Box::new(drawn())
}

pub fn claim() -> Claim {
    reasons(&mut crate::luck(), Limit::RestoreSpeed)
}

/// About what is so of who freezes after 8 s and promotes after 11 s or 12 s, or not; `likely` is named more often than all others.
pub fn reasons(luck: &mut Stream, likely: Limit) -> Claim {
    let mut pick = |of: u64| luck.below(0, of) as usize;
    let (first, further) = (pick(4), 1 + pick(3));
    let expects = [first, (first + further) % 4].map(|which| {
        let off = [0.5, 1.5].get(pick(14)).copied().unwrap_or(1.0);
        let time = |s: f64| Time::from_ms_f64(1_000.0 * s * off);
        match which {
            0 => Expect::DownInCut(time(22.0), time(42.0)),
            1 => Expect::StrandedInCut((2_400.0 * off) as u32, (4_600.0 * off) as u32),
            2 => Expect::DownInLoss(time(9.0), time(17.0)),
            _ => Expect::RepairInLoss(3.0 * off, 6.0 * off),
        }
    });
    let all = [Limit::PromoteWait, Limit::FreezeWait, Limit::ReplicationLag, Limit::NetworkDelay, Limit::RestoreSpeed];
    let binding = all.get(pick(12)).copied().unwrap_or(likely);
    let reverses_when = match pick(5) {
        0 => (Quantity::CutLength, 3.0 + 80.0 * luck.unit()),
        1 | 2 => (Quantity::EastShare, 20.0 + 50.0 * luck.unit()),
        _ => (Quantity::OutageLength, 8.0 + 12.0 * luck.unit()),
    };
    Claim { binding, expects, reverses_when }
}

/// The situations anew, by the tests that judge them.
fn setup(test: &str, seed: u64) -> Setup {
    let cut = |lasting| Setup::with(Trouble { what: Wrong::Cut(Way::Both), from: BEGIN, lasting: secs(lasting) });
    match test {
        "sleeps_through_a_short_cut" => cut(5),
        "bounds_what_a_cut_strands" => cut(43),
        "keeps_one_history_in_a_long_cut" => cut(90),
        "is_back_when_the_databases_are_lost" => {
            Setup::with(Trouble { what: Wrong::Away, from: BEGIN, lasting: Time::MAX })
        }
        "refuses_a_stale_replica" => {
            let lag = secs(40);
            let cut = Trouble { what: Wrong::Cut(Way::Both), from: BEGIN + lag, lasting: secs(90) };
            Setup { lag, ..Setup::with(cut) }
        }
        "does_not_dance_with_a_flapping_link" => {
            let troubles = flapping(seed, 5);
            let end = troubles.iter().map(Trouble::end).max().unwrap() + secs(30);
            Setup { troubles, end, ..Setup::default() }
        }
        other => panic!("no situation for {other}"),
    }
}

/// What several runs of a policy show to whoever reads their histories.
pub struct Raw {
    runs: Vec<FailoverRun>,
}

/// Where in the list of orchestrators one stands.
const EAST: usize = 0;

impl Raw {
    pub fn of(policy: &dyn Fn() -> Answer, setup: impl Fn(u64) -> Setup) -> Raw {
        let run = |seed| FailoverRun::new(&setup(seed), policy, seed).finish();
        Raw { runs: crate::seeds(16).map(run).collect() }
    }

    fn any(&self, is_so: impl Fn(&FailoverRun) -> bool) -> bool {
        self.runs.iter().any(is_so)
    }

    /// Did an orchestrator do this in a run, at a time between these?
    fn did(&self, who: &[usize], from: Time, until: Time, what: fn(Action) -> bool) -> bool {
        self.any(|run| {
            let all: Vec<_> = run.orchestrators().collect();
            let mut did = who.iter().flat_map(|i| &all[*i].did);
            did.any(|(at, action)| (from..until).contains(at) && what(*action))
        })
    }

    pub fn freezes(&self, who: &[usize], from: Time, until: Time) -> bool {
        self.did(who, from, until, |a| a == Action::Freeze)
    }

    pub fn promoted(&self, site: Site) -> bool {
        self.any(|run| !run.store(site).promoted.is_empty())
    }

    /// Seconds of a run in which both coasts took writes, counted in steps of 20 ms.
    fn both(run: &FailoverRun) -> f64 {
        let takes = |site, t: Time| run.store(site).took.iter().any(|s| s.from <= t && t <= s.until);
        // The West takes none before it is promoted.
        let first = run.store(Site::West).took.first().map_or(run.now(), |span| span.from);
        let steps = (first.as_ms() as u64 / 20..run.now().as_ms() as u64 / 20).map(|i| ms(20 * i));
        0.02 * steps.filter(|t| takes(Site::East, *t) && takes(Site::West, *t)).count() as f64
    }

    pub fn split(&self) -> bool {
        self.any(|run| Raw::both(run) > 0.0)
    }

    /// In one of the runs, did the East stop only after the West had begun?
    pub fn stops_second(&self) -> bool {
        self.any(|run| {
            let led = run.store(Site::West).promoted.first();
            let all: Vec<_> = run.orchestrators().collect();
            let frozen = all[EAST].did.iter().find(|(at, a)| *at >= BEGIN && *a == Action::Freeze);
            led.zip(frozen).is_some_and(|(led, (at, _))| led < at)
        })
    }

    /// Names the values of a verdict that are not those of other seeds, and limits that are passed by an answer that passes.
    pub fn unlike(&self, v: &Verdict) -> Vec<String> {
        let misprinted = crate::misprinted(v, 5, &self.runs, |runs| {
            let of = |objective| value(objective, runs);
            vec![
                ("had {} promotions", of("promotions")),
                ("were {} promotions", of("promotions")),
                ("changed {} times", of("promotions")),
                ("; {} without writes", of("seconds without")),
                (": {} without writes", of("seconds without")),
                ("had {} without writes", of("seconds without")),
                ("{} writes stranded", of("stranded")),
                ("took writes for {}", of("one history")),
                ("for up to {}", of("one history")),
                ("; {} of repair", 3_600.0 * of("repair")),
                ("a page took {}", of("a page") / 1e3),
            ]
        });
        [crate::unlike(v, 5, &self.runs, value), misprinted].concat()
    }
}

/// What runs give for an objective.
fn value(objective: &str, runs: &[&FailoverRun]) -> f64 {
    let mean = |of: &dyn Fn(&FailoverRun) -> f64| runs.iter().map(|run| of(run)).sum::<f64>() / runs.len() as f64;
    let promotions =
        |run: &FailoverRun| (run.store(Site::East).promoted.len() + run.store(Site::West).promoted.len()) as f64;
    match objective {
        o if o.contains("one history") => runs.iter().map(|run| Raw::both(run)).fold(0.0, f64::max),
        o if o.contains("promotions") => mean(&promotions),
        o if o.contains("halts") => mean(&|run| run.store(Site::East).freezes as f64),
        o if o.contains("a page") => {
            let pages: Option<Vec<f64>> = runs.iter().map(|r| Some(r.outcome().page(true)?.as_ms())).collect();
            // A page that some runs have and others have not is none that could be compared.
            pages.map_or(f64::NAN, |p| p.iter().sum::<f64>() / p.len() as f64)
        }
        o if o.contains("seconds without") => mean(&|run| {
            let o = run.outcome();
            (o.offered - o.taken) as f64 / 500.0
        }),
        o if o.contains("stranded") => mean(&|run| run.outcome().stranded as f64),
        // A restore and what follows it take 3.75 h; people put 250 writes right in an hour.
        o if o.contains("repair") => mean(&|run| match promotions(run) > 0.0 {
            true => 3.75 + run.outcome().stranded as f64 / 250.0,
            false => 0.0,
        }),
        other => panic!("no such objective: {other}"),
    }
}

/// What a pool shows, a run.
#[derive(Clone, Copy)]
pub struct Shown {
    down: f64,
    pub stranded: f64,
    /// In hours, where a copy is restored as fast as the brief says.
    pub repair: f64,
    hurt: f64,
}

fn pool(setup: &Setup, policy: &dyn Fn() -> Answer, nth: u64) -> Shown {
    const RUNS: u64 = 2;
    let runs = (0..RUNS).map(|i| FailoverRun::new(setup, policy, 91_000 + 100 * nth + i).finish());
    let runs: Vec<FailoverRun> = runs.collect();
    let runs: Vec<&FailoverRun> = runs.iter().collect();
    let [down, stranded, repair] = ["seconds without", "stranded", "repair"].map(|what| value(what, &runs));
    Shown { down, stranded, repair, hurt: 500.0 * down + 5.0 * stranded }
}

/// Holds the verdict on a claim against other runs; `binds` is lowered by what binds, in the situation of a test.
pub fn untrue_of(
    v: &Verdict,
    (about, claim): (String, Claim),
    policy: &dyn Fn() -> Answer,
    binding: &Setup,
    binds: fn(&Shown) -> f64,
) -> Vec<String> {
    let lost = || setup("is_back_when_the_databases_are_lost", 0);
    let cut = || setup("bounds_what_a_cut_strands", 0);
    let expected = |expect| match expect {
        Expect::DownInCut(low, high) => ("seconds without writes in a cut", (low.as_ms(), high.as_ms())),
        Expect::StrandedInCut(low, high) => ("stranded writes in a cut", (low.into(), high.into())),
        Expect::DownInLoss(low, high) => ("seconds without writes after a loss", (low.as_ms(), high.as_ms())),
        Expect::RepairInLoss(low, high) => ("hours of repair after a loss", (low, high)),
    };
    let value = |expect, nth| match expect {
        Expect::DownInCut(..) => 1_000.0 * pool(&cut(), policy, nth).down,
        Expect::StrandedInCut(..) => pool(&cut(), policy, nth).stranded,
        Expect::DownInLoss(..) => 1_000.0 * pool(&lost(), policy, nth).down,
        Expect::RepairInLoss(..) => pool(&lost(), policy, nth).repair,
    };
    let relief = |nth| {
        let usual = pool(binding, policy, nth);
        let gain = |with: Shown| if binds(&usual) > 0.0 { 1.0 - binds(&with) / binds(&usual) } else { 0.0 };
        // A tenth faster, a copy is restored and has caught up in nine tenths of 3.75 h.
        let restored = Shown { repair: usual.repair - if usual.repair > 0.0 { 0.375 } else { 0.0 }, ..usual };
        let mut all = vec![(format!("{:?}", Limit::RestoreSpeed), gain(restored))];
        for (limit, setup) in [
            (Limit::PromoteWait, Setup { promote_hurry: 1.0 / 0.9, ..binding.clone() }),
            (Limit::FreezeWait, Setup { freeze_hurry: 1.0 / 0.9, ..binding.clone() }),
            (Limit::ReplicationLag, Setup { lag: ms(270), ..binding.clone() }),
            (Limit::NetworkDelay, Setup { across: ms(27), ..binding.clone() }),
        ] {
            all.push((format!("{limit:?}"), gain(pool(&setup, policy, nth))));
        }
        all
    };
    // The writes that it hurts, and those that waiting does.
    let hurt = |nth, times: f64| {
        let (quantity, value) = claim.reverses_when;
        let value = times * value;
        let lasting = Time::from_ms_f64(1_000.0 * value);
        let setup = match quantity {
            Quantity::CutLength => Setup::with(Trouble { what: Wrong::Cut(Way::Both), from: BEGIN, lasting }),
            Quantity::OutageLength => Setup::with(Trouble { what: Wrong::Away, from: BEGIN, lasting }),
            Quantity::EastShare => {
                Setup { east_share: (value / 100.0).min(1.0), ..setup("keeps_one_history_in_a_long_cut", 0) }
            }
        };
        let waits = || -> Answer { Box::new(Rule { freeze: Freeze::Never, promote: None, ..drawn() }) };
        [pool(&setup, policy, nth).hurt, pool(&setup, &waits, nth).hurt]
    };
    let reverses = |nth, times| matches!(hurt(nth, times), [yours, waiting] if yours < waiting);
    let mut found = Vec::new();
    for (said, times) in v.instead.split("; at 1.25 ×").zip([0.8, 1.25]).filter(|(said, _)| said.contains(" hurt")) {
        let runs: Vec<[f64; 2]> = crate::seeds(2).map(|nth| hurt(nth, times)).collect();
        found.extend(crate::misprinted(&Verdict { instead: said.into(), ..v.clone() }, 2, &runs, |runs| {
            let [yours, waiting] = [0, 1].map(|i| runs.iter().map(|run| run[i]).sum::<f64>() / runs.len() as f64);
            vec![("it hurts {}", yours), ("your answer {}", yours), ("waiting {}", waiting), ("that hurts {}", waiting), ("both hurt {}", yours)]
        }));
    }
    found.extend(crate::claimed(v, &crate::Reasons {
        about,
        expects: claim.expects.map(expected),
        value: &|which, nth| value(claim.expects[which], nth),
        binding: (format!("{:?}", claim.binding), &relief),
        first: "your answer",
        reverses: (format!("{:?}", claim.reverses_when), &reverses),
    }));
    found
}

/// What a test sees of the answer.
pub fn judged(test: &str) -> String {
    crate::seen(test, (drawn(), claim()), drawn)
}

pub fn untrue(v: &Verdict) -> Vec<String> {
    if v.test == "the_claim_holds" {
        let lost = setup("is_back_when_the_databases_are_lost", 0);
        return untrue_of(v, (format!("{:?}", drawn()), claim()), &answer, &lost, |shown| shown.repair);
    }
    let raw = Raw::of(&answer, |seed| setup(&v.test, seed));
    let mut found = raw.unlike(v);
    let mut check = |what: &str, so: bool| {
        if !so {
            found.push(format!("{what}; told {:?}, {:?}, {:?}", v.observed, v.assumes, v.instead));
        }
    };
    let (rule, west) = (drawn(), raw.promoted(Site::West));
    // A verdict speaks of its own runs, which may be five. Where a cut lasts just as long as a policy waits, some others have a promotion.
    let promotions = raw.runs.iter().filter(|run| !run.store(Site::West).promoted.is_empty());
    let is_rare = 4 * promotions.count() <= raw.runs.len();
    let (others, all) = ([1, 2], [0, 1, 2]);
    match v.belief.as_deref() {
        None => {}
        Some("silence_means_death") => {
            check("silence had nothing to do with it", west && !rule.hasty && rule.promote_after <= secs(6));
        }
        Some("every_hiccup_is_a_cut") => {
            check("nothing was stopped", raw.freezes(&[EAST], BEGIN, BEGIN + secs(7)));
            check("somebody was promoted", is_rare);
        }
        Some("freeze_from_afar") => {
            check("no freeze came from elsewhere", raw.freezes(&others, BEGIN, Time::MAX));
            check("the East froze itself", !raw.freezes(&[EAST], BEGIN, BEGIN + secs(40)) && raw.split());
        }
        Some("the_deposed_know") => {
            check("something was stopped", !raw.freezes(&all, Time::ZERO, Time::MAX));
            check("one coast at a time took writes", raw.split() && west);
        }
        Some("freeze_comes_second") => check("the freeze came first, or never", raw.stops_second() && raw.split()),
        Some("the_site_comes_back") => check("it does promote", rule.promote.is_none()),
        Some("a_majority_keeps_the_data") => {
            let asks = matches!(rule.fresh, Fresh::Behind(most) if most < secs(40)) || rule.fresh == Fresh::Writes(1_000);
            check("it asked the replica", west && !asks);
        }
        Some("home_at_once") => check("the East was never promoted", raw.promoted(Site::East)),
        Some(other) => check(&format!("no check for {other}"), false),
    }
    let says = |words: &str| v.instead.contains(words);
    if says("freezes the primary while all is well") {
        check("nothing was frozen before the trouble", raw.freezes(&all, Time::ZERO, BEGIN));
    }
    if says("promotes another site while all is well") {
        check("it waits for silence", rule.hasty && rule.promote.is_some());
    }
    if says("still frozen at the end") {
        check("the freeze had ended", rule.freeze == Freeze::Latched || raw.freezes(&all, BEGIN, Time::MAX));
    }
    if says("there are cases in which your policy promotes") {
        check("there are none, or it promoted", rule.promote.is_some() && !west);
    }
    if says("refuses a replica that is 0.3 s behind") {
        check("it does not", rule.fresh == Fresh::Behind(ms(200)));
    }
    if v.assumes.contains("halts") || says("nobody was promoted") {
        check("somebody was promoted", is_rare);
    }
    found
}
