//! Reads a component's service time (`latency`), fitting a log-normal distribution to supply a missing percentile.

use super::table::Entry;
use super::{DescriptionError, TIME};
use crate::description::{PERCENTILES, ServiceTime};
use crate::format;

/// Indices into [`PERCENTILES`].
const P50: usize = 0;
const P99: usize = 4;

/// The ratio of p99 to p50 that is assumed when only one percentile is given.
const DEFAULT_SPREAD: f64 = 4.0;

pub(super) const EXAMPLE: &str = "{ p50 = \"5 ms\", p99 = \"40 ms\" }";

/// Reads `latency` from a component's table. Every value that had to be supplied is recorded as an assumption.
pub(super) fn read(table: &Entry<'_>, has_default: bool) -> Result<ServiceTime, DescriptionError> {
    if has_default && table.get("latency").is_none() {
        table.assume("latency", "p50 0.5 ms, p99 2 ms");
        return Ok(ServiceTime::Percentiles(vec![(P50, 0.000_5), (P99, 0.002)]));
    }
    let question = "What is its service time, excluding queueing and calls to other components?";
    let entry = table.required("latency", question, EXAMPLE)?;
    if !entry.is_table() {
        let mean = entry.number(&TIME)?;
        entry.assume("mean", &format::given(mean));
        return Ok(ServiceTime::Mean(mean));
    }
    entry.check_keys(&[&PERCENTILES.map(|(name, _)| name)[..], &["mean"]].concat())?;
    let mut points = percentiles(&entry)?;
    let mean = entry.get("mean").map(|mean| mean.number(&TIME)).transpose()?;
    let sigma = match (mean, &points[..]) {
        (Some(mean), []) => return Ok(ServiceTime::Mean(mean)),
        (None, [(P50, _), _, ..]) => return Ok(ServiceTime::Percentiles(points)),
        (None, []) => return Err(entry.error(format!("give a percentile or a mean. For example: latency = {EXAMPLE}"))),
        (None, [_]) => libm::log(DEFAULT_SPREAD) / z_score(P99),
        (None, &[(a, low), (b, high), ..]) => libm::log(high / low) / (z_score(b) - z_score(a)),
        (Some(mean), &[(index, time)]) => fit_sigma(mean, index, time).ok_or_else(|| {
            entry.error(format!(
                "cannot fit a log-normal distribution to this mean and {}; give p50 and a higher percentile instead",
                PERCENTILES[index].0
            ))
        })?,
        (Some(_), _) => return Err(entry.error("two percentiles already determine the mean; remove `mean`")),
    };
    let (known, time) = points[0];
    let (missing, position) = if known == P50 { (P99, 1) } else { (P50, 0) };
    let fitted = time * libm::exp(sigma * (z_score(missing) - z_score(known)));
    let fitted = fitted.clamp(*TIME.range.start(), *TIME.range.end());
    entry.assume(PERCENTILES[missing].0, &format::span(fitted));
    points.insert(position, (missing, fitted));
    Ok(ServiceTime::Percentiles(points))
}

fn z_score(index: usize) -> f64 {
    PERCENTILES[index].1
}

/// Reads the percentiles that are given, in ascending order.
fn percentiles(entry: &Entry<'_>) -> Result<Vec<(usize, f64)>, DescriptionError> {
    let mut points: Vec<(usize, f64)> = Vec::new();
    for (index, (name, _)) in PERCENTILES.iter().enumerate() {
        let Some(value) = entry.get(name) else { continue };
        // TOML parses `p99.9` as the key `9` in a table `p99`.
        if value.is_table() {
            return Err(value.error("write a percentile without its decimal point: p999 for p99.9"));
        }
        let time = value.number(&TIME)?;
        if let Some((lower, _)) = points.last().filter(|(_, lower)| *lower > time) {
            return Err(value.error(format!("cannot be less than {}", PERCENTILES[*lower].0)));
        }
        points.push((index, time));
    }
    Ok(points)
}

/// Solves ln(time / mean) = zσ − σ²/2 for the log-normal shape σ, choosing the lighter tail if there are two roots.
fn fit_sigma(mean: f64, index: usize, time: f64) -> Option<f64> {
    let z = z_score(index);
    let root = libm::sqrt(z * z - 2.0 * libm::log(time / mean));
    // The simulator truncates the tail, so beyond this range its mean would fall well short of the one given.
    [z - root, z + root]
        .into_iter()
        .find(|sigma| (0.0..=z_score(P99)).contains(sigma))
}
