// @ts-check
// Debriefs as essays: who meets the gate, what a visit leaves behind, and the copy button.
import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { BOOK, ROOT } from '../book.mjs';
import { expect, test } from '../test.mjs';

/** @typedef {import('@playwright/test').Page} Page */

const DESIGN = 'designs/08-coast-to-coast-failover';
const ESSAY = `${DESIGN}/debrief.html`;
const NEUTRAL = 'Essay: Coast-to-coast failover';
const SUFFIX = ' - Distributed Systems Reasoning';

/** @param {string} design */
const claimOf = design => readFileSync(`${ROOT}src/${design}/debrief.md`, 'utf8').split('\n')[0].slice('# '.length);
const CLAIM = claimOf(DESIGN);

/** @param {Page} page @param {string} name */
const openTab = (page, name) => page.locator('.tabs').getByRole('link', { name }).click();

/** @param {Page} page */
async function expectOpen(page) {
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(CLAIM);
  await expect(page).toHaveTitle(CLAIM + SUFFIX);
  await expect(page.locator('.gate h2').first()).toBeVisible();
  await expect(page.getByText('Show anyway')).toBeHidden();
  await expect(page).not.toHaveURL(/\?/);
}

/** @param {Page} page */
async function expectShut(page) {
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(NEUTRAL);
  await page.waitForLoadState();
  await expect(page).toHaveTitle(NEUTRAL + SUFFIX);
  await expect(page.locator('.gate h2').first()).toBeHidden();
  await expect(page.getByText('Show anyway')).toBeVisible();
}

test('a visitor reads at once, makes no progress, and meets the gate only after choosing to predict', async ({
  learner,
  page,
}) => {
  await page.goto(ESSAY);
  await expectOpen(page);
  await expect(page.locator('.kicker')).toContainText(/ \d+ min read /);
  await page.locator('.reading-path').scrollIntoViewIfNeeded();
  // An intersection is reported after the next frame.
  await page.evaluate(() => new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done))));
  expect(await page.evaluate(() => dsr.store.keys())).toEqual(['dsr.essays']);

  await openTab(page, 'Read');
  await openTab(page, 'Essay');
  await expectOpen(page);
  await learner.press('Make your predictions first', 'link');
  await expect(page).toHaveURL(/evaluate.html#worksheet-08$/);
  await openTab(page, 'Essay');
  await expectShut(page);
});

test('from disk, the gate stays shut until one click opens it for good', async ({ learner }) => {
  const { page } = learner;
  await page.goto(`${pathToFileURL(BOOK)}/${DESIGN}/index.html`);
  await page.locator('#contents').getByRole('link', { name: 'Essay', exact: true }).press('Enter');
  await expectShut(page);
  await page.reload();
  await expectShut(page);
  await openTab(page, 'Essay');
  await expectShut(page);
  await openTab(page, 'Read');
  await page.goBack();
  await expectShut(page);

  await page.getByText('Show anyway').press('Enter');
  await expectOpen(page);
  await expect(page.locator('h1')).toBeFocused();
  expect(await page.evaluate(() => dsr.store.get('dsr.show.debrief.08'))).toBe('1');
  await openTab(page, 'Read');
  await openTab(page, 'Essay');
  await expectOpen(page);
});

test('nothing shows before the gate is decided, a fragment cannot open it, and a commit does', async ({ learner }) => {
  const { page } = learner;
  /** @type {Promise<import('@playwright/test').Route>} */
  const heldScript = new Promise(hold => page.route('**/bundles/debrief-*.js', hold));
  await page.goto(`${ESSAY}?gate#two-independent-timers`, { waitUntil: 'commit' });
  await page.locator('.reading-path').waitFor();
  await expect(page).toHaveTitle('Design 08');
  await expect(page.locator('h1')).toBeHidden();
  await expect(page.locator('.gate h2').first()).toBeHidden();
  await (await heldScript).continue();
  await expectShut(page);
  await page.evaluate(() => (location.hash = 'what-to-check-at-work'));
  await expectShut(page);

  const other = await page.context().newPage();
  await other.goto(`${DESIGN}/index.html`);
  const sheet = JSON.stringify({ schema: 1, committed: '2026-11-01T00:00:00Z', answers: {} });
  await other.evaluate(text => dsr.store.set('dsr.worksheet.08', text), sheet);
  await expectOpen(page);
  await expect(page.locator('.gate-note')).toBeHidden();

  // A link that is copied now opens for anyone.
  const tab = other.locator('.tabs').getByRole('link', { name: 'Essay' });
  await tab.dispatchEvent('contextmenu');
  await expect(tab).toHaveAttribute('href', 'debrief.html');
});

/** The essay's search result. @param {Page} page */
async function searchForEssay(page) {
  await page.getByRole('button', { name: 'Search', exact: true }).click();
  await page.getByRole('searchbox').fill('stranded writes after a failover');
  return page.locator(`.search-result:has(a[href*="${ESSAY}"])`);
}

