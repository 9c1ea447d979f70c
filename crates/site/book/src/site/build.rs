//! Builds the book into a staging folder that replaces the old book only on success.

mod destination;
mod render;

pub(crate) use destination::{MARKER_FILE, absolute, clean_up};

use crate::simulation::labs::{self, Effort};
use crate::simulation::simulator::CacheMode;
use crate::site::stamp::Stamp;
use crate::support::config;
use anyhow::Result;
use destination::{StagingDir, check_destination, swap};
use std::fs;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

/// The result of a successful build.
#[derive(Clone, Debug)]
pub struct BuildOutput {
    /// The output folder.
    pub folder: PathBuf,
    /// The number of pages.
    pub pages: usize,
    /// The build time.
    pub took: Duration,
}

/// The default output folder: `build-dir` in `book.toml`.
///
/// # Errors
/// Fails if `book.toml` is invalid.
pub(crate) fn default_folder(root: &Path) -> Result<PathBuf> {
    Ok(root.join(config::read(root)?.build.build_dir))
}

/// The notices from the last build into `dest`, if building again would produce the pages that are there.
///
/// If that build compressed the modules less than `compression` asks, they are compressed again.
pub(crate) fn reuse(root: &Path, dest: &Path, cache: &CacheMode, compression: Effort) -> Option<Vec<String>> {
    let dest = &absolute(dest).ok()?;
    let stamp = Stamp::take(root, dest, cache)?;
    let record = stamp.current_record(root, dest)?;
    if record.compression < compression {
        // After an error, the caller builds the book, which reports it.
        if let Some(scripts) = labs::Scripts::load(root, compression).ok()? {
            scripts.write(dest).ok()?;
        }
        stamp.record(dest, compression, record.notices.clone());
    }
    Some(record.notices)
}

/// Builds the book at `root` into `dest`, even if nothing has changed.
///
/// # Errors
/// Returns every error with its file and line, leaving the old book intact.
pub fn build(root: &Path, dest: &Path) -> Result<BuildOutput> {
    build_with(root, dest, CacheMode::from_env(), Effort::Thorough, |swap| swap())
}

