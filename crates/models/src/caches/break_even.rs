//! The five-minute rule: when caching a page is cheaper than reading it again.

use crate::{Model, exactly, out, real};

/// The access interval in seconds at which caching a page costs the same as rereading it. A disk costs `disk` dollars
/// and serves `reads` per second; a megabyte costs `memory` dollars and holds `pages`.
///
/// Source: Gray & Graefe, *The Five-Minute Rule Ten Years Later*, 1997, equation 1.
pub fn break_even(pages: f64, reads: f64, disk: f64, memory: f64) -> f64 {
    pages / reads * disk / memory
}

/// `caches.break_even`
pub static BREAK_EVEN: Model = Model {
    id: "caches.break_even",
    title: "What is worth keeping in memory?",
    tex: r"T = \frac{k}{\mu} \cdot \frac{p_{\text{disk}}}{p_{\text{memory}}}",
    source: "gray1997",
    inputs: &[
        real("pages", "k", "Pages per megabyte of memory", "", (1e-6, 64.0, 1e6)),
        real(
            "reads",
            r"\mu",
            "Read rate of one disk",
            "per second",
            (1e-3, 100.0, 1e9),
        ),
        real("disk", r"p_{\text{disk}}", "Price of a disk", "$", (0.0, 200.0, 1e6)),
        real(
            "memory",
            r"p_{\text{memory}}",
            "Price of a megabyte of memory",
            "$",
            (1e-9, 0.005, 1e6),
        ),
    ],
    outputs: &[out(
        "time",
        "Break-even interval (cache anything reused sooner)",
        "s",
        0,
    )],
    run: |values| {
        let [pages, reads, disk, memory] = exactly(values)?;
        Ok(vec![break_even(pages, reads, disk, memory)])
    },
};

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cheap_memory_is_worth_it_for_longer() {
        assert!((break_even(128.0, 64.0, 2_000.0, 15.0) - 266.667).abs() < 1e-3);
        assert!(break_even(128.0, 64.0, 2_000.0, 7.5) > 500.0);
    }
}
