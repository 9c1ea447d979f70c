//! What people believe when they get this design wrong, and how a run proves it.
//!
//! A belief is named in a verdict only when its signature, a predicate on the measured runs, holds. Where no signature holds
//! the verdict says what was traded for what.

use super::system::hours;
use super::trial::{BY_HAND, DONE, Evidence, FROZEN, HARM, STOPPED, harm, share, time};
use crate::judged::beliefs;
use judge::trial::Objective;
use sim::Time;

/// Is it harm that shows in machines that are down?
fn down(e: &Evidence, unmet: &Objective) -> bool {
    (*unmet == HARM || *unmet == BY_HAND) && e.situation.system.fault.is_some_and(|f| f.crashes)
}

/// Is the unmet objective one that stopping good changes spoils, and did it do so?
fn stopped_good(e: &Evidence, unmet: &Objective) -> bool {
    e.totals.stopped().0 > 0.0 && (*unmet == STOPPED || *unmet == DONE && e.stops_delay())
}

/// At what a policy stops that has nothing to do with the change.
fn false_alarm(e: &Evidence) -> &'static str {
    match e.stops_at_all_alike() {
        true => "asked once more with the same errors on changed and unchanged machines",
        false => "asked while one changed machine of twenty is down, as machines are now and then",
    }
}

beliefs! {
    /// The beliefs about the policy (step `operate`).
    OPERATE(e: Evidence, unmet);

    data_is_not_code when *unmet == HARM && e.probes.goes_on_whatever;
    assumes "data only has to arrive; code is what has to be watched on its way";
    instead "asked while all requests to the changed machines fail, or while all of these are down, your policy goes on; {} of the fleet had the change",
        share(e.totals.reach());
    ask "what does your rollout look at between the first machine and the last?";

    no_news_is_good_news when
        down(e, unmet)
            && e.saw_them_down()
            && e.probes.stops_at_errors
            && e.probes.goes_on_in_silence;
    assumes "a machine that reports no errors is well";
    instead "up to {} machines were down and reported nothing: 0 % of no requests",
        e.totals.runs.iter().map(|run| run.most_down).max().unwrap_or(0);
    ask "which number in what you see changes when a machine stops reporting?";

    rollback_reaches_all when
        down(e, unmet)
            && e.by_hand() > 0.0
            && e.probes.stops_at_silence
            && e.totals.stopped().0 > 99.0
            && e.totals.share(|run| run.frozen.is_some()) < 0.5;
    assumes "what is taken back is gone, everywhere and soon";
    instead "the change was taken back, and the machines that were down did not notice: people brought back {:.0} of them, one after the other",
        e.by_hand();
    ask "what must a machine be able to do before it can take the old rows?";

    faults_show_at_once when
        *unmet == HARM
            && e.situation.name == "leak"
            && e.all_done().is_some_and(|done| done < hours(3))
            && e.probes.stops_at_errors;
    assumes "a fault shows as soon as the change is there";
    instead "in each run the change was everywhere within {}; the first requests failed after 3 h",
        time(e.all_done().unwrap_or(Time::ZERO));
    ask "which of the faults in the brief needs longer than you waited?";

    time_is_enough when
        *unmet == HARM
            && e.situation.name == "dormant"
            // Nobody reads a row before hour 72.
            && e.all_done().is_some_and(|done| (hours(4)..hours(72)).contains(&done));
    assumes "what has run for hours has been tried";
    instead "in each run the change was everywhere within {}, and no machine had read one of its rows",
        time(e.all_done().unwrap_or(Time::ZERO));
    ask "when did the failing line first run?";

    the_average_shows_it when
        *unmet == HARM
            && e.situation.name == "region"
            && e.probes.stops_at_all_regions
            && e.probes.stops_at_the_average
            && !e.probes.stops_at_one_region;
    assumes "what is bad shows in the average";
    instead "5 % more errors in a twentieth of the machines are 0.25 % on average: {} of harm, and nobody was called",
        harm(e.totals.harm());
    ask "whose requests are in your number, and how few of them can fail for it to look well?";

    down_by_the_change when
        stopped_good(e, unmet)
            && e.situation.name == "restless"
            && e.stops_at_down()
            && e.probes.stops_at_as_many_down
            && !e.probes.stops_at_one_down;
    assumes "a changed machine that is down is down because of the change";
    instead "asked while three of twenty changed machines are down, and three of twenty of the others too, your policy stops; it stopped {} of the good changes",
        share(e.totals.stopped());
    ask "how many of the machines without the change are down at that time?";

    any_alarm_is_true when
        stopped_good(e, unmet)
            && (e.stops_at_all_alike() || e.stops_at_down() && e.probes.stops_at_one_down);
    assumes "to stop costs nothing, so every alarm is one";
    instead "{}, your policy stops; it stopped {} of the good changes",
        false_alarm(e), share(e.totals.stopped());
    ask "what did the brief promise about good changes, and would you have seen the same without this one?";

    holding_is_safe when *unmet == DONE && e.totals.stopped().0 == 0.0 && e.probes.holds_for_ever;
    assumes "a change that waits does no harm";
    instead "asked for nine days, in which hardly anything fails and the rows are read, your policy holds; {} of the fleet had the good change",
        share(e.totals.reach());
    ask "who waits for this change, and what would you have to see to let it go on?";

    freezing_is_free when *unmet == FROZEN && e.switched() && e.totals.share(|run| run.most_down > 0) == 0.0;
    assumes "the surest way to stop is always the right one";
    instead "no machine was down, and the whole fleet took no new data for {}", time(e.frozen());
    ask "which other data did your stop hold up, and what would have reached every running machine without that?";
}
