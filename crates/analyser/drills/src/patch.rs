//! Applies a drill's changes to a system description.

use toml::{Table, Value};
use toml_edit::{DocumentMut, Item, TableLike, TomlError};

/// As a value in a patch, this deletes its key.
const REMOVE: &str = "(remove)";

/// Merges patches into a description, in order. Editing the document keeps the components' order, which matters.
pub(crate) fn apply(description: &str, patches: &[&Table]) -> Result<String, TomlError> {
    let mut document: DocumentMut = judge::text::plain_blanks(description).parse()?;
    for patch in patches {
        merge(document.as_table_mut(), patch)?;
    }
    Ok(document.to_string())
}

/// A patch that sets one value.
pub(crate) fn setting(table: &str, name: &str, value: Table) -> Table {
    let inner = Table::from_iter([(name.to_owned(), Value::Table(value))]);
    Table::from_iter([(table.to_owned(), Value::Table(inner))])
}

fn merge(target: &mut dyn TableLike, patch: &Table) -> Result<(), TomlError> {
    for (key, value) in patch {
        if let Value::Table(inner) = value {
            if !target.get(key).is_some_and(Item::is_table_like) {
                target.insert(key, toml_edit::table());
            }
            merge(
                target
                    .get_mut(key)
                    .and_then(Item::as_table_like_mut)
                    .expect("it is a table now"),
                inner,
            )?;
        } else if value.as_str() == Some(REMOVE) {
            target.remove(key);
        } else {
            target.insert(key, Item::Value(value.to_string().parse()?));
        }
    }
    Ok(())
}
