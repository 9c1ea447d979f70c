//! Adds a design to the `DESIGNS` registry and to `SUMMARY.md` by line-based text editing.
//!
//! The editing functions return the whole file, or `None` if they don't recognise its layout.

/// Adds the design's module and registry entry. `before` is the number of designs with a lower number.
pub(super) fn registry(text: &str, name: &str, before: usize) -> Option<String> {
    let mut lines: Vec<String> = text.lines().map(str::to_owned).collect();
    // Modules are sorted alphabetically, regardless of visibility.
    let module = |l: &str| {
        let name = l.strip_prefix("pub ").unwrap_or(l).strip_prefix("mod ")?;
        Some(name.strip_suffix(';')?.to_owned())
    };
    let after = lines.iter().rposition(|l| module(l).is_some_and(|m| m.as_str() < name));
    let first = lines.iter().position(|l| module(l).is_some())?;
    lines.insert(after.map_or(first, |i| i + 1), format!("pub mod {name};"));
    let text = lines.join("\n") + "\n";

    let header = "pub static DESIGNS: &[&Design] = &[";
    let from = text.find(header)? + header.len();
    let to = from + text[from..].find("];")?;
    let entries = text[from..to].split(',').map(str::trim).filter(|e| !e.is_empty());
    let mut entries: Vec<String> = entries.map(str::to_owned).collect();
    if before > entries.len() || !entries.iter().all(|e| e.starts_with('&') && e.ends_with("::DESIGN")) {
        return None;
    }
    entries.insert(before, format!("&{name}::DESIGN"));
    let row = entries.join(", ");
    // Match rustfmt: one line up to 60 characters, otherwise one entry per line.
    let list = if row.len() + 2 <= 60 {
        row
    } else {
        entries.iter().map(|e| format!("\n    {e},")).collect::<String>() + "\n"
    };
    Some(format!("{}{list}{}", &text[..from], &text[to..]))
}

/// Instructions for updating the registry by hand.
pub(super) fn registry_instructions(name: &str) -> String {
    format!("pub mod {name};\nand add `&{name}::DESIGN` to DESIGNS, in order of design number\n")
}

/// Instructions for adding the design's packages to the workspace by hand.
pub(super) fn members_instructions(folder: &str) -> String {
    format!(
        "In members: \"exercises/{folder}\", \"solutions/{folder}\",\nIn default-members: \"solutions/{folder}\",\n"
    )
}

/// The `SUMMARY.md` entries for the five reader pages and for the instructor's page.
pub(super) fn summary_lines(number: &str, title: &str, folder: &str) -> (String, String) {
    let mut pages = format!("- [{number} {title}](designs/{folder}/README.md)\n");
    for page in ["Evaluate", "Discuss", "Exercise", "Debrief"] {
        pages += &format!("  - [{page}](designs/{folder}/{}.md)\n", page.to_lowercase());
    }
    (
        pages,
        format!("- [Teaching {number} {title}](designs/{folder}/facilitate.md)\n"),
    )
}

/// Adds the entries to `SUMMARY.md`, in order of design number.
pub(super) fn summary(text: &str, number: u32, pages: &str, teaching: &str) -> Option<String> {
    let with_pages = insert(text, "# Designs", number, pages)?;
    insert(&with_pages, "# For instructors", number, teaching)
}

/// Inserts lines under a heading, before the first design with a higher number or else at the end.
fn insert(text: &str, header: &str, number: u32, new: &str) -> Option<String> {
    let mut lines: Vec<&str> = text.lines().collect();
    let begin = lines.iter().position(|l| l.trim_end() == header)? + 1;
    let length = lines[begin..]
        .iter()
        .take_while(|l| !l.starts_with('#') && !l.starts_with("---"))
        .count();
    let end = begin + length;
    let larger = (begin..end).find(|i| number_of(lines[*i]).is_some_and(|n| n > number));
    // The section ends after its last non-blank line.
    let last = (begin..end).rev().find(|i| !lines[*i].trim().is_empty());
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

    const LIB: &str = "//! Doc.\n\npub mod fan_out;\npub mod lab;\nmod run;\n\nuse x;\n\n/// All.\npub static DESIGNS: &[&Design] = &[&fan_out::DESIGN];\n\npub fn find() {}\n";
    const SUMMARY: &str = "# Summary\n\n# Designs\n\n- [02 Fan-out](designs/02-fan-out/README.md)\n  - [Debrief](designs/02-fan-out/debrief.md)\n- [08 Far](designs/08-far/README.md)\n\n# For instructors\n\n- [Teaching 02 Fan-out](designs/02-fan-out/facilitate.md)\n\n---\n\n[Errata](errata.md)\n";

    #[test]
    fn modules_are_sorted_by_name_and_entries_by_number() {
        let out = registry(LIB, "example", 1).unwrap();
        assert!(
            out.contains("pub mod example;\npub mod fan_out;\npub mod lab;\nmod run;\n"),
            "{out}"
        );
        assert!(out.contains("= &[&fan_out::DESIGN, &example::DESIGN];\n"), "{out}");
        let out = registry(&out, "zebra", 0).unwrap();
        assert!(out.contains("mod run;\npub mod zebra;\n\nuse x;"), "{out}");
        assert!(
            out.contains("= &[&zebra::DESIGN, &fan_out::DESIGN, &example::DESIGN];"),
            "{out}"
        );
        let out = registry(&out, "something_long", 3).unwrap();
        assert!(out.contains("&[\n    &zebra::DESIGN,\n    &fan_out::DESIGN,\n    &example::DESIGN,\n    &something_long::DESIGN,\n];\n"), "{out}");
        assert!(
            registry(&out, "again", 4)
                .unwrap()
                .contains("    &something_long::DESIGN,\n    &again::DESIGN,\n];")
        );
        assert!(out.ends_with("pub fn find() {}\n"));
    }

    #[test]
    fn an_unrecognised_registry_is_not_edited() {
        assert_eq!(registry("pub mod a;\n", "b", 0), None);
        assert_eq!(registry(LIB, "b", 2), None);
        assert_eq!(
            registry(&LIB.replace("&fan_out::DESIGN", "fan_out::all()"), "b", 0),
            None
        );
    }

    #[test]
    fn pages_are_sorted_by_design_number() {
        let (pages, teaching) = summary_lines("04", "Storm", "04-storm");
        let out = summary(SUMMARY, 4, &pages, &teaching).unwrap();
        let want = "  - [Debrief](designs/02-fan-out/debrief.md)\n- [04 Storm](designs/04-storm/README.md)\n  - [Evaluate](designs/04-storm/evaluate.md)\n  - [Discuss](designs/04-storm/discuss.md)\n  - [Exercise](designs/04-storm/exercise.md)\n  - [Debrief](designs/04-storm/debrief.md)\n- [08 Far]";
        assert!(out.contains(want), "{out}");
        assert!(
            out.contains("facilitate.md)\n- [Teaching 04 Storm](designs/04-storm/facilitate.md)\n\n---\n"),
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
        let empty = summary("# Designs\n\n# For instructors\n", 4, &pages, &teaching).unwrap();
        assert!(
            empty.starts_with("# Designs\n\n- [99 Z]") && empty.contains("# For instructors\n\n- [Teaching"),
            "{empty}"
        );
    }
}
