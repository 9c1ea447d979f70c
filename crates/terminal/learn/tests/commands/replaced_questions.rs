//! Tests that worksheets committed before a question was replaced are scored against the original question.

use crate::fixture::{CommandOutput, Fixture, execute};
use judge::verdict::Kind;
use std::fs;
use std::path::PathBuf;

const FOLDER: &str = "03-front-door";
/// A worksheet committed when the design still asked `busy_slots`.
const BEFORE: &str = include_str!("before/03-front-door.toml");

struct Learner(Fixture);

impl Learner {
    fn new(sheet: &str) -> Learner {
        let fixture = Fixture::new();
        fixture.add_exercise(FOLDER);
        let learner = Learner(fixture);
        let starter = learner.path(".starter");
        fs::create_dir_all(&starter).unwrap();
        fs::write(starter.join("worksheet.toml"), learner.starter()).unwrap();
        learner.write(sheet);
        learner
    }

    fn path(&self, below: &str) -> PathBuf {
        self.0.path("exercises").join(FOLDER).join(below)
    }

    fn starter(&self) -> String {
        let here = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("../../../exercises");
        fs::read_to_string(here.join(FOLDER).join(".starter/worksheet.toml")).unwrap()
    }

    fn write(&self, sheet: &str) {
        fs::write(self.path("worksheet.toml"), sheet).unwrap();
    }

    fn sheet(&self) -> String {
        fs::read_to_string(self.path("worksheet.toml")).unwrap()
    }

    fn learn(&self, arguments: &[&str]) -> CommandOutput {
        let mut command = self.0.command(self.0.folder.path(), arguments);
        execute(command.env("DSR_DESIGNS", "03"))
    }
}

#[test]
fn an_old_worksheet_is_scored_against_its_own_questions() {
    let learner = Learner::new(BEFORE);
    let state = learner.learn(&["worksheet", "03"]);
    assert!(
        state.out.contains("6 of 6 questions answered; committed"),
        "{}",
        state.out
    );
    let path = learner.path("worksheet.toml");
    let judged = designs::front_door::predict::worksheet(path.to_str().unwrap());
    assert_eq!(
        (judged.kind, &*judged.observed),
        (Kind::Pass, "5 of 6 intervals contained the simulated value")
    );
    // The miss and its mechanisms refer to the original question.
    learner.write(&BEFORE.replace("only_what_is_answered", "all_full"));
    let judged = designs::front_door::predict::worksheet(path.to_str().unwrap());
    assert!(
        judged.observed.contains("busy_slots: the simulated value is below")
            && judged.instead.contains("they_take_over"),
        "{judged}"
    );
    let calibration = learner.learn(&["calibration"]);
    assert!(
        calibration.out.contains("5 of 6 inside"),
        "{}{}",
        calibration.out,
        calibration.err
    );
}

#[test]
fn old_and_new_worksheets_share_a_board() {
    let learner = Learner::new("");
    let sheets = learner.0.path("sheets");
    fs::create_dir_all(&sheets).unwrap();
    fs::write(sheets.join("before.toml"), BEFORE).unwrap();
    let new = learner.starter().replace("answer = []", "answer = [20, 40]");
    fs::write(sheets.join("new.toml"), new).unwrap();
    let result = learner.learn(&["board", "sheets", "--names", "--reveal"]);
    assert_eq!(result.code, 0, "{}", result.err);
    let board = fs::read_to_string(learner.0.path("board.md")).unwrap();
    let about = |words: &str| {
        board
            .split("\n### ")
            .find(|part| part.contains(words))
            .unwrap()
            .to_owned()
    };
    let (slots, wasted) = (about("(slots) are busy"), about("responses are wasted"));
    assert!(
        slots.contains("| before | 60") && slots.contains("inside 0 of 1 interval."),
        "{slots}"
    );
    assert!(
        slots.contains("Answered a different version of this question: new."),
        "{slots}"
    );
    assert!(
        wasted.contains("| new | 20") && wasted.contains("different version of this question: before."),
        "{wasted}"
    );
    assert_eq!(board.matches("The simulated result is").count(), 7);
}

