//! `Result`, `Duration`, constants and less common methods. Each module is one test program.

mod results {
    #[derive(Debug, Clone, Copy, PartialEq)]
    enum Denied {
        Empty,
        Large(u32),
    }
    fn admit(n: u32) -> Result<u8, Denied> {
        let left = n.checked_sub(1).ok_or(Denied::Empty)?;
        let small = u8::try_from(left).map_err(|_| Denied::Large(n))?;
        Ok(small)
    }
    pub fn run(a: u32, _: f64) {
        let result = admit(a);
        match result {
            Ok(n) => println!("{n}"),
            Err(Denied::Empty) => println!("empty"),
            Err(other) => println!("{other:?}"),
        }
        let narrow: Result<i16, _> = a.try_into();
        println!(
            "{narrow:?} {} {} {:?} {:?}",
            result.is_ok(),
            result.is_err(),
            result.ok(),
            result.as_ref().err()
        );
        println!(
            "{} {} {}",
            result.unwrap_or(9),
            result.unwrap_or_else(|_| 8),
            result.unwrap_or_default()
        );
        println!(
            "{:?} {:?}",
            result.map(u32::from).and_then(admit),
            result.or_else(|_| admit(2))
        );
        println!(
            "{} {} {}",
            result.is_ok_and(|n| n > 2),
            result.map_or(0, |n| n + 1),
            result.map_or_else(|_| 1, |n| n)
        );
        println!("{}", narrow.ok().ok_or_else(|| a / 2).expect("too large"));
        println!("{}", result.unwrap());
    }
}

mod durations {
    use std::time::Duration;
    const BASE: Duration = Duration::from_millis(250);
    pub fn run(a: u32, x: f64) {
        let mut wait = BASE * a + Duration::from_micros(7) / 3;
        wait += 2 * Duration::from_nanos(1);
        let total: Duration = [wait, BASE].iter().sum();
        println!(
            "{total:.1?} {} {} {} {}",
            wait.as_secs(),
            wait.as_millis() as u64,
            wait.as_micros() as u32,
            Duration::MAX.as_nanos() as f64
        );
        println!(
            "{:?} {:?} {:?}",
            wait.checked_sub(BASE),
            wait.checked_add(Duration::MAX),
            wait.checked_mul(a)
        );
        println!(
            "{:?} {:?}",
            wait.saturating_mul(a).saturating_mul(a).saturating_add(BASE),
            wait.abs_diff(BASE).min(Duration::from_secs(1))
        );
        println!(
            "{} {} {}",
            matches!(wait.saturating_sub(BASE), Duration::ZERO),
            wait.is_zero(),
            wait.div_duration_f64(BASE)
        );
        println!(
            "{:?} {:?} {}",
            Duration::from_secs_f64(x),
            wait.mul_f64(x),
            wait.div_f64(x).as_secs_f64()
        );
        println!("{:?}", wait - BASE);
    }
}

mod constants {
    use crate::host::{LIMIT, Time, ms};
    use std::f64;
    use std::ops::RangeInclusive;
    struct Stage {
        name: &'static str,
        wait: Time,
    }
    const STAGES: &[Stage] = &[
        Stage { name: "canary", wait: ms(2 * 3) },
        Stage { name: "rest", wait: Time::ZERO },
    ];
    const SHORT: Time = ms(6);
    const BOUNDS: RangeInclusive<f64> = 1.0..=f64::consts::PI;
    pub fn run(a: u32, x: f64) {
        for stage in STAGES {
            match (stage.name, stage.wait, a + 2) {
                ("canary", SHORT, LIMIT) => println!("first"),
                (_, Time::ZERO, 9..=u32::MAX) => println!("second"),
                _ => println!("other"),
            }
        }
        let [low, .., high] = [*BOUNDS.start(), x, *BOUNDS.end()].map(f64::abs);
        println!("{low} {high} {}", BOUNDS.contains(&x));
    }
    /// Skipped, although it is outside the subset.
    #[cfg(test)]
    mod tests {
        #[test]
        fn runs() {
            super::run(1, 2_f32.into());
        }
    }
}

