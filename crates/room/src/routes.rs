//! The room over HTTP. Each page asks for its view and waits until there is another; so whoever was away only has to ask again.

use crate::assets;
use crate::rate_limit::RateLimits;
use crate::room::{EntryId, Joining, Refusal, Room, Sent, Who};
use crate::stage::Order;
use crate::views::in_words;
use anyhow::Context;
use axum::extract::{DefaultBodyLimit, FromRequestParts, Query, Request, State};
use axum::http::{StatusCode, header, request::Parts};
use axum::middleware::{Next, from_fn_with_state};
use axum::response::{IntoResponse, Response};
use axum::routing::{get, post};
use axum::{Extension, Json, Router};
use board::live::{self, Truths};
use serde::Deserialize;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::net::IpAddr;
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::{Mutex, watch};
use workbook::steps::Entry;

/// Bytes of a request, at most: six reasons of the widest letters take a third of it.
const LARGEST: usize = 72 * 1024;
/// After so long a view is sent although it is the same: by that a page knows that the room is still there.
const WAIT: Duration = Duration::from_secs(20);
/// The wall and the instructor wait so long for more changes, since their views take work.
const GATHER: Duration = Duration::from_millis(150);
/// Delays a 429 response, which slows down a client that retries in a tight loop.
const REJECTION_DELAY: Duration = Duration::from_secs(1);

/// What all requests share.
pub(crate) struct Shared {
    room: Arc<Mutex<Room>>,
    limits: RateLimits,
    /// Told of each change that the wall and the instructor may see, and of those that phones may.
    changed: [watch::Sender<()>; 2],
    /// What the simulator gave, by design.
    truths: Mutex<BTreeMap<String, Truths>>,
    /// Is it asked only when an answer is to be shown?
    lazy: bool,
}

type App = State<Arc<Shared>>;
type Told<T = Json<Value>> = Result<T, Refusal>;

impl Shared {
    pub(crate) fn new(room: Room, lazy: bool) -> Shared {
        Shared {
            limits: RateLimits::new(room.phones_per_address),
            room: Arc::new(Mutex::new(room)),
            changed: Default::default(),
            truths: Mutex::default(),
            lazy,
        }
    }

    /// Work that waits for the disk, or takes long. Once begun it is finished, also if the phone has gone.
    async fn with<T: Send + 'static>(&self, work: impl FnOnce(&mut Room) -> Told<T> + Send + 'static) -> Told<T> {
        let mut room = Arc::clone(&self.room).lock_owned().await;
        tokio::task::spawn_blocking(move || work(&mut room))
            .await
            .context("internal error while handling a request")?
    }

    /// The same for a change, which wakes the wall and perhaps all phones.
    async fn change<T: Send + 'static>(
        &self,
        phones: bool,
        work: impl FnOnce(&mut Room) -> Told<T> + Send + 'static,
    ) -> Told<T> {
        let changed = self.changed.clone();
        self.with(move |room| {
            let (before, done) = (room.version(Who::Wall), work(room)?);
            // What is only sent again wakes nobody.
            if room.version(Who::Wall) != before {
                changed[..=usize::from(phones)]
                    .iter()
                    .for_each(|pages| pages.send_replace(()));
            }
            Ok(done)
        })
        .await
    }

    /// What the run gives for the design that the room is at, with that design's folder.
    async fn truths(&self) -> Told<(String, Truths)> {
        let (place, entry) = {
            let room = self.room.lock().await;
            let Entry { manifest, folder } = room.entry();
            (
                room.place.clone(),
                Entry { manifest: manifest.clone(), folder: folder.clone() },
            )
        };
        let (folder, mut known) = (entry.folder.clone(), self.truths.lock().await);
        if !known.contains_key(&folder) {
            let asked = tokio::task::spawn_blocking(move || live::truths(&place, &entry));
            known.insert(
                folder.clone(),
                asked.await.context("internal error while running the simulator")??,
            );
        }
        Ok((folder.clone(), known[&folder].clone()))
    }

    /// Asks the simulator now, so that nobody waits for it later. A failure is told when an answer is wanted.
    pub(crate) fn prepare(self: Arc<Shared>) {
        if !self.lazy {
            tokio::spawn(async move { _ = self.truths().await });
        }
    }
}

