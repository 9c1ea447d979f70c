//! Grows programs one random statement at a time, keeping each statement that the interpreter accepts. This finds the
//! edge of what it accepts, and rustc must agree with every result.

use crate::support::{Random, assert_same_as_compiled, check};

/// In a template, `$name` stands for any alternative of the rule with that name.
struct Grammar {
    start: &'static str,
    end: &'static str,
    rules: &'static [(&'static str, &'static [&'static str])],
}

const ITEMS: &str = "#[derive(Clone, Debug)] struct Log { n: u32, items: Vec<u32> }
fn add(to: &mut u32, n: &u32) { *to ^= n; }
fn pass(n: &mut u32) -> &mut u32 { *n ^= 1; n }";

const BORROWS: Grammar = Grammar {
    start: "let mut n = a % 9; let mut v = vec![n, 2]; let mut log = Log { n: 3, items: vec![4, 5] };
        let mut logs = vec![log.clone(); 2]; let mut r = &7; let f = || 8_u32;
        let s = &mut n; let w = &mut v; let t = &mut log;",
    end: r#"println!("{n} {v:?} {log:?} {logs:?}");"#,
    rules: &[
        (
            "$statement",
            &[
                "let s = &mut $number;",
                "let w = &mut $list;",
                "let t = &mut $log;",
                "r = &$number;",
                "let mut r = &$number;",
                "$number = $value;",
                "$number += $value;",
                "add(&mut $number, &$value);",
                "add(s, &$value);",
                "$list.push($value);",
                "$list.reverse();",
                "$list = $list.clone();",
                "$log = $log;",
                "$list.retain(|item| *item != $value + 50);",
                "let f = || $value + $value;",
                "let _ = $number;",
                "println!(\"{} {}\", $value, $value);",
                "for s in &mut $list { $statement *s += 1; }",
                "for t in logs.iter_mut() { $statement }",
                "for r in &$list { $statement }",
                "for _ in 0..2 { $statement $statement }",
                "if $value > 3 { $statement } else { $statement }",
                "match $number { k if k > $value => { $statement } _ => { $statement } }",
            ],
        ),
        (
            "$value",
            &[
                "$number",
                "$number",
                "*r",
                "f()",
                "($list.len() as u32)",
                "{ $statement 1 }",
            ],
        ),
        (
            "$number",
            &["n", "(*s)", "(*s)", "$log.n", "$list[0]", "$list[$value as usize % 2]"],
        ),
        ("$list", &["v", "(*w)", "$log.items"]),
        ("$log", &["log", "(*t)", "(*t)", "logs[$value as usize % 2]"]),
    ],
};

const POINTERS: Grammar = Grammar {
    start: "let mut n = a % 9; let mut v = vec![n, 2]; let mut o = Some(3_u32); let mut r = &7;
        let mut m = std::collections::BTreeMap::<u32, u32>::new(); let mut pair = (4_u32, 5_u32);
        let s = &mut n; let t = &mut pair.0;",
    end: r#"println!("{n} {v:?} {o:?} {m:?} {pair:?}");"#,
    rules: &[
        (
            "$statement",
            &[
                "let s = $pointer;",
                "let t = $pointer;",
                "let t: &mut u32 = $pointer;",
                "let (s, t) = ($pointer, $pointer);",
                "let (s, t) = &mut pair;",
                "r = $pointer;",
                "let mut r = &$number;",
                "$number = $value;",
                "$number += $value;",
                "$number += &$value;",
                "add($pointer, &$value);",
                "std::mem::swap($pointer, $pointer);",
                "m.insert($value, $value);",
                "v.push($value);",
                "o = None;",
                "println!(\"{} {}\", $value, $value);",
                "if let Some(s) = $option { $statement *s += 1; } else { $statement }",
                "match $option { Some(t) if *t > $value => { $statement } _ => { $statement } }",
                "match $number { 2.. if $value > 2 => { $statement } _ => { $statement } }",
                "for s in m.values_mut() { $statement }",
                "for t in [$pointer, $pointer] { $statement }",
                "for _ in 0..2 { $statement $statement }",
                "v.iter_mut().for_each(|s| { $statement });",
                "m.entry($value).and_modify(|t| { $statement });",
                "m.retain(|r, s| $value > 1);",
            ],
        ),
        (
            "$value",
            &[
                "1",
                "$number",
                "$number",
                "*r",
                "(m.len() as u32)",
                "std::mem::take($pointer)",
                "$option.map_or($value, |s| $value)",
                "({ $statement 1 })",
            ],
        ),
        (
            "$number",
            &["n", "v[0]", "pair.0", "pair.1", "(*s)", "(*t)", "(*$pointer)"],
        ),
        (
            "$pointer",
            &[
                "s",
                "t",
                "(&mut $number)",
                "(&mut $number)",
                "pass($pointer)",
                "m.entry($value).or_insert($value)",
                "o.get_or_insert_with(|| $value)",
                "$option.unwrap_or($pointer)",
                "(if a > 3 { $pointer } else { $pointer })",
                "(match $option { Some(s) => s, None => $pointer })",
                "({ let s = $pointer; &mut *s })",
            ],
        ),
        (
            "$option",
            &[
                "o.as_mut()",
                "m.get_mut(&$value)",
                "v.last_mut()",
                "Some($pointer)",
                "v.iter_mut().find(|k| **k > $value)",
                "$option.map(|t| $pointer)",
            ],
        ),
    ],
};

