//! Step `attack`: find a workload, within the allowed ranges, that overloads one plausible design but not another.

use crate::FOLDER;
use crate::lab::comparison::Pair;
use crate::lab::knobs::{HIT_RATE, HIT_RATE_DROP, IMAGE_SIZE, IMAGES, MACHINES_DOWN, REQUEST_RATE};
use crate::lab::settings_for;
use crate::model::sizing::{Choice, Layout, P99_SLO, World};
use crate::model::system::{Pod, Totals, pooled, steady};
use crate::verdicts::trial::time;
use design_kit::Comparison;
use design_kit::attack::{AttackOutcome, AttackTrial, Attempt, Condition, Diagnosis, check_range, explain};
use design_kit::comparison::{ReportedPhase, SideNames};
use design_kit::experiment::Experiment;
use design_kit::lab::Fact;
use design_kit::replay::Replay;
use design_kit::units::{Bytes, gb, kb};
use judge::replay::Lab;
use judge::{Percent, Verdict, at_least, at_most, percent};
use sim::{Time, ms, secs};

/// An image size and a load. The pod always holds the brief's 36 TB, whatever the image size.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Attack {
    /// The size of an image, from 2 to 200 KB. The brief uses 80 KB.
    pub image: Bytes,
    /// The request rate at the edge cache, from 5,000 to 40,000 requests/s.
    pub requests_per_second: f64,
    /// The hit rate of the edge cache, from 70% to 95%.
    pub edge_hits: Percent,
}

/// The two designs, with the 4 GB one first.
fn designs() -> [Choice; 2] {
    [4, 32].map(|memory| Choice { layout: Layout::Needles, machines: 6, copies: 3, memory: gb(memory) })
}

/// Runs the attack against two designs, each with needles on six machines and one machine down. One has 4 GB of index
/// memory per machine, and the other has 32 GB.
///
/// It passes if only the 4 GB design misses its SLO, and both meet it at the same load with 80 KB images.
#[track_caller]
pub fn run(answer: fn() -> Attack) -> AttackTrial {
    AttackTrial::run::<Outcome>(answer)
}

/// The results of both designs, with the 4 GB design first.
#[derive(Clone)]
pub(crate) struct Outcome {
    attack: Attack,
    /// At the attack's load, with the brief's image size.
    baseline: [Totals; 2],
    /// At the attack's load and image size.
    attacked: [Totals; 2],
}

impl AttackOutcome for Outcome {
    const FOLDER: &'static str = FOLDER;
    const RUNS: u64 = Totals::INITIAL_RUNS;
    type Attack = Attack;

    fn validate(attack: &Attack) -> Result<(), String> {
        let Attack { image, requests_per_second, edge_hits } = *attack;
        check_range(
            "image",
            image,
            Bytes(2e3)..=Bytes(200e3),
            "it must be between 2 KB and 200 KB",
        )?;
        let allowed = "it must be between 5,000 and 40,000";
        check_range("requests_per_second", requests_per_second, 5_000.0..=40_000.0, allowed)?;
        check_range(
            "edge_hits",
            edge_hits,
            percent(70)..=percent(95),
            "it must be between 70% and 95%",
        )
    }

    fn run(attack: Attack) -> Outcome {
        let baseline = measure(&Attack { image: World::default().image, ..attack });
        Outcome { attack, baseline, attacked: measure(&attack) }
    }

    fn judge(&self, attempt: &Attempt<Self>) -> Verdict {
        let times = |both: &[Totals; 2]| {
            let [lean, roomy] = both.each_ref().map(|t| time(p99(t)));
            format!("{lean} with 4 GB and {roomy} with 32 GB (SLO: {} ms)", P99_SLO.as_ms())
        };
        if !self.baseline.iter().all(meets_slo) {
            let observed = format!(
                "at your load with 80 KB images, p99 read latency was {}",
                times(&self.baseline)
            );
            let ask = "how many reads per second can 60 disks handle when each read takes one operation?";
            let mut verdict = attempt.no_result(observed, ask);
            let degree = if self.baseline.iter().all(is_near_slo) {
                "slightly too high"
            } else {
                "too high"
            };
            verdict.instead = format!(
                "your load of {} reads/s is {degree}. The SLO is missed even with 80 KB images, so missing it at your \
                 image size would prove nothing about memory",
                reads_per_second(&self.attack)
            );
            return verdict;
        }
        let [lean, roomy] = &self.attacked;
        if !meets_slo(lean) && meets_slo(roomy) {
            return attempt.holds();
        }
        let mut verdict = attempt.fails();
        verdict.observed = format!("under your attack, p99 read latency was {}", times(&self.attacked));
        explain(verdict, self, DIAGNOSES)
    }

