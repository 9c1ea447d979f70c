//! Adds a design to the `designs` crate and to `SUMMARY.md`.
//!
//! The editing functions return the whole file, or `None` if they don't recognise its layout.

use super::Names;
use crate::members::{DESIGN_PROFILES, design_package};
use toml_edit::{DocumentMut, Item, Value};

/// The lines that re-export a design, and the lines that list it in `DESIGNS`.
fn registry_lines(names: &Names) -> [String; 2] {
    let (name, condition) = (&names.name, format!("#[cfg(feature = \"{}\")]", names.slug));
    [
        format!("{condition}\npub use {name}_design as {name};\n\n"),
        format!("    {condition}\n    &{name}::DESIGN,\n"),
    ]
}

/// Adds the design's re-export and registry entry. `before` is the number of designs with a lower number.
pub(super) fn registry(text: &str, names: &Names, before: usize) -> Option<String> {
    let [export, entry] = registry_lines(names);
    let list_start = text.find("pub static DESIGNS")?;
    let list_end = list_start + text[list_start..].find("\n];")? + 1;
    let exports_end = text[..list_start].rfind("_design as ")?;
    let exports_end = exports_end + text[exports_end..].find(";\n\n")? + ";\n\n".len();
    // Each part has one `#[cfg]` line per design, in order of number.
    let insert_at = |marker: &str, end: usize| {
        let mut designs = text[..end].match_indices(marker);
        designs.nth(before).map_or(end, |(newline, _)| newline + 1)
    };
    let mut updated = text.to_owned();
    updated.insert_str(insert_at("\n    #[cfg(feature", list_end), &entry);
    updated.insert_str(insert_at("\n#[cfg(feature", exports_end), &export);
    Some(updated)
}

/// Instructions for updating the registry by hand.
pub(super) fn registry_instructions(names: &Names) -> String {
    let [export, entry] = registry_lines(names);
    format!("{export}In DESIGNS, in order of design number:\n{entry}")
}

/// The lines that declare a design's simulation tests. The blank line stops rustfmt from sorting the modules.
pub(super) fn test_module(names: &Names) -> String {
    format!("\n#[cfg(feature = \"{}\")]\nmod {};\n", names.slug, names.name)
}

/// The values of a design's feature and of its dependency in the manifest of `designs`.
fn feature_and_dependency(names: &Names) -> [String; 2] {
    let folder = names.folder();
    [
        format!("[\"dep:{}\"]", design_package(&folder)),
        format!("{{ path = \"{folder}\", optional = true }}"),
    ]
}

/// Adds the design's feature and dependency to the manifest of `designs`, and enables the feature by default.
pub(super) fn facade_manifest(text: &str, names: &Names) -> Option<String> {
    let [feature, dependency] = feature_and_dependency(names).map(|value| value.parse().map(Item::Value).ok());
    let mut manifest: DocumentMut = text.parse().ok()?;
    let features = manifest.get_mut("features")?.as_table_mut()?;
    let default = features.get_mut("default")?.as_array_mut()?;
    default.push_formatted(Value::from(&names.slug).decorated("\n    ", ""));
    features.insert(&names.slug, feature?);
    let dependencies = manifest.get_mut("dependencies")?.as_table_mut()?;
    dependencies.insert(&design_package(&names.folder()), dependency?);
    Some(manifest.to_string())
}

/// Instructions for updating the manifest of `designs` by hand.
pub(super) fn facade_manifest_instructions(names: &Names) -> String {
    let (slug, package) = (&names.slug, design_package(&names.folder()));
    let [feature, dependency] = feature_and_dependency(names);
    format!(
        "In [features]: {slug} = {feature}\nIn the default feature: \"{slug}\",\n\
         In [dependencies]: {package} = {dependency}\n"
    )
}

/// Instructions for adding the design's packages to the workspace by hand.
pub(super) fn members_instructions(folder: &str) -> String {
    let default_members = format!("\"crates/designs/{folder}\", \"solutions/{folder}\",");
    let mut text =
        format!("In members: \"exercises/{folder}\", {default_members}\nIn default-members: {default_members}\n");
    for (profile, settings) in DESIGN_PROFILES {
        text += &format!(
            "In [profile.{profile}.package]: {} = {settings}\n",
            design_package(folder)
        );
    }
    text
}

/// The `SUMMARY.md` entries for the five reader pages and for the instructor's page.
pub(super) fn summary_lines(number: &str, title: &str, folder: &str) -> (String, String) {
    let mut pages = format!("- [{number} {title}](designs/{folder}/README.md)\n");
    for (label, file) in [
        ("Predict", "evaluate"),
        ("Exercise", "exercise"),
        ("Discuss", "discuss"),
        ("Essay", "debrief"),
    ] {
        pages += &format!("  - [{label}](designs/{folder}/{file}.md)\n");
    }
    (
        pages,
        format!("- [Teaching {number} {title}](designs/{folder}/facilitate.md)\n"),
    )
}

