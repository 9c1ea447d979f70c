//! What the lab shows first, and what the worksheet asks of its runs.

use crate::lab::{Answer, ByName, Front, Scene, Seen};

/// What the figures call them.
const POLICY_NAMES: [&str; 7] = [
    "round robin",
    "random",
    "least connections",
    "least connections, fixed order",
    "power of two choices",
    "error counting",
    "capped ejection",
];

/// The name of a policy in figures and sentences, given how many servers are sampled.
pub(super) fn policy_name(which: f64, drawn: f64) -> &'static str {
    match which as usize {
        4 if drawn != 2.0 => "power of N choices",
        which => POLICY_NAMES[which],
    }
}

/// One server fails fast, for a minute.
const FAST: &[(&str, &str)] = &[("run_lasts", "60"), ("against", "two")];

/// What the worksheet asks, but for the p99 at random: a minute is too short for that.
pub(super) static ANSWERS: [Answer; 6] = [
    Answer::fact("fewest_share", FAST, "share_chosen"),
    Answer::fact("fewest_busy", FAST, "busy_chosen"),
    Answer::fact("two_one_in", FAST, "one_in_other"),
    Answer::fact(
        "silent_one_in",
        &[("run_lasts", "60"), ("fault", "silent")],
        "one_in_chosen",
    ),
    Answer::fact(
        "stale_fewest",
        &[("run_lasts", "60"), ("fault", "none"), ("renewed", "1000")],
        "failed_chosen",
    ),
    // Pages of four times the work are what all servers get for ten seconds. Whatever is late is worked out all the same.
    Answer::fact(
        "in_vain",
        &[
            ("run_lasts", "65"),
            ("fault", "slow"),
            ("broken", "20"),
            ("fault_lasts", "10"),
        ],
        "late_chosen",
    ),
];

pub(super) static FRONT: Front = Front {
    headline_fact: "served_chosen",
    headline_text: |_| "of requests succeed (excluding the first 5 s)",
    chart: "served",
    summary: how,
    policy_knobs: &["policy", "against"],
    main_knobs: &["load", "broken"],
    conditional_knobs: used,
    scenes: &[
        Scene::new("steady state", &[("fault", "none")]).formerly("an-ordinary-day"),
        Scene::new("one server fails fast", &[])
            .formerly("one-answers-with-errors")
            .approximating(&[("share_chosen", "fewest_share"), ("busy_chosen", "fewest_busy")]),
        Scene::new("one server is slow", &[("fault", "slow")]).formerly("one-is-slow"),
        Scene::new("one server hangs", &[("fault", "silent")])
            .formerly("one-is-silent")
            .approximating(&[("one_in_chosen", "silent_one_in")]),
        Scene::new("stale counts", &[("fault", "none"), ("renewed", "1000")])
            .formerly("counts-come-late")
            .approximating(&[("failed_chosen", "stale_fewest")]),
    ],
    ..Front::DEFAULT
};

fn how(run: &Seen<'_>) -> String {
    let [one, other] = ["chosen", "other"].map(|side| {
        let of = |what: &str| run.text(&format!("{what}_{side}"));
        if run.at("fault") > 0.0 { of("share") } else { of("p99") }
    });
    let [chosen, against] = ["policy", "against"].map(|key| policy_name(run.at(key), run.at("drawn")));
    if run.at("fault") == 0.0 {
        return format!(
            "With no broken servers, the p99 latency of successful requests is {one} under “{chosen}” and {other} under “{against}”."
        );
    }
    let broken = match run.at("broken") > 1.0 {
        true => "broken servers get",
        false => "broken server gets",
    };
    let shares = format!("{broken} {one} of all requests under “{chosen}” and {other} under “{against}”");
    if run.at("fault") == 1.0 {
        return format!("With errors taking {} ms, the {shares}.", run.at("takes"));
    }
    format!("The {shares}.")
}

fn used(run: &Seen<'_>) -> Vec<(&'static str, bool)> {
    let rule = |at: &[f64]| run.any(&["policy", "against"], at);
    let fault = |at: &[f64]| run.any(&["fault"], at);
    vec![
        ("renewed", rule(&[2.0, 3.0, 4.0, 5.0, 6.0])),
        ("drawn", rule(&[4.0])),
        ("left_out", rule(&[6.0])),
        ("broken", !fault(&[0.0])),
        ("fault_lasts", !fault(&[0.0])),
        ("takes", fault(&[1.0])),
        ("fails", fault(&[1.0, 3.0])),
        ("times_slower", fault(&[2.0])),
    ]
}
