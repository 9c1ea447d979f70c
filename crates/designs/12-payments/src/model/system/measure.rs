//! Reconciles the shop's records with the provider's.

use super::messages::Status;
use super::records::{Causes, Order, Records};
use super::setup::Setup;
use sim::parts::slice_at;
use sim::{Latencies, Time, secs};

/// The length of each slice of [`Totals::sales`].
pub const SLICE: Time = secs(20);

/// The results of one or more runs. Unless noted, they cover the shoppers who first arrived during the fault.
#[derive(Clone, Debug, Default)]
pub struct Totals {
    /// Shoppers.
    pub shoppers: u64,
    /// Orders, including failed checkouts that reached the provider or waited for the lock.
    pub orders: u64,
    /// Calls to the provider, including refused ones.
    pub calls: u64,
    /// Charges beyond one per shopper with an order, and all charges of shoppers without one.
    pub wrong_charges: u64,
    /// Shoppers who were charged more than once.
    pub double_charged: u64,
    /// Shoppers with no paid or pending order.
    pub lost_sales: u64,
    /// Shoppers who were charged, but have no paid or pending order.
    pub charged_without_order: u64,
    /// Orders that were charged more than once.
    pub repeated: u64,
    /// Cancelled orders that were charged.
    pub cancelled_but_charged: u64,
    /// Paid orders that were not charged.
    pub paid_but_uncharged: u64,
    /// Orders that are still pending.
    pub pending: u64,
    /// Authorisations of cancelled orders.
    pub holds: u64,
    /// The latency of each shopper's first checkout, whatever its result.
    pub checkout_latency: Latencies,
    /// The time from a shopper's arrival to the confirmation of an order.
    pub confirmation: Latencies,
    /// Sales of the popular item that were confirmed during the fault, whenever the shopper arrived.
    pub popular_sales: u64,
    /// Sales confirmed in each slice until arrivals stop, whenever the shopper arrived.
    pub sales: Vec<u64>,
    /// The events behind these results.
    pub causes: Causes,
}

sim::merge!(Totals {
    shoppers,
    orders,
    calls,
    wrong_charges,
    double_charged,
    lost_sales,
    charged_without_order,
    repeated,
    cancelled_but_charged,
    paid_but_uncharged,
    pending,
    holds,
    checkout_latency,
    confirmation,
    popular_sales,
    sales,
    causes
});

impl Totals {
    pub(super) fn of(records: &Records, setup: &Setup) -> Totals {
        let mut totals = Totals::default();
        let mut accounts = vec![(0, false); records.shoppers.len()];
        for order in &records.orders {
            let (charges, has_order) = &mut accounts[order.shopper];
            *charges += u64::from(order.provider.charges);
            *has_order |= order.status != Status::Cancelled;
            if setup.is_during_fault(records.shoppers[order.shopper].arrived) {
                totals.add_order(order);
            }
        }
        for (shopper, (charges, has_order)) in records.shoppers.iter().zip(accounts) {
            if let Some(at) = shopper.confirmed.filter(|at| *at < setup.end()) {
                *slice_at(&mut totals.sales, SLICE, at) += 1;
                totals.popular_sales += u64::from(shopper.wants_popular_item && setup.is_during_fault(at));
            }
            if !setup.is_during_fault(shopper.arrived) {
                continue;
            }
            totals.shoppers += 1;
            totals.wrong_charges += charges.saturating_sub(has_order.into());
            totals.double_charged += u64::from(charges > 1);
            totals.lost_sales += u64::from(!has_order);
            totals.charged_without_order += u64::from(!has_order && charges > 0);
            if let Some(at) = shopper.first_response {
                totals.checkout_latency.record(at - shopper.arrived);
            }
            if let Some(at) = shopper.confirmed {
                totals.confirmation.record(at - shopper.arrived);
            }
        }
        totals
    }

    fn add_order(&mut self, order: &Order) {
        let Order { status, provider, .. } = order;
        self.orders += 1;
        self.calls += u64::from(order.calls);
        self.repeated += u64::from(provider.charges > 1);
        self.cancelled_but_charged += u64::from(*status == Status::Cancelled && provider.charges > 0);
        self.paid_but_uncharged += u64::from(*status == Status::Paid && provider.charges == 0);
        self.pending += u64::from(*status == Status::Pending);
        self.holds += u64::from(*status == Status::Cancelled && provider.authorised);
        self.causes.merge(&order.causes);
    }

    /// The cost of wrong charges and lost sales, in dollars.
    pub fn loss(&self, setup: &Setup) -> f64 {
        self.wrong_charges as f64 * setup.refund_cost + self.lost_sales as f64 * setup.margin
    }
}
