// A system description's limits, and the wording of its name, assumptions and errors.

/** The same limit as in the terminal. */
export const MAX_BYTES = 1024 * 1024;
export const MAX_NAME_LENGTH = 60;

/** Throws if the text is too long. @param {string} text */
export function checkSize(text) {
  if (new Blob([text]).size > MAX_BYTES) throw new Error('the limit for a description is 1 MB');
}

/** @param {string} text */
export const nameOf = text =>
  /^\s*name\s*=\s*(["'])(.+)\1/m
    .exec(text)?.[2]
    .replace(/\\(["\\])/g, '$1')
    .slice(0, MAX_NAME_LENGTH) ?? 'Untitled';

/** Lists each default once, with where it applies: "concurrency 32 (cart, stock)". @param {SystemView} view */
export function assumptions({ assumed }) {
  /** @type {Map<string, string[]>} */
  const owners = new Map();
  for (const [key, value] of assumed ?? []) {
    const [table, ...names] = key.split('.');
    const setting = `${names.pop()} ${value}`;
    const owner = names.join(table === 'call' ? ' → ' : '.') || table;
    owners.set(setting, [...(owners.get(setting) ?? []), owner]);
  }
  return [...owners].map(([setting, names]) => `${setting} (${names.join(', ')})`);
}

/**
 * The error without its key and TOML example, which the form makes redundant. The key may be spelt with old names.
 * @param {SystemDescriptionError} error
 */
export const shortError = ({ what, key }) =>
  what
    .replace(/^.*?: /, start => (key.startsWith(start.slice(0, -2)) || /^\S+: $|^part\./.test(start) ? '' : start))
    .replace(/ For example: \w+ = .*| Start each with a line .*/, '')
    .replaceAll(/`([^`]+)`/g, '“$1”');

/** @param {SystemDescriptionError} error */
export const errorWithLine = ({ line, what }) => `Line ${line}: ${what}`;

/** @param {SystemDescriptionError} error */
export const errorWithField = error =>
  [error.key.split('.').slice(1).join(', '), shortError(error)].filter(Boolean).join(': ');
