//! Offers the interpreter the items that `programs/host.rs` offers rustc.

use interpreter::{Error, Host, Value};
use std::sync::LazyLock;

const TYPES: &str = "
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)] struct Time(u64);
    #[derive(Clone, Copy, Debug, Default, PartialEq, PartialOrd)] struct Share(pub f64);
    #[derive(Clone, Copy, Debug, PartialEq)] enum Action { Wait, Retry(Time), Route { node: u32 } }
    #[derive(Clone, Copy, Debug, PartialEq)] struct Node { pub id: u32, pub up: bool, pub lag: Time }
    #[derive(Clone, Copy, Debug)] struct Plan { pub route: &'static [Action], pub delay: Delay }
    type Delay = Option<Time>;
    trait Policy { fn decide(&mut self, nodes: &[Node]) -> Action; fn reset(&mut self) {} }
    type Answer = Box<dyn Policy>;";

pub(crate) fn host() -> &'static Host {
    static HOST: LazyLock<Host> = LazyLock::new(|| declare().unwrap());
    &HOST
}

fn declare() -> Result<Host, Error> {
    let mut host = Host::new("crate::host");
    host.types(TYPES)?;
    host.function(None, "const fn ms(n: u64) -> Time", |args| args[0].clone())?;
    host.function(None, "fn share(n: impl Into<f64>) -> Share", |args| {
        let value = match args[0] {
            Value::Float(x) => x,
            Value::Bool(b) => f64::from(b),
            ref other => other.int() as f64,
        };
        Value::record(0, [Value::Float(value)])
    })?;
    host.function(Some("Time"), "fn as_ms(self) -> f64", |args| {
        Value::Float(args[0].int() as f64)
    })?;
    host.function(Some("Node"), "fn default() -> Node", |_| {
        Value::record(0, [Value::Int(9), Value::Bool(true), Value::Int(0)])
    })?;
    host.constant(Some("Time"), "ZERO", "Time", |_| Value::Int(0))?;
    host.constant(None, "LIMIT", "u32", |_| Value::Int(5))?;
    let add = |args: &[Value]| Value::Int((args[0].int() + args[1].int()).min(u64::MAX.into()));
    host.operator("+", ["Time", "Time", "Time"], add)?;
    host.operator("+=", ["Time", "Time", "Time"], add)?;
    host.operator("*", ["Time", "u64", "Time"], |args| {
        Value::Int((args[0].int() as u64).saturating_mul(args[1].int() as u64).into())
    })?;
    host.display("Time", |time, f| write!(f, "{} ms", time.int()))?;
    host.display("Share", |share, f| write!(f, "{}%", share.parts()[0].float()))?;
    host.function(Some("Share"), "fn fraction(self) -> f64", |args| {
        Value::Float(args[0].parts()[0].float() / 100.0)
    })?;
    host.function(Some("Share"), "fn of(fraction: f64) -> Share", |args| {
        Value::record(0, [Value::Float(args[0].float() * 100.0)])
    })?;
    host.sum("Time")?;
    Ok(host)
}
