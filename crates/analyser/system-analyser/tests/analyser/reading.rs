//! Tests that a description either parses or gives an error with a line number.

use super::text;
use proptest::prelude::*;
use system_analyser::description::ServiceTime;
use system_analyser::{EXAMPLES, Effort, Report, format, read};

const WEB: &str = "[component.web]\nreplicas = 2\nlatency = { p50 = \"5 ms\", p99 = \"9 ms\" }\n";

#[test]
fn errors_give_their_line() {
    let db = WEB.replace("web", "db");
    for (components, line, says) in [
        (format!("{WEB}concurency = 4"), 7, "did you mean “concurrency”?"),
        (
            format!("{WEB}hit_rate = \"9 %\""),
            7,
            "only to a component whose `kind` is “cache”",
        ),
        (WEB.replace("\"5 ms\"", "5"), 6, "“5” has no unit"),
        (WEB.replace("\"5 ms\"", "5 ms"), 6, "put quotation marks around"),
        (WEB.replace("\"5 ms\"", "“5 ms”"), 6, "straight quotation marks"),
        (WEB.replace("= 2", "= 2,000 # all"), 5, "write `2,000` as 2000"),
        (WEB.replace("= 2", "= 2,5"), 5, "`2,5` as 2.5"),
        (WEB.replace("\"5 ms\"", "5,000 ms"), 6, "put quotation marks around"),
        (WEB.replace("9 ms", "3 ms"), 6, "cannot be less than p50"),
        (WEB.replace("replicas = 2\n", ""), 4, "How many replicas does it have?"),
        (WEB.replace('2', "0"), 5, "between 1 and 100,000"),
        (format!("{WEB}calls = [\n\"bd\"]\n{db}"), 8, "expected one of: web, db"),
        (format!("{WEB}{db}"), 7, "no request reaches “db”"),
        (
            format!("{WEB}calls = \"db\"\n{db}calls = \"web\""),
            4,
            "circular dependency “web” → “db” → “web”",
        ),
        (
            format!("{WEB}calls = \"db\"\n{db}[call.db.web]\nattempts = 2"),
            11,
            "“db” is not valid here",
        ),
        (
            format!("{WEB}calls = \"db\"\n{db}[call.web.web]\nattempts = 2"),
            11,
            "“web” does not call “web”",
        ),
        (
            format!("{WEB}calls = \"db\"\n{db}[call.web.db]\ncount = 100\nfan_out = 100"),
            8,
            "the simulator's limit is 5,000",
        ),
        (
            format!("{WEB}price = \"1 $ a month\"\ncalls = \"db\"\n{db}price = \"1 € a month\""),
            12,
            "one currency",
        ),
        (WEB.replace("web", "\"a\\u001b[2J\""), 4, "one line of"),
        (format!("{WEB}```"), 7, "Markdown code fence"),
        (String::new(), 1, "Which components does the system have?"),
    ] {
        let mistake = read(&text("99 % within 1 s", 100.0, &components)).unwrap_err();
        assert!(
            mistake.line == line && mistake.what.contains(says),
            "{components}\n{mistake}"
        );
    }
}

#[test]
fn valid_values_get_no_advice_on_commas_or_quotation_marks() {
    for broken in [
        r#"latency = { p50 = "5 ms", p99 = "p = 2,000, or so" ]"#,
        r#"autoscale = { max = 30 target = "60%" }"#,
        r#"autoscale = { max = 30,target = "60%""#,
        r#"calls = [{ a = "x" b = "y", n = 2 }]"#,
    ] {
        let mistake = read(&text("99 % within 1 s", 100.0, &format!("{WEB}{broken}"))).unwrap_err();
        assert!(
            mistake.line == 7 && !mistake.what.contains("quotation marks"),
            "{broken}\n{mistake}"
        );
    }
}

#[test]
fn at_most_fifty_components() {
    let chain = |count: usize| {
        let component = |i: usize| {
            WEB.replace("web", &format!("p{i}"))
                + &if i + 1 < count {
                    format!("calls = \"p{}\"\n", i + 1)
                } else {
                    String::new()
                }
        };
        read(&text(
            "99 % within 1 s",
            1.0,
            &(0..count).map(component).collect::<String>(),
        ))
    };
    assert_eq!(chain(50).unwrap().components.len(), 50);
    assert!(
        chain(51)
            .unwrap_err()
            .what
            .contains("there are 51, but the limit is 50")
    );
}

