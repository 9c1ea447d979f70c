// An exercise's section on real libraries: predictions, and a test that only settings can fix. Nothing here is stored.
import * as Records from '../answers/records.js';
import * as Dom from '../workspace/dom.js';
import { markPredictions } from './predictions.js';
import { SettingsTest } from './settings-test.js';

/** Opens the folds around an element. @param {Element | null | undefined} element */
function unfold(element) {
  const fold = element?.closest('details');
  if (!fold) return;
  fold.open = true;
  unfold(fold.parentElement);
}

/** @param {Node | string} nextLink Ends the section. */
export function enhance(nextLink) {
  const section = document.querySelector('.libraries');
  const element = /** @type {HTMLElement | null | undefined} */ (section?.querySelector('.library-test'));
  if (!section || !element) return;
  markPredictions(section);
  const test = new SettingsTest(element);
  if (test.restore() && location.hash === `#${element.id}`) unfold(element);
  let isSolved = false;
  // The outer fold only protects the step, so a pass opens it, once.
  Dom.live(() => {
    if (isSolved || !Records.wasSolved(test.stepId)) return;
    isSolved = true;
    unfold(section.querySelector('details'));
  });
  section.append(nextLink);
}
