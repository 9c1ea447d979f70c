//! Small simulations of published results that no design covers. They have the same interface as closed-form models.

mod benchmark;
mod counter;
mod election;
mod leases;
mod probing;
mod throttling;

use models::{Model, exactly};

/// The experiments.
pub(crate) static ALL: &[Model] = &[
    counter::COUNTER,
    benchmark::BENCHMARK,
    election::ELECTION_TIME,
    probing::PROBING,
    leases::LEASES,
    throttling::THROTTLING,
];

/// The first seed of every experiment. Further runs increment it.
const SEED: u64 = 1;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn defaults_run_and_give_every_output() {
        for m in ALL {
            let defaults: Vec<f64> = m.inputs.iter().map(|i| i.default).collect();
            let values = m.call(&defaults).unwrap_or_else(|e| panic!("{}: {e}", m.id));
            assert_eq!(values.len(), m.outputs.len(), "{}", m.id);
            assert!(values.iter().all(|v| v.is_finite()), "{}: {values:?}", m.id);
            assert_eq!(m.call(&defaults).unwrap(), values, "{}: the same every time", m.id);
        }
    }
}
