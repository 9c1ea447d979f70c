//! Replaces a description's old key names and values with the current ones, in place.

use super::Draft;
use crate::read::fault;
use crate::read::vocabulary::{Scope, current_value};
use toml_edit::Item;

impl Draft {
    pub(super) fn upgrade(&mut self) {
        self.upgrade_table(&[], Scope::Top);
        self.upgrade_table(&["load"], Scope::Load);
        for name in self.owned_names(&["component"]) {
            self.upgrade_table(&["component", &name], Scope::of_component(self.kind(&name)));
        }
        self.upgrade_calls(&["call"]);
        for route in self.owned_names(&["route"]) {
            for name in self.owned_names(&["route", &route, "component"]) {
                self.upgrade_table(&["route", &route, "component", &name], Scope::Component);
            }
            self.upgrade_calls(&["route", &route, "call"]);
        }
        for (table, scope) in [("shared", Scope::Shared), ("fault", Scope::Fault)] {
            for name in self.owned_names(&[table]) {
                self.upgrade_table(&[table, &name], scope);
            }
        }
    }

    fn upgrade_calls(&mut self, calls: &[&str]) {
        for caller in self.owned_names(calls) {
            for callee in self.owned_names(&[calls, &[&caller]].concat()) {
                self.upgrade_table(&[calls, &[&caller, &callee]].concat(), Scope::Call);
            }
        }
    }

    fn upgrade_table(&mut self, table: &[&str], scope: Scope) {
        for (current, old) in scope.renamed() {
            let path = [table, &[current]].concat();
            // A key that has no effect on its fault is valid only under its old name.
            let applies = scope != Scope::Fault
                || ["component", "kind"].contains(&current)
                || fault::keys_of(self.field(&[table, &["kind"]].concat()).trim()).contains(&current);
            // If both names are present, the reader reports it.
            if applies && self.get(&path).is_none() {
                self.rename(table, old, current);
            }
            if let Some(value) = self.get(&path).and_then(Item::as_str)
                && current_value(current, value) != value
            {
                self.set(&path, Some(current_value(current, value).into()));
            }
        }
    }
}
