//! The JSON API. Pages long-poll for a complete, versioned view, so reconnecting needs no replay.

use crate::answers::Submission;
use crate::assets;
use crate::polls::VoteRequest;
use crate::rate_limit::RateLimits;
use crate::room::{ApiError, EntryId, JoinRequest, Role, Room};
use crate::stage::Command;
use anyhow::Context;
use axum::extract::{DefaultBodyLimit, FromRequestParts, Query, Request, State};
use axum::http::{StatusCode, header, request::Parts};
use axum::middleware::{Next, from_fn_with_state};
use axum::response::{IntoResponse, Response};
use axum::routing::{get, post};
use axum::{Extension, Json, Router};
use serde::Deserialize;
use serde_json::{Value, json};
use std::net::IpAddr;
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::{Mutex, watch};

/// Three times the size of six maximum-length reasons in four-byte characters.
const MAX_BODY_BYTES: usize = 72 * 1024;
/// An unchanged view is returned after this long, as a heartbeat.
const POLL_TIMEOUT: Duration = Duration::from_secs(20);
/// The projector and instructor views are expensive, so changes within this window are batched.
const BATCH_WINDOW: Duration = Duration::from_millis(150);
/// Delays a 429 response, which slows down a client that retries in a tight loop.
const REJECTION_DELAY: Duration = Duration::from_secs(1);

pub(crate) struct AppState {
    room: Arc<Mutex<Room>>,
    limits: RateLimits,
    /// Change notifications: index 0 for the projector and instructor, index 1 for phones.
    changed: [watch::Sender<()>; 2],
}

type App = State<Arc<AppState>>;
type ApiResult<T = Json<Value>> = Result<T, ApiError>;

impl AppState {
    pub(crate) fn new(room: Room) -> AppState {
        AppState {
            limits: RateLimits::new(room.phones_per_address),
            room: Arc::new(Mutex::new(room)),
            changed: Default::default(),
        }
    }

    /// Runs blocking work under the room's lock. Once started, it completes even if the client disconnects.
    async fn with<T: Send + 'static>(
        &self,
        work: impl FnOnce(&mut Room) -> ApiResult<T> + Send + 'static,
    ) -> ApiResult<T> {
        let mut room = Arc::clone(&self.room).lock_owned().await;
        tokio::task::spawn_blocking(move || work(&mut room))
            .await
            .context("internal error while handling a request")?
    }

    /// Applies a change, then wakes the projector and instructor and, if `phones` is set, every phone.
    async fn change<T: Send + 'static>(
        &self,
        phones: bool,
        work: impl FnOnce(&mut Room) -> ApiResult<T> + Send + 'static,
    ) -> ApiResult<T> {
        let changed = self.changed.clone();
        self.with(move |room| {
            let (before, result) = (room.version(Role::Projector), work(room)?);
            // A retry that changes nothing wakes nobody.
            if room.version(Role::Projector) != before {
                changed[..=usize::from(phones)]
                    .iter()
                    .for_each(|pages| pages.send_replace(()));
            }
            Ok(result)
        })
        .await
    }
}

impl IntoResponse for ApiError {
    fn into_response(self) -> Response {
        let (status, message, questions) = match self {
            ApiError::Forbidden => (
                StatusCode::FORBIDDEN,
                "This page needs a valid access key. Open the full link you were given, including the part after the #.".into(),
                None,
            ),
            ApiError::Invalid(message) => (StatusCode::UNPROCESSABLE_ENTITY, message, None),
            ApiError::Sheet(errors) => (
                StatusCode::UNPROCESSABLE_ENTITY,
                "Your answer was not committed. Correct it and try again.".into(),
                Some(errors),
            ),
            ApiError::RateLimited => (
                StatusCode::TOO_MANY_REQUESTS,
                "Too many requests. Please wait a few seconds.".into(),
                None,
            ),
            ApiError::Internal(error) => {
                eprintln!("error: {error:#}");
                (
                    StatusCode::INTERNAL_SERVER_ERROR,
                    "The server hit an error. The details are in the instructor's terminal.".into(),
                    None,
                )
            }
        };
        (status, Json(json!({ "why": message, "questions": questions }))).into_response()
    }
}

impl FromRequestParts<Arc<AppState>> for Role {
    type Rejection = ApiError;

    async fn from_request_parts(request: &mut Parts, _: &Arc<AppState>) -> ApiResult<Role> {
        request.extensions.get().copied().ok_or(ApiError::Forbidden)
    }
}

/// Middleware that resolves the bearer key to a [`Role`] and applies the rate limits.
async fn admit(State(shared): App, Extension(from): Extension<IpAddr>, mut request: Request, next: Next) -> Response {
    let authorization = request.headers().get(header::AUTHORIZATION);
    let role = match authorization.and_then(|value| value.to_str().ok()?.strip_prefix("Bearer ")) {
        Some(key) => shared.room.lock().await.role(key).ok(),
        None => None,
    };
    if let Err(reason) = shared.limits.check(from, role, request.uri().path()) {
        let room = shared.room.lock().await;
        match role {
            Some(Role::Phone(me)) => room.rejections.record(reason, room.name(me)),
            _ => room.rejections.record(reason, from),
        }
        drop(room);
        tokio::time::sleep(REJECTION_DELAY).await;
        return ApiError::RateLimited.into_response();
    }
    if let Some(role) = role {
        request.extensions_mut().insert(role);
    }
    next.run(request).await
}

