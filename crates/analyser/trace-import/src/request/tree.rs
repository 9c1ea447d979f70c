//! Links the spans of one trace to their parents.

use crate::span::{Span, SpanKind};

/// Limits the search for a parent in a corrupt trace whose spans all have one id.
const MAX_SPANS_PER_ID: usize = 8;
/// Deeper spans are ignored, which bounds recursion and ends cycles of parents.
pub(super) const MAX_DEPTH: usize = 200;

pub(super) struct Tree<'a> {
    pub(super) spans: &'a [Span],
    /// Pairs of a parent and a child, ordered by parent and then by the child's start.
    links: Vec<(u32, u32)>,
    pub(super) roots: Vec<usize>,
    /// Spans whose parent is not in the files.
    pub(super) orphans: Vec<usize>,
}

impl<'a> Tree<'a> {
    /// Spans without times are skipped, and their children move up to the next ancestor.
    pub(super) fn new(spans: &'a [Span]) -> Tree<'a> {
        let mut tree = Tree { spans, links: Vec::new(), roots: Vec::new(), orphans: Vec::new() };
        for child in (0..spans.len()).filter(|index| spans[*index].is_timed) {
            let ancestors = std::iter::successors(Some(child), |span| parent_of(spans, *span));
            let mut top = child;
            let mut ancestors = ancestors.skip(1).take(MAX_DEPTH).inspect(|ancestor| top = *ancestor);
            match ancestors.find(|ancestor| spans[*ancestor].is_timed) {
                Some(parent) => tree.links.push((parent as u32, child as u32)),
                None if spans[top].parent == 0 || spans[top].parent == spans[top].id => tree.roots.push(child),
                None => tree.orphans.push(child),
            }
        }
        tree.links
            .sort_unstable_by_key(|(parent, child)| (*parent, spans[*child as usize].time, *child));
        tree
    }

    pub(super) fn children(&self, parent: usize) -> impl Iterator<Item = usize> + Clone {
        let first = self.links.partition_point(|link| (link.0 as usize) < parent);
        let links = self.links[first..]
            .iter()
            .take_while(move |link| link.0 as usize == parent);
        links.map(|link| link.1 as usize)
    }
}

fn parent_of(spans: &[Span], index: usize) -> Option<usize> {
    let span = &spans[index];
    let with_id = |id: u64| {
        let first = spans.partition_point(|other| other.id < id);
        (first..spans.len())
            .take(MAX_SPANS_PER_ID)
            .take_while(move |other| spans[*other].id == id)
    };
    // In Zipkin, a server shares the id of the client span that called it.
    let client = with_id(span.id).find(|other| *other < index && spans[*other].is_outgoing());
    if client.is_some() && !span.is_outgoing() {
        return client;
    }
    let candidates = with_id(span.parent).filter(|_| span.parent != span.id);
    candidates.max_by_key(|other| {
        (
            spans[*other].service == span.service,
            spans[*other].kind == SpanKind::Server,
        )
    })
}
