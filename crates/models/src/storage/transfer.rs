//! Transfer times for small reads and re-replication.

use crate::{Model, count, exactly, out, real};

/// Seconds to copy `amount` over parallel `streams` of equal `speed`.
///
/// Source: arithmetic.
pub fn copy_time(amount: f64, streams: f64, speed: f64) -> f64 {
    amount / (streams * speed)
}

/// Seconds to fetch one object: seek time plus transfer time.
///
/// Source: Dean, keynote at LADIS 2009.
pub fn fetch(seek: f64, size: f64, speed: f64) -> f64 {
    seek + size / speed
}

/// `storage.copying`
pub static COPYING: Model = Model {
    id: "storage.copying",
    title: "How long does it take to re-replicate lost data?",
    tex: r"T = \frac{G}{k\,v}",
    source: "arithmetic",
    inputs: &[
        real("amount", "G", "Data to copy", "GB", (0.0, 2_000.0, 1e12)),
        count("streams", "k", "Concurrent streams", (1.0, 25.0, 1e9)),
        real("speed", "v", "Speed per stream", "MB/s", (1e-6, 20.0, 1e9)),
    ],
    outputs: &[
        out("time", "Time to copy everything", "min", 1),
        out("rate", "Total throughput", "MB/s", 0),
    ],
    run: |values| {
        let [amount, streams, speed] = exactly(values)?;
        Ok(vec![copy_time(amount * 1e3, streams, speed) / 60.0, streams * speed])
    },
};

/// `storage.fetches`
pub static FETCHES: Model = Model {
    id: "storage.fetches",
    title: "How long do many small reads take?",
    tex: r"T_{\text{serial}} = n \left(s + \frac{b}{v}\right), \qquad T_{\text{parallel}} = s + \frac{b}{v}",
    source: "dean2009",
    inputs: &[
        count("objects", "n", "Objects", (1.0, 50.0, 1e9)),
        real("seek", "s", "Seek time", "ms", (0.0, 8.0, 1e6)),
        real("size", "b", "Object size", "kB", (0.0, 100.0, 1e9)),
        real("speed", "v", "Disk throughput", "MB/s", (1e-3, 150.0, 1e9)),
    ],
    outputs: &[
        out("in_turn", "Time for serial reads", "ms", 0),
        out("at_once", "Time for parallel reads, each from a separate disk", "ms", 1),
    ],
    run: |values| {
        let [objects, seek, size, speed] = exactly(values)?;
        // kB over MB/s are ms.
        let one = fetch(seek, size, speed);
        Ok(vec![objects * one, one])
    },
};

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_stream_and_one_object_are_plain_division() {
        assert_eq!(COPYING.call(&[6.0, 1.0, 100.0]).unwrap(), [1.0, 100.0]);
        assert_eq!(FETCHES.call(&[1.0, 5.0, 100.0, 50.0]).unwrap(), [7.0, 7.0]);
    }

    #[test]
    fn twice_the_streams_take_half_the_time() {
        let time = |streams| COPYING.call(&[900.0, streams, 30.0]).unwrap()[0];
        assert!((time(4.0) / time(8.0) - 2.0).abs() < 1e-12);
    }
}
