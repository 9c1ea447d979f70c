//! Settings at random for all three services.
//!
//! What is said of them is held against runs with other seeds, and against the same service with the setting that is blamed changed.

use crate::random__step4_operate::step4_operate::{lost, misprinted, reasons_of, run};
use designs::retry_storm::rules::RetryUpTo;
use designs::retry_storm::system::{System, SystemRun, Totals, Trouble};
use designs::retry_storm::{Answer, Claim, Expect, Limit, NO_BOUND, Plan, Quantity, Settings, Time, ms, percent, secs};
use judge::Verdict;

pub fn answer() -> Plan {
    let mut luck = crate::luck();
    let mut of = |n: u64| luck.below(0, n) as usize;
    let mut settings = |queue, time_out, tries, limit| {
        // Each is good but for one thing, or for none.
        let odd = of(7);
        let [a, b, c, d] = [of(6), of(6), of(5), of(5)];
        Settings {
            queue: if odd == 0 { [0, 20, 250, 1_000, 5_000, NO_BOUND][a] } else { queue },
            time_out: if odd == 1 { ms([100, 300, 1_000, 3_000, 10_000, 60_000][b]) } else { time_out },
            tries: if odd == 2 { [1, 2, 3, 5, 10][c] } else { tries },
            retry_limit: percent(if odd == 3 { [0, 5, 20, 60, 100][d] } else { limit }),
            calls: if odd == 4 { 2 + c as u32 } else { 1 },
        }
    };
    let checkout = settings(250, secs(1), 3, 10);
    let feed = settings(20, ms(400), 1, 10);
    let batch = settings(NO_BOUND, secs(30), 4, 100);
    let same = of(8) == 0;
    // Most expectations hold for good settings, so that what stands behind them is judged too.
    let low = [900, 900, 900, 900, 300, 2_000][of(6)];
    let second = match of(6) {
        0 => Expect::ServedWithErrors(percent(90), percent(100)),
        1 => Expect::PeakTries(1.0, 2.0),
        2 => Expect::WellAgain(secs(1), secs(2)),
        _ => Expect::ExtraTries(percent(1.5), percent(3)),
    };
    let quantity = [Quantity::StallSeconds, Quantity::StallSeconds, Quantity::RequestsPerSecond][of(3)];
    let value = match quantity {
        Quantity::StallSeconds => [0.95, 0.95, 0.3, 3.0, 15.0][of(5)],
        Quantity::RequestsPerSecond => [10.0, 30.0, 200.0, 400.0][of(4)],
    };
    let claim = Claim {
        binding: [Limit::TimeOut, Limit::TimeOut, Limit::TimeOut, Limit::Capacity, Limit::Queue, Limit::Network][of(6)],
        expects: [Expect::UsersP99(ms(low), ms(low * 5 / 3)), second],
        reverses_when: (quantity, value),
    };
    Plan { checkout, feed: if same { checkout } else { feed }, batch: if same { checkout } else { batch }, claim }
}

/// The situation anew, by the test that judges it, the span that counts, and the settings.
fn system(test: &str) -> (System, Time, Time, Settings) {
    let Plan { checkout, feed, batch, .. } = answer();
    let (lost, stall) = (System { lost: 0.02, ..System::default() }, Some(Trouble::STALL));
    let slow = Some(Trouble { lasting: secs(15), speed: 0.7, ..Trouble::STALL });
    let of = |system: System, patience, (from, to, end), settings| {
        let judged = (secs(from), secs(to));
        (System { patience, judged, end: secs(end), ..system }, judged.0, judged.1, settings)
    };
    match test {
        "the_checkout_hides_lost_tries" => of(lost, secs(5), (5, 30, 30), checkout),
        "the_checkout_comes_back_from_a_stall" => {
            of(System { trouble: stall, ..System::default() }, secs(5), (10, 50, 50), checkout)
        }
        "the_feed_is_there_when_the_page_is" => of(lost, ms(400), (5, 30, 30), feed),
        "the_feed_serves_most_pages_in_a_slow_down" => {
            of(System { trouble: slow, ..System::default() }, ms(400), (10, 25, 30), feed)
        }
        "the_batch_gets_everything_done" => of(System { trouble: stall, ..lost }, secs(300), (5, 40, 100), batch),
        other => panic!("no situation for {other}"),
    }
}

