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
    let board = view("projector")["wall"]["board"].to_string();
    assert!(board.contains("The simulated result is") && board.contains("&lt;script"));
    assert!(room.projector().get("board").is_none());
    room.commit(&latecomer, sheet("1", "2", "", false));
    assert_eq!(view("instructor")["lead"]["late"]["sheets"], 1);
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
