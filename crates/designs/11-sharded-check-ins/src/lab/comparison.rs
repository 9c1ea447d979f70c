//! Presents two choices for the same service, for the lab and for replays.

use crate::model::growth::Projection;
use crate::model::system::{DAY, Site, SiteRun, Totals};
use design_kit::comparison::{Side, progress_until};
use design_kit::lab::{Chart, Column, Fact, Table, View};
use design_kit::playback::Playable;
use design_kit::replay::Layout;
use design_kit::{Axis, Comparison};
use figures::{About, TimeSeries, number};
use sim::parts::ratio;

/// Two choices, run on the same service.
pub(crate) struct Pair {
    sides: [Side<SiteRun>; 2],
}

impl Comparison for Pair {
    fn runs(&mut self) -> [&mut dyn Playable; 2] {
        self.sides.each_mut().map(|side| &mut *side.run as &mut dyn Playable)
    }

    fn names(&self) -> [&'static str; 2] {
        self.sides.each_ref().map(|side| side.name)
    }

    fn progress(&self) -> f64 {
        progress_until(self.sides.each_ref().map(|side| side.run.now()), DAY.scale(self.days()))
    }

    fn view(&self) -> View {
        let summary = self.summaries().join(" ");
        let [one, other] = &self.sides;
        let memory = one.run.site.service.memory;
        let about = |key: &str, title: &str, description: &str| About::new(format!("lab-11-{key}"), title, description);
        let gigabytes = |about, what: &str| TimeSeries::new(about, what, "GB").across("day").limit("memory", memory);

        let title = "Size of the fullest shard under both policies";
        let description = "Once a shard is above the memory line, it has to read from disk.";
        let mut fullest = gigabytes(about("fullest", title, description), "size of the fullest shard");
        let title = "Daily success rate under both policies";
        let mut success = TimeSeries::new(about("answered", title, &summary), "success rate", "%").across("day");
        for Side { name, run } in [one, other] {
            let largest = |day: f64| {
                run.projection()
                    .at(day)
                    .iter()
                    .map(|shard| shard.used)
                    .fold(0.0, f64::max)
            };
            fullest = fullest.line(*name, self.each_day().map(|day| (day, largest(day))));
            let days = run.totals().days.iter().enumerate();
            let share = days.map(|(day, [all, success])| (day as f64 + 0.5, 100.0 * ratio(*success, *all)));
            success = success.line(*name, share);
        }

        let Projection { migration_start, migration_end, .. } = one.run.projection();
        let title = format!("Size of each shard with “{}”", one.name);
        let description = "The third shard counts as empty until the migration finishes.";
        let mut shards = gigabytes(about("shards", &title, description), "shard size");
        for (i, name) in ["first shard", "second shard", "third shard"].into_iter().enumerate() {
            let used = self.each_day().map(|day| (day, one.run.projection().at(day)[i].used));
            shards = shards.line(name, used.filter(|(_, used)| *used > 0.0));
        }
        if let Some(migration_start) = *migration_start {
            shards = shards.shade(migration_start, migration_end.unwrap_or(self.days()), "migration");
        }
        View {
            charts: vec![
                Chart::new("fullest", "Gigabytes in use on the fullest shard each day.", fullest),
                Chart::new(
                    "answered",
                    "The percentage of requests that succeed within 1 s each day.",
                    success.range(0.0, 110.0),
                ),
                Chart::new(
                    "shards",
                    format!("Gigabytes in use on each shard with “{}”.", one.name),
                    shards,
                ),
            ],
            facts: self.facts(),
            table: self.table(),
            summary,
        }
    }

    fn replay_layout(&self) -> Layout {
        Layout::new(self.summaries()).own_charts(0, &["shards"])
    }
}

/// Formats a day as "on day 57", or as "never".
pub(crate) fn on_day(day: Option<f64>) -> String {
    day.map_or_else(|| "never".into(), |day| format!("on day {day:.0}"))
}

