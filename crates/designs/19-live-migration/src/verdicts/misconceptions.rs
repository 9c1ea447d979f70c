//! The misconceptions that a failed scenario can demonstrate. Each has a stored wrong answer of the same name.

use crate::model::policy::{Side, Step};
use crate::model::system::{Command, Db, Ending, Event, Part, RETRY_FOR, Sample, hours};
use crate::verdicts::trial::{COST, Evidence, FAILED, Gap, Handover, MISSING, ROLLBACK_TIME, describe};
use design_kit::trial::{Misconception, Objective};
use sim::Time;

/// Below this, keeping the old database can't be the only reason for a cost above the limit.
const KEPT_TOO_LONG: Time = hours(33);

fn handover<'a>(e: &'a Evidence, unmet: &Objective) -> Option<Handover<'a>> {
    e.judged().handover().filter(|_| *unmet == MISSING)
}

fn gap(e: &Evidence, unmet: &Objective) -> Option<(Db, Gap)> {
    let handover = handover(e, unmet)?;
    Some((handover.source, handover.gap()?.1))
}

fn stranded_after(e: &Evidence, unmet: &Objective) -> Option<Vec<Step>> {
    e.judged().stranded_after().filter(|_| *unmet == FAILED)
}

fn failed_during(e: &Evidence, unmet: &Objective) -> Option<Event> {
    let sample = e.judged().retries_ran_out().filter(|_| *unmet == FAILED)?;
    // A step is to blame only if it prolonged a pause, and not if some servers went to the wrong place meanwhile.
    e.judged()
        .event_at(sample.at)
        .filter(|event| sample.is_paused() || matches!(event, Event::Finished(_)))
}

fn unfinished(e: &Evidence) -> String {
    describe::unfinished(e.judged()).unwrap_or_default()
}

fn missing(e: &Evidence) -> String {
    describe::missing(e.judged()).unwrap_or_default()
}

fn failed(e: &Evidence) -> String {
    describe::failed(e.judged()).unwrap_or_default()
}

