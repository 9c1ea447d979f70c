//! Turns the lab's knobs into a system.

use crate::lab::knobs;
use crate::model::system::{FAULT_START, INVOICE_SLO, System};
use design_kit::lab::KnobValues;
use design_kit::units::mins;
use sim::ms;

pub(crate) fn system(values: &KnobValues) -> System {
    let end = mins(values.get(&knobs::RUN_LENGTH) as u64);
    System {
        rate: values.get(&knobs::ARRIVAL_RATE),
        invoices: values.get(&knobs::INVOICES) / 100.0,
        workers: values.get(&knobs::WORKERS) as usize,
        processing_time: ms(values.get(&knobs::PROCESSING_TIME) as u64),
        ttl: mins(values.get(&knobs::NOTIFICATION_TTL) as u64),
        customers_retry: values.get(&knobs::CUSTOMERS_RETRY),
        outage: mins(values.get(&knobs::OUTAGE_DURATION) as u64),
        spike: values.get(&knobs::TRAFFIC_SPIKE),
        burst: values.get(&knobs::BURST) as u32,
        measured_period: (
            FAULT_START,
            (end - INVOICE_SLO).max(FAULT_START + (end - FAULT_START) / 3),
        ),
        end,
        ..System::default()
    }
}
