// @ts-nocheck
// The engines behind labs and calculators: one worker for each module that the page's widgets need, running its simulations as
// WebAssembly. Worker and module come from one classic script (assets/labs/NAME.js: a design's number, "calculators" or "system"), loaded
// when the first widget needs it, so that a page without one costs nothing and a book opened from disk works.
import { late } from './common/late.js';

const own = document.currentScript?.src;
// `cargo book` stamps each page with a hash of the scripts, so that the browser never runs an outdated one from its cache.
const VERSION = document.documentElement.dataset.labs ?? '';

class Engine {
  constructor(name) {
    Object.assign(this, { name, ready: null, worker: null, listeners: new Map(), questions: new Map(), last: 0 });
  }

  load() {
    this.ready ??= this.begin().catch(error => {
      this.ready = null; // a later attempt may succeed
      throw error;
    });
    return this.ready;
  }

  async script() {
    if (window.dsrLabs?.[this.name]) return;
    const file = `assets/labs/${this.name}.js`;
    const root = own ? new URL('../../', own) : new URL(document.documentElement.dataset.root ?? './', location.href);
    await late.script(new URL(`${file}?${VERSION}`, root).href).catch(() => { throw new Error(`the script ${file} could not be loaded`); });
  }

  async begin() {
    await this.script();
    if (typeof WebAssembly !== 'object') throw new Error('WebAssembly is disabled in this browser');
    const { worker: source, wasmGz } = window.dsrLabs[this.name];
    const url = URL.createObjectURL(new Blob([source], { type: 'text/javascript' }));
    const worker = new Worker(url);
    const packed = Uint8Array.from(atob(wasmGz), c => c.charCodeAt(0));
    const bytes = await new Response(new Blob([packed]).stream().pipeThrough(new DecompressionStream('gzip'))).arrayBuffer();
    await new Promise((yes, no) => {
      const failed = why => {
        worker.terminate();
        no(new Error(why));
        this.ready = this.worker = null;
        this.listeners.forEach(f => f({ kind: 'error', error: why, token: null }));
        this.questions.forEach(f => f({ error: why }));
        this.questions.clear();
      };
      worker.onerror = e => failed(`the web worker failed (${e.message || 'it could not start'})`);
      worker.onmessage = ({ data }) => {
        if (data.kind === 'ready') yes();
        else if (data.kind === 'fatal') failed(data.error);
        else if (data.kind === 'answer') {
          this.questions.get(data.id)?.(JSON.parse(data.text));
          this.questions.delete(data.id);
        } else this.listeners.get(data.lab)?.(data);
      };
      worker.postMessage({ kind: 'module', bytes }, [bytes]);
    });
    URL.revokeObjectURL(url);
    this.worker = worker;
  }

  tell(message) {
    this.worker?.postMessage(message);
  }

  ask(request) {
    const id = ++this.last;
    return new Promise(yes => {
      this.questions.set(id, yes);
      this.tell({ kind: 'ask', id, request });
    });
  }
}

const engines = new Map();
// The same module has another worker for another use: one that takes its time does not hold up the first.
export const getEngine = (name, use = '') => {
  const key = name + use;
  if (!engines.has(key)) engines.set(key, new Engine(name));
  return engines.get(key);
};

// WebAssembly memory never shrinks, so only ending a worker frees it. Pending requests get an error.
export const releaseEngine = async (name, use = '') => {
  const released = engines.get(name + use);
  engines.delete(name + use);
  await released?.ready?.catch(() => {});
  released?.worker?.terminate();
  released?.questions.forEach(f => f({ error: 'the web worker was stopped' }));
};
