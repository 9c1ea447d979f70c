//! Room files that earlier releases wrote.

use super::*;

fn folder_with(room_file: &[u8]) -> tempfile::TempDir {
    let folder = tempfile::tempdir().unwrap();
    std::fs::write(folder.path().join("room.sqlite"), room_file).unwrap();
    folder
}

/// The fixture was written by release 0.3.0's server.
#[test]
fn a_file_from_release_0_3_0_opens_intact() {
    let folder = folder_with(include_bytes!("../fixtures/room-0.3.0.sqlite"));
    let room = Room::resume(folder.path(), &[]);
    assert!(room.output.contains("3 participants and 2 worksheets"));
    assert_eq!(room.key("phones"), "E54K2U");
    let key = format!("{:032}", 1);
    let view = room.request_ok(&key, "view", None);
    assert_eq!(view["position"]["slide"], "10/predict-doubled");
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

/// The questions of release 0.11.0, in its order. Some have since been replaced or moved.
const RELEASED_QUESTIONS: [(&str, [&str; 6]); 2] = [
    (
        "08-coast-to-coast-failover",
        [
            "repair_per_second",
            "repair_after_loss",
            "page_all",
            "freeze_lead",
            "comes_and_goes",
            "down_factor",
        ],
    ),
    (
        "13-llm-serving",
        [
            "cost",
            "larger_fleet",
            "token_time",
            "more_traffic",
            "hot_tenant",
            "crash",
        ],
    ),
];

/// Release 0.11.0's server wrote the fixture. In each design, phone 1 answered question N with N to 2N, giving its ID
/// as the reason. Phone 2 committed after the third result was revealed. Both then voted twice.
/// Only the two revealed values were inserted directly, from that release's book.
#[test]
fn a_file_from_release_0_11_0_keeps_its_answers_lateness_and_votes() {
    let folder = folder_with(include_bytes!("../fixtures/room-0.11.0.sqlite"));
    let [on_time, late] = [1, 2].map(|number| format!("{number:032}"));
    // The first start migrates the file, and the second reads what it wrote.
    for _ in 0..2 {
        let room = Room::resume(folder.path(), &[]);
        let view = room.request_ok(room.key("projector"), "view", None);
        assert_eq!(view["position"]["slide"], "13/debate-result");
        assert_eq!(view["debate"], json!({ "totals": [[2, 0], [1, 1]], "gained": [0, 1] }));
        assert_eq!(
            [&on_time, &late].map(|key| room.phone(key)["score"]["answers"].take()),
            [2, 0]
        );
        for (index, (design, ids)) in RELEASED_QUESTIONS.into_iter().enumerate() {
            let shown = room.phone(&on_time)["home"][index]["answers"].take();
            let sheet = room.download(&on_time, design, false);
            assert_eq!(sheet, room.download(&late, design, false));
            let board = room
                .request_ok(
                    room.key("instructor"),
                    &format!("board?design={design}&groups=false"),
                    None,
                )
                .to_string();
            for (place, id) in ids.into_iter().enumerate() {
                let answer = sheet.answer(id).unwrap();
                assert_eq!((answer.first.unwrap().low, &*answer.reason), (place as f64 + 1.0, id));
                assert_eq!(shown[place]["reason"], id);
                assert_eq!(shown[place]["result"].is_object(), place == 2);
                assert!(board.contains(&format!("Intervals for {id}")), "{id}");
            }
        }
    }
}

/// Release 0.12.0's server wrote the fixture. Phone 1 answered `both`, and phone 2 did after its intervals appeared.
/// Phone 1 also answered `burns`, whose result was shown. The room stopped on `both`'s intervals, with its timer paused.
#[test]
fn a_file_from_release_0_12_0_resumes_and_its_question_can_be_reopened() {
    let folder = folder_with(include_bytes!("../fixtures/room-0.12.0.sqlite"));
    let room = Room::resume(folder.path(), &[]);
    let view = room.instructor();
    assert_eq!(view["position"], json!({ "show": "10", "slide": "10/intervals-both" }));
    assert!(view["clock"]["runs"] == false && view["began"].is_number());
    assert_eq!(view["instructor"]["late"]["answers"], 1);
    assert_eq!(view["projector"]["intervals"][0]["reason"], "written by 0.12.0");
    assert_eq!(
        room.phone(&format!("{:032}", 1))["score"],
        json!({ "hits": 1, "answers": 1 })
    );
    room.send(json!({ "hide": "both" }));
    assert_eq!(room.projector()["count"]["answered"], 2);
}

#[test]
fn a_late_answer_from_release_0_12_0_stays_late_once_its_result_is_shown() {
    let folder = folder_with(include_bytes!("../fixtures/room-0.12.0.sqlite"));
    let room = Room::resume(folder.path(), &[]);
    for slide in ["result-both", "intervals-both"] {
        room.go(slide);
        room.send(json!({ "hide": "both" }));
        assert_eq!(room.projector()["count"]["answered"], 1);
    }
}

#[test]
fn a_file_from_release_0_17_0_keeps_its_votes_and_its_closed_polls() {
    let folder = folder_with(include_bytes!("../fixtures/room-0.17.0.sqlite"));
    let room = Room::resume(folder.path(), &[]);
    assert_eq!(room.instructor()["verdict"]["totals"], json!([[1, 0, 0], [0, 0, 1]]));
    for slide in ["closing", "first"] {
        room.go_in("review", slide);
        assert_eq!(room.instructor()["verdict"], json!({ "closed": true, "voted": 1 }));
    }
    room.go_in("review", "debate-result");
    assert_eq!(room.tally()["totals"], json!([[0, 1], [0, 0]]));
    let path = format!("worksheet?design={DESIGN}&groups=false");
    let worksheet = room.request_ok(&format!("{:032}", 1), &path, None).to_string();
    assert_eq!(worksheet.matches("written by 0.17.0").count(), QUESTIONS.len());
}

/// Release 0.17.0 recorded one entry for both of a poll's rounds, and none for the slide with a debate's totals.
#[test]
fn a_file_from_release_0_17_0_that_stopped_on_the_totals_has_every_round_closed() {
    let folder = folder_with(include_bytes!("../fixtures/room-0.17.0.sqlite"));
    let file = rusqlite::Connection::open(folder.path().join("room.sqlite")).unwrap();
    let stop_on_totals = "UPDATE things SET json = json_set(json, '$.position.slide', '10/debate-result') \
                          WHERE kind = 'stage'";
    assert_eq!(file.execute(stop_on_totals, []), Ok(1));
    drop(file);
    let room = Room::resume(folder.path(), &[]);
    for slide in ["debate-vote", "first"] {
        room.go_in("review", slide);
        assert_eq!(room.projector()["closed"], true, "{slide}");
    }
}

#[test]
fn a_file_from_release_0_18_0_keeps_its_first_rounds_closed_and_its_second_rounds_open() {
    let folder = folder_with(include_bytes!("../fixtures/room-0.18.0.sqlite"));
    let room = Room::resume(folder.path(), &[]);
    let phone = format!("{:032}", 1);
    for slide in ["debate-vote", "first"] {
        room.go_in("review", slide);
        assert_eq!(room.projector()["closed"], true, "{slide}");
    }
    // The file's votes have the sequence numbers 1 and 2.
    for (show, slide, side, sequence) in [("review", "closing", "reject", 3), ("10", "debate-revote", "a", 4)] {
        room.go_in(show, slide);
        let vote = json!({ "design": DESIGN, "round": "second", "side": side, "sequence": sequence });
        room.request_ok(&phone, "vote", Some(vote));
    }
    room.go_to_phase("result");
    assert_eq!(room.tally()["totals"], json!([[0, 1], [1, 0]]));
}

#[test]
fn a_file_from_before_debates_accepts_votes() {
    let folder = folder_with(include_bytes!("../fixtures/room-0.3.0.sqlite"));
    let room = Room::resume(folder.path(), &[]);
    room.go_to_phase("vote");
    assert_eq!(room.vote(&format!("{:032}", 1), "first", "b"), 200);
    assert_eq!(room.tally()["voted"], 1);
}

/// Releases up to 0.16.0 could store a generated slide that replaced the current one.
#[test]
fn a_file_that_stopped_on_a_generated_slide_resumes_on_the_slide_behind_it() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("room.sqlite");
    std::fs::write(&path, include_bytes!("../fixtures/room-0.12.0.sqlite")).unwrap();
    let add_detour = "UPDATE things SET json = json_set(json, '$.detour', '10:lab') WHERE kind = 'stage'";
    assert_eq!(rusqlite::Connection::open(path).unwrap().execute(add_detour, []), Ok(1));
    let room = Room::resume(folder.path(), &[]);
    assert_eq!(room.instructor()["position"]["slide"], "10/intervals-both");
    assert_eq!(room.projector()["intervals"].as_array().unwrap().len(), 1);
}
