//! The application servers: where each one sends its writes, and when that changes.

use super::{CONNECTION_LIFETIME, Db, Routing, SERVERS, TTL};
use sim::Time;

pub(super) struct Server {
    pub(super) routing: Routing,
    /// For how many seconds' worth of writes it is retrying.
    pub(super) retrying: f64,
    connected: Db,
    connection_expires: Time,
    /// The address that it has cached, until `cache_expires`.
    cached: Db,
    cache_expires: Time,
}

impl Server {
    /// Where its next write goes, while the DNS name points at `name`.
    pub(super) fn destination(&self, name: Db) -> Db {
        match self.routing {
            Routing::ByName => self.connected,
            Routing::Proxy => name,
            Routing::DualWrite(first) => first,
        }
    }

    fn look_up(&self, name: Db, at: Time) -> Db {
        if at < self.cache_expires { self.cached } else { name }
    }

    fn reconnect(&mut self, name: Db, at: Time) {
        self.connected = self.look_up(name, at);
        self.connection_expires = at + CONNECTION_LIFETIME;
    }
}

pub(super) struct Clients {
    pub(super) servers: Vec<Server>,
    /// Where the DNS name points.
    pub(super) name: Db,
    /// How long a change to the name takes to reach servers that look it up. A proxy doesn't wait for it.
    pub(super) publish_delay: Time,
    /// How long a server caches an address.
    pub(super) cache_for: Time,
}

impl Clients {
    pub(super) fn new() -> Clients {
        let server = |number| Server {
            routing: Routing::ByName,
            retrying: 0.0,
            connected: Db::Old,
            connection_expires: CONNECTION_LIFETIME * number / SERVERS,
            cached: Db::Old,
            cache_expires: Time::ZERO,
        };
        Clients {
            servers: (1..=SERVERS).map(server).collect(),
            name: Db::Old,
            publish_delay: Time::ZERO,
            cache_for: TTL,
        }
    }

    pub(super) fn age_connections(&mut self, by: Time) {
        for server in &mut self.servers {
            server.connection_expires -= by;
        }
    }

    /// The number of servers that send their writes to a database.
    pub(super) fn using(&self, db: Db) -> u64 {
        self.servers
            .iter()
            .filter(|server| server.destination(self.name) == db)
            .count() as u64
    }

    pub(super) fn any(&self, condition: impl Fn(Routing) -> bool) -> bool {
        self.servers.iter().any(|server| condition(server.routing))
    }

    pub(super) fn point_dns(&mut self, db: Db, now: Time) {
        if self.name == db {
            return;
        }
        for (number, server) in (1..).zip(&mut self.servers) {
            server.cached = server.look_up(self.name, now);
            server.cache_expires = now + self.publish_delay + self.cache_for * number / SERVERS;
        }
        self.name = db;
    }

    pub(super) fn disconnect(&mut self, db: Db, now: Time) {
        for server in self.servers.iter_mut().filter(|server| server.connected == db) {
            server.reconnect(self.name, now);
        }
    }

    /// Replaces the connections that have reached their lifetime.
    pub(super) fn renew_connections(&mut self, now: Time) {
        for server in &mut self.servers {
            while server.connection_expires <= now {
                server.reconnect(self.name, server.connection_expires);
            }
        }
    }

    /// The times at which a connection expires and moves to the other database.
    pub(super) fn moves(&self) -> impl Iterator<Item = Time> {
        let will_move = |server: &&Server| server.look_up(self.name, server.connection_expires) != server.connected;
        self.servers
            .iter()
            .filter(will_move)
            .map(|server| server.connection_expires)
    }
}
