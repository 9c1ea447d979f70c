//! Declares a host, and times an interpreted hedging policy against the same policy compiled.

use interpreter::{Error, Host, Limits, Machine, Program, Value};
use std::hint::black_box;
use std::time::{Duration, Instant};

const CALLS: u32 = 500_000;
const ROUNDS: usize = 20;

const TYPES: &str = "
    #[derive(Clone, Copy, PartialEq)]
    struct Time(u64);
    struct Observation { pub waited: Time, pub hedges: u32, pub requests: u32 }
    enum Action { Hedge, AskAgain(Time) }
    trait Policy { fn decide(&mut self, seen: &Observation) -> Action; }
    type Answer = Box<dyn Policy>;";

const SOURCE: &str = "
    use host::{Action, Answer, Observation, Policy, ms};

    #[derive(Default)]
    pub struct Hedger {}

    impl Policy for Hedger {
        fn decide(&mut self, seen: &Observation) -> Action {
            if seen.waited == ms(0) {
                return Action::AskAgain(ms(20));
            }
            if seen.hedges * 100 < seen.requests * 5 {
                return Action::Hedge;
            }
            Action::AskAgain(ms(20))
        }
    }

    pub fn answer() -> Answer {
        Box::new(Hedger::default())
    }";

/// The fields of an `Observation`.
type Observation = [u32; 3];

fn main() -> Result<(), Error> {
    let mut host = Host::new("host");
    host.types(TYPES)?;
    host.function(None, "const fn ms(n: u64) -> Time", |args| {
        Value::Int(args[0].int() * 1_000_000)
    })?;

    let start = Instant::now();
    let program = Program::new(&host, SOURCE)?;
    println!("checked in {:.1?}", start.elapsed());

    let mut machine = Machine::new(&program, Limits::default());
    let answer = machine.call(program.function("fn answer() -> Answer")?, &mut [])?;
    let (decide, state) = program.method(&answer, "decide").expect("the trait requires it");
    let mut args = [state, Value::UNIT];
    let (hedges, interpreted) = time(&mut |seen| {
        args[1] = Value::record(0, seen.map(|field| Value::Int(field.into())));
        let action = machine.call(decide, &mut args).expect("the policy does not panic");
        matches!(action, Value::Record(0, _))
    });
    let (expected, compiled) = time(&mut |[waited, hedges, requests]| waited != 0 && hedges * 100 < requests * 5);
    assert_eq!(hedges, expected);
    println!("{interpreted:?} a call interpreted, {compiled:?} compiled");
    Ok(())
}

/// The number of hedges in a round, and the time for each call in the fastest round.
fn time(policy: &mut dyn FnMut(Observation) -> bool) -> (usize, Duration) {
    let round = |_| {
        let start = Instant::now();
        let hedges = (0..CALLS)
            .filter(|n| black_box(&mut *policy)([n % 2, n % 2_000, 20_000]))
            .count();
        (hedges, start.elapsed() / CALLS)
    };
    (0..ROUNDS).map(round).min().expect("there is a round")
}
