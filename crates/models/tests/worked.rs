//! A worked example for every calculator, in display units. Unit tests cover the formulas; these cover unit conversion
//! and the order of inputs and outputs.

use std::f64::consts::{E, LN_2, LN_10, PI};

/// The speed of light in km/ms.
const LIGHT: f64 = 299.792_458;

/// Minutes of a year.
const YEAR: f64 = 365.0 * 24.0 * 60.0;

/// A calculator, its inputs as typed, its outputs.
type Example = (&'static str, Vec<f64>, Vec<f64>);

fn examples() -> Vec<Example> {
    let ln = f64::ln;
    // Two sequential steps with a mean of 10 ms exceed 20 ms with probability e⁻² (1 + 2).
    let late = 3.0 * (-2.0_f64).exp();
    // Probability of at least one event when 0.01 are expected.
    let fails = 1.0 - (-0.01_f64).exp();
    // With 10% contention and 5% coherency cost, throughput peaks at √(0.9 ÷ 0.05).
    let most = 18.0_f64.sqrt();
    // Of a load of one half, each next term is the square of the one before times a quarter.
    let several = 1.0 + 1.0 / 4.0 + 1.0 / 64.0 + 1.0 / 16_384.0 + 0.5_f64.powi(30);
    let of_three = 1.0 + 1.0 / 8.0 + 1.0 / 4_096.0 + 0.5_f64.powi(39);
    // The z-score of a central 99% interval.
    let within: f64 = 2.575_829_303_548_901;
    vec![
        ("queueing.littles_law", vec![1_200.0, 25.0], vec![30.0]),
        (
            "queueing.mm1",
            vec![70.0, 10.0],
            vec![70.0, 70.0 / 3.0, 100.0 / 3.0, 100.0 / 3.0 * ln(100.0)],
        ),
        // Two workers at 1.2 erlangs: the weights of 0, 1 and more requests are 1, 1.2 and 0.72 ÷ 0.4.
        (
            "queueing.mmc",
            vec![120.0, 10.0, 2.0],
            vec![60.0, 45.0, 0.45 * 10.0 / 0.8, 12.5 * ln(45.0)],
        ),
        (
            "queueing.mg1",
            vec![70.0, 10.0, 4.0],
            vec![70.0, 175.0 / 3.0, 205.0 / 3.0, 2.5],
        ),
        // Without a queue, the weights of 0, 1 and 2 requests are 1, 1.2 and 0.72.
        (
            "queueing.erlang_b",
            vec![120.0, 10.0, 2.0],
            vec![1.2, 72.0 / 2.92, 86.4 / 2.92, 132.0 / 2.92],
        ),
        ("tails.any_slow", vec![10.0, 2.0], vec![19.0]),
        ("tails.leaf_quantile", vec![81.0, 2.0], vec![90.0, 100_000.0]),
        // P(T > t) = 1/t. Hedging after 15 ms gives P(T > 20) = 1 ÷ (20 × 5).
        (
            "tails.hedged",
            vec![10.0, 10.0, 100.0, 1.0, 15.0, 1.0, 99.0],
            vec![1.0, 100.0, 20.0, 100.0 / 15.0, 17.5],
        ),
        (
            "cost.machines",
            vec![6_000.0, 30.0, 16.0, 60.0, 3.0, 1.0],
            vec![180.0, 19.0, 30.0, 37.5, 56.25],
        ),
        // An exact fit of twenty machines.
        (
            "cost.machines",
            vec![6_000.0, 32.0, 16.0, 60.0, 3.0, 1.0],
            vec![192.0, 20.0, 30.0, 40.0, 60.0],
        ),
        // An exact fit of a million machines, despite rounding error.
        (
            "cost.machines",
            vec![1e9, 9.6, 16.0, 60.0, 1.0, 0.0],
            vec![9.6e6, 1e6, 1e6, 60.0, 60.0],
        ),
        (
            "cost.duplicate_work",
            vec![120.0, 55.0, 15.0, 60.0, 250.0],
            vec![63.25, 7.0, 1_750.0, 18.0, 4_500.0],
        ),
        (
            "cost.owning",
            vec![12_000.0, 48.0, 260.0, 0.2],
            vec![250.0, 52.0, 5_200.0 / 302.0],
        ),
        // Two payments of 102.01 pay off 201 at 1% a month: 102.01 ÷ 1.01 + 102.01 ÷ 1.0201.
        (
            "cost.interest",
            vec![201.0, 2.0, 12.0, 260.0, 0.2],
            vec![102.01, 1.51, 52.0, 5_200.0 / 154.01],
        ),
        ("cost.elastic", vec![800.0, 250.0], vec![19_200.0, 6_000.0, 3.2]),
        ("overload.amplification", vec![3.0, 2.0], vec![8.0, 2.0]),
        ("overload.tries", vec![50.0, 2.0], vec![1.75, 75.0, 12.5]),
        (
            "overload.drain",
            vec![60_000.0, 2_000.0, 600.0, 2.0],
            vec![75.0, 150_000.0, 30.0],
        ),
        (
            "overload.stable_load",
            vec![2_000.0, 4.0, 1_200.0],
            vec![500.0, 25.0, 4_800.0, 800.0],
        ),
        ("overload.useful_queue", vec![800.0, 250.0, 60.0], vec![185.0, 740.0]),
        (
            "overload.budget_growth",
            vec![30.0, 4.0, 15.0],
            vec![1.417, 1.15, 1.0 / 0.85, 99.19, 80.5],
        ),
        (
            "overload.client_throttle",
            vec![5_000.0, 1_000.0, 1.5],
            vec![1_500.0, 500.0, 3_500.0, 0.5],
        ),
        // 7 calls per second hang for 30 s, 343 take 50 ms.
        (
            "overload.held_slots",
            vec![200.0, 350.0, 50.0, 2.0, 30.0],
            vec![227.15, 17.5, 20_000.0 / 227.15, (200.0 - 17.15) / 7.0],
        ),
        // The workers would be exactly sufficient without hung calls.
        (
            "overload.held_slots",
            vec![200.0, 4_000.0, 50.0, 2.0, 30.0],
            vec![2_596.0, 200.0, 20_000.0 / 2_596.0, 0.05],
        ),
        // Backoffs of 80, 160, 300 and 300 ms.
        ("overload.backoff", vec![80.0, 300.0, 4.0, 300.0], vec![2.34, 1.92, 0.3]),
        (
            "overload.retry_growth",
            vec![2_100.0, 2_000.0, 5.0],
            vec![500.0, 2_600.0, 300.0 / 13.0],
        ),
        (
            "overload.catch_up_rate",
            vec![800.0, 45.0, 90.0],
            vec![1_200.0, 1.5, 2_160_000.0],
        ),
        ("replication.majority", vec![3.0, 10.0], vec![2.0, 1.0, 0.028 * YEAR]),
        ("replication.phi", vec![4.0, 2.0], vec![8.0 * LN_10, 100.0, 50.0 / 9.0]),
        (
            "replication.stranded",
            vec![200.0, 60.0, 1.0, 120.0, 50.0, 45.0],
            vec![6_200.0, 200.0, 6_000.0, 5.0],
        ),
        (
            "replication.outage",
            vec![60.0, 120.0, 40.0, 45.0],
            vec![80.0, 45.0, 66.0, 45.0],
        ),
        (
            "replication.catch_up",
            vec![90.0, 900.0, 600.0],
            vec![3_240_000.0, 180.0, 2.0],
        ),
        // Loading takes 1.5 h and leaves it 7.5 h behind, with spare capacity of twice the write rate.
        (
            "replication.restore",
            vec![810.0, 150.0, 6.0, 900.0, 300.0],
            vec![1.5, 8_100_000.0, 3.75, 5.25],
        ),
        (
            "replication.light",
            vec![2_500.0, 50.0, 1.5, 5.0],
            vec![5_000.0 / LIGHT, 15_000.0 / LIGHT, 75_000.0 / LIGHT],
        ),
        // From a pole to the equator, and thirty degrees along a meridian.
        (
            "replication.distance",
            vec![90.0, 20.0, 0.0, 50.0],
            vec![6_371.0 * PI / 2.0, 6_371.0 * PI / LIGHT],
        ),
        (
            "replication.distance",
            vec![10.0, 20.0, 40.0, 20.0],
            vec![6_371.0 * PI / 6.0, 6_371.0 * PI / 3.0 / LIGHT],
        ),
        ("replication.serial_commits", vec![40.0, 10.0, 3.0], vec![750.0]),
        ("replication.probing", vec![3.0, 2.0], vec![4.0 / 3.0, 8.0 / 3.0, 75.0]),
        (
            "replication.rumour",
            vec![1_024.0, 2.0],
            vec![11.18 + 10.0 * LN_2, 22.36 + 20.0 * LN_2],
        ),
        ("replication.copies", vec![3.0], vec![7.0, 4.0]),
        ("quorum.overlap", vec![5.0, 2.0, 2.0], vec![30.0, 0.0]),
        ("quorum.overlap", vec![5.0, 4.0, 3.0], vec![0.0, 2.0]),
        ("quorum.overlap", vec![3.0, 3.0, 1.0], vec![0.0, 1.0]),
        ("quorum.k_stale", vec![5.0, 2.0, 2.0, 4.0], vec![0.81, 99.19]),
        ("quorum.kth_answer", vec![3.0, 2.0, 90.0, 8.0], vec![97.2, 20.0 / 3.0]),
        ("quorum.zones", vec![5.0, 2.0, 3.0], vec![1.0, 3.0]),
        ("quorum.zones", vec![5.0, 1.0, 3.0], vec![2.0, 4.0]),
        // Clocks that are 10% slow and 20% fast.
        (
            "time.lease_margin",
            vec![45.0, 60.0, 100_000.0, 200_000.0, 1.0],
            vec![-1.0, 51.0, 50.0],
        ),
        (
            "time.longest_fence",
            vec![60.0, 100_000.0, 200_000.0, 5.0],
            vec![40.5, 32.5],
        ),
        ("time.uncertainty", vec![2.0, 60.0, 100.0], vec![8.0, 5.0, 10.0]),
        (
            "time.lease_traffic",
            vec![500.0, 4.0, 2.0, 20.0],
            vec![4_000.0 / 41.0, 100.0 / 41.0, 20.0],
        ),
        ("time.between", vec![22.5, 1.25, 1.0], vec![2.75, 165.0]),
        ("time.outlasted", vec![90.0, 4.0], vec![160.0]),
        ("availability.downtime", vec![99.8], vec![1_051.2, 86.4, 20.16, 172.8]),
        (
            "availability.repair",
            vec![2.0, 2.0],
            vec![96.0, 4_800.0 / 49.0, 4_800.0 / 49.0],
        ),
        (
            "availability.series",
            vec![90.0, 2.0, 80.0],
            vec![57.6, 424_000.0, 305.28],
        ),
        ("availability.parallel", vec![2.0, 90.0], vec![99.0, 0.6 * YEAR]),
        (
            "availability.unlike",
            vec![90.0, 80.0, 50.0, 0.0],
            vec![99.0, 0.6 * YEAR],
        ),
        ("availability.dependencies", vec![99.0, 99.8], vec![5.0, 0.008 * YEAR]),
        (
            "availability.burn_rate",
            vec![99.8, 28.0, 3.0, 2.0],
            vec![10.08, 2.016, 2.4192, 80.64],
        ),
        // One data shard and one parity shard, with ten periods per year.
        (
            "durability.periods",
            vec![1.0, 1.0, 10.0, 36.5],
            vec![1e12 * fails * fails, 1e12 * (1.0 - (1.0 - fails * fails).powi(10)), 3.0],
        ),
        // One shard with a 0.1% probability of loss per year.
        (
            "durability.periods",
            vec![1.0, 0.0, -100.0 * ln(0.999), 365.0],
            vec![1e9, 1e9, 3.0],
        ),
        (
            "durability.mean_life",
            vec![876_000.0, 1_000.0],
            vec![1.0, 100.0 * fails, 10.0, 100.0],
        ),
        ("durability.objects", vec![99.0, 50.0], vec![0.5, 2.0]),
        // A third of a year until the first of three fails, then 13 ÷ 6, then 133 ÷ 3.
        (
            "durability.chain",
            vec![3.0, 2.0, 1.0, 876.0, 438.0, 10.0],
            vec![281.0 / 6.0, 28.1 / 6.0],
        ),
        // One pair of the six that four nodes make.
        (
            "durability.copysets",
            vec![4.0, 2.0, 2.0, 3.0],
            vec![100.0 * (1.0 - 125.0 / 216.0), 0.5, 1e6 / 6.0],
        ),
        // Of the ten ways to lose three of five blocks, two take a whole group and the block that would help.
        ("durability.local_code", vec![2.0, 2.0, 1.0, 3.0], vec![2.5, 1.0, 80.0]),
        ("durability.local_code", vec![2.0, 0.0, 0.0, 2.0], vec![1.0, 2.0, 0.0]),
        (
            "caches.misses",
            vec![20_000.0, 50.0, 45.0],
            vec![10_000.0, 11_000.0, 1.1],
        ),
        ("caches.spare", vec![75.0, 50.0, 60.0], vec![70.0, 5.0]),
        (
            "caches.refill",
            vec![20_000.0, 95.0, 25.0, 3.0],
            vec![1_000.0, 5_750.0, 5.75, 3_000.0 / 19.0],
        ),
        ("caches.break_even", vec![64.0, 100.0, 200.0, 0.005], vec![25_600.0]),
        (
            "composition.shared",
            vec![3.0, 2.0, 90.0, 50.0],
            vec![97.2, 48.6, 0.514 * 30.0 * 24.0 * 60.0],
        ),
        (
            "composition.mixture",
            vec![80.0, 99.0, 4.0, 30.0],
            vec![
                95.0,
                4.0 + 30.0 * ln(20.0),
                4.0 + 30.0 * ln(100.0),
                4.0 + 6.0 * ln(100.0),
            ],
        ),
        (
            "composition.steps",
            vec![2.0, 10.0, 100.0 * (1.0 - late)],
            vec![20.0, -20.0 * ln(late), -ln(late)],
        ),
        (
            "composition.tasks",
            vec![8_000.0, 2.0, 40.0, 100.0],
            vec![25.0, 640.0, 7.0],
        ),
        (
            "composition.kept",
            vec![2_000.0, 500.0, 30.0, 3.0, 500.0],
            vec![7.776, 16.0],
        ),
        (
            "composition.moved",
            vec![50_000.0, 0.09, 100_000.0, 0.01, 3.0, 0.08],
            vec![4_500.0, 2_000.0, 11.25],
        ),
        (
            "storage.needs",
            vec![20.0, 1_000.0, 2.0, 500.0, 2.0, 4.0, 100.0, 50.0, 100.0, 2.0],
            vec![10.0, 20.0, 2.0, 20.0, 50.0],
        ),
        (
            "storage.density",
            vec![80.0, 4.0, 4_000.0, 3.0, 96.0],
            vec![20.0, 125.0],
        ),
        ("storage.effective_copies", vec![3.0, 10.0, 2.0], vec![3.6, 2.0]),
        // A 10% annual failure rate and 0.1 years to repair: 5 × 2 × 0.1² × 0.1.
        ("storage.losses", vec![2.0, 10.0, 876.0, 5.0], vec![0.01, 100.0]),
        ("storage.copying", vec![2_000.0, 25.0, 20.0], vec![200.0 / 3.0, 500.0]),
        (
            "storage.fetches",
            vec![50.0, 8.0, 100.0, 150.0],
            vec![1_300.0 / 3.0, 26.0 / 3.0],
        ),
        (
            "balancing.d_choices",
            vec![50.0, 2.0],
            vec![2.0, several, 2.0 / several],
        ),
        // Of three queues: the exponents are 0, 3, 12 and 39.
        (
            "balancing.d_choices",
            vec![50.0, 3.0],
            vec![2.0, of_three, 2.0 / of_three],
        ),
        ("balancing.equal_open", vec![20.0, 100.0, 20.0], vec![500.0 / 24.0, 5.0]),
        ("balancing.drawn", vec![20.0, 3.0, 50.0], vec![8.75, 15.0]),
        ("balancing.drawn", vec![3.0, 3.0, 50.0], vec![175.0 / 3.0, 100.0]),
        (
            "balancing.without_some",
            vec![30.0, 5.0, 70.0],
            vec![250.0 / 3.0, 84.0, 8.0],
        ),
        ("balancing.table", vec![650.0, 65_537.0], vec![1.0]),
        ("balancing.table", vec![5.0, 5.0], vec![100.0]),
        ("balancing.moved", vec![20.0], vec![95.0, 5.0]),
        (
            "balancing.shuffle_shards",
            vec![12.0, 3.0, 3.0],
            vec![220.0, 100.0 / 220.0, 13_600.0 / 220.0, 25.0],
        ),
        (
            "balancing.shuffle_shards",
            vec![3.0, 3.0, 3.0],
            vec![1.0, 100.0, 100.0, 100.0],
        ),
        (
            "balancing.ring",
            vec![100.0],
            vec![
                10.0,
                (1.0 - 1.0 / 900.0 - within / 30.0).powi(3),
                (1.0 - 1.0 / 900.0 + within / 30.0).powi(3),
            ],
        ),
        // The larger piece of a ring that is cut twice is three quarters of it.
        ("balancing.ring_largest", vec![2.0, 1.0], vec![1.5, 75.0]),
        // Half the mean absolute difference of two Poisson(1) counts: (I₀(2) + I₁(2)) ÷ e².
        (
            "balancing.hashed",
            vec![2.0, 2.0],
            vec![
                100.0 * 0.5_f64.sqrt(),
                100.0 * (2.279_585_302_336_067 + 1.590_636_854_637_329) / (E * E),
            ],
        ),
        ("change.mixture", vec![0.2, 8.0, 2.0], vec![0.356, 0.156]),
        ("change.harm", vec![5.0, 40.0, 15.0, 45.0], vec![1.2, 24.0]),
        (
            "change.sees",
            vec![8.0, 0.02, 6.0],
            vec![0.96, 100.0 * (1.0 - (-0.96_f64).exp()), ln(20.0) / 0.16],
        ),
        (
            "change.in_step",
            vec![500.0, 6.0, 10.0, 300.0],
            vec![9.0, 45.0, 25.0 / 18.0, 250.0 / 3.0],
        ),
        // Boundary cases: one machine per round, and a round that drains just in time.
        (
            "change.in_step",
            vec![3.0, 0.1, 10.0, 300.0],
            vec![3.0, 15.0, 0.5, 30.0],
        ),
        (
            "change.in_step",
            vec![300.0, 1.0, 10.0, 300.0],
            vec![30.0, 150.0, 5.0, 300.0],
        ),
        ("change.reach", vec![20.0, 10.0, 30.0, 1_000.0], vec![60.0, 100.0 / 3.0]),
        ("scaling.amdahl", vec![5.0, 50.0, 25.0], vec![125.0, 2.5, 200.0]),
        (
            "scaling.universal",
            vec![3.0, 50.0, 10.0, 5.0],
            vec![
                100.0,
                most,
                50.0 * most / (1.0 + 0.1 * (most - 1.0) + 0.05 * most * (most - 1.0)),
            ],
        ),
        ("sketches.bloom", vec![25.0, 50.0], vec![2.0 / LN_2, 2.0, 12.5 / LN_2]),
        ("sketches.distinct", vec![1_600.0, 5.0], vec![2.6, 1.0]),
        ("sketches.decade_bins", vec![9.0, 12.0], vec![217.0, 100.0 / 3.0, 40.0]),
        (
            "sketches.doubling_bins",
            vec![1e8, 2.0, 8.0],
            vec![2_688.0, 21.504, 0.781_25],
        ),
    ]
}

#[test]
fn every_calculator_matches_its_worked_example() {
    let examples = examples();
    for model in models::MODELS {
        assert!(
            examples.iter().any(|(id, ..)| *id == model.id),
            "{} has no example",
            model.id
        );
    }
    let mut wrong = Vec::new();
    for (id, inputs, by_hand) in examples {
        let model = models::find(id).unwrap_or_else(|| panic!("there is no calculator {id}"));
        let printed = model.call(&inputs).unwrap_or_else(|why| panic!("{id}: {why}"));
        assert_eq!(printed.len(), by_hand.len(), "{id}");
        for ((output, printed), by_hand) in model.outputs.iter().zip(printed).zip(by_hand) {
            if (printed - by_hand).abs() > 1e-9 * by_hand.abs().max(1e-3) {
                wrong.push(format!("{id}, {}: {printed}, by hand {by_hand}", output.name));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn inputs_outside_the_domain_give_descriptive_errors() {
    for (id, inputs, why) in [
        (
            "balancing.drawn",
            vec![3.0, 4.0, 50.0],
            "the sample size must not exceed the number of servers",
        ),
        (
            "quorum.overlap",
            vec![3.0, 4.0, 1.0],
            "a quorum cannot be larger than the number of replicas",
        ),
    ] {
        let refused = models::find(id).expect(id).call(&inputs).unwrap_err();
        assert!(refused.contains(why), "{id}: {refused}");
    }
    for (slots, target) in [(0.0, 0.6), (16.0, 0.0)] {
        assert!(models::cost::machines(6_000.0, 0.03, slots, target).is_err());
    }
}
