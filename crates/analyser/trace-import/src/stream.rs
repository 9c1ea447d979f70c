//! Reads one file from chunks, and decides whether it can be used.

use crate::Error;
use crate::diagnosis::{self, HEAD_BYTES};
use crate::records::Records;
use crate::span::{Mark, Spans};
use crate::tally::Tally;
use text_decoder::Transcoder;

/// What reading a file found, or why it must be skipped.
pub(crate) type Outcome = Result<Tally, Error>;

pub(crate) struct Stream {
    stage: Stage,
    /// The JSON parser validates its output, so bytes that can't be decoded cost only their line.
    transcoder: Transcoder,
    records: Records,
    before: Mark,
}

enum Stage {
    /// The first bytes, which are too few to diagnose the file by.
    Head,
    Text,
    Unreadable(Error),
}

impl Stream {
    pub(crate) fn new(spans: &Spans) -> Stream {
        Stream {
            stage: Stage::Head,
            transcoder: Transcoder::default(),
            records: Records::default(),
            before: spans.mark(),
        }
    }

    /// Fails only if a limit is exceeded.
    pub(crate) fn feed(&mut self, chunk: &[u8], spans: &mut Spans) -> Result<(), Error> {
        if let Stage::Unreadable(_) = self.stage {
            return Ok(());
        }
        self.transcoder.push(chunk, &mut self.records.text);
        if let Stage::Head = self.stage {
            // Rotating a file with `copytruncate` leaves a NUL for every byte that it had.
            let nul_bytes = self.records.text.iter().take_while(|byte| **byte == 0).count();
            self.records.text.drain(..nul_bytes);
            self.records.tally.nul_bytes += nul_bytes;
            if self.records.text.len() >= HEAD_BYTES {
                self.end_head();
            }
        }
        self.read(Records::read, spans)
    }

    /// Fails only if a limit is exceeded. A file that must be skipped leaves no spans behind.
    pub(crate) fn end(mut self, spans: &mut Spans) -> Result<Outcome, Error> {
        self.transcoder.finish(&mut self.records.text);
        self.end_head();
        self.read(Records::end, spans)?;
        let outcome = match self.stage {
            Stage::Unreadable(error) => Err(error),
            _ => self.records.tally.judge(),
        };
        if outcome.is_err() {
            spans.roll_back(self.before);
        }
        Ok(outcome)
    }

    /// A long file with no spans, such as a collector's metrics, ends only its own reading and not the import.
    fn read(
        &mut self,
        step: fn(&mut Records, &mut Spans) -> Result<(), Error>,
        spans: &mut Spans,
    ) -> Result<(), Error> {
        let Stage::Text = self.stage else { return Ok(()) };
        match step(&mut self.records, spans) {
            Err(error) if self.records.lacks_early_spans() => {
                self.stage = Stage::Unreadable(error);
                Ok(())
            }
            result => result,
        }
    }

    fn end_head(&mut self) {
        if let Stage::Head = self.stage {
            self.records.tally.suspicion = diagnosis::suspect(&self.records.text);
            self.stage = Stage::Text;
        }
    }
}
