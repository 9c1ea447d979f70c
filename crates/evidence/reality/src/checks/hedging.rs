//! R4: measures hedged requests to Redis, with independent slowness and with head-of-line blocking.

use super::servers::{REDIS, Redis, get, span};
use crate::check::{Check, Expectation, Metric, Samples, Settings, expects, intervals, quantile, widen};
use crate::machine::{Busy, Host, Unfit};
use anyhow::{Result, anyhow};
use designs::fan_out_search::policy::Policy;
use designs::fan_out_search::rules::{HedgeAfter, NeverHedge};
use designs::fan_out_search::system::{Cell, CellRun};
use judge::percent;
use models::tails;
use sim::{Quantiles, Stream, Time, secs, us};
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, mpsc};
use std::thread;
use std::time::{Duration, Instant};

pub(super) static CHECK: Check = Check {
    id: "R4",
    title: "Hedged requests to Redis",
    question: "A query fans out to ten shards and waits for the slowest. 1% of requests are slow, and after 12 ms a hedged request goes to another server. What is the p99 query latency?",
    page: "reality/r4-hedging.md",
    needs: &[(&REDIS, "7")],
    trial: "8 s of queries per case in each trial",
    trials: (1, 1),
    seconds: |trials| 8.0 + 32.0 * f64::from(trials),
    metrics: &[
        time(
            "alone_none",
            "alone_none_ms",
            "p99 latency without hedging, when a slow request delays only itself",
            |s| quantile(&s["alone_none_ms"], 0.99),
        ),
        time(
            "alone_hedged",
            "alone_hedged_ms",
            "p99 latency with hedging, when a slow request delays only itself",
            |s| quantile(&s["alone_hedged_ms"], 0.99),
        ),
        time(
            "queue_none",
            "queue_none_ms",
            "p99 latency without hedging, when a slow request blocks its server",
            |s| quantile(&s["queue_none_ms"], 0.99),
        ),
        time(
            "queue_hedged",
            "queue_hedged_ms",
            "p99 latency with hedging, when a slow request blocks its server",
            |s| quantile(&s["queue_hedged_ms"], 0.99),
        ),
        Metric {
            key: "queue_extra",
            text: "hedged requests per 100 original requests, when a slow request blocks its server",
            unit: "",
            digits: 1,
            judged: true,
            values: "",
            of: |s| 100.0 * s["queue_hedged_seconds"][0] / s["queue_hedged_firsts"][0],
        },
    ],
    assumes: &[
        "each request has the same independent chance of being slow, whichever server receives it",
        "a blocked server queues new requests until it has finished the earlier ones",
        "the two servers of a shard receive equal shares of its traffic",
        "network and client latency are negligible",
    ],
    limitations: "We injected the slow requests ourselves. Only your own measurements can show whether slowness in your system affects single requests or whole servers.",
    calibrate,
    expect,
    measure,
};

const fn time(key: &'static str, values: &'static str, text: &'static str, of: fn(&Samples) -> f64) -> Metric {
    Metric { key, text, unit: "ms", digits: 0, judged: true, values, of }
}

/// Shards per query. Each has two replicas.
const PARTS: u32 = 10;
/// Share of requests that are slow, and how long these take, in ms.
const SLOW: f64 = 0.01;
const SLOW_MS: (f64, f64) = (100.0, 200.0);

/// The cases as (name, whether a slow request blocks its server, whether to hedge).
const CASES: [(&str, bool, bool); 4] = [
    ("alone_none", false, false),
    ("alone_hedged", false, true),
    ("queue_none", true, false),
    ("queue_hedged", true, true),
];

fn calibrate(host: &Host, _: &BTreeMap<String, String>, setting: &mut Settings) -> Result<()> {
    setting.extend([
        ("queries_per_s".into(), 100.0),
        ("hedge_after_ms".into(), 12.0),
        ("seconds".into(), 8.0),
    ]);
    // Measure the baseline latency.
    let redis = Redis::start(host, &[])?;
    let mut connection = redis.connect()?;
    let mut times = Vec::new();
    for _ in 0..200 {
        let started = Instant::now();
        redis::cmd("PING").exec(&mut connection)?;
        times.push(started.elapsed().as_secs_f64() * 1e3);
        thread::sleep(Duration::from_millis(1));
    }
    setting.insert("usual_ms".into(), (quantile(&times, 0.5) * 100.0).round() / 100.0);
    Ok(())
}

/// Service time quantiles as (probability, ms).
fn work(usual: f64) -> Vec<(f64, f64)> {
    vec![
        (0.0, usual),
        (1.0 - SLOW, usual),
        (1.0 - SLOW + 1e-9, SLOW_MS.0),
        (1.0, SLOW_MS.1),
    ]
}

