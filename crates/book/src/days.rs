//! Parses the course schedules in `days.toml` and computes start times from the durations in the design manifests.

use crate::data;
use crate::finding::{Finding, Findings};
use design_schema::manifest::Manifest;
use serde::Deserialize;
use std::fmt;
use std::path::Path;

/// The file name.
pub const FILE: &str = "days.toml";

/// The most minutes a day may end early. A larger gap suggests a missing block.
const MAX_SPARE_MINUTES: u32 = 10;

/// A course format: a single day or weekly sessions.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Day {
    /// The name used in `{{agenda NAME}}`.
    pub name: String,
    /// The displayed title.
    pub title: String,
    /// The start time, or `None` for weekly sessions.
    pub begins: Option<TimeOfDay>,
    /// The latest end time. Required if `begins` is set.
    pub ends: Option<TimeOfDay>,
    /// Whether learners have laptops. If not, they work on paper and the instructor runs their answers.
    #[serde(default = "yes")]
    pub laptops: bool,
    /// Another day to inherit all blocks and times from.
    pub like: Option<String>,
    /// The activities, in order.
    #[serde(default)]
    pub blocks: Vec<Block>,
}

fn yes() -> bool {
    true
}

/// A schedule entry: a design, a break or another activity.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Block {
    /// A design number. Its manifest supplies the activities and durations.
    pub design: Option<String>,
    /// The name of a break.
    pub pause: Option<String>,
    /// The name of another activity.
    pub what: Option<String>,
    /// The duration of a break or other activity.
    pub minutes: Option<u32>,
    /// The materials to prepare, in Markdown.
    #[serde(default)]
    pub needs: String,
}

/// A time of day.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct TimeOfDay {
    /// Minutes since midnight.
    minutes: u32,
}

impl TimeOfDay {
    /// Adds minutes.
    #[must_use]
    pub fn plus(self, minutes: u32) -> TimeOfDay {
        TimeOfDay { minutes: self.minutes + minutes }
    }
}

impl fmt::Display for TimeOfDay {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:02}:{:02}", self.minutes / 60, self.minutes % 60)
    }
}

impl<'de> Deserialize<'de> for TimeOfDay {
    fn deserialize<D: serde::Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        let text = String::deserialize(from)?;
        let read = text.split_once(':').and_then(|(hours, minutes)| {
            let (hours, minutes) = (hours.parse::<u32>().ok()?, minutes.parse::<u32>().ok()?);
            (hours < 24 && minutes < 60).then_some(TimeOfDay { minutes: hours * 60 + minutes })
        });
        read.ok_or_else(|| {
            serde::de::Error::custom(format!(
                "“{text}” is not a valid time; write it as HH:MM, for example 09:00"
            ))
        })
    }
}

/// A scheduled activity.
#[derive(Clone, Debug, PartialEq)]
pub struct ScheduledBlock {
    /// The start time, or `None` in a weekly session.
    pub at: Option<TimeOfDay>,
    /// The duration.
    pub minutes: u32,
    /// The activity.
    pub what: Activity,
}

/// The kinds of scheduled activity.
#[derive(Clone, Debug, PartialEq)]
pub enum Activity {
    /// The heading above a design's activities, with their total duration.
    Design {
        /// Its number, `02`.
        number: String,
        /// The materials to prepare.
        needs: String,
    },
    /// One of a design's blocks.
    Part(String),
    /// A break.
    Break(String),
    /// Another activity, and the materials to prepare.
    Other(String, String),
}

