//! One part of a description.

use super::table::{Entry, Sort};
use super::{DescriptionError, FEW, MANY, NEVER, PAUSE, ROOM, SHARE, Wire, price, promise, service_time};
use crate::description::{Balance, Kind, Load, Part, Slo, Step, USERS};
use crate::format;
use quantity::Billing;

/// Machines of a part, and the parts that one of them asks.
const MOST_MACHINES: f64 = 100_000.0;
const MOST_ASKED: usize = 100;

/// Each kind, with the words that it has beside those of all.
pub(crate) const KINDS: [(&str, &[&str]); 5] = [
    ("service", &["machines", "balance", "asks"]),
    ("cache", &["machines", "in_front_of", "hits", "hot", "fetches"]),
    ("queue", &["machines", "feeds", "promise"]),
    ("store", &["shards", "copies", "balance", "asks"]),
    ("third party", &[]),
];
pub(crate) const OF_ALL: [&str; 9] = [
    "kind",
    "takes",
    "slots",
    "waiting",
    "skips_late",
    "errors",
    "up",
    "noticed_after",
    "price",
];

/// Reads the part with the number `me`, and adds whom it asks to `wires`.
pub(super) fn read(
    table: &Entry<'_>,
    me: usize,
    names: &[&str],
    wires: &mut Vec<Wire>,
    load: &Load,
) -> Result<Part, DescriptionError> {
    if table.name == USERS {
        return Err(
            table.wrong("the name “users” is reserved for the callers of the first component; choose another name")
        );
    }
    let (called, own) = table.choice("kind", &KINDS.map(|kind| (kind.0, kind)))?;
    table.knows(&[own, &OF_ALL].concat())?;
    let mut call = |entry: &Entry<'_>| {
        let wire = (Some(me), entry.among(names)?);
        if !wires.contains(&wire) {
            wires.push(wire);
        }
        Ok(wires.iter().position(|known| *known == wire).expect("it is there now"))
    };
    let mut only = |word, ask| {
        Ok(vec![Step {
            calls: vec![call(&table.needed(word, ask, "\"orders\"")?)?],
            any: false,
        }])
    };
    let machines = || {
        table
            .needed("machines", "How many machines does it have?", "6")?
            .number(&MANY)
    };
    let (kind, shards, copies, steps) = match called {
        "service" => (Kind::Service, 1.0, machines()?, steps(table, &mut call)?),
        "cache" => {
            let steps = only("in_front_of", "Which component does the cache call on a miss?")?;
            (
                cache(table, load)?,
                table.or_assume("machines", &MANY, "3")?,
                1.0,
                steps,
            )
        }
        "queue" => {
            let steps = only("feeds", "Which component consumes this queue?")?;
            table.assume("promise", "99% within 60 s");
            let usual = Slo { share: 0.99, within: 60.0 };
            let promise = table.get("promise").map_or(Ok(usual), |entry| promise(&entry))?;
            (
                Kind::Queue(promise),
                1.0,
                table.or_assume("machines", &MANY, "3")?,
                steps,
            )
        }
        "store" => (
            Kind::Store,
            table.or("shards", &MANY, 1.0)?,
            table.or_assume("copies", &FEW, "3")?,
            steps(table, &mut call)?,
        ),
        _ => (Kind::ThirdParty, 1.0, 1.0, Vec::new()),
    };
    if shards * copies > MOST_MACHINES {
        return Err(
            table.wrong("a component can have at most 100,000 machines; describe a single region or cell instead")
        );
    }
    let is_ours = kind != Kind::ThirdParty;
    if copies > 1.0 && own.contains(&"balance") {
        table.assume("balance", "at random");
    }
    let balances = [
        ("at random", Balance::Random),
        ("in turn", Balance::RoundRobin),
        ("least busy", Balance::LeastConnections),
    ];
    Ok(Part {
        name: table.name.into(),
        line: table.line,
        kind,
        shards,
        copies,
        takes: service_time::read(table, matches!(kind, Kind::Cache { .. } | Kind::Queue(_)))?,
        slots: table.or_assume("slots", &MANY, if is_ours { "32" } else { "no limit" })?,
        waiting: if is_ours {
            table.or_assume("waiting", &ROOM, "no limit")?
        } else {
            table.or("waiting", &ROOM, NEVER)?
        },
        skips_late: table.flag("skips_late")?,
        balance: table.choice("balance", &balances)?,
        errors: table.or("errors", &SHARE, 0.0)?,
        up: table.or_assume("up", &SHARE, "99.9%")?,
        detection_time: if is_ours {
            table.or_assume("noticed_after", &PAUSE, "10 s")?
        } else {
            table.or("noticed_after", &PAUSE, NEVER)?
        },
        price: price(table, if is_ours { Billing::Month } else { Billing::Request })?,
        steps,
    })
}

fn cache(table: &Entry<'_>, load: &Load) -> Result<Kind, DescriptionError> {
    // As many as users ask for in ten seconds.
    let hot = format::rounded((10.0 * load.per_s).max(10.0), 2).to_string();
    let some = Sort { range: 1.0..=1e12, between: "between 1 and 1 trillion", ..ROOM };
    Ok(Kind::Cache {
        hits: table
            .needed("hits", "What is the cache's hit rate?", "\"90%\"")?
            .number(&SHARE)?,
        hot: table.or_assume("hot", &some, &hot)?,
        fetches: table.or_assume("fetches", &some, "no limit")?,
    })
}

/// `["a", ["b", "c"], { any = ["d", "e"] }]`: first a; then b and c at once; then the quicker of d and e.
fn steps(
    table: &Entry<'_>,
    call: &mut dyn FnMut(&Entry<'_>) -> Result<usize, DescriptionError>,
) -> Result<Vec<Step>, DescriptionError> {
    let (mut steps, mut asked) = (Vec::new(), 0);
    for item in table.get("asks").iter().flat_map(Entry::items) {
        let any = item.is_table();
        let group = if any {
            item.knows(&["any"])?;
            item.needed(
                "any",
                "Which components are called in parallel, with the first response winning?",
                "[\"east\", \"west\"]",
            )?
            .items()
        } else {
            item.items()
        };
        asked += group.len();
        if group.is_empty() || asked > MOST_ASKED {
            return Err(item.wrong(format!("a list must name 1 to {MOST_ASKED} components")));
        }
        steps.push(Step { calls: group.iter().map(&mut *call).collect::<Result<_, _>>()?, any });
    }
    Ok(steps)
}
