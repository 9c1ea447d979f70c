//! What the subset lacks, and what to write instead.

mod survey;

pub(crate) use survey::survey;

use crate::error::{Error, SUBSET};
use crate::spelling::look_up;

pub(crate) const GENERICS: &str = "type or lifetime parameters; use a concrete type, and return a copy or an index";
pub(crate) const IMPL_TRAIT: &str = "`impl Trait`; use `&dyn Fn` for a closure, and a slice or `Vec` for an iterator";
pub(crate) const FUNCTION_POINTER: &str = "a function pointer; use an enum and `match`";
pub(crate) const OTHER_TRAIT: &str = "implementing this trait; derive it, or write an ordinary method";
pub(crate) const STATIC: &str = "a `static`; use a `const` or a field";
pub(crate) const MODULE: &str = "a module; move its items to the top level";
pub(crate) const TRAIT: &str = "defining a trait; use ordinary methods, or an enum and `match`";
pub(crate) const MACRO: &str = "a macro outside a function; write a function";

/// The types that need no import.
pub(crate) const TYPES: [(&str, &str); 3] = [
    ("f32", "use `f64`"),
    ("i128 u128", "use a 64-bit integer or `f64`"),
    ("String char", "use `&str` or an enum"),
];

const ITEMS: [(&str, &str); 10] = [
    ("BinaryHeap LinkedList", "use a `BTreeSet` or a sorted `Vec`"),
    ("hash_map btree_map", "use `entry(key).or_insert(…)` or `get_mut`"),
    ("hash", "mix the bits with `wrapping_mul` and `^`"),
    ("Instant SystemTime thread", "use the time that your function is given"),
    ("fmt error", "derive `Debug`, and print with `{:?}`"),
    ("cell rc sync", "keep the value in a field of `self`"),
    (
        "array repeat repeat_n repeat_with from_fn successors",
        "use `[value; N]`, `[(); N].map(…)` or `(0..n).map(…)`",
    ),
    ("format write writeln", "use `println!`"),
    ("drop", "put the variable in a block"),
    (
        "MIN MAX INFINITY NEG_INFINITY EPSILON NAN u32 u64 usize i32 i64",
        "name the constant on its type, as in `f64::MAX`",
    ),
];

const METHODS: [(&str, &str); 10] = [
    ("drain split_off", "use `std::mem::take`, `retain` or `truncate`"),
    (
        "select_nth_unstable select_nth_unstable_by",
        "use `sort_by` or `sort_by_key`",
    ),
    (
        "scan peekable cycle unzip try_fold try_for_each map_while",
        "use a loop",
    ),
    (
        "rev next_back rposition rfind",
        "collect into a `Vec`, and use `iter().rev()`",
    ),
    ("range", "use `iter().filter(…)`"),
    ("into_iter", "use `iter()`, or nothing on a range"),
    ("make_contiguous", "collect into a `Vec`"),
    ("to_owned clone_from", "use `clone`"),
    ("eq ne lt le gt ge", "use a comparison operator"),
    (
        "xor iter_mut as_slice as_deref inspect transpose",
        "use `match` or a loop",
    ),
];

/// Describes a standard type, module, function or macro.
pub(crate) fn item(name: &str) -> String {
    let key = name.trim_end_matches('!');
    let advice = look_up(&TYPES, key).or(look_up(&ITEMS, key));
    format!("`{name}`; {}", advice.unwrap_or(WRITE_IT))
}

pub(crate) fn method_advice(name: &str) -> Option<&'static str> {
    look_up(&METHODS, name)
}

/// The interpreter does not know every name in `std`, so it cannot tell whether a missing one exists.
pub(crate) const WRITE_IT: &str = "if that is the right name, write your own version";

/// Adds other limitations to the first one's message, one to a line. Each is named once.
pub(crate) fn combine(mut first: Error, mut others: Vec<Error>) -> Error {
    const MAX_LISTED: usize = 20;
    others.sort_by_key(|other| other.position);
    let mut listed = vec![first.clone()];
    for other in others {
        if listed
            .iter()
            .any(|known| known.position == other.position || known.message == other.message)
        {
            continue;
        }
        if listed.len() == MAX_LISTED {
            first.message += ".\nThere are more";
            break;
        }
        first.message += &format!(
            ".\nAlso line {}: {}",
            other.position.line,
            other.message.trim_start_matches(SUBSET)
        );
        listed.push(other);
    }
    first
}
