// @ts-check
// Reading a page with the keyboard alone.
import { BRIEF } from '../keyboard.mjs';
import { expect, test } from '../test.mjs';

test('the first Tab reaches the skip link, which moves the focus to the content', async ({ baseURL, page }) => {
  await page.goto(BRIEF);
  await page.keyboard.press('Tab');
  await expect(page.getByRole('link', { name: 'Skip to content' })).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page.locator('#content')).toBeFocused();
  expect(page.url().split('#')[0]).toBe(baseURL + BRIEF);
});

test('no single key leaves the page or opens search (WCAG 2.1.4)', async ({ page }) => {
  await page.goto(BRIEF);
  // The event fires as a navigation starts, long before the page's URL would change.
  const navigations = await page.evaluateHandle(() => {
    const urls = /** @type {string[]} */ ([]);
    navigation.addEventListener('navigate', event => {
      urls.push(event.destination.url);
      event.preventDefault();
    });
    return urls;
  });
  async function pressKeys() {
    for (const key of ['ArrowRight', 'ArrowLeft', 's', '/', '?', 'h']) {
      await page.keyboard.press(key);
      expect(await navigations.jsonValue(), key).toEqual([]);
      await expect(page.locator('#search'), key).toHaveAttribute('hidden');
    }
  }

  await test.step('with nothing focused', pressKeys);
  await page.locator('#theme-toggle').focus();
  await test.step('on a button', pressKeys);
  await page.evaluate(() => {
    const host = document.body.appendChild(document.createElement('div'));
    host.attachShadow({ mode: 'open' }).innerHTML = '<input type="range" id="shadow-slider" value="50">';
  });
  await page.locator('#shadow-slider').focus();
  await test.step('on a slider in a shadow root', pressKeys);
});

/** Runs in the page. Describes the focused element, unless the focus has left the page or come round again. @param {Set<Element>} visited */
function newTabStop(visited) {
  let el = document.activeElement;
  while (el?.shadowRoot?.activeElement) el = el.shadowRoot.activeElement;
  if (!el || el === document.body || visited.has(el)) return null;
  visited.add(el);
  const { width, height, top, right, bottom, left } = el.getBoundingClientRect();
  const { outlineStyle, outlineWidth } = getComputedStyle(el);
  const headerBottom = Number(document.querySelector('.bar')?.getBoundingClientRect().bottom);
  return {
    name: `<${el.localName} ${el.id || el.className}> ${el.textContent?.trim().slice(0, 30)}`,
    hasFocusRing: outlineStyle !== 'none' && parseFloat(outlineWidth) >= 2,
    isOnScreen: width > 0 && height > 0 && bottom > 0 && top < innerHeight && right > 0 && left < innerWidth,
    isClearOfHeader: Boolean(el.closest('.bar, .contents, .search, .skip')) || bottom > headerBottom,
  };
}

for (const width of [1400, 360]) {
  test(`Tab visits every control at ${width} px, and the focus is always visible`, async ({ openTab }) => {
    const page = await openTab(BRIEF, { width, height: 900 });
    // Tables that overflow become tab stops once the fonts have loaded.
    await page.evaluate(() => document.fonts.ready);
    const controls = await page
      .locator(':is(a[href], button, input, select, textarea, summary, [tabindex="0"]):not(:disabled)')
      .evaluateAll(all => all.filter(el => el.checkVisibility()).length);
    const visited = await page.evaluateHandle(() => new Set());
    const stops = [];
    while (stops.length < controls + 5) {
      await page.keyboard.press('Tab');
      const stop = await page.evaluate(newTabStop, visited);
      if (!stop) break;
      stops.push(stop);
    }
    expect(stops.length, `tab stops, ending at ${stops.at(-1)?.name}`).toBeGreaterThanOrEqual(controls - 2);
    expect(stops.filter(stop => !stop.hasFocusRing || !stop.isOnScreen || !stop.isClearOfHeader)).toEqual([]);
  });
}
