//! Chooses the addresses to listen on: always loopback and, with `--listen`, one that phones can reach.

use anyhow::{Context, Result, bail, ensure};
use axum::http::Uri;
use std::net::{IpAddr, Ipv4Addr};
use tokio::net::TcpListener;

pub(crate) const LOCALHOST: IpAddr = IpAddr::V4(Ipv4Addr::LOCALHOST);

/// Name prefixes of container, virtual machine and VPN interfaces. macOS's `bridge100` is absent: it is the hotspot.
const VIRTUAL_PREFIXES: &[&str] = &[
    "br-",
    "cni",
    "docker",
    "lxc",
    "lxd",
    "podman",
    "veth",
    "vbox",
    "virbr",
    "virtualbox",
    "vmnet",
    "vmware",
    "openvpn",
    "tailscale",
    "tap",
    "tun",
    "utun",
    "wg",
    "zt",
];

/// Keeps the QR code coarse enough to scan.
const MAX_URL_BYTES: usize = 200;

struct Interface {
    name: String,
    ip: IpAddr,
    up: bool,
    point_to_point: bool,
}

impl Interface {
    fn is_virtual(&self) -> bool {
        let name = self.name.to_lowercase();
        self.point_to_point || VIRTUAL_PREFIXES.iter().any(|prefix| name.starts_with(prefix))
    }

    /// Includes 100.64.0.0/10 (RFC 6598), which campus networks use like a private range.
    fn is_private(&self) -> bool {
        matches!(self.ip, IpAddr::V4(ip) if ip.is_private() || matches!(ip.octets(), [100, 64..=127, ..]))
    }
}

fn interfaces() -> Result<Vec<Interface>> {
    let all = if_addrs::get_if_addrs().context("cannot list the network interfaces; pass an address to --listen")?;
    Ok(all
        .into_iter()
        .map(|i| Interface { ip: i.ip(), up: i.is_oper_up(), point_to_point: i.is_p2p(), name: i.name })
        .collect())
}

pub(crate) fn interface_name(ip: IpAddr) -> Option<String> {
    Some(
        interfaces()
            .ok()?
            .into_iter()
            .find(|interface| interface.ip == ip)?
            .name,
    )
}

/// Binds the loopback listener, followed by one for the phones if `--listen` was given.
pub(crate) async fn listen(requested: Option<Option<IpAddr>>, port: u16) -> Result<Vec<TcpListener>> {
    let external = match requested {
        Some(None) => Some(choose(interfaces()?)?),
        named => named.flatten().filter(|address| *address != LOCALHOST),
    };
    ensure!(
        !external.is_some_and(|address| address.is_unspecified()),
        "phones need a specific address to connect to; pass one to --listen, or use --listen on its own to detect it"
    );
    let bind = async |address: IpAddr, port| {
        TcpListener::bind((address, port)).await.with_context(|| {
            format!(
                "cannot listen on {address}, port {port}. Check that the address belongs to this machine and that no \
                 other room is running, or choose another port with --port"
            )
        })
    };
    let mut listeners = vec![bind(LOCALHOST, port).await?];
    if let Some(address) = external {
        listeners.push(bind(address, listeners[0].local_addr()?.port()).await?);
    }
    Ok(listeners)
}

/// Picks the only private address on a physical interface. A public address is offered, but never picked.
fn choose(mut interfaces: Vec<Interface>) -> Result<IpAddr> {
    interfaces.retain(|i| i.up && matches!(i.ip, IpAddr::V4(ip) if !ip.is_loopback() && !ip.is_link_local()));
    let suitable: Vec<_> = interfaces
        .iter()
        .filter(|i| i.is_private() && !i.is_virtual())
        .collect();
    let mut message = match suitable[..] {
        [interface] => return Ok(interface.ip),
        [] => {
            "this machine is not on a private network. Join the classroom network, start a hotspot, or pass an \
               address to --listen"
        }
        _ => "this machine is on several networks. Choose the one the phones are on:",
    }
    .to_owned();
    for interface in &interfaces {
        let note = match (interface.is_virtual(), interface.is_private()) {
            (true, _) => ", virtual: phones probably cannot reach it",
            (false, false) => ", public: it may be reachable from the internet",
            (false, true) => "",
        };
        message += &format!("\n  --listen {}   ({}{note})", interface.ip, interface.name);
    }
    bail!(message)
}

/// Parses `--public-url`. The pages use absolute paths, so the URL cannot have a path of its own.
pub(crate) fn parse_public_url(text: &str) -> Result<String> {
    ensure!(text.len() <= MAX_URL_BYTES, "the limit is {MAX_URL_BYTES} characters");
    let uri: Uri = text.parse().unwrap_or_default();
    match (uri.scheme_str(), uri.authority(), uri.path(), uri.query()) {
        (Some(scheme @ ("http" | "https")), Some(host), "/", None) => Ok(format!("{scheme}://{host}/")),
        _ => bail!("expected a URL without a path, such as http://192.168.2.1:8080"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Each interface is written as `NAME IP [down|p2p]`.
    fn outcome(interfaces: &[&str]) -> String {
        let parse = |text: &&str| {
            let fields: Vec<_> = text.split(' ').collect();
            Interface {
                name: fields[0].into(),
                ip: fields[1].parse().unwrap(),
                up: !fields.contains(&"down"),
                point_to_point: fields.contains(&"p2p"),
            }
        };
        choose(interfaces.iter().map(parse).collect()).map_or_else(|error| error.to_string(), |ip| ip.to_string())
    }

    #[test]
    fn picks_the_only_private_physical_interface() {
        for other in [
            "lo 127.0.0.1",
            "eth0 203.0.113.9",
            "eth0 fe80::1",
            "eth0 10.0.0.2 down",
            "docker0 172.17.0.1",
            "vEthernet 172.20.0.1",
            "office 10.8.0.2 p2p",
            "Tailscale 100.101.1.1",
        ] {
            for ip in ["192.168.2.1", "100.70.3.4"] {
                assert_eq!(outcome(&[other, &format!("wlan0 {ip}")]), ip, "{other}");
            }
        }
    }

    #[test]
    fn lists_every_candidate_when_there_is_no_clear_choice() {
        let campus = outcome(&["docker0 172.17.0.1", "wlan0 203.0.113.9"]);
        assert!(campus.contains("--listen 203.0.113.9   (wlan0, public") && campus.contains("docker0, virtual"));
        assert!(outcome(&["eth0 10.0.0.2", "wlan0 192.168.2.1"]).contains("--listen 192.168.2.1   (wlan0)"));
        assert!(outcome(&["lo 127.0.0.1"]).contains("not on a private network"));
    }

    #[test]
    fn a_public_url_needs_a_scheme_and_no_path() {
        assert_eq!(
            parse_public_url("http://room.test:8080").unwrap(),
            "http://room.test:8080/"
        );
        for invalid in [
            "",
            "room.test",
            "ftp://room.test",
            "http://room.test/class",
            "http://a b",
        ] {
            assert!(parse_public_url(invalid).is_err(), "{invalid}");
        }
    }
}
