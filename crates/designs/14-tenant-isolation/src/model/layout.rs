//! How the fleet is divided into shards.

/// The size of the fleet.
pub const WORKERS: usize = 8;
const CELL_SIZE: usize = 4;

/// The two workers that a tenant may use.
pub(crate) type Shard = [usize; 2];

/// A way to assign tenants to workers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Layout {
    /// Every tenant uses every worker.
    Shared,
    /// Four pairs that don't overlap.
    Fixed,
    /// Every possible pair.
    Shuffled,
    /// Every possible pair within each of two cells.
    Cells,
}

impl Layout {
    /// The pairs that the layout allows.
    pub(crate) fn shards(self) -> Vec<Shard> {
        let group = match self {
            Layout::Shared | Layout::Shuffled => WORKERS,
            Layout::Fixed => 2,
            Layout::Cells => CELL_SIZE,
        };
        let pairs = (0..WORKERS).flat_map(|a| (a + 1..WORKERS).map(move |b| [a, b]));
        pairs.filter(|[a, b]| a / group == b / group).collect()
    }
}
