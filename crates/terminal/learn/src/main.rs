//! Entry point of `cargo learn`.

fn main() -> std::process::ExitCode {
    learn::run()
}
