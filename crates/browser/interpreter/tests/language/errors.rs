//! The kinds, positions and messages of errors. In each case, `§` marks the position.

use crate::support::{check, run, rustc};
use interpreter::{Error, ErrorKind, Limits, Position};

const ITEMS: &str = "use crate::host::{Action, Node, Policy, Time, ms};
#[derive(Default)] struct Log { total: u32, items: Vec<u32> }
impl Log { fn add(&mut self, n: u32) {} fn finish(self) {} }";

const INVALID: &[(&str, &str)] = &[
    (
        "let y: f64 = §a;",
        "expected `f64`, found `u32`; convert it with `as f64`",
    ),
    (
        "x §* 2;",
        "cannot compute `f64 * {integer}`; write a float with a point",
    ),
    ("ms(5) §+ x;", "cannot compute `Time + f64`"),
    (
        "[a].iter().filter(|n| n §> 2);",
        "cannot compare `&&u32` with `{integer}`; dereference",
    ),
    ("let total = 1; §totl;", "cannot find `totl`; did you mean `total`?"),
    ("§share(5);", "cannot find `share`; add it to the `use` line"),
    (
        "Log::default().§totals;",
        "no public field `totals`; did you mean `total`?",
    ),
    ("vec![a].§len;", "call the method with `len()`"),
    ("Log::default().§total();", "it is a field"),
    ("let y = 2.0; y.§max(x);", "add a suffix"),
    ("let y: u32 = §if x > 0.0 { 1 };", "needs an `else`"),
    ("let n: u8 = §256;", "256 is out of range for `u8`"),
    ("§f64::from(1_u64);", "convert it with `as f64`"),
    ("[x].iter().§max();", "compare floats with `total_cmp`"),
    ("println!(\"{}\", §vec![a]);", "print it with `{:?}`"),
    ("§ms(1, 2);", "expected 1 argument, found 2"),
    ("§Node { id: 1, up: true };", "missing the field `lag`"),
    (
        "§match Action::Wait { Action::Wait | Action::Route { .. } => {} }",
        "does not cover `Action::Retry(_)`",
    ),
    (
        "§match (a, true) { (0, _) | (2.., _) | (_, true) => {} }",
        "does not cover `(1, false)`",
    ),
    ("§a += 1;", "cannot change `a`; declare it with `mut`"),
    ("let n; n = 1; §n = 2;", "declare it with `mut`"),
    ("let n: u32; if x > 0.0 { n = 1; } §n;", "may not have a value"),
    (
        "let log = Log::default(); for _ in 0..a { §log.finish(); }",
        "`log` is used after it was moved",
    ),
    ("let log = &Log::default(); §log.add(1);", "through a `&` reference"),
    ("let v = vec![vec![a]]; let w = §v[0];", "cannot move this `Vec<u32>`"),
    ("let mut n = x; let r = &n; §n = 1.0; *r;", "`r` still borrows it"),
    (
        "let mut v = vec![a]; for n in &v { §v.push(*n); }",
        "the loop still borrows it",
    ),
    (
        "const T: Time = ms(1) §* 2;",
        "a constant cannot apply this operator to `Time`",
    ),
    ("const N: u8 = 200 §+ 100;", "attempt to add with overflow"),
    (
        "} struct P; impl Policy for P { fn §decide(&self, nodes: &[Node]) -> Action { todo!() } } fn f() {",
        "must be `fn decide(&mut self, _: &[Node]) -> Action`",
    ),
    ("let n = 1 §let m = 2;", "expected `;`"),
];

