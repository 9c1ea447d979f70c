//! The designs, steps and drills that the command line puts in the assignment.

use anyhow::{Result, bail, ensure};
use command_args::grade::SelectionFlags;
use std::cell::LazyCell;
use std::collections::BTreeSet;
use std::ffi::OsString;
use std::path::Path;
use workbook::steps::{Catalogue, StepId, Target};
use workbook::workspace::Workspace;
use workbook::{drills, opt_in, typed_path};

const LIST_FLAGS: [&str; 3] = ["--designs", "--steps", "--drills"];
const OTHER_WAYS_TO_OPT_IN: &str =
    "`cargo learn grade --designs` and the Grade workflow's `designs` input take the same list.";

pub(crate) fn drills(flags: &SelectionFlags) -> Result<Vec<&str>> {
    entries(&flags.drills, "drills", "01,03")
}

/// Whether a mistyped entry, or one without its comma, may have been taken for a submission.
pub(crate) fn may_have_lost_an_entry(flags: &SelectionFlags) -> bool {
    let mut names = flags.designs.iter().chain(&flags.drills);
    names.any(|name| name.trim().is_empty()) || !flags.steps.is_empty()
}

/// A list's entries, without the empty one that a stray comma leaves.
fn entries<'a>(list: &'a [String], flag: &str, example: &str) -> Result<Vec<&'a str>> {
    let entries: Vec<&str> = list
        .iter()
        .map(|name| name.trim())
        .filter(|name| !name.is_empty())
        .collect();
    ensure!(
        list.is_empty() || !entries.is_empty(),
        "--{flag} is empty; list the {flag} that you set, as in --{flag} {example}"
    );
    Ok(entries)
}

pub(crate) struct Selection {
    /// The designs that have assigned work, and any that the default assignment leaves out.
    pub(crate) catalogue: Catalogue,
    /// The steps and claims that count, such as `04/operate` and `04/operate/claim`.
    pub(crate) names: BTreeSet<String>,
    /// How to add the designs that the default assignment leaves out.
    pub(crate) opt_in_notice: Option<String>,
}

impl Selection {
    pub(crate) fn new(root: &Path, flags: &SelectionFlags) -> Result<Selection> {
        if flags.designs.is_empty() && flags.steps.is_empty() && flags.drills.is_empty() {
            return Selection::by_default(root);
        }
        let mut catalogue = Catalogue::all_in(root)?;
        let mut whole = BTreeSet::new();
        for typed in entries(&flags.designs, "designs", "01,04")? {
            let name = &typed_path::to_name(root, &catalogue, typed)?;
            ensure!(
                !name.contains('/'),
                "--designs takes whole designs, such as 04, not {name:?}; name steps with --steps"
            );
            whole.insert(catalogue.design(name)?);
        }
        let mut names: BTreeSet<_> = whole.iter().flat_map(|&design| names_in(&catalogue, design)).collect();
        for name in entries(&flags.steps, "steps", "04/predict,04/operate")? {
            let (at, name) = step_or_claim(&catalogue, &typed_path::to_name(root, &catalogue, name)?)?;
            // Adding the two would surprise someone who meant --steps to narrow the design.
            ensure!(
                !whole.contains(&at.design),
                "--designs counts all of design {0}, but --steps names {name}; \
                 to count only some of its steps, remove {0} from --designs",
                catalogue.entry(at).number()
            );
            names.insert(name);
        }
        catalogue.entries.retain(|entry| {
            let prefix = format!("{}/", entry.number());
            names.iter().any(|name| name.starts_with(&prefix))
        });
        Ok(Selection { catalogue, names, opt_in_notice: None })
    }

    fn by_default(root: &Path) -> Result<Selection> {
        let catalogue = Catalogue::load(root)?;
        let counted = (0..catalogue.entries.len()).filter(|&design| !opt_in::is_left_out(&catalogue.entries[design]));
        let names = counted.flat_map(|design| names_in(&catalogue, design)).collect();
        let opt_in_notice = opt_in::notice(&catalogue).map(|notice| format!("{notice} {OTHER_WAYS_TO_OPT_IN}"));
        Ok(Selection { catalogue, names, opt_in_notice })
    }
}

