// Optional, after step 4: fix .NET's standard resilience handler by changing only its settings.
//
// These are its defaults. Change them until a model of the handler passes all of step 4's scenarios:
//
//     cargo test -p retry-storm --test dotnet -- --ignored
//
// The test prints every scenario's limits and results. It isn't a step, and earns no points.

/// `Retry.MaxRetryAttempts`: the most retries after the first attempt. From 1 to 10.
pub const MAX_RETRY_ATTEMPTS: u32 = 3;

/// `Retry.Delay`: the typical backoff before the first retry. Later ones grow exponentially. From 0 to 10,000 ms.
pub const DELAY_MS: f64 = 2000.0;

/// `CircuitBreaker.FailureRatio`: the fraction of recent attempts that must fail to open the breaker. From 0 to 1.
pub const FAILURE_RATIO: f64 = 0.1;
