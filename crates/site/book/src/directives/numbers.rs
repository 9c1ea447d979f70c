//! Renders `{{numbers}}`: the entries of `numbers.toml`, with their sources and the pages that use them.

use super::{Cx, Page, citations};
use crate::content::numbers::{FILE, Group, Number, Provenance};
use crate::support::html::escape;

/// Renders one table per category.
pub(super) fn numbers(cx: &Cx<'_>, page: &mut Page) -> Result<String, String> {
    if cx.catalogue.numbers.is_empty() {
        return Err(format!("{FILE} is missing or has no [[number]] entries"));
    }
    let mut out = String::new();
    for group in Group::ALL {
        let mut rows = String::new();
        for number in cx.catalogue.numbers.iter().filter(|n| n.group == group) {
            rows.push_str(&row(cx, page, number).map_err(|e| format!("{FILE}: number “{}”: {e}", number.key))?);
        }
        if rows.is_empty() {
            continue;
        }
        let title = group.title();
        out.push_str(&format!(
            "<div class=\"table-wrapper\"><table class=\"numbers\"><caption>{title}</caption>\
             <thead><tr><th scope=\"col\">Quantity</th><th scope=\"col\">Approximate value</th><th scope=\"col\">Year and source</th></tr></thead>\
             <tbody>{rows}</tbody></table></div>"
        ));
    }
    Ok(out)
}

fn row(cx: &Cx<'_>, page: &mut Page, number: &Number) -> Result<String, String> {
    let note = number.note.as_ref().map_or_else(String::new, |note| {
        format!(" <span class=\"ready\">{}</span>", escape(note))
    });
    let mut used = Vec::new();
    for user in &number.used {
        used.push(link(cx, page, user)?);
    }
    let used = if used.is_empty() {
        String::new()
    } else {
        format!(" <span class=\"ready\">Used in {}</span>", used.join(", "))
    };
    let cite = citations::marks(cx, page, &[(number.source.clone(), number.place.clone())])?;
    let seen = match number.seen {
        Provenance::Primary => "",
        Provenance::Quoted => ", quoted second-hand",
    };
    Ok(format!(
        "<tr id=\"{}\"><th scope=\"row\">{}{note}</th><td>{}</td><td>{}{seen}&nbsp;{cite}{used}</td></tr>",
        number.key,
        escape(&number.what),
        escape(&number.text()),
        number.year,
    ))
}

/// A link to the design or block that uses a number.
fn link(cx: &Cx<'_>, page: &Page, user: &str) -> Result<String, String> {
    if !user.starts_with(|c: char| c.is_ascii_digit()) {
        return match cx.site.primer(user) {
            (_, Some(_)) => Ok(page.primer_link(cx, user)),
            _ => Err(format!("there is no primer “{user}”")),
        };
    }
    let m = &cx.catalogue.design(user)?.manifest;
    let name = format!("{user} {}", escape(&m.title));
    let target = cx.site.page(&format!("designs/{}/README.md", m.folder()));
    Ok(target.map_or_else(|| name.clone(), |t| format!("<a href=\"{}\">{name}</a>", page.href(t))))
}

#[cfg(test)]
mod tests {
    use super::super::tests::{book_of, catalogue};
    use crate::content::numbers::{Group, Number, Provenance};

    fn number() -> Number {
        Number {
            key: "round_trip".into(),
            group: Group::Latency,
            what: "There and back".into(),
            value: Some(0.5),
            low: None,
            high: None,
            unit: "ms".into(),
            year: 2013,
            source: "dean2013".into(),
            place: "p. 7".into(),
            seen: Provenance::Quoted,
            used: vec!["02".into()],
            note: Some("No mean.".into()),
        }
    }

    #[test]
    fn a_number_shows_its_year_source_and_uses() {
        let mut catalogue = catalogue();
        let pages = [
            ("numbers.md", "# N\n\n{{numbers}}\n"),
            ("designs/02-fixture-search/README.md", "# R\n\n{{givens 02}}\n"),
        ];
        assert!(
            book_of(&catalogue, &pages)
                .unwrap_err()
                .contains("numbers.toml is missing")
        );
        catalogue.numbers = vec![number()];
        let out = book_of(&catalogue, &pages).unwrap();
        for part in [
            "<caption>Latency</caption>",
            "<tr id=\"round_trip\"><th scope=\"row\">There and back <span class=\"ready\">No mean.</span></th><td>0.5 ms</td><td>2013, quoted second-hand&nbsp;",
            "Dean &amp; Barroso 2013, p.&nbsp;7",
            "Used in <a href=\"designs/02-fixture-search/index.html\">02 Fixture search</a>",
        ] {
            assert!(out.contains(part), "{part} in {out}");
        }
        catalogue.numbers[0].used = vec!["no-such-block".into()];
        let errors = book_of(&catalogue, &pages).unwrap_err();
        assert!(
            errors.contains("number “round_trip”: there is no primer “no-such-block”"),
            "{errors}"
        );
    }
}
