//! `{{timeline fencing}}`. The still shows both variants, each with its steps.

use super::{about, both_widths, panel, readout};
use crate::content::interactive::phrase;
use crate::directives::{Cx, blocks};
use crate::support::html::escape;
use design_schema::page::Figure;
use diagrams::Screen;
use diagrams::timeline::{Switch, Timeline};
use figures::About;

pub(in crate::directives) fn render(cx: &Cx<'_>, name: &str) -> Result<String, String> {
    cx.catalogue.interactive.timelines.with(name, |timeline| {
        let (mut variants, mut outcomes) = (String::new(), String::new());
        for switch in [Switch::Off, Switch::On] {
            variants += &variant(name, timeline, switch).map_err(|e| format!("with the switch {}, {e}", switch.word()))?;
            let outcome = timeline.outcome(switch);
            outcomes += &readout(&outcome.label, &phrase::html(&outcome.result)?);
        }
        let body = format!(
            "<div class=\"figure-controls needs-script\"><label><input type=\"checkbox\" role=\"switch\" autocomplete=\"off\"> {}</label> \
             <div class=\"figure-stepper\"><span></span> <button type=\"button\" class=\"btn quiet\">Back</button> \
             <button type=\"button\" class=\"btn\">Next</button></div></div> {variants}\
             <p class=\"figure-sentence needs-script\" aria-live=\"polite\" aria-atomic=\"true\"></p><dl class=\"figure-readouts\">{outcomes}</dl>{}",
            escape(&timeline.switch),
            table(timeline)
        );
        Ok(panel("timeline", name, &timeline.title, &timeline.task, &body))
    })
}

/// Draws one variant, such as `fencing.off`, for a slide.
pub(in crate::directives) fn for_slide(cx: &Cx<'_>, variant: &str) -> Result<String, String> {
    /// Half a slide's width, so that the labels double in size.
    const WIDTH: u16 = 580;
    let (name, switch) = match variant.rsplit_once('.') {
        Some((name, "off")) => (name, Switch::Off),
        Some((name, "on")) => (name, Switch::On),
        _ => {
            return Err(format!(
                "the timeline “{variant}” names no variant; end it with .off or .on"
            ));
        }
    };
    cx.catalogue.interactive.timelines.with(name, |timeline| {
        Ok(timeline
            .draw(&describe(name, timeline, switch)?, switch, Screen::Slide(WIDTH))?
            .0)
    })
}

fn describe(name: &str, timeline: &Timeline, switch: Switch) -> Result<About, String> {
    let story: Vec<String> = timeline
        .steps
        .iter()
        .map(|step| phrase::plain(step.text(switch)))
        .collect();
    about(
        &format!("{name}-{}", switch.word()),
        &timeline.outcome(switch).label,
        &story.join(" "),
    )
}

fn variant(name: &str, timeline: &Timeline, switch: Switch) -> Result<String, String> {
    let (word, label) = (switch.word(), &timeline.outcome(switch).label);
    let about = describe(name, timeline, switch)?;
    let pictures = both_widths(|screen| timeline.draw(&about, switch, screen))?;
    let mut steps = String::new();
    for (step, number) in timeline.steps.iter().zip(1..) {
        let is_repeated = switch == Switch::On && step.text(switch) == step.text(Switch::Off);
        let hidden = if is_repeated { " hidden" } else { "" };
        steps += &format!(
            "<p class=\"figure-step\"{hidden}><b>{number}.</b> <span>{}</span></p> ",
            phrase::html(step.text(switch))?
        );
    }
    Ok(format!(
        "<div data-variant=\"{word}\"><figure><figcaption>{}</figcaption> {pictures}</figure>{steps}</div>",
        escape(label)
    ))
}

fn table(timeline: &Timeline) -> String {
    let head = vec!["Step".into(), timeline.off.label.clone(), timeline.on.label.clone()];
    let rows = timeline.steps.iter().enumerate().map(|(index, step)| {
        let [off, on] = [Switch::Off, Switch::On].map(|switch| phrase::plain(step.text(switch)));
        let on = if on == off { "The same.".into() } else { on };
        vec![(index + 1).to_string(), off, on]
    });
    blocks::as_table(&Figure { svg: String::new(), head, rows: rows.collect() })
}
