//! Former names of renamed methods. Aliases of other items are in the modules that export them.

use crate::parts::{Client, Key};
use crate::{Cx, DeliveryFailure, Fault, Id, Node, Occupancy, Sim, Trace};

impl<N: Node> Sim<N> {
    /// Former name of [`Self::scheduled_faults`].
    #[deprecated(note = "renamed to `scheduled_faults`")]
    pub fn troubles(&self) -> &[Fault] {
        self.scheduled_faults()
    }

    /// Former name of [`Self::is_halted`].
    #[deprecated(note = "renamed to `is_halted`")]
    pub fn is_still(&self, id: Id) -> bool {
        self.is_halted(id)
    }
}

impl Trace {
    /// Former name of [`Self::occupancy`].
    #[deprecated(note = "renamed to `occupancy`")]
    pub fn levels(&self) -> &[Occupancy] {
        self.occupancy()
    }

    /// Former name of [`Self::delivery_failures`].
    #[deprecated(note = "renamed to `delivery_failures`")]
    pub fn vain(&self) -> &[(usize, DeliveryFailure)] {
        self.delivery_failures()
    }
}

impl<R> Client<R> {
    /// Former name of [`Self::begin`].
    #[deprecated(note = "renamed to `begin`")]
    pub fn ask<M>(&mut self, request: R, cx: &mut Cx<'_, M>) -> Key {
        self.begin(request, cx)
    }
}
