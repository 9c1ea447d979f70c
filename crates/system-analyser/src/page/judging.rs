//! An answer as it grows in the page: the ordinary day first, then the faults, then what would reverse it.

use crate::answer::{Answer, compare};
use crate::crew::{Crew, Order, go_on};
use crate::description::{Struck, System};
use crate::faults::Struggle;
use crate::words::share;
use crate::{Effort, Mistake, read};
use figures::{About, TimeSeries};
use serde::Deserialize;
use serde_json::{Value, json};
use std::cell::Cell;
use std::pin::Pin;
use std::rc::Rc;

/// What is to be judged.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Case {
    text: String,
    against: Option<String>,
    seed: u64,
    /// Of the figures.
    width: f64,
    /// A share of the usual one, for a quick look.
    effort: Option<f64>,
}

pub(super) struct Judging {
    crew: Rc<Crew>,
    /// What the page has not been told yet.
    news: Rc<Cell<Option<Value>>>,
    work: Pin<Box<dyn Future<Output = Result<(), String>>>>,
}

impl Judging {
    pub(super) fn of(case: Case) -> Judging {
        let (crew, news) = (Rc::<Crew>::default(), Rc::<Cell<_>>::default());
        let theirs = (crew.clone(), news.clone());
        let work = async move { judge(&case, &theirs.0, |value| theirs.1.set(Some(value))).await };
        Judging { crew, news, work: Box::pin(work) }
    }

    /// Goes on until it halts again. Only the first time goes without an order.
    pub(super) fn go_on(&mut self, order: Option<Order>) -> Result<Value, String> {
        let due = self.crew.due.get();
        match &order {
            Some(Order::Run(case)) if *case >= due => return Err(format!("no such run; pending runs: {due}")),
            Some(Order::Take(all)) if due == 0 || all.len() != due => {
                return Err(format!("unexpected results; pending runs: {due}"));
            }
            _ => self.crew.order.set(order),
        }
        go_on(self.work.as_mut()).transpose()?;
        Ok(json!({ "due": self.crew.due.get(), "result": self.crew.result.take(), "answer": self.news.take() }))
    }
}

async fn judge(case: &Case, crew: &Crew, tell: impl Fn(Value)) -> Result<(), String> {
    let system = &read(&case.text).map_err(|mistake| format!("in the first description, {mistake}"))?;
    let effort = Effort::of(system, case.seed).times(case.effort.unwrap_or(1.0).clamp(0.001, 1.0));
    if let Some(other) = &case.against {
        let of_other = |mistake: Mistake| format!("in the second description, {mistake}");
        let other = read(other).map_err(of_other)?;
        let (rows, ahead) = compare(system, &other, effort, crew).await.map_err(of_other)?;
        tell(json!({ "rows": rows, "sections": [ahead] }));
        return Ok(());
    }
    let answer = Answer::of_a_day(system, effort);
    let mut sections = answer.sections().to_vec();
    // A section without findings is still to come.
    sections
        .iter_mut()
        .filter(|section| section.title == "faults")
        .for_each(|section| section.findings.clear());
    tell(json!({ "sections": sections, "caveats": answer.caveats() }));

    let answer = answer.struck(crew).await;
    let told = answer.told().enumerate();
    let faults: Vec<_> = told
        .map(|(i, told)| told.map(|(names, one)| watched(system, i, &names, one, case.width)))
        .collect();
    let mut sections = answer.sections().to_vec();
    tell(json!({ "sections": sections, "caveats": answer.caveats(), "faults": faults }));

    sections.push(answer.turn_all(crew).await);
    tell(json!({ "sections": sections, "caveats": answer.caveats(), "faults": faults }));
    Ok(())
}

/// A fault as it is watched: whom it strikes for how long, its moments, and what users see of it over time.
fn watched(
    system: &System,
    nth: usize,
    [label, name]: &[String; 2],
    Struggle { fault, course, during, .. }: &Struggle,
    width: f64,
) -> Value {
    let struck = match fault.struck {
        Struck::Machines { part, .. } => vec![part],
        Struck::Shared(shared) => system.shared[shared].parts.clone(),
    };
    let about = About::new(
        format!("own-fault-{nth}"),
        format!("Requests served on time when {name}"),
        "The percentage of requests served on time before, during and after the fault. The text beside the figure summarises the result.",
    );
    let points = course
        .0
        .iter()
        .filter_map(|moment| Some((moment.seconds, 100.0 * f64::from(moment.in_time?))));
    let figure = TimeSeries::new(about, "served on time", "%")
        .line("users", points)
        .shade(
            0.0,
            fault
                .lasts
                .max(course.0.last().map_or(0.0, |last| last.seconds / 200.0)),
            "fault",
        );
    json!({ "label": label, "in_time": share(during.share()), "name": name, "struck": struck, "lasts": fault.lasts, "moments": course, "figure": figure.range(0.0, 100.0).draw(width) })
}
