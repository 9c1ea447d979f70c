// Imports traces into <own-system>. The files go to a worker as raw bytes: JavaScript numbers would round their
// nanosecond times.
import { button, make } from '../common/make.js';
import { getEngine } from '../engine.js';
import * as SystemAnalyser from './analyser.js';
/** @import { SystemStatusLine } from './status.js' */
/** @import { SystemEditor } from './main.js' */

const CHUNK_BYTES = 1024 * 1024;

/**
 * @param {Blob} blob
 * @returns {Promise<string>}
 */
const base64Of = blob =>
  new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(/** @type {string} */ (reader.result).split(',')[1] ?? '');
    reader.onerror = () =>
      reject(new Error('the file could not be read; if it is a folder, choose the files inside it'));
    reader.readAsDataURL(blob);
  });

/**
 * Streams the files to the worker and returns the draft. An error names the file that caused it.
 * @param {File[]} files
 * @param {HTMLProgressElement} progress
 * @param {AbortSignal} signal
 */
async function draftFrom(files, progress, signal) {
  const step = async (/** @type {object} */ fields) => {
    const response = await SystemAnalyser.call('import', fields, getEngine('system', 'import'));
    signal.throwIfAborted();
    return response;
  };
  const bytes = files.reduce((sum, file) => sum + file.size, 0);
  Object.assign(progress, { max: bytes || 1, value: 0 });
  await step({ start: { bytes } });
  for (const file of files) {
    try {
      for (let offset = 0; offset < file.size; offset += CHUNK_BYTES) {
        const chunk = file.slice(offset, offset + CHUNK_BYTES);
        await step({ chunk: { base64: await base64Of(chunk) } });
        progress.value += chunk.size;
      }
      await step({ end_file: { name: file.name } });
    } catch (error) {
      throw new Error(`${file.name}: ${/** @type {Error} */ (error).message}`, { cause: error });
    }
  }
  return step({ finish: {} });
}

/**
 * Adds the import controls to the editor's toolbar, and accepts dropped files.
 * @param {SystemEditor} editor
 * @param {Element} toolbar
 * @param {SystemStatusLine} status
 */
export function attach(editor, toolbar, status) {
  /** @type {AbortController | null} */
  let running = null;
  const input = make('input', {
    type: 'file',
    className: 'own-traces',
    multiple: true,
    hidden: true,
    onchange: () => run([...(input.files ?? [])]),
  });
  const progress = make('progress', { ariaLabel: 'Import progress', hidden: true });
  const control = button('Import traces', () => (running ? running.abort() : input.click()), 'link');

  /** @param {File[]} files */
  async function run(files) {
    input.value = '';
    if (!files.length) return;
    if (running) return status.show('An import is already running. Wait for it to finish, or stop it.');
    const { signal } = (running = new AbortController());
    control.textContent = 'Stop importing';
    progress.hidden = false;
    status.show('Importing traces…');
    try {
      const { text, summary, notes, check, warnings } = await draftFrom(files, progress, signal);
      await editor.openText(
        text,
        [
          `Imported ${summary}.`,
          ...notes,
          'In the Text tab, replace the values marked ASSUMED before you trust a verdict.',
          check,
        ].join(' '),
      );
      status.element.append(
        ...warnings.map(warning => make('strong', { className: 'own-mismatch' }, `Warning: ${warning} `)),
      );
    } catch (error) {
      if (signal.aborted) status.show('Import stopped.');
      else status.showError('Could not import the traces', error);
    } finally {
      running = null;
      control.textContent = 'Import traces';
      progress.hidden = true;
    }
  }

  toolbar.append(control, progress, input);
  // Anywhere on the page, because a file dropped beside the editor would otherwise replace the page.
  const hasFiles = (/** @type {DragEvent} */ event) => event.dataTransfer?.types.includes('Files');
  addEventListener('dragover', event => {
    if (hasFiles(event)) event.preventDefault();
  });
  addEventListener('drop', event => {
    if (!hasFiles(event)) return;
    event.preventDefault();
    control.scrollIntoView({ block: 'center' });
    void run([...(event.dataTransfer?.files ?? [])]);
  });
}
