//! Race answers are updated and imported like any other answer.

use crate::fixture::{Files, Fixture, LEARNER_DIR, release, run, with};

const FIRST: &str = "exercises/races/src/leases_1.rs";
const SECOND: &str = "exercises/races/src/leases_2.rs";
const WINS: &str = "exercises/drills/race-wins.toml";

/// Release `n` changes every starter. Release 1 has no races, and a later one has `n`.
fn release_with_races(n: u32) -> Files {
    let mut files = release(n);
    files.insert("exercises/drills/Cargo.toml".into(), "[package]\n".into());
    if n == 1 {
        return files;
    }
    files.insert("exercises/races/Cargo.toml".into(), "[package]\n".into());
    for module in (1..=n).map(|level| format!("leases_{level}")).chain(["lib".into()]) {
        for folder in ["exercises/races", "exercises/races/.starter"] {
            files.insert(format!("{folder}/src/{module}.rs"), format!("starter {n}"));
        }
    }
    let news = format!("## 0.{n}.0\n- *Verdict change*, races/leases_1: move {n}.\n");
    files.insert("CHANGELOG.md".into(), news);
    files
}

fn folder_on(n: u32) -> Fixture {
    let fixture = Fixture::new();
    (1..=3).for_each(|n| fixture.zip(&format!("{n}.zip"), &release_with_races(n)));
    fixture.succeeds(&["new", LEARNER_DIR, "--from", &format!("{n}.zip")]);
    fixture
}

fn import(fixture: &Fixture, arguments: &[&str]) -> String {
    let mut command = fixture.command(&["import"]);
    let result = run(command.args(arguments).current_dir(fixture.learner_path("")));
    assert_eq!(result.code, 0, "{}", result.output);
    result.output
}

fn export(fixture: &Fixture, names: &[&str]) {
    let files = names.iter().map(|&name| (name.into(), "theirs".into()));
    fixture.zip("export.zip", &files.collect());
}

#[test]
fn the_first_races_are_not_announced_as_a_design() {
    let fixture = folder_on(1);
    let output = fixture.update(2);
    assert_eq!(fixture.files(), release_with_races(2));
    let news = "New designs: 02-b New races (see exercises/races/README.md): races/leases_1, races/leases_2 Updated";
    assert!(output.contains(news), "{output}");
}

#[test]
fn an_update_keeps_answers_and_wins_and_renews_untouched_starters() {
    let fixture = folder_on(2);
    let own: Files = [FIRST, WINS].map(|name| (name.into(), "mine".into())).into();
    own.iter().for_each(|(name, text)| fixture.write(name, text));
    let output = fixture.update(3);
    assert_eq!(fixture.files(), with(release_with_races(3), &own));
    for expected in [
        "README.md): races/leases_3 Updated",
        "races/leases_2 Answers that were kept",
        "`cargo learn reset races/leases_1`",
        "move 3. Run `cargo learn check --all` and `cargo test -p races`",
    ] {
        assert!(output.contains(expected), "{expected}\n{output}");
    }
}

#[test]
fn an_import_takes_only_answers_and_wins_and_keeps_both_sides_of_a_conflict() {
    let fixture = folder_on(2);
    fixture.write(FIRST, "mine");
    let test = "exercises/races/tests/races.rs";
    export(&fixture, &[FIRST, SECOND, WINS, test]);
    let output = import(&fixture, &["../export.zip"]);
    assert!(output.contains("Imported answers: races/leases_2 Some"), "{output}");
    let files = fixture.files();
    assert_eq!(
        [FIRST, "exercises/races/kept/leases_1.1.rs", SECOND, WINS].map(|name| &files[name]),
        ["mine", "theirs", "theirs", "theirs"]
    );
    assert!(!files.contains_key(test));

    fixture.write(WINS, "newer");
    import(&fixture, &["../export.zip", "--prefer", "imported"]);
    let files = fixture.files();
    assert_eq!(
        [FIRST, "exercises/races/kept/leases_1.2.rs", WINS].map(|name| &files[name]),
        ["theirs", "mine", "newer"]
    );
}

#[test]
fn an_import_from_an_older_folder_leaves_out_its_starters() {
    let fixture = folder_on(3);
    fixture.succeeds(&["new", "older", "--from", "2.zip"]);
    let own: Files = [FIRST, WINS].map(|name| (name.into(), "theirs".into())).into();
    for (name, text) in &own {
        fixture.write(&format!("../older/{name}"), text);
    }
    import(&fixture, &["../older"]);
    let mut files = fixture.files();
    files.retain(|name, _| !name.ends_with("kept/history.txt"));
    assert_eq!(files, with(release_with_races(3), &own));
}

#[test]
fn a_folder_without_races_takes_them_after_an_update() {
    let fixture = folder_on(1);
    export(&fixture, &[FIRST, WINS]);
    let output = import(&fixture, &["../export.zip"]);
    assert!(output.contains("this folder has no races yet"), "{output}");
    assert!(!output.contains("Skipped exercises"), "{output}");
    assert!(!fixture.learner_path("exercises/races").exists());
    fixture.update(2);
    import(&fixture, &["../export.zip"]);
    let files = fixture.files();
    assert_eq!([&files[FIRST], &files[WINS]], ["theirs"; 2]);
}