fn expect(setting: &Settings) -> Vec<Expectation> {
    let (usual, after) = (get(setting, "usual_ms"), get(setting, "hedge_after_ms"));
    let end = Time::from_ms_f64(1e3 * get(setting, "seconds") * get(setting, "trials"));
    let cell = |blocks: bool| Cell {
        leaves: PARTS,
        // Single-threaded like Redis, or effectively unlimited.
        workers: if blocks { 1 } else { 1_000 },
        queue: usize::MAX,
        rate: get(setting, "queries_per_s"),
        processing_time: work(usual),
        network: us(0),
        deadline: secs(60),
        cancels_queued: false,
        phases: vec![end],
        ..Cell::default()
    };
    let simulated = |blocks: bool, hedged: bool| {
        let cell = cell(blocks);
        intervals(|seed| {
            let policy: Box<dyn Policy> = match hedged {
                true => Box::new(HedgeAfter { after: Time::from_ms_f64(after), budget: percent(100.0) }),
                false => Box::new(NeverHedge),
            };
            let totals = CellRun::new(&cell, policy, seed).finish().totals();
            [totals[0].latencies.quantile(0.99).as_ms(), 100.0 * totals[0].extra()]
        })
    };
    // The formula assumes that all requests, including hedges, are independent.
    let times: Vec<(f64, Time)> = work(usual)
        .into_iter()
        .map(|(share, ms)| (share, Time::from_ms_f64(ms)))
        .collect();
    let one = Quantiles::new(&times).expect("quantiles and latencies are in ascending order");
    let later = |ms: f64| {
        if ms < 0.0 {
            1.0
        } else {
            one.survival(Time::from_ms_f64(ms))
        }
    };
    let slowest = |later: &dyn Fn(f64) -> f64| {
        let ms = tails::time_of(tails::leaf_late(0.99, PARTS), later).unwrap_or(f64::NAN);
        // Allow 10% for sampling noise, plus local overhead.
        (0.9 * ms, 1.1 * ms + 3.0)
    };
    let mut all = Vec::new();
    for (name, blocks, hedged) in CASES {
        let [time, extra] = simulated(blocks, hedged);
        all.push(expects(
            name,
            "lab: the design's simulation",
            widen(time, 5.0 + 0.05 * time.1),
        ));
        let formula = match hedged {
            true => slowest(&|ms| later(ms) * later(ms - after)),
            false => slowest(&later),
        };
        all.push(expects(
            name,
            "formula: assumes that request latencies are independent",
            formula,
        ));
        if blocks && hedged {
            all.push(expects(
                "queue_extra",
                "lab: the design's simulation",
                widen(extra, 1.0),
            ));
            all.push(expects(
                "queue_extra",
                "formula: assumes that request latencies are independent",
                (50.0 * SLOW, 200.0 * SLOW),
            ));
        }
    }
    all
}

/// A request to Redis. A slow one blocks either the whole server or only its own connection.
#[derive(Clone, Copy, Debug)]
struct Job {
    query: usize,
    part: usize,
    slow: Option<f64>,
    blocks: bool,
}

impl Job {
    fn request(self, connection: &mut redis::Connection) -> redis::RedisResult<()> {
        match self.slow {
            None => redis::cmd("PING").exec(connection),
            Some(ms) if self.blocks => redis::cmd("DEBUG").arg("SLEEP").arg(ms / 1e3).exec(connection),
            // Block on an empty list until the timeout.
            Some(ms) => redis::cmd("BLPOP").arg("nothing").arg(ms / 1e3).exec(connection),
        }
    }
}

/// Connections per server, which exceeds peak concurrency.
const CONNECTIONS: usize = 12;

/// The Redis servers, their client threads and a channel of responses.
struct Fleet {
    jobs: Vec<mpsc::Sender<Job>>,
    answers: mpsc::Receiver<Job>,
    /// Killed on drop.
    _servers: Vec<Redis>,
}

impl Fleet {
    fn start(host: &Host) -> Result<Fleet> {
        let (done, answers) = mpsc::channel();
        let (mut jobs, mut servers) = (Vec::new(), Vec::new());
        for _ in 0..2 * PARTS {
            // Check blocked clients 200 times per second instead of the default 10.
            let server = Redis::start(host, &["--enable-debug-command", "yes", "--hz", "200"])?;
            let (send, receive) = mpsc::channel::<Job>();
            let receive = Arc::new(Mutex::new(receive));
            for _ in 0..CONNECTIONS {
                let mut connection = server.connect()?;
                let (receive, done) = (Arc::clone(&receive), done.clone());
                thread::spawn(move || {
                    loop {
                        let next = receive.lock().ok().and_then(|jobs| jobs.recv().ok());
                        let Some(job) = next else { return };
                        if job.request(&mut connection).is_err() || done.send(job).is_err() {
                            return;
                        }
                    }
                });
            }
            jobs.push(send);
            servers.push(server);
        }
        Ok(Fleet { jobs, answers, _servers: servers })
    }
}

/// An in-flight query.
struct Query {
    started: Instant,
    answered: [bool; PARTS as usize],
    first: [usize; PARTS as usize],
    hedged: bool,
}

