// Reads stored worksheets on any page, and decides which results and gates they unlock.
import { store } from '../common/store.js';
import { date, pair } from '../common/values.js';

const SCHEMA = 1;
const VIEW_KEY = 'dsr.worksheet-view';

/** Empty if it is missing or damaged. @param {string} number @returns {Partial<StoredWorksheet>} */
export function storedWorksheet(number) {
  try {
    const worksheet = JSON.parse(store.get('dsr.worksheet.' + number) ?? '');
    return worksheet.schema === SCHEMA ? worksheet : {};
  } catch {
    return {};
  }
}
/** @param {string} number */
export const isCommitted = number => date(storedWorksheet(number).committed) !== null;
/** The first answers of a committed worksheet, {committed, answers: {ID: [low, high]}}; null without a commit. @param {string} number */
export function frozen(number) {
  if (!isCommitted(number)) return null;
  const { committed, answers } = storedWorksheet(number);
  const firsts = Object.entries(answers !== null && typeof answers === 'object' ? answers : {}).filter(([, answer]) =>
    pair(answer?.first),
  );
  return { committed, answers: Object.fromEntries(firsts.map(([id, { first }]) => [id, first])) };
}

/** @type {SpoilerRules} */
export const spoilers = {
  blockers: ({ answers }, waitsFor = []) => waitsFor.filter(id => answers?.[id] && !pair(answers[id].first)),
  awaitsVerdict: ({ committed, verdict }, assessed) =>
    assessed && !(committed && [verdict?.decision, verdict?.reverses_when].every(text => String(text ?? '').trim())),
  areUnlocked: (number, assessed) => hasPredicted(number) && !spoilers.awaitsVerdict(storedWorksheet(number), assessed),
  isClassView: () => store.get(VIEW_KEY) === 'class',
  setView: view => store.set(VIEW_KEY, view),
};

/** @param {string} number */
const shortKeyOf = number => `dsr.show.short.${number}`;
/** Answering the same question in the whole worksheet doesn't count, because the reader wasn't warned. @param {string} number */
export const hasShortPrediction = number => store.get(shortKeyOf(number)) === '1';

const announceShortPrediction = () => document.dispatchEvent(new Event('dsr:short-prediction'));

/** @param {string} number */
export function recordShortPrediction(number) {
  if (hasShortPrediction(number)) return;
  store.set(shortKeyOf(number), '1');
  announceShortPrediction();
}

/** Whether the reader has made the predictions that open a design's lab, examples and essay. @param {string} number */
export const hasPredicted = number => isCommitted(number) || hasShortPrediction(number);

/** The same, or the reader has chosen "Show anyway". @param {string} number */
export const hasPassedGate = number => hasPredicted(number) || store.get(`dsr.show.debrief.${number}`) === '1';

// An essay's gate starts open, and belongs to essay/gate.js.
const gates = () =>
  /** @type {NodeListOf<HTMLDetailsElement>} */ (
    document.querySelectorAll('details.gate[data-design]:not([data-essay])')
  );
/** @param {HTMLElement} gate */
const isUnlocked = ({ dataset }) => spoilers.areUnlocked(dataset.design ?? '', 'assessed' in dataset);
/** @param {string} number */
function openGates(number) {
  const own = [...gates()].filter(gate => gate.dataset.design === number);
  if (!own.every(isUnlocked)) return;
  for (const gate of own) {
    gate.open = true;
    const summary = gate.querySelector('summary');
    if (summary) summary.textContent = 'Unlocked: you have committed your worksheet';
  }
  for (const note of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll('.gate-note[data-design]')))
    if (note.dataset.design === number) note.hidden = true;
}

const announced = new Set();
/** @param {string} number */
export function announce(number) {
  announced.add(number);
  openGates(number);
  document.dispatchEvent(new CustomEvent('dsr:commit', { detail: { design: number } }));
}

/**
 * A browser opens a <details> to show a fragment, which isn't the reader's choice.
 * @param {HTMLDetailsElement} gate
 * @param {() => boolean} isAllowed
 */
function ignoreFragments(gate, isAllowed) {
  let isChosen = false;
  gate.querySelector('summary')?.addEventListener('click', () => (isChosen = true));
  const keepShut = () => {
    if (gate.open && gate.querySelector(':target') && !isChosen && !isAllowed()) gate.open = false;
  };
  keepShut();
  new MutationObserver(keepShut).observe(gate, { attributeFilter: ['open'] });
  gate.classList.add('is-guarded');
}

// A class link can lead to any page.
if (new URLSearchParams(location.search).has('class')) spoilers.setView('class');

// They open after the commit, or once the reader chose to look anyway.
for (const gate of gates()) {
  const number = gate.dataset.design ?? '';
  const key = 'dsr.show.debrief.' + number;
  if (isCommitted(number)) announce(number);
  if (store.get(key) === '1') gate.open = true;
  gate.addEventListener('toggle', () => {
    if (gate.open && !isUnlocked(gate)) store.set(key, '1');
  });
  if ('assessed' in gate.dataset) ignoreFragments(gate, () => isUnlocked(gate) || store.get(key) === '1');
}
addEventListener('storage', e => {
  if (e.key?.startsWith(shortKeyOf(''))) announceShortPrediction();
  const number = /^dsr\.worksheet\.(\w+)$/.exec(e.key ?? '')?.[1];
  if (!number || !isCommitted(number)) return;
  if (announced.has(number)) openGates(number);
  else announce(number);
});
