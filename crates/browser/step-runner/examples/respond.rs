//! Handles one request from standard input natively, so that `tests/wasm.mjs` can compare the module's response.

use std::io;

fn main() -> io::Result<()> {
    println!("{}", step_runner::handle(&io::read_to_string(io::stdin())?));
    Ok(())
}
