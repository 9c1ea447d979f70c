//! Renders a design's real libraries: `{{libraries 04 predict}}`, `results`, `test` and `checks`, and `{{score …}}` for one
//! result in a sentence. `theme/js/libraries/` enhances the markup.

use super::{Cx, Page, inline};
use crate::content::catalogue::Entry;
use crate::content::libraries::{Checks, FILE, Figures, Libraries, Row, measure_of, number};
use crate::simulation::exercises::checks::{self, Check};
use crate::simulation::facts::Range;
use crate::support::html::escape;
use judge::report::Direction;
use judge::score::{Score, Standing};

fn find<'a>(cx: &Cx<'a>, page: &Page, number: &str) -> Result<(&'a Entry, &'a Libraries), String> {
    let design = cx.catalogue.design(number)?;
    let libraries = design.libraries.as_ref();
    let libraries = libraries.ok_or_else(|| format!("design {number} has no {FILE}"))?;
    if !page.allows_spoilers(cx) {
        return Err("the libraries’ results would give the answer away here; put them inside {{spoiler …}}".into());
    }
    Ok((design, libraries))
}

/// `{{libraries 04 PART}}`.
pub(super) fn part(cx: &Cx<'_>, page: &Page, args: &str) -> Result<String, String> {
    let (design, part) = args.split_once(' ').unwrap_or((args, ""));
    let (design, libraries) = find(cx, page, design)?;
    let checks = checks::of_step(cx.root, design, libraries.step).map_err(|error| format!("{error:#}"))?;
    match part {
        "predict" => predictions(libraries, &checks),
        "results" => results(libraries, &checks),
        "test" => test(cx, design, libraries, &checks),
        "checks" => comparisons(&libraries.checks(cx.root)?),
        _ => Err(format!(
            "“{part}” is not a part; available: predict, results, test, checks"
        )),
    }
}

/// `{{score 04 MODEL MEASURE 20..30 %}}`, or `{{score 04 MODEL MEASURE < OTHER OTHER "words"}}`.
pub(super) fn score(cx: &Cx<'_>, page: &Page, args: &str) -> Result<String, String> {
    let (rest, words) = inline::split_quoted_text("score", args)?;
    let [number, model, measure, claim @ ..] = &rest.split_whitespace().collect::<Vec<_>>()[..] else {
        return Err("write, for example, {{score 04 grpc masks_lost_attempts.success_rate 97..99 %}}".into());
    };
    let (_, libraries) = find(cx, page, number)?;
    let score = libraries.score(model, measure)?;
    let checked = match claim {
        [sign @ ("<" | ">"), others @ ..] if !others.is_empty() => others
            .iter()
            .try_for_each(|other| compare(score, sign, libraries.score(other, measure)?)),
        range => in_range(score, &Range::parse(&range.join(" "))?),
    };
    checked.map_err(|error| format!("{model}’s {measure} {error}; fix the sentence"))?;
    let (class, shown) = words.map_or_else(|| ("fact", score.unbroken_text()), |words| ("said", words.into()));
    Ok(format!(
        "<data class=\"{class}\" value=\"{}\">{}</data>",
        score.value,
        escape(&shown)
    ))
}

/// The range is in the unit in which the score is printed.
fn in_range(score: &Score, Range { low, high, unit, .. }: &Range) -> Result<(), String> {
    let printed = score
        .text
        .strip_suffix(unit)
        .and_then(|number| number.trim().parse().ok());
    if printed.is_some_and(|value: f64| (*low..=*high).contains(&value)) {
        return Ok(());
    }
    Err(format!(
        "is {}, not {}",
        score.text,
        format!("{low} to {high} {unit}").trim_end()
    ))
}

/// The difference must be larger than the sampling noise.
fn compare(score: &Score, sign: &str, other: &Score) -> Result<(), String> {
    let expected = if (sign == "<") == (score.direction == Direction::AtMost) {
        Standing::Better
    } else {
        Standing::Worse
    };
    if score.standing(other) == expected {
        return Ok(());
    }
    Err(format!("is {}, which is not clearly {sign} {}", score.text, other.text))
}

