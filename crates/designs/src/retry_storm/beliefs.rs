//! What people believe when they get this design wrong, and how a run proves it.
//!
//! A belief is named in a verdict only when its signature, a predicate on the measured runs, holds. Where no signature holds
//! the verdict says what was traded for what.

use super::system::{Slice, System, ratio};
use super::trial::{EXTRA_TRIES, Evidence, HELD_BACK, PEAK_TRIES, Probes, SERVED, USERS_P99, WELL_AGAIN, share, time};
use crate::judged::beliefs;
use judge::Percent;
use judge::trial::Objective;
use sim::{Time, secs};

/// Tries sent per arriving request at the peak from which on a policy is one that does not hold back.
const MANY: f64 = 1.8;

/// Is the unmet objective one of those that too many tries spoil?
fn spoiled_by_tries(unmet: &Objective) -> bool {
    [&WELL_AGAIN, &PEAK_TRIES, &SERVED, &EXTRA_TRIES].contains(&unmet)
}

/// At the peak, did nearly every request use all the tries that any has, and is there no limit that would have stopped it?
fn unlimited(e: &Evidence) -> bool {
    let most = f64::from(e.totals.most_tries);
    e.peak() >= MANY && e.peak() >= 0.8 * most && e.probes.retries_when_all_fails
}

/// All tries of each request while nothing comes back, and nothing held back.
fn floods(e: &Evidence, unmet: &Objective) -> bool {
    // Where users are not well again, that went on: a policy that pauses while nothing is answered has another fault.
    let goes_on = *unmet != WELL_AGAIN || e.extra().0 >= 50.0;
    spoiled_by_tries(unmet) && e.system().trouble.is_some() && e.counts().held_back == 0 && unlimited(e) && goes_on
}

/// After the last flood of retries, were there ten seconds with hardly any, in which most users were still not served?
fn dried_up(e: &Evidence) -> bool {
    let (from, to) = e.system().judged;
    let starts = (from.as_secs() as u64..to.as_secs() as u64).step_by(5);
    let spans: Vec<Slice> = starts.map(|at| e.totals.span(secs(at), secs(at + 5))).collect();
    let tries = |s: &Slice| ratio(s.tries(), s.requests);
    let dry = |s: &&Slice| tries(s) < 1.1 && 2 * s.succeeded < s.requests;
    let flood = spans.iter().rposition(|s| tries(s) >= MANY);
    flood.is_some_and(|last| spans[last..].iter().filter(dry).count() >= 2)
}

/// Were requests held back though no trouble was there, and does that spoil the unmet objective?
fn held_for_little(e: &Evidence, unmet: &Objective) -> bool {
    (*unmet == HELD_BACK || *unmet == SERVED) && e.system().trouble.is_none() && e.counts().held_back > 0
}

/// Was there trouble, and are it users who are not served that count?
fn missed_in_trouble(e: &Evidence, unmet: &Objective) -> bool {
    (*unmet == WELL_AGAIN || *unmet == SERVED) && e.system().trouble.is_some()
}

/// Seconds of work in a full queue.
fn queued(system: &System) -> f64 {
    system.queue as f64 / system.capacity()
}

/// How long somebody waits for a try at most.
fn waits(system: &System) -> Time {
    system.time_out.min(system.patience)
}

/// Share of the tries finished by the dependency that came too late: for their callers, or for users who leave before these.
fn late(e: &Evidence) -> Percent {
    let (c, System { patience, time_out, .. }) = (e.counts(), e.system());
    let useful = if patience < time_out { c.succeeded } else { c.useful };
    Percent::of(1.0 - ratio(useful.min(c.served), c.served.max(1)))
}

/// Did the policy send all first tries, and are it users who are not served while nothing but single tries goes wrong?
fn missed_singly(e: &Evidence, unmet: &Objective) -> bool {
    *unmet == SERVED && e.counts().held_back == 0 && ["lost", "errors"].contains(&e.situation.name)
}

/// How a policy takes a few tries for many.
fn took_few_for_many(e: &Evidence) -> String {
    if e.probes.stops_when_quiet {
        let missed = share(Percent::of(1.0 - e.served().fraction()));
        return format!(
            "asked after a single try, which timed out, your policy sends nothing, and beside 392 successes it does: {missed} of the users were not served where 5 % of the tries were lost"
        );
    }
    format!(
        "asked after two requests of which one timed out, your policy gives up, and beside 392 successes it tries again: {} more tries were sent where 5 % of them were lost",
        share(e.extra())
    )
}

/// Counts of the last ten seconds of the judged span, on which it shows whether trouble lives on.
fn last(e: &Evidence) -> Slice {
    let (_, to) = e.system().judged;
    e.totals.span(to - secs(10), to)
}

