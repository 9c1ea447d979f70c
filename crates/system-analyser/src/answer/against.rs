//! Two proposals side by side, on the same load and the same luck.

use super::reverses::sentence;
use super::{Answer, Finding, Section};
use crate::crew::Crew;
use crate::day::Day;
use crate::description::{Fault, Load, System};
use crate::faults::{Class, Struggle};
use crate::numbers::{Bears, Number};
use crate::recovery::Recovery;
use crate::reversal::nearest;
use crate::words::{money, share, share_beside, span};
use crate::{Effort, Mistake, availability, check, flow};

/// A row of the comparison: what is compared, and its value for each.
pub type Row = [String; 3];

/// Holds the second against the load and the promise of the first. Gives the rows, and which is ahead until when.
///
/// # Errors
/// What is wrong with the second at that load, or that its prices are in another currency.
pub fn against(first: &System, second: &System, effort: Effort) -> Result<(Vec<Row>, Section), Mistake> {
    Crew::here(async |crew| compare(first, second, effort, crew).await)
}

pub(crate) async fn compare(
    first: &System,
    second: &System,
    effort: Effort,
    crew: &Crew,
) -> Result<(Vec<Row>, Section), Mistake> {
    let load = Load { per_s: first.load.per_s, peak_to_mean: first.load.peak_to_mean, ..second.load };
    let second = &System { load, promise: first.promise, up: first.up, ..second.clone() };
    if [first, second].iter().all(|one| !one.currency.is_empty()) && first.currency != second.currency {
        let what = format!(
            "its prices are in {}, but the other system's are in {}; use one currency for both",
            second.currency, first.currency
        );
        let priced = second.parts.iter().find(|part| part.price.is_some());
        return Err(Mistake::of(priced.unwrap_or(&second.parts[0]), &what));
    }
    let both = [
        Answer::of_a_day(first, effort).struck(crew).await,
        Answer::of_a_day(second, effort).struck(crew).await,
    ];
    let row = |what: &str, of: &dyn Fn(&Answer<'_>) -> Option<String>| {
        let [a, b] = both.each_ref().map(|answer| of(answer).unwrap_or("–".into()));
        [what.to_owned(), a, b]
    };
    let has_latency = |a: &Answer<'_>| a.day.unbounded_latency(a.system).is_none();
    let mut rows = vec![
        row("", &|a| Some(a.system.name.clone())),
        row("served on time", &|a| {
            Some(share_beside(a.day.kept.share, first.promise.share))
        }),
        row("monthly cost", &|a| {
            Some(flow::monthly(a.system))
                .filter(|bill| *bill > 0.0)
                .map(|bill| money(bill, &a.system.currency))
        }),
        row("bottleneck", &|a| {
            Some(flow::greatest(&a.day.busy)).map(|p| format!("{}, {}", a.name(p), share(a.day.busy[p])))
        }),
        row("p50", &|a| a.day.percentile(0.5).map(span).filter(|_| has_latency(a))),
        row("p99", &|a| a.p99().filter(|_| has_latency(a))),
        row("availability", &|a| Some(share(a.availability.up))),
    ];
    let fared = |a: &Answer<'_>, is_it: &dyn Fn(Option<Class>, &Struggle) -> bool| {
        let (_, struggle) = a
            .struggles
            .iter()
            .find(|(class, struggle)| is_it(*class, struggle) && a.is_telling(struggle))?;
        let after = match struggle.recovery {
            Recovery::After(0.0) => "recovers immediately".into(),
            Recovery::After(seconds) => format!("recovers in {}", span(seconds)),
            Recovery::Mending(_) => "recovers slowly".into(),
            Recovery::Inconclusive => "recovery is inconclusive".into(),
            Recovery::Never => "does not recover".into(),
            Recovery::Flooded => "retry storm".into(),
        };
        Some(format!(
            "{}: {} on time, {after}",
            a.fault(struggle),
            share(struggle.during.share())
        ))
    };
    for (class, what) in [
        (Class::Partial, "worst partial fault"),
        (Class::Correlated, "worst correlated fault"),
        (Class::Recovery, "worst recovery"),
    ] {
        rows.push(row(what, &|a| fared(a, &|of, _| of == Some(class))));
    }
    let only_second = second
        .faults
        .iter()
        .filter(|fault| first.faults.iter().all(|ours| ours.name != fault.name));
    for Fault { name, .. } in first.faults.iter().chain(only_second) {
        rows.push(row(&format!("your fault “{name}”"), &|a| {
            fared(a, &|_, struggle| struggle.fault.name == *name)
        }));
    }
    rows.extend(differences([first, second]));
    let mut findings: Vec<Finding> = places(&both, effort, crew)
        .await
        .into_iter()
        .map(Finding::from)
        .collect();
    if both.iter().any(|answer| !answer.caveats().is_empty()) {
        findings.push(Finding::from(
            "At least one system was too large to simulate at full scale. Evaluate each separately to see how that affects the results.".to_owned(),
        ));
    }
    Ok((rows, Section { title: "ahead", findings }))
}

