//! The two databases, the replication between them, and what becomes of each write.

use super::clients::Clients;
use super::{Db, Fault, NORMAL_LAG, RETRY_FOR, Routing, SERVERS, Sample, System, in_hours, minutes};
use sim::{Time, secs};

/// How many seconds' worth of writes are in open transactions.
const IN_FLIGHT: f64 = 0.02;
/// How long the last of those transactions stays open.
const DRAIN_DURATION: Time = secs(3);
const LONG_TRANSACTION_WRITES: f64 = 100.0;
/// A throttled import keeps the backlog to this.
const THROTTLE_AT: f64 = 2_000.0;
/// The longest interval between samples.
const MAX_INTERVAL: Time = minutes(15);
/// Smaller numbers of writes are rounding errors.
const NEGLIGIBLE: f64 = 1e-3;

/// Writes that haven't been committed yet.
struct Transaction {
    db: Db,
    commits_at: Time,
    writes: f64,
}

pub(super) struct Cluster {
    pub(super) system: System,
    pub(super) clients: Clients,
    /// The database that writes are leaving.
    pub(super) source: Db,
    pub(super) open: [bool; 2],
    pub(super) left_to_import: f64,
    now: Time,
    replicating_from: Option<Db>,
    backlog: f64,
    stalled_until: Time,
    transactions: Vec<Transaction>,
    /// The acknowledged writes that each database lacks, and that replication won't bring.
    lacks: [f64; 2],
    /// During a copy, what the target lacked when it began.
    lacked_before_copy: Option<f64>,
    copied: bool,
    both_exist: bool,
    /// The writes that reached the target after it had started to take clients' writes.
    late: f64,
    discarded: f64,
    failed: f64,
    aborted: f64,
    paused: f64,
    cost: f64,
}

impl Cluster {
    pub(super) fn new(system: &System) -> Cluster {
        Cluster {
            system: system.clone(),
            clients: Clients::new(),
            source: Db::Old,
            open: [true, false],
            left_to_import: 0.0,
            now: Time::ZERO,
            replicating_from: None,
            backlog: 0.0,
            stalled_until: Time::ZERO,
            transactions: Vec::new(),
            lacks: [0.0; 2],
            lacked_before_copy: None,
            copied: false,
            both_exist: true,
            late: 0.0,
            discarded: 0.0,
            failed: 0.0,
            aborted: 0.0,
            paused: 0.0,
            cost: 0.0,
        }
    }

    /// The writes per second that a database accepts from clients.
    fn accepting(&self, db: Db) -> f64 {
        let servers = self.system.write_rate * self.clients.using(db) as f64 / SERVERS as f64;
        if self.open[db] {
            servers + self.worker_rate(db)
        } else {
            0.0
        }
    }

    fn worker_rate(&self, db: Db) -> f64 {
        f64::from(self.system.fault == Some(Fault::ForgottenWorker) && db == Db::Old && self.open[db])
    }

    fn target_takes_writes(&self) -> bool {
        self.accepting(self.source.other()) > 0.0
    }

    /// The writes per second that replication can apply now.
    fn apply_rate(&self) -> f64 {
        let is_held_up = self.lacked_before_copy.is_some() || self.now < self.stalled_until;
        if is_held_up { 0.0 } else { self.system.apply_rate }
    }

    /// Starts or prolongs any long transaction or stall, and returns whether it did.
    pub(super) fn start_fault(&mut self) -> bool {
        let ends = self.now + self.system.fault_duration;
        // With dual writes, a long transaction reaches both databases like any other.
        let can_begin = self.accepting(self.source) > 0.0 && !self.clients.any(Routing::writes_both);
        match self.system.fault {
            Some(Fault::Stall) => self.stalled_until = ends,
            Some(Fault::LongTransaction) if can_begin => {
                self.transactions
                    .retain(|open| open.db != self.source || open.writes < LONG_TRANSACTION_WRITES);
                self.begin(self.source, LONG_TRANSACTION_WRITES, ends);
            }
            _ => return false,
        }
        true
    }

    fn begin(&mut self, db: Db, writes: f64, commits_at: Time) {
        if self.accepting(db) > 0.0 {
            self.transactions.push(Transaction { db, commits_at, writes });
        }
    }