/// Adds the entries to `SUMMARY.md`, in order of design number.
pub(super) fn summary(text: &str, number: u32, pages: &str, teaching: &str) -> Option<String> {
    let with_pages = insert(text, "# Designs", number, pages)?;
    // A clone may have another name for the part with the teaching notes.
    let above_notes = text.split_once("/facilitate.md)").map(|(above, _)| above);
    let part = above_notes.and_then(|above| above.lines().rfind(|line| line.starts_with("# ")));
    insert(&with_pages, part.map_or("# Teach", str::trim_end), number, teaching)
}

/// Inserts lines under a heading: among its designs in order of number or, if it has none, at the end.
fn insert(text: &str, header: &str, number: u32, new: &str) -> Option<String> {
    let mut lines: Vec<&str> = text.lines().collect();
    let begin = lines.iter().position(|l| l.trim_end() == header)? + 1;
    let length = lines[begin..]
        .iter()
        .take_while(|l| !l.starts_with('#') && !l.starts_with("---"))
        .count();
    let end = begin + length;
    let larger = (begin..end).find(|i| number_of(lines[*i]).is_some_and(|n| n > number));
    let last_design = (begin..end).rfind(|i| lines[*i].contains("](designs/"));
    let last = last_design.or_else(|| (begin..end).rfind(|i| !lines[*i].trim().is_empty()));
    let at = larger.or(last.map(|i| i + 1)).unwrap_or(begin);
    if at == begin && larger.is_none() {
        lines.insert(at, "");
        lines.insert(at + 1, new.trim_end_matches('\n'));
    } else {
        lines.insert(at, new.trim_end_matches('\n'));
    }
    Some(lines.join("\n") + "\n")
}

/// The design number that a top-level entry links to.
fn number_of(line: &str) -> Option<u32> {
    let rest = line.strip_prefix("- [")?;
    let (_, target) = rest.split_once("](designs/")?;
    target.get(..2)?.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    const SUMMARY: &str = "# Summary\n\n# Designs\n\n- [02 Fan-out](designs/02-fan-out/README.md)\n  - [Essay](designs/02-fan-out/debrief.md)\n- [08 Far](designs/08-far/README.md)\n\n# For instructors\n\n- [Teaching 02 Fan-out](designs/02-fan-out/facilitate.md)\n- [Key](instructor/a-key.md)\n\n---\n\n[Errata](errata.md)\n";

    /// A registry with these designs, in this order.
    fn registry_of(folders: &[&str]) -> String {
        let lines = folders.iter().map(|f| registry_lines(&Names::parse(f).unwrap()));
        let (exports, entries): (String, String) = lines.map(Into::into).unzip();
        format!("//! Doc.\n\n{exports}use x;\n\npub static DESIGNS: &[&Design] = &[\n{entries}];\n\nfn find() {{}}\n")
    }

    #[test]
    fn designs_are_registered_in_order_of_number() {
        let all = ["01-z", "02-fan-out", "03-a"];
        for (position, folder) in all.into_iter().enumerate() {
            let others: Vec<&str> = all.into_iter().filter(|other| *other != folder).collect();
            let updated = registry(&registry_of(&others), &Names::parse(folder).unwrap(), position);
            assert_eq!(updated, Some(registry_of(&all)), "{folder}");
        }
    }

    #[test]
    fn unrecognised_files_are_not_edited() {
        let names = Names::parse("03-a").unwrap();
        assert_eq!(registry("pub mod a;\n", &names, 0), None);
        assert_eq!(facade_manifest("[package]\n", &names), None);
    }

    #[test]
    fn pages_are_sorted_by_design_number() {
        let (pages, teaching) = summary_lines("04", "Storm", "04-storm");
        let out = summary(SUMMARY, 4, &pages, &teaching).unwrap();
        let want = "  - [Essay](designs/02-fan-out/debrief.md)\n- [04 Storm](designs/04-storm/README.md)\n  - [Predict](designs/04-storm/evaluate.md)\n  - [Exercise](designs/04-storm/exercise.md)\n  - [Discuss](designs/04-storm/discuss.md)\n  - [Essay](designs/04-storm/debrief.md)\n- [08 Far]";
        assert!(out.contains(want), "{out}");
        assert!(
            out.contains("facilitate.md)\n- [Teaching 04 Storm](designs/04-storm/facilitate.md)\n- [Key]"),
            "{out}"
        );
        let (pages, teaching) = summary_lines("99", "Z", "99-z");
        let out = summary(SUMMARY, 99, &pages, &teaching).unwrap();
        assert!(
            out.contains("- [08 Far](designs/08-far/README.md)\n- [99 Z](designs/99-z/README.md)\n"),
            "{out}"
        );
        assert!(out.contains("debrief.md)\n\n# For instructors\n"), "{out}");
        assert_eq!(summary("# Summary\n", 4, &pages, &teaching), None);
        let empty = summary("# Designs\n\n# Teach\n", 4, &pages, &teaching).unwrap();
        assert!(
            empty.starts_with("# Designs\n\n- [99 Z]") && empty.contains("# Teach\n\n- [Teaching"),
            "{empty}"
        );
    }
}
