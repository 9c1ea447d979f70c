//! Caches: how hit rate and cold starts affect backend load.

mod break_even;

pub use break_even::{BREAK_EVEN, break_even};

use crate::{Model, exactly, out, real};

/// Cache misses per second.
///
/// Source: arithmetic.
pub fn misses(requests: f64, hits: f64) -> f64 {
    requests * (1.0 - hits)
}

/// `caches.misses`
pub static MISSES: Model = Model {
    id: "caches.misses",
    title: "How much does backend load rise when the hit rate falls?",
    tex: r"\lambda_{\text{backend}}(h) = \lambda\,(1-h), \qquad g = \frac{\lambda_{\text{backend}}(h')}{\lambda_{\text{backend}}(h)}",
    source: "arithmetic",
    inputs: &[
        real("requests", r"\lambda", "Requests", "per second", (0.0, 20_000.0, 1e12)),
        real("hits", "h", "Hit rate before", "%", (0.0, 50.0, 100.0)),
        real("hits_after", "h'", "Hit rate after", "%", (0.0, 45.0, 100.0)),
    ],
    outputs: &[
        out("before", "Backend reads before", "per second", 0),
        out("after", "Backend reads after", "per second", 0),
        out("factor", "Backend load multiplier", "", 2),
    ],
    run: |values| {
        let [requests, hits, after] = exactly(values)?;
        if hits >= 100.0 {
            return Err(
                "at a 100% hit rate the backend has no load, so the multiplier is undefined; enter a lower hit rate"
                    .into(),
            );
        }
        let (before, then) = (misses(requests, hits / 100.0), misses(requests, after / 100.0));
        Ok(vec![before, then, (100.0 - after) / (100.0 - hits)])
    },
};

/// `caches.spare`
pub static SPARE: Model = Model {
    id: "caches.spare",
    title: "How far can the hit rate safely fall?",
    tex: r"h_{\mathrm{min}} = 1 - (1-h)\,\frac{\rho_{\mathrm{max}}}{\rho}",
    source: "arithmetic",
    inputs: &[
        real("hits", "h", "Hit rate", "%", (0.0, 75.0, 100.0)),
        real("busy", r"\rho", "Current backend utilisation", "%", (0.1, 50.0, 100.0)),
        real(
            "allowed",
            r"\rho_{\mathrm{max}}",
            "Maximum backend utilisation",
            "%",
            (0.1, 60.0, 100.0),
        ),
    ],
    outputs: &[
        out("least", "Minimum hit rate", "%", 1),
        out("points", "Margin in percentage points", "", 1),
    ],
    run: |values| {
        let [hits, busy, allowed] = exactly(values)?;
        let least = (100.0 - (100.0 - hits) * allowed / busy).max(0.0);
        Ok(vec![least, hits - least])
    },
};

/// Misses per second when a fraction `cold` of the warm content is missing.
///
/// Source: arithmetic.
pub fn misses_when_cold(requests: f64, hits: f64, cold: f64) -> f64 {
    misses(requests, hits * (1.0 - cold))
}

/// The warm-up time constant: seconds until the missing content falls to `1/e`, if every miss succeeds and is cached.
///
/// Source: arithmetic.
pub fn warm_up_time(content: f64, requests: f64, hits: f64) -> f64 {
    content / (requests * hits)
}

/// `caches.refill`
pub static REFILL: Model = Model {
    id: "caches.refill",
    title: "If part of the cache goes cold, how much does backend load rise, and for how long?",
    tex: r"\lambda_{\text{backend}} = \lambda\,\bigl(1 - h\,(1-c)\bigr), \qquad \tau = \frac{H}{\lambda\, h}",
    source: "arithmetic",
    inputs: &[
        real("requests", r"\lambda", "Requests", "per second", (1.0, 20_000.0, 1e12)),
        real("hits", "h", "Hit rate when warm", "%", (0.1, 95.0, 100.0)),
        real("cold", "c", "Share of the cache lost", "%", (0.0, 25.0, 100.0)),
        real(
            "content",
            "H",
            "Entries in a warm cache",
            "million",
            (0.000_001, 3.0, 1e9),
        ),
    ],
    outputs: &[
        out("warm", "Backend reads before", "per second", 0),
        out("behind", "Backend reads immediately after", "per second", 0),
        out("factor", "Backend load multiplier", "", 1),
        out(
            "warming",
            "Time to refill about two thirds of the loss, if every read succeeds",
            "s",
            0,
        ),
    ],
    run: |values| {
        let [requests, hits, cold, content] = exactly(values)?;
        if hits >= 100.0 {
            return Err(
                "at a 100% hit rate the backend has no load, so the multiplier is undefined; enter a lower hit rate"
                    .into(),
            );
        }
        let h = hits / 100.0;
        let (warm, behind) = (misses(requests, h), misses_when_cold(requests, h, cold / 100.0));
        Ok(vec![
            warm,
            behind,
            behind / warm,
            warm_up_time(content * 1e6, requests, h),
        ])
    },
};

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn losing_a_third_of_the_cache_quadruples_misses() {
        let out = REFILL.call(&[300_000.0, 90.0, 100.0 / 3.0, 40.0]).unwrap();
        assert!(
            (out[0] - 30_000.0).abs() < 1e-6 && (out[2] - 4.0).abs() < 1e-9,
            "{out:?}"
        );
        assert!((out[3] - 148.148).abs() < 0.001);
        assert!(REFILL.call(&[1.0, 100.0, 10.0, 1.0]).is_err());
    }

    #[test]
    fn hit_rate_falling_from_ninety_to_eighty_doubles_backend_load() {
        assert_eq!(MISSES.call(&[20_000.0, 90.0, 80.0]).unwrap()[2], 2.0);
        assert_eq!(MISSES.call(&[1_000.0, 50.0, 40.0]).unwrap(), [500.0, 600.0, 1.2]);
        assert!(MISSES.call(&[1.0, 100.0, 90.0]).is_err());
    }

    #[test]
    fn minimum_hit_rate_reaches_the_utilisation_limit() {
        assert_eq!(SPARE.call(&[90.0, 35.0, 70.0]).unwrap(), [80.0, 10.0]);
        assert_eq!(SPARE.call(&[50.0, 10.0, 70.0]).unwrap()[0], 0.0);
        // Utilisation is already above the limit, so the hit rate must rise.
        assert!(SPARE.call(&[90.0, 80.0, 70.0]).unwrap()[1] < 0.0);
    }
}
