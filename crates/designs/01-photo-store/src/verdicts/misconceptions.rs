//! The misconceptions that a failed choose step can demonstrate. Each has a stored wrong answer of the same name.

use crate::model::sizing::{Choice, DISKS, Layout, MAX_UTILISATION, Needs, SOFTWARE_COST, World, designs_in_brief};
use crate::model::system::Pod;
use crate::verdicts::trial::{Evidence, PHOTOS_LEFT, PRICE, READABLE, READS_P99, is_bad_hour, pod, price};
use design_kit::format::fraction;
use design_kit::trial::{Misconception, Objective};
use design_kit::units::Bytes;
use judge::Percent;

/// The disks that each resource requires.
fn needs(e: &Evidence) -> Needs {
    let Pod { world, choice, .. } = pod(e);
    world.disks(choice)
}

/// The machines required for space alone.
fn machines_for_space(e: &Evidence) -> u32 {
    libm::ceil(needs(e).space / f64::from(DISKS) - 1e-9) as u32
}

/// Whether the choice has about as many machines per terabyte as the photo site.
fn is_sized_like_the_photo_site(e: &Evidence) -> bool {
    let per_terabyte =
        |world: &World, choice: &Choice| f64::from(choice.machines) / (world.images * world.image).as_tb();
    let Pod { world, choice, .. } = pod(e);
    per_terabyte(world, choice) >= 0.8 * per_terabyte(&World::default(), &designs_in_brief()[1])
}

/// The size of each machine's index.
fn index(e: &Evidence) -> Bytes {
    let Pod { world, choice, .. } = pod(e);
    world.index(choice)
}

/// The factor by which the drop in the hit rate multiplies the store's reads.
fn read_growth(e: &Evidence) -> String {
    let world = &pod(e).world;
    figures::number(
        world.reads(world.bad_hour_hit_rate()) / world.reads(world.hit_rate),
        1,
        "",
    )
}

/// The load as a fraction of disk capacity at a hit rate, with `lost` machines down. It uses the measured operations
/// per read.
fn load(e: &Evidence, hits: Percent, lost: u32) -> f64 {
    let Pod { world, choice, .. } = pod(e);
    world.read_load(choice, hits, lost) * e.operations_per_read() / world.operations_per_read(choice)
}

/// The load on the surviving machines at the usual hit rate, and at the lower one.
fn load_on_survivors(e: &Evidence) -> [f64; 2] {
    let world = &pod(e).world;
    [world.hit_rate, world.bad_hour_hit_rate()].map(|hits| load(e, hits, pod(e).machines_down))
}

/// The load at the lower hit rate if every machine were up.
fn load_with_all_up(e: &Evidence) -> f64 {
    load(e, pod(e).world.bad_hour_hit_rate(), 0)
}

/// Whether the latency SLO was missed while a machine was down.
fn is_slow_in_the_bad_hour(e: &Evidence, unmet: &Objective) -> bool {
    *unmet == READS_P99 && is_bad_hour(e)
}

/// The highest disk utilisation that still meets the latency SLO.
const SUSTAINABLE: f64 = MAX_UTILISATION + 0.03;
/// The utilisation above which the disks fall behind.
const SATURATED: f64 = 0.97;