impl IntoResponse for Refusal {
    fn into_response(self) -> Response {
        let (status, why, questions) = match self {
            Refusal::Unknown => (
                StatusCode::FORBIDDEN,
                "This page needs a valid access key. Open the full link you were given, including the part after the #.".into(),
                None,
            ),
            Refusal::Because(why) => (StatusCode::UNPROCESSABLE_ENTITY, why, None),
            Refusal::Sheet(wrong) => (
                StatusCode::UNPROCESSABLE_ENTITY,
                "The worksheet cannot be committed yet. Fix the marked answers first.".into(),
                Some(wrong),
            ),
            Refusal::TooMuch => (
                StatusCode::TOO_MANY_REQUESTS,
                "Too many requests. Please wait a few seconds.".into(),
                None,
            ),
            Refusal::Broken(error) => {
                eprintln!("error: {error:#}");
                (
                    StatusCode::INTERNAL_SERVER_ERROR,
                    "The server hit an error. The details are in the instructor's terminal.".into(),
                    None,
                )
            }
        };
        (status, Json(json!({ "why": why, "questions": questions }))).into_response()
    }
}

impl FromRequestParts<Arc<Shared>> for Who {
    type Rejection = Refusal;

    async fn from_request_parts(request: &mut Parts, _: &Arc<Shared>) -> Told<Who> {
        request.extensions.get().copied().ok_or(Refusal::Unknown)
    }
}

/// Middleware that resolves the bearer key to a [`Who`] and applies the rate limits.
async fn admit(State(shared): App, Extension(from): Extension<IpAddr>, mut request: Request, next: Next) -> Response {
    let authorization = request.headers().get(header::AUTHORIZATION);
    let who = match authorization.and_then(|value| value.to_str().ok()?.strip_prefix("Bearer ")) {
        Some(key) => shared.room.lock().await.who(key).ok(),
        None => None,
    };
    if let Err(reason) = shared.limits.check(from, who, request.uri().path()) {
        let room = shared.room.lock().await;
        match who {
            Some(Who::Phone(me)) => room.rejections.record(reason, room.name(me)),
            _ => room.rejections.record(reason, from),
        }
        drop(room);
        tokio::time::sleep(REJECTION_DELAY).await;
        return Refusal::TooMuch.into_response();
    }
    if let Some(who) = who {
        request.extensions_mut().insert(who);
    }
    next.run(request).await
}

impl Who {
    fn phone(self) -> Told<usize> {
        if let Who::Phone(me) = self {
            Ok(me)
        } else {
            Err(Refusal::Unknown)
        }
    }

    fn lead(self) -> Told<()> {
        if self == Who::Lead {
            Ok(())
        } else {
            Err(Refusal::Unknown)
        }
    }
}

/// All that the room answers. Its pages are alike for everybody, and empty without a key.
pub(crate) fn app(shared: Arc<Shared>, book: &Path) -> Router {
    assets::router(book)
        .route("/api/join", post(join))
        .route("/api/group", post(group))
        .route("/api/view", get(view))
        .route("/api/read", post(read))
        .route("/api/commit", post(commit))
        .route("/api/worksheet", get(worksheet))
        .route("/api/order", post(order))
        .route("/api/slips", get(slips))
        .route("/api/board", get(board))
        .route("/api/remove", post(remove))
        .route("/api/restore", post(restore))
        .route("/api/rejections", get(rejections))
        .layer(DefaultBodyLimit::max(LARGEST))
        .layer(from_fn_with_state(Arc::clone(&shared), admit))
        .with_state(shared)
}