pub(crate) static OPERATE: &[Misconception<Evidence>] = &[
    Misconception {
        key: "sides_never_swap",
        signature: |e, unmet| {
            let names_only = |wrong, right| e.rollback_has(wrong) && !e.rollback_has(right);
            *unmet == ROLLBACK_TIME
                && e.judged().never_met(unmet)
                && e.judged().first(Event::RollbackOrdered).is_some()
                && (names_only(Step::Block(Side::Target), Step::Block(Side::Source))
                    || names_only(Step::PointDns(Side::Source), Step::PointDns(Side::Target)))
        },
        assumes: "`Source` is still the old database in a rollback",
        instead: |e| unfinished(e) + "; in a rollback, `Source` is the new database and `Target` is the old one",
        ask: "which database does each step of the rollback act on?",
    },
    Misconception {
        key: "timeout_finishes_the_move",
        signature: |e, unmet| {
            e.judged().forced_at().is_some_and(|at| {
                e.judged().never_met(unmet) || handover(e, unmet).is_some_and(|h| h.first_write.at >= at)
            })
        },
        assumes: "the move can go ahead after a wait has timed out",
        instead: |e| {
            "`on_timeout` went ahead with the move, although another attempt always follows it\n".to_owned()
                + &describe::problems(e.judged())
        },
        ask: "what was the interrupted step waiting for, and is it true after the timeout?",
    },
    Misconception {
        key: "backlog_reaches_zero",
        signature: |e, unmet| e.judged().never_met(unmet) && e.judged().waited_below_normal_lag(),
        assumes: "the backlog can shrink to nothing while clients are writing",
        instead: |e| {
            unfinished(e) + "; replication runs 0.25 s behind, so this wait can't end while writes keep arriving"
        },
        ask: "who is still writing during this wait, and what must the wait guarantee?",
    },
    Misconception {
        key: "ready_on_schedule",
        signature: |e, unmet| {
            let run = e.judged();
            let fits_in_a_pause = run.system.apply_rate * RETRY_FOR.as_secs();
            run.never_met(unmet)
                && run.ending == Some(Ending::GaveUp)
                && run
                    .last_wait()
                    .is_some_and(|(_, step, sample)| step != Step::Drain && sample.backlog > fits_in_a_pause)
        },
        assumes: "replication has nearly caught up by the time that the pause begins",
        instead: unfinished,
        ask: "how large a backlog can replication apply within one pause?",
    },
    Misconception {
        key: "waits_fit_the_timeout",
        signature: |e, unmet| {
            let would_end = |(_, step, sample): (_, _, &Sample)| {
                step == Step::Drain || (sample.is_paused() && sample.replicating_from.is_some())
            };
            let run = e.judged();
            run.never_met(unmet) && run.ending == Some(Ending::GaveUp) && run.last_wait().is_some_and(would_end)
        },
        assumes: "an ordinary wait ends before this timeout does",
        instead: unfinished,
        ask: "how long does this wait take without a fault, and how much of `timeout` is left for it?",
    },
    Misconception {
        key: "problems_show_at_once",
        signature: |e, unmet| *unmet == ROLLBACK_TIME && e.judged().ending == Some(Ending::NoWayBack),
        assumes: "any reason to go back appears soon after the cutover",
        instead: unfinished,
        ask: "how late can a rollback be ordered?",
    },
    Misconception {
        key: "old_database_stays_current",
        signature: |e, unmet| {
            matches!(gap(e, unmet), Some((Db::New, Gap::NoStream | Gap::Until(_)))) && e.judged().old_fell_behind()
        },
        assumes: "the old database stays up to date after the cutover",
        instead: missing,
        ask: "where are the writes from the day between the cutover and the rollback?",
    },
    Misconception {
        key: "replication_reaches_back",
        signature: |e, unmet| matches!(gap(e, unmet), Some((_, Gap::Until(_)))),
        assumes: "replication also carries the writes from before it began",
        instead: missing,
        ask: "which step let clients make these writes, and which way was replication running then?",
    },
    Misconception {
        key: "copy_has_every_write",
        signature: |e, unmet| matches!(gap(e, unmet), Some((_, Gap::Copying))),
        assumes: "the copy includes the writes that are made while it runs",
        instead: missing,
        ask: "what brings over a change to a row that the copy has already passed?",
    },
    Misconception {
        key: "rollback_needs_no_pause",
        signature: |e, unmet| {
            let block = Step::Block(Side::Source);
            let cutover_blocked = e
                .judged()
                .first(Event::Began(Part::Cutover, Command::Step(block)))
                .is_some();
            handover(e, unmet).is_some_and(|h| h.source == Db::New) && cutover_blocked && !e.rollback_has(block)
        },
        assumes: "a rollback needs no pause, because the old database is in sync",
        instead: missing,
        ask: "what stops writes to the new database before the old one takes any?",
    },
    Misconception {
        key: "clients_move_together",
        signature: |e, unmet| {
            handover(e, unmet).is_some_and(|h| {
                h.first_write.writing_to(h.source) > 0 && h.blocked_at().is_none_or(|at| at > h.first_write.at)
            })
        },
        assumes: "all clients switch databases at the same moment",
        instead: missing,
        ask: "what happens to a row that two servers update, each on a different database?",
    },
    Misconception {
        key: "every_client_is_known",
        signature: |e, unmet| {
            handover(e, unmet).is_some_and(|h| {
                let servers_moved_cleanly =
                    h.first_write.writing_to(h.source) == 0 && h.backlog() + h.discarded() < 0.5;
                servers_moved_cleanly && e.judged().worker_is_writing(h.first_write)
            })
        },
        assumes: "moving the servers stops all writes to the source",
        instead: missing,
        ask: "what stops a client that you have never heard of?",
    },
    Misconception {
        key: "replication_runs_both_ways",
        signature: |e, unmet| handover(e, unmet).is_some_and(|h| h.finished_after_reversal()),
        assumes: "the first stream keeps running after replication is reversed",
        instead: missing,
        ask: "what did that stream still have to deliver when `ReplicateFrom` replaced it?",
    },
    Misconception {
        key: "block_ends_transactions",
        signature: |e, unmet| {
            handover(e, unmet).is_some_and(|h| !h.cutoff().open[h.source] && h.will_commit(h.cutoff()) >= 0.5)
        },
        assumes: "nothing can commit on a blocked database",
        instead: missing,
        ask: "what becomes of a transaction that began just before the block?",
    },
    Misconception {
        key: "low_lag_is_enough",
        signature: |e, unmet| {
            handover(e, unmet).is_some_and(|h| !h.cutoff().open[h.source] && h.backlog() + h.discarded() >= 0.5)
        },
        assumes: "replication always lags so little that the last writes arrive in time",
        instead: missing,
        ask: "how does the runbook know that the last write has arrived?",
    },
    Misconception {
        key: "ttl_moves_connections",
        signature: |e, unmet| {
            stranded_after(e, unmet).is_some_and(|steps| !steps.contains(&Step::Disconnect(Side::Source)))
        },
        assumes: "a DNS change moves connections that are already open",
        instead: failed,
        ask: "when does a server look up the name?",
    },
    Misconception {
        key: "dns_changes_at_once",
        signature: |e, unmet| stranded_after(e, unmet).is_some(),
        assumes: "every server sees a DNS change immediately",
        instead: failed,
        ask: "which address did those servers have when they reconnected?",
    },
    Misconception {
        key: "clients_wait_for_the_copy",
        signature: |e, unmet| {
            matches!(
                failed_during(e, unmet),
                Some(Event::Began(_, Command::Step(Step::CopyRows)))
            )
        },
        assumes: "clients can wait until every row has been copied",
        instead: failed,
        ask: "how long does the copy take, and for how long do clients retry?",
    },
    Misconception {
        key: "waits_are_short",
        signature: |e, unmet| {
            matches!(
                failed_during(e, unmet),
                Some(Event::Began(_, Command::Step(Step::Drain | Step::WaitForBacklog(_))))
            )
        },
        assumes: "every wait during the pause ends before the clients give up",
        instead: failed,
        ask: "what ends the pause if this step takes minutes, and how soon?",
    },
    Misconception {
        key: "timeout_undoes_the_steps",
        signature: |e, unmet| failed_during(e, unmet) == Some(Event::Finished(Part::OnTimeout)),
        assumes: "a timeout undoes the steps that came before it",
        instead: failed,
        ask: "where can these servers write until the next attempt?",
    },
    Misconception {
        key: "old_database_is_free",
        signature: |e, unmet| *unmet == COST && e.judged().kept_old_for() >= Some(KEPT_TOO_LONG),
        assumes: "keeping the old database costs nothing",
        instead: |e| describe::durations(e.judged()),
        ask: "what is the old database for, once a rollback can no longer be ordered?",
    },
];
