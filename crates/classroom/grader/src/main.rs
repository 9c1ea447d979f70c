//! `cargo learn grade`: grades a class's submissions. It is separate from `learn` because it links every design.

mod assignment;
mod attachment;
mod backup;
mod cache;
mod candidate;
mod compiled;
mod deadline;
mod drill;
mod entry;
mod export;
mod files;
mod grade;
mod gradebook;
mod gradescope;
mod imports;
mod interpreted;
mod junit;
mod layout;
mod lms;
mod notes;
mod output;
mod pages;
mod placement;
mod roster;
mod scratch;
mod selection;
mod sheet;
mod signature;
mod submission;
mod text;
mod upload;

use anyhow::{Context, Result, bail, ensure};
use assignment::Assignment;
use cache::{Cache, Key};
use clap::Parser;
use cli_support::text::{plural, visible};
use cli_support::{Outcome, term};
use command_args::grade::Args;
use grade::Grade;
use layout::Layout;
use lms::Lms;
use output::Output;
use roster::{Roster, Student};
use sheet::{Filled, Filling, Sheet};
use std::collections::BTreeMap;
use std::path::Path;
use std::process::ExitCode;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::mpsc;
use std::{env, thread};
use upload::{Contents, Upload};

#[derive(Parser)]
#[command(bin_name = "cargo learn")]
enum Command {
    Grade(Args),
    #[command(hide = true)]
    Interpret(interpreted::Args),
}

fn main() -> ExitCode {
    let result = match Command::parse_from(selection::rejoin_lists(env::args_os())) {
        Command::Grade(args) => run(&args),
        Command::Interpret(args) => interpreted::work(&args).map(|()| Outcome::Done),
    };
    result.map(ExitCode::from).unwrap_or_else(|error| {
        term::warn(&format!("error: {error:#}"));
        ExitCode::from(2)
    })
}

fn run(args: &Args) -> Result<Outcome> {
    let mut assignment = Assignment::load(&args.selection, args.compile, args.ignore_attachments, args.time_limit)?;
    let _scratch = scratch::Root::create()?;
    env::set_current_dir(&args.directory).with_context(|| format!("cannot open {}", args.directory.display()))?;
    assignment.cache = open_cache(args);
    let sheet = args.sheet.as_ref().map(|path| read_sheet(path, args)).transpose()?;
    let (layout, roster) = read_class(args, &assignment, sheet.as_ref())?;
    let filling = sheet
        .as_ref()
        .map(|sheet| {
            Filling::new(
                sheet,
                layout.lms,
                &roster.students,
                assignment.points(),
                args.replace_grades,
            )
        })
        .transpose()?;
    let output = Output::open(&args.out, args.junit)?;
    term::warn(&format!(
        "Grading {}: {}, {} points.",
        plural(roster.students.len(), "student"),
        assignment.title(),
        assignment.points()
    ));
    if assignment.has_part_of_a_design() {
        let names = Vec::from_iter(assignment.items.iter().map(|item| item.name.as_str()));
        term::warn(&format!("Counting only {}.", names.join(", ")));
    }
    let mut grades = grade_all(&assignment, &roster.students, filling.as_ref(), &output)?;
    let is_any_graded = grades.iter().any(|grade| !grade.rows.is_empty());
    ensure!(
        is_any_graded || !output.has_earlier_results(),
        "no submission could be graded, so the earlier results are unchanged; see the notes above"
    );
    let filled = filling.map(|filling| filling.fill(&mut grades));
    write_class(&output, &assignment, &layout, &roster, &grades, filled.as_ref())?;
    output.commit()?;
    ensure!(is_any_graded, "no submission could be graded; see the notes above");
    let graded = grades.iter().filter(|grade| grade.total().is_some()).count();
    let missing = grades.len() - graded;
    let to_check = grades.iter().filter(|grade| grade.needs_checking()).count();
    if to_check > 0 {
        term::warn(&format!(
            "Check {} against the files that were not judged.",
            plural(to_check, "grade")
        ));
    }
    term::say(&format!(
        "{graded} graded, {missing} not graded; start with {}\n",
        args.out.join("summary.html").display()
    ));
    let is_complete = missing == 0 && filled.is_none_or(|sheet| sheet.is_complete);
    Ok(if is_complete { Outcome::Done } else { Outcome::Failed })
}

fn open_cache(args: &Args) -> Cache {
    if args.compile {
        return Cache::quarantined();
    }
    if args.no_cache {
        return Cache::default();
    }
    // The judge has options of its own, such as DSR_POOL. DSR_DESIGNS only selects the steps.
    let mut variables = BTreeMap::from_iter(env::vars_os());
    variables.retain(|name, _| name.to_string_lossy().starts_with("DSR_") && name != "DSR_DESIGNS");
    let options = format!("{:?}", (args.ignore_attachments, args.time_limit, variables));
    Cache::on_disk(Key::of(options), &args.submissions)
}

