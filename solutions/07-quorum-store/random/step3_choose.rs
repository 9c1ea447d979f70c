//! Settings at random for three services: one to six copies, any answers, any repair.
//!
//! What they are told is held against other runs, counted by hand.

use designs::quorum_store::rules::{Merge, Rule};
use designs::quorum_store::system::{Delays, Paired, Pairs, Setup, StoreRun, Trouble, When, Work, Wrong};
use designs::quorum_store::{Claim, Expect, Limit, Percent, Plan, Quantity, Repair, Settings, Time, ms, secs};
use judge::Verdict;
use sim::{Dist, Stream};

fn settings(luck: &mut Stream) -> Settings {
    let copies = [1, 2, 2, 3, 3, 3, 3, 4, 5, 6][luck.below(0, 10) as usize];
    let mut some = || 1 + luck.below(0, u64::from(copies)).min(luck.below(0, u64::from(copies))) as u32;
    let (read, write) = (some(), some());
    let repair = [Repair::Never, Repair::AfterReads, Repair::Hints][luck.below(0, 3) as usize];
    Settings { copies, read, write, repair }
}

pub fn answer() -> Plan {
    let mut luck = crate::luck();
    let basket = settings(&mut luck);
    let same = luck.below(0, 5) == 0;
    let [prices, history] = [(); 2].map(|()| if same { basket } else { settings(&mut luck) });
    // The claim is about the baskets: in its test most of them are right.
    let right = Settings { copies: 3, read: 2, write: 1, repair: Repair::Never };
    let basket = if crate::is_claimed() && luck.below(0, 8) > 0 { right } else { basket };
    Plan { basket, prices, history, claim: claim(&mut luck) }
}

/// About what is so with the right baskets, or not.
fn claim(luck: &mut Stream) -> Claim {
    let mut pick = |of: u64| luck.below(0, of) as usize;
    let (first, further) = (pick(4), 1 + pick(3));
    let expects = [first, (first + further) % 4].map(|which| {
        let off = [0.5, 2.0].get(pick(14)).copied().unwrap_or(1.0);
        let time = |ms: f64| Time::from_ms_f64(ms * off);
        match which {
            0 => Expect::StaleAfter10Ms(Percent(0.3 * off), Percent(0.6 * off)),
            1 => Expect::StaleAtOnce(Percent(20.0 * off), Percent(20.0 * off + 9.0)),
            2 => Expect::WritesP999(time(8.0), time(15.0)),
            _ => Expect::ReadsP999(time(1.1), time(2.0)),
        }
    });
    let others = [Limit::AckDelay, Limit::ReadDelay, Limit::ReplyDelay];
    let binding = others.get(pick(8)).copied().unwrap_or(Limit::WriteDelay);
    let reverses_when = match pick(3) {
        0 => (Quantity::WriteDelayPercent, 20.0 + 100.0 * luck.unit()),
        _ => (Quantity::ReadAfterMs, 5.0 + 35.0 * luck.unit()),
    };
    Claim { binding, expects, reverses_when }
}

/// What a test is about: whose settings and how large a copy of its data, when reads begin, and zones that are lost.
fn about(test: &str) -> (fn(&Plan) -> Settings, f64, When, u32) {
    let after = |t| When::After(ms(t));
    match test {
        "baskets_are_quick_and_fresh_enough" => (|p| p.basket, 50.0, after(10), 0),
        "baskets_go_on_without_a_zone" => (|p| p.basket, 50.0, after(10), 1),
        "prices_are_read_quickly_and_fresh" => (|p| p.prices, 20.0, after(0), 0),
        "prices_can_be_read_without_two_zones" => (|p| p.prices, 20.0, after(10), 2),
        "the_history_is_cheap_and_quick" => (|p| p.history, 500.0, after(1_000), 0),
        "the_history_goes_on_without_a_zone" => (|p| p.history, 500.0, after(10), 1),
        "the_history_is_right_again_when_the_zone_is_back" => {
            (|p| p.history, 500.0, When::Between(secs(45), secs(60)), 1)
        }
        other => panic!("no situation for {other}"),
    }
}

fn plain() -> designs::quorum_store::Answer {
    Box::new(Rule { merge: Merge::ByHistory, repair_after: Time::ZERO })
}

