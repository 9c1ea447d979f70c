//! R6: tests whether client retries turn a short outage into a metastable failure.

use super::servers::{get, span};
use crate::check::{Check, Expectation, Metric, Samples, Settings, expects, intervals, mean, widen};
use crate::machine::{Host, Unfit};
use anyhow::{Context, Result, anyhow, bail};
use designs::retry_storm::policy::Policy;
use designs::retry_storm::rules::RetryUpTo;
use designs::retry_storm::system::{Slowdown, System, SystemRun};
use judge::percent;
use rustix::net::{AddressFamily, SocketType, bind, listen, socket};
use sim::{Stream, Time};
use std::collections::{BTreeMap, VecDeque};
use std::io::{BufRead, BufReader, Read, Write};
use std::net::{Ipv4Addr, SocketAddr, SocketAddrV4, TcpListener, TcpStream};
use std::sync::{Arc, Condvar, Mutex};
use std::thread;
use std::time::{Duration, Instant};

pub(super) static CHECK: Check = Check {
    id: "R6",
    title: "A retry storm",
    question: "A server at 70% utilisation is paused for 2.5 s. Its clients make up to four attempts per request. Does it recover without intervention?",
    page: "reality/r6-retry-storm.md",
    needs: &[],
    trial: "one outage per configuration in each trial",
    trials: (3, 1),
    seconds: |_| 26.0,
    metrics: &[
        served("long_queue", "final success rate with an unbounded queue", true, |s| {
            mean(&s["long_queue_served"])
        }),
        Metric {
            key: "tries",
            text: "final attempts per request with an unbounded queue",
            unit: "",
            digits: 2,
            judged: true,
            values: "long_queue_tries",
            of: |s| mean(&s["long_queue_tries"]),
        },
        served("short_queue", "final success rate with a bounded queue", true, |s| {
            mean(&s["short_queue_served"])
        }),
        served(
            "budget",
            "final success rate with an unbounded queue and a retry budget",
            false,
            |s| mean(&s["budget_served"]),
        ),
    ],
    assumes: &[
        "four workers take 40 ms per request on average, for a capacity of 100 requests/s",
        "requests arrive at random times, at an average of 70 requests/s; a client times out after 500 ms and retries immediately",
        "the server processes a request even if its client has already timed out",
        "the server has a single FIFO queue",
    ],
    limitations: "We wrote the server ourselves, so this check tests the model of queues and timeouts, not a real product.",
    calibrate,
    expect,
    measure,
};

const fn served(key: &'static str, text: &'static str, judged: bool, of: fn(&Samples) -> f64) -> Metric {
    Metric { key, text, unit: "%", digits: 0, judged, values: "", of }
}

/// The server's concurrency.
const WORKERS: usize = 4;
/// Maximum attempts per request, including the first.
const MAX_ATTEMPTS: u32 = 4;
/// The measurement window at the end of a run, in seconds.
const LAST: u64 = 5;
/// The cases as (name, queue limit, retry budget).
const CASES: [(&str, usize, f64); 3] = [
    ("long_queue", usize::MAX, 1.0),
    ("short_queue", 10, 1.0),
    ("budget", usize::MAX, 0.1),
];

fn calibrate(_: &Host, _: &BTreeMap<String, String>, setting: &mut Settings) -> Result<()> {
    setting.extend([
        ("requests_per_s".into(), 70.0),
        ("work_ms".into(), 40.0),
        ("time_out_ms".into(), 500.0),
        ("outage_from_s".into(), 4.0),
        ("outage_s".into(), 2.5),
        ("end_s".into(), 22.0),
    ]);
    Ok(())
}

