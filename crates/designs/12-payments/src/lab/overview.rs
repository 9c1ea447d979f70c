//! What the lab shows first, and which of its runs answer the worksheet.

use crate::lab::knobs::{self, Proposal};
use crate::model::system::{Fault, Protocol};
use design_kit::lab::{LabScenario, Overview, RunResults, WorksheetAnswer};

const OUTAGE: &[(&str, &str)] = &[("fault", "outage")];
const READ_ONLY: &[(&str, &str)] = &[("fault", "read-only")];
const FLASH_SALE: &[(&str, &str)] = &[
    ("fault", "none"),
    ("popular", "100"),
    ("protocol", "2pc"),
    ("against", "saga"),
];

pub(crate) static ANSWERS: [WorksheetAnswer; 6] = [
    WorksheetAnswer::fact("refunds", READ_ONLY, "wrong_chosen"),
    WorksheetAnswer::fact(
        "lost_sales",
        &[("fault", "outage"), ("protocol", "saga")],
        "lost_chosen",
    ),
    WorksheetAnswer::fact("flash_sale", FLASH_SALE, "popular_chosen"),
    WorksheetAnswer::fact("confirmation", OUTAGE, "confirmation_other"),
    WorksheetAnswer::fact("brownout_doubles", &[], "doubled_chosen"),
    WorksheetAnswer::fact("outage_doubles", OUTAGE, "doubled_other"),
];

pub(crate) static OVERVIEW: Overview = Overview {
    headline_fact: "loss_chosen",
    headline_text: |_| "lost through wrong charges and lost sales",
    chart: "sales",
    summary,
    policy_knobs: &[knobs::PROTOCOL.name, knobs::COMPARED_WITH.name],
    main_knobs: &[knobs::TIMEOUT.name, knobs::RETRY_SHARE.name, knobs::REORDER_SHARE.name],
    conditional_knobs,
    scenarios: &[
        LabScenario::new("steady state", &[("fault", "none")]),
        LabScenario::new("provider brownout", &[]),
        LabScenario::new("provider outage", OUTAGE),
        LabScenario::new("read-only database", READ_ONLY),
        LabScenario::new("flash sale", FLASH_SALE),
    ],
    ..Overview::DEFAULT
};

fn summary(run: &RunResults<'_>) -> String {
    let [chosen, other] = [knobs::PROTOCOL, knobs::COMPARED_WITH].map(|knob| knob.option(run.knobs.get(&knob)).label);
    format!(
        "With “{chosen}”, wrong charges total {} and lost sales {}, compared with {} and {} for “{other}”.",
        run.text("wrong_chosen"),
        run.text("lost_chosen"),
        run.text("wrong_other"),
        run.text("lost_other"),
    )
}

fn conditional_knobs(run: &RunResults<'_>) -> Vec<(&'static str, bool)> {
    let fault = run.knobs.get(&knobs::FAULT);
    let proposals = [run.knobs.get(&knobs::PROTOCOL), run.knobs.get(&knobs::COMPARED_WITH)];
    let protocols = proposals.map(Proposal::protocol);
    let has_outbox = protocols.contains(&Protocol::Outbox);
    vec![
        (knobs::SLOWDOWN.name, fault == Fault::Brownout),
        (knobs::LOST_RESPONSES.name, fault == Fault::LostMessages),
        (
            knobs::WORKER_STOPS_AFTER.name,
            run.knobs.get(&knobs::WORKER_DOWNTIME) > 0.0,
        ),
        (
            knobs::KEY_PER_BASKET.name,
            has_outbox || protocols.contains(&Protocol::DualWrite),
        ),
        (knobs::REORDER_SHARE.name, has_outbox),
        (knobs::REORDER_DELAY.name, has_outbox),
        (knobs::RETENTION.name, has_outbox),
        (knobs::SEARCH_LAG.name, proposals.contains(&Proposal::OutboxWithChecks)),
    ]
}
