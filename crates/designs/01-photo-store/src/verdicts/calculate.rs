//! Step `calculate`: checks the formulas for the disks that each resource requires, and for the bottleneck.

use crate::FOLDER;
use crate::model::sizing::{DISKS, Needs, Resource, World, designs_in_brief};
use crate::model::system::{Pod, Totals, pooled, steady};
use design_kit::experiment::Experiment;
use design_kit::formula::{Case, Formula, Mistake, WithCases};
use design_kit::units::{Bytes, bytes, gb, kb, tb};
use judge::{Percent, Verdict, percent};
use sim::secs;

/// The workload: what a store has to hold and serve.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Load {
    /// The number of images, not counting replicas.
    pub images: f64,
    /// The average size of an image.
    pub image: Bytes,
    /// The peak request rate at the edge cache.
    pub requests_per_second: f64,
    /// The hit rate of the edge cache.
    pub edge_hits: Percent,
}

/// The store's hardware and configuration.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Store {
    /// Replicas per image. A read uses one of them.
    pub copies: f64,
    /// The average number of disk operations per read.
    pub operations_per_read: f64,
    /// The IOPS of one disk at 100% utilisation.
    pub operations_per_disk: f64,
    /// The maximum disk utilisation to plan for.
    pub busy_at_most: Percent,
    /// Usable space per disk.
    pub disk: Bytes,
    /// The size of the index entry for one replica.
    pub index_of_an_image: Bytes,
    /// The index memory that comes with each disk.
    pub memory_of_a_disk: Bytes,
}

/// A formula for the disks that one resource requires: `(load, store)`.
pub type DisksFor = fn(&Load, &Store) -> f64;
/// A function that names the bottleneck: `(needs)`.
pub type Bottleneck = fn(&Needs) -> Resource;

static A_PHOTO_IS_STORED_ONCE: Mistake = Mistake {
    key: "a_photo_is_stored_once",
    assumes: "each photo is stored only once",
    instead: "each replica is a full copy of the photo, stored on a different machine",
    ask: "how many machines would have to be destroyed before a photo is lost?",
};

static A_DISK_IS_FULL_WHEN_IT_IS_BUSY: Mistake = Mistake {
    key: "a_disk_is_full_when_it_is_busy",
    assumes: "the utilisation limit also applies to disk space",
    instead: "the limit applies only to the time that a disk is busy, so all of its usable space can be filled",
    ask: "what does a busy disk run short of: space or time?",
};

static EVERY_REQUEST_REACHES_THE_DISKS: Mistake = Mistake {
    key: "every_request_reaches_the_disks",
    assumes: "the store reads a photo for every request",
    instead: "the edge cache serves most requests, and those requests never reach the store",
    ask: "what percentage of requests does the edge cache forward to the store in this case?",
};

static THE_HITS_REACH_THE_DISKS: Mistake = Mistake {
    key: "the_hits_reach_the_disks",
    assumes: "the hit rate is the share of requests that reach the store",
    instead: "hits are served by the edge cache, and only misses reach the store",
    ask: "which component serves a hit, and which serves a miss?",
};

static A_READ_IS_ONE_OPERATION: Mistake = Mistake {
    key: "a_read_is_one_operation",
    assumes: "reading a photo always takes one disk operation",
    instead: "in this case, each read takes more than one disk operation",
    ask: "what does a machine have to read to find out where a photo is on disk?",
};

static A_DISK_MAY_BE_ALWAYS_BUSY: Mistake = Mistake {
    key: "a_disk_may_be_always_busy",
    assumes: "disks can safely run at 100% utilisation",
    instead: "this case limits disk utilisation, but your result leaves the disks no headroom (spare capacity)",
    ask: "how long does a read queue at a disk that is busy 100% of the time?",
};

static READS_HAVE_THE_REST: Mistake = Mistake {
    key: "reads_have_the_rest",
    assumes: "`busy_at_most` is the share of a disk's time that is unavailable for reads",
    instead: "`busy_at_most` is the share of a disk's time that reads may use, and the remainder is headroom",
    ask: "when a disk is busy, what work is it doing?",
};

