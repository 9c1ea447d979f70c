//! Simulates client-side adaptive throttling against a service that is overloaded 10×.

use super::{SEED, exactly};
use models::{Model, input, output};
use sim::{Cx, Dist, Id, Node, Sim, Time, ms, secs};
use std::collections::VecDeque;

enum Part {
    /// Tracks requests and accepts over the last 120 s, and uses their ratio to reject requests locally.
    Client {
        gap: Time,
        multiple: f64,
        seconds: VecDeque<(u64, u64)>,
        /// Requests accepted and rejected after the warm-up.
        seen: (u64, u64),
    },
    /// A token bucket that gains one token per `every` and holds at most ten.
    Service { every: Time, paid_until: Time },
}

#[derive(Clone, Copy)]
enum Msg {
    Call,
    Answer { accepted: bool },
}

const CALL: u64 = 0;
const SECOND: u64 = 1;
/// The client's sliding window, followed by the warm-up period that lets it fill.
const WINDOW: u64 = 120;
const END: Time = secs(5 * WINDOW);

impl Node for Part {
    type Msg = Msg;

    fn start(&mut self, cx: &mut Cx<'_, Msg>) {
        if let Part::Client { gap, .. } = self {
            cx.set_timer(*gap, CALL);
            cx.set_timer(secs(1), SECOND);
        }
    }

    fn message(&mut self, from: Id, msg: Msg, cx: &mut Cx<'_, Msg>) {
        match (self, msg) {
            (Part::Service { every, paid_until }, Msg::Call) => {
                let reserve = *every * 10;
                *paid_until = (*paid_until).max(cx.now().max(reserve) - reserve);
                let accepted = *paid_until + *every <= cx.now();
                if accepted {
                    *paid_until += *every;
                }
                cx.send(from, Msg::Answer { accepted });
            }
            (Part::Client { seconds, seen, .. }, Msg::Answer { accepted }) => {
                if let Some(last) = seconds.back_mut() {
                    last.1 += u64::from(accepted);
                }
                if cx.now() > secs(2 * WINDOW) {
                    seen.0 += u64::from(accepted);
                    seen.1 += u64::from(!accepted);
                }
            }
            _ => {}
        }
    }

    fn timer(&mut self, tag: u64, cx: &mut Cx<'_, Msg>) {
        let Part::Client { gap, multiple, seconds, .. } = self else {
            return;
        };
        if tag == SECOND {
            seconds.push_back((0, 0));
            if seconds.len() > WINDOW as usize {
                seconds.pop_front();
            }
            cx.set_timer(secs(1), SECOND);
            return;
        }
        let (asked, accepted) = seconds.iter().fold((0, 0), |sum, s| (sum.0 + s.0, sum.1 + s.1));
        let refuse = (asked as f64 - *multiple * accepted as f64) / (asked as f64 + 1.0);
        if let Some(last) = seconds.back_mut() {
            last.0 += 1;
        }
        if !cx.rng().chance(refuse.clamp(0.0, 1.0)) {
            cx.send(1, Msg::Call);
        }
        let next = cx.rng().exponential(*gap);
        cx.set_timer(next, CALL);
    }
}

/// *Site Reliability Engineering*, chapter 21.
pub(super) const THROTTLING: Model = Model {
    id: "simulated.throttling",
    title: "How many calls a service still rejects with client-side throttling",
    tex: "",
    source: "beyer2016",
    inputs: &[
        input(
            "multiple",
            "Maximum calls sent per accepted call",
            "",
            (1.0, 1.5, 100.0),
            false,
        ),
        input(
            "demand",
            "Offered load relative to capacity",
            "×",
            (1.0, 10.0, 50.0),
            false,
        ),
    ],
    outputs: &[output("per_accepted", "Service rejections per accepted call", "", 2)],
    run: |values| {
        let [multiple, demand] = exactly(values)?;
        let every = ms(20);
        let mut sim = Sim::new(SEED, Dist::Constant(ms(1)));
        // Start from a history in which demand equalled capacity.
        let seconds = VecDeque::from(vec![(50, 50); WINDOW as usize]);
        let client = sim.add(Part::Client { gap: every.scale(1.0 / demand), multiple, seconds, seen: (0, 0) });
        sim.add(Part::Service { every, paid_until: Time::ZERO });
        sim.run_until(END);
        let Part::Client { seen: (accepted, refused), .. } = sim.node(client) else {
            return Err("the client is a client".into());
        };
        Ok(vec![*refused as f64 / (*accepted as f64).max(1.0)])
    },
};
