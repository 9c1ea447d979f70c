//! The links that depend on the book's addresses, in a small book that uses our page template.

use std::fs;
use std::path::Path;
use std::process::Command;

const REPOSITORY: &str = "https://github.com/example-owner/example-book";
const SITE: &str = "https://example.org/example-book/";
/// What the Pages workflow's environment contains.
const ON_GITHUB: [(&str, &str); 3] = [
    ("GITHUB_SERVER_URL", "https://github.com"),
    ("GITHUB_REPOSITORY", "example-owner/example-book"),
    ("MDBOOK_OUTPUT__HTML__SITE_URL", SITE),
];
const DOWNLOADS: &str = "# Front\n\n<!-- if latest-release -->\n[Download]({{latest-release}})\n<!-- else -->\nBuild it.\n<!-- end if -->\n";

struct Book(tempfile::TempDir);

impl Book {
    fn build(variables: &[(&str, &str)]) -> Book {
        let book = Book(tempfile::tempdir().unwrap());
        let root = book.0.path();
        for (name, text) in [
            (
                "book.toml",
                "[preprocessor.workbook]\ncommand = \"none\"\nbefore = [\"katex\", \"links\"]\n\
                 [preprocessor.katex]\ncommand = \"none\"\nno-css = true\noutput = \"htmlAndMathml\"\n",
            ),
            // An empty workspace, so that the build doesn't load the real designs.
            ("crates/designs/.keep", ""),
            ("theme/index.hbs", include_str!("../../../../../theme/index.hbs")),
            (
                "src/SUMMARY.md",
                "[Front](front.md)\n[Part](part/README.md)\n[Key](instructor/a-key.md)\n",
            ),
            ("src/front.md", DOWNLOADS),
            ("src/part/README.md", "# Part\n"),
            ("src/instructor/a-key.md", "# Key\n"),
        ] {
            fs::create_dir_all(root.join(name).parent().unwrap()).unwrap();
            fs::write(root.join(name), text).unwrap();
        }
        let mut command = Command::new(env!("CARGO_BIN_EXE_book"));
        for name in ON_GITHUB
            .map(|(name, _)| name)
            .into_iter()
            .chain(["DSR_LABS_DIR", "DSR_NO_RELEASES"])
        {
            command.env_remove(name);
        }
        command.envs(variables.iter().copied()).arg("--root").arg(root);
        let output = command.arg("build").output().unwrap();
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        book
    }

    fn read(&self, name: &str) -> Option<String> {
        fs::read_to_string(self.0.path().join("book").join(name)).ok()
    }

    fn has(&self, page: &str, text: &str) -> bool {
        self.read(page).unwrap().contains(text)
    }
}

#[test]
fn on_github_a_page_links_to_its_source_its_address_and_the_issue_form() {
    let book = Book::build(&ON_GITHUB);
    for link in [
        format!("rel=\"edit\" href=\"{REPOSITORY}/edit/main/src/part/README.md\""),
        format!("rel=\"canonical\" href=\"{SITE}part/index.html\""),
        format!("href=\"{REPOSITORY}/issues/new?template=3-page.yml&amp;page=part/index.md\""),
    ] {
        assert!(book.has("part/index.html", &link), "{link}");
    }
    let form = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../.github/ISSUE_TEMPLATE/3-page.yml");
    assert!(fs::read_to_string(form).unwrap().contains("id: page\n"));
    for page in ["index.html", "front.html"] {
        assert!(book.has(page, &format!("rel=\"canonical\" href=\"{SITE}\"")), "{page}");
        assert!(
            book.has(page, &format!("href=\"{REPOSITORY}/releases/latest\"")),
            "{page}"
        );
    }
    for page in ["404.html", "print.html"] {
        assert!(
            !book.has(page, "rel=\"edit\"") && !book.has(page, "canonical"),
            "{page}"
        );
    }
    assert!(book.has("404.html", "<base href=\"/example-book/\">"));

    let sitemap = book.read("sitemap.xml").unwrap();
    let listed = sitemap
        .split("<loc>")
        .filter_map(|rest| Some(rest.split_once("</loc>")?.0));
    assert_eq!(Vec::from_iter(listed), [SITE, &format!("{SITE}part/index.html")]);
}

#[test]
fn without_an_address_those_links_are_absent() {
    let book = Book::build(&[]);
    assert!(book.has("index.html", "Build it."));
    for text in ["rel=\"edit\"", "canonical", "issues/new", "Download", "href=\"http"] {
        assert!(!book.has("index.html", text), "{text}");
    }
    assert_eq!(book.read("sitemap.xml"), None);
}

#[test]
fn a_copy_without_releases_links_to_no_downloads() {
    let book = Book::build(&[&ON_GITHUB[..], &[("DSR_NO_RELEASES", "1")]].concat());
    assert!(book.has("index.html", "Build it.") && !book.has("index.html", "releases"));
    assert!(book.has("index.html", "rel=\"edit\""));
}
