/** The rules for holding back a worksheet's results. */
interface SpoilerRules {
  /** Of the questions that a result would give away, those that the reader has yet to commit. */
  blockers(worksheet: Partial<StoredWorksheet>, waitsFor?: string[]): string[];
  /** Whether an assessed worksheet still lacks its verdict. */
  awaitsVerdict(worksheet: Partial<StoredWorksheet>, assessed: boolean): boolean;
  /** Whether the stored worksheet unlocks the pages that give its results away. */
  areUnlocked(design: string, assessed: boolean): boolean;
  /** The class view shows results only on request. */
  isClassView(): boolean;
  setView(view: 'class' | 'guided'): void;
}
