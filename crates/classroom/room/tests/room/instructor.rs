//! The instructor's controls: removing entries and running the timer.

use super::*;

fn edit(room: &Room, action: &str, kind: &str, id: usize) -> u16 {
    room.request(room.key("instructor"), action, Some(json!({ kind: id })))
        .0
}

fn counts(room: &Room) -> [Value; 2] {
    ["answered", "of"].map(|name| room.projector()["count"][name].take())
}

#[test]
fn a_removed_phone_stays_uncounted_until_it_is_restored() {
    let folder = tempfile::tempdir().unwrap();
    let room = Room::open(folder.path(), &[]);
    let [duplicate, _] = [1, 2].map(|number| room.join(number, ""));
    room.commit(&duplicate, sheet("1", "2", "", false));
    assert_eq!([0, 2].map(|id| edit(&room, "remove", "person", id)), [200, 422]);
    drop(room);

    let room = Room::open(folder.path(), &[]);
    room.join(1, "");
    assert_eq!(counts(&room), [0, 1]);
    assert_eq!(
        room.request(&duplicate, "commit", Some(sheet("1", "2", "", false))).0,
        422
    );
    assert_eq!(room.request(&duplicate, "group", Some(json!({ "code": "" }))).0, 422);
    room.request_ok(&duplicate, &format!("worksheet?design={DESIGN}&groups=false"), None);
    edit(&room, "restore", "person", 0);
    assert_eq!(counts(&room), [1, 2]);
}

#[test]
fn a_removed_worksheet_can_be_replaced_or_restored_but_not_both() {
    for groups in [false, true] {
        let folder = tempfile::tempdir().unwrap();
        let room = Room::open(folder.path(), &[]);
        let phone = room.join(1, "");
        room.send(json!({ "groups": groups }));
        room.request_ok(&phone, "group", Some(json!({ "code": "" })));
        let commit =
            |reason| room.commit(&phone, sheet("1", "2", reason, groups))["question"]["answer"]["reason"].take();
        commit("original");
        edit(&room, "remove", "worksheet", 0);
        assert_eq!(counts(&room), [0, 1]);
        assert_eq!(commit("replacement"), "replacement");
        assert_eq!(edit(&room, "restore", "worksheet", 0), 422);
        edit(&room, "remove", "worksheet", 1);
        assert_eq!(edit(&room, "restore", "worksheet", 0), 200);
        assert_eq!(commit("ignored"), "original");
        assert_eq!(counts(&room), [1, 1]);
    }
}

#[test]
fn going_back_resumes_a_timer_which_restarts_only_on_request() {
    const SLIDE_MS: i64 = 120_000;
    let folder = tempfile::tempdir().unwrap();
    let room = Room::open(folder.path(), &[]);
    let clock = || room.request_ok(room.key("projector"), "view", None)["clock"].take();
    let is_extended = || clock()["left"].as_i64().unwrap() > SLIDE_MS;
    room.go("predict-both");
    (0..10).for_each(|_| room.send(json!("more")));
    room.send(json!({ "runs": false }));
    let paused = clock();
    room.go("predict-both");
    assert_eq!(clock(), paused);
    room.go("intervals-both");
    assert!(clock()["runs"] == true && !is_extended());
    room.go("predict-both");
    assert!(clock()["runs"] == true && is_extended());
    room.send(json!("restart"));
    assert!(!is_extended());
    let view = room.request_ok(room.key("instructor"), "command", Some(json!("reset")));
    assert_eq!(view["clock"], json!({ "left": SLIDE_MS, "overrun": 0, "runs": false }));
    assert!(view["position"]["slide"] == "10/predict-doubled" && view["began"].is_null());
}

#[test]
fn a_slide_outside_its_show_is_rejected() {
    let folder = tempfile::tempdir().unwrap();
    let room = Room::open(folder.path(), &[]);
    for (show, slide) in [
        ("10", "missing"),
        ("09", "10/predict-both"),
        ("missing", "10/predict-both"),
    ] {
        let command = json!({ "slide": { "show": show, "slide": slide } });
        assert_eq!(room.request(room.key("instructor"), "command", Some(command)).0, 422);
    }
}

#[test]
fn a_show_without_a_join_slide_starts_with_the_qr_code() {
    let folder = tempfile::tempdir().unwrap();
    let room = Room::open(folder.path(), &[]);
    assert!(room.projector()["scan"].is_string());
    room.go("predict-both");
    assert!(room.projector()["scan"].is_null());
}
