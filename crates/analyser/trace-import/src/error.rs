//! The reasons for refusing input.

use std::fmt;

const FORMATS: &str = "export the traces as OTLP JSON, Jaeger JSON or Zipkin v2 JSON";

/// Why traces could not be imported. The message says what to do, and follows the file's name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Error {
    /// The files exceed [`MAX_BYTES`](crate::MAX_BYTES).
    TooLarge,
    /// The files have more spans than fit in memory.
    TooManySpans,
    /// The file has no content.
    Empty,
    /// The file is an archive in the named format.
    Compressed(&'static str),
    /// The file is not text.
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
    /// The file ends inside its first JSON document.
    Incomplete,
    /// The file holds the named kind of data instead of spans.
    OtherData(&'static str),
    /// The file is a search result that lists traces without their spans.
    Summaries,
    /// The file is JSON without any recognisable span.
    NoSpans,
    /// No span is the start of a usable request.
    NoRequests,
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
            Error::Empty => write!(f, "the file is empty; {FORMATS}"),
            Error::Compressed(format) => write!(f, "the file is compressed ({format}); decompress it first"),
            Error::Binary => write!(f, "the file is binary, perhaps protobuf; {FORMATS}"),
            Error::NotJson => write!(f, "the file is not JSON; {FORMATS}"),
            Error::Description => write!(f, "the file is already a system description, so it needs no import"),
            Error::Syntax { line, what } => write!(f, "line {line} is not valid JSON ({what}); export the file again"),
            Error::Incomplete => write!(
                f,
                "the file ends in the middle of its JSON; export or download it again"
            ),
            Error::OtherData(what) => write!(f, "the file contains {what}; {FORMATS}"),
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
