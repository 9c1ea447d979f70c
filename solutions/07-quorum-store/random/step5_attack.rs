//! Delays and losses at random, most of them short.
//!
//! Whether what was seen has an order is worked out here by hand: there are one write and two reads, one after the other.

use designs::quorum_store::timeline::{Mending, Told, run};
use designs::quorum_store::{Attack, LOST, Time, Way, after, ms};
use judge::Verdict;
use sim::Stream;

fn ways(luck: &mut Stream) -> [Way; 3] {
    [(); 3].map(|()| match luck.below(0, 12) {
        0 => LOST,
        1 => after(ms(300)),
        2 => after(ms(500)),
        3 | 4 => after(ms(50)),
        5 => after(ms(12)),
        6 => after(ms([100, 200, 400, 501][luck.below(0, 4) as usize])),
        _ => after(ms(1)),
    })
}

pub fn answer() -> Attack {
    let mut luck = crate::luck();
    let mut write = ways(&mut luck);
    if luck.below(0, 2) == 0 {
        write = [after(ms(1)), after(ms(300)), [LOST, after(ms(300))][luck.below(0, 2) as usize]];
    }
    let [first, second] = [(); 2].map(|()| ways(&mut luck));
    let pause = ms([0, 1, 1, 1, 20, 60, 350][luck.below(0, 7) as usize]);
    let clock_behind = ms([0, 0, 0, 0, 0, 0, 0, 5_000][luck.below(0, 8) as usize]);
    if luck.below(0, 3) == 0 {
        // Each read hears of another copy last: with a slow write that often counts.
        let late = after(ms([20, 50, 300][luck.below(0, 3) as usize]));
        let (soon, write) = (after(ms(1)), [after(ms(1)), after(ms(400)), LOST]);
        return Attack { write, first: [soon, soon, late], pause, second: [late, soon, soon], clock_behind };
    }
    Attack { write, first, pause, second, clock_behind }
}

/// Does no order explain it? New and then old; or old, though the write had been answered when the read began.
fn out_of_order(told: &Told) -> bool {
    let news = told.reads.map(|read| read.answer.map(|(_, value)| value == "new"));
    let after_the_write = |i: usize| told.written.is_some_and(|at| at < told.reads[i].begun);
    let missed = (0..2).any(|i| news[i] == Some(false) && after_the_write(i));
    missed || news == [Some(true), Some(false)]
}

/// What a test sees of the answer.
pub fn judged(_: &str) -> String {
    format!("{:?}", answer())
}

pub fn untrue(v: &Verdict) -> Vec<String> {
    let attack = answer();
    let mut found = Vec::new();
    let mut check = |what: &str, so: bool| {
        if !so {
            found.push(format!("{what} ({attack:?}); told {:?}, {:?}, {:?}", v.observed, v.assumes, v.instead));
        }
    };
    let all = [attack.write, attack.first, attack.second].concat();
    let lost = all.iter().filter(|way| way.is_none()).count();
    let too_long = all.iter().flatten().any(|delay| *delay > ms(500));
    let [plain, mending] = [Mending::Afterwards, Mending::First].map(|mending| run(&attack, mending));
    let answered = plain.reads.iter().all(|read| read.answer.is_some());
    let allowed = !too_long && lost <= 3 && attack.clock_behind == Time::ZERO;
    let counts = allowed && answered && out_of_order(&plain) && !out_of_order(&mending);
    check("it counts when it should not, or the other way round", v.passed == counts);
    if too_long {
        check("it is out of bounds", v.belief.is_none());
        return found;
    }
    // When the second read asked the copies, and what they had by then.
    let asked = plain.reads[1].begun;
    let has = |by: Time| attack.write.iter().flatten().filter(|at| **at <= by).count();
    let late = all[3..].iter().any(|way| way.is_none_or(|delay| delay > ms(1)));
    match v.belief.as_deref() {
        None => {}
        Some("clocks_are_to_blame") => check("the clock is right", attack.clock_behind > Time::ZERO),
        Some("one_failure_more") => check("few are lost", lost > 3),
        Some("mends_are_never_in_time") => {
            check("the mends changed nothing", !out_of_order(&plain) && out_of_order(&run(&attack, Mending::Not)));
        }
        Some("slow_answers_turn_time_round") => {
            check("no reply is slow, or the write is", late && has(ms(11)) >= 2);
        }
        Some("a_failed_write_leaves_nothing") => {
            check("the write did not fail, or was seen", plain.written.is_none() && has(asked) == 0);
        }
        Some(other) => check(&format!("no check for {other}"), false),
    }
    let got = |told: &Told| told.reads.map(|read| read.answer.map_or("nothing".into(), |(_, value)| format!("the {value} value")));
    for (told, store) in [(&plain, "afterwards"), (&mending, "first")] {
        let [first, second] = got(told);
        let words = format!("mends {store} the first read got {first} and the second {second}");
        check("the reads got something else", v.passed || v.observed.contains(&words));
    }
    check("both reads were answered", !v.instead.contains("is not answered") || !answered);
    check("it has no order", !v.instead.contains("has an order") || !out_of_order(&plain));
    // A question takes a millisecond to the copies.
    let (there, mends) = (asked + ms(1), plain.reads[0].mended);
    let is_there = |at: Option<Time>| at.is_some_and(|at| at <= there);
    let mended = mends.iter().zip(attack.write).filter(|(mend, write)| is_there(**mend) && !is_there(*write));
    let numbers = vec![
        ("you lost {}", lost as f64),
        ("were there after {}", mends.iter().flatten().max().map_or(f64::NAN, |at| at.as_secs())),
        ("read asked after {}", there.as_secs()),
        ("had reached {} of the three", has(there) as f64),
        ("first read {} more", mended.count() as f64),
    ];
    found.extend(crate::misprinted(v, 1, &[()], |_| numbers.clone()));
    found
}
