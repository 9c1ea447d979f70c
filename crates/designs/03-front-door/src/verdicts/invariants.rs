//! Checks weights on made-up faults that recur, or last a day, which no affordable run could cover.
//!
//! A case is a series of incidents. Each one ends, and its servers must get traffic again before the next one starts.

pub(crate) mod cluster;
pub(super) mod shared_fault;
mod story;

use crate::model::policy::Answer;
use cluster::{Cluster, SERVERS, Symptom};
use design_kit::invariants::{Counterexample, Draw, Fault, search};
use judge::pool;
use sim::{Time, secs};
use std::ops::{Range, RangeInclusive};

const MINUTE: Time = secs(60);

/// An answer's only clock is its calls, so no second can be skipped. That limits the number of cases, and their length.
const FAULTS: [Fault<Vec<Incident>>; 3] = [
    // A few servers fail, after up to ten brief faults on the same servers or on others.
    Fault {
        cases: 5,
        draw: |draw| {
            let repeats = draw.count(0..=10) as usize;
            let last = Incident::of_a_few(draw);
            let servers = draw.maybe(|draw| servers(draw, 1..=MAX_AVOIDED));
            let earlier = Incident::brief(draw, servers.unwrap_or(last.faults[0].0.clone()));
            [vec![earlier; repeats], vec![last]].concat()
        },
    },
    // A few servers fail, after a fault on many.
    Fault {
        cases: 3,
        draw: |draw| {
            let servers = servers(draw, 10..=SERVERS);
            let earlier = Incident::brief(draw, servers);
            vec![earlier, Incident::of_a_few(draw)]
        },
    },
    // Three kinds of fault share one day, which is long enough for a timer of 24 hours to expire. None is on the first
    // or last server, because an answer may take those for the ends of a whole round of calls.
    Fault {
        cases: 2,
        draw: |draw| {
            let faults = vec![
                (4..5, Symptom::FailsFast { check_ok: true }),
                (11..12, Symptom::Hangs { check_ok: false }),
                (16..17, Symptom::Slow),
            ];
            let long = Incident { after: MINUTE, faults, lasts: draw.time(MIN_JUDGED..=secs(25 * 3_600), MINUTE) };
            let faults = vec![(3..6, Symptom::FailsFast { check_ok: true })];
            vec![long, Incident { after: MINUTE, faults, lasts: MIN_JUDGED }]
        },
    },
];

const SYMPTOMS: [Symptom; 5] = [
    Symptom::FailsFast { check_ok: true },
    Symptom::Hangs { check_ok: false },
    Symptom::FailsFast { check_ok: false },
    Symptom::Hangs { check_ok: true },
    Symptom::Slow,
];

/// The task requires up to this many failing servers to be avoided.
const MAX_AVOIDED: usize = 3;
/// The simulated tests allow a failing server 1% of the requests in 55 s, including the time to notice it. These limits
/// allow half as much again, for twice as long.
pub const MAX_FAILING_SHARE: f64 = 0.015;
const MIN_JUDGED: Time = secs(120);
/// How much of a long fault is judged, at its end.
const MAX_JUDGED: Time = secs(600);
/// The limit of the simulated test after restarts.
const MIN_RECOVERED_SHARE: f64 = 0.02;
/// This leaves time for a backoff that is capped at an hour, and then a slow start.
const RECOVERY: Time = secs(90 * 60);

/// Faults that start and end together.
#[derive(Clone)]
struct Incident {
    /// How long the fleet is healthy first.
    after: Time,
    faults: Vec<(Range<usize>, Symptom)>,
    lasts: Time,
}

impl Incident {
    /// A fault that lasts long enough to fill the 10 s of statistics, but too briefly to judge how it was avoided.
    fn brief(draw: &mut Draw, servers: Range<usize>) -> Incident {
        let faults = vec![(servers, draw.one_of(&SYMPTOMS))];
        Incident { after: secs(10), faults, lasts: draw.time(secs(20)..=secs(40), secs(1)) }
    }

    /// A fault that the weights must avoid.
    fn of_a_few(draw: &mut Draw) -> Incident {
        let faults = vec![(servers(draw, 1..=MAX_AVOIDED), draw.one_of(&SYMPTOMS[..4]))];
        let lasts = draw.time(MIN_JUDGED..=secs(180), secs(1));
        Incident { after: draw.time(MINUTE..=secs(180), secs(1)), faults, lasts }
    }

    fn servers(&self) -> impl Iterator<Item = (usize, Symptom)> {
        let faults = self.faults.iter();
        faults.flat_map(|(servers, symptom)| servers.clone().map(|number| (number, *symptom)))
    }
}

fn servers(draw: &mut Draw, count: RangeInclusive<usize>) -> Range<usize> {
    let count = draw.count(*count.start() as u64..=*count.end() as u64) as usize;
    let first = draw.count(0..=(SERVERS - count) as u64) as usize;
    first..first + count
}

/// Fails weights that don't avoid a failing server, or don't take a server back when it recovers.
pub(crate) fn first_violation(answer: &dyn Fn() -> Answer) -> Option<Counterexample> {
    let seed = pool::seeds(1).next().expect("a pool has seeds");
    search(&FAULTS, |incidents| run(&incidents, Cluster::new(answer(), seed)))
}

fn run(incidents: &[Incident], mut cluster: Cluster) -> Option<Counterexample> {
    let mut history = story::History::new();
    for incident in incidents {
        cluster.run(incident.after);
        history.begin(incident, cluster.now());
        for (number, symptom) in incident.servers() {
            cluster.servers[number].symptom = Some(symptom);
        }
        let judged = incident.lasts.min(MAX_JUDGED);
        history.note_sampling(cluster.run_sampled(incident.lasts - judged));
        cluster.run(judged);
        for (number, symptom) in incident.servers() {
            let server = &cluster.servers[number];
            let is_judged = judged >= MIN_JUDGED && symptom != Symptom::Slow;
            if is_judged && server.share(judged) > MAX_FAILING_SHARE {
                return Some(history.not_avoided(server, number, judged));
            }
        }

        cluster.recover();
        let deadline = cluster.now() + RECOVERY;
        loop {
            cluster.run(MINUTE);
            let is_left_out = |(number, _): &(usize, _)| cluster.servers[*number].share(MINUTE) < MIN_RECOVERED_SHARE;
            let Some((number, _)) = incident.servers().find(is_left_out) else {
                break;
            };
            if cluster.now() >= deadline {
                return Some(history.not_taken_back(&cluster.servers[number], number));
            }
        }
    }
    None
}
