//! Illustrates a failure with what happened to one message, and a chart of the run unless an invoice was lost.

pub(crate) mod story;

use crate::model::system::journal::{Entry, Step};
use crate::model::system::{EARLY_DISCARD, INVOICE_SLO, Message, SLICE, SPIKE_DURATION, Slice, System};
use crate::verdicts::trial::{
    DISCARDED_EARLY, INVOICES_LOST, INVOICES_WITHIN_SLO, MEDIAN_LATENCY, Measured, NOTIFICATIONS_ON_TIME, WASTED_WORK,
};
use design_kit::example::{Draft, FailedRun};
use design_kit::timeline::windows;
use design_kit::units::mins;
use figures::{About, TimeSeries};
use sim::Time;

/// The period that each point of a chart covers.
const POINT: Time = mins(2);

/// The damage that the unmet objective counts.
#[derive(Clone, Copy, PartialEq)]
enum Harm {
    LostInvoice,
    LateInvoice,
    LateNotification,
    EarlyDiscard,
    /// A notification was delivered after it had expired.
    Waste,
}

impl Harm {
    fn count(self, counts: Slice) -> u64 {
        match self {
            Harm::LostInvoice => counts.lost_invoices,
            Harm::LateInvoice => counts.invoices - counts.invoices_within_slo,
            Harm::LateNotification => counts.notifications - counts.on_time,
            Harm::EarlyDiscard => counts.discarded_early,
            Harm::Waste => counts.wasted,
        }
    }

    /// Whether it is counted in the minute in which it happens, rather than that in which the message was enqueued.
    fn is_counted_when_done(self) -> bool {
        matches!(self, Harm::LostInvoice | Harm::Waste)
    }
}

struct Run<'a> {
    failed: &'a FailedRun<'a, Measured>,
    system: &'a System,
    harm: Harm,
}

pub(crate) fn of(failed: &FailedRun<'_, Measured>) -> Option<Draft> {
    let (harm, title) = match failed.unmet {
        unmet if *unmet == INVOICES_LOST => (Harm::LostInvoice, "An invoice was discarded before it expired"),
        unmet if *unmet == INVOICES_WITHIN_SLO => (Harm::LateInvoice, "Too few invoices were sent within 2 hours"),
        unmet if *unmet == NOTIFICATIONS_ON_TIME => (Harm::LateNotification, "Too few notifications were on time"),
        unmet if *unmet == DISCARDED_EARLY => (Harm::EarlyDiscard, "Too many notifications were discarded early"),
        // The limit on the median latency is a notification's TTL, so it too is missed by sending expired ones.
        unmet if *unmet == WASTED_WORK || *unmet == MEDIAN_LATENCY => {
            (Harm::Waste, "Too many notifications arrived after they had expired")
        }
        _ => return None,
    };
    let run = Run { failed, system: &failed.evidence.scenario.system, harm };
    let story = story::of(&run, run.victim()?)?;
    if harm == Harm::LostInvoice {
        let lost = run.counts((Time::ZERO, run.system.end)).lost_invoices;
        return Some(Draft::story(title, story).among(lost as usize, "invoices"));
    }
    let draft = Draft::chart(title, story, |about| run.chart(about));
    // The worksheet asks how much work is wasted after an outage, and how long the backlog lasts.
    Some(if run.system.outage > Time::ZERO {
        draft.spoiler()
    } else {
        draft
    })
}

impl Run<'_> {
    fn counts(&self, (from, to): (Time, Time)) -> Slice {
        self.failed.evidence.totals.span(from, to)
    }

    /// How long a message may take to arrive.
    fn time_allowed(&self, message: &Message) -> Time {
        if message.is_invoice {
            INVOICE_SLO
        } else {
            self.system.ttl
        }
    }

    /// The minute by which half of the avoidable harm had been done.
    fn typical_minute(&self) -> Option<(Time, Time)> {
        let System { fault_start, outage, measured_period, end, .. } = *self.system;
        let (from, to) = match self.harm {
            Harm::LostInvoice => (Time::ZERO, end),
            Harm::Waste => (fault_start, end),
            // No policy can deliver a notification that expires during the outage.
            Harm::LateNotification => (fault_start + outage, measured_period.1),
            Harm::LateInvoice | Harm::EarlyDiscard => measured_period,
        };
        let total = self.harm.count(self.counts((from, to)));
        windows(from, to, SLICE, SLICE).find(|(_, until)| 2 * self.harm.count(self.counts((from, *until))) > total)
    }

    /// The first message of the typical minute that was harmed.
    fn victim(&self) -> Option<Message> {
        let (from, to) = self.typical_minute()?;
        let harm = self.harm;
        let entries = self.failed.entries(move |at, entry: &Entry| {
            (from..to).contains(if harm.is_counted_when_done() {
                &at
            } else {
                &entry.message.enqueued_at
            })
        })?;
        let is_delivered_in_time = |message: &Message| {
            let deadline = message.enqueued_at + self.time_allowed(message);
            entries.iter().any(|(at, other)| {
                other.message.key == message.key && matches!(other.step, Step::Delivered) && *at <= deadline
            })
        };
        let is_harmed = |(at, Entry { message, step }): &&(Time, Entry)| {
            let expiry = message.enqueued_at + self.system.ttl_of(message);
            match harm {
                Harm::LostInvoice => step.is_discard() && message.is_invoice && *at < expiry,
                Harm::EarlyDiscard => step.is_discard() && !message.is_invoice && *at + EARLY_DISCARD <= expiry,
                Harm::Waste => matches!(step, Step::Delivered) && *at > expiry,
                Harm::LateInvoice => message.is_invoice && !is_delivered_in_time(message),
                Harm::LateNotification => !message.is_invoice && !is_delivered_in_time(message),
            }
        };
        entries.iter().find(is_harmed).map(|(_, entry)| entry.message)
    }

    fn chart(&self, about: About) -> TimeSeries {
        let System { fault_start, outage, spike, measured_period, end, .. } = *self.system;
        let minutes = |time: Time| time.as_secs() / 60.0;
        let point = |period: (Time, Time)| {
            let counts = self.counts(period);
            let (part, whole) = match self.harm {
                Harm::LostInvoice | Harm::LateInvoice => (counts.invoices_within_slo, counts.invoices),
                Harm::LateNotification => (counts.on_time, counts.notifications),
                Harm::EarlyDiscard => (counts.discarded_early, counts.notifications),
                Harm::Waste => (counts.wasted, counts.sent),
            };
            // A period with nothing to count gives NaN, which is not drawn.
            (minutes(period.0 + POINT / 2), 100.0 * part as f64 / whole as f64)
        };
        let (quantity, axis, until) = match self.harm {
            Harm::Waste => (WASTED_WORK.objective.name, "time (min)", end),
            _ => (self.failed.unmet.name, "time enqueued (min)", measured_period.1),
        };
        let mut chart = TimeSeries::new(about, quantity, "%")
            .minutes(axis)
            .line("", windows(Time::ZERO, until, POINT, POINT).map(point))
            .shade(minutes(fault_start), minutes(fault_start + outage), "workers down");
        if spike > 1.0 {
            chart = chart.shade(
                minutes(fault_start),
                minutes(fault_start + SPIKE_DURATION),
                "traffic spike",
            );
        }
        if *self.failed.unmet == MEDIAN_LATENCY {
            chart
        } else {
            chart.limit("limit", self.failed.limit)
        }
    }
}
