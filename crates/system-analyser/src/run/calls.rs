//! The caller's side: requests at once and one after the other, time-outs, retries and hedged requests.

use super::Stop;
use super::machines::{Origin, Shard};
use super::world::{Cx, HEDGE, Luck, RETRY, TIME_OUT, World, after};
use crate::description::{Copies, Step};
use sim::parts::Key;
use sim::{Time, TimerId};

/// Retries that a call can have saved, for each request that it sends at once.
const SAVED: f64 = 10.0;

/// Who waits for an outcome.
#[derive(Clone, Copy)]
pub(super) enum Owner {
    User { came: Time, slice: usize },
    Job(Key),
    Gather(Key),
}

/// Waits for several outcomes, until enough are good or too many are bad.
pub(super) struct Gather {
    owner: Owner,
    needs: u32,
    may_fail: u32,
    stop: Stop,
    /// The call that it is a round of, with the rounds that are still to come.
    call: Option<(usize, u32, Luck)>,
}

/// One request to one shard, with all its tries.
pub(super) struct Ask {
    gather: Key,
    call: usize,
    shard: Shard,
    /// The copy that must answer, where not any may.
    copy: Option<usize>,
    /// The machine that was asked last.
    last: Option<usize>,
    luck: Luck,
    began: Time,
    /// When its latest request was sent.
    sent_at: Time,
    sent: usize,
    tries: i32,
    /// Requests of this try that have not failed: two after a hedge.
    open: u8,
    timers: [Option<TimerId>; 2],
}

