//! The shared control plane, simulated minute by minute, with its runtime and startup dependencies.

use Service::{Console, Launcher, Names, Secrets, SignIn, Table};

/// A control plane service.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Service {
    /// DNS: resolves a service's name to its address.
    Names,
    /// The database that the other services use.
    Table,
    /// The authentication service.
    SignIn,
    /// The operators' only way to access any system.
    Console,
    /// The secret store, which holds keys and passwords.
    Secrets,
    /// Launches machines.
    Launcher,
}

/// All of the services.
pub const SERVICES: [Service; 6] = [Names, Table, SignIn, Console, Secrets, Launcher];
/// The services' display names, in the same order.
pub const NAMES: [&str; 6] = ["DNS", "Table", "Sign-in", "Console", "Secrets", "Launcher"];
/// The length of a run, in minutes.
pub const MINUTES: usize = 120;
/// The minutes that a service takes to start, once its startup dependencies are up.
const STARTUP_MINUTES: u32 = 3;
/// The minutes that it takes to unlock Secrets with the break-glass key.
const BREAK_GLASS_MINUTES: u32 = 15;

impl Service {
    /// The runtime dependencies, each with the number of minutes that this service survives without it.
    fn runtime_dependencies(self) -> &'static [(Service, u32)] {
        match self {
            Names => &[],
            Table => &[(Names, 5)],
            SignIn => &[(Table, 10)],
            Console => &[(SignIn, 10)],
            Secrets => &[(Names, 20)],
            Launcher => &[(Names, 2), (Table, 2)],
        }
    }

    /// The startup dependencies: the services that must be up while this one starts.
    pub fn starts_with(self) -> &'static [Service] {
        match self {
            Names => &[],
            Table => &[Names, Secrets],
            SignIn => &[Table],
            Console => &[SignIn],
            Secrets => &[Names, Console],
            Launcher => &[Names, Table],
        }
    }
}

/// An outage of the control plane that begins when the region is lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Plane {
    /// The service that stops.
    pub stops: Service,
    /// The minutes until the service may restart. Zero means that there is no outage.
    pub minutes: u32,
    /// Whether a break-glass key can unlock Secrets without the console.
    pub break_glass_key: bool,
}

impl Plane {
    /// A healthy control plane.
    pub const HEALTHY: Plane = Plane { stops: Names, minutes: 0, break_glass_key: false };

    /// Which services are up, in each minute.
    pub fn timeline(self) -> Vec<[bool; 6]> {
        let mut up = SERVICES.map(|s| s != self.stops || self.minutes == 0);
        // How long each service has been down, and how long it has been starting.
        let (mut down, mut starting, mut unlocking) = ([0; 6], [0; 6], 0);
        let minute = |minute: u32| {
            let now = up;
            let is_up = |s: &Service| now[*s as usize];
            down = SERVICES.map(|s| if is_up(&s) { 0 } else { down[s as usize] + 1 });
            for (i, s) in SERVICES.into_iter().enumerate() {
                let may_start = !now[i] && (s != self.stops || minute >= self.minutes);
                starting[i] = if may_start && s.starts_with().iter().all(is_up) {
                    starting[i] + 1
                } else {
                    0
                };
                if s == Secrets {
                    unlocking = if may_start && self.break_glass_key && is_up(&Names) {
                        unlocking + 1
                    } else {
                        0
                    };
                }
                let survives = s
                    .runtime_dependencies()
                    .iter()
                    .all(|(need, grace)| down[*need as usize] < *grace);
                up[i] = now[i] && survives
                    || starting[i] >= STARTUP_MINUTES
                    || s == Secrets && unlocking >= BREAK_GLASS_MINUTES;
            }
            now
        };
        (0..MINUTES as u32).map(minute).collect()
    }

    /// The minute from which a service stays up, or `None` if it is down at the end of the run.
    pub fn recovers_at(self, service: Service) -> Option<usize> {
        let last_down = self.timeline().iter().rposition(|up| !up[service as usize]);
        Some(last_down.map_or(0, |minute| minute + 1)).filter(|minute| *minute < MINUTES)
    }
}
