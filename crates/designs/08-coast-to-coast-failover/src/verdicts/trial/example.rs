//! Chooses what a failing run's story must explain, and how it ends.

mod story;

pub(crate) use story::{call, lane};

use crate::lab::format::{hours_of, page_time, seconds, writes};
use crate::model::policy::Site;
use crate::model::repair;
use crate::model::system::journal::{Entry, Step};
use crate::model::system::{Outcome, PAGE_CALLS, Setup, Span};
use crate::verdicts::trial::{BOTH_COASTS, DOWNTIME, Measured, PAGE_LATENCY, PROMOTIONS, REPAIR, STRANDED};
use design_kit::example::{Draft, FailedRun};
use sim::{Time, secs};

/// Longer than any exchange of messages that follows from one tick.
const PROMPTLY: Time = secs(1);

/// One run's faults and journal.
struct History {
    setup: Setup,
    entries: Vec<(Time, Entry)>,
}

impl History {
    /// The periods in which a site's database accepted writes.
    fn accepted(&self, site: Site) -> &[Span] {
        let ending = self.entries.iter().rev().find_map(|(_, entry)| match &entry.step {
            Step::Ended { accepted, .. } if entry.site == site => Some(&accepted[..]),
            _ => None,
        });
        ending.unwrap_or_default()
    }

    /// The site whose writes are missing from the surviving history.
    fn stranded_at(&self) -> Option<Site> {
        let is_stranded = |entry: &&Entry| matches!(entry.step, Step::Ended { has_stranded_writes: true, .. });
        self.entries
            .iter()
            .map(|(_, entry)| entry)
            .rfind(is_stranded)
            .map(|entry| entry.site)
    }

    fn promotions(&self) -> impl DoubleEndedIterator<Item = (Time, Site)> {
        let promotions = self.entries.iter().filter(|(_, entry)| entry.step == Step::Promoted);
        promotions.map(|(at, entry)| (*at, entry.site))
    }

    /// When the last change of primary was complete.
    fn settled(&self) -> Option<Time> {
        let mut entries = self.entries.iter();
        entries
            .rfind(|(_, entry)| matches!(entry.step, Step::Promoted | Step::SteppedDown))
            .map(|(at, _)| *at)
    }
}

/// Which decisions explain a failure, besides the promotions.
#[derive(Clone, Copy, PartialEq)]
enum Focus {
    Promotions,
    /// The freezes, and this site's last decision before it was replaced. It stopped accepting writes at this time.
    OldPrimary(Site, Time),
    /// The freezes, and the decisions to keep waiting.
    Outage,
}

/// The damage that the unmet objective counts.
struct Harm {
    title: String,
    at: Time,
    text: String,
    focus: Focus,
}

/// The story of a run's failover, or of the lack of one.
pub(crate) fn of(run: &FailedRun<'_, Measured>) -> Option<Draft> {
    let scenario = &run.evidence.scenario;
    let history = History { setup: scenario.system.setup(run.seed), entries: run.entries(|_, _: &Entry| true)? };
    let outcome = &run.evidence.outcome;
    let harm = match run.unmet {
        unmet if *unmet == DOWNTIME => downtime(&history, outcome),
        unmet if *unmet == STRANDED => stranded(&history, outcome)?,
        unmet if *unmet == BOTH_COASTS => split_brain(&history, outcome)?,
        unmet if *unmet == PROMOTIONS => promotions(&history, run.limit)?,
        unmet if *unmet == REPAIR => repair(&history, outcome)?,
        unmet if *unmet == PAGE_LATENCY => page_latency(&history, outcome),
        _ => return None,
    };
    let draft = Draft::story(&harm.title, story::tell(&history, &harm));
    // The worksheet asks about the 43 s partition, and about repair time and page latency after a promotion.
    let is_spoiler = scenario.key == "cut 43" || *run.unmet == REPAIR || *run.unmet == PAGE_LATENCY;
    Some(if is_spoiler && outcome.promotions > 0 {
        draft.spoiler()
    } else {
        draft
    })
}

fn downtime(history: &History, outcome: &Outcome) -> Harm {
    let down = seconds(outcome.downtime());
    let failed = writes((outcome.offered - outcome.accepted) as f64);
    Harm {
        title: format!("The run had {down} of write downtime"),
        at: history.setup.end,
        text: format!(
            "the run ends; {failed} failed, or {down} of downtime at {:.0} writes/s",
            history.setup.writes_per_s
        ),
        focus: Focus::Outage,
    }
}