/// The name of a step's claim, if it has one.
pub(crate) fn claim_name(catalogue: &Catalogue, at: StepId) -> Option<String> {
    let has_claim = catalogue.step(at).claim.is_some();
    has_claim.then(|| format!("{}/claim", catalogue.short(at)))
}

/// A design's steps and claims, in order.
fn names_in(catalogue: &Catalogue, design: usize) -> Vec<String> {
    let names = |at| [Some(catalogue.short(at)), claim_name(catalogue, at)];
    catalogue.of_design(design).flat_map(names).flatten().collect()
}

/// Resolves any name that `cargo learn check` takes for a step, optionally followed by `/claim`.
fn step_or_claim(catalogue: &Catalogue, typed: &str) -> Result<(StepId, String)> {
    let lower = typed.to_lowercase();
    let name = lower.trim_end_matches('/');
    let (design, rest) = name.split_once('/').unwrap_or((name, ""));
    ensure!(
        design != drills::FOLDER,
        "--steps has {typed:?}, which is a drill; name drills with --drills, as in --drills 01"
    );
    let design = catalogue.design(design)?;
    let number = catalogue.entries[design].number();
    let claimed = name.strip_suffix("/claim");
    let cause = match catalogue.target(claimed.unwrap_or(name)) {
        Ok(Target::Step(at)) if claimed.is_none() => return Ok((at, catalogue.short(at))),
        Ok(Target::Step(at)) => match claim_name(catalogue, at) {
            Some(claim) => return Ok((at, claim)),
            None => format!("{} has no claim", catalogue.short(at)),
        },
        _ if rest.is_empty() => format!("that is a whole design, which needs --designs {number}"),
        _ => format!("design {number} has no step {rest:?}"),
    };
    bail!(
        "--steps has {typed:?}, but {cause}; its steps and claims are {}",
        names_in(catalogue, design).join(", ")
    )
}

/// Rejoins a list that the shell split at a space beside a comma. Its tail would otherwise be read as submissions.
///
/// The word after a comma continues the list if it names something that the list takes, whatever files exist.
pub(crate) fn rejoin_lists(arguments: impl Iterator<Item = OsString>) -> Vec<OsString> {
    // Loading the assignment reports any error.
    let catalogue = LazyCell::new(|| {
        Workspace::find()
            .and_then(|workspace| Catalogue::all_in(&workspace.root))
            .ok()
    });
    let mut joined: Vec<OsString> = Vec::new();
    let mut open_list = None;
    for argument in arguments {
        let text = argument.to_string_lossy();
        let previous = joined
            .last()
            .map(|last| last.to_string_lossy().into_owned())
            .unwrap_or_default();
        let first = text.split(',').next().unwrap_or_default().trim();
        let is_entry = |flag| catalogue.as_ref().is_some_and(|all| names_entry(all, flag, first));
        let continues =
            open_list.is_some_and(|flag| text.starts_with(',') || (previous.ends_with(',') && is_entry(flag)));
        if continues && let Some(list) = joined.last_mut() {
            list.push(argument);
            continue;
        }
        open_list = LIST_FLAGS
            .into_iter()
            .find(|flag| previous == *flag || text.starts_with(&format!("{flag}=")));
        joined.push(argument);
    }
    joined
}

fn names_entry(catalogue: &Catalogue, flag: &str, word: &str) -> bool {
    // A wrong number must join the list, to be reported as no design or drill.
    let is_number = word.len() <= 2 && word.parse::<u32>().is_ok();
    match flag {
        "--steps" => step_or_claim(catalogue, word).is_ok(),
        "--designs" => is_number || catalogue.design(word).is_ok(),
        _ => is_number,
    }
}
