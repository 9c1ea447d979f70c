//! Finds the repository's URL and expands the conditional passages that depend on it.
//!
//! ```text
//! <!-- if repository -->
//! Run `git clone --depth 1 {{repository}}`.
//! <!-- else -->
//! Clone the repository.
//! <!-- end if -->
//! ```
//!
//! Two other conditions work the same way: `github-repository` holds the owner and name on GitHub, and `latest-release`
//! the URL of the downloads there. Put the markers between blocks: omitted lines become blank, so that errors keep
//! their line numbers.

use mdbook::config::Config;

/// mdBook's own setting, which also enables the links in the footer.
pub(crate) const SETTING: &str = "output.html.git-repository-url";
const GITHUB: &str = "https://github.com/";

/// The URL from `book.toml`, or else from GitHub Actions. An empty setting means that there is none.
pub(crate) fn find(config: &Config) -> Option<String> {
    choose(config.get(SETTING).ok().flatten(), |name| std::env::var(name).ok())
}

fn choose(setting: Option<String>, env: impl Fn(&str) -> Option<String>) -> Option<String> {
    let url = setting.or_else(|| Some(format!("{}/{}", env("GITHUB_SERVER_URL")?, env("GITHUB_REPOSITORY")?)))?;
    Some(url.trim_end_matches('/').trim_end_matches(".git").to_owned()).filter(|url| !url.is_empty())
}

/// The value for mdBook's `edit-url-template`. A host other than GitHub needs its own.
pub(crate) fn edit_template(url: &str) -> Option<String> {
    url.starts_with(GITHUB).then(|| format!("{url}/edit/main/{{path}}"))
}

/// The page of downloads. A fork or a course's copy publishes none, and says so with `DSR_NO_RELEASES=1`.
fn latest_release(url: &str) -> Option<String> {
    let has_releases = std::env::var_os("DSR_NO_RELEASES").is_none_or(|value| value != "1");
    (has_releases && url.starts_with(GITHUB)).then(|| format!("{url}/releases/latest"))
}

/// Keeps the applicable branch of each conditional passage. An error comes with its line number.
pub(crate) fn expand(text: &str, url: Option<&str>) -> Result<String, (usize, &'static str)> {
    const UNCLOSED: &str = "this condition needs an <!-- else --> and an <!-- end if -->, and cannot contain another";
    let latest_release = url.and_then(latest_release);
    let mut out = String::with_capacity(text.len());
    let mut lines = text.split_inclusive('\n').zip(1..);
    while let Some((line, number)) = lines.next() {
        let (variable, value) = match line.trim_end() {
            "<!-- if repository -->" => ("{{repository}}", url),
            "<!-- if github-repository -->" => ("{{github-repository}}", url.and_then(|url| url.strip_prefix(GITHUB))),
            "<!-- if latest-release -->" => ("{{latest-release}}", latest_release.as_deref()),
            "<!-- else -->" | "<!-- end if -->" => {
                return Err((
                    number,
                    "expected <!-- if repository -->, <!-- if github-repository --> or <!-- if latest-release --> before this",
                ));
            }
            _ => {
                out.push_str(line);
                continue;
            }
        };
        out.push('\n');
        for (end, keep) in [("<!-- else -->", value.is_some()), ("<!-- end if -->", value.is_none())] {
            loop {
                let (line, _) = lines
                    .next()
                    .filter(|(line, _)| !line.starts_with("<!-- if "))
                    .ok_or((number, UNCLOSED))?;
                let at_end = line.trim_end() == end;
                if keep && !at_end {
                    out.push_str(&line.replace(variable, value.unwrap_or(variable)));
                } else {
                    out.push('\n');
                }
                if at_end {
                    break;
                }
            }
        }
    }
    Ok(out)
}

#[cfg(test)]
mod tests {
    use super::*;

    const PAGE: &str = "a\n<!-- if repository -->\n`{{repository}}`\n<!-- else -->\nclone\n<!-- end if -->\nb";

    #[test]
    fn the_setting_overrides_the_ci_environment() {
        let ci = |name: &str| {
            Some(
                if name == "GITHUB_REPOSITORY" {
                    "a/b"
                } else {
                    "https://github.com"
                }
                .to_owned(),
            )
        };
        assert_eq!(choose(None, ci).unwrap(), "https://github.com/a/b");
        assert_eq!(
            choose(Some("https://example.org/c.git/".into()), ci).unwrap(),
            "https://example.org/c"
        );
        assert_eq!(choose(Some(String::new()), ci), None);
        assert_eq!(choose(None, |_| None), None);
    }

    #[test]
    fn one_branch_is_kept_on_its_original_lines() {
        assert_eq!(expand(PAGE, Some("url")).unwrap(), "a\n\n`url`\n\n\n\nb");
        assert_eq!(expand(PAGE, None).unwrap(), "a\n\n\n\nclone\n\nb");
        let github = PAGE.replace("repository", "github-repository");
        assert!(
            expand(&github, Some("https://github.com/a/b"))
                .unwrap()
                .contains("`a/b`")
        );
        assert_eq!(expand(&github, Some("https://example.org/a/b")), expand(PAGE, None));
    }

    #[test]
    fn a_missing_marker_is_reported_with_its_line() {
        for (marker, line) in [
            ("<!-- else -->", 2),
            ("<!-- end if -->", 2),
            ("<!-- if repository -->", 4),
        ] {
            assert_eq!(expand(&(PAGE.replace(marker, "") + PAGE), None).unwrap_err().0, line);
        }
    }
}
