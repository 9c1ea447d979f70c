//! Contents and loads at random, within the bounds and now and then beyond them.

use designs::photo_store::sizing::World;
use designs::photo_store::system::{Pod, PodRun, Totals, steady};
use designs::photo_store::{Attack, Choice, Layout, gb, kb, ms, percent, secs};
use judge::Verdict;

pub fn answer() -> Attack {
    let mut luck = crate::luck();
    let mut one_of = |from: &[u32]| from[luck.below(0, from.len() as u64) as usize];
    Attack {
        image: kb(one_of(&[1, 2, 3, 5, 8, 8, 12, 20, 40, 80, 81, 150, 200])),
        requests_per_second: f64::from(one_of(&[5_000, 9_000, 12_000, 15_000, 18_000, 21_000, 30_000, 40_000])),
        edge_hits: percent(one_of(&[70, 75, 80, 80, 85, 90, 95])),
    }
}

/// Needles with so much memory, on six machines of which one is gone, filled with images of a size.
fn runs(memory: u32, image: f64) -> Vec<Totals> {
    let Attack { requests_per_second, edge_hits, .. } = answer();
    let world = World { images: 36e12 / image, image: kb(1) * (image / 1e3), requests: requests_per_second, hits: edge_hits, ..World::default() };
    let choice = Choice { layout: Layout::Needles, machines: 6, copies: 3, memory: gb(memory) };
    let pod = Pod { world, choice, lost: 1, phases: steady(edge_hits, ms(500), secs(5)) };
    crate::seeds(6).map(|seed| PodRun::new(&pod, seed).finish().totals().remove(1)).collect()
}

/// What a test sees of the answer.
pub fn judged(_: &str) -> String {
    format!("{:?}", answer())
}

pub fn untrue(v: &Verdict) -> Vec<String> {
    let image = answer().image.0;
    let mut found = Vec::new();
    let mut check = |what: &str, so: bool| {
        if !so {
            found.push(format!("{what}; {:?}; told {:?}, {:?}, {:?}", answer(), v.observed, v.assumes, v.instead));
        }
    };
    if v.observed.contains("out of bounds") {
        check("it is within the bounds", image < 2e3);
        return found;
    }
    let p99 = |t: &Totals| t.times.quantile(0.99).as_ms();
    let calm = p99(&crate::merged(&runs(4, 80e3)));
    // A load that is too much by itself is told with the usual images.
    let is_too_much = v.observed.starts_with("with images of 80 KB");
    let both = [4, 32].map(|memory| runs(memory, if is_too_much { 80e3 } else { image }));
    let [with_4, with_32]: [Totals; 2] = both.each_ref().map(crate::merged);
    let (lean, roomy) = (p99(&with_4), p99(&with_32));
    let (broken, kept) = (|p99: f64| p99 > 117.0, |p99: f64| p99 < 143.0);
    if v.passed {
        check("it does not tell them apart", kept(calm) && broken(lean) && kept(roomy));
        return found;
    }
    check("the load alone does something else", if is_too_much { broken(calm) } else { kept(calm) });
    match v.belief.as_deref() {
        Some("harder_is_better") => check("32 GB were enough", broken(roomy) && with_32.per_read() > 1.01),
        Some("bytes_are_the_load") => check("there were more images", image > 80e3 && kept(lean) && with_4.per_read() < 1.01),
        None => check("the damage was large enough", is_too_much || kept(lean)),
        Some(other) => check(&format!("no check for {other}"), false),
    }
    let Attack { requests_per_second, edge_hits, .. } = answer();
    found.extend(crate::misprinted(v, 3, &both[0], |runs| {
        let t: Totals = crate::merged(runs.iter().copied());
        vec![
            ("{} with 4 GB", p99(&t) / 1e3),
            ("came as {} million", 36e6 / image),
            ("stayed at {} disk", t.per_read()),
            ("edge answered {}", edge_hits.0),
            ("{} reads a second", requests_per_second * (1.0 - edge_hits.0 / 100.0)),
            ("a read took {} disk", t.per_read()),
            ("disks were {} busy", 100.0 * t.busy()),
        ]
    }));
    found.extend(crate::misprinted(v, 3, &both[1], |runs| {
        let t: Totals = crate::merged(runs.iter().copied());
        vec![("{} with 32 GB", p99(&t) / 1e3), ("as well, at {} disk", t.per_read())]
    }));
    found
}
