//! Differential tests against the book's dedicated simulations, in steady state and under each design's fault.

use super::{near, system};
use sim::{Latencies, Time, secs};
use system_analyser::description::{Fault, FaultKind, FaultTarget};
use system_analyser::faults::FaultImpact;
use system_analyser::parameters::Tunable;
use system_analyser::recovery::Recovery;
use system_analyser::steady_state::SteadyState;
use system_analyser::{Effort, System, flow};

/// Success rate, p50 and p99.
type Observed = [f64; 3];

fn theirs(served: f64, waits: &Latencies) -> Observed {
    [served, waits.quantile(0.5).as_secs(), waits.quantile(0.99).as_secs()]
}

/// The command's default effort.
fn effort(system: &System) -> Effort {
    Effort::of(system, 1)
}

fn in_steady_state(system: &System) -> Observed {
    let steady = SteadyState::of(system, effort(system));
    [
        steady.on_time.share,
        steady.percentile(0.5).unwrap(),
        steady.percentile(0.99).unwrap(),
    ]
}

fn in_its_fault(system: &System) -> (Observed, Recovery) {
    let outcome = FaultImpact::of(system, &system.faults[0], effort(system));
    let outcome = outcome.refined(system, effort(system)).unwrap_or(outcome);
    let (p50, p99) = outcome.waits.unwrap_or_default();
    ([outcome.during.share(), p50, p99], outcome.recovery)
}

#[track_caller]
fn agree(ours: Observed, theirs: Observed) {
    let is_near = |(ours, theirs): (&f64, f64)| (ours - theirs).abs() <= 0.1 * theirs;
    assert!(ours.iter().zip(theirs).all(is_near), "{ours:?} beside {theirs:?}");
}

fn said(time: Time) -> String {
    format!("\"{:.4} s\"", time.as_secs())
}

#[test]
fn photo_store_matches_at_both_hit_rates() {
    use designs::photo_store::sizing::{DISKS, World, designs_in_brief};
    use designs::photo_store::system::{Pod, PodRun, steady};
    let (world, choice) = (World::default(), designs_in_brief()[1]);
    let disks = choice.machines * DISKS;
    for hit_rate in [world.hit_rate, world.bad_hour_hit_rate()] {
        let pod = Pod {
            world: World::default(),
            choice,
            machines_down: 0,
            phases: steady(hit_rate, secs(5), secs(60)),
        };
        let totals = PodRun::new(&pod, 1).finish().totals().swap_remove(1);
        // Each disk has a queue of its own, so each is a shard. An operation takes 3 to 17 ms.
        let service_time =
            "{ p50 = \"10 ms\", p75 = \"13.5 ms\", p90 = \"15.6 ms\", p99 = \"16.9 ms\", p999 = \"17 ms\" }";
        let price = world.price(&choice).0 / f64::from(disks);
        let components = format!(
            "[component.disks]\nkind = \"store\"\nshards = {disks}\nreplicas = 1\nconcurrency = 1\nlatency = {service_time}\nprice = \"{price:.4} $ a month\""
        );
        let ours = system("99 % within 1 s", world.reads(hit_rate).round(), &components);
        agree(in_steady_state(&ours), theirs(totals.readable(), &totals.latencies));
        near(flow::monthly(&ours), world.price(&choice).0, 1e-3);
    }
}

