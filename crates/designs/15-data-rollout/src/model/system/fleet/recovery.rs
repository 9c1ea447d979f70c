//! How machines recover: through the kill switch, a rollback or manual repair.

use super::{Fleet, LOAD_TIMEOUT, Machine, REPAIR_DONE, START, State, tag};
use crate::model::system::{Load, STORE, hours};
use sim::{Cx, Time};

impl Fleet {
    /// The on-call engineer activates the kill switch, unless it is already active or the change is gone.
    pub(super) fn respond_to_page(&mut self, cx: &mut Cx<Load>) {
        if self.outcome.frozen_at.is_none() && self.exposed > 0 {
            self.stop(cx.now(), false);
            self.activate_kill_switch(cx);
        }
    }

    /// Reverts every machine to its last known good data.
    pub(super) fn activate_kill_switch(&mut self, cx: &mut Cx<Load>) {
        let now = cx.now();
        self.outcome.frozen_at = Some(now);
        for machine in 0..self.machines.len() {
            let m = self.machines[machine];
            match m.state {
                _ if m.ignores_kill_switch => self.request_repair(machine, cx),
                State::Up | State::Broken => self.drop_change(machine),
                State::Looping => {
                    self.machines[machine].state = State::Waiting;
                    let wait = self.until_next_start(m.crashed_at, now);
                    cx.set_timer(wait, tag(START, machine, 0));
                }
                State::Waiting | State::Loading => {}
            }
        }
    }

    /// The time until the next restart of a machine that has been in a crash loop since `since`.
    pub(crate) fn until_next_start(&mut self, since: Time, now: Time) -> Time {
        let period = self.system.restart_interval;
        let elapsed = Time::ZERO + (now - since);
        let left = period * elapsed.as_ns().div_ceil(period.as_ns().max(1)).max(1) - elapsed;
        self.with_jitter(left)
    }

    /// Applies the restart jitter to a wait.
    fn with_jitter(&mut self, wait: Time) -> Time {
        let jitter = self.system.jitter;
        let random = self.jitter_rng.unit();
        if jitter == 0.0 {
            return wait;
        }
        wait.scale(1.0 - jitter) + self.system.restart_interval.scale(2.0 * random * jitter)
    }

    /// Completes a rollback. Running machines take the old data, but crashed ones need manual repair.
    pub(super) fn finish_rollback(&mut self, cx: &mut Cx<Load>) {
        for machine in 0..self.machines.len() {
            match self.machines[machine].state {
                State::Looping => self.request_repair(machine, cx),
                State::Up | State::Broken => self.drop_change(machine),
                State::Waiting | State::Loading => {}
            }
        }
    }

    fn request_repair(&mut self, machine: usize, cx: &mut Cx<Load>) {
        if self.machines[machine].updated {
            self.repair_queue.push(machine);
            self.start_next_repair(cx);
        }
    }

    fn start_next_repair(&mut self, cx: &mut Cx<Load>) {
        if !self.repair_queue.is_empty() && !self.repairing && self.system.repairs_per_hour > 0 {
            self.repairing = true;
            cx.set_timer(
                hours(1) / u64::from(self.system.repairs_per_hour),
                tag(REPAIR_DONE, 0, 0),
            );
        }
    }

    /// Completes one manual repair.
    pub(super) fn finish_repair(&mut self, cx: &mut Cx<Load>) {
        self.repairing = false;
        // Repair in FIFO order, skipping machines that the kill switch has recovered in the meantime.
        while !self.repair_queue.is_empty() {
            let machine = self.repair_queue.remove(0);
            let m = self.machines[machine];
            if !m.updated || matches!(m.state, State::Waiting | State::Loading) {
                continue;
            }
            self.outcome.manual_repairs += 1;
            self.drop_change(machine);
            if m.state == State::Looping {
                self.machines[machine].state = State::Waiting;
                self.restart(machine, cx);
            }
            break;
        }
        self.start_next_repair(cx);
    }

    /// Restarts a machine, which requests its data.
    pub(super) fn restart(&mut self, machine: usize, cx: &mut Cx<Load>) {
        if !matches!(self.machines[machine].state, State::Waiting | State::Broken) {
            return;
        }
        // A machine checks the kill switch before it reads its data.
        if self.outcome.frozen_at.is_some() && !self.machines[machine].ignores_kill_switch {
            self.drop_change(machine);
        }
        let m = &mut self.machines[machine];
        m.state = State::Loading;
        m.start += 1;
        let start = m.start;
        self.outcome.loads += u32::from(m.crashed_by_change);
        cx.send(STORE, Load { machine: machine as u32, start });
        cx.set_timer(self.system.load_timeout, tag(LOAD_TIMEOUT, machine, start));
    }

    /// The machine, if it is still waiting for the data that it requested on this restart.
    fn loading(&mut self, machine: usize, start: u32) -> Option<&mut Machine> {
        let m = &mut self.machines[machine];
        (m.state == State::Loading && m.start == start).then_some(m)
    }

    /// Handles the arrival of a machine's data.
    pub(super) fn loaded(&mut self, machine: usize, start: u32, now: Time) {
        let Some(m) = self.loading(machine, start) else { return };
        let Machine { crashed_by_change, updated, .. } = *m;
        (m.state, m.crashed_by_change) = (State::Up, false);
        if crashed_by_change {
            self.down_by_change -= 1;
            self.outcome.recovered += 1;
        }
        if updated {
            if self.crash_at(machine) <= now {
                self.goes_down(machine, now);
            } else {
                *self.running_peers(machine) += 1;
            }
        }
    }

    /// Handles a load timeout by scheduling the machine's next restart.
    pub(super) fn load_timed_out(&mut self, machine: usize, start: u32, cx: &mut Cx<Load>) {
        let Some(m) = self.loading(machine, start) else { return };
        m.state = State::Waiting;
        let rest = self.system.restart_interval - self.system.load_timeout;
        let wait = self.with_jitter(rest);
        cx.set_timer(wait, tag(START, machine, 0));
    }
}