impl Pair {
    /// Sets up a run of each named site.
    pub(crate) fn new(sides: [(&'static str, Site); 2], seed: u64) -> Pair {
        Pair { sides: sides.map(|(name, site)| Side { name, run: SiteRun::new(&site, seed) }) }
    }

    fn days(&self) -> f64 {
        self.sides[0].run.site.service.days
    }

    fn each_day(&self) -> impl Iterator<Item = f64> + use<> {
        (0..self.days() as u32).map(f64::from)
    }

    fn summaries(&self) -> [String; 2] {
        self.sides.each_ref().map(|Side { name, run }| {
            let projection = run.projection();
            let success = number(100.0 * run.totals().all().share(), 1, "%");
            let added = match projection.migration_start {
                None => "no third shard is added".into(),
                migration_start => format!("a third shard is added {}", on_day(migration_start)),
            };
            let full = match projection.full_at {
                None => "no shard fills up".into(),
                full => format!("a shard fills up {}", on_day(full)),
            };
            // List the events in the order in which they happen.
            let late = projection
                .full_at
                .zip(projection.migration_start)
                .is_some_and(|(full, migration_start)| full < migration_start);
            let [first, second] = if late { [full, added] } else { [added, full] };
            format!("With “{name}”, {first}, {second}, and {success} of requests succeed.")
        })
    }

    fn facts(&self) -> Vec<Fact> {
        let mut facts = Vec::new();
        for (i, Side { name, run }) in self.sides.iter().enumerate() {
            let column = Column::new(i, name);
            let (projection, totals, service) = (run.projection(), run.totals(), &run.site.service);
            let all = totals.all();
            facts.extend([
                column.fact(
                    Axis::Failure,
                    Fact::new("answered", "Success rate", 100.0 * all.share(), "%", 1),
                ),
                column.fact(
                    Axis::Cost,
                    Fact::new(
                        "paid",
                        "Days paid for a third shard",
                        projection.third_shard_days(),
                        "",
                        0,
                    ),
                ),
                column.fact(
                    Axis::Performance,
                    Fact::new(
                        "p99",
                        "p99 latency of successful requests",
                        all.latencies.quantile(0.99).as_ms(),
                        "ms",
                        0,
                    ),
                ),
                column.fact(
                    Axis::Performance,
                    Fact::new(
                        "asked",
                        "Shards queried per request",
                        ratio(all.shard_queries, all.requests),
                        "",
                        1,
                    ),
                ),
            ]);
            if let Some(full) = projection.full_at {
                facts.push(column.fact(Axis::Failure, Fact::new("full", "Day a shard fills up", full, "", 0)));
            }
            let Some(migration_start) = projection.migration_start else {
                continue;
            };
            let [first, second, _] = projection.at(migration_start);
            let missing = service.miss_rate(first).max(service.miss_rate(second));
            facts.extend([
                column.fact(
                    Axis::Failure,
                    Fact::new("begun", "Day the alert fires", migration_start, "", 0),
                ),
                column.fact(
                    Axis::Cost,
                    Fact::new("lasts", "Migration time", 24.0 * projection.migration_days, "h", 0),
                ),
                column
                    .fact(
                        Axis::Performance,
                        Fact::new(
                            "reads",
                            "Disk reads per request on the fullest shard when the alert fires",
                            service.pages_per_request * missing,
                            "",
                            1,
                        ),
                    )
                    .short("Disk reads when the alert fires"),
            ]);
            let [before, moving, after] = &totals.phases;
            if before.requests > 0 {
                facts.push(
                    column
                        .fact(
                            Axis::Failure,
                            Fact::new(
                                "answered_before",
                                "Success rate before the migration",
                                100.0 * before.share(),
                                "%",
                                0,
                            ),
                        )
                        .short("Success before migration"),
                );
            }
            if moving.requests > 0 {
                facts.extend([
                    column
                        .fact(
                            Axis::Failure,
                            Fact::new(
                                "answered_moving",
                                "Success rate during the migration",
                                100.0 * moving.share(),
                                "%",
                                0,
                            ),
                        )
                        .short("Success during migration"),
                    column.fact(
                        Axis::Performance,
                        Fact::new(
                            "p99_moving",
                            "p99 latency during the migration",
                            moving.latencies.quantile(0.99).as_ms(),
                            "ms",
                            0,
                        ),
                    ),
                ]);
            }
            if after.requests > 0 {
                facts.push(
                    column
                        .fact(
                            Axis::Failure,
                            Fact::new(
                                "answered_after",
                                "Success rate after the migration",
                                100.0 * after.share(),
                                "%",
                                0,
                            ),
                        )
                        .short("Success after migration"),
                );
            }
        }
        facts
    }

    fn table(&self) -> Table {
        let both = |what: &str, [a, b]: [String; 2]| vec![what.to_owned(), a, b];
        let counted = |what: &str, of: &dyn Fn(&Totals) -> String| {
            both(what, self.sides.each_ref().map(|side| of(side.run.totals())))
        };
        let day = |what: &str, of: fn(&Projection) -> Option<f64>| {
            both(
                what,
                self.sides.each_ref().map(|side| on_day(of(side.run.projection()))),
            )
        };
        Table {
            caption: "Request totals and key events".into(),
            head: both("", self.sides.each_ref().map(|side| side.name.into())),
            rows: vec![
                counted("requests", &|t| number(t.all().requests as f64, 0, "")),
                counted("success rate", &|t| number(100.0 * t.all().share(), 1, "%")),
                day("a shard fills up", |projection| projection.full_at),
                day("the migration starts", |projection| projection.migration_start),
                day("the migration finishes", |projection| projection.migration_end),
            ],
        }
    }
}