static A_RESERVE_IS_ADDED: Mistake = Mistake {
    key: "a_reserve_is_added",
    assumes: "buying 30% more disks leaves 30% of their time free",
    instead: "the extra disks need headroom too, so with that many disks, utilisation is still above the limit",
    ask: "with the number of disks you calculated, what is the utilisation of each disk?",
};

static COPIES_SHARE_THE_READS: Mistake = Mistake {
    key: "copies_share_the_reads",
    assumes: "the replicas share the reads, so the store needs fewer disks",
    instead: "the replicas do share the reads, but the store's disks together still have to serve every read",
    ask: "are you counting the disks for one replica, or for the whole store?",
};

// Counting writes leads to the same multiplication, so the wording covers both mistakes.
static OPERATIONS_COUNT_FOR_EACH_COPY: Mistake = Mistake {
    key: "operations_count_for_each_copy",
    assumes: "a read goes to every replica",
    instead: "a read goes to only one replica. Writes go to all replicas, but this formula does not count writes",
    ask: "which requests does this formula count, and how many machines does each of those requests use?",
};

static ONE_INDEX_FOR_ALL_COPIES: Mistake = Mistake {
    key: "one_index_for_all_copies",
    assumes: "a photo has one index entry, however many replicas it has",
    instead: "each machine has to locate its own replica, so it keeps its own index entry",
    ask: "when a machine reads its replica of a photo, which machine's index does it use?",
};

static BYTES_ALWAYS_DECIDE: Mistake = Mistake {
    key: "bytes_always_decide",
    assumes: "the amount of data always determines the size of a store",
    instead: "in this case, another resource requires more disks than space does",
    ask: "what do disks have to provide apart from space?",
};

static MEMORY_NEVER_DECIDES: Mistake = Mistake {
    key: "memory_never_decides",
    assumes: "memory is never a reason to buy more disks",
    instead: "memory comes with the disks, and in this case the index requires more disks than space or reads do",
    ask: "if you buy only enough disks for the resource you named, how much memory comes with them?",
};

static THE_SMALLEST_NEED_DECIDES: Mistake = Mistake {
    key: "the_smallest_need_decides",
    assumes: "the bottleneck is the resource that requires the fewest disks",
    instead: "the smallest of the three disk counts meets only one requirement",
    ask: "if you buy only enough disks for the resource you named, which of the three requirements are met?",
};

/// The brief's pod in its bad hour.
fn brief() -> (Load, Store) {
    let load = Load { images: 450e6, image: kb(80), requests_per_second: 21_000.0, edge_hits: percent(80) };
    let store = Store {
        copies: 3.0,
        operations_per_read: 2.0,
        operations_per_disk: 100.0,
        busy_at_most: percent(70),
        disk: tb(3),
        index_of_an_image: bytes(10),
        memory_of_a_disk: gb(4),
    };
    (load, store)
}

/// Checks the space formula against cases that can be worked out by hand.
#[track_caller]
pub fn for_space(f: DisksFor) -> Formula {
    let case = |description: &str, load: Load, store: Store| {
        let one_replica = load.images * load.image / store.disk;
        let expected = one_replica * store.copies;
        let full = expected / store.busy_at_most.fraction();
        let mistakes = vec![
            (one_replica, &A_PHOTO_IS_STORED_ONCE),
            (full, &A_DISK_IS_FULL_WHEN_IT_IS_BUSY),
        ];
        Case {
            description: description.into(),
            actual: move || f(&load, &store),
            expected,
            tolerance: 1e-9 * expected,
            mistakes,
        }
    };
    let (load, store) = brief();
    let ask = "how many bytes does the store hold in total, and how many fit on one disk?";
    Formula::new(FOLDER, " disks", ask).cases([
        case(
            "the brief's pod (450 million images of 80 KB, 3 replicas, 3 TB per disk)",
            load,
            store,
        ),
        case(
            "1 million images of 1 MB, 2 replicas, 1 TB per disk",
            Load { images: 1e6, image: kb(1_000), ..load },
            Store { copies: 2.0, disk: tb(1), ..store },
        ),
        case("no images", Load { images: 0.0, ..load }, store),
    ])
}

