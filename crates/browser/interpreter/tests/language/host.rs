//! The API between an application and a program.

use crate::support::check;
use interpreter::{ErrorKind, Host, Limits, Machine, Object, Program, Runner, Session, Value};
use std::cell::Cell;

const COUNTER: &str = "
    use crate::host::{Action, Answer, Node, Policy};
    #[derive(Default)]
    struct Counter { seen: Vec<u32> }
    impl Counter { fn reset(&mut self) {} }
    impl Policy for Counter {
        fn decide(&mut self, nodes: &[Node]) -> Action {
            self.seen.push(1);
            self.seen.extend((0..1).map(|_| nodes[0].id));
            Action::Route { node: self.seen.iter().sum() }
        }
    }
    pub fn answer() -> Answer { Box::new(Counter::default()) }";

#[test]
fn a_trait_object_keeps_its_state_between_calls_and_after_a_panic() {
    let program = check(COUNTER).unwrap();
    let mut machine = Machine::new(&program, Limits::default());
    let object = machine
        .call(program.function("fn answer() -> Answer").unwrap(), &mut [])
        .unwrap();
    assert!(
        program.method(&object, "reset").is_none(),
        "an inherent method does not override the trait's default"
    );

    let (decide, state) = program.method(&object, "decide").unwrap();
    let mut args = [state, Value::list(Vec::new())];
    assert_eq!(machine.call(decide, &mut args).unwrap_err().kind, ErrorKind::Panic);
    let nodes = Value::list(vec![Value::record(
        0,
        [Value::Int(10), Value::Bool(true), Value::Int(0)],
    )]);
    args[1] = nodes.clone();
    for total in [12, 23] {
        assert_eq!(
            machine.call(decide, &mut args),
            Ok(Value::record(2, [Value::Int(total)]))
        );
        assert_eq!(args[1], nodes);
    }
}

#[test]
fn arguments_are_converted_only_for_a_method_that_uses_them() {
    for (node, is_used) in [("1", false), ("nodes.len() as u32", true)] {
        let program = check(&COUNTER.replace("nodes[0].id", node)).unwrap();
        let runner = Runner::new(Session::new(&program, 1_000_000));
        let boxed = runner.call(program.function("fn answer() -> Answer").unwrap(), &mut []);
        let is_converted = Cell::new(false);
        let action = Object::new(runner, &boxed, &["decide"]).call(0, 1, &|slots| {
            is_converted.set(true);
            slots[0] = Value::list(vec![Value::UNIT]);
        });
        assert_eq!(
            (action, is_converted.get()),
            (Value::record(2, [Value::Int(2)]), is_used)
        );
    }
}

#[test]
fn an_entry_point_must_be_public_and_have_the_right_signature() {
    for source in ["fn f(n: u32) {}", "pub fn f(n: u64) {}", "pub fn g(n: u32) {}"] {
        let error = check(source).unwrap().function("fn f(n: u32)").unwrap_err();
        assert_eq!(error.to_string(), "the file must define `pub fn f(n: u32)`");
    }
}

#[test]
fn a_private_field_carries_a_rust_value_that_programs_cannot_reach() {
    let mut host = Host::new("host");
    host.types("#[derive(PartialEq)] struct Version { pub clock: u32, history: () }")
        .unwrap();
    host.function(Some("Version"), "fn writes(&self) -> usize", |args| {
        Value::Int(args[0].parts()[1].downcast::<Vec<u8>>().unwrap().len() as i128)
    })
    .unwrap();
    let program = |body: &str| {
        Program::new(
            &host,
            &format!("use host::Version; pub fn f(a: &Version, b: &Version) -> (usize, bool) {{ {body} }}"),
        )
    };
    for body in ["a.history; todo!()", "Version { clock: 1, ..*a }; todo!()"] {
        assert_eq!(
            program(body).err().map(|error| error.kind),
            Some(ErrorKind::Invalid),
            "{body}"
        );
    }

    let program = program("(a.writes() + a.clock as usize, a == b)").unwrap();
    let function = program
        .function("fn f(a: &Version, b: &Version) -> (usize, bool)")
        .unwrap();
    let version = |history: &[u8]| Value::record(0, [Value::Int(10), Value::foreign(history.to_vec())]);
    for (other, is_equal) in [([1, 2], true), ([1, 3], false)] {
        let result = Machine::new(&program, Limits::default()).call(function, &mut [version(&[1, 2]), version(&other)]);
        assert_eq!(result, Ok(Value::record(0, [Value::Int(12), Value::Bool(is_equal)])));
    }
}

#[test]
fn a_host_can_replace_equality_and_debug() {
    let mut host = Host::new("host");
    host.types("#[derive(Debug, PartialEq)] enum Gate { Reject, Refuse }")
        .unwrap();
    host.operator("==", ["Gate", "Gate", "bool"], |_| Value::Bool(true))
        .unwrap();
    host.debug("Gate", |_, f| f.write_str("closed")).unwrap();
    let source =
        r#"use host::Gate::*; pub fn f() { print!("{} {} {:?}", Reject == Refuse, Reject != Refuse, [Reject]); }"#;
    let program = Program::new(&host, source).unwrap();
    let mut machine = Machine::new(&program, Limits::default());
    machine.call(program.function("fn f()").unwrap(), &mut []).unwrap();
    assert_eq!(machine.take_output(), "true false [closed]");
}

#[test]
fn overwriting_an_argument_leaves_the_copies_that_a_program_kept() {
    let store = |slot: &mut Value, length, n| {
        slot.set_list(length, &|_, item| item.set_record(1, 1)[0].set_int(n));
    };
    let expected = |length, n| Value::list(vec![Value::option(Some(Value::Int(n))); length]);
    let mut slot = Value::UNIT;
    store(&mut slot, 3, 1);
    let list = slot.clone();
    store(&mut slot, 3, 2);
    let element = slot.parts()[0].clone();
    store(&mut slot, 2, 3);
    assert_eq!((list, slot), (expected(3, 1), expected(2, 3)));
    assert_eq!(element, Value::option(Some(Value::Int(2))));
}
