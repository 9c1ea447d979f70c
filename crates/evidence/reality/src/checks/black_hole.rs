//! R2: measures how much traffic HAProxy sends to a backend that fails fast (a black hole).

use super::servers::{HAPROXY, command, get, span};
use crate::check::{Check, Expectation, Metric, Samples, Settings, expects, intervals, quantile, widen};
use crate::machine::{Host, Server, Unfit, at_least, free_port};
use anyhow::{Context, Result};
use designs::front_door::policy::{Choice, Policy, View};
use designs::front_door::rules::{PowerOfChoices, RoundRobin};
use designs::front_door::system::{Fault, System, SystemRun};
use models::balancing::least_connections_share;
use sim::{Stream, Time};
use std::collections::{BTreeMap, VecDeque};
use std::fs;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::os::unix::net::UnixStream;
use std::path::PathBuf;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, Mutex};
use std::thread;
use std::time::{Duration, Instant};

pub(super) static CHECK: Check = Check {
    id: "R2",
    title: "A broken backend behind HAProxy",
    question: "One of ten backends fails every request immediately. What share of the traffic does it receive?",
    page: "reality/r2-black-hole.md",
    needs: &[(&HAPROXY, "2")],
    trial: "3 s of traffic per algorithm in each trial",
    trials: (3, 1),
    seconds: |trials| 5.0 + 9.0 * f64::from(trials),
    metrics: &[
        share("in_turn", "broken backend's share with round robin (roundrobin)", |s| {
            share_of(&s["in_turn"])
        }),
        share(
            "fewest_open",
            "broken backend's share with least connections (leastconn)",
            |s| share_of(&s["fewest_open"]),
        ),
        share(
            "two_choices",
            "broken backend's share with the power of two choices (random)",
            |s| share_of(&s["two_choices"]),
        ),
    ],
    assumes: &[
        "requests arrive at random times, at an average of 200 requests/s",
        "the nine healthy backends take 50 ms on average; the broken backend's latency stays as measured before the run",
        "leastconn breaks a tie in favour of the backend whose connection count has been unchanged the longest; since HAProxy 3.2, tied backends are kept in four lists, and the request goes to the first backend in a randomly chosen list",
        "random breaks a tie between its two candidates arbitrarily; since HAProxy 3.4, it picks the candidate that received fewer requests in the last second",
        "HAProxy adds no latency to requests for the nine healthy backends",
        "no health check removes the broken backend",
    ],
    limitations: "The check covers only one failure mode. When the algorithm counts in-flight requests, a slow or hung backend receives less traffic, not more. A health check that detects the errors would remove the broken backend.",
    calibrate,
    expect,
    measure,
};

const fn share(key: &'static str, text: &'static str, of: fn(&Samples) -> f64) -> Metric {
    Metric { key, text, unit: "%", digits: 1, judged: true, values: "", of }
}

/// The first backend's requests as a share of all, in percent.
fn share_of(requests: &[f64]) -> f64 {
    100.0 * requests[0] / requests.iter().sum::<f64>()
}

const BACKENDS: usize = 10;
/// Each algorithm's report key and HAProxy name.
const RULES: [(&str, &str); 3] = [
    ("in_turn", "roundrobin"),
    ("fewest_open", "leastconn"),
    ("two_choices", "random(2)"),
];

fn calibrate(host: &Host, versions: &BTreeMap<String, String>, setting: &mut Settings) -> Result<()> {
    let version = versions.get(HAPROXY.name).map_or("", String::as_str);
    setting.extend([
        ("requests_per_s".into(), 200.0),
        ("work_ms".into(), 50.0),
        ("seconds".into(), 3.0),
        (
            "lists_of_equals".into(),
            if at_least(version, "3.2") { 4.0 } else { 1.0 },
        ),
        ("equals_by_rate".into(), f64::from(u8::from(at_least(version, "3.4")))),
    ]);
    // The broken backend's latency determines how soon it has the fewest connections again.
    let backends = Backends::start(setting)?;
    let balancer = LoadBalancer::open(host, "calibration", "roundrobin", &backends.ports[..1])?;
    backends.broken.store(true, Ordering::Relaxed);
    let times: Vec<f64> = (0..100)
        .map(|_| {
            let started = Instant::now();
            get_status(balancer.port).map(|_| started.elapsed().as_secs_f64() * 1e3)
        })
        .collect::<Result<_>>()?;
    setting.insert("broken_ms".into(), (quantile(&times, 0.5) * 100.0).round() / 100.0);
    Ok(())
}

