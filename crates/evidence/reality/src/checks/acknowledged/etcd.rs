//! Puts keys into a one-member etcd cluster.

use super::{Case, Started, Store, measure};
use crate::checks::servers::{ETCD, Etcd};
use crate::machine::{Account, Host, Program, Storage};
use anyhow::{Context, Result};
use base64::prelude::{BASE64_STANDARD, Engine};
use serde_json::{Value, json};
use std::time::Duration;

/// Unlike R1's model of elections, this check has also been tested with etcd 3.5.
static PROGRAM: Program = Program { tested: &["3.4", "3.5"], ..ETCD };

pub(super) const DEFAULT: Case = Case {
    id: "etcd-default",
    product: "etcd",
    label: "default",
    client: "the JSON API",
    needs: &[(&PROGRAM, "3.4.23")],
    seconds: 5.0,
    expected: &["none", "none", "yes"],
    measure: |trial| measure(trial, start, &[]),
};

pub(super) const NO_FSYNC: Case = Case {
    id: "etcd-no-fsync",
    label: "`--unsafe-no-fsync`",
    expected: &["none", "all", "no"],
    measure: |trial| measure(trial, start, &["--unsafe-no-fsync"]),
    ..DEFAULT
};

fn start(host: &Host, storage: &Storage<'_>, options: &[&str]) -> Result<Started> {
    let etcd = Etcd::new(Duration::from_secs(30))?;
    let command = etcd.command(&storage.data(), "only", &[("only".into(), etcd.peers)])?;
    let mut command = Account::unprivileged()?.confine(command, storage.home());
    let mut server = host.start("etcd", command.args(options))?;
    server.ready(|| keys(&etcd).is_ok())?;
    Ok((server, Box::new(etcd)))
}

/// Lists every key. The read is linearizable, so it waits until a restarted member has replayed its log.
fn keys(etcd: &Etcd) -> Result<Value> {
    let everything = BASE64_STANDARD.encode([0]);
    etcd.request("kv/range", &json!({ "key": everything, "range_end": everything }))
}

impl Store for Etcd {
    fn write(&mut self, id: u32) -> Result<()> {
        let key = BASE64_STANDARD.encode(id.to_string());
        self.request("kv/put", &json!({ "key": key, "value": key })).map(drop)
    }

    fn read(&mut self) -> Result<Vec<u32>> {
        let id = |entry: &Value| {
            let key = entry["key"].as_str().context("etcd returned an entry without a key")?;
            Ok(String::from_utf8(BASE64_STANDARD.decode(key)?)?.parse()?)
        };
        keys(self)?["kvs"].as_array().into_iter().flatten().map(id).collect()
    }
}