/// Tries a second over that time, in one run.
fn last_tries(e: &Evidence) -> f64 {
    last(e).tries() as f64 / 10.0 / e.totals.runs.max(1) as f64
}

/// What was sent at the peak.
fn flood(e: &Evidence) -> String {
    format!("{:.1} tries for each arriving request were sent at the peak", e.peak())
}

beliefs! {
    /// The beliefs about the policy (step `operate`).
    OPERATE(e: Evidence, unmet);

    never_retry when
        *unmet == SERVED
            && e.counts().retries == 0
            && e.counts().held_back == 0
            && !e.probes.retries_time_outs
            && !e.probes.retries_errors;
    assumes "rare errors are somebody else's business";
    instead "no retry was sent; of the users {} were not served", share(Percent::of(1.0 - e.served().fraction()));
    ask "what does one lost call in fifty cost the user, and what would one more try cost you?";

    endless when
        spoiled_by_tries(unmet) && e.counts().held_back == 0 && e.totals.most_tries >= 8 && e.extra().0 >= 50.0;
    assumes "whoever tries long enough gets through";
    instead "single requests were tried {} times, {} more tries in all: what had failed again and again was sent once more",
        e.totals.most_tries, share(e.extra());
    ask "after how many failures, and how many seconds, is one more try of no use to anybody?";

    share_of_the_failures when {
        let too_many = spoiled_by_tries(unmet) && e.system().trouble.is_some() && e.counts().held_back == 0;
        e.probes.grows_with_failures && (too_many || missed_singly(e, unmet))
    };
    assumes "a budget for retries is a share of the failures";
    instead "asked beside 400 first tries, your policy gives up after 4 retries where 4 tries failed, and goes on after 80 where all did";
    ask "on which day is your budget at its largest, and on which day are retries of most use?";

    saved_up when
        // A fresh policy goes on whatever the counts say: so what stopped it is a store of its own.
        spoiled_by_tries(unmet) && e.counts().held_back == 0 && e.probes.retries_when_all_fails && dried_up(e);
    assumes "retries that were saved on good days may be spent at once";
    instead "{}; then the retries all but ended, though most users were still not served", flood(e);
    ask "how many retries has your policy saved when the trouble begins, and how long does the dependency need for those of all processes?";

    spread_out when floods(e, unmet) && !e.mostly_at_once() && e.totals.most_tries >= 3;
    assumes "retries that are spread out are fewer";
    instead "{}, pauses and all: they came later and not less", flood(e);
    ask "what is the total sent for each request, while time-outs last?";

    few_for_each when floods(e, unmet) && e.totals.most_tries <= 3;
    assumes "a few tries for each request are few in all";
    instead "{}: in trouble every request uses up its allowance", flood(e);
    ask "how many requests need a retry on a good day, and how many when nothing is answered?";

    at_once when floods(e, unmet) && e.totals.most_tries >= 4;
    assumes "what failed just now will work in a moment";
    instead "{}: each failure was answered with the next try", flood(e);
    ask "what does a failure tell you about the next try, when everybody's tries fail?";

    any_limit_will_do when {
        let system = e.system();
        let spare = system.capacity() - last_tries(e);
        missed_in_trouble(e, unmet)
            && e.counts().held_back == 0
            && e.counts().retries > 0
            && !e.probes.retries_when_all_fails
            && spare < 0.4 * (system.capacity() - system.rate)
    };
    assumes "any limit on retries is small enough";
    instead "at the end {:.0} tries/s arrived and {:.0} can be finished: {} is left over to shorten the queue",
        last_tries(e), e.system().capacity(), if last_tries(e) < e.system().capacity() { "little" } else { "nothing" };
    ask "how much capacity is left beside the first tries, and who uses it first?";

    share_of_nothing when {
        let Probes { retries_time_outs, retries_when_quiet, stops_when_quiet, .. } = e.probes;
        let gives_up = e.counts().held_back == 0 && retries_time_outs && !retries_when_quiet && e.extra().0 < 3.0;
        *unmet == SERVED && e.situation.name == "quiet" && (gives_up || stops_when_quiet)
    };
    assumes "a share of a few says something";
    instead by took_few_for_many;
    ask "what share is one failure of two tries, and how many retries is a tenth of two requests?";

    time_outs_mean_overload when
        missed_singly(e, unmet) && e.situation.name == "lost" && e.probes.retries_errors && !e.probes.retries_time_outs;
    assumes "a time-out means that the dependency is overloaded";
    instead "asked about a try that timed out beside 392 successes, your policy gives up; {} of the users were not served",
        share(Percent::of(1.0 - e.served().fraction()));
    ask "what else can have become of one try, when hundreds beside it are answered?";

    count_stops_retries when missed_singly(e, unmet) && e.probes.retries_errors && !e.probes.retries_beside_many;
    assumes "a number of failures says whether another try is worth it";
    instead "asked with 4 failures beside 392 successes your policy tries again, and with 40 beside a million it gives up";
    ask "of how many tries are these failures, and how many of a hundred retries would succeed?";

    errors_must_be_rare when
        missed_singly(e, unmet) && e.situation.name == "errors" && e.probes.retries_errors && !e.probes.retries_at_a_fifth;
    assumes "where many tries fail, another one is of no use";
    instead "asked with 80 failures beside 320 successes your policy gives up, and there four of five retries succeed";
    ask "one try in five fails: what would a retry cost the dependency, and how many users would it save?";

    pause_mends when *unmet == USERS_P99 && e.situation.name == "lost" && e.counts().retries > 0 && !e.mostly_at_once();
    assumes "the longer the pause, the better the chances of the next try";
    instead "half of the users whose try was lost waited for {} or longer: {} for the time-out, and most of the rest for your pause",
        time(e.totals.users.quantile(0.99)), time(e.system().time_out);
    ask "only single tries are lost here: what has changed when your pause is over?";

    count_is_a_rate when held_for_little(e, unmet) && e.probes.stops_at_few && e.probes.stops_at_a_count;
    assumes "a number of failures says how ill the dependency is";
    instead "asked with 40 failures beside 1,960 successes your policy stops as well, and there 98 of 100 tries succeed";
    ask "which callers did you refuse that would have been served, and what does a failure count say without its successes?";

    a_part_is_the_whole when held_for_little(e, unmet) && e.probes.stops_at_a_part;
    assumes "what some requests meet, all would meet";
    instead "asked with 15 % of all tries failing, and none at the shard of the request, your policy stops as well";
    ask "from which share of failures on is it better for everybody to send nothing?";

    latched_brake when
        missed_in_trouble(e, unmet)
            && 10 * last(e).held_back > 9 * last(e).requests
            && last_tries(e) < 0.5 * e.system().capacity();
    assumes "a brake that was right in the trouble is right for ever";
    instead "long after the trouble {:.0} tries/s arrived at a dependency that can finish {:.0}",
        last_tries(e), e.system().capacity();
    ask "what would your policy have to see to start again, and can it still see it?";
}

