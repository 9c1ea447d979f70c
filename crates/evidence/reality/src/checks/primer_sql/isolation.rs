//! The examples that run at each isolation level. An example's last query gives the last column of its table.

use super::database::{Database, SERIALIZATION_FAILURE, Session};
use super::{examples, with_postgresql};
use anyhow::{Context, Result, bail, ensure};

const PRIMER: &str = "transaction-isolation";
const LEVELS: [&str; 3] = ["Read Committed", "Repeatable Read", "Serializable"];

#[test]
#[ignore = "slow: starts PostgreSQL"]
fn postgresql_gives_the_results_in_the_primer() -> Result<()> {
    with_postgresql("transaction isolation", || {
        let tables = &examples(PRIMER, "Three levels")?[0].script;
        let database = Database::start("isolation", &[])?;
        let mut observer = database.connect()?;
        let sections = [examples(PRIMER, "Lost updates")?, examples(PRIMER, "Write skew")?];
        for example in sections.iter().flatten() {
            let script = &example.script;
            let mut observed = Vec::new();
            for level in LEVELS {
                observer.query(&format!("DROP SCHEMA public CASCADE; CREATE SCHEMA public; {tables}"))?;
                let row = run_example(&database, &mut observer, script, level);
                observed.push(row.with_context(|| format!("at {level}, in:\n{script}"))?);
            }
            assert_eq!(
                observed,
                example.table_rows(),
                "PostgreSQL (left) disagrees with the primer on:\n{script}"
            );
        }
        Ok(())
    })
}

/// Runs an example at one isolation level, and returns its row of the table.
fn run_example(database: &Database, observer: &mut Session, script: &str, level: &str) -> Result<String> {
    let (mut a, mut b) = (database.connect()?, database.connect()?);
    for session in [&mut a, &mut b] {
        session.query(&format!("BEGIN ISOLATION LEVEL {level};"))?;
    }
    // An indented line continues a statement.
    let script = script.replace("\n ", " ");
    let (steps, final_query) = script
        .trim_end()
        .rsplit_once('\n')
        .context("expected statements and a final query")?;
    for step in steps.lines() {
        let session = if step.starts_with("/* A */") { &mut a } else { &mut b };
        if let Some((sql, expected)) = step.split_once(" -- ") {
            session.expect_output(sql, expected)?;
        } else {
            session.run_until_blocked(step, observer)?;
        }
    }
    ensure!(
        !a.waited && a.error.is_none(),
        "the tables assume that A commits without waiting"
    );
    let wait = if b.waited { "waits, then " } else { "" };
    let outcome = match b.error {
        None => "commits",
        Some(SERIALIZATION_FAILURE) => "aborts",
        Some(other) => bail!("B failed with SQLSTATE {other}"),
    };
    Ok(format!(
        "| {level} | {wait}{outcome} | {} |",
        observer.query(final_query)?
    ))
}
