// A phone's worksheet: a form that keeps what is typed, and after the commit what is frozen.
import { bare, read as readNumber } from '../../../theme/js/common/typed.js';
import { Refusal, ask, complain, fill, kept, make, one, say } from './common.js';

/** @typedef {import('./common.js').View} View @typedef {import('./common.js').Question} Question */
/** @typedef {{ design: string, groups: boolean, answers: Record<string, Record<string, string>> }} Sheet */

/** Sends the sheets that are committed and not acknowledged yet, also those from before the page was loaded.
 * @param {string} key @param {(view?: View) => void} show */
export async function send(key, show) {
  const waiting = () => /** @type {Sheet[]} */ (kept.get(`${key}.unsent`) ?? []);
  for (const sheet of waiting()) {
    const view = await ask('commit', key, sheet).catch(complain);
    kept.set(
      `${key}.unsent`,
      waiting().filter(other => other.design !== sheet.design || other.groups !== sheet.groups),
    );
    show(view ?? (await ask('view', key)));
  }
}

/** Asks whether the intervals were understood as they were meant. @param {Question[]} questions @param {string[]} intervals */
function sure(questions, intervals) {
  /** @type {HTMLDialogElement} */
  const dialog = one('dialog');
  one('dialog ol').replaceChildren(
    ...questions.map((q, i) => make('li', {}, make('b', {}, intervals[i]), make('span', { className: 'how' }, q.text))),
  );
  dialog.returnValue = '';
  dialog.showModal();
  one('dialog ol').scrollTop = 0;
  return new Promise(answer =>
    dialog.addEventListener('close', () => answer(dialog.returnValue === 'commit'), { once: true }),
  );
}

/** Parses both bounds as the book does. An empty bound has neither a value nor an error.
 * @param {Question} q @param {Record<string, string>} [typed] @returns {{ value?: number, why?: string }[]} */
const bounds = (q, typed = {}) =>
  [typed.low, typed.high].map(text => (text?.trim() ? readNumber(text, q.unit, q.percentage ? 100 : Infinity) : {}));

/** A draft with its numbers in canonical form. The server rejects the empty string left by an unreadable number.
 * @param {Question[]} questions @param {Sheet['answers']} draft */
const normalised = (questions, draft) =>
  Object.fromEntries(
    questions.map(q => {
      const [low, high] = bounds(q, draft[q.id]).map(({ value }) => (value === undefined ? '' : bare(value)));
      return [q.id, { low, high, reason: draft[q.id]?.reason ?? '' }];
    }),
  );

/** Updates the current form from the stored draft. A suspended tab can miss storage events. */
let refresh = () => {};
for (const event of ['storage', 'pageshow', 'visibilitychange']) addEventListener(event, () => refresh());

