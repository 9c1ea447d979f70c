//! Size and error of sketches: Bloom filters, HyperLogLog and log-linear histograms.

use crate::{Model, count, exactly, out, real};
use std::f64::consts::{LN_2, LN_10};

/// Bloom filter bits per element for false positive rate `wrong`, with the optimal number of hash functions.
///
/// Source: Bonomi et al., *An Improved Construction for Counting Bloom Filters*, 2006, introduction.
pub fn bloom_bits(wrong: f64) -> f64 {
    -libm::log(wrong) / (LN_2 * LN_2)
}

/// The relative standard error of HyperLogLog with this many registers.
///
/// Source: Flajolet et al., *HyperLogLog*, 2007, abstract: about 1.04 ÷ √m.
pub fn distinct_error(registers: f64) -> f64 {
    1.04 / libm::sqrt(registers)
}

/// `sketches.bloom`
pub static BLOOM: Model = Model {
    id: "sketches.bloom",
    title: "How many bits per element does a Bloom filter need?",
    tex: r"\frac{m}{n} = \frac{-\ln p}{(\ln 2)^2}, \qquad k = \frac{m}{n} \ln 2",
    source: "bonomi2006",
    inputs: &[
        real("wrong", "p", "False positive rate", "%", (1e-12, 2.0, 99.0)),
        real("elements", "n", "Elements", "million", (0.0, 50.0, 1e9)),
    ],
    outputs: &[
        out("bits", "Bits per element", "", 2),
        out("hashes", "Hash functions", "", 1),
        out("size", "Filter size", "MB", 1),
    ],
    run: |values| {
        let [wrong, elements] = exactly(values)?;
        let bits = bloom_bits(wrong / 100.0);
        Ok(vec![bits, (bits * LN_2).max(1.0), bits * elements / 8.0])
    },
};

/// `sketches.distinct`
pub static DISTINCT: Model = Model {
    id: "sketches.distinct",
    title: "How accurately does HyperLogLog count distinct elements?",
    tex: r"\sigma \approx \frac{1.04}{\sqrt{m}}, \qquad S = \frac{m\,b}{8}",
    source: "flajolet2007",
    inputs: &[
        count("registers", "m", "Registers", (16.0, 4_096.0, 1e9)),
        count("bits", "b", "Bits per register", (4.0, 6.0, 8.0)),
    ],
    outputs: &[
        out("error", "Standard error of the count", "%", 2),
        out("size", "Size, regardless of the number of elements", "kB", 2),
    ],
    run: |values| {
        let [registers, bits] = exactly(values)?;
        Ok(vec![100.0 * distinct_error(registers), registers * bits / 8e3])
    },
};

/// `sketches.decade_bins`
pub static DECADE_BINS: Model = Model {
    id: "sketches.decade_bins",
    title: "How many histogram bins cover every value, and how accurately?",
    tex: r"B = 2\,b\,d + 1, \qquad e = \frac{w}{2+w}, \quad w = \frac{9}{b}, \qquad B_{\min} = \frac{d \ln 10}{\ln \frac{1+e}{1-e}}",
    source: "hartmann2020",
    inputs: &[
        count("bins", "b", "Equal-width bins per power of ten", (1.0, 45.0, 1e6)),
        count("decades", "d", "Powers of ten", (1.0, 12.0, 1_000.0)),
    ],
    outputs: &[
        out("all", "Total bins, including both signs and zero", "", 0),
        out(
            "error",
            "Maximum relative error, using the best estimate for each bin",
            "%",
            2,
        ),
        out("fewest", "Minimum bins for that error, one sign only", "", 0),
    ],
    run: |values| {
        let [bins, decades] = exactly(values)?;
        // The first bin of a power of ten is the widest for its values: from 1 to 1 + w.
        let wide = 9.0 / bins;
        let fewest = decades * LN_10 / libm::log1p(wide);
        Ok(vec![
            2.0 * bins * decades + 1.0,
            100.0 * wide / (2.0 + wide),
            libm::ceil(fewest - 1e-9),
        ])
    },
};

/// The number of counters and maximum relative bin width of an HDR histogram for integers up to `highest`, with
/// `digits` significant digits.
///
/// Source: Tene, *HdrHistogram*, section Footprint estimation.
pub fn doubling_bins(highest: f64, digits: u32) -> (f64, f64) {
    let mut half = 1.0;
    while half < libm::pow(10.0, f64::from(digits)) {
        half *= 2.0;
    }
    let (mut reach, mut halves) = (2.0 * half, 2.0);
    while reach <= highest {
        reach *= 2.0;
        halves += 1.0;
    }
    (halves * half, 1.0 / half)
}

/// `sketches.doubling_bins`
pub static DOUBLING_BINS: Model = Model {
    id: "sketches.doubling_bins",
    title: "How large is a histogram with a given precision?",
    tex: r"h = 2^{\lceil \log_2 10^{d} \rceil}, \qquad S = c\,h\,\left(1 + \left\lceil \log_2 \frac{r+1}{h} \right\rceil\right)",
    source: "tene2012",
    inputs: &[
        real(
            "range",
            "r",
            "Ratio of the largest value to the smallest",
            "",
            (1.0, 1e8, 1e18),
        ),
        count("digits", "d", "Significant digits", (1.0, 2.0, 5.0)),
        count("counter", "c", "Bytes per counter", (1.0, 8.0, 8.0)),
    ],
    outputs: &[
        out("bins", "Counters", "", 0),
        out("size", "Size, regardless of the number of samples", "kB", 1),
        out("error", "Maximum bin width relative to its values", "%", 3),
    ],
    run: |values| {
        let [range, digits, counter] = exactly(values)?;
        let (bins, width) = doubling_bins(range, digits as u32);
        Ok(vec![bins, bins * counter / 1e3, 100.0 * width])
    },
};

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_tenth_of_the_error_costs_the_same_bits() {
        let step = bloom_bits(1e-3) - bloom_bits(1e-2);
        assert!((step - 4.7925).abs() < 1e-4);
        assert!((bloom_bits(1e-14) - bloom_bits(1e-13) - step).abs() < 1e-9);
        // One bit that is set with chance ½ is wrong half the time.
        assert!((bloom_bits(0.5) * LN_2 - 1.0).abs() < 1e-12);
    }

    #[test]
    fn four_times_the_registers_halve_the_error() {
        assert!((distinct_error(1_024.0) / distinct_error(4_096.0) - 2.0).abs() < 1e-12);
    }

    #[test]
    fn two_digits_are_ninety_bins_and_a_twenty_first() {
        let out = DECADE_BINS.call(&[90.0, 256.0]).unwrap();
        assert_eq!(out[0], 46_081.0);
        assert!((out[1] - 100.0 / 21.0).abs() < 1e-9);
        // Equal-width bins are wasteful; optimal bins all have the same relative error.
        assert!(out[2] * 3.0 < 90.0 * 256.0);
    }

    #[test]
    fn three_digits_of_an_hour_in_microseconds() {
        let (bins, width) = doubling_bins(3.6e9, 3);
        assert_eq!((bins, width), (23.0 * 1_024.0, 1.0 / 1_024.0));
        // Values that fit into the first two halves need no more.
        assert_eq!(doubling_bins(2_000.0, 3).0, 2_048.0);
    }
}