/// Models HAProxy's `leastconn`, which breaks ties in favour of the backend whose connection count has been unchanged
/// the longest. Backends are in a tree ordered by count, and a change reinserts one after its equals.
///
/// Since HAProxy 3.2, tied backends are in several lists. A change appends to a random list, and each search starts at
/// a random list (`src/lb_fwlc.c`).
struct LongestUnchanged {
    lists: u64,
    seen: Vec<u32>,
    changed: Vec<u64>,
    list: Vec<u64>,
    choices: u64,
}

impl LongestUnchanged {
    fn new(lists: u64) -> LongestUnchanged {
        LongestUnchanged {
            lists,
            seen: vec![0; BACKENDS],
            changed: vec![0; BACKENDS],
            list: vec![0; BACKENDS],
            choices: 0,
        }
    }

    fn draw(&self, random: &mut Stream) -> u64 {
        if self.lists == 1 {
            0
        } else {
            random.below(0, self.lists)
        }
    }
}

impl Policy for LongestUnchanged {
    fn choose(&mut self, view: &View, random: &mut Stream) -> Choice {
        self.choices += 1;
        for (i, open) in view.in_flight.iter().enumerate() {
            if self.seen[i] != *open {
                (self.seen[i], self.changed[i], self.list[i]) = (*open, 2 * self.choices, self.draw(random));
            }
        }
        let first = self.draw(random);
        let from_first = |i: usize| (self.list[i] + self.lists - first) % self.lists;
        let least = (0..view.in_flight.len())
            .min_by_key(|i| (view.in_flight[*i], from_first(*i), self.changed[*i]))
            .unwrap_or(0);
        self.seen[least] += 1;
        self.changed[least] = 2 * self.choices + 1;
        self.list[least] = self.draw(random);
        Choice::Server(least)
    }
}

/// Models `random(2)` since HAProxy 3.4: two choices with replacement, with ties broken by the lower request rate over
/// the last second (`src/backend.c`).
#[derive(Default)]
struct LowerRate {
    /// The time and backend of each request in the last second.
    last_second: VecDeque<(Time, usize)>,
}

impl Policy for LowerRate {
    fn choose(&mut self, view: &View, random: &mut Stream) -> Choice {
        while self
            .last_second
            .front()
            .is_some_and(|(at, _)| *at + sim::secs(1) < view.now)
        {
            self.last_second.pop_front();
        }
        let load = |server: usize| {
            let rate = self.last_second.iter().filter(|(_, s)| *s == server).count();
            (view.in_flight[server], rate)
        };
        let [a, b] = [0; 2].map(|_| random.below(0, view.in_flight.len() as u64) as usize);
        let better = if load(a) < load(b) { a } else { b };
        self.last_second.push_back((view.now, better));
        Choice::Server(better)
    }
}

fn expect(setting: &Settings) -> Vec<Expectation> {
    let lasting = Time::from_ms_f64(1e3 * get(setting, "trials") * get(setting, "seconds"));
    let work = Time::from_ms_f64(get(setting, "work_ms"));
    // Enough workers that requests never queue.
    let slots = 100;
    let capacity = (BACKENDS * slots) as f64 / work.as_secs();
    let system = System {
        servers: BACKENDS as u32,
        workers: slots,
        service_time: work,
        load: get(setting, "requests_per_s") / capacity,
        network: Time::ZERO,
        timeout: Time::MAX,
        refresh: Time::MAX,
        faults: vec![Fault { from: Time::ZERO, takes: Time::from_ms_f64(get(setting, "broken_ms")), ..Fault::FAST }],
        end: lasting,
        ..System::default()
    };
    let of = |policy: &(dyn Fn() -> Box<dyn Policy> + Sync)| {
        let [share] = intervals(|seed| {
            let run = SystemRun::new(&system, &mut || policy(), seed).finish();
            [100.0 * run.totals().share(0)]
        });
        share
    };
    // Older reports have neither setting.
    let optional = |name: &str| setting.get(name).copied().unwrap_or(0.0);
    let lists = optional("lists_of_equals").max(1.0) as u64;
    let by_rate = optional("equals_by_rate") > 0.0;
    let two_choices = || -> Box<dyn Policy> {
        match by_rate {
            true => Box::new(LowerRate::default()),
            false => Box::new(PowerOfChoices { choices: 2 }),
        }
    };
    let formula = 100.0 * least_connections_share(BACKENDS as u32, get(setting, "work_ms"), get(setting, "broken_ms"));
    vec![
        // Allow for one request at either end of the measurement window.
        expects(
            "in_turn",
            "lab: the design's simulation",
            widen(of(&|| Box::new(RoundRobin::default())), 0.3),
        ),
        expects(
            "fewest_open",
            "lab: the design's simulation, with HAProxy's tie-breaking",
            of(&|| Box::new(LongestUnchanged::new(lists))),
        ),
        expects(
            "fewest_open",
            "formula: assumes heavy load, with the same number of requests in flight on every backend",
            (formula, formula),
        ),
        expects("two_choices", "lab: the design's simulation", of(&two_choices)),
    ]
}