fn share(part: u64, whole: u64) -> f64 {
    if whole == 0 { 0.0 } else { 100.0 * part as f64 / whole as f64 }
}

/// The brief's disks, where a write, its acknowledgement, a read and its reply take so many times as long.
pub fn disks([write, ack, read, reply]: [f64; 4]) -> Delays {
    let fit = |share, least, alpha, mean| {
        let first = Dist::Pareto { least: Time::from_ms_f64(least), alpha };
        let second = Dist::Exponential { mean: Time::from_ms_f64(mean) };
        Dist::Mixture { share, first: Box::new(first), second: Box::new(second) }
    };
    let quick = |times: f64| fit(0.9122, 0.235 * times, 10.0, times / 1.66);
    let write = fit(0.38, 1.05 * write, 1.51, write / 0.183);
    Delays { write, ack: quick(ack), read: quick(read), reply: quick(reply), far: Time::ZERO }
}

/// An ordinary day, of which each pool has one of its own.
fn day(settings: Settings, times: [f64; 4], read_after: f64, pool: u64) -> Paired {
    let read = When::After(Time::from_ms_f64(read_after));
    let work = Work::Pairs(Pairs { pairs: 8_000, read, ..Pairs::default() });
    let setup = Setup { settings, delays: disks(times), work, ..Setup::default() };
    StoreRun::new(&setup, &plain, 90_100 + pool).finish().paired()
}

fn untrue_of_the_claim(v: &Verdict) -> Vec<String> {
    let Plan { basket, claim, .. } = answer();
    let today = [1.0; 4];
    let stale = |settings, times, read_after, pool| {
        let p = day(settings, times, read_after, pool);
        share(p.stale, p.read)
    };
    let expected = |expect| match expect {
        Expect::StaleAfter10Ms(low, high) => ("stale reads of a page", (low.0, high.0)),
        Expect::StaleAtOnce(low, high) => ("stale reads at once", (low.0, high.0)),
        Expect::WritesP999(low, high) => ("writes' p99.9", (low.as_ms(), high.as_ms())),
        Expect::ReadsP999(low, high) => ("reads' p99.9", (low.as_ms(), high.as_ms())),
    };
    let value = |expect, pool| match expect {
        Expect::StaleAfter10Ms(..) => stale(basket, today, 10.0, pool),
        Expect::StaleAtOnce(..) => stale(basket, today, 0.0, pool),
        Expect::WritesP999(..) => day(basket, today, 10.0, pool).write_times.quantile(0.999).as_ms(),
        Expect::ReadsP999(..) => day(basket, today, 10.0, pool).read_times.quantile(0.999).as_ms(),
    };
    let relief = |pool| {
        let usual = stale(basket, today, 3.0, pool);
        let limits = [Limit::WriteDelay, Limit::AckDelay, Limit::ReadDelay, Limit::ReplyDelay];
        let gain = |i: usize| {
            let mut times = today;
            times[i] = 0.9;
            if usual > 0.0 { 1.0 - stale(basket, times, 3.0, pool) / usual } else { 0.0 }
        };
        limits.iter().enumerate().map(|(i, limit)| (format!("{limit:?}"), gain(i))).collect()
    };
    // Is one answer fresh enough?
    let one = Settings { copies: 3, read: 1, write: 1, repair: Repair::Never };
    let reverses = |pool, times| {
        let (quantity, value) = claim.reverses_when;
        1.5 >= match quantity {
            Quantity::ReadAfterMs => stale(one, today, times * value, pool),
            Quantity::WriteDelayPercent => stale(one, [times * value / 100.0, 1.0, 1.0, 1.0], 10.0, pool),
        }
    };
    crate::claimed(v, &crate::Reasons {
        about: format!("{:?}", basket),
        expects: claim.expects.map(expected),
        value: &|which, pool| value(claim.expects[which], pool),
        binding: (format!("{:?}", claim.binding), &relief),
        first: "R = 1",
        reverses: (format!("{:?}", claim.reverses_when), &reverses),
    })
}

/// What a test sees of the answer.
pub fn judged(test: &str) -> String {
    let plan = answer();
    let own = || about(test).0(&plan);
    crate::seen(test, (plan.basket, &plan.claim), || (own(), plan.basket == plan.prices && plan.prices == plan.history))
}