impl World<'_> {
    fn gather(&mut self, owner: Owner, (sent, needs): (f64, f64), call: Option<(usize, u32, Luck)>) -> Key {
        self.gathers.open(Gather {
            owner,
            needs: needs as u32,
            may_fail: (sent - needs) as u32,
            stop: Stop::default(),
            call,
        })
    }

    /// Makes those calls of a step that this request has; says whether there are any.
    pub(super) fn step(&mut self, step: &Step, job: Key, luck: Luck, cx: &mut Cx<'_>) -> bool {
        let system = self.system;
        let is_made = |(i, c): &(usize, &usize)| luck.of(*i).unit() < system.calls[**c].share;
        let made = || step.calls.iter().enumerate().filter(is_made);
        let owner = match made().count() as f64 {
            0.0 => return false,
            1.0 => Owner::Job(job),
            count => Owner::Gather(self.gather(Owner::Job(job), (count, if step.any { 1.0 } else { count }), None)),
        };
        made().for_each(|(i, c)| self.call(*c, owner, luck.of(i), cx));
        true
    }

    pub(super) fn call(&mut self, c: usize, owner: Owner, luck: Luck, cx: &mut Cx<'_>) {
        // 2.4 times are three for four requests in ten, and two for the others.
        let times = (self.system.calls[c].times + luck.of(1).unit()) as u32;
        self.round(c, times - 1, owner, luck.of(0), cx);
    }

    /// No outcome comes before a timer has fired, so all requests are out before the first is heard of.
    fn round(&mut self, c: usize, to_come: u32, owner: Owner, luck: Luck, cx: &mut Cx<'_>) -> Key {
        let call = &self.system.calls[c];
        let (width, size) = (call.width(&self.system.parts[call.to]), &self.plan.scale.sizes[call.to]);
        let all = self.gather(owner, width, Some((c, to_come, luck)));
        let first = luck.below(size.shards);
        let copies = size.copies as f64;
        for i in 0..width.0 as usize {
            let luck = luck.of(i + 1);
            let shard = Shard {
                index: (first + i) % size.shards,
                is_exposed: luck.unit() < self.places[call.to].target.exposure,
            };
            self.saved[c] = (SAVED * width.0).min(self.saved[c] + call.budget * call.copies.asked(copies));
            if call.copies == Copies::Any {
                self.ask(all, c, shard, None, luck, cx);
            } else {
                let quorum = self.gather(Owner::Gather(all), (copies, call.copies.needed(copies)), None);
                (0..size.copies).for_each(|copy| self.ask(quorum, c, shard, Some(copy), luck.of(copy), cx));
            }
        }
        all
    }

    fn ask(&mut self, gather: Key, call: usize, shard: Shard, copy: Option<usize>, luck: Luck, cx: &mut Cx<'_>) {
        let began = cx.now();
        let ask = Ask {
            gather,
            call,
            shard,
            copy,
            last: None,
            luck,
            began,
            sent_at: began,
            sent: 0,
            tries: 0,
            open: 0,
            timers: [None; 2],
        };
        let key = self.asks.open(ask);
        self.begin_try(key, cx);
    }

    pub(super) fn begin_try(&mut self, key: Key, cx: &mut Cx<'_>) {
        let ask = &mut self.asks[key];
        let call = &self.system.calls[ask.call];
        (ask.tries, ask.open) = (ask.tries + 1, 0);
        ask.timers = [
            after(call.time_out, TIME_OUT, key, cx),
            after(call.hedge_after, HEDGE, key, cx),
        ];
        self.send(key, cx);
    }

    pub(super) fn hedge(&mut self, key: Key, cx: &mut Cx<'_>) {
        if self.may_repeat(key) {
            return self.send(key, cx);
        }
        // The budget may have room later. Whoever has waited long looks seldom, so that a stall does not fill the run with looks.
        let ask = &mut self.asks[key];
        if self.gathers.get_mut(ask.gather).is_some() {
            let again = self.system.calls[ask.call]
                .hedge_after
                .max((cx.now() - ask.sent_at).as_secs() / 16.0);
            ask.timers[1] = after(again.max(0.001), HEDGE, key, cx);
        }
    }

    /// Takes one more request out of the budget, if somebody still waits for it.
    fn may_repeat(&mut self, key: Key) -> bool {
        let Ask { gather, call, .. } = self.asks[key];
        let may = self.saved[call] >= 1.0 && self.gathers.get_mut(gather).is_some();
        if may && self.system.calls[call].budget.is_finite() {
            self.saved[call] -= 1.0;
        }
        may
    }

    fn send(&mut self, key: Key, cx: &mut Cx<'_>) {
        let ask = &mut self.asks[key];
        (ask.sent, ask.open, ask.sent_at) = (ask.sent + 1, ask.open + 1, cx.now());
        let (part, luck) = (self.system.calls[ask.call].to, ask.luck.of(ask.sent));
        let (place, routing) = (&mut self.places[part], ask.luck.of(0).of(ask.sent));
        let filler = place.filler_for(ask.shard, ask.copy, ask.last, routing);
        let machine = place.route(ask.shard, ask.copy, ask.last, routing);
        ask.last = Some(machine);
        let time_out = self.system.calls[ask.call].time_out;
        if self.admits(part, cx) {
            self.receive(part, machine, Origin::Call(key), luck, cx);
            if let Some(twin) = filler {
                self.receive(part, twin, Origin::Filler { time_out: time_out as f32 }, luck, cx);
            }
        }
    }

    /// A part answers. Nobody hears an answer to a try that has timed out.
    pub(super) fn hear(&mut self, key: Key, is_served: bool, stop: Stop, cx: &mut Cx<'_>) {
        let Some(ask) = self.asks.get_mut(key) else { return };
        ask.open -= 1;
        if is_served {
            self.end(key, true, stop, cx);
        } else if ask.open == 0 {
            self.try_failed(key, cx);
        }
    }

    pub(super) fn try_failed(&mut self, key: Key, cx: &mut Cx<'_>) {
        let Ask { call, tries, luck, .. } = self.asks[key];
        let call = &self.system.calls[call];
        self.asks[key].sent_at = cx.now();
        if f64::from(tries) >= call.tries || !self.may_repeat(key) {
            return self.end(key, false, Stop::default(), cx);
        }
        self.asks[key]
            .timers
            .into_iter()
            .flatten()
            .for_each(|timer| cx.cancel(timer));
        // Exponential backoff with full jitter.
        let pause = call.pause * f64::from(1 << (tries - 1).min(20)) * luck.of(0).of(0).of(tries as usize).unit();
        after(pause, RETRY, self.asks.renew(key), cx);
    }

    fn end(&mut self, key: Key, is_served: bool, stop: Stop, cx: &mut Cx<'_>) {
        let ask = self.asks.close(key).expect("it was in flight");
        ask.timers.into_iter().flatten().for_each(|timer| cx.cancel(timer));
        // The time of tries that came to nothing is that of the part that was asked.
        let part = self.system.calls[ask.call].to as u16;
        let in_vain = Stop { part, is_a_wait: false, seconds: (ask.sent_at - ask.began).as_secs() as f32 };
        self.tell(Owner::Gather(ask.gather), is_served, stop.or(in_vain), cx);
    }

    fn tell(&mut self, owner: Owner, is_served: bool, stop: Stop, cx: &mut Cx<'_>) {
        let key = match owner {
            Owner::User { came, slice } => return self.user_hears(came, slice, is_served, stop, cx),
            Owner::Job(job) => return self.step_ends(job, is_served, stop, cx),
            Owner::Gather(key) => key,
        };
        let Some(gather) = self.gathers.get_mut(key) else {
            return;
        };
        gather.stop = gather.stop.or(stop);
        if !is_served && gather.may_fail > 0 {
            return gather.may_fail -= 1;
        }
        // Who can do without an answer still waits for those that may come.
        let is_served = is_served || gather.call.is_some_and(|(c, ..)| self.system.calls[c].optional);
        if is_served && gather.needs > 1 {
            return gather.needs -= 1;
        }
        let Gather { owner, stop, call, .. } = self.gathers.close(key).expect("it was open");
        match call {
            Some((c, to_come @ 1.., luck)) if is_served => {
                let next = self.round(c, to_come - 1, owner, luck.of(0), cx);
                self.gathers[next].stop = stop;
            }
            _ => self.tell(owner, is_served, stop, cx),
        }
    }
}