/// The measurements of one case.
#[derive(Default)]
struct Measurements {
    times: Vec<f64>,
    firsts: u32,
    seconds: u32,
}

fn measure(host: &Host, setting: &Settings) -> Result<Samples> {
    let fleet = Fleet::start(host)?;
    let mut samples = Samples::new();
    for (number, (name, blocks, hedged)) in CASES.into_iter().enumerate() {
        let rng = Stream::new(get(setting, "seed") as u64, number as u64);
        let after = hedged.then(|| span(setting, "hedge_after_ms"));
        let measured = run(&fleet, setting, blocks, after, rng)?;
        samples.insert(format!("{name}_ms"), measured.times);
        samples.insert(format!("{name}_firsts"), vec![measured.firsts.into()]);
        samples.insert(format!("{name}_seconds"), vec![measured.seconds.into()]);
        // Let slow requests drain before the next case.
        thread::sleep(Duration::from_millis(400));
        while fleet.answers.try_recv().is_ok() {}
    }
    let usual = quantile(&samples["alone_none_ms"], 0.5);
    if usual > 10.0 {
        return Err(Busy(format!(
            "the median query took {usual:.0} ms even though most queries contain no slow request; this machine is too busy"
        ))
        .into());
    }
    Ok(samples)
}

/// Generates open-loop Poisson queries and waits for all of them to complete.
fn run(
    fleet: &Fleet,
    setting: &Settings,
    blocks: bool,
    after: Option<Duration>,
    mut rng: Stream,
) -> Result<Measurements> {
    let gap = Time::from_ms_f64(1e3 / get(setting, "queries_per_s"));
    let lasting = span(setting, "seconds").mul_f64(get(setting, "trials"));
    let mut next = || Duration::from_nanos(rng.exponential(gap).as_ns());
    let arrivals: Vec<Duration> = std::iter::repeat_with(&mut next)
        .scan(Duration::ZERO, |at, gap| {
            *at += gap;
            (*at < lasting).then_some(*at)
        })
        .collect();
    let mut rng = rng.clone();
    let mut request = |query, part, server: usize| {
        let slow = rng
            .chance(SLOW)
            .then(|| SLOW_MS.0 + rng.unit() * (SLOW_MS.1 - SLOW_MS.0));
        fleet.jobs[server]
            .send(Job { query, part, slow, blocks })
            .map_err(|_| anyhow!("lost the connections to a Redis server"))
    };
    let mut choose = Stream::new(get(setting, "seed") as u64, 99);
    let started = Instant::now();
    let (mut queries, mut measured, mut oldest): (Vec<Query>, Measurements, usize) =
        (Vec::new(), Measurements::default(), 0);
    while measured.times.len() < arrivals.len() {
        // Wake up for the next arrival or hedge, whichever is first.
        let arrival = arrivals.get(queries.len()).map(|at| started + *at);
        let hedge = after.and_then(|after| queries.get(oldest).map(|q| q.started + after));
        let due = [arrival, hedge].into_iter().flatten().min();
        let timeout = due.map_or(Duration::from_secs(5), |due| {
            due.saturating_duration_since(Instant::now())
        });
        match fleet.answers.recv_timeout(timeout) {
            Ok(job) => {
                let query = &mut queries[job.query];
                if !query.answered[job.part] {
                    query.answered[job.part] = true;
                    if query.answered.iter().all(|a| *a) {
                        measured
                            .times
                            .push((query.started.elapsed().as_secs_f64() * 1e4).round() / 10.0);
                    }
                }
            }
            Err(mpsc::RecvTimeoutError::Timeout) if due.is_none() => {
                return Err(Unfit("Redis did not respond within 5 s".into()).into());
            }
            Err(mpsc::RecvTimeoutError::Timeout) => {}
            Err(mpsc::RecvTimeoutError::Disconnected) => {
                return Err(anyhow!("lost the connections to all Redis servers"));
            }
        }
        let now = Instant::now();
        if arrival.is_some_and(|at| at <= now) {
            let first = std::array::from_fn(|part| 2 * part + choose.below(0, 2) as usize);
            for (part, server) in first.into_iter().enumerate() {
                request(queries.len(), part, server)?;
            }
            measured.firsts += PARTS;
            queries.push(Query { started: now, answered: [false; PARTS as usize], first, hedged: false });
        }
        while let Some(after) = after
            && let Some(query) = queries.get_mut(oldest)
            && (query.started + after <= now || query.hedged)
        {
            query.hedged = true;
            let late: Vec<(usize, usize)> = (0..PARTS as usize)
                .filter(|part| !query.answered[*part])
                .map(|part| (part, query.first[part] ^ 1))
                .collect();
            for (part, other) in late {
                request(oldest, part, other)?;
                measured.seconds += 1;
            }
            oldest += 1;
        }
    }
    Ok(measured)
}