/// Ten in-process HTTP servers. The first can be made to fail.
struct Backends {
    ports: Vec<u16>,
    broken: Arc<AtomicBool>,
}

impl Backends {
    fn start(setting: &Settings) -> Result<Backends> {
        let broken = Arc::new(AtomicBool::new(false));
        let rng = Arc::new(Mutex::new(Stream::new(setting.get("seed").map_or(0, |s| *s as u64), 2)));
        let work = Time::from_ms_f64(get(setting, "work_ms"));
        let mut ports = Vec::new();
        for number in 0..BACKENDS {
            let listener = TcpListener::bind("127.0.0.1:0")?;
            ports.push(listener.local_addr()?.port());
            let (broken, rng) = (Arc::clone(&broken), Arc::clone(&rng));
            thread::spawn(move || {
                for connection in listener.incoming().flatten() {
                    let (broken, rng) = (Arc::clone(&broken), Arc::clone(&rng));
                    let answer = move || {
                        if number == 0 && broken.load(Ordering::Relaxed) {
                            thread::sleep(Duration::from_millis(1));
                            return "500 Internal Server Error";
                        }
                        let work = rng.lock().map_or(work, |mut rng| rng.exponential(work));
                        thread::sleep(Duration::from_nanos(work.as_ns()));
                        "200 OK"
                    };
                    thread::spawn(move || serve(&connection, answer));
                }
            });
        }
        Ok(Backends { ports, broken })
    }
}

/// Serves one connection's requests sequentially.
fn serve(connection: &TcpStream, answer: impl Fn() -> &'static str) -> Result<()> {
    connection.set_nodelay(true)?;
    for line in BufReader::new(connection).lines() {
        // An empty line ends a request; none has a body.
        if line?.is_empty() {
            let reply = format!("HTTP/1.1 {}\r\nContent-Length: 0\r\n\r\n", answer());
            (&mut &*connection).write_all(reply.as_bytes())?;
        }
    }
    Ok(())
}

/// Sends a GET request on a new connection and returns the status code.
fn get_status(port: u16) -> Result<u16> {
    let connection = TcpStream::connect(("127.0.0.1", port))?;
    connection.set_nodelay(true)?;
    connection.set_read_timeout(Some(Duration::from_secs(10)))?;
    (&mut &connection).write_all(b"GET / HTTP/1.1\r\nHost: check\r\nConnection: close\r\n\r\n")?;
    let mut first = String::new();
    BufReader::new(&connection).read_line(&mut first)?;
    first
        .split(' ')
        .nth(1)
        .and_then(|s| s.parse().ok())
        .context("the HTTP response has no status code")
}

/// A running HAProxy instance.
struct LoadBalancer {
    port: u16,
    control: PathBuf,
    /// Killed on drop.
    _proxy: Server,
}

