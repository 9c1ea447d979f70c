//! Step 3 · operate: what the cache does not have.
//!
//! `on_miss` is called when a user asks for a value of which the cache has no fresh copy:
//!
//! | you return | what happens |
//! |---|---|
//! | `OnMiss::Fetch` | a query goes to the database, and the user waits for it |
//! | `OnMiss::Wait` | the user waits until somebody else's query brings the value, also one that leaves later; no query is sent |
//! | `OnMiss::Old` | the user gets the copy that is not fresh any more, or without one an error; no query is sent |
//! | `OnMiss::Refuse` | the user gets an error at once |
//!
//! `on_error` is called when a query has had an error, or no answer within a second. `OnError::GiveUp`: those who wait get an error.
//! `OnError::Old`: they get the old copy, if there is one. `OnError::FetchAgain`: the database is asked again. `OnError::Delete`: the copy is
//! removed, and those who wait get an error.
//!
//! `seen` has `queries` (under way to the database, for all values together), `has_copy` (is there one that is not fresh any more? A copy whose value has changed stays as such a one) and `asked`:
//! how long ago the last query for this value left that has brought no answer. An error is no answer. Where there is no such query `asked` is
//! longer than any time, so `seen.asked < secs(1)` says that somebody asked less than a second ago.
//!
//! | situation | users served | and |
//! |---|---|---|
//! | an ordinary day | at least 99.5 % | at most 1 % of the answers more than 10 s out of date |
//! | the ten most popular values change twice a second | at least 99 % | at most 2 % of the answers more than 10 s out of date; at most 3.5 queries for 100 requests |
//! | four of the twenty nodes are emptied | all well again within 20 s | at most 6 queries for 100 requests |
//! | the database gives errors for 20 s | at least 99.5 % | at most 6 queries for 100 requests |

use designs::look_aside_cache::{
    Answer, Claim, Expect, Limit, OnError, OnMiss, Policy, Quantity, Seen, ms, percent, secs,
};

/// What your policy remembers between decisions. You may add fields; most policies need none.
#[derive(Default)]
pub struct Reader {}

impl Policy for Reader {
    fn on_miss(&mut self, seen: &Seen) -> OnMiss {
        todo!("step 3: what to do for a user whose value the cache does not have")
    }

    fn on_error(&mut self, seen: &Seen) -> OnError {
        todo!("step 3: what to do when the database has given no answer")
    }
}

/// The reasons for your policy.
/// The book explains the parts of a claim once, in "How to use this workbook".
///
/// | part | what you can name |
/// |---|---|
/// | `binding`, a `Limit` | `Slots` (queries at once), `Lifetime`, `Patience`, `Network`: its relief lowers the share of users who fail in the 50 s after *all* nodes were emptied |
/// | `expects`, two `Expect` | `Queries` (a second) and `UsersP99` in `ms(…)`, on an ordinary day; `ServedFromNothing` in `percent(…)`, in the 50 s after all nodes were emptied |
/// | `reverses_when`, a `Quantity` and an `f64` | `EmptiedNodes`; `DatabaseSlots`, with four nodes emptied |
///
/// The other choice is to ask once a value, without a limit on all of them. Users are counted from 20 s after the nodes were emptied.
/// Your policy is the better choice when it serves at least two more in a hundred; otherwise the simpler one is. An answer has this shape; the values are
/// arbitrary, and wrong:
///
/// ```text
/// Claim {
///     binding: Limit::Network,
///     expects: [Expect::Queries(500.0, 900.0), Expect::UsersP99(ms(500), ms(900))],
///     reverses_when: (Quantity::DatabaseSlots, 150.0),
/// }
/// ```
pub fn claim() -> Claim {
    todo!("step 3: the reasons for your policy")
}

/// Hands in a fresh policy. Nothing to do here.
pub fn answer() -> Answer {
    Box::new(Reader::default())
}
