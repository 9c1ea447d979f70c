//! What the lab shows first, and what the worksheet asks of its runs.

use crate::lab::{Answer, ByName, Front, Scene, Seen};

/// What a reader chooses from, and what the figures call them.
pub(super) const RULE_NAMES: [&str; 4] = [
    "no coalescing",
    "coalescing only",
    "coalescing with a limit",
    "no coalescing, delete on error",
];

const ORDINARY: &[(&str, &str)] = &[("emptied", "0")];
/// Every node is empty, for as long as it takes.
const ALL: &[(&str, &str)] = &[("emptied", "20"), ("run_lasts", "200")];

/// What the worksheet asks, but for the first second: it differs from run to run.
pub(super) static ANSWERS: [Answer; 5] = [
    Answer::fact("ordinary_queries", ORDINARY, "queries_chosen"),
    Answer::fact("ordinary_p99", ORDINARY, "p99_chosen"),
    Answer::fact("limited_p99", ALL, "p99_other"),
    Answer::fact("four_served", &[("rule", "each")], "served_chosen"),
    Answer::fact("all_back", ALL, "back_other"),
];

pub(super) static FRONT: Front = Front {
    headline_fact: "served_chosen",
    headline_text: |_| "of requests succeed (excluding the first 10 s)",
    chart: "served",
    summary: how,
    policy_knobs: &["rule", "against"],
    main_knobs: &["emptied", "slots"],
    conditional_knobs: used,
    scenes: &[
        Scene::new("steady state", ORDINARY).formerly("an-ordinary-day"),
        Scene::new("3 cold nodes", &[("emptied", "3")]).formerly("three-nodes-emptied"),
        Scene::new("4 cold nodes", &[]).formerly("four-nodes-emptied"),
        Scene::new("all nodes cold", ALL).formerly("all-nodes-emptied"),
        Scene::new("database outage", &[("emptied", "0"), ("away", "20")]).formerly("the-database-away"),
    ],
    ..Front::DEFAULT
};

fn how(run: &Seen<'_>) -> String {
    if run.at("emptied") == 0.0 && run.at("away") == 0.0 && run.at("changes") == 0.0 {
        return format!(
            "The miss rate is {} and p99 latency is {}.",
            run.text("missed_chosen"),
            run.text("p99_chosen")
        );
    }
    let [chosen, other] = ["rule", "against"].map(|key| RULE_NAMES[run.at(key) as usize]);
    format!(
        "With “{chosen}”, the success rate {}; with “{other}”, it {}.",
        back(run, "back_chosen"),
        back(run, "back_other")
    )
}

/// "is back at 99% in 7 s", or "has not recovered after 90 s".
fn back(run: &Seen<'_>, key: &str) -> String {
    match run.text(key) {
        late if late.starts_with("not") => late.replace("not within", "has not recovered after"),
        _ if run.value(key) == 0.0 => "stays at 99% or more".into(),
        time => format!("is back at 99% in {time}"),
    }
}

fn used(run: &Seen<'_>) -> Vec<(&'static str, bool)> {
    vec![("most", run.any(&["rule", "against"], &[2.0]))]
}
