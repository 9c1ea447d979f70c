//! Draws the call graph as an indented tree, like a trace view. Additional callers connect in lanes on the right.
//!
//! With this layout no arrow crosses a box, and 50 components fit on a phone.

use super::draft::Draft;
use super::outline::Outline;
use crate::description::{System, USERS};
use crate::format::{about, counted, integer, list, rate, rounded, share};
use crate::timeline::State;
use figures::{About, Anchor, Canvas, Svg};
use serde::Serialize;

/// In pixels: row pitch, box height, maximum indent and lane spacing.
const ROW: f64 = 47.0;
const BOX: f64 = 40.0;
const INDENT: f64 = 34.0;
const LANE: f64 = 11.0;

struct Row {
    name: String,
    depth: usize,
    /// The row of the first caller.
    caller: Option<usize>,
    /// The rows of the other callers.
    others: Vec<usize>,
}

#[derive(Serialize)]
pub(super) struct Picture {
    svg: Svg,
    /// The same data as a table, header first.
    rows: Vec<[String; 4]>,
}

/// Draws the diagram, with metrics if `states` is given. `affected` lists the faulty components.
pub(super) fn draw(draft: &Draft, states: Option<(&System, &[State])>, affected: &[usize], width: f64) -> Picture {
    let outline = states.map_or_else(|| Outline::of_draft(draft), |(system, _)| Outline::of_system(system));
    let (components, rows) = (draft.names(&["component"]), rows(draft, &outline));
    let shared = draft.names(&["shared"]).into_iter().map(|name| shared(draft, name));
    let notes: Vec<String> = outline.notes.iter().cloned().chain(shared).collect();
    let sentence = |row: &Row| match &outline.callees(&row.name)[..] {
        [] => format!("{} makes no calls.", row.name),
        callees if row.name == USERS => format!("Users call {}.", list(callees, "and")),
        callees => format!("{} calls {}.", row.name, list(callees, "and")),
    };
    let sentences = rows.iter().map(sentence);
    let sentences: Vec<String> = sentences.chain(notes.iter().map(|note| format!("{note}."))).collect();
    let height = rows.len() as f64 * ROW + 17.0 * notes.len() as f64;
    let mut canvas = Canvas::new(
        &About::new(
            "own-system",
            "Components and the calls between them",
            sentences.join(" "),
        ),
        width,
        height,
    );

    let mut table = vec![["Component", "Description", "Request rate", "Status"].map(String::from)];
    let lanes = lanes(&rows);
    let count = lanes.iter().flatten().max().map_or(0.0, |last| *last as f64 + 1.0);
    let lane = LANE.min(0.15 * canvas.width() / count);
    let right = canvas.width() - 1.0 - if count > 0.0 { 8.0 + lane * count } else { 0.0 };
    let deepest = rows.iter().map(|row| row.depth).max().unwrap_or(0) as f64;
    let indent = INDENT.min(0.34 * canvas.width() / deepest);
    let corner = |r: usize| (1.0 + indent * rows[r].depth as f64, 1.0 + ROW * r as f64);

    for (r, row) in rows.iter().enumerate() {
        let (x, y) = corner(r);
        let middle = y + BOX / 2.0;
        if let Some(caller) = row.caller {
            let (stem, above) = (corner(caller).0 + (indent / 4.0).min(7.0), corner(caller).1 + BOX);
            canvas.arrow(
                outline.class(&rows[caller].name, &row.name),
                &[(stem, above), (stem, middle), (x - 1.0, middle)],
            );
            if indent > 16.0 {
                canvas.text(
                    "f-minor",
                    Anchor::Start,
                    (stem + 3.0, middle - 6.0),
                    &outline.step(&rows[caller].name, &row.name),
                );
            }
        }
        for other in &row.others {
            let (out, from) = (
                right + 8.0 + lane * (lanes[r].unwrap_or(0) as f64 + 1.0),
                corner(*other).1 + BOX - 11.0,
            );
            let points = [(right, from), (out, from), (out, y + 12.0), (right + 1.0, y + 12.0)];
            canvas.arrow(outline.class(&rows[*other].name, &row.name), &points);
            if lane == LANE {
                canvas.text(
                    "f-minor",
                    Anchor::End,
                    (out - 2.0, from - 3.0),
                    &outline.step(&rows[*other].name, &row.name),
                );
            }
        }
        let p = components.iter().position(|name| *name == row.name).filter(|_| r > 0);
        let state = states.and_then(|(system, states)| {
            let p = system
                .components
                .iter()
                .position(|component| r > 0 && component.name == row.name)?;
            Some((
                *states.get(p)?,
                system.components[p].concurrency.is_finite(),
                affected.contains(&p),
            ))
        });
        let is_orphan = r > 0 && (p.is_none() || row.depth == 0);
        let class = if is_orphan || state.is_some_and(|(.., is_affected)| is_affected) {
            "f-box f-fail"
        } else {
            "f-box"
        };
        canvas.rect(class, (x, y), (right - x, BOX), 5.0);

        let (mut upper, mut lower) = (String::new(), String::new());
        if let Some((State { per_s, utilisation, waiting, cold, .. }, has_workers, _)) = state {
            upper = rate(rounded(per_s.into(), 2));
            if has_workers {
                let utilisation = f64::from(utilisation).min(1.0);
                canvas.rect(
                    if utilisation > 0.9 {
                        "f-head f-fail"
                    } else {
                        "f-bar f-a"
                    },
                    (x + 4.0, y + BOX - 5.5),
                    (utilisation * (right - x - 8.0), 3.0),
                    1.5,
                );
                lower = match (100.0 * utilisation).round() {
                    0.0 if utilisation > 0.0 => "<1% utilised".into(),
                    percent => format!("{} utilised", share(percent / 100.0)),
                };
            }
            if cold > 0.01 {
                lower = format!(
                    "{} warm",
                    share((100.0 * f64::from(1.0 - cold)).round().max(0.0) / 100.0)
                );
            }
            if waiting >= 1.0 {
                lower = format!("{} waiting", about(waiting.round().into()));
            }
        }
        let what = match (r, p) {
            (0, _) => states.map_or(draft.field(&["load", "rate"]), |(system, _)| rate(system.load.per_s)),
            (_, None) => "not described yet".into(),
            _ if is_orphan => "never called".into(),
            _ => what(
                draft,
                &row.name,
                state.and_then(|(state, ..)| state.replicas),
                right - x - 20.0 - text_width(&lower),
            ),
        };
        for (class, left, beside, down) in [
            ("f-in f-strong", &row.name, &upper, 16.0),
            ("f-in f-minor", &what, &lower, 30.0),
        ] {
            canvas.text(
                class,
                Anchor::Start,
                (x + 8.0, y + down),
                &clipped(left, right - x - 20.0 - text_width(beside)),
            );
            canvas.text("f-in f-minor", Anchor::End, (right - 8.0, y + down), beside);
        }
        table.push([row.name.clone(), what, upper, lower]);
    }
    for (i, words) in notes.iter().enumerate() {
        let y = rows.len() as f64 * ROW + 17.0 * i as f64 + 11.0;
        canvas.text("f-minor", Anchor::Start, (1.0, y), &clipped(words, canvas.width()));
    }
    Picture { svg: canvas.finish(), rows: table }
}

