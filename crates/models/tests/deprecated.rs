//! Checks that the former names of renamed functions still compile and return the same values.
#![allow(deprecated)]

use models::{
    availability, balancing, caches, composition, cost, durability, overload, quorum, replication, storage, time,
};

#[test]
fn former_names_forward_to_the_new_ones() {
    assert_eq!(availability::of_repair(0.2, 0.3), availability::from_mtbf(0.2, 0.3));
    assert_eq!(
        balancing::equal_open_share(5, 0.3, 0.4),
        balancing::least_connections_share(5, 0.3, 0.4)
    );
    assert_eq!(
        balancing::drawn_share(5, 4, 0.4),
        balancing::idle_server_share(5, 4, 0.4)
    );
    assert_eq!(balancing::fullest(4.0, 100.0), balancing::max_load_excess(4.0, 100.0));
    assert_eq!(caches::warming(0.2, 0.3, 0.4), caches::warm_up_time(0.2, 0.3, 0.4));
    assert_eq!(composition::later_than(5, 0.3), composition::erlang_survival(5, 0.3));
    assert_eq!(
        composition::moved(0.2, 0.3, 0.4, 0.5),
        composition::transfer_cost(0.2, 0.3, 0.4, 0.5)
    );
    assert_eq!(
        cost::owning(0.2, 0.3, 0.4, 0.5),
        cost::ownership_cost(0.2, 0.3, 0.4, 0.5)
    );
    assert_eq!(
        durability::set_lost(9.0, 2.0, 4.0),
        durability::copyset_loss_probability(9.0, 2.0, 4.0)
    );
    assert_eq!(overload::expected_tries(0.2, 4), overload::expected_attempts(0.2, 4));
    assert_eq!(overload::longest_pause(0.1, 9.0, 3), overload::max_backoff(0.1, 9.0, 3));
    assert_eq!(quorum::answered(5, 4, 0.4), quorum::quorum_probability(5, 4, 0.4));
    assert_eq!(replication::all_know(50.0), replication::gossip_rounds(50.0));
    assert_eq!(replication::probed(50.0), replication::probe_probability(50.0));
    assert_eq!(
        storage::effective_copies(0.2, 0.3, 0.4),
        storage::effective_replication_factor(0.2, 0.3, 0.4)
    );
    assert_eq!(storage::copying(0.2, 0.3, 0.4), storage::copy_time(0.2, 0.3, 0.4));
    assert_eq!(
        time::longest_fence(30.0, 0.1, 0.2, 4.0),
        time::max_lease_duration(30.0, 0.1, 0.2, 4.0)
    );
}
