//! The reasons for refusing input.

use crate::draft::grouped;
use std::fmt;

const FORMATS: &str = "export the traces as OTLP JSON, Jaeger JSON or Zipkin v2 JSON";

/// Why traces could not be imported. The message says what to do. One that is about a single file follows its name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Error {
    /// The files exceed [`MAX_BYTES`](crate::MAX_BYTES).
    TooLarge,
    /// The files have more spans than fit in memory.
    TooManySpans,
    /// The file goes on for too long without a span.
    NoEarlySpans,
    /// The file has no content.
    Empty,
    /// The file looks like UTF-16, but has no byte order mark.
    UnmarkedUtf16,
    /// The file is not text. It may be compressed.
    Binary,
    /// The file is text, but not JSON.
    NotJson,
    /// The file is a system description.
    Description,
    /// The JSON is malformed.
    Syntax {
        /// The line number, starting at 1.
        line: usize,
        /// The parser's message.
        what: String,
    },
    /// The file ends inside a JSON document.
    Incomplete,
    /// More than half of the file's lines are unreadable. JSON that spans lines counts as one.
    MostlyBroken {
        /// The number of unreadable lines.
        broken: usize,
        /// The number of lines.
        total: usize,
        /// The first unreadable line, starting at 1.
        first_line: usize,
    },
    /// The file is a JSON log, whose spans are inside the string with this key.
    Quoted(String),
    /// The file holds the named kind of data instead of spans.
    OtherData(&'static str),
    /// The file holds the named OpenTelemetry signal instead of traces.
    OtherSignal(&'static str),
    /// The file goes on for too long with only the named signal. The rest was not read.
    OtherSignalFirst(&'static str),
    /// The file is a search result that lists traces without their spans.
    Summaries,
    /// The file is JSON without any recognisable span.
    NoSpans,
    /// Too many of the files had to be skipped.
    UnusableFiles {
        /// The number of skipped files.
        count: usize,
        /// The number of files.
        total: usize,
        /// The names of the first few, and what is wrong with each.
        first: Vec<(String, Error)>,
    },
    /// No span is the start of a usable request.
    NoRequests,
}

impl Error {
    /// Whether traces may be lost by skipping a file for this reason.
    ///
    /// A long file that starts with logs or metrics is assumed to have none, so that it cannot fail an import.
    pub(crate) fn may_hide_traces(&self) -> bool {
        !matches!(
            self,
            Error::Empty
                | Error::Description
                | Error::Summaries
                | Error::NoSpans
                | Error::OtherData(_)
                | Error::OtherSignal(_)
                | Error::OtherSignalFirst(_)
        )
    }

    /// Why a file was skipped, in a few words.
    pub(crate) fn reason(&self) -> String {
        match self {
            Error::Empty => "empty".into(),
            Error::UnmarkedUtf16 => "UTF-16 without a byte order mark; save it as UTF-8".into(),
            Error::Binary => "compressed or binary; decompress it, or export it as JSON".into(),
            Error::NotJson => "not JSON".into(),
            Error::Description => "a system description".into(),
            Error::Syntax { line, .. } => format!("line {line} is not valid JSON"),
            Error::Incomplete => "cut off".into(),
            Error::MostlyBroken { .. } => "mostly unreadable".into(),
            Error::OtherData(what) => (*what).into(),
            Error::OtherSignal(signal) => format!("OpenTelemetry {signal}, not traces"),
            Error::OtherSignalFirst(signal) => format!("OpenTelemetry {signal}, and {}", Error::NoEarlySpans.reason()),
            Error::Summaries => "only summaries of traces".into(),
            Error::NoSpans => "no spans".into(),
            Error::NoEarlySpans => format!(
                "no span in its first {} MB",
                crate::records::MAX_BYTES_WITHOUT_SPANS >> 20
            ),
            _ => self.to_string(),
        }
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let shorter = "export a shorter period; a few thousand traces are enough";
        match self {
            Error::TooLarge => write!(
                f,
                "the limit is {} MB of traces in total; {shorter}",
                crate::MAX_BYTES >> 20
            ),
            Error::TooManySpans => {
                write!(
                    f,
                    "the limit is {} million spans; {shorter}",
                    crate::span::MAX_SPANS / 1_000_000
                )
            }
            Error::NoEarlySpans => write!(
                f,
                "found no span in the first {} MB of the file; leave it out, or keep only its lines with spans",
                crate::records::MAX_BYTES_WITHOUT_SPANS >> 20
            ),
            Error::Empty => write!(f, "the file is empty; {FORMATS}"),
            Error::UnmarkedUtf16 => write!(
                f,
                "the file looks like UTF-16 without a byte order mark; save it as UTF-8"
            ),
            Error::Binary => write!(
                f,
                "the file is compressed or binary, perhaps protobuf; decompress it, or {FORMATS}"
            ),
            Error::NotJson => write!(f, "the file is not JSON; {FORMATS}"),
            Error::Description => write!(f, "the file is already a system description, so it needs no import"),
            Error::Syntax { line, what } => write!(f, "line {line} is not valid JSON ({what}); export the file again"),
            Error::Incomplete => write!(
                f,
                "the file ends in the middle of its JSON; export or download it again"
            ),
            Error::MostlyBroken { broken, total, first_line } => write!(
                f,
                "{} of {} lines are not valid JSON, starting with line {first_line}; export the file again, or remove \
                 those lines",
                grouped(*broken),
                grouped(*total)
            ),
            Error::Quoted(key) => write!(
                f,
                "the file is a JSON log with spans inside its “{key}” strings; extract those first, for example with `jq -r`"
            ),
            Error::UnusableFiles { count, total, first } => {
                let causes = Vec::from_iter(first.iter().map(|(name, error)| format!("{name}: {error}"))).join(". ");
                match (grouped(*count), grouped(*total)) {
                    _ if *total == 1 => f.write_str(&causes),
                    (count, total) if count == total => write!(f, "none of the {total} files can be used. {causes}"),
                    (count, total) => write!(
                        f,
                        "{count} of the {total} files cannot be used; fix them or leave them out. {causes}"
                    ),
                }
            }
            Error::OtherData(_) | Error::OtherSignal(_) => write!(f, "the file contains {}; {FORMATS}", self.reason()),
            Error::OtherSignalFirst(_) => write!(
                f,
                "the file contains {}; leave it out, or keep only its lines with spans",
                self.reason()
            ),
            Error::Summaries => write!(
                f,
                "the file is a search result with only summaries; fetch each trace by its id"
            ),
            Error::NoSpans => write!(
                f,
                "found no spans in the file; check that the query matched some traces, and {FORMATS}"
            ),
            Error::NoRequests => write!(
                f,
                "found no usable request; each needs a root span that has a start time and a duration, is not a lone \
                 client span, and leads to at most 4,000 calls"
            ),
        }
    }
}

impl std::error::Error for Error {}
