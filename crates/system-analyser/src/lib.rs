//! A reader's own system: described in a page of TOML, and judged by the method's seven questions.
//!
//! ```
//! let system = system_analyser::read(
//!     r#"
//!     promise = "99 % within 200 ms"
//!     [load]
//!     requests = "50 per second"
//!     [part.web]
//!     machines = 2
//!     takes = { p50 = "20 ms", p99 = "300 ms" }
//!     "#,
//! )?;
//! let answer = system_analyser::Answer::of(&system, system_analyser::Effort::of(&system, 1).times(0.02));
//! let promise = &answer.sections()[0];
//! assert_eq!(promise.findings[0].mark, Some(system_analyser::Mark::Bad("MISSED")));
//! # Ok::<(), system_analyser::Mistake>(())
//! ```

mod answer;
mod availability;
mod check;
mod course;
mod crew;
mod day;
mod description;
mod estimate;
mod faults;
mod flow;
mod numbers;
mod overload;
mod page;
mod propagation;
mod read;
mod recovery;
mod reversal;
mod run;
mod words;

pub use answer::{Answer, Finding, Mark, Row, Section, against};
pub use check::Mistake;
pub use description::System;
pub use page::Page;
pub use read::read;

/// Descriptions to begin with, by name.
pub const READY: [(&str, &str); 5] = [
    ("checkout", include_str!("ready/checkout.toml")),
    ("feed", include_str!("ready/feed.toml")),
    ("upload", include_str!("ready/upload.toml")),
    ("login", include_str!("ready/login.toml")),
    ("telemetry", include_str!("ready/telemetry.toml")),
];

/// How much is simulated, and with which luck. It is counted in requests and not in seconds, so the answer is the same on every machine.
#[derive(Clone, Copy, Debug)]
pub struct Effort {
    /// Requests to all parts, in the run of an ordinary day and in those of one fault.
    day: f64,
    fault: f64,
    seed: u64,
    /// How many times longer than normal an inconclusive recovery may be observed.
    max_extension: usize,
}

impl Effort {
    /// A system with more parts has more faults to try and more numbers to turn, so each of its runs is shorter.
    pub fn of(system: &System, seed: u64) -> Effort {
        let fault = 4e6 / (system.parts.len() as f64).clamp(5.0, 25.0);
        Effort { day: 2.0 * fault, fault, seed, max_extension: 16 }
    }

    /// The effort for each run of a search over many faults or parameter values.
    fn for_search(self) -> Effort {
        Effort { max_extension: 4, ..self }
    }

    /// So many times as much.
    #[must_use]
    pub fn times(self, factor: f64) -> Effort {
        Effort { day: self.day * factor, fault: self.fault * factor, ..self }
    }
}

#[cfg(test)]
mod tests;