impl Day {
    /// Computes the day's timetable.
    ///
    /// # Errors
    /// Fails if a block is invalid, a design is unknown or the durations do not fit the day.
    pub fn schedule<'a>(
        &self,
        manifest: impl Fn(&str) -> Result<&'a Manifest, String>,
    ) -> Result<Vec<ScheduledBlock>, String> {
        let fault = |what: String| format!("day “{}”: {what}", self.name);
        let mut now = self.begins;
        let mut out = Vec::new();
        let mut push = |what, minutes, takes| {
            out.push(ScheduledBlock { at: now, minutes, what });
            now = now.map(|t| t.plus(takes));
        };
        for (i, block) in self.blocks.iter().enumerate() {
            match block.clone() {
                Block { design: Some(number), pause: None, what: None, minutes: None, needs } => {
                    let manifest = manifest(&number).map_err(&fault)?;
                    push(Activity::Design { number, needs }, manifest.day_minutes(), 0);
                    for part in &manifest.day {
                        push(Activity::Part(self.describe(&part.what)), part.minutes, part.minutes);
                    }
                }
                Block { design: None, pause: Some(name), what: None, minutes: Some(minutes), .. } => {
                    push(Activity::Break(name), minutes, minutes);
                }
                Block { design: None, pause: None, what: Some(what), minutes: Some(minutes), needs } => {
                    push(Activity::Other(what, needs), minutes, minutes);
                }
                _ => {
                    return Err(fault(format!(
                        "block {} must have either “design” without “minutes”, or one of “pause” and “what” with “minutes”",
                        i + 1
                    )));
                }
            }
        }
        let over = now;
        match (over, self.ends) {
            (None, None) => {}
            (Some(over), Some(ends)) if over > ends => {
                return Err(fault(format!(
                    "it runs until {over} but must end by {ends}; shorten or remove a block"
                )));
            }
            (Some(over), Some(ends)) if over.plus(MAX_SPARE_MINUTES) < ends => {
                return Err(fault(format!(
                    "it finishes at {over}, more than {MAX_SPARE_MINUTES} minutes before {ends}; add a block or set an earlier end"
                )));
            }
            (Some(_), Some(_)) => {}
            _ => return Err(fault("set both “begins” and “ends”, or neither".into())),
        }
        Ok(out)
    }

    /// Describes a design's activity, adapted to paper if the day has no laptops.
    fn describe(&self, what: &str) -> String {
        if self.laptops {
            return what.into();
        }
        if what.starts_with("Lab") {
            let task = what.find(':').map_or("", |at| &what[at..]);
            return format!("Lab on the projector, with the class choosing the parameters{task}");
        }
        if !needs_keyboard(what) {
            return what.into();
        }
        let (step, rest) = what.split_once("in pairs").unwrap_or((what, ""));
        let step = step.trim_end_matches([' ', ',', ':', '(']);
        let task = rest.find(':').map_or("", |at| &rest[at..]);
        format!("{step}{task}, on paper in pairs; the instructor runs two of the answers")
    }
}

/// Whether a block of a design's schedule is an exercise step that learners type in.
pub(crate) fn needs_keyboard(what: &str) -> bool {
    what.starts_with("Step ") && !what.contains("on paper")
}

/// All the days of the file.
#[derive(Clone, Debug, Default)]
pub struct Days(Vec<Day>);

impl Days {
    /// Loads the file, which is optional.
    ///
    /// # Errors
    /// Fails if it is unreadable or invalid.
    pub fn load(root: &Path) -> Result<Days, Findings> {
        data::load(root, FILE, Days::parse)
    }

    /// Parses the file's contents.
    ///
    /// # Errors
    /// Reports each error with its line.
    pub fn parse(text: &str) -> Result<Days, Findings> {
        #[derive(Deserialize)]
        #[serde(deny_unknown_fields)]
        struct File {
            day: Vec<Day>,
        }
        let file: File = toml::from_str(text).map_err(|e| Finding::in_toml(FILE, text, &e))?;
        Ok(Days(file.day)
            .resolve_inheritance()
            .map_err(|what| Finding::of(FILE, what))?)
    }

    /// Resolves `like` references.
    fn resolve_inheritance(mut self) -> Result<Days, String> {
        for i in 0..self.0.len() {
            let Some(name) = self.0[i].like.clone() else { continue };
            let Day { begins, ends, blocks, .. } = self.day(&name)?.clone();
            let own = &mut self.0[i];
            if !own.blocks.is_empty() || own.begins.is_some() || own.ends.is_some() {
                return Err(format!(
                    "day “{}” sets like = “{name}”, so it cannot have its own blocks or times",
                    own.name
                ));
            }
            *own = Day { begins, ends, blocks, ..own.clone() };
        }
        Ok(self)
    }