/// The users, then reachable components in depth-first order, then unreachable ones.
fn rows(draft: &Draft, outline: &Outline) -> Vec<Row> {
    fn add(outline: &Outline, name: &str, caller: Option<usize>, rows: &mut Vec<Row>) {
        if let Some(known) = rows.iter_mut().skip(1).find(|row| row.name == name) {
            return known.others.extend(caller);
        }
        let (me, depth) = (rows.len(), caller.map_or(0, |caller| rows[caller].depth + 1));
        // Bounds the diagram of a draft that is over the component limit.
        if me <= 2 * crate::read::MAX_COMPONENTS {
            rows.push(Row { name: name.into(), depth, caller, others: Vec::new() });
            for callee in outline.callees(name) {
                add(outline, &callee, Some(me), rows);
            }
        }
    }
    let mut rows = vec![Row { name: USERS.into(), depth: 0, caller: None, others: Vec::new() }];
    for entry in outline.callees(USERS) {
        add(outline, &entry, Some(0), &mut rows);
    }
    for component in draft.names(&["component"]) {
        add(outline, component, None, &mut rows);
    }
    rows
}

/// Assigns a lane to each row that has additional callers, by first-fit interval colouring.
fn lanes(rows: &[Row]) -> Vec<Option<usize>> {
    let mut taken: Vec<(usize, usize, usize)> = Vec::new();
    let lane = |(r, row): (usize, &Row)| {
        let (from, to) = (r.min(*row.others.iter().min()?), r.max(*row.others.iter().max()?));
        let lane = (0..).find(|lane| !taken.iter().any(|(of, a, b)| of == lane && *a <= to && from <= *b))?;
        taken.push((lane, from, to));
        Some(lane)
    };
    rows.iter().enumerate().map(lane).collect()
}

