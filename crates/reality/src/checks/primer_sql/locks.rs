//! The deadlock and the lock queue. A statement's comment can also be `waits`, or `error` and a SQLSTATE.

use super::database::{DEADLOCK, Database};
use super::{examples, with_postgresql};
use anyhow::{Context, Result, ensure};

#[test]
#[ignore = "slow: starts PostgreSQL"]
fn a_deadlock_aborts_one_session() -> Result<()> {
    with_postgresql("deadlock", || {
        let database = Database::start("deadlock", &[])?;
        let tables = &examples("transaction-isolation", "levels")?[0];
        database.connect()?.query(&tables.script)?;
        let example = &examples("transaction-isolation", "deadlocks")?[0];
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
        for example in examples("schema-changes", "lock-queues")? {
            let errors = run_script(&database, &example.script)?;
            assert_eq!(errors.len(), example.script.matches("-- error").count(), "{errors:?}");
        }
        Ok(())
    })
}

/// Checks each statement against its comment, lets the sessions finish, and returns their errors.
pub(super) fn run_script(database: &Database, script: &str) -> Result<Vec<&'static str>> {
    let mut observer = database.connect()?;
    let mut sessions = [database.connect()?, database.connect()?, database.connect()?];
    for line in script.lines() {
        let index = ["/* A */", "/* B */", "/* C */"]
            .iter()
            .position(|name| line.starts_with(name));
        let session = &mut sessions[index.with_context(|| format!("`{line}` names no session"))?];
        match line.split_once(" -- ") {
            Some((sql, "waits")) => ensure!(session.run_until_blocked(sql, &mut observer)?, "`{sql}` did not wait"),
            Some((sql, expected)) => session.expect_output(sql, expected)?,
            None => {
                session.query(line)?;
            }
        }
    }
    for session in &mut sessions {
        session.finish()?;
    }
    Ok(sessions.iter().filter_map(|session| session.error).collect())
}
