//! Inserts rows into PostgreSQL, each in its own transaction.

use super::{Case, Started, Store, measure};
use crate::checks::postgresql::{Connection, POSTGRESQL, Programs};
use crate::machine::{Host, Storage};
use anyhow::Result;

pub(super) const DEFAULT: Case = Case {
    id: "postgresql-default",
    product: "PostgreSQL",
    label: "default",
    client: "`psql`",
    needs: &[(&POSTGRESQL, "12")],
    seconds: 5.0,
    expected: &["none", "none", "yes"],
    measure: |trial| measure(trial, start, &[]),
};

pub(super) const ASYNCHRONOUS: Case = Case {
    id: "postgresql-async",
    label: "`synchronous_commit=off`",
    expected: &["some", "some", "no"],
    measure: |trial| measure(trial, start, &["-c", "synchronous_commit=off"]),
    ..DEFAULT
};

fn start(host: &Host, storage: &Storage<'_>, options: &[&str]) -> Result<Started> {
    let (server, connection) = Programs::start_in(host, storage, options)?;
    Ok((server, Box::new(connection)))
}

impl Store for Connection {
    fn create(&mut self) -> Result<()> {
        // Without the checkpoint, an asynchronous commit could lose the table itself.
        self.query("create table records (id int primary key); checkpoint")
            .map(drop)
    }

    fn write(&mut self, id: u32) -> Result<()> {
        self.query(&format!("insert into records values ({id})")).map(drop)
    }

    fn read(&mut self) -> Result<Vec<u32>> {
        self.numbers("select id from records")
    }
}
