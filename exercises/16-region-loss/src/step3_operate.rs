//! Step 3 · operate: write the evacuation policy.
//!
//! # Your task
//!
//! One of three regions is lost. `evacuate` is first called five minutes later, and then once a
//! minute. Return the state you want, such as `Order { moved: percent(7), machines: percent(3) }`:
//!
//! - `moved`: the percentage of the lost region's users to send to the two surviving regions. If
//!   you lower it, users are moved back out and get no service.
//! - `machines`: the new machines to request, as a percentage of the surviving regions' original
//!   fleet. They take about 35 minutes to launch, if they arrive at all, and you pay for them from
//!   the moment you request them.
//!
//! Both values are totals, not increments, and are clamped to between 0% and 100%.
//!
//! # What your policy can see
//!
//! - `seen.moved`: the percentage of the lost region's users who have been moved so far.
//! - `seen.busy`: the current utilisation of the surviving regions. It fluctuates by about one
//!   percentage point.
//! - `seen.usual`: their utilisation before the loss.
//! - `seen.machines`: the new machines that are running, as a percentage of the original fleet.
//! - `seen.since`: the time since the region was lost. You can compare it with `mins(20)`.
//!
//! You can add, subtract and compare `Percent` values, and multiply them by a number, as in
//! `(percent(10) + seen.moved) * 0.5`. A difference can be negative.
//!
//! # Scenarios to pass
//!
//! In every scenario, users in the healthy regions may have at most half a minute of downtime.
//! Overall downtime is measured in service-minutes: three minutes of downtime for a third of the
//! users is one service-minute. The limit on new machines applies to the average that you pay for
//! over the two hours.
//!
//! 1. 66% utilisation, and no machines can be launched:
//!    - at most 16 service-minutes lost
//!    - at most 20% new machines
//! 2. 80% utilisation:
//!    - at most 18 service-minutes lost
//!    - at most 45% new machines
//! 3. 45% utilisation:
//!    - at most 4 service-minutes lost
//!    - at most 5% new machines
//! 4. 66% utilisation, and a newly moved user generates 4× the usual load instead of 2×:
//!    - at most 13 service-minutes lost
//!    - at most 20% new machines
//! 5. 66% utilisation, no machines can be launched, and traffic grows by 20% over the two hours:
//!    - at most 25 service-minutes lost
//!    - at most 20% new machines
//!
//! When your policy passes all five, fill in `claim` below.

use designs::region_loss::{Answer, Claim, Expect, Limit, Observation, Order, Policy, Quantity, mins, percent};

/// Your policy's state, kept between calls. You can add fields, but most policies need none.
#[derive(Default)]
pub struct Evacuation {}

impl Policy for Evacuation {
    fn evacuate(&mut self, seen: &Observation) -> Order {
        todo!("step 3: how many users to move, and how many machines to request")
    }
}

/// Your claim: the reasoning behind your policy, in three parts that the checker tests by
/// simulation. See "Verdicts and claims" in "How to use this workbook".
///
/// `binding` names the bottleneck. Which of these, if improved by 10%, would save the most
/// service-minutes when utilisation before the loss is 80%?
///
/// - `Limit::Headroom`: how many machines the regions have before the loss.
/// - `Limit::DecisionTime`: how long it takes to decide to evacuate.
/// - `Limit::LaunchTime`: how long a machine takes to launch.
/// - `Limit::CacheWarmUp`: how long the caches take to warm up.
///
/// `expects` predicts two different metrics, each as a `(low, high)` interval. `high` may be at
/// most twice `low`, or, for a percentage, at most 10 percentage points above it.
///
/// - `Expect::Lost`: service-minutes lost, with the settings in the brief.
/// - `Expect::MovedWithoutMachines`: the share of the lost region's users moved at the end of the
///   run, starting from 80% utilisation with no new machines, in `percent(…)`.
/// - `Expect::Machines`: new machines, averaged over the two hours, starting from 80% utilisation,
///   in `percent(…)`.
///
/// `reverses_when` gives the crossover point: a quantity, and the value (an `f64`) at which your
/// policy starts or stops beating the alternative described below. The checker compares the two
/// at 0.8× and 1.25× your value, and the winner must be different at those two points.
///
/// - `Quantity::Utilisation`: utilisation before the loss, as a percentage.
/// - `Quantity::Regions`: the number of regions.
///
/// The alternative is to move everyone at once. Your policy wins if it loses fewer service-minutes,
/// with all other settings as in the brief.
///
/// This example shows the syntax only. Its values are deliberately wrong:
///
/// ```text
/// Claim {
///     binding: Limit::CacheWarmUp,
///     expects: [Expect::Lost(50.0, 90.0), Expect::MovedWithoutMachines(percent(80), percent(90))],
///     reverses_when: (Quantity::Regions, 30.0),
/// }
/// ```
pub fn claim() -> Claim {
    todo!("step 3: the claim for your policy")
}

/// Creates a new instance of your policy for the checker. You don't need to change this.
pub fn answer() -> Answer {
    Box::new(Evacuation::default())
}