/** @param {string} key @param {View} view @param {(view?: View) => void} show */
function form(key, view, show) {
  const { questions, longest } = view.phone,
    draftKey = `${key}.${view.design.folder}.${view.groups}`;
  /** @type {Sheet['answers']} */
  let draft = {};
  /** @type {(() => void)[]} */
  const updates = [];
  const load = () => (draft = kept.get(draftKey) ?? draft);
  const sync = () => (load(), updates.forEach(update => update()));
  /** @returns {Sheet} */
  const current = () => (
    sync(),
    { design: view.design.folder, groups: view.groups, answers: normalised(questions, draft) }
  );
  const fields = questions.map((q, i) => {
    /** @param {'input' | 'textarea'} kind @param {string} name @param {object} properties */
    const field = (kind, name, properties) => {
      const input = Object.assign(
        document.createElement(kind),
        { name: `${q.id}.${name}`, autocomplete: 'off' },
        properties,
      );
      input.setAttribute('aria-describedby', `wrong-${q.id}`);
      updates.push(() => {
        const value = draft[q.id]?.[name] ?? '';
        if (input.value !== value) input.value = value;
      });
      // Change this field only: another tab may have edited the others.
      input.addEventListener('input', () => {
        (load()[q.id] ??= {})[name] = input.value;
        kept.set(draftKey, draft);
        sync();
      });
      return input;
    };
    /** @param {string} word @param {string} name */
    const end = (word, name) =>
      make(
        'label',
        {},
        q.unit.endsWith(' in') ? `${word} ${q.unit}` : `${word}${q.unit && ` (${q.unit})`}`,
        field('input', name, { inputMode: 'decimal', enterKeyHint: 'next' }),
      );
    return make(
      'fieldset',
      {},
      make('legend', {}, make('span', { className: 'how' }, `${i + 1} of ${questions.length} · ${q.axis}`), q.text),
      make('div', { className: 'ends' }, end('from', 'low'), end('to', 'high')),
      make('p', { id: `wrong-${q.id}`, className: 'wrong' }),
      make('label', {}, 'because', field('textarea', 'reason', { rows: 2, maxLength: longest, dir: 'auto' })),
    );
  });
  /** @param {Record<string, string>} wrong */
  const mark = wrong =>
    questions.forEach((q, i) => {
      const unreadable = bounds(q, draft[q.id]).find(({ why }) => why)?.why;
      say(
        `#wrong-${q.id}`,
        wrong[q.id] ? (unreadable ?? `${wrong[q.id][0].toUpperCase()}${wrong[q.id].slice(1)}.`) : '',
      );
      fields[i].querySelectorAll('input').forEach(input => input.setAttribute('aria-invalid', String(q.id in wrong)));
    });
  const button = make('button', { className: 'main' }, view.groups ? 'Commit for the group' : 'Commit worksheet');
  const waiting = make('p', { className: 'wrong', role: 'status' });
  const whole = make(
    'form',
    {},
    make(
      'p',
      { className: 'how' },
      'Give a 90% interval for each question: a range that you expect to contain the result nine times out of ten.',
    ),
    ...fields,
    waiting,
    button,
  );
  refresh = sync;
  sync();
  // Enter moves to the next field instead of submitting a half-filled form.
  whole.addEventListener('keydown', event => {
    if (event.key !== 'Enter' || event.isComposing || !(event.target instanceof HTMLInputElement)) return;
    event.preventDefault();
    const controls = /** @type {HTMLElement[]} */ ([...whole.querySelectorAll('input, textarea')]);
    controls[controls.indexOf(event.target) + 1].focus();
  });
  let busy = false;
  whole.addEventListener('submit', async event => {
    event.preventDefault();
    if (busy) return;
    busy = true;
    const slow = setTimeout(() => waiting.append('Not committed yet: waiting for the server.'), 1000);
    const waited = () => (clearTimeout(slow), waiting.replaceChildren());
    try {
      let frozen, intervals;
      // The room may be away for long, and people type on meanwhile.
      do intervals = await ask('read', key, (frozen = current()));
      while (JSON.stringify(frozen) !== JSON.stringify(current()));
      if (!whole.isConnected)
        return say('#trouble', 'The instructor moved on before you committed. Your draft is saved on this phone.');
      waited();
      mark({});
      say('#trouble', '');
      if (!(await sure(questions, intervals))) return;
      kept.set(`${key}.unsent`, [...(kept.get(`${key}.unsent`) ?? []), frozen]);
      show();
      one('#sheet-title').focus();
      await send(key, show);
    } catch (error) {
      complain(error);
      if (error instanceof Refusal && whole.isConnected) mark(error.questions);
      /** @type {HTMLElement?} */ (whole.querySelector('[aria-invalid=true]'))?.focus();
    } finally {
      waited();
      busy = false;
    }
  });
  return whole;
}

/** @param {Question} q */
const frozen = q =>
  make(
    'li',
    {},
    make('p', {}, q.text),
    make('p', {}, make('b', {}, q.interval ?? '')),
    make('p', { className: 'words', dir: 'auto' }, q.reason ?? ''),
    q.result ? make('p', { className: q.result.holds ? 'holds' : 'wrong' }, q.result.words) : '',
  );

/** Shows the sheet as it is now. @param {string} key @param {View} view @param {(view?: View) => void} show */
export function sheet(key, view, show) {
  const { committed, late, letter, questions, group } = view.phone,
    {
      groups,
      design: { folder },
    } = view;
  const unsent = /** @type {Sheet[]} */ (kept.get(`${key}.unsent`) ?? []).some(
    other => other.design === folder && other.groups === groups,
  );
  const open = !['join', 'brief'].includes(view.at.step) && (!groups || Boolean(group));
  one('#sheet').hidden = view.phone.removed || !(committed || unsent || open);
  say(
    '#sheet-title',
    committed ? 'Committed' : unsent ? 'Sending' : groups ? 'Your group’s worksheet' : 'Your worksheet',
  );
  if (committed) {
    const where = late
      ? 'This worksheet was committed after an answer was revealed, so it is not shown on the projector.'
      : letter
        ? `Your answers are labelled ${letter} on the projector.`
        : 'Your answers are included on the projector.';
    fill(one('#answers'), [where, questions], () => [
      make('p', {}, where),
      make('ol', { className: 'frozen' }, ...questions.map(frozen)),
    ]);
  } else if (unsent) {
    fill(one('#answers'), 'unsent', () => [
      make(
        'p',
        {},
        'The server has not confirmed your worksheet yet. It is saved on this phone, and this page will keep resending it until it is confirmed.',
      ),
    ]);
  } else {
    fill(one('#answers'), [key, folder, groups], () => [form(key, view, show)]);
  }
}
