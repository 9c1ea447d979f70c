//! Charts where the weights sent the traffic.

use super::Run;
use figures::{About, TimeSeries};

/// What the moments blame, so that the chart follows the same servers.
#[derive(Clone, Copy)]
pub(super) enum Cause {
    /// A server got requests that it couldn't serve in this second. Weights are relative, so another is shown too.
    Traffic { server: usize, other: usize, second: usize },
    /// Every weight was 0.
    NoServers,
    /// This server's weight stayed low.
    Starved(usize),
}

impl Cause {
    pub(super) fn chart(self, run: &Run, about: About) -> TimeSeries {
        match self {
            Cause::Traffic { server, other, second } => {
                let mut chart = TimeSeries::new(about, "requests that your weights sent (per s)", "");
                for shown in [server, other] {
                    let name = format!("server {shown} ({})", run.health(shown, second));
                    chart = chart.line(name, run.points(&|second| second.of(shown).requests() as f64));
                }
                match run.capacity(server, second) {
                    Some(capacity) => chart.limit(
                        format!("capacity when {}:", run.health(server, second)),
                        capacity.round(),
                    ),
                    None => chart,
                }
            }
            Cause::NoServers => TimeSeries::new(about, "servers with a weight above 0", "").line(
                "",
                run.points(&|second| second.weights.iter().filter(|weighed| weighed.weight > 0.0).count() as f64),
            ),
            Cause::Starved(server) => {
                TimeSeries::new(about, format!("server {server}'s share of the total weight"), "%")
                    .line("", run.points(&|second| 100.0 * second.share(server)))
            }
        }
    }
}