mod methods {
    use std::cmp::Reverse;
    pub fn run(a: u32, x: f64) {
        let mut ids = vec![1, 3, 3, 8];
        println!(
            "{:?} {} {}",
            ids.binary_search(&a),
            ids.partition_point(|&id| id <= a),
            ids == [1, a, 3, 8]
        );
        ids.sort_by_cached_key(|&id| {
            print!("{id} ");
            (id == a, Reverse(id))
        });
        ids.rotate_left(1);
        let sums: Vec<u32> = ids.chunks(3).map(|chunk| chunk.iter().sum()).collect();
        let some = a.checked_sub(3);
        let flat: Vec<_> = [some, None]
            .into_iter()
            .flatten()
            .chain(std::iter::once(2))
            .chain(some)
            .flat_map(|n| 0..n % 3)
            .collect();
        println!(
            "{sums:?} {flat:?} {:?} {:?} {:?}",
            some.zip(Some(x)),
            some.and(Some(1)),
            Some(some).flatten().iter().next()
        );
        println!(
            "{} {} {}",
            (x as i32).div_euclid(3),
            (x as i32).midpoint(-5),
            x.midpoint(1.0)
        );
        println!(
            "{} {} {} {:?}",
            a.count_ones(),
            a.rotate_left(5),
            u64::from(a).rotate_right(a),
            1_u8.checked_shl(a)
        );
        ids.rotate_right(a.ilog2() as usize);
        println!("{} {ids:?}", ids.swap_remove(a as usize));
    }
}

mod constructors {
    use std::collections::VecDeque;
    const SLOTS: usize = 3;
    #[derive(Debug)]
    struct Window {
        samples: VecDeque<f64>,
        counts: [u32; (SLOTS + 1) * 3 / 2 - 1],
        rate: f64,
    }
    impl Window {
        #[must_use]
        const fn new(rate: f64) -> Self {
            Self {
                samples: VecDeque::new(),
                counts: [2_u32.pow(3); SLOTS + 2],
                rate: rate.abs().max(1.0).min(9.0),
            }
        }
    }
    pub fn run(_: u32, x: f64) {
        for _ in 0..2 {
            let mut window = Window::new(-2.0);
            window.samples.push_back(x);
            println!("{window:?}");
        }
    }
}

mod reasons {
    struct Gate {
        left: u32,
    }
    impl Gate {
        fn check(&mut self, cost: &u32) -> Result<(), &'static str> {
            self.left = self.left.checked_sub(*cost).ok_or("empty")?;
            Ok(())
        }
        fn admit(&mut self, cost: u32) -> Result<u32, &'static str> {
            self.check(&cost)?;
            self.check(&(cost / 2))?;
            Ok(self.left)
        }
    }
    pub fn run(a: u32, _: f64) {
        println!("{:?}", Gate { left: 8 }.admit(a));
    }
}

mod bits {
    const SLOTS: u32 = u64::BITS - u8::BITS;
    pub fn run(a: u32, _: f64) {
        println!("{SLOTS} {} {} {} {}", u32::BITS, i16::BITS, i32::BITS, usize::BITS);
        let (small, large) = (a as u8, u64::from(a) << 20);
        println!("{} {} {}", a.trailing_ones(), small.trailing_ones(), u64::MAX.trailing_ones());
        println!("{} {} {}", a.trailing_zeros(), small.trailing_zeros(), large.trailing_zeros());
        println!("{} {} {}", a.leading_zeros(), small.leading_zeros(), large.leading_zeros());
        println!("{} {} {}", a.count_zeros(), small.count_zeros(), large.count_zeros());
    }
}

mod inferred_casts {
    use crate::host::ms;
    fn halve(n: u8) -> f64 {
        (n / 2) as _
    }
    pub fn run(a: u32, x: f64) {
        let wide: i64 = x as _;
        let (wrapped, whole): (u8, f64) = (300 as _, 7 as _);
        let mut later = a as _;
        later = halve(later) as _;
        let flag: u16 = (a > 2) as _;
        println!("{wide} {wrapped} {whole:?} {later} {flag} {:?}", ms(a as _));
        println!("{}", [1, 2, 3][(a % 3) as usize] + halve(wide as _) as u32);
    }
}

mod conditional_pops {
    use std::collections::VecDeque;
    pub fn run(a: u32, _: f64) {
        let mut times = VecDeque::from([1, 3, 9, 27]);
        let copy = times.clone();
        while let Some(old) = times.pop_front_if(|time| *time < a) {
            println!("{old}");
        }
        let last = times.pop_back_if(|time| {
            *time += 1;
            *time > a * 9
        });
        let mut list = vec![a, 2];
        println!("{last:?} {times:?} {copy:?} {:?}", list.pop_if(|&mut n| n < a));
        println!("{:?} {list:?}", list.pop_if(|n| *n > 5));
    }
}

mod fallible_durations {
    use std::time::Duration;
    pub fn run(_: u32, x: f64) {
        for seconds in [x, -x, -0.0, -1e-30, 1e30, f64::NAN] {
            let result = Duration::try_from_secs_f64(seconds);
            println!("{result:?} {}", result == Duration::try_from_secs_f64(f64::NAN));
            if let Err(error) = &result {
                println!("{error}");
            }
            println!("{:?}", result.unwrap_or(Duration::MAX));
        }
    }
}
