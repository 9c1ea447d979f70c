//! Collects what a lab's animation needs from `pictures.toml`: the diagram to draw on, and what each policy does.

use super::{ARCHITECTURE, FILE, Pictures};
use figures::About;
use serde_json::json;

impl Pictures {
    /// The animated diagram as JSON for `theme/js/lab/watch.js`, or `None` if the design has none. `policies` are the names
    /// that the lab's policy selectors offer.
    ///
    /// # Errors
    /// Fails if the diagram is invalid, or doesn't explain one of the policies.
    pub(crate) fn animation(&self, policies: &[&String]) -> Result<Option<String>, String> {
        let Some((picture, diagram)) = self.0.get(ARCHITECTURE).zip(self.diagram(ARCHITECTURE)) else {
            return Ok(None);
        };
        let about = About::new(
            "stage",
            &*picture.title,
            picture.alt_text.as_deref().unwrap_or_default(),
        );
        let stage = diagram.stage(&about);
        let Some(stage) = stage.map_err(|e| format!("{FILE}, the animation of “{ARCHITECTURE}”: {e}"))? else {
            return Ok(None);
        };
        if let Some(policy) = policies.iter().find(|policy| !diagram.policies.contains_key(**policy)) {
            return Err(format!(
                "{FILE} doesn't explain the lab's policy “{policy}”; add it to `[{ARCHITECTURE}.policies]`"
            ));
        }
        Ok(Some(
            json!({ "diagram": stage, "policies": diagram.policies }).to_string(),
        ))
    }
}
