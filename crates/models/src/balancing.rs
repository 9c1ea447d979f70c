//! Load balancing and placement: power of two choices, least connections, ejection and consistent hashing.
//!
//! All formulas assume a steady state.

mod placement;
mod ring;

pub use placement::{HASHED, SHUFFLE_SHARDS, max_load_excess, shards_hit};
pub use ring::{RING, RING_LARGEST, largest_share, ring_shares};

use crate::{Model, count, exactly, out, real};

/// Mean latency, in service times, when each request joins the shortest of `choices` random queues. This is the
/// supermarket model: many single-server queues, Poisson arrivals, exponential service and utilisation `load`.
///
/// Source: Mitzenmacher, *The power of two choices in randomized load balancing*, IEEE TPDS 2001, theorems 1 and 5.
pub fn d_choices_time(load: f64, choices: u32) -> f64 {
    if choices <= 1 {
        return 1.0 / (1.0 - load);
    }
    let d = f64::from(choices);
    let mut time = 0.0;
    for i in 1..=4_000 {
        let power = (libm::pow(d, f64::from(i)) - d) / (d - 1.0);
        let term = libm::pow(load, power);
        time += term;
        if term < 1e-12 {
            break;
        }
    }
    time
}

/// An outlier's share of traffic when all `servers` have equally many requests in flight. Its latency is `odd` seconds,
/// and the others' is `usual`.
///
/// Source: Little's law: at equal concurrency, rates are inversely proportional to latency.
pub fn least_connections_share(servers: u32, usual: f64, odd: f64) -> f64 {
    let own = 1.0 / odd;
    own / (own + (f64::from(servers) - 1.0) / usual)
}

/// An idle server's share of traffic when each request goes to the least loaded of `drawn` distinct servers. Each other
/// server has requests in flight with probability `busy`, and ties are broken at random.
///
/// Source: arithmetic: it is sampled with probability drawn ÷ servers, and tied servers are equally likely to win.
pub fn idle_server_share(servers: u32, drawn: u32, busy: f64) -> f64 {
    let mut sum = 0.0;
    let mut power = 1.0;
    for _ in 0..drawn {
        sum += power;
        power *= busy;
    }
    sum / f64::from(servers)
}

/// Utilisation of the remaining servers after ejecting `out` of `servers` at utilisation `load`.
pub fn load_on_the_rest(servers: u32, out: u32, load: f64) -> f64 {
    load * f64::from(servers) / f64::from(servers - out)
}

/// Maximum difference between two backends' shares, relative to the smaller, when a lookup table's `entries` are
/// divided as evenly as possible.
///
/// Source: Eisenbud et al., *Maglev*, NSDI 2016, sections 3.4 and 5.3 (the rule M > 100 × N).
pub fn table_difference(backends: u32, entries: u32) -> f64 {
    1.0 / f64::from(entries / backends)
}

/// The fraction of keys that move when one of `nodes` leaves: with modulo hashing, and with consistent hashing.
///
/// Source: arithmetic: modulo n and modulo n − 1 agree for one in n keys; a ring moves the keys of the node that left.
pub fn moved_keys(nodes: u32) -> [f64; 2] {
    let one = 1.0 / f64::from(nodes);
    [1.0 - one, one]
}

/// [`d_choices_time`] as a calculator.
pub static D_CHOICES: Model = Model {
    id: "balancing.d_choices",
    title: "How does latency compare between one random choice and several?",
    tex: r"T_1 = \frac{1}{1 - \rho}, \qquad T_d = \sum_{i=1}^{\infty} \rho^{\frac{d^{\,i} - d}{d - 1}}",
    source: "mitzenmacher2001 theorems 1 and 5",
    inputs: &[
        real("load", r"\rho", "Utilisation of each server", "%", (1.0, 90.0, 99.9)),
        count("choices", "d", "Queues sampled per request", (2.0, 2.0, 50.0)),
    ],
    outputs: &[
        out("one", "Mean latency with one choice, relative to service time", "×", 2),
        out(
            "several",
            "Mean latency with several choices, relative to service time",
            "×",
            2,
        ),
        out("ratio", "Ratio of one choice to several", "×", 1),
    ],
    run: |values| {
        let [load, choices] = exactly(values)?;
        let (one, several) = (
            d_choices_time(load / 100.0, 1),
            d_choices_time(load / 100.0, choices as u32),
        );
        Ok(vec![one, several, one / several])
    },
};

