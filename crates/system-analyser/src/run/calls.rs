//! Simulates the client side of calls: scatter-gather, quorums, timeouts, retry budgets and hedging.

use super::Delay;
use super::machines::{Origin, Shard};
use super::world::{Cx, HEDGE, RETRY, Rng, TIME_OUT, World, after};
use crate::description::{Copies, Step};
use sim::parts::Key;
use sim::{Time, TimerId};

/// The capacity of a call's retry token bucket, per parallel request.
const BUCKET_SIZE: f64 = 10.0;

/// The recipient of an outcome.
#[derive(Clone, Copy)]
pub(super) enum Owner {
    User { came: Time, slice: usize },
    Job(Key),
    Gather(Key),
}

/// Collects outcomes until enough succeed or too many fail.
pub(super) struct Gather {
    owner: Owner,
    needs: u32,
    may_fail: u32,
    delay: Delay,
    /// The call that this round belongs to, and the number of rounds remaining.
    call: Option<(usize, u32, Rng)>,
}

/// One logical request to one shard, across all its attempts.
pub(super) struct Request {
    gather: Key,
    call: usize,
    shard: Shard,
    /// The replica to call, for a quorum request.
    copy: Option<usize>,
    /// The machine that was tried last.
    last: Option<usize>,
    rng: Rng,
    began: Time,
    /// When its latest request was sent.
    sent_at: Time,
    sent: usize,
    tries: i32,
    /// In-flight requests of this attempt: two after a hedge.
    open: u8,
    timers: [Option<TimerId>; 2],
}

