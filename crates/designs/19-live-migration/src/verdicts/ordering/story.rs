//! Explains an ordering that has a missing write. Its events are numbered, because it has no times and no seed.

use super::progress::Action;
use super::search::{Counterexample, Loss, Move, State};
use crate::model::policy::Step;
use crate::model::system::{Db, Part};
use crate::verdicts::trial::describe::code;
use design_kit::invariants::Violation;
use figures::About;
use figures::sequence::{Arrow, Code, Row, Sequence, Style};
use judge::example::{Drawing, Event, Example, Mark};

const LANES: [&str; 4] = ["runbook", "clients", "old database", "new database"];
const RUNBOOK: usize = 0;
const CLIENTS: usize = 1;
const DATABASES: [usize; 2] = [2, 3];
const NAMES: [&str; 2] = ["the old database", "the new database"];
/// In CSS pixels, as for the examples of measured runs.
const WIDTHS: [u32; 3] = [760, 520, 296];

pub(super) fn diagnosis(ordering: &Counterexample) -> Violation {
    let progress = ordering.end.progress;
    let stage = match progress.part {
        Part::Prepare => "preparation",
        _ => ["cutover", "rollback"][progress.source],
    };
    let times_out = |(_, made): &(State, Move)| matches!(made, Move::Operator(Action::TimeOut(_)));
    let timeout = if ordering.moves.iter().any(times_out) {
        ", after a timeout"
    } else {
        ""
    };
    let damage = match ordering.loss {
        Loss::Overwritten(db) => format!("{} takes writes while it lacks an acknowledged one", NAMES[db]),
        Loss::Deleted => "the old database is deleted while the new one lacks an acknowledged write".into(),
    };
    let (cause, ask) = cause(ordering);
    Violation {
        observed: format!("in one possible ordering of the {stage}{timeout}, {damage}. {cause}"),
        wanted: "no acknowledged write may be missing, however long a transaction or replication takes",
        ask,
    }
}

/// Why the write is missing, and the question that leads to the mistake.
fn cause(ordering: &Counterexample) -> (&'static str, &'static str) {
    let mut backwards = ordering.moves.iter().rev();
    match backwards.find(|(_, made)| matches!(made, Move::Write(_) | Move::Commit(_))) {
        None => (
            "That write is older than the migration, and its row hasn't been copied",
            "how does a row that nobody changes reach the new database, and by when?",
        ),
        Some((before, Move::Write(db))) if before.progress.takes_writes(db.other()) => (
            "Clients can write to both databases at once",
            "which clients can reach each database at that point, and what happens to their writes?",
        ),
        Some((before, made)) if before.is_locked.contains(&true) => (
            match made {
                Move::Commit(_) => "Its transaction stays open while the runbook carries on",
                _ => "A transaction stays open there while the runbook carries on",
            },
            "how long can a transaction stay open, and how does the runbook know that none is left?",
        ),
        Some(_) if ordering.end.is_in_backlog => (
            "That write is still in the backlog",
            "what does the runbook know about the very last write that was committed?",
        ),
        Some((before, made)) if before.after(*made).is_in_backlog => (
            "That write is still in the backlog when its stream is discarded",
            "what can a stream still hold at the moment when it is replaced?",
        ),
        Some((_, Move::Write(Db::New))) if reverse_stream_follows(ordering) => (
            "Reverse replication begins too late: that write commits on the new database while nothing replicates from it",
            "after which step can the new database take a write, and what is replicating from it by then?",
        ),
        Some(_) => (
            "That write commits while nothing replicates from its database",
            "what was meant to carry that write to the other database, and from when?",
        ),
    }
}

/// Whether replication from the new database begins after the last write.
fn reverse_stream_follows(ordering: &Counterexample) -> bool {
    let backwards = ordering.moves.iter().rev();
    backwards
        .take_while(|(_, made)| !matches!(made, Move::Write(_)))
        .any(|(before, _)| before.progress.replicating_from == Some(Db::New))
}

pub(super) fn example(ordering: &Counterexample) -> Example {
    let moves = &ordering.moves[uneventful_moves(ordering)..];
    let mut rows = Vec::from_iter(moves.iter().map(|(before, made)| row(before, *made)));
    rows.push(Row { style: Style::Failure, ..last_row(ordering) });
    let mut example = Example::default();
    for (index, row) in rows.iter_mut().enumerate() {
        row.time = (index + 1).to_string();
        let (mark, text) = match row.style {
            Style::Decision => (Mark::Decision, format!("{}\n{}", row.code[0].text, row.text)),
            Style::Fault => (Mark::Fault, row.text.clone()),
            Style::Failure => (Mark::Failure, row.text.clone()),
            Style::Plain | Style::Gap => (Mark::Plain, row.text.clone()),
        };
        example
            .events
            .push(Event::new(row.time.clone(), mark, text.trim_end().into()));
    }
    example.title = "A write to one row goes missing".into();
    example.basis = "a possible ordering, not a measured run".into();
    let description = "A sequence diagram of a possible ordering. The same events are available as text.";
    let about = About::new("example", &example.title, description);
    let diagram = Sequence { about, lanes: LANES.map(String::from).into(), rows };
    example.drawings = WIDTHS
        .map(|width| Drawing::new(width, diagram.draw(width.into()).0))
        .into();
    example
}

