//! Reads the fault names in lab links that were saved with release 0.5 or earlier.

use crate::model::sizing::Fault;
use design_kit::lab::{AnyKnob, ChoiceKnob, Knob};

const FORMER_WORDS: [(Fault, &str); 5] = [
    (Fault::Zone, "zone away"),
    (Fault::Region, "region away"),
    (Fault::NetworkPartition, "regions cut"),
    (Fault::ColdCaches, "caches empty"),
    (Fault::Login, "no identity"),
];

/// A fault knob that also accepts those names. Without them, a saved link would silently open the default fault.
pub(crate) struct WithFormerWords(pub ChoiceKnob<Fault>);

impl AnyKnob for WithFormerWords {
    fn describe(&self) -> Knob {
        let mut knob = self.0.describe();
        // A value is printed as the first word that it has.
        knob.words
            .extend(FORMER_WORDS.map(|(fault, word)| (f64::from(fault as u8), word)));
        knob
    }
}