fn read_sheet(path: &Path, args: &Args) -> Result<Sheet> {
    ensure!(
        !output::replaces(&args.out, path),
        "{} is one of the results, which each run replaces; move it elsewhere",
        path.display()
    );
    Sheet::read(path, args.column.as_deref())
}

fn read_class<'a>(args: &Args, assignment: &Assignment, sheet: Option<&'a Sheet>) -> Result<(Layout<'a>, Roster)> {
    let mut paths = args.submissions.clone();
    paths.sort();
    paths.dedup();
    // Grading without that entry would give a wrong total.
    if selection::may_have_lost_an_entry(&args.selection)
        && let Some(missing) = paths.iter().find(|path| !path.exists())
    {
        bail!(
            "cannot read {}: there is no such file or folder; if it is a design, step or drill, check its name, and separate the list with commas",
            missing.display()
        );
    }
    let roots: Vec<Upload> = paths.iter().map(|path| Upload::scan(path, assignment)).collect();
    // One of several paths is probably one student's, who gets a row with the reason.
    if let [only] = &roots[..] {
        let path = paths[0].display();
        ensure!(paths[0].exists(), "cannot read {path}: there is no such file or folder");
        ensure!(
            !only.is_attachment(),
            "cannot read {path}: it is not a zip file or a folder"
        );
        if let Contents::Unreadable(reason) = &only.contents {
            bail!("cannot read {path}: {reason}; download it again, or unpack it and pass the folder");
        }
    }
    let layout = Layout::decide(&roots, args.lms, sheet);
    term::warn(&layout.describe());
    let roster = Roster::new(&paths, roots, &layout);
    Ok((layout, roster))
}

/// Writes the files that cover the whole class, and prints what the instructor must check.
fn write_class(
    output: &Output,
    assignment: &Assignment,
    layout: &Layout,
    roster: &Roster,
    grades: &[Grade],
    filled: Option<&Filled>,
) -> Result<()> {
    let (import, mut remarks) = match filled {
        Some(sheet) => (Some(sheet.csv.clone()), sheet.remarks.clone()),
        None => imports::grades(layout.lms, assignment, grades),
    };
    if let Some(csv) = import {
        let lms = filled.map_or(layout.lms, |sheet| sheet.lms);
        output.write(&format!("{lms}.csv").to_lowercase(), csv)?;
        remarks.extend((layout.lms == Lms::Moodle).then(|| imports::MOODLE_ORDER.into()));
    }
    remarks.extend(
        roster
            .ignored
            .iter()
            .map(|path| format!("Ignored {path}: it is not an export.")),
    );
    if layout.lms == Lms::Gradescope {
        let unnamed = roster.students.iter().filter(|student| student.owner.is_none());
        remarks
            .extend(unnamed.map(|student| format!("{} does not say whose {} is.", gradescope::INDEX, student.label)));
    }
    remarks.extend(assignment.opt_in_notice.clone());
    remarks.extend(notes::left_out_designs(grades));
    for remark in &remarks {
        term::warn(&visible(remark, 500));
    }
    remarks.insert(0, layout.describe());
    let absent = filled.map_or(&[][..], |sheet| &sheet.absent);
    output.write(
        "gradebook.csv",
        gradebook::by_student(assignment, layout.lms, grades, absent),
    )?;
    output.write("uploads.csv", gradebook::by_upload(grades, &roster.ignored))?;
    output.write("steps.csv", gradebook::by_step(assignment, grades))?;
    output.write("summary.html", pages::summary(assignment, grades, &remarks))?;
    output.zip_feedback(layout.lms, grades)
}

/// Grades one student per core. Feedback is written as it arrives, so only the points stay in memory.
fn grade_all<'a>(
    assignment: &'a Assignment,
    students: &'a [Student],
    filling: Option<&Filling>,
    output: &Output,
) -> Result<Vec<Grade<'a>>> {
    let next = AtomicUsize::new(0);
    thread::scope(|scope| {
        let (send, finished) = mpsc::sync_channel(0);
        for _ in 0..thread::available_parallelism().map_or(1, usize::from) {
            let (send, next) = (send.clone(), &next);
            scope.spawn(move || {
                while let Some(student) = students.get(next.fetch_add(1, Ordering::Relaxed)) {
                    if send.send(assignment.grade(student)).is_err() {
                        return;
                    }
                }
            });
        }
        drop(send);
        let mut grades = Vec::new();
        for grade in finished {
            let mut grade = grade?;
            if let Some(note) = filling.and_then(|filling| filling.feedback_note(&grade)) {
                grade.student_notes.insert(0, note);
            }
            output.write_feedback(assignment, &grade)?;
            for row in &mut grade.rows {
                row.result.feedback = String::new();
            }
            let name = visible(&grade.student.distinct_name, 100);
            term::warn(&format!(
                "[{}/{}] {name}: {}",
                grades.len() + 1,
                students.len(),
                grade.total_text()
            ));
            for note in &grade.notes {
                term::warn(&format!("  {}", visible(note, 2_000)));
            }
            grades.push(grade);
        }
        grades.sort_by_key(|grade| &grade.student.file_stem);
        Ok(grades)
    })
}
