// What `{{worksheet}}` embeds in the page, and the parts of <design-worksheet> that the guide uses.

interface GuideData {
  assessed: boolean;
  /** SVG, by name. */
  diagrams: Record<string, string>;
  /** `notes` is HTML. A former question `became` the one that replaced it. */
  questions: (AnswerQuestion & {
    mechanisms: { key: string; text: string }[];
    notes: string[];
    diagram: string;
    became?: string;
  })[];
}

/** `explanation`, `chart` and `link` are HTML. */
interface QuestionResult {
  value: number;
  digits: number;
  right: string;
  rebuttals: Record<string, string> | null;
  waitsFor: string[];
  explanation: string;
  chart: string | null;
  link: string | null;
}

interface QuestionFields extends WorksheetQuestion {
  el: HTMLFieldSetElement;
  inputs: Record<string, HTMLInputElement>;
}

interface WorksheetElement extends HTMLElement, WorksheetForm {
  number: string;
  form: HTMLFormElement;
  message: HTMLElement;
  sheet: StoredWorksheet;
  data: GuideData;
  /** The questions that this reader's worksheet asks, in order. */
  questions: Map<string, QuestionFields>;
  /** Returns whether the interval was valid. */
  commitAnswer(id: string): boolean;
  /** Whether an assessed worksheet still lacks its verdict. */
  awaitsVerdict(): boolean;
  save(): void;
}
