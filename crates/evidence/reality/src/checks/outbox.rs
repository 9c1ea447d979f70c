//! R9: orders are in PostgreSQL and their shipping jobs in Redis. What does each repair lose or duplicate?
//!
//! One thread plays both checkout and the worker, so the fault always comes at the same point in each.

use super::postgresql::{Connection, POSTGRESQL, Programs};
use super::servers::{AOF, AOF_ALWAYS, REDIS, Redis, get, span};
use crate::machine::{Fault, Server, Storage};
use crate::outcomes::{Case, Column, Experiment, Observation, Trial};
use anyhow::Result;
use redis::Commands;
use std::thread;

pub(crate) static CHECK: Experiment = Experiment {
    id: "R9",
    title: "Both said OK",
    question: "Orders are in PostgreSQL and shipping jobs in Redis, and both servers fail. Is every order shipped once?",
    page: "reality/r9-both-said-ok.md",
    setting: &[
        ("orders", 250.0),
        ("gap_ms", 10.0),
        ("orders_per_shipment", 2.0),
        ("snapshot_after", 200.0),
    ],
    columns: &[KILL_LOST, KILL_TWICE, POWER_CUT_LOST, POWER_CUT_TWICE],
    cases: &[
        PUSH,
        Case {
            id: "push-always",
            label: "A. Commit, then push; `appendfsync always`",
            expected: &["some", "some", "some", "some"],
            measure: |trial| measure(trial, Setup::new(Outbox::None, AOF_ALWAYS)),
            ..PUSH
        },
        Case {
            id: "outbox-everysec",
            label: "B. Outbox, cleared on Redis’s OK; `appendonly yes`",
            expected: &["none", "some", "some", "some"],
            measure: |trial| measure(trial, Setup::new(Outbox::UntilPushed, AOF)),
            ..PUSH
        },
        Case {
            id: "outbox-always",
            label: "C. Outbox, cleared on Redis’s OK; `appendfsync always`",
            expected: &["none", "some", "none", "some"],
            measure: |trial| measure(trial, Setup::new(Outbox::UntilPushed, AOF_ALWAYS)),
            ..PUSH
        },
        Case {
            id: "outbox-until-shipped",
            label: "D. Outbox, cleared on shipping; default Redis",
            expected: &["none", "some", "none", "some"],
            measure: |trial| measure(trial, Setup::new(Outbox::UntilShipped, &[])),
            ..PUSH
        },
        Case {
            id: "snapshot-push",
            label: "No repair, with a snapshot",
            expected: &["some", "some", "some", "some"],
            measure: |trial| measure(trial, Setup::with_snapshot(Outbox::None)),
            ..PUSH
        },
        Case {
            id: "snapshot-outbox",
            label: "D, with a snapshot",
            expected: &["none", "some", "none", "some"],
            measure: |trial| measure(trial, Setup::with_snapshot(Outbox::UntilShipped)),
            ..PUSH
        },
        Case {
            id: "snapshot-checked",
            label: "D, with a snapshot; the worker checks the outbox first",
            expected: &["none", "some", "none", "some"],
            measure: |trial| {
                measure(
                    trial,
                    Setup { check_outbox: true, ..Setup::with_snapshot(Outbox::UntilShipped) },
                )
            },
            ..PUSH
        },
    ],
    limitations: "We chose the moment of the fault, so the check shows what can happen, but not how often. Replication, drive caches and managed services are not tested.",
};

const PUSH: Case = Case {
    id: "push-default",
    product: "",
    label: "No repair: commit, then push; default Redis",
    client: "`psql` and the `redis` crate",
    needs: &[(&POSTGRESQL, "12"), (&REDIS, "7")],
    seconds: 6.0,
    expected: &["some", "none", "some", "none"],
    measure: |trial| measure(trial, Setup::new(Outbox::None, &[])),
};

const KILL_LOST: Column = Column {
    id: "kill-lost",
    title: "Never shipped after a kill",
    unit: "",
    digits: 0,
    choices: &["none", "some"],
    needs_power_cut: false,
};

const KILL_TWICE: Column = Column { id: "kill-twice", title: "Shipped twice after a kill", ..KILL_LOST };

const POWER_CUT_LOST: Column = Column {
    id: "power-cut-lost",
    title: "Never shipped after a power cut",
    needs_power_cut: true,
    ..KILL_LOST
};

const POWER_CUT_TWICE: Column =
    Column { id: "power-cut-twice", title: "Shipped twice after a power cut", ..POWER_CUT_LOST };

/// How long an order's row stays in the outbox table.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Outbox {
    None,
    UntilPushed,
    UntilShipped,
}

/// What differs between the cases.
#[derive(Clone, Copy)]
struct Setup {
    outbox: Outbox,
    redis_options: &'static [&'static str],
    /// Redis takes a snapshot part-way through, as it would by itself in a longer run.
    snapshot: bool,
    /// The worker skips a job whose outbox row is gone.
    check_outbox: bool,
}

impl Setup {
    fn new(outbox: Outbox, redis_options: &'static [&'static str]) -> Self {
        Self { outbox, redis_options, snapshot: false, check_outbox: false }
    }

    fn with_snapshot(outbox: Outbox) -> Self {
        Self { snapshot: true, ..Self::new(outbox, &[]) }
    }
}

/// Checkout and the worker, between two restarts.
struct Shop {
    setup: Setup,
    database: Connection,
    queue: redis::Connection,
}

impl Shop {
    fn commit(&mut self, order: u32) -> Result<()> {
        let order_row = format!("insert into orders values ({order})");
        let sql = match self.setup.outbox {
            Outbox::None => order_row,
            _ => format!("begin; {order_row}; insert into outbox values ({order}); commit"),
        };
        self.database.query(&sql).map(drop)
    }

