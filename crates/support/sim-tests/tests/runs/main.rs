//! Integration tests, in one binary because each test binary compiles the generic engine again.

mod campaign;
mod clocks;
mod crashes;
mod distributions;
mod engine;
mod faults;
mod invariants;
mod links;
mod network_faults;
mod parts;
mod pauses;
mod playback;
mod queue;
mod schedules;
mod script;
mod time;
mod timers;
