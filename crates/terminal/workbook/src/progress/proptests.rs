//! Property tests for reading valid and corrupted progress files.

use super::*;
use proptest::prelude::*;
use test_support::cases;

fn word() -> impl Strategy<Value = String> {
    prop_oneof!["02-fan-out-search/operate", "[a-z/]{0,6}", "\\PC{0,6}", any::<String>()]
}

fn step() -> impl Strategy<Value = StepRecord> {
    let when = || prop::option::of(word());
    (
        any::<u32>(),
        word(),
        any::<u32>(),
        when(),
        any::<bool>(),
        when(),
        any::<bool>(),
    )
        .prop_map(
            |(attempts, answer, hints, solved, now_failing, before_reset, solution_shown)| StepRecord {
                attempts,
                answer,
                hints,
                solved,
                now_failing,
                before_reset,
                solution_shown,
                solved_without_claim: attempts % 2 == 0,
                best: (0..hints.min(3))
                    .map(|n| {
                        (
                            format!("test/objective_{n}/lowest"),
                            Best { value: f64::from(attempts) / 7.0, error: 0.5, text: "1.2 s".into() },
                        )
                    })
                    .collect(),
            },
        )
}

fn design() -> impl Strategy<Value = DesignRecord> {
    let end = || any::<f64>().prop_filter("a commit is finite", |n| n.is_finite());
    let first = prop::collection::btree_map(word(), [end(), end()], 0..3);
    (prop::option::of(word()), any::<[bool; 2]>(), first).prop_map(
        |(committed, [shown_anyway, short_version], first)| DesignRecord {
            committed,
            shown_anyway,
            short_version,
            first,
        },
    )
}

fn progress() -> impl Strategy<Value = Progress> {
    let steps = prop::collection::btree_map(word(), step(), 0..3);
    let designs = prop::collection::btree_map(word(), design(), 0..3);
    (prop::option::of(word()), steps, designs).prop_map(|(last, steps, designs)| Progress {
        schema: SCHEMA,
        last,
        steps,
        designs,
    })
}

/// A progress file that is truncated or has some bytes replaced.
fn damaged() -> impl Strategy<Value = Vec<u8>> {
    let new = prop_oneof![
        prop::collection::vec(any::<u8>(), 0..6),
        prop::sample::select(vec![
            "=",
            "[",
            "]",
            "\"",
            "\n",
            "-1",
            "1e999",
            "schema = 1\n",
            "[steps]\n",
            "\0"
        ])
        .prop_map(|text| text.as_bytes().to_vec()),
    ];
    (progress(), any::<prop::sample::Index>(), 0..9_usize, new, any::<bool>()).prop_map(
        |(record, at, gone, new, cut)| {
            let mut bytes = toml::to_string(&record).unwrap().into_bytes();
            let at = at.index(bytes.len());
            let end = if cut { bytes.len() } else { bytes.len().min(at + gone) };
            bytes.splice(at..end, new);
            bytes
        },
    )
}

proptest! {
    #![proptest_config(cases(300))]

    #[test]
    fn progress_round_trips(record in progress()) {
        let text = toml::to_string(&record).unwrap();
        prop_assert_eq!(parse(text.as_bytes()), Ok(record), "{}", text);
    }

    #[test]
    fn arbitrary_bytes_parse_or_give_a_one_line_error(
        bytes in prop_oneof![damaged(), prop::collection::vec(any::<u8>(), 0..40)],
    ) {
        if let Err(why) = parse(&bytes) {
            prop_assert!(!why.is_empty() && why.lines().count() == 1, "{why}");
        }
    }
}

proptest! {
    // Few cases, because each prints a warning.
    #![proptest_config(cases(12))]

    #[test]
    fn a_corrupted_file_is_backed_up_intact(bytes in damaged()) {
        let folder = tempfile::tempdir().unwrap();
        let store = Store::new(folder.path());
        fs::write(store.file(), &bytes).unwrap();
        let read = store.read();
        let aside = folder.path().join("progress.damaged-1.toml");
        let kept = if parse(&bytes).is_ok() { store.file() } else { aside };
        prop_assert_eq!(fs::read(kept).unwrap(), bytes);
        prop_assert!(read.is_ok() || store.file().exists(), "only a record of another version is left in its place");
    }
}
