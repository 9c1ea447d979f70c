//! What a program written for release 0.11.0 sends and reads.

use super::*;

#[test]
fn views_keep_their_released_fields() {
    let folder = tempfile::tempdir().unwrap();
    let room = Room::open(folder.path(), &[]);
    let view = |label: &str| room.request_ok(room.key(label), "view", None);
    let [phone, latecomer] = [1, 2].map(|number| room.join(number, ""));
    let committed = room.commit(&phone, sheet("10", "20", "<script>", false));
    assert_eq!(committed["questions"].as_array().unwrap().len(), QUESTIONS.len());
    assert_eq!(committed["questions"][0]["interval"], "10 to 20 records");
    assert!(committed["late"] == false && committed["questions"][0]["result"].is_null());
    for step in [
        json!({ "step": "debate", "phase": "vote" }),
        json!({ "step": "commit" }),
        json!({ "step": "intervals", "question": "doubled" }),
    ] {
        room.order(json!({ "go": step }));
        let (seen, wall) = (view("instructor"), view("projector")["wall"].take());
        assert_eq!(seen["at"], step);
        assert!(seen["design"]["step"].is_string() && seen["lead"]["designs"][0]["folder"].is_string());
        assert_eq!(seen["lead"]["count"]["answered"], 1);
        assert!(seen["lead"]["questions"][0]["truth"].is_null());
        assert_eq!(wall["scan"].is_string(), step["step"] == "commit");
        assert_eq!(wall["board"].is_string(), step["step"] == "intervals");
        assert!(!wall.to_string().contains("The simulated result is"));
    }

    room.order(json!({ "reveal": "doubled" }));
    assert_eq!(room.phone(&phone)["questions"][0]["result"]["holds"], true);
    assert_eq!(view("instructor")["lead"]["questions"][0]["truth"], "18.6 records");
    assert_eq!(view("instructor")["lead"]["questions"][0]["prompt"], 5);
    let board = view("projector")["wall"]["board"].to_string();
    assert!(board.contains("The simulated result is") && board.contains("&lt;script"));
    assert!(room.projector().get("board").is_none());
    room.commit(&latecomer, sheet("1", "2", "", false));
    assert_eq!(view("instructor")["lead"]["late"]["sheets"], 1);
}

#[test]
fn a_change_responds_with_the_released_fields_unless_it_asks_for_a_compact_view() {
    let folder = tempfile::tempdir().unwrap();
    let room = Room::open(folder.path(), &[]);
    let (phone, instructor) = (room.join(1, ""), room.key("instructor"));
    let first_vote = json!({ "go": { "step": "debate", "phase": "vote" } });
    let ballot = json!({ "design": DESIGN, "round": "first", "side": "a" });
    for (key, route, body) in [
        (&*phone, "commit", sheet("10", "20", "", false)),
        (instructor, "order", first_vote),
        (&phone, "vote", ballot),
        (instructor, "remove", json!({ "worksheet": 0 })),
        (instructor, "restore", json!({ "worksheet": 0 })),
        (instructor, "order", json!({ "groups": true })),
        (&phone, "group", json!({ "code": "" })),
    ] {
        let [compact, full] = ["?compact=true", ""].map(|query| {
            let view = room.request_ok(key, &format!("{route}{query}"), Some(body.clone()));
            let own = &view[if key == instructor { "lead" } else { "phone" }];
            assert!(own.is_object(), "{route}{query}");
            [view.get("at").is_some(), own.get("questions").is_some()]
        });
        assert_eq!((compact, full), ([false; 2], [true; 2]), "{route}");
    }
}

