//! The lab's runbooks.

use crate::model::policy::Runbook;
use crate::model::policy::Side::{Source, Target};
use crate::model::policy::Step::{
    self, Block, CopyRows, DeployProxy, Disconnect, Drain, Open, PointDns, ReplicateFrom, Sleep, WaitForBacklog,
};
use crate::model::system::{Command, Script, TTL, hours};
use sim::Time;

/// A runbook whose rollback repeats the cutover in the other direction.
fn reversible(prepare: &[Step], cutover: &[Step]) -> Runbook {
    Runbook {
        prepare: prepare.into(),
        cutover: cutover.into(),
        rollback: cutover.into(),
        timeout: Time::MAX,
        on_timeout: vec![Open(Source)],
        keep_old: hours(24),
    }
}

/// The proposal, which is also the exercise's starter.
pub(crate) fn dns_change() -> Runbook {
    let cutover = [WaitForBacklog(1_000), Open(Target), PointDns(Target)];
    Runbook {
        rollback: vec![PointDns(Target)],
        ..reversible(&[ReplicateFrom(Source), CopyRows], &cutover)
    }
}

pub(crate) fn offline_copy() -> Runbook {
    reversible(
        &[],
        &[
            Block(Source),
            Drain,
            CopyRows,
            Open(Target),
            PointDns(Target),
            Sleep(TTL),
            Disconnect(Source),
        ],
    )
}

pub(crate) fn short_pause(timeout: Time) -> Runbook {
    let cutover = [
        WaitForBacklog(1_000),
        Block(Source),
        Drain,
        WaitForBacklog(0),
        ReplicateFrom(Target),
        Open(Target),
        PointDns(Target),
        Sleep(TTL),
        Disconnect(Source),
    ];
    Runbook { timeout, ..reversible(&[ReplicateFrom(Source), CopyRows], &cutover) }
}

/// Aborts open transactions instead of draining them.
pub(crate) fn pause_with_proxy(timeout: Time) -> Runbook {
    let cutover = [
        WaitForBacklog(1_000),
        Block(Source),
        Disconnect(Source),
        WaitForBacklog(0),
        ReplicateFrom(Target),
        Open(Target),
        PointDns(Target),
    ];
    Runbook { timeout, ..reversible(&[DeployProxy, ReplicateFrom(Source), CopyRows], &cutover) }
}

/// Writes to both databases, copies the rows, and then compares and repairs them.
pub(crate) fn dual_writes(repair_passes: usize) -> Script {
    let mut prepare = vec![Command::Step(Open(Target)), Command::DeployDualWrites(Source)];
    prepare.extend(vec![Command::Step(CopyRows); 1 + repair_passes]);
    let cutover = vec![Command::DeployDualWrites(Target)];
    Script { prepare, rollback: cutover.clone(), cutover, ..reversible(&[], &[]).into() }
}
