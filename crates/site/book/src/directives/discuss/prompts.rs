//! Validates a discussion page and wraps its prompts in sections.
//!
//! A prompt is a `## N. Title` heading with text, a question and a tension. `## Change one thing` lists variations.

use super::outline::{Block, Change, Kind, apply, blocks, insert, opens, replace};
use super::{Cx, Page, Tab, VARIATIONS};
use crate::support::finding::Finding;
use crate::support::html::escape;
use crate::support::markdown;
use design_schema::manifest::Axis;
use std::ops::Range;

/// How a tension line begins.
pub(super) const TENSION: &str = "Tension:";

/// The evaluation axes and their CSS classes.
const AXES: [(Axis, &str); 3] = [
    (Axis::Cost, "cost"),
    (Axis::Performance, "perf"),
    (Axis::Failure, "fail"),
];

/// Lays out the prompts of an expanded discussion page.
///
/// # Errors
/// Reports prompts that are out of order or lack a question or a tension.
pub(in crate::directives) fn lay_out(cx: &Cx<'_>, page: &Page, text: &str) -> Result<String, Vec<Finding>> {
    let blocks = blocks(text);
    let starts: Vec<usize> = (0..blocks.len()).filter(|i| opens(&blocks[*i])).collect();
    let numbered = |i: &usize| number(&text[blocks[*i].range.clone()]).is_some();
    let prompts: Vec<usize> = starts.iter().copied().filter(numbered).collect();
    let section = |i: usize| {
        let end = starts.iter().copied().find(|s| *s > i).unwrap_or(blocks.len());
        (&blocks[i..end], blocks.get(end).map_or(text.len(), |b| b.range.start))
    };

    let (mut changes, mut errors) = (Vec::new(), Vec::new());
    if let Some(first) = prompts.first() {
        changes.push(insert(text, blocks[*first].range.start, &introduction(cx, page)));
    }
    for (n, i) in prompts.iter().enumerate() {
        let (blocks, end) = section(*i);
        match prompt(cx, text, blocks, n + 1, prompts.len()) {
            Ok(more) => changes.extend(more),
            Err((at, what)) => errors.push(Finding::at(page.file(), markdown::line_of(text, at), what)),
        }
        changes.push(insert(text, end, "</section>\n\n"));
    }
    if let Some((at, title)) = markdown::section(text, VARIATIONS)
        && let Some(i) = starts.iter().find(|i| blocks[**i].range.start == at)
    {
        let (blocks, end) = section(*i);
        changes.extend(variations(text, &title, blocks, end));
    }
    if errors.is_empty() {
        Ok(apply(text, changes))
    } else {
        Err(errors)
    }
}

/// Turns a variation's bold lead into heading text: one line, no final full stop, and any `{#id}` last.
fn variation_heading(lead: &str) -> String {
    let lead = lead.replace('\n', " ");
    let (name, id) = lead.split_at(lead.rfind("{#").unwrap_or(lead.len()));
    let heading = format!("{} {}", name.trim_end().trim_end_matches('.'), id.trim_end_matches('.'));
    heading.trim_end().into()
}

/// Parses a heading such as `## 4. Answer, or wait?` into its number and the offset of its title.
pub(super) fn number(source: &str) -> Option<(usize, usize)> {
    let (digits, title) = source.strip_prefix("## ")?.split_once(". ")?;
    Some((digits.trim().parse().ok()?, source.len() - title.len()))
}

fn open(class: &str, number: &str) -> String {
    format!("<section class=\"{class}\">\n<p class=\"prompt-number\">{number}</p>\n\n")
}

