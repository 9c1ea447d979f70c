// `npm run toys`: saves each toy's opening state, so that building the book needs no Node.js.
import { writeFileSync } from 'node:fs';
import { quorums } from '../theme/js/interactive/quorums.js';
import { ring } from '../theme/js/interactive/ring.js';
import { still } from '../theme/js/interactive/toy.js';

for (const [name, html] of Object.entries({ quorums: still(quorums), ring: still(ring) })) {
  writeFileSync(new URL(`../theme/toys/${name}.html`, import.meta.url), html);
}
