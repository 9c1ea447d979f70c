//! Who does the runs: the threads of this program, or the workers of a page.
//!
//! A page's workers share no memory. So each follows the same answer, and halts wherever many runs are due: the page tells it which of them to
//! do, and then hands it the results of all. `async` serves only to halt there; nothing else is ever waited for.

use serde::Serialize;
use serde::de::DeserializeOwned;
use std::cell::Cell;
use std::pin::{Pin, pin};
use std::task::{Context, Poll, Waker};

/// What the page tells a worker that has halted.
pub(crate) enum Order {
    /// Do this one of the runs that are due.
    Run(usize),
    /// Go on, with the results of all.
    Take(Vec<Vec<u8>>),
}

#[derive(Default)]
pub(crate) struct Crew {
    is_here: bool,
    pub(crate) due: Cell<usize>,
    pub(crate) order: Cell<Option<Order>>,
    pub(crate) result: Cell<Option<Vec<u8>>>,
}

impl Crew {
    /// Does the work to its end, in this program.
    pub(crate) fn here<T>(work: impl AsyncFnOnce(&Crew) -> T) -> T {
        let crew = Crew { is_here: true, ..Crew::default() };
        go_on(pin!(work(&crew))).expect("only a page's crew halts")
    }

    /// The result of each case, in their order.
    pub(crate) async fn sweep<C: Sync, R: Send + Serialize + DeserializeOwned>(
        &self,
        cases: &[C],
        work: impl Fn(&C) -> R + Sync,
    ) -> Vec<R> {
        #[cfg(not(target_family = "wasm"))]
        if self.is_here {
            return sim::sweep(cases, work);
        }
        if self.is_here || cases.is_empty() {
            return cases.iter().map(work).collect();
        }
        self.due.set(cases.len());
        loop {
            match std::future::poll_fn(|_| self.order.take().map_or(Poll::Pending, Poll::Ready)).await {
                Order::Run(case) => self.result.set(postcard::to_allocvec(&work(&cases[case])).ok()),
                Order::Take(all) => {
                    self.due.set(0);
                    let open = |bytes: &Vec<u8>| postcard::from_bytes(bytes).expect("a worker wrote it");
                    return all.iter().map(open).collect();
                }
            }
        }
    }
}

/// Goes on until the work halts, or has its result.
pub(crate) fn go_on<T>(work: Pin<&mut (impl Future<Output = T> + ?Sized)>) -> Option<T> {
    match work.poll(&mut Context::from_waker(Waker::noop())) {
        Poll::Ready(result) => Some(result),
        Poll::Pending => None,
    }
}
