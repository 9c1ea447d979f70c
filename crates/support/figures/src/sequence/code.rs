//! Wraps a function call, in a monospaced font.

use super::Code;

/// The width of a character at 11 px. It is nominally 6.6, but font hinting rounds it up.
const CHARACTER_WIDTH: f64 = 7.0;

/// Breaks the parts into lines of at most `width` pixels. The parts of a line are separated by a space.
pub(super) fn wrap(parts: &[Code], width: f64) -> Vec<Vec<Code>> {
    let columns = ((width / CHARACTER_WIDTH) as usize).max(1);
    let mut lines: Vec<Vec<Code>> = Vec::new();
    let mut used = 0;
    for part in parts.iter().flat_map(|part| split(part, columns)) {
        let length = part.text.chars().count();
        match lines.last_mut() {
            Some(line) if used + 1 + length <= columns => {
                line.push(part);
                used += 1 + length;
            }
            _ => {
                lines.push(vec![part]);
                used = length;
            }
        }
    }
    lines
}

/// Splits a part that is longer than a line: into words, and then a word that is still too long at any character.
fn split(part: &Code, columns: usize) -> Vec<Code> {
    if part.text.chars().count() <= columns {
        return vec![part.clone()];
    }
    let mut pieces = Vec::new();
    for word in part.text.split(' ') {
        let characters: Vec<char> = word.chars().collect();
        let piece = |chunk: &[char]| Code { text: chunk.iter().collect(), is_strong: part.is_strong };
        pieces.extend(characters.chunks(columns).map(piece));
    }
    pieces
}