/// [`least_connections_share`] as a calculator.
pub static EQUAL_OPEN: Model = Model {
    id: "balancing.equal_open",
    title: "How much traffic does an outlier server attract under least connections, when every server has many requests in flight?",
    tex: r"s = \frac{1 / t_{\mathrm{odd}}}{1 / t_{\mathrm{odd}} + (n - 1) / t_{\mathrm{usual}}}",
    source: "little1961",
    inputs: &[
        count(
            "servers",
            "n",
            "Servers (each with many requests in flight)",
            (2.0, 20.0, 100_000.0),
        ),
        real(
            "usual",
            r"t_{\mathrm{usual}}",
            "Latency of the other servers",
            "ms",
            (0.001, 100.0, 1e7),
        ),
        real(
            "odd",
            r"t_{\mathrm{odd}}",
            "Latency of the outlier",
            "ms",
            (0.001, 20.0, 1e7),
        ),
    ],
    outputs: &[
        out("share", "This server’s share of the traffic", "%", 1),
        out("equal", "Share if traffic were split evenly", "%", 1),
    ],
    run: |values| {
        let [servers, usual, odd] = exactly(values)?;
        let share = least_connections_share(servers as u32, usual, odd);
        Ok(vec![100.0 * share, 100.0 / servers])
    },
};

/// [`idle_server_share`] as a calculator.
pub static DRAWN: Model = Model {
    id: "balancing.drawn",
    title: "How much traffic does a server with no requests in flight attract?",
    tex: r"s = \frac{1 + u + u^2 + \dots + u^{d-1}}{n} \le \frac{d}{n}",
    source: "arithmetic",
    inputs: &[
        count("servers", "n", "Servers", (2.0, 20.0, 100_000.0)),
        count("drawn", "d", "Servers sampled per request", (1.0, 2.0, 1_000.0)),
        real(
            "busy",
            "u",
            "Probability that another server has requests in flight",
            "%",
            (0.0, 95.0, 100.0),
        ),
    ],
    outputs: &[
        out("share", "This server’s share of the traffic", "%", 1),
        out("most", "Maximum share it can attract", "%", 1),
    ],
    run: |values| {
        let [servers, drawn, busy] = exactly(values)?;
        if drawn > servers {
            return Err("the sample size must not exceed the number of servers".into());
        }
        let share = idle_server_share(servers as u32, drawn as u32, busy / 100.0);
        Ok(vec![100.0 * share, 100.0 * drawn / servers])
    },
};

/// [`load_on_the_rest`] as a calculator, with the success rate.
pub static WITHOUT_SOME: Model = Model {
    id: "balancing.without_some",
    title: "Should failing servers stay in rotation or be ejected?",
    tex: r"A_{\mathrm{keep}} = 1 - \frac{k}{n}, \qquad \rho_{\mathrm{rest}} = \rho \, \frac{n}{n - k}",
    source: "arithmetic",
    inputs: &[
        count("servers", "n", "Servers", (2.0, 30.0, 100_000.0)),
        count("failing", "k", "Servers that fail every request", (1.0, 5.0, 99_999.0)),
        real(
            "load",
            r"\rho",
            "Utilisation across all servers",
            "%",
            (0.1, 70.0, 100.0),
        ),
    ],
    outputs: &[
        out("kept", "Success rate if traffic is split evenly", "%", 1),
        out(
            "rest",
            "Utilisation of the rest if the failing servers are ejected",
            "%",
            1,
        ),
        out(
            "most",
            "Maximum servers ejected with the rest below 100% utilisation",
            "",
            0,
        ),
    ],
    run: |values| {
        let [servers, failing, load] = exactly(values)?;
        if failing >= servers {
            return Err("no healthy server is left; reduce the number of failing servers".into());
        }
        let rest = load_on_the_rest(servers as u32, failing as u32, load);
        // The rest saturate at n (1 − ρ), so take the largest integer below it. The epsilon absorbs rounding error.
        let most = ((servers * (1.0 - load / 100.0) - 1e-9).ceil() - 1.0).max(0.0);
        Ok(vec![100.0 * (1.0 - failing / servers), rest, most])
    },
};

