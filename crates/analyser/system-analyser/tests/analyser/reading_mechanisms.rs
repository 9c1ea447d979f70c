//! Tests how routes, overload controls and load faults are read, validated and varied.

use system_analyser::description::{CircuitBreaker, FaultKind, FaultTarget, ServiceTime, Step};
use system_analyser::parameters::Tunable;
use system_analyser::{DescriptionError, System, read};

/// A description in which `web` calls `db`, with more keys for `web` and more tables at the end.
fn with(web: &str, tables: &str) -> Result<System, DescriptionError> {
    read(&format!(
        "slo = '99% within 1 s'\nload.rate = '100/s'\n\
         [component.web]\nreplicas = 2\nlatency = '5 ms'\ncalls = ['db']\n{web}\n\
         [component.db]\nkind = 'store'\nlatency = '2 ms'\n{tables}"
    ))
}

const ROUTES: &str = "[call.web.db]\ntimeout = '1 s'\nattempts = 2\npool = 5\n\
    [route.a]\nshare = '75%'\n[route.a.call.web.db]\ncount = 6\nattempts = 3\n\
    [route.b]\nshare = '25%'\nslo = '95% within 2 s'\nentry = 'db'\n[route.b.component.db]\nlatency = '8 ms'\n";

#[test]
fn a_route_overrides_only_what_it_names() {
    let system = with("", ROUTES).unwrap();
    let [a, b] = &system.routes[..] else { panic!() };
    super::near(system.slo.share, 0.98, 1e-9);
    assert_eq!((system.slo.within, a.slo.within, a.share), (2.0, 1.0, 0.75));
    let [Step { calls, .. }] = &a.handlers[0].steps[..] else {
        panic!()
    };
    let call = &system.calls[calls[0]];
    assert_eq!(
        (call.route, call.count, call.attempts, call.timeout),
        (Some(0), 6.0, 3.0, 1.0)
    );
    assert_eq!(call.pool, system.calls[1].pool);
    assert_eq!((system.only(a).entry(), system.only(b).entry()), (0, 1));
    assert_eq!(
        [&a.handlers[1].service_time, &b.handlers[1].service_time],
        [&ServiceTime::Mean(0.002), &ServiceTime::Mean(0.008)]
    );
}

#[test]
fn routes_can_supply_the_rate_the_slo_and_the_latency() {
    let text = "[component.web]\nreplicas = 1\n\
        [route.a]\nrate = '30/s'\nslo = 'p99 < 1s'\ncomponent.web.latency = '1 ms'\n\
        [route.b]\nrate = '10/s'\nslo = 'p99 < 1s'\n";
    let system = read(&format!("{text}component.web.latency = '2 ms'")).unwrap();
    assert_eq!((system.load.per_s, system.routes[1].share), (40.0, 0.25));
    assert!(
        read(text)
            .unwrap_err()
            .what
            .contains("What is its service time on route “b”?")
    );
}

#[test]
fn routes_follow_a_varied_parameter_unless_they_override_it() {
    let system = with("", ROUTES).unwrap();
    let changes = [
        ("call.web.db.timeout", 4.0),
        ("call.web.db.attempts", 5.0),
        ("component.db.latency.mean", 0.5),
    ];
    let varied = changes
        .iter()
        .fold(system.clone(), |system, (key, value)| system.with(key, *value));
    let own = varied.calls.last().unwrap();
    assert_eq!((own.timeout, own.attempts), (4.0, 3.0));
    let latencies: Vec<_> = varied
        .routes
        .iter()
        .map(|route| route.handlers[1].service_time.clone())
        .collect();
    assert_eq!(latencies, [ServiceTime::Mean(0.5), ServiceTime::Mean(0.008)]);
    let mut of_routes: Vec<String> = system.parameters().into_iter().map(|parameter| parameter.key).collect();
    of_routes.retain(|key| key.starts_with("route."));
    assert_eq!(
        of_routes,
        [
            "route.b.component.db.latency.mean",
            "route.a.call.web.db.attempts",
            "route.a.call.web.db.count"
        ]
    );
}

#[test]
fn defaults_of_controls_are_listed_and_can_be_varied() {
    let web = "rate_limit = '50/s'\nautoscale = { target = '60%', max = 9 }";
    let system = with(
        web,
        "standbys = 1\nfailover_time = '9 s'\n[call.web.db]\ncircuit_breaker = true",
    )
    .unwrap();
    let breaker = CircuitBreaker { error_rate: 0.5, min_calls: 20.0, window: 10.0, open_for: 5.0 };
    assert_eq!(system.calls[1].breaker, Some(breaker));
    for (key, value) in [
        ("component.web.burst", 50.0),
        ("component.web.autoscale.delay", 60.0),
        ("component.db.replicas", 1.0),
        ("call.web.db.circuit_breaker.open_for", 5.0),
    ] {
        let parameter = system
            .parameters()
            .into_iter()
            .find(|parameter| parameter.key == key)
            .unwrap();
        assert!(parameter.value == value && parameter.is_assumed(&system), "{key}");
    }
}

