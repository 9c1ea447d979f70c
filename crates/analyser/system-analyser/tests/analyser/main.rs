//! Tests of `system-analyser`'s library, and their shared helpers.

mod actions;
mod advice;
mod advice_harm;
mod advice_properties;
mod brute_force;
mod call_list;
mod comparison;
mod controls;
mod defaults;
mod designs;
mod downtime;
mod early_stopping;
mod examples;
mod form;
mod formulas;
mod import;
mod incidents;
mod lasting_outages;
mod load_faults;
mod long_run;
mod loss_properties;
mod losses;
mod manual;
mod mechanisms;
mod mermaid;
mod metastability;
mod numbers;
mod output;
mod overload;
mod page;
mod proxy;
mod reading;
mod reading_mechanisms;
mod reading_responses;
mod released;
mod repeats;
mod responses;
mod routes;
mod screening;
mod seeds;
mod sensitivity;
mod single_fault;
mod stated_figures;
mod stopped_runs;
mod timers;
mod verdicts;

use system_analyser::steady_state::SteadyState;
use system_analyser::{Effort, System};

/// Builds a description in which `components` starts on line 4.
fn text(slo: &str, per_s: f64, components: &str) -> String {
    format!("slo = \"{slo}\"\n[load]\nrate = \"{per_s} per second\"\n{components}")
}

fn system(slo: &str, per_s: f64, components: &str) -> System {
    system_analyser::read(&text(slo, per_s, components)).unwrap()
}

fn effort(system: &System) -> Effort {
    Effort::of(system, 1).times(0.25)
}

/// For a system that this still simulates at full size, or a result that doesn't need precision.
fn small_effort(system: &System) -> Effort {
    effort(system).times(0.25)
}

/// For what an analysis says and advises about a clear case. It scales most systems down, and its figures are noisy.
fn tiny_effort(system: &System) -> Effort {
    small_effort(system).times(0.25)
}

fn steady(system: &System) -> SteadyState {
    SteadyState::of(system, effort(system))
}

#[track_caller]
fn near(value: f64, expected: f64, within: f64) {
    assert!((value / expected - 1.0).abs() <= within, "{value}, and not {expected}");
}
