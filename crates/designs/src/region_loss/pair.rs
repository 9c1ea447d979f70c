//! Two ways to evacuate, side by side: what the lab and a replay draw.

use super::plane::{MINUTES, NAMES, Plane, Service};
use super::system::{END, Minute, SystemRun, Totals};
use crate::beside::side_by_side;
use crate::lab::{Drawn, Fact, Table, View, measured};
use figures::{About, Lanes, TimeSeries, Tone, number};

struct Side {
    name: &'static str,
    run: SystemRun,
}

/// Two policies and what is reported about them.
pub(super) struct Pair {
    sides: [Side; 2],
}

side_by_side!(|_| END, |s| s.name, |s| s.name);

/// The services that are still down at the end: "Table, Sign-in".
pub(super) fn still_down(plane: Plane) -> String {
    let last = plane.course()[MINUTES - 1];
    let down = NAMES.into_iter().zip(last).filter(|(_, up)| !up);
    down.map(|(name, _)| name).collect::<Vec<_>>().join(", ")
}

/// When each service of the control plane is down.
fn timeline(key: &'static str, plane: Plane) -> Drawn {
    let told = match still_down(plane).as_str() {
        "" => "All services are up at the end of the run.".into(),
        down => format!("Still down at the end of the run: {down}."),
    };
    let title = if plane.spare_key {
        "The control plane, with a break-glass key"
    } else {
        "The control plane"
    };
    let mut lanes = Lanes::new(About::new(format!("lab-16-{key}"), title, &told))
        .minutes()
        .range(0.0, MINUTES as f64);
    for (i, name) in NAMES.into_iter().enumerate() {
        lanes = lanes.lane(name);
        let mut from = 0.0;
        for stretch in plane.course().chunk_by(|a, b| a[i] == b[i]) {
            let (tone, label) = if stretch[0][i] {
                (Tone::Good, "up")
            } else {
                (Tone::Fail, "down")
            };
            lanes = lanes.bar(i, from, from + stretch.len() as f64, tone, label);
            from += stretch.len() as f64;
        }
    }
    Drawn::new(key, format!("{title}, minute by minute. {told}"), lanes)
}

impl Pair {
    /// Both runs, each with the name of its policy.
    pub(super) fn new(sides: [(&'static str, SystemRun); 2]) -> Pair {
        Pair { sides: sides.map(|(name, run)| Side { name, run }) }
    }

    /// What they show.
    pub(super) fn view(&self) -> View {
        let totals = self.sides.each_ref().map(|side| side.run.totals());
        let says = |i: usize| {
            let [lost, harmed] = [totals[i].lost(), totals[i].harmed()].map(|minutes| number(minutes, 0, "min"));
            format!(
                "With “{}”, downtime averages {lost} across all users, and {harmed} for users in the healthy regions.",
                self.sides[i].name
            )
        };
        let summary = format!("{} {}", says(0), says(1));
        let lines = |key: &str, what: &str, of: fn(&Minute) -> f64| {
            let about = About::new(
                format!("lab-16-{key}"),
                format!("Both policies, minute by minute: {what}"),
                &summary,
            );
            let figure = TimeSeries::new(about, what, "%").minutes("time since the loss (min)");
            self.sides.iter().zip(&totals).fold(figure, |figure, (side, totals)| {
                figure.line(
                    side.name,
                    (0..)
                        .zip(&totals.minutes)
                        .map(|(i, m)| (f64::from(i) + 0.5, 100.0 * of(m))),
                )
            })
        };
        let mut drawn = vec![
            Drawn::new(
                "served",
                "The percentage of all users who are being served.",
                lines("served", "users served", |m| 1.0 - m.lost).range(0.0, 110.0),
            ),
            Drawn::new(
                "busy",
                "Load on the surviving regions, including retries, as a percentage of their capacity.",
                lines("busy", "offered load", |m| m.busy).limit("capacity", 100.0),
            ),
        ];
        let [plane, other] = self.sides.each_ref().map(|side| side.run.setup.plane);
        drawn.extend((plane.minutes > 0).then(|| timeline("plane", plane)));
        drawn.extend((other != plane).then(|| timeline("other", other)));
        View { charts: drawn, facts: self.facts(&totals), table: self.table(&totals), summary }
    }

    fn facts(&self, totals: &[Totals; 2]) -> Vec<Fact> {
        let mut facts = Vec::new();
        for (i, (key, t)) in ["chosen", "other"].into_iter().zip(totals).enumerate() {
            let Side { name, run } = &self.sides[i];
            measured! { facts, i, key, name;
                Failure "lost" "Service-minutes lost" => t.lost(), "min", 1;
                Failure "harmed" "Downtime in the healthy regions" => t.harmed(), "min", 0;
                Failure "moved" "Lost region's users moved, at the end of the run", "Users moved, at the end of the run" => 100.0 * t.lately(|m| m.moved), "%", 0;
                Performance "time" "Mean latency at the end of the run" => t.lately(|m| m.time), "ms", 0;
                Cost "paid" "New machines, on average" => t.paid().0, "%", 0;
            }
            // Nineteen in twenty of the lost region's users have their answers.
            if let Some(minute) = t
                .minutes
                .iter()
                .position(|m| m.harmed < 0.01 && m.moved >= 0.95 && m.busy <= 1.0)
            {
                measured! { facts, i, key, name; Performance "most" "Time until 95% of the lost region's users are served", "Time to serve 95% of affected users" => minute as f64, "min", 0; }
            }
            if let Some(minute) = run.setup.plane.back(Service::Launcher) {
                measured! { facts, i, key, name; Failure "launches" "Time until machines can be launched" => minute as f64, "min", 0; }
            }
        }
        facts
    }

    fn table(&self, totals: &[Totals; 2]) -> Table {
        let row = |minute: usize| {
            let served = |t: &Totals| {
                t.minutes
                    .get(minute - 1)
                    .map_or("–".into(), |m| number(100.0 * (1.0 - m.lost), 0, "%"))
            };
            vec![format!("minute {minute}"), served(&totals[0]), served(&totals[1])]
        };
        Table {
            caption: "Users served".into(),
            head: ["", self.sides[0].name, self.sides[1].name].map(String::from).into(),
            rows: [1, 10, 20, 30, 60, MINUTES].map(row).into(),
        }
    }
}
