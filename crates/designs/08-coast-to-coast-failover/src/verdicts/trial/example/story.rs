//! Tells the story of one run: its faults, the decisions that changed a database, and those that explain the harm.

use super::{Focus, Harm, History, PROMPTLY};
use crate::lab::format::seconds;
use crate::model::policy::{Action, Observation, Site, UPTIME_AT_START};
use crate::model::system::journal::{Entry, Step};
use crate::model::system::{Setup, SiteFault, SiteFaultKind, Way};
use design_kit::example::{Call, Event, Story, duration};
use figures::number;
use sim::{Time, secs};

const DAY: Time = secs(24 * 3_600);

/// One call to the policy.
#[derive(Clone, Copy)]
struct Tick<'a> {
    at: Time,
    observation: &'a Observation,
    action: Action,
}

pub(super) fn tell(history: &History, harm: &Harm) -> Story {
    let entries = &history.entries[..history.entries.partition_point(|(at, _)| *at <= harm.at)];
    let ticks = entries.iter().filter_map(|(at, entry)| match &entry.step {
        Step::Ticked(observation, action) => Some(Tick { at: *at, observation, action: *action }),
        _ => None,
    });
    let story = Story::new([Site::East, Site::Cloud, Site::West].map(lane)).in_seconds(1);
    let mut teller = Teller { history, entries, ticks: ticks.collect(), shown: Vec::new(), story };

    teller.add_faults(harm);
    teller.add_promotions(harm.focus == Focus::Outage);
    if harm.focus != Focus::Promotions {
        teller.add_freezes();
    }
    match harm.focus {
        Focus::OldPrimary(site, stopped) => teller.add_old_primary(site, stopped),
        Focus::Outage => teller.add_outage(harm.at),
        Focus::Promotions => {}
    }
    teller.story.push(Event::failure(harm.at, &harm.text));
    teller.story
}

struct Teller<'a> {
    history: &'a History,
    /// The journal up to the harm.
    entries: &'a [(Time, Entry)],
    ticks: Vec<Tick<'a>>,
    /// The times of the ticks that already have a row.
    shown: Vec<Time>,
    story: Story,
}

impl<'a> Teller<'a> {
    fn add_faults(&mut self, harm: &Harm) {
        let Setup { faults, lag, drift_ppm, .. } = &self.history.setup;
        if *drift_ppm != 0.0 {
            let pace = if *drift_ppm < 0.0 { "slow" } else { "fast" };
            let text = format!(
                "the East's clock runs {}% {pace}, so its `now` differs from these rows' times",
                drift_ppm.abs() / 1e4
            );
            self.story.push(Event::fault(Time::ZERO, text).on(lane(Site::East)));
        }
        if *lag > Setup::default().lag {
            let text = format!("the West's replica runs {} behind the primary", duration(*lag));
            self.story.push(Event::fault(Time::ZERO, text).on(lane(Site::West)));
        }
        for fault in faults.iter().filter(|fault| fault.from <= harm.at) {
            let lasting = duration(fault.lasting);
            let text = match fault.kind {
                SiteFaultKind::Partition(Way::Both) => format!("the East is partitioned for {lasting}"),
                SiteFaultKind::Partition(Way::FromEast) => format!("traffic from the East is dropped for {lasting}"),
                SiteFaultKind::Partition(Way::ToEast) => format!("traffic to the East is dropped for {lasting}"),
                SiteFaultKind::Outage | SiteFaultKind::Crash => "the East's databases and orchestrator are lost".into(),
            };
            let ends = if fault.lasting == Time::MAX {
                Time::MAX
            } else {
                fault.end()
            };
            let mut event = Event::fault(fault.from, text).on(lane(Site::East)).until(ends);
            if fault.kind == SiteFaultKind::Partition(Way::Both)
                && self.is_accepting(Site::East, fault.from + PROMPTLY / 2)
            {
                event = match harm.focus {
                    Focus::OldPrimary(..) => event.then("its new writes can't reach the replica"),
                    Focus::Outage => event.then("the West's writes can't reach the primary"),
                    Focus::Promotions => event,
                };
            }
            self.story.push(event);
            // With several partitions, a row for each end would crowd out the decisions.
            if faults.len() == 1 && ends <= harm.at {
                self.story
                    .push(Event::new(ends, "the partition ends").on(lane(Site::East)));
            }
        }
    }

