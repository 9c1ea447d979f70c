// @ts-check
// Searches for questions, settings, compounds and symbols. ../search.mjs covers titles, typos and a lost connection,
// and essays.spec.mjs how an essay is shown.
import { violations } from '../axe.mjs';
import { expect, test } from '../test.mjs';

/** The links of a query's results. @param {import('@playwright/test').Page} page @param {string} query */
async function linksFor(page, query) {
  const [input, status] = [page.getByRole('searchbox'), page.locator('#search-count')];
  await input.fill('');
  await expect(status).toBeEmpty();
  await input.fill(query);
  await expect(status).toContainText('found');
  return page.locator('.search-result a').evaluateAll(links => links.map(link => link.getAttribute('href') ?? ''));
}

test('the index has no frame and no essay’s appendix, and every problem leads to a section', async ({
  learner,
  page,
}) => {
  await page.goto('method.html');
  await learner.press('Search');
  expect(await linksFor(page, 'Lexiang')).toEqual([]); // an author in design 04's sources
  const pages = await page.evaluate(() => [...(dsr.searchPages ?? []), ...(dsr.debriefs ?? [])]);
  const sections = pages.flatMap(({ url, sections: own }) =>
    own.map(each => ({ ...each, url: `${url}#${each.anchor}` })),
  );
  const unwanted =
    /min of self-study ·|Read Evaluate Exercise|Figures as of|Sources on this page|This essay gives away|Answers and further detail|Show as a table|editors on this page need|lab runs in your browser and needs|\\frac/;
  expect(sections.filter(({ title, body }) => unwanted.test(`${title} ${body}`)).map(({ url }) => url)).toEqual([]);
  const essays = pages.filter(({ url }) => url.endsWith('/debrief.html'));
  expect(new Set(essays.map(({ sections: own }) => own.at(-1)?.title))).toEqual(new Set(['What to check at work']));

  const problems = sections.filter(({ url, body }) => url.startsWith('problems.html') && body.includes('Read:'));
  expect(problems.length).toBeGreaterThan(30);
  expect(problems.filter(({ read }) => !sections.some(({ url }) => url === read))).toEqual([]);
});

test('a drill’s debrief is searched only once the drill is solved', async ({ learner, page }) => {
  await page.goto('method.html');
  await learner.press('Search');
  const query = 'what the dashboard showed first colleague';
  expect((await linksFor(page, query)).filter(url => /^drills\/\d/.test(url))).toEqual([]);
  await page.evaluate(() => dsr.store.set('dsr.solved', JSON.stringify({ schema: 1, steps: ['drills/01'] })));
  expect((await linksFor(page, query)).filter(url => /^drills\/\d/.test(url))).toEqual(['drills/01.html#debrief']);
});

test('under plain mdBook, which indexes folded answers, search skips their pages', async ({ learner, page }) => {
  const urls = ['method.html#a', 'designs/04-retry-storm/discuss.html#a', 'designs/04-retry-storm/debrief.html#a'];
  const docs = urls.map(() => ({ title: 'Title', body: 'A debate', breadcrumbs: 'Page » Title' }));
  const body = `Object.assign(window.search, ${JSON.stringify({ doc_urls: urls, index: { documentStore: { docs } } })})`;
  await page.route('**/searchindex-*.js', route => route.fulfill({ body }));
  await page.goto('method.html');
  await page.locator('#search').evaluate(panel => panel.removeAttribute('data-debriefs'));
  await learner.press('Search');
  expect(await linksFor(page, 'debate')).toEqual(['method.html#a']);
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
      ['the same card got charged twice after a request timed out', 'transactions-and-idempotency.html#keys'],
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
    await input.fill('why is my fsync bad on xyzzy or plugh');
    await expect(status).toContainText('found. No match for “xyzzy” or “plugh”.');
    await expect(page.locator('#search mark').first()).toBeVisible();
    await expect(page.locator('#search mark').filter({ hasNotText: 'fsync' })).toHaveCount(0);
    for (const word of ['neighbors', 'insync', 'idempoten']) {
      await input.fill(word);
      await expect(status).toHaveText(/^\d+ .*found\.$/);
    }
    await input.fill('keep-alive');
    await expect(status).toContainText('No match for “keep-alive”.');
    await input.fill('<xyzzy>plugh');
    await expect(status).toContainText('Nothing found for “<xyzzy>plugh”.');
    await input.fill('sloppy quorom');
    await status.getByRole('button', { name: 'sloppy quorum' }).click();
    await expect(input).toHaveValue('sloppy quorum');
  });

  test('a primer is shown by a section that explains, and not by its overview', async ({ page }) => {
    const links = await linksFor(page, 'what do replicas cost in latency and availability');
    expect(links.slice(0, 5).filter(url => url.includes('blocks/')).length).toBeGreaterThan(2);
    expect(links.slice(0, 5).filter(url => /#(questions|the-tradeoff)$/.test(url))).toEqual([]);
  });

  test('a question in capitals finds the same', async ({ page }) => {
    expect(await linksFor(page, 'WHAT IS A LEASE')).toEqual(await linksFor(page, 'what is a lease'));
  });

  test('joined, hyphenated and spaced spellings find the same entry', async ({ page }) => {
    for (const [spaced, anchor] of [
      ['roll back', 'rollback'],
      ['tomb stone', 'tombstone'],
      ['time outs', 'time-out'],
      ['split brain', 'split-brain'],
      ['health checks', 'health-check'],
      ['head of line', 'head-of-line-blocking'],
    ]) {
      for (const separator of [' ', '-', '']) {
        const query = spaced.replaceAll(' ', separator);
        expect((await linksFor(page, query))[0], query).toBe(`../glossary.html#${anchor}`);
      }
    }
    await linksFor(page, 'rollback');
    await expect(page.locator('#search mark', { hasText: 'roll back' }).first()).toBeVisible();
    expect((await linksFor(page, 'what happens in consistent hashing'))[0]).toMatch(/#consistent-hashing$/);
  });

  test('formulas, Greek letters and capitalised names are found and marked', async ({ page }) => {
    for (const [queries, marked] of /** @type {[string[], RegExp][]} */ ([
      [['R+W>N', 'r + w > n', 'is R+W > N enough'], /^R \+ W > N$/],
      [['L=λW', 'L = lambda * W'], /^L = λ W$/],
      [['ρ', 'rho'], /^ρ$/],
      [['τ', 'tau'], /^τ$/],
      [['\u00b5s', '\u03bcs'], /^\u00b5s$/],
      [['GET', 'get'], /^GET$/],
    ])) {
      for (const query of queries) {
        await linksFor(page, query);
        await expect(page.locator('.search-result:nth-child(-n+2) mark', { hasText: marked }).first()).toBeVisible();
      }
    }
    expect((await linksFor(page, '\u00b5s')).length).toBeLessThan(10);
  });

  test('the results are accessible, and the arrow keys reach an essay', async ({ page }) => {
    const at = (await linksFor(page, 'refund a shopper')).findIndex(url => url.includes('12-payments/debrief'));
    expect(await violations(page, '#search')).toEqual([]);
    for (const key of [...Array(at + 1).fill('ArrowDown'), 'Enter']) await page.keyboard.press(key);
    await expect(page).toHaveURL(/12-payments\/debrief.html#/);
  });

  test('the list of problems is a click away, and names no drill or review', async ({ page }) => {
    await page.locator('#search').getByRole('link', { name: 'Start from your problem' }).click();
    await expect(page.locator('h1')).toHaveText('Start from your problem');
    expect(await page.locator('main').innerHTML()).not.toMatch(/(drills|reviews)\/\d/);
  });
});
