//! What the lab shows first, and what the worksheet asks of its runs.

use crate::lab::{Answer, ByName, Front, Scene, Seen};

/// What a reader chooses from, and what the figures call them.
pub(super) const RULE_NAMES: [&str; 4] = ["FIFO", "LIFO", "FIFO, discard expired", "LIFO, discard expired"];

const ORDINARY: &[(&str, &str)] = &[("outage", "0"), ("run_lasts", "100")];

/// What the worksheet asks.
pub(super) static ANSWERS: [Answer; 6] = [
    Answer::fact("vain_share", &[], "vain_chosen"),
    Answer::fact("ordinary_p99", ORDINARY, "p99_chosen"),
    Answer::fact("drained", &[], "drained_chosen"),
    Answer::fact("longest_invoice", &[], "longest_other"),
    Answer::fact("looked", &[("against", "newest-useful")], "drained_other"),
    Answer::fact("left", &[("again", "yes"), ("outage", "15")], "left_chosen"),
];

pub(super) static FRONT: Front = Front {
    headline_fact: "in_time_chosen",
    headline_text: |_| "of notifications are on time (counting from minute 10)",
    chart: "in_time",
    summary: how,
    policy_knobs: &["rule", "against"],
    main_knobs: &["outage", "useful"],
    conditional_knobs: |run| vec![("spare", run.any(&["rule", "against"], &[2.0, 3.0]))],
    scenes: &[
        Scene::new("steady state", ORDINARY).formerly("an-ordinary-day"),
        Scene::new("30-minute outage", &[]).formerly("half-an-hour-without-workers"),
        Scene::new("one-hour TTL", &[("useful", "60")]).formerly("notices-of-use-for-an-hour"),
        Scene::new("traffic spike", &[("outage", "0"), ("rush", "1.5")]).formerly("more-than-they-can-send"),
        Scene::new("customers retry", &[("again", "yes"), ("outage", "15")]).formerly("who-gets-nothing-asks-again"),
    ],
    ..Front::DEFAULT
};

fn how(run: &Seen<'_>) -> String {
    let [chosen, other] = ["rule", "against"].map(|key| RULE_NAMES[run.at(key) as usize]);
    format!(
        "{} of invoices are sent within 2 hours with “{chosen}”, and {} with “{other}”.",
        run.text("soon_chosen"),
        run.text("soon_other")
    )
}
