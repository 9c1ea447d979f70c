//! Tests of showing a page in the user's pager.

use crate::fixture::{Fixture, execute};
use crate::pty::Terminal;
use rustix::process::{Signal, kill_process_group};
use std::os::unix::process::CommandExt;
use std::{env, fs};

const DEBRIEF: [&str; 3] = ["debrief", "02", "--anyway"];
const LAST_LINE: &str = "To show every section";

/// A workbook with a `less` that reports how it was called, and saves its input.
fn with_less() -> Fixture {
    let fixture = Fixture::new();
    let script = "#!/bin/sh\necho \"pager [$*] LESS=$LESS\"\ncat > \"$FAKE/paged\"\n";
    fixture.script("fake/less", script);
    fixture
}

fn start(fixture: &Fixture, arguments: &[&str], settings: &[(&str, &str)]) -> Terminal {
    let mut command = fixture.command(fixture.folder.path(), arguments);
    for name in ["PAGER", "LESS", "NO_COLOR"] {
        command.env_remove(name);
    }
    let path = format!("{}:{}", fixture.path("fake").display(), env::var("PATH").unwrap());
    command.env("PATH", path).env("TERM", "xterm-256color");
    command.envs(settings.iter().copied()).process_group(0);
    Terminal::run(command, (60, 24))
}

#[test]
fn the_pager_gets_its_arguments_and_the_page_in_the_terminals_width_and_colours() {
    let fixture = with_less();
    let path = fixture.path("fake/less");
    for (settings, call) in [
        (&[][..], "pager [] LESS=FRX"),
        (&[("PAGER", "less")], "pager [] LESS=FRX"),
        (&[("PAGER", "less -i 'a b'"), ("LESS", "S")], "pager [-i a b] LESS=-R S"),
        (&[("PAGER", "less -S"), ("LESS", "-i")], "pager [-S] LESS=-R -i"),
        (
            &[("PAGER", path.to_str().unwrap()), ("LESS", "-i")],
            "pager [] LESS=-R -i",
        ),
    ] {
        for page in ["debrief", "discuss"] {
            let mut t = start(&fixture, &[page, "02", "--anyway"], settings);
            assert_eq!((t.output().trim(), t.wait_for_exit()), (call, 0));
            let paged = fs::read_to_string(fixture.path("fake/paged")).unwrap();
            assert!(paged.starts_with("\x1b[1m") && paged.contains(LAST_LINE), "{paged}");
            assert!(!paged.contains("\x1b]"), "{paged}");
            let mut prose = paged.lines().filter(|line| !line.contains("://"));
            assert!(
                prose.all(|line| cli_support::term::display_width(line) <= 60),
                "{paged}"
            );
        }
    }
}

#[test]
fn another_pager_gets_no_escape_sequences() {
    let fixture = Fixture::new();
    fixture.script("fake/more", "#!/bin/sh\ncat > \"$FAKE/paged\"\n");
    assert_eq!(start(&fixture, &DEBRIEF, &[("PAGER", "more")]).wait_for_exit(), 0);
    let paged = fs::read_to_string(fixture.path("fake/paged")).unwrap();
    assert!(paged.contains(LAST_LINE) && !paged.contains('\x1b'), "{paged}");
}

#[test]
fn the_page_is_printed_if_paging_is_off_or_fails() {
    let fixture = with_less();
    for setting in [
        ("PAGER", ""),
        ("PAGER", "cat"),
        ("PAGER", "no-such-pager -R"),
        ("PAGER", "false"),
        ("TERM", "dumb"),
        ("PATH", ""),
    ] {
        let mut t = start(&fixture, &DEBRIEF, &[setting]);
        assert_eq!(
            (t.output().matches(LAST_LINE).count(), t.wait_for_exit()),
            (1, 0),
            "{setting:?}"
        );
    }
    let mut piped = fixture.command(fixture.folder.path(), &DEBRIEF);
    let piped = execute(piped.env("PAGER", fixture.path("fake/less")));
    assert!(piped.out.contains(LAST_LINE) && !fixture.path("fake/paged").exists());
}

#[test]
fn quitting_the_pager_early_is_not_an_error() {
    let fixture = Fixture::new();
    // More than a pipe holds.
    let page = serde_json::json!({"requires": [], "blocks": [{"code": "line\n".repeat(100_000)}]});
    fs::write(
        fixture.path("data/pages/02-fan-out-search/debrief.json"),
        page.to_string(),
    )
    .unwrap();
    let mut t = start(&fixture, &DEBRIEF, &[("PAGER", "head -n 1")]);
    assert_eq!((t.output().trim(), t.wait_for_exit()), ("line", 0));
}

#[test]
fn ctrl_c_is_left_to_the_pager() {
    let fixture = Fixture::new();
    let script = "#!/bin/sh\ntrap 'echo interrupted' INT\ncat > /dev/null\necho ready\n\
                  until [ -f \"$FAKE/quit\" ]; do sleep 0.05; done\necho closed\n";
    fixture.script("fake/pager", script);
    let mut t = start(&fixture, &DEBRIEF, &[("PAGER", "pager; true")]);
    t.until(&["ready"]);
    kill_process_group(t.pid(), Signal::INT).unwrap();
    t.until(&["interrupted"]);
    fs::write(fixture.path("fake/quit"), "").unwrap();
    assert_eq!(t.wait_for_exit(), 0);
    assert!(t.output().trim_end().ends_with("closed"));
}
