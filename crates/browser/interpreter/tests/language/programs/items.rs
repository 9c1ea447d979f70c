//! Structs, enums, constants and imports. Each module is one test program.

mod defaults {
    #[derive(Debug, Default, Clone, Copy, PartialEq)]
    enum Mode {
        Fast,
        #[default]
        Safe,
    }
    #[derive(Debug, Clone)]
    struct Bucket {
        tokens: f64,
    }
    impl Default for Bucket {
        fn default() -> Self {
            Self { tokens: 10.0 }
        }
    }
    /// Has a field of every kind.
    #[derive(Debug, Default)]
    struct State {
        mode: Mode,
        bucket: Bucket,
        recent: [u32; 2],
        log: Vec<bool>,
        last: Option<(u8, f64)>,
    }
    pub fn run(a: u32, x: f64) {
        let mut state = State { recent: [a, 1], ..Default::default() };
        state.bucket.tokens -= x;
        println!("{state:?}");
        let next = State { mode: Mode::Fast, ..state };
        println!("{next:?} {}", state.mode == Mode::default());
    }
}

mod constants {
    #[derive(Debug, Clone, Copy)]
    struct Limit(u32, f64);
    impl Limit {
        const NONE: Limit = Limit(u32::MAX, 0.0);
        const fn scaled(self, n: u32) -> Self {
            Self(if n > 1 { self.0 * n } else { 1 }, self.1)
        }
    }
    const BASE: Limit = Limit(2 + 3, 1.0 / 4.0);
    const TABLE: &[Limit] = &[BASE.scaled(2), Limit::NONE];
    type Count = u32;
    pub fn run(a: Count, x: f64) {
        const EXTRA: f64 = 2.5;
        println!("{:?} {} {}", TABLE, BASE.1 * x + EXTRA, BASE.scaled(a).0);
    }
}

mod derived_order {
    #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
    enum Rank {
        Low(u32),
        High,
    }
    #[derive(Debug, PartialEq, PartialOrd)]
    struct Score {
        rank: Rank,
        weight: f64,
    }
    struct Unit;
    impl Unit {
        fn name(&self) -> &'static str {
            "unit"
        }
    }
    pub fn run(a: u32, x: f64) {
        use Rank::*;
        let (left, right) = (Score { rank: Low(a), weight: x }, Score { rank: Low(3), weight: 0.0 });
        println!(
            "{} {} {:?} {}",
            left < right,
            left != right,
            Low(a).max(Low(5)).min(High),
            Unit.name()
        );
    }
}

mod state_machine {
    #[derive(Debug, Clone, Copy)]
    enum Breaker {
        Closed { failures: u32 },
        Open,
    }
    impl Breaker {
        fn fail(&mut self, limit: u32) {
            *self = match *self {
                Self::Closed { failures } if failures < limit => Self::Closed { failures: failures + 1 },
                Self::Closed { .. } => Self::Open,
                Self::Open => return,
            };
        }
        fn is_open(&mut self) -> bool {
            matches!(self, Breaker::Open)
        }
    }
    pub fn run(a: u32, _: f64) {
        let mut breaker = Breaker::Closed { failures: 0 };
        for _ in 0..4 {
            breaker.fail(a);
        }
        println!("{} {breaker:?}", breaker.is_open());
    }
}
