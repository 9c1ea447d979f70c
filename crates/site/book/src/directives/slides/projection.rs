//! Checks and resolves a note's links to the view that projects one of the essay's figures or races.

use super::{Builder, Slide, source};
use crate::directives::races::{self, SpeakersKey};
use crate::directives::site::Tab;
use cli_support::suggest;
use regex::Regex;
use std::sync::LazyLock;

/// The fragment that selects each of an essay's live figures and races.
fn targets(essay: &str) -> Vec<String> {
    static PLACED: LazyLock<Regex> = LazyLock::new(|| {
        Regex::new(r"\{\{(?:live \d+\.(?<figure>[\w-]+)|race (?<race>\d+\.\d))").expect("the pattern is valid")
    });
    let fragments = PLACED.captures_iter(essay).map(|found| match found.name("figure") {
        Some(name) => format!("#figure-{}", name.as_str()),
        None => format!("#race={}", &found["race"]),
    });
    fragments.collect()
}

/// Names a race by its anchor, which also works in the PDF and without JavaScript.
pub(super) fn with_anchor(place: &str) -> String {
    match place.strip_prefix("?project#race=").and_then(|id| id.split_once('.')) {
        Some((_, number)) => format!("?project#race-{number}"),
        None => place.into(),
    }
}

/// Tells the speaker how each race that a note projects ends. That comes from the race's model, so it can't go stale.
pub(super) fn add_race_keys(note: &str, slide: &mut Slide) -> Result<(), String> {
    static RACE: LazyLock<Regex> =
        LazyLock::new(|| Regex::new(r"debrief\.md\?project#race=(?<race>\d+\.\d)").expect("the pattern is valid"));
    for found in RACE.captures_iter(note) {
        let SpeakersKey { cue, answers } = races::for_speaker(&found["race"])?;
        slide.note += &cue;
        for answer in answers {
            if !slide.background.contains(&answer) {
                slide.background += &answer;
            }
        }
    }
    Ok(())
}

impl Builder<'_> {
    /// `place` is the query and fragment of a link to the debrief.
    pub(super) fn check_projection(&self, place: &str) -> Result<(), String> {
        let Some(wanted) = place.strip_prefix("?project") else {
            return Ok(());
        };
        let targets = targets(&source(self.cx, self.design()?, Tab::Debrief));
        if targets.iter().any(|target| target == wanted) {
            return Ok(());
        }
        Err(format!(
            "its note links to “debrief.md{place}”, but that page has no such figure or race; {}",
            suggest::available(wanted, targets.iter().map(String::as_str))
        ))
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn an_essays_figures_and_races_can_be_projected() {
        let essay = "{{live 08.freeze}}\n\n{{figure 08.architecture}}\n\n{{race 09.3}}";
        assert_eq!(super::targets(essay), ["#figure-freeze", "#race=09.3"]);
        assert_eq!(super::with_anchor("?project#race=09.3"), "?project#race-3");
    }

    #[test]
    fn a_note_says_how_each_of_its_races_ends() {
        let mut slide = super::Slide::default();
        let note = "[a](debrief.md?project#race=19.3) and [b](debrief.md?project#race=19.4)";
        super::add_race_keys(note, &mut slide).unwrap();
        let (win, safe) = slide.note.split_once("Race 4 is safe").unwrap();
        assert!(
            win.contains("order for race 3") && win.contains("(7)") && !win.contains("(8)"),
            "{win}"
        );
        assert!(safe.contains("I think it’s safe") && !safe.contains("(1)"), "{safe}");
        for title in ["Race 3: ", "Race 4: "] {
            assert_eq!(slide.background.matches(title).count(), 1, "{}", slide.background);
        }
    }
}
