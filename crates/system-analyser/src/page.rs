//! What the book's page asks, in JSON. The text of a description is all that it keeps: form and picture are made from it.
//!
//! | request | answer |
//! |---|---|
//! | `{"examples":{}}` | names and texts of the ready descriptions |
//! | `{"look":{"text":"…","width":360}}` | form, picture, and what is wrong; with a `change`, these and the text after it |
//! | `{"watch":{"text":"…","width":360,"parts":[…],"struck":[2]}}` | the picture at a moment of a fault |
//! | `{"judge":{"text":"…","seed":1,"width":480}}` | what is known so far, and how many runs are `due`; `against` is another text |
//! | `{"run":{"case":3}}` | the `result` of one of these |
//! | `{"take":{"results":[…]}}` | as `judge`, further on; with no run `due` the answer is whole |

mod asks;
mod draft;
mod form;
mod judging;
mod picture;

use crate::course::State;
use crate::crew::Order;
use crate::{READY, read};
use draft::{Change, Draft};
use judging::{Case, Judging};
use serde::Deserialize;
use serde_json::{Value, json};

// The name stands outside: with `"op"` among the fields, as in the labs, the module is larger.
#[derive(Deserialize)]
#[serde(rename_all = "lowercase", deny_unknown_fields)]
enum Request {
    Examples {},
    Look {
        text: String,
        change: Option<Change>,
        width: f64,
    },
    Watch {
        text: String,
        width: f64,
        parts: Vec<State>,
        struck: Vec<usize>,
    },
    Judge(Case),
    Run {
        case: usize,
    },
    Take {
        results: Vec<Vec<u8>>,
    },
}

/// One worker of the page.
#[derive(Default)]
pub struct Page {
    judging: Option<Judging>,
}

impl Page {
    /// Answers a request. What is wrong with one gives `{"error":"…"}`.
    pub fn handle(&mut self, request: &str) -> String {
        let answer = serde_json::from_str(request).map_err(|error| error.to_string());
        let answer = answer.and_then(|request| self.answer(request));
        answer.unwrap_or_else(|error| json!({ "error": error })).to_string()
    }

    fn answer(&mut self, request: Request) -> Result<Value, String> {
        match request {
            Request::Examples {} => Ok(json!({ "examples": READY })),
            Request::Look { text, change: None, width } => Ok(look(&text, width)),
            Request::Look { text, change: Some(change), width } => {
                let mut draft = Draft::of(&text).ok_or("the text is not valid TOML; fix it first")?;
                draft.change(&change)?;
                Ok(look(&draft.text(), width))
            }
            Request::Watch { text, width, parts, struck } => {
                let (draft, system) = Draft::of(&text)
                    .zip(read(&text).ok())
                    .ok_or("the description contains an error")?;
                Ok(json!({ "picture": picture::draw(&draft, Some((&system, &parts)), &struck, width) }))
            }
            Request::Judge(case) => self.judging.insert(Judging::of(case)).go_on(None),
            Request::Run { case } => self.order(Order::Run(case)),
            Request::Take { results } => self.order(Order::Take(results)),
        }
    }

    fn order(&mut self, order: Order) -> Result<Value, String> {
        self.judging
            .as_mut()
            .ok_or("no evaluation is in progress")?
            .go_on(Some(order))
    }
}

fn look(text: &str, width: f64) -> Value {
    let (draft, read) = (Draft::of(text), read(text));
    let system = read.as_ref().ok();
    let states = system.map(State::usual);
    json!({
        "text": text,
        "mistake": read.as_ref().err(),
        "assumed": system.map(|system| system.assumed()),
        "form": draft.as_ref().map(form::of),
        "picture": draft.as_ref().map(|draft| picture::draw(draft, system.zip(states.as_deref()), &[], width)),
    })
}
