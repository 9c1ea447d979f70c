use super::*;
use crate::verdict::{TestId, Verdict};
use crate::{at_least, at_most};

const SOURCE: &str = "#[test]\nfn recovers_when_a_customer_retries() {}\n\
                      /// Checkout: an error\n/// loses a sale.\n#[test]\n#[ignore]\nfn customer_checkout() {}\n\
                      /// Finance: it pays for each call.\n#[test]\nfn customer_finance() {}\n";

fn reports((served, retries): (f64, f64)) -> [Report; 2] {
    let percent = |value| format!("{value}%");
    [
        ("checkout", "success rate", served, at_least(97.0)),
        ("finance", "retry rate", retries, at_most(9.0)),
    ]
    .map(|(customer, name, value, bound)| {
        let test = TestId { step: "step4_operate".into(), test: format!("{PREFIX}{customer}") };
        let objectives = vec![ObjectiveResult::exact(name, name, value, bound, "%", percent)];
        Report { objectives, ..Verdict::pass("04-retry-storm", &test).into() }
    })
}

fn after_changing(from: (f64, f64), to: (f64, f64)) -> Summary {
    let customers = in_source(SOURCE);
    let first = summarise(&customers, &reports(from), &[]).unwrap().rows;
    summarise(&customers, &reports(to), &first.map(|row| row.score)).unwrap()
}

#[test]
fn a_customer_is_known_by_its_tests_name_even_if_it_is_not_ignored() {
    let customers = in_source(SOURCE);
    assert_eq!(
        Vec::from_iter(customers.iter().map(|c| &c.name)),
        ["Checkout", "Finance"]
    );
    assert_eq!(customers[0].reason, "an error loses a sale.");
}

#[test]
fn the_learner_is_asked_for_the_first_customer_that_they_missed() {
    for (from, to, asked) in [
        ((86.0, 8.0), (86.0, 8.0), "Checkout"),
        ((99.0, 24.0), (99.0, 24.0), "Finance"),
        ((88.0, 10.0), (88.0, 10.0), "Checkout"),
        // The easy customer doesn't end the exercise, and missing both doesn't change the goal.
        ((88.0, 10.0), (86.0, 8.0), "Checkout"),
        ((99.0, 24.0), (88.0, 10.0), "Finance"),
        ((99.0, 8.0), (99.0, 24.0), "Finance"),
    ] {
        assert_eq!(after_changing(from, to).asked.unwrap(), asked, "{from:?} to {to:?}");
    }
}

#[test]
fn a_win_shows_a_loss_only_if_there_was_one() {
    for (from, to, ending) in [
        (
            (86.0, 8.0),
            (99.0, 24.0),
            "86% to 99%. Finance pays for it: retry rate went from 8% to 24%.",
        ),
        (
            (99.0, 24.0),
            (86.0, 8.0),
            "24% to 8%. Checkout pays for it: success rate went from 99% to 86%.",
        ),
        (
            (90.0, 30.0),
            (99.0, 24.0),
            "Finance is still not satisfied: retry rate went from 30% to 24%.",
        ),
        (
            (90.0, 24.0),
            (99.0, 24.0),
            "Finance is still not satisfied: retry rate stayed at 24%.",
        ),
        (
            (86.0, 8.0),
            (99.0, 8.0),
            "satisfies both customers, which none of ours does.",
        ),
    ] {
        let Summary { asked, outcome, .. } = after_changing(from, to);
        assert!(asked.is_none() && outcome.ends_with(ending), "{outcome}");
    }
}

#[test]
fn a_customer_gets_the_figure_that_the_price_quotes_unless_that_contradicts_the_verdict() {
    for (in_the_step, shown) in [(96.7, "96.7%"), (97.1, "96.9%")] {
        let [mut step, _] = reports((in_the_step, 8.0));
        step.verdict.test = "helps_while_errors_persist".into();
        let all = [&reports((96.9, 8.0))[..], &[step]].concat();
        assert_eq!(Row::of(&in_source(SOURCE)[0], &all).unwrap().gets, shown);
    }
}
