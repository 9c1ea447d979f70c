//! Maps and sets. Each module is one test program.

mod buckets {
    use std::collections::HashMap;
    #[derive(Debug, Default, Clone, PartialEq)]
    struct Bucket {
        tokens: f64,
        seen: Vec<u32>,
    }
    #[derive(Default)]
    struct Limiter {
        rate: f64,
        buckets: HashMap<u32, Bucket>,
        reasons: HashMap<&'static str, u32>,
    }
    impl Limiter {
        fn bucket(&mut self, tenant: u32) -> &mut Bucket {
            self.buckets
                .entry(tenant)
                .or_insert_with(|| Bucket { tokens: self.rate, seen: vec![] })
        }
        fn admit(&mut self, tenant: u32) -> Option<f64> {
            *self.reasons.entry("asked").or_default() += 1;
            let bucket = self.buckets.get_mut(&tenant)?;
            bucket.tokens -= self.rate;
            Some(bucket.tokens)
        }
    }
    pub fn run(a: u32, x: f64) {
        let mut limiter = Limiter { rate: x, ..Default::default() };
        for tenant in [a, 3, 1, 3] {
            println!("{:?}", limiter.admit(tenant));
            let bucket = limiter.bucket(tenant);
            bucket.seen.push(tenant);
            limiter.bucket(1).tokens += 0.5;
        }
        let before = limiter.buckets.clone();
        limiter.buckets.retain(|tenant, bucket| {
            bucket.tokens *= 2.0;
            *tenant != 7
        });
        let found = limiter.buckets.get(&(a / 2));
        println!(
            "{found:?} {} {:?}",
            before == limiter.buckets,
            limiter.reasons.get("asked")
        );
        println!("{:?}", limiter.buckets[&&a]);
    }
}

mod ordered {
    use std::collections::BTreeMap;
    pub fn run(a: u32, x: f64) {
        let mut counts = BTreeMap::new();
        for key in [7, a, 3, 7] {
            counts.entry(key).and_modify(|n| *n += 1).or_insert(1_u32);
        }
        println!(
            "{:?} {:?} {}",
            counts.insert(0, 9),
            counts.remove(&3),
            counts.contains_key(&a)
        );
        for (key, n) in &mut counts {
            *n += key % 5;
        }
        counts.values_mut().for_each(|n| *n *= 2);
        if let Some(n) = counts.get_mut(&a) {
            *n += 1;
        } else {
            counts.extend([(a, 4), (5, 6)]);
        }
        for (key, n) in &counts {
            println!("{key} {n}");
        }
        let mut scaled: BTreeMap<_, _> = counts.iter().map(|(&key, &n)| (key % 7, n as f64 * x)).collect();
        println!(
            "{scaled:#?} {:?} {:?} {}",
            counts.first_key_value(),
            counts.last_key_value(),
            counts.values().sum::<u32>()
        );
        println!(
            "{:?} {:?} {:?}",
            scaled.pop_last(),
            scaled.pop_first(),
            counts.keys().rev().next()
        );
        println!(
            "{:?} {:?} {:?}",
            counts.clone().into_keys().max(),
            counts.into_values().min(),
            scaled.into_iter().last()
        );
    }
}

mod sets {
    use std::cmp::Reverse;
    use std::collections::{BTreeSet, HashSet};
    #[derive(Clone, Copy, PartialEq, Eq, Hash)]
    enum Zone {
        East,
        West(u32),
    }
    pub fn run(a: u32, _: f64) {
        let mut down = HashSet::with_capacity(4);
        let zones = [Zone::West(a), Zone::East, Zone::West(3)];
        for zone in zones {
            println!("{} {}", down.contains(&zone), down.insert(zone));
        }
        println!(
            "{} {}",
            down.remove(&Zone::West(7)),
            zones.iter().filter(|zone| down.contains(zone)).count()
        );
        down.clear();
        let mut ranks: BTreeSet<Reverse<u32>> = [a, 1, 3, 9].into_iter().map(Reverse).collect();
        ranks.retain(|rank| rank.0 != 7);
        for Reverse(rank) in &ranks {
            println!("{rank}");
        }
        println!(
            "{ranks:?} {:?} {:?} {} {}",
            ranks.first(),
            ranks.last(),
            ranks.len(),
            down.is_empty()
        );
        println!(
            "{:?} {:?} {:?}",
            ranks.pop_first(),
            ranks.pop_last(),
            ranks.iter().min()
        );
    }
}

mod from_arrays {
    use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet, VecDeque};
    pub fn run(a: u32, x: f64) {
        let weights = HashMap::from([(7, 0.5), (a, x), (7, 1.5)]);
        let names = BTreeMap::from([("b", a), ("a", 2)]);
        let list = Vec::from([9, a, 4]);
        let mut ids = BTreeSet::from([4, 1, 4]);
        ids.extend(&list);
        let mut seen = HashSet::new();
        seen.extend(&list);
        seen.insert(a / 2);
        let mut queue = VecDeque::from([a]);
        queue.extend(list.iter());
        println!("{} {names:?} {ids:?} {} {queue:?}", weights[&7], seen.len());
    }
}
