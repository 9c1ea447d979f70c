//! Prints the list of checks and then each one's verdict, one JSON value per line.
//!
//! `.ci/steps-node.mjs` prints the same lines from WebAssembly, and CI compares the two.

fn main() {
    println!("{}", step_runner::handle(r#"{"op":"checks"}"#));
    for check in step_runner::checks() {
        println!("{}", check.run().expect("every test ends with `assert_passes`"));
    }
}
