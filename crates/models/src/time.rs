//! Clock drift and uncertainty, and the safety margin and renewal cost of leases.
//!
//! A clock that is *slow by* a share ρ shows 1 − ρ seconds for each true one; one that is *fast by* ρ shows 1 + ρ.

mod span;

pub use span::{BETWEEN, OUTLASTED, hours_between};

use crate::{Model, count, exactly, out, real};

/// True seconds between a lease holder stopping and its successor starting; negative if they can overlap.
///
/// The holder stops `holds` seconds after receiving its last renewal, on a clock that is slow by at most `slow`. The
/// successor starts `waits` seconds after granting that renewal, on a clock that is fast by at most `fast`. `late`
/// bounds, in true seconds, the delay in starting the holder's timer plus the latency of its last message.
///
/// Source: arithmetic; the bound on clock rates as in Burrows, *The Chubby lock service*, 2006, section 2.8.
pub fn lease_margin(holds: f64, waits: f64, slow: f64, fast: f64, late: f64) -> f64 {
    waits / (1.0 + fast) - late - holds / (1.0 - slow)
}

/// The longest lease, in seconds on the holder's clock, for which [`lease_margin`] is non-negative.
///
/// # Errors
/// If the delay alone takes the whole wait.
pub fn max_lease_duration(waits: f64, slow: f64, fast: f64, late: f64) -> Result<f64, String> {
    let longest = (waits / (1.0 + fast) - late) * (1.0 - slow);
    if longest <= 0.0 {
        return Err(
            "the successor’s wait does not exceed the maximum message delay, so no lease is short enough to be safe"
                .into(),
        );
    }
    Ok(longest)
}

/// Maximum clock error in seconds, `since` seconds after synchronising to within `at_best`, at a fractional `drift`
/// rate.
///
/// Source: Corbett et al., *Spanner*, 2012, section 3 (1 to 7 ms for 30 s at 200 µs/s).
pub fn uncertainty(at_best: f64, since: f64, drift: f64) -> f64 {
    at_best + drift * since
}

/// Renewals per second of an on-demand lease that lasts `term` seconds, with Poisson `uses` per second.
///
/// Source: Gray & Cheriton, *Leases*, 1989, section 3: relative to no lease, 1 / (1 + `uses` × `term`).
pub fn renewals(uses: f64, term: f64) -> f64 {
    uses / (1.0 + uses * term)
}

/// `time.lease_margin`
pub static LEASE_MARGIN: Model = Model {
    id: "time.lease_margin",
    title: "Does the old lease holder stop before the new one starts?",
    tex: r"M = \frac{P}{1+\rho_f} - d - \frac{F}{1-\rho_s}",
    source: "burrows2006 section 2.8",
    inputs: &[
        real(
            "holds",
            "F",
            "Time until the holder stops, by its own clock",
            "s",
            (0.0, 50.0, 1e6),
        ),
        real(
            "waits",
            "P",
            "Time until the successor starts, by its own clock",
            "s",
            (0.0, 60.0, 1e6),
        ),
        real(
            "slow",
            r"\rho_s",
            "Maximum drift of the holder’s clock (running slow)",
            "µs a second",
            (0.0, 200.0, 500_000.0),
        ),
        real(
            "fast",
            r"\rho_f",
            "Maximum drift of the successor’s clock (running fast)",
            "µs a second",
            (0.0, 200.0, 500_000.0),
        ),
        real(
            "late",
            "d",
            "Maximum delay of the holder’s last action",
            "s",
            (0.0, 1.0, 1e6),
        ),
    ],
    outputs: &[
        out("margin", "Safety margin (if negative, both may act at once)", "s", 3),
        out("stops", "Latest true time at which the holder stops", "s", 3),
        out("begins", "Earliest true time at which the successor starts", "s", 3),
    ],
    run: |values| {
        let [holds, waits, slow, fast, late] = exactly(values)?;
        let (slow, fast) = (slow / 1e6, fast / 1e6);
        Ok(vec![
            lease_margin(holds, waits, slow, fast, late),
            late + holds / (1.0 - slow),
            waits / (1.0 + fast),
        ])
    },
};

