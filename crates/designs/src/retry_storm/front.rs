//! What the lab shows first, and what the worksheet asks of its runs.

use crate::lab::{Answer, ByName, Front, Of, Scene, Seen};

/// What the figures call them, and what a reader chooses from.
pub(super) const NAMES: [&str; 6] = [
    "no retries",
    "immediate retries",
    "backoff with jitter",
    "retry budget",
    "count-based breaker",
    "rate-based breaker",
];

/// What the worksheet asks.
pub(super) static ANSWERS: [Answer; 7] = [
    Answer::fact("stall_tries", &[], "tries_at_end_chosen"),
    Answer::fact("wait_after", &[], "wait_other"),
    Answer::fact("recovery_none", &[], "well_other"),
    Answer::fact(
        "error_extra",
        &[("stall_lasts", "0"), ("failing", "20"), ("run_lasts", "60")],
        "extra_chosen",
    ),
    Answer::fact(
        "held_back",
        &[
            ("stall_lasts", "0"),
            ("dead_shard", "yes"),
            ("policy", "breaker-count"),
            ("run_lasts", "60"),
        ],
        "held_back_chosen",
    ),
    // The trouble begins at second 10.
    Answer::fact(
        "half_speed",
        &[
            ("capacity_left", "50"),
            ("stall_lasts", "20"),
            ("policy", "breaker-count"),
            ("run_lasts", "70"),
        ],
        "served_chosen",
    ),
    Answer {
        key: "useful_after",
        knobs: &[],
        source: Of::Derived {
            label: "Late responses per 1,000 completed attempts, one minute after the stall",
            unit: "",
            digits: 0,
            value: |run| 1_000.0 - run.value("useful_chosen"),
        },
    },
];

pub(super) static FRONT: Front = Front {
    headline_fact: "served_chosen",
    headline_text: |run| match trouble(run) {
        true => "of requests succeed (excluding the first 10 s)",
        false => "of requests succeed (excluding the first 5 s)",
    },
    chart: "useful",
    summary: how,
    policy_knobs: &["policy", "against"],
    main_knobs: &["requests_per_second", "stall_lasts"],
    conditional_knobs: used,
    scenes: &[
        Scene::new("10 s stall", &[]).formerly("a-stall-of-ten-seconds"),
        Scene::new("1 s stall", &[("stall_lasts", "1")]).formerly("a-stall-of-one-second"),
        Scene::new("half capacity", &[("capacity_left", "50"), ("stall_lasts", "20")]).formerly("half-the-capacity"),
        Scene::new("persistent errors", &[("stall_lasts", "0"), ("failing", "20")]).formerly("one-try-in-five-fails"),
        Scene::new("one shard down", &[("stall_lasts", "0"), ("dead_shard", "yes")]).formerly("one-shard-is-dead"),
    ],
    ..Front::DEFAULT
};

/// Is there trouble for a while?
fn trouble(run: &Seen<'_>) -> bool {
    run.at("stall_lasts") > 0.0 && run.at("capacity_left") < 100.0
}

fn how(run: &Seen<'_>) -> String {
    let both = |what: &str| ["chosen", "other"].map(|side| run.text(&format!("{what}_{side}")));
    let [policy, against] = ["policy", "against"].map(|key| NAMES[run.at(key) as usize]);
    if trouble(run) {
        let [one, other] = both("well").map(|time| match time.strip_prefix("not within ") {
            Some(long) => format!("has not recovered after {long}"),
            None if time.starts_with('0') => "is healthy as soon as the fault ends".into(),
            None => format!("recovers in {time}"),
        });
        return format!("With “{policy}”, the system {one}; with “{against}”, it {other}.");
    }
    let [one, other] = both("extra");
    format!("There are {one} retries per 100 requests with “{policy}”, and {other} with “{against}”.")
}

fn used(run: &Seen<'_>) -> Vec<(&'static str, bool)> {
    let rule = |at: &[f64]| run.any(&["policy", "against"], at);
    vec![
        ("tries", rule(&[1.0, 2.0, 3.0, 4.0, 5.0])),
        ("pause", rule(&[2.0])),
        ("budget", rule(&[3.0])),
        ("failures", rule(&[4.0])),
        ("share", rule(&[5.0])),
        ("capacity_left", run.at("stall_lasts") > 0.0),
    ]
}
