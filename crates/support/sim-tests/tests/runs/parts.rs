//! Tests the reusable components against independently calculated values.

use sim::parts::{
    Arrivals, Cache, Capacity, Merge, Phases, Pool, Rate, Window, place, ratio, slice_at, slices_between,
};
use sim::{Arrival, Cx, Discipline, Dist, Id, Latencies, Node, Sim, Stream, Time, ms, ns, secs};

#[test]
fn steady_arrivals_end_with_their_time() {
    let gap = Stream::new(5, 0).exponential(ms(250));
    let next = |until| Arrivals::Steady { per_s: 4.0, until }.next(secs(3), &mut Stream::new(5, 0));
    assert_eq!(next(secs(3) + gap + ns(1)), Some(gap));
    assert_eq!(next(secs(3) + gap), None);
}

#[test]
fn integrated_rate_between_arrivals_equals_the_exponential_draw() {
    let rates = [(0.5, 2), (4.0, 5), (1.0, 9)].map(|(per_s, until)| Rate { per_s, until: secs(until) });
    let day = Arrivals::Varying(rates.to_vec());
    // Expected arrivals in an interval.
    let expected = |from: f64, to: f64| {
        let begins = [0.0, 2.0, 5.0];
        let of = |(rate, begin): (&Rate, f64)| rate.per_s * (to.min(rate.until.as_secs()) - from.max(begin)).max(0.0);
        rates.iter().zip(begins).map(of).sum::<f64>()
    };
    let mut none = 0;
    for seed in 0..200 {
        let drawn = Stream::new(seed, 0).exponential(secs(1)).as_secs();
        for now in [0, 1, 2, 3, 6] {
            let from = now as f64;
            match day.next(secs(now), &mut Stream::new(seed, 0)) {
                Some(gap) => assert!(
                    (expected(from, from + gap.as_secs()) - drawn).abs() < 1e-6,
                    "{seed} {now}"
                ),
                None => {
                    assert!(expected(from, 9.0) <= drawn, "{seed} {now}");
                    none += 1;
                }
            }
        }
    }
    assert!(none > 0);
}

/// Counts arrivals.
struct Counter(Arrivals, u32);

impl Node for Counter {
    type Msg = ();

    fn start(&mut self, cx: &mut Cx<'_, ()>) {
        self.0.schedule(&mut Stream::new(u64::from(self.1), 0), 7, cx);
    }

