//! What people believe when they get this design wrong, and how a run proves it.

use super::policy::OnError;
use super::trial::{Evidence, OLD, SERVED, WELL_AGAIN};
use crate::judged::{beliefs, share};
use judge::trial::Objective;

fn about_users(unmet: &Objective) -> bool {
    *unmet == SERVED || *unmet == WELL_AGAIN
}

/// Was the database asked for more than it can do, all the time?
fn overloaded(e: &Evidence) -> bool {
    e.overload() > 1.1
}

/// Did empty nodes bring the database down, though each value was asked for once at a time?
fn cold_without_a_limit(e: &Evidence, unmet: &Objective) -> bool {
    about_users(unmet) && e.situation.name == "emptied" && !e.probes.asks_again && e.probes.no_limit && overloaded(e)
}

beliefs! {
    /// The beliefs about a policy (step `operate`).
    OPERATE(e: Evidence, unmet);

    misses_come_one_by_one when e.probes.asks_again && e.totals.most_alike >= 5;
    assumes "who does not find a value is the only one who looks for it";
    instead "up to {} queries for one value were under way at once, and {} of the users were served",
        e.totals.most_alike, share(e.served());
    ask "how many users ask for the most popular value while one query for it is under way?";

    who_has_nothing_may_ask when cold_without_a_limit(e, unmet) && !e.probes.no_limit_with_a_copy && !e.probes.never_renews;
    assumes "a limit is for those who can do with an old copy, and whoever has none may always ask";
    instead "your limit holds back only users who have a copy, and the database still got {:.1} times as many queries as it can answer",
        e.overload();
    ask "how many of the users of an empty node have an old copy?";

    merging_saves_a_cold_cache when cold_without_a_limit(e, unmet);
    assumes "the database is safe when each value is asked for once";
    instead "each value was asked for once at a time, and the database still got {:.1} times as many queries as it can answer",
        e.overload();
    ask "an empty node lacks a thousand values: how many of them are asked for in the first second?";

    somebody_is_at_it when e.probes.waits_in_vain && e.situation.name == "away";
    assumes "a query that has left brings an answer";
    instead "asked about a value whose last query left 5 s ago and brought no answer, your policy waits; {} of the users were served",
        share(e.served());
    ask "how long does anybody wait for the database, and who asks again after that?";

    old_is_good_enough when *unmet == OLD && e.probes.never_renews;
    assumes "while there is a copy, nobody has to fetch a new one";
    instead "asked with an old copy while no query is under way, your policy answers with the copy, and that sends no query";
    ask "who fetches the new copy, if each user is content with the old one?";

    what_fails_is_gone when
        about_users(unmet) && e.situation.name == "away" && e.probes.after_error == Some(OnError::Delete);
    assumes "an error says that the copy in the cache is worth nothing";
    instead "after each error your policy removed the copy, and with it the answer for the next user; {} were served",
        share(e.served());
    ask "what does an error of the database say about the copy that you have?";

    errors_pass_at_once when e.situation.name == "away" && e.probes.after_error == Some(OnError::FetchAgain);
    assumes "what has just failed works the next time";
    instead "{:.0} queries left for every 100 requests, nearly all of them to a database that was away", e.queries();
    ask "what has changed at the database in the thousandth of a second since it gave you an error?";

    an_error_is_honest when
        about_users(unmet) && e.situation.name == "away" && e.probes.after_error == Some(OnError::GiveUp);
    assumes "an error is better than an answer that is out of date";
    instead "a copy was there for nearly all who got an error; {} of the users were served", share(e.served());
    ask "for which of your pages is yesterday's value worse than none?";

    a_miss_is_an_error when *unmet == SERVED && e.situation.name == "ordinary" && e.counts().queries == 0;
    assumes "who spares the database does nothing wrong";
    instead "no query left, so no value ever came back into the cache";
    ask "how does a value get into the cache?";
}
