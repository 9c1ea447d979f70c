//! The interpreter models only part of `std`. Calling the rest invalid would cost a correct answer its points.

use crate::errors::{compilable, first_error};
use interpreter::ErrorKind;

const IMPORTS: &str = "use std::{cmp::Ordering, collections::{BTreeMap, BTreeSet, HashMap, HashSet}, time::Duration};";

const VALID: &[&str] = &[
    "let s = HashSet::from([a]); &s & &s;",
    "let s = BTreeSet::from([a]); &s | &s;",
    "let s = BTreeSet::from([a]); let r = &s; r ^ r;",
    "let mut s = HashSet::new(); s.extend(&[a]); s.insert(a);",
    "let m = BTreeMap::from([(a, a)]); let mut n = BTreeMap::new(); n.extend(&m); n.insert(a, a);",
    "let mut m = BTreeMap::from([(a, a)]); println!(\"{:?}\", m.entry(a));",
    "let o: Option<u32> = a.into();",
    "let t: (u32, u32) = [a, a].into();",
    "let v: Vec<u32> = Vec::from(&[a][..]);",
    "let v: [u32; 1] = vec![a].try_into().unwrap();",
    "let r: Result<Vec<u8>, _> = (0..a).map(u8::try_from).collect();",
    "let n: Option<u32> = [Some(a)].into_iter().sum();",
    "let unit: () = (0..a).map(|_| ()).collect();",
    "(0..a).cmp(0..2);",
    "(0..a).partial_cmp(0..2);",
    "(0..a) == (0..2);",
    "let r: std::ops::Range<u32> = Default::default();",
    "let v: [Action; 0] = Default::default();",
    "let f = if a > 1 { |n: u32| n } else { |n: u32| n + 1 };",
    "let i = if a > 1 { vec![a].into_iter() } else { vec![1].into_iter() };",
    "let mut i = (0..a).rev(); i = (0..2).rev();",
    "let i = (0..a).map(|n| n + 1); i.clone().count();",
    "vec![a] == &[a];",
    "&mut 1 == &a;",
    "Box::new(a).pow(2);",
    "Box::new(a).min(Box::new(1));",
    "Box::new(x).max(1.0);",
    "Box::new(Log::default()).add(1);",
    "let b = Box::new(a); let r: &u32 = &b;",
    "[a].get(0..1);",
    "\"ab\".contains(\"a\");",
    "\"ab\".len();",
    "for n in Ok::<u32, u32>(a) {}",
    "Some(&mut 1).copied();",
    "Ordering::Less as i32;",
    "Duration::ZERO.as_millis() as u64 + 1;",
    "println!(\"{x:e}\");",
    "println!(\"{a:#x}\");",
    "println!(\"{a:x?}\");",
    "println!(\"{:p}\", &a);",
    "println!(\"{:.*}\", 2, x);",
    "println!(\"{:1$}\", x, 8);",
    "println!(concat!(\"a\", \"b\"));",
    "const N: u32 = 2_u32.pow(3);",
    "const X: f64 = 2.0_f64.max(1.0);",
    "const N: u32 = Some(1).unwrap();",
    "const N: usize = [1, 2].len();",
    "const M: BTreeMap<u32, u32> = BTreeMap::new();",
    "const D: Duration = Duration::ZERO.saturating_add(Duration::ZERO);",
    "let r = 0..a; r.start;",
    "let std::ops::Range { start, end } = 0..a;",
    "let r = &(0..a); r.clone().count();",
    "let mut r = 0..a; (&mut r).count();",
    "match Duration::ZERO { Duration::ZERO => {} _ => {} }",
    "let mut m = HashMap::<f64, u32>::new(); m.retain(|_, _| true);",
    "let n = a as _; let b: bool = true as _; let m: u64 = n;",
    "} #[derive(Default)] struct S { name: &'static str, list: &'static [u32] } fn f() {",
    "} #[derive(PartialEq, Eq, Hash, Default)] struct S(std::ops::Range<u32>); fn f() {",
    "} #[derive(Clone, Default)] struct S(Box<u32>, std::cmp::Reverse<u32>); fn f() {",
];

#[test]
fn valid_uses_are_never_called_invalid() {
    let bodies: Vec<String> = VALID.iter().map(|body| format!("{IMPORTS} {body}")).collect();
    let bodies: Vec<&str> = bodies.iter().map(String::as_str).collect();
    let compiled = compilable(&bodies);
    let problem = |(body, shown): (&&str, &&str)| match first_error(body) {
        _ if !compiled.contains(body) => Some(format!("{shown}\n  rustc rejects it")),
        Some(error) if error.kind == ErrorKind::Invalid => Some(format!("{shown}\n  {error}")),
        _ => None,
    };
    let problems: Vec<String> = bodies.iter().zip(VALID).filter_map(problem).collect();
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn an_inferred_cast_is_accepted_only_where_rustc_can_infer_it() {
    let bodies = [
        "let n = a as _;",
        "[1, 2][a as _];",
        "vec![1, 2][a as _];",
        "let n: u32 = vec![1, 2][a as _];",
        "[1, 2].get(a as _);",
        "let n: f64 = x * a as _;",
        "let n: f64 = a as _ * x;",
        "let n: u64 = 1 + a as _;",
        "let mut n = 1_u64; n += a as _;",
        "let n: u64 = 1 << a as _;",
        "x == a as _;",
        "x > a as _;",
        "a as _ == x;",
        "let n: i64 = -(a as _);",
        "let n: u64 = (a as _).min(1);",
        "let n: f64 = true as _;",
        "let n: u64 = 3_000_000_000 as _;",
        "let n: u8 = -1 as _;",
        "let n = a as _ as u64;",
        "for n in 0..a as _ {}",
        "f64::from(a as _);",
        "ms(1) * a as _;",
        "let n: u64 = [a].iter().map(|n| *n as _).sum();",
        "let n: Vec<u64> = [a].iter().map(|n| *n as _).collect();",
        "match a as _ { 0_u8 => {} _ => {} }",
        "println!(\"{}\", a as _);",
    ];
    let compiled = compilable(&bodies);
    let disagrees = |body: &&str| match first_error(body) {
        None => !compiled.contains(body),
        Some(error) => error.kind == ErrorKind::Invalid && compiled.contains(body),
    };
    assert_eq!(Vec::from_iter(bodies.into_iter().filter(disagrees)), [""; 0]);
}
