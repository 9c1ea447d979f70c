//! Made-up outages, which are longer and more varied than the simulated ones, and can follow one another.
//!
//! A case is a list of [`Phase`]s. `world` takes the three orchestrators through them, `rules` judges the result, and
//! `story` explains a failure. `margin` has the choose step's only made-up case.

pub(crate) mod margin;
pub(crate) mod rules;
mod story;
mod world;

use crate::model::policy::Answer;
use crate::model::system::Way::{self, Both, FromEast, ToEast};
use design_kit::invariants::{Counterexample, Draw, Fault, search};
use rules::{MAX_LAG, Run, SETTLED, SHORT_PARTITION, TOLERATED_LAG};
use sim::{Time, ms, secs};
use world::{NORMAL_LAG, Outage, Phase, SECOND};

const MINUTE: Time = secs(60);
const HOUR: Time = secs(3_600);
/// The task's longest fault is a day, and this leaves time for a timer of one day to expire.
const HORIZON: Time = secs(25 * 3_600);

/// `Both` is at each end, so that the shortest and the longest case both have it.
const WAYS: [Way; 4] = [Both, FromEast, ToEast, Both];
/// The faults that stop the primary's responses.
const EAST_FAULTS: [Outage; 4] = [
    Outage::East,
    Outage::Partition(Both),
    Outage::Partition(ToEast),
    Outage::Partition(FromEast),
];

static FAULTS: [Fault<Vec<Phase>>; 12] = [
    // Only the West or the stream is lost.
    Fault { cases: 5, draw: |draw| [history(draw), vec![replica_lost(draw)]].concat() },
    // The replica is just too far behind when the East fails. It reports some of that lag, or all of it, and falls the
    // rest of the way behind once the stream has broken. Each report is just under a limit that a policy might choose.
    Fault {
        cases: 9,
        draw: |draw| {
            let lag = ms(draw.one_of(&[300, 4_300, 9_300, 19_300, 29_300, 39_300, 40_500]));
            let broken_for = (lag <= MAX_LAG).then(|| TOLERATED_LAG + NORMAL_LAG - lag);
            let outage = draw.one_of(&EAST_FAULTS);
            [
                vec![Phase::healthy(MINUTE)],
                behind(lag, broken_for, Phase::outage(outage, HORIZON)),
            ]
            .concat()
        },
    },
    // The replica is any distance behind when the East fails.
    Fault {
        cases: 5,
        draw: |draw| {
            let history = history(draw);
            let lag = draw.time(SECOND..=HOUR, SECOND);
            let broken_for = draw.maybe(duration);
            let outage = Phase::outage(draw.one_of(&EAST_FAULTS), duration(draw));
            [history, behind(lag, broken_for, outage)].concat()
        },
    },
    // The East goes down at the normal lag.
    Fault {
        cases: 5,
        draw: |draw| {
            [
                history(draw),
                vec![Phase::outage(Outage::East, duration(draw))],
                sequel(draw),
            ]
            .concat()
        },
    },
    // A partition of any length.
    Fault {
        cases: 6,
        draw: |draw| [history(draw), vec![partition(draw, HORIZON)], sequel(draw)].concat(),
    },
    // A partition that must be ridden out.
    Fault { cases: 3, draw: |draw| [history(draw), vec![partition(draw, SHORT_PARTITION)]].concat() },
    // The link flaps, with the brief's lengths.
    Fault {
        cases: 5,
        draw: |draw| {
            let (count, partition) = (draw.count(2..=10), partition(draw, secs(25)));
            let gap = draw.time(secs(10)..=secs(30), SECOND);
            [vec![Phase::healthy(MINUTE)], flaps(count, partition, gap)].concat()
        },
    },
    // Long phases skip most calls. For timers that count calls, these two skip none while the East is cut off or down,
    // and none for an hour of the other phase.
    Fault {
        cases: 1,
        draw: |_| {
            let partition = Phase { unskipped: HORIZON, ..Phase::outage(Outage::Partition(Both), HORIZON) };
            vec![
                Phase::healthy(MINUTE),
                partition,
                Phase { unskipped: HOUR, ..Phase::healthy(HORIZON) },
            ]
        },
    },
    Fault {
        cases: 1,
        draw: |_| {
            let broken = Phase { unskipped: HOUR, ..Phase::broken_stream(HORIZON) };
            vec![
                Phase::healthy(MINUTE),
                broken,
                Phase { outage: Some(Outage::East), unskipped: HORIZON, ..broken },
            ]
        },
    },
    // A partition begins and ends during a break in replication, which is also how the East sees an outage of the West.
    // A minute is long enough for the replica to go stale, and then for the East to freeze.
    Fault {
        cases: 3,
        draw: |draw| {
            let before = Phase::broken_stream(draw.time(MINUTE..=HOUR, SECOND));
            let outage = Some(Outage::Partition(draw.one_of(&WAYS)));
            let during = Phase { outage, ..Phase::broken_stream(draw.time(MINUTE..=HORIZON, SECOND)) };
            let after = Phase { follows_partition: true, ..Phase::broken_stream(draw.time(SETTLED..=HORIZON, MINUTE)) };
            vec![Phase::healthy(MINUTE), before, during, after]
        },
    },
    // A partition ends between the freeze and the promotion, whatever the policy's timeouts, and a long one follows.
    // Every pool has each gap, because a policy may be at risk only for a short time after it lifts its freeze.
    Fault {
        cases: 8,
        draw: |draw| {
            let long = Phase::outage(Outage::Partition(Both), HOUR);
            let gap = Phase::healthy(secs(draw.one_of(&[5, 20, 60, 300, 1_800, 4 * 3_600])));
            vec![
                Phase::healthy(MINUTE),
                Phase { ends_at_freeze: true, ..long },
                gap,
                long,
            ]
        },
    },
    // The West's orchestrator keeps running without a majority, and may act on what it saw once it has one again.
    Fault {
        cases: 4,
        draw: |draw| {
            [
                history(draw),
                vec![Phase::outage(Outage::WestPartition, duration(draw))],
                sequel(draw),
            ]
            .concat()
        },
    },
];

