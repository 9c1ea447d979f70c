//! The program from outside. Most tests give it small releases of their own; `.ci/installed` tries the real one with cargo.

mod import;
mod new;
mod stopped;
mod update;
mod world;
