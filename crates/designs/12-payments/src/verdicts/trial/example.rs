//! Chooses the order or shopper that illustrates a failure.

pub(crate) mod story;

use crate::model::system::journal::{Ending, Entry, Step};
use crate::model::system::{Causes, Status};
use crate::verdicts::trial::{DOUBLE_CHARGED, LOST_SALES, MISMATCHED, Measured, REPEATED};
use design_kit::example::{Draft, FailedRun};
use judge::trial::Objective;
use sim::Time;
use std::collections::BTreeMap;

/// Everything that happened to one order.
struct History {
    order: usize,
    steps: Vec<(Time, Step)>,
    ending: Ending,
}

/// The damage that an objective counts.
#[derive(Clone, Copy, PartialEq)]
enum Harm {
    ChargedTwice,
    WrongStatus,
    LeftPending,
    PaidForTwoOrders,
    LeftWithNoOrder,
}

impl Harm {
    fn of(unmet: &Objective) -> Harm {
        match unmet {
            _ if *unmet == REPEATED => Harm::ChargedTwice,
            _ if *unmet == MISMATCHED => Harm::WrongStatus,
            _ if *unmet == DOUBLE_CHARGED => Harm::PaidForTwoOrders,
            _ if *unmet == LOST_SALES => Harm::LeftWithNoOrder,
            _ => Harm::LeftPending,
        }
    }

    /// Whether the victim is a shopper, with all of their orders, instead of one order.
    fn is_to_shopper(self) -> bool {
        matches!(self, Harm::PaidForTwoOrders | Harm::LeftWithNoOrder)
    }

    fn affects(self, victim: &[History]) -> bool {
        let mut endings = victim.iter().map(|history| history.ending);
        match self {
            Harm::ChargedTwice | Harm::PaidForTwoOrders => endings.map(|ending| ending.charges).sum::<u32>() > 1,
            Harm::WrongStatus => endings.any(|ending| match ending.status {
                Status::Cancelled => ending.charges > 0,
                Status::Paid => ending.charges == 0,
                Status::InCheckout | Status::Pending => false,
            }),
            Harm::LeftPending => endings.any(|ending| ending.status == Status::Pending),
            Harm::LeftWithNoOrder => endings.all(|ending| ending.status == Status::Cancelled),
        }
    }

    fn title(self, History { order, ending, .. }: &History) -> String {
        match self {
            Harm::ChargedTwice => format!("Order {order} was charged twice"),
            Harm::WrongStatus if ending.charges > 0 => format!("Order {order} was charged, but cancelled"),
            Harm::WrongStatus => format!("Order {order} was marked as paid, but never charged"),
            Harm::LeftPending => format!("Order {order} was never resolved"),
            Harm::PaidForTwoOrders => format!("Shopper {} paid twice for one basket", ending.shopper),
            Harm::LeftWithNoOrder => format!("Shopper {} was left with no order", ending.shopper),
        }
    }
}

/// The shortest story of a victim of the unmet objective, among those that show the diagnosed misconception.
pub(crate) fn of(run: &FailedRun<'_, Measured>) -> Option<Draft> {
    let harm = Harm::of(run.unmet);
    let mut victims: BTreeMap<usize, Vec<History>> = BTreeMap::new();
    for history in measured_orders(run)? {
        let id = if harm.is_to_shopper() {
            history.ending.shopper
        } else {
            history.order
        };
        victims.entry(id).or_default().push(history);
    }
    victims.retain(|_, victim| harm.affects(victim));

    let setup = run.evidence.scenario.system.for_seed(run.seed);
    let (victim, story) = victims
        .values()
        .filter(|victim| {
            victim
                .iter()
                .any(|history| shows(run.misconception, &history.ending.causes))
        })
        .filter_map(|victim| Some((victim, story::tell(victim, harm, &setup)?)))
        .min_by_key(|(_, story)| story.rows())?;
    let plural = if harm.is_to_shopper() { "shoppers" } else { "orders" };
    Some(Draft::story(harm.title(&victim[0]), story).among(victims.len(), plural))
}

fn measured_orders(run: &FailedRun<'_, Measured>) -> Option<Vec<History>> {
    let mut steps: BTreeMap<usize, Vec<(Time, Step)>> = BTreeMap::new();
    let mut histories = Vec::new();
    for (at, Entry { order, step }) in run.entries(|_, _: &Entry| true)? {
        match step {
            Step::Ended(ending) if ending.is_measured => {
                histories.push(History { order, steps: steps.remove(&order)?, ending });
            }
            _ => steps.entry(order).or_default().push((at, step)),
        }
    }
    Some(histories)
}

/// Whether an order went through the events on which the misconception was diagnosed.
fn shows(misconception: Option<&str>, causes: &Causes) -> bool {
    match misconception {
        Some("search_is_current") => causes.stale_search > 0,
        Some("new_key_per_attempt") => causes.new_key > 0,
        Some("keys_never_expire") => causes.expired_key > 0,
        Some("timeout_means_failure") => causes.blind_cancel > 0,
        Some("timeout_means_success") => causes.blind_confirm > 0,
        Some("keys_stop_all_duplicates") => causes.replaced_retry > 0,
        _ => true,
    }
}
