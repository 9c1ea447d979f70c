//! `cargo room trial`: a load and crash-recovery test. It runs simulated phones and a request flood against a temporary
//! room on loopback, kills the server, and checks that every acknowledged answer survives.

mod book;
mod client;

use crate::address::LOCALHOST;
use crate::room::MAX_PEOPLE;
use crate::store::code;
use anyhow::{Context, Result, bail, ensure};
use cli_support::text::plural;
use client::{Client, Link};
use serde_json::{Value, json};
use std::net::{IpAddr, SocketAddr};
use std::path::PathBuf;
use std::process::Stdio;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering::Relaxed};
use std::time::{Duration, Instant};
use tokio::io::{AsyncBufReadExt, BufReader};
use tokio::process::{Child, Command};
use tokio::sync::watch;
use tokio::task::JoinSet;
use tokio::time::{sleep, timeout};

#[derive(clap::Args)]
pub(crate) struct Options {
    /// Number of simulated phones; 10% are slow and 10% lose their connection
    #[arg(long, default_value_t = 300, value_parser = clap::value_parser!(u16).range(1..MAX_PEOPLE as i64))]
    people: u16,
    /// Number of times to kill the server while the phones are answering
    #[arg(long, default_value_t = 0, value_parser = clap::value_parser!(u16).range(0..=200))]
    kills: u16,
    /// Period during which the phones commit their three answers; each server kill adds 0.5 s
    #[arg(long, default_value_t = 15, value_parser = clap::value_parser!(u16).range(1..=120))]
    seconds: u16,
}

/// The flood's concurrency and maximum number of requests.
const FLOOD: (usize, u64) = (16, 100_000);

const MAX_LAG_SECONDS: f64 = 1.0;
const MAX_MEMORY_MB: f64 = 200.0;

/// A uniform random number from 0 to 1.
fn random_fraction() -> f64 {
    f64::from(getrandom::u32().expect("the operating system should provide random numbers")) / f64::from(u32::MAX)
}

/// The server process under test.
struct Server {
    child: Child,
    folder: PathBuf,
    at: SocketAddr,
    /// The instructor key, projector key and room code, parsed from the server's output.
    keys: Vec<String>,
}

impl Server {
    async fn start(folder: PathBuf, port: u16) -> Result<Server> {
        let mut command = Command::new(std::env::current_exe()?);
        command
            .args(["--port", &port.to_string(), "--book"])
            .arg(&folder)
            .arg("--file")
            .arg(folder.join("room.sqlite"));
        let mut child = command.stdout(Stdio::piped()).kill_on_drop(true).spawn()?;
        let mut lines = BufReader::new(child.stdout.as_mut().context("cannot read the server's output")?).lines();
        let (mut at, mut keys) = (None, Vec::new());
        while keys.len() < 3 {
            let line = lines
                .next_line()
                .await?
                .context("the server did not start; see the errors above")?;
            if let Some((address, key)) = line.split_once("http://").and_then(|(_, rest)| rest.split_once('#')) {
                at = address.split('/').next().and_then(|address| address.parse().ok());
                keys.push(key.into());
            }
        }
        Ok(Server { child, folder, at: at.context("the server did not print its address")?, keys })
    }

    async fn kill_and_restart(mut self) -> Result<Server> {
        self.child.kill().await?;
        Server::start(self.folder.clone(), self.at.port()).await
    }

    /// Peak resident memory in MB. Available on Linux only.
    fn memory(&self) -> Option<f64> {
        let status = std::fs::read_to_string(format!("/proc/{}/status", self.child.id()?)).ok()?;
        let kb = status
            .lines()
            .find_map(|line| line.strip_prefix("VmHWM:"))?
            .trim()
            .strip_suffix(" kB")?;
        Some(kb.parse::<f64>().ok()? / 1e3)
    }
}

/// A phone whose answers the server acknowledged.
struct Acknowledged {
    client: Client,
    /// Its position on the projector, from 1.
    line: u64,
    /// When its answer to the projected question was acknowledged.
    at: Instant,
    /// The highest commit latency, measured on healthy connections only.
    latency: Option<Duration>,
    /// Unique, so they identify its answers.
    reasons: Vec<Value>,
}

