//! R10: a row changes and its cache entry is deleted. For how long can a refill bring the old value back?
//!
//! One thread plays the writer and the readers, so their steps always come in the same order.

use super::postgresql::{Connection, POSTGRESQL, Programs};
use super::servers::{REDIS, Redis, get, span};
use crate::check::Settings;
use crate::machine::{Fault, Storage, free_port};
use crate::outcomes::{Case, Column, Experiment, Observation, Trial};
use anyhow::{Context, Result};
use redis::Commands;
use std::cmp::Reverse;
use std::thread;
use std::time::{Duration, Instant};

const NEVER: &str = "never";
const BRIEFLY: &str = "briefly";
const UNTIL_EXPIRY: &str = "whole TTL";

pub(crate) static CHECK: Experiment = Experiment {
    id: "R10",
    title: "The stale refill",
    question: "A row is updated, and its cache entry is deleted. For how long do readers still get the old value?",
    page: "reality/r10-stale-refill.md",
    setting: &[
        ("ttl_s", 5.0),
        ("lag_s", 1.0),
        ("pause_s", 1.0),
        ("early_delete_s", 0.2),
        ("late_delete_s", 2.0),
        ("gap_ms", 20.0),
    ],
    columns: &[LAG, SLOW_READER],
    cases: &[
        NO_REPAIR,
        Case {
            id: "delete-early",
            label: "Delete again, early",
            measure: |trial| measure(trial, Repair { second_delete: Some("early_delete_s"), ..Repair::NONE }),
            ..NO_REPAIR
        },
        Case {
            id: "delete-late",
            label: "Delete again, late",
            expected: &[BRIEFLY, BRIEFLY],
            measure: |trial| measure(trial, Repair { second_delete: Some("late_delete_s"), ..Repair::NONE }),
            ..NO_REPAIR
        },
        Case {
            id: "primary",
            label: "Refill from the primary",
            expected: &[NEVER, UNTIL_EXPIRY],
            measure: |trial| measure(trial, Repair { use_primary: true, ..Repair::NONE }),
            ..NO_REPAIR
        },
        Case {
            id: "lease",
            label: "Refill with a lease",
            expected: &[UNTIL_EXPIRY, NEVER],
            measure: |trial| measure(trial, Repair { use_lease: true, ..Repair::NONE }),
            ..NO_REPAIR
        },
        Case {
            id: "lease-and-primary",
            label: "Refill from the primary, with a lease",
            expected: &[NEVER, NEVER],
            measure: |trial| measure(trial, Repair { use_primary: true, use_lease: true, ..Repair::NONE }),
            ..NO_REPAIR
        },
    ],
    limitations: "We chose the lag, the pause and the TTL, so the check shows what can happen, but not how often. Lost deletes, failover and managed services are not tested.",
};

const NO_REPAIR: Case = Case {
    id: "no-repair",
    product: "",
    label: "No repair",
    client: "`psql` and the `redis` crate",
    needs: &[(&POSTGRESQL, "12"), (&REDIS, "7")],
    seconds: 10.0,
    expected: &[UNTIL_EXPIRY, UNTIL_EXPIRY],
    measure: |trial| measure(trial, Repair::NONE),
};

const LAG: Column = Column {
    id: "lag",
    title: "Stale with a lagging replica",
    unit: "s",
    digits: 1,
    choices: &[NEVER, BRIEFLY, UNTIL_EXPIRY],
    needs_power_cut: false,
};

const SLOW_READER: Column = Column { id: "slow-reader", title: "Stale with a slow reader", ..LAG };

const OLD: u32 = 1;
const NEW: u32 = 2;

/// Caches a value and releases the lease, but only if the reader still holds it. Redis runs a script atomically.
const SET_IF_LEASED: &str = "if redis.call('GET', KEYS[2]) == ARGV[1] then
    redis.call('SET', KEYS[1], ARGV[2], 'PX', ARGV[3])
    redis.call('DEL', KEYS[2])
end";

#[derive(Clone, Copy)]
struct Repair {
    /// The setting that holds the delay of a second delete.
    second_delete: Option<&'static str>,
    use_primary: bool,
    /// A reader takes a lease on a miss, and a delete revokes it.
    use_lease: bool,
}

impl Repair {
    const NONE: Repair = Repair { second_delete: None, use_primary: false, use_lease: false };
}

/// Why a reader refills the cache with the old value.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Race {
    /// It reads the replica after the write, but before the replica has applied it.
    Lag,
    /// It reads the database before the write, and pauses before it caches the value.
    SlowReader,
}

/// A value that a reader has read from the database, but not yet cached.
struct Refill {
    value: u32,
    lease: u32,
}

/// Something that happens a while after the write.
enum Step {
    Resume(Refill),
    Invalidate,
}

/// A look-aside cache of one row.
struct App<'a> {
    setting: &'a Settings,
    repair: Repair,
    row: u32,
    primary: Connection,
    replica: Connection,
    cache: redis::Connection,
    leases_granted: u32,
}

