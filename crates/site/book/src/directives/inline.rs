//! Renders the inline directives that give a number its provenance: facts and givens.

use super::scan::{Found, Kind};
use super::{Cx, Page};
use crate::content::catalogue::{Catalogue, Entry};
use crate::simulation::facts::{self, Range};
use crate::simulation::simulator::Simulator;
use crate::support::html::escape;
use cli_support::suggest;
use design_schema::manifest::{Given, ever};

/// The arguments of a `fact` directive.
struct FactArgs<'a> {
    /// The design number.
    design: &'a str,
    /// The settings of a lab run, or `None` for one of the design's own facts.
    run: Option<String>,
    key: &'a str,
    range: Range,
    /// Text to show instead of the value.
    words: Option<&'a str>,
}

impl<'a> FactArgs<'a> {
    fn parse(args: &'a str) -> Result<Self, String> {
        let (rest, words) = split_quoted_text("fact", args)?;
        let (name, rest) = rest.split_once(' ').unwrap_or((rest, ""));
        let (design, run, key, range) = if let Some((design, key)) = name.split_once('.') {
            (design, None, key, rest)
        } else {
            let knobs = rest
                .split(' ')
                .take_while(|word| word.contains('='))
                .collect::<Vec<_>>()
                .join(" ");
            let (key, range) = rest[knobs.len()..].trim_start().split_once(' ').unwrap_or_default();
            (name, Some(knobs), key, range)
        };
        if range.is_empty() {
            return Err(format!(
                "{{{{fact {args}}}}} is missing its key or its expected range; write {{{{fact 02.p90_wait 600..700 ms}}}} \
                 or, for a lab run, {{{{fact 02 hedge_after=20 p99_hedge 50..60 ms}}}}"
            ));
        }
        Ok(Self { design, run, key, range: Range::parse(range)?, words })
    }
}

/// Splits a directive's arguments from its optional trailing quoted text.
pub(super) fn split_quoted_text<'a>(name: &str, args: &'a str) -> Result<(&'a str, Option<&'a str>), String> {
    let Some((rest, words)) = args.split_once('"') else {
        return Ok((args, None));
    };
    let words = words
        .strip_suffix('"')
        .filter(|w| !w.trim().is_empty() && !w.contains('"'));
    let words = words.ok_or_else(|| {
        format!("{{{{{name} {args}}}}} is malformed; put the display text last, between two quotation marks")
    })?;
    Ok((rest, Some(words)))
}

/// Links to a lab run with these settings, if the book has a page for that lab.
pub(super) fn link_to_run(cx: &Cx<'_>, page: &Page, number: &str, knobs: &str, title: &str, shown: String) -> String {
    let Some(lab) = cx.site.lab(number) else { return shown };
    let knobs: String = knobs
        .split_whitespace()
        .map(|knob| format!("&amp;{}", escape(knob)))
        .collect();
    format!(
        "<a class=\"run\" href=\"{}#lab={number}{knobs}\" title=\"{}\">{shown}</a>",
        page.href(lab),
        escape(title)
    )
}

/// Renders `{{fact 02.p90_wait 600..700 ms}}`, or a linked lab result such as
/// `{{fact 02 hedge_after=20 p99_hedge 50..60 ms "less than 60 ms"}}`.
///
/// Worksheet answers and lab results are allowed only in the debrief, in spoiler sections and on instructors' pages.
pub(super) fn fact(cx: &Cx<'_>, page: &Page, args: &str) -> Result<String, String> {
    let parsed = FactArgs::parse(args)?;
    let design = cx.catalogue.design(parsed.design)?;
    let (name, key) = (format!("{}.{}", parsed.design, parsed.key), parsed.key);
    let questions = &design.manifest.questions;
    let question = ever(questions).find(|q| parsed.run.is_none() && q.fact == key);
    if !page.allows_spoilers(cx) {
        let why = match (&parsed.run, question) {
            (Some(_), _) => "comes from a lab run",
            (_, Some(_)) => "answers a worksheet question",
            _ => "",
        };
        if !why.is_empty() {
            return Err(format!(
                "{name} {why} and would give the answer away here; move it to the essay"
            ));
        }
    }
    let fact = facts::get(cx.simulator, design, parsed.run.as_deref(), key, &parsed.range)?;
    // In the debrief, a script compares the value with the reader's interval.
    let of_question = question
        .filter(|_| cx.site.pages[page.index()].is_debrief())
        .map_or(String::new(), |q| {
            let former = if questions.iter().any(|now| now.id == q.id) {
                ""
            } else {
                " data-former"
            };
            format!(
                " data-question=\"{}\" data-unit=\"{}\"{former}",
                escape(&q.id),
                escape(&q.unit)
            )
        });
    // Text may wrap, but a number stays with its unit.
    let (class, shown) = match parsed.words {
        Some(words) => ("said", words.to_string()),
        None => ("fact", facts::rounded(&fact, &parsed.range)),
    };
    let data = format!(
        "<data class=\"{class}\" data-fact=\"{}\"{of_question} value=\"{}\">{}</data>",
        escape(&name),
        fact.value,
        escape(&shown)
    );
    let Some(run) = parsed.run.or(fact.run) else {
        return Ok(data);
    };
    let title = if parsed.words.is_some() {
        format!("{}. Open this run in the lab", fact.text)
    } else {
        "Open this run in the lab".into()
    };
    Ok(link_to_run(cx, page, &design.number(), &run, &title, data))
}