/// Programs that rustc rejects, for reasons that the interpreter does not model exactly.
const DOUBTFUL: &[&str] = &[
    "let n = 0; a / n;",
    "let n = if x > 0.0 { 0 } else { return }; a % n;",
    "a << 32;",
    "[a, a][2];",
    "let mut v = vec![a]; v[v.len() - 1] = 0;",
    "let mut v = vec![a]; let last = || v.len() - 1; v[last()] = 0;",
    "let mut v = vec![a]; v.swap(0, v.len() - 1);",
    "let mut v = vec![ms(1)]; v[0] += v[0];",
    "let mut v = vec![a]; v.retain(|n| *n > v[0]);",
    "let mut v = vec![a]; v.extend_from_slice(&v);",
    "let mut v = vec![a]; let first = v.first(); v.clear(); first;",
    "let mut n = a; let f = || n; n = 1; f();",
    "let r; { let n = a; r = &n; } *r;",
    "let mut r = &a; loop { let n = a; r = &n; break; } *r;",
    "let mut r = &a; let mut n = 1; let copy = r; r = &n; n = 2; *copy;",
    "let r = vec![a].first(); r;",
    "let f = |n: &u32| n;",
    "let v = vec![a]; let f = || { return; v; }; v;",
    "let mut n = a; let f = || { return; n = 1; }; f();",
    "let f = |n| n + 1; let mut m = a; f(&m); m = 2; f(&m);",
    "[a].into_iter().max_by_key(|n| n);",
    "let v = vec![a]; let f = move || v.len(); v;",
    "let f = |n| n + 1; f(1).max(2);",
    "(0..a).take_while(|_| true).rev();",
    "crate::host::Plan { route: &[Action::Retry(ms(1))], delay: None };",
    "} fn f(n: &u32) -> &u32 { let m = *n; &m",
    "} fn f(n: &mut u32) {} fn g(n: &u32) { f(n);",
    "} fn f(n: &u32) {} fn g(n: u32) { f(&mut n);",
    "} fn f(p: &mut u32, q: &mut u32) {} fn g(mut n: u32) { f(&mut n, &mut n);",
    "#[derive(Clone)] let n = 1;",
    // Inference must not know more than rustc does.
    "let m: Option<f64> = [1.0, 2.0].into_iter().reduce(|p, q| p.max(q));",
    "let y = 2.0; let z: f64 = Some(y).unwrap_or(y.abs());",
    "vec![x].extend([a.into()]);",
    "let o = None; o.copied().unwrap_or(a);",
    // Constants and certain panics.
    "const V: Vec<u32> = vec![1, 2];",
    "const V: Vec<u32> = vec![1; 2];",
    "const C: &Time = if true { let r = &ms(1); r } else { &Time::ZERO };",
    "let n; if x > 0.0 { n = 0; } else { return } a / n;",
    "let z = [0, 1]; a / z[0];",
    "} enum E { A } fn f(a: u32) { a / E::A as u32;",
    // syn parses these.
    "let true = a > 1 && a > 2 else { return };",
    "} enum E { pub A } fn f() {",
    "} struct S { _: u32 } fn f() {",
    "} fn f(Vec<u32>) {",
    "(a, x).01;",
    "((a, x),).0.0_1;",
    "match\"a\" { _ => {} }",
    "} #[derive[Clone]] struct S; fn f() {",
    "} #[allow(::a)] fn f() {",
    // Maps, `Result` and patterns.
    "std::collections::HashMap::new().insert(x, a);",
    "let s: std::collections::BTreeSet<_> = [x].into_iter().collect();",
    "let mut m = std::collections::BTreeMap::<u32, u32>::new(); m[&a] = 1;",
    "let s = std::collections::BTreeSet::new(); s.contains(&a);",
    "let r = Ok(a);",
    "let f = || { Err::<u8, u8>(1)?; Ok(()) };",
    "let n: u8 = (&a).try_into().unwrap();",
    "const N: f64 = f64::NAN; match x { N => {} _ => {} }",
    "const N: u32 = match 1 { N => 1, _ => 2 };",
    "match a as usize { 0..=usize::MAX => {} }",
    "let [p, q] = [0, 1]; a / p;",
    "use std::ops::RangeInclusive; RangeInclusive::contains(&(0..a), &a);",
    "use std::ops::Range; Range::contains(&(0..=a), &a);",
    // `&mut` references as values.
    "} fn f(v: &mut Vec<u32>) -> &mut u32 { if let Some(n) = v.first_mut() { return n; } &mut v[0]",
    "} fn f(v: &mut Vec<u32>) -> &u32 { match v.first() { Some(n) => n, None => { v.push(1); &v[0] } }",
    "} fn f(v: &mut Vec<u32>) -> &u32 { let r = &v[0]; if *r > 1 { v.clear(); panic!() } r",
    "} impl Log { fn f(&mut self, o: &mut Log) -> &mut u32 { let p = o; &mut p.total }",
    "} fn f(log: &mut Log) -> &'static u32 { &log.total",
    "} fn f(n: &mut u32) -> &u32 { n } fn g(mut n: u32) { let r = f(&mut n); n + *r;",
    "} fn f(p: &mut [u8], q: &mut [u8]) { std::mem::swap(p, q);",
    "let mut n = a; let s = &mut n; n += &(*s + 1);",
    "const N: u32 = (Vec::<u8>::new(), 1).1;",
    "const fn f(b: bool) -> (Vec<u8>, u8) { (Vec::new(), if b { return (Vec::new(), 0) } else { 1 }) }",
    "let v: [u8; 1 - 2];",
    "const N: u32 = 2; let v: [u8; N + 1];",
    "const N: usize = M; const M: usize = N; let v: [u8; N];",
    "} const N: usize = 1; fn f() { const M: usize = N; const N: usize = 2; let v: [u8; M] = [0];",
    "let (p, q) = (0..a).partition(|n| *n > 1);",
    "let (p, q): (Vec<_>, Vec<_>) = [a].iter().partition(|n| **n > 1);",
    "let mut v = vec![vec![a]]; v.extend(&[vec![a]]);",
    "std::collections::BTreeSet::from([x]);",
    "let mut n = a; for s in [&mut n] { n + 1; return; }",
    "let mut n = a; let unused = [&n].into_iter(); n = 1;",
    "} impl Log { fn f(&mut self) -> &u32 { &self.total } } fn g() { let r = Log::default().f(); *r;",
    "let s = { let mut n = a; &mut n }; *s = 1;",
    "let mut n = a; let s = &mut n; let t = s; *s = 1;",
    "let mut n = a; let s = &mut n; let t = &s; **t = 1;",
    "let mut n = a; let v = vec![&mut n]; *v[0] = 1;",
    "let mut v = vec![a]; let w = &mut v; for _ in w {} w.len();",
    "let mut r = &a; { let n = 1; let mut q = &n; std::mem::swap(&mut r, &mut q); } *r;",
    "let mut v = vec![&a]; { let n = 1; v.append(&mut vec![&n]); } v;",
    "let mut v = vec![ms(1)]; *v.first_mut().unwrap() += v[0];",
    "let mut n = a; Some(a).map_or_else(|| n += 1, |_| n += 2);",
    "let mut n = a; let r = &n; Some(a).map(|_| n = *r);",
    "let mut n: u32; Some(a).map(|_| n = 1);",
    "let mut o = Some(a); match o { Some(_) if o.take().is_some() => {} _ => {} }",
    "let mut o = Some(a); match &mut o { Some(n) if { *n = 1; true } => {} _ => {} }",
    // Ownership.
    "let n; debug_assert!({ n = 1; true }); n;",
    "let v = vec![a]; dbg!(v); v;",
    "fn f() -> u32 { a }",
    "let mut n = a; let r = &n; n = 1; let _ = r;",
    "let mut v = vec![a]; let s = &mut v[0]; v.len(); *s = 1;",
    "let mut v = vec![a]; for s in &mut v { v.len(); }",
    "let mut n = a; let s = &mut n; let f = || n; *s = 1;",
    "let mut n = a; let s = &mut n; let f = || *s + n;",
    "let mut n = a; let s = &mut n; s < s;",
    "let mut n = a; let s = &mut n; match a { 0 if n > 1 => {} _ => *s = 1 }",
    "let mut n = a; let s = &mut n; match *s { m if n > 1 => {} _ => {} }",
    "let mut n = Node::default(); let s = &mut n; let r = &s.id; n.up; r;",
    "let q: std::collections::VecDeque<u32> = Default::default(); &q[1..];",
];

