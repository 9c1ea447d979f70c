// The client for the analyser's WebAssembly module, which runs in web workers.
import { getEngine, releaseEngine } from '../engine.js';

const MAX_WORKERS = 4;
/** In bytes: the budget for all workers. Each needs a fixed amount, plus some per request in its largest run. */
const MEMORY = { budget: 550e6, fixed: 120e6, perRequest: 460 };
let evaluationCount = 0;

/**
 * Sends one request, and throws if the analyser rejects it.
 * @template {keyof SystemResponses} Operation
 * @param {Operation} operation
 * @param {object} [fields]
 * @returns {Promise<SystemResponses[Operation]>}
 */
export async function call(operation, fields = {}, engine = getEngine('system')) {
  await engine.load();
  const response = await engine.ask({ [operation]: fields });
  if (response.error) throw new Error(response.error);
  return response;
}

/**
 * @param {SystemEvaluationRequest} request
 * @param {WasmEngine} engine
 */
async function workerCount(request, engine) {
  const sizes = await Promise.all([request.text, request.against ?? ''].map(text => call('size', { text }, engine)));
  const bytesPerWorker = MEMORY.fixed + MEMORY.perRequest * Math.max(...sizes.map(size => size.requests));
  const cores = navigator.hardwareConcurrency || 2;
  return Math.max(1, Math.min(cores, MAX_WORKERS, Math.floor(MEMORY.budget / bytesPerWorker)));
}

/**
 * Evaluates on as many new workers as memory allows, and terminates them on completion or abort. It never uses
 * the editor's worker, where an edit would have to wait for it.
 * @param {SystemEvaluationRequest} request
 * @param {SystemEvaluationOptions} options
 */
export async function evaluate(request, options) {
  const evaluation = ++evaluationCount;
  const ids = Array.from({ length: MAX_WORKERS }, (_, i) => `evaluation ${evaluation}, worker ${i}`);
  const release = () => ids.forEach(id => releaseEngine('system', id));
  options.signal.addEventListener('abort', release);
  try {
    const first = getEngine('system', ids[0]);
    await first.load();
    options.signal.throwIfAborted();
    const count = await workerCount(request, first);
    options.signal.throwIfAborted();
    const engines = ids.slice(0, count).map(id => getEngine('system', id));
    await runBatches(engines, request, options);
  } finally {
    release();
  }
}

/**
 * The workers divide each batch, then all receive its results. See crates/analyser/system-analyser/src/executor.rs.
 * @param {WasmEngine[]} engines
 * @param {SystemEvaluationRequest} request
 * @param {SystemEvaluationOptions} options
 */
async function runBatches(engines, request, { signal, onResults, onProgress }) {
  /**
   * @param {'judge' | 'take'} operation
   * @param {object} fields
   */
  async function broadcast(operation, fields) {
    await Promise.all(engines.map(engine => engine.load()));
    signal.throwIfAborted();
    const [{ answer, due }] = await Promise.all(engines.map(engine => call(operation, fields, engine)));
    signal.throwIfAborted();
    if (answer) onResults(answer);
    return due;
  }

  let batchSize = await broadcast('judge', request);
  while (batchSize) {
    /** @type {number[][]} */
    const results = [];
    let next = 0;
    let done = 0;
    onProgress(0, batchSize);
    await Promise.all(
      engines.map(async engine => {
        while (next < batchSize) {
          const index = next++;
          results[index] = (await call('run', { case: index }, engine)).result;
          signal.throwIfAborted();
          onProgress(++done, batchSize);
        }
      }),
    );
    batchSize = await broadcast('take', { results });
  }
}
