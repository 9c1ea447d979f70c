//! R8: which acknowledged writes survive a killed process, and which survive a power cut?

mod etcd;
mod nats;
mod postgresql;
mod rabbitmq;
mod redis;

use super::servers::{get, span};
use crate::machine::{Fault, Host, Server, Storage};
use crate::outcomes::{Case, Column, Experiment, Observation, Trial};
use anyhow::Result;
use std::thread;

pub(crate) static CHECK: Experiment = Experiment {
    id: "R8",
    title: "The server said OK",
    question: "A server acknowledges every write, and then it is killed or loses power. How many writes are lost?",
    page: "reality/r8-server-said-ok.md",
    setting: &[("writes", 250.0), ("gap_ms", 10.0)],
    columns: &[KILL, POWER_CUT, FLUSHES],
    cases: &[
        postgresql::DEFAULT,
        postgresql::ASYNCHRONOUS,
        redis::DEFAULT,
        redis::EVERY_SECOND,
        redis::ALWAYS,
        etcd::DEFAULT,
        etcd::NO_FSYNC,
        nats::DEFAULT,
        nats::ALWAYS,
        rabbitmq::TRANSIENT,
        rabbitmq::CLASSIC,
        rabbitmq::QUORUM,
    ],
    limitations: "Each server is a single node, so replication is not tested, and nor are drive caches or managed services. A run lasts seconds; a longer one would usually lose only its newest writes.",
};

const KILL: Column = Column {
    id: "kill",
    title: "Lost when killed",
    unit: "",
    digits: 0,
    choices: &["none", "some", "all"],
    needs_power_cut: false,
};

const POWER_CUT: Column = Column { id: "power-cut", title: "Lost in a power cut", needs_power_cut: true, ..KILL };

const FLUSHES: Column = Column {
    id: "flushes",
    title: "Flushes each write",
    digits: 2,
    choices: &["yes", "no"],
    ..POWER_CUT
};

/// A client that writes numbered records to one product.
trait Store {
    /// Creates the table, stream or queue, if the product needs one.
    fn create(&mut self) -> Result<()> {
        Ok(())
    }

    /// Returns once the server has acknowledged the write.
    fn write(&mut self, id: u32) -> Result<()>;

    /// The ids of the records that the server has.
    fn read(&mut self) -> Result<Vec<u32>>;
}

/// A running server, and a client that is connected to it.
type Started = (Server, Box<dyn Store>);

/// Starts a server on new or existing files, with one product's options.
type Start = fn(&Host, &Storage<'_>, &[&str]) -> Result<Started>;

/// Writes, injects the fault straight after the last acknowledgement, restarts the server and counts what is missing.
fn measure(trial: &Trial<'_>, start: Start, options: &[&str]) -> Result<Vec<Observation>> {
    let writes = get(trial.setting, "writes") as u32;
    let storage = Storage::new(trial.host, "server", trial.fault)?;
    let (mut server, mut store) = start(trial.host, &storage, options)?;
    store.create()?;
    storage.finish_setup()?;
    let processes = Server::processes([&mut server]);
    let before = storage.flushes()?;
    for id in 0..writes {
        // A gap instead of a rate, so that a busy machine makes the run longer but never shorter.
        thread::sleep(span(trial.setting, "gap_ms"));
        store.write(id)?;
    }
    processes.freeze();
    let flushes = storage.flushes()?.zip(before).map(|(after, before)| after - before);
    storage.fail(server)?;
    drop(store);

    let (_server, mut store) = start(trial.host, &storage, options)?;
    let survivors = store.read()?;
    let lost = (0..writes).filter(|id| !survivors.contains(id)).count() as u32;
    let column = match trial.fault {
        Fault::Kill => KILL,
        Fault::PowerCut(_) => POWER_CUT,
    };
    let mut observations = vec![column.observe(share(lost, writes), lost.into())];
    observations.extend(flushes.map(|flushes| {
        let per_write = flushes as f64 / f64::from(writes);
        FLUSHES.observe(if per_write >= 1.0 { "yes" } else { "no" }, per_write)
    }));
    Ok(observations)
}

fn share(lost: u32, writes: u32) -> &'static str {
    match lost {
        0 => "none",
        _ if lost < writes => "some",
        _ => "all",
    }
}
