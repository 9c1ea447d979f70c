//! Capacity planning and cost: machine counts, spare capacity and cost of ownership.

mod elastic;
mod interest;

pub use elastic::ELASTIC;
pub use interest::{INTEREST, payment};

use crate::{Model, count, exactly, out, real};

/// Rounds up to whole machines, ignoring floating-point error.
fn round_up(need: f64) -> f64 {
    libm::ceil(need - 1e-9 - need * 1e-12)
}

/// Machines needed to keep worker utilisation at or below `target`.
///
/// Source: arithmetic, by Little's law.
///
/// # Errors
/// If `slots` or `target` is zero.
pub fn machines(per_second: f64, seconds_of_a_slot: f64, slots: f64, target: f64) -> Result<f64, String> {
    if slots * target <= 0.0 {
        return Err("machines with no usable capacity cannot carry any load".into());
    }
    Ok(round_up(per_second * seconds_of_a_slot / (slots * target)))
}

/// Total machines in equal failure domains such that `needed` remain after `lost` of `groups` fail.
///
/// # Errors
/// If no group is left.
pub fn with_spare(needed: f64, groups: u32, lost: u32) -> Result<f64, String> {
    if lost >= groups {
        return Err(format!(
            "with {lost} of {groups} groups lost, nothing is left to carry the load"
        ));
    }
    Ok(round_up(needed / f64::from(groups - lost)) * f64::from(groups))
}

/// Additional machines needed to stay within utilisation `allowed` when `machines` run at utilisation `busy` and the
/// work grows by a fraction `extra`.
///
/// # Errors
/// If `allowed` is zero.
pub fn added_by_extra_work(machines: f64, busy: f64, extra: f64, allowed: f64) -> Result<f64, String> {
    if allowed <= 0.0 {
        return Err("machines with no usable capacity cannot carry any load".into());
    }
    let before = round_up(machines * busy / allowed).max(machines);
    Ok(round_up(machines * busy * (1.0 + extra) / allowed).max(before) - before)
}

/// `cost.machines`
pub static MACHINES: Model = Model {
    id: "cost.machines",
    title: "How many machines are needed, including spare capacity for failures?",
    tex: r"N = \left\lceil \frac{\lambda\, S}{c\,\rho} \right\rceil, \qquad N_{\text{all}} = g \left\lceil \frac{N}{g-k} \right\rceil",
    source: "arithmetic",
    inputs: &[
        real(
            "rate",
            r"\lambda",
            "Peak request rate",
            "per second",
            (0.0, 6000.0, 1e9),
        ),
        real("service", "S", "Worker time per request", "ms", (0.0, 30.0, 1e11)),
        count("slots", "c", "Workers per machine", (1.0, 16.0, 100_000.0)),
        real("target", r"\rho", "Maximum peak utilisation", "%", (1.0, 60.0, 100.0)),
        count(
            "groups",
            "g",
            "Failure domains (groups of machines that fail together)",
            (1.0, 3.0, 10_000.0),
        ),
        count("lost", "k", "Group failures to tolerate", (0.0, 1.0, 9_999.0)),
    ],
    outputs: &[
        out("busy_slots", "Busy workers at peak", "", 1),
        out("machines", "Machines needed for the load", "", 0),
        out("machines_all", "Machines including spare capacity", "", 0),
        out("busy_all", "Peak utilisation with all groups up", "%", 1),
        out("busy_lost", "Peak utilisation after those groups fail", "%", 1),
    ],
    run: |values| {
        let [rate, ms, slots, target, groups, lost] = exactly(values)?;
        let busy = rate * ms / 1e3;
        let needed = machines(rate, ms / 1e3, slots, target / 100.0)?;
        let all = with_spare(needed, groups as u32, lost as u32)?;
        let share = |machines: f64| {
            if machines > 0.0 {
                busy / (machines * slots) * 100.0
            } else {
                0.0
            }
        };
        Ok(vec![
            busy,
            needed,
            all,
            share(all),
            share(all / groups * (groups - lost)),
        ])
    },
};

