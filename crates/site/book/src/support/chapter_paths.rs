//! Makes the chapters' paths usable in URLs.

use mdbook_preprocessor::book::Book;

/// Replaces the backslashes that mdBook introduces on Windows, because the page template prints each path unchanged.
///
/// Call it after mdBook's `index` preprocessor, which adds one when it renames a README.
pub(crate) fn use_slashes(book: &mut Book) {
    book.for_each_chapter_mut(|chapter| {
        for path in chapter.path.iter_mut().chain(&mut chapter.source_path) {
            *path = path.to_string_lossy().replace('\\', "/").into();
        }
    });
}

#[cfg(test)]
mod tests {
    use super::*;
    use mdbook_preprocessor::book::Chapter;

    #[test]
    fn a_readme_that_was_renamed_on_windows_gets_slashes() {
        let mut chapter = Chapter::new("Page", String::new(), r"designs\02\README.md", vec![]);
        chapter.path = Some(r"designs/02\index.md".into());
        let mut book = Book::new_with_items(vec![chapter.into()]);
        use_slashes(&mut book);
        let chapter = book.chapters().next().unwrap();
        assert_eq!(
            [&chapter.path, &chapter.source_path].map(|path| path.as_ref().unwrap().to_str().unwrap()),
            ["designs/02/index.md", "designs/02/README.md"]
        );
    }
}