#[test]
fn names_are_preserved_verbatim() {
    let name = "<b>\"購物車\" & co.</b>";
    let system = read(&text("99 % within 1 s", 1.0, &WEB.replace("web", &format!("'{name}'")))).unwrap();
    let sections = Report::of(&system, Effort::of(&system, 1).times(0.01)).sections();
    assert!(sections[1].findings[0].text.starts_with(&format!("Users call {name}.")));
}

#[test]
fn line_endings_and_unicode_spaces_do_not_matter() {
    let (_, clean) = EXAMPLES[0];
    for other in [
        clean.replace('\n', "\r\n"),
        format!("\u{feff}{clean}"),
        clean.replace(" = ", "\u{a0}=\t"),
    ] {
        assert_eq!(read(&other), read(clean));
    }
}

#[test]
fn hints_suggest_the_key_with_the_same_meaning() {
    for (components, hint) in [
        (WEB.replace("p50", "median"), "did you mean “p50”?"),
        (WEB.replace("p99", "p98"), "expected one of: p50"),
        (WEB.replace("p99", "p99.9"), "p999 for p99.9"),
        (WEB.replace("replicas", "pods"), "did you mean “replicas”?"),
        (format!("{WEB}[call.users.web]\nretries = 1"), "attempts = retries + 1"),
        (format!("{WEB}autoscale = true"), "autoscale = { target = "),
        (
            format!("{WEB}circuit_breaker = true"),
            "put it under [call.CALLER.CALLEE]",
        ),
        (format!("{WEB}retries = 2"), "put it under [call.CALLER.CALLEE]"),
        (format!("{WEB}max_connections = 10"), "did you mean “concurrency”?"),
        (
            format!("{WEB}ttl = '5 s'"),
            "include its effect in the cache's `hit_rate`",
        ),
        (format!("{WEB}kind = 'database'"), "did you mean “store”?"),
        (WEB.replace("[component.", "[services."), "did you mean “component”?"),
    ] {
        let error = read(&text("p99 < 1s", 100.0, &components)).unwrap_err();
        assert!(error.what.contains(hint), "{error}");
    }
    for (source, format) in [("# Shop\nslo: 99 % within 500 ms", "YAML"), ("{\n\"load\": 1}", "JSON")] {
        let error = read(source).unwrap_err();
        assert!(
            error.what.contains(format) && error.what.contains("must be TOML"),
            "{error}"
        );
    }
}

#[test]
fn an_incomplete_service_time_is_fitted_and_listed_as_an_assumption() {
    let with = |service_time: &str| {
        read(&text(
            "p99 < 1s",
            1.0,
            &format!("[component.web]\nreplicas = 1\nlatency = {service_time}"),
        ))
    };
    for (service_time, key, assumed) in [
        ("'250ms'", "mean", 0.25),
        ("{ p50 = '10 ms' }", "p99", 0.04),
        ("{ p99 = '100 ms' }", "p50", 0.025),
        ("{ p95 = '100 ms' }", "p50", 0.038),
        ("{ p95 = '100 ms', p99 = '150 ms' }", "p50", 0.038),
        ("{ mean = '20 ms', p99 = '100 ms' }", "p50", 0.014),
        ("{ mean = '20 ms', p50 = '14 ms' }", "p99", 0.1),
    ] {
        let system = with(service_time).unwrap();
        let assumption = (format!("component.web.latency.{key}"), format::span(assumed));
        assert!(
            system.assumed.contains(&assumption),
            "{service_time}: {:?}",
            system.assumed
        );
    }
    assert_eq!(
        with("'250ms'").unwrap().components[0].service_time,
        ServiceTime::Mean(0.25)
    );
    let fitted = with("{ mean = '20 ms', p99 = '100 ms' }").unwrap().components[0]
        .service_time
        .quantiles();
    let mean = (0..10_000)
        .map(|i| fitted.at((f64::from(i) + 0.5) / 1e4).as_ms())
        .sum::<f64>()
        / 1e4;
    super::near(mean, 20.0, 0.01);
    super::near(fitted.at(0.99).as_ms(), 100.0, 0.01);
    for (service_time, message) in [
        ("{ mean = '1 ms', p99 = '1 s' }", "cannot fit"),
        ("{ mean = '9 ms', p99 = '5 ms' }", "cannot fit"),
        ("{ mean = '2 ms', p50 = '1 ms', p99 = '9 ms' }", "remove `mean`"),
        ("{}", "give a percentile or a mean"),
    ] {
        assert!(with(service_time).unwrap_err().what.contains(message), "{service_time}");
    }
}

