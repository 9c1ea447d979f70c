//! One replica's inference engine and KV cache.

use designs::llm_serving::internal::{Engine, KvCache, Request};
use designs::llm_serving::setup::{Setup, WEIGHTS_READ};
use sim::{Time, ms};

#[test]
fn a_hit_shortens_prefill_but_not_decode() {
    let mut engine = Engine::new(Setup::default(), WEIGHTS_READ);
    for prefill in [ms(450), ms(75)] {
        engine
            .queue
            .push_back(Request { arrived: Time::ZERO, tenant: 0, output_tokens: 1_000 });
        let (mut now, mut finished) = (Time::ZERO, Vec::new());
        while let Some(steps) = engine.begin(now) {
            now += steps.step_duration * steps.count;
            engine.advance(steps.count, |request| finished.push(request));
        }
        assert_eq!(finished[0].first_token, prefill);
        let decode_ms = 999.0 * (9.8 + 39e-6 * 7_700.0);
        assert!(((now - prefill).as_ms() - decode_ms).abs() < 2.0, "{now}");
        assert_eq!(engine.context_tokens, 0);
    }
}

#[test]
fn requests_of_one_tenant_share_a_prefix() {
    let batch = |tenants: usize| {
        let mut cache = KvCache::new(307_000, 6_000, tenants);
        (0..1_000).take_while(|i| cache.reserve(i % tenants, 2_200)).count()
    };
    assert_eq!([batch(150), batch(19), batch(1)], [37, 87, 136]);
}

#[test]
fn only_the_least_recently_used_idle_prefix_is_evicted() {
    let mut cache = KvCache::new(35, 10, 4);
    assert!(cache.reserve(0, 1));
    for tenant in [1, 2, 1] {
        assert!(cache.reserve(tenant, 1));
        cache.release(tenant, 1);
    }
    assert!(!cache.reserve(1, 15), "a request can't evict its own prefix");
    assert!(cache.reserve(3, 1));
    assert_eq!(
        [0, 1, 2, 3].map(|tenant| cache.contains(tenant)),
        [true, true, false, true]
    );
}
