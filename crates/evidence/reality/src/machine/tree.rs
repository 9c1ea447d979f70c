//! Stops or kills a process with all its descendants.
//!
//! Signalling a process group isn't enough, because the children of PostgreSQL and Erlang start sessions of their own.

use rustix::process::{Pid, Signal, kill_process};
use std::fs;
use std::process::Command;
use std::thread;
use std::time::{Duration, Instant};

/// Processes that are listed before a workload, so that they can all be stopped straight after its last write.
///
/// Without `/proc`, listing runs `pgrep` for each process, which would give a background writer time to catch up.
#[derive(Debug)]
pub(crate) struct Processes {
    roots: Vec<Pid>,
    /// The roots and any descendants found so far, with parents before their children.
    listed: Vec<Pid>,
}

impl Processes {
    pub(super) fn of(roots: Vec<Pid>) -> Processes {
        // An id that is listed early can be reused, so take that risk only where listing is slow.
        if roots.iter().all(|root| proc_lists_children(*root)) {
            return Processes { listed: roots.clone(), roots };
        }
        Processes::list(roots)
    }

    fn list(roots: Vec<Pid>) -> Processes {
        let mut listed = Vec::new();
        let mut pending = roots.clone();
        while let Some(process) = pending.pop() {
            listed.push(process);
            pending.extend(children(process));
        }
        Processes { roots, listed }
    }

    /// Sends SIGSTOP to the listed processes, and then to any descendants that have started since.
    pub(crate) fn freeze(self) {
        self.freeze_with(stop);
    }

    fn freeze_with(self, stop_tree: impl Fn(Pid) -> Vec<Pid>) {
        for process in &self.listed {
            let _ = kill_process(*process, Signal::STOP);
        }
        let current: Vec<Pid> = self.roots.into_iter().flat_map(stop_tree).collect();
        // If a listed process has exited, another program may have its id now.
        for process in self.listed.iter().filter(|process| !current.contains(process)) {
            let _ = kill_process(*process, Signal::CONT);
        }
    }
}

/// Sends SIGSTOP to `root` and its descendants, and returns them with parents before their children.
///
/// Each parent is stopped before its children are listed. It can't reap them then, so their ids can't be reused.
pub(super) fn stop(root: Pid) -> Vec<Pid> {
    let mut stopped = Vec::new();
    // A process may have been forking when the signal was sent, so repeat until nothing changes.
    loop {
        let before = std::mem::take(&mut stopped);
        stop_from(root, &mut stopped);
        if stopped == before {
            return stopped;
        }
    }
}

fn stop_from(parent: Pid, stopped: &mut Vec<Pid>) {
    if kill_process(parent, Signal::STOP).is_ok() {
        stopped.push(parent);
        for child in children(parent) {
            stop_from(child, stopped);
        }
    }
}

/// Sends SIGKILL to `roots` and their descendants, and waits up to 20 s for them to exit.
pub(super) fn kill(roots: &[Pid]) {
    // Stop them first, so that none can react to another's death by saving its data.
    let all: Vec<Pid> = roots.iter().flat_map(|root| stop(*root)).collect();
    for process in all.iter().rev() {
        let _ = kill_process(*process, Signal::KILL);
    }
    let started = Instant::now();
    while any_alive(&all) && started.elapsed() < Duration::from_secs(20) {
        thread::sleep(Duration::from_millis(10));
    }
}

/// The members of a process group.
pub(super) fn members(group: Pid) -> Vec<Pid> {
    pgrep("-g", group)
}

fn proc_lists_children(parent: Pid) -> bool {
    fs::metadata(format!("/proc/{parent}/task/{parent}/children")).is_ok()
}

fn children(parent: Pid) -> Vec<Pid> {
    let threads = format!("/proc/{parent}/task");
    // Linux lists them in microseconds, without starting a program.
    if !proc_lists_children(parent) {
        return pgrep("-P", parent);
    }
    let threads = fs::read_dir(threads).into_iter().flatten().flatten();
    threads
        .flat_map(|thread| parse(&fs::read(thread.path().join("children")).unwrap_or_default()))
        .collect()
}

fn pgrep(flag: &str, id: Pid) -> Vec<Pid> {
    let found = Command::new("pgrep").args([flag, &id.to_string()]).output();
    found.map(|found| parse(&found.stdout)).unwrap_or_default()
}

