//! The room file: compatibility with older releases, and what it leaves on disk.

use super::*;

/// The fixture was written by release 0.3.0's server.
#[test]
fn a_file_from_release_0_3_0_opens_intact() {
    let folder = tempfile::tempdir().unwrap();
    std::fs::write(
        folder.path().join("room.sqlite"),
        include_bytes!("../fixtures/room-0.3.0.sqlite"),
    )
    .unwrap();
    let room = Room::resume(folder.path(), &[]);
    assert!(room.output.contains("3 participants and 2 worksheets"));
    assert_eq!(room.key("phones"), "E54K2U");
    let key = format!("{:032}", 1);
    let view = room.request_ok(&key, "view", None);
    assert_eq!([&view["design"]["folder"], &view["at"]["step"]], [DESIGN, "commit"]);
    assert_eq!(view["clock"]["runs"], false);
    assert_eq!(view["phone"]["group"]["of"], "première");
    for (groups, first, reason) in [
        (false, "[2.5, 20]", "written by 0.3.0"),
        (true, "[3, 9]", "group answer"),
    ] {
        let text = room
            .request_ok(&key, &format!("worksheet?design={DESIGN}&groups={groups}"), None)
            .to_string();
        for expected in [&format!("first = {first}"), reason] {
            assert_eq!(text.matches(expected).count(), QUESTIONS.len(), "{text}");
        }
    }
}

#[test]
fn deleting_the_file_leaves_no_data_behind() {
    let folder = tempfile::tempdir().unwrap();
    let room = Room::open(folder.path(), &[]);
    room.commit(&room.join(1, "a name"), sheet("1", "2", "", false));
    drop(room);
    std::fs::remove_file(folder.path().join("room.sqlite")).unwrap();
    for file in folder.path().read_dir().unwrap().map(Result::unwrap) {
        assert_eq!(std::fs::read(file.path()).unwrap().len(), 0, "{file:?}");
    }
}
