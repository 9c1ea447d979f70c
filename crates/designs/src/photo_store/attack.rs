//! Step `attack`: a load, within bounds, that a plausible design does not survive and another one does.

use super::FOLDER;
use super::claims::PROMISE;
use super::lab::typed;
use super::pair::{Names, Pair, Reported};
use super::sizing::{Choice, Layout, World};
use super::system::{Pod, Totals, steady};
use super::trial::{pooled, time};
use super::units::{Bytes, gb, kb};
use crate::judged::{Runs, Struck, attack, explain, reasons, within};
use crate::replay;
use judge::replay::Lab;
use judge::verdict::Verdict;
use judge::{Percent, percent};
use sim::{Time, ms, secs};

/// What a pod is filled with, and how it is asked. It holds as many terabytes as the brief's, whatever the images' size.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Attack {
    /// Bytes of one image: 2 to 200 KB. The brief's are 80 KB.
    pub image: Bytes,
    /// Requests a second at the edge: 5,000 to 40,000.
    pub requests_per_second: f64,
    /// Share of them that the edge answers: 70 % to 95 %.
    pub edge_hits: Percent,
}

/// Both designs with images of the brief's size, and with the attack's.
type Shown = Struck<Attack, Totals>;

/// The two designs: the leaner one first.
fn designs() -> [Choice; 2] {
    [4, 32].map(|memory| Choice { layout: Layout::Needles, machines: 6, copies: 3, memory: gb(memory) })
}

attack! {
    /// Fills both designs as the attack says, and reads from them with one machine gone: needles on six machines, with 4 GB of memory
    /// for the index of each, and with 32 GB.
    strike(Totals::POOL);
    /// Passes when only the leaner design breaks its promise, and only with the attack's images.
    breaks_only_the_design_with_4_gb;
}

/// What the attack does to both.
fn show(attack: Attack) -> Shown {
    Struck::by(attack, &Attack { image: World::default().image, ..attack }, run)
}

fn bounds(attack: &Attack) -> Result<(), String> {
    let Attack { image, requests_per_second, edge_hits } = *attack;
    within("image", image, Bytes(2e3)..=Bytes(200e3), "it is 2 KB to 200 KB")?;
    let words = "it is 5,000 to 40,000";
    within("requests_per_second", requests_per_second, 5_000.0..=40_000.0, words)?;
    within("edge_hits", edge_hits, percent(70)..=percent(95), "it is 70 % to 95 %")
}

/// The world under an attack: as many bytes, in images of another size.
fn world(attack: &Attack) -> World {
    let brief = World::default();
    let stored = brief.images * brief.image;
    World {
        images: stored / attack.image,
        image: attack.image,
        requests: attack.requests_per_second,
        hits: attack.edge_hits,
        fall: percent(0),
        ..brief
    }
}

/// Both designs, filled and asked.
fn pods(attack: &Attack) -> [Pod; 2] {
    let world = world(attack);
    designs().map(|choice| Pod { world, choice, lost: 1, phases: steady(world.hits, ms(500), secs(5)) })
}

fn run(attack: &Attack) -> [Totals; 2] {
    pods(attack).map(|pod| pooled(&pod, Totals::POOL))
}

/// How the lab shows an attack.
fn lab(attack: &Attack) -> Lab {
    let [lean, _] = designs();
    typed(&lean)
        .and("machines_lost", 1.0)
        .and("image_size", attack.image.0 / 1e3)
        .and("images", world(attack).images / 1e6)
        .and("requests", attack.requests_per_second)
        .and("hit_rate", attack.edge_hits.0)
        .and("fall", 0.0)
        .lab("It shows needles with 4 GB beside files; memory=32 shows the other design.")
}

const LEAN: Names = Names { key: "lean", legend: "4 GB", label: "with 4 GB", subject: "needles with 4 GB" };
const ROOMY: Names = Names { key: "roomy", legend: "32 GB", label: "with 32 GB", subject: "needles with 32 GB" };

/// Both designs in one run under the attack.
fn draw(attack: &Attack, seed: u64) -> replay::Shown {
    let reported = Reported {
        phase: 1,
        when: "Under your attack".into(),
        caption: "Reads that arrived under your attack".into(),
    };
    let [lean, roomy] = pods(attack);
    Pair::new([(LEAN, lean), (ROOMY, roomy)], reported, seed)
        .finish()
        .shown()
}

fn p99(t: &Totals) -> Time {
    t.times.quantile(0.99)
}

fn kept(t: &Totals) -> bool {
    p99(t) <= PROMISE
}

impl Judged {
    fn judge(&self, shown: &Shown) -> Verdict {
        let times = |both: &[Totals; 2]| {
            let [lean, roomy] = both.each_ref().map(|t| time(p99(t)));
            format!("{lean} with 4 GB, {roomy} with 32 GB (promise {} ms)", PROMISE.as_ms())
        };
        if !shown.quiet.iter().all(kept) {
            let observed = format!("with images of 80 KB, at your load: reads' p99 {}", times(&shown.quiet));
            let ask = "which load do 60 disks bear when each read is one operation?";
            let mut v = self.0.no_result(observed, ask);
            v.assumes = "a load that both designs bear for a harder one".into();
            v.instead =
                "a promise was broken before your images came, so what breaks with them says nothing about memory"
                    .into();
            return v;
        }
        let [lean, roomy] = &shown.struck;
        if !kept(lean) && kept(roomy) {
            return self.0.holds();
        }
        let mut v = self.0.fails();
        v.observed = format!("reads' p99 under your attack: {}", times(&shown.struck));
        explain(v, shown, REASONS)
    }
}

reasons! {
    /// Why the attack does not tell the two designs apart.
    REASONS(s: Shown);

    harder_is_better when !kept(&s.struck[0]);
    assumes "the harder the blow, the more it proves";
    instead "the design with 32 GB broke as well, at {:.2} disk operations a read: your attack shows that memory is finite, not that 4 GB are too few",
        s.struck[1].per_read();
    ask "how much memory does one machine's index take under your attack, and how much do the two designs have?";

    bytes_are_the_load when s.attack.image > kb(80);
    assumes "large images are the heavy ones";
    instead "the same terabytes came as {:.0} million images instead of 450, and a read stayed at {:.2} disk operations",
        world(&s.attack).images / 1e6, s.struck[0].per_read();
    ask "what does the store keep for each image, whatever its size?";

    _ when true;
    instead "the edge answered {} throughout, as your attack says, and {} reads a second reached the store; with 4 GB a read took {:.2} disk operations, and the disks were {} busy",
        s.attack.edge_hits, figures::number(world(&s.attack).reads(s.attack.edge_hits), 0, ""), s.struck[0].per_read(), Percent::of(s.struck[0].busy());
    ask match s.struck[0].per_read() > 1.5 {
        true => "how many such reads a second fill 60 disks, and which two numbers of your attack decide how many come?",
        false => "what makes a read two operations, and how many of those can 60 disks do in a second?",
    };
}

#[cfg(test)]
mod tests {
    use super::super::lab::LAB;
    use super::*;
    use crate::replay::checks;

    #[test]
    fn an_attack_can_be_replayed_and_found_in_the_lab() {
        let attack = Attack { image: kb(8), requests_per_second: 15_000.0, edge_hits: percent(80) };
        checks::is_whole(&draw(&attack, 2));
        checks::the_lab_knows(&LAB, &lab(&attack));
        assert_eq!(world(&attack).images * attack.image, super::super::tb(36));
        assert!(bounds(&Attack { edge_hits: percent(50), ..attack }).is_err());
    }
}
