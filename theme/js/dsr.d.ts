/** What the page's scripts offer each other; each adds its own part. */
interface Window {
  dsr: any;
}

/** The parts of `window.dsr` that answers/ and workspace/ use. */
declare const dsr: {
  make<Tag extends keyof HTMLElementTagNameMap>(
    tag: Tag,
    properties?: object,
    ...children: (Node | string)[]
  ): HTMLElementTagNameMap[Tag];
  button(label: string, onclick: (event: MouseEvent) => unknown, className?: string): HTMLButtonElement;
  count(n: number, one: string, many?: string): string;
  store: {
    get(key: string): string | null;
    /** Returns the reason if the browser refused the write. */
    set(key: string, text: string): string | null;
    remove(key: string): void;
    keys(): string[];
    setAside(key: string): void;
    isUnsaved(key: string): boolean;
    /** A sentence that advises saving a file, if the browser expires its data. */
    lasting(): string;
    trouble(): string | null;
    joined(preferred: StoredSheet, other: StoredSheet, fillBlanks: boolean): StoredSheet;
    /** Whether the browser deletes a site's data after a week without a visit. */
    expires: boolean;
  };
  late: { script(src: string): Promise<void>; group(name: string): Promise<void>; online(retry: () => void): void };
  /** Each `workerId` has its own worker. */
  engine(module: string, workerId?: string): WasmEngine;
  releaseEngine(module: string, workerId?: string): Promise<void>;
  files: {
    textOf(file: Blob, maxBytes: number, what: string): Promise<string>;
    save(name: string, contents: BlobPart, type: string): string;
  };
  sheetToml: {
    blank(form: SheetForm, answerOf?: (id: string) => unknown): StoredSheet;
    fromJson(form: SheetForm, json: string): StoredSheet | null;
    fromToml(form: SheetForm, toml: string, current: StoredSheet): { sheet: StoredSheet; skipped: string[] };
    toToml(form: SheetForm, sheet: StoredSheet): string;
    parseEnd(text: string, question?: SheetQuestion): { value?: number };
  };
  progress: {
    listed(key: string): Set<string>;
    change(key: string, names: string[]): void;
    lastPage(): string;
    show(): void;
  };
  typed: {
    interval(ends: number[], unit: string): string;
    withUnit(text: string, unit: string): string;
  };
  date(value: unknown): string | null;
  pair(value: unknown): value is [number, number];
  storedSheet(design: string): Partial<StoredSheet>;
  isCommitted(design: string): boolean;
  /** Where a value lies in relation to an interval, which includes its ends. */
  sideOf(value: number, interval: number[]): 'below' | 'inside' | 'above';
  /** The rules for holding back a worksheet's results. */
  spoilers: {
    /** Of the questions that a result would give away, those that the reader has yet to commit. */
    blockers(sheet: Partial<StoredSheet>, waitsFor?: string[]): string[];
    /** Whether an assessed worksheet still lacks its verdict. */
    awaitsVerdict(sheet: Partial<StoredSheet>, assessed: boolean): boolean;
    /** Whether the stored worksheet unlocks the pages that give its results away. */
    areUnlocked(design: string, assessed: boolean): boolean;
    /** The class view shows results only on request. */
    isClassView(): boolean;
    setView(view: 'class' | 'guided'): void;
  };
  announce(design: string): void;
  recorded(sides: object[]): object;
  player(source: object, names: string[]): ReplayPlayer;

  // These exist once `Downloads` has loaded them.
  exercises?: Record<string, ExerciseData>;
  codemirror: typeof import('../../scripts/vendor/entries/codemirror.js');
  archive: typeof import('../../scripts/vendor/entries/archive.js');
  xz: typeof import('../../scripts/vendor/entries/xz.js');
};

/** A WebAssembly module in a web worker. */
interface WasmEngine {
  load(): Promise<void>;
  ask(request: object): Promise<any>;
}