fn runs(system: &System, Settings { queue, time_out, tries, retry_limit, calls }: Settings) -> Vec<Totals> {
    let system = System { queue, time_out, calls, ..system.clone() };
    let policy = RetryUpTo { tries, pause: Time::ZERO, budget: retry_limit };
    let run = |seed| SystemRun::new(&system, &mut || Box::new(policy), seed).finish().totals();
    crate::seeds(4).map(run).collect()
}

/// The reasons for the checkout's settings, looked at as those for a policy are.
fn reasons(v: &Verdict) -> Vec<String> {
    let Plan { checkout, claim, .. } = answer();
    let usual = System { patience: secs(5), queue: checkout.queue, time_out: checkout.time_out, calls: checkout.calls, ..System::default() };
    let policy = || -> Answer { Box::new(RetryUpTo { tries: checkout.tries, pause: Time::ZERO, budget: checkout.retry_limit }) };
    // Does the queue serve more users, from the stall's begin to half a minute after it, than one without a bound?
    let better = |system: &System, over, pool| {
        let (from, to) = (secs(10), over + secs(30));
        let served = |queue| {
            100.0 * run(&System { queue, end: to, judged: (from, to), ..system.clone() }, &policy, pool).success(from, to)
        };
        served(checkout.queue) - served(NO_BOUND) >= 1.0
    };
    let p99 = |t: &Totals| t.users.quantile(0.99).as_ms();
    reasons_of(v, (format!("{checkout:?}"), claim), &usual, &policy, (&lost(&usual), &p99), &better)
}

/// What a test sees of the answer.
pub fn judged(test: &str) -> String {
    let plan = answer();
    let own = || system(test).3;
    crate::seen(test, (plan.checkout, plan.claim), || (own(), own() == plan.checkout))
}

pub fn untrue(v: &Verdict) -> Vec<String> {
    if v.test == "the_claim_about_the_checkout_holds" {
        return reasons(v);
    }
    let (system, from, to, settings) = system(&v.test);
    let all = runs(&system, settings);
    let mut found = Vec::new();
    let mut check = |what: &str, so: bool| {
        if !so {
            let told = format!("told {:?}, {:?}, {:?}", v.observed, v.assumes, v.instead);
            found.push(format!("{what} ({settings:?}); {told}"));
        }
    };
    for m in &v.measured {
        let of = |t: &Totals| match m.objective.as_str() {
            "performance (users' p99)" => t.users.quantile(0.99).as_ms(),
            "cost (extra tries)" => 100.0 * (t.tries_per_request(from, to) - 1.0),
            "cost (tries sent per arriving request at the peak)" => t.peak_tries(from, to),
            "behaviour under failure (time until users are well again)" => {
                t.well_after(secs(20), to).map_or(1e9, Time::as_secs)
            }
            "behaviour under failure (users served)" | "performance (users served)" => 100.0 * t.success(from, to),
            other => panic!("no such objective: {other}"),
        };
        let (least, most) = all.iter().map(of).fold((f64::MAX, f64::MIN), |(a, b), x| (a.min(x), b.max(x)));
        let luck = 0.1 * if m.success_share { 100.0 - m.limit } else { m.limit } + 0.5 * (most - least);
        check(
            &format!("{} is {least:.2} to {most:.2} with other seeds, not {:.2}", m.objective, m.value),
            m.value > 1e9 && most >= 1e9 || (least - luck..=most + luck).contains(&m.value),
        );
    }
    let served = |settings| runs(&system, settings).iter().map(|t| t.success(from, to)).sum::<f64>() / 4.0;
    match v.belief.as_deref() {
        None => {}
        Some("one_setting_for_all") => check("they are others", settings == answer().checkout),
        Some("longer_is_safer") => {
            let shorter = Settings { queue: (settings.queue / 10).min(100), ..settings };
            check("a shorter queue serves no more", served(shorter) > served(settings) + 0.02);
        }
        Some("short_time_out") => {
            // Retries can keep a queue longer than a time-out that is only a little longer.
            let longer = Settings { time_out: (settings.time_out * 5).max(secs(30).min(system.patience)), ..settings };
            check("a longer time-out serves no more", served(longer) > served(settings) + 0.01);
        }
        Some("few_for_each") => check("it has a limit", settings.calls == 1 && settings.retry_limit >= percent(60)),
        Some("every_layer_retries") => check("one layer alone retries", settings.calls > 1 && settings.tries > 1),
        Some(other) => check(&format!("no check for {other}"), false),
    }
    found.extend(misprinted(v, &System { time_out: settings.time_out, calls: settings.calls, ..system }, &all));
    found
}
