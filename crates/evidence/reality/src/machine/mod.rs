//! The local test harness: server discovery, process control, network isolation, fault injection and cleanup.

mod account;
mod client;
mod disk;
mod find;
mod fitness;
mod host;
mod janitor;
mod network;
mod proxy;
mod server;
mod storage;
mod tree;

pub(crate) use account::Account;
pub(crate) use client::Client;
pub(crate) use disk::{InvalidCut, PrivateMounts, dirty_expire_centisecs};
pub(crate) use find::{Program, Source, Version, at_least, find, require};
pub(crate) use fitness::{Machine, SuspendDetector};
pub(crate) use host::{Host, free_port};
pub(crate) use janitor::{clean_up_after, free_shared_memory};
pub(crate) use network::Network;
pub(crate) use proxy::Proxy;
pub(crate) use server::Server;
pub(crate) use storage::{Fault, Storage};

use std::fmt;

/// A server didn't work before the fault, or the machine lacks something. This is not evidence about the model.
#[derive(Debug)]
pub(crate) struct Unfit(pub(crate) String);

impl fmt::Display for Unfit {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for Unfit {}

/// The servers worked, but the machine was too busy or was suspended. CI skips a check that ends like this, so a
/// server that is silent or fails its requests must be [`Unfit`], even though a busy machine can cause that too.
#[derive(Debug)]
pub(crate) struct Busy(pub(crate) String);

impl fmt::Display for Busy {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for Busy {}
