//! Isolates checks in a Linux network namespace where possible, which prevents port conflicts and outside access.

use std::env;
use std::os::unix::process::CommandExt;
use std::process::{Command, Stdio};

/// Set in the environment of the process inside the namespace.
const INSIDE: &str = "DSR_REALITY_INSIDE";

/// Which network the servers talk over.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Network {
    /// A private loopback interface, which disappears with its last process.
    Private,
    /// This machine's loopback, on free ports.
    Shared,
}

impl Network {
    /// Re-executes this program in a new namespace. Returns only if that is impossible or has already happened.
    pub(crate) fn enter() -> Network {
        if env::var_os(INSIDE).is_some() {
            return Network::Private;
        }
        let Some(flags) = Network::allowed() else {
            return Network::Shared;
        };
        let Ok(program) = env::current_exe() else {
            return Network::Shared;
        };
        // `exec` returns only on failure, in which case we use the shared loopback.
        let _ = Command::new("unshare")
            .args(flags)
            .args(["sh", "-c", r#"ip link set lo up && exec "$0" "$@""#])
            .arg(program)
            .args(env::args_os().skip(1))
            .env(INSIDE, "1")
            .exec();
        Network::Shared
    }

    /// Returns the `unshare` flags that work on this machine, if any.
    fn allowed() -> Option<&'static [&'static str]> {
        // The IPC namespace releases leaked shared memory. A non-root user also needs a user namespace, which keeps the
        // uid and allows configuring `lo`.
        let flags: &[&str] = match rustix::process::geteuid().is_root() {
            true => &["--net", "--ipc"],
            false => &["--user", "--map-current-user", "--keep-caps", "--net", "--ipc"],
        };
        let tried = Command::new("unshare")
            .args(flags)
            .args(["ip", "link", "set", "lo", "up"])
            .stdin(Stdio::null())
            .stdout(Stdio::null())
            .stderr(Stdio::null())
            .status();
        tried.is_ok_and(|status| status.success()).then_some(flags)
    }

    /// A description for display.
    pub(crate) fn words(self) -> &'static str {
        match self {
            Network::Private => {
                "private namespace (ports cannot conflict, and the servers are unreachable from outside)"
            }
            Network::Shared => {
                "free ports on the loopback interface (a private network namespace is not available here)"
            }
        }
    }

    /// Reports which network is available without entering it.
    pub(crate) fn possible() -> Network {
        match Network::allowed() {
            Some(_) => Network::Private,
            None => Network::Shared,
        }
    }
}
