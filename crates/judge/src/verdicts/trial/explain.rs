//! Writes a trial's verdict from its checked objectives.

use super::{CheckedObjective, Evidence, Objective, Trial};
use crate::replay;
use crate::verdict::{self, Kind, Measured, Verdict};

impl<E: Evidence> Trial<E> {
    /// Returns the verdict without failing the test.
    pub fn verdict(&self) -> Verdict {
        let evidence = match &self.result {
            Ok(pooled) => &pooled.together,
            Err(fault) => return verdict::fault(E::FOLDER, &self.place, fault),
        };
        if let Some(unfit) = evidence.unfit() {
            return Verdict {
                observed: unfit.observed,
                instead: unfit.wanted.into(),
                ask: unfit.ask.into(),
                ..Verdict::fail(E::FOLDER, &self.place, Kind::Trade)
            };
        }
        let measured: Vec<Measured> = self.checked.iter().map(CheckedObjective::measured).collect();
        let Some(unmet) = self.unmet() else {
            let observed = self.unfinished_runs(evidence);
            return Verdict { measured, observed, ..Verdict::pass(E::FOLDER, &self.place) };
        };
        let named = self.matches().next();
        let kind = if named.is_some() {
            Kind::Misconception
        } else {
            Kind::Trade
        };
        let mut verdict = Verdict::fail(E::FOLDER, &self.place, kind);
        verdict.measured = measured;
        verdict.observed.clone_from(&unmet.observed);
        verdict.replay = self.replay_command(evidence, unmet);
        match named {
            Some(misconception) => {
                verdict.misconception = Some(misconception.key.into());
                verdict.assumes = misconception.assumes.into();
                verdict.instead = (misconception.instead)(evidence);
                verdict.ask = misconception.ask.into();
            }
            None => {
                // An answer that serves nothing has not gained anything in return.
                let serves_nothing = unmet.objective.success_share && unmet.measured().value == 0.0;
                if !serves_nothing && evidence.may_be_a_trade_off() {
                    verdict.assumes = self.trade_off(evidence, unmet.objective);
                }
                verdict.instead = evidence.did();
                verdict.ask = evidence.ask(unmet.objective).into();
            }
        }
        verdict
    }

    /// An average can meet its limit although some runs never finished, so a pass mentions them. It is usually empty.
    fn unfinished_runs(&self, evidence: &E) -> String {
        let note = |CheckedObjective { result, .. }: &CheckedObjective| {
            let unfinished = result.unfinished.as_ref()?;
            Some(format!(
                "{} passes {}, although {unfinished}",
                result.name,
                evidence.words()
            ))
        };
        Vec::from_iter(self.checked.iter().filter_map(note)).join("; ")
    }

    /// Describes the trade-off between the unmet objective and those that were met. It is empty if nothing was
    /// gained. An objective that was checked twice and failed once counts as unmet.
    fn trade_off(&self, evidence: &E, unmet: &'static Objective) -> String {
        let mut kept: Vec<&'static Objective> = Vec::new();
        let bought = |l: &CheckedObjective| match evidence.reached(&self.place.test, &l.objective.words()) {
            Some(best) => l.measured().beats(best),
            None => evidence.bought(l.objective),
        };
        let required = self.checked.iter().filter(|l| l.result.has_limit());
        for l in required.filter(|l| l.result.met && l.objective != unmet) {
            if !kept.contains(&l.objective) && bought(l) {
                kept.push(l.objective);
            }
        }
        let (same, other): (Vec<_>, Vec<_>) = kept.iter().partition(|o| o.axis == unmet.axis);
        let names = |all: &[&Objective]| all.iter().map(|o| o.name).collect::<Vec<_>>().join(" and ");
        let axis = unmet.axis.in_a_sentence();
        match (other.is_empty(), same.is_empty()) {
            (true, true) => String::new(),
            // For a trade-off within one axis, name the quantities instead.
            (true, false) => format!("a worse result on {} for a better one on {}", unmet.name, names(&same)),
            (false, _) => {
                let words: Vec<String> = other.iter().map(|o| o.words()).collect();
                let mut text = format!("{} for {}", unmet.words(), words.join(" and "));
                if !same.is_empty() {
                    text += &format!("; it also met the requirement for {} ({axis})", names(&same));
                }
                text
            }
        }
    }

    /// The replay command for the [cited run](Trial::cited_run).
    fn replay_command(&self, evidence: &E, unmet: &CheckedObjective) -> String {
        let runs = self.result.as_ref().map_or(0, |pooled| pooled.runs.len() as u64).max(1);
        let of = if runs > 1 { runs } else { E::POOL };
        let failing = &unmet.result.failing_seeds;
        let command = replay::command(E::FOLDER, &self.place, E::POOL, self.cited_seed());
        let which = match failing.len() as u64 {
            _ if E::IS_DETERMINISTIC => "every run is the same".into(),
            _ if of == 1 => replay::first_of(of),
            0 if self.cited_seed().is_none() => replay::first_of(of),
            alone @ 1.. if 2 * alone < of => {
                format!("{alone} of {of} pooled runs missed the limit, including this one")
            }
            _ => format!("one of {of} pooled runs"),
        };
        let remark = evidence.remark().map_or_else(String::new, |r| format!("; {r}"));
        format!("{command}   ({which}{remark})")
    }
}
