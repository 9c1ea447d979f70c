//! The lab's knobs.

use design_kit::lab::{KnobSet, NumberKnob};

pub(crate) const MACHINES: NumberKnob = NumberKnob {
    name: "machines",
    label: "Machines",
    range: 1.0..=60.0,
    step: 1.0,
    default: 6.0,
    help: "How many machines the pod has, each with 12 disks. Both layouts get the same number.",
    phrase: "the pod has {} machines",
    special_phrases: &[(1.0, "the pod has one machine")],
    ..NumberKnob::SETTING
};

pub(crate) const MEMORY: NumberKnob = NumberKnob {
    name: "memory",
    label: "Memory per machine",
    unit: "GB",
    range: 1.0..=256.0,
    step: 1.0,
    default: 48.0,
    help: "How much memory each machine has for the metadata of its images.",
    phrase: "each machine has {} of memory",
    ..NumberKnob::SETTING
};

pub(crate) const REPLICAS: NumberKnob = NumberKnob {
    name: "copies",
    label: "Replicas",
    range: 1.0..=6.0,
    step: 1.0,
    default: 3.0,
    help: "How many machines store each image.",
    phrase: "each image has {} replicas",
    special_phrases: &[(1.0, "each image has one replica")],
    ..NumberKnob::SETTING
};

pub(crate) const REQUEST_RATE: NumberKnob = NumberKnob {
    name: "requests",
    label: "Request rate at the edge",
    unit: "per s",
    range: 500.0..=100_000.0,
    step: 500.0,
    default: 21_000.0,
    help: "How many requests reach the edge cache per second.",
    phrase: "the edge gets {n} requests/s",
    ..NumberKnob::SETTING
};

pub(crate) const HIT_RATE: NumberKnob = NumberKnob {
    name: "hit_rate",
    label: "Edge hit rate",
    unit: "%",
    range: 0.0..=99.0,
    step: 1.0,
    default: 90.0,
    help: "The percentage of requests that the edge cache serves without reading from the store.",
    phrase: "the hit rate is {}",
    special_phrases: &[(0.0, "every request misses the edge cache")],
    ..NumberKnob::SETTING
};

pub(crate) const HIT_RATE_DROP: NumberKnob = NumberKnob {
    name: "fall",
    label: "Hit rate drops by",
    unit: "points",
    range: 0.0..=50.0,
    step: 1.0,
    default: 10.0,
    words: &[(0.0, "not at all")],
    help: "How many percentage points lower the hit rate is from 10 s to 30 s into the run.",
    phrase: "the hit rate drops by {}",
    special_phrases: &[
        (0.0, "the hit rate does not drop"),
        (1.0, "the hit rate drops by one point"),
    ],
    ..NumberKnob::SETTING
};

pub(crate) const MACHINES_DOWN: NumberKnob = NumberKnob {
    name: "machines_lost",
    label: "Machines down",
    range: 0.0..=3.0,
    step: 1.0,
    default: 0.0,
    words: &[(0.0, "none")],
    help: "How many machines are down for the whole run.",
    phrase: "{} machines are down",
    special_phrases: &[(0.0, "all machines are up"), (1.0, "one machine is down")],
    ..NumberKnob::SETTING
};

pub(crate) const IMAGES: NumberKnob = NumberKnob {
    name: "images",
    label: "Images",
    unit: "million",
    range: 10.0..=5_000.0,
    step: 10.0,
    default: 450.0,
    help: "How many images the pod holds, not counting replicas.",
    phrase: "the pod holds {n} million images",
    ..NumberKnob::SETTING
};

pub(crate) const IMAGE_SIZE: NumberKnob = NumberKnob {
    name: "image_size",
    label: "Image size",
    unit: "KB",
    range: 2.0..=200.0,
    step: 1.0,
    default: 80.0,
    help: "The average size of an image.",
    phrase: "images average {}",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const FILE_LOOKUPS: NumberKnob = NumberKnob {
    name: "file_lookups",
    label: "Lookups per file",
    range: 1.0..=9.0,
    step: 1.0,
    default: 2.0,
    help: "How many disk operations it takes to find a file when none of its metadata is in memory.",
    phrase: "finding a file takes {} lookups",
    special_phrases: &[(1.0, "finding a file takes one lookup")],
    ..NumberKnob::ASSUMPTION
};

pub(crate) const OPERATION_TIME: NumberKnob = NumberKnob {
    name: "operation",
    label: "Mean disk operation time",
    unit: "ms",
    range: 0.1..=30.0,
    step: 0.1,
    default: 10.0,
    help: "The mean time for one disk operation. Times are uniformly distributed between 30% and 170% of the mean.",
    phrase: "a disk operation takes {}",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const READ_SKEW: NumberKnob = NumberKnob {
    name: "skew",
    label: "Read skew",
    range: 0.0..=0.9,
    step: 0.1,
    default: 0.0,
    words: &[(0.0, "none")],
    help: "How strongly the reads that reach the store favour popular photos. With no skew, all photos are read \
           equally often.",
    phrase: "the read skew is {}",
    special_phrases: &[(0.0, "all photos are read equally often")],
    ..NumberKnob::ASSUMPTION
};

pub(crate) const SPACE: NumberKnob = NumberKnob {
    name: "space",
    label: "Usable space per machine",
    unit: "TB",
    range: 1.0..=200.0,
    step: 1.0,
    default: 36.0,
    help: "The total usable space on a machine's 12 disks.",
    phrase: "each machine has {} of space",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const PODS: NumberKnob = NumberKnob {
    name: "pods",
    label: "Pods that share the software",
    range: 1.0..=100.0,
    step: 1.0,
    default: 50.0,
    help: "How many pods share the cost of the custom software for needles.",
    phrase: "{} pods share the software",
    special_phrases: &[(1.0, "one pod pays for the software")],
    ..NumberKnob::ASSUMPTION
};

pub(crate) const MEMORY_PRICE: NumberKnob = NumberKnob {
    name: "memory_price",
    label: "Price of memory",
    unit: "$ a GB",
    range: 1.0..=200.0,
    step: 1.0,
    default: 40.0,
    help: "The price of 1 GB of memory.",
    phrase: "memory costs ${n} per GB",
    ..NumberKnob::ASSUMPTION
};

/// All knobs, in display order.
pub(crate) static KNOBS: KnobSet = KnobSet::new(&[
    &MACHINES,
    &MEMORY,
    &REPLICAS,
    &REQUEST_RATE,
    &HIT_RATE,
    &HIT_RATE_DROP,
    &MACHINES_DOWN,
    &IMAGES,
    &IMAGE_SIZE,
    &FILE_LOOKUPS,
    &OPERATION_TIME,
    &READ_SKEW,
    &SPACE,
    &PODS,
    &MEMORY_PRICE,
]);
