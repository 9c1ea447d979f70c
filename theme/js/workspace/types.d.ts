// What the step-runner module returns (see `step_runner::handle`), and what the workspace's parts pass each other.

/** Lines and columns count from 1, and are 0 if the problem has no single place. */
interface CodeProblem {
  kind: string;
  line: number;
  column: number;
  message: string;
}
interface Submission {
  design: string;
  step: string;
  source: string;
  isStarter?: boolean;
}

/** A `judge::Report`. */
interface TestReport {
  step: string;
  test: string;
  passed: boolean;
  kind: string;
  observed: string;
  assumes: string;
  objectives?: { key: string; name: string; value_text: string; met: boolean }[];
  warnings?: string[];
  diagnosis_pending?: boolean;
  /** Whether a second request may return an example. */
  example_pending?: boolean;
  example?: FailureExample;
  scenario?: { description: string; headline?: string };
  measurement?: { text: string };
}

/** A `judge::Example`: one real case of a failure. */
interface FailureExample {
  title: string;
  basis: string;
  seed: number;
  kind: 'story' | 'chart';
  /** Whether it answers a worksheet question. */
  is_spoiler: boolean;
  events: ExampleEvent[];
  drawings: { width: number; svg: string }[];
}

interface ExampleEvent {
  time: string;
  mark: 'plain' | 'fault' | 'decision' | 'failure' | 'repeat';
  /** For a decision, the first line is the call and any others are its consequence. */
  text: string;
  /** What the call saw. Each row's first cell names it. */
  table?: { header: string[]; rows: string[][] };
}

interface TestOutcome {
  verdict: TestReport;
  lines: { label: string; text: string }[];
  objectives: string;
  output: string;
  fault: CodeProblem | null;
  replay: RecordedRun | null;
}

interface StepResult {
  state: 'rejected' | 'not-written' | 'fails' | 'passes';
  rejected?: CodeProblem;
  /** The number of tests. The last may have no outcome, if they are pending or the answer exceeded a limit. */
  tests: number;
  outcomes: TestOutcome[];
  /** The first, in source order. */
  failure?: TestOutcome;
  /** What has not finished yet. It can't change which test is the failure. */
  pending?: 'tests' | 'diagnosis';
}

interface StepRun extends StepResult {
  source: string;
  isStarter: boolean;
  /** Whether the source is the scratch copy's, so that nothing was recorded. */
  isScratch: boolean;
  card: ScorecardData | null;
}

interface RunOptions {
  /** Cancels the work, and rejects the promise with its reason. */
  signal?: AbortSignal;
  /** Receives the outcomes so far. */
  onProgress?: (outcomes: TestOutcome[], tests: string[]) => void;
  /** Receives a failure as soon as it is certain, and again with each later outcome, as long as work is pending. */
  onFailure?: (result: StepResult) => Promise<void>;
}

interface SimulatorResponses {
  compile: { tests: { name: string; ignored: boolean }[]; rejected?: CodeProblem };
  judge: TestOutcome;
  scorecard: ScorecardData;
  customers: { summary: CustomerSummary | null };
  interval: { interval: number[]; problem?: string };
}

interface SimulatorExports {
  memory: WebAssembly.Memory;
  alloc(length: number): number;
  call(address: number, length: number): number;
}

/** What assets/labs/steps.js defines. */
interface Window {
  dsrLabs?: { steps?: { sources: string; wasmXz: string } };
}

type RivalScore = { text: string; standing: 'better' | 'worse' | 'indistinguishable' } | null;
interface ScoreRow {
  test: string;
  scenario: string;
  name: string;
  met: boolean;
  /** Whether the value misses its limit, but by so little that it passes. */
  withinNoise?: boolean;
  value: string;
  limit: string;
  rivals: RivalScore[];
}

interface ScorecardData {
  rows: ScoreRow[];
  rivals: { letter: string; name: string; description: string }[];
  /** What the answer pays, if it passes. */
  price: string | null;
  personalBests: string[];
  best: StepProgress['best'];
}

/** A `judge::customers::Row`. */
interface CustomerRow {
  name: string;
  reason: string;
  wants: string;
  gets: string;
  score: { met: boolean };
}

/** A `judge::customers::Summary`. */
interface CustomerSummary {
  rows: CustomerRow[];
  /** The customer to try for, until that is done. */
  asked: string | null;
  outcome: string;
}

/** What the scratch copy is open for. `graded` is how the answer that it started from serves the customers. */
type ExperimentGoal = { kind: 'claim' } | { kind: 'customers'; graded: CustomerSummary };

interface MinimalSchedule {
  wrong: string;
  before: string[];
  after: string[];
  figure: WorkspaceFigure;
}

interface RecordedRun {
  seed: number;
  pool: number[];
  lab: { knobs: string | null; otherwise: string };
  fault?: TestReport;
  shown?: {
    sides: string[];
    /** The index of the learner's side, if the other had the same results and is left out. */
    only?: number | null;
    summary: string;
    watched: import('../player/player.js').Segment[];
    marked: number[] | null;
    figures: WorkspaceFigure[];
    least: MinimalSchedule | null;
    facts: WorkspaceTable;
    table: WorkspaceTable;
  };
}

/** A declaration that the editor can complete or explain. */
interface RustSymbol {
  name: string;
  kind: 'type' | 'function' | 'method' | 'field' | 'variant' | 'constant' | 'variable';
  /** The type that it belongs to, or an empty string. */
  owner: string;
  /** The type of its value or result. */
  type: string;
  signature: string;
  documentation: string;
}

interface ResultActions {
  goTo(problem: CodeProblem): void;
  download(): void;
  retry(): void;
  cancel(): void;
  showHelp(tab: string): void;
}

/** A step's section of the page, and its task within it. */
interface StepSection {
  /** The design's number. */
  design: string;
  kind: string;
  anchor: string;
  title: string;
  element: HTMLElement;
  panes: HTMLElement;
  task: HTMLElement;
}
interface WorkspaceTab {
  name: string;
  element: HTMLElement;
  onShow?: () => void;
  onHide?: () => void;
}
interface WorkspaceTable {
  caption: string;
  head: string[];
  rows: string[][];
}
interface WorkspaceFigure {
  caption: string;
  wide: string;
  narrow: string;
  table: WorkspaceTable;
  events: boolean;
}

type CodeMirrorView = InstanceType<typeof dsr.codemirror.EditorView>;
type CodeMirrorState = CodeMirrorView['state'];
