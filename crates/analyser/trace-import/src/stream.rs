//! Parses one file, which holds one or more JSON documents, from chunks.

use crate::Error;
use crate::encoding::{Decoder, HEAD_BYTES};
use crate::formats::SpanReader;
use crate::span::Spans;
use json_event_parser::{JsonEvent, LowLevelJsonParser};

/// A file with no span in this many bytes is refused. A collector's file may start with logs and metrics.
const MAX_BYTES_WITHOUT_SPANS: usize = 32 << 20;
/// The limit on a single string, which has to be buffered.
const MAX_TOKEN_BYTES: usize = 8 << 20;
const MAX_NESTING: usize = 200;

#[derive(PartialEq)]
pub(crate) enum Ending {
    Complete,
    /// The last of several documents is incomplete, as in a file that is still being written.
    CutOff,
}

#[derive(Default)]
pub(crate) struct Stream {
    decoder: Option<Decoder>,
    /// Unparsed text, or the file's first bytes while there is no decoder.
    buffer: Vec<u8>,
    /// `None` between documents.
    parser: Option<LowLevelJsonParser>,
    reader: SpanReader,
    depth: usize,
    parsed_bytes: usize,
    parsed_lines: usize,
    documents: usize,
    /// The spans that were read since the last complete document.
    recent_spans: usize,
    spans: usize,
}

impl Stream {
    pub(crate) fn feed(&mut self, chunk: &[u8], spans: &mut Spans) -> Result<(), Error> {
        match &mut self.decoder {
            Some(decoder) => decoder.decode(chunk, &mut self.buffer),
            None => {
                self.buffer.extend_from_slice(chunk);
                if self.buffer.len() < HEAD_BYTES {
                    return Ok(());
                }
                self.detect()?;
            }
        }
        self.parse(spans)?;
        if self.buffer.len() > MAX_TOKEN_BYTES {
            return Err(self.syntax_error(0, &format!("a value is longer than {} MB", MAX_TOKEN_BYTES >> 20)));
        }
        if self.spans == 0 && self.parsed_bytes > MAX_BYTES_WITHOUT_SPANS {
            return Err(self.reader.why_no_spans());
        }
        Ok(())
    }

    pub(crate) fn end(mut self, spans: &mut Spans) -> Result<Ending, Error> {
        if self.decoder.is_none() {
            self.detect()?;
        }
        // The parser waits for three bytes before it starts a document, and `[]` has only two.
        self.buffer.push(b' ');
        self.parse(spans)?;
        spans.all.truncate(spans.all.len() - self.recent_spans);
        match (self.parser.is_some(), self.documents) {
            (false, 0) => Err(Error::Empty),
            (true, 0) => Err(Error::Incomplete),
            _ if self.spans == self.recent_spans => Err(self.reader.why_no_spans()),
            (true, _) => Ok(Ending::CutOff),
            (false, _) => Ok(Ending::Complete),
        }
    }

    fn detect(&mut self) -> Result<(), Error> {
        let (decoder, text) = Decoder::detect(&self.buffer)?;
        (self.decoder, self.buffer) = (Some(decoder), text);
        Ok(())
    }

    /// Consumes every complete token in the buffer.
    fn parse(&mut self, spans: &mut Spans) -> Result<(), Error> {
        let mut at = 0;
        loop {
            if self.parser.is_none() {
                at = self.buffer.len() - self.buffer[at..].trim_ascii_start().len();
                if at == self.buffer.len() {
                    break;
                }
            }
            let parser = self
                .parser
                .get_or_insert_with(|| LowLevelJsonParser::new().with_max_stack_size(MAX_NESTING));
            let result = parser.parse_next(&self.buffer[at..], false);
            at += result.consumed_bytes;
            let event = match result.event {
                Some(Ok(event)) => event,
                Some(Err(error)) => return Err(self.syntax_error(at.saturating_sub(1), error.message())),
                None => break,
            };
            match event {
                JsonEvent::StartArray | JsonEvent::StartObject => self.depth += 1,
                JsonEvent::EndArray | JsonEvent::EndObject => self.depth -= 1,
                _ => {}
            }
            let before = spans.all.len();
            self.reader.read(&event, spans)?;
            self.spans += spans.all.len() - before;
            self.recent_spans += spans.all.len() - before;
            if self.depth == 0 {
                (self.parser, self.recent_spans) = (None, 0);
                self.documents += 1;
            }
        }
        self.parsed_lines += lines(&self.buffer[..at]);
        self.parsed_bytes += at;
        self.buffer.drain(..at);
        Ok(())
    }

    fn syntax_error(&self, at: usize, what: &str) -> Error {
        Error::Syntax {
            line: 1 + self.parsed_lines + lines(&self.buffer[..at]),
            what: crate::names::printable(what),
        }
    }
}

fn lines(text: &[u8]) -> usize {
    text.iter().filter(|byte| **byte == b'\n').count()
}
