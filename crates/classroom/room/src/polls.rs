//! The two rounds of voting in a debate, and on whether to approve a design.

use crate::deck::{Phase, Verdict};
use crate::room::{ApiError, Role, Room};
use crate::store::{Ballot, Poll, Side};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

#[derive(Clone, Copy, PartialEq, Deserialize, Serialize)]
#[serde(rename_all = "lowercase")]
enum Round {
    First,
    Second,
}

/// What a slide does with its poll.
#[derive(Clone, Copy, PartialEq)]
enum Showing {
    Vote(Round),
    FirstCount,
    BothCounts,
    Nothing,
}

impl Poll {
    /// In the order of the slide's boxes and the phone's buttons.
    fn sides(self) -> &'static [Side] {
        match self {
            Poll::Debate => &[Side::A, Side::B],
            Poll::Verdict => &[Side::Approve, Side::Change, Side::Reject],
        }
    }
}

impl Side {
    fn poll(self) -> Poll {
        match self {
            Side::A | Side::B => Poll::Debate,
            Side::Approve | Side::Change | Side::Reject => Poll::Verdict,
        }
    }
}

/// A vote names its design and round, and its side implies its poll, so a delayed request cannot count towards another.
#[derive(Deserialize)]
pub(crate) struct VoteRequest {
    design: String,
    round: Round,
    side: Side,
    /// Increases with each of a participant's votes, so that a delayed one cannot replace a newer one.
    sequence: u64,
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
    /// The poll that the current slide belongs to.
    fn poll(&self) -> Option<(Poll, Showing)> {
        if let Some(verdict) = self.slide().verdict {
            let showing = match verdict {
                Verdict::First => Showing::Vote(Round::First),
                Verdict::Closing => Showing::Vote(Round::Second),
                Verdict::Ours => Showing::BothCounts,
            };
            return Some((Poll::Verdict, showing));
        }
        let showing = match self.slide().phase? {
            Phase::Vote => Showing::Vote(Round::First),
            Phase::Revote => Showing::Vote(Round::Second),
            Phase::Minority => Showing::FirstCount,
            Phase::Result | Phase::Outcome => Showing::BothCounts,
            Phase::Argue | Phase::Cases | Phase::Model => Showing::Nothing,
        };
        Some((Poll::Debate, showing))
    }

    /// Records or changes a vote while its round is open. Repeating a recorded vote always succeeds.
    pub(crate) fn vote(&mut self, me: usize, request: VoteRequest) -> Result<(), ApiError> {
        let VoteRequest { design, round, side, sequence } = request;
        self.ensure_not_removed(me)?;
        let poll = side.poll();
        let ballots = self.store.ballots(poll);
        let (index, mut ballot) = match ballots.iter().position(|b| b.by == me && b.design == design) {
            Some(index) => (index, ballots[index].clone()),
            None => (
                ballots.len(),
                Ballot { design, by: me, first: None, second: None, sequence: 0 },
            ),
        };
        if sequence <= ballot.sequence {
            return Ok(());
        }
        let is_open = ballot.design == self.current_design() && self.poll() == Some((poll, Showing::Vote(round)));
        if !is_open && ballot.side(round) != Some(side) {
            return Err(ApiError::Invalid(
                "Voting closed before your vote arrived, so it was not counted.".into(),
            ));
        }
        match round {
            Round::First => ballot.first = Some(side),
            Round::Second => ballot.second = Some(side),
        }
        ballot.sequence = sequence;
        Ok(self.store.save_ballot(poll, index, ballot)?)
    }

    /// The ballots that count in one of the current design's polls.
    fn ballots(&self, poll: Poll) -> impl Iterator<Item = &Ballot> {
        let (store, design) = (&self.store, self.current_design());
        let ballots = store.ballots(poll).iter();
        ballots.filter(move |b| b.design == design && !store.people[b.by].removed)
    }

    /// How many have voted in the open round.
    pub(crate) fn turnout(&self) -> usize {
        match self.poll() {
            Some((poll, Showing::Vote(round))) => self.ballots(poll).filter_map(|b| b.side(round)).count(),
            _ => 0,
        }
    }

    /// A phone sees only its own votes. Nobody sees totals while a round is open, because they would sway it.
    pub(crate) fn poll_view(&self, poll: Poll, role: Role) -> Value {
        let Some((_, showing)) = self.poll().filter(|(current, _)| *current == poll) else {
            return Value::Null;
        };
        if let Role::Phone(me) = role {
            let ballot = self.ballots(poll).find(|b| b.by == me);
            let mut view = json!({
                "open": if let Showing::Vote(round) = showing { Some(round) } else { None },
                "own": { "first": ballot.and_then(|b| b.first), "second": ballot.and_then(|b| b.second) },
                "sequence": ballot.map_or(0, |b| b.sequence),
            });
            if poll == Poll::Verdict {
                view["choices"] = json!(Verdict::CHOICES);
            }
            return view;
        }
        let count = |matches: &dyn Fn(&Ballot, Side) -> bool| -> Vec<usize> {
            let for_side = |side: &Side| self.ballots(poll).filter(|b| matches(b, *side)).count();
            poll.sides().iter().map(for_side).collect()
        };
        let totals = |round| count(&|b, side| b.side(round) == Some(side));
        match showing {
            Showing::Vote(round) => json!({ "open": round, "voted": self.turnout() }),
            Showing::FirstCount => json!({ "totals": [totals(Round::First)] }),
            Showing::BothCounts => json!({
                "totals": [totals(Round::First), totals(Round::Second)],
                "gained": count(&|b, side| b.second == Some(side) && b.first.is_some_and(|first| first != side)),
            }),
            Showing::Nothing => json!({}),
        }
    }
}