#[test]
fn a_load_fault_is_a_multiple_of_its_routes_peak() {
    let faults = "[fault.x]\nkind = 'ramp'\nroute = 'b'\nrate = '100/s'\n[fault.y]\nkind = 'overload'\nfactor = 2";
    let system = with("", &format!("{ROUTES}{faults}")).unwrap();
    let read: Vec<_> = system
        .faults
        .iter()
        .map(|fault| (fault.target, fault.kind, fault.duration))
        .collect();
    let expected = [
        (FaultTarget::Load { route: Some(1) }, FaultKind::Ramp(4.0), 20.0),
        (FaultTarget::Load { route: None }, FaultKind::Spike(2.0), 600.0),
    ];
    assert_eq!(read, expected);
}

#[test]
fn senseless_component_settings_are_rejected() {
    for (web, message) in [
        ("burst = 5", "add `rate_limit`"),
        ("failover_time = '5 s'", "no standby to fail over to"),
        ("standbys = 1", "How long after a replica fails"),
        ("autoscale = { target = '60%', max = 1 }", "between `replicas` and"),
        (
            "autoscale = { metric = 'rate', target = '60%', max = 3 }",
            "autoscale.target",
        ),
        (
            "autoscale = { target = '60%', max = 3, min = 1 }",
            "the component's `replicas`",
        ),
        (
            "standbys = 1\nfailover_time = '5 s'\nautoscale = { target = '60%', max = 3 }",
            "but not both",
        ),
    ] {
        let error = with(web, "").unwrap_err();
        assert!(error.what.contains(message), "{web}: {error}");
    }
}

#[test]
fn senseless_calls_routes_and_faults_are_rejected() {
    for (tables, message) in [
        ("autoscale = { target = '60%', max = 3 }", "whose `kind` is “service”"),
        ("[call.web.db]\npool_timeout = '0 s'", "no connection pool"),
        ("[call.web.db]\nparallelism = 3", "add `count`"),
        ("[call.web.db]\ncircuit_breaker = 5", "must be true, false"),
        ("[call.users.web]\npool = 3", "only to calls made by a service"),
        ("[route.a]\nshare = '50%'\n[route.b]\nshare = '30%'", "add up to 80%"),
        ("[route.a]\nshare = '50%'\n[route.b]\nrate = '50/s'", "do not mix"),
        ("[route.a]\nrate = '50/s'", "rates add up to 50/s"),
        ("[route.a.call.web.db]\npool = 3", "move it to [call.web.db]"),
        ("[route.a.component.web]\nreplicas = 3", "a route can override only"),
        (
            "[route.a.component.web]\ncalls = []",
            "no request reaches “db” on any route",
        ),
        (
            "[route.a.component.db]\ncalls = ['web']",
            "on route “a”, a request could loop forever",
        ),
        (
            &format!("{ROUTES}[route.b.component.web]"),
            "no request on this route reaches “web”",
        ),
        (&format!("{ROUTES}[route.b.call.web.db]"), "never made on this route"),
        (
            "[route.a.component.web]\ncalls = [{ any = ['db'] }]\n[call.web.db]\nasync = true",
            "cannot be async",
        ),
        ("[fault.f]\nkind = 'spike'", "How many times the peak"),
        (
            "[fault.f]\nkind = 'spike'\nrate = '50/s'",
            "times the peak rate of 100/s",
        ),
        ("[fault.f]\nkind = 'spike'\nrate = '500/s'\nfactor = 2", "not both"),
        (
            "[fault.f]\nkind = 'spike'\nfactor = 2\ncomponent = 'web'",
            "does not apply to a “spike” fault",
        ),
        ("[fault.f]\nkind = 'spike'\nfactor = 2\nroute = 'a'", "has no routes"),
        (
            "[fault.f]\nkind = 'slow'\ncomponent = 'db'\nlatency = '1 s'",
            "does not apply to a “slow” fault",
        ),
        ("[fault.f]\nkind = 'cold'\ncomponent = 'db'", "only a cache can be cold"),
        ("[fault.f]\nkind = 'down'\nshared = 'zone'", "no shared dependencies"),
        (
            "[shared.zone]\n[fault.f]\nkind = 'down'\nshared = 'zone'\ncomponent = 'db'",
            "remove one",
        ),
    ] {
        let error = with("", tables).unwrap_err();
        assert!(error.what.contains(message), "{tables}: {error}");
    }
}

#[test]
fn at_most_fifty_routes() {
    let routes = |count: usize| {
        (0..count)
            .map(|i| format!("[route.r{i}]\nshare = '2%'\n"))
            .collect::<Vec<_>>()
            .concat()
    };
    assert_eq!(with("", &routes(50)).unwrap().routes.len(), 50);
    assert!(with("", &routes(51)).unwrap_err().what.contains("the limit is 50"));
}

#[test]
fn a_default_is_listed_only_if_some_route_uses_it() {
    let routes = "[route.a]\nshare = '50%'\ncall.web.db.timeout = '1 s'\n[route.b]\nshare = '50%'\n";
    for (b, expected) in [
        ("", true),
        ("call.web.db.count = 2", true),
        ("call.web.db.timeout = '2 s'", false),
        ("entry = 'db'", false),
    ] {
        let system = with("", &format!("{routes}{b}")).unwrap();
        let is_listed = system.assumed().iter().any(|(key, _)| key == "call.web.db.timeout");
        assert_eq!(is_listed, expected, "{b}");
    }
}
