//! Talks to a client program, such as `psql`, through its standard input and output.

use super::Server;
use anyhow::{Context, Result, bail};
use std::io::{BufRead, BufReader, Read, Write};
use std::process::{ChildStdin, ChildStdout};

/// A program that ends each response with the line `END`. It is killed on drop.
#[derive(Debug)]
pub(crate) struct Client {
    process: Server,
    input: ChildStdin,
    output: BufReader<ChildStdout>,
}

impl Client {
    pub(super) fn new(mut process: Server) -> Result<Client> {
        let pipes = process.child.stdin.take().zip(process.stdout());
        let (input, output) = pipes.with_context(|| format!("cannot open a pipe to {}", process.name))?;
        Ok(Client { process, input, output: BufReader::new(output) })
    }

    /// Sends a request, and returns the lines of the response.
    pub(crate) fn request(&mut self, request: &str) -> Result<Vec<String>> {
        // If the program has exited, its log explains more than the broken pipe does.
        let _ = self.input.write_all(format!("{request}\n").as_bytes());
        let mut response = Vec::new();
        for line in self.output.by_ref().lines() {
            match line? {
                line if line == "END" => return Ok(response),
                line => response.push(line),
            }
        }
        bail!(
            "{} exited. Last log line: {}",
            self.process.name,
            self.process.last_log_line()
        )
    }
}
