//! Design 10: three Kafka brokers replicate one record.
//!
//! The last race follows KIP-966, as Kafka's `PartitionChangeBuilder` implements it. Kafka can't tell a process crash
//! from a power cut, and distrusts a broker after either, so our followers are disconnected instead of crashing.

mod ladder;
mod view;

pub(crate) use ladder::LADDER;

use crate::model::{Effect, Ending, Mark, Model, Outcome};
use crate::view::{Program, View};
use std::collections::BTreeSet;

/// What can happen next. The brokers are 1, 2 and 3.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Move {
    /// The broker runs its next line, as the leader or as a follower.
    RunBroker(u8),
    /// The controller elects a leader.
    RunController,
    /// Broker 2 or 3 loses its network connection, and keeps its log.
    Disconnect(u8),
    /// A disconnected broker can be reached again.
    Reconnect(u8),
    /// Broker 1 loses power, and with it any record that it has.
    CutPower(u8),
    /// A broker that lost power starts again.
    Restart(u8),
}

/// Fails the test, and explains why, unless these moves win the race with this number.
#[track_caller]
pub fn assert_wins(race: usize, moves: &[Move]) {
    crate::attempt::assert_wins(&LADDER, race, moves);
}

/// A broker's number is also its lane.
const BROKERS: [u8; 3] = [1, 2, 3];
const PRODUCER: usize = 0;

/// The patches that are in place, and the faults on offer.
#[derive(Clone, Copy)]
pub(crate) struct Log {
    pub waits_for_isr: bool,
    pub min_isr: usize,
    pub tracks_eligible: bool,
    pub can_disconnect: &'static [u8],
    pub can_lose_power: &'static [u8],
    pub max_power_cuts: u8,
}

type Brokers = BTreeSet<u8>;

#[derive(Clone, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct State {
    leader: Option<u8>,
    isr: Brokers,
    eligible: Brokers,
    with_record: Brokers,
    disconnected: Brokers,
    powered_off: Brokers,
    power_cuts: u8,
    is_acked: bool,
}

impl State {
    /// Why the broker can't take part, if it can't.
    fn outage(&self, broker: u8) -> Option<&'static str> {
        let is_off = self.powered_off.contains(&broker).then_some("powered off");
        is_off.or(self.disconnected.contains(&broker).then_some("disconnected"))
    }

    fn is_lost(&self) -> bool {
        self.is_acked && self.with_record.is_empty()
    }
}

impl Log {
    fn lead(&self, state: &mut State, leader: u8) -> Result<Effect, &'static str> {
        if state.is_acked {
            return Err("finished");
        }
        if state.with_record.insert(leader) {
            let says = format!("Broker {leader} appends the record, in memory only.");
            return Ok(
                Effect::new(says, [Mark::Call(PRODUCER, leader.into(), "record".into())]).of_statement("append"),
            );
        }
        if self.waits_for_isr && !state.isr.is_subset(&state.with_record) {
            return Err("waiting for the ISR");
        }
        if state.isr.len() < self.min_isr {
            return Err("the ISR is too small");
        }
        state.is_acked = true;
        let copies = state.with_record.len();
        let says = format!("Broker {leader} acknowledges the record, which is on {copies} of the 3 brokers.");
        Ok(Effect::new(says, [Mark::Call(leader.into(), PRODUCER, "ack".into())]).of_statement("ack"))
    }

    fn follow(&self, state: &mut State, broker: u8) -> Result<Effect, &'static str> {
        let leader = state.leader.ok_or("there is no leader")?;
        let (says, label) = match (state.with_record.contains(&leader), state.with_record.contains(&broker)) {
            (true, false) => ("copies the record, in memory only", "record"),
            (false, true) => ("deletes the record, to match the leader's log", "delete it"),
            _ if state.isr.contains(&broker) => return Err("up to date"),
            _ => ("already has the same log as the leader", "in sync"),
        };
        if state.with_record.contains(&leader) {
            state.with_record.insert(broker);
        } else {
            state.with_record.remove(&broker);
        }
        let mut says = format!("Broker {broker} {says}.");
        if state.isr.insert(broker) {
            says += " It rejoins the ISR.";
        }
        if state.isr.len() >= self.min_isr && !state.eligible.is_empty() {
            state.eligible.clear();
            says += " The controller empties the ELR.";
        }
        Ok(Effect::new(says, [Mark::Call(leader.into(), broker.into(), label.into())]).of_statement("copy"))
    }

    /// The controller's reaction to a broker that it can no longer reach. Returns a sentence about it, or nothing.
    fn remove(&self, state: &mut State, broker: u8) -> &'static str {
        if state.leader == Some(broker) {
            state.leader = None;
        }
        if !state.isr.contains(&broker) {
            return "";
        }
        if !self.tracks_eligible && state.isr.len() == 1 {
            return " As the last member, it stays in the ISR.";
        }
        state.isr.remove(&broker);
        if self.tracks_eligible && state.isr.len() < self.min_isr {
            state.eligible.insert(broker);
            return " It moves from the ISR to the ELR.";
        }
        " It leaves the ISR."
    }

    fn disconnect(&self, state: &mut State, broker: u8) -> Effect {
        state.disconnected.insert(broker);
        let says = format!(
            "Broker {broker} is disconnected, and keeps its log.{}",
            self.remove(state, broker)
        );
        Effect::new(says, [Mark::Note(broker.into(), "offline".into())]).caused_by("disconnect")
    }

    fn cut_power(&self, state: &mut State, broker: u8) -> Result<Effect, &'static str> {
        if state.power_cuts == self.max_power_cuts {
            return Err("you have used your power cut");
        }
        state.power_cuts += 1;
        state.powered_off.insert(broker);
        let loss = if state.with_record.remove(&broker) {
            ", and with it the record"
        } else {
            ""
        };
        let says = format!("Broker {broker} loses power{loss}.{}", self.remove(state, broker));
        Ok(Effect::new(says, [Mark::Note(broker.into(), "power cut".into())]).caused_by("power"))
    }
}

