// Settings with which the model of .NET's handler passes step 4's scenarios. They are not a recommendation.

pub const MAX_RETRY_ATTEMPTS: u32 = 1;
pub const DELAY_MS: f64 = 200.0;
pub const FAILURE_RATIO: f64 = 0.5;