/// Like [`build`], but `around` wraps the final swap so that a server can block requests during it.
///
/// # Errors
/// See [`build`].
pub(crate) fn build_with(
    root: &Path,
    dest: &Path,
    cache: CacheMode,
    compression: Effort,
    around: impl FnOnce(&dyn Fn() -> Result<()>) -> Result<()>,
) -> Result<BuildOutput> {
    let start = Instant::now();
    let dest = &absolute(dest)?;
    check_destination(root, dest)?;
    // New folders in the repository would otherwise look like a change next time. Staging reports any error.
    let _ = dest.parent().map(fs::create_dir_all);
    // Taken first, so that an edit during the build leaves the book out of date.
    let stamp = Stamp::take(root, dest, &cache);
    let staging = StagingDir::sibling(dest)?;
    // A panic must fail the build without taking down the server.
    let built = std::panic::catch_unwind(std::panic::AssertUnwindSafe(|| {
        render::into_folder(root, &staging.folder, cache, compression)
    }));
    let render::Rendered { pages, notices } = built.unwrap_or_else(|_| {
        Err(anyhow::anyhow!(
            "the build panicked; see the message above for the location"
        ))
    })?;
    if let Some(stamp) = stamp {
        stamp.record(&staging.folder, compression, notices);
    }
    around(&|| {
        check_destination(root, dest)?;
        swap(&staging.folder, dest)
    })?;
    Ok(BuildOutput { folder: dest.clone(), pages, took: start.elapsed() })
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A book of two pages, in a workspace of its own so that a build doesn't load the real designs.
    fn small_book() -> tempfile::TempDir {
        let dir = tempfile::tempdir().unwrap();
        fs::create_dir_all(dir.path().join("crates/designs")).unwrap();
        let write = |name: &str, text: &str| {
            let file = dir.path().join(name);
            fs::create_dir_all(file.parent().unwrap()).unwrap();
            fs::write(file, text).unwrap();
        };
        write(
            "book.toml",
            "[book]\ntitle = \"Small\"\n[build]\nbuild-dir = \"target/book\"\ncreate-missing = false\n\
             [preprocessor.workbook]\ncommand = \"none\"\nbefore = [\"katex\", \"links\"]\n\
             [preprocessor.katex]\ncommand = \"none\"\nbefore = [\"links\"]\nno-css = true\noutput = \"htmlAndMathml\"\n\
             [output.html]\nplayground = { runnable = false }\n",
        );
        write("src/SUMMARY.md", "# Summary\n\n- [One](one.md)\n- [Two](two.md)\n");
        write("src/one.md", "# One\n\n$x^2$ and [two](two.md)\n");
        write("src/two.md", "# Two\n\ntext\n");
        dir
    }

    fn error_of(result: Result<BuildOutput>) -> String {
        format!("{:#}", result.unwrap_err())
    }

    #[test]
    fn a_build_fills_its_folder_and_marks_it() {
        let dir = small_book();
        let dest = dir.path().join("out/book");
        let built = build(dir.path(), &dest).unwrap();
        assert_eq!(built.pages, 2);
        assert!(
            fs::read_to_string(dest.join("one.html"))
                .unwrap()
                .contains("class=\"katex\"")
        );
        assert!(dest.join(MARKER_FILE).is_file());
        build(dir.path(), &dest).unwrap();
        let left: Vec<_> = fs::read_dir(dir.path().join("out"))
            .unwrap()
            .map(|e| e.unwrap().file_name())
            .collect();
        assert_eq!(left, ["book"], "nothing is left beside the book");
    }

    #[test]
    fn a_formula_is_indexed_once_as_plain_text() {
        let dir = small_book();
        fs::write(
            dir.path().join("src/two.md"),
            "# Two\n\nIt lasts $\\frac{C}{\\mu}$ seconds.\n",
        )
        .unwrap();
        let dest = build(dir.path(), &dir.path().join("out")).unwrap().folder;
        let mut files = fs::read_dir(&dest).unwrap().map(Result::unwrap);
        let index = files.find(|file| file.file_name().to_string_lossy().starts_with("searchindex"));
        assert!(
            fs::read_to_string(index.unwrap().path())
                .unwrap()
                .contains("lasts C / μ seconds")
        );
        assert!(
            fs::read_to_string(dest.join("two.html"))
                .unwrap()
                .contains("katex-mathml\"><math ")
        );
    }

    #[test]
    fn a_spoiler_section_is_on_its_page_but_not_in_search_or_print() {
        let dir = small_book();
        let text = "# Two\n\nbefore\n\n{{spoiler Result}}\n*walrus* [one](one.md)\n\n{{spoiler More}}\n\n## Deep\n\nnarwhal\n\
                    {{end spoiler}}\n\nbeluga\n\n{{end spoiler}}\nafterwards\n";
        fs::write(dir.path().join("src/two.md"), text).unwrap();
        let dest = build(dir.path(), &dir.path().join("out")).unwrap().folder;
        let read = |prefix: &str| {
            let mut files = fs::read_dir(&dest).unwrap().map(Result::unwrap);
            let file = files.find(|file| file.file_name().to_string_lossy().starts_with(prefix));
            fs::read_to_string(file.unwrap().path()).unwrap()
        };
        let page = read("two.html");
        assert!(page.contains("<em>walrus</em> <a href=\"one.html\">"), "{page}");
        for file in ["searchindex", "print.html"] {
            let text = read(file);
            let found = ["before", "walrus", "narwhal", "beluga", "afterwards"].map(|word| text.contains(word));
            assert_eq!(found, [true, false, false, false, true], "{file}");
        }
        assert!(read("print.html").contains("id=\"deep\""));
    }

    #[test]
    fn a_failing_build_keeps_the_last_good_book() {
        let dir = small_book();
        let dest = dir.path().join("out/book");
        build(dir.path(), &dest).unwrap();
        let before = fs::read_to_string(dest.join("one.html")).unwrap();
        fs::write(dir.path().join("src/one.md"), "# One\n\nline\n$\\frac{1$\n\n{{nope}}\n").unwrap();
        let e = error_of(build(dir.path(), &dest));
        assert!(e.contains("src/one.md:6: unknown directive “nope”"), "{e}");
        fs::write(dir.path().join("src/one.md"), "# One\n\nline\n$\\frac{1}{$\n").unwrap();
        let e = error_of(build(dir.path(), &dest));
        assert!(e.starts_with("src/one.md:4: "), "{e}");
        assert_eq!(fs::read_to_string(dest.join("one.html")).unwrap(), before);
        assert_eq!(fs::read_dir(dir.path().join("out")).unwrap().count(), 1);
    }

    #[test]
    fn a_folder_with_other_files_is_never_replaced() {
        let dir = small_book();
        let foreign = dir.path().join("mine");
        fs::create_dir(&foreign).unwrap();
        fs::write(foreign.join("thesis.txt"), "years of work").unwrap();
        assert!(error_of(build(dir.path(), &foreign)).contains("files that `cargo book` did not create"));
        assert_eq!(fs::read_to_string(foreign.join("thesis.txt")).unwrap(), "years of work");
        assert!(error_of(build(dir.path(), &dir.path().join("src/out"))).contains("inside the book’s sources"));
        assert!(error_of(build(dir.path(), &foreign.join("thesis.txt"))).contains("is a file"));
        assert!(error_of(build(dir.path(), dir.path())).contains("files that `cargo book` did not create"));
        let empty = dir.path().join("empty");
        fs::create_dir(&empty).unwrap();
        build(dir.path(), &empty).unwrap();
        build(dir.path(), &empty).unwrap();
    }

    #[test]
    fn missing_files_are_reported_where_they_are_referenced() {
        let dir = small_book();
        fs::write(
            dir.path().join("src/SUMMARY.md"),
            "# Summary\n\n- [One](one.md)\n- [Three](three.md)\n",
        )
        .unwrap();
        let toml = fs::read_to_string(dir.path().join("book.toml")).unwrap();
        fs::write(
            dir.path().join("book.toml"),
            format!("{toml}additional-css = [\"theme/none.css\"]\n"),
        )
        .unwrap();
        let e = error_of(build(dir.path(), &dir.path().join("out")));
        assert!(e.contains("book.toml:16: theme/none.css does not exist"), "{e}");
        assert!(e.contains("src/SUMMARY.md:4: src/three.md does not exist"), "{e}");
    }

    #[test]
    fn a_malformed_summary_names_its_line() {
        let dir = small_book();
        fs::write(
            dir.path().join("src/SUMMARY.md"),
            "# Summary\n\n- [One](one.md)\n\n[End](two.md)\n\n- [Two](two.md)\n",
        )
        .unwrap();
        let e = error_of(build(dir.path(), &dir.path().join("out")));
        assert_eq!(e, "src/SUMMARY.md:7: Suffix chapters cannot be followed by a list");
    }

    #[test]
    fn mdbook_warnings_fail_the_build() {
        let dir = small_book();
        fs::write(dir.path().join("src/two.md"), "# Two\n\n<div>\n\ntext\n").unwrap();
        let e = error_of(build(dir.path(), &dir.path().join("out")));
        assert!(e.contains("src/two.md:3: unclosed HTML tag `<div>`"), "{e}");
    }

    #[test]
    fn an_unknown_key_of_book_toml_is_an_error_with_its_line() {
        let dir = small_book();
        let toml = fs::read_to_string(dir.path().join("book.toml")).unwrap();
        fs::write(dir.path().join("book.toml"), toml.replace("title =", "titel =")).unwrap();
        let e = error_of(build(dir.path(), &dir.path().join("out")));
        assert!(e.starts_with("book.toml:2: ") && e.contains("titel"), "{e}");
        // mdBook itself ignores unknown keys in this table.
        fs::write(
            dir.path().join("book.toml"),
            format!("{toml}[output.html.search]\nlimit-result = 3\n"),
        )
        .unwrap();
        let e = error_of(build(dir.path(), &dir.path().join("out")));
        assert!(
            e.contains("[output.html.search] has no key “limit-result”; available: limit-results"),
            "{e}"
        );
        let redirect = "[output.html.redirect]\n\"/old.html\" = \"one.html\"\n";
        fs::write(dir.path().join("book.toml"), format!("{toml}{redirect}")).unwrap();
        build(dir.path(), &dir.path().join("out")).unwrap();
    }

    #[test]
    fn builds_are_reproducible() {
        let dir = small_book();
        let (a, b) = (dir.path().join("a"), dir.path().join("b"));
        build(dir.path(), &a).unwrap();
        build(dir.path(), &b).unwrap();
        for page in ["one.html", "two.html", "print.html", "404.html"] {
            assert_eq!(
                fs::read(a.join(page)).unwrap(),
                fs::read(b.join(page)).unwrap(),
                "{page}"
            );
        }
    }
}
