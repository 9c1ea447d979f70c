//! The operate step's feedback says only what the runs show.

use crate::reports::{seconds_behind_rows, with_example};
use designs::coast_to_coast_failover::{Action, Answer, Observation, Policy, Site, at_most, operate, secs};

type Condition = fn(&Observation) -> bool;

struct Guards {
    freezes: Condition,
    promotes: Condition,
}

impl Policy for Guards {
    fn tick(&mut self, seen: &Observation) -> Action {
        if seen.here == seen.primary && (self.freezes)(seen) {
            Action::Freeze
        } else if seen.primary == Site::East && (self.promotes)(seen) {
            Action::Promote(Site::West)
        } else {
            Action::Wait
        }
    }
}

const SOUND: Guards = Guards {
    freezes: |seen| !seen.with_majority && seen.majority_for >= secs(7),
    promotes: |seen| seen.primary_silent >= secs(15) && seen.replica_behind <= secs(40),
};

#[test]
fn a_freeze_on_the_wrong_input_is_not_taken_for_no_freeze() {
    let judge = |answer: fn() -> Answer| {
        with_example(|| {
            operate::partition()
                .run(answer)
                .stranded(at_most(8_000))
                .assert_passes()
        })
    };
    let wrong = judge(|| Box::new(Guards { freezes: |seen| seen.primary_silent >= secs(7), ..SOUND }));
    let missing = judge(|| Box::new(Guards { freezes: |_| false, ..SOUND }));
    assert_eq!(
        (wrong.misconception.as_deref(), missing.misconception.as_deref()),
        (None, Some("the_deposed_know"))
    );
    assert!(wrong.instead.contains("can still reach its own database"), "{wrong}");
    for report in [wrong, missing] {
        assert!(
            report
                .observed
                .starts_with("your policy promoted the West, but the East never froze; "),
            "{report}"
        );
        assert_eq!(report.title(), "it fails with a 43 s partition");
        assert!(
            seconds_behind_rows(&report, "now").iter().all(|lag| *lag == 0.0),
            "{report}"
        );
    }
}

#[test]
fn waiting_for_no_lag_is_described_before_any_statistics() {
    let trial = operate::databases_lost().run(|| {
        Box::new(Guards { promotes: |seen| seen.primary_silent >= secs(15) && seen.writes_behind == 0, ..SOUND })
    });
    let report = trial.write_downtime(at_most(secs(65))).report();
    assert!(
        report.observed.starts_with("your policy never promoted the West; "),
        "{report}"
    );
    assert!(
        report
            .instead
            .lines()
            .next()
            .unwrap()
            .contains("would promote a replica with no lag"),
        "{report}"
    );
}

#[test]
fn a_warning_speaks_only_for_its_own_scenario() {
    let answer = || -> Answer {
        Box::new(Guards {
            freezes: |seen| !seen.with_majority && seen.majority_for >= secs(15),
            promotes: |seen| seen.primary_silent >= secs(10),
        })
    };
    let passing = operate::partition().run(answer).stranded(at_most(8_000)).report();
    let warning = passing.warnings.concat();
    assert!(
        warning.contains("with a 43 s partition. That is within this scenario's limits"),
        "{warning}"
    );
    let failing = operate::long_partition()
        .run(answer)
        .both_coasts(at_most(secs(1)))
        .report();
    assert!(!failing.passed && failing.warnings.is_empty(), "{failing}");
}

#[test]
fn a_tolerated_split_brain_gets_the_same_warning_in_every_scenario() {
    let answer = || -> Answer {
        Box::new(Guards {
            freezes: |seen| !seen.with_majority && seen.majority_for >= secs(10),
            promotes: |seen| seen.primary_silent >= secs(10),
        })
    };
    let [first, second] = [operate::partition(), operate::long_partition()]
        .map(|scenario| scenario.run(answer).both_coasts(at_most(secs(1))).report().warnings);
    assert!(first.concat().contains("Up to 1 s is allowed"), "{first:?}");
    assert_eq!(first, second);
}

#[test]
fn a_freeze_before_the_partition_is_not_blamed_on_it() {
    let trial = operate::short_partition().run(|| Box::new(Guards { freezes: |_| true, ..SOUND }));
    let report = trial.write_downtime(at_most(secs(2))).report();
    assert!(report.title().ends_with("fails even without a fault"), "{report}");
}

#[test]
fn runs_in_which_writes_never_resume_are_counted() {
    let report = |answer| {
        operate::databases_lost()
            .run(answer)
            .write_downtime(at_most(secs(1)))
            .report()
    };
    let stuck = report(|| Box::new(Guards { promotes: |_| false, ..SOUND }));
    let count = format!("; all {} runs ended with writes still failing", stuck.runs);
    assert!(
        stuck.observed.contains("of write downtime") && stuck.observed.ends_with(&count),
        "{stuck}"
    );
    assert_eq!(report(|| Box::new(SOUND)).objectives[0].unfinished, None);
}
