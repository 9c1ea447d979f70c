//! Samples the error rates and read counts that a policy sees.

use judge::Percent;
use sim::Stream;

/// The observed error rate when `sample` requests are taken from each of `machines`, whose true mean rate is `failing`.
pub fn errors(stream: &mut Stream, sample: f64, machines: u32, failing: f64) -> Percent {
    if machines == 0 {
        return Percent(0.0);
    }
    if sample.is_infinite() {
        // Round to a millionth of a percent, so that equal error rates compare as equal.
        return Percent((failing * 1e8).round() / 1e6);
    }
    let requests = sample * f64::from(machines);
    Percent::of((poisson(stream, requests * failing) / requests).min(1.0))
}

/// Samples a Poisson distribution.
pub fn poisson(stream: &mut Stream, mean: f64) -> f64 {
    if mean > 60.0 {
        // The sum of 12 uniform variables approximates a normal variable with variance 1.
        let normal = (0..12).map(|_| stream.unit()).sum::<f64>() - 6.0;
        return (mean + normal * libm::sqrt(mean)).max(0.0).round();
    }
    let (least, mut product, mut count) = (libm::exp(-mean), stream.unit(), 0.0);
    while product > least {
        product *= stream.unit();
        count += 1.0;
    }
    count
}
