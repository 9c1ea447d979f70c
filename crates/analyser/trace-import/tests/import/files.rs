//! Encodings, chunks, limits and files that are not traces.

use super::{call, import, root, span, traces, try_import};
use trace_import::{Error, MAX_BYTES, check_size};

fn sample() -> String {
    traces(&vec![vec![root(30), call(2, "倉庫🦀", 5, 10)]; 20])
}

#[test]
fn encodings_and_chunk_sizes_give_the_same_draft() {
    let text = sample();
    let expected = import(&text).text;
    assert!(expected.contains("[component.\"倉庫🦀\"]"), "{expected}");
    let marked = format!("\u{feff}{text}");
    let utf16 = |text: &str, bytes: fn(u16) -> [u8; 2]| text.encode_utf16().flat_map(bytes).collect();
    let variants: [Vec<u8>; 6] = [
        text.clone().into(),
        marked.clone().into(),
        text.replace('\n', "\r\n").into(),
        utf16(&marked, u16::to_le_bytes),
        utf16(&marked, u16::to_be_bytes),
        utf16(&text, u16::to_le_bytes),
    ];
    for (index, bytes) in variants.iter().enumerate() {
        for chunk_bytes in [1, 7, 4_097] {
            assert_eq!(
                try_import(&[bytes], chunk_bytes).unwrap().text,
                expected,
                "{index}, {chunk_bytes}"
            );
        }
    }
}

#[test]
fn a_trace_may_be_spread_across_lines_and_files_and_repeated() {
    let (root, client, server) = (
        root(30),
        span(2, 1, "web CLIENT GET", 5, 10),
        span(3, 2, "cart SERVER GET", 6, 8),
    );
    let files = [format!("{server}\n{client}\n"), format!("[{root},{server}]")];
    let draft = try_import(&files.each_ref().map(String::as_bytes), 50).unwrap();
    assert_eq!(draft.text, import(&format!("[{root},{client},{server}]")).text);
}

#[test]
fn an_incomplete_last_line_is_ignored_with_a_note() {
    let text = sample();
    let draft = import(&text[..text.len() - 20]);
    assert_eq!(draft.summary, "2 components and 1 route from 19 requests (38 spans)");
    assert_eq!(draft.notes, ["Skipped 1 unreadable line: line 20 of 1.json."]);
}

#[test]
fn refuses_what_is_not_a_trace() {
    let cases: [(&[u8], Error); 12] = [
        (
            br#"{"traces":[{"traceID":"ab","rootServiceName":"web"}]}"#,
            Error::Summaries,
        ),
        (b" \n", Error::Empty),
        (b"\x1f\x8b\x08\0", Error::Compressed("gzip")),
        (b"\n\xa5\x02\n\x1c\n\x0cservice.name", Error::Binary),
        (b"[2026-01-01 10:00] INFO started", Error::NotJson),
        (b"<html>Sign in</html>", Error::NotJson),
        (b"name = \"Shop\"\n[load]\n", Error::Description),
        (br#"{"data":[{"spans":["#, Error::Incomplete),
        (b"[]", Error::NoSpans),
        (br#"{"level":"info","traceId":"ab"}"#, Error::NoSpans),
        (
            br#"{"resourceLogs":[{"traceId":"a","id":"b"}]}"#,
            Error::OtherSignal("logs"),
        ),
        (br#"{"resourceMetrics":[]}"#, Error::OtherSignal("metrics")),
    ];
    for (file, expected) in cases {
        let expected = Error::UnusableFiles { count: 1, total: 1, first: vec![("1.json".into(), expected)] };
        assert_eq!(try_import(&[file], 5).unwrap_err(), expected, "{}", file.escape_ascii());
    }
    let untimed = br#"[{"traceId":"a","id":"b"}]"#;
    assert_eq!(try_import(&[untimed], 5).unwrap_err(), Error::NoRequests);
}

#[test]
fn a_syntax_error_names_its_line() {
    let text = format!("[{}{{\"id\" 1}}]", sample().replace('\n', ",\n "));
    let error = try_import(&[text.as_bytes()], 1_000).unwrap_err();
    assert!(
        error.to_string().starts_with("1.json: line 21 is not valid JSON"),
        "{error}"
    );
    let nested = "[".repeat(10_000);
    assert!(matches!(
        try_import(&[nested.as_bytes()], 1_000),
        Err(Error::Syntax { .. })
    ));
}

#[test]
fn refuses_early() {
    assert_eq!(
        (check_size(MAX_BYTES), check_size(MAX_BYTES + 1)),
        (Ok(()), Err(Error::TooLarge))
    );
}