/// [`table_difference`] as a calculator.
pub static TABLE: Model = Model {
    id: "balancing.table",
    title: "How evenly does a lookup table balance load?",
    tex: r"\frac{s_{\mathrm{most}} - s_{\mathrm{least}}}{s_{\mathrm{least}}} \le \frac{1}{\lfloor M / N \rfloor}",
    source: "eisenbud2016 sections 3.4 and 5.3",
    inputs: &[
        count("backends", "N", "Backends", (1.0, 650.0, 1e6)),
        count("entries", "M", "Table entries", (1.0, 65_537.0, 1e9)),
    ],
    outputs: &[out(
        "difference",
        "Maximum difference between two backends’ shares",
        "%",
        2,
    )],
    run: |values| {
        let [backends, entries] = exactly(values)?;
        if entries < backends {
            return Err("the table needs at least one entry per backend".into());
        }
        Ok(vec![100.0 * table_difference(backends as u32, entries as u32)])
    },
};

/// [`moved_keys`] as a calculator.
pub static MOVED: Model = Model {
    id: "balancing.moved",
    title: "How many keys move when one node leaves?",
    tex: r"m_{\mathrm{modulo}} = 1 - \frac{1}{n}, \qquad m_{\mathrm{consistent}} = \frac{1}{n}",
    source: "arithmetic",
    inputs: &[count("nodes", "n", "Nodes before one leaves", (2.0, 20.0, 100_000.0))],
    outputs: &[
        out("modulo", "Keys moved with hash modulo n", "%", 1),
        out("consistent", "Keys moved with consistent hashing", "%", 1),
    ],
    run: |values| {
        let [nodes] = exactly(values)?;
        Ok(moved_keys(nodes as u32).map(|share| 100.0 * share).into())
    },
};

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn two_choices_at_nine_tenths() {
        // 1 + 0.9² + 0.9⁶ + 0.9¹⁴ + 0.9³⁰ + 0.9⁶² + …
        let by_hand = 1.0 + 0.81 + 0.531_441 + 0.228_768 + 0.042_391 + 0.001_456;
        assert!((d_choices_time(0.9, 2) - by_hand).abs() < 1e-4);
        assert!((d_choices_time(0.9, 1) - 10.0).abs() < 1e-9);
        assert!(d_choices_time(0.9, 3) < d_choices_time(0.9, 2));
    }

    #[test]
    fn equal_times_are_equal_shares() {
        assert!((least_connections_share(20, 0.1, 0.1) - 0.05).abs() < 1e-12);
        assert!((least_connections_share(2, 0.1, 0.01) - 10.0 / 11.0).abs() < 1e-12);
    }

    #[test]
    fn idle_server_share_is_between_even_share_and_sampling_probability() {
        assert!((idle_server_share(20, 2, 1.0) - 0.1).abs() < 1e-12);
        assert!((idle_server_share(20, 2, 0.0) - 0.05).abs() < 1e-12);
        assert!((idle_server_share(20, 3, 0.5) - 1.75 / 20.0).abs() < 1e-12);
    }

    #[test]
    fn ejecting_eight_of_twenty_at_sixty_percent_saturates_the_rest() {
        assert_eq!(WITHOUT_SOME.call(&[20.0, 8.0, 60.0]).unwrap(), [60.0, 100.0, 7.0]);
        assert_eq!(WITHOUT_SOME.call(&[10.0, 1.0, 100.0]).unwrap()[2], 0.0);
    }

    #[test]
    fn a_hundred_entries_a_backend_are_one_percent() {
        assert!((table_difference(655, 65_537) - 0.01).abs() < 1e-12);
        assert!(TABLE.call(&[10.0, 5.0]).is_err());
    }

    #[test]
    fn modulo_moves_what_a_ring_keeps() {
        assert_eq!(moved_keys(20), [0.95, 0.05]);
    }
}
