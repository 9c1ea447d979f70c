//! Collects who calls whom, and reads the settings of each call.

use super::component::kind_name;
use super::table::{Entry, NumberField};
use super::vocabulary::{CONNECTION_KEYS, Scope, call_keys};
use super::{DescriptionError, FEW, NEVER, PAUSE, SHARE, TIME, TIMES, WIDE, controls};
use crate::description::{Call, Component, Kind, MAX_DURATION, Quorum, Route, Slo, USERS};
use crate::routes::RouteView;
use crate::{System, format};
use std::collections::BTreeSet;

/// The indices of a caller (`None` for users) and its callee.
type Edge = (Option<usize>, usize);

/// Every pair of a caller and a callee, on any route. An edge's index is also that of its call in the system.
pub(super) struct CallGraph<'a> {
    pub(super) names: &'a [&'a str],
    edges: Vec<Edge>,
}

impl<'a> CallGraph<'a> {
    pub(super) fn new(names: &'a [&'a str], entry: usize) -> CallGraph<'a> {
        CallGraph { names, edges: vec![(None, entry)] }
    }

    pub(super) fn add(&mut self, edge: Edge) -> usize {
        self.edges.iter().position(|known| *known == edge).unwrap_or_else(|| {
            self.edges.push(edge);
            self.edges.len() - 1
        })
    }

    pub(super) fn add_named(&mut self, caller: usize, callee: &Entry<'_>) -> Result<usize, DescriptionError> {
        Ok(self.add((Some(caller), callee.index_in(self.names)?)))
    }

    fn caller_name(&self, caller: Option<usize>) -> &'a str {
        caller.map_or(USERS, |caller| self.names[caller])
    }

    /// The table `[call.CALLER.CALLEE]` of an edge, which may be omitted.
    fn settings(&self, table: &Entry<'a>, (from, to): Edge) -> Entry<'a> {
        table
            .table(self.caller_name(from))
            .table(self.names[to])
            .in_scope(Scope::Call)
    }

    /// The indices of the edges that have settings in `table`.
    fn configured(&self, table: &Entry<'_>) -> Result<Vec<usize>, DescriptionError> {
        let mut callers: Vec<&str> = self.edges.iter().map(|edge| self.caller_name(edge.0)).collect();
        callers.sort_unstable();
        callers.dedup();
        let mut found = Vec::new();
        for caller in table.entries()? {
            caller.find(caller.name, &callers)?;
            for callee in caller.entries()? {
                let matches =
                    |edge: &Edge| self.caller_name(edge.0) == caller.name && self.names[edge.1] == callee.name;
                found.push(self.edges.iter().position(matches).ok_or_else(|| {
                    callee.error(format!(
                        "“{}” does not call “{}”; name the table [call.CALLER.CALLEE]",
                        caller.name, callee.name
                    ))
                })?);
            }
        }
        Ok(found)
    }
}

/// Reads one call per edge, then one for each edge that a route overrides, and points the route at its own calls.
pub(super) fn read_all<'a>(
    table: &Entry<'a>,
    graph: &CallGraph<'a>,
    components: &[Component],
    slo: &Slo,
    route_tables: &[Entry<'a>],
    routes: &mut [Route],
) -> Result<Vec<Call>, DescriptionError> {
    graph.configured(table)?;
    let mut settings: Vec<Entry<'_>> = graph.edges.iter().map(|edge| graph.settings(table, *edge)).collect();
    let each = settings
        .iter()
        .zip(&graph.edges)
        .map(|(table, edge)| read(table, *edge, components, slo));
    let mut calls = each.collect::<Result<Vec<Call>, _>>()?;
    for (index, (route, route_table)) in routes.iter_mut().zip(route_tables).enumerate() {
        let overrides = route_table.table("call");
        for base in graph.configured(&overrides)? {
            let edge = graph.edges[base];
            let own = graph.settings(&overrides, edge);
            for key in CONNECTION_KEYS {
                let (caller, callee) = (graph.caller_name(edge.0), graph.names[edge.1]);
                own.forbid(
                    key,
                    &format!("all routes share this setting; move it to [call.{caller}.{callee}]"),
                )?;
            }
            let steps = route.handlers.iter_mut().flat_map(|handler| &mut handler.steps);
            let uses = steps.flat_map(|step| &mut step.calls).chain([&mut route.entry]);
            uses.filter(|call| **call == base).for_each(|call| *call = calls.len());
            let merged = own.over(&settings[base]);
            calls.push(Call { route: Some(index), ..read(&merged, edge, components, slo)? });
            settings.push(merged);
        }
    }
    check_combinations(&calls, &settings, components, routes)?;
    Ok(calls)
}

