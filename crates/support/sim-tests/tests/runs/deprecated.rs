//! Checks that code written against the former public names still compiles and runs.
#![allow(deprecated)]

use sim::fault::{Fault, Kind, TRIES, What, Who};
use sim::parts::{Client, Key, Patience};
use sim::{Cx, Discipline, Dist, Id, Level, Look, Node, Schedule, Sim, Station, Time, Vain, ms};

/// Sends itself two responses to one request, so the second is late.
struct Caller(Client<()>, Station<()>);

impl Node for Caller {
    type Msg = Key;

    fn look(&self, _: Time) -> Look {
        Look { waiting: self.0.waiting(), ..Look::of::<Self>() }
    }

    fn start(&mut self, cx: &mut Cx<'_, Key>) {
        let key = self.0.ask((), cx);
        cx.send(0, key);
        cx.send(0, key);
    }

    fn message(&mut self, _: Id, key: Key, cx: &mut Cx<'_, Key>) {
        if self.0.answered(key, cx).is_some() {
            let _ = self.1.arrive(());
        }
    }
}

#[test]
fn former_types_and_methods_still_work() {
    use {Vain::*, What::*, Who::*};

    let client = Client::new(Patience { tries: 2, ..Patience::once(ms(9)) });
    let mut sim = Sim::new(1, Dist::Constant(ms(1)));
    sim.add(Caller(client, Station::new(1, 0, Discipline::Fifo)));
    let fault = Fault { who: One(0), what: Down, from: ms(2), lasting: ms(5) };
    sim.faults(Schedule(vec![fault.clone()]));
    sim.trace(true);
    assert!(!sim.is_still(0));
    sim.run_until(ms(3));

    assert!(sim.is_still(0));
    assert_eq!(sim.troubles(), [fault]);
    let trace = sim.take_trace();
    assert!(matches!(trace.vain(), [(_, Late)]));
    assert!(matches!(trace.levels(), [Level { busy: 1, .. }]));
}

#[test]
fn former_constants_and_functions_keep_their_values() {
    use Kind::*;

    let _: sim::fault::FaultTemplate = Partition;
    assert_eq!(TRIES, 500);
    assert_eq!(sim::selfcheck::trouble_hash(1), sim::selfcheck::extended_fault_hash(1));
}
