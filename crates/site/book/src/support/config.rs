//! Validates `book.toml` and `SUMMARY.md`, reporting errors with line numbers.

use crate::support::finding::{Finding, Findings};
use crate::support::{markdown, repository_url};
use anyhow::{Context, Result, bail};
use cli_support::suggest;
use mdbook::config::Config;
use std::fs;
use std::path::Path;

const EDIT_TEMPLATE: &str = "output.html.edit-url-template";

/// Reads `book.toml`.
///
/// # Errors
/// Fails if the file is unreadable or invalid.
pub(crate) fn read(root: &Path) -> Result<Config> {
    let file = root.join("book.toml");
    let text = fs::read_to_string(&file).with_context(|| format!("cannot read {}", file.display()))?;
    let mut config: Config = toml_error(&text, text.parse())?;
    config.update_from_env()?;
    known_keys(&text, &config)?;
    if let Some(url) = repository_url::find(&config) {
        if let (None, Some(template)) = (
            config.get::<String>(EDIT_TEMPLATE)?,
            repository_url::edit_template(&url),
        ) {
            config.set(EDIT_TEMPLATE, template)?;
        }
        config.set(repository_url::SETTING, url)?;
    }
    if let Some(other) = config.outputs::<toml::Value>()?.keys().find(|k| *k != "html") {
        bail!("book.toml: [output.{other}] is not supported; this book only builds HTML");
    }
    Ok(config)
}

/// mdBook rejects unknown keys in most tables, but not in those below `[output.html]`.
fn known_keys(text: &str, config: &Config) -> Result<()> {
    let html: toml::Table = config.get("output.html")?.unwrap_or_default();
    let all = serde_json::to_value(mdbook::config::HtmlConfig::default())?;
    let search = serde_json::to_value(mdbook::config::Search::default())?;
    let mut errors = Findings::default();
    for (name, table) in html.iter().filter_map(|(k, v)| v.as_table().map(|t| (k, t))) {
        let known = if name == "search" { Some(&search) } else { all.get(name) };
        let Some(known) = known.and_then(|k| k.as_object()).filter(|k| !k.is_empty()) else {
            continue;
        };
        for key in table.keys().filter(|k| !known.contains_key(*k)) {
            let line = text
                .lines()
                .position(|l| l.trim_start().starts_with(key.as_str()))
                .map_or(1, |i| i + 1);
            let what = suggest::available(key, known.keys().map(String::as_str));
            errors.push(Finding::at(
                "book.toml",
                line,
                format!("[output.html.{name}] has no key “{key}”; {what}"),
            ));
        }
    }
    Ok(errors.into_result()?)
}

/// mdBook's error for a bad `book.toml`, with its line.
fn toml_error(text: &str, parsed: Result<Config>) -> Result<Config> {
    parsed.map_err(|e| {
        let message = e.root_cause().to_string();
        let line = message
            .split("at line ")
            .nth(1)
            .and_then(|r| r.split(|c: char| !c.is_ascii_digit()).next()?.parse().ok());
        let line: usize = line.unwrap_or_else(|| {
            // Some messages name only the key.
            let key = message.split('`').nth(1).unwrap_or("\0");
            text.lines()
                .position(|l| l.trim_start().starts_with(key))
                .map_or(1, |i| i + 1)
        });
        let mut all = Findings::default();
        all.push(Finding::at(
            "book.toml",
            line,
            message.trim().lines().last().unwrap_or("").trim(),
        ));
        all.into()
    })
}

/// Files that `SUMMARY.md` and `book.toml` name and that do not exist.
pub(crate) fn missing(root: &Path, config: &Config) -> Result<Findings> {
    let mut all = Findings::default();
    let summary = config.book.src.join("SUMMARY.md");
    let text = fs::read_to_string(root.join(&summary)).with_context(|| format!("cannot read {}", summary.display()))?;
    for link in markdown::links(&text) {
        if !link.to.is_empty() && !root.join(&config.book.src).join(&link.to).is_file() {
            all.push(Finding::at(
                &summary,
                link.line,
                format!("{}/{} does not exist", config.book.src.display(), link.to),
            ));
        }
    }
    let html = config.html_config().unwrap_or_default();
    let toml = fs::read_to_string(root.join("book.toml"))?;
    for file in html.additional_css.iter().chain(&html.additional_js) {
        if !root.join(file).is_file() {
            let name = file.to_string_lossy();
            let line = toml.lines().position(|l| l.contains(&*name)).map_or(1, |i| i + 1);
            all.push(Finding::at("book.toml", line, format!("{name} does not exist")));
        }
    }
    Ok(all)
}

/// mdBook's error for a bad `SUMMARY.md`, with its line.
pub(crate) fn summary_error(src: &Path, e: anyhow::Error) -> anyhow::Error {
    let message = e.root_cause().to_string();
    let line = message
        .split("SUMMARY.md line ")
        .nth(1)
        .and_then(|r| r.split(',').next()?.parse().ok());
    let Some(line) = line else { return e };
    let what = message.rsplit(": ").next().unwrap_or(&message).to_string();
    let mut all = Findings::default();
    all.push(Finding::at(src.join("SUMMARY.md"), line, what));
    all.into()
}
