//! Reads the book's backup ("Export all data") as the export that the same browser would have made.
//!
//! `theme/js/answers/export.js` does that in the browser, and `docs/stored-formats.md` describes the keys.

use crate::assignment::Assignment;
use crate::export::{self, Bytes, Export};
use crate::grade::{Item, Task};
use crate::placement::WORKSHEET;
use anyhow::{Context, Result, ensure};
use humantime::{format_rfc3339_seconds, parse_rfc3339};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::time::SystemTime;
use workbook::claims::Committed;
use workbook::progress::{Progress, StepRecord};

const SCHEMA: u32 = 1;

#[derive(Deserialize)]
struct Backup {
    schema: u32,
    saved: Option<String>,
    /// The browser's storage. Each value is JSON in a string.
    kept: BTreeMap<String, String>,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Draft {
    text: String,
    #[serde(default)]
    is_starter: bool,
}

#[derive(Deserialize)]
struct Step {
    progress: StepRecord,
    claim: Option<Claim>,
}

#[derive(Deserialize)]
struct Claim {
    interval: [f64; 2],
    when: String,
    /// A number as text, because JSON has no infinity.
    value: String,
    text: String,
    unit: String,
}

#[derive(Deserialize)]
struct Worksheet {
    committed: Option<String>,
    answers: BTreeMap<String, Answer>,
}

/// `low` and `high` are as the student typed them.
#[derive(Default, Deserialize)]
#[serde(default)]
struct Answer {
    low: String,
    high: String,
    reason: String,
    mechanism: String,
    first: Vec<f64>,
}

pub(crate) fn is_backup(text: &str) -> bool {
    text.trim_start().starts_with('{')
        && text.contains("\"distributed-systems-reasoning\"")
        && text.contains("\"kept\"")
}

pub(crate) fn read(text: &str, assignment: &Assignment) -> Result<Export> {
    let backup: Backup = serde_json::from_str(text).context("it is a damaged backup")?;
    ensure!(backup.schema == SCHEMA, "it is a backup from a newer release");
    let (mut export, mut progress) = (Export::default(), Progress::default());
    for item in &assignment.known_items {
        let answer = match item.task {
            // One file holds all of a design's claims.
            Task::Claim(_) if export.answer(&item.path()).is_some() => continue,
            Task::Claim(_) => backup.claims(item, &assignment.items),
            _ if item.file == WORKSHEET => backup.worksheet(item, &mut progress),
            _ => backup.draft(item),
        };
        if let Some(answer) = answer.transpose() {
            export.add(item.path(), contents(answer))?;
        }
        if let Ok(Some(step)) = backup.record::<Step>("step", &item.name) {
            *progress.step_mut_untracked(&format!("{}/{}", item.folder, kind(item))) = step.progress;
        }
        export.folders.insert(item.folder.clone());
    }
    export.modified = time(backup.saved);
    export.progress = Some(progress);
    Ok(export)
}

impl Backup {
    /// The record of a family, such as `draft`, for a name such as `01/choose`.
    fn record<T: DeserializeOwned>(&self, family: &str, name: &str) -> Result<Option<T>> {
        let key = format!("dsr.{family}.{}", name.replace('/', "."));
        let Some(json) = self.kept.get(&key) else {
            return Ok(None);
        };
        let value = serde_json::from_str::<Value>(json)
            .ok()
            .filter(|value| value["schema"] == SCHEMA);
        let record = value.and_then(|value| serde_json::from_value(value).ok());
        record
            .with_context(|| format!("the record {key} is damaged, or comes from a newer release"))
            .map(Some)
    }

    fn draft(&self, item: &Item) -> Result<Option<String>> {
        let draft = self.record::<Draft>("draft", &item.name)?;
        Ok(draft.filter(|draft| !draft.is_starter).map(|draft| draft.text))
    }

    fn claims(&self, item: &Item, items: &[Item]) -> Result<Option<String>> {
        let mut claims = BTreeMap::new();
        for other in items.iter().filter(|other| other.path() == item.path()) {
            let step = self.record::<Step>("step", other.name.trim_end_matches("/claim"))?;
            if let Some(Claim { interval, when, value, text, unit }) = step.and_then(|step| step.claim) {
                let value = value.parse().context("a claim's value is not a number")?;
                claims.insert(kind(other), Committed { interval, when, value, text, unit });
            }
        }
        if claims.is_empty() {
            return Ok(None);
        }
        let table = toml::to_string(&BTreeMap::from([("claims", claims)]))?;
        Ok(Some(format!("schema = {SCHEMA}\n{table}")))
    }

    fn worksheet(&self, item: &Item, progress: &mut Progress) -> Result<Option<String>> {
        let number = item.name.split('/').next().unwrap_or_default();
        let Some(worksheet) = self.record::<Worksheet>("worksheet", number)? else {
            return Ok(None);
        };
        if !worksheet.answers.values().any(Answer::is_filled) {
            return Ok(None);
        }
        // Only the page reads numbers such as "1 200" or "40 ms", but a worksheet with a blank can't pass anyway.
        ensure!(
            !worksheet.answers.values().all(Answer::is_filled)
                || worksheet.answers.values().all(|one| one.interval().is_some()),
            "the worksheet is not committed, and only an export converts the numbers in it"
        );
        progress.design_mut(&item.folder).committed =
            time(worksheet.committed).map(|time| format_rfc3339_seconds(time).to_string());
        let table = |answer: &Answer| {
            json!({
                "answer": answer.interval().unwrap_or_default(),
                "reason": answer.reason,
                "mechanism": answer.mechanism,
                "first": answer.first,
            })
        };
        let answers: BTreeMap<_, _> = worksheet.answers.iter().map(|(id, one)| (id, table(one))).collect();
        let file = json!({ "design": item.folder, "schema": SCHEMA, "answers": answers });
        Ok(Some(toml::to_string(&file)?))
    }
}

impl Answer {
    fn is_filled(&self) -> bool {
        !self.first.is_empty() || !(self.low.trim().is_empty() || self.high.trim().is_empty())
    }

    /// The interval that is judged: the first commit, or else the typed ends if they are plain numbers.
    fn interval(&self) -> Option<Vec<f64>> {
        if !self.first.is_empty() {
            return Some(self.first.clone());
        }
        let number = |end: &str| end.trim().parse().ok().filter(|number: &f64| number.is_finite());
        Some(vec![number(&self.low)?, number(&self.high)?])
    }
}

/// `choose` for `01/choose` and its claim, and `01` for `drills/01`.
fn kind(item: &Item) -> &str {
    item.name.split('/').nth(1).unwrap_or_default()
}

fn time(text: Option<String>) -> Option<SystemTime> {
    parse_rfc3339(&text?).ok()
}

fn contents(answer: Result<String>) -> Bytes {
    match answer {
        Ok(text) if text.len() > export::MAX_FILE_BYTES => Err("it exceeds the 1 MB limit".into()),
        Ok(text) => Ok(text.into_bytes()),
        Err(error) => Err(format!("{error:#}")),
    }
}
