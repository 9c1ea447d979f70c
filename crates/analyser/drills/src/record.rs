//! Precomputes `results.json`.

use crate::model::{Model, SEED};
use drill_kit::{Error, Pick, Results};
use serde::Deserialize;
use serde_json::{Value, json};
use std::collections::BTreeMap;

const DIAGRAM_WIDTHS: [f64; 2] = [320.0, 720.0];

#[derive(Deserialize)]
struct Diagram {
    svg: String,
    rows: Vec<Vec<String>>,
}

impl Model<'_> {
    /// Simulates the dashboard, the rivals and the listed repairs.
    pub fn record(&self) -> Result<Results, Error> {
        let mut results = Results {
            dashboard: self.checked_dashboard(SEED)?,
            diagrams: DIAGRAM_WIDTHS.map(|width| (width, self.diagram(width).svg)).into(),
            diagram_rows: self.diagram(DIAGRAM_WIDTHS[0]).rows,
            rivals: BTreeMap::new(),
            monthly: self.cost(&[])?.monthly.round(),
            prices: self.prices()?,
            repairs: Vec::new(),
        };
        for (cause, rival) in &self.spec.rivals {
            let dashboard = self.rival_dashboard(cause, SEED)?;
            results
                .rivals
                .insert(cause.clone(), self.panel(&dashboard, &rival.panel)?.clone());
        }
        for repair in &self.spec.repairs {
            let picks = self.picks(&repair.changes)?;
            results.repairs.push(self.trial(&picks, SEED)?.point(&picks));
        }
        Ok(results)
    }

    /// What each change adds to the first month's bill, with its lowest and its highest number.
    pub fn prices(&self) -> Result<BTreeMap<String, [f64; 2]>, Error> {
        let today = self.cost(&[])?.monthly;
        let price = |pick: Pick| {
            let extra = self.cost(&[&pick.change])?.first_month() - today;
            Ok::<_, Error>((100.0 * extra).round() / 100.0)
        };
        let prices = |id: &String| {
            let [lowest, highest] = self.extremes(id).map(price);
            Ok((id.clone(), [lowest?, highest?]))
        };
        self.spec.changes.keys().map(prices).collect()
    }

    /// A change with its lowest and its highest number.
    pub(crate) fn extremes(&self, id: &str) -> [Pick; 2] {
        [
            self.spec.pick(id, |number| number.min),
            self.spec.pick(id, |number| number.max),
        ]
    }

    fn diagram(&self, width: f64) -> Diagram {
        let request = json!({ "look": { "text": self.description, "width": width } });
        let response = system_analyser::Page::default().handle(&request.to_string());
        let response: Value = serde_json::from_str(&response).expect("the analyser responds in JSON");
        Diagram::deserialize(&response["picture"]).expect("a valid system has a diagram")
    }
}

/// The text of `results.json`, with a line for each panel and repair so that diffs are readable.
pub fn results_json(results: &Results) -> String {
    let compact = serde_json::to_string(results).expect("results are plain data");
    let line_starts = [
        r#"{"id":"#,
        r#"{"label":"#,
        r#""diagrams":"#,
        r#""rivals":"#,
        r#""monthly":"#,
    ];
    line_starts
        .iter()
        .fold(compact, |text, start| text.replace(start, &format!("\n{start}")))
        + "\n"
}