impl App<'_> {
    /// The keys of the row's cache entry and its lease.
    fn keys(&self) -> [String; 2] {
        [format!("price:{}", self.row), format!("lease:{}", self.row)]
    }

    fn invalidate(&mut self) -> Result<()> {
        Ok(self.cache.del(&self.keys())?)
    }

    fn read(&mut self) -> Result<u32> {
        if let Some(value) = self.cache.get(&self.keys()[0])? {
            return Ok(value);
        }
        let refill = self.begin_refill()?;
        self.finish_refill(&refill)?;
        Ok(refill.value)
    }

    fn begin_refill(&mut self) -> Result<Refill> {
        self.leases_granted += 1;
        if self.repair.use_lease {
            // A reader can't take over another's lease, so only a delete revokes one.
            let () = self.cache.set_nx(&self.keys()[1], self.leases_granted)?;
        }
        let database = match self.repair.use_primary {
            true => &mut self.primary,
            false => &mut self.replica,
        };
        let rows = database.numbers(&format!("select price from prices where id = {}", self.row))?;
        let value = *rows.first().context("the row is missing")?;
        Ok(Refill { value, lease: self.leases_granted })
    }

    fn finish_refill(&mut self, refill: &Refill) -> Result<()> {
        let (keys, ttl_ms) = (self.keys(), (get(self.setting, "ttl_s") * 1e3) as u64);
        if !self.repair.use_lease {
            return Ok(self.cache.pset_ex(&keys[0], refill.value, ttl_ms)?);
        }
        let arguments = (SET_IF_LEASED, keys.len(), &keys, refill.lease, refill.value, ttl_ms);
        Ok(redis::cmd("EVAL").arg(arguments).exec(&mut self.cache)?)
    }

    /// Updates the row, and keeps reading it. Returns the seconds for which reads returned the old value.
    fn stale_seconds(&mut self, race: Race) -> Result<f64> {
        let mut steps = Vec::new();
        if race == Race::SlowReader {
            steps.push((span(self.setting, "pause_s"), Step::Resume(self.begin_refill()?)));
        } else {
            // Cache the old value, so that the writer's delete has an entry to remove.
            self.read()?;
        }
        if let Some(delay) = self.repair.second_delete {
            steps.push((span(self.setting, delay), Step::Invalidate));
        }
        steps.sort_by_key(|(due, _)| Reverse(*due));
        self.primary
            .query(&format!("update prices set price = {NEW} where id = {}", self.row))?;
        let written = Instant::now();
        self.invalidate()?;
        let mut stale = Duration::ZERO;
        loop {
            let started = Instant::now();
            let is_stale = self.read()? == OLD;
            if !is_stale && steps.is_empty() {
                return Ok(stale.as_secs_f64());
            }
            thread::sleep(span(self.setting, "gap_ms"));
            match steps.pop_if(|(due, _)| written.elapsed() >= *due) {
                Some((_, Step::Resume(refill))) => self.finish_refill(&refill)?,
                Some((_, Step::Invalidate)) => self.invalidate()?,
                None => {}
            }
            if is_stale {
                stale += started.elapsed();
            }
        }
    }
}

fn measure(trial: &Trial<'_>, repair: Repair) -> Result<Vec<Observation>> {
    let Trial { host, setting, .. } = *trial;
    let storage = |name| Storage::new(host, name, Fault::Kill);
    let (primary_files, replica_files, cache_files) = (storage("primary")?, storage("replica")?, storage("cache")?);
    let programs = Programs::new(host.path("postgresql"))?;
    let (primary_port, replica_port) = (free_port()?, free_port()?);
    programs.create(host, &primary_files.data())?;
    let _primary = programs.start(host, &primary_files.data(), primary_port, &[])?;
    programs.sql(
        primary_port,
        &format!("create table prices as select id, {OLD} as price from generate_series(1, 2) as id"),
    )?;
    programs.create_standby(host, primary_port, &replica_files.data())?;
    let lag = format!("recovery_min_apply_delay={}ms", span(setting, "lag_s").as_millis());
    let _replica = programs.start(host, &replica_files.data(), replica_port, &["-c", &lag])?;
    programs.wait_for_standby(primary_port, "async")?;
    let redis = Redis::start_in(host, &cache_files, &[])?;

    let observe = |column: Column, race, row| {
        // The second race needs no lag, so its replica is the primary, which is always up to date.
        let replica = if race == Race::Lag { replica_port } else { primary_port };
        let mut app = App {
            setting,
            repair,
            row,
            primary: programs.connect(host, primary_port)?,
            replica: programs.connect(host, replica)?,
            cache: redis.connect()?,
            leases_granted: 0,
        };
        let seconds = app.stale_seconds(race)?;
        Ok(column.observe(classify(seconds, get(setting, "ttl_s")), seconds))
    };
    [observe(LAG, Race::Lag, 1), observe(SLOW_READER, Race::SlowReader, 2)]
        .into_iter()
        .collect()
}

fn classify(seconds: f64, ttl: f64) -> &'static str {
    if seconds == 0.0 {
        NEVER
    } else if seconds < 0.9 * ttl {
        BRIEFLY
    } else {
        UNTIL_EXPIRY
    }
}