pub(crate) static CHOOSE: &[Misconception<Evidence>] = &[
    Misconception {
        key: "a_store_is_its_bytes",
        signature: |e, unmet| {
            is_slow_in_the_bad_hour(e, unmet)
                && pod(e).choice.machines == machines_for_space(e)
                // More memory alone would not have helped.
                && load_on_survivors(e)[0] / e.operations_per_read() > 0.8
        },
        assumes: "machines with enough space for the photos can also serve all the reads",
        instead: |e| {
            format!(
                "the pod had just enough machines to store the photos. Disk utilisation was {}, and the reads needed {} \
                 of the disks' capacity",
                fraction(e.utilisation()),
                fraction(load_on_survivors(e)[1])
            )
        },
        ask: "how many operations per second does each disk have to perform, and how many can it perform?",
    },
    // Forgetting the drop and sizing for space plus a spare give the same machine count, so the wording fits both.
    Misconception {
        key: "ten_points_are_ten_per_cent",
        signature: |e, unmet| {
            let [without_drop, with_drop] = load_on_survivors(e);
            is_slow_in_the_bad_hour(e, unmet)
                && without_drop <= SUSTAINABLE
                && load_with_all_up(e) > 0.8
                // More memory alone would not have helped.
                && with_drop / e.operations_per_read() >= SATURATED
        },
        assumes: "a pod that can store the photos and handle the daily peak can also handle a ten-point drop in the \
                  hit rate",
        instead: |e| {
            format!(
                "the store got {}× as many reads as usual. With one machine down, the load on the disks rose from {} \
                 of their capacity to {}",
                read_growth(e),
                fraction(load_on_survivors(e)[0]),
                fraction(load_on_survivors(e)[1])
            )
        },
        ask: "what percentage of requests missed the cache before the drop, and what percentage miss after it?",
    },
    // Forgetting the lost machine gives the same count as forgetting the drop and adding a spare. Both allow for only
    // one of the two faults.
    Misconception {
        key: "one_thing_at_a_time",
        signature: |e, unmet| {
            let [without_drop, with_drop] = load_on_survivors(e);
            is_slow_in_the_bad_hour(e, unmet)
                && without_drop.max(load_with_all_up(e)) <= SUSTAINABLE
                && with_drop / e.operations_per_read() > MAX_UTILISATION + 0.05
        },
        assumes: "only one thing goes wrong at a time",
        instead: |e| {
            format!(
                "disk utilisation would have been {} with only the lower hit rate, or {} with only a machine down. \
                 With both at once, it was {}",
                fraction(load_with_all_up(e)),
                fraction(load_on_survivors(e)[0]),
                fraction(e.utilisation())
            )
        },
        ask: "how does the bad hour differ from the daily peak, and have you allowed for every difference?",
    },
    Misconception {
        key: "a_machine_is_safe_by_itself",
        signature: |e, unmet| (*unmet == READABLE || *unmet == PHOTOS_LEFT) && pod(e).choice.copies == 1,
        assumes: "RAID inside each machine provides enough redundancy",
        instead: |e| {
            format!(
                "each photo was stored on only one machine, so every photo on a failed machine was unreadable \
                 (machines down: {} of {})",
                pod(e).machines_down.min(pod(e).choice.machines),
                pod(e).choice.machines
            )
        },
        ask: "what can fail apart from a single disk, and which photos become unreadable when it does?",
    },
    Misconception {
        key: "memory_is_speed",
        signature: |e, unmet| {
            let Pod { world, choice, .. } = pod(e);
            *unmet == PRICE
                && choice.layout == Layout::Needles
                && choice.memory.0 >= 8.0 * index(e).0
                // Buying only enough memory for the index would have been much cheaper.
                && world.price(&Choice { memory: index(e), ..*choice }).0 <= price(e).0 * 0.8
        },
        assumes: "more memory always makes a store faster",
        instead: |e| {
            format!(
                "each machine's index used only {} of its {} of memory. A read took {:.2} disk operations, and extra \
                 memory cannot reduce that below 1",
                index(e),
                pod(e).choice.memory,
                e.operations_per_read()
            )
        },
        ask: "once the whole index fits in memory, what is the rest of the memory for?",
    },
    Misconception {
        key: "own_software_pays_everywhere",
        signature: |e, unmet| *unmet == PRICE && pod(e).choice.layout == Layout::Needles && pod(e).world.pods <= 2.0,
        assumes: "the more efficient design is the better choice, regardless of the size of the site",
        instead: |e| {
            format!(
                "custom software accounted for {} of the {} total, for a service with {} {}",
                SOFTWARE_COST / pod(e).world.pods,
                price(e),
                pod(e).choice.machines,
                if pod(e).choice.machines == 1 {
                    "machine"
                } else {
                    "machines"
                }
            )
        },
        ask: "how many machines share the cost of writing the software?",
    },
    Misconception {
        key: "a_third_copy_is_free",
        signature: |e, unmet| {
            *unmet == PRICE
                && pod(e).choice.copies > pod(e).machines_down + 1
                && needs(e).space > 2.0 * needs(e).operations
                // If the replicas leave much of the space empty, they aren't the reason for the machine count.
                && needs(e).space >= 0.8 * f64::from(pod(e).choice.machines) * f64::from(DISKS)
        },
        assumes: "an extra replica is always worth the cost",
        instead: |e| {
            format!(
                "storing {} replicas required {:.0} disks, while serving the reads required only {:.0}",
                pod(e).choice.copies,
                needs(e).space,
                needs(e).operations
            )
        },
        ask: "how many machine failures does this service have to survive, and how many disks would you save with one \
              replica fewer?",
    },
    Misconception {
        key: "every_terabyte_is_as_hot",
        signature: |e, unmet| {
            *unmet == PRICE
                && pod(e).choice.copies <= pod(e).machines_down + 1
                && needs(e).space > 2.0 * needs(e).operations
                && is_sized_like_the_photo_site(e)
                && e.utilisation() < MAX_UTILISATION / 2.0
        },
        assumes: "a terabyte of old photos is read as often as a terabyte of new photos",
        instead: |e| {
            format!(
                "disk utilisation was {}, against a planned maximum of {}, and the photos would have fitted on {} \
                 machines",
                fraction(e.utilisation()),
                fraction(MAX_UTILISATION),
                machines_for_space(e)
            )
        },
        ask: "how many reads per second does this service need per terabyte, and how many can your disks deliver?",
    },
];
