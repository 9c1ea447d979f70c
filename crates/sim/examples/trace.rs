//! Prints the trace of a client calling a server that first slows down and then goes down.
//!
//! `cargo run -p sim --example trace`

use sim::fault::{Fault, FaultKind, FaultTarget};
use sim::{Cx, Dist, Id, Node, Schedule, Sim, TimerId, ms, us};

const SERVER: Id = 0;
const CLIENT: Id = 1;

/// Tags of the two timers.
const GIVE_UP: u64 = 1;
const WORK_DONE: u64 = 2;

/// The server takes 4 ms per request. The client sends the next request on a response or a 10 ms timeout.
#[derive(Default)]
struct Peer {
    waiting: Option<TimerId>,
}

#[derive(Clone)]
enum Msg {
    Request,
    Response,
}

impl Peer {
    fn request(&mut self, cx: &mut Cx<'_, Msg>) {
        cx.send(SERVER, Msg::Request);
        self.waiting = Some(cx.set_timer(ms(10), GIVE_UP));
    }
}

impl Node for Peer {
    type Msg = Msg;

    fn start(&mut self, cx: &mut Cx<'_, Msg>) {
        if cx.me() == CLIENT {
            self.request(cx);
        }
    }

    fn message(&mut self, _from: Id, msg: Msg, cx: &mut Cx<'_, Msg>) {
        match msg {
            Msg::Request => {
                let work = cx.stretch(ms(4));
                cx.note(|| format!("starts to work for {work}"));
                cx.set_timer(work, WORK_DONE);
            }
            Msg::Response => {
                let in_time = self.waiting.take();
                cx.note(|| {
                    if in_time.is_some() {
                        "has its answer"
                    } else {
                        "has an answer it no longer expects"
                    }
                });
                if let Some(timer) = in_time {
                    cx.cancel(timer);
                    self.request(cx);
                }
            }
        }
    }

    fn timer(&mut self, tag: u64, cx: &mut Cx<'_, Msg>) {
        if tag == WORK_DONE {
            cx.send(CLIENT, Msg::Response);
        } else {
            cx.note(|| "gives up and asks again");
            self.request(cx);
        }
    }
}

fn main() {
    let mut sim = Sim::new(1, Dist::Uniform(us(200), us(300)));
    sim.add(Peer::default());
    sim.add(Peer::default());
    let server = |what, from, lasting| Fault { who: FaultTarget::One(SERVER), what, from, lasting };
    sim.faults(Schedule(vec![
        server(FaultKind::Slow { factor: 1.5 }, ms(5), ms(10)),
        server(FaultKind::Down, ms(20), ms(15)),
    ]));
    sim.trace(true);
    sim.run_until(ms(50));
    print!("{}", sim.take_trace());
    println!("{} events until {}", sim.events(), sim.now());
}