fn parse(ids: &[u8]) -> Vec<Pid> {
    String::from_utf8_lossy(ids)
        .split_whitespace()
        .filter_map(|id| Pid::from_raw(id.parse().ok()?))
        .collect()
}

/// Whether any of the processes exists and is not a zombie.
fn any_alive(processes: &[Pid]) -> bool {
    let ids: Vec<String> = processes.iter().map(Pid::to_string).collect();
    let states = Command::new("ps").args(["-o", "stat=", "-p", &ids.join(",")]).output();
    states.is_ok_and(|states| {
        let states = String::from_utf8_lossy(&states.stdout);
        states.split_whitespace().any(|state| !state.starts_with('Z'))
    })
}

#[cfg(all(test, target_os = "linux"))]
mod tests {
    use super::*;
    use std::io::{BufRead, BufReader, Write};
    use std::process::{Child, Stdio};

    /// A shell that starts children on request, and is killed with them on drop.
    struct Parent(Child);

    impl Parent {
        fn start() -> Parent {
            Parent(
                Command::new("sh")
                    .stdin(Stdio::piped())
                    .stdout(Stdio::piped())
                    .spawn()
                    .unwrap(),
            )
        }

        fn id(&self) -> Pid {
            Pid::from_child(&self.0)
        }

        /// Runs a command that prints a process id.
        fn run(&mut self, command: &str) -> Pid {
            writeln!(self.0.stdin.as_mut().unwrap(), "{command}").unwrap();
            let mut line = String::new();
            BufReader::new(self.0.stdout.as_mut().unwrap())
                .read_line(&mut line)
                .unwrap();
            parse(line.as_bytes())[0]
        }
    }

    impl Drop for Parent {
        fn drop(&mut self) {
            kill(&[self.id()]);
            let _ = self.0.wait();
        }
    }

    const SLEEPING: &str = "S (sleeping)";
    const STOPPED: &str = "T (stopped)";

    /// Polls, because signals are delivered asynchronously.
    fn wait_until(process: Pid, state: &str) {
        let started = Instant::now();
        while !fs::read_to_string(format!("/proc/{process}/status"))
            .unwrap()
            .contains(state)
        {
            assert!(started.elapsed() < Duration::from_secs(20), "{process} is not {state}");
            thread::sleep(Duration::from_millis(1));
        }
    }

    #[test]
    fn freezes_every_listed_process_before_it_looks_for_newer_ones() {
        let (mut first, mut second) = (Parent::start(), Parent::start());
        let child = first.run("sleep 60 & echo $!");
        let grandchild = second.run("sh -c 'sleep 60 & echo $!; wait' &");
        let processes = Processes::list(vec![first.id(), second.id()]);
        let newer = first.run("sleep 60 & echo $!");

        processes.freeze_with(|root| {
            for process in [first.id(), second.id(), child, grandchild] {
                wait_until(process, STOPPED);
            }
            stop(root)
        });
        for process in [child, grandchild, newer] {
            wait_until(process, STOPPED);
        }
    }

    #[test]
    fn resumes_another_program_that_has_reused_a_listed_id() {
        let (server, bystander) = (Parent::start(), Parent::start());
        let mut processes = Processes::list(vec![server.id()]);
        processes.listed.push(bystander.id());

        processes.freeze();
        wait_until(server.id(), STOPPED);
        wait_until(bystander.id(), SLEEPING);
    }

    #[test]
    fn kills_a_child_that_has_left_the_group_and_spares_other_processes() {
        let mut bystander = Command::new("sleep").arg("60").spawn().unwrap();
        let mut parent = Command::new("sh")
            .args(["-c", "setsid sh -c 'echo $$; exec sleep 60' & wait"])
            .stdout(Stdio::piped())
            .spawn()
            .unwrap();
        let mut line = String::new();
        let mut output = BufReader::new(parent.stdout.take().unwrap());
        output.read_line(&mut line).unwrap();
        let (root, child) = (Pid::from_child(&parent), parse(line.as_bytes())[0]);

        assert_eq!(stop(root), [root, child]);
        kill(&[root]);
        parent.wait().unwrap();
        assert!(!any_alive(&[child]));
        assert!(bystander.try_wait().unwrap().is_none());
        bystander.kill().unwrap();
        bystander.wait().unwrap();
    }
}
