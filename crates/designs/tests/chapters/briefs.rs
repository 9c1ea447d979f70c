//! The values that a brief gives are the ones that are simulated.

use crate::givens;
use designs::{Design, lease_service, region_loss, replicated_log};

fn gives(design: &Design, simulated: &[(&str, f64)]) {
    let given = givens(design);
    for (key, value) in simulated {
        assert_eq!(given(key), *value, "{key}");
    }
}

#[test]
fn the_lease_service_matches_its_brief() {
    let s = lease_service::system::System::default();
    let round = lease_service::system::ROUND;
    let seconds = [("term", s.term), ("asks", s.asks), ("pause", s.lasts)].map(|(key, time)| (key, time.as_secs()));
    let ms = [("round", round), ("between", s.between), ("network", s.network)].map(|(key, time)| (key, time.as_ms()));
    gives(&lease_service::DESIGN, &[seconds, ms].concat());
}

#[test]
fn the_replicated_log_matches_its_brief() {
    let s = replicated_log::system::System::default();
    let flush = replicated_log::system::FLUSH_EVERY;
    let times = [
        ("patience", s.patience),
        ("notices", s.notices),
        ("drops", s.drops),
        ("catches_up", s.catches_up),
        ("flush", flush),
    ];
    gives(&replicated_log::DESIGN, &times.map(|(key, time)| (key, time.as_secs())));
    let others = [
        ("rate", s.rate),
        ("copies", s.copies.as_ms()),
        ("replicas", s.settings.replicas.into()),
    ];
    gives(&replicated_log::DESIGN, &others);
}

#[test]
fn the_regions_match_their_brief() {
    let s = region_loss::system::System::default();
    let times = [("warms", s.warms), ("decides", s.decides), ("starts", s.starts)];
    gives(
        &region_loss::DESIGN,
        &times.map(|(key, time)| (key, time.as_secs() / 60.0)),
    );
    let others = [
        ("regions", s.regions),
        ("usual", 100.0 * s.usual),
        ("cold", s.cold),
        ("tries", s.tries),
    ];
    gives(&region_loss::DESIGN, &others);
}
