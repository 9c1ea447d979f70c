//! Step 3 · choose: one brief in two versions that differ in one sentence, and the reasons for one of the decisions.
//!
//! | version | its sentence |
//! |---|---|
//! | depots | A depot keeps scanning while a region is away; readers see a scan within 60 s. |
//! | customs | A customs officer's read sees the last acknowledged scan; a region may be away for hours. |
//!
//! Both have the load of the brief. Both must answer their readers while a zone is away. Neither may cost more than 130 % of what
//! proposal B costs as its page has it. The owner's rule binds both: after the loss that a proposal is bought for, a zone (A) or a
//! region (B), the machines of its store or views are at most 60 % busy, with warm caches; that is arithmetic. The two decisions come
//! first; the claim is a function of its own, with a test of its own, and comes afterwards.
//!
//! | situation | limits |
//! |---|---|
//! | the busiest hour | reads' p99 at most 100 ms; for customs, a scan is seen within 500 ms |
//! | a zone is away | at least 99 % of reads answered and 94 % of scans acknowledged; for customs, reads' p99 at most 100 ms |
//! | for depots, a region is away | at least 80 % of reads answered and of scans acknowledged; reads' p99 at most 100 ms |
//!
//! `Proposal::Zones` is proposal A: each of the `partitions` lies on three machines, one in each zone. `Proposal::Regions` is B: each
//! lies on two machines in each region. `cache_copies` is 1, or 2: then each answer lies in the caches of two zones (A) or of both
//! regions (B). Fronts, disks and traffic follow from the load. Answers have this shape; the values are arbitrary, and wrong:
//!
//! ```text
//! Plan {
//!     depots: Choice { proposal: Proposal::Zones, partitions: 300, cache_copies: 1 },
//!     customs: Choice { proposal: Proposal::Regions, partitions: 300, cache_copies: 1 },
//! }
//!
//! Claim {
//!     binding: Currency::Bits,
//!     expects: [Expect::Bill(dollars(10_000), dollars(15_000)), Expect::ScansWithoutARegion(percent(10), percent(20))],
//!     reverses_when: (Quantity::HistoryDays, 3.0),
//! }
//! ```
//!
//! `dollars(10_000)`, `ms(20)` and `percent(10)` are values with their units; the value in `reverses_when` is a plain number with a point,
//! whatever its unit.

use designs::capstone::{Choice, Claim, Currency, Expect, Plan, Proposal, Quantity, dollars, ms, percent};

/// Your two decisions.
pub fn answer() -> Plan {
    todo!("step 3: two decisions")
}

/// The reasons for the decision about the depots.
/// The book explains the parts of a claim once, in "How to use this workbook".
///
/// | part | what you can name |
/// |---|---|
/// | `binding`, a `Currency` | `Operations`, `Bytes`, `Bits`: less of it saves machines of the store or the views |
/// | `expects`, two `Expect` | `Bill` in `dollars(…)`, high at most 1.67 times low; `OrdinaryP99` (reads in the busiest hour) in `ms(…)`; `ReadsWithoutARegion` and `ScansWithoutARegion` (answered, acknowledged in the first two minutes) in `percent(…)`, ten points wide |
/// | `reverses_when`, a `Quantity` and an `f64` | `HourWithoutScans` in dollars; `HoursAway` a year; `Reads` a second; `SeenWithin` in seconds; `HistoryDays` |
///
/// The other choice is the other proposal. Better is the one that shows scans soon enough and costs less in a year, hours without scans
/// included. Each has the fewest partitions that keep the owner's rule, and every answer in two caches.
pub fn claim() -> Claim {
    todo!("step 3: the reasons for the decision about the depots")
}
