//! Generates the pages that `cargo learn debrief` and `cargo learn discuss` show.

use super::{Plan, read_text};
use crate::content::catalogue::Catalogue;
use crate::directives::plain::Generator;
use crate::simulation::simulator::Simulator;
use crate::support::finding::Findings;
use anyhow::Result;
use std::path::{Path, PathBuf};
use workbook::pages::{Page, PageKind};

pub(super) fn plan(
    root: &Path,
    catalogue: &Catalogue,
    simulator: &Simulator,
    plan: &mut Plan,
    errors: &mut Findings,
) -> Result<()> {
    let generator = Generator::new(catalogue, simulator);
    for design in &catalogue.designs {
        let folder = design.manifest.folder();
        for kind in [PageKind::Debrief, PageKind::Discuss] {
            let file = PathBuf::from(format!("src/designs/{folder}/{}.md", kind.word()));
            let Some(source) = read_text(root, &file)? else {
                continue;
            };
            match generator.page(design, kind, &file, &source) {
                Ok(page) => {
                    let (stored, text) = (kind.file(&folder), json(&page)?);
                    // A copy that cannot be read is replaced too.
                    if read_text(root, &stored).ok().flatten().as_ref() != Some(&text) {
                        plan.updates.push((stored, text));
                    }
                }
                Err(error) => errors.push(error),
            }
        }
    }
    Ok(())
}

/// Puts each block on its own line, so that git can merge edits to different parts of a page.
fn json(Page { requires, blocks }: &Page) -> Result<String> {
    let blocks = blocks
        .iter()
        .map(serde_json::to_string)
        .collect::<Result<Vec<_>, _>>()?;
    let requires = serde_json::to_string(requires)?;
    Ok(format!(
        "{{\"requires\":{requires},\"blocks\":[\n{}\n]}}\n",
        blocks.join(",\n")
    ))
}
