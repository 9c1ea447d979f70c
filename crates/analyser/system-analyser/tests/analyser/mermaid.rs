//! Escaping in Mermaid diagrams.

use system_analyser::review::mermaid::escape;

#[test]
fn ordinary_labels_stay_readable_and_syntax_is_broken_up() {
    assert_eq!(escape("cart-db, 8% of reads"), "cart-db, 8% of reads");
    assert_eq!(escape("- a%%"), "#45; a%#37;");
    assert_eq!(escape("$$ fa:fa-x"), "#36;#8288;#36;#8288; fa#58;#8288;fa-x");
}
