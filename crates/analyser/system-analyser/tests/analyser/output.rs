//! Tests the table of components, the charts, the diagrams, and the Markdown and JSON documents.

use super::advice::{advised, without_advice};
use super::{effort, near, small_effort, system};
use pulldown_cmark::{Event, Options, Parser, Tag};
use serde_json::{Value, json};
use system_analyser::{Depth, Page, Review, System};

const ROUTES: &str = include_str!("../systems/routes-diagram.toml");

pub(super) fn document(system: &System) -> Value {
    serde_json::from_str(&advised(system, small_effort(system), 0).json()).unwrap()
}

pub(super) fn number(value: &Value) -> f64 {
    value.as_f64().unwrap_or_else(|| panic!("{value} is not a number"))
}

#[test]
fn the_table_tells_a_hang_from_a_failure() {
    let components = r#"
        [component.web]
        replicas = 2
        concurrency = 10
        price = "$50 a month"
        latency = "20 ms"
        calls = ["ads", "db"]
        [component.ads]
        replicas = 1
        latency = "10 ms"
        [component.db]
        replicas = 1
        latency = "40 ms"
        [call.web.ads]
        optional = true
        [call.web.db]
        share = "25%""#;
    let components = document(&system("99% within 1 s", 100.0, components))["components"].take();
    let [web, ads, db] = [0, 1, 2].map(|i| &components[i]);
    assert_eq!([&web["monthly_cost"], &db["rate"]].map(number), [100.0, 25.0]);
    // Little's law: 100 requests/s hold one of 20 workers for 20 + 10 + 40 / 4 ms each.
    let [low, high] = ["low", "high"].map(|bound| number(&web["utilisation"][bound]));
    assert!(low < 0.2 && 0.2 < high && high - low < 0.02, "{low} to {high}");
    assert_eq!(number(&ads["if_it_fails"]["failed"]), 0.0);
    assert!(number(&ads["if_it_hangs"]["on_time"]["value"]) < 0.15, "{ads}");
    near(number(&db["if_it_fails"]["failed"]), 0.25, 0.1);
    assert_eq!(number(&web["if_it_fails"]["failed"]), 1.0);
}

#[test]
fn a_failing_cache_misses_and_a_failing_consumer_stalls_its_queue() {
    let components = r#"
        [component.web]
        replicas = 2
        latency = "5 ms"
        calls = ["sessions", "jobs"]
        [component.sessions]
        kind = "cache"
        hit_rate = "90%"
        backend = "db"
        [component.db]
        kind = "store"
        latency = "5 ms"
        [component.jobs]
        kind = "queue"
        consumer = "mailer"
        [component.mailer]
        replicas = 2
        latency = "50 ms"
        [fault]
        brief = { component = "mailer", kind = "frozen", duration = "20 s", slo = true }
        long = { component = "mailer", kind = "frozen", duration = "90 s", slo = true }"#;
    let system = system("99% within 1 s", 20.0, components);
    let document = document(&system);
    let of_queue = document["slos"]
        .as_array()
        .unwrap()
        .iter()
        .filter(|slo| slo["queue"] == "jobs");
    // The queue's default latency target is 60 s.
    assert_eq!(
        of_queue.map(|slo| &slo["outcome"]).collect::<Vec<_>>(),
        ["met", "missed"]
    );
    let components = &document["components"];
    assert_eq!(number(&components[1]["if_it_fails"]["failed"]), 0.0);
    assert_eq!(components[4]["if_it_fails"]["affected_queue"], "jobs");
    let mut defaults = system.assumed().iter();
    assert!(defaults.all(|(key, _)| key != "component.mailer.load_balancing"));
}

#[test]
fn series_are_in_base_units_of_the_real_system() {
    let components = "[component.web]\nreplicas = 60\nlatency = \"10 ms\"\n\
        [fault.f]\ncomponent = \"web\"\nkind = \"frozen\"\nduration = \"5 s\"";
    let document = document(&system("99% within 1 s", 20_000.0, components));
    assert!(document["caveats"].to_string().contains("Faults were simulated at 1/"));
    let fault = document["faults"].as_array().unwrap().last().unwrap();
    assert_eq!((&document["schema"], &fault["name"]), (&json!(1), &json!("f")));
    let series = &fault["series"];
    let at = |name: &str, seconds: f64| {
        let mut times = series["time"].as_array().unwrap().iter();
        number(&series[name][times.position(|time| *time == seconds).unwrap()])
    };
    near(at("goodput", -1.0), 20_000.0, 0.1);
    near(at("offered", 2.0), 20_000.0, 0.1);
    assert_eq!(at("goodput", 2.0), 0.0);
    near(at("backlog", 5.0), 100_000.0, 0.1);
    // The median of an exponential distribution is ln 2 times its mean.
    near(at("p50", -1.0), 0.006_93, 0.15);
    assert!(at("p99", 1.0) > 4.0);
    for (name, expected) in [("rate", 20_000.0), ("service_time", 0.01), ("latency", 0.01)] {
        near(number(&series["components"][0][name][0]), expected, 0.2);
    }
}

#[test]
fn recovery_is_not_judged_without_a_healthy_baseline() {
    let components = "[component.web]\nreplicas = 1\nconcurrency = 1\nlatency = \"100 ms\"\n\
        [fault.f]\ncomponent = \"web\"\nkind = \"frozen\"\nduration = \"5 s\"\nslo = true";
    let document = document(&system("99% within 1 s", 20.0, components));
    assert_eq!(document["faults"][0]["name"], "f");
    assert!(document["faults"][0]["recovery"].is_null());
    assert!(document["components"][0]["if_it_hangs"].is_null());
}

