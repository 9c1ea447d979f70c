//! The registry of reality checks.

mod acknowledged;
mod black_hole;
mod election;
mod hedging;
mod imported_shop;
mod lost_writes;
mod outbox;
mod paused_holder;
mod postgresql;
#[cfg(test)]
mod primer_sql;
mod retry_storm;
mod servers;
mod stale_refill;

pub(crate) use paused_holder::hold;
pub(crate) use retry_storm::serve;

use crate::check::Check;
use crate::outcomes::Experiment;

/// The checks that run by default, in order.
pub(crate) static ALL: &[&Check] = &[
    &election::CHECK,
    &black_hole::CHECK,
    &lost_writes::CHECK,
    &hedging::CHECK,
    &paused_holder::CHECK,
    &retry_storm::CHECK,
];

/// Slower checks that run only when named.
pub(crate) static MORE: &[&Check] = &[&lost_writes::postgresql::CHECK, &imported_shop::CHECK];

/// Checks that measure outcomes instead of testing a model. They run only when named.
pub(crate) static EXPERIMENTS: &[&Experiment] = &[&acknowledged::CHECK, &outbox::CHECK, &stale_refill::CHECK];
