use super::*;
use serde_json::{Value, json};

#[test]
fn the_timers_pass_the_shared_cases() {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/timer-cases.json");
    let mut table: Value = serde_json::from_str(&std::fs::read_to_string(path).unwrap()).unwrap();
    let deck = Deck::new(serde_json::from_value(table["manifest"].take()).unwrap()).unwrap();
    for (name, steps) in table["cases"].as_object().unwrap() {
        let mut stage = Stage { position: deck.start_of("day"), ..Stage::default() };
        stage.run_clock(false, &deck, 0);
        for step in steps.as_array().unwrap() {
            let now = MINUTE_MS * step["at"].as_i64().unwrap();
            if let Some(command) = step.get("command") {
                stage = stage.apply(Command::deserialize(command).unwrap(), &deck, now).unwrap();
            }
            let found = json!({
                "left": stage.clock().map(|clock| clock.left(now) / MINUTE_MS),
                "runs": stage.clock().map(Clock::runs),
                "began": stage.began.get(&stage.position.show).map(|began| began / MINUTE_MS),
            });
            assert_eq!(found, step["expect"], "{name}: {step}");
        }
    }
}