    /// Adds each change of primary. `shows_wait` adds the orchestrator's last decision before it asked for one.
    fn add_promotions(&mut self, shows_wait: bool) {
        let mut primary = Site::East;
        let mut announced = None;
        for &(at, Entry { site, ref step }) in self.entries {
            match *step {
                // Two orchestrators can win votes for the same promotion.
                Step::Won(promoted) if promoted != primary => {
                    primary = promoted;
                    let asks = |tick: &Tick<'_>| tick.action == Action::Promote(promoted);
                    let Some(tick) = self.last_tick(site, at, asks) else {
                        continue;
                    };
                    if let Some(wait) = self.last_tick(site, at, |tick| !asks(tick)).filter(|_| shows_wait) {
                        self.add(wait, |event| {
                            event.then(&format!("the {promoted} hasn't been promoted yet"))
                        });
                    }
                    let mut promotions = self.history.promotions();
                    announced = promotions.find(|&(when, to)| to == promoted && (at..at + PROMPTLY).contains(&when));
                    let result = match announced {
                        Some(_) => format!("the vote passes, and the {promoted} becomes the primary"),
                        None => format!("the vote passes, but the {promoted}'s database can't be reached"),
                    };
                    self.add(tick, |event| {
                        with_message(event, site, promoted, announced.is_some()).then(&result)
                    });
                }
                Step::Promoted if announced != Some((at, site)) => {
                    self.story
                        .push(Event::new(at, format!("the {site} becomes the primary")).on(lane(site)));
                }
                Step::SteppedDown => {
                    let text = format!("the {site}'s database learns of the promotion, and steps down");
                    self.story.push(Event::new(at, text).on(lane(site)));
                }
                _ => {}
            }
        }
    }

