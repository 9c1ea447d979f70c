// Writes theme/bundles/. With --check, it only compares the bundles with those files. With --watch, it repeats on each edit.
import { existsSync, mkdirSync, readFileSync, readdirSync, rmSync, watch, writeFileSync } from 'node:fs';
import { OUTPUT, SOURCES, bundleAll } from './bundle.mjs';

async function update() {
  const bundles = await bundleAll();
  mkdirSync(OUTPUT, { recursive: true });
  for (const name of new Set([...bundles.keys(), ...readdirSync(OUTPUT).filter(file => file.endsWith('.js'))])) {
    const [path, text] = [`${OUTPUT}/${name}`, bundles.get(name)];
    if (existsSync(path) && readFileSync(path, 'utf8') === text) continue;
    if (process.argv.includes('--check')) throw new Error(`${path} is out of date; run \`npm run bundle\``);
    if (text) writeFileSync(path, text);
    else rmSync(path);
    console.log(`${name}: ${text ? `${text.length} bytes` : 'removed'}`);
  }
}

/** @param {Error} error */
function report(error) {
  console.error(error.message);
  process.exitCode = 1;
}

let updating = update().catch(report);
if (process.argv.includes('--watch')) {
  /** @type {NodeJS.Timeout | undefined} */
  let timer;
  // One save can cause several events.
  watch(SOURCES, { recursive: true }, () => {
    clearTimeout(timer);
    timer = setTimeout(() => (updating = updating.then(update).catch(report)), 50);
  });
  console.log(`Watching ${SOURCES}. Press Ctrl+C to stop.`);
}
