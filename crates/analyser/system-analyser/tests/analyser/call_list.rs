//! The form's text for a list of calls.

use system_analyser::page::call_list::{display, of_value, parse, to_value};

fn listed(text: &str, known: &[&str]) -> String {
    to_value(&parse(text, known)).map_or(String::new(), |value| value.to_string())
}

#[test]
fn form_text_and_toml_round_trip() {
    let text = "a, then b and c, then d or e";
    assert_eq!(listed(text, &[]), r#"["a", ["b", "c"], { any = ["d", "e"] }]"#);
    assert_eq!(display(&of_value(&listed(text, &[]).parse().unwrap())), text);
    assert_eq!(listed(" a,b then c, ", &[]), r#"["a", "b", "c"]"#);
    assert_eq!([listed("a and", &[]), listed(" , ", &[])], [r#"["a"]"#, ""]);
}

#[test]
fn a_known_name_is_not_cut() {
    let known = ["search", "search and rank", "a, b"];
    assert_eq!(
        listed("search and rank and a, b", &known),
        r#"[["search and rank", "a, b"]]"#
    );
    assert_eq!(listed("searcher, 検索", &known), r#"["searcher", "検索"]"#);
}
