//! Answers pass after an editor has rewritten their imports or added attributes.

use crate::{first_outcome, verdict};

const RUNBOOK: &str = "
fn switch() -> Vec<Step> {
    vec![
        WaitForBacklog(500), Block(Source), Drain, WaitForBacklog(0),
        ReplicateFrom(Target), Open(Target), PointDns(Target),
        Sleep(secs(5)), Disconnect(Source),
    ]
}

pub fn answer() -> Runbook {
    Runbook {
        prepare: vec![ReplicateFrom(Source), CopyRows],
        cutover: switch(),
        rollback: switch(),
        timeout: secs(9),
        on_timeout: vec![Open(Source)],
        keep_old: hours(24),
    }
}";

#[test]
fn a_runbook_passes_with_self_in_its_imports_or_with_rustfmt_skip() {
    for start in [
        "use designs::live_migration::{Runbook, Side::*, Step::{self, *}, hours, secs};",
        "use designs::live_migration::{Runbook, Side::*, Step, Step::*, hours, secs}; #[rustfmt::skip]",
        "use Step::*; use crate::step3_operate::Side::*; use ::designs::live_migration::{self, *};",
    ] {
        let outcome = first_outcome("19/operate", &format!("{start}{RUNBOOK}"));
        assert!(verdict(&outcome).passed, "{start}: {}", outcome.verdict);
    }
}
