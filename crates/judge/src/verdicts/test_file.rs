//! Lists the tests in a step's test file, for the tools that can't ask the harness.

/// One `#[test]` function.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Test<'a> {
    /// The function's name.
    pub name: &'a str,
    /// Its doc comment, on one line.
    pub about: String,
    /// Whether it has `#[ignore]`.
    pub is_ignored: bool,
    /// How many times `assert_passes` is called before the next test.
    pub verdicts: usize,
}

/// The tests in source order, without any in `//` comments.
pub fn tests(source: &str) -> Vec<Test<'_>> {
    let mut tests: Vec<Test> = Vec::new();
    let (mut comment, mut is_test, mut is_ignored) = (Vec::new(), false, false);
    for line in source.lines().map(str::trim) {
        if line.starts_with("//") {
            comment.extend(line.strip_prefix("///").map(str::trim));
            continue;
        }
        is_test |= line.starts_with("#[test]");
        is_ignored |= line.starts_with("#[ignore");
        if let Some((_, rest)) = line.split_once("fn ").filter(|_| !line.starts_with("#[ignore")) {
            let name = rest.split(|c: char| !c.is_alphanumeric() && c != '_').next();
            if is_test {
                let (name, about) = (name.unwrap_or_default(), comment.join(" "));
                tests.push(Test { name, about, is_ignored, verdicts: 0 });
            }
            (is_test, is_ignored) = (false, false);
        }
        if !is_test && !line.starts_with("#[") {
            comment.clear();
        }
        if let Some(test) = tests.last_mut() {
            test.verdicts += line.matches(".assert_passes()").count();
        }
    }
    tests
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_test_has_its_own_comment_attributes_and_verdicts() {
        let source = "/// A constant.\nconst N: u8 = 1;\n/// A zone\n/// fails.\n#[test]\nfn a() {\n  x.assert_passes();\n}\n\
                      // #[test]\n// fn old() {}\nfn helper() {}\n\
                      #[ignore = \"a fn b\"]\n#[test]\nfn later() {}\n#[test] fn short() {}\n";
        let found = tests(source).into_iter();
        let found = Vec::from_iter(found.map(|test| (test.name, test.about, test.is_ignored, test.verdicts)));
        assert_eq!(
            found,
            [
                ("a", "A zone fails.".into(), false, 1),
                ("later", String::new(), true, 0),
                ("short", String::new(), false, 0)
            ]
        );
    }
}
