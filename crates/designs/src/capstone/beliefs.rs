//! What people believe when they get this design wrong, and how a run proves it.
//!
//! A belief is named in a verdict only when its signature, a predicate on the measured runs, holds. Where no signature holds
//! the verdict says what was traded for what.

use super::pair::{part, time};
use super::sizing::{Choice, Fault, Proposal};
use super::trial::{ACCEPTED, AGE, ANSWERED, BILL, Evidence, READS_P99};
use crate::judged::beliefs;

/// Above this share of their time machines fall behind.
const FULL: f64 = 0.97;
/// Up to this share they are as busy as a plan allows, with a little room for rounding.
const PLANNED: f64 = 0.8;
/// From so many times the fewest partitions on there are more than any rounding or caution explains.
const MANY: f64 = 1.6;

impl Evidence {
    /// The least choice of the same proposal that suits the brief; it keeps its answers twice.
    fn suited(&self) -> Choice {
        let (world, choice) = self.chosen();
        world.suited(choice.proposal)
    }
}

impl Evidence {
    /// Partitions, as a share of the fewest that keep the owner's rule after the loss that the proposal is bought for, with the caches as
    /// they are chosen.
    fn of_the_fewest(&self) -> f64 {
        let (world, choice) = self.chosen();
        f64::from(choice.partitions) / world.fewest(choice.proposal, choice.cache_copies)
    }

    /// How busy the machines are after that loss, with the caches as they are chosen.
    fn busy_after_its_loss(&self) -> f64 {
        self.asked(self.chosen().1.proposal.bought_for(), false)
    }
}

beliefs! {
    /// The beliefs about a decision (step `choose`).
    CHOOSE(e: Evidence, unmet);

    zones_are_far_enough when
        (*unmet == ACCEPTED || *unmet == ANSWERED)
            && e.chosen().1.proposal == Proposal::Zones
            && e.fault() == Fault::Region
            && e.accepted == 0;
    assumes "three copies in three places outlive whatever happens to one place";
    instead "all three places were in the region that went away, and while it was no scan was acknowledged";
    ask "what do your three zones have in common, besides the bill?";

    a_view_is_the_truth when *unmet == AGE && e.chosen().1.proposal == Proposal::Regions && !e.ages.is_empty();
    assumes "what is acknowledged can be read";
    instead "the log had acknowledged the scan; readers saw half of the scans after {} and 99 % after {}",
        time(e.ages.quantile(0.5)), time(e.ages.quantile(0.99));
    ask "who has the scan when the depot gets its receipt, and who answers the officer?";

    one_cache_is_enough when
        (*unmet == ANSWERED || *unmet == READS_P99)
            && e.bad_hour()
            && e.chosen().1.cache_copies == 1
            && e.asked(e.fault(), true) <= PLANNED
            && e.asked(e.fault(), false) > FULL;
    assumes "one cache for each answer is enough: your machines bear it when that cache is lost";
    instead "each answer lay in one cache of the whole proposal; with warm caches the machines that were left would have been {} busy; what the lost caches had held came on top, and until it was cached again they were asked for up to {} of their time",
        part(e.asked(e.fault(), true)), part(e.asked(e.fault(), false));
    ask "of ten reads, how many did the lost caches answer, and who answers them now?";

    every_machine_is_there when
        (*unmet == ANSWERED || *unmet == READS_P99)
            && e.bad_hour()
            && e.chosen().1.cache_copies >= 2
            && e.asked(Fault::Nothing, true) <= 0.9
            && e.asked(e.fault(), true) > FULL;
    assumes "the machines that were counted are all there when it matters";
    instead "with everything there the machines would have been {} busy; those that were left were asked for {} of their time",
        part(e.asked(Fault::Nothing, true)), part(e.asked(e.fault(), true));
    ask "which loss did the brief tell you to expect, and who does the work of what is lost?";

    a_cache_is_a_luxury when {
        let (w, c) = e.chosen();
        *unmet == BILL
            && c.cache_copies == 1
            && w.month(&e.suited()).0 < 0.9 * w.month(c).0
            // The machines would bear what a lost cache had held, and were not bought for more than that.
            && e.busy_after_its_loss() <= FULL
            && e.of_the_fewest() <= MANY
    };
    assumes "the store should bear every read that a cache may lose";
    instead by |e| {
        let ((w, c), doubled) = (e.chosen(), e.suited());
        let (partitions, machines, more) = (c.partitions, w.machines(c), w.caches(&doubled) - w.caches(c));
        format!("{partitions} partitions are {machines:.0} machines; a second copy of all cached answers is {more:.0}")
    };
    ask "which is cheaper: to keep an answer in memory twice, or to keep machines that could find it again?";

    more_is_safer when
        *unmet == BILL && e.of_the_fewest() > MANY;
    assumes "what is not needed today will be of use one day";
    instead "even after the loss that this proposal is bought for, its machines would be {} busy; the owner plans with 60 %",
        part(e.busy_after_its_loss());
    ask "for which hour of which day did you buy the last fifty machines?";
}
