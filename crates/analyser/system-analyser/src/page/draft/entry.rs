//! Adds a component in front of the others, whether they are written with headings, inline tables or dotted keys.

use super::Draft;
use toml_edit::{InlineTable, Item, Key, Table};

impl Draft {
    pub(super) fn prepend_component(&mut self, name: &str) -> Result<(), String> {
        let path @ [_, name] = self.free("component", name)?;
        let others = self.owned_names(&["component"]);
        let Some(first) = others.first().and_then(|first| self.get(&["component", first])) else {
            self.table(&path);
            return Ok(());
        };
        // Keys come before headings in TOML, so only another key can precede one.
        let new = match first.as_table().filter(|table| !table.is_dotted()) {
            Some(headed) => {
                let mut table = Table::new();
                table.set_position(first_heading(headed));
                Item::Table(table)
            }
            None => Item::Value(InlineTable::new().into()),
        };
        let components = self.table(&["component"]).ok_or("fix the error in the text first")?;
        let keys: Vec<Key> = components
            .iter()
            .filter_map(|(other, _)| components.key(other).cloned())
            .collect();
        components.insert(name, new);
        for key in keys {
            let item = components.remove(key.get()).unwrap_or_default();
            components.entry_format(&key).or_insert(item);
        }
        Ok(())
    }
}

/// The position of the first heading of a table or of those within it.
fn first_heading(table: &Table) -> Option<isize> {
    let within = table.iter().filter_map(|(_, item)| first_heading(item.as_table()?));
    within.chain(table.position()).min()
}
