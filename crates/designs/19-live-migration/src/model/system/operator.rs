//! Follows a runbook: its steps, timeouts and attempts, and then the rollback or the deletion of the old database.

use super::cluster::Cluster;
use super::{
    BETWEEN_ATTEMPTS, CONNECTION_LIFETIME, Command, DEPLOY_DURATION, Db, Ending, Entry, Event, HORIZON, IMPORT_ROWS,
    MAX_ATTEMPTS, Outcome, Part, ROWS, Routing, SERVERS, STEP_DURATION, Script, System, TTL,
};
use crate::model::policy::{Side, Step};
use sim::{Cx, Health, Id, NodeView, Time};
use std::collections::VecDeque;

/// Something that remains to be done.
#[derive(Clone, Copy)]
enum Task {
    /// Starts the cutover, or the rollback once that has been ordered.
    Attempt,
    Begin(Part, Command),
    Finish(Part),
    Sleep(Time),
    UpgradeServer(usize, Routing),
    FinishCopy,
    OrderRollback,
    DeleteSource,
    End(Ending),
}

/// What must happen before the next task.
#[derive(Clone, Copy)]
enum Wait {
    Until(Time),
    DrainedAt(Time),
    Backlog(u64),
}

pub(crate) struct Operator {
    pub(super) outcome: Outcome,
    pub(super) cluster: Cluster,
    script: Script,
    now: Time,
    tasks: VecDeque<Task>,
    wait: Wait,
    attempts: u32,
    switch_has_begun: bool,
    times_out_at: Time,
    stuck_at: Time,
}

impl Operator {
    pub(super) fn new(system: &System, script: Script) -> Operator {
        let cluster = Cluster::new(system);
        let mut operator = Operator {
            outcome: Outcome { samples: vec![cluster.sample()], log: Vec::new(), ending: None },
            cluster,
            script,
            now: Time::ZERO,
            tasks: VecDeque::new(),
            wait: Wait::Until(Time::ZERO),
            attempts: 0,
            switch_has_begun: false,
            times_out_at: Time::MAX,
            stuck_at: HORIZON,
        };
        operator.start_part(Part::Prepare);
        operator
    }

    /// Does everything that is due, and returns when to look again, or `None` once the run has ended.
    fn act(&mut self) -> Option<Time> {
        while self.outcome.ending.is_none() {
            let (ready_at, deadline) = match self.wait {
                Wait::Until(time) => (time, Time::MAX),
                Wait::DrainedAt(time) => (time, self.times_out_at),
                Wait::Backlog(limit) => (self.cluster.backlog_within_at(limit as f64), self.times_out_at),
            };
            if ready_at <= self.now {
                self.sleep(Time::ZERO);
                let task = self.tasks.pop_front().expect("the last task ends the run");
                self.perform(task);
            } else if deadline <= self.now {
                self.log(Event::TimedOut);
                self.start_part(Part::OnTimeout);
            } else if self.stuck_at <= self.now {
                self.outcome.ending = Some(Ending::Stuck);
            } else {
                return Some(ready_at.min(deadline).min(self.stuck_at));
            }
        }
        None
    }

    fn log(&mut self, event: Event) {
        self.outcome
            .log
            .push(Entry { at: self.now, source: self.cluster.source, event });
    }

    fn sleep(&mut self, duration: Time) {
        self.wait = Wait::Until(self.now + duration);
    }

    /// Abandons whatever remained to be done.
    fn start_part(&mut self, part: Part) {
        let commands = self.script.commands(part).iter();
        self.tasks = commands
            .map(|command| Task::Begin(part, *command))
            .chain([Task::Finish(part)])
            .collect();
        self.times_out_at = Time::MAX;
        self.sleep(Time::ZERO);
    }

    fn perform(&mut self, task: Task) {
        match task {
            Task::Attempt => {
                self.attempts += 1;
                self.start_part([Part::Cutover, Part::Rollback][self.cluster.source]);
            }
            Task::Begin(part, command) => self.begin(part, command),
            Task::Finish(part) => self.finish(part),
            Task::Sleep(duration) => self.sleep(duration),
            Task::UpgradeServer(number, routing) => self.cluster.clients.servers[number].routing = routing,
            Task::FinishCopy => self.cluster.finish_copy(),
            Task::OrderRollback => {
                (self.cluster.source, self.cluster.left_to_import) = (Db::New, 0.0);
                (self.attempts, self.switch_has_begun, self.stuck_at) = (0, false, self.now + HORIZON);
                self.log(Event::RollbackOrdered);
            }
            Task::DeleteSource => {
                self.cluster.delete_source();
                self.log(Event::Deleted);
            }
            Task::End(ending) => self.outcome.ending = Some(ending),
        }
    }

