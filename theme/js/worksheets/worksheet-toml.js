// Converts between a stored worksheet and worksheet.toml, for the Predict page and for exports of all answers.
import { parseAsTyped, quoted } from '../common/toml.js';
import * as typed from '../common/typed.js';
import { date, pair } from '../common/values.js';
import { lostCommand } from './backslashes.js';

const SCHEMA = 1;
const MAX_NAMED = 20;
export const FIELDS = /** @type {const} */ (['low', 'high', 'reason', 'mechanism']);
export const VERDICT = ['strongest', 'weakest', 'swap', 'decision', 'reverses_when'];
// The terminal ignores these comments, and the page reads them back.
const AS_TYPED = /^answer = \[\] # as typed: (\[.*\])$/gm;
const COMMITTED = /^# Committed (\S+)$/m;

/** A percentage is at most 100, so 99.999 is unambiguous. @param {string} text @param {WorksheetQuestion} question */
export const parseEnd = (text, { unit, scale }) => typed.read(text, unit, scale === 'share' ? 100 : Infinity);

/** Empty unless both ends are numbers. @param {WorksheetAnswer} answer @param {WorksheetQuestion} question */
export function intervalOf(answer, question) {
  const ends = [answer.low, answer.high].map(text => parseEnd(text, question).value);
  return ends.every(end => end !== undefined) ? ends : [];
}

/** 2 for a committed answer, 1 for a started one and 0 for a blank one. @param {any} answer */
export function rank(answer) {
  if (pair(answer?.first)) return 2;
  return FIELDS.some(field => typeof answer?.[field] === 'string' && answer[field].trim()) ? 1 : 0;
}

/**
 * A blank worksheet. Of a question and those that it replaced, it asks the one with the fullest answer. Once any
 * answer is started, the former questions that `answerOf` knows stay even if they are blank.
 * @param {WorksheetForm} form @param {(id: string) => unknown} [answerOf] @returns {StoredWorksheet}
 */
export function blank({ design, places }, answerOf = () => null) {
  const versions = places.map(place => [...place.keys()]);
  const isStarted = versions.flat().some(id => rank(answerOf(id)));
  const ids = versions.map(([current, ...former]) =>
    [current, ...former].reduce(
      (best, id) => (rank(answerOf(id)) > rank(answerOf(best)) ? id : best),
      (isStarted && !rank(answerOf(current)) && former.find(id => answerOf(id))) || current,
    ),
  );
  return {
    schema: SCHEMA,
    design,
    updated: null,
    committed: null,
    answers: Object.fromEntries(ids.map(id => [id, { low: '', high: '', reason: '', mechanism: '', first: [] }])),
    verdict: Object.fromEntries(VERDICT.map(key => [key, ''])),
  };
}

/** @param {StoredWorksheet} worksheet */
export const isComplete = worksheet => Object.values(worksheet.answers).every(answer => answer.first.length === 2);

/** Validates a stored worksheet. Returns null for anything else. @param {WorksheetForm} form @param {string} json */
export function fromJson(form, json) {
  /** @type {any} */
  let raw;
  try {
    raw = JSON.parse(json);
  } catch {
    return null;
  }
  if (raw?.schema !== SCHEMA || raw.design !== form.design) return null;
  const answerOf = (/** @type {string} */ id) => (Object.hasOwn(raw.answers ?? {}, id) ? raw.answers[id] : null);
  const asText = (/** @type {unknown} */ value) => (typeof value === 'string' ? value : '');
  const worksheet = blank(form, answerOf);
  for (const [id, answer] of Object.entries(worksheet.answers)) {
    const given = answerOf(id);
    for (const field of FIELDS) answer[field] = asText(given?.[field]);
    answer.first = pair(given?.first) ? given.first : [];
  }
  for (const key of VERDICT) worksheet.verdict[key] = asText(raw.verdict?.[key]);
  worksheet.updated = date(raw.updated);
  if (isComplete(worksheet)) worksheet.committed = date(raw.committed) ?? worksheet.updated ?? new Date().toISOString();
  return worksheet;
}

/** @param {WorksheetForm} form @param {StoredWorksheet} worksheet */
export function toToml(form, worksheet) {
  const list = (/** @type {unknown[]} */ values) => `[${values.join(', ')}]`;
  const lines = [`design = ${quoted(form.design)}`, `schema = ${SCHEMA}`, ''];
  for (const [id, question] of form.places.flatMap(place => [...place])) {
    const answer = worksheet.answers[id];
    if (!answer) continue;
    const interval = intervalOf(answer, question);
    const unfinished = !interval.length && (answer.low.trim() || answer.high.trim());
    const note = unfinished ? ` # as typed: ${list([answer.low, answer.high].map(quoted))}` : '';
    if (question.comment) lines.push(`# ${question.comment.replace(/\s+/g, ' ')}`);
    lines.push(
      `[answers.${id}]`,
      `answer = ${list(interval.map(typed.bare))}${note}`,
      `reason = ${quoted(answer.reason)}`,
      `mechanism = ${quoted(answer.mechanism)}`,
      `first = ${list(answer.first)}`,
      '',
    );
  }
  lines.push('[verdict]', ...VERDICT.map(key => `${key} = ${quoted(worksheet.verdict[key])}`), '');
  if (worksheet.committed) lines.push(`# Committed ${worksheet.committed}`, '');
  return lines.join('\n');
}

