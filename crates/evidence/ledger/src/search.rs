//! Searches models by substring, with a table of synonyms.

use cli_support::suggest;
use models::Model;

/// Common search terms, and the terms that the models use for them.
static SYNONYMS: &[(&str, &[&str])] = &[
    ("bill", &["cost."]),
    ("consistency", &["quorum."]),
    ("copies", &["replica"]),
    ("copy", &["replica"]),
    ("delay", &["wait", "late"]),
    ("epidemic", &["gossip"]),
    ("erlang", &["queueing.mmc", "queueing.erlang_b"]),
    ("failover", &["replication.outage", "replication.stranded"]),
    ("gossip", &["gossip", "probes"]),
    ("hedg", &["hedg"]),
    ("histogram", &["bins"]),
    ("hyperloglog", &["distinct elements"]),
    ("latency", &["queueing.", "tails.", "composition.steps"]),
    ("loan", &["interest"]),
    ("mtbf", &["time between failures"]),
    ("mttf", &["time to failure"]),
    ("mttr", &["time to repair"]),
    ("nine", &["availability.", "durability."]),
    ("node", &["machines", "servers", "members"]),
    ("partition", &["shard"]),
    ("percentile", &["p99"]),
    ("replica", &["copies", "copy"]),
    ("sharding", &["shard", "balancing.ring"]),
    ("rumor", &["rumour"]),
    ("sla", &["availability."]),
    ("slo", &["availability."]),
    ("staleness", &["stale", "replication lag"]),
    ("throughput", &["per second"]),
    ("time-out", &["timeout"]),
    ("uptime", &["availability."]),
    ("utilisation", &["busy"]),
    ("utilization", &["busy", "utilisation"]),
    ("vnode", &["virtual node"]),
];

/// A model's searchable text, in lower case.
fn searchable_text(model: &Model) -> String {
    let inputs = model.inputs.iter().flat_map(|i| [i.name, i.label, i.unit]);
    let outputs = model.outputs.iter().flat_map(|o| [o.name, o.label, o.unit]);
    let all = [model.id, model.title, model.source]
        .into_iter()
        .chain(inputs)
        .chain(outputs);
    all.collect::<Vec<_>>().join("\n").to_lowercase()
}

/// Finds models that match the text or a synonym. Matches in the id come first.
pub(crate) fn find(all: Vec<&'static Model>, text: &str) -> Result<Vec<&'static Model>, String> {
    let wanted = text.trim().to_lowercase();
    // Let "replicas" match "replica".
    let one = wanted.strip_suffix('s').filter(|one| one.len() > 3).unwrap_or(&wanted);
    let others = SYNONYMS
        .iter()
        .filter(|(word, _)| one.starts_with(word))
        .flat_map(|(_, others)| *others);
    let words: Vec<&str> = others.copied().chain([one]).collect();
    let (mut first, rest): (Vec<_>, Vec<_>) = all.iter().copied().partition(|m| m.id.contains(&wanted));
    first.extend(
        rest.into_iter()
            .filter(|m| words.iter().any(|word| searchable_text(m).contains(word))),
    );
    if first.is_empty() {
        let names = all.iter().map(|m| m.id);
        return Err(format!(
            "no model or experiment matches “{text}”; {}",
            suggest::available(text, names)
        ));
    }
    Ok(first)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_models_by_common_terms() {
        for (text, id) in [
            ("lost", "storage.losses"),
            ("nines", "availability.downtime"),
            ("nines", "durability.periods"),
            ("Erlang", "queueing.mmc"),
            ("gossip", "replication.rumour"),
            ("replicas", "quorum.overlap"),
            ("p99", "queueing.mm1"),
            ("MTTR", "availability.repair"),
            ("heartbeats", "replication.phi"),
            ("tails.any", "tails.any_slow"),
        ] {
            let found = find(crate::models(), text).unwrap();
            assert!(
                found.iter().any(|m| m.id == id),
                "{text}: {:?}",
                found.iter().map(|m| m.id).collect::<Vec<_>>()
            );
        }
        assert_eq!(find(crate::models(), "cost").unwrap()[0].id, "cost.machines");
        assert_eq!(find(crate::models(), "").unwrap().len(), crate::models().len());
        assert!(
            find(crate::models(), "zebra")
                .unwrap_err()
                .contains("matches “zebra”; available:")
        );
    }

    #[test]
    fn every_synonym_matches_a_model() {
        let all = crate::models();
        for (word, others) in SYNONYMS {
            for other in *others {
                assert!(
                    all.iter().any(|m| searchable_text(m).contains(other)),
                    "{word}: {other}"
                );
            }
        }
    }
}
