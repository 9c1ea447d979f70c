// Replays one run of the last judged answer, beside a built-in one if that differs, like `cargo learn replay`.
import { PageError } from '../answers/downloads.js';
import { button, count, make } from '../common/make.js';
import { foldedAnimation } from '../player/folded.js';
import * as Dom from './dom.js';
import * as Runner from './runner.js';
import * as Verdict from './verdict.js';
import * as WorksheetGate from './worksheet-gate.js';

const { capitalise, disclosure, figure, list, note, table } = Dom;
const MAX_SEED = 2 ** 32 - 1;

/** @param {MinimalSchedule} minimal */
const minimalSchedule = minimal => [
  make('h4', {}, 'Minimal fault schedule'),
  make(
    'p',
    {},
    `This run had ${count(minimal.before.length, 'fault')}. ` +
      `The schedule below is enough to reproduce the failure: ${minimal.wrong}.`,
  ),
  list(minimal.after, 'ol'),
  disclosure('The original fault schedule', list(minimal.before, 'ol')),
  figure(minimal.figure),
];

/** @param {RecordedRun} replay */
function basis({ seed, pool }) {
  if (pool.length < 2) return pool.length ? `The verdict is based on the run with seed ${pool[0]}.` : '';
  return (
    `The verdict combines ${pool.length} runs, with seeds ${pool[0]} to ${pool.at(-1)}; ` +
    `this run is ${pool.includes(seed) ? '' : 'not '}one of them.`
  );
}

/** @param {string} number @param {RecordedRun} replay */
function labLink(number, { seed, lab: { knobs, otherwise } }) {
  if (knobs === null) return note(`The lab cannot run this scenario. ${otherwise}`);
  const href = `evaluate.html#${`lab=${number} seed=${seed} ${knobs}`.trim().replace(/\s+/g, '&')}`;
  return note(
    make('a', { href }, 'Open this scenario in the lab'),
    `. ${otherwise || 'The lab uses built-in policies and its own duration.'}`,
  );
}

/** @param {ExerciseStep} step */
export function panel(step) {
  const { number } = step.design;
  const element = make('div', { className: 'workspace-replay' });
  const seed = make('input', { type: 'number', min: 0, max: MAX_SEED, step: 1 });
  const form = make(
    'form',
    {},
    make('h4', {}, 'Replay'),
    make('label', {}, 'Seed ', seed),
    make('button', { className: 'btn quiet' }, 'Replay this seed'),
  );
  const status = make('p', { role: 'status' });
  const body = make('div');
  /** @type {AbortController | undefined} */
  let controller;
  /** @type {ReturnType<typeof foldedAnimation> | undefined} */
  let animation;

  /** @param {TestOutcome} outcome */
  function draw({ replay, output }) {
    if (!replay?.shown) {
      const reason = replay?.fault ? `This run has no replay: ${replay.fault.observed}` : 'This check has no replay.';
      status.replaceChildren(...Dom.withCode(reason));
      return;
    }
    const { sides, only, summary, watched, marked, figures, least, facts, table: results } = replay.shown;
    form.hidden = false;
    seed.valueAsNumber = replay.seed;
    status.replaceChildren(...Dom.withCode(summary));
    const names = typeof only === 'number' ? [sides[only]] : sides;
    const pairing =
      names.length > 1 ? `“${capitalise(names[0])}” and “${names[1]}” get the same arrivals and random seed. ` : '';
    animation = watched.length ? foldedAnimation(() => [watched, names, marked]) : undefined;
    body.append(
      ...figures.map(figure),
      ...(least ? minimalSchedule(least) : []),
      note(pairing + basis(replay)),
      disclosure('All results', table(results), table(facts)),
      ...Verdict.output(output),
      labLink(number, replay),
      animation?.element ?? '',
    );
  }

  function stop() {
    controller?.abort();
    animation?.pause();
    body.replaceChildren();
  }

  /** @param {Parameters<typeof Runner.replay>[0]} request */
  async function record(request) {
    stop();
    const { signal } = (controller = new AbortController());
    status.replaceChildren(Dom.progress('Recording a replay…').element);
    try {
      draw(await Runner.replay(request, signal));
    } catch (error) {
      if (signal.aborted) return;
      status.replaceChildren(
        `Could not replay this run. ${PageError.from(error).message} `,
        button('Try again', () => record(request), 'link'),
      );
    }
  }

  /** @param {string} source @param {string} test */
  function show(source, test) {
    if (WorksheetGate.isClosed(number)) {
      WorksheetGate.ask(element, number, 'replay', () => show(source, test));
      return;
    }
    const request = { ...Runner.submission(step, source), test };
    form.hidden = true;
    form.onsubmit = event => {
      event.preventDefault();
      void record({ ...request, seed: seed.value ? seed.valueAsNumber : undefined });
    };
    element.replaceChildren(form, status, body);
    void record(request);
  }

  function clear() {
    stop();
    element.replaceChildren();
  }

  addEventListener('hashchange', () => animation?.pause());
  return { element, show, clear };
}
