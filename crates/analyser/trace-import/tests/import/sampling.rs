//! Rates and shares are corrected for the sampling probabilities that traces record.

use super::{DraftExt, import, span, tagged, traces, with};

/// One request per second.
fn requests(route: &str, sampled: impl Fn(String) -> String) -> Vec<Vec<String>> {
    (0..200)
        .map(|second| vec![sampled(span(1, 0, &format!("web SERVER {route}"), second * 1_000, 9))])
        .collect()
}

fn state(value: &str) -> impl Fn(String) -> String {
    move |span| with(span, &format!(r#""traceState":"{value}""#))
}

#[test]
fn the_rate_is_scaled_up() {
    let check = |all: Vec<Vec<String>>, rate: u32| {
        assert_eq!(
            import(&traces(&all)).value("load", "rate").unwrap(),
            format!("\"{rate} per second\"")
        );
    };
    for (value, rate) in [
        ("ot=th:fd70a4", 100),
        ("a=b, ot=rv:1;th:c", 4),
        ("ot=th:0", 1),
        ("ot=th:ffffffffffffffff", 1),
    ] {
        check(requests("home", state(value)), rate);
    }
    for (sampler, rate) in [("probabilistic", 10), ("ratelimiting", 1)] {
        check(
            requests("home", |span| {
                tagged(tagged(span, "sampler.type", sampler), "sampler.param", "0.1")
            }),
            rate,
        );
    }
}

#[test]
fn routes_may_be_sampled_differently() {
    let with_second = |route| {
        import(&traces(
            &[requests("home", state("ot=th:c")), requests(route, |span| span)].concat(),
        ))
    };
    let draft = with_second("checkout");
    assert_eq!(
        (draft.value("route.home", "share"), draft.notes.len()),
        (Some("\"80%\""), 0)
    );
    assert!(with_second("home").notes[0].contains("more likely to be sampled"));
}
