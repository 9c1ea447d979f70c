//! `cargo room trial`: a room of its own, many phones on this machine's loopback, one that floods it, and a server that is killed.

mod client;

use crate::address::HERE;
use crate::counted;
use crate::room::MOST;
use crate::store::code;
use anyhow::{Context, Result, bail, ensure};
use client::{Manner, Wire};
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

/// What is tried.
#[derive(clap::Args)]
pub(crate) struct Wish {
    /// Number of simulated phones; 10% are slow and 10% lose their connection
    #[arg(long, default_value_t = 300, value_parser = clap::value_parser!(u16).range(1..MOST as i64))]
    people: u16,
    /// Number of times to kill the server while the phones are answering
    #[arg(long, default_value_t = 0, value_parser = clap::value_parser!(u16).range(0..=200))]
    kills: u16,
    /// Period during which the phones commit their worksheets; each server kill adds 0.5 s
    #[arg(long, default_value_t = 15, value_parser = clap::value_parser!(u16).range(1..=120))]
    seconds: u16,
}

/// The flood has so many connections at once, and ends after so many requests or with the trial.
const FLOOD: (usize, u64) = (16, 100_000);

/// Seconds that the wall may be behind, and MB that the room may take.
const BEHIND: f64 = 1.0;
const MEMORY: f64 = 200.0;

/// A number from 0 to 1.
fn chance() -> f64 {
    f64::from(getrandom::u32().expect("the operating system should provide random numbers")) / f64::from(u32::MAX)
}

/// The room under trial.
struct Server {
    child: Child,
    folder: PathBuf,
    at: SocketAddr,
    /// What it printed behind its three addresses: the keys of instructor and wall, and the room's code.
    keys: Vec<String>,
}