/// Marks up a prompt's number, title, question and tension, leaving its section open.
fn prompt(cx: &Cx<'_>, text: &str, blocks: &[Block], n: usize, of: usize) -> Result<Vec<Change>, (usize, String)> {
    let start = blocks[0].range.start;
    let errors = |what: String| (start, what);
    let (written, title) = number(&text[blocks[0].range.clone()]).unwrap_or((n, 0));
    if written != n {
        return Err(errors(format!("prompt {written} is out of order; expected prompt {n}")));
    }
    let mut changes = vec![
        insert(text, start, &open("prompt", &format!("Prompt {n} of {of}"))),
        (start + "## ".len()..start + title, String::new()),
    ];
    let (mut questions, mut tensions) = (0, 0);
    for block in &blocks[1..] {
        let Kind::Paragraph { emphasised, .. } = &block.kind else {
            continue;
        };
        if text[block.range.clone()].starts_with(TENSION) {
            let range = block.range.start..block.range.start + text[block.range.clone()].trim_end().len();
            let html =
                tension(cx, &text[range.clone()]).map_err(|what| (range.start, format!("prompt {n}: {what}")))?;
            changes.push((range, html));
            tensions += 1;
            continue;
        }
        for e in emphasised.iter().filter(|e| is_question(&text[(*e).clone()])) {
            changes.push((e.start..e.start + 1, "<em class=\"asked\">".into()));
            changes.push((e.end - 1..e.end, "</em>".into()));
            questions += 1;
        }
    }
    if questions == 0 {
        return Err(errors(format!(
            "prompt {n} has no question; put the question between asterisks: *Who …?*"
        )));
    }
    if tensions != 1 {
        return Err(errors(format!(
            "prompt {n} has {}; end it with exactly one line like this: {TENSION} **Performance** for … against **Cost** for ….",
            if tensions == 0 {
                "no tension line".into()
            } else {
                format!("{tensions} tension lines")
            }
        )));
    }
    Ok(changes)
}

/// A question is a whole emphasised sentence, including its punctuation.
fn is_question(source: &str) -> bool {
    let inner = &source[1..source.len() - 1];
    inner.ends_with('?') && inner.contains(char::is_whitespace)
}

/// Renders a tension, preserving its line count. Bold words name the axes; a trade-off can lie within one.
fn tension(cx: &Cx<'_>, source: &str) -> Result<String, String> {
    let mut html = markdown::to_html(source, false, |tex, display| cx.math.tex(tex, display))?;
    let mut ends = 0;
    for (axis, class) in AXES {
        let bold = format!("<strong>{}</strong>", axis.words());
        ends += html.matches(&bold).count();
        html = html.replace(&bold, &format!("<span class=\"axis {class}\">{}</span>", axis.words()));
    }
    let how = "the axes are **Cost**, **Performance** and **Behaviour under failure**";
    if let Some((_, rest)) = html.split_once("<strong>") {
        let word = rest.split("</strong>").next().unwrap_or(rest);
        return Err(format!("“{word}” in the tension line is not an axis; {how}"));
    }
    if ends == 0 {
        return Err(format!("the tension line must name an axis in bold; {how}"));
    }
    let lines = source.matches('\n').count();
    Ok(format!(
        "<p class=\"tension\">{}</p>{}",
        html.trim(),
        "\n".repeat(lines)
    ))
}

/// The variations of a section, each of which begins with its name in bold.
fn variations(text: &str, title: &str, blocks: &[Block], end: usize) -> Vec<Change> {
    let leads: Vec<(usize, &Range<usize>)> = blocks
        .iter()
        .filter_map(|b| match &b.kind {
            Kind::Paragraph { lead: Some(lead), .. } => Some((b.range.start, lead)),
            _ => None,
        })
        .collect();
    let mut changes = Vec::new();
    for (n, (start, lead)) in leads.iter().enumerate() {
        let close = if n > 0 { "</section>\n\n" } else { "" };
        let number = format!("{} · {} of {}", escape(title), n + 1, leads.len());
        let name = variation_heading(&text[lead.start + 2..lead.end - 2]);
        let after = &text[lead.end..];
        let rest = lead.end + after.len() - after.trim_start().len();
        let top = format!("{close}{}### {name}\n\n", open("prompt variation", &number));
        changes.push(replace(text, *start..rest, &top));
    }
    if !leads.is_empty() {
        changes.push(insert(text, end, "</section>\n\n"));
    }
    changes
}

