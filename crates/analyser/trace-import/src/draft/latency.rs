//! Summarises measured times, claiming no more than the number of samples supports.

use super::text::{counted, rounded, time};

/// Below this many samples, only the mean is measured.
const MIN_SAMPLES_FOR_PERCENTILES: usize = 20;
/// Each percentile, and the samples that it needs.
const PERCENTILES: [(&str, f64, usize); 5] = [
    ("p50", 0.5, 0),
    ("p90", 0.9, 0),
    ("p99", 0.99, 100),
    ("p999", 0.999, 1_000),
    ("p9999", 0.999_9, usize::MAX),
];

pub(super) struct Samples(Vec<f32>);

impl Samples {
    pub(super) fn new(mut seconds: Vec<f32>) -> Samples {
        seconds.sort_unstable_by(f32::total_cmp);
        Samples(seconds)
    }

    fn percentile(&self, fraction: f64) -> f64 {
        f64::from(self.0[((self.0.len() - 1) as f64 * fraction).round() as usize])
    }

    /// The value of `latency`, and its comment.
    pub(super) fn latency(&self) -> (String, String) {
        let (count, longest) = (self.0.len(), self.percentile(1.0));
        let samples = counted(count, "sample");
        if count < MIN_SAMPLES_FOR_PERCENTILES {
            let mean = (self.0.iter().map(|time| f64::from(*time)).sum::<f64>() / count as f64).max(1e-6);
            // No log-normal distribution has a p99 much more than 10× its mean.
            let p99 = longest.clamp(2.0 * mean, 10.0 * mean);
            let value = format!("{{ mean = \"{}\", p99 = \"{}\" }}", time(mean), time(p99));
            return (value, format!("{samples}; p99 ASSUMED"));
        }
        let measured = PERCENTILES.iter().take_while(|(.., needed)| count >= *needed);
        let mut points: Vec<(&str, f64)> = measured.map(|(name, at, _)| (*name, self.percentile(*at))).collect();
        let (next, highest_measured) = (PERCENTILES[points.len()].0, points[points.len() - 1].1);
        let mut comment = samples;
        if count < 10_000 {
            points.push((next, longest));
            comment += &format!("; {next} is the slowest of them");
        }
        // The simulator extrapolates the last two points, which would turn one outlier into an absurd tail.
        if longest > 4.0 * highest_measured && points.iter().all(|(name, _)| *name != "p9999") {
            points.push((
                "p9999",
                if count < 10_000 {
                    longest
                } else {
                    self.percentile(0.999_9)
                },
            ));
        }
        let points: Vec<String> = points
            .iter()
            .map(|(name, at)| format!("{name} = \"{}\"", time(*at)))
            .collect();
        (format!("{{ {} }}", points.join(", ")), comment)
    }

    /// A placeholder for `slo` that these requests meet comfortably, and its comment.
    pub(super) fn slo(&self) -> (String, String) {
        let target = rounded((3.0 * self.percentile(0.99)).max(0.01), 1);
        let seen = match self.0.len() {
            1 => format!("the request took {}", time(self.percentile(0.5))),
            _ => format!(
                "median {}, slowest {}",
                time(self.percentile(0.5)),
                time(self.percentile(1.0))
            ),
        };
        (format!("\"99% within {}\"", time(target)), format!("ASSUMED; {seen}"))
    }
}