/// The number of moves in the lists of steps that finish before any write or timeout.
fn uneventful_moves(ordering: &Counterexample) -> usize {
    let moves = || ordering.moves.iter().map(|(_, made)| *made);
    let is_routine = |made| {
        matches!(
            made,
            Move::Operator(Action::Run(_) | Action::FinishCopy | Action::Attempt)
        )
    };
    let routine = moves().position(|made| !is_routine(made)).unwrap_or(0);
    moves()
        .take(routine)
        .rposition(|made| made == Move::Operator(Action::Attempt))
        .unwrap_or(0)
}

fn on(lane: usize, text: impl Into<String>) -> Row {
    Row { lane: Some(lane), text: text.into(), ..Row::default() }
}

fn message(from: usize, to: usize, text: String) -> Row {
    Row { arrows: vec![Arrow { from, to, is_lost: false }], ..on(to, text) }
}

fn client_acts(state: &State, db: Db, action: &str, result: &str) -> Row {
    let client = match (state.progress.name == db, state.progress.servers_reach(db)) {
        (true, _) => "a server",
        (false, true) => "a server that hasn't followed the DNS change",
        (false, false) => "a job that ignores DNS",
    };
    request(db, &format!("{client} {action}"), result)
}

fn request(db: Db, what: &str, result: &str) -> Row {
    message(CLIENTS, DATABASES[db], format!("{what} on {}{result}", NAMES[db]))
}

fn row(before: &State, made: Move) -> Row {
    let after = before.after(made);
    let fate = if after.is_in_backlog {
        "; the write is acknowledged, and joins the backlog"
    } else {
        "; the write is acknowledged, and isn't replicated"
    };
    let transfer = |to: Db, what| message(DATABASES[to.other()], DATABASES[to], format!("{what} to {}", NAMES[to]));
    match made {
        Move::Write(db) => client_acts(before, db, "updates the row", fate),
        Move::Begin(db) => client_acts(before, db, "begins a transaction", ", and updates the row"),
        Move::Commit(db) => request(db, "the open transaction commits", fate),
        Move::Apply(db) => transfer(db, "replication applies the write"),
        Move::Operator(Action::FinishCopy) => transfer(before.progress.source.other(), "the copy writes what it read"),
        Move::Operator(Action::Run(step)) => Row {
            style: Style::Decision,
            code: vec![Code { text: code(step), is_strong: false }],
            ..on(RUNBOOK, effect(step, before, &after))
        },
        Move::Operator(Action::TimeOut(step)) => Row {
            style: Style::Fault,
            ..on(RUNBOOK, format!("{} times out, so on_timeout runs", code(step)))
        },
        Move::Operator(Action::Attempt) => match before.progress.part {
            Part::Prepare => on(RUNBOOK, "the preparation has finished, and the cutover begins"),
            Part::Cutover => on(
                RUNBOOK,
                "the cutover has finished, and a rollback begins; the source is now the new database",
            ),
            _ => on(RUNBOOK, "the next attempt begins"),
        },
    }
}

/// What a step means for the row, if anything.
fn effect(step: Step, before: &State, after: &State) -> &'static str {
    let is_locked = after.is_locked.contains(&true);
    match step {
        Step::CopyRows => "the copy reads the row",
        Step::ReplicateFrom(_) if before.is_in_backlog && !after.is_in_backlog => {
            "the backlog is discarded, with the write in it"
        }
        Step::WaitForBacklog(_) | Step::Sleep(_) if after.is_in_backlog => "the write is still in the backlog",
        Step::WaitForBacklog(_) if is_locked => "the backlog doesn't include the uncommitted write",
        Step::Block(_) | Step::Sleep(_) if is_locked => "the transaction stays open",
        _ => "",
    }
}

fn last_row(ordering: &Counterexample) -> Row {
    let lacks = ", which lacks the row's last acknowledged write";
    match ordering.loss {
        Loss::Overwritten(db) if ordering.end.is_locked[db] => request(db, "the open transaction commits", lacks),
        Loss::Overwritten(db) => client_acts(&ordering.end, db, "writes the row", lacks),
        Loss::Deleted => on(
            DATABASES[Db::Old],
            format!("after the cutover, the old database is deleted, leaving the new one{lacks}"),
        ),
    }
}
