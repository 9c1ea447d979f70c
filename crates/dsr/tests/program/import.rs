//! `dsr import`.

use crate::world::{CHOOSE, Files, MINE, OPERATE, SHEET, World, did, release, with};

fn import(world: &World, from: &str) -> String {
    let did = did(world.command(&["import", from]).current_dir(world.mine("")));
    assert_eq!(did.code, 0, "{}", did.said);
    did.said
}

fn fresh() -> World {
    let world = World::new();
    world.succeeds(&["new", MINE, "--from", "3.zip"]);
    world
}

#[test]
fn answers_come_from_an_older_folder_and_its_starters_do_not() {
    let ((old, mut own), new) = (World::worked_in(), fresh());
    let before = old.files();
    let said = import(&new, old.mine("").to_str().unwrap());
    own.retain(|name, _| name.starts_with("exercises/") || name.starts_with(".learn/"));
    assert_eq!(new.files(), with(release(3), &own));
    assert_eq!(old.files(), before);
    assert!(
        said.contains("Imported 6 files") && said.contains("01/operate: limit 2."),
        "{said}"
    );
    assert!(import(&new, old.mine("").to_str().unwrap()).contains("6 files were already up to date"));
}

#[test]
fn an_export_replaces_nothing_that_was_written_here() {
    let world = fresh();
    world.write(OPERATE, "here");
    world.write(".learn/progress.toml", "here");
    let export = [
        ("README.txt", "Release: 0.2.0\n"),
        (
            SHEET,
            "# An older question.\n[answers.old]\nanswer = []\nreason = \"\"\n",
        ),
        (CHOOSE, "there"),
        (OPERATE, "there"),
        (".learn/progress.toml", "there"),
        ("exercises/99-z/src/step2_choose.rs", "there"),
    ];
    // As it is after somebody has unpacked it and packed its folder again.
    let export: Files = export
        .map(|(name, text)| (format!("my-answers/{name}"), text.into()))
        .into();
    world.zip("export.zip", &export);
    let said = import(&world, "../export.zip");
    let own = [
        (CHOOSE, "there"),
        (OPERATE, "here"),
        ("exercises/01-a/kept/step3_operate.1.rs", "there"),
        (".learn/progress.toml", "here"),
        (".learn/kept/progress.1.toml", "there"),
    ];
    assert_eq!(
        world.files(),
        with(release(3), &own.map(|(n, t)| (n.into(), t.into())).into())
    );
    assert!(
        said.contains("kept/step3_operate.1.rs") && said.contains("exercises/99-z"),
        "{said}"
    );
    assert!(said.contains("price 3") && !said.contains("price 2"), "{said}");
}

#[test]
fn answers_of_a_newer_release_come_with_a_warning() {
    let (new, (old, _)) = (fresh(), World::worked_in());
    new.write(CHOOSE, "newer");
    let said = import(&old, new.mine("").to_str().unwrap());
    assert!(
        said.contains("Imported answers: 01/choose") && said.contains("0.3.0, which is newer"),
        "{said}"
    );
}

/// Cargo rebuilds by modification time, and these archives are dated 1980.
#[test]
fn new_update_and_import_give_files_the_current_time() {
    let world = World::new();
    let modified = |path: std::path::PathBuf| path.metadata().unwrap().modified().unwrap();
    let start = modified(world.0.path().join("1.zip"));
    let assert_current = |contents: &str| {
        assert_eq!(world.files()[OPERATE], contents);
        assert!(modified(world.mine(OPERATE)) >= start, "{contents}");
        let file = std::fs::File::options().write(true).open(world.mine(OPERATE)).unwrap();
        file.set_modified(start - std::time::Duration::from_secs(3600)).unwrap();
    };
    world.succeeds(&["new", MINE, "--from", "1.zip"]);
    assert_current("operate 1\n");
    world.update(2);
    assert_current("operate 2\n");
    world.zip("answers.zip", &Files::from([(OPERATE.into(), "mine".into())]));
    import(&world, "../answers.zip");
    assert_current("mine");
}

#[test]
fn a_single_worksheet_gets_the_right_command() {
    let world = fresh();
    for file in ["worksheet.toml", "worksheet.toml.txt"] {
        let did = did(world.command(&["import", file]).current_dir(world.mine("")));
        assert!(did.said.contains("cargo learn worksheet"), "{}", did.said);
    }
}
