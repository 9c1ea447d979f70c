//! One basket's journal, and the rows that describe it.

use crate::model::policy::Version;
use crate::model::system::journal::{Arrival, Comparison, Ending, Entry, Merge, Step, Write};
use design_kit::example::{Call, Event, Story};
use design_kit::format::list;
use figures::number;
use sim::{Time, ms};

pub(super) const COORDINATORS: [&str; 3] = ["coordinator 0", "coordinator 1", "coordinator 2"];
pub(super) const REPLICAS: &str = "replicas";
const MAX_COMMON_LISTED: u32 = 3;

pub(super) fn new_story() -> Story {
    Story::new(COORDINATORS.into_iter().chain([REPLICAS])).in_seconds(3)
}

/// Everything that happened to one basket, in order of time.
#[derive(Default)]
pub(super) struct Basket {
    pub(super) key: u32,
    /// What an accurate clock shows at the start of the run. Timestamps are shown from then, as the rows' times are.
    pub(super) clock_start: Time,
    pub(super) writes: Vec<(Time, Write)>,
    pub(super) arrivals: Vec<(Time, Arrival)>,
    pub(super) merges: Vec<(Time, Merge)>,
    pub(super) comparisons: Vec<(Time, Comparison)>,
    pub(super) end: Time,
    pub(super) ending: Ending,
}

impl Basket {
    pub(super) fn read(&mut self, at: Time, entry: &Entry) {
        self.key = entry.key;
        match &entry.step {
            Step::Wrote(write) => {
                let index = self.writes.partition_point(|(earlier, _)| *earlier <= at);
                self.writes.insert(index, (at, *write));
            }
            Step::Arrived(arrival) => self.arrivals.push((at, *arrival)),
            Step::Merged(merge) => self.merges.push((at, *merge)),
            Step::Compared(comparison) => self.comparisons.push((at, *comparison)),
            Step::Ended(ending) => {
                self.end = at;
                self.ending = ending.clone();
            }
        }
    }

    /// Names the items in a bit mask, in the order that they were added: `A` to `Z`, then `A2`.
    pub(super) fn names(&self, items: u128) -> String {
        let adds = self.writes.iter().filter(|(_, write)| !write.removes).zip(0_u8..);
        let name = |(_, index): (_, u8)| match (char::from(b'A' + index % 26), index / 26) {
            (letter, 0) => letter.to_string(),
            (letter, round) => format!("{letter}{}", round + 1),
        };
        Vec::from_iter(adds.filter(|((_, write), _)| items & write.item != 0).map(name)).join(" ")
    }

    /// Lists the items in a bit mask. If many are `common` to the whole story, it only counts those: `[9 items + P]`.
    pub(super) fn contents(&self, items: u128, common: u128) -> String {
        match (common.count_ones(), items & !common) {
            (..=MAX_COMMON_LISTED, _) => format!("[{}]", self.names(items)),
            (count, 0) => format!("[{count} items]"),
            (count, rest) => format!("[{count} items + {}]", self.names(rest)),
        }
    }

    pub(super) fn write_row(&self, at: Time, write: &Write, common: u128) -> Event {
        let coordinator = COORDINATORS[write.coordinator as usize];
        let text = format!(
            "{coordinator} reads {}, {} {} and writes {}",
            self.contents(write.version.items ^ write.item, common),
            if write.removes { "removes" } else { "adds" },
            self.names(write.item),
            self.contents(write.version.items, common)
        );
        let event = Event::new(at, text).on(coordinator);
        match write.acks.count_ones() {
            0 => event
                .lost_message(coordinator, REPLICAS)
                .then("no replica acknowledges it"),
            count if count as usize == self.ending.replicas.len() => event.message(coordinator, REPLICAS),
            _ => event
                .message(coordinator, REPLICAS)
                .then(&format!("it reaches only {}", replicas(write.acks))),
        }
    }

    pub(super) fn merge_row(
        &self,
        at: Time,
        Merge { coordinator, first, second, keep }: &Merge,
        common: u128,
    ) -> Event {
        let is_close = first.clock.max(second.clock) - first.clock.min(second.clock) < ms(1);
        let decimals = if is_close { 6 } else { 3 };
        let clock = |version: &Version| number(version.clock.as_secs() - self.clock_start.as_secs(), decimals, "s");
        let call = Call::new("merge")
            .input("first", self.contents(first.items, common))
            .input("second", self.contents(second.items, common))
            .input("first.clock", clock(first))
            .input("second.clock", clock(second))
            .input("first.items()", first.items())
            .input("second.items()", second.items())
            .input("first.has_seen(second)", first.has_seen(second))
            .input("second.has_seen(first)", second.has_seen(first))
            .returns(format_args!("{keep:?}"));
        let lane = COORDINATORS[coordinator.unwrap_or(0) as usize];
        let read = if coordinator.is_some() {
            format!("a read at {lane}")
        } else {
            "the final read".into()
        };
        let text = format!(
            "{read} merges them into {}",
            self.contents(first.merged(second, *keep).items, common)
        );
        Event::decision(at, call).on(lane).message(REPLICAS, lane).then(&text)
    }
}

/// The items that a write both read and wrote.
pub(super) fn untouched(write: &Write) -> u128 {
    write.version.items & !write.item
}

pub(super) fn repair_row(at: Time, Comparison { coordinator, seen, repairs, .. }: &Comparison) -> Event {
    let call = Call::new("repair")
        .input("lacking", seen.lacking)
        .input("copies", seen.copies)
        .time("age", seen.age)
        .returns(repairs);
    let lane = COORDINATORS[*coordinator as usize];
    let event = Event::decision(at, call).on(lane);
    if *repairs { event.message(lane, REPLICAS) } else { event }
}

/// Names the replicas in a bit mask: `replica 1` or `replicas 0, 1 and 2`.
pub(super) fn replicas(mask: u32) -> String {
    let noun = if mask.count_ones() > 1 { "replicas" } else { "replica" };
    format!("{noun} {}", list((0..u32::BITS).filter(|bit| mask >> bit & 1 == 1)))
}