/// Checks the operations formula against cases that can be worked out by hand, a published figure, and the simulator.
#[track_caller]
pub fn for_operations(f: DisksFor) -> Formula {
    let case = |description: &str, load: Load, store: Store, tolerance: f64| {
        let busy = store.busy_at_most.fraction();
        let disk = store.operations_per_disk * busy;
        let hits = load.edge_hits.fraction();
        let disks_for = |reads: f64| reads * store.operations_per_read / disk;
        let expected = disks_for(load.requests_per_second * (1.0 - hits));
        let mistakes = vec![
            (disks_for(load.requests_per_second), &EVERY_REQUEST_REACHES_THE_DISKS),
            (disks_for(load.requests_per_second * hits), &THE_HITS_REACH_THE_DISKS),
            (expected / store.operations_per_read, &A_READ_IS_ONE_OPERATION),
            (expected * busy, &A_DISK_MAY_BE_ALWAYS_BUSY),
            (expected * busy / (1.0 - busy), &READS_HAVE_THE_REST),
            (expected * busy * (2.0 - busy), &A_RESERVE_IS_ADDED),
            (expected / store.copies, &COPIES_SHARE_THE_READS),
            (expected * store.copies, &OPERATIONS_COUNT_FOR_EACH_COPY),
        ];
        Case {
            description: description.into(),
            actual: move || f(&load, &store),
            expected,
            tolerance: tolerance * expected,
            mistakes,
        }
    };
    let (load, store) = brief();
    // Given the simulated utilisation, the formula should return the number of disks that the pod has.
    let (world, choice) = (World::default(), designs_in_brief()[0]);
    let pod = Pod { world, choice, machines_down: 0, phases: steady(world.hit_rate, secs(1), secs(6)) };
    let t = pooled(&pod, Totals::INITIAL_RUNS);
    let peak_load = Load { edge_hits: world.hit_rate, ..load };
    let as_measured = Store {
        operations_per_read: t.operations_per_read(),
        busy_at_most: Percent::of(t.utilisation()),
        ..store
    };
    let disks = f64::from(choice.machines * DISKS);
    // A 4 TB disk gives 80 IOPS at acceptable latency, or 20 per TB (Muralidhar et al., 2014, section 3).
    let published = Store {
        copies: 1.0,
        operations_per_read: 1.0,
        operations_per_disk: 80.0,
        busy_at_most: percent(100),
        disk: tb(4),
        ..store
    };
    let uncached = Load { requests_per_second: 2_000.0, edge_hits: percent(0), ..load };
    let ask = "how many operations per second do the reads need in total, and how many can one disk perform within the \
               utilisation limit?";
    Formula::new(FOLDER, " disks", ask)
        .cases([
            case(
                "21,000 requests/s, 80% hit rate, 2 operations per read, 100 IOPS per disk, 70% utilisation, 3 \
                 replicas",
                load,
                store,
                1e-9,
            ),
            case(
                "2,000 reads/s, 1 operation per read, 4 TB disks at the published 80 IOPS",
                uncached,
                published,
                1e-9,
            ),
            case("no requests", Load { requests_per_second: 0.0, ..load }, store, 1e-9),
        ])
        .case(Case {
            description: "the brief's files design at the daily peak, compared with the simulator".into(),
            actual: move || f(&peak_load, &as_measured),
            expected: disks,
            tolerance: 0.04 * disks,
            mistakes: Vec::new(),
        })
        .conclude(move || {
            let disks = f(&uncached, &published);
            let space = disks * published.disk.as_tb();
            format!(
                "By your formula, 2,000 reads/s need {disks:.0} of the 4 TB disks that Facebook rated at 80 IOPS. \
                 Those disks hold {space:.0} TB, so if you store less than that, you are buying them for their IOPS."
            )
        })
}

