//! The deadlock and the lock queue.

use super::database::{DEADLOCK, Database};
use super::script::{Sessions, run_script};
use super::{examples, with_postgresql};
use anyhow::Result;

#[test]
#[ignore = "slow: starts PostgreSQL"]
fn a_deadlock_aborts_one_session() -> Result<()> {
    with_postgresql("deadlock", || {
        let database = Database::start("deadlock", &[])?;
        let tables = &examples("transaction-isolation", "Three levels")?[0];
        database.connect()?.query(&tables.script)?;
        let example = &examples("transaction-isolation", "Deadlocks")?[0];
        let script = format!("/* A */ BEGIN;\n/* B */ BEGIN;\n{}", example.script);
        assert_eq!(run_script(&database, &script)?, [DEADLOCK]);
        assert!(example.text_below.contains(DEADLOCK));
        Ok(())
    })
}

#[test]
#[ignore = "slow: starts PostgreSQL"]
fn reads_queue_behind_a_migration_until_it_times_out() -> Result<()> {
    with_postgresql("lock queue", || {
        let database = Database::start("lock-queue", &[])?;
        for example in examples("schema-changes", "Lock queues")? {
            Sessions::connect([&database; 3])?.check(&example.script)?;
        }
        Ok(())
    })
}
