//! Replaces a description's old key names and values with the current ones, in place.

use super::{current_value, renamed};
use crate::page::draft::Draft;
use crate::read::fault;
use crate::read::vocabulary::Scope;
use toml_edit::Item;

pub(crate) fn upgrade(draft: &mut Draft) {
    upgrade_table(draft, &[], Scope::Top);
    upgrade_table(draft, &["load"], Scope::Load);
    for name in draft.owned_names(&["component"]) {
        let scope = Scope::of_component(draft.kind(&name));
        upgrade_table(draft, &["component", &name], scope);
    }
    upgrade_calls(draft, &["call"]);
    for route in draft.owned_names(&["route"]) {
        for name in draft.owned_names(&["route", &route, "component"]) {
            upgrade_table(draft, &["route", &route, "component", &name], Scope::Component);
        }
        upgrade_calls(draft, &["route", &route, "call"]);
    }
    for (table, scope) in [("shared", Scope::Shared), ("fault", Scope::Fault)] {
        for name in draft.owned_names(&[table]) {
            upgrade_table(draft, &[table, &name], scope);
        }
    }
}

fn upgrade_calls(draft: &mut Draft, calls: &[&str]) {
    for caller in draft.owned_names(calls) {
        for callee in draft.owned_names(&[calls, &[&caller]].concat()) {
            upgrade_table(draft, &[calls, &[&caller, &callee]].concat(), Scope::Call);
        }
    }
}

fn upgrade_table(draft: &mut Draft, table: &[&str], scope: Scope) {
    for (current, old) in renamed(scope) {
        let path = [table, &[current]].concat();
        // A key that has no effect on its fault is valid only under its old name.
        let applies = scope != Scope::Fault
            || ["component", "kind"].contains(&current)
            || fault::keys_of(draft.field(&[table, &["kind"]].concat()).trim()).contains(&current);
        // If both names are present, the reader reports it.
        if applies && draft.get(&path).is_none() {
            draft.rename(table, old, current);
        }
        if let Some(value) = draft.get(&path).and_then(Item::as_str)
            && current_value(current, value) != value
        {
            draft.set(&path, Some(current_value(current, value).into()));
        }
    }
}
