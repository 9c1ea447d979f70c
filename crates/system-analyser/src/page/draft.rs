//! Edits a possibly invalid description with `toml_edit`, preserving its formatting and comments.

use super::asks::{self, Step, field_text};
use crate::description::USERS;
use crate::read::MOST_PARTS;
use serde::Deserialize;
use toml_edit::{Decor, DocumentMut, InlineTable, Item, Key, RawString, Table, TableLike, Value};

/// The keys that refer to other components.
const CALL_KEYS: [&str; 3] = ["asks", "in_front_of", "feeds"];

pub(super) struct Draft(DocumentMut);

/// An edit made in the form. A path holds the segments of a dotted key.
#[derive(Deserialize)]
#[serde(rename_all = "lowercase", deny_unknown_fields)]
pub(super) enum Change {
    /// An empty value removes the key.
    Set {
        path: Vec<String>,
        to: String,
    },
    Rename {
        path: [String; 2],
        to: String,
    },
    Add {
        path: [String; 2],
    },
    Remove {
        path: Vec<String>,
    },
}

impl Draft {
    pub(super) fn of(text: &str) -> Option<Draft> {
        judge::text::plain_blanks(text).parse().ok().map(Draft)
    }

    pub(super) fn text(&self) -> String {
        self.0.to_string()
    }

    pub(super) fn get(&self, path: &[&str]) -> Option<&Item> {
        path.iter()
            .try_fold(self.0.as_item(), |item, name| item.as_table_like()?.get(name))
    }

    /// A key's value, converting a table to an inline value.
    fn value_at(&self, path: &[&str]) -> Option<Value> {
        self.get(path)?.clone().into_value().ok()
    }

    /// A table's keys in source order, truncated just past the component limit.
    pub(super) fn names(&self, path: &[&str]) -> Vec<&str> {
        let table = self.get(path).and_then(Item::as_table_like);
        table
            .into_iter()
            .flat_map(TableLike::iter)
            .map(|(name, _)| name)
            .take(MOST_PARTS + 1)
            .collect()
    }

    /// The text of a key's form field.
    pub(super) fn field(&self, path: &[&str]) -> String {
        match (path, &self.value_at(path)) {
            (_, None) => String::new(),
            (["part", _, "asks"], Some(value)) => asks::display(&asks::of_value(value)),
            (["shared", _, "parts"], Some(value)) => names(asks::of_value(value)).join(", "),
            (_, Some(value)) => field_text(value),
        }
    }

    pub(super) fn kind(&self, part: &str) -> &str {
        self.get(&["part", part, "kind"])
            .and_then(Item::as_str)
            .map_or("service", str::trim)
    }

    /// The calls made by a component of any kind.
    pub(super) fn steps(&self, part: &str) -> Vec<Step> {
        CALL_KEYS
            .iter()
            .filter_map(|word| self.value_at(&["part", part, word]))
            .flat_map(|value| asks::of_value(&value))
            .collect()
    }

    /// A component's distinct callees.
    pub(super) fn asked(&self, part: &str) -> Vec<String> {
        let mut all: Vec<String> = Vec::new();
        for name in names(self.steps(part)) {
            if all.len() <= MOST_PARTS && !all.contains(&name) {
                all.push(name);
            }
        }
        all
    }

    pub(super) fn change(&mut self, change: &Change) -> Result<(), String> {
        match change {
            Change::Set { path, to } => self.set(&pieces(path), self.value(&pieces(path), to.trim())),
            Change::Add { path } => {
                let path = self.free(&path[0], &path[1])?;
                self.table(&path).ok_or("fix the error in the text first")?;
            }
            Change::Rename { path: [table, old], to } if old != to.trim() => {
                let [_, new] = self.free(table, to)?;
                let callers = self.names(&["call"]);
                if table == "part"
                    && callers
                        .iter()
                        .any(|from| *from == new || self.get(&["call", from, new]).is_some())
                {
                    return Err(format!(
                        "a call still refers to “{new}”; remove that call first, or choose another name"
                    ));
                }
                self.rename(&[table], old, new);
                if table == "part" {
                    self.retarget(old, Some(new));
                }
            }
            Change::Rename { .. } => {}
            Change::Remove { path } => {
                self.set(&pieces(path), None);
                if let ["part", name] = pieces(path)[..] {
                    self.retarget(name, None);
                }
            }
        }
        Ok(())
    }

