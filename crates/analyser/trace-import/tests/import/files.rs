//! Encodings, chunks, limits and files that are not traces.

use super::{call, import, root, span, traces, try_import};
use trace_import::{Error, MAX_BYTES, check_size};

fn sample() -> String {
    traces(&vec![vec![root(30), call(2, "倉庫🦀", 5, 10)]; 20])
}

fn utf16(text: &str, bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
    text.encode_utf16().flat_map(bytes).collect()
}

#[test]
fn encodings_and_chunk_sizes_give_the_same_draft() {
    let text = sample();
    let expected = import(&text).text;
    assert!(expected.contains("[component.\"倉庫🦀\"]"), "{expected}");
    let marked = format!("\u{feff}{text}");
    let variants: [Vec<u8>; 5] = [
        text.clone().into(),
        marked.clone().into(),
        text.replace('\n', "\r\n").into(),
        utf16(&marked, u16::to_le_bytes),
        utf16(&marked, u16::to_be_bytes),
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
fn utf16_without_a_byte_order_mark_is_refused() {
    for bytes in [u16::to_le_bytes, u16::to_be_bytes] {
        for chunk_bytes in [1, usize::MAX] {
            let error = try_import(&[&utf16(&sample(), bytes)], chunk_bytes).unwrap_err();
            assert_eq!(
                error.to_string(),
                "1.json: the file looks like UTF-16 without a byte order mark; save it as UTF-8"
            );
        }
    }
}

#[test]
fn a_name_that_cannot_be_decoded_costs_its_line() {
    let mut units = Vec::from_iter(format!("\u{feff}{}", sample()).encode_utf16());
    let low_surrogate = units.iter().position(|unit| (0xdc00..0xe000).contains(unit));
    units.remove(low_surrogate.unwrap());
    let mut utf8 = sample().into_bytes();
    utf8.remove(sample().find('🦀').unwrap());
    for file in [units.into_iter().flat_map(u16::to_le_bytes).collect(), utf8] {
        let draft = try_import(&[&file], 7).unwrap();
        assert_eq!(draft.summary, "2 components and 1 route from 19 requests (38 spans)");
        assert_eq!(draft.notes, ["Skipped 1 unreadable line: line 1 of 1.json."]);
    }
    let error = try_import(&[b"[\n{\"name\":\"caf\xe9\"}]"], 7).unwrap_err().to_string();
    assert!(error.contains("line 2") && error.contains("Invalid UTF-8"), "{error}");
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
        (b"\x1f\x8b\x08\0", Error::Binary),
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
