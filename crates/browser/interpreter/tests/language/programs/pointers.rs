//! `&mut` references in results, patterns, iterators and closures. Each module is one test program.

mod breaker {
    #[derive(Debug)]
    enum State {
        Closed { failures: u32, log: Vec<u32> },
        Open(f64),
    }
    impl State {
        fn fail(&mut self, x: f64) {
            match self {
                State::Closed { failures, .. } if *failures > 3 => *self = State::Open(x),
                State::Closed { failures, log } => {
                    *failures += 1;
                    log.push(*failures);
                }
                State::Open(wait) => *wait *= 2.0,
            }
        }
    }
    fn spend(tokens: &mut u32) -> bool {
        *tokens /= 2;
        *tokens > 1
    }
    pub fn run(a: u32, x: f64) {
        let mut state = State::Closed { failures: a, log: vec![] };
        let mut tokens = a;
        for round in 0..3 {
            match round {
                0 => {}
                n if spend(&mut tokens) => println!("{n}"),
                _ => state.fail(x),
            }
            if let State::Open(wait) = &mut state {
                *wait += 1.0;
            }
            let paid = (tokens > 0).then(|| spend(&mut tokens));
            println!("{state:?} {tokens} {paid:?}");
        }
    }
}

mod elements {
    use std::collections::VecDeque;
    fn slot(list: &mut Vec<f64>, index: usize) -> &mut f64 {
        if index >= list.len() {
            list.resize_with(index + 1, Default::default);
        }
        &mut list[index]
    }
    fn halve(value: &mut f64) {
        *value /= 2.0;
    }
    pub fn run(a: u32, x: f64) {
        let mut list = vec![1.0, x];
        *slot(&mut list, a as usize % 4) += 3.0;
        let copy = list.clone();
        for (item, other) in list.iter_mut().rev().zip(&copy) {
            *item += other;
        }
        list.iter_mut().skip(1).for_each(halve);
        let Some(large) = list.iter_mut().find(|item| **item > 2.0) else {
            return;
        };
        *large = 0.0;
        *list.first_mut().unwrap() += 1.0;
        halve(list.last_mut().unwrap());
        let mut total = 0.0;
        list.retain_mut(|item| {
            total += *item;
            *item -= 1.0;
            *item < 30.0
        });
        let mut queue: VecDeque<(u32, f64)> = list.iter().map(|item| (a, *item)).collect();
        match queue.back_mut() {
            Some((n, sum)) if *n == 3 => *sum += x,
            _ => queue.push_back((1, x)),
        }
        queue.front_mut().unwrap().0 = 2;
        println!("{:?} {copy:?} {total}", queue.get_mut(1).map(|pair| pair.1));
        println!("{queue:?}");
    }
}

mod exchanges {
    use std::mem::{self, swap};
    pub fn run(a: u32, x: f64) {
        let (mut old, mut new) = (vec![1], vec![2, a]);
        let chosen = if x > 1.0 { &mut old } else { &mut new };
        chosen.push(5);
        swap(&mut old, &mut new);
        let first = mem::replace(&mut old[0], 8);
        new.append(&mut old);
        let taken = mem::take(&mut new);
        let mut mean = (a > 3).then_some(x);
        let value = mean.get_or_insert(1.0);
        *value += 2.0;
        if let Some(value) = mean.as_mut() {
            *value *= 3.0;
        }
        let mut since: Option<u32> = a.checked_sub(5);
        let start = *since.get_or_insert_with(|| first + 1);
        *since.insert(2) += start;
        *since.get_or_insert_default() += 1;
        println!("{:?}", since.take_if(|n| *n > 5));
        println!("{old:?} {new:?} {taken:?} {mean:?} {since:?}");
    }
}
