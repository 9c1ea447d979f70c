//! Removes "Edit this page" where the Markdown would show what the page keeps locked.

use crate::directives::site::{Page, Tab};
use regex::Regex;
use std::sync::LazyLock;

/// The link in the footer of `theme/index.hbs`.
static LINK: LazyLock<Regex> =
    LazyLock::new(|| Regex::new(r#"<a rel="edit" [^>]*>[^<]*</a>\s*"#).expect("a valid pattern"));

/// Returns the built page, without its link if the reader must commit to an answer before reading all of it.
pub(crate) fn without_spoilers(html: &str, page: &Page) -> String {
    if page.gates() > 0 || matches!(page.design, Some((_, Tab::Discuss | Tab::Debrief))) {
        LINK.replace(html, "").into_owned()
    } else {
        html.to_owned()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::directives::site::Site;
    use mdbook_preprocessor::book::{Book, BookItem, Chapter};

    #[test]
    fn only_pages_that_lock_their_answers_lose_the_link() {
        let template = include_str!("../../../../../theme/index.hbs");
        for (source, text, keeps_link) in [
            ("designs/02-x/README.md", "", true),
            ("designs/02-x/facilitate.md", "", true),
            ("designs/02-x/discuss.md", "", false),
            ("designs/02-x/debrief.md", "", false),
            ("drills/01.md", "{{drill 01 answer}}", false),
            ("reviews/01.md", "{{review 01}}", false),
            ("reality/r1.md", "{{guess R1}}", false),
        ] {
            let chapter = Chapter::new("Page", text.into(), source, vec![]);
            let site = Site::of(&Book::new_with_items(vec![BookItem::Chapter(chapter)]));
            let html = without_spoilers(template, &site.pages[0]);
            assert_eq!(html.contains("Edit this page"), keeps_link, "{source}");
            assert!(html.contains("issues/new"), "{source}");
        }
    }
}
