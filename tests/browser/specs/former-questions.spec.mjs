// @ts-check
// Worksheets from release 0.11.0 keep the questions that have since been replaced.
import { readFileSync } from 'node:fs';
import { ROOT } from '../book.mjs';
import { stepOf, zipOf } from '../learner.mjs';
import { expect, test } from '../test.mjs';

/** The results are as that release showed them. */
const RELEASED = [
  { design: '08-coast-to-coast-failover', hits: 4, results: [1.7, 25, 3.2, 0.72, 21, 3.6] },
  { design: '13-llm-serving', hits: 5, results: [56, 25.5, 16.2, 115, 33.2, 172] },
];

for (const { design, hits, results } of RELEASED) {
  const evaluate = `designs/${design}/evaluate.html`;
  const finished = readFileSync(`${ROOT}tests/fixtures/worksheets-0.11.0/${design}.toml`, 'utf8');
  const ids = [...finished.matchAll(/^\[answers\.(\w+)\]/gm)].map(([, id]) => id);
  const second = finished.indexOf(`[answers.${ids[1]}]`);
  const unfinished =
    finished.slice(0, second) +
    finished
      .slice(second)
      .replace(/^(answer|first) = .*/gm, '$1 = []')
      .replace(/^(reason|mechanism) = .*/gm, '$1 = ""');

  test(`${design}: an old worksheet keeps its questions, and then earns the same score`, async ({ learner, page }) => {
    await learner.open(stepOf(design, 'predict'));
    await learner.import(zipOf({ [`exercises/${design}/worksheet.toml`]: unfinished }));
    await page.goto(evaluate);
    for (const id of ids) await expect(page.locator(`.question[data-question=${id}]`)).toBeAttached();
    await expect(page.locator('.question.committed')).toHaveCount(1);
    await expect(page.locator('.question.current .guide-notes')).toContainText(/\d/);

    const file = { name: 'worksheet.toml', mimeType: 'text/plain', buffer: Buffer.from(finished) };
    await page.locator('design-worksheet [type=file]').setInputFiles(file);
    await expect(page.locator('.sheet-message')).toContainText('Opened');
    await learner.press('Score');
    await expect(page.locator('.guide-body')).toContainText(`${hits} of 6 intervals`);
    const shown = await page.locator('.guide-picture td:last-child').allTextContents();
    expect(new Set(shown.map(parseFloat))).toEqual(new Set(results));
    await learner.open(stepOf(design, 'predict'));
    await expect(learner.badge).toHaveText('Solved');
  });
}