    fn free<'a>(&self, table: &'a str, name: &'a str) -> Result<[&'a str; 2], String> {
        match name.trim() {
            "" => Err("a name cannot be empty".into()),
            USERS if table == "part" => {
                Err("the name “users” is reserved for the callers of the first component; choose another name".into())
            }
            name if self.get(&[table, name]).is_some() => Err(format!("“{name}” already exists; choose another name")),
            name => Ok([table, name]),
        }
    }

    /// Converts a field's text to a TOML value.
    fn value(&self, path: &[&str], text: &str) -> Option<Value> {
        let steps = || asks::parse(text, &self.names(&["part"]));
        let whole = text.parse::<i64>().ok().filter(|whole| whole.to_string() == text);
        match path {
            _ if text.is_empty() => None,
            ["part", _, "asks"] => asks::to_value(&steps()),
            ["shared", _, "parts"] => Some(names(steps()).into_iter().collect()),
            [.., "skips_late" | "optional"] => Some((text == "true").into()),
            _ => Some(whole.map_or(text.into(), Value::from)),
        }
    }

    /// Gets or creates the table at `path`.
    fn table(&mut self, path: &[&str]) -> Option<&mut dyn TableLike> {
        let mut table: &mut dyn TableLike = self.0.as_table_mut();
        for (depth, name) in path.iter().enumerate() {
            if !table.get(name).is_some_and(Item::is_table_like) {
                let mut headed = Table::new();
                headed.set_implicit(depth + 1 < path.len());
                let is_a_word = depth == 2 && path[0] == "part";
                table.insert(
                    name,
                    if is_a_word {
                        Item::Value(InlineTable::new().into())
                    } else {
                        Item::Table(headed)
                    },
                );
            }
            table = table.get_mut(name)?.as_table_like_mut()?;
        }
        Some(table)
    }

    fn set(&mut self, path: &[&str], value: Option<Value>) {
        let Some((word, above)) = path.split_last() else { return };
        if value.is_none() && self.get(path).is_none() {
            return;
        }
        if value.is_none() {
            self.keep_comments(above, word);
        }
        let is_inline = self.get(above).is_none_or(Item::is_inline_table);
        let Some(table) = self.table(above) else { return };
        match (table.get_mut(word).and_then(Item::as_value_mut), value) {
            (Some(old), Some(mut new)) => {
                *new.decor_mut() = old.decor().clone();
                *old = new;
            }
            (None, Some(new)) => _ = table.insert(word, Item::Value(new)),
            (_, None) => _ = table.remove(word),
        }
        if is_inline {
            table.fmt();
        }
        // An empty call or `takes` table has no effect.
        if table.is_empty() && matches!(above, ["call", ..] | ["part", _, _]) {
            self.set(above, None);
        }
    }

    /// Comments above a removed key may cover more than that key, so move them to the next key or the end of the file.
    fn keep_comments(&mut self, above: &[&str], word: &str) {
        let lines = |decor: &Decor| {
            decor
                .prefix()
                .and_then(RawString::as_str)
                .unwrap_or_default()
                .to_owned()
        };
        let Some(table) = self.table(above) else { return };
        let comments = match table.get_key_value(word) {
            Some((_, Item::Table(headed))) => lines(headed.decor()),
            Some((key, _)) => lines(key.leaf_decor()),
            None => return,
        };
        if !comments.contains('#') {
            return;
        }
        let next = table
            .iter()
            .skip_while(|(name, _)| *name != word)
            .skip(1)
            .find(|(_, item)| item.is_value());
        if let Some(mut key) = next
            .map(|(name, _)| name.to_owned())
            .and_then(|next| table.key_mut(&next))
        {
            let both = comments + &lines(key.leaf_decor());
            return key.leaf_decor_mut().set_prefix(both);
        }
        let both = comments + self.0.trailing().as_str().unwrap_or_default();
        self.0.set_trailing(both);
    }

    /// Renames in place. Order matters, because users call the first component.
    fn rename(&mut self, above: &[&str], old: &str, new: &str) {
        let is_there = self.get(&[above, &[old]].concat()).is_some();
        let Some(table) = is_there.then(|| self.table(above)).flatten() else {
            return;
        };
        let keys: Vec<Key> = table.iter().filter_map(|(name, _)| table.key(name).cloned()).collect();
        for key in keys {
            let item = table.remove(key.get()).unwrap_or_default();
            let key = if key.get() == old {
                Key::new(new).with_leaf_decor(key.leaf_decor().clone())
            } else {
                key
            };
            table.entry_format(&key).or_insert(item);
        }
    }

    /// Renames or removes every reference to a component.
    fn retarget(&mut self, old: &str, new: Option<&str>) {
        let owned = |draft: &Draft, table| draft.names(&[table]).into_iter().map(String::from).collect::<Vec<_>>();
        let callers = owned(self, "call");
        for above in callers.iter().map(|caller| vec!["call", caller]).chain([vec!["call"]]) {
            match new {
                Some(new) => self.rename(&above, old, new),
                None => self.set(&[&above[..], &[old]].concat(), None),
            }
        }
        for (table, word) in CALL_KEYS
            .map(|word| ("part", word))
            .into_iter()
            .chain([("shared", "parts"), ("fault", "part")])
        {
            for name in owned(self, table) {
                let path = [table, &name, word];
                let Some(mut value) = self.value_at(&path) else {
                    continue;
                };
                let mut steps = asks::of_value(&value);
                if !steps.iter().any(|step| step.names.iter().any(|name| name == old)) {
                    continue;
                }
                if let Some(new) = new {
                    replace(&mut value, old, new);
                    self.set(&path, Some(value));
                } else {
                    steps.iter_mut().for_each(|step| step.names.retain(|name| name != old));
                    // Omitting `parts` would mean all components.
                    let none = (word == "parts").then(|| Value::Array(Default::default()));
                    self.set(&path, asks::to_value(&steps).or(none));
                }
            }
        }
    }
}

/// Replaces a name in arbitrarily nested lists.
fn replace(value: &mut Value, old: &str, new: &str) {
    match value {
        Value::Array(list) => list.iter_mut().for_each(|item| replace(item, old, new)),
        Value::InlineTable(table) => table.iter_mut().for_each(|(_, item)| replace(item, old, new)),
        _ if field_text(value) == old => {
            let decor = value.decor().clone();
            *value = new.into();
            *value.decor_mut() = decor;
        }
        _ => {}
    }
}

fn pieces(path: &[String]) -> Vec<&str> {
    path.iter().map(String::as_str).collect()
}

fn names(steps: Vec<Step>) -> Vec<String> {
    steps.into_iter().flat_map(|step| step.names).collect()
}
