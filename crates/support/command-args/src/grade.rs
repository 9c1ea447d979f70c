//! `cargo learn grade`, which `grader` runs.

use std::fmt;
use std::path::PathBuf;
use std::time::Duration;

/// For instructors: grade a class's submissions, and write a gradebook, feedback pages and a class summary
#[derive(Debug, clap::Args)]
#[command(
    after_help = "This command needs a clone of the repository. A folder from `dsr new` doesn't include the grader.

Examples:
  cargo learn grade submissions.zip --designs 01 --designs 02
  cargo learn grade submissions.zip --steps 04/predict,04/operate,04/operate/claim
  cargo learn grade submissions.zip --designs 04 --drills 01
  cargo learn grade submissions.zip --designs 01 --sheet gradebook.csv --column \"Homework 1\"

Exit code: 0 if every submission was fully graded, 1 if some were not, or could not be entered in the sheet, \
2 if none could be graded. Earlier results are then unchanged."
)]
pub struct Args {
    /// The zip of all submissions from your LMS, a folder of submissions, or single exports and clones
    #[arg(required = true)]
    pub submissions: Vec<PathBuf>,
    #[command(flatten)]
    pub selection: SelectionFlags,
    /// Moodle's grading worksheet or Canvas's exported gradebook. The results include the file to upload
    #[arg(long, value_name = "CSV")]
    pub sheet: Option<PathBuf>,
    /// The assignment's title or number in Canvas's gradebook, if that has several
    #[arg(long, requires = "sheet", value_name = "TITLE")]
    pub column: Option<String>,
    /// Replace the grades in the sheet that differ from this run's, such as those that you entered by hand
    #[arg(long, requires = "sheet")]
    pub replace_grades: bool,
    /// The system that named the files. With none, each export gets its own row [default: detected]
    #[arg(long, ignore_case = true)]
    pub lms: Option<Lms>,
    /// The folder for the results, which replace those of an earlier run
    #[arg(long, default_value = "grades", value_name = "FOLDER")]
    pub out: PathBuf,
    /// Compile the answers that the interpreter cannot judge. This runs students' code unprotected
    #[arg(long)]
    pub compile: bool,
    /// Don't withhold a grade for a PDF, picture or document that may show an answer. The summary lists those to check
    #[arg(long)]
    pub ignore_attachments: bool,
    /// How long one student's work may take. Their remaining steps are then not graded
    #[arg(long, default_value = "10m", value_name = "DURATION", value_parser = humantime::parse_duration)]
    pub time_limit: Duration,
    /// Don't reuse verdicts from earlier runs, or save any for later ones
    #[arg(long)]
    pub no_cache: bool,
    /// Also write each student's verdicts as JUnit XML
    #[arg(long)]
    pub junit: bool,
    /// What the paths are relative to. The grading scripts start cargo in their own clone, wherever they are run.
    #[arg(long, hide = true, default_value = ".")]
    pub directory: PathBuf,
}

#[derive(Debug, clap::Args)]
pub struct SelectionFlags {
    /// Whole designs in the assignment, such as 01,04 [default: DSR_DESIGNS, or 01 to 17]
    #[arg(long, value_delimiter = ',')]
    pub designs: Vec<String>,
    /// Single steps and claims in the assignment, such as 04/predict,04/operate,04/operate/claim. The worksheet is
    /// the predict step
    #[arg(long, value_delimiter = ',')]
    pub steps: Vec<String>,
    /// Drills in the assignment, such as 01,03. Without --designs or --steps, no design is graded
    #[arg(long, value_delimiter = ',')]
    pub drills: Vec<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, clap::ValueEnum)]
pub enum Lms {
    Moodle,
    Canvas,
    Blackboard,
    Brightspace,
    Gradescope,
    None,
}

impl fmt::Display for Lms {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Lms::None => f.write_str("plain files"),
            lms => write!(f, "{lms:?}"),
        }
    }
}
