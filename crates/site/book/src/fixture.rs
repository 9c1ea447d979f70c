//! Test fixtures: a small design, a model, a fake simulator and a temporary workspace.

use crate::content::catalogue::Catalogue;
use crate::simulation::simulator::{Program, Simulator};
use design_schema::manifest::Manifest;
use design_schema::page::{Compared, Fact, Figure, Form, Knob, KnobPlacement, LabScenario};
use models::{Input, Model, Output};
use std::path::Path;

/// The design's manifest.
pub(crate) const MANIFEST: &str = r#"
number = 2
slug = "fixture-search"
title = "Fixture search"
promise = "Asks many, waits for all."
moral = "The slowest of many decides."
objectives = ["say *why*", "compute $x^2$", "decide [@dean2013 p. 76]"]
rust = "none"
role = "day"
day-step = "operate"
self-study-minutes = 90
blocks = ["queues-and-tails"]
sources = ["dean2013"]
as-of = "2026-11"
needs = []

[[day]]
what = "Read"
minutes = 10
[[day]]
what = "Argue"
minutes = 35

[[given]]
key = "leaves"
value = 1000
what = "Leaves a query asks."
[[given]]
key = "deadline"
value = 0.5
unit = "s"
what = "When the root answers with `what it has`."

[[questions]]
id = "busy"
axis = "cost"
text = "How busy is a leaf?"
unit = "%"
scale = "share"
fact = "busy"
mechanisms = [
  { key = "m1", text = "one", right = true },
  { key = "m2", text = "two" },
  { key = "m3", text = "three" },
  { key = "m4", text = "four" },
]

[[steps]]
kind = "predict"
minutes = 15
serves = [1]
task = "Fill in the sheet."
hints = ["a", "b", "c"]
[[steps]]
kind = "operate"
minutes = 15
serves = [1, 2]
task = """
Write a policy.

- cheap
- quick"""
hints = ["a", "b", "c"]
[[steps]]
kind = "attack"
minutes = 20
serves = [3]
task = "Break it."
hints = ["a", "b", "c"]
"#;

/// The design and the model.
pub(crate) fn catalogue() -> Catalogue {
    let manifest = Manifest::parse(MANIFEST).unwrap();
    Catalogue::of(Path::new("/nonexistent"), vec![(None, manifest)], MODELS).unwrap()
}

/// A fake simulator that knows the design but not the ledger.
pub(crate) fn simulator() -> Simulator {
    Simulator::from_fn(answer)
}

/// Imitates the output of `lab-runner`.
pub(crate) fn answer(_: &Program, words: &[&str]) -> Result<String, String> {
    let json = match words {
        ["form", "02"] => serde_json::to_string(&form()),
        ["facts", "02"] => serde_json::to_string(&facts()),
        ["shown", "02", knobs @ ..] => {
            let known = |knob: &&&str| form().knobs.iter().any(|k| knob.starts_with(&format!("{}=", k.name)));
            if let Some(knob) = knobs.iter().find(|knob| !known(knob)) {
                return Err(format!("no knob “{knob}”"));
            }
            serde_json::to_string(&facts())
        }
        ["figure", "02", "architecture", widths @ ..] => {
            let drawn: Vec<Figure> = widths
                .iter()
                .map(|width| architecture("arch", width.parse().unwrap()))
                .collect();
            serde_json::to_string(&drawn)
        }
        ["drawn", "02", "times", wide, narrow, ..] => {
            let drawn = [wide, narrow].map(|width| architecture("lab-02-times", width.parse().unwrap()));
            serde_json::to_string(&drawn)
        }
        ["along", "02", "p90_wait", "storm=1,2,3", ..] => serde_json::to_string(&[[1.5], [2.0], [4.0]]),
        ["compare", "02", "p90_hedge", sign, "p90_wait", knobs @ ..] => {
            // The ranking reverses above a storm factor of 3.
            let stormy = knobs.iter().any(|k| matches!(*k, "storm=4" | "storm=5"));
            serde_json::to_string(&Compared { runs: 20, held: if stormy == (*sign == ">") { 20 } else { 3 } })
        }
        ["figure", number, figure, ..] => return Err(format!("design {number} draws no figure “{figure}”")),
        _ => return Err(format!("nothing to answer to {words:?}")),
    };
    json.map_err(|e| e.to_string())
}