const INFERENCE: Grammar = Grammar {
    start: "let mut p = 2.0; let q = 3.0; let mut v = vec![1.5]; let mut o = Some(0.5);",
    end: r#"println!("{p:?} {q:?} {v:?} {o:?}");"#,
    rules: &[
        (
            "$statement",
            &[
                "let mut p = $number;",
                "let q = $number;",
                "let z: f64 = $number;",
                "p += $number;",
                "$number.abs();",
                "let mut v = vec![$number];",
                "let mut v: Vec<_> = $items.collect();",
                "v.extend($items);",
                "let mut o = $option;",
                "let z: Option<f64> = $option;",
                "let mut o = None; $statement o = $option;",
                "let f = |k| k * $number; let q = f($number);",
                "if $number < $number { $statement }",
                "$option == $option;",
            ],
        ),
        (
            "$number",
            &[
                "p",
                "p",
                "q",
                "q",
                "x",
                "1.0",
                "4.0",
                "v[0]",
                "($number + $number)",
                "(&$number * $number)",
                "(-$number)",
                "$number.abs()",
                "$number.clone()",
                "$number.into()",
                "f64::from($number)",
                "($number as f64)",
                "$items.sum()",
                "$option.unwrap_or($number)",
                "$option.map_or($number, |p| $number)",
                "$items.fold($number, |p, q| $number)",
                "(if a > 2 { $number } else { $number })",
            ],
        ),
        (
            "$option",
            &[
                "o",
                "None",
                "Some($number)",
                "$option.map(|p| $number)",
                "$items.reduce(|p, q| $number)",
            ],
        ),
        (
            "$items",
            &["v.iter().copied()", "[$number].into_iter()", "$items.map(|p| $number)"],
        ),
    ],
};

#[test]
#[ignore = "slow: compiles 75 programs"]
fn grown_programs_compile_and_give_the_same_values() {
    compare_with_rustc(1, 25);
}

#[test]
#[ignore = "compiles 1,500 programs"]
fn nightly_grown_programs_compile_and_give_the_same_values() {
    compare_with_rustc(2, 500);
}

fn compare_with_rustc(seed: u64, count: usize) {
    const ATTEMPTS: usize = 12;
    let mut random = Random::new(seed);
    for grammar in [BORROWS, INFERENCE, POINTERS] {
        let (mut programs, mut kept) = (Vec::new(), 0);
        for _ in 0..count {
            let mut body = String::new();
            for _ in 0..ATTEMPTS {
                let Some(statement) = grammar.statement(&mut random) else {
                    continue;
                };
                let longer = format!("{body}{statement}\n");
                if check(&grammar.program(&longer)).is_ok() {
                    (body, kept) = (longer, kept + 1);
                }
            }
            let source = grammar.program(&body);
            programs.push((source.clone(), check(&source).unwrap()));
        }
        assert!(kept > count * ATTEMPTS / 4, "only {kept} statements were accepted");
        assert_eq!(assert_same_as_compiled(&programs), count);
    }
}

impl Grammar {
    fn program(&self, body: &str) -> String {
        format!(
            "{ITEMS}\npub fn run(a: u32, x: f64) {{\n{}\n{body}{}\n}}",
            self.start, self.end
        )
    }

    /// `None` if the statement keeps growing.
    fn statement(&self, random: &mut Random) -> Option<String> {
        const MAX_EXPANSIONS: usize = 30;
        let mut text = "$statement".to_owned();
        for _ in 0..MAX_EXPANSIONS {
            let Some((name, alternatives)) = self.rules.iter().find(|(name, _)| text.contains(name)) else {
                return Some(text);
            };
            text = text.replacen(name, random.pick::<&str>(alternatives), 1);
        }
        None
    }
}
