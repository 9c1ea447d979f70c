//! Drives a model against the fake, in virtual time. `check.py` describes the input and output, and builds this file
//! with each model in turn.

#[rustfmt::skip]
mod model;

use designs::retry_storm::{Failure, Gate, Next, Observation, ms};
use std::cmp::Reverse;
use std::collections::BinaryHeap;

type Reply = Option<(u64, bool)>;
type Script = ((u64, u64), Vec<(u64, Vec<Reply>)>);

const TIMEOUT_MS: u64 = 1000;

#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Event {
    Send,
    Success,
    Error,
    Timeout,
}

fn run(((from, to), requests): &Script, jitter: &mut sim::Stream) -> Vec<(bool, u32)> {
    let mut policy = model::answer();
    let mut outcomes = vec![(false, 0); requests.len()];
    let arrivals = requests.iter().enumerate();
    let mut events: BinaryHeap<_> = arrivals
        .map(|(i, (at, _))| Reverse((ms(*at), i, Event::Send)))
        .collect();
    while let Some(Reverse((now, i, event))) = events.pop() {
        let ((arrival, replies), (succeeded, tries)) = (&requests[i], &mut outcomes[i]);
        let failure = match event {
            Event::Error => Failure::Failed,
            Event::Timeout => Failure::TimedOut,
            Event::Send | Event::Success => Failure::None,
        };
        let (waited, random) = (now - ms(*arrival), jitter.unit());
        let seen = Observation { tries: *tries, failure, waited, now, random, ..Observation::default() };
        match event {
            Event::Send if policy.may_send(&seen) == Gate::Reject => {}
            Event::Send => {
                let is_stalled = (ms(*from)..ms(*to)).contains(&now);
                let (delay, ending) = match replies[*tries as usize] {
                    Some((delay, ok)) if delay < TIMEOUT_MS && !is_stalled => {
                        (delay, if ok { Event::Success } else { Event::Error })
                    }
                    _ => (TIMEOUT_MS, Event::Timeout),
                };
                *tries += 1;
                events.push(Reverse((now + ms(delay), i, ending)));
            }
            Event::Success => {
                *succeeded = true;
                policy.on_success(&seen);
            }
            Event::Error | Event::Timeout => {
                if let Next::Retry(delay) = policy.on_failure(&seen) {
                    events.push(Reverse((now + delay, i, Event::Send)));
                }
            }
        }
    }
    outcomes
}

fn main() -> Result<(), Box<dyn std::error::Error>> {
    let scripts: Vec<Script> = serde_json::from_str(&std::io::read_to_string(std::io::stdin())?)?;
    let mut jitter = sim::Stream::new(1, 0);
    let outcomes: Vec<_> = scripts.iter().map(|script| run(script, &mut jitter)).collect();
    println!("{}", serde_json::to_string(&outcomes)?);
    Ok(())
}
