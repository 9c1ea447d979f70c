//! Records one of a verdict's runs for `cargo learn replay`. `DSR_REPLAY` names the output directory, and `DSR_SEED`
//! selects the seed.
//!
//! Only the exercise's test binary links the learner's code, so the run is rendered there, under the guard. The design
//! decides what it shows. Nothing is recorded unless a replay is requested.

use crate::capture;
use crate::guard;
use crate::pool;
use crate::verdict::{self, TestId, Verdict};
use serde::{Deserialize, Serialize};
use std::env;
use std::path::{Path, PathBuf};

/// One recorded run, or the reason it failed. `T` is the design's rendering of it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Replay<T> {
    /// Its seed.
    pub seed: u64,
    /// The seeds used for the verdict.
    pub pool: Vec<u64>,
    /// The lab settings for this scenario.
    pub lab: Lab,
    /// What the run shows.
    pub shown: Option<T>,
    /// The verdict, if the code failed to run.
    pub fault: Option<Verdict>,
}

/// How to reproduce a scenario in the lab, with its built-in policies.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Lab {
    /// Settings such as `storm_factor=5`: empty for the defaults, or `None` if the lab cannot show the scenario.
    pub knobs: Option<String>,
    /// A sentence on how the lab differs from the test; empty if it does not.
    pub otherwise: String,
}

/// A request for a replay.
#[derive(Clone, Debug)]
pub(crate) struct ReplayRequest {
    /// `None` if the test is being captured.
    folder: Option<PathBuf>,
    seed: u64,
    pool: Vec<u64>,
}

impl ReplayRequest {
    /// Reads the request from the capture or the environment, if there is one. The seed defaults to the one that the
    /// verdict cites, then to the first in the pool.
    pub(crate) fn find(pool: Vec<u64>, cited_seed: Option<u64>) -> Option<ReplayRequest> {
        let (folder, named) = requested()?;
        let seed = named.or(cited_seed).or(pool.first().copied()).unwrap_or(1);
        Some(ReplayRequest { folder, seed, pool })
    }

    /// Renders the run under the guard, since `draw` may call the learner's code.
    pub(crate) fn draw<T: Send + 'static>(
        &self,
        design: &str,
        place: &TestId,
        lab: Lab,
        draw: impl FnOnce(u64) -> T + Send + 'static,
    ) -> Replay<T> {
        let seed = self.seed;
        match guard::run(move || draw(seed)) {
            Ok(shown) => Replay { seed, pool: self.pool.clone(), lab, shown: Some(shown), fault: None },
            Err(fault) => self.nothing(verdict::fault(design, place, &fault)),
        }
    }

    /// A replay that only explains why there is no run.
    pub(crate) fn nothing<T>(&self, why: Verdict) -> Replay<T> {
        Replay {
            seed: self.seed,
            pool: self.pool.clone(),
            lab: Lab::default(),
            shown: None,
            fault: Some(why),
        }
    }

    /// Writes the replay to the requested directory, or gives it to the capture.
    pub(crate) fn write<T: Serialize>(&self, place: &TestId, replay: &Replay<T>) {
        let text = serde_json::to_string(replay).expect("what a run shows is plain text");
        let Some(folder) = &self.folder else {
            return capture::record_replay(text);
        };
        let file = file(folder, &place.step, &place.test);
        if let Err(e) = std::fs::write(&file, text) {
            eprintln!("cannot write {}: {e}", file.display());
        }
    }
}

/// Whether a replay was requested without a seed, and so will show the run that the verdict cites.
pub fn wants_cited_run() -> bool {
    requested().is_some_and(|(_, seed)| seed.is_none())
}

/// The folder and seed of the request in the capture or the environment, if there is one.
fn requested() -> Option<(Option<PathBuf>, Option<u64>)> {
    let options = capture::options();
    if options.replay {
        return Some((None, options.seed));
    }
    let set = |name: &str| env::var_os(name).filter(|v| !v.is_empty());
    let folder = PathBuf::from(set("DSR_REPLAY")?);
    Some((Some(folder), set("DSR_SEED").and_then(|v| v.to_str()?.parse().ok())))
}

/// Describes the first run of a pool, after a replay command.
pub(crate) fn first_of(runs: u64) -> String {
    match runs {
        1 => "the only run".into(),
        _ => format!("first of {runs} pooled runs"),
    }
}

/// The path of a test's replay.
pub fn file(folder: &Path, step: &str, test: &str) -> PathBuf {
    folder.join(format!("{step}.{test}.json"))
}

/// The command that replays a test with the given seed, or with the first seed in the pool.
pub(crate) fn command(design: &str, place: &TestId, size: u64, seed: Option<u64>) -> String {
    let seed = seed.or_else(|| pool::seeds(size).next()).unwrap_or(1);
    format!(
        "cargo learn replay {} --test {} --seed {seed}",
        place.short(design),
        place.test
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::verdict::Kind;

    fn wanted(folder: &Path) -> ReplayRequest {
        ReplayRequest { folder: Some(folder.into()), seed: 9, pool: vec![1, 2, 3] }
    }

    fn place() -> TestId {
        TestId { step: "step2_operate".into(), test: "t".into() }
    }

    #[test]
    fn replay_round_trips() {
        let folder = std::env::temp_dir().join(format!("judge-replay-{}", std::process::id()));
        std::fs::create_dir_all(&folder).unwrap();
        let wanted = wanted(&folder);
        let lab = Lab { knobs: Some("load=2".into()), otherwise: String::new() };
        let replay = wanted.draw("99-x", &place(), lab, |seed| vec![seed, 1]);
        wanted.write(&place(), &replay);
        let text = std::fs::read_to_string(file(&folder, "step2_operate", "t")).unwrap();
        std::fs::remove_dir_all(&folder).unwrap();
        let back: Replay<Vec<u64>> = serde_json::from_str(&text).unwrap();
        assert_eq!((back.shown.as_deref(), back.seed), (Some(&[9, 1][..]), 9));
        assert_eq!(back, replay);
    }

    #[test]
    fn a_panic_while_drawing_is_a_verdict() {
        let wanted = wanted(Path::new("nowhere"));
        let replay: Replay<u64> = wanted.draw("99-x", &place(), Lab::default(), |_| panic!("no"));
        assert_eq!(replay.shown, None);
        assert_eq!(replay.fault.map(|v| v.kind), Some(Kind::Crash));
    }

    #[test]
    fn no_replay_unless_requested() {
        assert!(ReplayRequest::find(vec![1, 2, 3], None).is_none());
    }

    #[test]
    fn the_command_names_test_and_first_seed() {
        assert_eq!(
            command("99-x", &place(), 3, None),
            "cargo learn replay 99/operate --test t --seed 1"
        );
        assert!(command("99-x", &place(), 3, Some(2)).ends_with("--seed 2"));
    }
}
