//! Deduplicates the metrics shown on a replay page.

use design_schema::replay::Table;
use std::collections::BTreeSet;

/// The facts that `table` does not already contain, matched by value and label. Each row matches at most one fact.
pub fn additional_facts(table: &Table, facts: &Table) -> Table {
    if table.rows.is_empty() || table.head != facts.head {
        return facts.clone();
    }
    let mut spoken = BTreeSet::new();
    let mut left = Vec::new();
    for fact in &facts.rows {
        let same = table
            .rows
            .iter()
            .enumerate()
            .filter(|(i, row)| !spoken.contains(i) && row.get(1..) == fact.get(1..));
        let nearest = same
            .map(|(i, row)| (shared(fact, row), std::cmp::Reverse(i)))
            .max()
            // Equal values, such as two zeros, can match by chance, so they also need a word in common.
            .filter(|(words, _)| *words > 0 || fact.get(2).is_some_and(|second| *second != fact[1]));
        match nearest {
            Some((_, std::cmp::Reverse(i))) => drop(spoken.insert(i)),
            None => left.push(fact.clone()),
        }
    }
    let caption = if spoken.is_empty() {
        facts.caption.clone()
    } else {
        "Other metrics".into()
    };
    Table { caption, head: facts.head.clone(), rows: left }
}

/// Counts the words that two row labels share, ignoring short ones.
fn shared(one: &[String], other: &[String]) -> usize {
    let words = |row: &[String]| -> BTreeSet<String> {
        let name = row.first().map(|n| n.to_lowercase()).unwrap_or_default();
        let all = name.split(|c: char| !c.is_alphanumeric());
        all.filter(|w| w.len() > 3).map(str::to_owned).collect()
    };
    words(one).intersection(&words(other)).count()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn table(rows: &[[&str; 3]]) -> Table {
        Table {
            caption: "c".into(),
            head: ["", "a", "b"].map(str::to_owned).into(),
            rows: rows.iter().map(|r| r.map(str::to_owned).into()).collect(),
        }
    }

    fn names(t: &Table) -> Vec<&str> {
        t.rows.iter().map(|r| r[0].as_str()).collect()
    }

    #[test]
    fn omits_facts_already_in_the_table() {
        let counted = table(&[
            ["queries", "1,987", "1,987"],
            ["half of the users within", "78 ms", "32 ms"],
            ["stranded writes", "0", "0"],
            ["writes lost in a crash", "0", "0"],
        ]);
        let facts = table(&[
            ["Users' p50", "78 ms", "32 ms"],
            ["Writes acknowledged and lost in a crash", "0", "0"],
            ["Stranded writes", "0", "0"],
            ["Changes of the primary", "0", "0"],
            ["The mean page", "321 ms", "321 ms"],
        ]);
        let left = additional_facts(&counted, &facts);
        assert_eq!(names(&left), ["Changes of the primary", "The mean page"]);
        assert_eq!(left.caption, "Other metrics");
    }

    #[test]
    fn a_single_run_keeps_a_fact_whose_value_matches_by_chance() {
        let single = |rows: &[[&str; 3]]| {
            let mut table = table(rows);
            table.head.pop();
            table.rows.iter_mut().for_each(|row| row.truncate(2));
            table
        };
        let counted = single(&[["still pending", "0", ""], ["lost sales", "7", ""]]);
        let facts = single(&[["Wrong charges", "0", ""], ["Lost sales", "7", ""]]);
        assert_eq!(names(&additional_facts(&counted, &facts)), ["Wrong charges"]);
    }

    #[test]
    fn keeps_facts_that_cannot_be_compared() {
        let facts = table(&[["Users' p50", "78 ms", "32 ms"]]);
        assert_eq!(additional_facts(&table(&[]), &facts), facts);
        let mut other = table(&[["half of the users within", "78 ms", "32 ms"]]);
        other.head[1] = "x".into();
        assert_eq!(additional_facts(&other, &facts), facts);
        let strangers = table(&[["users", "0", "0"]]);
        let zero = table(&[["Retries", "0", "0"]]);
        assert_eq!(additional_facts(&strangers, &zero), zero);
    }
}
