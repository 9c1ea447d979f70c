//! Point-in-time recovery from a base backup and an archived log.

use super::database::Database;
use super::{examples, with_postgresql};
use anyhow::{Context, Result};

#[test]
#[ignore = "slow: starts PostgreSQL"]
fn each_recovery_target_gives_the_orders_in_the_primer() -> Result<()> {
    with_postgresql("point-in-time recovery", || {
        let example = &examples("backups-and-restoring", "Point-in-time recovery")?[0];
        let mut production = Database::start_archiving("production")?;
        let mut session = production.connect()?;
        let (mut backups, mut target_time) = (Vec::new(), None);
        for line in example.script.lines() {
            match line {
                // Recovery changes a backup's files, so each target needs its own.
                "-- Take a base backup." => {
                    for name in ["base", "target", "end"] {
                        backups.push(production.base_backup(name)?);
                    }
                }
                "-- Note the target time." => target_time = Some(session.query("SELECT now();")?),
                sql => session.expect_output(sql, "")?,
            }
        }
        let mut observed = vec![orders_row("Production", &production)?];
        // A clean shutdown archives the rest of the log.
        production.stop();

        let target_time = target_time.context("the example notes no target time")?;
        let targets = [
            ("Base backup alone", "recovery_target=immediate"),
            (
                "Replayed to the target time",
                &format!("recovery_target_time={target_time}"),
            ),
            ("Replayed to the end of the log", "recovery_target="),
        ];
        for (mut backup, (label, target)) in backups.into_iter().zip(targets) {
            backup.recover(&production, target)?;
            observed.push(orders_row(label, &backup)?);
        }
        assert_eq!(
            observed,
            example.table_rows(),
            "PostgreSQL (left) disagrees with the primer"
        );
        Ok(())
    })
}

fn orders_row(label: &str, database: &Database) -> Result<String> {
    let ids = database.connect()?.query("SELECT id FROM orders ORDER BY id;")?;
    Ok(format!("| {label} | {} |", ids.replace('\n', ", ")))
}