/// Minutes that a group has for one prompt.
pub(in crate::directives) const PROMPT_MINUTES: u32 = 5;

/// The lines above the prompts, which tell a lone reader that they are optional and point instructors to their notes.
fn introduction(cx: &Cx<'_>, page: &Page) -> String {
    let design = cx.site.pages[page.index()].design.as_ref();
    let target = |tab: Tab| {
        let (folder, _) = design?;
        cx.site.page(&format!("designs/{folder}/{}", tab.file()))
    };
    let skip = target(Tab::Debrief).map_or_else(String::new, |debrief| {
        let href = escape(&page.href(debrief));
        let name = Tab::Debrief.word(debrief.is_essay(cx.catalogue)).to_lowercase();
        format!(" Pick any that interest you, or go on to the <a href=\"{href}\">{name}</a>.")
    });
    let for_groups = target(Tab::Facilitate).map_or_else(String::new, |notes| {
        let notes = escape(&page.href(notes));
        format!(
            "<p class=\"room\">Instructors will find the slides and all the answers in the <a href=\"{notes}\">teaching notes</a>.</p>\n\n"
        )
    });
    format!(
        "<p class=\"prompts-optional\"><strong>The remaining prompts are optional if you are reading alone.</strong>{skip}</p>\n\n{for_groups}"
    )
}

#[cfg(test)]
mod tests {
    use crate::directives::tests::book;
    use crate::support::markdown;

    const DISCUSS: &str = "designs/02-fixture-search/discuss.md";
    const NOTES: (&str, &str) = ("designs/02-fixture-search/facilitate.md", "# F\n");
    const TEXT: &str = "# Discuss\n\nFor groups.\n\n## 1. Who pays?\n\nTeams differ. *Who pays\nfor it?* What of *both*?\n\n\
                        Tension: **Performance** for one against **Cost**\nfor another.\n\n## 2. Wait?\n\n*Answer now,\nor later?*\n\n\
                        Tension: **Cost** against **Behaviour under failure**.\n\n## Change one thing\n\n**Ten times\nthe leaves.** What now?\n\n\
                        More.\n\n**Half.** And now?\n";

    #[test]
    fn prompts_and_variations_are_sections_with_number_question_and_tension() {
        let out = book(&[(DISCUSS, TEXT), NOTES]).unwrap();
        for part in [
            "<section class=\"prompt\">\n<p class=\"prompt-number\">Prompt 1 of 2</p>",
            "\n## Who pays?\n",
            "Teams differ. <em class=\"asked\">Who pays\nfor it?</em> What of *both*?",
            "<p class=\"tension\">Tension: <span class=\"axis perf\">Performance</span> for one against <span class=\"axis cost\">Cost</span> for another.</p>",
            "<p class=\"prompt-number\">Prompt 2 of 2</p>",
            "against <span class=\"axis fail\">Behaviour under failure</span>.</p>",
            "<p class=\"prompt-number\">Change one thing · 1 of 2</p>",
            "### Ten times the leaves\n",
            "<p class=\"prompt-number\">Change one thing · 2 of 2</p>",
        ] {
            assert!(out.contains(part), "{part}\n{out}");
        }
        assert_eq!(out.matches("<section class=\"prompt\">").count(), 2, "{out}");
        assert_eq!(out.matches("<section class=\"prompt variation\">").count(), 2, "{out}");
        let second = out.split("Change one thing · 1 of 2").nth(1).unwrap();
        assert!(second.find("More.") < second.find("</section>"), "{out}");
    }

