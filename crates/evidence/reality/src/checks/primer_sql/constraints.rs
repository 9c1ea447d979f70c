//! Moving constraints from an old column to a new one.

use super::database::{Database, UNIQUE_VIOLATION};
use super::script::run_script;
use super::{examples, with_postgresql};
use anyhow::{Result, bail};

#[test]
#[ignore = "slow: starts PostgreSQL"]
fn constraints_move_without_a_blocking_scan_or_a_stale_unique_key() -> Result<()> {
    with_postgresql("constraints", || {
        let [table, add_new, drop_old] = &examples("schema-changes", "Moving the constraints")?[..] else {
            bail!("schema-changes.md#moving-the-constraints should have three SQL examples");
        };
        let database = Database::start("constraints", &[])?;
        run_script(&database, &table.script)?;
        for shortcut in ["ALTER display_name SET NOT NULL", "ADD UNIQUE (display_name)"] {
            let sql = format!("ALTER TABLE people {shortcut};");
            assert!(scans_while_blocking_reads(&database, &sql)?, "{sql}");
        }
        for sql in add_new.script.lines() {
            // A concurrent build can't be tried inside a transaction.
            if !sql.contains("CONCURRENTLY") {
                assert!(!scans_while_blocking_reads(&database, sql)?, "{sql}");
            }
            database.connect()?.expect_output(sql, "")?;
        }
        assert_eq!(run_script(&database, &drop_old.script)?, [UNIQUE_VIOLATION]);
        Ok(())
    })
}

/// Tries a statement and rolls it back. The open transaction keeps its locks, so no large table or timing is needed.
fn scans_while_blocking_reads(database: &Database, sql: &str) -> Result<bool> {
    let (mut migration, mut reader) = (database.connect()?, database.connect()?);
    migration.query("BEGIN;")?;
    migration.expect_output(sql, "")?;
    let scans = migration.query("SELECT seq_scan FROM pg_stat_xact_user_tables WHERE relname = 'people';")?;
    let blocked = reader.run_until_blocked("SELECT name FROM people;", &mut migration)?;
    migration.query("ROLLBACK;")?;
    reader.finish()?;
    Ok(blocked && scans.parse::<u32>()? > 0)
}
