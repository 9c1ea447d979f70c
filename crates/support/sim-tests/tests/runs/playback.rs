//! Tests the playback data in a trace: station occupancy and delivery failures.

use sim::parts::{InFlight, Key};
use sim::{Cx, DeliveryFailure, Discipline, Dist, Id, Node, Sim, Station, Time, Trace, ms};

/// Accepts a job every millisecond and sends itself four responses: timely, duplicate, error and late error.
struct Desk {
    jobs: Station<()>,
    calls: InFlight<()>,
}

impl Node for Desk {
    type Msg = (Key, Result<(), ()>);

    fn start(&mut self, cx: &mut Cx<'_, Self::Msg>) {
        (1..=3).for_each(|i| _ = cx.set_timer(ms(i), 0));
        let [first, second] = [(); 2].map(|()| self.calls.open(()));
        for answer in [(first, Ok(())), (first, Ok(())), (second, Err(())), (second, Err(()))] {
            cx.send(0, answer);
        }
    }

    fn is_error((_, answer): &Self::Msg) -> bool {
        answer.is_err()
    }

    fn message(&mut self, _: Id, (key, _): Self::Msg, _: &mut Cx<'_, Self::Msg>) {
        self.calls.close(key);
    }

    fn timer(&mut self, _: u64, _: &mut Cx<'_, Self::Msg>) {
        _ = self.jobs.arrive(());
    }
}

fn watched() -> Trace {
    let mut sim = Sim::new(1, Dist::Constant(ms(10)));
    sim.add(Desk { jobs: Station::new(1, 9, Discipline::Fifo), calls: InFlight::default() });
    sim.trace(true);
    sim.run_until(Time::MAX);
    sim.take_trace()
}

#[test]
fn occupancy_changes_are_timestamped() {
    let occupancy: Vec<_> = watched()
        .occupancy()
        .iter()
        .map(|l| (l.at, l.busy, l.waiting))
        .collect();
    assert_eq!(occupancy, [(ms(1), 1, 0), (ms(2), 1, 1), (ms(3), 1, 2)]);
}

#[test]
fn late_and_error_responses_are_delivery_failures() {
    let trace = watched();
    let last = trace.len() - 1;
    assert_eq!(
        trace.delivery_failures(),
        [
            (last - 2, DeliveryFailure::Late),
            (last - 1, DeliveryFailure::Error),
            (last, DeliveryFailure::Late)
        ]
    );
}
