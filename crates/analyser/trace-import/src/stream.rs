//! Reads one file from chunks, and decides whether it can be used.

use crate::Error;
use crate::encoding::{Decoder, HEAD_BYTES};
use crate::records::Records;
use crate::span::{Mark, Spans};
use crate::tally::Tally;

/// What reading a file found, or why it must be skipped.
pub(crate) type Outcome = Result<Tally, Error>;

pub(crate) struct Stream {
    stage: Stage,
    records: Records,
    before: Mark,
}

enum Stage {
    /// The first bytes, which are too few to recognise the file by.
    Head(Vec<u8>),
    Text(Decoder),
    Unreadable(Error),
}

impl Stream {
    pub(crate) fn new(spans: &Spans) -> Stream {
        Stream { stage: Stage::Head(Vec::new()), records: Records::default(), before: spans.mark() }
    }

    /// Fails only if a limit is exceeded.
    pub(crate) fn feed(&mut self, chunk: &[u8], spans: &mut Spans) -> Result<(), Error> {
        match &mut self.stage {
            Stage::Head(head) => {
                head.extend_from_slice(chunk);
                // Rotating a file with `copytruncate` leaves a NUL for every byte that it had. UTF-16 may start with one.
                let nul_bytes = &mut self.records.tally.nul_bytes;
                if *nul_bytes > 0 || head.starts_with(&[0, 0]) {
                    *nul_bytes += head.drain(..head.iter().take_while(|byte| **byte == 0).count()).len();
                }
                if head.len() >= HEAD_BYTES {
                    self.detect();
                }
            }
            Stage::Text(decoder) => decoder.decode(chunk, &mut self.records.text),
            Stage::Unreadable(_) => {}
        }
        self.read(Records::read, spans)
    }

    /// Fails only if a limit is exceeded. A file that must be skipped leaves no spans behind.
    pub(crate) fn end(mut self, spans: &mut Spans) -> Result<Outcome, Error> {
        self.detect();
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
        if let Stage::Unreadable(_) = self.stage {
            return Ok(());
        }
        match step(&mut self.records, spans) {
            Err(error) if self.records.lacks_early_spans() => {
                self.stage = Stage::Unreadable(error);
                Ok(())
            }
            result => result,
        }
    }

    fn detect(&mut self) {
        let Stage::Head(head) = &self.stage else { return };
        self.stage = match Decoder::detect(head, &mut self.records.text) {
            Ok((decoder, suspicion)) => {
                self.records.tally.suspicion = suspicion;
                Stage::Text(decoder)
            }
            Err(error) => Stage::Unreadable(error),
        };
    }
}