test('search shows a visitor the claim with a warning, and omits the capstone', async ({ page }) => {
  await page.goto(`${pathToFileURL(BOOK)}/method.html`);
  const result = await searchForEssay(page);
  await expect(result).toContainText('Essay · Gives away design 08');
  await expect(result.locator('mark').first()).toBeVisible();
  const indexed = await page.evaluate(() => dsr.debriefs?.map(({ url }) => url));
  expect(indexed?.filter(url => /^designs\/(08|17)/.test(url))).toEqual([ESSAY]);
  await result.getByRole('link', { name: CLAIM }).click();
  await expectOpen(page);
  await expect(page.locator(':target')).toBeInViewport();
  await expect((await searchForEssay(page)).getByRole('link')).toHaveText(CLAIM);
});

test('search leads someone who is partway through the design to the gate, and says nothing more', async ({ page }) => {
  await page.goto(`${DESIGN}/index.html`);
  const result = await searchForEssay(page);
  await expect(result).toHaveText(`${NEUTRAL}Essay · Gives away design 08, which you have started`);
  await result.getByRole('link').click();
  await expectShut(page);
  await expect(page).toHaveURL(/debrief.html\?gate$/);
  await expect((await searchForEssay(page)).getByRole('link')).toHaveText(NEUTRAL);

  await page.keyboard.press('Escape');
  await page.getByText('Show anyway').click();
  await expect((await searchForEssay(page)).getByRole('link')).toHaveText(CLAIM);
});

test('search still protects a design when the reader leaves its brief for a primer', async ({ page }) => {
  await page.goto(`${DESIGN}/index.html`);
  await page.locator('.kicker a').first().click();
  await expect(page).toHaveURL(/blocks\//);
  await expect((await searchForEssay(page)).getByRole('link')).toHaveText(NEUTRAL);
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('an essay is open, and the capstone’s debrief is not', async ({ page }) => {
    await page.goto(ESSAY);
    await expectOpen(page);
    await expect(page.locator('.gate-note')).toContainText('gives away the exercise');
    await page.goto('designs/17-capstone/debrief.html');
    await expect(page.locator('.gate h2').first()).toBeHidden();
  });
});

test('the copy button copies the title, the checks and a public link', async ({ learner, page, context }) => {
  const [design, site] = ['designs/04-retry-storm', 'https://example.org/book/'];
  const status = page.locator('.copy-section').getByRole('status');
  const copy = async (/** @type {string} */ confirmation) => {
    await learner.press('Copy these questions');
    await expect(status).toContainText(confirmation);
    return page.evaluate(() => navigator.clipboard.readText());
  };
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto(`${design}/debrief.html`);
  await page.evaluate(() => document.querySelector('link[rel=canonical]')?.remove());
  const local = await copy('It has no link');
  const source = 'From *Distributed Systems Reasoning*, design 04';
  expect(local).toContain(`## ${claimOf(design)}\n\n${source}.\n\n### What to check at work\n\n`);
  expect(local).toMatch(/\n\nThese questions find common faults, and good answers don.t prove a design safe\.\n$/);
  await expect(page.getByText('These questions find common faults')).toHaveCount(0);
  const question = page.locator('#what-to-check-at-work ~ :is(ul, ol) strong').first();
  expect(local).toContain(`**${await question.textContent()}**`);
  expect(local).toMatch(/^(-|1\.) \S/m);
  expect(local).not.toMatch(/127\.0\.0\.1|\.html|<\w|\n\n\n|Copy these questions/);

  // The essay's wording will change, so the conversion is checked on a sample.
  const sample = `<h2>Checks</h2><ul>
    <li><strong>Set</strong> <code>max_tries</code> to
      <a class="run" href="evaluate.html#lab=04">3&#8239;×</a>, as in <a href="../../method.html#a">a_b</a>.
      <ol><li>Nested</li></ol></li>
    <li><p>Keep <span class="katex-display"><span class="katex"><math><mi>r</mi><annotation>r \\lt c</annotation></math></span></span></p></li>
    </ul>`;
  await page.locator('.copy-section').evaluate(
    (control, [html, href]) => {
      control.insertAdjacentHTML('beforebegin', html);
      document.head.append(Object.assign(document.createElement('link'), { rel: 'canonical', href }));
    },
    [sample, `${site}${design}/debrief.html`],
  );
  const expected = [
    `## ${claimOf(design)}`,
    `${source}: ${site}${design}/debrief.html`,
    '### Checks',
    `- **Set** \`max_tries\` to 3 ×, as in [a\\_b](${site}method.html#a).`,
    '  1. Nested\n- Keep',
    '  $$\n  r \\lt c\n  $$',
    "These questions find common faults, and good answers don't prove a design safe.\n",
  ].join('\n\n');
  expect(await copy('with a link')).toBe(expected);

  await page.evaluate(() => {
    Object.defineProperty(navigator, 'clipboard', { value: undefined });
    document.execCommand = () => false;
  });
  await learner.press('Copy these questions');
  await expect(status.getByRole('textbox')).toHaveValue(expected);
  await page.emulateMedia({ media: 'print' });
  await expect(page.locator('.copy-section')).toBeHidden();
});
