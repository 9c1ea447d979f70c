// Collects the reader's committed intervals, and has the Rust code behind `cargo learn calibration` score and draw them.
//
// It uses first commits and claims, and leaves out any result that the Predict page is still holding back.
import * as Records from '../answers/records.js';
import { count, make } from '../common/make.js';
import { pair } from '../common/values.js';
import { getEngine } from '../engine.js';
import { spoilers, storedWorksheet } from '../worksheets/gates.js';

const MAX_UNFOLDED_ROWS = 8;
/** A worksheet or two says more about the design than about the reader. */
const MIN_ASSESSED_INTERVALS = 20;

/** Whether the Predict page is still holding back every result. @param {Design} design @param {Partial<StoredWorksheet>} worksheet */
function isWithheld({ number, assessed }, worksheet) {
  if (Records.hasSeenResults(number)) return false;
  return spoilers.isClassView() || spoilers.awaitsVerdict(worksheet, assessed);
}

/** A design's committed predictions, with null for each whose result is withheld. @param {Design} design */
export function predictionsOf(design) {
  const { number, questions, truths, waitsFor } = design;
  const worksheet = storedWorksheet(number);
  const intervalOf = (/** @type {string} */ id) => worksheet.answers?.[id]?.first ?? [];
  return questions.flatMap((current, index) => {
    const asked = [current, ...(current.former ?? [])].find(({ id }) => pair(intervalOf(id)));
    if (!asked) return [];
    const { id, scale, fact } = asked;
    if (spoilers.blockers(worksheet, waitsFor[id]).length || isWithheld(design, worksheet)) return null;
    return { id, position: index + 1, interval: intervalOf(id), scale, value: truths[fact] };
  });
}

/** @param {Design} design */
const intervalsOf = design =>
  predictionsOf(design).map(prediction => {
    if (!prediction) return null;
    const { position, interval, scale, value } = prediction;
    return { name: `${design.number}, question ${position}`, interval, scale, value };
  });

/** @param {Design} design */
const claimsOf = ({ number, steps }) =>
  steps.flatMap(({ id, claim }, index) => {
    const { interval, value, text } = Records.step(id).claim ?? {};
    const name = `${number}, step ${index + 1} claim`;
    return claim && interval ? { name, interval, scale: claim.scale, value: Number(value), text } : [];
  });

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
    ...(report.count < MIN_ASSESSED_INTERVALS
      ? []
      : [
          note(
            `${report.assessment} Your interval score is ${report.score}: 0 is perfect, and both width and misses add to it.`,
          ),
        ]),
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
  const all = designs.flatMap(design => [...intervalsOf(design), ...claimsOf(design)]);
  if (!all.length)
    return [note('Commit a prediction on a design’s worksheet to see how often your intervals hold the result.')];
  const shown = all.filter(each => each !== null);
  const parts = shown.length ? await score(shown, width) : [];
  const withheld = all.length - shown.length;
  if (withheld)
    parts.push(note(`${count(withheld, 'prediction')} will count once you have seen the results on the Predict page.`));
  return parts;
}
