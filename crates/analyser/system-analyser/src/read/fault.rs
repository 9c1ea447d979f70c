//! Reads a custom fault: a failure of a component or a shared dependency, or a change in load.

use super::table::{Entry, NumberField};
use super::vocabulary::{FAULT_KEYS, FAULT_KINDS};
use super::{DescriptionError, MANY, RATE, TIME, TIMES, slo};
use crate::description::{Fault, FaultKind, FaultTarget, Kind, Slo, System};
use crate::{format, migrate};

/// Default durations, in seconds.
const DURATION: f64 = 20.0;
const OVERLOAD_DURATION: f64 = 600.0;

pub(super) fn read(table: &Entry<'_>, system: &System) -> Result<Fault, DescriptionError> {
    table.check_keys(&FAULT_KEYS)?;
    table.required("kind", "What kind of fault is it?", "\"slow\"")?;
    let name = table.choice("kind", &FAULT_KINDS.map(|kind| (kind, kind)))?;
    check_keys_apply(table, name)?;
    let (target, kind) = match name {
        "spike" | "overload" => load_change(table, system).map(|(target, by)| (target, FaultKind::Spike(by)))?,
        "ramp" => load_change(table, system).map(|(target, by)| (target, FaultKind::Ramp(by)))?,
        "slow" => (
            target(table, system)?,
            FaultKind::Slow(table.or("factor", &TIMES, 10.0)?),
        ),
        "failing" => (
            target(table, system)?,
            FaultKind::Failing(table.or("latency", &TIME, 0.001)?),
        ),
        "down" => (target(table, system)?, FaultKind::Down),
        "frozen" => (target(table, system)?, FaultKind::Frozen),
        _ => (target(table, system)?, FaultKind::Cold),
    };
    let is_cache = matches!(target, FaultTarget::Replicas { component, .. } if matches!(system.components[component].kind, Kind::Cache { .. }));
    if kind == FaultKind::Cold && !is_cache {
        return Err(table.table("kind").error("only a cache can be cold"));
    }
    let duration = match name {
        "cold" => 0.0,
        "overload" => table.or("duration", &TIME, OVERLOAD_DURATION)?,
        _ => table.or("duration", &TIME, DURATION)?,
    };
    let slo = match table.get("slo") {
        Some(entry) => match entry.as_bool() {
            Some(false) => None,
            // An infinite latency target stands for the SLOs that hold in steady state.
            Some(true) => Some(Slo { within: f64::INFINITY, ..system.slo }),
            None => Some(slo(&entry)?),
        },
        None => None,
    };
    Ok(Fault { name: table.name.into(), target, kind, duration, slo })
}

/// The keys that have an effect on a fault of this kind.
pub fn keys_of(kind: &str) -> &'static [&'static str] {
    match kind {
        "slow" => &["kind", "component", "shared", "replicas", "duration", "factor", "slo"],
        "failing" => &["kind", "component", "shared", "replicas", "duration", "latency", "slo"],
        "cold" => &["kind", "component", "replicas", "slo"],
        "spike" | "ramp" | "overload" => &["kind", "route", "duration", "factor", "rate", "slo"],
        _ => &["kind", "component", "shared", "replicas", "duration", "slo"],
    }
}

fn check_keys_apply(table: &Entry<'_>, kind: &str) -> Result<(), DescriptionError> {
    let keys = keys_of(kind);
    match table
        .entries()?
        .iter()
        .filter(|entry| entry.name != "response")
        .find(|entry| !keys.contains(&entry.name) && !migrate::is_valid_in_any_fault(entry.spelt_name()))
    {
        Some(entry) => Err(entry.error(format!(
            "this key does not apply to a “{kind}” fault, whose keys are: {}",
            keys.join(", ")
        ))),
        None => Ok(()),
    }
}

fn target(table: &Entry<'_>, system: &System) -> Result<FaultTarget, DescriptionError> {
    if let Some(shared) = table.get("shared") {
        table.forbid(
            "component",
            "a fault affects either a `component` or a `shared` dependency; remove one",
        )?;
        table.forbid(
            "replicas",
            "a fault on a shared dependency affects every replica in one instance of it; remove this key",
        )?;
        let names: Vec<&str> = system.shared.iter().map(|shared| shared.name.as_str()).collect();
        if names.is_empty() {
            return Err(shared.error("the system has no shared dependencies; add a table such as [shared.zone]"));
        }
        return shared.index_in(&names).map(FaultTarget::Shared);
    }
    let names: Vec<&str> = system
        .components
        .iter()
        .map(|component| component.name.as_str())
        .collect();
    let component = table
        .required(
            "component",
            "Which component does the fault affect?",
            &format!("\"{}\"", names[0]),
        )?
        .index_in(&names)?;
    let all = system.components[component].replicas();
    let field =
        NumberField { range: 1.0..=all, between: "between 1 and the number of replicas in the component", ..MANY };
    Ok(FaultTarget::Replicas { component, count: table.or("replicas", &field, all)? })
}

/// The load that changes, and the multiple of its peak that it reaches.
fn load_change(table: &Entry<'_>, system: &System) -> Result<(FaultTarget, f64), DescriptionError> {
    let names: Vec<&str> = system.routes.iter().map(|route| route.name.as_str()).collect();
    if names.is_empty() {
        table.forbid(
            "route",
            "the system has no routes; remove this key to change the whole load",
        )?;
    }
    let route = table.get("route").map(|route| route.index_in(&names)).transpose()?;
    let peak = system.load.per_s * route.map_or(1.0, |route| system.routes[route].share);
    let factor = match table.get("rate") {
        Some(rate) => {
            table.forbid("factor", "give either `factor` or `rate`, not both")?;
            let factor = rate.number(&RATE)? / peak;
            // A description written for 0.17.0 may give a rate between the average and the peak. Use the peak.
            let load = system.load;
            let is_above_average = load.is_from_average && factor * load.peak_to_mean > 1.0 - 1e-9;
            let factor = if is_above_average { factor.max(1.0) } else { factor };
            if !TIMES.range.contains(&factor) {
                return Err(rate.error(format!(
                    "must be between 1 and 1,000 times the peak rate of {}",
                    format::rate(peak)
                )));
            }
            factor
        }
        None => table
            .required("factor", "How many times the peak rate does the load reach?", "3")?
            .number(&TIMES)?,
    };
    Ok((FaultTarget::Load { route }, factor))
}