impl Server {
    async fn start(folder: PathBuf, port: u16) -> Result<Server> {
        let mut command = Command::new(std::env::current_exe()?);
        command
            .args(["--lazy", "--port", &port.to_string(), "--book"])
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

    async fn killed_and_started(mut self) -> Result<Server> {
        self.child.kill().await?;
        Server::start(self.folder.clone(), self.at.port()).await
    }

    /// The most memory that it has had, in MB, where the system says so.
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

/// What a phone was told is safe.
struct Acknowledged {
    wire: Wire,
    /// Its place on the wall, and when it heard so.
    line: u64,
    at: Instant,
    /// How long that took, for a phone that is well.
    took: Option<Duration>,
    /// The reasons that it gave, which no other phone has.
    reasons: Vec<Value>,
}

/// Joins, follows the room as a page does, and commits at its moment.
async fn phone(
    wire: Wire,
    room: String,
    number: u16,
    moment: Instant,
    done: watch::Sender<u16>,
) -> Result<Acknowledged> {
    let manner = match number % 20 {
        3 | 13 => Manner::Slow,
        7 | 17 => Manner::Drops { whole: number % 20 == 7 },
        _ => Manner::Well,
    };
    wire.ask(
        "join",
        Some(&json!({ "code": room, "key": wire.key, "name": format!("phone {number}") })),
        manner,
    )
    .await?;
    let view = wire.ask("view", None, Manner::Well).await?;
    let questions = view["phone"]["questions"]
        .as_array()
        .context("the server sent no questions")?;
    let reasons: Vec<Value> = (0..questions.len())
        .map(|i| format!("reason {i} of phone {number}").into())
        .collect();
    let answer = |(question, reason): (&Value, &Value)| {
        let low = (10.0 + 40.0 * chance()).round();
        let typed = json!({ "low": low.to_string(), "high": (low + 10.0).to_string(), "reason": reason });
        (question["id"].as_str().unwrap_or_default().to_owned(), typed)
    };
    let answers: serde_json::Map<_, _> = questions.iter().zip(&reasons).map(answer).collect();
    let sheet = json!({ "design": view["design"]["folder"], "groups": false, "answers": answers });
    let commits = async {
        tokio::time::sleep_until(moment.into()).await;
        let begun = Instant::now();
        let view = wire.ask("commit", Some(&sheet), manner).await?;
        done.send_modify(|done| *done += 1);
        let (line, at) = (
            view["phone"]["line"]
                .as_u64()
                .context("a committed worksheet is missing from the projector view")?,
            Instant::now(),
        );
        Ok(Acknowledged { wire: wire.clone(), line, at, took: (manner == Manner::Well).then(|| at - begun), reasons })
    };
    tokio::select! {
        acknowledged = commits => acknowledged,
        refused = follow(&wire, |_| false) => refused.and(Err(anyhow::anyhow!("a phone stopped polling for updates"))),
    }
}

/// Asks for one view after the other, until it has seen enough.
async fn follow(wire: &Wire, mut enough: impl FnMut(&Value) -> bool) -> Result<()> {
    let mut path = "view".to_owned();
    loop {
        let view = wire.ask(&path, None, Manner::Well).await?;
        if enough(&view) {
            return Ok(());
        }
        path = format!("view?seen={}", view["version"].as_str().unwrap_or_default());
    }
}

/// Asks as fast as it is let, and counts the requests: all of them, and those that were refused as too much.
async fn flood(wire: Wire, counts: Arc<[AtomicU64; 2]>) {
    while counts[0].load(Relaxed) < FLOOD.1 {
        let Ok((status, _)) = wire.once("view", None, Manner::Well).await else {
            sleep(Duration::from_millis(20)).await;
            continue;
        };
        counts[0].fetch_add(1, Relaxed);
        counts[1].fetch_add((status == 429).into(), Relaxed);
    }
}

/// An address of its own on the loopback, where the system has more than one.
fn address(number: u16) -> IpAddr {
    let own = IpAddr::from([127, 1, (number / 250) as u8, (number % 250) as u8 + 1]);
    if std::net::UdpSocket::bind((own, 0)).is_ok() {
        own
    } else {
        HERE
    }
}

pub(crate) async fn run(wish: Wish) -> Result<()> {
    let span = Duration::from_secs(wish.seconds.into()) + Duration::from_millis(500) * wish.kills.into();
    timeout(3 * span + Duration::from_secs(120), tried(wish, span))
        .await
        .context("the trial timed out")?
}

async fn tried(Wish { people, kills, .. }: Wish, span: Duration) -> Result<()> {
    let folder = tempfile::tempdir()?;
    let mut server = Server::start(folder.path().into(), 0).await?;
    let (to, room) = (server.at, server.keys[2].clone());
    let [lead, wall] = [0, 1].map(|i| Wire { from: HERE, to, key: server.keys[i].clone() });
    lead.ask("order", Some(&json!({ "go": { "step": "commit" } })), Manner::Well)
        .await?;
    println!(
        "Simulating {} committing over {:.0} s against {to} …",
        counted(people.into(), "phone"),
        span.as_secs_f64()
    );

    let (begun, (done, mut so_far)) = (Instant::now(), watch::channel(0));
    let mut phones = JoinSet::new();
    for number in 0..people {
        let wire = Wire { from: address(number), to, key: code(32) };
        phones.spawn(phone(
            wire,
            room.clone(),
            number,
            begun + span.mul_f64(chance()),
            done.clone(),
        ));
    }
    let (counts, from) = (Arc::<[AtomicU64; 2]>::default(), address(2_000));
    // Whoever floods is in the room, so that each request that gets through is work.
    let flooder = Wire { from, to, key: code(32) };
    let joining = json!({ "code": room, "key": flooder.key, "name": "" });
    flooder.ask("join", Some(&joining), Manner::Well).await?;
    let flooders = (0..if from == HERE { 0 } else { FLOOD.0 }).map(|_| flood(flooder.clone(), Arc::clone(&counts)));
    let _flood: JoinSet<()> = flooders.collect();
    let wall = tokio::spawn(async move {
        let mut seen = Vec::new();
        let note = |view: &Value| {
            let answered = view["wall"]["count"]["answered"].as_u64().unwrap_or(0);
            seen.push((answered, Instant::now()));
            answered == u64::from(people)
        };
        follow(&wall, note).await.map(|()| seen)
    });
    // From half of the room on, the wall has the most work: it draws everybody's intervals anew for each sheet.
    let mut half = so_far.clone();
    let instructor = tokio::spawn(async move {
        half.wait_for(|done| *done >= people.div_ceil(2)).await?;
        let question = &lead.ask("view", None, Manner::Well).await?["lead"]["questions"][0]["id"];
        lead.ask(
            "order",
            Some(&json!({ "go": { "step": "intervals", "question": question } })),
            Manner::Well,
        )
        .await?;
        follow(&lead, |_| false).await
    });

    // Each kill comes a moment after a sheet, when others are under way.
    let mut moments: Vec<u16> = (0..kills).map(|_| (chance() * f64::from(people)) as u16).collect();
    moments.sort_unstable();
    let killer = async {
        for moment in moments {
            so_far.wait_for(|done| *done >= moment).await?;
            sleep(Duration::from_millis(100).mul_f64(chance())).await;
            server = server.killed_and_started().await?;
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
    let (memory, flooded) = (server.memory(), begun.elapsed());

    // What counts is what a server knows that has nothing but the file.
    let seen = timeout(Duration::from_secs(30), wall).await;
    instructor.abort();
    let _server = server.killed_and_started().await?;
    let mut lost = 0;
    for Acknowledged { wire, reasons, .. } in &all {
        let view = wire.ask("view", None, Manner::Well).await.unwrap_or_default();
        let kept = view["phone"]["questions"]
            .as_array()
            .into_iter()
            .flatten()
            .map(|question| &question["reason"]);
        lost += usize::from(!kept.eq(reasons));
    }
    println!(
        "  worksheets acknowledged    {}\n  acknowledged but lost      {lost}\n  server kills               {}",
        all.len(),
        kills + 1
    );
    ensure!(
        lost == 0,
        "the room file is missing {}",
        counted(lost, "acknowledged worksheet")
    );
    let Ok(seen) = seen else {
        bail!("the projector view never showed every worksheet as committed (expected {people})")
    };
    let seen = seen??;

    let mut behind_most = 0.0;
    // While the server is dead, times say nothing of it.
    if kills == 0 {
        let behind = |a: &Acknowledged| {
            seen.iter()
                .find(|(answered, _)| *answered >= a.line)
                .map(|(_, at)| at.saturating_duration_since(a.at))
        };
        let most = |times: &mut dyn Iterator<Item = Duration>| times.max().unwrap_or_default().as_secs_f64();
        behind_most = most(&mut all.iter().filter_map(behind));
        println!("  max projector lag          {behind_most:.2} s");
        println!(
            "  max commit latency         {:.2} s (phones with a good connection)",
            most(&mut all.iter().filter_map(|a| a.took))
        );
        memory.inspect(|memory| println!("  peak memory                {memory:.0} MB"));
    }
    match counts.each_ref().map(|count| count.load(Relaxed)) {
        _ if from == HERE => {
            println!("  request flood              skipped: this system has only one loopback address")
        }
        [asked, refused] => println!(
            "  request flood              {asked} requests in {:.0} s, {refused} rejected; no phone was rejected",
            flooded.as_secs_f64()
        ),
    }
    ensure!(
        behind_most <= BEHIND && memory.is_none_or(|memory| memory < MEMORY),
        "projector lag must be at most {BEHIND} s and memory use below {MEMORY} MB; close other programs, or try a smaller --people"
    );
    Ok(())
}
