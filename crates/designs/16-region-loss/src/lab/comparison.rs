//! Presents two evacuations, for the lab and for replays.

use crate::model::plane::{MINUTES, NAMES, Plane, Service};
use crate::model::system::{END, Minute, SystemRun, Totals};
use design_kit::comparison::{Side, progress_until};
use design_kit::lab::{Chart, Column, Fact, Table, View};
use design_kit::playback::Playable;
use design_kit::replay::Layout;
use design_kit::{Axis, Comparison};
use figures::{About, Lanes, TimeSeries, Tone, number};

/// Two evacuations, run on the same traffic.
pub(crate) struct Pair {
    sides: [Side<SystemRun>; 2],
}

/// The services that are still down at the end: "Table, Sign-in".
pub(crate) fn still_down(plane: Plane) -> String {
    let last = plane.timeline()[MINUTES - 1];
    let down = NAMES.into_iter().zip(last).filter(|(_, up)| !up);
    down.map(|(name, _)| name).collect::<Vec<_>>().join(", ")
}

/// Charts when each control plane service is down.
fn timeline(key: &'static str, plane: Plane) -> Chart {
    let outcome = match still_down(plane).as_str() {
        "" => "All services are up at the end of the run.".into(),
        down => format!("Still down at the end of the run: {down}."),
    };
    let title = if plane.break_glass_key {
        "The control plane, with a break-glass key"
    } else {
        "The control plane"
    };
    let mut lanes = Lanes::new(About::new(format!("lab-16-{key}"), title, &outcome))
        .minutes()
        .range(0.0, MINUTES as f64);
    for (i, name) in NAMES.into_iter().enumerate() {
        lanes = lanes.lane(name);
        let mut from = 0.0;
        for period in plane.timeline().chunk_by(|a, b| a[i] == b[i]) {
            let (tone, label) = if period[0][i] {
                (Tone::Good, "up")
            } else {
                (Tone::Fail, "down")
            };
            lanes = lanes.bar(i, from, from + period.len() as f64, tone, label);
            from += period.len() as f64;
        }
    }
    Chart::new(key, format!("{title}, minute by minute. {outcome}"), lanes)
}

impl Comparison for Pair {
    fn runs(&mut self) -> [&mut dyn Playable; 2] {
        self.sides.each_mut().map(|side| &mut *side.run as &mut dyn Playable)
    }

    fn names(&self) -> [&'static str; 2] {
        self.sides.each_ref().map(|side| side.name)
    }

    fn progress(&self) -> f64 {
        progress_until(self.sides.each_ref().map(|side| side.run.now()), END)
    }

    fn view(&self) -> View {
        let totals = self.sides.each_ref().map(|side| side.run.totals());
        let summary = self.summaries(&totals).join(" ");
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
        let mut charts = vec![
            Chart::new(
                "served",
                "The percentage of all users who are being served.",
                lines("served", "users served", |m| 1.0 - m.lost).range(0.0, 110.0),
            ),
            Chart::new(
                "busy",
                "Load on the surviving regions, including retries, as a percentage of their capacity.",
                lines("busy", "offered load", |m| m.utilisation).limit("capacity", 100.0),
            ),
        ];
        let [plane, other] = self.sides.each_ref().map(|side| side.run.system.plane);
        charts.extend((plane.minutes > 0).then(|| timeline("plane", plane)));
        charts.extend((other != plane).then(|| timeline("other", other)));
        View { charts, facts: self.facts(&totals), table: self.table(&totals), summary }
    }

    fn replay_layout(&self) -> Layout {
        let totals = self.sides.each_ref().map(|side| side.run.totals());
        Layout::new(self.summaries(&totals)).lead_with("busy")
    }
}

impl Pair {
    /// Takes two runs, each with the name of its policy.
    pub(crate) fn new(sides: [(&'static str, SystemRun); 2]) -> Pair {
        Pair { sides: sides.map(|(name, run)| Side { name, run }) }
    }

    fn summaries(&self, totals: &[Totals; 2]) -> [String; 2] {
        [0, 1].map(|i| {
            let [lost, harmed] =
                [totals[i].lost(), totals[i].healthy_region_downtime()].map(|minutes| number(minutes, 0, "min"));
            format!(
                "With “{}”, downtime averages {lost} across all users, and {harmed} for users in the healthy regions.",
                self.sides[i].name
            )
        })
    }

    fn facts(&self, totals: &[Totals; 2]) -> Vec<Fact> {
        let mut facts = Vec::new();
        for (i, t) in totals.iter().enumerate() {
            let Side { name, run } = &self.sides[i];
            let column = Column::new(i, name);
            let extra = 100.0 * (1.0 / run.system.utilisation - 1.0);
            facts.extend([
                column.fact(
                    Axis::Failure,
                    Fact::new("lost", "Service-minutes lost", t.lost(), "min", 1),
                ),
                column.fact(
                    Axis::Failure,
                    Fact::new(
                        "harmed",
                        "Downtime in the healthy regions",
                        t.healthy_region_downtime(),
                        "min",
                        0,
                    ),
                ),
                column
                    .fact(
                        Axis::Failure,
                        Fact::new(
                            "moved",
                            "Lost region's users moved, at the end of the run",
                            100.0 * t.recent_mean(|m| m.moved),
                            "%",
                            0,
                        ),
                    )
                    .short("Users moved, at the end of the run"),
                column.fact(
                    Axis::Performance,
                    Fact::new(
                        "time",
                        "Mean latency at the end of the run",
                        t.recent_mean(|m| m.latency),
                        "ms",
                        0,
                    ),
                ),
                column.fact(
                    Axis::Cost,
                    Fact::new("paid", "New machines, on average", t.paid_machines().0, "%", 0),
                ),
                column.fact(
                    Axis::Cost,
                    Fact::new("extra", "Extra machines, all year", extra, "%", 0),
                ),
            ]);
            // The first minute in which 95% of the lost region's users are being served.
            if let Some(minute) = t
                .minutes
                .iter()
                .position(|m| m.healthy_region_unserved < 0.01 && m.moved >= 0.95 && m.utilisation <= 1.0)
            {
                let label = "Time until 95% of the lost region's users are served";
                let fact = column.fact(Axis::Performance, Fact::new("most", label, minute as f64, "min", 0));
                facts.push(fact.short("Time to serve 95% of affected users"));
            }
            if let Some(minute) = run.system.plane.recovers_at(Service::Launcher) {
                let fact = Fact::new(
                    "launches",
                    "Time until machines can be launched",
                    minute as f64,
                    "min",
                    0,
                );
                facts.push(column.fact(Axis::Failure, fact));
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