/// The form of the design's lab.
pub(crate) fn form() -> Form {
    let knob = |name: &str, label: &str, unit: &str, (min, max, step, default)| Knob {
        name: name.into(),
        label: label.into(),
        unit: unit.into(),
        help: "What it does.".into(),
        min,
        max,
        step,
        default,
        assumed: name == "storm",
        words: if name == "storm" {
            vec![]
        } else {
            vec![(0.0, "off".into())]
        },
        names: Vec::new(),
        shelf: if name == "storm" {
            KnobPlacement::Back
        } else {
            KnobPlacement::Front
        },
    };
    Form {
        title: "A search cell under load".into(),
        setup: "One root asks *all* leaves; two policies run on the same arrivals.".into(),
        knobs: vec![
            knob("hedge_after", "Second request after", "ms", (0.0, 100.0, 1.0, 18.0)),
            knob("storm", "Storm", "×", (1.0, 10.0, 0.5, 1.0)),
        ],
        map: ["hedge_after", "storm", "p90_wait"].map(Into::into),
        result: ["p90_wait", "times"].map(Into::into),
        scenarios: vec![LabScenario { key: "a-storm".into(), name: "a storm".into(), knobs: vec!["storm=5".into()] }],
    }
}

fn facts() -> Vec<Fact> {
    let fact = |key: &str, value, unit: &str, digits| Fact {
        run: None,
        key: key.into(),
        value,
        unit: unit.into(),
        digits,
        text: figures::number(value, digits, unit),
    };
    vec![
        fact("p90_wait", 654.2, "ms", 0),
        fact("busy", 17.3, "%", 1),
        fact("extra", 5.6, "%", 1),
    ]
}

fn architecture(id: &str, width: f64) -> Figure {
    use diagrams::{Diagram, Screen};
    let definition = r#"
        parts = [
          { id = "root", shape = "service", label = "root", detail = "merges" },
          { id = "leaf", shape = "store", label = "leaf <1>", detail = "a shard" },
        ]
        arrows = [{ from = "root", to = "leaf", async = true }]
        wide.grid = "root leaf"
        narrow.grid = "root leaf"
    "#;
    let diagram: Diagram = toml::from_str(definition).unwrap();
    let about = figures::About::new(id, "Root and leaves", "The root asks a leaf.");
    let screen = if width < 480.0 { Screen::Narrow } else { Screen::Wide };
    Figure {
        svg: diagram.draw(&about, screen).unwrap().0,
        head: Diagram::HEAD.map(String::from).to_vec(),
        rows: diagram.rows().into_iter().map(Vec::from).collect(),
    }
}

static ANY_SLOW: Model = Model {
    id: "tails.any_slow",
    title: "Share of queries that meet a slow leaf",
    tex: r"P = 1 - (1 - p)^{n}",
    source: "dean2013 p. 75",
    inputs: &[Input {
        name: "n",
        symbol: "n",
        label: "Leaves",
        unit: "",
        min: 1.0,
        max: 10000.0,
        default: 100.0,
        whole: true,
    }],
    outputs: &[Output { name: "share", label: "Queries that meet one", unit: "%", digits: 1 }],
    run: |x| Ok(vec![100.0 * (1.0 - 0.99f64.powf(x[0]))]),
};

/// The registry of one model.
pub(crate) static MODELS: &[&Model] = &[&ANY_SLOW];

/// A temporary Cargo workspace laid out like the real one, with designs 02 and 09. The ledger uses only 09.
pub(crate) struct Workspace(tempfile::TempDir);