impl World<'_> {
    fn gather(&mut self, owner: Owner, (sent, needs): (f64, f64), call: Option<(usize, u32, Rng)>) -> Key {
        self.gathers.open(Gather {
            owner,
            needs: needs as u32,
            may_fail: (sent - needs) as u32,
            delay: Delay::default(),
            call,
        })
    }

    /// Makes the calls of a step that apply to this request. Returns whether there were any.
    pub(super) fn step(&mut self, step: &Step, job: Key, rng: Rng, cx: &mut Cx<'_>) -> bool {
        let system = self.system;
        let is_made = |(i, c): &(usize, &usize)| rng.of(*i).unit() < system.calls[**c].share;
        let made = || step.calls.iter().enumerate().filter(is_made);
        let owner = match made().count() as f64 {
            0.0 => return false,
            1.0 => Owner::Job(job),
            count => Owner::Gather(self.gather(Owner::Job(job), (count, if step.any { 1.0 } else { count }), None)),
        };
        made().for_each(|(i, c)| self.call(*c, owner, rng.of(i), cx));
        true
    }

    pub(super) fn call(&mut self, c: usize, owner: Owner, rng: Rng, cx: &mut Cx<'_>) {
        // Stochastic rounding: 2.4 means three calls for 40% of requests, and two for the rest.
        let times = (self.system.calls[c].times + rng.of(1).unit()) as u32;
        self.round(c, times - 1, owner, rng.of(0), cx);
    }

    /// Sends one fan-out. Outcomes only arrive by timer, so none can arrive before all requests are sent.
    fn round(&mut self, c: usize, to_come: u32, owner: Owner, rng: Rng, cx: &mut Cx<'_>) -> Key {
        let call = &self.system.calls[c];
        let (width, size) = (call.width(&self.system.parts[call.to]), &self.plan.scale.sizes[call.to]);
        let all = self.gather(owner, width, Some((c, to_come, rng)));
        let first = rng.below(size.shards);
        let copies = size.copies as f64;
        for i in 0..width.0 as usize {
            let rng = rng.of(i + 1);
            let shard = Shard {
                index: (first + i) % size.shards,
                is_exposed: rng.unit() < self.states[call.to].target.exposure,
            };
            self.retry_tokens[c] =
                (BUCKET_SIZE * width.0).min(self.retry_tokens[c] + call.budget * call.copies.called(copies));
            if call.copies == Copies::Any {
                self.request(all, c, shard, None, rng, cx);
            } else {
                let quorum = self.gather(Owner::Gather(all), (copies, call.copies.needed(copies)), None);
                (0..size.copies).for_each(|copy| self.request(quorum, c, shard, Some(copy), rng.of(copy), cx));
            }
        }
        all
    }

    fn request(&mut self, gather: Key, call: usize, shard: Shard, copy: Option<usize>, rng: Rng, cx: &mut Cx<'_>) {
        let began = cx.now();
        let request = Request {
            gather,
            call,
            shard,
            copy,
            last: None,
            rng,
            began,
            sent_at: began,
            sent: 0,
            tries: 0,
            open: 0,
            timers: [None; 2],
        };
        let key = self.requests.open(request);
        self.begin_attempt(key, cx);
    }

    pub(super) fn begin_attempt(&mut self, key: Key, cx: &mut Cx<'_>) {
        let request = &mut self.requests[key];
        let call = &self.system.calls[request.call];
        (request.tries, request.open) = (request.tries + 1, 0);
        request.timers = [
            after(call.time_out, TIME_OUT, key, cx),
            after(call.hedge_after, HEDGE, key, cx),
        ];
        self.send(key, cx);
    }

    pub(super) fn hedge(&mut self, key: Key, cx: &mut Cx<'_>) {
        if self.may_repeat(key) {
            return self.send(key, cx);
        }
        // The budget may refill. Poll less often as the wait grows, so that a stall does not flood the event queue.
        let request = &mut self.requests[key];
        if self.gathers.get_mut(request.gather).is_some() {
            let again = self.system.calls[request.call]
                .hedge_after
                .max((cx.now() - request.sent_at).as_secs() / 16.0);
            request.timers[1] = after(again.max(0.001), HEDGE, key, cx);
        }
    }

    /// Takes a retry token, if one is available and the caller is still waiting.
    fn may_repeat(&mut self, key: Key) -> bool {
        let Request { gather, call, .. } = self.requests[key];
        let may = self.retry_tokens[call] >= 1.0 && self.gathers.get_mut(gather).is_some();
        if may && self.system.calls[call].budget.is_finite() {
            self.retry_tokens[call] -= 1.0;
        }
        may
    }

    fn send(&mut self, key: Key, cx: &mut Cx<'_>) {
        let request = &mut self.requests[key];
        (request.sent, request.open, request.sent_at) = (request.sent + 1, request.open + 1, cx.now());
        let (part, rng) = (self.system.calls[request.call].to, request.rng.of(request.sent));
        let (place, routing) = (&mut self.states[part], request.rng.of(0).of(request.sent));
        let filler = place.filler_for(request.shard, request.copy, request.last, routing);
        let machine = place.route(request.shard, request.copy, request.last, routing);
        request.last = Some(machine);
        let time_out = self.system.calls[request.call].time_out;
        if self.admits(part, cx) {
            self.receive(part, machine, Origin::Call(key), rng, cx);
            if let Some(twin) = filler {
                self.receive(part, twin, Origin::Filler { time_out: time_out as f32 }, rng, cx);
            }
        }
    }

    /// Handles a response, ignoring it if the attempt has timed out.
    pub(super) fn on_response(&mut self, key: Key, is_served: bool, delay: Delay, cx: &mut Cx<'_>) {
        let Some(request) = self.requests.get_mut(key) else {
            return;
        };
        request.open -= 1;
        if is_served {
            self.end(key, true, delay, cx);
        } else if request.open == 0 {
            self.attempt_failed(key, cx);
        }
    }

    pub(super) fn attempt_failed(&mut self, key: Key, cx: &mut Cx<'_>) {
        let Request { call, tries, rng, .. } = self.requests[key];
        let call = &self.system.calls[call];
        self.requests[key].sent_at = cx.now();
        if f64::from(tries) >= call.tries || !self.may_repeat(key) {
            return self.end(key, false, Delay::default(), cx);
        }
        self.requests[key]
            .timers
            .into_iter()
            .flatten()
            .for_each(|timer| cx.cancel(timer));
        // Exponential backoff with full jitter.
        let pause = call.pause * f64::from(1 << (tries - 1).min(20)) * rng.of(0).of(0).of(tries as usize).unit();
        after(pause, RETRY, self.requests.renew(key), cx);
    }

    fn end(&mut self, key: Key, is_served: bool, delay: Delay, cx: &mut Cx<'_>) {
        let request = self.requests.close(key).expect("it was in flight");
        request.timers.into_iter().flatten().for_each(|timer| cx.cancel(timer));
        // Time spent on failed attempts is attributed to the callee.
        let part = self.system.calls[request.call].to as u16;
        let wasted = Delay { part, is_queueing: false, seconds: (request.sent_at - request.began).as_secs() as f32 };
        self.complete(Owner::Gather(request.gather), is_served, delay.or(wasted), cx);
    }

    fn complete(&mut self, owner: Owner, is_served: bool, delay: Delay, cx: &mut Cx<'_>) {
        let key = match owner {
            Owner::User { came, slice } => return self.on_user_response(came, slice, is_served, delay, cx),
            Owner::Job(job) => return self.step_ends(job, is_served, delay, cx),
            Owner::Gather(key) => key,
        };
        let Some(gather) = self.gathers.get_mut(key) else {
            return;
        };
        gather.delay = gather.delay.or(delay);
        if !is_served && gather.may_fail > 0 {
            return gather.may_fail -= 1;
        }
        // An optional call still waits for its remaining responses.
        let is_served = is_served || gather.call.is_some_and(|(c, ..)| self.system.calls[c].optional);
        if is_served && gather.needs > 1 {
            return gather.needs -= 1;
        }
        let Gather { owner, delay, call, .. } = self.gathers.close(key).expect("it was open");
        match call {
            Some((c, to_come @ 1.., rng)) if is_served => {
                let next = self.round(c, to_come - 1, owner, rng.of(0), cx);
                self.gathers[next].delay = delay;
            }
            _ => self.complete(owner, is_served, delay, cx),
        }
    }
}
