//! Step 3 · choose: settings for three services that run on the same kind of cell, and the reasons for one of them.
//!
//! | service | leaves | queries/s | promise | what differs |
//! |---|---|---|---|---|
//! | web search | 100 | 200 | p99 within 90 ms; 98 % of answers complete, in a storm of 3 s 55 % | at most 8 % extra requests, also in a storm |
//! | suggestions | 20 | 120 | 90 % of answers complete | the page listens for 26 ms, whatever your deadline; machines to spare: up to 75 % extra requests |
//! | archive | 100 | 200 | p99 within 370 ms; 70 % of answers complete | both replicas read the same disks, which allow 1 % extra |
//!
//! An answer has this shape; the values are arbitrary, and wrong:
//!
//! ```text
//! Plan {
//!     web_search: Settings { hedge: Hedge::After { delay: ms(500), budget: percent(50) }, deadline: ms(700) },
//!     suggestions: Settings { hedge: Hedge::Never, deadline: ms(700) },
//!     archive: Settings { hedge: Hedge::Never, deadline: ms(700) },
//!     claim: Claim {
//!         binding: Limit::Network,
//!         expects: [Expect::UsersP99(ms(500), ms(900)), Expect::ExtraRequests(percent(20), percent(30))],
//!         reverses_when: (Quantity::QueriesPerSecond, 150.0),
//!     },
//! }
//! ```
//!
//! `budget` limits second requests within any second, as a share of first requests; `percent(100)` means no limit. Where it is
//! used up, a request waits, and is looked at again every 20 ms. `deadline` is when the root answers with what it has.

use designs::fan_out_search::{Claim, Expect, Hedge, Limit, Plan, Quantity, Settings, ms, percent};

/// Your settings, and your claim about web search.
/// The book explains the parts of a claim once, in "How to use this workbook".
///
/// | part | what you can name |
/// |---|---|
/// | `binding`, a `Limit` | `LeafTail`, `Slots`, `Network`, `Deadline`: its relief lowers the users' p99 on an ordinary day |
/// | `expects`, two `Expect` | `UsersP99` in `ms(…)` and `ExtraRequests` in `percent(…)`, on an ordinary day; `StormMedian` (the median user's time in a storm) in `ms(…)` |
/// | `reverses_when`, a `Quantity` and an `f64` | `Leaves`; `SharedCause` in percent (how often what holds up a request also holds up the second one); `QueriesPerSecond` |
///
/// The other choice is to send no second request. Better is the cheaper one that keeps the p99 within 90 ms. Where neither keeps it,
/// sending none is better, since it is cheaper.
pub fn answer() -> Plan {
    todo!("step 3: settings for three services, and a claim")
}
