//! When a shard is lost, and when its replicas are rebuilt.

use designs::fleet_repair::internal::Shards;
use designs::fleet_repair::system::NODES;
use sim::Stream;

fn one_shard() -> (Shards, [usize; 3]) {
    let shards = Shards::place(1, Stream::new(1, 1));
    let nodes: Vec<_> = (0..NODES).filter(|node| !shards.on_disk(*node).is_empty()).collect();
    (shards, nodes.try_into().unwrap())
}

#[test]
fn a_shard_is_lost_once_with_its_last_replica() {
    let (mut shards, [a, b, c]) = one_shard();
    assert_eq!([a, b, c, c].map(|node| shards.erase(node).len()), [0, 0, 1, 0]);
}

#[test]
fn a_new_node_has_no_replica_until_a_source_is_serving() {
    let (mut shards, [a, b, c]) = one_shard();
    shards.erase(a);
    shards.rebuild(|node| node == a);
    assert_eq!(shards.other_replicas(|node| node == a)[c], 0);
    shards.rebuild(|node| node == a || node == b);
    assert_eq!(shards.other_replicas(|node| node == a)[c], 1);
    assert_eq!(shards.other_replicas(|_| true)[c], 2);
}