    pub(super) fn block(&mut self, db: Db) {
        self.begin(db, self.accepting(db) * IN_FLIGHT, self.now + DRAIN_DURATION);
        self.open[db] = false;
    }

    pub(super) fn disconnect(&mut self, db: Db) {
        let open = self.transactions.iter().filter(|transaction| transaction.db == db);
        let aborted = open.map(|transaction| transaction.writes).sum::<f64>() + self.accepting(db) * IN_FLIGHT;
        self.failed += aborted;
        self.aborted += aborted;
        self.transactions.retain(|transaction| transaction.db != db);
        self.clients.disconnect(db, self.now);
    }

    /// Starts, reverses or stops replication. A stream that ends never delivers its backlog.
    pub(super) fn replicate_from(&mut self, db: Option<Db>) {
        if let Some(previous) = self.replicating_from.filter(|previous| Some(*previous) != db) {
            self.discarded += self.backlog;
            self.lacks[previous.other()] += std::mem::take(&mut self.backlog);
        }
        self.replicating_from = db;
    }

    pub(super) fn start_copy(&mut self) {
        self.lacked_before_copy = Some(self.lacks[self.source.other()]);
    }

    /// A pass repairs everything that was missing when it began. A write that goes missing during the pass is repaired
    /// only if its row is still ahead, which is true of half of them.
    pub(super) fn finish_copy(&mut self) {
        let target = self.source.other();
        let before = self.lacked_before_copy.take().expect("a copy is in progress");
        let remaining = (self.lacks[target] - before) / 2.0;
        if self.target_takes_writes() {
            self.late += self.lacks[target] - remaining;
        }
        self.lacks[target] = remaining;
        self.copied |= target == Db::New;
    }

    pub(super) fn delete_source(&mut self) {
        self.disconnect(self.source);
        self.replicate_from(None);
        (self.open[self.source], self.both_exist) = (false, false);
    }

    /// When the transactions that are now open on the source will have finished.
    pub(super) fn drained_at(&self) -> Time {
        let ordinary = if self.accepting(self.source) > 0.0 {
            DRAIN_DURATION
        } else {
            Time::ZERO
        };
        let open = self
            .transactions
            .iter()
            .filter(|transaction| transaction.db == self.source);
        open.map(|transaction| transaction.commits_at)
            .fold(self.now + ordinary, Time::max)
    }

    /// When the backlog will be down to `limit` at the current rates, if it is polled every second.
    pub(super) fn backlog_within_at(&self, limit: f64) -> Time {
        let arriving = self.replicating_from.map_or(0.0, |db| self.accepting(db));
        let (excess, spare) = (self.backlog - limit - NEGLIGIBLE, self.apply_rate() - arriving);
        if excess <= 0.0 {
            self.now
        } else if spare <= 0.0 || limit < arriving * NORMAL_LAG {
            Time::MAX
        } else {
            self.time_to_process(excess, spare)
        }
    }

    /// The first whole second from now at which `amount` has been processed at `rate`.
    pub(super) fn time_to_process(&self, amount: f64, rate: f64) -> Time {
        self.now + Time::from_ms_f64(1e3 * (amount / rate).ceil())
    }

    /// The next time at which a flow may change without the operator.
    pub(super) fn next_change(&self) -> Time {
        let starts_failing = self.clients.servers.iter().filter_map(|server| {
            let is_rejected = !self.open[server.destination(self.clients.name)];
            is_rejected.then(|| self.time_to_process(RETRY_FOR.as_secs() - server.retrying, 1.0))
        });
        let import_ends = (self.left_to_import > NEGLIGIBLE && self.open[Db::New])
            .then(|| self.time_to_process(self.left_to_import, self.system.import_rate));
        let commits = self.transactions.iter().map(|transaction| transaction.commits_at);
        let changes = self
            .clients
            .moves()
            .chain(starts_failing)
            .chain(import_ends)
            .chain(commits);
        changes
            .chain([self.stalled_until, self.backlog_within_at(0.0)])
            .filter(|at| *at > self.now)
            .fold(self.now + MAX_INTERVAL, Time::min)
    }

