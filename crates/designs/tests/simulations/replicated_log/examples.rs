//! An example shows only a failure that the policy could have avoided.

use designs::replicated_log::internal::{Entry, avoidable_loss, avoidable_timeout};
use designs::replicated_log::system::System;
use designs::replicated_log::system::schedules::{FaultKind, ScheduledFault};
use sim::{Time, secs};

#[test]
fn a_record_that_a_power_cut_erased_everywhere_is_no_example() {
    let power_cut = |broker, erased: &[u32]| Entry::Failed {
        fault: ScheduledFault { broker, kind: FaultKind::LosesPower, from: secs(35), until: secs(50) },
        erased: erased.into(),
    };
    let journal = [
        Entry::Members { leader: Some(0), isr: vec![0, 1] },
        Entry::Acknowledged { record: 0 },
        Entry::Acknowledged { record: 1 },
        power_cut(0, &[0, 1]),
        power_cut(1, &[1]),
    ]
    .map(|entry| (Time::ZERO, entry));
    assert_eq!(
        avoidable_loss(&journal, &[(0, Time::ZERO), (1, Time::ZERO)], false),
        Some(0)
    );
    assert_eq!(avoidable_loss(&journal, &[(1, Time::ZERO)], false), None);
}

#[test]
fn a_write_that_a_lone_leader_rejected_is_no_example() {
    let rejection = |at, isr_size| (secs(at), Entry::Accepts { isr_size, accepted: false });
    let journal = [rejection(1, 1), rejection(2, 1), rejection(31, 2)];
    let records = [(0, secs(0)), (1, secs(30))];
    assert_eq!(
        avoidable_timeout(&journal, &records, &System::default()),
        Some(records[1])
    );
    assert_eq!(avoidable_timeout(&journal, &records[..1], &System::default()), None);
}