/// The text that [`fact`] shows, without its markup.
pub(super) fn fact_text(catalogue: &Catalogue, simulator: &Simulator, args: &str) -> Result<String, String> {
    let FactArgs { design, run, key, range, words } = FactArgs::parse(args)?;
    let fact = facts::get(simulator, catalogue.design(design)?, run.as_deref(), key, &range)?;
    Ok(words.map_or_else(|| facts::rounded(&fact, &range), String::from))
}

/// `{{given 02.leaves}}`.
pub(super) fn given(cx: &Cx<'_>, page: &Page, args: &str) -> Result<String, String> {
    let (design, key) = dotted(cx.catalogue, args)?;
    let number = design.number();
    let given = find_given(design, key)?;
    let list = cx.site.givens(&number).ok_or_else(|| {
        format!("no page lists the assumptions of design {number}; add {{{{givens {number}}}}} to a page")
    })?;
    let list = if list.html == page.html {
        String::new()
    } else {
        page.href(list)
    };
    Ok(format!(
        "<a class=\"given\" href=\"{list}#given-{number}-{}\" title=\"Assumption of the brief: {}\">{}</a>",
        escape(key),
        escape(given.what.trim()),
        escape(&given_text(given)),
    ))
}

pub(super) fn find_given<'a>(design: &'a Entry, key: &str) -> Result<&'a Given, String> {
    let givens = &design.manifest.given;
    givens.iter().find(|g| g.key == key).ok_or_else(|| {
        format!(
            "design {} has no assumption “{key}”; {}",
            design.number(),
            suggest::available(key, givens.iter().map(|g| g.key.as_str()))
        )
    })
}

/// Finds sentences and table rows with both a given and a citation, where an assumption could be mistaken for a sourced
/// number.
pub(super) fn given_as_cited(text: &str, found: &[Found]) -> Vec<usize> {
    let givens = found
        .iter()
        .filter(|f| matches!(f.kind, Kind::Directive { name: "given", .. }));
    let cited = |given: &&Found| {
        found
            .iter()
            .filter(|f| matches!(f.kind, Kind::Citation(_)))
            .any(|cite| {
                let (first, second) = if cite.range.start < given.range.start {
                    (cite, *given)
                } else {
                    (*given, cite)
                };
                !ends_between(&text[first.range.end..second.range.start])
            })
    };
    givens.filter(cited).map(|f| f.range.start).collect()
}

/// Whether the text contains the end of a sentence, paragraph, list item or row.
fn ends_between(text: &str) -> bool {
    let sentence = |(i, c): (usize, char)| {
        matches!(c, '.' | '?' | '!' | ':')
            && text[i + 1..]
                .trim_start_matches(['*', '_', '"', '”', ')'])
                .starts_with(char::is_whitespace)
    };
    let line = |l: &str| l.trim().is_empty() || l.trim_start().starts_with(['|', '-', '#', '>']);
    text.char_indices().any(sentence) || text.lines().skip(1).any(line)
}

/// Formats a given with the precision it was written with.
pub(super) fn given_text(given: &Given) -> String {
    let digits = given.value.to_string().split_once('.').map_or(0, |(_, d)| d.len());
    figures::number(given.value, digits, &given.unit)
}

/// `02.key`: the design and the key.
pub(super) fn dotted<'a, 'b>(catalogue: &'a Catalogue, name: &'b str) -> Result<(&'a Entry, &'b str), String> {
    let (number, key) = name
        .split_once('.')
        .ok_or_else(|| format!("“{name}” must have the form NN.key, for example 02.leaves"))?;
    Ok((catalogue.design(number)?, key))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::directives::scan;

    fn errors(text: &str) -> usize {
        given_as_cited(text, &scan::scan(text).0).len()
    }

    #[test]
    fn a_number_is_given_or_cited_and_not_both() {
        assert_eq!(errors("Back after {{given 02.cut}} [@dean2013 p. 7]."), 1);
        assert_eq!(errors("| For {{given 02.cut}} | the real evening [@dean2013] |"), 1);
        assert_eq!(
            errors("As in [@dean2013 p. 7], wrapped\nhere, {{given 02.cut}} and {{given 02.lag}}."),
            2
        );
    }

    #[test]
    fn a_given_may_be_near_an_unrelated_citation() {
        assert_eq!(errors("Ours is {{given 02.cut}}. Theirs is 5 s [@dean2013]."), 0);
        assert_eq!(errors("Theirs is 5 s [@dean2013 p. 7]. Is ours *{{given 02.cut}}?*"), 0);
        assert_eq!(errors("| {{given 02.cut}} | ours |\n| 5 s | theirs [@dean2013] |"), 0);
        assert_eq!(
            errors("- {{given 02.cut}}\n- 5 s [@dean2013]\n\nAnd {{given 02.lag}}"),
            0
        );
    }
}
