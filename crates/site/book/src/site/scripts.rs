//! Removes unused scripts and style sheets from built pages, because mdBook adds all of them to every page.
//!
//! The tables name a file by its folder and stem, such as `bundles/lab` for `theme/bundles/lab.js`.

/// The marker of the front page's content.
const WARM_UP: &str = "<warm-up ";

/// The view that shows one live figure or race to a class.
const PROJECTION: &[&str] = &["bundles/projection", "css/projection"];

/// Each marker in a page's HTML, and the files that it needs. Unlisted files are always kept.
const ONLY_WITH: &[(&str, &[&str])] = &[
    (" data-short-question=", &["css/short-version"]),
    ("<design-worksheet", &["bundles/evaluate"]),
    ("class=\"worksheet-results", &["css/evaluate"]),
    ("class=\"step-facts\"", &["bundles/workspace", "css/workspace"]),
    ("class=\"libraries\"", &["css/libraries"]),
    ("class=\"kept", &["bundles/kept"]),
    ("class=\"interactive ", &["bundles/interactive", "css/interactive"]),
    ("class=\"primer-gallery", &["css/interactive"]),
    ("<figure class=\"live\"", &["bundles/live", "css/live"]),
    ("data-drawing=\"system\"", &["css/live-system"]),
    ("<figure class=\"race\"", &["bundles/races", "css/races"]),
    ("<figure class=\"live\"", PROJECTION),
    ("<figure class=\"race\"", PROJECTION),
    ("class=\"race-list\"", &["bundles/races", "css/races"]),
    (
        " data-still=\"",
        &["bundles/essay-cards", "css/live", "css/live-system", "css/races"],
    ),
    ("<design-lab", &["bundles/lab", "css/map", "css/room"]),
    ("class=\"prompt", &["css/room"]),
    ("<own-system", &["css/system"]),
    ("class=\"goal-data", &["css/goal"]),
    ("<block-calculator", &["bundles/calculator"]),
    ("class=\"debate\"", &["bundles/discuss", "css/discuss"]),
    ("class=\"reveals\"", &["bundles/discuss", "css/discuss"]),
    (
        "id=\"deck-manifest\"",
        &["bundles/deck", "css/deck", "css/slides", "css/interactive"],
    ),
    ("id=\"booklets\"", &["bundles/booklet", "css/booklet", "css/reviews"]),
    ("/debrief.md\"", &["bundles/debrief"]),
    ("class=\"own-verdict\"", &["bundles/debrief"]),
    ("data-page=\"own-system.md\"", &["bundles/system", "css/dashboard"]),
    ("class=\"drill-", &["bundles/drills", "css/drills", "css/dashboard"]),
    (" data-review=\"", &["bundles/reviews", "css/reviews"]),
    ("class=\"reality-predictions\"", &["bundles/reality", "css/reality"]),
    (
        "class=\"review-questions\"",
        &["bundles/review-questions", "css/review-questions"],
    ),
    ("class=\"review-list\"", &["css/drills"]),
    ("class=\"design-cards", &["css/cards"]),
    ("class=\"paths\"", &["css/cards"]),
    (WARM_UP, &["bundles/warm-up", "css/warm-up"]),
    (WARM_UP, &["bundles/home", "css/home", "css/returning"]),
    (WARM_UP, &["bundles/home-notices"]),
];

/// What the front page leaves out to stay within its size budget, which `tests/browser/specs/front-page.spec.mjs` enforces.
const NOT_ON_FRONT_PAGE: &[&str] = &["katex/katex", "css/answers", "css/player", "css/widgets"];

/// Files that load only when a script calls `late.group`: a marker of the pages that offer the group, its name, and
/// its files.
const ON_DEMAND: &[(&str, &str, &[&str])] = &[
    ("<main", "paths", &["bundles/paths", "css/paths"]),
    ("<main", "mirror", &["bundles/mirror"]),
    ("<main", "take-home", &["bundles/take-home", "css/take-home"]),
    ("<search ", "search", &["bundles/search"]),
    ("<figure class=\"live\"", "projection", PROJECTION),
    ("<figure class=\"race\"", "projection", PROJECTION),
    (WARM_UP, "home", &["bundles/home", "css/returning", "src/figures"]),
    (WARM_UP, "notices", &["bundles/home-notices", "css/answers"]),
];

