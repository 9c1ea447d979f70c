use super::*;
use crate::at_most;
use crate::report::ObjectiveResult;
use crate::verdict::Verdict;

const SOURCE: &str = "/// Checkout: it waits.\n#[test]\n#[ignore]\nfn customer_checkout() {}\n\
                      /// Billing: it counts.\n#[test]\n#[ignore]\nfn customer_billing() {}\n";
const WARNING: &str = "A customer is satisfied only if the step passes too, so check that first:\n\
                       cargo test -p migration --test step3_operate\n";

/// Both customers want at most 5.
fn report(test: &str, value: f64) -> Report {
    let test = TestId { step: "step3_operate".into(), test: test.into() };
    let result = ObjectiveResult::exact("delay", "delay", value, at_most(5.0), "", |value| value.to_string());
    let verdict = Verdict { passed: result.met, ..Verdict::pass("19-migration", &test) };
    Report { objectives: vec![result], ..verdict.into() }
}

#[test]
fn no_win_is_announced_without_knowing_that_the_step_passes() {
    for (checkout, next) in [
        (9.0, "try for Checkout"),
        (1.0, "no answer that satisfies both and passes"),
    ] {
        let reports = [report("customer_checkout", checkout), report("customer_billing", 1.0)];
        let text = both_customers(&customers::in_source(SOURCE), &reports, "migration").unwrap();
        assert!(text.starts_with(WARNING) && text.contains(next), "{text}");
        assert!(!text.contains("Your answer satisfies"), "{text}");
    }
}

#[test]
fn a_customer_that_passes_alone_gets_the_same_warning() {
    let said = |filters: &[&str], value| {
        let arguments = Vec::from_iter(["--ignored"].iter().chain(filters).map(|&filter| filter.into()));
        let report = report("customer_billing", value);
        one_customer(&customers::in_source(SOURCE), &report, &arguments, "migration")
    };
    let text = said(&["billing"], 1.0).unwrap();
    assert!(text.starts_with(WARNING) && text.contains("✓ Billing"), "{text}");
    // The failure's own message has the result.
    assert_eq!(said(&["billing"], 9.0), None);
    for both in [&[][..], &["customer_"], &["billing", "checkout"]] {
        assert_eq!(said(both, 1.0), None, "{both:?}");
    }
}

#[test]
fn the_invitation_runs_a_customer_whose_ignore_was_deleted() {
    let declared = Declared { customers: Some(Customers { view: String::new() }), ..Declared::default() };
    let invitation = |source: &str| declared.text(&[report("steady", 1.0)], source, "migration");
    assert!(invitation(SOURCE).contains("-- --ignored customer_"));
    assert!(invitation(&SOURCE.replacen("#[ignore]\n", "", 1)).contains("-- --include-ignored customer_"));
}
