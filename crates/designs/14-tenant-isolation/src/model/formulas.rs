//! Closed forms for shuffle sharding. Probabilities and utilisations are fractions of 1.

/// Returns the number of ways to choose `k` of `n` things, ignoring order. It is 0 if `k` exceeds `n`.
pub fn combinations(n: u32, k: u32) -> f64 {
    if k > n {
        return 0.0;
    }
    let mut ways = 1.0_f64;
    for i in 0..k.min(n - k) {
        ways = ways * f64::from(n - i) / f64::from(i + 1);
        if ways.is_infinite() {
            break;
        }
    }
    ways
}

/// The probability that a random shard contains exactly `shared` of `marked` particular workers.
pub(crate) fn overlap(workers: u32, size: u32, marked: u32, shared: u32) -> f64 {
    combinations(marked, shared) * combinations(workers - marked, size - shared) / combinations(workers, size)
}

/// The utilisation at which losing `down` workers saturates the rest.
pub(crate) fn max_utilisation(workers: u32, size: u32, down: u32) -> f64 {
    f64::from(workers - down) / f64::from(workers) / (1.0 - overlap(workers, size, down, size))
}

/// The probability that `tenants` random shards together cover every worker of another shard.
pub(crate) fn covered(workers: u32, size: u32, tenants: u32) -> f64 {
    // Track how many workers are still uncovered. Inclusion-exclusion would lose the small results to rounding.
    let mut uncovered = vec![0.0; size as usize + 1];
    uncovered[size as usize] = 1.0;
    for _ in 0..tenants {
        let reaches = |after| {
            let from = |before| uncovered[before as usize] * overlap(workers, size, before, before - after);
            (after..=size).map(from).sum::<f64>()
        };
        uncovered = (0..=size).map(reaches).collect();
    }
    uncovered[0]
}