/// `time.longest_fence`
pub static LONGEST_FENCE: Model = Model {
    id: "time.longest_fence",
    title: "How long can the lease holder safely keep acting?",
    tex: r"F_{\mathrm{max}} = \left(\frac{P}{1+\rho_f} - d\right)(1-\rho_s)",
    source: "burrows2006 section 2.8",
    inputs: &[
        real(
            "waits",
            "P",
            "Time until the successor starts, by its own clock",
            "s",
            (0.0, 60.0, 1e6),
        ),
        real(
            "slow",
            r"\rho_s",
            "Maximum drift of the holder’s clock (running slow)",
            "µs a second",
            (0.0, 200.0, 500_000.0),
        ),
        real(
            "fast",
            r"\rho_f",
            "Maximum drift of the successor’s clock (running fast)",
            "µs a second",
            (0.0, 200.0, 500_000.0),
        ),
        real(
            "late",
            "d",
            "Maximum delay of the holder’s last action",
            "s",
            (0.0, 1.0, 1e6),
        ),
    ],
    outputs: &[
        out(
            "longest",
            "Time by which the holder must stop, by its own clock",
            "s",
            3,
        ),
        out("of_wait", "Share of the successor’s wait given up for safety", "%", 3),
    ],
    run: |values| {
        let [waits, slow, fast, late] = exactly(values)?;
        let longest = max_lease_duration(waits, slow / 1e6, fast / 1e6, late)?;
        Ok(vec![longest, (1.0 - longest / waits) * 100.0])
    },
};

/// `time.uncertainty`
pub static UNCERTAINTY: Model = Model {
    id: "time.uncertainty",
    title: "How far can a clock be from true time?",
    tex: r"\varepsilon_{\mathrm{max}} = \varepsilon_0 + \rho\, p, \qquad \bar\varepsilon = \varepsilon_0 + \frac{\rho\, p}{2}",
    source: "corbett2012 section 3",
    inputs: &[
        real(
            "at_best",
            r"\varepsilon_0",
            "Uncertainty immediately after synchronisation",
            "ms",
            (0.0, 2.0, 1e6),
        ),
        real("poll", "p", "Synchronisation interval", "s", (0.0, 60.0, 1e8)),
        real("drift", r"\rho", "Maximum drift rate", "µs a second", (0.0, 100.0, 1e6)),
    ],
    outputs: &[
        out("largest", "Maximum uncertainty", "ms", 3),
        out("mean", "Mean uncertainty", "ms", 3),
        out(
            "wait",
            "Mean wait until a timestamp is certain to be in the past",
            "ms",
            3,
        ),
    ],
    run: |values| {
        let [best, poll, drift] = exactly(values)?;
        let at = |since| uncertainty(best / 1e3, since, drift / 1e6) * 1e3;
        Ok(vec![at(poll), at(poll / 2.0), 2.0 * at(poll / 2.0)])
    },
};

/// `time.lease_traffic`
pub static LEASE_TRAFFIC: Model = Model {
    id: "time.lease_traffic",
    title: "What does a short lease cost?",
    tex: r"X = n\,k\,\frac{u}{1 + u\,t}, \qquad \frac{X}{X_{t=0}} = \frac{1}{1 + u\,t}",
    source: "gray1989 section 3",
    inputs: &[
        count("holders", "n", "Lease holders", (1.0, 500.0, 1e9)),
        count("leases", "k", "Leases per holder", (1.0, 4.0, 1e6)),
        real("uses", "u", "Usage rate of each lease", "per second", (0.0, 2.0, 1e9)),
        real("term", "t", "Lease duration", "s", (0.0, 20.0, 1e8)),
    ],
    outputs: &[
        out("renewals", "Total renewal rate", "per second", 1),
        out("relative", "Traffic relative to checking on every use", "%", 2),
        out(
            "blocked",
            "Maximum time for which a failed holder blocks others",
            "s",
            1,
        ),
    ],
    run: |values| {
        let [holders, leases, uses, term] = exactly(values)?;
        Ok(vec![
            holders * leases * renewals(uses, term),
            100.0 / (1.0 + uses * term),
            term,
        ])
    },
};

#[cfg(test)]
mod tests;
