// @ts-check
// Compares two browser profiles with a model of what each has written, judged and received.
import { createHash } from 'node:crypto';
import { CALCULATE, formulasWith } from '../learner.mjs';
import { expect, test } from '../test.mjs';

const SEEDS = [1, 2];
const ACTIONS_PER_SEED = 60;
const { starter, path } = CALCULATE;

for (const seed of SEEDS) {
  test(
    `random work in two profiles loses no version and calls no unjudged text solved (seed ${seed})`,
    { tag: '@nightly' },
    async ({ learner, elsewhere }) => {
      let draws = 0;
      /** @template T @param {readonly T[]} items */
      const pick = items =>
        items[createHash('sha256').update(`${seed}/${draws++}`).digest().readUInt32LE() % items.length];
      /** `kept` must stay recoverable. `seen` is all the text that the profile's work descends from. */
      const profiles = [learner, elsewhere].map(browser => ({
        browser,
        text: starter,
        kept: new Set(),
        seen: new Set(),
      }));
      /** @type {{zip: Buffer, text: string, kept: string[], seen: Set<string>}[]} */
      const exports = [];
      const passed = new Set();

      /** @type {Record<string, (profile: typeof profiles[0]) => Promise<void>>} */
      const actions = {
        async edit(profile) {
          profile.text = formulasWith(pick([`// ${draws}`, `panic!("${draws}");`]));
          profile.seen.add(profile.text);
          await profile.browser.enter(profile.text);
        },
        async run({ browser, text }) {
          if ((await browser.run()) !== 'passes') return;
          passed.add(text);
          await expect(browser.badge).toHaveText('Solved');
        },
        async reset(profile) {
          await profile.browser.press('Reset');
          profile.kept.add(profile.text);
          profile.text = starter;
        },
        async export({ browser, text, kept, seen }) {
          const { zip, files, message } = await browser.export();
          expect(files[path]).toBe(text === starter ? undefined : text);
          expect([starter, ...Object.values(files)]).toEqual(expect.arrayContaining([...kept]));
          if (!passed.has(text)) expect(message).toContain('01/calculate');
          exports.push({ zip, text, kept: [...kept], seen: new Set(seen) });
        },
        async import(profile) {
          const [theirs, choice] = [pick(exports.slice(-3)), pick(/** @type {const} */ (['ours', 'theirs']))];
          const { conflicts } = await profile.browser.import(theirs.zip, choice);
          const [before, after] = [profile.text, await profile.browser.source()];
          if (conflicts.length) expect(after).toBe(choice === 'ours' ? before : theirs.text);
          else if (after !== before)
            expect([after, before === starter || theirs.seen.has(before)]).toEqual([theirs.text, true]);
          else expect(theirs.text === starter || profile.seen.has(theirs.text)).toBe(true);
          for (const text of [before, theirs.text].filter(each => each !== after).concat(theirs.kept))
            profile.kept.add(text);
          for (const text of theirs.seen) profile.seen.add(text);
          profile.text = after;
        },
      };

      for (const profile of profiles) {
        await profile.browser.open(CALCULATE);
        await actions.edit(profile);
        await actions.export(profile);
      }
      for (let turn = 0; turn < ACTIONS_PER_SEED; turn++) {
        const [profile, name] = [
          pick(profiles),
          pick(['edit', 'edit', 'run', 'run', 'reset', 'export', 'export', 'import', 'import', 'import']),
        ];
        await test.step(`${turn}: ${name} in profile ${profiles.indexOf(profile)}`, async () => {
          await actions[name](profile);
          expect(await profile.browser.source()).toBe(profile.text);
          if (!passed.has(profile.text)) expect(await profile.browser.badge.innerText()).not.toContain('Solved');
        });
      }
      for (const profile of profiles) {
        await profile.browser.page.reload();
        await actions.export(profile);
      }
    },
  );
}
