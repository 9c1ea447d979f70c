//! Programs that use the host's items. Each module is one test program.

mod units {
    use crate::host::{LIMIT, Share, Time, ms, share};
    const BASE: Time = ms(20);
    pub fn run(a: u32, x: f64) {
        let mut waited = Time::default();
        waited += BASE * u64::from(a.min(LIMIT)) + ms(1);
        let total: Time = [waited, Time::ZERO, BASE * 2].iter().copied().sum();
        let Share(part) = share(x);
        println!(
            "{waited} {total:?} {} {}",
            waited.max(BASE).as_ms(),
            (ms(5)..ms(70)).contains(&waited)
        );
        println!("{part} {} {:?}", share(a) < share(5), share(2.5).0);
    }
}

mod configuration {
    use crate::host::*;
    fn plan(delay: Delay) -> Plan {
        Plan { route: &[Action::Wait, Action::Route { node: LIMIT }], delay }
    }
    pub fn run(a: u32, _: f64) {
        let node = Node { id: a, ..Node::default() };
        println!("{:?} {node:?} {}", plan(Some(ms(3))), plan(None).route.len());
    }
}

mod election {
    use crate::host::{Action, Answer, Node, Policy, ms};
    #[derive(Default)]
    pub struct Elector {
        has_elected: bool,
        calls: u64,
    }
    impl Policy for Elector {
        fn decide(&mut self, nodes: &[Node]) -> Action {
            self.calls += 1;
            let leader = nodes
                .iter()
                .filter(|node| node.up)
                .min_by_key(|node| node.lag)
                .filter(|_| !self.has_elected);
            self.has_elected |= leader.is_some();
            leader.map_or(Action::Retry(ms(10) * self.calls), |node| Action::Route {
                node: node.id,
            })
        }
    }
    pub fn answer() -> Answer {
        Box::new(Elector::default())
    }
    pub fn run(a: u32, x: f64) {
        let nodes = [
            Node { id: 1, up: x > 0.0, lag: ms(4) },
            Node { id: 2, up: a > 3, lag: ms(2) },
        ];
        let mut elector = Elector::default();
        for _ in 0..2 {
            match elector.decide(&nodes) {
                Action::Wait => println!("wait"),
                Action::Retry(delay) => println!("retry in {delay}"),
                Action::Route { node } => println!("route to {node}"),
            }
        }
    }
}