pub fn untrue(v: &Verdict) -> Vec<String> {
    if v.test == "the_claim_holds" {
        return untrue_of_the_claim(v);
    }
    let (whose, gigabytes, read, zones) = about(&v.test);
    let plan = answer();
    let s = whose(&plan);
    let back = matches!(read, When::Between(..));
    let (pairs, every, from) = if back { (3_000, ms(5), secs(2)) } else { (5_000, ms(1), secs(2)) };
    let work = Work::Pairs(Pairs { pairs, from, every, read, read_failed: !back && zones > 0 });
    let lasting = if back { secs(29) } else { Time::MAX };
    let trouble = Trouble { what: Wrong::ZonesLost(zones), from: secs(1), lasting };
    let troubles = if zones > 0 { vec![trouble] } else { vec![] };
    let setup = Setup { settings: s, work, troubles, ..Setup::default() };
    let runs: Vec<Paired> = crate::seeds(6).map(|seed| StoreRun::new(&setup, &plain, seed).finish().paired()).collect();
    let together = |runs: &[&Paired]| {
        let mut all = Paired::default();
        runs.iter().for_each(|run| all.merge(run));
        all
    };
    let mut found = crate::unlike(v, 2, &runs, |objective, runs| {
        let p = together(runs);
        match objective {
            o if o.contains("writes' p99.9") => p.write_times.quantile(0.999).as_ms(),
            o if o.contains("reads' p99.9") => p.read_times.quantile(0.999).as_ms(),
            o if o.contains("stale") => share(p.stale, p.read),
            o if o.contains("writes answered") => share(p.written, p.writes),
            o if o.contains("reads answered") => share(p.read + p.read_failed, p.asked),
            o if o.contains("stored") => gigabytes * f64::from(s.copies),
            other => panic!("no such objective: {other}"),
        }
    });
    let all = together(&runs.iter().collect::<Vec<_>>());
    let stale = share(all.stale, all.read);
    let mut check = |what: &str, so: bool| {
        if !so {
            found.push(format!("{what} ({s:?}); told {:?}, {:?}, {:?}", v.observed, v.assumes, v.instead));
        }
    };
    let ordinary = zones == 0;
    let overlap = s.read + s.write > s.copies;
    match v.belief.as_deref() {
        None => {}
        Some("one_setting_for_all") => check("they differ", plan.basket == plan.prices && plan.prices == plan.history),
        Some("a_zone_is_only_a_zone") => {
            let waits = s.read == s.copies || s.write == s.copies;
            check("it is not one zone of three", zones == 1 && waits && s.copies >= 3);
        }
        Some("more_copies_are_fresher") => check("there are few copies, or all is fresh", s.copies > 3 && stale > 0.0 && ordinary),
        Some("eventually_is_at_once") => check("it awaits more than one", s.read + s.write == 2 && ordinary),
        Some("overlap_is_free") => check("some reads are stale", overlap && stale == 0.0 && s.write > 1),
        Some("reads_mend_everything") => check("reads do not mend", back && s.repair == Repair::AfterReads && stale > 5.0),
        Some("copies_catch_up_alone") => check("somebody mends", back && s.repair == Repair::Never && stale > 5.0),
        Some("a_third_copy_is_a_habit") => check("there are not three", s.copies == 3 && gigabytes == 500.0),
        Some(other) => check(&format!("no check for {other}"), false),
    }
    found.extend(crate::misprinted(v, 4, &runs, |runs| {
        let p = together(runs);
        let (stale, writes) = (share(p.stale, p.read), p.write_times.quantile(0.999).as_secs());
        vec![
            ("writes took {}", writes),
            ("which took {}", writes),
            ("reads took {}", p.read_times.quantile(0.999).as_secs()),
            ("{} of them were stale", stale),
            ("{} of the reads were stale", stale),
            ("{} of the reads came before", stale),
            (": {} were stale", stale),
            ("{} of the writes and", share(p.written, p.writes)),
            ("{} of the reads were answered", share(p.read + p.read_failed, p.asked)),
            ("; {} GB stored", gigabytes * f64::from(s.copies)),
            ("{} GB were stored", gigabytes),
            ("a read awaited {}", s.read.into()),
            ("of {} copies", s.copies.into()),
            ("waited for {} copies", s.write.into()),
        ]
    }));
    found
}