    /// Lets the current flows run until `now`, which is no later than [`Cluster::next_change`].
    pub(super) fn advance_to(&mut self, now: Time) {
        let elapsed = now - self.now;
        self.serve_clients(elapsed.as_secs());
        self.import(elapsed.as_secs());
        self.replicate(elapsed.as_secs());
        self.cost += self.hourly_price() * in_hours(elapsed);
        self.now = now;
        for transaction in std::mem::take(&mut self.transactions) {
            if transaction.commits_at <= now {
                self.commit(transaction.db, transaction.writes);
            } else {
                self.transactions.push(transaction);
            }
        }
        self.clients.renew_connections(now);
    }

    fn serve_clients(&mut self, seconds: f64) {
        let rate = self.system.write_rate / SERVERS as f64;
        // The writes that each database takes and that no dual write brings to the other.
        let mut writes = [self.worker_rate(Db::Old) * seconds, 0.0];
        for server in &mut self.clients.servers {
            let (db, due) = (server.destination(self.clients.name), server.retrying + seconds);
            if self.open[db] {
                let writes_both = server.routing.writes_both() && self.open[db.other()];
                writes[db] += rate
                    * due
                    * if writes_both {
                        self.system.second_write_fails
                    } else {
                        1.0
                    };
                server.retrying = 0.0;
            } else {
                server.retrying = due.min(RETRY_FOR.as_secs());
                self.failed += rate * (due - server.retrying);
                self.paused += seconds / SERVERS as f64;
            }
        }
        for db in [Db::Old, Db::New] {
            self.commit(db, writes[db]);
        }
    }

    fn import(&mut self, seconds: f64) {
        if !self.open[Db::New] {
            return;
        }
        let mut rows = self.left_to_import.min(self.system.import_rate * seconds);
        if self.system.import_throttled {
            rows = rows.min((THROTTLE_AT - self.backlog + self.apply_rate() * seconds).max(0.0));
        }
        self.left_to_import -= rows;
        self.commit(Db::New, rows);
    }

    fn commit(&mut self, db: Db, writes: f64) {
        if self.replicating_from == Some(db) {
            self.backlog += writes;
        } else {
            self.lacks[db.other()] += writes;
        }
    }

    fn replicate(&mut self, seconds: f64) {
        let Some(db) = self.replicating_from else { return };
        let applied = (self.backlog - self.accepting(db) * NORMAL_LAG).clamp(0.0, self.apply_rate() * seconds);
        self.backlog -= applied;
        if db == self.source && self.target_takes_writes() {
            self.late += applied;
        }
    }

    /// Dollars for the second database, which must be larger to apply writes faster, and for any proxy.
    fn hourly_price(&self) -> f64 {
        let proxy = f64::from(self.clients.any(|routing| routing == Routing::Proxy));
        if self.both_exist {
            5.0 + self.system.apply_rate / 100.0 + 2.0 * proxy
        } else {
            0.0
        }
    }

    /// The mean latency of an accepted write. Alone, 2,000 writes/s or 50,000 copied rows/s saturate a database.
    fn latency_ms(&self) -> f64 {
        let copying = self
            .lacked_before_copy
            .filter(|_| self.open[self.source])
            .map_or(0.0, |_| self.system.copy_rate);
        let headroom = (1.0 - self.system.write_rate / 2_000.0 - copying / 50_000.0).max(0.01);
        let proxy = self.clients.any(|routing| routing == Routing::Proxy);
        let dual = self.clients.any(Routing::writes_both);
        3.0 / headroom + f64::from(proxy) + 5.0 * f64::from(dual)
    }

    pub(super) fn sample(&self) -> Sample {
        let in_use = if self.target_takes_writes() || !self.both_exist {
            Some(self.source.other())
        } else {
            self.open[self.source].then_some(self.source)
        };
        Sample {
            at: self.now,
            servers: [Db::Old, Db::New].map(|db| self.clients.using(db)),
            open: self.open,
            copied: self.copied,
            replicating_from: self.replicating_from,
            backlog: self.backlog,
            uncommitted: self.transactions.iter().map(|transaction| transaction.writes).sum(),
            latency_ms: self.latency_ms(),
            late: self.late,
            lost: in_use.map_or(0.0, |db| self.lacks[db]),
            discarded: self.discarded,
            failed: self.failed,
            aborted: self.aborted,
            paused: self.paused,
            cost: self.cost,
        }
    }
}
