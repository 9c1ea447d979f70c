//! The fields of release 0.11.0's view that the room's own pages no longer read.

use super::Step;
use crate::room::{Role, Room};
use crate::store::Commit;
use crate::views::qr_code;
use judge::worksheet::{Item, Scale};
use serde_json::{Value, json};

impl Room {
    /// The compact view, plus the fields that programs written for earlier releases expect.
    pub(crate) fn view(&self, role: Role) -> Value {
        let (stage, design) = (&self.store.stage, self.current_design());
        let (mut view, step) = (self.compact_view(role), Step::at(&stage.position, &self.deck));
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
        let design = self.current_design();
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
        let (stage, design) = (&self.store.stage, self.current_design());
        let question = |(id, differ): (&str, String)| {
            let question = self.deck.question(design, id)?;
            let is_revealed = stage.shown(design, id).result;
            let truth = is_revealed.then(|| question.with_unit(&question.result.text));
            Some(json!({ "id": id, "text": question.text, "differ": differ, "truth": truth, "prompt": null }))
        };
        lead["questions"] = match self.board(design, stage.groups) {
            Ok(board) => board.order().into_iter().filter_map(question).collect(),
            Err(_) => json!([]),
        };
        let entries = self.catalogue.entries.iter();
        lead["designs"] = entries
            .map(|e| json!({ "folder": e.folder, "title": format!("{} {}", e.number(), e.manifest.title) }))
            .collect();
        lead["count"] = self.count();
        let is_late = |commit: &&Commit| commit.answers.iter().any(|answer| answer.late);
        lead["late"]["sheets"] = json!(self.round(design, stage.groups).filter(is_late).count());
    }
}
