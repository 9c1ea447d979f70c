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

#[test]
fn a_figure_beyond_the_limit_does_not_replace_one_that_is_exactly_on_it() {
    let [_, mut step] = reports((99.0, 9.5));
    step.verdict.test = "helps_while_errors_persist".into();
    let all = [&reports((99.0, 9.0))[..], &[step]].concat();
    assert_eq!(Row::of(&in_source(SOURCE)[1], &all).unwrap().gets, "9%");
}

#[test]
fn an_answer_that_panics_has_no_result() {
    let mut reports = reports((99.0, 8.0));
    reports[0].objectives = vec![ObjectiveResult::rule("panics", true)];
    assert_eq!(summarise(&in_source(SOURCE), &reports, &[]), None);
}

#[test]
fn a_unit_that_the_measure_names_is_not_repeated() {
    let row = |name: &str, unit: &str, value: f64, limit: f64| {
        let text = |value| format!("{value} {}", if value == 1.0 { &unit[..unit.len() - 1] } else { unit });
        let mut reports = reports((99.0, 8.0));
        reports[1].objectives = vec![ObjectiveResult::exact("key", name, value, at_most(limit), unit, text)];
        Row::of(&in_source(SOURCE)[1], &reports).unwrap()
    };
    let writes = |value, limit| row("failed writes", "writes", value, limit);
    assert_eq!(writes(120.0, 0.0).wants, "Wants no failed writes.");
    assert_eq!(writes(120.0, 5.0).wants, "Wants failed writes to be at most 5.");
    assert_eq!(
        writes(120.0, 0.0).change_from(&writes(1.0, 0.0).score),
        "failed writes went from 1 to 120"
    );
    assert_eq!(
        row("delay beyond 5 s", "s", 9.0, 2.0).wants,
        "Wants delay beyond 5 s to be at most 2 s."
    );
}
