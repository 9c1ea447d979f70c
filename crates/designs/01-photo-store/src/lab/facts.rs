//! The numbers that the design's pages quote by key.

use crate::lab::LAB;
use crate::lab::search::cheapest;
use crate::model::sizing::{self, Choice, DISKS, Layout, SOFTWARE_COST, World, designs_in_brief};
use design_kit::lab::{Fact, worksheet_answers};
use design_kit::units::gb;

/// The facts that answer the worksheet's questions.
pub fn answers() -> Vec<Fact> {
    let (world, [files, _]) = (World::default(), designs_in_brief());
    let machines = world.min_machines(&files, 1).map_or(f64::NAN, f64::from);
    let mut all = worksheet_answers(&LAB);
    all.extend([
        Fact::new(
            "files_machines",
            "Machines needed for files in the bad hour, with 48 GB each",
            machines,
            "",
            0,
        ),
        Fact::new(
            "files_index",
            "File metadata per machine (GB)",
            world.index(&files).as_gb(),
            "GB",
            0,
        ),
    ]);
    all
}

/// All of the design's facts.
pub fn all() -> Vec<Fact> {
    let (world, [_, needles]) = (World::default(), designs_in_brief());
    let chosen = Choice { memory: gb(8), ..needles };
    let disks = world.disks(&chosen);
    let full = 100.0 * disks.space / f64::from(chosen.machines * DISKS);
    let iops_per_terabyte = world.disk_iops() * f64::from(DISKS) / world.space.as_tb();

    let price = |layout| cheapest(&world, layout).map_or(f64::NAN, |c| c.0.0);
    let [cheapest_files, cheapest_needles] = [Layout::Files, Layout::Needles].map(price);
    // The number of pods at which both cost the same.
    let pods = SOFTWARE_COST.0 / (cheapest_files - (cheapest_needles - SOFTWARE_COST.0 / world.pods));

    let archive = sizing::archive().disks(&Choice { machines: 16, copies: 2, memory: gb(4), ..chosen });
    let album = sizing::album();
    let files = Choice { layout: Layout::Files, machines: 2, copies: 2, memory: gb(8) };
    let as_needles = Choice { layout: Layout::Needles, ..files };
    let album_needs = album.disks(&files);

    let mut all = answers();
    all.extend([
        Fact::new("disks_space", "Disks needed for space", disks.space, "", 0),
        Fact::new(
            "disks_operations",
            "Disks needed for IOPS in the bad hour",
            disks.operations,
            "",
            0,
        ),
        Fact::new("full", "Space in use on the chosen machines", full, "%", 0),
        Fact::new(
            "index_needles",
            "Needle index per machine (GB)",
            world.index(&needles).as_gb(),
            "GB",
            2,
        ),
        Fact::new(
            "operations_of_a_terabyte",
            "IOPS per usable terabyte",
            iops_per_terabyte,
            "",
            0,
        ),
        Fact::new(
            "cheapest_files",
            "Lowest price at which files meet the SLO ($)",
            cheapest_files,
            "",
            0,
        ),
        Fact::new(
            "pods",
            "Number of pods at which both layouts cost the same",
            pods,
            "",
            1,
        ),
        Fact::new(
            "archive_space",
            "Disks the archive needs for space",
            archive.space,
            "",
            0,
        ),
        Fact::new(
            "archive_operations",
            "Disks the archive needs for IOPS",
            archive.operations,
            "",
            0,
        ),
        Fact::new(
            "album_space",
            "Disks the album needs for space",
            album_needs.space,
            "",
            1,
        ),
        Fact::new(
            "album_operations",
            "Disks the album needs for IOPS",
            album_needs.operations,
            "",
            1,
        ),
        Fact::new(
            "album_price",
            "Price of the album with files ($)",
            album.price(&files).0,
            "",
            0,
        ),
        Fact::new(
            "album_price_needles",
            "Price of the album with needles ($)",
            album.price(&as_needles).0,
            "",
            0,
        ),
    ]);
    all
}
