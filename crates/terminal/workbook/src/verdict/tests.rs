use super::*;
use cli_support::term::Term;
use judge::example::Example;
use judge::guard::Fault;

const SOURCE: &str = "//! fn no\n#[test]\nfn zeta() {\n    helper();\n}\n\nfn helper() {}\n\n#[test]\n#[should_panic]\n// fn not_me\npub fn alpha() {}\n\n#[test]\n#[ignore]\nfn skipped() {}\n";

fn verdict(test: &str, kind: Kind) -> Verdict {
    let id = judge::verdict::TestId { step: "step4_operate".into(), test: test.into() };
    let mut v = Verdict::fail("02-x", &id, kind);
    (v.observed, v.assumes, v.instead) = ("extra 38 %".into(), "one leaf".into(), "all were slow".into());
    (v.ask, v.replay) = (
        "what then?".into(),
        "cargo learn replay 02/operate --test zeta --seed 1".into(),
    );
    v
}

fn ran(output: &str, verdicts: Vec<Verdict>) -> Ran {
    let verdicts = verdicts.into_iter().map(Report::from).collect();
    Ran { output: output.into(), verdicts, ..Ran::default() }
}

fn failure(r: &Ran) -> Failure {
    match find(r, "02-x", "step4_operate", SOURCE) {
        Finding::Fails(f) => *f,
        Finding::Passes { tests, .. } => panic!("{tests} hold"),
    }
}

#[test]
fn tests_are_listed_in_the_order_of_the_file() {
    assert_eq!(tests_in_order(SOURCE), ["zeta", "alpha"]);
}

#[test]
fn the_first_failing_test_of_the_file_is_shown() {
    let both = ran(
        "test alpha ... FAILED\ntest zeta ... FAILED\n",
        vec![verdict("alpha", Kind::Misconception), verdict("zeta", Kind::Trade)],
    );
    assert_eq!(failure(&both).verdict.test, "zeta");
    let one = ran(
        "test alpha ... FAILED\ntest zeta ... ok\n",
        vec![verdict("alpha", Kind::Misconception)],
    );
    let f = failure(&one);
    assert_eq!((f.verdict.test.as_str(), f.passing, f.tests), ("alpha", 1, 2));
}

#[test]
fn a_pass_counts_its_tests() {
    let all = Ran { passed: true, ..ran("test alpha ... ok\ntest m::zeta ... ok\n", vec![]) };
    let passes = Finding::Passes { tests: 2, observed: vec![] };
    assert_eq!(find(&all, "02-x", "step4_operate", SOURCE), passes);
}

#[test]
fn a_panic_the_judge_did_not_see_becomes_a_verdict() {
    let text = "test alpha ... ok\ntest zeta ... FAILED\n\nfailures:\n\n---- zeta stdout ----\n\nthread 'zeta' (7) panicked at exercises/02-x/src/step4_operate.rs:17:9:\nindex out of bounds: 3\nnote: run\n\n\nfailures:\n";
    let f = failure(&ran(text, vec![]));
    assert_eq!(f.verdict.kind, Kind::Crash);
    assert!(f.verdict.observed.contains("index out of bounds: 3"));
    assert_eq!(f.place.as_deref(), Some("exercises/02-x/src/step4_operate.rs:17"));
    let todo = text.replace("index out of bounds: 3", "not yet implemented: the policy");
    let f = failure(&ran(&todo, vec![]));
    assert_eq!(
        (f.verdict.kind, f.verdict.observed.as_str()),
        (Kind::Todo, "the policy")
    );
}

#[test]
fn a_panic_is_located_by_its_message() {
    let output = "thread '<unnamed>' panicked at x/src/step4_operate.rs:5:1:\nno\n\
            thread '<unnamed>' panicked at x/src/step4_operate.rs:9:1:\nno budget\n\
            thread '<unnamed>' panicked at x/src/step4_operate.rs:12:1:\nnot yet implemented: backoff\n";
    let id = judge::verdict::TestId { step: "step4_operate".into(), test: "zeta".into() };
    for (fault, line) in [
        (Fault::Panic("no budget".into()), 9),
        (Fault::Todo("backoff".into()), 12),
    ] {
        let verdicts = vec![Report::of_fault("02-x", &id, &fault)];
        let place = failure(&Ran { verdicts, ..ran(output, vec![]) }).place;
        assert_eq!(place, Some(format!("x/src/step4_operate.rs:{line}")));
    }
}

