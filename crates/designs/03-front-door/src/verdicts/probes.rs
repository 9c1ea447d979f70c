//! Calls a learner's weights with made-up inputs, so that feedback can tell similar failures apart.

use crate::model::policy::{Answer, Fleet, Server};
use crate::model::rules::effective_weight;
use sim::ms;

/// The weights that an answer gives to made-up servers, relative to a healthy one.
#[derive(Clone, Copy, Debug, Default)]
pub struct Probes {
    /// A server that fails every request in 2 ms.
    pub failing: f64,
    /// A healthy server with a red health check.
    pub red: f64,
    /// A server with one error and 480 successes.
    pub one_error: f64,
    /// A server that fails every request, when 10 of the 20 do.
    pub half_fail: f64,
    /// A server that fails every request, when 14 of the 20 do.
    pub most_fail: f64,
    /// A server with twice the usual latency and no errors.
    pub slow: f64,
    /// The only server with no recent responses.
    pub unheard: f64,
    /// A server with no requests in flight, when the others have five.
    pub idle: f64,
}

/// Probes cases that the runs may never reach.
pub(crate) fn probe_weights(answer: &dyn Fn() -> Answer) -> Probes {
    let healthy = Server { number: 1, check_ok: true, open: 5.0, answers: 480.0, errors: 0.0, mean_time: ms(100) };
    let fleet = Fleet { servers: 20.0, failing: 0.0, answers: 9_600.0, errors: 0.0, mean_time: ms(100) };
    // Each probe uses a new instance, and calls it for every server in order, as the load balancer does.
    let relative_weight = |outlier: Server, fleet: Fleet, failing: usize| {
        let mut weights = answer();
        let mut weight_of = |server: Server| effective_weight(weights.weight(&server, &fleet));
        let (mut first, mut last) = (0.0, 0.0);
        for number in 0..20 {
            if number < failing {
                first = weight_of(Server { number, ..outlier });
            } else {
                last = weight_of(Server { number, ..healthy });
            }
        }
        if last > 0.0 { first / last } else { 0.0 }
    };
    let failing = Server { open: 0.0, answers: 0.0, errors: 480.0, mean_time: ms(2), ..healthy };
    let with_failing = |n: u32| Fleet {
        failing: f64::from(n),
        answers: 480.0 * f64::from(20 - n),
        errors: 480.0 * f64::from(n),
        ..fleet
    };
    Probes {
        failing: relative_weight(failing, with_failing(1), 1),
        red: relative_weight(Server { check_ok: false, ..healthy }, fleet, 1),
        one_error: relative_weight(Server { errors: 1.0, ..healthy }, Fleet { errors: 1.0, ..fleet }, 1),
        half_fail: relative_weight(failing, with_failing(10), 10),
        most_fail: relative_weight(failing, with_failing(14), 14),
        slow: relative_weight(
            Server { mean_time: ms(200), open: 10.0, ..healthy },
            Fleet { mean_time: ms(105), ..fleet },
            1,
        ),
        unheard: relative_weight(Server { answers: 0.0, open: 0.0, ..healthy }, fleet, 1),
        idle: relative_weight(Server { open: 0.0, ..healthy }, fleet, 1),
    }
}