/// Returns the first rule that the policy breaks, if there is one.
pub(crate) fn first_violation(answer: &dyn Fn() -> Answer) -> Option<Counterexample> {
    search(&FAULTS, |mut phases| {
        // Every fault ends.
        phases.push(Phase::healthy(HORIZON));
        Run::new(answer).play(&phases)
    })
}

/// Warns about a policy that replaces a lost primary, but not one that has frozen itself in a one-way partition. The
/// task doesn't ask for a failover during a partition.
pub(crate) fn one_way_outage_warning(answer: &dyn Fn() -> Answer) -> Option<String> {
    let partition = Phase::outage(Outage::Partition(ToEast), HOUR);
    let mut run = Run::new(answer);
    let is_down = run.play(&[Phase::healthy(MINUTE), partition]).is_none() && run.is_down();
    is_down.then(|| {
        "In a made-up partition that dropped only the traffic to the East, your policy froze the East but didn't \
         promote the West, which was up to date. An hour later, neither coast was accepting writes. The task allows \
         that, but it is an avoidable outage. Which inputs still look healthy in such a partition?"
            .into()
    })
}

fn duration(draw: &mut Draw) -> Time {
    draw.time(SECOND..=HORIZON, SECOND)
}

/// A healthy period, and perhaps some faults that give no reason to fail over.
fn history(draw: &mut Draw) -> Vec<Phase> {
    const EARLIER: [fn(&mut Draw) -> Vec<Phase>; 3] = [
        |draw| vec![replica_lost(draw)],
        // A spike in lag, perhaps with a fault in the East while the replica is too far behind to promote.
        |draw| {
            let spike = Phase::lag_spike(draw.time(MINUTE..=HOUR, SECOND));
            let outage =
                draw.maybe(|draw| Phase::outage(draw.one_of(&[Outage::East, Outage::Partition(Both)]), duration(draw)));
            outage.map_or(vec![spike], |outage| behind(spike.lag, None, outage))
        },
        // Every second of a flap costs three calls, so a verdict has no time for many more.
        |draw| {
            flaps(
                draw.count(1..=50),
                Phase::outage(Outage::Partition(Both), SHORT_PARTITION),
                secs(10),
            )
        },
    ];
    // The simulated faults give a new policy about a minute to warm up too.
    let start = Phase::healthy(draw.time(MINUTE..=HORIZON, MINUTE));
    let earlier = draw.maybe(|draw| {
        let faults = EARLIER.map(|fault| draw.maybe(|draw| [fault(draw), vec![calm(draw)]].concat()));
        faults.map(Option::unwrap_or_default).concat()
    });
    [vec![start], earlier.unwrap_or_default()].concat()
}

/// Perhaps one more fault, which finds the West as the primary if there has been a failover.
fn sequel(draw: &mut Draw) -> Vec<Phase> {
    let sequel = draw.maybe(|draw| {
        let outage = draw.one_of(&[Outage::East, Outage::Partition(Both), Outage::West]);
        vec![calm(draw), Phase::outage(outage, duration(draw))]
    });
    sequel.unwrap_or_default()
}

/// A time between two faults that is long enough for a cautious policy to trust the system again.
fn calm(draw: &mut Draw) -> Phase {
    Phase { unskipped: SETTLED, ..Phase::healthy(draw.time(SETTLED..=HORIZON, MINUTE)) }
}

/// The stream is at each end of the choice, because all three orchestrators are running to see it break.
fn replica_lost(draw: &mut Draw) -> Phase {
    let lasting = duration(draw);
    let stream = Phase::broken_stream(lasting);
    draw.one_of(&[stream, Phase::outage(Outage::West, lasting), stream])
}

fn partition(draw: &mut Draw, longest: Time) -> Phase {
    Phase::outage(
        Outage::Partition(draw.one_of(&WAYS)),
        draw.time(SECOND..=longest, SECOND),
    )
}

fn flaps(count: u64, partition: Phase, gap: Time) -> Vec<Phase> {
    [partition, Phase::healthy(gap)].repeat(count as usize)
}

/// The lag builds up, the stream may then break, and the outage follows.
fn behind(lag: Time, broken_for: Option<Time>, outage: Phase) -> Vec<Phase> {
    let mut phases = vec![Phase::lag_spike(lag)];
    phases.extend(broken_for.map(|lasting| Phase { lag, ..Phase::broken_stream(lasting) }));
    phases.push(Phase { lag, is_streaming: broken_for.is_none(), ..outage });
    phases
}