    fn conditions(&self) -> Vec<Condition> {
        let latency = |key, name, p99: Time, required| Condition {
            key,
            name,
            value: p99.as_ms(),
            required,
            unit: "ms",
            decimals: 0,
        };
        let slo = P99_SLO.as_ms();
        let baseline = p99(&self.baseline[0]).max(p99(&self.baseline[1]));
        let [lean, roomy] = self.attacked.each_ref().map(p99);
        vec![
            latency("baseline", "p99 read latency with 80 KB images", baseline, at_most(slo)),
            // Exactly 130 ms meets the SLO.
            latency("target", "p99 read latency with 4 GB", lean, at_least(slo.next_up())),
            latency("control", "p99 read latency with 32 GB", roomy, at_most(slo)),
        ]
    }

    fn observations(&self) -> Vec<Fact> {
        let mut facts = Vec::new();
        for (key, images, both) in [
            ("baseline", "80 KB images", &self.baseline),
            ("attacked", "your image size", &self.attacked),
        ] {
            for (names, totals) in [LEAN, ROOMY].iter().zip(both) {
                let key = format!("p99_{key}_{}", names.key);
                let label = format!("p99 read latency at {images}, {}", names.label);
                facts.push(Fact::new(&key, &label, p99(totals).as_ms(), "ms", 0));
            }
        }
        facts
    }

    fn lab_settings(&self) -> Lab {
        lab_settings(&self.attack)
    }

    fn replay(&self, seed: u64) -> Replay {
        replay(&self.attack, seed)
    }
}

/// The workload under an attack: the same total size, in images of a different size.
pub(crate) fn world(attack: &Attack) -> World {
    let brief = World::default();
    let stored = brief.images * brief.image;
    World {
        images: stored / attack.image,
        image: attack.image,
        requests: attack.requests_per_second,
        hit_rate: attack.edge_hits,
        hit_rate_drop: percent(0),
        ..brief
    }
}

/// Both designs under an attack's workload.
fn pods(attack: &Attack) -> [Pod; 2] {
    let world = world(attack);
    designs().map(|choice| Pod { world, choice, machines_down: 1, phases: steady(world.hit_rate, ms(500), secs(5)) })
}

fn measure(attack: &Attack) -> [Totals; 2] {
    pods(attack).map(|pod| pooled(&pod, Outcome::RUNS))
}

pub(crate) fn lab_settings(attack: &Attack) -> Lab {
    let [lean, _] = designs();
    settings_for(&lean)
        .set(&MACHINES_DOWN, 1.0)
        .set(&IMAGE_SIZE, attack.image.0 / 1e3)
        .set(&IMAGES, world(attack).images / 1e6)
        .set(&REQUEST_RATE, attack.requests_per_second)
        .set(&HIT_RATE, attack.edge_hits.0)
        .set(&HIT_RATE_DROP, 0.0)
        .into_replay_lab("The lab compares needles and files, both with 4 GB. Set memory=32 to see the other design.")
}

const LEAN: SideNames = SideNames { key: "lean", legend: "4 GB", label: "with 4 GB", subject: "needles with 4 GB" };
const ROOMY: SideNames =
    SideNames { key: "roomy", legend: "32 GB", label: "with 32 GB", subject: "needles with 32 GB" };

pub(crate) fn replay(attack: &Attack, seed: u64) -> Replay {
    let reported = ReportedPhase {
        phase: 1,
        when: "Under your attack".into(),
        caption: "Reads that arrived under your attack".into(),
    };
    let [lean, roomy] = pods(attack);
    Pair::new([(LEAN, lean), (ROOMY, roomy)], reported, seed).into_replay()
}

