//! Combines two versions of `progress.toml` or `claims.toml`, as the page's import does. Both pass the cases in
//! `tests/merge-cases.json`.

use crate::cli::Side;
use toml::{Table, Value};

/// `choose` decides between different commits for the same question. Returns `None` if it doesn't, or if the file is
/// of another kind or format.
pub(crate) fn combine(file: &str, ours: &[u8], theirs: &[u8], choose: impl Fn() -> Option<Side>) -> Option<Vec<u8>> {
    if !["progress.toml", "claims.toml"].contains(&file) {
        return None;
    }
    let commit_or_choice = |ours: Table, theirs: Table| {
        commit(ours.clone(), theirs.clone()).or_else(|| match choose()? {
            Side::Local => Some(ours),
            Side::Imported => Some(theirs),
        })
    };
    let combined = union(parse(ours)?, parse(theirs)?, |section, ours, theirs| {
        match (section, ours, theirs) {
            ("steps", Value::Table(ours), Value::Table(theirs)) => records(ours, theirs, step),
            ("designs" | "claims", Value::Table(ours), Value::Table(theirs)) => records(ours, theirs, commit_or_choice),
            (_, ours, _) => Some(ours),
        }
    })?;
    toml::to_string(&combined).ok().map(String::into_bytes)
}

fn parse(contents: &[u8]) -> Option<Table> {
    let table: Table = str::from_utf8(contents).ok()?.parse().ok()?;
    (table.get("schema")?.as_integer()? == 1).then_some(table)
}

/// Every key of either table. `resolve` gives the value where both have one.
fn union(mut ours: Table, theirs: Table, resolve: impl Fn(&str, Value, Value) -> Option<Value>) -> Option<Table> {
    for (key, theirs) in theirs {
        let value = match ours.remove(&key) {
            Some(ours) => resolve(&key, ours, theirs)?,
            None => theirs,
        };
        ours.insert(key, value);
    }
    Some(ours)
}

fn records(ours: Table, theirs: Table, combine: impl Fn(Table, Table) -> Option<Table>) -> Option<Value> {
    let both =
        |_: &str, ours: Value, theirs: Value| combine(ours.try_into().ok()?, theirs.try_into().ok()?).map(Value::Table);
    union(ours, theirs, both).map(Value::Table)
}

/// A worksheet's first commit, or a claim.
fn commit(ours: Table, theirs: Table) -> Option<Table> {
    // The page writes whole numbers without a point.
    let same_interval = |_: &str, ours: Value, theirs: Value| {
        (ours.clone().try_into::<[f64; 2]>().ok()? == theirs.try_into::<[f64; 2]>().ok()?).then_some(ours)
    };
    union(ours, theirs, |key, ours, theirs| match key {
        "interval" => same_interval(key, ours, theirs),
        "first" => union(ours.try_into().ok()?, theirs.try_into().ok()?, same_interval).map(Value::Table),
        "shown_anyway" => Some((ours.as_bool()? || theirs.as_bool()?).into()),
        _ => Some(ours),
    })
}

/// Takes the higher counts and the earlier pass.
fn step(ours: Table, theirs: Table) -> Option<Table> {
    let passed = |record: &Table| {
        record
            .get("solved")
            .or(record.get("before_reset"))?
            .as_str()
            .map(String::from)
    };
    let first = [&ours, &theirs]
        .into_iter()
        .filter(|record| passed(record).is_some())
        .min_by_key(|record| passed(record));
    let solved = [&ours, &theirs]
        .into_iter()
        .find(|record| record.contains_key("solved"));
    let mut combined = union(ours.clone(), theirs.clone(), |key, ours, theirs| match key {
        "tries" | "hints" => Some(ours.as_integer()?.max(theirs.as_integer()?).into()),
        "solution_shown" => Some((ours.as_bool()? || theirs.as_bool()?).into()),
        "best" => union(ours.try_into().ok()?, theirs.try_into().ok()?, |_, ours, _| Some(ours)).map(Value::Table),
        _ => Some(ours),
    })?;
    for (flag, source) in [("solved_without_claim", first), ("fallen", solved)] {
        combined.insert(
            flag.into(),
            source
                .and_then(|record| record.get(flag))
                .cloned()
                .unwrap_or(false.into()),
        );
    }
    if solved.is_some() {
        combined.retain(|key, _| !["answer", "before_reset"].contains(&key));
    }
    if let Some(when) = first.and_then(passed) {
        combined.insert(
            if solved.is_some() { "solved" } else { "before_reset" }.into(),
            when.into(),
        );
    }
    Some(combined)
}
