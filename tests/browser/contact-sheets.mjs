// @ts-check
// node contact-sheets.mjs BOOK OUT DECK…: draws each deck as OUT/DECK.png. Lists the slides that overflow, and each
// figure's smallest label.
import { chromium } from '@playwright/test';
import { CHROMIUM } from './browsers.mjs';
import { LABEL_SIZE, brokenByPhones, figureLabels, openEverySlide, overflowing } from './slides.mjs';

const [book, out, ...decks] = process.argv.slice(2);
if (!decks.length) throw new Error('usage: node contact-sheets.mjs BOOK OUT DECK…');

const GRID = `
  main.deck-print { display: flex; flex-wrap: wrap; gap: 8px; max-width: none; padding: 8px; background: gray; --scale: .375; }
  .deck-print > :not(.slide-sheet), .slide-screen + * { display: none; }
  .slide-sheet { display: block; margin: 0; }`;

const browser = await chromium.launch(CHROMIUM);
try {
  for (const deck of decks) {
    const page = await browser.newPage({ viewport: { width: 1960, height: 280 } });
    await openEverySlide(page, book, deck);
    const ids = await overflowing(page);
    console.log(`${deck}: ${ids.length ? `shorten ${ids.join(', ')}` : 'every slide fits'}`);
    if (ids.length) process.exitCode = 1;
    await page.addStyleTag({ content: GRID });
    await page.screenshot({ path: `${out}/${deck}.png`, fullPage: true });
    for (const { id, size, collisions } of await figureLabels(page)) {
      console.log(`  ${size} px  ${id}${size < LABEL_SIZE ? ' (too small)' : ''}`);
      for (const labels of collisions) console.log(`         ${labels} overlap`);
      if (collisions.length) process.exitCode = 1;
    }
    for (const id of await brokenByPhones(page)) {
      console.log(`  shorten ${id}, which doesn't fit beside a class's intervals`);
      process.exitCode = 1;
    }
    await page.close();
  }
} finally {
  await browser.close();
}
