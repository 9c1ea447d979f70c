//! Makes small random mistakes in a program.

use super::Random;
use proc_macro2::{Delimiter, Spacing, TokenStream, TokenTree};

const WORDS: &str = "& &mut * - ! mut move pub _ self Self None true 0 1 300 2.0 u8 u32 i64 usize f64 bool ; , ? .. \
    + - / % == < && || | << = += return break continue const unknown";
const SUFFIXES: &str = ".clone() .iter() .len() .unwrap() .abs() .0 [0] .into() .rev() .sum() .copied() .max(1) ()";

/// The program's tokens, with each operator as one.
pub(crate) fn tokens(source: &str) -> Vec<String> {
    let mut tokens = Vec::new();
    flatten(source.parse().unwrap(), &mut tokens);
    tokens
}

fn flatten(stream: TokenStream, tokens: &mut Vec<String>) {
    let mut joined = String::new();
    for token in stream {
        match &token {
            TokenTree::Group(group) => {
                let (open, close) = match group.delimiter() {
                    Delimiter::Parenthesis => ("(", ")"),
                    Delimiter::Bracket => ("[", "]"),
                    _ => ("{", "}"),
                };
                tokens.push(open.into());
                flatten(group.stream(), tokens);
                tokens.push(close.into());
            }
            TokenTree::Punct(punct) if punct.spacing() == Spacing::Joint => joined.push(punct.as_char()),
            _ => tokens.push(std::mem::take(&mut joined) + &token.to_string()),
        }
    }
}

/// Applies one mutation. The brackets stay balanced.
pub(crate) fn mutate(tokens: &[String], random: &mut Random) -> String {
    let mut tokens = tokens.to_vec();
    // A mutation that does not apply to this program is replaced by another.
    while try_mutation(&mut tokens, random).is_none() {}
    tokens.join(" ")
}

fn try_mutation(tokens: &mut Vec<String>, random: &mut Random) -> Option<()> {
    let is_name = |token: &str| token.starts_with(char::is_alphabetic) && syn::parse_str::<syn::Ident>(token).is_ok();
    let is_plain = |token: &str| !"()[]{}".contains(token);
    match random.below(10) {
        0 => drop(tokens.remove(find(tokens, random, |token| token == "mut")?)),
        1 => drop(tokens.remove(find(tokens, random, |token| ["&", "*", "&&"].contains(&token))?)),
        2 => drop(tokens.drain(element(tokens, find(tokens, random, |token| token == "=>")?, ",")?)),
        3 | 4 => {
            let (from, to) = (find(tokens, random, is_name)?, find(tokens, random, is_name)?);
            tokens[to] = tokens[from].clone();
        }
        5 => {
            let index = find(tokens, random, is_plain)?;
            tokens[index] = random.word(WORDS).into();
        }
        6 => {
            let index = find(tokens, random, is_name)?;
            let (index, words) = *random.pick(&[(index, "& * &mut - mut"), (index + 1, SUFFIXES)]);
            tokens.insert(index, random.word(words).into());
        }
        // Repeating or moving a statement causes uses after a move, and conflicts between borrows.
        kind => {
            let range = element(tokens, find(tokens, random, |token| token == ";")?, ";")?;
            let statement: Vec<_> = if kind == 7 {
                tokens[range].to_vec()
            } else {
                tokens.drain(range).collect()
            };
            let index = find(tokens, random, |token| token == ";")? + 1;
            tokens.splice(index..index, statement);
        }
    }
    Some(())
}

/// The index of a random token that passes a test.
fn find(tokens: &[String], random: &mut Random, test: impl Fn(&str) -> bool) -> Option<usize> {
    let start = random.below(tokens.len());
    (0..4 * tokens.len())
        .map(|_| random.below(tokens.len()))
        .chain(start..tokens.len())
        .find(|&index| test(&tokens[index]))
}

/// The statement or match arm around a token, including the separator that ends it.
fn element(tokens: &[String], index: usize, separator: &str) -> Option<std::ops::Range<usize>> {
    let depth_change = |token: &str| i32::from("([{".contains(token)) - i32::from(")]}".contains(token));
    let mut depth = 0;
    let before = (0..index).rev().find(|&position| {
        depth += depth_change(&tokens[position]);
        depth > 0 || (depth == 0 && tokens[position] == separator)
    })?;
    let mut depth = 0;
    let end = (index..tokens.len()).find(|&position| {
        depth += depth_change(&tokens[position]);
        depth < 0 || (depth == 0 && tokens[position] == separator)
    })?;
    (tokens[end] == separator).then_some(before + 1..end + 1)
}