proptest! {
    #![proptest_config(test_support::cases(150))]

    #[test]
    fn printed_values_parse_back(power in -3.0..5.0) {
        let value = libm::pow(10.0, power);
        super::near(quantity::seconds(&format::span(value)).unwrap(), value, 0.05);
        super::near(quantity::seconds(&format::given(value)).unwrap(), value, 5e-6);
        super::near(quantity::per_second(&format::request_rate(value)).unwrap(), value, 5e-3);
        super::near(quantity::fraction(&format::share(value / 1e5)).unwrap(), value / 1e5, 0.05);
        let price = format!("{} a month", format::money(value, "$"));
        super::near(quantity::Price::parse(&price, quantity::Billing::Month).unwrap().amount, value, 5e-3);
    }

    #[test]
    #[ignore = "slow: tries many random inputs"]
    fn mutated_examples_are_rejected_or_analysed(which in 0..EXAMPLES.len(), at in 0..400_usize, number in "(0|1|7|0\\.01|100|99999)", is_cut: bool) {
        let mut lines: Vec<String> = EXAMPLES[which].1.lines().filter(|line| !line.is_empty() && !line.starts_with('#')).map(String::from).collect();
        let at = at % lines.len();
        match lines[at].rfind(|c: char| c.is_ascii_digit()).filter(|_| !is_cut) {
            Some(end) => {
                let begin = lines[at][..end].trim_end_matches(|c: char| c.is_ascii_digit() || c == '.').len();
                lines[at].replace_range(begin..=end, &number);
            }
            None => lines[at].clear(),
        }
        match read(&lines.join("\n")) {
            Err(mistake) => prop_assert!((1..=lines.len()).contains(&mistake.line)),
            Ok(system) => {
                let said = format!("{:?}", Report::of(&system, Effort::of(&system, 1).times(0.002)).sections());
                prop_assert!(!said.contains("NaN") && !said.contains(" inf"), "{said}");
            }
        }
    }
}

#[test]
fn nearly_endless_cycles_are_rejected() {
    let cache = "[component.web]\nkind = \"cache\"\nhit_rate = \"90 %\"\nbackend = \"web\"";
    let db = WEB.replace("web", "db");
    for components in [
        cache.into(),
        format!("{WEB}calls = \"web\"\n[call.web.web]\nshare = \"99.999 %\""),
        format!(
            "{WEB}calls = [\"web\", \"db\"]\n{db}calls = \"web\"\n[call.web.web]\nshare = \"50 %\"\n[call.web.db]\nshare = \"50 %\""
        ),
    ] {
        let mistake = read(&text("99 % within 1 s", 0.01, &components)).unwrap_err();
        assert!(
            mistake.what.contains("loop forever in the circular dependency"),
            "{mistake}"
        );
    }
}

#[test]
fn a_key_of_another_kind_of_component_leads_to_its_counterpart() {
    for (kind, key, advice) in [
        ("queue", "calls", "processes a queue's items with `consumer`"),
        ("queue", "depends_on", "with `consumer`"),
        ("queue", "consumers", "did you mean “consumer”"),
        ("queue", "partitions", "depends on its `consumer`"),
        ("cache", "calls", "on a miss with `backend`"),
        ("store", "backend", "in `calls`"),
        ("service", "hit_rate", "set `kind`"),
        ("third party", "replicas", "by its `concurrency`"),
    ] {
        let component = format!("[component.a]\nkind = '{kind}'\n{key} = 'b'");
        let error = system_analyser::read(&super::text("99% within 1 s", 1.0, &component)).unwrap_err();
        assert!(error.to_string().contains(advice), "{error}");
    }
}
