//! A debate's two rounds of voting.

use crate::deck::Phase;
use crate::room::{ApiError, Role, Room};
use crate::store::{Ballot, Side};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

#[derive(Clone, Copy, PartialEq, Deserialize, Serialize)]
#[serde(rename_all = "lowercase")]
enum Round {
    First,
    Second,
}

/// A vote names its design and round, so that a delayed request cannot count towards another.
#[derive(Deserialize)]
pub(crate) struct VoteRequest {
    design: String,
    round: Round,
    side: Side,
    /// Increases with each of a participant's votes, so that a delayed one cannot replace a newer one.
    sequence: Option<u64>,
}

impl Ballot {
    fn side(&self, round: Round) -> Option<Side> {
        match round {
            Round::First => self.first,
            Round::Second => self.second,
        }
    }
}

impl Room {
    fn open_round(&self) -> Option<Round> {
        match self.slide().phase? {
            Phase::Vote => Some(Round::First),
            Phase::Revote => Some(Round::Second),
            _ => None,
        }
    }

    /// Records or changes a vote while its round is open. Repeating a recorded vote always succeeds.
    pub(crate) fn vote(&mut self, me: usize, request: VoteRequest) -> Result<(), ApiError> {
        let VoteRequest { design, round, side, sequence } = request;
        self.ensure_not_removed(me)?;
        let ballots = &self.store.ballots;
        let (index, mut ballot) = match ballots.iter().position(|b| b.by == me && b.design == design) {
            Some(index) => (index, ballots[index].clone()),
            None => (
                ballots.len(),
                Ballot { design, by: me, first: None, second: None, sequence: 0 },
            ),
        };
        if sequence.is_some_and(|sequence| sequence <= ballot.sequence) {
            return Ok(());
        }
        let is_open = ballot.design == self.current_design() && self.open_round() == Some(round);
        if !is_open && ballot.side(round) != Some(side) {
            return Err(ApiError::Invalid(
                "Voting closed before your vote arrived, so it was not counted.".into(),
            ));
        }
        match round {
            Round::First => ballot.first = Some(side),
            Round::Second => ballot.second = Some(side),
        }
        ballot.sequence = sequence.unwrap_or(ballot.sequence);
        Ok(self.store.save_ballot(index, ballot)?)
    }

    /// The ballots that count in the current design's debate.
    fn ballots(&self) -> impl Iterator<Item = &Ballot> {
        let (store, design) = (&self.store, self.current_design());
        store
            .ballots
            .iter()
            .filter(move |b| b.design == design && !store.people[b.by].removed)
    }

    /// How many have voted in the open round.
    pub(crate) fn turnout(&self) -> usize {
        self.open_round()
            .map_or(0, |round| self.ballots().filter_map(|b| b.side(round)).count())
    }

    /// A phone sees only its own votes. Nobody sees totals while a round is open, because they would sway it.
    pub(crate) fn debate_view(&self, role: Role) -> Value {
        let Some(phase) = self.slide().phase else {
            return Value::Null;
        };
        let open = self.open_round();
        if let Role::Phone(me) = role {
            let ballot = self.ballots().find(|b| b.by == me);
            return json!({
                "open": open,
                "own": { "first": ballot.and_then(|b| b.first), "second": ballot.and_then(|b| b.second) },
                "sequence": ballot.map_or(0, |b| b.sequence),
            });
        }
        let totals =
            |round| [Side::A, Side::B].map(|side| self.ballots().filter(|b| b.side(round) == Some(side)).count());
        let moved = |from, to| {
            self.ballots()
                .filter(|b| (b.first, b.second) == (Some(from), Some(to)))
                .count()
        };
        match phase {
            Phase::Vote | Phase::Revote => json!({ "open": open, "voted": self.turnout() }),
            Phase::Minority => json!({ "totals": [totals(Round::First)] }),
            Phase::Result => json!({
                "totals": [totals(Round::First), totals(Round::Second)],
                "gained": [moved(Side::B, Side::A), moved(Side::A, Side::B)],
            }),
            _ => json!({}),
        }
    }
}
