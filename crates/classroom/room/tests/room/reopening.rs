//! Reopening one question after pressing Next too soon, or all of them after a rehearsal.

use super::*;

fn answered(room: &Room) -> Value {
    room.projector()["count"]["answered"].take()
}

#[test]
fn reopening_before_the_result_counts_that_questions_late_answers() {
    let folder = tempfile::tempdir().unwrap();
    let room = Room::open(folder.path(), &[]);
    let [quick, slow, last] = [1, 2, 3].map(|number| room.join(number, ""));
    room.commit(&quick, answer("both", "10", "20", false));
    room.go("intervals-hangs");
    room.go("intervals-both");
    room.commit(&slow, sheet("10", "20", "", false));
    assert_eq!(answered(&room), 1);
    room.send(json!({ "hide": "both" }));
    room.commit(&last, answer("both", "10", "20", false));
    drop(room);

    let room = Room::resume(folder.path(), &[]);
    assert_eq!(answered(&room), 3);
    room.go("intervals-hangs");
    assert_eq!(answered(&room), 0);
}

#[test]
fn only_a_question_of_the_current_design_can_be_reopened() {
    let folder = tempfile::tempdir().unwrap();
    let room = Room::open(folder.path(), &[]);
    let status = |id| {
        room.request(room.key("instructor"), "command", Some(json!({ "hide": id })))
            .0
    };
    assert_eq!(["both", "crash"].map(status), [200, 422]);
    room.go_in_agenda("closing");
    assert_eq!(status("both"), 422);
}

#[test]
fn reopening_after_the_result_leaves_answers_late() {
    let folder = tempfile::tempdir().unwrap();
    let room = Room::open(folder.path(), &[]);
    let [slow, informed] = [1, 2].map(|number| room.join(number, ""));
    room.go("intervals-both");
    room.commit(&slow, answer("both", "10", "20", false));
    room.go("result-both");
    room.commit(&informed, answer("both", "18", "19", false));
    room.send(json!({ "hide": "both" }));
    assert_eq!(answered(&room), 0);

    // The stage no longer records that the result was shown.
    room.go("intervals-both");
    room.send(json!({ "hide": "both" }));
    for phone in [slow, informed] {
        assert_eq!(room.phone(&phone)["question"]["answer"]["late"], true);
    }
}

#[test]
fn the_instructor_is_told_whether_a_closed_questions_result_was_shown() {
    let folder = tempfile::tempdir().unwrap();
    let room = Room::open(folder.path(), &[]);
    room.join(1, "");
    for (furthest, revealed) in [("intervals-both", false), ("result-both", true)] {
        room.go(furthest);
        room.go("predict-both");
        let view = room.instructor();
        assert_eq!(
            [&view["projector"]["closed"], &view["instructor"]["revealed"]],
            [true, revealed]
        );
    }
    room.go("predict-hangs");
    assert_eq!(room.instructor()["instructor"]["revealed"], false);
}

#[test]
fn a_rehearsals_result_does_not_keep_the_real_class_late() {
    let folder = tempfile::tempdir().unwrap();
    let room = Room::open(folder.path(), &[]);
    let [tester, quick, slow] = [1, 2, 3].map(|number| room.join(number, ""));
    room.go("result-both");
    room.commit(&tester, answer("both", "18", "19", false));
    room.send(json!("reset"));
    room.send(json!("reopen"));

    room.go("predict-both");
    room.commit(&quick, answer("both", "10", "20", false));
    room.go("intervals-both");
    room.commit(&slow, answer("both", "10", "20", false));
    assert_eq!(answered(&room), 1);
    room.send(json!({ "hide": "both" }));
    assert_eq!(answered(&room), 2);
    assert_eq!(room.phone(&tester)["question"]["answer"]["late"], true);
}

#[test]
fn reset_leaves_questions_closed_and_reopen_affects_only_this_show() {
    let folder = tempfile::tempdir().unwrap();
    let room = Room::open(folder.path(), &[]);
    let phone = room.join(1, "");
    let other_show = |slide| room.send(json!({ "slide": { "show": "09", "slide": slide } }));
    other_show("09/result-crash");
    room.commit(&phone, answer("doubled", "10", "20", false));
    room.go("result-doubled");
    room.go("intervals-both");
    room.send(json!("reset"));
    assert_eq!(room.projector()["closed"], true);
    assert_eq!(room.instructor()["instructor"]["reopenable"], 2);

    room.send(json!("reopen"));
    assert_eq!(room.projector()["closed"], false);
    assert_eq!(room.instructor()["instructor"]["reopenable"], 0);
    let kept = room.phone(&phone)["question"]["answer"].take();
    assert!(kept["interval"] == "10 to 20 records" && kept["result"].is_null());
    other_show("09/predict-crash");
    assert_eq!(room.projector()["closed"], true);
}
