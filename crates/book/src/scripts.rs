//! Removes unused scripts and style sheets from built pages, because mdBook adds all of them to every page.

/// Each marker in a page's HTML, and the scripts in `theme/js` that it needs, by file or folder. Unlisted
/// scripts are always kept.
const ONLY_WITH: &[(&str, &[&str])] = &[
    ("<design-worksheet", &["worksheet", "worksheets/sheet-toml"]),
    (
        "class=\"worksheet-results",
        &["evaluate", "answers/records", "answers/designs"],
    ),
    (
        "class=\"step-facts\"",
        &["answers", "worksheets/sheet-toml", "workspace", "player"],
    ),
    ("class=\"kept", &["kept", "answers", "worksheets/sheet-toml"]),
    (
        "<design-lab",
        &[
            "lab/front",
            "map",
            "lab/diagram-stage",
            "player",
            "lab/watch",
            "common/wall",
            "lab/knob",
            "widgets",
        ],
    ),
    ("class=\"debate\"", &["discuss", "answers/votes"]),
    ("class=\"reveals\"", &["discuss", "answers/votes"]),
    ("<section class=\"prompt", &["room", "common/wall"]),
    ("/facilitate.md\"", &["room"]),
    ("<block-calculator", &["lab/knob", "widgets"]),
    ("class=\"own-verdict\"", &["worksheets/own-verdict"]),
    ("data-page=\"own-system.md\"", &["system", "dashboard"]),
    (
        "class=\"drill-",
        &[
            "drills",
            "dashboard",
            "answers",
            "worksheets/sheet-toml",
            "workspace/dom",
            "workspace/editor",
            "workspace/versions",
        ],
    ),
];

/// Scripts that have a style sheet of the same name, which is useless without them.
const WITH_STYLE_SHEET: &[&str] = &["evaluate", "workspace", "dashboard", "drills", "discuss"];

/// The marker of the front page's content.
const WARM_UP: &str = "<warm-up ";

/// The beginnings of the paths that only the front page's content needs.
const FRONT_PAGE_ONLY: &[&str] = &[
    "theme/css/home-",
    "theme/css/returning-",
    "theme/js/home/",
    "theme/css/warm-up-",
    "theme/js/warm-up/",
];

/// What the front page leaves out to stay within its size budget, which `tests/browser/front-page.mjs` enforces.
const NOT_ON_FRONT_PAGE: &[&str] = &[
    "assets/katex/",
    "theme/css/answers-",
    "theme/css/map-",
    "theme/css/player-",
    "theme/css/room-",
    "theme/css/system-",
    "theme/css/widgets-",
    "theme/js/code-",
    "theme/js/debrief-",
    "theme/js/common/files-",
    "theme/js/common/typed-",
];

/// Files that load only when a script calls `dsr.late.group`: a marker of the pages that offer the group, its name, and
/// how its files' paths begin.
const ON_DEMAND: &[(&str, &str, &[&str])] = &[
    ("<main", "paths", &["theme/js/paths/", "theme/css/paths-"]),
    ("<search ", "search", &["theme/js/debrief-search-"]),
    (
        WARM_UP,
        "home",
        &[
            "crates/figures/src/figures-",
            "theme/css/returning-",
            "theme/js/home/",
            "theme/js/answers/downloads-",
            "theme/js/answers/records-",
            "theme/js/answers/designs-",
        ],
    ),
];

/// How the path of a script, or of a folder of scripts, begins.
fn prefixes(name: &str) -> [String; 2] {
    [format!("theme/js/{name}-"), format!("theme/js/{name}/")]
}

/// Removes unused tags, and wraps on-demand ones in templates. Each must be on its own line, with a dash and a hash
/// after the file's name.
pub fn without_unused(html: &str) -> String {
    let present = ONLY_WITH.iter().filter(|(mark, _)| html.contains(mark));
    let needed: Vec<_> = present.flat_map(|(_, names)| *names).collect();
    let mut unused: Vec<String> = ONLY_WITH
        .iter()
        .flat_map(|(_, names)| *names)
        .filter(|name| !needed.contains(name))
        .flat_map(|name| prefixes(name))
        .collect();
    let unstyled = WITH_STYLE_SHEET.iter().filter(|name| !needed.contains(name));
    unused.extend(unstyled.map(|name| format!("theme/css/{name}-")));
    // A page can need a whole folder, or only some of its files.
    let kept: Vec<String> = needed.iter().flat_map(|name| prefixes(name)).collect();
    let is_print = html.contains(" print-page\"");
    let by_page = match (html.contains(WARM_UP), is_print) {
        (false, _) => FRONT_PAGE_ONLY,
        (true, false) => NOT_ON_FRONT_PAGE,
        // The printed book contains the front page and all the others.
        (true, true) => &[],
    };
    unused.extend(by_page.iter().map(|&path| path.to_owned()));
    let loads = |line: &str| line.starts_with("<script defer ") || line.starts_with("<link rel=\"stylesheet\" ");
    let names_any = |line: &str, paths: &[String]| paths.iter().any(|path| line.contains(path));
    let groups: Vec<_> = ON_DEMAND
        .iter()
        .filter(|(mark, ..)| !is_print && html.contains(mark))
        .collect();
    let rewrite = |line: &str| {
        if !loads(line) || names_any(line, &kept) {
            return Some(line.to_owned());
        }
        match groups
            .iter()
            .find(|(.., paths)| paths.iter().any(|path| line.contains(path)))
        {
            Some((_, name, _)) => Some(format!(
                "<template data-group=\"{name}\">{}</template>\n",
                line.trim_end()
            )),
            None => (!names_any(line, &unused)).then(|| line.to_owned()),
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
            let tag = |name| format!("<script defer src=\"../theme/js/{name}-1a2b3c4d.js\"></script>\n");
            names.iter().map(tag).collect()
        };
        let all = tags(&[
            "book",
            "worksheets/sheet-toml",
            "answers/drafts",
            "worksheet",
            "map",
            "system/form",
            "system/main",
        ]);
        for (body, expected) in [
            ("<p>See theme/js/map-1a2b3c4d.js</p>", &["book"][..]),
            ("<design-worksheet>", &["book", "worksheets/sheet-toml", "worksheet"]),
            (
                "<div class=\"kept\">",
                &["book", "worksheets/sheet-toml", "answers/drafts"],
            ),
            ("<design-lab>", &["book", "map"]),
            (
                "<html data-page=\"own-system.md\">",
                &["book", "system/form", "system/main"],
            ),
        ] {
            assert_eq!(without_unused(&(all.clone() + body)), tags(expected) + body);
        }
    }

    #[test]
    fn a_page_can_need_part_of_a_folder() {
        let [dom, main] =
            ["dom", "main"].map(|name| format!("<script defer src=\"theme/js/workspace/{name}-1a.js\">\n"));
        for (class, expected) in [("drill-list", (true, false)), ("step-facts", (true, true))] {
            let html = without_unused(&format!("{dom}{main}<p class=\"{class}\">"));
            assert_eq!((html.contains(&dom), html.contains(&main)), expected, "{class}");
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