/// Valid Rust that is outside the subset.
const UNSUPPORTED: &[(&str, &str)] = &[
    ("let mut n = a; let §r = vec![&mut n];", "use indices"),
    (
        "let mut n = a; let mut f = || §n += 1;",
        "changing `n` inside this closure",
    ),
    (
        "let m = std::collections::HashMap::<u8, u8>::new(); m.§values();",
        "use a `BTreeMap`",
    ),
    (
        "let s = std::collections::HashSet::<u8>::new(); for n in §&s {}",
        "use a `BTreeSet`",
    ),
    (
        "let s = std::collections::BTreeSet::from([a]); &s §- &s;",
        "`-` on sets",
    ),
    ("a.§checked_shr(1);", "`checked_shr` on `u32`; if that is"),
    ("x.§rem_euclid(2.0);", "`rem_euclid` on `f64`; if that is"),
    ("std::cmp::§min_by(a, a, u32::cmp);", "`min_by`; if that is"),
    ("std::time::Duration::ZERO.§as_millis();", "`as_millis() as u64`"),
    ("§*Box::new(a);", "`*` on `Box<u32>`"),
    ("let f = |§id| [a].contains(id); f(&7);", "add `: &u32`"),
    ("vec![a] §== vec![];", "add a type annotation"),
    (
        "} enum E { A } §mod m { pub const N: u8 = 3; } fn f() {",
        "a module; move",
    ),
    (
        "let mut items = 0..a; items.§next();",
        "`next` on an iterator in a variable",
    ),
    ("let s = §String::new();", "`String`"),
    ("let y: §f32 = 1.0;", "`f32`"),
    ("x.§sin();", "subset: `sin` on `f64`"),
    ("§format!(\"{a}\");", "`format!`; use `println!`"),
    ("use std::collections::§BinaryHeap;", "`BinaryHeap`; use a `BTreeSet`"),
    ("#§[cfg(test)] let x = 1.0;", "the attribute `cfg`"),
    ("} fn §f<T>(value: T) {", "type or lifetime parameters"),
];