#[test]
fn a_timeout_names_the_unfinished_test() {
    let f = failure(&Ran { timed_out: true, ..ran("test zeta ... ok\n", vec![]) });
    assert_eq!((f.verdict.kind, f.verdict.test.as_str()), (Kind::Timeout, "alpha"));
    let f = failure(&Ran { abnormal: Some("ended by signal 6".into()), ..ran("", vec![]) });
    assert!(f.verdict.observed.contains("signal 6"));
}

#[test]
fn a_list_keeps_its_indent_when_it_wraps() {
    let mut v = verdict("zeta", Kind::Unexplained);
    v.instead = "pick one:\np90:\n  key_one\n    waits for the slowest of all the hundred leaves".into();
    let f = Failure { verdict: v.into(), place: None, passing: 0, tests: 1 };
    let at = |width| render(&Term { terminal: true, width, ..Term::PLAIN }, "02/predict", &f);
    let whole = "p90:\n  key_one\n    waits for the slowest of all the hundred leaves";
    let broken = "p90:\n  key_one\n    waits for the slowest of all the\n    hundred leaves";
    for (width, indent, list) in [(80, 26, whole), (66, 26, broken), (40, 4, broken)] {
        let list: String = list.lines().map(|l| format!("{}{l}\n", " ".repeat(indent))).collect();
        assert!(at(width).contains(&list), "{width}\n{}", at(width));
    }
}

#[test]
fn a_table_keeps_its_columns_on_a_narrow_terminal() {
    use judge::example::{Event, Mark, Table};
    let [header, row] = [["id", "in_flight", "has_prefix"], ["7", "12", "true"]].map(|row| row.map(String::from));
    let mut event = Event::new("120.5 s".into(), Mark::Decision, "route()".into());
    event.table = Some(Table::new(header.into(), vec![row.into()]));
    let mut case = Example::default();
    case.events.push(event);
    for (width, indent) in [(80, 17), (40, 2)] {
        let shown = example(&Term { terminal: true, width, ..Term::PLAIN }, &case);
        let margin = " ".repeat(indent);
        let table = format!("\n{margin}id  in_flight  has_prefix\n{margin}7          12        true\n");
        assert!(shown.ends_with(&table), "{shown}");
    }
}

#[test]
fn filling_in_the_count_adds_no_row_at_any_width() {
    let f = Failure { verdict: verdict("zeta", Kind::Trade).into(), place: None, passing: 10, tests: 12 };
    for width in 30..60 {
        let term = Term { terminal: true, width, ..Term::PLAIN };
        let rows = |count| headline(&term, "02/operate", &f, count).lines().count();
        assert_eq!(rows(PassCount::Pending), rows(PassCount::Known), "{width}");
    }
}

#[test]
fn five_aligned_lines() {
    let f = Failure { verdict: verdict("zeta", Kind::Misconception).into(), place: None, passing: 1, tests: 2 };
    assert_eq!(
        render(&Term::PLAIN, "02/operate", &f),
        "✗ 02/operate  zeta   (1 of 2 tests pass)\n\n\
             \x20 observed                extra 38 %\n\
             \x20 your policy acts as if  one leaf\n\
             \x20 what happened instead   all were slow\n\
             \x20 ask yourself            what then?\n\
             \x20 replay                  cargo learn replay 02/operate --test zeta --seed 1\n"
    );
    let colour = Term { colour: true, terminal: true, escapes: true, width: 80 };
    let shown = render(&colour, "02/operate", &f);
    assert!(
        shown.contains("\x1b[2mask yourself\x1b[0m            what then?"),
        "{shown}"
    );
    let narrow = render(&Term { colour: false, width: 60, ..colour }, "02/operate", &f);
    assert!(
        narrow.contains("  what happened instead\n    all were slow\n  ask yourself\n    what then?\n"),
        "{narrow}"
    );
    let trade = Failure { verdict: verdict("zeta", Kind::Trade).into(), ..f };
    assert!(render(&Term::PLAIN, "x", &trade).contains("you traded              one leaf"));
}