/// Simulates a phone: joins, long-polls, and commits one answer at a time from `moment`.
async fn phone(
    client: Client,
    room: String,
    questions: Vec<String>,
    number: u16,
    moment: Instant,
    done: watch::Sender<u16>,
) -> Result<Acknowledged> {
    let link = match number % 20 {
        3 | 13 => Link::Slow,
        7 | 17 => Link::Drops { whole: number % 20 == 7 },
        _ => Link::Healthy,
    };
    client
        .request(
            "join",
            Some(&json!({ "code": room, "key": client.key, "name": format!("phone {number}") })),
            link,
        )
        .await?;
    let view = client.request("view", None, Link::Healthy).await?;
    let reasons: Vec<Value> = (0..questions.len())
        .map(|i| format!("reason {i} of phone {number}").into())
        .collect();
    let commits = async {
        tokio::time::sleep_until(moment.into()).await;
        let (mut first, mut latency) = (None, Duration::ZERO);
        for (question, reason) in questions.iter().zip(&reasons) {
            let low = (10.0 + 40.0 * random_fraction()).round();
            let typed = json!({ "low": low.to_string(), "high": (low + 10.0).to_string(), "reason": reason });
            let body = json!({ "design": view["design"]["folder"], "groups": false, "answers": { question: typed } });
            let started = Instant::now();
            let reply = client.request("commit", Some(&body), link).await?;
            latency = latency.max(started.elapsed());
            first = first.or(reply["phone"]["line"].as_u64().map(|line| (line, Instant::now())));
        }
        done.send_modify(|done| *done += 1);
        let (line, at) = first.context("a committed answer is missing from the projector view")?;
        Ok(Acknowledged {
            client: client.clone(),
            line,
            at,
            latency: (link == Link::Healthy).then_some(latency),
            reasons,
        })
    };
    tokio::select! {
        acknowledged = commits => acknowledged,
        rejected = follow(&client, |_| false) => rejected.and(Err(anyhow::anyhow!("a phone stopped polling for updates"))),
    }
}

/// Long-polls until `enough` returns true.
async fn follow(client: &Client, mut enough: impl FnMut(&Value) -> bool) -> Result<()> {
    let mut path = "view".to_owned();
    loop {
        let view = client.request(&path, None, Link::Healthy).await?;
        if enough(&view) {
            return Ok(());
        }
        path = format!("view?seen={}", view["version"].as_str().unwrap_or_default());
    }
}

/// Sends requests in a closed loop, counting the total and those that were rate-limited.
async fn flood(client: Client, counts: Arc<[AtomicU64; 2]>) {
    while counts[0].load(Relaxed) < FLOOD.1 {
        let Ok((status, _)) = client.once("view", None, Link::Healthy).await else {
            sleep(Duration::from_millis(20)).await;
            continue;
        };
        counts[0].fetch_add(1, Relaxed);
        counts[1].fetch_add((status == 429).into(), Relaxed);
    }
}

/// A distinct loopback address, or 127.0.0.1 on systems that have only that one.
fn address(number: u16) -> IpAddr {
    let own = IpAddr::from([127, 1, (number / 250) as u8, (number % 250) as u8 + 1]);
    if std::net::UdpSocket::bind((own, 0)).is_ok() {
        own
    } else {
        LOCALHOST
    }
}

pub(crate) async fn run(options: Options) -> Result<()> {
    let span = Duration::from_secs(options.seconds.into()) + Duration::from_millis(500) * options.kills.into();
    timeout(3 * span + Duration::from_secs(120), run_scenario(options, span))
        .await
        .context("the trial timed out")?
}

