//! Availability: downtime, MTBF and MTTR, serial and parallel composition, and error budgets.

mod budget;
mod heterogeneous;

pub use budget::{BURN_RATE, burn_rate};
pub use heterogeneous::{UNLIKE, all_down};

use crate::{Model, count, exactly, out, real};

/// Availability from the mean uptime `between` failures and the mean time to `repair`, both in hours.
///
/// Source: arithmetic; published in AWS's Well-Architected Framework, Reliability pillar (99.97% for 150 days and 1
/// hour).
pub fn from_mtbf(between: f64, repair: f64) -> f64 {
    between / (between + repair)
}

/// Unavailability of a service with unavailability `own` and `n` independent hard dependencies with unavailability
/// `each`.
///
/// Source: arithmetic; published by Netflix with Hystrix, 2012 (99.7% for thirty at 99.99%).
pub fn series_down(own: f64, each: f64, n: u32) -> f64 {
    if n == 0 {
        return own;
    }
    // Logarithms preserve precision for very small probabilities.
    -libm::expm1(libm::log1p(-own) + f64::from(n) * libm::log1p(-each))
}

/// Probability that all `n` independent replicas are down, given unavailability `each`.
///
/// Source: arithmetic.
pub fn parallel_down(each: f64, n: u32) -> f64 {
    libm::pow(each, f64::from(n))
}

/// How many dependencies with unavailability `each` use up an unavailability `target`.
///
/// Source: Treynor et al., *The Calculus of Service Availability*, 2017: shares of down time add up.
pub fn dependencies_that_fit(target: f64, each: f64) -> f64 {
    target / each
}

/// `availability.downtime`
pub static DOWNTIME: Model = Model {
    id: "availability.downtime",
    title: "How much downtime does an availability target allow?",
    tex: r"D = (1-A)\,T",
    source: "arithmetic",
    inputs: &[real("up", "A", "Availability", "%", (0.0, 99.8, 100.0))],
    outputs: &[
        out("year", "Downtime per 365-day year", "min", 2),
        out("month", "Downtime per 30-day month", "min", 3),
        out("week", "Downtime per week", "min", 3),
        out("day", "Downtime per day", "s", 2),
    ],
    run: |values| {
        let [percent] = exactly(values)?;
        let minutes_a_day = (100.0 - percent) / 100.0 * 24.0 * 60.0;
        Ok(vec![
            minutes_a_day * 365.0,
            minutes_a_day * 30.0,
            minutes_a_day * 7.0,
            minutes_a_day * 60.0,
        ])
    },
};

/// `availability.repair`
pub static REPAIR: Model = Model {
    id: "availability.repair",
    title: "Which helps more: fewer failures or faster repairs?",
    tex: r"A = \frac{B}{B + R}",
    source: "arithmetic",
    inputs: &[
        real("between", "B", "Time between failures", "days", (0.001, 90.0, 1e6)),
        real("repair", "R", "Time to repair", "h", (0.0, 2.0, 1e6)),
    ],
    outputs: &[
        out("up", "Availability", "%", 4),
        out("half_repair", "Availability if repairs take half as long", "%", 4),
        out("twice_between", "Availability if failures are half as frequent", "%", 4),
    ],
    run: |values| {
        let [days, repair] = exactly(values)?;
        let hours = days * 24.0;
        Ok(vec![
            from_mtbf(hours, repair) * 100.0,
            from_mtbf(hours, repair / 2.0) * 100.0,
            from_mtbf(hours * 2.0, repair) * 100.0,
        ])
    },
};

/// `availability.series`
pub static SERIES: Model = Model {
    id: "availability.series",
    title: "How available is a service that needs all of its dependencies?",
    tex: r"A = A_0\, a^{n}",
    source: "arithmetic",
    inputs: &[
        real(
            "own",
            "A_0",
            "Availability of the service itself",
            "%",
            (0.0, 99.95, 100.0),
        ),
        count("needs", "n", "Dependencies", (0.0, 12.0, 1_000_000.0)),
        real("each", "a", "Availability of each dependency", "%", (0.0, 99.9, 100.0)),
    ],
    outputs: &[
        out("up", "Overall availability", "%", 4),
        out("failed", "Failed requests per million", "", 1),
        out("hours", "Downtime per 30 days", "h", 2),
    ],
    run: |values| {
        let [own, needs, each] = exactly(values)?;
        let down = series_down(1.0 - own / 100.0, 1.0 - each / 100.0, needs as u32);
        Ok(vec![(1.0 - down) * 100.0, down * 1e6, down * 720.0])
    },
};

/// `availability.parallel`
pub static PARALLEL: Model = Model {
    id: "availability.parallel",
    title: "How often is at least one replica up?",
    tex: r"A = 1 - (1-a)^{n}",
    source: "arithmetic",
    inputs: &[
        count("copies", "n", "Replicas (any one is sufficient)", (1.0, 2.0, 100.0)),
        real(
            "each",
            "a",
            "Availability of each replica (independent failures)",
            "%",
            (0.0, 99.5, 100.0),
        ),
    ],
    outputs: &[
        out("up", "Combined availability", "%", 6),
        out("year", "Downtime per 365-day year", "s", 2),
    ],
    run: |values| {
        let [replicas, each] = exactly(values)?;
        let down = parallel_down(1.0 - each / 100.0, replicas as u32);
        Ok(vec![(1.0 - down) * 100.0, down * 365.0 * 24.0 * 3600.0])
    },
};

/// `availability.dependencies`
pub static DEPENDENCIES: Model = Model {
    id: "availability.dependencies",
    title: "How many dependencies can an availability target afford?",
    tex: r"n = \frac{1-A}{1-a}",
    source: "treynor2017",
    inputs: &[
        real(
            "target",
            "A",
            "Availability target of the service",
            "%",
            (0.0, 99.9, 99.999_999),
        ),
        real(
            "each",
            "a",
            "Availability of each critical dependency",
            "%",
            (0.0, 99.98, 99.999_999),
        ),
    ],
    outputs: &[
        out("fit", "Dependencies that would consume the whole error budget", "", 2),
        out(
            "left_with_one",
            "Error budget left for the service with one dependency",
            "min a year",
            1,
        ),
    ],
    run: |values| {
        let [target, each] = exactly(values)?;
        let (target, each) = (1.0 - target / 100.0, 1.0 - each / 100.0);
        Ok(vec![
            dependencies_that_fit(target, each),
            (target - each).max(0.0) * 365.0 * 24.0 * 60.0,
        ])
    },
};

#[cfg(test)]
mod tests;