    fn message(&mut self, _: Id, (): (), _: &mut Cx<'_, ()>) {}

    fn timer(&mut self, tag: u64, cx: &mut Cx<'_, ()>) {
        assert_eq!(tag, 7);
        self.1 += 1;
        self.start(cx);
    }
}

#[test]
fn arrivals_come_until_they_end() {
    let mut sim = Sim::new(1, Dist::Constant(ms(1)));
    sim.add(Counter(Arrivals::Steady { per_s: 50.0, until: secs(10) }, 0));
    sim.run_until(Time::MAX);
    assert!((400..600).contains(&sim.node(0).1), "{}", sim.node(0).1);
    assert!(sim.now() < secs(10));
}

#[test]
fn hit_rate_scales_with_cache_warmth() {
    let mut cache = Cache { lacks: 40.0, ..Cache::warm(0.9, 100.0) };
    assert!((cache.hit_rate() - 0.54).abs() < 1e-12);
    // Of 100 reads, 54 hit. Of the 46 misses, 36 are for hot entries.
    assert!((cache.fills() - 36.0 / 46.0).abs() < 1e-12);
    cache.fill();
    assert!((cache.lacks - 39.0).abs() < 1e-12);
    cache.lacks = 0.5;
    cache.fill();
    assert_eq!((cache.lacks, cache.hit_rate(), cache.fills()), (0.0, 0.9, 0.0));
    assert_eq!(Cache::warm(0.9, 0.0).hit_rate(), 0.9);
}

#[test]
fn interval_is_split_across_phases() {
    let phases = Phases(vec![secs(1), secs(3), secs(5)]);
    assert_eq!(
        [ms(999), secs(1), secs(4), secs(5)].map(|at| phases.of(at)),
        [0, 1, 2, 3]
    );
    let mut booked = Vec::new();
    phases.split(ms(500), secs(3), |phase, time| booked.push((phase, time)));
    assert_eq!(booked, [(0, ms(500)), (1, secs(2)), (2, ms(500))]);
    booked.clear();
    phases.split(secs(4), secs(9), |phase, time| booked.push((phase, time)));
    assert_eq!(booked, [(2, secs(1))]);
    assert_eq!(
        [0, 1, 2].map(|phase| phases.length(phase, secs(4))),
        [secs(1), secs(2), secs(1)]
    );
}

#[test]
fn window_expires_one_bucket_at_a_time() {
    let mut window: Window<u32, 5> = Window::new(secs(10));
    for second in 0..10 {
        window.count(secs(second), |n| *n += 1);
    }
    assert_eq!(window.sum(secs(9)), 10);
    assert_eq!(
        [10, 11, 12, 17, 18, 99].map(|second| window.sum(secs(second))),
        [8, 8, 6, 2, 0, 0]
    );
    window.count(secs(99), |n| *n += 3);
    assert_eq!(window.sum(secs(99)), 3);
}

#[test]
fn pool_tracks_each_workers_job() {
    let mut pool = Pool::new(Capacity { slots: 2, queue: 2, discipline: Discipline::Fifo });
    let slots = ["a", "b"].map(|job| {
        assert_eq!(pool.arrive(job), Arrival::Start(job));
        pool.serve(job)
    });
    assert_eq!(slots, [0, 1]);
    assert_eq!([pool.arrive("c"), pool.arrive("d")], [Arrival::Queued, Arrival::Queued]);
    assert_eq!(pool.arrive("e"), Arrival::Rejected("e"));
    assert_eq!(
        (pool.withdraw(|job| *job == "c"), pool.withdraw(|job| *job == "a")),
        (Some("c"), None)
    );
    assert_eq!(pool.finish(1), ("b", Some("d")));
    assert_eq!(pool.serve("d"), 1);
    assert_eq!((pool.finish(0), pool.finish(1)), (("a", None), ("d", None)));
}

#[derive(Debug, Default, PartialEq)]
struct Totals {
    requests: u64,
    by_kind: [u32; 2],
    by_second: Vec<f64>,
    longest: u32,
}

sim::merge!(Totals { requests, by_kind, by_second; largest longest });

#[test]
fn merge_sums_counts_and_keeps_maxima() {
    let run = |requests, by_second: &[f64], longest| Totals {
        requests,
        by_kind: [1, 2],
        by_second: by_second.to_vec(),
        longest,
    };
    let mut pool = Totals::default();
    for one in [run(3, &[1.0, 2.0], 7), run(4, &[0.5], 9), run(5, &[], 8)] {
        Merge::merge(&mut pool, &one);
    }
    assert_eq!(
        pool,
        Totals { requests: 12, by_kind: [3, 6], by_second: vec![1.5, 2.0], longest: 9 }
    );
    let mut times = Latencies::new();
    let mut other = Latencies::new();
    other.record(ms(5));
    Merge::merge(&mut times, &other);
    assert_eq!(times.len(), 1);
    assert_eq!((ratio(1, 4), ratio(1, 0)), (0.25, 0.0));
}

#[test]
fn time_buckets_grow_on_demand() {
    let mut slices: Vec<u32> = Vec::new();
    for at in [ms(100), ms(2_500), ms(2_900), ms(3_000)] {
        *slice_at(&mut slices, secs(1), at) += 1;
    }
    assert_eq!(slices, [1, 0, 2, 1]);
    *place(&mut slices, 3) += 1;
    assert_eq!((slices.len(), slices[3]), (4, 2));
    let between = |from, to| slices_between(&slices, secs(1), secs(from), secs(to)).to_vec();
    assert_eq!(
        (between(2, 9), between(0, 2), between(3, 1), between(8, 9)),
        (vec![2, 2], vec![1, 0], vec![], vec![])
    );
}
