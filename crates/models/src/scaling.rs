//! Amdahl's law and the Universal Scalability Law.

use crate::{Model, count, exactly, out, real};

/// Throughput with `load` users or CPUs, given the throughput of `one`, a serial fraction `contention` and a pairwise
/// `coherency` cost. With no coherency cost, this is Amdahl's law.
///
/// Source: Gunther, *Guerrilla Capacity Planning*, 2007, chapter 4; Amdahl, 1967.
pub fn throughput(one: f64, load: f64, contention: f64, coherency: f64) -> f64 {
    one * load / (1.0 + contention * (load - 1.0) + coherency * load * (load - 1.0))
}

/// The load at which [`throughput`] is largest.
pub fn peak(contention: f64, coherency: f64) -> f64 {
    libm::sqrt((1.0 - contention) / coherency).max(1.0)
}

const LOAD: crate::Input = count("load", "N", "Users or CPUs", (1.0, 40.0, 1e9));
const ONE: crate::Input = real(
    "one",
    r"\gamma",
    "Throughput with one user or CPU",
    "per second",
    (1e-6, 50.0, 1e12),
);

/// `scaling.amdahl`
pub static AMDAHL: Model = Model {
    id: "scaling.amdahl",
    title: "How much do more CPUs help when part of the work is serial?",
    tex: r"X(N) = \frac{\gamma\,N}{1 + \sigma\,(N-1)}, \qquad X_{\infty} = \frac{\gamma}{\sigma}",
    source: "gunther2007 ch. 4",
    inputs: &[
        LOAD,
        ONE,
        real(
            "serial",
            r"\sigma",
            "Serial fraction of the work",
            "%",
            (1e-6, 8.0, 100.0),
        ),
    ],
    outputs: &[
        out("throughput", "Throughput", "per second", 1),
        out("speedup", "Speedup", "×", 2),
        out("limit", "Upper limit on throughput", "per second", 1),
    ],
    run: |values| {
        let [load, one, serial] = exactly(values)?;
        let now = throughput(one, load, serial / 100.0, 0.0);
        Ok(vec![now, now / one, one / serial * 100.0])
    },
};

/// `scaling.universal`
pub static UNIVERSAL: Model = Model {
    id: "scaling.universal",
    title: "At what load does throughput start to fall?",
    tex: r"X(N) = \frac{\gamma\,N}{1 + \sigma\,(N-1) + \kappa\,N(N-1)}, \qquad N_{\max} = \sqrt{\frac{1-\sigma}{\kappa}}",
    source: "gunther2007 ch. 4",
    inputs: &[
        LOAD,
        ONE,
        real(
            "contention",
            r"\sigma",
            "Serial fraction of the work",
            "%",
            (0.0, 4.0, 100.0),
        ),
        real(
            "coherency",
            r"\kappa",
            "Coherency cost per pair",
            "%",
            (1e-9, 0.02, 100.0),
        ),
    ],
    outputs: &[
        out("throughput", "Throughput", "per second", 1),
        out("peak_load", "Load at peak throughput", "", 1),
        out("peak", "Peak throughput", "per second", 1),
    ],
    run: |values| {
        let [load, one, contention, coherency] = exactly(values)?;
        let (contention, coherency) = (contention / 100.0, coherency / 100.0);
        let at = |load| throughput(one, load, contention, coherency);
        let most = peak(contention, coherency);
        Ok(vec![at(load), most, at(most)])
    },
};

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn throughput_edge_cases() {
        assert_eq!(throughput(7.0, 1.0, 0.3, 0.01), 7.0);
        assert_eq!(throughput(7.0, 12.0, 0.0, 0.0), 84.0);
        assert_eq!(throughput(7.0, 12.0, 1.0, 0.0), 7.0);
    }

    #[test]
    fn it_rises_to_the_peak_and_falls_after() {
        let (contention, coherency) = (0.03, 1e-4);
        let most = peak(contention, coherency);
        let at = |n: f64| throughput(1.0, n, contention, coherency);
        for n in 2..400 {
            let n = f64::from(n);
            assert_eq!(at(n) > at(n - 1.0), n - 0.5 < most, "{n}");
        }
    }

    #[test]
    fn amdahl_never_reaches_its_limit() {
        let mut before = 0.0;
        for n in [1.0, 10.0, 1e3, 1e6, 1e9] {
            let out = AMDAHL.call(&[n, 20.0, 5.0]).unwrap();
            assert!(out[0] > before && out[0] < out[2]);
            before = out[0];
        }
        assert!(before / 400.0 > 0.999);
    }
}
