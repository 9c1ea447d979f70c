//! Every design behaves as its chapter says.

mod briefs;
mod figures;
mod imports;
mod knobs;
mod manifests;
mod maps;
mod overviews;
mod playback;
mod replays;
mod series;

/// What the brief of a design gives, by key.
fn givens(design: &designs::Design) -> impl Fn(&str) -> f64 {
    let all = design.manifest().unwrap().given;
    move |key| {
        let found = all.iter().find(|g| g.key == key);
        found.unwrap_or_else(|| panic!("no given {key}")).value
    }
}
