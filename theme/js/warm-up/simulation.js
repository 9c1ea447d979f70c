// Runs the warm-up's system description (theme/warm-up/shop.toml) in the system analyser, with the visitor's settings.
import { getEngine } from '../engine.js';

const SEED = 1;
/** A fraction of the analyser's usual budget. It is enough to simulate this small system at full scale. */
const EFFORT = 0.05;
/** The analyser needs a width for its own figures, which the warm-up doesn't show. */
const WIDTH = 320;

/** A setting that the analyser rejected. */
class SettingError extends Error {
  /** @param {string} setting @param {string} message */
  constructor(setting, message) {
    super(message);
    this.setting = setting;
  }
}

/** @param {object} request */
async function ask(request) {
  const engine = getEngine('system');
  await engine.load();
  const response = await engine.ask(request);
  if (response.error) throw new Error(response.error);
  return response;
}

/** Matches the first line that sets a key. @param {string} key */
const lineOf = key => new RegExp(`^${key} = (.*)$`, 'm');

/** A key's value, without quotation marks. @param {string} description @param {string} key */
export const valueOf = (description, key) => lineOf(key).exec(description)?.[1].replaceAll('"', '') ?? '';

/** Values are always quoted, so that the visitor may leave the quotation marks out. @param {string} description @param {Record<string, string>} settings */
function withSettings(description, settings) {
  return Object.entries(settings).reduce((text, [key, typed]) => {
    const value = typed.replace(/["'“”‘’\p{Cc}]/gu, '').trim();
    if (!value) throw new SettingError(key, `${key}: enter a value, such as ${valueOf(description, key)}`);
    return text.replace(lineOf(key), () => `${key} = ${JSON.stringify(value)}`);
  }, description);
}

/** @param {string} text */
const evaluate = text => ask({ judge: { text, seed: SEED, width: WIDTH, effort: EFFORT } });

/**
 * Simulates the hang. Returns null if the system fails even without it.
 * @param {string} description @param {Record<string, string>} settings @returns {Promise<WarmUpRun | null>}
 */
export async function simulate(description, settings) {
  const text = withSettings(description, settings);
  const { mistake } = await ask({ look: { text, width: WIDTH } });
  if (mistake) {
    const key = mistake.key.split('.').at(-1);
    throw new SettingError(key, mistake.what.replace(mistake.key, key));
  }
  let { due, answer } = await evaluate(text);
  // Stop at the faults, because the warm-up doesn't need the rest of the report.
  while (due && !answer?.faults) {
    const runs = await Promise.all(Array.from({ length: due }, (_, i) => ask({ run: { case: i } })));
    ({ due, answer } = await ask({ take: { results: runs.map(run => run.result) } }));
  }
  const hang = answer.faults?.find((/** @type {{label: string} | null} */ fault) => fault?.label.includes('“hang”'));
  if (!hang) return null;
  return {
    onTime: hang.in_time,
    duration: hang.lasts,
    samples: hang.moments.map((/** @type {any} */ { seconds, in_time, parts: [web] }) => ({
      seconds,
      onTime: in_time,
      utilisation: web.busy,
      queued: web.waiting,
    })),
  };
}

/**
 * Whether the healthy service has time to respond: would the SLO be met if its responses were required?
 * @param {string} description @param {Record<string, string>} settings
 */
export async function keepsRecommendations(description, settings) {
  const { answer } = await evaluate(
    withSettings(description, settings).replace(lineOf('optional'), 'optional = false'),
  );
  return !answer.sections[0].findings[0].mark?.Bad;
}
