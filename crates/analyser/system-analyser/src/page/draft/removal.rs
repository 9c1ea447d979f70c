//! Removes a component without losing the requests that it passed on.

use super::references::replace;
use super::{Draft, pieces};
use crate::description::USERS;
use crate::format::rounded;
use crate::page::call_list::field_text;
use crate::read::vocabulary::{CONNECTION_KEYS, call_keys};
use toml_edit::{Item, Table, Value};

/// No route has this name, so it selects the calls and settings that routes inherit.
const NO_ROUTE: &str = "";

impl Draft {
    /// If the component calls only one other, as a cache, a queue or a proxy does, its callers call that one instead.
    pub(super) fn remove_component(&mut self, name: &str) {
        if let [next] = &self.callees(name)[..]
            && next != name
        {
            let before = Draft(self.0.clone());
            let mut callers = self.callers(name);
            callers.retain(|caller| caller != next);
            for caller in &callers {
                self.split_calls_by_route(caller, name, next);
            }
            self.redirect_calls(name, next);
            for caller in &callers {
                self.join_calls(&before, [caller, name, next]);
            }
            self.hand_over_first_place(name, next);
        }
        self.set(&["component", name], None);
        self.retarget(name, None);
    }

    /// Everything that calls a component on any route, including users.
    fn callers(&self, name: &str) -> Vec<String> {
        let mut callers = self.owned_names(&["component"]);
        callers.retain(|caller| self.callees(caller).iter().any(|callee| callee == name));
        let is_entry = match &self.names(&["route"])[..] {
            [] => self.names(&["component"]).first() == Some(&name),
            routes => routes.iter().any(|route| self.entry(route) == Some(name)),
        };
        callers.extend(is_entry.then(|| USERS.into()));
        callers
    }

    /// Whether a component lists a callee on a route, even if no request reaches it there.
    fn lists(&self, route: &str, from: &str, to: &str) -> bool {
        self.callees_on(route, from).iter().any(|callee| callee == to)
    }

    /// Whether a route's requests make a call.
    fn makes_call(&self, route: &str, from: &str, to: &str) -> bool {
        match from {
            USERS => self.entry(route) == Some(to),
            _ => self.lists(route, from, to) && self.reached(route).iter().any(|name| name == from),
        }
    }

    /// Copies the caller's `calls` to each route on which `middle` departs from its own, so that they can differ too.
    fn split_calls_by_route(&mut self, caller: &str, middle: &str, next: &str) {
        for route in self.owned_names(&["route"]) {
            let own = ["route", &route, "component", caller, "calls"];
            if self.lists(&route, middle, next) != self.lists(NO_ROUTE, middle, next)
                && self.get(&own).is_none()
                && self.makes_call(&route, caller, middle)
            {
                self.set(&own, self.value_at(&own[2..]));
            }
        }
    }

    /// Gives the direct call the settings of the two that it replaces. A route has one table of settings for a pair of
    /// components, so a call that it already made keeps its own.
    fn join_calls(&mut self, before: &Draft, chain @ [caller, middle, next]: [&str; 3]) {
        let is_redirected = |route: &str| caller == USERS || self.lists(route, caller, next);
        let mut routes = before.names(&["route"]);
        let is_new = !before.callers(next).iter().any(|name| name == caller)
            && (is_redirected(NO_ROUTE) || routes.iter().any(|route| is_redirected(route)));
        routes.retain(|route| {
            is_redirected(route) && before.makes_call(route, caller, middle) && !before.makes_call(route, caller, next)
        });
        for key in call_keys((caller != USERS).then(|| before.kind(caller)), before.kind(next)) {
            let common = ["call", caller, next, key];
            if is_new {
                self.set(&common, before.joined(NO_ROUTE, chain, key));
            }
            let inherited = self.field(&common);
            // The existing call's settings must not change how much traffic the new one carries, or whether it matters.
            let default: Option<Value> = match key {
                _ if inherited.is_empty() => None,
                "count" => Some(1.into()),
                "share" => Some("100%".into()),
                "optional" | "async" => Some(false.into()),
                _ => None,
            };
            for &route in &routes {
                if !CONNECTION_KEYS.contains(&key)
                    && let Some(value) = before.joined(route, chain, key).or_else(|| default.clone())
                    && field_text(&value) != inherited
                {
                    self.set(&["route", route, "call", caller, next, key], Some(value));
                }
            }
        }
    }

    /// One setting for two calls in a row. Counts and shares multiply; otherwise the first call's wins.
    fn joined(&self, route: &str, [caller, middle, next]: [&str; 3], key: &str) -> Option<Value> {
        let setting = |from: &str, to: &str| {
            let path = ["route", route, "call", from, to, key];
            self.value_at(&path).or_else(|| self.value_at(&path[2..]))
        };
        let (outer, inner) = (setting(caller, middle), setting(middle, next));
        let product = |read: fn(&str) -> Result<f64, String>, scale: f64, unit: &str| {
            let number = |value: &Option<Value>| read(&field_text(value.as_ref()?)).ok();
            let product = rounded(scale * number(&outer)? * number(&inner)?, 9);
            self.value(&[key], &format!("{product}{unit}"))
        };
        let product = match key {
            "count" => product(quantity::factor, 1.0, ""),
            "share" => product(quantity::fraction, 100.0, "%"),
            // These were chosen for adding an item to the queue, which is much quicker than processing it.
            "timeout" | "hedge_after" if self.kind(middle) == "queue" => return inner,
            _ => None,
        };
        product.or(outer).or(inner)
    }

    /// Redirects each list of calls whose requests `old` passed on. A backend, consumer or entry can't be left empty.
    fn redirect_calls(&mut self, old: &str, next: &str) {
        for path in self.keys_naming_components() {
            let path = pieces(&path);
            let is_call = match path[..] {
                ["route", route, "component", caller, _] => caller != next && self.lists(route, old, next),
                ["component", caller, key] => caller != next && (key != "calls" || self.lists(NO_ROUTE, old, next)),
                _ => matches!(path[..], ["route", _, "entry"]),
            };
            if is_call && let Some(mut value) = self.value_at(&path) {
                let before = value.to_string();
                replace(&mut value, old, next);
                if value.to_string() != before {
                    self.set(&path, Some(value));
                }
            }
        }
    }

    /// Users call the first component, so its successor must take its place in the text.
    fn hand_over_first_place(&mut self, old: &str, next: &str) {
        if self.names(&["component"]).first() == Some(&old) && self.get(&["component", next]).is_some() {
            let position = self.0["component"][old].as_table().and_then(Table::position);
            if let Item::Table(table) = &mut self.0["component"][next] {
                table.set_position(position);
            }
        }
    }
}
