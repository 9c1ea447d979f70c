//! Sends each directive to the module that renders it.

use super::scan::Kind;
use super::{Cx, Page};
use super::{
    agenda, answers, blocks, booklet, cards, citations, discuss, drills, essay, essay_list, guess, holds, inline,
    interactive, ledger, libraries, live, matrix, measured, numbers, outcomes, own_verdict, races, reality, results,
    review_questions, reviews, settings, slides, steps, widgets, worksheet,
};

impl Page {
    pub(super) fn expand(&mut self, cx: &Cx<'_>, kind: &Kind) -> Result<String, String> {
        let (name, args) = match kind {
            Kind::Citation(cites) => return citations::marks(cx, self, cites),
            Kind::Directive { name, args } => (*name, args.as_str()),
        };
        match (name, args) {
            ("matrix", "") => matrix::matrix(cx, self),
            ("matrix", _) => Err("{{matrix}} takes no arguments; it covers every design".into()),
            ("answers", "") => answers::answers(cx, self),
            ("answers", _) => Err("{{answers}} takes no arguments; it covers every design".into()),
            ("numbers", "") => numbers::numbers(cx, self),
            ("numbers", _) => Err("{{numbers}} takes no arguments; it shows every number".into()),
            ("settings", "") => settings::index(cx, self),
            ("settings", _) => Err("{{settings}} takes no arguments; it covers every design".into()),
            ("cards", "") => cards::cards(cx, self),
            ("cards", _) => Err("{{cards}} takes no arguments; it shows every design".into()),
            ("drills", "") => drills::list(cx, self),
            ("drills", _) => Err("{{drills}} takes no arguments; it lists every drill".into()),
            ("reviews", "") => reviews::list(cx, self),
            ("reviews", _) => Err("{{reviews}} takes no arguments; it lists every review".into()),
            ("review-questions", "") => review_questions::render(cx, self),
            ("review-questions", _) => {
                Err("{{review-questions}} takes no arguments; its data file selects them".into())
            }
            ("races", "") => races::list(cx, self),
            ("races", _) => Err("{{races}} takes no arguments; it lists every race".into()),
            ("gallery", "") => interactive::gallery::render(cx, self),
            ("gallery", _) => Err("{{gallery}} takes no arguments; it shows every primer".into()),
            ("map", "") => Ok(blocks::map(cx, self)),
            ("map", _) => Err("{{map}} takes no arguments; it shows every design".into()),
            ("progress", "") => Ok(blocks::PROGRESS.into()),
            ("progress", _) => Err("{{progress}} takes no arguments; it covers every design".into()),
            ("teaching-notes", "") => Ok(blocks::teaching_notes(cx, self)),
            ("teaching-notes", _) => Err("{{teaching-notes}} takes no arguments; it lists every design".into()),
            ("slides", "") => slides::manifest::embed(cx, self),
            ("slides", _) => Err("{{slides}} takes no arguments; it includes every deck".into()),
            ("booklets", "") => booklet::embed(cx, self),
            ("booklets", _) => Err("{{booklets}} takes no arguments; it includes every booklet".into()),
            ("essays", _) => essay_list::render(cx, self, args),
            ("copy", _) => essay::copy_button(cx, self, args),
            ("ledger", _) => ledger::ledger(cx, self, args),
            ("spoiler", "") => Err("{{spoiler}} needs a label, as in {{spoiler Show the result}}".into()),
            ("spoiler", _) => Ok(self.open_spoiler(args)),
            ("end", "spoiler") => self.close_spoiler(),
            ("end", _) => Err("write {{end spoiler}} to end a spoiler section".into()),
            (_, "") => Err(format!(
                "{{{{{name}}}}} is missing its argument, such as a design number"
            )),
            ("fact", _) => inline::fact(cx, self, args),
            ("given", _) => inline::given(cx, self, args),
            ("explanation", _) => results::explanation(cx, self, args),
            ("holds", _) => holds::holds(cx, self, args),
            ("score", _) => libraries::score(cx, self, args),
            ("libraries", _) => libraries::part(cx, self, args),
            ("givens", _) => blocks::givens(cx, self, args),
            ("figure", _) => blocks::figure(cx, self, args),
            ("live", _) => live::render(cx, self, args),
            ("race", _) => races::render(cx, self, args),
            ("drill", _) => drills::part(cx, args),
            ("recorded", _) => drills::recorded(cx, args),
            ("review", _) => reviews::review(cx, self, args),
            ("guess", _) => guess::guess(cx, self, args),
            ("parameter", _) => outcomes::parameter(cx, args),
            ("reality", _) => reality::reality(cx, self, args),
            ("measured", _) => measured::table(cx, self, args),
            ("objectives", _) => blocks::objectives(cx, self, args),
            ("moral", _) => blocks::takeaway(cx, self, args),
            ("setup", _) => steps::setup(cx, self, args),
            ("step", _) => steps::step(cx, args),
            ("task", _) => steps::task(cx, self, args),
            ("steps", _) => steps::list(cx, self, args),
            ("own", _) => own_verdict::field(cx, self, args),
            ("reveals", _) => discuss::reveals::notice(cx, self, args),
            ("vote", _) => Err("{{vote}} must be a paragraph of its own on a Discuss page".into()),
            ("discussion", _) => Err("{{discussion}} must be a paragraph of its own in the teaching notes".into()),
            ("agenda", _) => agenda::agenda(cx, self, args),
            ("notes", _) => slides::notes::list(cx, self, args),
            ("day", _) if cx.catalogue.deck(args).is_ok() => slides::notes::summary(cx, self, args),
            ("day", _) => blocks::day(cx, self, args),
            ("lab", _) => widgets::lab(cx, self, args),
            ("worksheet", _) => worksheet::worksheet(cx, self, args),
            ("definitions", _) => worksheet::definitions(cx, self, args),
            ("curve", _) => interactive::curve::render(cx, self, args),
            ("timeline", _) => interactive::timeline::render(cx, args),
            ("toy", _) => interactive::toy(cx, args),
            ("calculator", _) => widgets::calculator(cx, self, args),
            _ => Err(format!("directive “{name}” is not implemented")),
        }
    }
}