/** The date of the commit that a worksheet.toml records, if any. @param {string} toml */
export const committedIn = toml => date(COMMITTED.exec(toml)?.[1]);

/** @param {WorksheetForm} form @param {Map<string, unknown>} values */
function checkKeys(form, values) {
  const [design, schema] = [values.get('design'), values.get('schema')];
  if (design === undefined) throw new Error('it does not specify a design');
  if (design !== form.design) throw new Error(`it is for ${design}, but this page is for ${form.design}`);
  if (Number(schema) !== SCHEMA) {
    throw new Error(`its schema version is ${schema ?? 'missing'}, but this page requires version ${SCHEMA}`);
  }
  for (const key of values.keys()) {
    const [table, id, field] = key.split('.');
    let [name, valid] = [table, ['design', 'schema']];
    if (table === 'answers') [name, valid] = [field, ['answer', 'reason', 'mechanism', 'first']];
    if (table === 'verdict') [name, valid] = [id, VERDICT];
    if (!valid.includes(name)) throw new Error(`unknown key ${key} (valid keys: ${valid.join(', ')})`);
  }
}

/**
 * Parses worksheet.toml, keeping the first commits of `current`. Throws an error that says what is wrong.
 * @param {WorksheetForm} form @param {string} toml @param {StoredWorksheet} current
 */
export function fromToml(form, toml, current) {
  /** @type {Map<string, string | number | string[]>} */
  const values = parseAsTyped(toml.replace(AS_TYPED, 'answer = $1'));
  checkKeys(form, values);
  const text = (/** @type {string} */ key) => {
    const value = values.get(key) ?? '';
    if (typeof value !== 'string') throw new Error(`${key} must be a string`);
    return value;
  };
  const interval = (/** @type {string} */ key) => {
    const value = values.get(key) ?? [];
    if (!Array.isArray(value) || value.length === 1) throw new Error(`${key} must be [] or [low, high]`);
    if (value.length <= 2) return value;
    throw new Error(
      `${key} has ${value.length} numbers, but an interval needs two. ` +
        'Inside a list, use a decimal point (0.5) and no thousands separators',
    );
  };
  const committed = (/** @type {string} */ id) => (pair(current.answers[id]?.first) ? current.answers[id] : null);
  const ids = new Set([...values.keys()].filter(key => key.startsWith('answers.')).map(key => key.split('.')[1]));
  const worksheet = blank(
    form,
    id =>
      committed(id) ??
      (ids.has(id) && {
        low: [...interval(`answers.${id}.answer`), ...interval(`answers.${id}.first`)].join(''),
        reason: text(`answers.${id}.reason`),
      }),
  );
  const notes = new Set();
  for (const [id, answer] of Object.entries(worksheet.answers)) {
    if (!ids.has(id)) {
      Object.assign(answer, committed(id));
      continue;
    }
    [answer.low, answer.high] = [...interval(`answers.${id}.answer`), '', ''];
    answer.reason = text(`answers.${id}.reason`);
    answer.mechanism = text(`answers.${id}.mechanism`);
    const first = interval(`answers.${id}.first`).map(end => Number(end.replaceAll('_', '')));
    if (first.length && !pair(first))
      throw new Error(`answers.${id}.first must be [low, high], with neither value negative`);
    answer.first = committed(id)?.first ?? first;
    if (answer.first.join() !== first.join()) notes.add('Your first commit on this page is unchanged.');
  }
  for (const key of VERDICT) worksheet.verdict[key] = text(`verdict.${key}`);
  if (isComplete(worksheet)) {
    worksheet.committed = current.committed ?? committedIn(toml) ?? new Date().toISOString();
  }
  for (const [key, value] of values) {
    const command = typeof value === 'string' && lostCommand(value);
    if (command) notes.add(`In ${key}, \\${command} lost its first letter. In the file, write \\\\ for a backslash.`);
  }
  const skipped = [...ids].filter(id => !(id in worksheet.answers));
  const named = skipped.slice(0, MAX_NAMED).join(', ') + (skipped.length > MAX_NAMED ? ' and others' : '');
  if (named) notes.add(`Skipped questions that are not on this worksheet: ${named}.`);
  return { worksheet, notes: [...notes], skipped };
}