#[test]
#[ignore = "slow: repeats long simulations"]
fn the_search_with_and_without_a_storm() {
    use designs::fan_out_search::rules::HedgeAfter;
    use designs::fan_out_search::system::{Cell, CellRun, Storm};
    let ours = system(
        "99 % within 999 ms",
        200.0,
        r#"
        [component.root]
        replicas = 1
        concurrency = 100000
        latency = { p50 = "0.5 ms", p99 = "0.5 ms" }
        calls = "leaves"
        [component.leaves]
        kind = "store"
        shards = 100
        replicas = 2
        concurrency = 8
        queue_limit = 64
        drop_expired = true
        latency = { p50 = "10 ms", p75 = "13 ms", p90 = "16 ms", p95 = "18 ms", p99 = "40 ms", p995 = "100 ms", p999 = "700 ms", p9999 = "2 s" }
        [call.root.leaves]
        fan_out = "every shard"
        hedge_after = "18 ms"
        timeout = "1 s"
        optional = true
        [fault.storm]
        component = "leaves"
        kind = "slow"
        factor = 5
        duration = "5 s"
        "#,
    );
    let run = |storm: Option<Storm>| {
        let end = secs(if storm.is_some() { 6 } else { 41 });
        let cell = Cell { storm, phases: vec![secs(1), end, end + secs(1)], ..Cell::default() };
        let rule = HedgeAfter { after: sim::ms(18), budget: judge::percent(100.0) };
        let totals = CellRun::new(&cell, Box::new(rule), 1).finish().totals().swap_remove(1);
        theirs(totals.complete_share(), &totals.latencies)
    };
    // Partial responses cannot be described, so required calls give the success rate and optional ones the latency.
    let mut strict = ours.clone();
    strict.calls[1].optional = false;
    let ([served, ..], [_, p50, p99]) = (in_steady_state(&strict), in_steady_state(&ours));
    agree([served, p50, p99], run(None));
    // Only latency agrees in the storm, because the lab cancels hedged duplicates and retries rejected requests.
    let ([_, p50, p99], _) = in_its_fault(&ours);
    let theirs = run(Some(Storm { factor: 5.0, share: 1.0, from: secs(1), lasting: secs(5) }));
    near(p50, theirs[1], 0.1);
    near(p99, theirs[2], 0.1);
}

#[test]
fn the_front_door_with_and_without_a_server_that_fails_fast() {
    use designs::front_door::rules::{LeastConnections, Ties};
    use designs::front_door::system::{Fault as Broken, System as Door, SystemRun};
    let door = Door { measured_period: (secs(5), secs(25)), end: secs(25), ..Door::default() };
    let run = |faults| {
        let totals = SystemRun::new(
            &Door { faults, ..door.clone() },
            &mut || Box::new(LeastConnections::new(Ties::Random)),
            1,
        )
        .finish()
        .totals();
        theirs(totals.success_rate(), &totals.latencies)
    };
    // An error takes 1 ms, plus 1 ms on the network.
    let (servers, concurrency, work) = (door.servers, door.workers, said(door.service_time));
    let components = format!(
        "[component.servers]\nreplicas = {servers}\nconcurrency = {concurrency}\nlatency = {{ mean = {work} }}\nload_balancing = \"least connections\"\n[fault.fast]\ncomponent = \"servers\"\nreplicas = 1\nkind = \"failing\"\nlatency = \"2 ms\""
    );
    let ours = system("99 % within 1 s", door.rate().round(), &components);
    agree(in_steady_state(&ours), run(Vec::new()));
    agree(in_its_fault(&ours).0, run(vec![Broken::FAST]));
}

#[test]
fn the_retry_storm_before_and_after_its_stall() {
    use designs::retry_storm::rules::RetryUpTo;
    use designs::retry_storm::system::{Slowdown, System as Storm, SystemRun};
    let baseline = Storm { end: secs(80), ..Storm::default() };
    let (concurrency, work, timeout) = (baseline.workers, said(baseline.service_time), said(baseline.timeout));
    for attempts in [1, 3] {
        let run = |slowdown, measured_period: (Time, Time)| {
            let totals = SystemRun::new(
                &Storm { slowdown, measured_period, ..baseline.clone() },
                &mut || Box::new(RetryUpTo::without_backoff(attempts)),
                1,
            )
            .finish()
            .totals();
            (
                theirs(
                    totals.success_rate(measured_period.0, measured_period.1),
                    &totals.latencies,
                ),
                totals.success_rate(secs(70), secs(80)) > 0.9,
            )
        };
        let components = format!(
            "[component.dependency]\nreplicas = 1\nconcurrency = {concurrency}\nlatency = {{ mean = {work} }}\n[call.users.dependency]\ntimeout = {timeout}\nattempts = {attempts}\nbackoff = \"0 s\"\n[fault.stall]\ncomponent = \"dependency\"\nkind = \"frozen\"\nduration = \"10 s\""
        );
        let ours = system("99 % within 3 s", baseline.rate, &components);
        agree(in_steady_state(&ours), run(None, (secs(10), secs(70))).0);
        let ((seen, recovery), (theirs, recovers)) =
            (in_its_fault(&ours), run(Some(Slowdown::STALL), (secs(10), secs(20))));
        agree(seen, theirs);
        assert_eq!([recovery.recovers(), recovers], [attempts == 1; 2]);
    }
}

