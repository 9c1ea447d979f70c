//! The authors' commands, which another program carries out.

use crate::clone::Clone;
use std::fs;

#[test]
fn the_authors_commands_are_handed_over_as_they_were_typed() {
    let clone = Clone::new();
    let did = clone.learn(&["verify", "02"]);
    assert!(
        did.code == 2 && did.err.contains("does not include the authoring tools"),
        "{}",
        did.err
    );
    fs::create_dir_all(clone.path("crates/xtask")).unwrap();
    clone.script("fake/authors", "#!/bin/sh\necho \"$@\"\nexit 1\n");
    for words in [
        &["verify", "02", "--pools", "3"][..],
        &["verify", "--help"],
        &["new-design", "99-x"],
    ] {
        let did = clone.learn(words);
        assert_eq!((did.code, did.out.trim()), (1, words.join(" ").as_str()), "{}", did.err);
    }
}