fn expect(setting: &Settings) -> Vec<Expectation> {
    let time = |name| Time::from_ms_f64(span(setting, name).as_secs_f64() * 1e3);
    let (end, trials) = (time("end_s"), get(setting, "trials") as u64);
    let of = |queue: usize, budget: f64| {
        let system = System {
            processes: 1,
            rate: get(setting, "requests_per_s"),
            timeout: time("time_out_ms"),
            shards: 1,
            workers: WORKERS,
            service_time: time("work_ms"),
            queue,
            slowdown: Some(Slowdown { from: time("outage_from_s"), lasting: time("outage_s"), speed: 0.0 }),
            end,
            ..System::default()
        };
        intervals(|seed| {
            let runs: Vec<_> = (0..trials)
                .map(|trial| {
                    let mut policy = || -> Box<dyn Policy> {
                        Box::new(RetryUpTo {
                            budget: percent(100.0 * budget),
                            ..RetryUpTo::without_backoff(MAX_ATTEMPTS)
                        })
                    };
                    let totals = SystemRun::new(&system, &mut policy, 1_000 * seed + trial)
                        .finish()
                        .totals();
                    let from = end - sim::secs(LAST);
                    (
                        100.0 * totals.success_rate(from, end),
                        totals.attempts_per_request(from, end),
                    )
                })
                .collect();
            let mean = |of: fn(&(f64, f64)) -> f64| runs.iter().map(of).sum::<f64>() / trials as f64;
            [mean(|r| r.0), mean(|r| r.1)]
        })
    };
    let model = "lab: the design's simulation";
    let [[long, attempts], [short, _], [budget, _]] = CASES.map(|(_, queue, budget)| of(queue, budget));
    let most = |(low, high): (f64, f64)| (low, f64::min(high, 100.0));
    vec![
        expects("long_queue", model, most(widen(long, 3.0))),
        expects(
            "long_queue",
            "intuition: the outage is over, so the service has recovered",
            (97.0, 100.0),
        ),
        expects(
            "tries",
            model,
            (0.95 * attempts.0, f64::min(1.05 * attempts.1, f64::from(MAX_ATTEMPTS))),
        ),
        expects("short_queue", model, most(widen(short, 3.0))),
        expects("budget", model, most(widen(budget, 3.0))),
    ]
}

/// The server, which runs as a subprocess so that it can be paused. It prints its port and serves until killed.
pub(crate) fn serve(words: &[String]) -> Result<()> {
    let [queue, work, seed] = words else {
        bail!("expected three arguments: queue limit, mean service time in ms and seed");
    };
    let (most, work, seed): (usize, f64, u64) = (queue.parse()?, work.parse()?, seed.parse()?);
    // The listen backlog must not be the limiting queue, and the standard library's is only 128.
    let asked = socket(AddressFamily::INET, SocketType::STREAM, None)?;
    bind(&asked, &SocketAddrV4::new(Ipv4Addr::LOCALHOST, 0))?;
    listen(&asked, 4_096)?;
    let listener = TcpListener::from(asked);
    println!("{}", listener.local_addr()?.port());
    let waiting = Arc::new((Mutex::new(VecDeque::new()), Condvar::new()));
    for worker in 0..WORKERS {
        let (waiting, mut rng) = (Arc::clone(&waiting), Stream::new(seed, worker as u64));
        thread::spawn(move || {
            loop {
                let (queue, came) = &*waiting;
                let next = queue.lock().and_then(|queue| came.wait_while(queue, |q| q.is_empty()));
                let Some(mut client): Option<TcpStream> = next.ok().and_then(|mut queue| queue.pop_front()) else {
                    return;
                };
                thread::sleep(Duration::from_nanos(rng.exponential(Time::from_ms_f64(work)).as_ns()));
                // The client may have timed out already.
                let _ = client.write_all(b"k");
            }
        });
    }
    for client in listener.incoming().flatten() {
        let (queue, came) = &*waiting;
        let mut queue = queue.lock().map_err(|_| anyhow!("a worker thread panicked"))?;
        // Reject a request by closing its connection.
        if queue.len() < most {
            queue.push_back(client);
            came.notify_one();
        }
    }
    Ok(())
}

/// The outcome of a request.
struct Outcome {
    /// Its start time within the run.
    at: Duration,
    served: bool,
    attempts: u32,
}

