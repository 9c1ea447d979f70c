//! The fields of release 0.11.0's view that the room's own pages no longer read.

use super::Step;
use crate::room::{Role, Room};
use crate::store::Commit;
use crate::views::qr_code;
use judge::worksheet::{Item, Scale};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::sync::LazyLock;

/// Discussion prompts' numbers, by design number and question ID.
static PROMPTS: LazyLock<BTreeMap<String, BTreeMap<String, usize>>> =
    LazyLock::new(|| toml::from_str(include_str!("prompts.toml")).expect("a test reads the table"));

impl Room {
    /// The compact view, plus the fields that programs written for earlier releases expect.
    pub(crate) fn view(&self, role: Role) -> Value {
        // Those releases were always in a design, even during a break.
        let (stage, design) = (&self.store.stage, self.nearest_design());
        let (mut view, step) = (self.view_in(design, role), Step::at(stage, &self.deck));
        view["at"] = json!(step);
        if let Ok(entry) = self.entry(design) {
            view["design"]["step"] = json!(entry.manifest.day_step);
        }
        match role {
            Role::Phone(me) => self.extend_phone(&mut view["phone"], self.commit_of(me, design, stage.groups)),
            Role::Projector => self.extend_projector(&mut view["wall"], &step),
            Role::Instructor => self.extend_instructor(&mut view["lead"]),
        }
        view
    }

    fn extend_phone(&self, phone: &mut Value, commit: Option<&Commit>) {
        let design = self.nearest_design();
        let question = |item: &Item| {
            let answer = commit.and_then(|commit| commit.answer(&item.id));
            let answer = answer
                .and_then(|answer| self.answer_view(design, answer))
                .unwrap_or_default();
            let result = answer["result"].as_object();
            json!({
                "id": item.id, "axis": item.axis.words(), "text": item.text, "unit": item.unit,
                "percentage": item.scale == Scale::Share,
                "interval": answer["interval"],
                "reason": answer["reason"],
                "result": result.map(|result| json!({ "holds": result["hit"], "words": result["words"] })),
            })
        };
        let items = self
            .entry(design)
            .into_iter()
            .flat_map(|entry| &entry.manifest.questions);
        phone["questions"] = items.map(question).collect();
        phone["late"] = json!(commit.is_some_and(|commit| !self.has_counted_answer(commit)));
    }

    fn extend_projector(&self, wall: &mut Value, step: &Step) {
        wall["board"] = Value::Null;
        match step {
            Step::Join | Step::Commit => wall["scan"] = json!(qr_code(&self.invitation())),
            // The instructor can jump past a question's slides, which leaves it open.
            Step::Intervals { question } if self.slide().question.is_some() => {
                let board = self.board(self.current_design(), self.store.stage.groups).ok();
                wall["board"] = json!(board.and_then(|board| board.question(question)));
            }
            _ => {}
        }
    }

    fn extend_instructor(&self, lead: &mut Value) {
        let (stage, design) = (&self.store.stage, self.nearest_design());
        let prompts = self.entry(design).ok().and_then(|entry| PROMPTS.get(&entry.number()));
        let question = |(id, differ): (&str, String)| {
            let question = self.deck.question(design, id)?;
            let is_revealed = stage.shown(design, id).result;
            let truth = is_revealed.then(|| question.with_unit(&question.result.text));
            let prompt = prompts.and_then(|prompts| prompts.get(id));
            Some(json!({ "id": id, "text": question.text, "differ": differ, "truth": truth, "prompt": prompt }))
        };
        lead["questions"] = match self.board(design, stage.groups) {
            Ok(board) => board.order().into_iter().filter_map(question).collect(),
            Err(_) => json!([]),
        };
        let entries = self.catalogue.entries.iter();
        lead["designs"] = entries
            .map(|e| json!({ "folder": e.folder, "title": format!("{} {}", e.number(), e.manifest.title) }))
            .collect();
        lead["count"] = self.count(design);
        let is_late = |commit: &&Commit| commit.answers.iter().any(|answer| answer.late);
        lead["late"]["sheets"] = json!(self.round(design, stage.groups).filter(is_late).count());
    }
}

#[cfg(test)]
mod tests {
    use super::PROMPTS;
    use judge::worksheet::ever;
    use workbook::steps::Catalogue;

    #[test]
    fn the_prompts_and_their_questions_exist() {
        let root = workbook::workspace::source_root();
        let catalogue = Catalogue::all_in(&root).unwrap();
        for (number, prompts) in PROMPTS.iter() {
            let entry = &catalogue.entries[catalogue.design(number).unwrap()];
            let discuss = root.join("src/designs").join(&entry.folder).join("discuss.md");
            let page = std::fs::read_to_string(discuss).unwrap();
            for (id, prompt) in prompts {
                assert!(ever(&entry.manifest.questions).any(|q| q.id == *id), "{number}: {id}");
                assert!(page.contains(&format!("\n## {prompt}. ")), "{number}: prompt {prompt}");
            }
        }
    }
}