/// Whether the tag loads one of the files, with or without the hash that mdBook adds to its name.
fn loads_any(tag: &str, files: &[&str]) -> bool {
    files.iter().any(|file| {
        let after_stem = tag.split_once(file).and_then(|(_, rest)| rest.split_once('.'));
        after_stem.is_some_and(|(suffix, _)| match suffix.strip_prefix('-') {
            Some(hash) => hash.bytes().all(|byte| byte.is_ascii_hexdigit()),
            None => suffix.is_empty(),
        })
    })
}

/// Removes unused tags, and wraps on-demand ones in templates. Each must be on its own line.
pub(crate) fn without_unused(html: &str) -> String {
    let present = ONLY_WITH.iter().filter(|(mark, _)| html.contains(mark));
    let needed: Vec<_> = present.flat_map(|(_, files)| *files).collect();
    let optional = ONLY_WITH.iter().flat_map(|(_, files)| *files);
    let mut unused: Vec<_> = optional.filter(|file| !needed.contains(file)).copied().collect();
    // The printed book contains the front page and all the others.
    let is_print = html.contains(" print-page\"");
    if html.contains(WARM_UP) && !is_print {
        unused.extend(NOT_ON_FRONT_PAGE);
    }
    let groups: Vec<_> = ON_DEMAND
        .iter()
        .filter(|(mark, ..)| !is_print && html.contains(mark))
        .collect();
    let rewrite = |line: &str| {
        if !line.starts_with("<script defer ") && !line.starts_with("<link rel=\"stylesheet\" ") {
            return Some(line.to_owned());
        }
        match groups.iter().find(|(.., files)| loads_any(line, files)) {
            Some((_, name, _)) => Some(format!(
                "<template data-group=\"{name}\">{}</template>\n",
                line.trim_end()
            )),
            None => (!loads_any(line, &unused)).then(|| line.to_owned()),
        }
    };
    html.split_inclusive('\n').filter_map(rewrite).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_page_keeps_only_the_scripts_it_needs() {
        let tags = |names: &[&str]| -> String {
            let tag = |name| format!("<script defer src=\"../theme/bundles/{name}-1a2b3c4d.js\"></script>\n");
            names.iter().map(tag).collect()
        };
        let all = tags(&["core", "calculator", "evaluate", "lab", "system"]);
        for (body, expected) in [
            ("<p>See theme/bundles/lab-1a2b3c4d.js</p>", &["core"][..]),
            ("<design-worksheet><design-lab>", &["core", "evaluate", "lab"]),
            ("<block-calculator>", &["core", "calculator"]),
            ("<html data-page=\"own-system.md\">", &["core", "system"]),
        ] {
            assert_eq!(without_unused(&(all.clone() + body)), tags(expected) + body);
        }
    }

    #[test]
    fn a_file_is_matched_by_its_whole_stem() {
        for (file, expected) in [
            ("lab-1a2b", true),
            ("lab", true),
            ("labels-1a2b", false),
            ("lab-map-1a2b", false),
        ] {
            let tag = format!("<script defer src=\"theme/bundles/{file}.js\">");
            assert_eq!(loads_any(&tag, &["bundles/lab"]), expected, "{file}");
        }
    }

    #[test]
    fn a_primer_has_no_styles_for_labs_prompts_or_your_own_system() {
        let tag = |name| format!("<link rel=\"stylesheet\" href=\"theme/css/{name}-1a2b3c4d.css\">\n");
        let all = ["map", "room", "system"].map(tag).concat();
        for (body, expected) in [
            ("<block-calculator>", String::new()),
            ("<design-lab>", tag("map") + &tag("room")),
            ("<section class=\"prompt\">", tag("room")),
            ("<own-system>", tag("system")),
        ] {
            assert_eq!(without_unused(&(all.clone() + body)), expected + body);
        }
    }

    #[test]
    fn the_front_page_has_its_own_style_sheets() {
        let tags = |names: &[&str]| -> String {
            let tag = |name| format!("<link rel=\"stylesheet\" href=\"theme/css/{name}-1a2b3c4d.css\">\n");
            names.iter().map(tag).collect()
        };
        let all = ["book", "widgets", "home"];
        for (body, expected) in [
            ("<p>", &["book", "widgets"][..]),
            ("<warm-up role>", &["book", "home"]),
            ("<html class=\"light print-page\"><warm-up role>", &all),
        ] {
            assert_eq!(without_unused(&(tags(&all) + body)), tags(expected) + body);
        }
    }
}