#[test]
#[ignore = "slow: repeats long simulations"]
fn capstone_proposals_match_before_and_during_an_outage() {
    use designs::capstone::prices;
    use designs::capstone::sizing::{Proposal, WORKERS, World, as_proposed};
    use designs::capstone::system::{BEFORE, DURING, PartitionRun, Scenario, Totals};
    let world = World::default();
    for choice in as_proposed() {
        let proposal = choice.proposal;
        // Zone failover is immediate; region failover takes time.
        let (states, detection_time) = if proposal == Proposal::Zones {
            (3, Time::ZERO)
        } else {
            (2, world.failover_time)
        };
        let run = PartitionRun::new(&Scenario::new(choice, proposal.bought_for(), 300), 1)
            .finish()
            .totals();
        let seen = |of: &Totals| {
            [
                of.read_success_rate(),
                of.read_latency(0.5).as_secs(),
                of.read_latency(0.99).as_secs(),
            ]
        };
        let (vm, memory) = (prices::VM.0, prices::MEMORY_VM.0);
        // A read spends 5 ms in the frontend and cache, and a store operation takes 2.4 to 13.6 ms. Scans are modelled
        // as a fraction of reads. One blended price covers all traffic tiers and cross-zone transfer.
        let text = format!(
            r#"
            slo = "99 % within 3 s"
            load = {{ rate = "{reads} a second", peak_to_mean = {peak}, size = "2 kB", price = "0.07 $ per GB" }}
            [component.fronts]
            replicas = {fronts}
            concurrency = 100000
            latency = {{ p50 = "4.5 ms", p99 = "4.5 ms" }}
            price = "{vm} $ an hour"
            detection_time = {detection_time}
            calls = [["caches", "scans"]]
            [component.caches]
            kind = "cache"
            replicas = {caches}
            hit_rate = "90 %"
            working_set = {working_set}
            latency = {{ p50 = "0.5 ms", p99 = "0.5 ms" }}
            price = "{memory} $ an hour"
            detection_time = "0 s"
            backend = "store"
            [component.scans]
            kind = "queue"
            detection_time = "0 s"
            consumer = "writer"
            [component.writer]
            replicas = 6
            concurrency = 10000
            latency = {{ mean = "1 µs" }}
            detection_time = "0 s"
            calls = "store"
            [component.store]
            kind = "store"
            shards = {shards}
            replicas = {replicas}
            concurrency = {WORKERS}
            queue_limit = 400
            latency = {{ p50 = "8 ms", p75 = "10.8 ms", p90 = "12.5 ms", p99 = "13.5 ms", p999 = "13.6 ms" }}
            price = "{vm} $ an hour"
            detection_time = "0 s"
            [call.fronts.scans]
            share = "2 %"
            optional = true
            [call.writer.store]
            quorum = "all"
            optional = true
            [shared.place]
            count = {states}
            "#,
            reads = world.reads,
            peak = world.peak_to_mean,
            working_set = world.hot_parcels,
            fronts = world.frontends(proposal),
            caches = world.caches(&choice),
            shards = choice.partitions,
            replicas = proposal.machines(),
            detection_time = said(detection_time),
        );
        let whole = system_analyser::read(&text).unwrap();
        near(flow::monthly(&whole), world.monthly_bill(&choice).0, 0.1);
        // Simulate one partition, as the lab does. Scaling down the whole system would leave the store too few workers.
        let each = f64::from(choice.partitions);
        let mut one = whole
            .with("load.rate", world.reads / each)
            .with("component.caches.working_set", world.hot_parcels / each)
            .with("component.caches.replicas", 6.0)
            .with("component.store.shards", 1.0);
        agree(in_steady_state(&one), seen(&run[BEFORE]));
        one.faults.push(Fault {
            name: String::new(),
            target: FaultTarget::Shared(0),
            kind: FaultKind::Down,
            slo: None,
            duration: 300.0,
        });
        agree(in_its_fault(&one).0, seen(&run[DURING]));
    }
}
