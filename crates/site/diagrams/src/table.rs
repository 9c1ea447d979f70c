//! A diagram as a table, for readers who can't see it.

use crate::definition::{Arrow, Diagram};

impl Diagram {
    /// The table's column headers.
    pub const HEAD: [&'static str; 4] = ["Component", "Type", "Description", "Connects to"];

    /// A row for each part and boundary.
    pub fn rows(&self) -> Vec<[String; 4]> {
        let parts = self.parts.iter().map(|part| {
            let kind = format!("{}{}", part.shape.name(), if part.stack { " (several)" } else { "" });
            [
                self.full_name(&part.id),
                kind,
                part.detail.clone(),
                self.connections(&part.id),
            ]
        });
        let boundaries = self.boundaries.iter().map(|boundary| {
            let members: Vec<&str> = boundary.contains.iter().map(|id| self.label(id)).collect();
            let contents = format!("contains {}", members.join("; "));
            [
                self.full_name(&boundary.id),
                boundary.kind.name().into(),
                contents,
                self.connections(&boundary.id),
            ]
        });
        parts.chain(boundaries).collect()
    }

    fn label<'a>(&'a self, id: &'a str) -> &'a str {
        let parts = self.parts.iter().map(|part| (&part.id, &part.label));
        let mut all = parts.chain(self.boundaries.iter().map(|boundary| (&boundary.id, &boundary.label)));
        all.find(|(other, _)| *other == id).map_or(id, |(_, label)| label)
    }

    /// The label, followed by its boundary's if another part has the same label.
    fn full_name(&self, id: &str) -> String {
        let label = self.label(id);
        let repeated = self.ids().filter(|other| self.label(other) == label).count() > 1;
        match self
            .boundaries
            .iter()
            .find(|boundary| boundary.contains.iter().any(|member| member == id))
        {
            Some(boundary) if repeated => format!("{label} in {}", boundary.label),
            _ => label.into(),
        }
    }

    fn connections(&self, id: &str) -> String {
        let describe = |arrow: &Arrow| {
            let other = match arrow {
                _ if arrow.from == id => &arrow.to,
                _ if arrow.to == id && arrow.both => &arrow.from,
                _ => return None,
            };
            let notes = [
                arrow.step.map(|step| format!("step {step}")),
                Some(arrow.label.clone()).filter(|label| !label.is_empty()),
                Some(
                    if arrow.asynchronous {
                        "asynchronous"
                    } else {
                        "synchronous"
                    }
                    .into(),
                ),
            ];
            let notes: Vec<String> = notes.into_iter().flatten().collect();
            Some(format!("{} ({})", self.full_name(other), notes.join(", ")))
        };
        self.arrows.iter().filter_map(describe).collect::<Vec<_>>().join("; ")
    }
}
