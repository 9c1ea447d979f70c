//! Copies a design's questions from `design.toml` to its worksheets and its deck.

use super::{Plan, deck, read_if_exists};
use crate::content::catalogue::SOLUTIONS;
use crate::support::finding::{Finding, Findings};
use anyhow::Result;
use design_schema::manifest::Manifest;
use std::path::{Path, PathBuf};
use workbook::worksheet::with_current_wording;

pub(super) fn plan(root: &Path, manifest: &Manifest, plan: &mut Plan, errors: &mut Findings) -> Result<()> {
    let folder = manifest.folder();
    let pristine = PathBuf::from(format!("exercises/{folder}/.starter/worksheet.toml"));
    let learners = PathBuf::from(format!("exercises/{folder}/worksheet.toml"));
    let solution = PathBuf::from(format!("{SOLUTIONS}/{folder}/worksheet.toml"));
    for file in [&learners, &solution, &pristine] {
        let Some(old) = read_if_exists(root, file)? else {
            continue;
        };
        let (new, rewordings) = match with_current_wording(&old, &manifest.questions) {
            Ok(rewritten) => rewritten,
            Err(error) => {
                errors.push(Finding::of(file, error.to_string()));
                continue;
            }
        };
        // The pristine worksheet is the record of the old wording. It is written after the deck, so that an interrupted
        // run can be repeated.
        if *file == pristine && !rewordings.is_empty() {
            deck::plan(root, &folder, &rewordings, plan)?;
        }
        if new != old {
            plan.updates.push((file.clone(), new));
        }
    }
    Ok(())
}
