//! Lays out the debate: a situation, a vote, two cases, the model's evidence, a second vote and the outcome.

use super::outline::{Block, apply, blocks, insert, opens, replace};
use super::{CASES, END_SPOILER, LocatedError, OUTCOME, directive};
use crate::support::html::escape;

pub(super) const START: &str = "<section class=\"debate\">";

/// The argument of the second `{{vote}}`.
const AGAIN: &str = "again";

/// A side's name must fit on a phone's button.
const MAX_SIDE_CHARS: usize = 40;

/// The arguments of the first `{{vote}}`.
pub(super) struct Ballot<'a> {
    pub(super) question: &'a str,
    pub(super) sides: [&'a str; 2],
}

impl<'a> Ballot<'a> {
    pub(super) fn parse(args: &'a str) -> Result<Self, String> {
        let fits = |side: &str| (1..=MAX_SIDE_CHARS).contains(&side.chars().count());
        match args.split('|').map(str::trim).collect::<Vec<_>>()[..] {
            [question, a, b] if !question.is_empty() && fits(a) && fits(b) => Ok(Self { question, sides: [a, b] }),
            _ => Err(format!(
                "write {{{{vote QUESTION | SIDE | SIDE}}}}, with sides of at most {MAX_SIDE_CHARS} characters"
            )),
        }
    }

    fn html(&self, prefix: &str) -> String {
        let (question, [a, b]) = (escape(self.question), self.sides.map(escape));
        format!(
            "<div class=\"vote\"><p class=\"asked\">{prefix}{question}</p>\
             <ul class=\"vote-sides\"><li>{a}</li><li>{b}</li></ul></div>\n\n"
        )
    }
}

fn open_part(name: &str) -> String {
    format!("<div class=\"debate-{name}\">\n\n")
}

/// Marks up the section that has the votes, if there is one.
pub(super) fn lay_out(text: &str) -> Result<String, LocatedError> {
    let blocks = blocks(text);
    let vote = |(i, block): (usize, &Block)| Some((i, directive(block.source(text), "vote")?));
    let votes: Vec<_> = blocks.iter().enumerate().filter_map(vote).collect();
    let Some(&(first, args)) = votes.first() else {
        return Ok(text.into());
    };
    let start = |i: usize| blocks.get(i).map_or(text.len(), |block| block.range.start);
    let error = |what: &str| (start(first), what.to_owned());
    let ballot = Ballot::parse(args).map_err(|what| error(&what))?;

    let heading = blocks[..first]
        .iter()
        .rposition(opens)
        .filter(|i| (1..first - 1).contains(i));
    let heading = heading.ok_or_else(|| error("put a `##` heading and the situation before the vote"))?;
    let end = (first..blocks.len())
        .find(|i| opens(&blocks[*i]))
        .unwrap_or(blocks.len());
    let second = match votes[1..] {
        [(second, AGAIN)] if second + 1 < end => second,
        _ => return Err(error("this section needs one {{vote again}}, followed by the outcome")),
    };
    let lead = |i: usize| Some((i, blocks[i].lead(text)?.trim_end_matches('.')));
    let (other_case, model) = match (first..second).filter_map(lead).collect::<Vec<_>>()[..] {
        [(case, a), (other, b), (model, _), ..] if case == first + 1 && [a, b] == ballot.sides => (other, model),
        _ => {
            let [a, b] = ballot.sides;
            return Err(error(&format!(
                "follow the vote with paragraphs that start **{a}.**, **{b}.** and **What our model shows.**"
            )));
        }
    };

    let next_part = |i: usize, name: &str| insert(text, start(i), &format!("</div>\n\n{}", open_part(name)));
    let fold = |i: usize, prefix: &str, summary: &str, name: &str| {
        let (vote, part) = (ballot.html(prefix), open_part(name));
        replace(
            text,
            start(i)..start(i + 1),
            &format!("</div>\n{vote}{{{{spoiler {summary}}}}}\n\n{part}"),
        )
    };
    let changes = vec![
        insert(text, start(heading), &format!("{START}\n\n")),
        insert(text, start(heading + 1), &open_part("situation")),
        fold(first, "", CASES, "case"),
        next_part(other_case, "case"),
        next_part(model, "model"),
        fold(second, "Vote again. ", OUTCOME, "outcome"),
        insert(
            text,
            start(end),
            &format!("</div>\n\n{END_SPOILER}{END_SPOILER}</section>\n\n"),
        ),
    ];
    Ok(apply(text, changes))
}
