//! Another way: hedge later for suggestions, which sends fewer extra requests but completes fewer
//! responses.

use designs::fan_out_search::{Configuration, Hedge, Settings, ms, percent};

pub fn answer() -> Configuration {
    Configuration {
        web_search: Settings { hedge: Hedge::After { delay: ms(20), budget: percent(6) }, deadline: ms(1_000) },
        suggestions: Settings { hedge: Hedge::After { delay: ms(12), budget: percent(100) }, deadline: ms(26) },
        archive: Settings { hedge: Hedge::Never, deadline: ms(290) },
    }
}