impl LoadBalancer {
    /// Starts HAProxy with a balancing algorithm and waits until it forwards a request.
    fn open(host: &Host, name: &str, rule: &str, backends: &[u16]) -> Result<LoadBalancer> {
        let port = free_port()?;
        let control = host.path(&format!("{name}.socket"));
        // `random` samples a hash ring whose virtual nodes scale with weight, so low weights give uneven shares.
        let servers: String = backends
            .iter()
            .enumerate()
            .map(|(i, port)| format!("  server s{i} 127.0.0.1:{port} weight 100\n"))
            .collect();
        let file = host.path(&format!("{name}.cfg"));
        fs::write(
            &file,
            format!(
                "global\n  stats socket {}\n\
                 defaults\n  mode http\n  timeout connect 1s\n  timeout client 10s\n  timeout server 10s\n\
                 frontend door\n  bind 127.0.0.1:{port}\n  default_backend all\n\
                 backend all\n  balance {rule}\n{servers}",
                control.display()
            ),
        )?;
        let mut proxy = host.start("haproxy", command(&HAPROXY)?.arg("-db").arg("-f").arg(&file))?;
        proxy.ready(|| get_status(port).is_ok())?;
        Ok(LoadBalancer { port, control, _proxy: proxy })
    }

    /// Requests per backend, from HAProxy's own statistics.
    fn requests(&self) -> Result<Vec<f64>> {
        let mut socket = UnixStream::connect(&self.control)?;
        socket.write_all(b"show stat\n")?;
        let mut table = String::new();
        socket.read_to_string(&mut table)?;
        let mut rows = table.lines().map(|line| line.split(',').collect::<Vec<_>>());
        let head = rows.next().context("HAProxy returned no output for `show stat`")?;
        let total = head
            .iter()
            .position(|name| *name == "stot")
            .context("HAProxy's `show stat` output has no `stot` column (requests per backend)")?;
        let of_backends =
            rows.filter(|row| row.first() == Some(&"all") && row.get(1).is_some_and(|name| name.starts_with('s')));
        Ok(of_backends.map(|row| row[total].parse().unwrap_or(0.0)).collect())
    }
}

fn measure(host: &Host, setting: &Settings) -> Result<Samples> {
    let backends = Backends::start(setting)?;
    let mut samples = Samples::new();
    for (number, (name, rule)) in RULES.into_iter().enumerate() {
        backends.broken.store(false, Ordering::Relaxed);
        let balancer = LoadBalancer::open(host, name, rule, &backends.ports)?;
        let rate = get(setting, "requests_per_s");
        let rng = Stream::new(get(setting, "seed") as u64, 10 + number as u64);
        let (sent, good) = traffic(balancer.port, rate, Duration::from_secs(1), rng.clone());
        if (good as f64) < 0.97 * sent as f64 {
            return Err(Unfit(format!(
                "{} of {sent} requests failed before the fault was injected",
                sent - good
            ))
            .into());
        }
        backends.broken.store(true, Ordering::Relaxed);
        let before = balancer.requests()?;
        let lasting = span(setting, "seconds").mul_f64(get(setting, "trials"));
        traffic(balancer.port, rate, lasting, rng);
        let after = balancer.requests()?;
        samples.insert(name.into(), after.iter().zip(&before).map(|(a, b)| a - b).collect());
    }
    Ok(samples)
}

/// Generates open-loop Poisson load. Returns the numbers of requests sent and successful.
fn traffic(port: u16, rate: f64, lasting: Duration, mut rng: Stream) -> (u64, u64) {
    let (started, mut due, mut sent) = (Instant::now(), Duration::ZERO, 0);
    let good = AtomicU64::new(0);
    thread::scope(|scope| {
        loop {
            due += Duration::from_nanos(rng.exponential(Time::from_ms_f64(1e3 / rate)).as_ns());
            if due > lasting {
                break;
            }
            thread::sleep(due.saturating_sub(started.elapsed()));
            sent += 1;
            scope.spawn(|| {
                let served = get_status(port).is_ok_and(|status| status == 200);
                good.fetch_add(u64::from(served), Ordering::Relaxed);
            });
        }
    });
    (sent, good.into_inner())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tie_goes_to_the_lower_rate_unless_one_backend_is_sampled_twice() {
        let now = sim::secs(5);
        let view = View { now, in_flight: &[0, 0], counts: &[], check: &|_| true };
        let mut random = Stream::new(1, 0);
        let mut busier = 0;
        for _ in 0..1_000 {
            // Requests older than a second are ignored.
            let mut policy = LowerRate { last_second: vec![(sim::secs(3), 1), (now, 0)].into() };
            busier += u32::from(policy.choose(&view, &mut random) == Choice::Server(0));
        }
        assert!((200..300).contains(&busier), "{busier} of 1,000, and not a quarter");
    }
}
