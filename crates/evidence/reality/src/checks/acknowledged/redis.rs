//! Appends to a list in Redis.

use super::{Case, Started, Store, measure};
use crate::checks::servers::{AOF, AOF_ALWAYS, REDIS, Redis};
use crate::machine::{Host, Storage};
use anyhow::Result;
use redis::{Commands, Connection};

pub(super) const DEFAULT: Case = Case {
    id: "redis-default",
    product: "Redis",
    label: "default",
    client: "the `redis` crate",
    needs: &[(&REDIS, "7")],
    seconds: 3.0,
    expected: &["all", "all", "no"],
    measure: |trial| measure(trial, start, &[]),
};

pub(super) const EVERY_SECOND: Case = Case {
    id: "redis-everysec",
    label: "`appendonly yes`",
    expected: &["none", "some", "no"],
    measure: |trial| measure(trial, start, AOF),
    ..DEFAULT
};

pub(super) const ALWAYS: Case = Case {
    id: "redis-always",
    label: "`appendonly yes`, `appendfsync always`",
    expected: &["none", "none", "yes"],
    measure: |trial| measure(trial, start, AOF_ALWAYS),
    ..DEFAULT
};

fn start(host: &Host, storage: &Storage<'_>, options: &[&str]) -> Result<Started> {
    let redis = Redis::start_in(host, storage, options)?;
    let connection = redis.connect()?;
    Ok((redis.server, Box::new(connection)))
}

impl Store for Connection {
    fn write(&mut self, id: u32) -> Result<()> {
        Ok(self.rpush("records", id)?)
    }

    fn read(&mut self) -> Result<Vec<u32>> {
        Ok(self.lrange("records", 0, -1)?)
    }
}
