//! Another way: the checkout retries a lost attempt sooner, and has a smaller budget.

use designs::retry_storm::{Configuration, Settings, UNBOUNDED, ms, percent, secs};

pub fn answer() -> Configuration {
    Configuration {
        // A shorter timeout needs a shorter queue: this one holds 0.2 s of work.
        checkout: Settings { queue: 100, time_out: ms(500), tries: 3, retry_limit: percent(5), calls: 1 },
        feed: Settings { queue: 20, time_out: ms(400), tries: 1, retry_limit: percent(10), calls: 1 },
        batch: Settings { queue: UNBOUNDED, time_out: secs(30), tries: 4, retry_limit: percent(100), calls: 1 },
    }
}
