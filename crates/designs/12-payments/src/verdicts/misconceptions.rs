//! The misconceptions that a failed operate step can demonstrate. Each has a stored wrong answer of the same name.

use crate::lab::comparison::count;
use crate::verdicts::trial::{DOUBLE_CHARGED, Evidence, MISMATCHED, REPEATED};
use design_kit::trial::Misconception;

pub(crate) static OPERATE: &[Misconception<Evidence>] = &[
    Misconception {
        key: "search_is_current",
        signature: |e, unmet| (*unmet == REPEATED || *unmet == MISMATCHED) && e.totals.causes.stale_search > 0,
        assumes: "an empty search result proves that the card has not been charged",
        instead: |e| {
            let times = count(e.totals.causes.stale_search);
            format!(
                "{times} searches missed a recent charge, and your policy then cancelled the order or replaced its key"
            )
        },
        ask: "how old must a charge be before a search is sure to find it?",
    },
    Misconception {
        key: "new_key_per_attempt",
        signature: |e, unmet| *unmet == REPEATED && e.totals.causes.new_key > e.totals.causes.expired_key,
        assumes: "a new attempt needs a new idempotency key",
        instead: |e| {
            format!(
                "{} retries with a new key charged an order that had already been charged",
                count(e.totals.causes.new_key)
            )
        },
        ask: "how does the provider tell a retry from a new payment?",
    },
    Misconception {
        key: "keys_never_expire",
        signature: |e, unmet| *unmet == REPEATED && e.totals.causes.expired_key > 0,
        assumes: "a retry with the same key is still safe after a day",
        instead: |e| {
            let times = count(e.totals.causes.expired_key);
            format!("{times} retries used a key that the provider had deleted, so it charged the card again")
        },
        ask: "once the key has expired, what other record of the charge does the provider have?",
    },
    Misconception {
        key: "timeout_means_failure",
        signature: |e, unmet| *unmet == MISMATCHED && e.totals.causes.blind_cancel > 0,
        assumes: "a charge that timed out did not happen",
        instead: |e| {
            format!(
                "your policy cancelled {} orders that the provider had charged",
                count(e.totals.causes.blind_cancel)
            )
        },
        ask: "what does the provider do with a request after you stop waiting for it?",
    },
    Misconception {
        key: "timeout_means_success",
        signature: |e, unmet| *unmet == MISMATCHED && e.totals.causes.blind_confirm > 0,
        assumes: "a charge that timed out went through",
        instead: |e| {
            let orders = count(e.totals.causes.blind_confirm);
            format!("your policy marked {orders} orders as paid whose requests had never reached the provider")
        },
        ask: "from the worker's side, how does a lost request differ from a lost response?",
    },
    Misconception {
        key: "keys_stop_all_duplicates",
        signature: |e, unmet| *unmet == DOUBLE_CHARGED && e.totals.repeated == 0 && e.totals.causes.replaced_retry > 0,
        assumes: "charging each order once means charging each shopper once",
        instead: |e| {
            format!(
                "no order was charged twice, but {} shoppers paid for two orders",
                count(e.totals.double_charged)
            )
        },
        ask: "when is it certain that a shopper's earlier order has not been charged?",
    },
];
