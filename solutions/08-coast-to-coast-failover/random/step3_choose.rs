//! Settings at random: waits from a second to for ever, a freeze before the promotion, with it, after it or never.
//!
//! What they are told is held against the histories of other runs, as in step 4.

use crate::random__step4_operate::step4_operate::{Raw, reasons, untrue_of};
use designs::coast_to_coast_failover::system::{BEGIN, Setup, Trouble, Way, Wrong};
use designs::coast_to_coast_failover::{Limit, Plan, Settings, Site, Time, secs};
use judge::Verdict;
use sim::Stream;

/// A wait before the promotion, one before the freeze, and how far behind a replica may be.
fn settings(luck: &mut Stream, waits: &[u64]) -> Settings {
    let promote = waits[luck.below(0, waits.len() as u64) as usize];
    let room = [0, 1, 2, 3, 4, 7, 10, 10, 20, 100][luck.below(0, 10) as usize];
    let freeze_after = match luck.below(0, 10) {
        0 => Time::MAX,
        1 => secs(promote + room),
        _ => secs(promote.saturating_sub(room)),
    };
    let max_lag = secs([0, 1, 5, 5, 5, 10, 39, 60][luck.below(0, 8) as usize]);
    let promote_after = if promote == 0 { Time::MAX } else { secs(promote) };
    Settings { promote_after, freeze_after, max_lag }
}

pub fn answer() -> Plan {
    let mut luck = crate::luck();
    let ledger = settings(&mut luck, &[0, 11, 60, 92, 100, 105, 110, 115, 120, 130, 145, 170]);
    let chat = match luck.below(0, 6) {
        0 => ledger,
        _ => settings(&mut luck, &[0, 2, 5, 7, 9, 10, 11, 11, 12, 13, 14, 25, 115]),
    };
    // The claim is about the chat: in its test most of them are about right.
    let chat = match crate::is_claimed() && luck.below(0, 5) > 0 {
        true => Settings {
            promote_after: secs(luck.below(10, 13)),
            freeze_after: secs(luck.below(7, 10)),
            max_lag: secs(5),
        },
        false => chat,
    };
    Plan { ledger, chat, claim: reasons(&mut luck, Limit::FreezeWait) }
}

/// The situations anew, by the tests that judge them; and whose they are.
fn setup(test: &str) -> (Setup, bool) {
    let trouble = |what, from, lasting| Trouble { what, from, lasting: secs(lasting) };
    let cut = |lasting| Setup::with(trouble(Wrong::Cut(Way::Both), BEGIN, lasting));
    let lost = Setup::with(Trouble { what: Wrong::Away, from: BEGIN, lasting: Time::MAX });
    let stale = |lasting| {
        let lag = secs(40);
        Setup { lag, ..Setup::with(trouble(Wrong::Cut(Way::Both), BEGIN + lag, lasting)) }
    };
    match test {
        "the_ledger_has_one_history_after_a_long_cut" => (cut(90), true),
        "the_ledger_never_writes_on_two_coasts" => {
            let mut setup = Setup::with(trouble(Wrong::Cut(Way::FromEast), BEGIN, 180));
            setup.troubles.push(trouble(Wrong::Cut(Way::ToEast), BEGIN + secs(4), 176));
            (setup, true)
        }
        "the_ledger_is_back_after_a_loss" => (lost, true),
        "the_ledger_refuses_a_stale_replica" => (stale(180), true),
        "the_chat_sleeps_through_a_short_cut" => (cut(5), false),
        "the_chat_bounds_what_a_long_cut_strands" => (cut(90), false),
        "the_chat_is_back_after_a_loss" => (lost, false),
        "the_chat_refuses_a_stale_replica" => (stale(43), false),
        other => panic!("no situation for {other}"),
    }
}

/// What a test sees of the answer.
pub fn judged(test: &str) -> String {
    let plan = answer();
    let own = || if setup(test).1 { plan.ledger } else { plan.chat };
    crate::seen(test, (plan.chat, &plan.claim), || (own(), plan.ledger == plan.chat))
}

pub fn untrue(v: &Verdict) -> Vec<String> {
    let plan = answer();
    if v.test.starts_with("the_claim") {
        let (long_cut, _) = setup("the_chat_bounds_what_a_long_cut_strands");
        return untrue_of(v, (format!("{:?}", plan.chat), plan.claim), &|| Box::new(plan.chat), &long_cut, |shown| shown.stranded);
    }
    let (setup, ledgers) = setup(&v.test);
    let (own, other) = if ledgers { (plan.ledger, plan.chat) } else { (plan.chat, plan.ledger) };
    let raw = Raw::of(&|| Box::new(own), |_| setup.clone());
    let mut found = raw.unlike(v);
    let mut check = |what: &str, so: bool| {
        if !so {
            found.push(format!("{what} ({own:?}); told {:?}, {:?}, {:?}", v.observed, v.assumes, v.instead));
        }
    };
    let west = raw.promoted(Site::West);
    match v.belief.as_deref() {
        None => {}
        Some("any_replica_will_do") => check("it asked the replica", west && own.max_lag >= secs(40)),
        Some("promotion_is_enough") => {
            check("the East stopped", raw.split() && !raw.freezes(&[0, 1, 2], Time::ZERO, Time::MAX));
        }
        Some("freeze_comes_second") => check("the freeze came first, or never", raw.stops_second() && raw.split()),
        Some("to_stop_is_safe") => {
            check("nothing stopped, or somebody was promoted", !west && raw.freezes(&[0], BEGIN, Time::MAX));
        }
        Some("one_setting_for_both") => check("the settings differ", own == other),
        Some(other) => check(&format!("no check for {other}"), false),
    }
    found
}