    #[test]
    fn the_introduction_links_to_the_teaching_notes() {
        let out = book(&[(DISCUSS, TEXT), NOTES]).unwrap();
        let data = "<p class=\"room\">Instructors";
        let room = out.find(data).unwrap_or_else(|| panic!("{out}"));
        assert!(
            room < out.find("Prompt 1 of 2").unwrap() && room > out.find("For groups").unwrap(),
            "{out}"
        );
        assert!(out.contains("<a href=\"facilitate.html\">"), "{out}");
        assert!(!book(&[(DISCUSS, TEXT)]).unwrap().contains("class=\"room\""));
    }

    #[test]
    fn a_lone_reader_is_told_that_the_prompts_are_optional() {
        let debrief = ("designs/02-fixture-search/debrief.md", "# D\n");
        let out = book(&[(DISCUSS, TEXT), debrief]).unwrap();
        let (_, introduction) = out.split_once("For groups").unwrap();
        let (introduction, _) = introduction.split_once("Prompt 1 of 2").unwrap();
        for part in [
            "optional if you are reading alone",
            "<a href=\"debrief.html\">essay</a>",
        ] {
            assert!(introduction.contains(part), "{part}\n{out}");
        }
    }

    #[test]
    fn explicit_ids_stay_on_their_headings() {
        for lead in [
            "**Half {#old}**",
            "**Half. {#old}**",
            "**Half {#old}.**",
            "**Half\n{#old}**",
        ] {
            let text = TEXT
                .replace("# Discuss", "# Discuss {#talk}")
                .replace("Wait?", "Wait? {#wait-or-not}")
                .replace("Change one thing", "Variations {#change-one-thing}")
                .replace("**Half.**", lead);
            let out = book(&[(DISCUSS, &text), NOTES]).unwrap();
            for part in [
                "\n# Discuss {#talk}\n",
                "\n## Wait? {#wait-or-not}\n",
                "\n### Half {#old}\n",
                "<p class=\"prompt-number\">Variations · 2 of 2</p>",
            ] {
                assert!(out.contains(part), "{part}\n{out}");
            }
            assert_eq!(out.matches("{#").count(), 4, "{out}");
        }
    }

    #[test]
    fn lines_keep_their_numbers() {
        let out = book(&[(DISCUSS, TEXT), NOTES]).unwrap();
        for (word, line) in [
            ("Teams", 7),
            ("What of", 8),
            ("## Wait", 13),
            ("or later", 16),
            ("What now", 23),
            ("More.", 25),
            ("And now", 27),
        ] {
            let at = out.find(word).unwrap();
            assert_eq!(markdown::line_of(&out, at), line, "{word} in\n{out}");
        }
    }

    #[test]
    fn a_malformed_prompt_is_reported_with_a_fix() {
        let errors = |from: &str, to: &str| book(&[(DISCUSS, &TEXT.replace(from, to)), NOTES]).unwrap_err();
        let tension = "Tension: **Cost** against **Behaviour under failure**.";
        let e = errors(tension, "");
        assert!(
            e.starts_with(&format!(
                "src/{DISCUSS}:13: prompt 2 has no tension line; end it with exactly one line like this: Tension: **"
            )),
            "{e}"
        );
        let e = errors(tension, "Tension: this against that.");
        assert!(
            e.starts_with(&format!(
                "src/{DISCUSS}:18: prompt 2: the tension line must name an axis"
            )),
            "{e}"
        );
        let e = errors(tension, "Tension: **Cost** against **Speed**.");
        assert!(
            e.contains(":18: prompt 2: “Speed” in the tension line is not an axis; the axes are **Cost**"),
            "{e}"
        );
        let e = errors("*Answer now,\nor later?*", "Answer.\n");
        assert!(e.contains(":13: prompt 2 has no question"), "{e}");
        let e = errors("## 2.", "## 3.");
        assert!(e.contains(":13: prompt 3 is out of order; expected prompt 2"), "{e}");
    }
}
