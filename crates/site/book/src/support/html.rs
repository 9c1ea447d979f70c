//! Escapes HTML for embedding in Markdown, and tokenises built pages with `html5gum`.

use html5gum::{DefaultEmitter, State, Tokenizer};

/// Escapes text for both HTML and Markdown, so that it is safe in an attribute, a paragraph or a table cell.
pub(crate) fn escape(text: &str) -> String {
    let mut out = String::with_capacity(text.len() + 16);
    for c in cli_support::text::html(text).chars() {
        match c {
            '$' | '|' | '{' | '}' | '[' | ']' | '*' | '_' | '`' | '~' | '\\' => {
                out.push_str(&format!("&#{};", c as u32));
            }
            c => out.push(c),
        }
    }
    out
}

/// Escapes Markdown syntax in the text of an HTML fragment, leaving its tags alone.
pub(crate) fn escape_markdown(html: &str) -> String {
    let (mut out, mut tag, mut quote) = (String::with_capacity(html.len() + 64), false, None);
    for c in html.chars() {
        match (c, tag, quote) {
            ('<', false, _) => tag = true,
            ('>', true, None) => tag = false,
            ('"' | '\'', true, None) => quote = Some(c),
            (c, true, Some(q)) if c == q => quote = None,
            ('*' | '_' | '[' | ']' | '|' | '\\' | '`' | '~' | '"' | '\'' | '$' | '{' | '}', false, _) => {
                out.push_str(&format!("&#{};", c as u32));
                continue;
            }
            _ => {}
        }
        out.push(c);
    }
    out
}

/// Puts HTML on one line, so that no blank line can end an HTML block in Markdown and line numbers stay as they were.
/// Line ends inside `<pre>` become entities, which read the same.
pub(crate) fn one_line(html: &str) -> String {
    let (mut out, mut rest) = (String::with_capacity(html.len()), html.trim());
    while let Some(start) = rest.find("<pre") {
        out.push_str(&rest[..start].replace('\n', " "));
        let end = rest[start..].find("</pre>").map_or(rest.len(), |e| start + e);
        out.push_str(&rest[start..end].replace('\n', "&#10;"));
        rest = &rest[end..];
    }
    out.push_str(&rest.replace('\n', " "));
    out
}

/// A JSON value as the content of a `<script type="application/json">` element.
pub(crate) fn json_script(value: &serde_json::Value) -> String {
    // `<` would end the element early; `$` and `{{` would look like mathematics and directives to later steps.
    value.to_string().replace('<', "\\u003c").replace('$', "\\u0024")
}

/// A start tag, an end tag or text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Token<'a> {
    /// `<name attributes>`.
    Open(Tag<'a>),
    /// `</name>`: its name, and the offset after `>`.
    Close(&'a str, usize),
    /// Text between tags, undecoded.
    Text(&'a str),
}

/// A start tag.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Tag<'a> {
    /// Name as written.
    pub name: &'a str,
    attributes: Vec<(String, String)>,
    self_closing: bool,
    /// Offset of `<`.
    pub start: usize,
    /// Offset after `>`.
    pub end: usize,
}

impl Tag<'_> {
    /// The value of an attribute, entities decoded; `Some("")` when it has no value.
    pub(crate) fn attr(&self, name: &str) -> Option<&str> {
        self.attrs().find(|(n, _)| n.eq_ignore_ascii_case(name)).map(|(_, v)| v)
    }

    /// Whether the tag has this class.
    pub(crate) fn has_class(&self, class: &str) -> bool {
        self.attr("class")
            .is_some_and(|c| c.split_ascii_whitespace().any(|one| one == class))
    }

    /// Whether the element has no end tag: an HTML void element, or self-closing like `<path/>`.
    pub(crate) fn is_void(&self) -> bool {
        const VOID: [&str; 14] = [
            "area", "base", "br", "col", "embed", "hr", "img", "input", "link", "meta", "param", "source", "track",
            "wbr",
        ];
        self.self_closing || VOID.contains(&self.name)
    }

    /// The attributes' names and decoded values.
    pub(crate) fn attrs(&self) -> impl Iterator<Item = (&str, &str)> {
        self.attributes
            .iter()
            .map(|(name, value)| (name.as_str(), value.as_str()))
    }
}

/// Splits a page into tags and text, omitting comments and declarations.
pub(crate) fn tokens(html: &str) -> Vec<Token<'_>> {
    let mut tokenizer = Tokenizer::new_with_emitter(html, DefaultEmitter::<usize>::new_with_span());
    let string = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
    let name_at = |start: usize, name: &[u8]| html.get(start..start + name.len()).unwrap_or_default();
    let (mut out, mut text_start) = (Vec::new(), 0);
    while let Some(Ok(token)) = tokenizer.next() {
        let (span, token) = match token {
            html5gum::Token::StartTag(tag) => {
                // A browser also skips the contents of `<noscript>`, but the checks need to see them.
                match &tag.name[..] {
                    b"script" => tokenizer.set_state(State::ScriptData),
                    b"style" => tokenizer.set_state(State::RawText),
                    _ => {}
                }
                let open = Tag {
                    name: name_at(tag.span.start + "<".len(), &tag.name),
                    attributes: tag
                        .attributes
                        .iter()
                        .map(|(name, value)| (string(name), string(value)))
                        .collect(),
                    self_closing: tag.self_closing,
                    start: tag.span.start,
                    end: tag.span.end,
                };
                (tag.span, Some(Token::Open(open)))
            }
            html5gum::Token::EndTag(tag) => (
                tag.span,
                Some(Token::Close(
                    name_at(tag.span.start + "</".len(), &tag.name),
                    tag.span.end,
                )),
            ),
            html5gum::Token::Comment(comment) => (comment.span, None),
            html5gum::Token::Doctype(doctype) => (doctype.span, None),
            _ => continue,
        };
        out.extend(
            html.get(text_start..span.start)
                .filter(|text| !text.is_empty())
                .map(Token::Text),
        );
        out.extend(token);
        text_start = span.end;
    }
    out.extend(html.get(text_start..).filter(|text| !text.is_empty()).map(Token::Text));
    out
}