/// `cost.duplicate_work`
pub static DUPLICATE_WORK: Model = Model {
    id: "cost.duplicate_work",
    title: "What does duplicate work cost?",
    tex: r"\rho' = \rho\,(1+f), \qquad \Delta N = \left\lceil \frac{N \rho\,(1+f)}{\rho_{\mathrm{max}}} \right\rceil - \max\left(N, \left\lceil \frac{N \rho}{\rho_{\mathrm{max}}} \right\rceil\right), \qquad \text{bill} = p\,\Delta N",
    source: "arithmetic",
    inputs: &[
        count("machines", "N", "Machines", (1.0, 120.0, 10_000_000.0)),
        real(
            "busy",
            r"\rho",
            "Peak utilisation without the extra work",
            "%",
            (0.0, 55.0, 100.0),
        ),
        real("extra", "f", "Extra work", "%", (0.0, 15.0, 10_000.0)),
        real(
            "allowed",
            r"\rho_{\mathrm{max}}",
            "Maximum peak utilisation",
            "%",
            (1.0, 60.0, 100.0),
        ),
        real("price", "p", "Price per machine", "$ a month", (0.0, 250.0, 1e6)),
    ],
    outputs: &[
        out(
            "busy_with",
            "Peak utilisation with the extra work, on the same machines",
            "%",
            1,
        ),
        out("added", "Machines to add", "", 0),
        out("bill", "Cost of the added machines", "$ a month", 0),
        out(
            "worth",
            "Machine equivalent of the extra work, at the original utilisation",
            "",
            1,
        ),
        out("worth_bill", "Cost of that many machines", "$ a month", 0),
    ],
    run: |values| {
        let [machines, busy, extra, allowed, price] = exactly(values)?;
        let added = added_by_extra_work(machines, busy / 100.0, extra / 100.0, allowed / 100.0)?;
        let worth = machines * extra / 100.0;
        Ok(vec![
            busy * (1.0 + extra / 100.0),
            added,
            added * price,
            worth,
            worth * price,
        ])
    },
};

/// Monthly hardware cost (straight-line, without interest) and energy cost.
///
/// Source: arithmetic; Barroso, Dean & Hölzle, *Web Search for a Planet*, 2003, do it for a rack.
pub fn ownership_cost(price: f64, months: f64, energy: f64, energy_price: f64) -> (f64, f64) {
    (price / months, energy * energy_price)
}

