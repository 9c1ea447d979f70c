//! Two runs side by side: what a side is called, what is reported on, and how both go on.

/// What a side is called.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Names {
    /// In the keys of its facts.
    pub(crate) key: &'static str,
    /// In the figures, and over its column.
    pub(crate) legend: &'static str,
    /// Behind the labels of its facts.
    pub(crate) label: &'static str,
    /// As the subject of a sentence.
    pub(crate) subject: &'static str,
}

/// What is reported on.
#[derive(Clone, Debug)]
pub(crate) struct Reported {
    /// The phase that counts.
    pub(crate) phase: usize,
    /// The beginning of a sentence about it.
    pub(crate) when: String,
    /// Over the table.
    pub(crate) caption: String,
}

/// Writes how a `Pair` of two `sides`, each with its `run`, goes on and is replayed: until when both run (or which share is `done`), what
/// their columns are called, and what stands behind the labels of their facts. What they show is its `view`.
macro_rules! side_by_side {
    (done $done:expr, $column:expr, $label:expr) => {
        impl Pair {
            /// Goes on for about `events` events; false when both runs are over.
            pub(super) fn advance(&mut self, events: u64) -> bool {
                let half = events.div_ceil(2);
                let more = self.sides.each_mut().map(|side| side.run.advance(half));
                more[0] || more[1]
            }

            /// Share of the run that both have come through.
            pub(super) fn share_done(&self) -> f64 {
                let done: fn(&Pair) -> f64 = $done;
                done(self)
            }

            /// Runs both to the end, for a replay.
            pub(super) fn finish(mut self) -> Pair {
                $crate::playback::record_if_capturing(&mut self.watched());
                while self.advance(1 << 20) {}
                self
            }

            /// Both runs, for whoever watches.
            pub(super) fn watched(&mut self) -> Vec<&mut dyn $crate::playback::Watched> {
                self.sides.iter_mut().map(|side| &mut side.run as _).collect()
            }

            /// What they show in a replay.
            pub(super) fn shown(&self) -> $crate::replay::Shown {
                let (column, label): (fn(&Side) -> &'static str, fn(&Side) -> &'static str) = ($column, $label);
                let sides = self.sides.each_ref();
                $crate::replay::shown(&self.view(), sides.map(column), sides.map(label))
            }
        }
    };
    ($end:expr, $column:expr, $label:expr) => {
        side_by_side!(
            done | pair | {
                let end: fn(&Pair) -> sim::Time = $end;
                let [a, b] = &pair.sides;
                a.run.now().min(b.run.now()).as_secs() / end(pair).as_secs()
            },
            $column,
            $label
        );
    };
}

pub(crate) use side_by_side;