beliefs! {
    /// The beliefs about the settings of three services (step `choose`).
    CHOOSE(e: Evidence, unmet);

    one_setting_for_all when e.situation.system.chosen.is_some_and(|c| c.same);
    assumes "good settings belong to the technique and not to the service";
    instead "with the checkout's settings {} of the users were served here, with {} more tries", share(e.served()), share(e.extra());
    ask "how long is an answer worth waiting for in this service, and in the checkout?";

    longer_is_safer when
        missed_in_trouble(e, unmet)
            && e.situation.name != "batch"
            && queued(e.system()) > 0.5 * waits(e.system()).as_secs()
            // Whoever waits for less is late without any queue.
            && waits(e.system()) >= e.system().work * 3
            && late(e).0 > 20.0;
    assumes "a try that finds room in the queue is answered in time";
    instead "from the trouble's begin on, {} of the answers came when nobody waited for them any more: a try is given up after {}, and keeps its place in the queue",
        share(late(e)), time(waits(e.system()));
    ask "how long does the last one in your queue wait, and who is still there when its turn comes?";

    short_time_out when {
        let System { patience, time_out, .. } = *e.system();
        // Answers were late for the time-out that somebody would still have taken.
        *unmet == SERVED
            && e.system().trouble.is_some()
            && patience > time_out * 2
            && queued(e.system()).min(patience.as_secs()) > time_out.as_secs()
            && late(e).0 > 20.0
    };
    assumes "whoever stops waiting early loses nothing";
    instead "{} of the answers came too late: a try was given up after {}, and waited for longer than that in the queue",
        share(late(e)), time(e.system().time_out);
    ask "how long is the wait when the stall ends, and how long may this item take?";

    few_for_each when
        *unmet == PEAK_TRIES && e.system().calls == 1 && floods(e, unmet);
    assumes "a limit for each request limits the load";
    instead "{}: in trouble every request uses up its allowance", flood(e);
    ask "how many requests need a retry on a good day, and how many when nothing is answered?";

    every_layer_retries when
        [&PEAK_TRIES, &EXTRA_TRIES].contains(&unmet)
            && e.system().calls > 1
            && e.totals.most_tries > 1
            && e.peak() >= MANY;
    assumes "each layer does well to retry what fails";
    instead "{}: the layer above began anew whenever the process had given up, limit or not", flood(e);
    ask "which one layer knows best whether another try is worth it?";
}