/// Replaces the character references in text that has no tags.
pub(crate) fn decode(text: &str) -> String {
    let strings = Tokenizer::new(text).filter_map(|token| match token {
        Ok(html5gum::Token::String(bytes)) => Some(String::from_utf8_lossy(&bytes).into_owned()),
        _ => None,
    });
    strings.collect()
}

/// The offset just past the end tag that matches `tokens[i]`.
pub(crate) fn element_end(tokens: &[Token<'_>], i: usize) -> Option<usize> {
    let Token::Open(tag) = &tokens[i] else { return None };
    let mut depth = 0usize;
    for token in &tokens[i..] {
        match token {
            Token::Open(t) if t.name == tag.name && !t.is_void() => depth += 1,
            Token::Close(name, end) if *name == tag.name => {
                depth -= 1;
                if depth == 0 {
                    return Some(*end);
                }
            }
            _ => {}
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    fn opens(html: &str) -> Vec<Tag<'_>> {
        tokens(html)
            .into_iter()
            .filter_map(|t| if let Token::Open(tag) = t { Some(tag) } else { None })
            .collect()
    }

    #[test]
    fn escaping_covers_html_and_markdown() {
        assert_eq!(escape("a<b> & \"c\""), "a&lt;b&gt; &amp; &quot;c&quot;");
        assert_eq!(escape("$1 | *x* [y]_z"), "&#36;1 &#124; &#42;x&#42; &#91;y&#93;&#95;z");
    }

    #[test]
    fn markdown_escaping_leaves_tags_alone() {
        assert_eq!(
            escape_markdown("<a b='_*>'>x_*&lt;</a>"),
            "<a b='_*>'>x&#95;&#42;&lt;</a>"
        );
        assert_eq!(
            escape_markdown(r"<m>\frac{{a}}{b}</m>"),
            "<m>&#92;frac&#123;&#123;a&#125;&#125;&#123;b&#125;</m>"
        );
    }

    #[test]
    fn one_line_keeps_the_lines_of_pre() {
        assert_eq!(
            one_line("<p>a\nb</p>\n<pre>x\n\ny</pre>\n<p>c\n</p>"),
            "<p>a b</p> <pre>x&#10;&#10;y</pre> <p>c </p>"
        );
    }

    #[test]
    fn attributes_are_read_however_they_are_quoted() {
        let tags = opens("<a href='x?a=1&amp;b=2' data-n=3 hidden title=\"a > b\">");
        assert_eq!(tags.len(), 1);
        assert_eq!(tags[0].attr("href").unwrap(), "x?a=1&b=2");
        assert_eq!(tags[0].attr("data-n").unwrap(), "3");
        assert_eq!(tags[0].attr("hidden").unwrap(), "");
        assert_eq!(tags[0].attr("title").unwrap(), "a > b");
        assert_eq!(tags[0].attr("none"), None);
    }

    #[test]
    fn tags_in_comments_and_scripts_are_ignored() {
        let tags = opens("<!-- <b> --><script>if (a<b) '<i>'</script><p>x</p>");
        assert_eq!(tags.iter().map(|t| t.name).collect::<Vec<_>>(), ["script", "p"]);
    }

    #[test]
    fn offsets_survive_entities_line_ends_and_raw_text() {
        let html = "<!DOCTYPE html>é\r\n&amp;<!-- c --><style>a<b</style><noscript><a id='&eacute;&#x41;'>";
        let all = tokens(html);
        assert_eq!(all[0], Token::Text("é\r\n&amp;"));
        assert_eq!(
            all[2..4],
            [
                Token::Text("a<b"),
                Token::Close("style", html.find("<noscript").unwrap())
            ]
        );
        let link = &opens(html)[2];
        assert_eq!(
            (&html[link.start..link.end], link.attr("id")),
            ("<a id='&eacute;&#x41;'>", Some("éA"))
        );
    }

    #[test]
    fn a_lone_angle_bracket_is_text() {
        assert_eq!(tokens("1 < 2"), [Token::Text("1 < 2")]);
    }

    #[test]
    fn the_matching_end_tag_is_found() {
        let html = "<div><div>a</div><img><div/>b</div>c";
        let t = tokens(html);
        let end = element_end(&t, 0).unwrap();
        assert_eq!(&html[end..], "c");
        assert_eq!(element_end(&tokens("<div><p>"), 0), None);
    }

    #[test]
    fn json_cannot_end_its_script_element() {
        let v = serde_json::json!({"a": "</script>$x$"});
        assert_eq!(json_script(&v), r#"{"a":"\u003c/script>\u0024x\u0024"}"#);
    }
}
