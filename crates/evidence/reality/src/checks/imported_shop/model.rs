//! Imports the shop's traces, adds what they cannot show, and simulates the result with the system analyser.

use super::{BACKEND_WORKERS, Case, END, HANG, Observation, SLO_SECONDS, STEADY, TIMEOUT_SECONDS, WEB_REPLICAS};
use crate::check::Settings;
use crate::checks::servers::get;
use anyhow::{Result, bail, ensure};
use system_analyser::System;
use system_analyser::description::ServiceTime;
use system_analyser::import::SelfCheck;
use system_analyser::run::{Plan, Scale};

const SERVICES: [&str; 3] = ["web", "catalogue", "pricing"];
/// What a draft gives for a few hundred samples.
const PERCENTILES: [&str; 4] = ["p50", "p90", "p99", "p999"];
const CALLS: &str = r#"calls = ["catalogue", "pricing"]"#;

/// Stores the draft's latencies, so that a report can reproduce its predictions. Fails if the rest of the draft is not
/// what [`describe`] writes.
pub(super) fn import(traces: &[u8], settings: &mut Settings) -> Result<()> {
    let mut importer = trace_import::Importer::default();
    importer.feed(traces)?;
    importer.end_file("the shop's traces")?;
    let draft = importer.finish()?;
    let (check, system) = (SelfCheck::of(&draft), system_analyser::read(&draft.text)?);
    let is_right = check.warnings.is_empty()
        && system.components.iter().map(|component| &component.name).eq(SERVICES)
        && draft.text.contains(CALLS)
        && system
            .calls
            .iter()
            .all(|call| call.share == 1.0 && call.count == 1.0 && !call.is_async && !call.optional);
    ensure!(
        is_right,
        "the imported draft does not describe the shop:\n{}",
        check.annotate(&draft.text)
    );
    for component in &system.components {
        let points = match &component.service_time {
            ServiceTime::Percentiles(points) if points.len() >= PERCENTILES.len() => points,
            _ => bail!("the traces have too few spans from {}", component.name),
        };
        for (name, (_, seconds)) in PERCENTILES.iter().zip(points) {
            settings.insert(format!("{}_{name}_ms", component.name), (seconds * 1e6).round() / 1e3);
        }
    }
    Ok(())
}

pub(super) fn describe(case: &Case, settings: &Settings) -> System {
    let [web, catalogue, pricing] = SERVICES.map(|service| {
        let point = |name| format!("{name} = \"{} ms\"", get(settings, &format!("{service}_{name}_ms")));
        format!("latency = {{ {} }}", PERCENTILES.map(point).join(", "))
    });
    let Case { rate, attempts, web_workers, .. } = case;
    let call = format!(r#"{{ timeout = "{TIMEOUT_SECONDS} s", attempts = {attempts}, backoff = "1 ms" }}"#);
    let text = format!(
        r#"
        slo = "99% within {SLO_SECONDS} s"
        [load]
        rate = "{rate} per second"
        [component]
        web = {{ replicas = {WEB_REPLICAS}, concurrency = {web_workers}, load_balancing = "round robin", {web}, {CALLS} }}
        catalogue = {{ replicas = 1, concurrency = {BACKEND_WORKERS}, {catalogue} }}
        pricing = {{ replicas = 1, concurrency = {BACKEND_WORKERS}, {pricing} }}
        [call.web]
        catalogue = {call}
        pricing = {call}
        [fault.hang]
        component = "pricing"
        kind = "frozen"
        duration = "{} s"
        "#,
        HANG.len()
    );
    system_analyser::read(&text).expect("the shop's description is valid")
}

/// Simulates one trial at full size.
pub(super) fn simulate(system: &System, scale: &Scale, seed: u64) -> Observation {
    let run = |measured, fault| Plan { system, scale, slice: 1.0, measured, fault, seed }.run(10.0 * SLO_SECONDS);
    let (steady, whole) = (run(STEADY, None), run(0..END, Some((&system.faults[0], HANG.start))));
    Observation {
        latencies: steady.served.iter().map(|served| f64::from(served.seconds)).collect(),
        arrivals: whole.users.iter().map(|count| count.total).collect(),
        on_time: whole
            .users
            .iter()
            .map(|count| (count.total * count.share()).round())
            .collect(),
    }
}