/// The first few numbers in which they differ.
fn differences(systems: [&System; 2]) -> Vec<Row> {
    const FEW: usize = 8;
    let [ours, theirs] = systems.map(System::numbers);
    let mut rows: Vec<Row> = Vec::new();
    for Number { key, .. } in ours
        .iter()
        .chain(&theirs)
        .filter(|number| !number.key.ends_with(".takes"))
    {
        let said = |all: &[Number], system| {
            all.iter()
                .find(|number| number.key == *key)
                .map(|number| number.print(number.value, system))
        };
        let [a, b] = [said(&ours, systems[0]), said(&theirs, systems[1])];
        if a != b && rows.iter().all(|row| row[0] != *key) {
            rows.push([key.clone(), a.unwrap_or("–".into()), b.unwrap_or("–".into())]);
        }
    }
    if rows.len() > FEW {
        let more = format!("{} more parameters differ", rows.len() - FEW + 1);
        rows.splice(FEW - 1.., [[more, String::new(), String::new()]]);
    }
    rows
}

/// Does it keep all that is promised: times, and availability?
fn keeps(system: &System, day: &Day) -> Option<bool> {
    let is_up = system.up.is_none_or(|promised| {
        availability::whole(system, &day.in_use(system)).min(day.success_rate().high) >= promised
    });
    if is_up { day.keeps_all(system) } else { Some(false) }
}

/// Which of two is ahead, and why: the one that alone keeps what is promised; of two that do, the cheaper. None where that does not tell.
fn ahead(systems: [&System; 2], keeps: [Option<bool>; 2]) -> Option<(usize, &'static str)> {
    let bills = systems.map(flow::monthly);
    let are_priced = bills.iter().all(|bill| *bill > 0.0);
    match keeps {
        [Some(a), Some(b)] if a != b => Some((usize::from(b), "it is the only one that meets the SLOs")),
        [Some(true), Some(true)] if are_priced && bills[0] != bills[1] => Some((
            usize::from(bills[1] < bills[0]),
            "both meet the SLOs, and it costs less",
        )),
        _ => None,
    }
}

async fn places(both: &[Answer<'_>; 2], effort: Effort, crew: &Crew) -> Vec<String> {
    let systems = both.each_ref().map(|answer| answer.system);
    let today = both.each_ref().map(|answer| keeps(answer.system, &answer.day));
    let name = |i: usize| format!("{} (the {})", systems[i].name, ["first", "second"][i]);
    let Some((leader, why)) = ahead(systems, today) else {
        return vec![
            match today {
                [Some(true), Some(true)] => "Neither is ahead: both meet the SLOs, and neither is known to cost less. This ranking ignores behaviour under failure.",
                [Some(false), Some(false)] => {
                    "Neither system meets the SLOs. Evaluate each separately to see what would have to change."
                }
                _ => "Neither is ahead: for at least one system, the SLO result is too close to call.",
            }
            .into(),
        ];
    };
    // What the two have in common is a fact of the world, and changes for both. Any other number changes for the one that has it.
    let all = systems.map(System::numbers);
    let mut turns: Vec<(Number, String, [bool; 2])> = Vec::new();
    for (i, number) in [0, 1]
        .into_iter()
        .flat_map(|i| all[i].iter().map(move |number| (i, number)))
    {
        // All times of a part together are a factor, which is 1 in both also where the times differ.
        let takes = |system: &System| {
            system
                .parts
                .iter()
                .find(|part| number.key == format!("part.{}.takes", part.name))
                .map(|part| part.takes.clone())
        };
        let is_common = takes(systems[0]) == takes(systems[1])
            && all[1 - i]
                .iter()
                .any(|their| (&their.key, their.value) == (&number.key, number.value));
        let mut named = number.clone();
        if !is_common {
            named.key += [" in the first system", " in the second system"][i];
        }
        if !is_common || i == 0 {
            turns.push((named, number.key.clone(), [i == 0, is_common || i == 1]));
        }
    }
    let found = nearest(
        crew,
        turns.iter().map(|(number, ..)| number.clone()).collect(),
        None,
        |named, value| {
            let (number, key, whom) = turns
                .iter()
                .find(|(number, ..)| number.key == named)
                .expect("it is one of them");
            let turned = [0, 1].map(|i| {
                if whom[i] {
                    systems[i].with(key, value)
                } else {
                    systems[i].clone()
                }
            });
            let keep = |i: usize| match whom[i] && number.bears != Bears::Bill {
                true => check::ways(&turned[i])
                    .ok()
                    .and_then(|()| keeps(&turned[i], &Day::quick(&turned[i], effort))),
                false => today[i],
            };
            ahead(turned.each_ref(), [0, 1].map(keep)).is_some_and(|(now, _)| now != leader)
        },
    )
    .await;
    let turn = sentence(
        [
            "The ranking stays the same, or neither is ahead,",
            "The ranking reverses",
        ],
        &found,
        systems[0],
    );
    vec![
        format!(
            "{} is ahead: {why}. This ranking ignores behaviour under failure.",
            name(leader)
        ),
        turn,
    ]
}