    fn push(&mut self, order: u32) -> Result<()> {
        let () = self.queue.rpush("jobs", order)?;
        self.clear_outbox(Outbox::UntilPushed, order)
    }

    /// The oldest job. It stays in the queue until it is finished, so a worker's crash can't lose it.
    fn next_job(&mut self) -> Result<Option<u32>> {
        Ok(self.queue.lindex("jobs", 0)?)
    }

    fn finish_job(&mut self, order: u32) -> Result<()> {
        self.clear_outbox(Outbox::UntilShipped, order)?;
        Ok(self.queue.lrem("jobs", 1, order)?)
    }

    fn clear_outbox(&mut self, when: Outbox, order: u32) -> Result<()> {
        if self.setup.outbox == when {
            self.database.query(&format!("delete from outbox where id = {order}"))?;
        }
        Ok(())
    }

    fn in_outbox(&mut self, order: u32) -> Result<bool> {
        let sql = format!("select id from outbox where id = {order}");
        Ok(!self.database.numbers(&sql)?.is_empty())
    }

    /// Handles the oldest job, and returns whether there was one.
    fn work(&mut self, shipped: &mut Vec<u32>) -> Result<bool> {
        let Some(order) = self.next_job()? else {
            return Ok(false);
        };
        if !self.setup.check_outbox || self.in_outbox(order)? {
            shipped.push(order);
        }
        self.finish_job(order)?;
        Ok(true)
    }
}

fn measure(trial: &Trial<'_>, setup: Setup) -> Result<Vec<Observation>> {
    // On a shared disk, PostgreSQL's flushes could save some of Redis's writes.
    let orders = Storage::new(trial.host, "orders", trial.fault)?;
    let jobs = Storage::new(trial.host, "jobs", trial.fault)?;
    let start = || -> Result<_> {
        let (postgres, database) = Programs::start_in(trial.host, &orders, &[])?;
        let redis = Redis::start_in(trial.host, &jobs, setup.redis_options)?;
        let queue = redis.connect()?;
        Ok((postgres, redis.server, Shop { setup, database, queue }))
    };
    // The carrier's records, which no fault touches.
    let mut shipped = Vec::new();

    let (mut postgres, mut redis, mut shop) = start()?;
    shop.database
        .query("create table orders (id int primary key); create table outbox (id int primary key)")?;
    orders.finish_setup()?;
    jobs.finish_setup()?;
    let processes = Server::processes([&mut postgres, &mut redis]);
    let acknowledged = take_orders(trial, &mut shop, &mut shipped)?;
    processes.freeze();
    jobs.fail(redis)?;
    orders.fail(postgres)?;

    let (_postgres, _redis, mut shop) = start()?;
    for order in shop.database.numbers("select id from outbox order by id")? {
        shop.push(order)?;
    }
    while shop.work(&mut shipped)? {}
    let shipments = |order: &u32| shipped.iter().filter(|shipped| *shipped == order).count();
    let lost = acknowledged.iter().filter(|order| shipments(order) == 0).count();
    let twice = acknowledged.iter().filter(|order| shipments(order) > 1).count();
    let observe = |column: Column, count| column.observe(if count == 0 { "none" } else { "some" }, count as f64);
    Ok(match trial.fault {
        Fault::Kill => vec![observe(KILL_LOST, lost), observe(KILL_TWICE, twice)],
        Fault::PowerCut(_) => vec![observe(POWER_CUT_LOST, lost), observe(POWER_CUT_TWICE, twice)],
    })
}

/// Runs the shop up to the worst moment for a fault: checkout has committed its last order but not pushed the job, and
/// the worker has shipped an order but not recorded that. Returns the orders that PostgreSQL acknowledged.
fn take_orders(trial: &Trial<'_>, shop: &mut Shop, shipped: &mut Vec<u32>) -> Result<Vec<u32>> {
    let last = get(trial.setting, "orders") as u32;
    for order in 1..last {
        thread::sleep(span(trial.setting, "gap_ms"));
        shop.commit(order)?;
        shop.push(order)?;
        if order.is_multiple_of(get(trial.setting, "orders_per_shipment") as u32) {
            shop.work(shipped)?;
        }
        if shop.setup.snapshot && order == get(trial.setting, "snapshot_after") as u32 {
            // Unlike BGSAVE, SAVE is sure to finish before the fault.
            redis::cmd("SAVE").exec(&mut shop.queue)?;
        }
    }
    shop.commit(last)?;
    shipped.extend(shop.next_job()?);
    Ok((1..=last).collect())
}

#[cfg(test)]
mod tests {
    use serde_json::Value;

    /// All three outcomes are “some”, so comparing outcomes can't tell whether the page's sums still hold.
    #[test]
    fn the_recorded_duplicates_after_a_snapshot_are_those_that_the_page_derives() {
        let report: Value = serde_json::from_str(include_str!("../../reference/outcomes/R9.json")).unwrap();
        let cases = report["cases"].as_array().unwrap();
        for (id, duplicates) in [
            ("snapshot-push", 25.0),
            ("snapshot-outbox", 100.0),
            ("snapshot-checked", 1.0),
        ] {
            let case = cases.iter().find(|case| case["id"] == id).unwrap();
            for column in [super::KILL_TWICE.id, super::POWER_CUT_TWICE.id] {
                for run in case["cells"][column].as_array().unwrap() {
                    assert_eq!(run["value"], duplicates, "{id}, {column}");
                }
            }
        }
    }
}