#[test]
fn names_stay_text_in_markdown() {
    let names = [
        "<b>x</b> &amp; | y",
        "*a* _b_ ~~c~~ $d$ \\",
        "[a](http://b) ![c]",
        "``` \"]) %%{init}%%",
        "# h",
        "1. item",
        "- item",
    ];
    for name in names {
        let key = toml::Value::from(name);
        let components = format!("[component.web]\nreplicas = 1\nlatency = \"5 ms\"\n[component.{key}]\nkind = \"queue\"\nreplicas = 1\nlatency = \"1 ms\"\nslo = \"99% within 9 s\"\nconsumer = \"sink\"\n[component.sink]\nreplicas = 1\nlatency = \"1 ms\"")
            .replacen("latency", &format!("calls = [{key}]\nlatency"), 1);
        let text = format!("name = {key}\n{}", super::text("99% within 1 s", 20.0, &components));
        let system = system_analyser::read(&text).unwrap();
        let markdown = Review::of(&system, effort(&system).times(0.05), Depth::Quick, |_| {}, |_| {}).markdown();
        let options = Options::ENABLE_TABLES | Options::ENABLE_STRIKETHROUGH | Options::ENABLE_MATH;
        let mut shown = String::new();
        for event in Parser::new_ext(&markdown, options) {
            match event {
                Event::Text(text) => shown += &text,
                Event::End(_) => shown.push('\n'),
                Event::InlineHtml(_) | Event::InlineMath(_) | Event::Start(Tag::Link { .. } | Tag::Strikethrough) => {
                    panic!("{name} became {event:?}")
                }
                _ => {}
            }
        }
        assert!(shown.starts_with(&format!("{name}\n")), "{shown}");
        assert!(shown.contains(&format!("\n{name}\n20/s\n")), "{shown}");
        assert!(shown.contains(&format!("web calls {name}.")), "{shown}");
        let node = shown.lines().find_map(|line| line.strip_prefix("  c1[[\"")).unwrap();
        let (label, _) = node.split_once("<br>").unwrap();
        assert!(
            label.chars().all(|c| c.is_alphanumeric() || " ,/#;%".contains(c)) && !label.contains("%%"),
            "{label}"
        );
    }
}

#[test]
fn diagrams_show_routes_async_calls_and_standbys() {
    let markdown = without_advice(&system_analyser::read(ROUTES).unwrap()).markdown();
    for line in [
        "users -.->|\"for browse and buy\"| c0",
        "users -.->|\"for manage\"| c1",
        "c0 -->|\"step 1\"| c2",
        "c0 -.->|\"step 2, async\"| c3",
        "c0 -.->|\"step 3, for buy\"| c4",
        "c1 --> c2",
        "c0[\"web<br>2 to 8 replicas\"]",
        "c2[(\"db<br>store, 1 replica + 1 standby\")]",
    ] {
        assert!(
            markdown.contains(&format!("\n  {line}\n")),
            "{line} is not in {markdown}"
        );
    }
    let picture = |text: &str| {
        let seen = Page::default().handle(&json!({"look": {"text": text, "width": 480}}).to_string());
        serde_json::from_str::<Value>(&seen).unwrap()["picture"]["svg"].to_string()
    };
    // The second description has an error, so its diagram comes from the draft.
    for svg in [picture(ROUTES), picture(&ROUTES.replace("50/s", "?"))] {
        for text in [
            "Users call web and admin.",
            "web calls db, audit and payment.",
            "+ 1 standby",
            "2 to 8 replicas",
        ] {
            assert!(
                svg.contains(text) && !svg.contains("never called"),
                "{text} is not in {svg}"
            );
        }
    }
    assert!(picture(ROUTES).contains("buy (15%): web, db, audit, payment"));
}

#[test]
#[ignore = "slow: evaluates two large systems"]
fn the_table_agrees_with_a_custom_fault_of_the_duration_that_it_states() {
    for (name, seconds, most_on_time) in [("failing-database", 10.0, 0.01), ("optional-cache", 20.0, 0.35)] {
        let mut system = super::verdicts::fixture(name, "");
        system.faults[0].duration = seconds;
        let document = document(&system);
        assert_eq!(document["outage_duration"], seconds);
        let (cell, fault) = (
            &document["components"][1]["if_it_fails"],
            document["faults"].as_array().unwrap().last().unwrap(),
        );
        for field in ["/failed", "/on_time/value"] {
            let [a, b] = [cell, fault].map(|outage| number(outage.pointer(field).unwrap()));
            assert!((a - b).abs() < 0.08, "{name}{field}: {a} and {b}");
        }
        assert!(number(&cell["on_time"]["value"]) < most_on_time, "{name}: {cell}");
    }
}

#[test]
fn a_name_mentions_nobody_and_a_repeated_fault_is_reported_once() {
    let components = "[component.'@acme/cart#12']\nreplicas = 1\nlatency = '5 ms'\n\
        [fault.hang]\ncomponent = '@acme/cart#12'\nkind = 'frozen'\nduration = '10 s'";
    let markdown = without_advice(&system("99% within 1 s", 20.0, components)).markdown();
    let prose: String = markdown.split("```").step_by(2).collect();
    assert!(
        prose.contains("acme/cart") && !prose.contains("@acme") && !prose.contains("#12"),
        "{prose}"
    );
    assert!(
        prose.contains("See your fault “hang”.") && !prose.contains("Correlated"),
        "{prose}"
    );
}
