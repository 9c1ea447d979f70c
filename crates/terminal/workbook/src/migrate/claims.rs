//! Keeps the points for claims from before 0.6.0, which were part of the answer and have no entry in `claims.toml`.

use crate::progress::StepRecord;

/// Whether a step's recorded pass also earned its claim's points.
///
/// A pass recorded before 0.6.0 did, and has no `solved_without_claim`. So did a later pass of an answer written before
/// 0.6.0, which only the answer's `source` shows.
pub fn pass_includes_claim(record: &StepRecord, source: &str) -> bool {
    let has_passed = record.solved.is_some() || record.before_reset.is_some();
    has_passed && (!record.solved_without_claim || has_three_part_claim(source))
}

fn has_three_part_claim(source: &str) -> bool {
    let mut code = source.lines().filter_map(|line| line.split("//").next());
    code.any(|line| line.contains("reverses_when"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_claim_needs_a_recorded_pass_of_an_old_answer() {
        let answer = "Claim { reverses_when: (Quantity::Price, 11.6) }";
        let starter = "/// `reverses_when`\nfn claim() -> Claim { todo!() }";
        let old_pass = StepRecord { solved: Some("then".into()), ..StepRecord::default() };
        let later_pass = StepRecord { solved_without_claim: true, ..old_pass.clone() };
        assert!(pass_includes_claim(&old_pass, ""));
        assert!(pass_includes_claim(&later_pass, answer));
        assert!(!pass_includes_claim(&later_pass, starter));
        assert!(!pass_includes_claim(&StepRecord::default(), answer));
    }
}
