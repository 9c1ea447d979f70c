//! Moves, borrows and closures. Each module is one test program.

mod moves {
    fn consume(v: Vec<u32>) -> usize {
        v.len()
    }
    pub fn run(a: u32, x: f64) {
        let mut v = vec![a];
        let copy = v.clone();
        v.push(1);
        let pair = (v, copy);
        let first = consume(pair.0);
        let mut rest = pair.1;
        for _ in 0..2 {
            consume(rest);
            rest = vec![a, a];
        }
        let kept = (x > 0.0).then_some(rest);
        if let Some(inner) = kept {
            println!("{}", consume(inner));
        } else {
            println!("{kept:?}");
        }
        println!("{first}");
    }
}

mod shared_borrows {
    pub fn run(a: u32, x: f64) {
        let mut v = vec![a, 2];
        let mut y = x;
        let r = &v;
        let s = &y;
        let n = r.len();
        let z = *s + 1.0;
        v.push(1);
        y += z;
        v[0] /= 2;
        let w = v;
        println!("{} {y}", w[n] + w[0]);
    }
}

mod loop_borrows {
    pub fn run(a: u32, x: f64) {
        let mut v = vec![3, a, 1];
        let mut out = Vec::new();
        let mut best = None;
        for n in &v {
            out.push(*n / 2);
            if best.is_none_or(|b| n > b) {
                best = Some(n);
            }
        }
        println!("{best:?}");
        v.push(4);
        for n in v.iter() {
            out.push(n % 3);
            if x < 0.0 {
                v.clear();
                break;
            }
        }
        println!("{v:?} {out:?}");
    }
}

mod exclusive_borrows {
    #[derive(Default, Debug)]
    struct Log {
        total: u32,
        items: Vec<u32>,
    }
    impl Log {
        fn add(&mut self, n: u32) {
            self.items.push(n);
            bump(&mut self.total, n);
        }
        fn add_twice(&mut self) {
            self.add(self.total % 5);
            self.add(1);
        }
        fn largest(&self) -> Option<&u32> {
            self.items.iter().max()
        }
        fn finish(self) -> Vec<u32> {
            self.items
        }
    }
    fn bump(target: &mut u32, by: u32) {
        *target += by;
    }
    pub fn run(a: u32, _: f64) {
        let mut log = Log::default();
        log.add(a);
        let largest = log.largest();
        println!("{largest:?}");
        log.add_twice();
        let items = &log.items;
        log.total = 0;
        println!("{items:?}");
        let done = log.finish();
        println!("{done:?}");
    }
}

mod captures {
    pub fn run(a: u32, x: f64) {
        let mut n = a % 100;
        let mut v = vec![1, 5, 9];
        let add = |k: u32| k + n;
        let scale = move |k: u32| -> f64 {
            if k == 0 {
                return 0.0;
            }
            f64::from(k) * x
        };
        let above = || v.iter().filter(|k| **k > n);
        let first = above().next();
        let count = above().count();
        let m = add(1);
        n += m;
        println!("{first:?} {count}");
        v.push(n);
        println!("{v:?} {}", scale(n));
    }
}

mod closures_as_arguments {
    fn twice(f: &dyn Fn(u32) -> u32, n: u32) -> u32 {
        f(f(n))
    }
    pub fn run(a: u32, _: f64) {
        let step = a % 10;
        let apply = |f: &dyn Fn(u32) -> u32, n: u32| f(n) + n;
        println!("{}", twice(&|n| n + step, 1));
        println!("{}", apply(&|n| apply(&|k| k * step, n + 1), 2));
    }
}

mod scopes {
    fn longest(lists: &[Vec<u32>]) -> &[u32] {
        let mut best = &lists[0];
        for list in lists {
            if list.len() > best.len() {
                best = list;
            }
        }
        best
    }
    pub fn run(a: u32, x: f64) {
        let mut lists = vec![vec![a], vec![1, 2]];
        let fallback = &[0, a];
        let mut chosen: &[u32] = fallback;
        {
            let local = vec![vec![a]];
            let inner = longest(&local);
            println!("{inner:?}");
            if x > 0.0 {
                chosen = longest(&lists);
            }
        }
        println!("{chosen:?}");
        lists[0].push(3);
        println!("{lists:?}");
    }
}

mod mutable_variables {
    #[derive(Clone, Copy, Debug, Default)]
    struct Stats {
        calls: u32,
        recent: [f64; 2],
    }
    #[derive(Debug, Default)]
    struct Scorer {
        servers: [Stats; 3],
        next: usize,
    }
    impl Scorer {
        fn record(&mut self, latency: f64) -> f64 {
            let stats = &mut self.servers[self.next % 3];
            self.next += 1;
            stats.calls += 1;
            for (age, mean) in stats.recent.iter_mut().enumerate() {
                *mean = 0.5 * *mean + latency / (age + 1) as f64;
            }
            stats.recent[1] + self.servers[0].recent[0]
        }
    }
    pub fn run(a: u32, x: f64) {
        let mut scorer = Scorer::default();
        for _ in 0..4 {
            println!("{}", scorer.record(x));
        }
        'servers: for stats in &mut scorer.servers {
            if stats.calls > a {
                continue 'servers;
            }
            *stats = Stats { calls: a, ..*stats };
        }
        let mut list = vec![3, a];
        let slice: &mut [u32] = &mut list;
        slice.sort();
        let least = &mut slice[0];
        match least {
            0 => println!("zero"),
            _ => *least -= 1,
        }
        println!("{scorer:?} {list:?}");
    }
}