async fn join(State(shared): App, Extension(from): Extension<IpAddr>, Json(joining): Json<Joining>) -> Told {
    let key = shared.change(false, move |room| room.join(joining, from)).await?;
    Ok(Json(json!({ "key": key })))
}

#[derive(Deserialize)]
struct Group {
    code: String,
}

async fn group(State(shared): App, who: Who, Json(Group { code }): Json<Group>) -> Told {
    let me = who.phone()?;
    shared
        .change(false, move |room| room.group(me, &code).map(|()| Json(room.view(who))))
        .await
}

#[derive(Deserialize)]
struct Seen {
    seen: Option<String>,
}

async fn view(State(shared): App, who: Who, Query(Seen { seen }): Query<Seen>) -> Told {
    let is_a_phone = who.phone().is_ok();
    let mut changes = shared.changed[usize::from(is_a_phone)].subscribe();
    let another =
        async { while seen == Some(shared.room.lock().await.version(who)) && changes.changed().await.is_ok() {} };
    _ = tokio::time::timeout(WAIT, another).await;
    if !is_a_phone && seen.is_some() {
        tokio::time::sleep(GATHER).await;
    }
    shared.with(move |room| Ok(Json(room.view(who)))).await
}

/// Says how a sheet is understood, and freezes nothing.
async fn read(State(shared): App, who: Who, Json(sent): Json<Sent>) -> Told {
    who.phone()?;
    let room = shared.room.lock().await;
    let (answers, questions) = (room.read(&sent)?, &room.design(&sent.design)?.manifest.questions);
    Ok(Json(
        answers
            .iter()
            .zip(questions)
            .map(|(answer, question)| in_words(answer, question))
            .collect(),
    ))
}

async fn commit(State(shared): App, who: Who, Json(sent): Json<Sent>) -> Told {
    let me = who.phone()?;
    shared
        .change(sent.groups, move |room| {
            room.commit(me, &sent).map(|()| Json(room.view(who)))
        })
        .await
}

#[derive(Deserialize)]
struct Which {
    design: String,
    groups: bool,
}

async fn worksheet(State(shared): App, who: Who, Query(Which { design, groups }): Query<Which>) -> Told {
    let me = who.phone()?;
    shared
        .with(move |room| Ok(Json(room.worksheet(me, &design, groups)?.into())))
        .await
}

async fn order(State(shared): App, who: Who, Json(order): Json<Order>) -> Told {
    who.lead()?;
    let (moves_on, reveals) = (matches!(order, Order::Design(_)), matches!(order, Order::Reveal(_)));
    let of = if reveals { Some(shared.truths().await?) } else { None };
    let view = shared.change(true, move |room| {
        // The room may have gone on to another design while the simulator ran.
        let truths = of
            .filter(|(design, _)| *design == room.store.stage.design)
            .map(|(_, truths)| truths);
        room.obey(order, &truths.unwrap_or_default())
            .map(|()| Json(room.view(who)))
    });
    let view = view.await?;
    if moves_on {
        shared.prepare();
    }
    Ok(view)
}

async fn remove(State(shared): App, who: Who, Json(id): Json<EntryId>) -> Told {
    who.lead()?;
    shared
        .change(true, move |room| {
            room.set_removed(id, true).map(|()| Json(room.view(who)))
        })
        .await
}

async fn restore(State(shared): App, who: Who, Json(id): Json<EntryId>) -> Told {
    who.lead()?;
    shared
        .change(true, move |room| {
            room.set_removed(id, false).map(|()| Json(room.view(who)))
        })
        .await
}

async fn rejections(State(shared): App, who: Who) -> Told {
    who.lead()?;
    Ok(Json(json!(shared.room.lock().await.rejections.counters())))
}

async fn slips(State(shared): App, who: Who) -> Told {
    who.lead()?;
    shared.with(|room| Ok(Json(room.slips()))).await
}

async fn board(State(shared): App, who: Who) -> Told {
    who.lead()?;
    shared
        .with(|room| Ok(Json(room.board().page(room.store.stage.names).into())))
        .await
}
