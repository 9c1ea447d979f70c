//! The names and claims from earlier releases still work.

use designs::look_aside_cache::internal::{canonical_on_error, canonical_on_miss};
use designs::look_aside_cache::{OnError, OnMiss};

#[test]
fn a_glob_import_provides_the_old_miss_variants() {
    use OnMiss::*;
    assert_eq!(
        [Old, Refuse, Fetch, Wait].map(canonical_on_miss),
        [ServeStale, Reject, Fetch, Wait]
    );
}

#[test]
fn a_glob_import_provides_the_old_error_variants() {
    use OnError::*;
    assert_eq!(
        [Old, FetchAgain, GiveUp, Delete].map(canonical_on_error),
        [ServeStale, Retry, GiveUp, Delete]
    );
}
