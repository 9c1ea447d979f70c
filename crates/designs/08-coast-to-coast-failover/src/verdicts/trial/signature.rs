//! Compares an answer's run with a built-in policy's, so that a verdict can say whether the lab reproduces it.

use crate::model::system::Outcome;

/// The results of one run that tell two policies apart.
#[derive(Clone, Copy, Debug)]
pub(super) struct Signature {
    promotions: u64,
    downtime_s: f64,
    stranded: u64,
}

impl Signature {
    pub(super) fn of(&Outcome { promotions, downtime_s, stranded, .. }: &Outcome) -> Signature {
        Signature { promotions, downtime_s, stranded }
    }

    pub(super) fn is_similar_to(self, other: Signature) -> bool {
        let near = |a: f64, b: f64, tolerance: f64| (a - b).abs() <= (0.1 * a.max(b)).max(tolerance);
        self.promotions == other.promotions
            && near(self.downtime_s, other.downtime_s, 2.0)
            // With 500 writes/s and a 1 s tick, the timing of a tick alone can cause this difference.
            && near(self.stranded as f64, other.stranded as f64, 500.0)
    }
}