impl Workspace {
    pub(crate) fn new() -> Self {
        let workspace = Self(tempfile::tempdir().unwrap());
        workspace.write(
            "Cargo.toml",
            "[workspace]\nresolver = '3'\nmembers = ['crates/terminal/lab-runner', 'crates/evidence/ledger']\n\
             dependencies.sim.path = 'crates/sim'\n",
        );
        let designs = "designs = { path = '../../designs', default-features = false }";
        for (folder, dependencies) in [
            ("support/quantity", ""),
            ("kit/feedback", ""),
            ("support/test-support", ""),
            (
                "sim",
                "quantity.path = '../support/quantity'\n[dev-dependencies]\ntest-support.path = '../support/test-support'",
            ),
            ("analyser/system-analyser", "sim.workspace = true"),
            ("analyser/drills", "system-analyser.path = '../system-analyser'"),
            (
                "browser/labs",
                &format!("{designs}\nsystem-analyser = {{ path = '../../analyser/system-analyser', optional = true }}"),
            ),
            ("terminal/lab-runner", designs),
            (
                "browser/step-runner",
                &format!("{designs}\nfeedback.path = '../../kit/feedback'"),
            ),
            (
                "evidence/ledger",
                "designs = { path = '../../designs', default-features = false, features = ['lease'] }",
            ),
        ] {
            let name = folder.rsplit('/').next().unwrap();
            workspace.write_crate(&format!("crates/{folder}"), name, dependencies);
        }
        workspace.register(&["02-search", "09-lease"]);
        workspace.write("crates/browser/labs/src/worker.js", "function dsrWorker() {}\n");
        workspace.write("data/ledger/x.toml", "a = 1");
        workspace
    }

    /// Writes a crate for each `NN-slug` folder, and a `designs` crate that registers them.
    pub(crate) fn register(&self, folders: &[&str]) {
        let [mut dependencies, mut features, mut exports, mut entries] = [const { String::new() }; 4];
        for folder in folders {
            let slug = &folder[3..];
            self.write_crate(
                &format!("crates/designs/{folder}"),
                &format!("{slug}-design"),
                "sim.workspace = true",
            );
            self.write(
                &format!("crates/designs/{folder}/src/lib.rs"),
                "pub static DESIGN: u8 = sim::N;",
            );
            self.write(&format!("crates/designs/{folder}/design.toml"), MANIFEST);
            dependencies += &format!("{slug}-design = {{ path = '{folder}', optional = true }}\n");
            features += &format!("{slug} = ['dep:{slug}-design']\n");
            exports += &format!("#[cfg(feature = {slug:?})]\npub use {slug}_design as {slug};\n");
            entries += &format!("    #[cfg(feature = {slug:?})]\n    &{slug}::DESIGN,\n");
        }
        let manifest = format!("sim.workspace = true\n{dependencies}[features]\n{features}");
        self.write_crate("crates/designs", "designs", &manifest);
        let registry = format!("{exports}pub static DESIGNS: &[&u8] = &[\n{entries}];\n");
        self.write("crates/designs/src/lib.rs", &registry);
    }

    fn write_crate(&self, folder: &str, name: &str, dependencies: &str) {
        let manifest = format!("[package]\nname = '{name}'\nedition = '2024'\n[dependencies]\n{dependencies}\n");
        self.write(&format!("{folder}/Cargo.toml"), &manifest);
        self.write(&format!("{folder}/src/lib.rs"), "pub const N: u8 = 1;");
    }

    pub(crate) fn root(&self) -> &std::path::Path {
        self.0.path()
    }

    /// Writes a file and backdates it, so that code which trusts modification times fails its test.
    pub(crate) fn write(&self, name: &str, text: &str) {
        let path = self.root().join(name);
        std::fs::create_dir_all(path.parent().unwrap()).unwrap();
        std::fs::write(&path, text).unwrap();
        let long_ago = std::time::UNIX_EPOCH + std::time::Duration::from_secs(1_000_000_000);
        std::fs::File::options()
            .write(true)
            .open(path)
            .unwrap()
            .set_modified(long_ago)
            .unwrap();
    }

    pub(crate) fn read(&self, name: &str) -> String {
        std::fs::read_to_string(self.root().join(name)).unwrap_or_default()
    }
}
