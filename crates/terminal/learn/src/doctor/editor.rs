//! Checks the VS Code settings that ship with the workbook.

use super::{Diagnosis, restore_advice};
use crate::check::Session;
use cli_support::files;

/// Recommended settings and the reason for each.
const RECOMMENDED: &[(&str, &str, &str)] = &[
    (
        "rust-analyzer.check.workspace",
        "false",
        "so that opening the folder does not compile the whole book",
    ),
    (
        "rust-analyzer.cargo.targetDir",
        "true",
        "so that the editor and `cargo learn` do not block each other",
    ),
    (
        "files.eol",
        "\"\\n\"",
        "so that line endings are the same on every platform",
    ),
];

/// Checks that `.vscode/settings.json` exists and has the recommended settings.
pub(super) fn settings(session: &Session) -> Diagnosis {
    let about = "editor";
    let name = ".vscode/settings.json";
    let fix = restore_advice(session, name);
    let text = match files::read_if_exists(&session.workspace.root.join(name)) {
        Ok(Some(bytes)) => match judge::text::decode(bytes) {
            Ok(text) => text,
            Err(why) => return Diagnosis::note(about, format!("cannot read {name}: {why}"), fix),
        },
        Ok(None) => return Diagnosis::note(about, format!("{name} is missing; VS Code needs it"), fix),
        Err(e) => return Diagnosis::note(about, format!("{e:#}"), fix),
    };
    match problems(&text) {
        Err(why) => Diagnosis::note(about, format!("{name} cannot be read: {why}"), fix),
        Ok(problems) if problems.is_empty() => Diagnosis::good(about, format!("{name} has the recommended settings")),
        Ok(problems) => Diagnosis::note(about, format!("{name}: {}", problems.join("; ")), fix),
    }
}

/// Lists deviations from the recommended settings.
fn problems(text: &str) -> Result<Vec<String>, String> {
    let settings: serde_json::Value = serde_json::from_str(&plain_json(text)).map_err(|e| e.to_string())?;
    let mut out = Vec::new();
    for (key, wanted, why) in RECOMMENDED {
        let found = settings.get(key).map(ToString::to_string);
        if found.as_deref() != Some(wanted) {
            let found = found.map_or("is missing".into(), |f| format!("is {f}"));
            out.push(format!("{key} {found}; set it to {wanted} ({why})"));
        }
    }
    if settings["search.exclude"]["solutions/**"] != true {
        out.push("search.exclude does not list solutions/**; add it so that searches do not reveal answers".into());
    }
    Ok(out)
}

/// Converts JSONC to JSON by removing comments and trailing commas.
fn plain_json(text: &str) -> String {
    let mut out = String::new();
    let mut rest = text.chars().peekable();
    let mut in_string = false;
    while let Some(c) = rest.next() {
        match (c, rest.peek()) {
            ('\\', Some(_)) if in_string => {
                out.push(c);
                out.extend(rest.next());
            }
            ('"', _) => {
                in_string = !in_string;
                out.push(c);
            }
            ('/', Some('/')) if !in_string => {
                while rest.peek().is_some_and(|c| *c != '\n') {
                    rest.next();
                }
            }
            ('/', Some('*')) if !in_string => {
                let mut last = ' ';
                while let Some(c) = rest.next().filter(|c| !(last == '*' && *c == '/')) {
                    last = c;
                }
            }
            ('}' | ']', _) if !in_string => {
                if out.trim_end().ends_with(',') {
                    out.truncate(out.trim_end().len() - 1);
                }
                out.push(c);
            }
            _ => out.push(c),
        }
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    const SHIPPED: &str = include_str!("../../../../../.vscode/settings.json");

    #[test]
    fn the_shipped_settings_pass() {
        assert_eq!(problems(SHIPPED), Ok(Vec::new()));
    }

    #[test]
    fn reports_changed_settings() {
        let changed = SHIPPED.replace("\"rust-analyzer.cargo.targetDir\": true,", "");
        assert!(problems(&changed).unwrap()[0].starts_with("rust-analyzer.cargo.targetDir is missing"));
        let changed = SHIPPED.replace("check.workspace\": false", "check.workspace\": true");
        assert!(problems(&changed).unwrap()[0].contains("is true; set it to false"));
        let changed = SHIPPED.replace("\"solutions/**\": true,", "");
        assert!(problems(&changed).unwrap()[0].contains("solutions/**"));
        assert!(problems("{").is_err());
    }

    #[test]
    fn strips_comments_but_not_strings() {
        let text = "{ // one\n \"a\": \"http://x/*y*/ \\\" // z\", /* two, */ \"b\": [1, 2,],\n}";
        let value: serde_json::Value = serde_json::from_str(&plain_json(text)).unwrap();
        assert_eq!(value, serde_json::json!({"a": "http://x/*y*/ \" // z", "b": [1, 2]}));
    }
}