fn measure(host: &Host, setting: &Settings) -> Result<Samples> {
    let trials = get(setting, "trials") as u64;
    thread::scope(|scope| {
        let mut running = Vec::new();
        for (number, (name, queue, budget)) in CASES.into_iter().enumerate() {
            for trial in 0..trials {
                let seed = get(setting, "seed") as u64 + 10 * trial + number as u64;
                running.push((name, scope.spawn(move || outage(host, setting, queue, budget, seed))));
            }
        }
        let mut samples = Samples::new();
        for (name, trial) in running {
            let requests = trial.join().map_err(|_| anyhow!("a trial's thread panicked"))??;
            let from = span(setting, "end_s") - Duration::from_secs(LAST);
            let last: Vec<&Outcome> = requests.iter().filter(|r| r.at >= from).collect();
            let share = |sum: u32| f64::from(sum) / last.len().max(1) as f64;
            let mut note = |what: &str, value: f64| samples.entry(format!("{name}_{what}")).or_default().push(value);
            note("served", 100.0 * share(last.iter().map(|r| u32::from(r.served)).sum()));
            note("tries", share(last.iter().map(|r| r.attempts).sum()));
        }
        Ok(samples)
    })
}

/// A retry budget: a fraction of first attempts, plus one.
struct Budget {
    share: f64,
    firsts: u32,
    retries: u32,
}

impl Budget {
    fn allows(&mut self) -> bool {
        let allowed = self.share >= 1.0 || f64::from(self.retries) < 1.0 + self.share * f64::from(self.firsts);
        self.retries += u32::from(allowed);
        allowed
    }
}

/// Runs one trial with a mid-run outage and returns every request's outcome.
fn outage(host: &Host, setting: &Settings, queue: usize, budget: f64, seed: u64) -> Result<Vec<Outcome>> {
    let work = get(setting, "work_ms").to_string();
    let mut server = host.start_subcommand(&["serve", &queue.to_string(), &work, &seed.to_string()])?;
    let port: u16 = BufReader::new(server.stdout().context("cannot open the server's standard output")?)
        .lines()
        .next()
        .context("the server exited before reporting its port")??
        .parse()?;
    let (from, end) = (span(setting, "outage_from_s"), span(setting, "end_s"));
    let back = from + span(setting, "outage_s");
    let gap = Time::from_ms_f64(1e3 / get(setting, "requests_per_s"));
    let timeout = span(setting, "time_out_ms");
    let mut rng = Stream::new(seed, 99);
    let budget = Mutex::new(Budget { share: budget, firsts: 0, retries: 0 });
    let all = Mutex::new(Vec::new());
    let started = Instant::now();
    thread::scope(|scope| -> Result<()> {
        let faults = scope.spawn(|| -> Result<()> {
            thread::sleep(from.saturating_sub(started.elapsed()));
            server.pause()?;
            thread::sleep(back.saturating_sub(started.elapsed()));
            server.resume()
        });
        let mut at = Duration::ZERO;
        loop {
            at += Duration::from_nanos(rng.exponential(gap).as_ns());
            if at >= end {
                break;
            }
            thread::sleep(at.saturating_sub(started.elapsed()));
            let (budget, all) = (&budget, &all);
            scope.spawn(move || {
                if let Ok(mut budget) = budget.lock() {
                    budget.firsts += 1;
                }
                let (mut served, mut attempts) = (attempt(port, timeout), 1);
                while !served && attempts < MAX_ATTEMPTS && budget.lock().is_ok_and(|mut b| b.allows()) {
                    served = attempt(port, timeout);
                    attempts += 1;
                }
                if let Ok(mut all) = all.lock() {
                    all.push(Outcome { at, served, attempts });
                }
            });
        }
        faults
            .join()
            .map_err(|_| anyhow!("the thread that pauses the server panicked"))?
    })?;
    let all = all.into_inner().map_err(|_| anyhow!("a client thread panicked"))?;
    let before = || all.iter().filter(|r| r.at + timeout < from);
    let (made, served) = (before().count(), before().filter(|r| r.served).count());
    if served * 100 < made * 97 {
        return Err(Unfit(format!("{} of {made} requests failed before the outage", made - served)).into());
    }
    Ok(all)
}

/// Makes one attempt, bounded by the client's timeout.
fn attempt(port: u16, timeout: Duration) -> bool {
    let started = Instant::now();
    let address = SocketAddr::from((Ipv4Addr::LOCALHOST, port));
    let Ok(mut connection) = TcpStream::connect_timeout(&address, timeout) else {
        return false;
    };
    let left = timeout.saturating_sub(started.elapsed()).max(Duration::from_millis(1));
    connection.set_read_timeout(Some(left)).is_ok() && connection.read_exact(&mut [0]).is_ok()
}