fn stranded(history: &History, outcome: &Outcome) -> Option<Harm> {
    let site = history.stranded_at()?;
    let stopped = history.accepted(site).last()?.until;
    let stranded = writes(outcome.stranded as f64);
    Some(Harm {
        title: format!("The failover stranded {stranded} in the {site}"),
        at: history.settled()?.max(stopped),
        text: format!("the new primary lacks {stranded} that the {site} acknowledged"),
        focus: Focus::OldPrimary(site, stopped),
    })
}

fn split_brain(history: &History, outcome: &Outcome) -> Option<Harm> {
    let (site, stopped) = last_overlap(history.accepted(Site::East), history.accepted(Site::West))?;
    // The freeze or step-down that ended the overlap comes just after the last write.
    let mut soon_after = history
        .entries
        .iter()
        .filter(|(at, _)| (stopped..stopped + PROMPTLY).contains(at));
    let cause =
        soon_after.find(|(_, entry)| entry.site == site && matches!(entry.step, Step::Held { .. } | Step::SteppedDown));
    let both = seconds(outcome.longest_overlap);
    Some(Harm {
        title: format!("Both coasts accepted writes for {both}"),
        at: cause.map_or(stopped, |(at, _)| *at),
        text: format!("the East and the West accepted writes at the same time for {both}"),
        focus: Focus::OldPrimary(site, stopped),
    })
}

/// The coast whose stop ended the last period in which both accepted writes, and when it stopped. If neither stopped
/// before the run ended, the choice is arbitrary.
pub fn last_overlap(east: &[Span], west: &[Span]) -> Option<(Site, Time)> {
    let pairs = east.iter().flat_map(|east| west.iter().map(move |west| (east, west)));
    let overlapping = pairs.filter(|(east, west)| east.from.max(west.from) < east.until.min(west.until));
    let ends = overlapping.map(|(east, west)| match east.until <= west.until {
        true => (Site::East, east.until),
        false => (Site::West, west.until),
    });
    ends.max_by_key(|(_, stopped)| *stopped)
}

/// Ends at the first promotion that exceeds the limit.
fn promotions(history: &History, limit: f64) -> Option<Harm> {
    let allowed = limit as usize;
    let (at, site) = history.promotions().nth(allowed)?;
    let (title, text) = match allowed {
        0 => (
            format!("The {site} was promoted"),
            format!("the primary has moved to the {site}"),
        ),
        1 => (
            "The primary changed more than once".into(),
            "the primary has now changed twice".into(),
        ),
        _ => (
            "The primary kept changing".into(),
            format!("the primary has now changed {} times", allowed + 1),
        ),
    };
    Some(Harm { title, at, text, focus: Focus::Promotions })
}

fn repair(history: &History, outcome: &Outcome) -> Option<Harm> {
    let rebuild = repair::hours(&history.setup.repair, history.setup.writes_per_s, 0.0);
    let title = format!("The failover needed {} of repair", hours_of(outcome.repair_h));
    let text = format!("rebuilding a replica takes {}", hours_of(rebuild));
    Some(match stranded(history, outcome) {
        Some(harm) => {
            let by_hand = hours_of(outcome.repair_h - rebuild);
            Harm { title, text: format!("{}; reconciling takes {by_hand}, and {text}", harm.text), ..harm }
        }
        None => Harm { title, at: history.settled()?, text, focus: Focus::Promotions },
    })
}

fn page_latency(history: &History, outcome: &Outcome) -> Harm {
    let at = history.setup.end;
    let Some(mean) = outcome.page(true) else {
        let text = "the run ends with writes still failing, so pages can't be served".into();
        return Harm {
            title: "No pages could be served at the end of the run".into(),
            at,
            text,
            focus: Focus::Outage,
        };
    };
    let primary = history.promotions().next_back().map_or(Site::East, |(_, site)| site);
    let mean = page_time(Some(mean));
    let text = format!(
        "the primary is still in the {primary}, and a page calls it {PAGE_CALLS} times; pages take {} in the East, {} in \
         the West and {mean} on average",
        page_time(outcome.page_east(true)),
        page_time(outcome.page_west(true))
    );
    Harm {
        title: format!("Mean page latency was {mean} at the end of the run"),
        at,
        text,
        focus: Focus::Promotions,
    }
}