    /// Looks up a day by name.
    ///
    /// # Errors
    /// Lists the available names if there is no match.
    pub fn day(&self, name: &str) -> Result<&Day, String> {
        self.0.iter().find(|d| d.name == name).ok_or_else(|| {
            let known = self.0.iter().map(|d| d.name.as_str());
            format!(
                "{FILE} has no day “{name}”; {}",
                cli_support::suggest::available(name, known)
            )
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const DAY: &str = r#"
[[day]]
name = "short"
title = "A short day"
begins = "09:50"
ends = "11:00"
blocks = [
  { what = "Open", minutes = 10, needs = "a clock" },
  { design = "02" },
  { pause = "Break", minutes = 5 },
]
"#;

    fn schedule(text: &str) -> Result<Vec<ScheduledBlock>, String> {
        let manifest = Manifest::parse(crate::fixture::MANIFEST).unwrap();
        let days = Days::parse(text).map_err(|e| e.to_string())?;
        days.day("short")?.schedule(|number| match number {
            "02" => Ok(&manifest),
            _ => Err(format!("no design {number}")),
        })
    }

    #[test]
    fn times_follow_from_the_manifests_minutes() {
        let all = schedule(DAY).unwrap();
        let descriptions: Vec<String> = all
            .iter()
            .map(|t| format!("{} {} {:?}", t.at.unwrap(), t.minutes, t.what))
            .collect();
        assert_eq!(
            descriptions,
            [
                "09:50 10 Other(\"Open\", \"a clock\")",
                "10:00 45 Design { number: \"02\", needs: \"\" }",
                "10:00 10 Part(\"Read\")",
                "10:10 35 Part(\"Argue\")",
                "10:45 5 Break(\"Break\")",
            ]
        );
    }

    #[test]
    fn durations_must_fit_the_day() {
        let late = schedule(&DAY.replace("11:00", "10:45")).unwrap_err();
        assert_eq!(
            late,
            "day “short”: it runs until 10:50 but must end by 10:45; shorten or remove a block"
        );
        let early = schedule(&DAY.replace("11:00", "11:01")).unwrap_err();
        assert!(early.contains("more than 10 minutes before 11:01"), "{early}");
        let open = schedule(&DAY.replace("ends = \"11:00\"\n", "")).unwrap_err();
        assert!(open.contains("set both"), "{open}");
    }

    #[test]
    fn invalid_blocks_are_reported() {
        let e = schedule(&DAY.replace("{ design = \"02\" }", "{ design = \"02\", minutes = 3 }")).unwrap_err();
        assert!(e.contains("block 2 must have either"), "{e}");
        let e = schedule(&DAY.replace("\"02\"", "\"05\"")).unwrap_err();
        assert_eq!(e, "day “short”: no design 05");
        let e = schedule(&DAY.replace("09:50", "9.50")).unwrap_err();
        assert!(e.starts_with("days.toml:5: ") && e.contains("for example 09:00"), "{e}");
        let e = schedule(&DAY.replace("title", "titel")).unwrap_err();
        assert!(e.starts_with("days.toml:") && e.contains("titel"), "{e}");
        let e = schedule(&DAY.replace("\"short\"", "\"long\"")).unwrap_err();
        assert!(e.contains("available: long"), "{e}");
    }

    #[test]
    fn a_day_can_inherit_from_another() {
        let paper = "\n[[day]]\nname = \"paper\"\ntitle = \"On paper\"\nlaptops = false\nlike = \"short\"\n";
        let days = Days::parse(&format!("{DAY}{paper}")).unwrap();
        let (short, paper_day) = (days.day("short").unwrap(), days.day("paper").unwrap());
        assert_eq!((paper_day.begins, paper_day.ends), (short.begins, short.ends));
        assert_eq!(paper_day.blocks.len(), short.blocks.len());
        assert!(!paper_day.laptops && short.laptops);
        let e = Days::parse(&format!("{DAY}{}", paper.replace("\"short\"", "\"shrot\"")))
            .unwrap_err()
            .to_string();
        assert!(e.contains("no day “shrot”; available: short"), "{e}");
        let e = Days::parse(&format!("{DAY}{paper}begins = \"08:00\"\n"))
            .unwrap_err()
            .to_string();
        assert!(e.contains("cannot have its own blocks or times"), "{e}");
    }

    #[test]
    fn coding_steps_move_to_paper_without_laptops() {
        let mut day = Days::parse(DAY).unwrap().day("short").unwrap().clone();
        let step = "Step 4, operate, in pairs at one keyboard";
        assert_eq!(day.describe(step), step);
        day.laptops = false;
        assert_eq!(
            day.describe(step),
            "Step 4, operate, on paper in pairs; the instructor runs two of the answers"
        );
        assert_eq!(
            day.describe("Step 3 (choose), in pairs: two decisions"),
            "Step 3 (choose): two decisions, on paper in pairs; the instructor runs two of the answers"
        );
        assert_eq!(
            day.describe("Lab, in pairs: bound the queue"),
            "Lab on the projector, with the class choosing the parameters: bound the queue"
        );
        assert_eq!(day.describe("Read the brief, alone"), "Read the brief, alone");
    }
}
