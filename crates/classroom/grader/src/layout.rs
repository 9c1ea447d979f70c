//! Decides, once for the whole class, which LMS named the uploads.

use crate::lms::{Lms, Naming, Owner, UploadName};
use crate::sheet::Sheet;
use crate::upload::Upload;
use std::collections::BTreeSet;

pub(crate) struct Layout<'a> {
    pub(crate) lms: Lms,
    is_chosen: bool,
    resembles_canvas: bool,
    sheet: Option<&'a Sheet>,
}

impl<'a> Layout<'a> {
    pub(crate) fn decide(roots: &[Upload], chosen: Option<Lms>, sheet: Option<&'a Sheet>) -> Layout<'a> {
        let named = |lms| {
            roots
                .iter()
                .flat_map(|root| named_in_root(lms, root))
                .collect::<Vec<_>>()
        };
        let canvas = named(Lms::Canvas).into_iter();
        let canvas = Vec::from_iter(canvas.filter_map(|upload| Some((Lms::Canvas.parse(&upload.name)?, upload))));
        let is_listed =
            |sheet: &Sheet| sheet.lms == Lms::Canvas && canvas.iter().any(|(name, _)| sheet.lists(&name.owner));
        let may_be_canvas = sheet.is_some_and(is_listed) || is_canvas_download(&canvas, roots);
        // The last wins a tie, and Canvas's names are the least distinctive.
        let detected = [
            Lms::Canvas,
            Lms::Brightspace,
            Lms::Blackboard,
            Lms::Moodle,
            Lms::Gradescope,
            Lms::None,
        ]
        .into_iter()
        .filter(|&lms| lms != Lms::Canvas || may_be_canvas)
        .max_by_key(|&lms| named(lms).len());
        let lms = chosen.or(detected).unwrap_or(Lms::None);
        Layout { lms, is_chosen: chosen.is_some(), resembles_canvas: !canvas.is_empty(), sheet }
    }

    /// Whether this owner could have come from a name that a person typed, such as `cs_425_1_ann.zip`.
    pub(crate) fn is_guess(&self, owner: &Owner) -> bool {
        self.lms == Lms::Canvas && !self.is_chosen && !self.sheet.is_some_and(|sheet| sheet.lists(owner))
    }

    pub(crate) fn describe(&self) -> String {
        let rule = if self.lms == Lms::None {
            ", with one row for each export"
        } else {
            ""
        };
        let advice = match self.lms {
            _ if self.is_chosen => "",
            Lms::None if self.resembles_canvas => " If these files are from Canvas, add --lms canvas.",
            _ => " If that is wrong, set it with --lms.",
        };
        format!("Layout: {}{rule}.{advice}", self.lms)
    }
}

/// Whether the LMS named anything inside this upload.
pub(crate) fn encloses_names(lms: Lms, upload: &Upload) -> bool {
    upload
        .children()
        .iter()
        .any(|child| child.contains(&|inner| lms.has_named(inner)))
}

/// The instructor names the class's own folder or zip, so its name means nothing.
fn named_in_root(lms: Lms, root: &Upload) -> Vec<&Upload> {
    named(
        lms,
        if encloses_names(lms, root) {
            root.children()
        } else {
            std::slice::from_ref(root)
        },
    )
}

fn named(lms: Lms, uploads: &[Upload]) -> Vec<&Upload> {
    let outermost = uploads.iter().flat_map(|upload| {
        if lms.has_named(upload) {
            vec![upload]
        } else {
            named(lms, upload.children())
        }
    });
    outermost.collect()
}

/// People also put two numbers in a file's name, so the class as a whole must be consistent with Canvas.
fn is_canvas_download(named: &[(UploadName, &Upload)], roots: &[Upload]) -> bool {
    let owners: BTreeSet<&Owner> = named.iter().map(|(name, _)| &name.owner).collect();
    let names: BTreeSet<&String> = owners.iter().map(|owner| &owner.name).collect();
    let files: BTreeSet<_> = named
        .iter()
        .filter_map(|(name, upload)| Some((name.sequence?, &upload.name)))
        .collect();
    let exports: usize = named.iter().map(|(_, upload)| upload.exports()).sum();
    names.len() > 1
        && are_distinct(owners.iter().filter_map(|owner| owner.id.as_ref()))
        && are_distinct(files.iter().map(|(id, _)| id))
        && !named.iter().any(|(name, _)| is_year_and_month(name))
        && 2 * exports > roots.iter().map(Upload::exports).sum()
}

fn is_year_and_month(name: &UploadName) -> bool {
    name.owner
        .id
        .as_ref()
        .is_some_and(|id| id.len() == 4 && id.starts_with("20"))
        && name.sequence.is_some_and(|month| month <= 12)
}

fn are_distinct<T: Ord>(mut items: impl Iterator<Item = T>) -> bool {
    let mut seen = BTreeSet::new();
    items.all(|item| seen.insert(item))
}