/// "store, 8 shards, 3 replicas + 1 standby", or "store, 8 × 3 + 1" if space is short.
fn what(draft: &Draft, component: &str, autoscaled: Option<f32>, room: f64) -> String {
    let field = |key: &[&str]| {
        let count = draft.field(&[&["component", component], key].concat());
        (!count.is_empty()).then(|| count.parse().map_or(count.clone(), integer))
    };
    let replicas = match (autoscaled, field(&["replicas"]), field(&["autoscale", "max"])) {
        (Some(now), ..) => Some(integer(now.into())),
        (None, Some(min), Some(max)) => Some(format!("{min} to {max}")),
        (None, replicas, _) => replicas,
    };
    let counts = [(field(&["shards"]), "shard"), (replicas, "replica")];
    let counts = || counts.iter().filter_map(|(count, noun)| Some((count.as_ref()?, *noun)));
    let kind = Some(draft.kind(component).to_owned()).filter(|kind| kind != "service");
    let phrase = |size: String, standbys: Option<String>| {
        let pieces = kind.iter().cloned().chain([size]).filter(|piece| !piece.is_empty());
        let pieces = pieces.collect::<Vec<_>>().join(", ");
        standbys.map_or(pieces.clone(), |standbys| format!("{pieces} + {standbys}"))
    };
    let standbys = field(&["standbys"]).filter(|count| count != "0");
    let long = phrase(
        counts()
            .map(|(count, noun)| counted(count, noun))
            .collect::<Vec<_>>()
            .join(", "),
        standbys.as_ref().map(|count| counted(count, "standby")),
    );
    if text_width(&long) <= room {
        return long;
    }
    phrase(
        counts()
            .map(|(count, _)| count.as_str())
            .collect::<Vec<_>>()
            .join(" × "),
        standbys,
    )
}

/// "zone (3): shared by all your components".
fn shared(draft: &Draft, name: &str) -> String {
    let field = |word| Some(draft.field(&["shared", name, word])).filter(|field| !field.is_empty());
    let count = field("count").map_or(String::new(), |count| format!(" ({count})"));
    format!(
        "{name}{count}: shared by {}",
        field("components").unwrap_or("all your components".into())
    )
}

/// Estimates the width in pixels. CJK characters and emoji are full-width.
fn text_width(text: &str) -> f64 {
    text.chars()
        .map(|c| {
            if c >= '\u{2e80}' {
                12.5
            } else if c.is_uppercase() {
                8.5
            } else {
                6.1
            }
        })
        .sum()
}

fn clipped(text: &str, room: f64) -> String {
    let mut shown: String = text.chars().take(200).collect();
    if text_width(&shown) > room {
        while text_width(&shown) + 10.0 > room && shown.pop().is_some() {}
        shown.push('…');
    }
    shown
}