fn p99(t: &Totals) -> Time {
    t.latencies.quantile(0.99)
}

fn meets_slo(t: &Totals) -> bool {
    p99(t) <= P99_SLO
}

/// Whether p99 latency is within 25% of the SLO, on either side.
fn is_near_slo(t: &Totals) -> bool {
    (P99_SLO.scale(0.75)..=P99_SLO.scale(1.25)).contains(&p99(t))
}

/// Formats the rate of reads that reach the store.
fn reads_per_second(attack: &Attack) -> String {
    figures::number(world(attack).reads(attack.edge_hits), 0, "")
}

/// The size of each machine's index, which is the same in both designs.
fn index(attack: &Attack) -> Bytes {
    world(attack).index(&designs()[0])
}

fn index_fits_in_both(attack: &Attack) -> bool {
    index(attack) <= designs()[0].memory
}

/// Says how close the 4 GB design came to missing the SLO, and why it didn't.
fn why_it_survived(o: &Outcome) -> String {
    let lean = &o.attacked[0];
    let index = figures::number(index(&o.attack).as_gb(), 1, "GB");
    let reason = if index_fits_in_both(&o.attack) {
        format!("each machine's index took {index}, which fits in both designs, so they behaved alike")
    } else if is_near_slo(lean) {
        format!(
            "you are close: the index took {index}, and the 4 GB design met the SLO with only {} to spare",
            time(P99_SLO - p99(lean))
        )
    } else {
        format!("the index took {index}, more than fits in 4 GB, but the disks had enough headroom for the lookups")
    };
    format!(
        "{reason}. At your hit rate of {}, the store got {} reads/s. With 4 GB, a read took {:.2} disk operations, and \
         disk utilisation was {}",
        o.attack.edge_hits,
        reads_per_second(&o.attack),
        lean.operations_per_read(),
        Percent::of(lean.utilisation())
    )
}

/// Why the attack does not tell the two designs apart.
static DIAGNOSES: &[Diagnosis<Outcome>] = &[
    Diagnosis {
        misconception: None,
        applies: |o| !meets_slo(&o.attacked[0]) && is_near_slo(&o.attacked[1]),
        assumes: "",
        instead: |o| {
            format!(
                "you are close. The 4 GB design missed the SLO, as it should, but the 32 GB design missed it too, by \
                 {}, because its reads took {:.2} disk operations",
                time(p99(&o.attacked[1]) - P99_SLO),
                o.attacked[1].operations_per_read()
            )
        },
        ask: |_| "how large is each machine's index under your attack, and how much memory does each design have?",
    },
    Diagnosis {
        misconception: Some("harder_is_better"),
        applies: |o| !meets_slo(&o.attacked[0]),
        assumes: "the more extreme the attack, the more it proves",
        instead: |o| {
            format!(
                "the 32 GB design also missed the SLO, with {:.2} disk operations per read, so your attack does not \
                 tell the two designs apart",
                o.attacked[1].operations_per_read()
            )
        },
        ask: |_| "how large is each machine's index under your attack, and how much memory does each design have?",
    },
    Diagnosis {
        misconception: Some("bytes_are_the_load"),
        applies: |o| o.attack.image > kb(80),
        assumes: "larger images put more load on the store",
        instead: |o| {
            format!(
                "the same 36 TB held {:.0} million images instead of 450 million, and a read still took {:.2} disk \
                 operations",
                world(&o.attack).images / 1e6,
                o.attacked[0].operations_per_read()
            )
        },
        ask: |_| "what does the store keep for each image, regardless of the image's size?",
    },
    Diagnosis {
        misconception: None,
        applies: |_| true,
        assumes: "",
        instead: why_it_survived,
        ask: |o| {
            if index_fits_in_both(&o.attack) {
                "which of your settings determines the size of the index?"
            } else if o.attacked[0].operations_per_read() > 1.5 {
                "how many of these reads per second would saturate 60 disks, and which two of your settings determine \
                 the read rate?"
            } else {
                "when does a read take two disk operations, and how many such reads can 60 disks handle per second?"
            }
        },
    },
];
