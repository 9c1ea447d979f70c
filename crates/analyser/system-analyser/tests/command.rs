//! End-to-end tests of the `cargo learn system` executable.

use std::fs;
use std::path::Path;
use std::process::Command;

/// Returns the exit code and the combined output.
fn system(folder: &Path, words: &[&str]) -> (i32, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_system-analyser"));
    let done = command.arg("system").args(words).current_dir(folder).output().unwrap();
    (
        done.status.code().unwrap(),
        String::from_utf8([done.stdout, done.stderr].concat()).unwrap(),
    )
}

#[test]
fn new_never_overwrites_a_file() {
    let folder = tempfile::tempdir().unwrap();
    let (code, said) = system(folder.path(), &[]);
    assert!(
        code == 2 && said.contains("cargo learn system --new my-system.toml"),
        "{said}"
    );
    assert_eq!(system(folder.path(), &["--new", "--like", "feed"]).0, 0);
    let (code, said) = system(folder.path(), &["--new"]);
    assert!(code == 2 && said.contains("already exists"), "{said}");
    assert!(
        fs::read_to_string(folder.path().join("my-system.toml"))
            .unwrap()
            .contains("name = \"Feed\"")
    );
    assert!(
        system(folder.path(), &["--assumed"])
            .1
            .contains("component.posts.concurrency: 32\n")
    );
}

#[test]
fn a_utf16_file_is_analysed_and_errors_name_their_line() {
    let folder = tempfile::tempdir().unwrap();
    let text = "\u{feff}slo = \"99 % within 1 s\"\r\n[load]\r\nrate = \"1 per second\"\r\n[component.\"café\"]\r\nkind = \"third party\"\r\nlatency = { mean = \"9 ms\" }\r\n";
    let save = |text: &str| {
        fs::write(
            folder.path().join("a.toml"),
            text.encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<_>>(),
        )
        .unwrap()
    };
    save(text);
    let (code, said) = system(folder.path(), &["a.toml"]);
    let heads: Vec<&str> = said
        .lines()
        .filter(|line| line.starts_with(|c: char| c.is_ascii_digit()))
        .filter_map(|line| line.split(' ').nth(1))
        .collect();
    assert_eq!(
        heads,
        ["SLO", "path", "cost", "latency", "faults", "availability", "crossover"]
    );
    assert_eq!(said.matches("Best change").count(), 1, "{said}");
    assert!(
        code == 0 && said.contains("Users call café.") && said.contains("→ MET"),
        "{said}"
    );
    save(&text.replace("9 ms", "9"));
    let (code, said) = system(folder.path(), &["a.toml"]);
    assert!(
        code == 2 && said.contains("a.toml:6: component.café.latency.mean: “9” has no unit"),
        "{said}"
    );
}

/// Writes a lightly loaded service with exponentially distributed latency.
fn write_description(folder: &Path, file: &str, slo: &str, latency: &str) {
    let text =
        format!("slo = \"{slo}\"\n[load]\nrate = \"1/s\"\n[component.web]\nreplicas = 2\nlatency = \"{latency}\"\n");
    fs::write(folder.join(file), text).unwrap();
}

/// Runs `--check`, and expects an exit code, a message on stderr and the last outcome in the document.
#[track_caller]
fn assert_check(folder: &Path, files: &[&str], code: i32, message: &str, outcome: &str) {
    let output = Command::new(env!("CARGO_BIN_EXE_system-analyser"))
        .args(["system", "--quick", "--check", "--format", "json"])
        .args(files)
        .current_dir(folder)
        .output()
        .unwrap();
    let stderr = String::from_utf8(output.stderr).unwrap();
    assert!(
        output.status.code() == Some(code) && stderr.contains(message),
        "{files:?}: {stderr}"
    );
    let document: serde_json::Value = serde_json::from_slice(&output.stdout).unwrap();
    let checked = document.pointer("/systems/1").unwrap_or(&document);
    assert_eq!(
        checked["slos"].as_array().unwrap().last().unwrap()["outcome"],
        outcome,
        "{files:?}"
    );
    assert!(!document.to_string().contains("\"crossover\""));
}