/// `cost.owning`
pub static OWNING: Model = Model {
    id: "cost.owning",
    title: "Which costs more per month: the machine or its power?",
    tex: r"k = \frac{P}{m}, \qquad e = E\,p, \qquad \text{share of power} = \frac{e}{k+e}",
    source: "barroso2003 p. 25–26",
    inputs: &[
        real("price", "P", "Price", "$", (0.0, 12_000.0, 1e12)),
        real("life", "m", "Service life", "months", (0.1, 48.0, 1200.0)),
        real(
            "energy",
            "E",
            "Energy use, including cooling",
            "kWh a month",
            (0.0, 260.0, 1e12),
        ),
        real("energy_price", "p", "Energy price", "$ a kWh", (0.0, 0.2, 1000.0)),
    ],
    outputs: &[
        out("capital", "Amortised hardware cost", "$ a month", 0),
        out("power", "Energy cost", "$ a month", 0),
        out("share", "Energy as a share of total cost", "%", 1),
    ],
    run: |values| {
        let [price, months, energy, energy_price] = exactly(values)?;
        let (capital, power) = ownership_cost(price, months, energy, energy_price);
        let all = capital + power;
        let share = if all > 0.0 { power / all * 100.0 } else { 0.0 };
        Ok(vec![capital, power, share])
    },
};

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn machines_by_hand() {
        // 6,000/s × 0.03 s = 180 busy workers. At 16 × 60% per machine that needs 19 machines, so 10 in each of 3
        // groups.
        let out = MACHINES.call(&[6000.0, 30.0, 16.0, 60.0, 3.0, 1.0]).unwrap();
        assert_eq!(out[..3], [180.0, 19.0, 30.0]);
        assert!((out[3] - 37.5).abs() < 1e-9 && (out[4] - 56.25).abs() < 1e-9, "{out:?}");
    }

    #[test]
    fn rounding_error_does_not_add_a_machine() {
        // The exact results are 11 and 7, but floating point gives slightly more.
        assert_eq!(machines(330.0, 0.01, 1.0, 0.3).unwrap(), 11.0);
        assert_eq!(machines(4.2, 1.0, 2.0, 0.3).unwrap(), 7.0);
        assert_eq!(machines(0.0, 3.0, 10.0, 0.3).unwrap(), 0.0);
        assert_eq!(machines(1.0, 3.001, 10.0, 0.3).unwrap(), 2.0);
    }

    #[test]
    fn spare_capacity_is_minimal() {
        for needed in 1..60 {
            for groups in 1..8u32 {
                for lost in 0..groups {
                    let all = with_spare(f64::from(needed), groups, lost).unwrap();
                    // Find the smallest sufficient group size by brute force.
                    let size = (1..).find(|s| s * (groups - lost) >= needed).expect("some size");
                    assert_eq!(all, f64::from(size * groups), "{needed} in {groups} less {lost}");
                }
            }
        }
        assert!(with_spare(5.0, 3, 3).unwrap_err().contains("nothing is left"));
        assert!(
            MACHINES
                .call(&[6000.0, 30.0, 16.0, 60.0, 2.0, 5.0])
                .unwrap_err()
                .contains("5 of 2 groups")
        );
    }

    #[test]
    fn more_groups_need_less_spare() {
        let mut before = f64::INFINITY;
        for groups in [2, 3, 5, 9] {
            let all = with_spare(720.0, groups, 1).unwrap();
            assert!(all < before);
            before = all;
        }
    }

    #[test]
    fn extra_work_within_headroom_is_free() {
        // 55% busy and 5% more is 57.75%: still below 60%.
        let out = DUPLICATE_WORK.call(&[120.0, 55.0, 5.0, 60.0, 250.0]).unwrap();
        assert!((out[0] - 57.75).abs() < 1e-9);
        assert_eq!(out[1..], [0.0, 0.0, 6.0, 1500.0]);
    }

    #[test]
    fn extra_work_beyond_headroom_adds_machines() {
        // 120 × 0.55 × 1.15 / 0.6 = 126.5: seven more.
        let out = DUPLICATE_WORK.call(&[120.0, 55.0, 15.0, 60.0, 250.0]).unwrap();
        assert_eq!(out[1..3], [7.0, 1750.0]);
        // At the limit already, f·N machines: 10% of 120.
        assert_eq!(added_by_extra_work(120.0, 0.6, 0.1, 0.6).unwrap(), 12.0);
        // An existing shortfall is not attributed to the extra work: 132 needed before, 145.2 after.
        assert_eq!(added_by_extra_work(120.0, 0.66, 0.1, 0.6).unwrap(), 14.0);
    }

    #[test]
    fn more_extra_work_never_costs_less() {
        let mut before = 0.0;
        for extra in 0..300 {
            let added = added_by_extra_work(120.0, 0.55, f64::from(extra) / 100.0, 0.6).unwrap();
            assert!(added >= before);
            before = added;
        }
        assert!(before > 200.0);
    }

    #[test]
    fn a_rack_of_2003_costs_five_times_its_power() {
        let out = OWNING.call(&[278_000.0, 36.0, 10_000.0, 0.15]).unwrap();
        assert_eq!((out[0].round(), out[1]), (7722.0, 1500.0));
        assert!((out[2] - 16.26).abs() < 0.01, "{out:?}");
        assert_eq!(OWNING.call(&[0.0, 36.0, 0.0, 0.15]).unwrap(), [0.0, 0.0, 0.0]);
    }
}
