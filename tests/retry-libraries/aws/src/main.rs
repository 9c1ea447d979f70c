//! Drives a generated client of the AWS SDK for Rust against an in-process fake, under Tokio's paused clock.
//! `../check.py` describes the input and output.

use aws_sdk_sts::config::timeout::TimeoutConfig;
use aws_sdk_sts::config::{BehaviorVersion, Credentials, Region};
use aws_sdk_sts::{Client, Config};
use aws_smithy_runtime_api::client::http::{HttpConnector, HttpConnectorFuture, SharedHttpConnector, http_client_fn};
use aws_smithy_runtime_api::client::orchestrator::{HttpRequest, HttpResponse};
use std::cell::Cell;
use std::ops::Range;
use std::time::Duration;
use tokio::time::{Instant, sleep, sleep_until};

type Reply = Option<(u64, bool)>;
type Script = ((u64, u64), Vec<(u64, Vec<Reply>)>);

const SUCCESS: &str = "<GetCallerIdentityResponse><GetCallerIdentityResult/></GetCallerIdentityResponse>";

tokio::task_local! {
    /// The current request's replies, and its attempts so far.
    static REQUEST: (Vec<Reply>, Cell<usize>);
}

#[derive(Debug)]
struct Fake {
    stall: Range<Instant>,
}

impl HttpConnector for Fake {
    fn call(&self, _: HttpRequest) -> HttpConnectorFuture {
        let reply = REQUEST.with(|(replies, attempts)| replies[attempts.replace(attempts.get() + 1)]);
        let reply = reply.filter(|_| !self.stall.contains(&Instant::now()));
        HttpConnectorFuture::new(async move {
            let Some((delay, ok)) = reply else {
                return std::future::pending().await;
            };
            sleep(Duration::from_millis(delay)).await;
            let (status, body) = if ok { (200, SUCCESS) } else { (500, "") };
            Ok(HttpResponse::new(status.try_into().unwrap(), body.into()))
        })
    }
}

async fn run(number: usize, ((from, to), requests): Script) -> Vec<(bool, usize)> {
    let start = Instant::now();
    let at = |ms| start + Duration::from_millis(ms);
    let fake = SharedHttpConnector::new(Fake { stall: at(from)..at(to) });
    let timeouts = TimeoutConfig::builder().operation_attempt_timeout(Duration::from_secs(1));
    let config = Config::builder()
        .behavior_version(BehaviorVersion::latest())
        // Clients in one program share a token bucket if they have the same service and region.
        .region(Region::new(format!("fake-{number}")))
        .credentials_provider(Credentials::new("fake", "fake", None, None, "fake"))
        .endpoint_url("http://127.0.0.1")
        .http_client(http_client_fn(move |_, _| fake.clone()))
        .timeout_config(timeouts.build());
    let client = Client::from_conf(config.build());
    let mut calls = Vec::new();
    for (arrival, replies) in requests {
        sleep_until(at(arrival)).await;
        let call = client.get_caller_identity().send();
        let counted = async { (call.await.is_ok(), REQUEST.with(|(_, attempts)| attempts.get())) };
        calls.push(tokio::spawn(REQUEST.scope((replies, Cell::new(0)), counted)));
    }
    let mut outcomes = Vec::new();
    for call in calls {
        outcomes.push(call.await.unwrap());
    }
    outcomes
}

fn main() -> Result<(), Box<dyn std::error::Error>> {
    let scripts: Vec<Script> = serde_json::from_str(&std::io::read_to_string(std::io::stdin())?)?;
    let runtime = tokio::runtime::Builder::new_current_thread()
        .enable_time()
        .start_paused(true)
        .build()?;
    let scripts = scripts.into_iter().enumerate();
    let outcomes: Vec<_> = scripts.map(|(i, script)| runtime.block_on(run(i, script))).collect();
    println!("{}", serde_json::to_string(&outcomes)?);
    Ok(())
}
