//! The designs, steps and drills that the command line puts in the assignment.

use anyhow::{Result, bail, ensure};
use std::collections::BTreeSet;
use std::ffi::OsString;
use std::path::Path;
use workbook::steps::{Catalogue, StepId, Target};
use workbook::{drills, opt_in, typed_path};

const LIST_FLAGS: [&str; 3] = ["--designs", "--steps", "--drills"];
const OTHER_WAYS_TO_OPT_IN: &str =
    "`cargo learn grade --designs` and the Grade workflow's `designs` input take the same list.";

#[derive(clap::Args)]
pub(crate) struct Flags {
    /// Whole designs in the assignment, such as 01,04 [default: DSR_DESIGNS, or 01 to 17]
    #[arg(long, value_delimiter = ',')]
    designs: Vec<String>,
    /// Single steps and claims in the assignment, such as 04/predict,04/operate,04/operate/claim. The worksheet is
    /// the predict step
    #[arg(long, value_delimiter = ',')]
    pub(crate) steps: Vec<String>,
    /// Drills in the assignment, such as 01,03. Without --designs or --steps, no design is graded
    #[arg(long, value_delimiter = ',')]
    pub(crate) drills: Vec<String>,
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
    pub(crate) fn new(root: &Path, flags: &Flags) -> Result<Selection> {
        if flags.designs.is_empty() && flags.steps.is_empty() && flags.drills.is_empty() {
            return Selection::by_default(root);
        }
        let mut catalogue = Catalogue::all_in(root)?;
        let mut whole = BTreeSet::new();
        for typed in &flags.designs {
            let name = &typed_path::to_name(root, &catalogue, typed.trim())?;
            ensure!(
                !name.contains('/'),
                "--designs takes whole designs, such as 04, not {name:?}; name steps with --steps"
            );
            whole.insert(catalogue.design(name)?);
        }
        let mut names: BTreeSet<_> = whole.iter().flat_map(|&design| names_in(&catalogue, design)).collect();
        let typed = Vec::from_iter(
            flags
                .steps
                .iter()
                .map(|name| name.trim())
                .filter(|name| !name.is_empty()),
        );
        ensure!(
            flags.steps.is_empty() || !typed.is_empty(),
            "--steps is empty; list the steps that you set, as in --steps 04/predict,04/operate"
        );
        for name in typed {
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
pub(crate) fn rejoin_lists(arguments: impl Iterator<Item = OsString>) -> Vec<OsString> {
    let mut joined: Vec<OsString> = Vec::new();
    let mut is_in_list = false;
    for argument in arguments {
        let text = argument.to_string_lossy();
        let previous = joined.last().map(|last| last.to_string_lossy()).unwrap_or_default();
        let is_entry = !text.starts_with('-') && !Path::new(&argument).exists();
        let continues = is_in_list && is_entry && (previous.ends_with(',') || text.starts_with(','));
        let starts = |flag: &&str| previous == *flag || text.starts_with(&format!("{flag}="));
        is_in_list = continues || LIST_FLAGS.iter().any(starts);
        match joined.last_mut() {
            Some(list) if continues => list.push(argument),
            _ => joined.push(argument),
        }
    }
    joined
}
