//! The address of the published book, from a `--site-url` option or mdBook's `site-url` setting.

use mdbook::config::Config;
use std::str::FromStr;

pub(crate) const SETTING: &str = "output.html.site-url";

/// The public address of the book, ending in a slash.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct SiteUrl(pub(crate) String);

impl SiteUrl {
    /// The setting, unless it is missing or only a path.
    pub(crate) fn configured(config: &Config) -> Option<Self> {
        config.get::<String>(SETTING).ok()??.parse().ok()
    }

    /// The address without its scheme and host.
    pub(crate) fn path(&self) -> String {
        format!("/{}", self.0.splitn(4, '/').nth(3).unwrap_or_default())
    }
}

impl FromStr for SiteUrl {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let address = text.strip_prefix("https://").or_else(|| text.strip_prefix("http://"));
        let has_host = address.is_some_and(|address| !address.is_empty() && !address.starts_with('/'));
        if !has_host || text.contains(['?', '#']) || text.contains(char::is_whitespace) {
            return Err("give the full address of the book's folder, such as https://example.org/book/");
        }
        let folder = text.trim_end_matches("/index.html").trim_end_matches('/');
        Ok(Self(format!("{folder}/")))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_site_url_ends_in_a_slash() {
        for given in ["https://a.org/b", "https://a.org/b/", "https://a.org/b/index.html"] {
            assert_eq!(given.parse(), Ok(SiteUrl("https://a.org/b/".into())));
        }
    }

    #[test]
    fn the_path_starts_after_the_host() {
        for (url, path) in [("https://a.org", "/"), ("http://a.org:8080/b/c", "/b/c/")] {
            assert_eq!(url.parse::<SiteUrl>().unwrap().path(), path);
        }
    }

    #[test]
    fn a_site_url_must_be_absolute() {
        for given in [
            "",
            "/b/",
            "a.org",
            "https://",
            "http:///b",
            "https://a.org/?page=1",
            "https://a.org/#b",
            "https://a.org/b c",
        ] {
            assert!(given.parse::<SiteUrl>().is_err(), "{given}");
        }
    }
}