    fn finish(&mut self, part: Part) {
        self.log(Event::Finished(part));
        if matches!(part, Part::Cutover | Part::Rollback) {
            self.stuck_at = Time::MAX;
        }
        if part == Part::Cutover && self.cluster.system.import_rate > 0.0 {
            self.cluster.left_to_import = IMPORT_ROWS;
        }
        // Long enough for every connection to move, if it ever will.
        let settle = Task::Sleep(CONNECTION_LIFETIME + TTL);
        let keep = self.script.keep_old;
        let delete_old = |ending| vec![Task::Sleep(keep), Task::DeleteSource, settle, Task::End(ending)];
        self.tasks.extend(match (part, self.cluster.system.rollback_after) {
            (Part::Prepare, _) => vec![Task::Attempt],
            (Part::OnTimeout, _) if self.attempts == MAX_ATTEMPTS => vec![Task::End(Ending::GaveUp)],
            (Part::OnTimeout, _) => vec![Task::Sleep(BETWEEN_ATTEMPTS), Task::Attempt],
            (Part::Cutover, None) => delete_old(Ending::Completed),
            (Part::Cutover, Some(after)) if after > keep => delete_old(Ending::NoWayBack),
            (Part::Cutover, Some(after)) => vec![Task::Sleep(after), Task::OrderRollback, Task::Attempt],
            (Part::Rollback, _) => vec![settle, Task::End(Ending::Completed)],
        });
    }

    fn begin(&mut self, part: Part, command: Command) {
        let blocks_source = command == Command::Step(Step::Block(Side::Source));
        let moves_clients = matches!(
            command,
            Command::Step(Step::PointDns(Side::Target)) | Command::DeployDualWrites(Side::Target)
        );
        let begins_switch = (blocks_source || moves_clients) && !self.switch_has_begun;
        if begins_switch {
            self.switch_has_begun = true;
            self.log(Event::SwitchBegan);
        }
        // A rehearsal or an early DNS change must not use up the fault before the pause that matters.
        let begins_pause = blocks_source && self.cluster.open[self.cluster.source];
        if (begins_switch || (begins_pause && self.attempts <= 1)) && self.cluster.start_fault() {
            self.log(Event::FaultBegan);
        }
        if blocks_source && matches!(part, Part::Cutover | Part::Rollback) {
            self.times_out_at = self.times_out_at.min(self.now + self.script.timeout);
        }
        self.log(Event::Began(part, command));
        match command {
            Command::Step(step) => self.run_step(step),
            Command::DeployDualWrites(first) => self.deploy(Routing::DualWrite(self.cluster.source.resolve(first))),
        }
    }

    /// A step takes effect as it begins.
    fn run_step(&mut self, step: Step) {
        let source = self.cluster.source;
        self.sleep(STEP_DURATION);
        match step {
            Step::Block(side) => self.cluster.block(source.resolve(side)),
            Step::Open(side) => self.cluster.open[source.resolve(side)] = true,
            Step::Disconnect(side) => self.cluster.disconnect(source.resolve(side)),
            Step::PointDns(side) => self.cluster.clients.point_dns(source.resolve(side), self.now),
            Step::ReplicateFrom(side) => self.cluster.replicate_from(Some(source.resolve(side))),
            Step::Drain => self.wait = Wait::DrainedAt(self.cluster.drained_at()),
            Step::WaitForBacklog(limit) => self.wait = Wait::Backlog(limit),
            Step::Sleep(duration) => self.sleep(duration),
            Step::DeployProxy => self.deploy(Routing::Proxy),
            Step::CopyRows => {
                self.cluster.start_copy();
                self.wait = Wait::Until(self.cluster.time_to_process(ROWS, self.cluster.system.copy_rate));
                self.tasks.push_front(Task::FinishCopy);
            }
        }
    }

    fn deploy(&mut self, routing: Routing) {
        self.sleep(Time::ZERO);
        for number in (0..SERVERS as usize).rev() {
            self.tasks.push_front(Task::UpgradeServer(number, routing));
            self.tasks.push_front(Task::Sleep(DEPLOY_DURATION / SERVERS));
        }
    }
}

impl sim::Node for Operator {
    type Msg = ();

    fn start(&mut self, cx: &mut Cx<'_, ()>) {
        cx.set_timer(Time::ZERO, 0);
    }

    fn message(&mut self, _: Id, _: (), _: &mut Cx<'_, ()>) {}

    fn timer(&mut self, _: u64, cx: &mut Cx<'_, ()>) {
        self.now = cx.now();
        self.cluster.advance_to(self.now);
        if let Some(next) = self.act() {
            cx.set_timer(next.min(self.cluster.next_change()) - self.now, 0);
        }
        self.outcome.samples.push(self.cluster.sample());
    }

    fn look(&self, _: Time) -> NodeView {
        let sample = self.outcome.latest();
        let member = |db: Db| {
            // A blocked database that nobody uses isn't failing anyone.
            let rejects_writes = sample.writing_to(db) < sample.servers[db];
            let health = if rejects_writes { Health::Failing } else { Health::Well };
            (sample.servers[db] as usize, health)
        };
        let members = [Db::Old, Db::New].map(member).into();
        NodeView { kind: "database", doing: "connected", members, ..NodeView::of::<Operator>() }
    }
}