    /// Adds each freeze that stopped a primary, its end, and the first freeze that never arrived.
    fn add_freezes(&mut self) {
        for &(at, Entry { site, ref step }) in self.entries {
            let &Step::Held { by, is_frozen } = step else { continue };
            if let Some(tick) = self.last_tick(by, at, |tick| (tick.action == Action::Freeze) == is_frozen) {
                let change = if is_frozen {
                    "stops accepting writes"
                } else {
                    "accepts writes again"
                };
                self.add(tick, |event| {
                    with_message(event, by, site, true).then(&format!("the {site}'s database {change}"))
                });
            }
        }
        let blocks = |fault: &SiteFault, at: Time| {
            matches!(fault.kind, SiteFaultKind::Partition(Way::Both | Way::ToEast))
                && (fault.from..fault.end()).contains(&at)
        };
        let is_lost = |tick: &Tick<'_>| {
            (tick.action, tick.observation.primary) == (Action::Freeze, Site::East)
                && tick.observation.here != Site::East
                && self.history.setup.faults.iter().any(|fault| blocks(fault, tick.at))
        };
        if let Some(tick) = self.ticks.iter().copied().find(is_lost) {
            let from = tick.observation.here;
            self.add(tick, |event| {
                with_message(event, from, Site::East, false).then("the message to the East is lost")
            });
        }
    }

    /// Adds the last decision at a replaced primary's site before the promotion, while it was accepting writes during a
    /// partition. Adds the very last such decision too, if its action differs.
    fn add_old_primary(&mut self, site: Site, stopped: Time) {
        let is_in_fault = |at: Time| {
            self.history
                .setup
                .faults
                .iter()
                .any(|fault| (fault.from..fault.end()).contains(&at))
        };
        let is_writing =
            |tick: &Tick<'_>| tick.action != Action::Freeze && is_in_fault(tick.at) && self.is_accepting(site, tick.at);
        let promotion = self.ticks.iter().rfind(|tick| {
            matches!(tick.action, Action::Promote(promoted) if promoted != site) && self.shown.contains(&tick.at)
        });
        let before = promotion.and_then(|promotion| self.last_tick(site, promotion.at.min(stopped), is_writing));
        let last = self
            .last_tick(site, stopped, is_writing)
            .filter(|last| before.is_none_or(|before| before.action != last.action));
        for tick in before.into_iter().chain(last) {
            self.add(tick, |event| {
                event.then(&format!("the {site}'s database is still accepting writes"))
            });
        }
    }

    /// Adds the first promotion that could have no effect, and the last decision if writes never resumed.
    fn add_outage(&mut self, end: Time) {
        let futile = self.ticks.iter().find_map(|tick| match tick.action {
            Action::Promote(Site::Cloud) => Some((*tick, "the Cloud has no database, so nothing happens")),
            Action::Promote(site) if site != tick.observation.primary && !tick.observation.with_majority => {
                Some((*tick, "this orchestrator has no majority, so nothing happens"))
            }
            _ => None,
        });
        if let Some((tick, result)) = futile {
            self.add(tick, |event| event.then(result));
        }
        if [Site::East, Site::West]
            .iter()
            .any(|site| self.is_accepting(*site, end - PROMPTLY))
        {
            return;
        }
        let recent = || self.ticks.iter().rev().take_while(|tick| tick.at + PROMPTLY * 2 > end);
        let freeze = recent().find(|tick| tick.action == Action::Freeze);
        if let Some(&tick) = freeze.or(recent().next()) {
            let unchanged = match self.last_tick(tick.observation.here, end, |other| other.action != tick.action) {
                Some(other) => format!("on every tick after {}", seconds(other.at)),
                None => "throughout".into(),
            };
            let text = format!("no database accepts writes; this orchestrator has returned this {unchanged}");
            self.add(tick, |event| event.then(&text));
        }
    }

    fn is_accepting(&self, site: Site, at: Time) -> bool {
        self.history
            .accepted(site)
            .iter()
            .any(|span| (span.from..=span.until).contains(&at))
    }

    fn last_tick(&self, site: Site, until: Time, is_wanted: impl Fn(&Tick<'_>) -> bool) -> Option<Tick<'a>> {
        let mut ticks = self.ticks.iter().copied();
        ticks.rfind(|tick| tick.at <= until && tick.observation.here == site && is_wanted(tick))
    }

    /// Adds a tick's row, unless it has one. `describe` adds its consequences.
    fn add(&mut self, tick: Tick<'_>, describe: impl FnOnce(Event) -> Event) {
        if !self.shown.contains(&tick.at) {
            self.shown.push(tick.at);
            let decision = Event::decision(tick.at, call(tick.observation, tick.action));
            let mut event = describe(decision.on(lane(tick.observation.here)));
            if self.history.setup.faults.iter().all(|fault| tick.at < fault.from) {
                event = event.then("nothing has failed yet");
            }
            self.story.push(event);
        }
    }
}

/// Adds an arrow, unless the message stays within one site.
fn with_message(event: Event, from: Site, to: Site, arrives: bool) -> Event {
    match arrives {
        _ if from == to => event,
        true => event.message(lane(from), lane(to)),
        false => event.lost_message(lane(from), lane(to)),
    }
}

pub(crate) fn call(observation: &Observation, action: Action) -> Call {
    let time = |time: Time| match time {
        Time::MAX => "Time::MAX".into(),
        _ if time >= DAY => whole_days(time),
        // Policies compare these with thresholds in seconds.
        _ if time >= secs(120) => seconds(time),
        _ => duration(time),
    };
    let writes_behind = match observation.writes_behind {
        u64::MAX => "u64::MAX".into(),
        writes => writes.to_string(),
    };
    Call::new("tick")
        .input("here", observation.here)
        .input("primary", observation.primary)
        .input("with_majority", observation.with_majority)
        .input("majority_for", time(observation.majority_for))
        .input("primary_silent", time(observation.primary_silent))
        .input("stream_silent", time(observation.stream_silent))
        .input("replica_behind", time(observation.replica_behind))
        .input("writes_behind", writes_behind)
        .input("since_promotion", time(observation.since_promotion))
        .input("now", number((observation.now - UPTIME_AT_START).as_secs(), 1, "s"))
        .returns(format_args!("{action:?}"))
}

fn whole_days(time: Time) -> String {
    let days = time.as_ns() / DAY.as_ns();
    number(days as f64, 0, if days == 1 { "day" } else { "days" })
}

pub(crate) fn lane(site: Site) -> &'static str {
    match site {
        Site::East => "East",
        Site::Cloud => "Cloud",
        Site::West => "West",
    }
}
