//! Compares generated arithmetic with compiled Rust, including overflow, division by zero and casts.

use crate::support::{Random, assert_same_as_compiled, check, transcript};

const TYPES: [&str; 11] = [
    "u8", "u16", "u32", "u64", "usize", "i8", "i16", "i32", "i64", "isize", "f64",
];

#[test]
#[ignore = "slow: compiles 150 programs"]
fn generated_programs_give_the_same_values_as_compiled_rust() {
    compare_with_rustc(1, 150);
}

#[test]
#[ignore = "compiles 1,500 programs"]
fn nightly_generated_programs_give_the_same_values() {
    compare_with_rustc(2, 1_500);
}

fn compare_with_rustc(seed: u64, count: usize) {
    let mut generator = Generator { random: Random::new(seed), variables: Vec::new() };
    let mut programs = Vec::new();
    for _ in 0..count {
        let source = generator.program();
        match check(&source) {
            Ok(program) => programs.push((source, program)),
            Err(error) => assert!(error.message.contains("always panics"), "{error}\n{source}"),
        }
    }
    // A run that panics at once compares no values, and one that never panics compares no overflow.
    let transcripts: String = programs.iter().filter_map(|(_, program)| transcript(program)).collect();
    let [finished, panicked] = ["finished", "panicked"].map(|end| transcripts.matches(end).count());
    println!(
        "seed {seed}: {} programs, {finished} runs finished, {panicked} panicked",
        programs.len()
    );
    assert!(finished.min(panicked) > count / 2);
    assert!(assert_same_as_compiled(&programs) > count / 2);
}

struct Generator {
    random: Random,
    /// The type of each variable `v0`, `v1` and so on.
    variables: Vec<&'static str>,
}

impl Generator {
    fn program(&mut self) -> String {
        self.variables.clear();
        let mut body = String::new();
        for index in 0..4 {
            let ty = *self.random.pick(&TYPES);
            body += &format!("let mut v{index}: {ty} = {};\n", self.number(ty, 2));
            self.variables.push(ty);
            body += &format!("{}\nprintln!(\"{{v{index}:?}}\");\n", self.statement());
        }
        format!("pub fn run(a: u32, x: f64) {{\n{body}}}")
    }

    fn statement(&mut self) -> String {
        let index = self.random.below(self.variables.len());
        let ty = self.variables[index];
        let assignment = format!("v{index} {}= {};", self.operator(ty), self.number(ty, 1));
        match self.random.below(3) {
            0 => format!("for _ in 0..a % 4 {{ {assignment} }}"),
            1 => format!("if {} {{ {assignment} }}", self.condition(1)),
            _ => assignment,
        }
    }

    fn number(&mut self, ty: &str, depth: usize) -> String {
        if depth == 0 {
            return self.leaf(ty);
        }
        let (left, right) = (self.number(ty, depth - 1), self.number(ty, depth - 1));
        match self.random.below(8) {
            0 => {
                let other = *self.random.pick(&TYPES);
                format!("({} as {ty})", self.number(other, depth - 1))
            }
            1 => format!("(if {} {{ {left} }} else {{ {right} }})", self.condition(depth - 1)),
            2 if ty == "f64" => format!(
                "{left}.{}()",
                self.random.word("abs floor ceil round trunc fract sqrt signum")
            ),
            3 if ty == "f64" => format!("{left}.powi({} % 9)", self.number("i32", 0)),
            2 | 3 => {
                let methods =
                    "min max saturating_add saturating_sub saturating_mul wrapping_add wrapping_sub wrapping_mul";
                format!("{left}.{}({right})", self.random.word(methods))
            }
            4 if ty != "f64" => format!("({left} {} (a % 11))", self.random.word("<< >>")),
            5 => format!("({}{left})", if ty.starts_with('u') { "!" } else { "-" }),
            _ => format!("({left} {} {right})", self.operator(ty)),
        }
    }

    fn leaf(&mut self, ty: &str) -> String {
        match self.random.below(8) {
            0 => format!("{ty}::{}", self.random.word("MIN MAX")),
            1 | 2 => format!("{}_{ty}", self.random.word("1 2 3 10 127")),
            3 | 4 if !self.variables.is_empty() => format!("(v{} as {ty})", self.random.below(self.variables.len())),
            _ => format!("({} as {ty})", self.random.word("a x")),
        }
    }

    fn operator(&mut self, ty: &str) -> &'static str {
        self.random
            .word(if ty == "f64" { "+ - * / %" } else { "+ - * / % & | ^" })
    }

    fn condition(&mut self, depth: usize) -> String {
        let ty = *self.random.pick(&TYPES);
        format!(
            "{} {} {}",
            self.number(ty, depth),
            self.random.word("== != < <= > >="),
            self.number(ty, depth)
        )
    }
}
