// @ts-check
// Searches for questions, settings and debriefs. ../search.mjs covers titles, typos and a lost connection.
import { violations } from '../axe.mjs';
import { expect, test } from './fixtures.mjs';

test('search finds a debrief once it is unlocked, and lists bibliographies last', async ({ learner, page }) => {
  const [input, status, links] = ['#search-words', '#search-count', '.search-result a'].map(selector =>
    page.locator(selector),
  );
  await page.goto('method.html');
  await learner.press('Search');
  await input.fill('Lexiang');
  await expect(status).toHaveText('Found only in debriefs.');
  await expect(links).toHaveCount(0);

  await learner.commitWorksheet('04-retry-storm');
  await learner.press('Search');
  await input.fill('Patroni');
  await expect(links.last()).toHaveText('Sources on this page');
  const isBibliography = (await links.allTextContents()).map(title => /^(Sources on|Further reading)/.test(title));
  expect(isBibliography.indexOf(true)).toBe(isBibliography.lastIndexOf(false) + 1);
  await input.fill('Lexiang');
  await expect(status).not.toContainText('only in debriefs');
  await links.first().click();
  await expect(page).toHaveURL(/04-retry-storm\/debrief/);
  await expect(page.locator(':target')).toBeInViewport();
});

test('under plain mdBook, which indexes folded answers, search skips their pages', async ({ learner, page }) => {
  for (const isPlain of [false, true]) {
    await page.goto('method.html');
    if (isPlain) await page.locator('#search').evaluate(panel => panel.removeAttribute('data-debriefs'));
    await learner.press('Search');
    await page.locator('#search-words').fill('debate');
    await expect(page.locator('#search-count')).toContainText('found');
    expect((await page.locator('#search-results a[href*="discuss.html"]').count()) === 0).toBe(isPlain);
  }
});

test('a new reader finds a product setting and its default @nightly', async ({ learner, page }) => {
  for (const [query, anchor, answer] of [
    ['appendfsync', 'redis', 'appendfsync everysec'],
    ['synchronous_commit', 'postgresql', 'synchronous_commit is on by default'],
    ['synchronous_commit = remote_flush', 'postgresql', 'synchronous_commit'],
    ['min.insync.replicas=7', 'settings-kafka', 'min.insync.replicas'],
    ['acks=0', 'kafka', 'acks'],
    ['VisibilityTimeout', 'settings-amazon-sqs', /VisibilityTimeout \(.*?\) Default: 30\ss/],
    ['ConsistentRead', 'dynamodb', 'Set ConsistentRead to true'],
    ['Patroni', 'settings-patroni', /synchronous_mode \(.*?\) Default: Off/],
  ]) {
    await page.goto('method.html');
    await learner.press('Search');
    await page.locator('#search-words').fill(String(query));
    const result = page.locator(`#search-results li:nth-child(-n+2):has(a[href$="products.html#${anchor}"])`);
    await expect(result).toContainText(answer);
    await result.getByRole('link').click();
    await expect(page.locator(':target')).toBeInViewport();
  }
});

test.describe('in an open panel', () => {
  test.beforeEach(async ({ learner, page }) => {
    await page.goto('blocks/caches.html');
    await learner.press('Search');
  });

  test('a question finds its section in the top three, with one result for each primer', async ({ page }) => {
    // These questions are model-written and model-labelled.
    for (const [question, section] of [
      ['what’s a saga?', 'transactions-and-idempotency.html#sagas'],
      ['deleted rows reappear in Cassandra', 'quorums-and-consistency.html#tombstones'],
      ['rename a column without downtime', 'schema-changes.html#expand-and-contract'],
      ['liveness probe restarts pods under load', 'control-planes.html#probes'],
      ['Kafka vs SQS', 'queues-and-logs.html#choosing'],
      ['Hystrix thread pools', 'queues-and-tails.html#how-busy-and-how-many-inside'],
      ['Kleinrock M/M/1 denominator', 'queues-and-tails.html#how-long-one-waits'], // the text follows a figure
    ]) {
      await page.getByRole('searchbox').fill(question);
      await expect(page.locator(`.search-result:nth-child(-n+3) a[href$="${section}"]`)).toBeVisible();
      await expect(page.locator(`.search-result a[href*="${section.split('#')[0]}"]`)).toHaveCount(1);
    }
  });

  test('only keywords are marked, and only absent words are named', async ({ page }) => {
    const [input, status] = [page.getByRole('searchbox'), page.locator('#search-count')];
    await input.fill('why is my fsync bad on <i>xyzzy or plugh');
    await expect(status).toContainText('found. No match for “i>xyzzy” or “plugh”.');
    await expect(page.locator('#search mark').first()).toBeVisible();
    await expect(page.locator('#search mark').filter({ hasNotText: 'fsync' })).toHaveCount(0);
    for (const word of ['neighbors', 'insync', 'idempoten']) {
      await input.fill(word);
      await expect(status).toHaveText(/^\d+ .*found\.$/);
    }
    await input.fill('sloppy quorom');
    await status.getByRole('button', { name: 'sloppy quorum' }).click();
    await expect(input).toHaveValue('sloppy quorum');
  });

  test('locked debriefs are named on request, and drills never are', async ({ page }) => {
    const related = page.locator('.search-related');
    await page.getByRole('searchbox').fill('connection pool');
    await expect(related).toBeVisible();
    await expect(related).not.toContainText('Drill');
    await page.getByRole('searchbox').fill('refund a shopper');
    await expect(related.getByRole('link')).toHaveCount(0);
    for (const key of [...Array(4).fill('ArrowDown'), 'Enter']) await page.keyboard.press(key);
    await expect(related.locator('div').first()).toHaveText(/^Design 12: Taking a payment\s*Exercise\s*Debrief$/);
    expect(await violations(page, '#search')).toEqual([]);
    for (const key of ['ArrowDown', 'ArrowDown', 'Enter']) await page.keyboard.press(key);
    await expect(page).toHaveURL(/12-payments\/debrief.html$/);
    await expect(page.locator('details.gate')).toHaveAttribute('open');
  });

  test('the list of problems is a click away, and names no drill or review', async ({ page }) => {
    await page.locator('#search').getByRole('link', { name: 'Start from your problem' }).click();
    await expect(page.locator('h1')).toHaveText('Start from your problem');
    expect(await page.locator('main').innerHTML()).not.toMatch(/(drills|reviews)\/\d/);
  });
});
