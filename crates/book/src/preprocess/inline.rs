//! Facts, givens and citations: the three ways in which a number may enter a sentence.

use super::scan::{Found, Kind};
use super::{Cx, Page};
use crate::facts::{self, Range};
use crate::finding::suggest;
use crate::html::escape;
use design_schema::manifest::{Given, ever};

/// What a `fact` directive asks for.
struct Asked<'a> {
    /// `02`.
    design: &'a str,
    /// Knobs of the lab's run that it comes from; without them it is one of the design's own facts.
    run: Option<String>,
    key: &'a str,
    range: Range,
    /// What the text says in place of the value.
    words: Option<&'a str>,
}

impl<'a> Asked<'a> {
    fn parse(args: &'a str) -> Result<Self, String> {
        let (rest, words) = with_words("fact", args)?;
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

/// What a directive asks for, and the words between quotation marks that may stand at its end.
pub(super) fn with_words<'a>(name: &str, args: &'a str) -> Result<(&'a str, Option<&'a str>), String> {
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

/// What leads to a run of a design's lab, with these knobs turned; without a page that has the lab, it leads nowhere.
pub(super) fn to_run(cx: &Cx<'_>, page: &Page, number: &str, knobs: &str, title: &str, shown: String) -> String {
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

/// `{{fact 02.p90_wait 600..700 ms}}`, or `{{fact 02 hedge_after=20 p99_hedge 50..60 ms "less than 60 ms"}}`: from a run of the
/// lab, to which it leads, and in words that hold as long as the value is in its range. What answers a question of the worksheet,
/// and what a lab's run gives, is printed in the debrief and for the instructor only.
pub(super) fn fact(cx: &Cx<'_>, page: &Page, args: &str) -> Result<String, String> {
    let asked = Asked::parse(args)?;
    let design = cx.catalogue.design(asked.design)?;
    let (name, key) = (format!("{}.{}", asked.design, asked.key), asked.key);
    let questions = &design.manifest.questions;
    let question = ever(questions).find(|q| asked.run.is_none() && q.fact == key);
    if !cx.site.pages[page.index()].left_out() {
        let why = match (&asked.run, question) {
            (Some(_), _) => "comes from a lab run",
            (_, Some(_)) => "answers a worksheet question",
            _ => "",
        };
        if !why.is_empty() {
            return Err(format!(
                "{name} {why} and would give the answer away here; move it to the debrief"
            ));
        }
    }
    let fact = facts::get(cx.simulator, design, asked.run.as_deref(), key, &asked.range)?;
    // In the debrief the script holds it against the reader's interval.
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
    // Words may be wrapped over lines, a number and its unit not.
    let (class, shown) = match asked.words {
        Some(words) => ("said", words.to_string()),
        None => ("fact", facts::rounded(&fact, &asked.range)),
    };
    let data = format!(
        "<data class=\"{class}\" data-fact=\"{}\"{of_question} value=\"{}\">{}</data>",
        escape(&name),
        fact.value,
        escape(&shown)
    );
    let Some(run) = asked.run.or(fact.run) else {
        return Ok(data);
    };
    let title = if asked.words.is_some() {
        format!("{}. Open this run in the lab", fact.text)
    } else {
        "Open this run in the lab".into()
    };
    Ok(to_run(cx, page, &design.number(), &run, &title, data))
}

/// `{{given 02.leaves}}`.
pub(super) fn given(cx: &Cx<'_>, page: &Page, args: &str) -> Result<String, String> {
    let (design, key) = dotted(cx, args)?;
    let number = design.number();
    let given = design.manifest.given.iter().find(|g| g.key == key).ok_or_else(|| {
        let keys = design.manifest.given.iter().map(|g| g.key.as_str());
        format!("design {number} has no assumption “{key}”; {}", suggest(key, keys))
    })?;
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

/// Where a sentence, or a row of a table, both marks a number as given and cites a source: then a reader cannot tell which
/// of the two the number is.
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

/// Does a sentence, a paragraph, an item or a row end in this text?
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

/// The value of a given as printed: as many decimals as it was written with.
pub(super) fn given_text(given: &Given) -> String {
    let digits = given.value.to_string().split_once('.').map_or(0, |(_, d)| d.len());
    figures::number(given.value, digits, &given.unit)
}

/// `[@dean2013 p. 77; @barroso2003]`: a short form in brackets, linked to the list at the page's foot.
pub(super) fn citation(cx: &Cx<'_>, page: &mut Page, cites: &[(String, String)]) -> Result<String, String> {
    let mut parts = Vec::new();
    for (key, place) in cites {
        let source = cx.catalogue.sources.get(key)?;
        page.cite(key);
        let place = if place.is_empty() {
            String::new()
        } else {
            format!(", {}", escape(place))
        };
        let short = escape(&source.short());
        parts.push(format!(
            "<a class=\"cite\" href=\"#source-{key}\">{short}{}</a>",
            place.replace("p. ", "p.&nbsp;")
        ));
    }
    Ok(format!("<span class=\"cites\">({})</span>", parts.join("; ")))
}

/// `02.key`: the design and the key.
pub(super) fn dotted<'a, 'b>(cx: &'a Cx<'_>, name: &'b str) -> Result<(&'a crate::catalogue::Entry, &'b str), String> {
    let (number, key) = name
        .split_once('.')
        .ok_or_else(|| format!("“{name}” must have the form NN.key, for example 02.leaves"))?;
    Ok((cx.catalogue.design(number)?, key))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::preprocess::scan;

    fn wrong(text: &str) -> usize {
        given_as_cited(text, &scan::scan(text).0).len()
    }

    #[test]
    fn a_number_is_given_or_cited_and_not_both() {
        assert_eq!(wrong("Back after {{given 02.cut}} [@dean2013 p. 7]."), 1);
        assert_eq!(wrong("| For {{given 02.cut}} | the real evening [@dean2013] |"), 1);
        assert_eq!(
            wrong("As in [@dean2013 p. 7], wrapped\nhere, {{given 02.cut}} and {{given 02.lag}}."),
            2
        );
    }

    #[test]
    fn a_given_may_stand_beside_a_citation_of_something_else() {
        assert_eq!(wrong("Ours is {{given 02.cut}}. Theirs is 5 s [@dean2013]."), 0);
        assert_eq!(wrong("Theirs is 5 s [@dean2013 p. 7]. Is ours *{{given 02.cut}}?*"), 0);
        assert_eq!(wrong("| {{given 02.cut}} | ours |\n| 5 s | theirs [@dean2013] |"), 0);
        assert_eq!(
            wrong("- {{given 02.cut}}\n- 5 s [@dean2013]\n\nAnd {{given 02.lag}}"),
            0
        );
    }
}