/// The keys whose defaults never apply, because every route that makes the call sets its own value.
pub(super) fn overridden_defaults<'a>(top: &Entry<'a>, system: &'a System) -> BTreeSet<String> {
    let (mut overridden, mut inherited) = (BTreeSet::new(), BTreeSet::new());
    let name = |p: usize| system.components[p].name.as_str();
    for (route, view) in system.routes.iter().zip(RouteView::all(system)) {
        let overrides = top.table("route").table(&route.name).table("call");
        for call in view.calls().map(|c| &system.calls[c]) {
            let caller = overrides.table(call.from.map_or(USERS, name));
            let own = caller.table(name(call.to)).in_scope(Scope::Call);
            for key in ["timeout", "backoff"] {
                let keys = if own.get(key).is_some() {
                    &mut overridden
                } else {
                    &mut inherited
                };
                keys.insert(format!("{}.{key}", system.key_of(call)));
            }
        }
    }
    &overridden - &inherited
}

/// Rejects settings that are valid alone, but make no sense with the other calls.
fn check_combinations(
    calls: &[Call],
    settings: &[Entry<'_>],
    components: &[Component],
    routes: &[Route],
) -> Result<(), DescriptionError> {
    for (call, table) in calls.iter().zip(settings) {
        // A route may supply the count for a call whose parallelism is set for all routes.
        let repeats = |other: &Call| (other.from, other.to) == (call.from, call.to) && other.count > 1.0;
        if call.parallelism > 1.0 && !calls.iter().any(repeats) {
            table.forbid(
                "parallelism",
                "this limits how many of the `count` calls are in flight, but there is only one; add `count`, or use `fan_out`",
            )?;
        }
    }
    let of_routes = routes
        .iter()
        .flat_map(|route| &route.handlers)
        .flat_map(|handler| &handler.steps);
    let races = components
        .iter()
        .flat_map(|component| &component.steps)
        .chain(of_routes)
        .filter(|step| step.any);
    match races.flat_map(|step| &step.calls).find(|call| calls[**call].is_async) {
        Some(call) => settings[*call].forbid(
            "async",
            "a call in an `any` group cannot be async, because the caller waits for the first response",
        ),
        None => Ok(()),
    }
}

fn read(table: &Entry<'_>, (from, to): Edge, components: &[Component], slo: &Slo) -> Result<Call, DescriptionError> {
    table.check_keys(&call_keys(
        from.map(|from| kind_name(components[from].kind)),
        kind_name(components[to].kind),
    ))?;
    let fan_out = match table.get("fan_out") {
        Some(entry) if entry.text()? == "every shard" => match components[to].kind {
            Kind::Store | Kind::Cache { .. } => None,
            _ => return Err(entry.error("only a store or a cache has shards; use a number instead")),
        },
        _ => Some(table.or("fan_out", &WIDE, 1.0)?),
    };
    let wait_for = wait_for(table, fan_out.unwrap_or(components[to].shards))?;
    let default_timeout = match from {
        None => format::span((10.0 * slo.within).min(MAX_DURATION)),
        Some(_) => "none (waits forever)".into(),
    };
    let (attempts, hedge_after) = (
        table.or("attempts", &FEW, 1.0)?,
        table.or("hedge_after", &PAUSE, NEVER)?,
    );
    let repeats = attempts > 1.0 || hedge_after.is_finite();
    Ok(Call {
        from,
        to,
        route: None,
        share: table.or("share", &SHARE, 1.0)?,
        count: table.or("count", &TIMES, 1.0)?,
        parallelism: table.or("parallelism", &WIDE, 1.0)?,
        is_async: table.flag("async")?,
        fan_out,
        wait_for,
        quorum: table.choice(
            "quorum",
            &[
                ("one", Quorum::One),
                ("majority", Quorum::Majority),
                ("all", Quorum::All),
            ],
        )?,
        optional: table.flag("optional")?,
        timeout: table.or_assume("timeout", &TIME, &default_timeout)?,
        attempts,
        backoff: if attempts > 1.0 {
            table.or_assume("backoff", &PAUSE, "100 ms")?
        } else {
            table.or("backoff", &PAUSE, 0.1)?
        },
        retry_budget: if repeats {
            table.or_assume("retry_budget", &SHARE, "no limit")?
        } else {
            table.or("retry_budget", &SHARE, NEVER)?
        },
        hedge_after,
        pool: controls::pool(table)?,
        breaker: controls::circuit_breaker(table)?,
    })
}

/// The fraction of `sent` parallel requests that must succeed.
fn wait_for(table: &Entry<'_>, sent: f64) -> Result<f64, DescriptionError> {
    let Some(entry) = table.get("wait_for") else {
        return Ok(1.0);
    };
    match entry.text()?.as_str() {
        "all" => Ok(1.0),
        "any" => Ok(0.0),
        text if text.ends_with('%') => entry.number(&SHARE),
        _ => Ok(entry.number(&NumberField { range: 1.0..=sent, between: "between 1 and `fan_out`", ..WIDE })? / sent),
    }
}
