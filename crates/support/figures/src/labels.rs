//! Label geometry: one-dimensional spreading by isotonic regression, and overlap and intersection tests.

/// A rectangle that must stay free, as (left, top, right, bottom).
pub type Rect = (f64, f64, f64, f64);

/// Places labels between `lo` and `hi`, as close to their targets as possible while preserving order and a `gap`.
/// Returns their centres in input order, or `None` if they don't fit.
pub(crate) fn spread(targets: &[f64], widths: &[f64], gap: f64, lo: f64, hi: f64) -> Option<Vec<f64>> {
    let n = targets.len();
    let mut order: Vec<usize> = (0..n).collect();
    order.sort_by(|&a, &b| targets[a].total_cmp(&targets[b]).then(a.cmp(&b)));
    // Pack the labels tightly from zero. What remains is to choose a non-decreasing shift for each.
    let mut packed = Vec::with_capacity(n);
    let mut right = 0.0;
    for &i in &order {
        packed.push(right + widths[i] / 2.0);
        right += widths[i] + gap;
    }
    if n == 0 {
        return Some(Vec::new());
    }
    if right - gap > hi - lo {
        return None;
    }
    // Pool adjacent violators: merge neighbours that would overlap into a block with a common shift.
    let mut blocks: Vec<(f64, usize)> = Vec::new();
    for (k, &i) in order.iter().enumerate() {
        blocks.push((targets[i] - packed[k], 1));
        while let [.., (a, m), (b, n)] = blocks[..] {
            if a <= b {
                break;
            }
            blocks.truncate(blocks.len() - 2);
            blocks.push(((a * m as f64 + b * n as f64) / (m + n) as f64, m + n));
        }
    }
    let (least, most) = (lo, hi - (right - gap));
    let shifts = blocks
        .iter()
        .flat_map(|&(shift, count)| std::iter::repeat_n(shift.clamp(least, most), count));
    let mut places = vec![0.0; n];
    for ((k, &i), shift) in order.iter().enumerate().zip(shifts) {
        places[i] = packed[k] + shift;
    }
    Some(places)
}

/// How much of the rectangle's area another one covers, in px².
pub fn overlap(a: Rect, b: Rect) -> f64 {
    (a.2.min(b.2) - a.0.max(b.0)).max(0.0) * (a.3.min(b.3) - a.1.max(b.1)).max(0.0)
}

/// How many pixels of a polyline run through a rectangle.
pub fn crossing(rect: Rect, line: &[(f64, f64)]) -> f64 {
    line.windows(2).map(|w| inside(rect, w[0], w[1])).sum()
}

/// Length of the part of a segment that lies inside a rectangle (Liang–Barsky clipping).
fn inside((left, top, right, bottom): Rect, a: (f64, f64), b: (f64, f64)) -> f64 {
    // Most segments are nowhere near.
    if a.0.max(b.0) < left || a.0.min(b.0) > right || a.1.max(b.1) < top || a.1.min(b.1) > bottom {
        return 0.0;
    }
    let (dx, dy) = (b.0 - a.0, b.1 - a.1);
    let (mut t0, mut t1) = (0.0f64, 1.0f64);
    for (p, q) in [
        (-dx, a.0 - left),
        (dx, right - a.0),
        (-dy, a.1 - top),
        (dy, bottom - a.1),
    ] {
        if p == 0.0 {
            if q < 0.0 {
                return 0.0;
            }
        } else if p < 0.0 {
            t0 = t0.max(q / p);
        } else {
            t1 = t1.min(q / p);
        }
    }
    if t0 < t1 { (t1 - t0) * libm::hypot(dx, dy) } else { 0.0 }
}

#[cfg(test)]
mod tests {
    use super::*;
    use rand::{RngExt, SeedableRng};
    use rand_pcg::Pcg64Mcg;

    #[test]
    fn separated_labels_stay_at_their_targets() {
        assert_eq!(
            spread(&[50.0, 150.0], &[40.0, 40.0], 8.0, 0.0, 300.0),
            Some(vec![50.0, 150.0])
        );
        assert_eq!(
            spread(&[150.0, 50.0], &[40.0, 40.0], 8.0, 0.0, 300.0),
            Some(vec![150.0, 50.0])
        );
        assert_eq!(spread(&[], &[], 8.0, 0.0, 300.0), Some(vec![]));
    }

    #[test]
    fn equal_targets_are_spread_evenly() {
        let places = spread(&[100.0; 3], &[40.0; 3], 10.0, 0.0, 300.0).unwrap();
        assert_eq!(places, [50.0, 100.0, 150.0]);
    }

    #[test]
    fn nothing_overlaps_or_leaves_the_frame() {
        let mut rng = Pcg64Mcg::seed_from_u64(1);
        let mut draw = |n: u32| f64::from(rng.random_range(0..n));
        for _ in 0..2000 {
            let n = draw(6) as usize;
            let targets: Vec<f64> = (0..n).map(|_| draw(400) - 50.0).collect();
            let widths: Vec<f64> = (0..n).map(|_| 10.0 + draw(60)).collect();
            let Some(places) = spread(&targets, &widths, 6.0, 0.0, 300.0) else {
                assert!(widths.iter().sum::<f64>() + 6.0 * (n as f64 - 1.0) > 300.0);
                continue;
            };
            let mut spans: Vec<(f64, f64)> = places
                .iter()
                .zip(&widths)
                .map(|(p, w)| (p - w / 2.0, p + w / 2.0))
                .collect();
            spans.sort_by(|a, b| a.0.total_cmp(&b.0));
            assert!(spans.iter().all(|s| s.0 >= -1e-9 && s.1 <= 300.0 + 1e-9), "{spans:?}");
            assert!(spans.windows(2).all(|w| w[1].0 - w[0].1 >= 6.0 - 1e-9), "{spans:?}");
        }
    }

    #[test]
    fn crossings_are_measured() {
        let rect = (10.0, 10.0, 20.0, 20.0);
        assert!((crossing(rect, &[(0.0, 15.0), (30.0, 15.0)]) - 10.0).abs() < 1e-9);
        assert_eq!(crossing(rect, &[(0.0, 5.0), (30.0, 5.0)]), 0.0);
        assert!((crossing(rect, &[(15.0, 0.0), (15.0, 15.0), (40.0, 15.0)]) - 10.0).abs() < 1e-9);
        assert_eq!(overlap(rect, (15.0, 15.0, 30.0, 30.0)), 25.0);
        assert_eq!(overlap(rect, (20.0, 20.0, 30.0, 30.0)), 0.0);
    }
}
