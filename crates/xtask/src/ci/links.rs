//! Checks relative links and their anchors in the Markdown outside the book. `cargo book check` covers the book.

use crate::repo;
use anyhow::{Result, ensure};
use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd};
use regex::Regex;
use std::path::PathBuf;
use xshell::Shell;

/// On GitHub, this leads from a top-level file to the repository's own downloads, whoever owns it.
const LATEST_RELEASE: &str = "../../releases/latest";

pub(super) fn check(sh: &Shell) -> Result<()> {
    let mut broken = Vec::new();
    for file in repo::tracked_files(
        sh,
        &[
            ":(glob)*.md",
            "docs/*.md",
            "exercises/*.md",
            "crates/README.md",
            "crates/terminal/learn/README.md",
        ],
    )? {
        for link in relative_links(&sh.read_file(&file)?)? {
            if link == LATEST_RELEASE && !file.contains('/') {
                continue;
            }
            let (path, anchor) = link.split_once('#').unwrap_or((&link, ""));
            let mut target = PathBuf::from(&file);
            if !path.is_empty() {
                target.set_file_name(path);
            }
            let names_heading = !anchor.is_empty() && target.extension().is_some_and(|extension| extension == "md");
            if !sh.path_exists(&target) {
                broken.push(format!("{file}: {path} does not exist"));
            } else if names_heading && !anchors(&sh.read_file(&target)?).iter().any(|found| found == anchor) {
                broken.push(format!("{file}: {link} matches no heading"));
            }
        }
    }
    ensure!(broken.is_empty(), "broken links:\n{}", broken.join("\n"));
    Ok(())
}

fn relative_links(markdown: &str) -> Result<Vec<String>> {
    let attribute = Regex::new(r#"(?:src|srcset|href)="([^" ]+)"#)?;
    let mut urls = Vec::new();
    for event in Parser::new(markdown) {
        match event {
            Event::Start(Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. }) => urls.push(dest_url.to_string()),
            Event::Html(html) | Event::InlineHtml(html) => {
                urls.extend(attribute.captures_iter(&html).map(|found| found[1].to_owned()));
            }
            _ => {}
        }
    }
    urls.retain(|url| !url.contains([':', '@']));
    Ok(urls)
}

/// Each heading's explicit `{#id}`, or else the one that GitHub derives from its text.
fn anchors(markdown: &str) -> Vec<String> {
    let mut anchors = Vec::new();
    let mut events = Parser::new_ext(markdown, Options::ENABLE_HEADING_ATTRIBUTES);
    while let Some(event) = events.next() {
        let Event::Start(Tag::Heading { id, .. }) = event else {
            continue;
        };
        let mut slug = String::new();
        for event in events.by_ref() {
            match event {
                Event::Text(text) | Event::Code(text) => slug += &text.to_lowercase().replace(' ', "-"),
                Event::End(TagEnd::Heading(_)) => break,
                _ => {}
            }
        }
        slug.retain(|c| c.is_alphanumeric() || matches!(c, '-' | '_'));
        anchors.push(id.map_or(slug, |id| id.to_string()));
    }
    anchors
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_relative_links_outside_code_are_checked() {
        let markdown = "[a](a.md#top) ![b](b.png) <img src=\"c.png\"> [d](#d) [e](https://example.org) `[f](f.md)`";
        assert_eq!(relative_links(markdown).unwrap(), ["a.md#top", "b.png", "c.png", "#d"]);
    }

    #[test]
    fn headings_outside_code_are_anchors() {
        let markdown = "# The design's `lab-runner`\ntext\n## New name {#old-name}\n```sh\n# comment\n```";
        assert_eq!(anchors(markdown), ["the-designs-lab-runner", "old-name"]);
    }
}
