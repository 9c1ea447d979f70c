//! How an example follows each request to its fate.

use designs::tenant_isolation::internal::{Entry, Routing, Start, Tally};
use designs::tenant_isolation::{Request, Route, Worker};
use sim::{Time, ms};

#[test]
fn requests_meet_their_fates_in_fifo_order_and_only_in_the_wanted_run() {
    let idle = Worker { up: true, in_flight: 0, tenant_in_flight: 0 };
    let request = Request { tenant: 7, now: Time::ZERO, first: idle, second: idle };
    let routed = |target| {
        Entry::Routed(Routing { tenant: 0, shard: [0, 1], request, route: Route::First, target, new_in_flight: [0; 2] })
    };
    let run = [
        (0, Entry::Aged { uptime: Time::ZERO }),
        (0, Entry::Started(Start { shards: vec![[0, 1]], ..Start::default() })),
        (0, routed(Some(0))),
        (0, routed(Some(0))),
        (0, routed(Some(0))),
        (0, routed(Some(1))),
        (0, routed(None)),
        (10, Entry::Responded { worker: 0 }),
        (600, Entry::Responded { worker: 0 }),
        (700, Entry::Crashed { worker: 1 }),
    ];
    let mut tally = Tally::default();
    for (at, entry) in run.iter().cycle().take(3 * run.len()) {
        tally.read(ms(*at), entry, 1, ms(500));
    }
    assert_eq!(tally.earlier.len(), 1);
    assert_eq!(tally.finish().tenants[0].measured.0, [1, 1, 1, 0, 1, 1]);
}
