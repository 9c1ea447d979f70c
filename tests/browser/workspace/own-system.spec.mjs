// @ts-check
// Editing in "Your own system". tests/browser/system.mjs covers the results, files and links.
import { parse } from 'smol-toml';
import { violations } from '../axe.mjs';
import { expect, test } from './fixtures.mjs';

/** @typedef {import('@playwright/test').Page} Page */

// The load is low, so that an evaluation is quick.
const SHOP = `name = "Shop"
slo = "99% within 1 s"
[load]
rate = "2 per second"

# The only service.
[component.api]
replicas = 2
latency = "20 ms"
`;
const CACHED = `${SHOP}calls = ["redis"]
[component.redis]
kind = "cache"
hit_rate = "90%"
backend = "db"
[component.db]
kind = "store"
latency = "3 ms"
`;

/** @param {Page} page @param {string} text */
async function open(page, text) {
  await page.goto('own-system.html');
  await page.locator('.own-picture svg').first().waitFor();
  const file = { name: 'shop.toml', mimeType: 'text/plain', buffer: Buffer.from(text) };
  await page.locator('own-system input[accept]').setInputFiles(file);
  await expect(page.locator('.own-top option:checked')).toHaveText('Shop');
}

/** @param {Page} page @param {string} key */
const field = (page, key) => page.locator(`.own-field[data-key="${key}"] input`);
/** @param {Page} page @param {string} name */
const expand = (page, name) => page.locator('.own-component > summary', { hasText: `component ${name}` }).click();
/** @param {Page} page */
const source = page => page.locator('own-system textarea');
/** @param {Page} page @returns {Promise<any>} */
const described = async page => parse(await source(page).inputValue());

/** Runs in the page. A worker that gets one of these requests answers nothing more until `resume()`. @param {string[]} operations */
function stallWorkers(operations) {
  const { postMessage } = Worker.prototype;
  const stalled = new Set();
  /** @type {(() => void)[]} */
  const held = [];
  Worker.prototype.postMessage = function (message) {
    if (operations.some(operation => message.request?.[operation])) stalled.add(this);
    if (stalled.has(this)) held.push(() => postMessage.call(this, message));
    else postMessage.call(this, message);
    document.body.dataset.stalled = String(stalled.size > 0);
  };
  addEventListener('resume', () => {
    Worker.prototype.postMessage = postMessage;
    held.forEach(send => send());
  });
}

for (const width of [1366, 320]) {
  test(`Evaluate leads from a long form to the summary at ${width} px`, async ({ learner, page }) => {
    await page.setViewportSize({ width, height: 700 });
    await open(page, SHOP);
    await expand(page, 'api');
    await page.locator('.own-component').getByText('More fields').click();
    await page.getByRole('button', { name: 'Add a fault' }).scrollIntoViewIfNeeded();
    await learner.press('Evaluate');
    // The faults' results replace the first summary, and add verdicts above it on a narrow screen.
    await page
      .locator('.own-summary')
      .getByText(width === 320 ? 'Worst risk' : 'Headroom', { exact: true })
      .waitFor();
    const heading = page.locator('.own-answer').getByRole('heading', { name: 'Summary' });
    await expect(heading).toBeFocused();
    await expect(heading).toBeInViewport();
  });
}

test('editing and copying do not wait for an evaluation', async ({ learner, page }) => {
  await open(page, SHOP);
  await page.evaluate(stallWorkers, ['size', 'judge']);
  await learner.press('Evaluate');
  await page.locator('[data-stalled=true]').waitFor();
  await learner.press('Form');
  await field(page, 'load.rate').fill('3 per second');
  await expect(source(page)).toHaveValue(/3 per second/);
  await learner.press('Make a copy');
  await expect(page.locator('.own-top option:checked')).toHaveText('Proposal 1: Shop');
});

test('errors and results show settings as code, without backticks', async ({ learner, page }) => {
  await open(page, SHOP);
  await learner.press('Text');
  await source(page).fill(`${SHOP}failover_time = "30 s"\n`);
  await expect(page.locator('.own-side .own-wrong code').first()).toHaveText('standbys = 1');
  await expect(page.locator('own-system')).not.toContainText('`');
  await source(page).fill(SHOP);
  await learner.press('Evaluate');
  await expect(page.locator('.own-reverses .own-finding').first()).toBeVisible();
  await expect(page.locator('own-system')).not.toContainText('`');
});

