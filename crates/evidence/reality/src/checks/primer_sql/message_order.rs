//! Two consumers that store versions of a row that doesn't exist yet.

use super::database::Database;
use super::script::Sessions;
use super::{examples, with_postgresql};
use anyhow::{Result, bail};

#[test]
#[ignore = "slow: starts PostgreSQL"]
fn only_a_single_upsert_keeps_the_newest_version() -> Result<()> {
    with_postgresql("message order", || {
        let [two_statements, upsert] = &examples("queues-and-logs", "Message ordering with multiple consumers")?[..]
        else {
            bail!("queues-and-logs.md#message-ordering-with-multiple-consumers should have two SQL examples");
        };
        let database = Database::start("message-order", &[])?;
        let mut sessions = Sessions::connect([&database; 3])?;
        sessions.check(&two_statements.script)?;
        sessions.check(&upsert.script)?;

        // The same race, but the message that arrives first is the newer one: another address, or a delete.
        for (newer, city) in [("'Hull', 3", "Hull"), ("NULL, 3", "")] {
            sessions.check("/* A */ TRUNCATE addresses;")?;
            let script = upsert.script.replace("'York', 1", newer);
            sessions.check(&script.replace("-- Leeds", &format!("-- {city}")))?;
        }
        Ok(())
    })
}
