//! Runs the Playwright tests against the built book.

use super::coverage::Coverage;
use super::{book, folder, output_dir};
use crate::labs;
use anyhow::Result;
use xshell::{Shell, cmd};

/// Runs one of the projects in `playwright.config.mjs`.
pub(super) fn check(sh: &Shell, project: &str, coverage: Coverage) -> Result<()> {
    book::use_built_labs(sh);
    sh.set_var("BOOK", output_dir(sh).join("book"));
    sh.set_var("DSR_PROGRAM", folder::artifacts(sh).0);
    if coverage == Coverage::Full {
        sh.set_var("EACH", "all");
    }
    Ok(cmd!(sh, "npm test -- --project {project}")
        .run()
        .inspect_err(|_| mention_stale_modules(sh))?)
}

fn mention_stale_modules(sh: &Shell) {
    let stale = labs::stale_modules(&sh.current_dir(), &output_dir(sh).join("labs")).unwrap_or_default();
    if !stale.is_empty() {
        println!(
            "These modules are stale: {}. If the failing page uses one, it may need a newer build. Check that with \
             `cargo xtask regenerate NAME`, and ask a maintainer to commit the module.",
            stale.join(", ")
        );
    }
}
