use super::*;
use judge::example::{Example, Kind};
use sim::{ms, secs, us};

fn decide(age: u64, result: &str) -> Event {
    let call = Call::new("decide").time("age", secs(age));
    Event::decision(
        secs(age),
        call.input("a", 1).input("b", 2).input("c", 3).returns(result),
    )
}

fn story(events: impl IntoIterator<Item = Event>) -> Story {
    let mut story = Story::new(["worker", "idle", "provider"]);
    events.into_iter().for_each(|event| story.push(event));
    story
}

fn render(story: Story) -> Option<Example> {
    Draft::story("Order 7 was lost", story).render(1, true)
}

fn lines(story: Story) -> Vec<String> {
    let example = render(story).unwrap();
    let line = |(margin, text): (String, &str)| format!("{margin}{text}").trim().replace('\u{202f}', " ");
    example.lines().into_iter().map(line).collect()
}

#[test]
fn a_loop_keeps_its_first_and_last_inputs() {
    assert_eq!(
        lines(story((1..=14).map(|age| decide(age, "Wait")))),
        [
            "1 s  > decide(age: 1 s, a: 1, b: 2, c: 3) → Wait",
            "⋮ this repeats 12 more times",
            "14 s  > decide(age: 14 s, rest unchanged) → Wait",
        ]
    );
}

#[test]
fn a_loop_of_several_steps_is_folded_as_a_whole() {
    let events = (1..=10).map(|age| decide(age, ["Wait", "Search"][age as usize % 2]));
    let lines = lines(story(events));
    assert_eq!(lines.len(), 5, "{lines:#?}");
    assert_eq!(lines[2], "⋮ these 2 steps repeat 3 more times");
}

#[test]
fn folding_never_drops_an_event_that_differs() {
    for odd_one in [
        Event::fault(secs(5), "the worker stops"),
        decide(5, "Cancel"),
        decide(5, "Wait").then("late"),
    ] {
        let mut story = story((1..=12).map(|age| decide(age, "Wait")));
        story.push(odd_one.clone());
        assert!(story.folded().contains(&odd_one));
        assert_eq!(story.rows(), 7);
    }
}

#[test]
fn a_story_that_stays_long_is_left_out() {
    let distinct = |count: usize| story((0..count as u64).map(|index| Event::new(secs(index), index.to_string())));
    assert!(render(distinct(MAX_EVENTS)).is_some());
    assert!(render(distinct(MAX_EVENTS + 1)).is_none());
}

#[test]
fn events_are_shown_in_order_of_time_from_the_origin() {
    let events = [Event::failure(ms(12_340), "lost"), Event::fault(secs(8), "down")];
    let story = story(events).starting_at(secs(10)).in_seconds(1);
    assert_eq!(lines(story), ["−2.0 s  ! down", "2.3 s  ✗ lost"]);
}

#[test]
fn the_diagram_has_only_the_lanes_in_use_and_escapes_its_text() {
    let example = render(story([Event::new(secs(1), "<b>")
        .on("worker")
        .message("worker", "provider")]))
    .unwrap();
    assert_eq!((example.kind, example.drawings.len()), (Kind::Story, 3));
    for drawing in &example.drawings {
        assert!(drawing.svg.contains(">provider<") && !drawing.svg.contains(">idle<"));
        assert!(drawing.svg.contains("&lt;b&gt;"));
    }
}

#[test]
fn the_basis_names_the_run_and_counts_its_cases() {
    let basis = |count, fails_alone| {
        let draft = Draft::story("Lost", Story::default()).among(count, "orders");
        draft.render(4, fails_alone).unwrap().basis
    };
    assert_eq!(basis(1_450, true), "one of 1,450 such orders with seed 4");
    assert_eq!(
        basis(1, false),
        "the only such case with seed 4, the worst run; none misses the limit alone"
    );
}

#[test]
fn durations_use_the_units_that_suit_them() {
    let times = [
        Time::ZERO,
        us(2_500),
        ms(250),
        ms(1_250),
        secs(100),
        secs(250),
        secs(86_399),
        secs(86_400),
    ];
    assert_eq!(
        times.map(|time| duration(time).replace('\u{202f}', " ")),
        [
            "0 s",
            "2.5 ms",
            "250 ms",
            "1.25 s",
            "100 s",
            "4 min 10 s",
            "23 h 59 min",
            "24 h"
        ]
    );
}