test('an edit made after "Make a copy" never reaches the original', async ({ learner, page }) => {
  await open(page, SHOP);
  await page.evaluate(stallWorkers, ['look']);
  await field(page, 'load.rate').fill('3 per second');
  await learner.press('Make a copy');
  await field(page, 'slo').fill('99% within 2 s');
  await page.evaluate(() => dispatchEvent(new Event('resume')));
  await expect(source(page)).toHaveValue(/Proposal 1: Shop[^]*within 2 s[^]*3 per second/);
  await page.locator('.own-top select').selectOption({ label: 'Shop' });
  await expect(source(page)).toHaveValue(SHOP.replace('2 per', '3 per'));
});

test('the reads of a removed cache go to its backend', async ({ learner, page }) => {
  await open(page, CACHED);
  await expand(page, 'redis');
  await learner.press('Remove “redis”');
  await expect(page.locator('.own-notice:focus')).toContainText('In api, “calls” is now “db”.');
  expect((await described(page)).component.api.calls).toEqual(['db']);
});

test('removing a component says which calls went with it', async ({ learner, page }) => {
  await open(page, CACHED.replace('["redis"]', '["redis", "db"]'));
  await expand(page, 'api');
  await learner.press('Remove “api”');
  await expect(page.locator('.own-notice:focus')).toHaveText(
    'Removed “api”, with its calls to “redis” and “db”. Users now call “redis”.',
  );
});

test('presets make a valid system, and each is undone in one step @nightly', async ({ learner, page }) => {
  await page.setViewportSize({ width: 320, height: 700 });
  await open(page, `${SHOP}[call.users.api]\nattempts = 2\n[route.all]\nentry = "api"\n`);
  /** @param {string} group @param {string} name */
  const choose = (group, name) => page.getByRole('group', { name: group }).getByRole('button', { name }).click();
  await expand(page, 'api');
  await field(page, 'component.api.calls').fill('redis, then jobs');
  await choose('Describe “redis”', 'Cache');
  await expect(page.locator('.own-field :focus')).toHaveAccessibleDescription(/only a starting point/);
  await field(page, 'component.redis.backend').fill('pg');
  await choose('Describe “pg”', 'Database with a standby');
  await choose('Describe “jobs”', 'Queue');
  await field(page, 'component.jobs.consumer').fill('pg');
  await expect(source(page)).toHaveValue(/consumer = "pg"/);
  const before = await source(page).inputValue();

  await choose('Add a component', 'Load balancer');
  await expect(field(page, 'component.lb.calls')).toHaveValue('api');
  await expect(page.locator('.own-side .own-wrong')).toBeEmpty();
  const { component, call, route } = await described(page);
  expect(Object.keys(component)).toEqual(['lb', 'api', 'redis', 'pg', 'jobs']);
  expect(component.pg).toMatchObject({ kind: 'store', replicas: 1, standbys: 1 });
  // Writing a default would hide it from the warnings about defaults.
  expect(Object.keys(component.redis)).toEqual(['kind', 'hit_rate', 'backend']);
  expect(Object.keys(component.jobs)).toEqual(['kind', 'consumer']);
  expect([call.users.lb.attempts, route.all.entry]).toEqual([2, 'lb']);
  await expect(source(page)).toHaveValue(/# The only service\.\n\[component\.api\]/);
  expect(await violations(page, 'own-system')).toEqual([]);
  await learner.press('Undo');
  await expect(source(page)).toHaveValue(before);
});

test('a load balancer becomes the entry of components that are inline tables', async ({ page }) => {
  await open(page, `${SHOP.split('#')[0]}[component]\napi = { replicas = 2, latency = "20 ms" }\n`);
  await page.getByRole('group', { name: 'Add a component' }).getByRole('button', { name: 'Load balancer' }).click();
  await expect(field(page, 'component.lb.calls')).toHaveValue('api');
  await expect(page.locator('.own-side .own-wrong')).toBeEmpty();
  expect(Object.keys((await described(page)).component)).toEqual(['lb', 'api']);
});
