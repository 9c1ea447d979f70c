//! Renders the diagrams in `pictures.toml` files as one HTML page, without building the book.
//!
//! ```sh
//! cargo run -p diagrams --example contact_sheet -- crates/designs/*/pictures.toml > diagrams.html
//! ```

use diagrams::{Diagram, Screen};
use figures::{About, escape};
use std::error::Error;

const STYLES: [&str; 3] = [
    include_str!("../../../../theme/css/tokens.css"),
    figures::CSS,
    include_str!("../../../../theme/css/diagrams.css"),
];

fn main() -> Result<(), Box<dyn Error>> {
    println!("<!doctype html><html lang=\"en\"><meta charset=\"utf-8\"><title>Diagrams</title>");
    println!("<style>{}", STYLES.concat());
    println!(
        "body {{ background: var(--paper) }} section {{ display: flex; gap: 2rem; align-items: start; margin: 2rem }}"
    );
    println!(".miniature {{ width: 240px; height: 110px }}</style>");
    for file in std::env::args().skip(1) {
        let text = std::fs::read_to_string(&file).map_err(|e| format!("{file}: {e}"))?;
        let pictures: toml::Table = toml::from_str(&text).map_err(|e| format!("{file}: {e}"))?;
        for (name, picture) in pictures {
            let toml::Value::Table(mut table) = picture else {
                continue;
            };
            if !table.contains_key("parts") {
                continue;
            }
            table.retain(|key, _| key != "title" && key != "told");
            let diagram: Diagram = table.try_into().map_err(|e| format!("{file}, “{name}”: {e}"))?;
            let about = About::new("diagram", &name, &file);
            println!("<section>");
            for drawn in [
                diagram.draw(&about, Screen::Wide),
                diagram.draw(&about, Screen::Narrow),
                diagram.miniature(),
            ] {
                match drawn {
                    Ok(svg) => println!("{}", svg.0),
                    Err(problem) => {
                        eprintln!("{file}, “{name}”: {problem}");
                        println!("<p>{}</p>", escape(&problem));
                    }
                }
            }
            if let Err(problem) = diagram.stage(&about) {
                eprintln!("{file}, the animation of “{name}”: {problem}");
            }
            println!("</section>");
        }
    }
    Ok(())
}
