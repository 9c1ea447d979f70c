// Collects the reader's committed intervals, and has the Rust code behind `cargo learn calibration` score and draw them.
import * as Records from '../answers/records.js';
import { count, make } from '../common/make.js';
import { pair } from '../common/values.js';
import { getEngine } from '../engine.js';
import { spoilers, storedSheet } from '../worksheets/gates.js';

const MAX_UNFOLDED_ROWS = 8;

/** Whether the Evaluate page is still holding back every result. @param {Design} design @param {Partial<StoredSheet>} sheet */
function isWithheld({ number, assessed }, sheet) {
  const id = `${number}/predict`;
  if (Records.record(id).tries || Records.wasSolved(id)) return false;
  return spoilers.isClassView() || spoilers.awaitsVerdict(sheet, assessed);
}

/** A design's committed intervals, with null for each whose result is withheld. @param {Design} design */
function intervalsOf(design) {
  const { number, questions, truths, waitsFor, steps } = design;
  const sheet = storedSheet(number);
  const isCommitted = (/** @type {string} */ id) => pair(sheet.answers?.[id]?.first);
  const predictions = questions
    .flatMap(current => [current, ...(current.former ?? [])].find(({ id }) => isCommitted(id)) ?? [])
    .map(({ id, scale, fact }) => {
      if (spoilers.blockers(sheet, waitsFor[id]).length || isWithheld(design, sheet)) return null;
      return { name: `${number} ${id}`, interval: sheet.answers?.[id].first, scale, value: truths[fact] };
    });
  const claims = steps.flatMap(({ id, claim }) => {
    const { interval, value, text } = Records.step(id).claim ?? {};
    return claim && interval ? { name: `${id} claim`, interval, scale: claim.scale, value: Number(value), text } : [];
  });
  return [...predictions, ...claims];
}

/** @param {string} text */
const note = text => make('p', { className: 'progress-note' }, text);

/** @param {object[]} intervals @param {number} width @returns {Promise<Node[]>} */
async function score(intervals, width) {
  const engine = getEngine('calculators');
  await engine.load();
  const report = await engine.ask({ op: 'calibration', intervals, width });
  if (report.error) throw new Error(report.error);
  const notes = report.notes.map(note);
  if (!report.count) return notes;
  return [
    make(
      'p',
      {},
      make('b', {}, `${report.inside} of your ${count(report.count, 'interval')} held the result`),
      `; 90% would be about ${report.target}.`,
    ),
    note(`${report.assessment} Your interval score is ${report.score}; lower is better.`),
    make(
      'details',
      { open: report.count <= MAX_UNFOLDED_ROWS },
      make('summary', {}, 'Chart: each interval as a multiple of its result'),
      make('div', { innerHTML: report.chart }),
    ),
    ...notes,
  ];
}

/** @param {Design[]} designs @param {number} width */
export async function render(designs, width) {
  const all = designs.flatMap(intervalsOf);
  if (!all.length) return [note('Commit a prediction to see how often your intervals hold the result.')];
  const shown = all.filter(each => each !== null);
  const parts = shown.length ? await score(shown, width) : [];
  const withheld = all.length - shown.length;
  if (withheld)
    parts.push(
      note(`${count(withheld, 'prediction')} will count once you have seen the results on the Evaluate page.`),
    );
  return parts;
}
