//! What an essay offers after its closing questions: the next essay, a real proposal, its design's exercise and the list.
//!
//! The next essay's claim is a spoiler, so it is served in an attribute, which `essay/ending.js` shows to those who came
//! to read. Search skips a `<nav>`, the exports remove this one, and the terminal's pages have no frame.

use super::{Cx, Page, essay, essay_list};
use crate::content::catalogue::Entry;
use crate::content::reviews::Review;
use crate::support::html::escape;

/// The first of these that the book has follows the last essay.
const AFTER_THE_LAST: [&str; 2] = ["review-questions.md", "own-system.md"];

/// Where the ending goes in an essay's expanded text: before the first `##` heading after its questions, if any.
pub(super) fn position(body: &str) -> Option<usize> {
    let questions_end = body.find(essay::COPY_START)?;
    Some(questions_end + body[questions_end..].find("\n## ")? + 1)
}

pub(super) fn render(cx: &Cx<'_>, page: &Page, design: &Entry) -> String {
    let number = design.number();
    let order = essay_list::reading_order(cx);
    let place = order.iter().position(|(_, index)| *index == page.index());
    let previous = place.and_then(|place| order.get(place.checked_sub(1)?));
    let previous = previous.map_or_else(String::new, |(_, index)| {
        format!(" data-previous=\"{}\"", page.href(&cx.site.pages[*index]))
    });
    let next = place.and_then(|place| match order.get(place + 1) {
        Some((next, index)) => Some(next_essay(cx, page, next, *index)),
        None => after_the_last(cx, page),
    });
    let exercise = cx
        .site
        .page(&format!("designs/{}/exercise.md", design.manifest.folder()));
    let exercise = exercise.map(|exercise| {
        format!(
            "<a class=\"btn quiet in-whole\" href=\"{}\">Try design {number}’s exercise</a> ",
            page.href(exercise)
        )
    });
    let list = cx.site.pages.iter().find(|page| page.lists_essays);
    let list = list.map(|list| format!("<a class=\"all-essays\" href=\"{}\">All essays</a>", page.href(list)));
    let [next, exercise, list] = [next, exercise, list].map(Option::unwrap_or_default);
    let proposals = real_proposals(cx, page, &number);
    format!(
        "<nav class=\"essay-ending\" aria-label=\"After this essay\"{previous}>{next}{proposals}\
         <p class=\"cta\">{exercise}{list}</p></nav>\n\n"
    )
}

fn next_essay(cx: &Cx<'_>, page: &Page, design: &Entry, index: usize) -> String {
    let essay = &cx.site.pages[index];
    let link = format!(
        "<a href=\"{}\" data-claim=\"{}\">{}</a>",
        page.href(essay),
        escape(&essay.heading),
        escape(&design.manifest.title)
    );
    offer("Next essay", &link, &essay_list::about(design, &cx.texts[index]))
}

/// Links to the reviews of real proposals that draw on this design.
fn real_proposals(cx: &Cx<'_>, page: &Page, design: &str) -> String {
    let mut html = String::new();
    for Review { number, key, .. } in &cx.catalogue.reviews {
        if key.real.is_some()
            && key.designs.iter().any(|number| number == design)
            && let Some(target) = cx.site.page(&format!("reviews/{number}.md"))
        {
            let (href, title) = (page.href(target), escape(&key.title));
            html += &format!("<p>Review a real proposal: <a href=\"{href}\">{title}</a></p>");
        }
    }
    html
}

fn after_the_last(cx: &Cx<'_>, page: &Page) -> Option<String> {
    let target = AFTER_THE_LAST.iter().find_map(|source| cx.site.page(source))?;
    let link = format!("<a href=\"{}\">{}</a>", page.href(target), escape(&target.title));
    Some(offer(
        "Next",
        &link,
        "That was the last essay. Now look at a design of your own.",
    ))
}

fn offer(way: &str, link: &str, about: &str) -> String {
    format!("<p class=\"read-next\"><span class=\"way\">{way}</span> {link} <span class=\"about\">{about}</span></p>")
}

#[cfg(test)]
mod tests {
    use super::super::tests::{book_of, catalogue};
    use crate::content::catalogue::Catalogue;

    const ESSAY: &str = "# Claim NN < 1\n\n## Checks\n\n- Why?\n\n{{copy}}\n\n## Answers\n\nText.\n";

    fn three_designs() -> Catalogue {
        let mut all = catalogue();
        for number in [3, 4] {
            let mut other = catalogue().designs.remove(0);
            other.manifest.number = number;
            all.designs.push(other);
        }
        all
    }

    /// A design's debrief, in a book whose list has the order 04, 02, 03.
    fn debrief(catalogue: &Catalogue, number: &str, text: &str) -> String {
        let essay = |n: &str| (format!("designs/{n}-fixture-search/debrief.md"), text.replace("NN", n));
        let mut essays = ["02", "03", "04"].map(essay);
        essays.sort_by_key(|(path, _)| !path.contains(number));
        let mut pages: Vec<_> = essays
            .iter()
            .map(|(path, text)| (path.as_str(), text.as_str()))
            .collect();
        pages.extend([
            ("essays.md", "# Essays\n\n{{essays 04}}\n"),
            ("own-system.md", "# Your own system\n"),
            ("designs/02-fixture-search/exercise.md", "# Exercise\n"),
        ]);
        book_of(catalogue, &pages).unwrap()
    }

    #[test]
    fn essays_follow_the_lists_order_and_the_last_leads_to_the_analyser() {
        for (number, next) in [
            (
                "04",
                "\"../02-fixture-search/debrief.html\" data-claim=\"Claim 02 &lt; 1\">",
            ),
            (
                "02",
                "\"../03-fixture-search/debrief.html\" data-claim=\"Claim 03 &lt; 1\">",
            ),
            ("03", "\"../../own-system.html\">"),
        ] {
            let out = debrief(&three_designs(), number, ESSAY);
            assert!(out.contains(&format!("</span> <a href={next}")), "{out}");
        }
    }

    #[test]
    fn the_ending_follows_the_questions_and_names_the_claim_only_in_an_attribute() {
        let out = debrief(&three_designs(), "02", ESSAY);
        let parts = ["- Why?", "essay-ending", "Try design 02’s exercise", "## Answers"];
        assert!(parts.map(|part| out.find(part).unwrap()).is_sorted(), "{out}");
        assert_eq!(out.matches("Claim 03").count(), 1, "{out}");
        assert!(
            out.contains("data-previous=\"../04-fixture-search/debrief.html\""),
            "{out}"
        );
    }

    #[test]
    fn an_essay_without_questions_has_its_ending_last() {
        let out = debrief(&three_designs(), "02", "# Claim NN\n\n## Answers\n\nText.\n");
        assert!(out.find("Text.").unwrap() < out.find("essay-ending").unwrap(), "{out}");
    }

    #[test]
    fn an_assessed_debrief_is_skipped_and_has_no_ending() {
        let mut catalogue = three_designs();
        catalogue.designs[0].predictions.assessed = true;
        assert!(debrief(&catalogue, "04", ESSAY).contains("data-claim=\"Claim 03"));
        assert!(!debrief(&catalogue, "02", ESSAY).contains("essay-ending"));
    }
}