#[test]
fn check_sets_the_exit_code_and_leaves_stdout_to_the_document() {
    let folder = tempfile::tempdir().unwrap();
    write_description(folder.path(), "met.toml", "99% within 1 s", "10 ms");
    write_description(folder.path(), "missed.toml", "99% within 1 s", "500 ms");
    for (files, code, message, outcome) in [
        (&["met.toml"][..], 0, "check passed", "met"),
        (&["missed.toml"], 1, "SLO missed: 99% within 1", "missed"),
        (&["met.toml", "--against", "missed.toml"], 1, "SLO missed", "missed"),
        (&["missed.toml", "--against", "met.toml"], 0, "check passed", "met"),
    ] {
        assert_check(folder.path(), files, code, message, outcome);
    }
    assert_eq!(system(folder.path(), &["missed.toml", "--quick"]).0, 0);
    assert_eq!(system(folder.path(), &["absent.toml", "--check"]).0, 2);
}

#[test]
fn check_passes_a_result_that_is_too_close_to_call() {
    let folder = tempfile::tempdir().unwrap();
    // Exactly 1 − 1/e of exponentially distributed times are within the mean. A close result is run for longer, which
    // takes far fewer requests in a fault than in steady state.
    let text = "slo = '99% within 1 s'\nload.rate = '20/s'\ncomponent.web = { replicas = 2, latency = '10 ms' }\n\
        fault.f = { component = 'web', kind = 'slow', factor = 2, slo = '63.21% within 20 ms' }";
    fs::write(folder.path().join("close.toml"), text).unwrap();
    assert_check(folder.path(), &["close.toml"], 0, "too close to call", "too_close");
}

#[test]
fn a_link_uses_the_recorded_address() {
    let folder = tempfile::tempdir().unwrap();
    for (name, text) in [
        ("my-system.toml", ""),
        (".dsr/release", ""),
        ("target/book.address", "127.0.0.1:3001"),
    ] {
        let path = folder.path().join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, text).unwrap();
    }
    let (_, link) = system(folder.path(), &["--link"]);
    assert!(link.starts_with("http://127.0.0.1:3001/own-system.html#"), "{link}");
}

#[test]
fn a_link_carries_the_description() {
    use base64::Engine;
    let folder = tempfile::tempdir().unwrap();
    let text = "name = \"倉庫\"\n";
    fs::write(folder.path().join("my-system.toml"), text).unwrap();
    for (flag, book) in [
        ("--link", "http://127.0.0.1:3000"),
        ("--link=https://example.org", "https://example.org"),
        (
            "--link=https://example.org/book/method.html#top",
            "https://example.org/book",
        ),
    ] {
        let (_, link) = system(folder.path(), &[flag]);
        let data = link
            .trim_end()
            .strip_prefix(&format!("{book}/own-system.html#system=1."))
            .unwrap();
        let bytes = base64::engine::general_purpose::URL_SAFE_NO_PAD.decode(data).unwrap();
        assert_eq!(
            miniz_oxide::inflate::decompress_to_vec_zlib(&bytes).unwrap(),
            text.as_bytes()
        );
    }
    assert_eq!(system(folder.path(), &["--link=example.org"]).0, 2);
}

#[test]
fn check_fails_if_the_system_stays_down_unless_every_risk_is_accepted() {
    let folder = tempfile::tempdir().unwrap();
    let text = format!(
        "availability = '99%'\n{}",
        include_str!("../src/examples/retry-storm.toml")
    );
    let check = |accepted: &str| {
        fs::write(
            folder.path().join("my-system.toml"),
            format!("{text}[accepted_risks]\n{accepted}"),
        )
        .unwrap();
        system(folder.path(), &["--quick", "--check"])
    };
    let (code, said) = check("network-outage = 'We restart it'");
    assert!(
        code == 1 && said.contains("could not be verified: 99% (availability)"),
        "{said}"
    );
    let entries = said.lines().filter_map(|line| {
        Some(
            line.split_once("this risk, add ")?
                .1
                .replace("under [accepted_risks]", "\n"),
        )
    });
    let others: String = entries.collect();
    assert!(
        others.contains("\"web:frozen\" = ") && !others.contains("network-outage"),
        "{said}"
    );
    let (code, said) = check(&format!("{others}network-outage = 'We restart it'\ntypo = 'x'"));
    assert!(
        code == 0 && said.contains("“typo” under [accepted_risks] is not a risk"),
        "{said}"
    );
}

