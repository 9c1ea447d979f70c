//! Unreadable lines and files are skipped with a note, unless most of the input is unreadable.

use super::try_import;
use trace_import::{Draft, Error, Importer};

const METRICS: &str = r#"{"resourceMetrics":[{"resource":{"attributes":[]},"scopeMetrics":[]}]}"#;
const LOGS: &str = r#"{"resourceLogs":[{"scopeLogs":[{"logRecords":[{"traceId":"1","spanId":"1"}]}]}]}"#;
const PROTOBUF: &[u8] = b"\n\xa5\x02\n\x1c\n\x0cservice.name\x12\x07\n\x05shelf";

/// Writes the trace with this number, which has two spans, as one line.
type Format = fn(usize) -> String;
const FORMATS: [Format; 3] = [otlp, jaeger, zipkin];

pub(super) fn resource_spans(trace: usize) -> String {
    let span = |id, parent, end| {
        format!(
            r#"{{"traceId":"{trace:x}","spanId":"{id}","parentSpanId":"{parent}","name":"GET /","startTimeUnixNano":"1000","endTimeUnixNano":"{end}000000"}}"#
        )
    };
    format!(
        r#"{{"resource":{{"attributes":[{{"key":"service.name","value":{{"stringValue":"shelf"}}}}]}},"scopeSpans":[{{"spans":[{},{}]}}]}}"#,
        span(1, 0, trace + 1),
        span(2, 1, 1)
    )
}

