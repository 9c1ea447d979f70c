//! The debrief's static figures. They use the same seed as the facts.

use crate::lab::LAB;
use crate::lab::diagram::diagram;
use crate::model::timeline::{self, Attack, LOST, ReadRepair, after};
use design_kit::lab::facts_of;
use figures::{About, Drawing, Scatter};
use sim::{Time, ms};
use std::sync::OnceLock;

/// Returns a static figure by name.
pub fn figure(name: &str, _: f64) -> Option<Box<dyn Drawing>> {
    match name {
        "settings" => Some(Box::new(settings())),
        "order" => Some(Box::new(order(
            "design-07-order",
            ReadRepair::Background,
            "background read repair",
        ))),
        "mended" => Some(Box::new(order(
            "design-07-mended",
            ReadRepair::Blocking,
            "blocking read repair",
        ))),
        _ => None,
    }
}

/// R, W, the combined write and read latency, and the percentage of stale reads after 10 ms.
type Setting = (u32, u32, f64, f64);

fn setting(read: u32, write: u32) -> Setting {
    let (r, w) = (read.to_string(), write.to_string());
    let facts = facts_of(&LAB, &[("read", &r), ("write", &w), ("read_after", "10")]);
    let of = |key: &str| facts[key].value;
    (
        read,
        write,
        of("write_p999_chosen") + of("read_p999_chosen"),
        of("stale_chosen"),
    )
}

fn settings() -> Scatter {
    static RUNS: OnceLock<Vec<Setting>> = OnceLock::new();
    let all = RUNS.get_or_init(|| (1..=3).flat_map(|r| (1..=3).map(move |w| setting(r, w))).collect());
    let about = About::new(
        "design-07-settings",
        "Stale reads versus latency for all nine configurations with N = 3",
        "With R = W = 1, about 7% of reads are stale. With R = 2 and W = 1, fewer than 1% are, and the latency is \
         barely higher. Configurations with W = 3 take more than 100 ms.",
    );
    let across = ("p99.9 write + read latency", "ms");
    let mut figure = Scatter::new(about, across, ("stale after 10 ms", "%")).log();
    for (read, write, latency, stale) in all {
        let (name, at) = (format!("R{read} W{write}"), (*latency, *stale));
        figure = match (read, write) {
            (2, 1) => figure.marked(name, at, 0),
            (2, 2) => figure.marked(name, at, 1),
            _ => figure.point(name, at),
        };
    }
    figure
}

/// Draws the debrief's schedule, in which a read returns the new value and the next read returns the old one.
fn order(id: &str, repair: ReadRepair, store_name: &str) -> figures::SpaceTime {
    let quick = after(ms(1));
    let slow = after(ms(6));
    let attack = Attack {
        write: [quick, after(ms(30)), LOST],
        first: [quick, quick, slow],
        pause: ms(1),
        second: [slow, quick, quick],
        clock_behind: Time::ZERO,
    };
    diagram(id, &timeline::run(&attack, repair), store_name)
}