/// An objective and its limit, as in `success rate: at least 99.5%`.
fn limit<'a>(libraries: &Libraries, checks: &'a [Check], score: &Score) -> Result<&'a str, String> {
    let scores = libraries.results_of(&libraries.test.model)?.scores.iter();
    let mut of_test = scores.filter(|each| each.test == score.test);
    let position = of_test.position(|each| each.has_same_objective(score));
    let check = checks.iter().find(|check| check.test == score.test);
    let (check, position) = check.zip(position).ok_or_else(|| {
        let measure = measure_of(score);
        format!("the step no longer has {measure}; run `cargo xtask verify NN --accept-reached`")
    })?;
    Ok(check
        .limits
        .get(position)
        .map_or("wrong decisions: none", String::as_str))
}

/// A row's scenario and limit.
fn heading(libraries: &Libraries, checks: &[Check], row: &Row) -> Result<String, String> {
    let limit = limit(libraries, checks, libraries.score(&libraries.test.model, &row.measure)?)?;
    Ok(format!("{} <small>{}</small>", escape(&row.scenario), escape(limit)))
}

/// A miss is marked by more than its colour.
fn cell(score: &Score) -> String {
    let text = escape(&score.text);
    if score.met {
        return format!("<td>{text}</td>");
    }
    format!("<td class=\"missed\"><span role=\"img\" aria-label=\"Misses the limit:\">✗</span> {text}</td>")
}

fn table(class: &str, label: &str, headers: &[&str], body: &str) -> String {
    let header = |text: &&str| format!("<th scope=\"col\">{}</th>", escape(text));
    let headers: String = headers.iter().map(header).collect();
    format!(
        "<div class=\"scroll {class}\" tabindex=\"0\" role=\"group\" aria-label=\"{label}\">\
         <table><thead><tr>{headers}</tr></thead>{body}</table></div>"
    )
}

fn predictions(libraries: &Libraries, checks: &[Check]) -> Result<String, String> {
    let tick = |name: &str| format!("<label><input type=\"checkbox\" value=\"{name}\"> {name}</label>");
    let ticks: String = libraries.all.iter().map(|each| tick(&escape(&each.name))).collect();
    let mut html = String::new();
    for row in libraries.rows.iter().filter(|row| row.predict) {
        html += &format!(
            "<fieldset data-measure=\"{}\"><legend>{}</legend>{ticks}</fieldset>",
            escape(&row.measure),
            heading(libraries, checks, row)?
        );
    }
    Ok(format!("<div class=\"library-predictions\">{html}</div>"))
}

fn results(libraries: &Libraries, checks: &[Check]) -> Result<String, String> {
    let mut body = String::new();
    for row in &libraries.rows {
        let (measure, heading) = (escape(&row.measure), heading(libraries, checks, row)?);
        body += &format!("<tr data-measure=\"{measure}\"><th scope=\"row\">{heading}</th>");
        for library in &libraries.all {
            body += &cell(libraries.score(&library.model, &row.measure)?);
        }
        body += "</tr>";
    }
    let names = libraries.all.iter().map(|library| library.name.as_str());
    let headers: Vec<&str> = ["Scenario and limit"].into_iter().chain(names).collect();
    let body = format!("<tbody>{body}</tbody>");
    Ok(table("library-results", "The libraries’ results", &headers, &body))
}

/// How each model was checked. A model that is outside the tolerance must not be shown.
fn comparisons(Checks { tolerance, all }: &Checks) -> Result<String, String> {
    let words = |figures: &Figures| {
        let Figures { success, attempts } = figures;
        format!("{success:.1} percentage points of success rate and {attempts:.3} attempts per request")
    };
    let mut items = String::new();
    for library in all {
        let agrees =
            |found: &Figures| found.success <= tolerance.success + 1e-9 && found.attempts <= tolerance.attempts + 1e-9;
        let found = library.largest_differences().filter(agrees);
        let found =
            found.ok_or_else(|| format!("no recorded check shows that {} agrees with its model", library.name))?;
        items += &format!(
            "<li><b>{}</b> (<code>{}</code> {}). {} The largest differences were {}.</li>",
            escape(&library.name),
            escape(&library.package),
            escape(&library.version),
            escape(&library.method),
            words(&found)
        );
    }
    Ok(format!(
        "<p>In every scenario, they must agree within {}.</p><ul>{items}</ul>",
        words(tolerance)
    ))
}

