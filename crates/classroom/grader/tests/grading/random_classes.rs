//! In generated classes of every layout, nobody is merged, missing or wrongly scored.

use crate::fixture::*;
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::select;
use std::collections::BTreeSet;

const NAMES: &[&str] = &[
    "Ann Lee",
    "ann lee",
    "O'Neil, Bo",
    "Dörte 李",
    "late",
    "Cy - Di",
    "=Ed",
    "R2 D2",
];
const TITLES: &[&str] = &[
    "my-answers.zip",
    "my-answers.zip.txt",
    "cs_425_1_work.ZIP",
    "2026_10_15.zip",
    "a - b",
];
const WRAPPERS: &[&str] = &["in", "in/class", "in/week 1/all"];

#[derive(Clone, Copy, Debug, PartialEq)]
enum Layout {
    Plain,
    Moodle,
    Canvas,
    Blackboard,
    Brightspace,
}

#[derive(Debug)]
struct Student {
    name: &'static str,
    title: &'static str,
    has_folder: bool,
    has_attachment: bool,
    /// The points that each upload deserves, in order. `None` is a damaged one.
    attempts: Vec<Option<u32>>,
}

fn student() -> impl Strategy<Value = Student> {
    let attempts = vec(select(&[None, Some(0), Some(3), Some(6), Some(9)][..]), 1..4);
    (select(NAMES), select(TITLES), any::<[bool; 2]>(), attempts).prop_map(
        |(name, title, [has_folder, has_attachment], attempts)| Student {
            name,
            title,
            has_folder,
            has_attachment,
            attempts,
        },
    )
}

/// Both of design 02's claims, worth 6 points.
fn two_claims() -> File {
    let choose = String::from_utf8(claim().1).unwrap();
    let operate = choose.replace("schema = 1\n[claims.choose]", "[claims.operate]");
    file("exercises/02-fan-out-search/claims.toml", choose + &operate)
}

/// The points come from claims, which need neither the interpreter nor a simulation.
fn export(points: Option<u32>, day: usize, has_folder: bool) -> Vec<u8> {
    let files = match points {
        Some(0) => vec![answer("claims.toml", "[[")],
        Some(3) => vec![claim()],
        Some(6) => vec![two_claims()],
        _ => vec![claim(), two_claims()],
    };
    let bytes = zip_on_day(
        &if has_folder {
            inside("my answers", &files)
        } else {
            files
        },
        day as u64,
    );
    if points.is_some() {
        bytes
    } else {
        bytes[..bytes.len() / 2].to_vec()
    }
}

impl Student {
    fn path(&self, layout: Layout, id: usize, attempt: usize, title: &str) -> String {
        let (name, day) = (self.name, 9 + attempt);
        let login = name.to_lowercase().replace(|c: char| !c.is_alphanumeric(), "");
        let or_folder = |separator| if self.has_folder { "/" } else { separator };
        let prefix = match layout {
            Layout::Plain => format!("hw_1_{id}_{name}{}", or_folder("_")),
            Layout::Moodle => format!("{name}_{id}_assignsubmission_file{}", or_folder("_")),
            Layout::Canvas => format!("{login}_{}{id}_{day}{id}_", if attempt > 1 { "LATE_" } else { "" }),
            Layout::Blackboard => format!("Homework_1_{id}_{login}_attempt_2026-10-{day:02}-09-30-00_"),
            Layout::Brightspace => format!("{id}-500 - {name} - Oct {day}, 2026 930 AM{}", or_folder(" - ")),
        };
        format!("{prefix}{attempt}_{title}")
    }

    /// The points in the gradebook's row for one upload.
    fn expected(&self, layout: Layout, attempt: usize) -> String {
        let points = match layout {
            Layout::Plain => self.attempts[attempt],
            // A damaged upload may hold the steps that the others lack.
            _ if self.attempts.contains(&None) => None,
            _ => {
                let is_earned = |step: &u32| self.attempts.contains(&Some(*step)) || self.attempts.contains(&Some(9));
                Some([3, 6].into_iter().filter(is_earned).sum())
            }
        };
        points.map_or("not graded".into(), |points| points.to_string())
    }
}

fn records(class: &Class, name: &str) -> Vec<csv::StringRecord> {
    csv::Reader::from_path(class.path(name))
        .unwrap()
        .records()
        .map(Result::unwrap)
        .collect()
}

fn check(layout: Layout, students: &[Student], wrapper: &str, is_zipped: bool) {
    let (mut files, mut expected) = (Vec::new(), Vec::new());
    for (id, student) in (101..).zip(students) {
        for (attempt, &points) in student.attempts.iter().enumerate() {
            let path = student.path(layout, id, attempt, student.title);
            files.push(file(&path, export(points, attempt, student.has_folder)));
            let owner = (id, (layout == Layout::Plain).then_some(attempt));
            expected.push((path, owner, student.expected(layout, attempt)));
        }
        if student.has_attachment {
            files.push(file(&student.path(layout, id, 5, "notes.md"), "Step 2 was hard."));
        }
    }
    let files = inside(wrapper, &files);
    let class = Class::new(&if is_zipped {
        vec![file("in", zip(&files))]
    } else {
        files.clone()
    });
    class.grade(
        &["in", "--designs=02"],
        expected.iter().any(|(.., points)| points == "not graded").into(),
    );

    let (uploads, gradebook) = (
        records(&class, "grades/uploads.csv"),
        records(&class, "grades/gradebook.csv"),
    );
    assert_eq!(uploads.len(), files.len(), "{layout:?}: {uploads:#?}");
    let mut pairs = BTreeSet::new();
    for (path, owner, points) in expected {
        let upload = uploads.iter().find(|upload| upload[0].contains(&path)).expect(&path);
        let row = gradebook
            .iter()
            .position(|row| row[0] == upload[1] && row[1] == upload[2])
            .expect(&path);
        assert_eq!(gradebook[row][2], points, "{path}: {gradebook:#?}");
        pairs.insert((owner, row));
    }
    let (owners, rows): (BTreeSet<_>, BTreeSet<_>) = pairs.iter().copied().unzip();
    assert_eq!(
        [owners.len(), rows.len(), gradebook.len()],
        [pairs.len(); 3],
        "{layout:?}: {gradebook:#?}"
    );
}

proptest! {
    #![proptest_config(ProptestConfig { max_shrink_iters: 20, ..test_support::cases(8) })]

    #[test]
    fn each_student_gets_their_own_grade(
        mut students in vec(student(), 1..5),
        wrapper in select(WRAPPERS),
        is_zipped: bool,
    ) {
        // At least two names differ, and at least one student can be graded.
        let attempts = vec![Some(3)];
        students.push(Student { name: "Zoe", title: "a.zip", has_folder: false, has_attachment: false, attempts });
        for layout in [Layout::Plain, Layout::Moodle, Layout::Canvas, Layout::Blackboard, Layout::Brightspace] {
            check(layout, &students, wrapper, is_zipped);
        }
    }
}