#[test]
fn check_covers_only_the_fault_that_was_run() {
    let folder = tempfile::tempdir().unwrap();
    let fault = |name: &str, kind: &str| {
        format!("[fault.{name}]\ncomponent = \"web\"\n{kind}\nduration = \"5 s\"\nslo = \"90% within 1 s\"\n")
    };
    let text = "slo = \"99% within 1 s\"\n[load]\nrate = \"20 per second\"\n[component.web]\nreplicas = 2\nlatency = { mean = \"5 ms\" }\n";
    let faults = fault("mild", "kind = \"slow\"\nfactor = 2") + &fault("severe", "kind = \"failing\"");
    fs::write(folder.path().join("my-system.toml"), format!("{text}{faults}")).unwrap();
    let check = |name| system(folder.path(), &["--fault", name, "--check"]);
    let (code, said) = check("mild");
    assert!(
        code == 0 && said.contains("fault “mild” misses no SLO") && !said.contains("severe"),
        "{said}"
    );
    assert_eq!(check("severe").0, 1);
    let (code, said) = check("web:frozen");
    assert!(code == 0 && said.contains("has no unaccepted risk"), "{said}");
    let (code, said) = check("typo");
    assert!(
        code == 2 && said.contains("choose one of: mild, severe, web:slow"),
        "{said}"
    );
}

/// Runs `--check` on a description, with `other.toml` beside it.
fn checked(text: &str, other: &str, words: &[&str]) -> (i32, String) {
    let folder = tempfile::tempdir().unwrap();
    fs::write(folder.path().join("my-system.toml"), text).unwrap();
    fs::write(folder.path().join("other.toml"), other).unwrap();
    let (code, said) = system(folder.path(), &[words, &["--quick", "--check"]].concat());
    (code, Vec::from_iter(said.split_whitespace()).join(" "))
}

#[test]
fn check_covers_the_recovery_from_a_fault_without_an_slo() {
    let storm = include_str!("../src/examples/retry-storm.toml");
    let (code, said) = checked(storm, "", &["--fault", "database:frozen"]);
    assert!(code == 1 && said.contains("to accept this risk"), "{said}");
    let overloaded = "slo = '99% within 1 s'\nload.rate = '20/s'\n\
        component.web = { replicas = 1, concurrency = 1, latency = '100 ms' }";
    let (code, said) = checked(overloaded, "", &["--fault", "web:frozen"]);
    assert!(code == 1 && said.contains("could not be verified"), "{said}");
}

#[test]
fn accepting_one_overload_does_not_hide_another() {
    let text = "slo = '99% within 1 s'\nload.rate = '20/s'\naccepted_risks.'a:overloaded' = 'x'\n\
        component.api = { replicas = 2, latency = '5 ms', calls = ['a', 'b'] }\n\
        component.a = { replicas = 1, concurrency = 1, latency = '100 ms' }\n\
        component.b = { replicas = 1, concurrency = 1, latency = '90 ms' }\n\
        call.api = { a.async = true, b.async = true }";
    let (code, said) = checked(text, "", &[]);
    assert!(code == 1 && said.contains("add \"b:overloaded\""), "{said}");
}

#[test]
fn a_comparison_does_not_share_the_load_among_probes() {
    let common = "slo = '99% within 1 s'\nload.rate = '20/s'\nroute.checkout.share = '20%'\nload.route = 'checkout'\n\
        component.api = { replicas = 1, concurrency = 1, latency = '80 ms' }\n";
    let probes = format!("{common}route.status = {{ share = '80%', component.api.latency = '1 ms' }}");
    let (code, said) = checked(common, &probes, &["--against", "other.toml"]);
    assert!(
        code == 1 && said.contains("same rate for route checkout (20 requests/s)"),
        "{said}"
    );
}

#[test]
fn replicas_do_not_silently_raise_the_availability_of_a_managed_store() {
    let managed = "slo = '99% within 1 s'\navailability = '99.99%'\nload.rate = '5/s'\n\
        [component.db]\nkind = 'store'\nlatency = '5 ms'\navailability = '99.95%'\n";
    let (_, said) = checked(managed, &format!("{managed}replicas = 4"), &["--against", "other.toml"]);
    assert!(
        said.contains("of db is the whole service's in the first system"),
        "{said}"
    );
    let response = "[fault.rush]\nkind = 'spike'\nfactor = 2\n\
        [[fault.rush.response.grow]]\nat = '5 s'\ncomponent.db.replicas = 6";
    let (code, said) = checked(&format!("{managed}{response}"), "", &[]);
    assert!(
        code == 1 && said.contains("SLO missed: 99.99% (availability)"),
        "{said}"
    );
}