impl Role {
    fn phone(self) -> ApiResult<usize> {
        if let Role::Phone(me) = self {
            Ok(me)
        } else {
            Err(ApiError::Forbidden)
        }
    }

    fn require_instructor(self) -> ApiResult<()> {
        if self == Role::Instructor {
            Ok(())
        } else {
            Err(ApiError::Forbidden)
        }
    }
}

/// Builds the router for the API and the static files.
pub(crate) fn app(shared: Arc<AppState>, book: &Path, slides: &str) -> Router {
    assets::router(book, slides)
        .route("/api/join", post(join))
        .route("/api/group", post(group))
        .route("/api/view", get(view))
        .route("/api/commit", post(commit))
        .route("/api/vote", post(vote))
        .route("/api/worksheet", get(worksheet))
        .route("/api/command", post(command))
        .route("/api/slips", get(slips))
        .route("/api/board", get(board))
        .route("/api/remove", post(remove))
        .route("/api/restore", post(restore))
        .route("/api/rejections", get(rejections))
        .layer(DefaultBodyLimit::max(MAX_BODY_BYTES))
        .layer(from_fn_with_state(Arc::clone(&shared), admit))
        .with_state(shared)
}

async fn join(State(shared): App, Extension(from): Extension<IpAddr>, Json(request): Json<JoinRequest>) -> ApiResult {
    let key = shared.change(false, move |room| room.join(request, from)).await?;
    Ok(Json(json!({ "key": key })))
}

#[derive(Deserialize)]
struct GroupRequest {
    code: String,
}

async fn group(State(shared): App, role: Role, Json(GroupRequest { code }): Json<GroupRequest>) -> ApiResult {
    let me = role.phone()?;
    shared
        .change(false, move |room| room.group(me, &code).map(|()| Json(room.view(role))))
        .await
}

#[derive(Deserialize)]
struct PollQuery {
    seen: Option<String>,
}

async fn view(State(shared): App, role: Role, Query(PollQuery { seen }): Query<PollQuery>) -> ApiResult {
    let is_a_phone = role.phone().is_ok();
    let mut changes = shared.changed[usize::from(is_a_phone)].subscribe();
    let next_version =
        async { while seen == Some(shared.room.lock().await.version(role)) && changes.changed().await.is_ok() {} };
    _ = tokio::time::timeout(POLL_TIMEOUT, next_version).await;
    if !is_a_phone && seen.is_some() {
        tokio::time::sleep(BATCH_WINDOW).await;
    }
    shared.with(move |room| Ok(Json(room.view(role)))).await
}

async fn commit(State(shared): App, role: Role, Json(submission): Json<Submission>) -> ApiResult {
    let me = role.phone()?;
    shared
        .change(submission.groups, move |room| {
            room.commit(me, &submission).map(|()| Json(room.view(role)))
        })
        .await
}

async fn vote(State(shared): App, role: Role, Json(request): Json<VoteRequest>) -> ApiResult {
    let me = role.phone()?;
    shared
        .change(false, move |room| {
            room.vote(me, request).map(|()| Json(room.view(role)))
        })
        .await
}

/// A design's individual or group answers.
#[derive(Deserialize)]
struct RoundQuery {
    design: String,
    groups: bool,
}

async fn worksheet(
    State(shared): App,
    role: Role,
    Query(RoundQuery { design, groups }): Query<RoundQuery>,
) -> ApiResult {
    let me = role.phone()?;
    shared
        .with(move |room| Ok(Json(room.worksheet(me, &design, groups)?.into())))
        .await
}

async fn command(State(shared): App, role: Role, Json(command): Json<Command>) -> ApiResult {
    role.require_instructor()?;
    shared
        .change(true, move |room| room.apply(command).map(|()| Json(room.view(role))))
        .await
}

async fn remove(State(shared): App, role: Role, Json(id): Json<EntryId>) -> ApiResult {
    role.require_instructor()?;
    shared
        .change(true, move |room| {
            room.set_removed(id, true).map(|()| Json(room.view(role)))
        })
        .await
}

async fn restore(State(shared): App, role: Role, Json(id): Json<EntryId>) -> ApiResult {
    role.require_instructor()?;
    shared
        .change(true, move |room| {
            room.set_removed(id, false).map(|()| Json(room.view(role)))
        })
        .await
}

async fn rejections(State(shared): App, role: Role) -> ApiResult {
    role.require_instructor()?;
    Ok(Json(json!(shared.room.lock().await.rejections.counters())))
}

async fn slips(State(shared): App, role: Role) -> ApiResult {
    role.require_instructor()?;
    shared.with(|room| Ok(Json(room.slips()))).await
}

async fn board(State(shared): App, role: Role, Query(RoundQuery { design, groups }): Query<RoundQuery>) -> ApiResult {
    role.require_instructor()?;
    shared
        .with(move |room| Ok(Json(room.board(&design, groups)?.page(room.store.stage.names).into())))
        .await
}