#[test]
fn restoring_a_commit_restores_its_questions() {
    let learner = Learner::new(BEFORE);
    learner.learn(&["check", "03/predict"]);
    assert_eq!(learner.sheet(), BEFORE);
    // An update, or a reset, puts the new starter there.
    let half = learner.starter().replacen("answer = []", "answer = [1, 2]", 1);
    let half = half.replacen("# Cost:", "# My note.\n# Cost: as an earlier release worded it,", 1);
    learner.write(&half);
    let result = learner.learn(&["check", "03/predict"]);
    assert!(
        result.out.contains("first commit for busy_slots"),
        "{}{}",
        result.out,
        result.err
    );
    let asks = |sheet: &str| {
        let running = sheet.replace("\n#", "");
        assert!(
            running.contains("how many of the 160 workers (slots) are busy? (slots)\n[answers.busy_slots]"),
            "{sheet}"
        );
        assert!(
            sheet.contains("first = [60, 90]") && !sheet.contains("in_vain"),
            "{sheet}"
        );
        assert_eq!(
            sheet.matches("first = [").count() - sheet.matches("first = []").count(),
            6
        );
    };
    asks(&learner.sheet());
    assert!(learner.sheet().contains("# My note.\n# Cost: One server"));
    assert_eq!(fs::read_to_string(learner.path("kept/worksheet.1.toml")).unwrap(), half);
    let result = learner.learn(&["reset", "03/predict"]);
    assert_eq!(result.code, 0, "{}", result.err);
    asks(&learner.sheet());
}

#[test]
fn import_does_not_replace_a_committed_question() {
    let learner = Learner::new(BEFORE);
    let new = learner.starter().replace("answer = []", "answer = [20, 30]");
    fs::write(learner.0.path("page.toml"), new).unwrap();
    let result = learner.learn(&["worksheet", "03", "--import", "page.toml"]);
    assert!(
        result.out.contains("not imported: the answer to in_vain"),
        "{}{}",
        result.out,
        result.err
    );
    let sheet = learner.sheet();
    assert!(
        sheet.contains("One server of 20 is missing") && sheet.contains("first = [60, 90]"),
        "{sheet}"
    );
    assert_eq!(sheet.matches("answer = [20, 30]").count(), 5);
}

#[test]
fn an_answer_to_a_replaced_question_can_be_committed() {
    let typed = BEFORE
        .lines()
        .map(|l| if l.starts_with("first") { "first = []" } else { l });
    let typed = typed
        .collect::<Vec<_>>()
        .join("\n")
        .replace("\"only_what_is_answered\"", "\"\"");
    let learner = Learner::new(&typed);
    let result = learner.learn(&["check", "03/predict"]);
    assert!(
        result.out.contains("committed: your 6 answers"),
        "{}{}",
        result.out,
        result.err
    );
    assert_eq!(
        learner.sheet().trim(),
        BEFORE.replace("\"only_what_is_answered\"", "\"\"").trim()
    );
}

/// Each design's folder, its replaced question and how many of the worksheet's intervals contain the result.
const FROM_0_11: [(&str, &str, usize); 2] = [
    ("08-coast-to-coast-failover", "page_all", 4),
    ("13-llm-serving", "token_time", 5),
];

fn worksheet_from_0_11(folder: &str) -> PathBuf {
    workbook::workspace::source_root().join(format!("tests/fixtures/worksheets-0.11.0/{folder}.toml"))
}

#[test]
fn worksheets_from_0_11_keep_their_questions() {
    for (folder, former, _) in FROM_0_11 {
        let (fixture, number) = (Fixture::new(), &folder[..2]);
        fixture.add_exercise(folder);
        let path = fixture.path(&format!("exercises/{folder}/worksheet.toml"));
        let finished = fs::read_to_string(worksheet_from_0_11(folder)).unwrap();
        let unfinished =
            finished
                .replacen("\nfirst = ", "\nfirst = [] # ", 3)
                .replacen("\nanswer = ", "\nanswer = [] # ", 3);
        for (sheet, state) in [
            (unfinished, "3 of 6 questions answered"),
            (finished, "6 of 6 questions answered; committed"),
        ] {
            fs::write(&path, &sheet).unwrap();
            let mut command = fixture.command(fixture.folder.path(), &["worksheet", number]);
            let CommandOutput { out, err, .. } = execute(command.env("DSR_DESIGNS", number));
            assert!(out.contains(state) && out.contains(former), "{out}{err}");
            assert_eq!(fs::read_to_string(&path).unwrap(), sheet);
        }
    }
}

#[test]
#[ignore = "slow: simulates the questions of two designs"]
fn worksheets_from_0_11_keep_their_results() {
    for (folder, _, hits) in FROM_0_11 {
        let path = worksheet_from_0_11(folder);
        let judged = designs::find(folder).unwrap().0.judge_worksheet(path.to_str().unwrap());
        assert_eq!(judged.kind, Kind::Pass, "{judged}");
        assert!(
            judged.observed.starts_with(&format!("{hits} of 6 intervals")),
            "{judged}"
        );
    }
}
