// A lab's goal, as `crates/site/book/src/content/goal/page_data.rs` writes it. Its prose is HTML, and its labels are text.

/** Values by knob name. */
type GoalSettings = Record<string, number>;

type GoalComparison = '<' | '<=' | '=' | '!=' | '>=' | '>';

type GoalCondition =
  | { name: string; operator: GoalComparison; value: number }
  | { name: string; operator: 'met' | 'missed'; value?: undefined };

interface GoalControl {
  knob: string;
  kind: 'slider' | 'switch' | 'menu';
  label: string;
  help: string;
  unit: string;
  stops: { value: number; name: string | null }[];
}

interface GoalTarget {
  id: string;
  fact: string;
  label: string;
  note: string;
  operator: '>=' | '<=' | '<';
  limit: number;
  unit: string;
  digits: number;
  divideBy: number;
  scenario: GoalSettings;
  chart: string;
  caption: string | null;
  countsWhen: GoalCondition[];
}

interface GoalData {
  title: string;
  situation: string;
  fixed: GoalSettings;
  fixedNote: string;
  /** New names for the charts' series. An empty one removes its series. */
  series: string[] | null;
  hint: string;
  explanation: string;
  controls: GoalControl[];
  targets: GoalTarget[];
  start: GoalSettings;
  tempting: GoalSettings[];
  winners: GoalSettings[];
  misses: { when: GoalCondition[]; text: string }[];
  wins: { when: GoalCondition[]; text: string }[];
}

/** One scenario's run, so far. */
interface GoalPicture {
  facts: { key: string; value: number | null; place?: { note?: string } }[];
  figures: { key: string; caption: string; svg: string }[];
}

interface GoalResult {
  /** `empty` means that there is nothing to judge, which counts as a miss. */
  state: 'met' | 'missed' | 'empty';
  /** The value with its unit. */
  text: string;
  /** The lab's words before the value, such as "not within". */
  qualifier: string;
}

interface GoalOutcome {
  /** In the order of the targets. */
  results: GoalResult[];
  isWon: boolean;
  /** The first miss or win that applies, if any. */
  feedback: string;
}
