//! The encoding of timers in tags.

use system_analyser::run::timers::{Timer, index};

#[test]
fn tags_round_trip() {
    for (n, timer) in Timer::ALL.into_iter().enumerate() {
        let (decoded, _, payload) = Timer::decode(index(1 << 30).tag(timer as u16));
        assert_eq!((timer as usize, decoded as usize, payload), (n, n, 1 << 30));
    }
}