#[test]
fn go_reaches_a_question_or_lab_that_has_no_slide() {
    const FAILOVER: &str = "08-coast-to-coast-failover";
    let folder = tempfile::tempdir().unwrap();
    let room = Room::open(folder.path(), &[]);
    let phone = room.join(1, "");
    room.order(json!({ "design": FAILOVER }));
    let position = room.instructor()["position"].take();
    let answers = json!({ "page_all": { "low": "10", "high": "20" } });
    room.commit(
        &phone,
        json!({ "design": FAILOVER, "groups": false, "answers": answers }),
    );
    for step in [
        json!({ "step": "lab" }),
        json!({ "step": "intervals", "question": "page_all" }),
    ] {
        room.order(json!({ "go": step }));
        let view = room.instructor();
        assert_eq!([&view["at"], &view["position"]], [&step, &position]);
        assert!(!room.request_ok(&phone, "view", None).to_string().contains("18.6"));
    }
    drop(room);

    let room = Room::resume(folder.path(), &[]);
    assert_eq!(room.projector()["intervals"][0]["high"], 20.0);
    assert!(room.request_ok(room.key("projector"), "view", None)["wall"]["board"].is_string());
    room.order(json!({ "reveal": "page_all" }));
    assert_eq!(room.projector()["intervals"][0]["hit"], true);
    room.order(json!({ "hide": "page_all" }));
    assert_eq!(room.phone(&phone)["question"]["closed"], false);
    room.order(json!({ "slide": position }));
    assert_eq!(room.instructor()["at"]["step"], "commit");
    let unknown = json!({ "go": { "step": "intervals", "question": "both" } });
    assert_eq!(room.request(room.key("instructor"), "order", Some(unknown)).0, 422);
}

#[test]
fn there_is_a_design_before_the_first_and_after_the_last() {
    let folder = tempfile::tempdir().unwrap();
    let room = Room::open(folder.path(), &[]);
    let phone = room.join(1, "");
    for slide in ["welcome", "closing"] {
        room.go_in_agenda(slide);
        let view = room.request_ok(&phone, "view", None);
        assert!(view["design"]["folder"] == DESIGN && view["design"]["step"].is_string());
        assert_eq!(view["phone"]["questions"].as_array().unwrap().len(), QUESTIONS.len());
        assert!(room.request_ok(&phone, "view?compact=true", None)["design"].is_null());
        room.request_ok(room.key("instructor"), "board", None);
        room.order(json!({ "go": { "step": "commit" } }));
        assert_eq!(room.instructor()["position"]["slide"], "10/predict-both");
    }
}

#[test]
fn between_designs_the_whole_view_is_of_the_nearest_one() {
    let folder = tempfile::tempdir().unwrap();
    let room = Room::open(folder.path(), &[]);
    let phone = room.join(1, "");
    room.commit(&phone, sheet("10", "20", "", false));
    room.go_in_agenda("closing");
    let own = room.phone(&phone);
    assert_eq!(own["questions"][0]["interval"], "10 to 20 records");
    assert_eq!(
        json!([own["committed"], own["line"], own["letter"]]),
        json!([true, 1, "A"])
    );
    let view = room.instructor();
    assert_eq!(view["lead"]["count"]["answered"], 1);
    assert_eq!(view["wall"]["count"], view["lead"]["count"]);
    assert_eq!(view["lead"]["worksheets"][0]["label"], "A");
    assert_eq!(room.projector()["count"]["answered"], 0);
}

#[test]
fn a_large_room_projects_a_sample_that_includes_both_extremes() {
    let folder = tempfile::tempdir().unwrap();
    let room = Room::open(folder.path(), &[]);
    for number in 1..=81 {
        let (low, high) = (number.to_string(), (number + 1).to_string());
        room.commit(
            &room.join(number, &format!("n{number}n")),
            sheet(&low, &high, "", false),
        );
    }
    room.order(json!({ "names": true }));
    room.order(json!({ "go": { "step": "intervals", "question": "both" } }));
    let board = room.request_ok(room.key("projector"), "view", None)["wall"]["board"].take();
    let (drawn, _) = board.as_str().unwrap().split_once("</figure>").unwrap();
    let rows: Vec<u32> = (1..=81).filter(|n| drawn.contains(&format!("n{n}n"))).collect();
    assert_eq!((rows.len(), rows[0], rows[39]), (40, 1, 81));
    assert!(drawn.contains("Showing an evenly spaced sample of 40 of the 81 intervals"));
}
