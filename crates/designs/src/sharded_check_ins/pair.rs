//! Two choices for one service, side by side: what the lab and a replay draw.

use super::growth::Course;
use super::system::{DAY, Site, SiteRun, Totals};
use crate::beside::side_by_side;
use crate::lab::{Drawn, Fact, Table, View, measured};
use figures::{About, TimeSeries, number};
use sim::parts::ratio;

struct Side {
    name: &'static str,
    run: SiteRun,
}

/// Two choices and what is reported about them.
pub(super) struct Pair {
    sides: [Side; 2],
}

side_by_side!(|pair| DAY.scale(pair.days()), |s| s.name, |s| s.name);

/// "on day 57", or "never".
pub(super) fn on_day(day: Option<f64>) -> String {
    day.map_or_else(|| "never".into(), |day| format!("on day {day:.0}"))
}

impl Pair {
    /// Both sites, each with the name of its choice.
    pub(super) fn new(sides: [(&'static str, Site); 2], seed: u64) -> Pair {
        Pair { sides: sides.map(|(name, site)| Side { name, run: SiteRun::new(&site, seed) }) }
    }

    fn days(&self) -> f64 {
        self.sides[0].run.setup.service.days
    }

    /// What they show.
    pub(super) fn view(&self) -> View {
        let summary = self.summary();
        let [one, other] = &self.sides;
        let memory = one.run.setup.service.memory;
        let about = |key: &str, title: &str, told: &str| About::new(format!("lab-11-{key}"), title, told);
        let gigabytes = |about, what: &str| TimeSeries::new(about, what, "GB").across("day").limit("memory", memory);

        let title = "Size of the fullest shard under both policies";
        let told = "Once a shard is above the memory line, it has to read from disk.";
        let mut fullest = gigabytes(about("fullest", title, told), "size of the fullest shard");
        let title = "Daily success rate under both policies";
        let mut answered = TimeSeries::new(about("answered", title, &summary), "success rate", "%").across("day");
        for Side { name, run } in [one, other] {
            let most = |day: f64| run.course().at(day).iter().map(|shard| shard.used).fold(0.0, f64::max);
            fullest = fullest.line(*name, self.each_day().map(|day| (day, most(day))));
            let days = run.totals().days.iter().enumerate();
            let share = days.map(|(day, [all, answered])| (day as f64 + 0.5, 100.0 * ratio(*answered, *all)));
            answered = answered.line(*name, share);
        }

        let Course { begun, done, .. } = one.run.course();
        let title = format!("Size of each shard with “{}”", one.name);
        let told = "The third shard counts as empty until the migration finishes.";
        let mut shards = gigabytes(about("shards", &title, told), "shard size");
        for (i, name) in ["first shard", "second shard", "third shard"].into_iter().enumerate() {
            let used = self.each_day().map(|day| (day, one.run.course().at(day)[i].used));
            shards = shards.line(name, used.filter(|(_, used)| *used > 0.0));
        }
        if let Some(begun) = *begun {
            shards = shards.shade(begun, done.unwrap_or(self.days()), "migration");
        }
        View {
            charts: vec![
                Drawn::new("fullest", "Gigabytes in use on the fullest shard each day.", fullest),
                Drawn::new(
                    "answered",
                    "The percentage of requests that succeed within 1 s each day.",
                    answered.range(0.0, 110.0),
                ),
                Drawn::new(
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

    fn each_day(&self) -> impl Iterator<Item = f64> + use<> {
        (0..self.days() as u32).map(f64::from)
    }

    fn summary(&self) -> String {
        let says = self.sides.each_ref().map(|Side { name, run }| {
            let course = run.course();
            let answered = number(100.0 * run.totals().all().share(), 1, "%");
            let added = match course.begun {
                None => "no third shard is added".into(),
                begun => format!("a third shard is added {}", on_day(begun)),
            };
            let full = match course.full {
                None => "no shard fills up".into(),
                full => format!("a shard fills up {}", on_day(full)),
            };
            // List the events in the order in which they happen.
            let late = course.full.zip(course.begun).is_some_and(|(full, begun)| full < begun);
            let [first, second] = if late { [full, added] } else { [added, full] };
            format!("With “{name}”, {first}, {second}, and {answered} of requests succeed.")
        });
        says.join(" ")
    }

    fn facts(&self) -> Vec<Fact> {
        let mut facts = Vec::new();
        for (i, (key, Side { name, run })) in ["chosen", "other"].into_iter().zip(&self.sides).enumerate() {
            let (course, totals, service) = (run.course(), run.totals(), &run.setup.service);
            let all = totals.all();
            measured! { facts, i, key, name;
                Failure "answered" "Success rate" => 100.0 * all.share(), "%", 1;
                Cost "paid" "Days paid for a third shard" => course.paid(), "", 0;
                Performance "p99" "p99 latency of successful requests" => all.times.quantile(0.99).as_ms(), "ms", 0;
                Performance "asked" "Shards queried per request" => ratio(all.asked, all.requests), "", 1;
            }
            if let Some(full) = course.full {
                measured! { facts, i, key, name; Failure "full" "Day a shard fills up" => full, "", 0; }
            }
            let Some(begun) = course.begun else { continue };
            let [first, second, _] = course.at(begun);
            let missing = service.missing(first).max(service.missing(second));
            measured! { facts, i, key, name;
                Failure "begun" "Day the alert fires" => begun, "", 0;
                Cost "lasts" "Migration time" => 24.0 * course.lasts, "h", 0;
                Performance "reads" "Disk reads per request on the fullest shard when the alert fires", "Disk reads when the alert fires" => service.pages * missing, "", 1;
            }
            let [before, moving, after] = &totals.phases;
            if before.requests > 0 {
                measured! { facts, i, key, name; Failure "answered_before" "Success rate before the migration", "Success before migration" => 100.0 * before.share(), "%", 0; }
            }
            if moving.requests > 0 {
                measured! { facts, i, key, name;
                    Failure "answered_moving" "Success rate during the migration", "Success during migration" => 100.0 * moving.share(), "%", 0;
                    Performance "p99_moving" "p99 latency during the migration" => moving.times.quantile(0.99).as_ms(), "ms", 0;
                }
            }
            if after.requests > 0 {
                measured! { facts, i, key, name; Failure "answered_after" "Success rate after the migration", "Success after migration" => 100.0 * after.share(), "%", 0; }
            }
        }
        facts
    }

    fn table(&self) -> Table {
        let both = |what: &str, [a, b]: [String; 2]| vec![what.to_owned(), a, b];
        let counted = |what: &str, of: &dyn Fn(&Totals) -> String| {
            both(what, self.sides.each_ref().map(|side| of(side.run.totals())))
        };
        let day = |what: &str, of: fn(&Course) -> Option<f64>| {
            both(what, self.sides.each_ref().map(|side| on_day(of(side.run.course()))))
        };
        Table {
            caption: "Request totals and key events".into(),
            head: both("", self.sides.each_ref().map(|side| side.name.into())),
            rows: vec![
                counted("requests", &|t| number(t.all().requests as f64, 0, "")),
                counted("success rate", &|t| number(100.0 * t.all().share(), 1, "%")),
                day("a shard fills up", |course| course.full),
                day("the migration starts", |course| course.begun),
                day("the migration finishes", |course| course.done),
            ],
        }
    }
}
