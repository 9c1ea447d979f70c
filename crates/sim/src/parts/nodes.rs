//! Combines several node types in one simulation through enum dispatch.

use crate::{Node, Sim};

/// Downcasts a node enum to `K`. Implemented by [`nodes!`](crate::nodes).
pub trait Kind<K> {
    /// The node, if it is of this kind.
    fn get(&self) -> Option<&K>;
}

/// Declares an enum of node types that implements [`Node`] by forwarding to each variant.
///
/// Wrap a node with `into`, and find nodes by type with [`Sim::each`] and [`Sim::only`].
///
/// ```
/// use sim::{Cx, Dist, Id, Node, Sim, Time, ms};
///
/// /// Says hello to node 1.
/// struct Guest;
/// #[derive(Default)]
/// struct Host { greeted_by: Vec<Id> }
///
/// impl Node for Guest {
///     type Msg = ();
///     fn start(&mut self, cx: &mut Cx<'_, ()>) { cx.send(1, ()) }
///     fn message(&mut self, _: Id, (): (), _: &mut Cx<'_, ()>) {}
/// }
/// impl Node for Host {
///     type Msg = ();
///     fn message(&mut self, from: Id, (): (), _: &mut Cx<'_, ()>) { self.greeted_by.push(from) }
/// }
///
/// sim::nodes! {
///     /// A guest or a host.
///     enum Party: () { Guest, Host }
/// }
///
/// let mut sim = Sim::new(1, Dist::Constant(ms(1)));
/// for node in [Party::from(Guest), Host::default().into(), Guest.into()] {
///     sim.add(node);
/// }
/// sim.run_until(Time::MAX);
/// assert_eq!(sim.only::<Host>().greeted_by, [0, 2]);
/// assert_eq!(sim.each::<Guest>().count(), 2);
/// ```
#[macro_export]
macro_rules! nodes {
    ($(#[$doc:meta])* $vis:vis enum $Nodes:ident: $Msg:ty { $($Kind:ident),+ $(,)? }) => {
        $(#[$doc])*
        $vis enum $Nodes {
            $(
                #[doc = concat!("A [`", stringify!($Kind), "`].")]
                $Kind(Box<$Kind>),
            )+
        }

        $(
            impl From<$Kind> for $Nodes {
                fn from(node: $Kind) -> Self {
                    $Nodes::$Kind(Box::new(node))
                }
            }

            impl $crate::parts::Kind<$Kind> for $Nodes {
                fn get(&self) -> Option<&$Kind> {
                    match self {
                        $Nodes::$Kind(node) => Some(node),
                        #[allow(unreachable_patterns)]
                        _ => None,
                    }
                }
            }
        )+

        impl $crate::Node for $Nodes {
            type Msg = $Msg;

            fn look(&self, now: $crate::Time) -> $crate::NodeView {
                match self { $($Nodes::$Kind(node) => node.look(now),)+ }
            }

            fn is_error(msg: &$Msg) -> bool {
                $(<$Kind as $crate::Node>::is_error(msg) ||)+ false
            }

            fn start(&mut self, cx: &mut $crate::Cx<'_, $Msg>) {
                match self { $($Nodes::$Kind(node) => node.start(cx),)+ }
            }

            fn message(&mut self, from: $crate::Id, msg: $Msg, cx: &mut $crate::Cx<'_, $Msg>) {
                match self { $($Nodes::$Kind(node) => node.message(from, msg, cx),)+ }
            }

            fn timer(&mut self, tag: u64, cx: &mut $crate::Cx<'_, $Msg>) {
                match self { $($Nodes::$Kind(node) => node.timer(tag, cx),)+ }
            }

            fn crash(&mut self) {
                match self { $($Nodes::$Kind(node) => node.crash(),)+ }
            }

            fn lose_disk(&mut self) {
                match self { $($Nodes::$Kind(node) => node.lose_disk(),)+ }
            }

            fn restart(&mut self, cx: &mut $crate::Cx<'_, $Msg>) {
                match self { $($Nodes::$Kind(node) => node.restart(cx),)+ }
            }
        }
    };
}

impl<N: Node> Sim<N> {
    /// The nodes of type `K`, in id order.
    pub fn each<K: 'static>(&self) -> impl Iterator<Item = &K>
    where
        N: Kind<K>,
    {
        self.nodes().iter().filter_map(Kind::get)
    }

    /// The first node of type `K`.
    ///
    /// # Panics
    /// If there is none.
    pub fn only<K: 'static>(&self) -> &K
    where
        N: Kind<K>,
    {
        self.each().next().expect("there is a node of this kind")
    }
}
