//! Says why writes went missing, and accounts for their number.

use super::describe::{database, field, writes};
use super::{Gap, Handover};
use crate::model::system::Db;
use design_kit::example::duration;
use design_kit::format::{counted, list};
use sim::Time;

impl Handover<'_> {
    /// A line for each cause that acted, and then the count.
    pub(super) fn explanation(&self) -> String {
        let causes = [self.replication(), self.open_source(), self.open_transactions()];
        let mut text = String::new();
        for cause in causes.into_iter().flatten() {
            text += &(cause + "\n");
        }
        text += &format!(
            "the {} began to take writes{} while it {}",
            database(self.source.other()),
            ["", " again"][self.source],
            self.lacking()
                .map_or("had every recent one".into(), |writes| format!("lacked {writes}"))
        );
        let (peak, overall) = (self.peak_missing(), self.run.peak_missing());
        if let Some(left) = self.left_on_target() {
            text += &format!(
                "; the {} then took over again without {} committed on the {}, and the total missing reached {}",
                database(self.source),
                writes(left),
                database(self.source.other()),
                writes(peak)
            );
        } else if peak - self.first_write.lost - self.backlog() >= 0.5 {
            text += &format!(
                "; later commits on the {} brought the total missing to {}",
                database(self.source),
                writes(peak)
            );
        }
        if overall - peak >= 0.5 {
            text += &format!("\nthe total missing rose to {} in the rollback", writes(overall));
            // The rollback may only have revealed a second mistake in the cutover.
            if let Some(cause) = self
                .run
                .handover_at(Time::MAX)
                .and_then(|rollback| rollback.replication())
            {
                text += &format!("; {cause}");
            }
        }
        text
    }

    fn phase(&self) -> &'static str {
        ["cutover", "rollback"][self.source]
    }

    /// The acknowledged writes that the target lacked when it took its first one, if any.
    pub(super) fn lacking(&self) -> Option<String> {
        let (discarded, missed) = (self.discarded(), self.missed_by_copy());
        let counts = [
            (missed, "that the copy missed"),
            (self.backlog(), "still in the backlog"),
            (discarded, "discarded by the reversal of replication"),
            (
                self.first_write.lost - discarded - missed,
                "that replication never picked up",
            ),
        ];
        let found = counts.iter().filter(|(count, _)| *count >= 0.5);
        let text = list(found.map(|(count, state)| format!("{} {state}", writes(*count))));
        (!text.is_empty()).then_some(text)
    }

    fn replication(&self) -> Option<String> {
        let (since, gap) = self.gap()?;
        let source = database(self.source);
        Some(match gap {
            Gap::Reversed => format!("the {source} took writes after replication from it had been reversed"),
            Gap::Backwards => {
                "replication ran from the new database to the old one, while the old one took the writes".into()
            }
            Gap::Copying => format!(
                "the {source} took {} during the copy, while nothing was replicating from it; half of them changed rows that the copy had already passed",
                writes(2.0 * self.missed_by_copy())
            ),
            Gap::NoStream => format!("the {source} took writes while nothing was replicating from it"),
            Gap::Until(began) => {
                let commits = if self.early_reversal().is_none() {
                    self.unreplicated_commits()
                } else {
                    0.0
                };
                let fresh = self.unreplicated_until(began) + commits;
                let mut text = format!(
                    "{} began too late, {} after the {source} started to take writes; in that time, clients sent it {}",
                    ["replication", "reverse replication"][self.source],
                    duration(began - since),
                    counted(fresh.round() as u64, "new write")
                );
                // After an early reversal, the difference includes other writes too.
                let retried = self.first_write.lost - self.unreplicated_until(self.first_write.at) - commits;
                if retried >= 0.5 && self.early_reversal().is_none() {
                    text += &format!(", plus {} that had been held up by the pause", writes(retried));
                }
                text
            }
        })
    }

    /// Says why the source could still take writes, and who made them.
    fn open_source(&self) -> Option<String> {
        let (source, target) = (database(self.source), database(self.source.other()));
        let sample = self.later_write().unwrap_or(self.first_write);
        let why = match self.blocked_at() {
            _ if !sample.open[self.source] => return None,
            None => format!("the {} never blocked the {source}", self.phase()),
            Some(at) if at > sample.at => format!(
                "the {} didn't block the {source} until {} after the {target} began to take writes",
                self.phase(),
                duration(at - self.first_write.at)
            ),
            Some(_) => format!("`{}` reopened the {source}", field(self.reopened_by(sample.at)?)),
        };
        if self.later_write().is_none() {
            let left_behind = self.backlog() + self.discarded() >= 0.5;
            return left_behind.then(|| format!("{why}, so both databases were open, and the {source} took writes until the moment when the servers moved"));
        }
        if sample.writing_to(self.source.other()) == 0 {
            return Some(format!(
                "{why}, and it took writes again after the {target} had taken some"
            ));
        }
        let writers = |db| match sample.writing_to(db) {
            0 => "a forgotten worker".into(),
            servers if db == Db::Old && self.run.worker_is_writing(sample) => {
                format!("{} (plus a forgotten worker)", counted(servers, "server"))
            }
            servers => counted(servers, "server"),
        };
        Some(format!(
            "{why}, so both databases took writes, starting with {} on the old one and {} on the new one",
            writers(Db::Old),
            writers(Db::New)
        ))
    }

    fn open_transactions(&self) -> Option<String> {
        let count = self.will_commit(self.cutoff());
        let moment = match self.early_reversal() {
            _ if self.early_check().is_some() => "`WaitForBacklog(0)` ended",
            Some(_) => "replication was reversed",
            None => "servers began to write to the other one",
        };
        let source = database(self.source);
        (count >= 0.5).then(|| {
            format!(
                "transactions that were still open on the {source} when {moment} went on to commit {}",
                writes(count)
            )
        })
    }
}