/// The form, and every scenario with its limits and the defaults' results.
fn test(cx: &Cx<'_>, design: &Entry, libraries: &Libraries, checks: &[Check]) -> Result<String, String> {
    let model = libraries.source(cx.root, &design.manifest, &libraries.test.model)?;
    let mut fields = String::new();
    for setting in &libraries.test.settings {
        let constant = setting.constant_in(&model)?;
        let (id, name, unit) = (&setting.constant, escape(&setting.name), escape(&setting.unit));
        fields += &format!(
            "<div class=\"library-setting\"><label for=\"setting-{id}\"><code>{name}</code></label>\
             <span><input id=\"setting-{id}\" name=\"{name}\" value=\"{default}\" inputmode=\"decimal\" size=\"6\" \
             aria-describedby=\"about-{id} problem-{id}\" data-constant=\"{id}\" data-unit=\"{unit}\" \
             data-min=\"{}\" data-max=\"{}\" data-range=\"{range}\"{whole}> {unit}</span>\
             <small id=\"about-{id}\">{} From {range}; the default is {shown}.</small>\
             <small id=\"problem-{id}\" class=\"problem\"></small></div>",
            setting.min,
            setting.max,
            escape(&setting.about),
            default = constant.default,
            shown = format!("{} {unit}", number(constant.default)).trim_end(),
            range = escape(&setting.range()),
            whole = if constant.is_whole { " data-whole" } else { "" },
        );
    }
    let defaults = &libraries.results_of(&libraries.test.model)?.scores;
    let (mut body, mut failed) = (String::new(), 0);
    for Check { test, about, .. } in checks {
        let scenario = about.split_inclusive(". ").next().unwrap_or_default().trim_end();
        body += &format!(
            "<tbody data-test=\"{test}\"><tr><th scope=\"rowgroup\" colspan=\"3\">{}</th></tr>",
            escape(scenario)
        );
        let scores: Vec<&Score> = defaults.iter().filter(|score| score.test == *test).collect();
        failed += usize::from(scores.iter().any(|score| !score.met));
        for score in scores {
            body += &format!(
                "<tr data-objective=\"{}\"><th scope=\"row\">{}</th>{}<td class=\"yours\">–</td></tr>",
                score.objective,
                escape(limit(libraries, checks, score)?),
                cell(score)
            );
        }
        body += "</tbody>";
    }
    Ok(format!(
        "<div class=\"library-test\" id=\"library-test\" data-step=\"{}/{}\">\
         <form autocomplete=\"off\" aria-label=\"The library’s settings\">{fields}\
         <noscript><p>Running the scenarios needs JavaScript.</p></noscript></form>\
         <div class=\"library-outcome\" role=\"status\"><p>With the defaults, {failed} of {} scenarios fail.</p></div>{}</div>",
        design.number(),
        libraries.step.word(),
        checks.len(),
        table(
            "library-scenarios",
            "Every scenario",
            &["Limit", "Defaults", "Yours"],
            &body
        ),
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn recovery(seconds: f64, error: f64) -> Score {
        let (test, objective, text) = ("stall".into(), "recovery".into(), format!("{seconds} s"));
        Score { test, objective, direction: Direction::AtMost, value: seconds, error, text, met: true }
    }

    #[test]
    fn a_score_must_be_in_its_range_and_unit() {
        let check = |range| in_range(&recovery(5.0, 0.0), &Range::parse(range).unwrap());
        assert_eq!(check("4..6 s"), Ok(()));
        assert_eq!(check("6..9 s").unwrap_err(), "is 5 s, not 6 to 9 s");
        assert!(check("4..6 ms").is_err() && check("4..6").is_err());
    }

    #[test]
    fn a_comparison_must_exceed_the_noise() {
        let (fast, slow) = (recovery(5.0, 0.5), recovery(40.0, 1.0));
        assert_eq!(compare(&fast, "<", &slow).and(compare(&slow, ">", &fast)), Ok(()));
        assert!(compare(&fast, ">", &slow).is_err());
        assert!(compare(&fast, "<", &recovery(6.0, 0.5)).is_err());
    }
}