/// Checks the memory formula against cases that can be worked out by hand.
#[track_caller]
pub fn for_memory(f: DisksFor) -> Formula {
    let case = |description: &str, load: Load, store: Store| {
        let one_replica = load.images * store.index_of_an_image / store.memory_of_a_disk;
        let expected = one_replica * store.copies;
        let mistakes = vec![(one_replica, &ONE_INDEX_FOR_ALL_COPIES)];
        Case {
            description: description.into(),
            actual: move || f(&load, &store),
            expected,
            tolerance: 1e-9 * expected,
            mistakes,
        }
    };
    let (load, store) = brief();
    let files = Store { index_of_an_image: bytes(536), ..store };
    let ask = "how many index entries are there in total, and how many fit in the memory that comes with one disk?";
    Formula::new(FOLDER, " disks", ask).cases([
        case(
            "450 million images, 10 bytes per index entry, 3 replicas, 4 GB of memory per disk",
            load,
            store,
        ),
        case(
            "450 million files, 536 bytes per inode, 3 replicas, 4 GB of memory per disk",
            load,
            files,
        ),
        case("no images", Load { images: 0.0, ..load }, store),
    ])
    .conclude(move || {
        format!(
            "By your formula, the brief's pod needs the memory of {:.0} disks for its files' metadata, and that of \
             {:.1} for a needle index. It has 72 disks, so the index fits easily, while most of the inodes stay on disk.",
            f(&load, &files),
            f(&load, &store)
        )
    })
}

/// Checks that the bottleneck is named correctly for every ordering of the three requirements.
#[track_caller]
pub fn bottleneck(f: Bottleneck) -> Verdict {
    const ALL: [Resource; 3] = [Resource::Space, Resource::Operations, Resource::Memory];
    // A formula's result is a number, so a resource is represented by its index.
    let number = |r: Resource| ALL.iter().position(|one| *one == r).unwrap_or_default() as f64;
    let case = |space: f64, operations: f64, memory: f64| {
        let needs = Needs { space, operations, memory };
        let all = [space, operations, memory];
        let index_of = |value: f64| all.iter().position(|need| *need == value).unwrap_or_default() as f64;
        let mistakes = vec![
            (0.0, &BYTES_ALWAYS_DECIDE),
            (index_of(space.max(operations)), &MEMORY_NEVER_DECIDES),
            (index_of(space.min(operations).min(memory)), &THE_SMALLEST_NEED_DECIDES),
        ];
        let expected = index_of(space.max(operations).max(memory));
        let description = format!("{space} disks for space, {operations} for operations, {memory} for memory");
        Case { description, actual: move || number(f(&needs)), expected, tolerance: 0.0, mistakes }
    };
    let ask = "how many disks does it take to meet all three requirements, and which resource sets that number?";
    let formula = Formula::new(FOLDER, "", ask).cases([
        case(36.0, 60.0, 4.0),
        case(36.0, 60.0, 181.0),
        case(576.0, 6.0, 30.0),
        case(90.0, 70.0, 20.0),
        case(5.0, 40.0, 41.0),
        case(20.0, 60.0, 45.0),
        case(50.0, 20.0, 80.0),
    ]);
    let judge::Report { mut verdict, failed_part, evidence, .. } = formula.report();
    // The standard wording compares numbers. Name the resource instead.
    if let (Some(case), [result]) = (failed_part, &evidence.observations[..])
        && let Some(named) = ALL.get(result.value as usize)
    {
        verdict.observed = format!("{case}: you named {named:?} as the bottleneck");
        if verdict.misconception.is_none() {
            verdict.instead = format!("buying only enough disks for {named:?} leaves another requirement unmet");
        }
    }
    verdict
}