const PANICS: &[(&str, &str)] = &[
    ("let v = [a]; &§v[1..=3];", "range end index 3 out of range"),
    (
        "let mut v = vec![a]; let unused = &mut §v[a as usize];",
        "index out of bounds",
    ),
    ("a §- 9;", "attempt to subtract with overflow"),
    (
        "let v = vec![1]; §v[a as usize];",
        "index out of bounds: the len is 1 but the index is 2",
    ),
    (
        "a.checked_sub(9).§unwrap();",
        "called `Option::unwrap()` on a `None` value",
    ),
    ("(0..9).map(|n| 1 §/ (n - a % 1)).count();", "attempt to divide by zero"),
    ("§todo!(\"step {}\", a)", "not yet implemented: step 2"),
];

fn source(body: &str) -> String {
    format!("{ITEMS}\npub fn run(a: u32, x: f64) {{\n{}\n}}", body.replace('§', ""))
}

pub(crate) fn first_error(body: &str) -> Option<Error> {
    check(&source(body))
        .and_then(|program| run(&program, Limits::default(), (2, 0.5)).1)
        .err()
}

pub(crate) fn assert_errors(cases: &[(&str, &str)], kind: ErrorKind) {
    let is_wrong = |(body, message): &&(&str, &str)| {
        let before: Vec<_> = body.split_once('§').unwrap().0.split('\n').collect();
        let line = ITEMS.lines().count() + 1 + before.len();
        let position = Position { line, column: before.last().unwrap().chars().count() + 1 };
        !first_error(body)
            .is_some_and(|error| (error.kind, error.position) == (kind, position) && error.message.contains(message))
    };
    let wrong: Vec<_> = cases
        .iter()
        .filter(is_wrong)
        .map(|(body, _)| format!("{body}\n{:?}", first_error(body)))
        .collect();
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// Checks only the reference version, because a later one may accept more.
pub(crate) fn assert_rustc_rejects(bodies: &[&str]) {
    if *rustc::IS_REFERENCE {
        assert_eq!(compilable(bodies), [""; 0]);
    }
}

/// The bodies that rustc accepts.
pub(crate) fn compilable<'a>(bodies: &[&'a str]) -> Vec<&'a str> {
    let sources: Vec<_> = bodies.iter().map(|body| source(body)).collect();
    let errors = rustc::errors(&sources.iter().map(String::as_str).collect::<Vec<_>>());
    bodies
        .iter()
        .enumerate()
        .filter(|(index, _)| !errors.contains_key(index))
        .map(|(_, body)| *body)
        .collect()
}

#[test]
fn mistakes_are_explained_where_they_are() {
    assert_errors(INVALID, ErrorKind::Invalid);
    assert_rustc_rejects(&INVALID.iter().map(|(body, _)| *body).collect::<Vec<_>>());
}

#[test]
fn subtle_mistakes_are_rejected_before_they_run() {
    let accepted: Vec<_> = DOUBTFUL.iter().filter(|body| check(&source(body)).is_ok()).collect();
    assert!(accepted.is_empty(), "{accepted:#?}");
    assert_rustc_rejects(DOUBTFUL);
}

#[test]
fn valid_rust_outside_the_subset_is_not_called_invalid() {
    assert_errors(UNSUPPORTED, ErrorKind::Unsupported);
    let bodies: Vec<_> = UNSUPPORTED.iter().map(|(body, _)| *body).collect();
    assert_eq!(compilable(&bodies), bodies);
    for error in bodies.into_iter().filter_map(first_error) {
        assert!(error.message.starts_with("outside the supported subset: "), "{error}");
    }
}

#[test]
fn panics_have_a_position_and_the_standard_message() {
    assert_errors(PANICS, ErrorKind::Panic);
}
