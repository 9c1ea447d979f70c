//! Publishes to a file-backed JetStream stream, using the NATS text protocol.

use super::{Case, Started, Store, measure};
use crate::checks::servers::command;
use crate::machine::{Account, Host, Program, Source, Storage, Version, free_port};
use anyhow::{Context, Result, bail, ensure};
use base64::prelude::{BASE64_STANDARD, Engine};
use serde_json::{Value, json};
use std::fs;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;

static NATS: Program = Program {
    name: "NATS",
    file: "nats-server",
    version: Version::Flag("--version"),
    tested: &["2.10"],
    source: Source::Package { debian: "nats-server", brew: "nats-server" },
};

pub(super) const DEFAULT: Case = Case {
    id: "nats-default",
    product: "NATS",
    label: "JetStream, default",
    client: "the text protocol",
    // Older versions have no `sync_interval`.
    needs: &[(&NATS, "2.10")],
    seconds: 3.0,
    expected: &["none", "all", "no"],
    measure: |trial| measure(trial, start, &[]),
};

pub(super) const ALWAYS: Case = Case {
    id: "nats-always",
    label: "JetStream, `sync_interval: always`",
    expected: &["none", "none", "yes"],
    measure: |trial| measure(trial, start, &["sync_interval: always"]),
    ..DEFAULT
};

fn start(host: &Host, storage: &Storage<'_>, options: &[&str]) -> Result<Started> {
    let (port, file) = (free_port()?, host.path("nats.conf"));
    let options = options.join("\n");
    fs::write(
        &file,
        format!("listen: 127.0.0.1:{port}\njetstream {{\nstore_dir: data\n{options}\n}}\n"),
    )?;
    let mut command = Account::unprivileged()?.confine(command(&NATS)?, storage.home());
    let mut server = host.start("nats", command.arg("--config").arg(file))?;
    // It listens only after it has recovered its streams.
    server.ready(|| TcpStream::connect(("127.0.0.1", port)).is_ok())?;
    Ok((server, Box::new(Nats::connect(port)?)))
}

struct Nats(BufReader<TcpStream>);

impl Nats {
    fn connect(port: u16) -> Result<Nats> {
        let mut stream = TcpStream::connect(("127.0.0.1", port))?;
        stream.set_nodelay(true)?;
        stream.write_all(b"CONNECT {\"verbose\":false}\r\nSUB reply 1\r\n")?;
        Ok(Nats(BufReader::new(stream)))
    }

    /// Publishes a message, and waits for JetStream's response.
    fn request(&mut self, subject: &str, body: &str) -> Result<Value> {
        let message = format!("PUB {subject} reply {}\r\n{body}\r\n", body.len());
        self.0.get_mut().write_all(message.as_bytes())?;
        loop {
            let mut line = String::new();
            ensure!(self.0.read_line(&mut line)? > 0, "NATS closed the connection");
            match line.split_whitespace().collect::<Vec<_>>()[..] {
                ["MSG", .., length] => {
                    let mut payload = vec![0; length.parse::<usize>()? + "\r\n".len()];
                    self.0.read_exact(&mut payload)?;
                    let response: Value = serde_json::from_slice(&payload)?;
                    ensure!(
                        response["error"].is_null(),
                        "NATS rejected {subject}: {}",
                        response["error"]
                    );
                    return Ok(response);
                }
                ["PING"] => self.0.get_mut().write_all(b"PONG\r\n")?,
                ["INFO", ..] => {}
                _ => bail!("unexpected response from NATS: {}", line.trim()),
            }
        }
    }
}

impl Store for Nats {
    fn create(&mut self) -> Result<()> {
        let stream = json!({ "name": "records", "subjects": ["records"], "storage": "file" });
        self.request("$JS.API.STREAM.CREATE.records", &stream.to_string())
            .map(drop)
    }

    fn write(&mut self, id: u32) -> Result<()> {
        self.request("records", &id.to_string()).map(drop)
    }

    fn read(&mut self) -> Result<Vec<u32>> {
        let info = self.request("$JS.API.STREAM.INFO.records", "")?;
        let count = info["state"]["messages"]
            .as_u64()
            .context("NATS returned no message count")?;
        let id = |sequence| {
            let found = self.request(
                "$JS.API.STREAM.MSG.GET.records",
                &json!({ "seq": sequence }).to_string(),
            )?;
            let data = found["message"]["data"]
                .as_str()
                .context("NATS returned an empty message")?;
            Ok(String::from_utf8(BASE64_STANDARD.decode(data)?)?.parse()?)
        };
        (1..=count).map(id).collect()
    }
}