async fn run_scenario(Options { people, kills, .. }: Options, span: Duration) -> Result<()> {
    let folder = tempfile::tempdir()?;
    let questions = book::write(folder.path())?;
    let mut server = Server::start(folder.path().into(), 0).await?;
    let (to, room) = (server.at, server.keys[2].clone());
    let [instructor, projector] = [0, 1].map(|i| Client { from: LOCALHOST, to, key: server.keys[i].clone() });
    // Half of the answers arrive after the intervals appear, and the projector must show those too.
    instructor
        .request("command", Some(&json!({ "late": true })), Link::Healthy)
        .await?;
    println!(
        "Simulating {} committing over {:.0} s against {to} …",
        plural(people.into(), "phone"),
        span.as_secs_f64()
    );

    let (started, (done, mut so_far)) = (Instant::now(), watch::channel(0));
    let mut phones = JoinSet::new();
    for number in 0..people {
        let client = Client { from: address(number), to, key: code(32) };
        phones.spawn(phone(
            client,
            room.clone(),
            questions.clone(),
            number,
            started + span.mul_f64(random_fraction()),
            done.clone(),
        ));
    }
    let (counts, from) = (Arc::<[AtomicU64; 2]>::default(), address(2_000));
    // The flooder joins first, so that every admitted request costs the server real work.
    let flooder = Client { from, to, key: code(32) };
    let request = json!({ "code": room, "key": flooder.key, "name": "" });
    flooder.request("join", Some(&request), Link::Healthy).await?;
    let flooders =
        (0..if from == LOCALHOST { 0 } else { FLOOD.0 }).map(|_| flood(flooder.clone(), Arc::clone(&counts)));
    let _flood: JoinSet<()> = flooders.collect();
    let projector = tokio::spawn(async move {
        let mut seen = Vec::new();
        let note = |view: &Value| {
            let answered = view["projector"]["count"]["answered"].as_u64().unwrap_or(0);
            seen.push((answered, Instant::now()));
            answered == u64::from(people)
        };
        follow(&projector, note).await.map(|()| seen)
    });
    // Halfway through, switch to the most expensive view, which resends all intervals on every commit.
    let mut half = so_far.clone();
    let instructor = tokio::spawn(async move {
        half.wait_for(|done| *done >= people.div_ceil(2)).await?;
        instructor
            .request(
                "command",
                Some(&json!({ "slide": { "show": "trial", "slide": "intervals" } })),
                Link::Healthy,
            )
            .await?;
        follow(&instructor, |_| false).await
    });

    // Kill shortly after a commit, while others are in flight.
    let mut moments: Vec<u16> = (0..kills)
        .map(|_| (random_fraction() * f64::from(people)) as u16)
        .collect();
    moments.sort_unstable();
    let killer = async {
        for moment in moments {
            so_far.wait_for(|done| *done >= moment).await?;
            sleep(Duration::from_millis(100).mul_f64(random_fraction())).await;
            server = server.kill_and_restart().await?;
        }
        anyhow::Ok(server)
    };
    let answering = async {
        let mut all = Vec::new();
        while let Some(one) = phones.join_next().await {
            all.push(one??);
        }
        Ok(all)
    };
    let (server, all) = tokio::try_join!(killer, answering)?;
    let (memory, flooded) = (server.memory(), started.elapsed());

    // Verify against a restarted server, which knows only what is in the file.
    let seen = timeout(Duration::from_secs(30), projector).await;
    instructor.abort();
    let _server = server.kill_and_restart().await?;
    let mut lost = 0;
    for Acknowledged { client, reasons, .. } in &all {
        let view = client.request("view", None, Link::Healthy).await.unwrap_or_default();
        let stored = &view["phone"]["home"][0]["answers"];
        lost += reasons
            .iter()
            .enumerate()
            .filter(|(i, reason)| stored[i]["reason"] != **reason)
            .count();
    }
    println!(
        "  answers acknowledged       {}\n  acknowledged but lost      {lost}\n  server kills               {}",
        all.iter().map(|phone| phone.reasons.len()).sum::<usize>(),
        kills + 1
    );
    ensure!(
        lost == 0,
        "the room file is missing {}",
        plural(lost, "acknowledged answer")
    );
    let Ok(seen) = seen else {
        bail!("the projector view never showed every phone's answer (expected {people})")
    };
    let seen = seen??;

    let mut max_lag = 0.0;
    // Latency is meaningless if it includes downtime.
    if kills == 0 {
        let lag = |a: &Acknowledged| {
            seen.iter()
                .find(|(answered, _)| *answered >= a.line)
                .map(|(_, at)| at.saturating_duration_since(a.at))
        };
        let max = |times: &mut dyn Iterator<Item = Duration>| times.max().unwrap_or_default().as_secs_f64();
        max_lag = max(&mut all.iter().filter_map(lag));
        println!("  max projector lag          {max_lag:.2} s");
        println!(
            "  max commit latency         {:.2} s (phones with a good connection)",
            max(&mut all.iter().filter_map(|a| a.latency))
        );
        memory.inspect(|memory| println!("  peak memory                {memory:.0} MB"));
    }
    match counts.each_ref().map(|count| count.load(Relaxed)) {
        _ if from == LOCALHOST => {
            println!("SKIPPED request flood: this system has only one loopback address")
        }
        [total, rejected] => println!(
            "  request flood              {total} requests in {:.0} s, {rejected} rejected; no phone was rejected",
            flooded.as_secs_f64()
        ),
    }
    ensure!(
        max_lag <= MAX_LAG_SECONDS && memory.is_none_or(|memory| memory < MAX_MEMORY_MB),
        "projector lag must be at most {MAX_LAG_SECONDS} s and memory use below {MAX_MEMORY_MB} MB; \
         close other programs, or try a smaller --people"
    );
    Ok(())
}