pub(super) fn otlp(trace: usize) -> String {
    format!(r#"{{"resourceSpans":[{}]}}"#, resource_spans(trace))
}

fn jaeger(trace: usize) -> String {
    let span = |id, parent, duration| {
        format!(
            r#"{{"traceID":"{trace:x}","spanID":"{id}","parentSpanID":"{parent}","operationName":"GET /","processID":"p1","startTime":1,"duration":{duration}000}}"#
        )
    };
    let spans = [span(1, 0, trace + 1), span(2, 1, 1)].join(",");
    format!(r#"{{"data":[{{"spans":[{spans}],"processes":{{"p1":{{"serviceName":"shelf"}}}}}}],"errors":null}}"#)
}

fn zipkin(trace: usize) -> String {
    let span = |id, parent, duration| {
        format!(
            r#"{{"traceId":"{trace:x}","id":"{id}","parentId":"{parent}","name":"GET /","timestamp":1,"duration":{duration}000,"localEndpoint":{{"serviceName":"shelf"}}}}"#
        )
    };
    format!("[{},{}]", span(1, 0, trace + 1), span(2, 1, 1))
}

pub(super) fn lines(format: Format, traces: impl IntoIterator<Item = usize>) -> String {
    traces.into_iter().map(|trace| format(trace) + "\n").collect()
}

/// Puts each value on a line of its own, indented by `indent` for each level.
fn spread(json: &str, indent: &str) -> String {
    let (mut text, mut depth) = (String::new(), 0);
    for c in json.chars() {
        depth = depth + usize::from("[{".contains(c)) - usize::from("]}".contains(c));
        let line_break = format!("\n{}", indent.repeat(depth));
        text += &match c {
            '[' | '{' | ',' => format!("{c}{line_break}"),
            ']' | '}' => format!("{line_break}{c}"),
            _ => c.into(),
        };
    }
    text + "\n"
}

/// Imports the files in chunks of several sizes, which must make no difference.
#[track_caller]
fn import(files: &[&[u8]]) -> Result<Draft, Error> {
    let whole = try_import(files, usize::MAX);
    for chunk_bytes in [7, 1_000] {
        assert_eq!(format!("{:?}", try_import(files, chunk_bytes)), format!("{whole:?}"));
    }
    whole
}

/// Asserts that the files give the same description as `clean`, and returns their notes.
#[track_caller]
pub(super) fn notes_besides(clean: &str, files: &[&[u8]]) -> Vec<String> {
    let context = files[0].escape_ascii();
    let draft = import(files).unwrap_or_else(|error| panic!("{error}\n{context:.2000}"));
    let expected = super::import(clean);
    let description = |draft: &Draft| draft.text.split_once("\nname = ").unwrap().1.to_owned();
    assert_eq!(
        (&draft.summary, description(&draft)),
        (&expected.summary, description(&expected)),
        "{context:.2000}"
    );
    draft.notes
}

#[track_caller]
pub(super) fn refusal(files: &[&[u8]]) -> String {
    import(files).unwrap_err().to_string()
}

#[test]
fn a_line_that_is_cut_off_anywhere_costs_only_itself() {
    for format in FORMATS {
        for (broken, line_break) in [(1, "\n"), (2, "\r\n"), (3, "\n"), (4, "\n"), (4, "")] {
            let (before, after) = (lines(format, 1..broken), lines(format, broken + 1..=4));
            let line = format(broken);
            for length in 1..line.len() {
                let file = format!("{before}{}{line_break}{after}", &line[..length]);
                let notes = notes_besides(&format!("{before}{after}"), &[file.as_bytes()]);
                assert_eq!(
                    notes,
                    [format!("Skipped 1 unreadable line: line {broken} of 1.json.")],
                    "{file}"
                );
            }
        }
    }
}

#[test]
fn other_damage_costs_only_its_line() {
    for format in FORMATS {
        let line = format(99).into_bytes();
        let (head, tail) = line.split_at(line.len() - 12);
        let damaged: [&[&[u8]]; 8] = [
            &[head, b"\xff\xfe", tail],
            &[head, b"\0", tail],
            &[head, &[0; 5_000]],
            &[head, &line],
            &[&line, b"]"],
            &[&line[18..]],
            &[b"\x01\x02\x03\xff"],
            &[b"upstream connect error"],
        ];
        for pieces in damaged {
            // The second place is beyond the bytes by which a file is recognised.
            for place in [1, 20] {
                let (before, after) = (lines(format, 1..place), lines(format, place..=21));
                let file = [before.as_bytes(), &pieces.concat(), b"\n", after.as_bytes()].concat();
                let notes = notes_besides(&format!("{before}{after}"), &[&file]);
                assert_eq!(notes, [format!("Skipped 1 unreadable line: line {place} of 1.json.")]);
            }
        }
    }
}

#[test]
fn a_skipped_line_leaves_no_links_or_names_behind() {
    let kept = r#"[{"traceId":"1","id":"1","kind":"SERVER","timestamp":1,"duration":9000,"localEndpoint":{"serviceName":"web"}},
        {"traceId":"1","id":"2","parentId":"1","kind":"PRODUCER","timestamp":2,"duration":10,"localEndpoint":{"serviceName":"web"}},
        {"traceId":"1","id":"3","parentId":"1","kind":"CLIENT","timestamp":20,"duration":10,"localEndpoint":{"serviceName":"web"},"tags":{"server.address":"cart"}},
        {"traceId":"2","id":"1","kind":"CONSUMER","timestamp":9,"duration":9000,"localEndpoint":{"serviceName":"mail"}}]"#;
    let broken = r#"{"spans":[{"traceId":"2","spanId":"1","kind":5,"serviceName":"cart","links":[{"traceId":"1","spanId":"2"}]},"#;
    notes_besides(kept, &[format!("{kept}\n{broken}").as_bytes()]);
}

#[test]
fn a_document_on_many_lines_is_skipped_as_a_whole() {
    for format in FORMATS {
        let [first, broken, third, fourth] = [1, 2, 3, 4].map(|trace| spread(&format(trace), "  "));
        let (clean, start) = (lines(format, [1, 3, 4]), first.lines().count() + 1);
        let cut_off = broken.split_inclusive('\n').scan(String::new(), |text, line| {
            *text += line;
            Some(text.clone())
        });
        for damaged in cut_off
            .filter(|text| *text != broken)
            .chain([broken.replacen(':', ";", 1)])
        {
            let end = start + damaged.lines().count() - 1;
            let notes = notes_besides(&clean, &[format!("{first}{damaged}{third}{fourth}").as_bytes()]);
            assert!(
                notes.len() == 1 && notes[0].ends_with(&format!(" {end} of 1.json.")),
                "{notes:?}\n{damaged}"
            );
        }
        for indent in ["  ", ""] {
            let whole = spread(&format(1), indent);
            assert_eq!(notes_besides(&format(1), &[whole.as_bytes()]), [""; 0]);
            assert!(refusal(&[whole.replacen(':', ";", 1).as_bytes()]).contains("not valid JSON"));
        }
    }
}

#[test]
fn a_file_without_line_breaks_keeps_its_complete_documents() {
    let file = lines(otlp, 1..=3).replace('\n', "");
    assert_eq!(
        notes_besides(&lines(otlp, 1..=2), &[&file.as_bytes()[..file.len() - 9]]),
        ["Skipped 1 unreadable line: the end of line 1 of 1.json."]
    );
}

#[test]
fn the_nuls_that_rotation_leaves_cost_nothing() {
    for format in FORMATS {
        let (first, second) = (lines(format, 1..=2), lines(format, 3..=4));
        for (count, noted) in [(1, "1 NUL byte "), (2, "2 NUL bytes"), (10_000, "10,000 NUL bytes")] {
            let nuls = "\0".repeat(count);
            for file in [
                [&nuls, &first, &second],
                [&first, &nuls, &second],
                [&first, &second, &nuls],
            ] {
                let notes = notes_besides(&lines(format, 1..=4), &[file.map(String::as_bytes).concat().as_slice()]);
                assert!(notes.len() == 1 && notes[0].contains(noted), "{notes:?}");
            }
        }
    }
    let after_a_large_file = [vec![0; 33 << 20], otlp(1).into()].concat();
    assert!(try_import(&[&after_a_large_file], 1 << 20).is_ok());
}

#[test]
fn metrics_and_logs_are_counted_but_are_not_damage() {
    let file = format!("{METRICS}\n{LOGS}\n{}\n{METRICS}\n{{\n{{\n", otlp(1));
    assert_eq!(
        notes_besides(&otlp(1), &[file.as_bytes()]),
        [
            "Skipped 2 unreadable lines: line 5 of 1.json, line 6 of 1.json.",
            "Ignored 3 lines with no spans, such as metrics or logs."
        ]
    );
}

#[test]
fn a_note_names_the_first_few_but_the_draft_only_counts() {
    let file: String = (1..=3).map(|trace| format!("{}\nnoise\n", otlp(trace))).collect();
    let draft = import(&[
        b"",
        file.as_bytes(),
        METRICS.as_bytes(),
        LOGS.as_bytes(),
        b"[]",
        file.as_bytes(),
    ])
    .unwrap();
    assert_eq!(
        draft.notes,
        [
            "Skipped 4 files: 1.json (empty), 3.json (OpenTelemetry metrics, not traces), \
             4.json (OpenTelemetry logs, not traces), and 1 more.",
            "Skipped 6 unreadable lines: line 2 of 2.json, line 4 of 2.json, line 6 of 2.json, and 3 more."
        ]
    );
    assert!(
        draft
            .text
            .contains("# Skipped 4 files.\n#\n# Skipped 6 unreadable lines.\n"),
        "{}",
        draft.text
    );
    assert!(!draft.text.contains(".json"));
}

#[test]
fn an_unusable_file_is_skipped_with_its_reason() {
    let (clean, mostly_broken) = (lines(otlp, 1..=2), format!("{}\nnoise\nnoise\n", otlp(3)));
    let cut_off = zipkin(3);
    let binary = "compressed or binary; decompress it, or export it as JSON";
    let cases: [(&[u8], &str); 8] = [
        (b"", "empty"),
        (&[0; 5_000], "empty"),
        (b"Exported on Tuesday.", "not JSON"),
        (br#"{"name":"shop"}"#, "no spans"),
        (b"\x1f\x8b\x08\0", binary),
        (PROTOBUF, binary),
        (&cut_off.as_bytes()[..cut_off.len() - 1], "cut off"),
        (mostly_broken.as_bytes(), "mostly unreadable"),
    ];
    for (file, reason) in cases {
        assert_eq!(
            notes_besides(&clean, &[file, clean.as_bytes()]),
            [format!("Skipped 1 file: 1.json ({reason}).")]
        );
        assert_eq!(
            notes_besides(&clean, &[clean.as_bytes(), file]),
            [format!("Skipped 1 file: 2.json ({reason}).")]
        );
    }
}

#[test]
fn mostly_unreadable_input_is_refused() {
    let good = lines(otlp, 1..=3);
    for broken in ["noise\n", "{\"resourceSpans\":[\n", "{\"resourceSp\n"] {
        notes_besides(&good, &[format!("{good}{}", broken.repeat(3)).as_bytes()]);
        for count in [4, 300] {
            let message = refusal(&[format!("{good}{}", broken.repeat(count)).as_bytes()]);
            let expected = format!(
                "1.json: {count} of {} lines are not valid JSON, starting with line 4;",
                count + 3
            );
            assert!(message.starts_with(&expected), "{message}");
        }
    }
    let (good, large) = (good.as_bytes(), PROTOBUF.repeat(100));
    notes_besides(&lines(otlp, 1..=3), &[good, PROTOBUF, PROTOBUF]);
    let message = refusal(&[good, &large, &large]);
    assert!(
        message.starts_with("2 of the 3 files cannot be used") && message.contains("protobuf"),
        "{message}"
    );
    assert!(
        refusal(&[b"", METRICS.as_bytes()]).starts_with("none of the 2 files can be used. 1.json: the file is empty")
    );
}

#[test]
fn protobuf_is_recognised_with_a_length_prefix_or_a_brace() {
    for start in [&b"\0\0\x01\xa5"[..], b"\n{", b"\n["] {
        assert!(refusal(&[&[start, PROTOBUF].concat()]).contains("perhaps protobuf"));
    }
}

#[test]
fn a_limit_refuses_the_import_however_much_else_is_readable() {
    let good = lines(otlp, 1..=9);
    let long = format!("{{\"name\":\"{}\"}}", "x".repeat(9 << 20));
    for (line, limit) in [(long, "longer than 8 MB"), ("[".repeat(201), "200 levels")] {
        for chunk_bytes in [1 << 20, usize::MAX] {
            let file = format!("{good}{line}\n{good}");
            let error = try_import(&[good.as_bytes(), file.as_bytes()], chunk_bytes).unwrap_err();
            assert!(error.to_string().contains(limit), "{error}");
        }
    }
}

#[test]
fn a_long_file_without_an_early_span_is_skipped_unread() {
    let good = lines(otlp, 1..=9);
    let logs = format!("{{\"resourceLogs\":\"{}\"}}\n", "x".repeat(1 << 20));
    let text = format!("{}\n", "x".repeat(1 << 20));
    for (line, reason) in [
        (logs, "OpenTelemetry logs, and no span in its first 32 MB"),
        (text, "first 32 MB"),
    ] {
        let long = line.repeat(33) + &lines(otlp, 10..=12);
        let draft = try_import(&[long.as_bytes(), good.as_bytes()], 1 << 20).unwrap();
        assert!(draft.summary.contains("from 9 requests"), "{}", draft.summary);
        assert!(draft.notes[0].contains(reason), "{}", draft.notes[0]);
        let alone = try_import(&[long.as_bytes()], 1 << 20).unwrap_err().to_string();
        assert!(alone.contains(reason), "{alone}");
    }
}

#[test]
#[ignore = "slow: reads 2 million spans"]
fn the_limit_on_spans_refuses_the_import() {
    let line = format!("[{}]\n", [r#"{"traceId":"1","id":"1"}"#; 1_000].join(","));
    let mut importer = Importer::default();
    assert_eq!(
        (0..=2_000).try_for_each(|_| importer.feed(line.as_bytes())),
        Err(Error::TooManySpans)
    );
}
