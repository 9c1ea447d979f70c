//! Imports traces for the page, which passes on each file's bytes in chunks without parsing them.

use crate::import::SelfCheck;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde::Deserialize;
use serde_json::{Value, json};
use trace_import::Importer;

/// An import is a `start`, each file's `chunk`s and its `end_file`, and a `finish`.
#[derive(Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub(super) enum Step {
    /// Discards any earlier import. `bytes` is the total size of the files.
    Start {
        bytes: u64,
    },
    Chunk {
        base64: String,
    },
    /// `name` is what the notes call the file.
    EndFile {
        name: String,
    },
    /// Returns the draft's `text`, a `summary` and `notes`, and the self-check's result (`check`) and `warnings`.
    Finish {},
}

pub(super) fn handle(step: Step, importer: &mut Importer) -> Result<Value, String> {
    let result = match step {
        Step::Start { bytes } => {
            *importer = Importer::default();
            trace_import::check_size(bytes)
        }
        Step::Chunk { base64 } => importer.feed(&STANDARD.decode(base64).map_err(|error| error.to_string())?),
        Step::EndFile { name } => importer.end_file(&name),
        Step::Finish {} => {
            let draft = std::mem::take(importer).finish().map_err(|error| error.to_string())?;
            let check = SelfCheck::of(&draft);
            return Ok(json!({
                "text": check.annotate(&draft.text),
                "summary": draft.summary,
                "notes": draft.notes,
                "check": check.summary(),
                "warnings": Vec::from_iter(check.all_warnings()),
            }));
        }
    };
    result.map(|()| json!({})).map_err(|error| error.to_string())
}
