//! What search engines need from a book whose address is known: a sitemap, and each page's canonical URL.

use crate::directives::site::{Page, Site};
use crate::support::site_url::SiteUrl;
use cli_support::text::html as escape;

/// The sitemap's name in the built book.
pub(crate) const FILE: &str = "sitemap.xml";

/// A book's pages at their public address.
pub(crate) struct Sitemap<'a> {
    pub(crate) site: &'a Site,
    pub(crate) address: SiteUrl,
}

impl Sitemap<'_> {
    /// Lists the reading path. Search engines still reach other pages by links, and index those without `noindex`.
    pub(crate) fn xml(&self) -> String {
        let pages = self.site.pages.iter().filter(|page| page.on_reading_path());
        let urls: String = pages
            .map(|page| format!("<url><loc>{}</loc></url>\n", self.escaped_url(page)))
            .collect();
        format!(
            "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n\
             <urlset xmlns=\"http://www.sitemaps.org/schemas/sitemap/0.9\">\n{urls}</urlset>\n"
        )
    }

    /// Adds a page's canonical URL to its head.
    pub(crate) fn stamp(&self, html: &str, page: &Page) -> String {
        let link = format!("<link rel=\"canonical\" href=\"{}\">", self.escaped_url(page));
        html.replacen("</head>", &format!("{link}\n</head>"), 1)
    }

    /// The first chapter is also the front page, so its URL is the book's.
    fn escaped_url(&self, page: &Page) -> String {
        let is_first = self.site.find(&page.source) == Some(0);
        escape(&format!("{}{}", self.address.0, if is_first { "" } else { &page.html }))
    }
}
