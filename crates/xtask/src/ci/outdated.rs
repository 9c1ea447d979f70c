//! Decides whether a committed module that disagrees with today's code fails CI.
//!
//! A contributor's pull request contains no WebAssembly, because nobody can review it and any two would conflict. There,
//! a stale module only gets a notice, and a maintainer regenerates it. Everywhere else it is a failure.

use super::{NOTICE, changed};
use crate::labs::{self, PREBUILT};
use anyhow::{Result, ensure};
use xshell::Shell;

/// Reports the `modules` that are missing, or whose results differ from those of native code.
pub(super) fn report(sh: &Shell, modules: &[String]) -> Result<()> {
    if modules.is_empty() {
        return Ok(());
    }
    let root = sh.current_dir();
    let excused = match changed::pull_request_base(sh) {
        Some(_) => labs::stale_modules(&root, &root.join(PREBUILT))?,
        None => Vec::new(),
    };
    println!("{}", notice(modules, &excused)?);
    Ok(())
}

/// Fails unless all of the `modules` are `excused`.
fn notice(modules: &[String], excused: &[String]) -> Result<String> {
    let failing: Vec<_> = modules.iter().filter(|name| !excused.contains(name)).cloned().collect();
    ensure!(failing.is_empty(), advice(&failing));
    Ok(format!(
        "{NOTICE} the committed WebAssembly for {} is missing, or no longer matches native code. Leave it out of your \
         pull request. Before merging, a maintainer must run `cargo xtask regenerate {}`.",
        modules.join(", "),
        modules.join(" ")
    ))
}

/// What to do about modules that disagree with native code.
pub(super) fn advice(modules: &[String]) -> String {
    format!(
        "the WebAssembly for {} is missing, or its results differ from native ones. If you intended to change them, \
         run `cargo xtask regenerate {}`, or leave that to a maintainer and check your pull request with \
         DSR_BASE=main. If they still differ, look for platform maths, hash order or a clock in simulated code",
        modules.join(", "),
        modules.join(" ")
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn stale_modules_get_a_notice_that_names_only_those_that_differ() {
        let stale = ["03", "04", "steps"].map(String::from);
        let notice = notice(&["04".into(), "steps".into()], &stale).unwrap();
        assert!(notice.starts_with(NOTICE), "{notice}");
        assert!(notice.contains("`cargo xtask regenerate 04 steps`"), "{notice}");
    }

    #[test]
    fn a_fresh_module_that_differs_fails_even_beside_a_stale_one() {
        let error = notice(&["04".into(), "07".into()], &["04".into()])
            .unwrap_err()
            .to_string();
        assert!(error.contains("`cargo xtask regenerate 07`"), "{error}");
    }

    #[test]
    fn outside_a_pull_request_any_difference_fails() {
        let sh = Shell::new().unwrap();
        // GitHub sets the variable for every event, but leaves it empty for a push.
        sh.set_var(changed::BASE_VARIABLE, "");
        assert!(report(&sh, &[]).is_ok());
        let error = report(&sh, &["steps".into()]).unwrap_err().to_string();
        assert!(error.contains("`cargo xtask regenerate steps`"), "{error}");
    }
}
