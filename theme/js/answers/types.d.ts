// Stored answers and exercise data. worksheet-toml.js uses the worksheet types too.

interface WorksheetAnswer {
  low: string;
  high: string;
  reason: string;
  mechanism: string;
  first: number[];
}
interface WorksheetQuestion {
  unit: string;
  scale: string;
  comment?: string;
}

interface StoredWorksheet {
  schema: number;
  design: string;
  updated: string | null;
  committed: string | null;
  answers: Record<string, WorksheetAnswer>;
  verdict: Record<string, string>;
}

interface WorksheetForm {
  /** The design's folder. */
  design: string;
  /** Each question, followed by those it replaced, by ID. */
  places: Map<string, WorksheetQuestion>[];
}

/** A step's table in progress.toml; see `workbook::progress::StepRecord`. */
interface StepProgress {
  tries: number;
  answer?: string;
  hints: number;
  solved?: string;
  fallen: boolean;
  before_reset?: string;
  solution_shown: boolean;
  solved_without_claim: boolean;
  best: Record<string, { value: number; error: number; text: string }>;
}

/** A step's table in claims.toml. The value is a string, because JSON has no infinity. */
interface CommittedClaim {
  interval: number[];
  when: string;
  value: string;
  text: string;
  unit: string;
}

interface StoredStep {
  progress: StepProgress;
  claim?: CommittedClaim;
  /** The last source that passed. */
  passing?: string;
  /** The hash of the last source that failed. */
  failing?: string;
}

/** A draft, version, history or step record in browser storage. */
interface StoredValue extends Partial<StoredStep> {
  text?: string;
  parent?: string;
  isStarter?: boolean;
  saved?: string;
  reason?: string;
  revisions?: unknown;
}

/** progress.toml or claims.toml, before validation. */
interface RecordFile {
  steps?: Record<string, unknown>;
  designs?: Record<
    string,
    { committed?: unknown; first?: Record<string, number[]>; shown_anyway?: unknown; short_version?: unknown }
  >;
  claims?: Record<string, unknown>;
}

/** A debate's record in browser storage and in debate.toml. A vote is `a` or `b`. */
interface StoredVotes {
  schema: number;
  first?: string;
  second?: string;
  note: string;
  updated: string;
}

/** A key in browser storage, and its text. */
type StoredEntry = [key: string, text: string];

/** The file of an export that holds one kind of record. */
interface KindFile<T = any> {
  /** `NN` stands for the record's ID. A name in the drills' folder without it holds every record. */
  name: string;
  /** The ID of the file's history, with `NN` likewise. */
  historyId: string;
  /** Otherwise it is in the folder of the design that its ID starts with. */
  inDrills?: boolean;
  /** For the zip's README. */
  about: string;
  /** The records to export. */
  ids(): string[];
  toToml(records: Map<string, T>): string;
  /** Throws if a record is invalid. `id` is the number in the file's name, or else its design's. */
  fromFile(table: any, id: string): Map<string, T>;
}

/** How one kind of record is exported, merged and shown under "Other versions". */
interface RecordRules<T = any> {
  /** Its other versions have the ID `FAMILY.ID`. */
  family: string;
  /** What messages call a record. */
  name(id: string): string;
  /** Missing if the record is part of another. */
  keyOf?(id: string): string;
  read(id: string): T | null;
  write(id: string, record: T): unknown;
  /** Throws if the record is invalid. */
  validate(raw: any): T;
  /** Names the limit that an imported record exceeds. */
  excess?(record: T): string | false;
  /** Its file's history tells which version is newer, so `combine` decides only between two that have diverged. */
  hasOwnHistory?: boolean;
  /** Returns nothing if the reader has to choose. */
  combine(ours: T, theirs: T): T | undefined;
  /** Explains a combination that the reader may not expect. */
  remark?(id: string, ours: T, theirs: T): string | false;
  /** Whether `whole` has all the work in `part`, which then needn't be kept as another version. */
  holds(whole: T, part: T): boolean;
  /** Its design's data must be loaded, if the book has it. */
  describe(record: T, id: string): string;
  file: KindFile<T>;
}

interface Draft {
  text: string;
  /** Whether edits in two tabs have collided. */
  conflicted: boolean;
  save(text: string): void;
  /** Writes the text even though it is unchanged. Returns the reason if the browser refuses. */
  saveAgain(): string | null;
}

/** Where and how an editor's text is stored. */
interface DraftPlace {
  key: string;
  /** The text to start with if none is stored. */
  initial: string;
  stored(): string | undefined;
  /** Whether the text has none of the reader's edits, and so needn't be kept. */
  isOriginal(text: string): boolean;
  /** What to store with the text. */
  fields(text: string): StoredValue;
  /** The reason for the version that keeps text which another tab displaced. */
  conflictReason: string;
}

interface SavedVersion {
  key?: string;
  text: string;
  saved?: string;
  reason: string;
}
interface Conflict {
  name: string;
  ours: string;
  theirs: string;
}
/** `total` is 0 if it is unknown. */
interface Progress {
  done: number;
  total: number;
}
type PageErrorKind = 'download' | 'outdated' | 'timeout' | 'memory' | 'browser' | 'internal';

interface AnswerQuestion extends WorksheetQuestion {
  id: string;
  fact: string;
  text: string;
  former?: AnswerQuestion[];
}

/** One test of a step. */
interface StepCheck {
  test: string;
  about: string;
  limits: string[];
}
interface StepClaim {
  question: string;
  scale: string;
  against: string;
  explanation: string;
}

interface StepCustomers {
  pair: { test: string; name: string; reason: string }[];
  conflict: string;
  question: string;
  view: string;
}

/** The fields from `api` on belong to coding steps. */
interface StepData {
  kind: string;
  /** For example, `step4_operate`. */
  name: string;
  /** The path within the exercise's folder. */
  file: string;
  starter: string;
  hints: string[];
  scorecard: { compare: { name: string; about: string }[] } | null;
  /** The sentences of the price, and the stored answers' figures. Only the simulator reads them. */
  price: object | null;
  prices: object[];
  /** Another step of the design, by its kind, to visit after a pass. */
  seeAlso: { step: string; text: string } | null;
  claim: StepClaim | null;
  rivals: { name: string; role: string; claim: { text: string; unit: string } }[];
  api: string;
  tests: string;
  solution: string;
  alternatives: string[];
  libraries?: StepLibraries;
  checks?: StepCheck[];
  customers?: StepCustomers | null;
  /** The test to replay after a pass. */
  featuredTest?: string | null;
  formerStarters?: string[];
}

/** What `crates/site/book/src/simulation/exercises.rs` writes. */
interface ExerciseData {
  folder: string;
  title: string;
  release: string;
  /** The blank worksheet.toml. */
  worksheet: string;
  questions: AnswerQuestion[];
  /** The simulated results, by fact. */
  truths: Record<string, number>;
  /** The questions that each question's result would give away. */
  waitsFor: Record<string, string[]>;
  /** Whether the results wait for the reader's verdict. */
  assessed: boolean;
  /** What the votes `a` and `b` stand for, if the design has a debate. */
  debateSides: string[] | null;
  renamedTests?: Record<string, string>;
  steps: StepData[];
}

/** Its ID has the form `02/operate`. */
interface ExerciseStep extends StepData {
  id: string;
  design: Design;
}

interface Design extends ExerciseData {
  number: string;
  steps: ExerciseStep[];
  /** Includes former questions. */
  questionsById: Map<string, AnswerQuestion>;
  form: WorksheetForm;
}
