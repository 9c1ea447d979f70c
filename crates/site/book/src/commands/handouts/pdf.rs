//! Prints pages to PDF with headless Chromium.

use crate::commands::chromium::{self, Format};
use anyhow::Result;
use std::path::Path;

pub(super) fn print(chromium: &Path, page: &Path, part: &str, pdf: &Path) -> Result<()> {
    chromium::render(chromium, page, part, Format::Pdf, pdf)
}

/// Counts the pages of a PDF.
pub(super) fn page_count(pdf: &[u8]) -> u32 {
    const PAGE: &[u8] = b"/Type /Page";
    let ends = |w: &&[u8]| w.starts_with(PAGE) && w[PAGE.len()] != b's';
    pdf.windows(PAGE.len() + 1).filter(ends).count() as u32
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_pages_of_a_pdf_are_counted() {
        assert_eq!(
            page_count(b"<</Type /Pages /Count 2>> <</Type /Page\n>> <</Type /Page /Parent 1>>"),
            2
        );
    }

    #[test]
    fn a_browser_that_produces_no_pdf_is_reported() {
        let folder = tempfile::tempdir().unwrap();
        let program = Path::new(if cfg!(windows) { "where.exe" } else { "true" });
        let e = print(program, &folder.path().join("a.html"), "", &folder.path().join("a.pdf")).unwrap_err();
        assert!(e.to_string().starts_with("the browser produced no PDF"), "{e}");
    }
}