fn elect(state: &mut State) -> Result<Effect, &'static str> {
    if state.leader.is_some() {
        return Err("there is a leader");
    }
    let candidates = if state.isr.is_empty() {
        &state.eligible
    } else {
        &state.isr
    };
    let reachable = candidates.iter().find(|&&broker| state.outage(broker).is_none());
    let leader = *reachable.ok_or("no candidate is reachable")?;
    state.leader = Some(leader);
    state.eligible.remove(&leader);
    state.isr.insert(leader);
    let has = if state.with_record.contains(&leader) {
        "has"
    } else {
        "doesn't have"
    };
    let says = format!("The controller elects broker {leader}, which {has} the record.");
    Ok(Effect::new(says, [Mark::Note(leader.into(), "elected".into())]).of_statement("elect"))
}

fn reconnect(state: &mut State, broker: u8) -> Effect {
    state.disconnected.remove(&broker);
    Effect::new(
        format!("Broker {broker} reconnects."),
        [Mark::Note(broker.into(), "online".into())],
    )
}

fn restart(state: &mut State, broker: u8) -> Effect {
    state.powered_off.remove(&broker);
    let removal = if state.eligible.remove(&broker) {
        " Its shutdown was unclean, so it leaves the ELR."
    } else {
        ""
    };
    let says = format!("Broker {broker} restarts, with an empty log.{removal}");
    Effect::new(says, [Mark::Note(broker.into(), "restart".into())])
}

impl Model for Log {
    type State = State;
    type Move = Move;

    #[rustfmt::skip]
    const MOVES: &[Move] = &[
        Move::RunController,
        Move::RunBroker(1), Move::Disconnect(1), Move::Reconnect(1), Move::CutPower(1), Move::Restart(1),
        Move::RunBroker(2), Move::Disconnect(2), Move::Reconnect(2), Move::CutPower(2), Move::Restart(2),
        Move::RunBroker(3), Move::Disconnect(3), Move::Reconnect(3), Move::CutPower(3), Move::Restart(3),
    ];

    fn start(&self) -> State {
        State { leader: Some(1), isr: BROKERS.into(), ..State::default() }
    }

    fn apply(&self, before: &State, chosen: Move) -> Outcome<State> {
        if let Move::RunBroker(broker) = chosen
            && let Some(outage) = before.outage(broker)
        {
            return Err(outage);
        }
        let mut state = before.clone();
        let effect = match chosen {
            Move::RunBroker(broker) if state.leader == Some(broker) => self.lead(&mut state, broker)?,
            Move::RunBroker(broker) => self.follow(&mut state, broker)?,
            Move::RunController => elect(&mut state)?,
            Move::Disconnect(broker) => self.disconnect(&mut state, broker),
            Move::Reconnect(broker) => reconnect(&mut state, broker),
            Move::CutPower(broker) => self.cut_power(&mut state, broker)?,
            Move::Restart(broker) => restart(&mut state, broker),
        };
        Ok((state, effect))
    }

    fn ending(&self, state: &State) -> Option<Ending> {
        if state.is_lost() {
            return Some(Ending::Won("The record was acknowledged, but no broker has it.".into()));
        }
        let is_replicated = state.with_record.len() == BROKERS.len();
        (state.is_acked && is_replicated && state.leader.is_some()).then_some(Ending::Finished)
    }

    fn programs(&self) -> Vec<Program> {
        view::programs(self)
    }

    fn view(&self, state: &State) -> View {
        view::of(self, state)
    }
}
