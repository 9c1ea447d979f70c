//! On-demand list prices in Northern Virginia, without discounts. Each has the date it was checked and its key in
//! `sources.toml`. Bills are computed and checked from this file alone, never from current prices.

use design_kit::units::Dollars;

/// General-purpose machine, 4 vCPUs, 16 GB (m6i.xlarge), per hour. Checked 2024 to 2026, `vmtables2026`.
pub const VM: Dollars = Dollars(0.192);
/// Memory-optimised machine, 2 vCPUs, 16 GB (r6i.large), per hour. Checked 2024 to 2026, `vmtables2026`.
pub const MEMORY_VM: Dollars = Dollars(0.126);
/// Network SSD (gp3), one replica, per GB-month. Checked early 2026, `amazon2026`.
pub const SSD: Dollars = Dollars(0.08);
/// Object store, standard class, up to 50 TB, per GB-month. Checked July 2022, `everettberry2022`.
pub const OBJECTS: Dollars = Dollars(0.023);
/// Egress, the first 10 TB of a month, per GB. Checked June 2026, `usage2026`.
pub const EGRESS_TO_10_TB: Dollars = Dollars(0.09);
/// Egress, the next 40 TB, per GB. Checked June 2026, `usage2026`.
pub const EGRESS_TO_50_TB: Dollars = Dollars(0.085);
/// Egress, the next 100 TB, per GB. Checked June 2026, `usage2026`.
pub const EGRESS_TO_150_TB: Dollars = Dollars(0.07);
/// Egress, beyond 150 TB, per GB. Checked June 2026, `usage2026`.
pub const EGRESS_ABOVE_150_TB: Dollars = Dollars(0.05);
/// Cross-zone traffic, at each end, per GB. Checked June 2026, `usage2026`.
pub const CROSS_ZONE_PER_END: Dollars = Dollars(0.01);
/// Cross-region traffic, per GB. Checked June 2026, `usage2026`.
pub const CROSS_REGION: Dollars = Dollars(0.02);
/// Public IPv4 address, per hour. Checked 2026, `egresscost2026`.
pub const ADDRESS: Dollars = Dollars(0.005);

/// Hours per month.
pub const HOURS_PER_MONTH: f64 = 730.0;
/// The free egress per month, in GB.
pub const FREE_EGRESS_GB: f64 = 100.0;

/// The egress tiers: each one's upper bound in GB per month, and its price per GB.
const TIERS: [(f64, Dollars); 4] = [
    (10_000.0, EGRESS_TO_10_TB),
    (50_000.0, EGRESS_TO_50_TB),
    (150_000.0, EGRESS_TO_150_TB),
    (f64::INFINITY, EGRESS_ABOVE_150_TB),
];

/// The price of a month's egress, summed over the tiers.
pub fn egress(gb: f64) -> Dollars {
    let (mut from, mut sum) = (FREE_EGRESS_GB, Dollars(0.0));
    for (to, price) in TIERS {
        sum += price * (gb.min(to) - from).max(0.0);
        from = to;
    }
    sum
}
