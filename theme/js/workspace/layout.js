// Puts a step's results beside the editor if there is room, and otherwise below it. The elements themselves move, so
// that the keyboard and screen readers follow the visible order.
//
// At 1366×768, 20 lines of code, the diagnosis and the start of the example must be visible together.
// tests/browser/specs/examples.spec.mjs checks that.
/** @import { Tabs } from './tabs.js' */

/** The same query as in workspace.css. */
const SIDE_BY_SIDE = 'screen and (min-width: 56rem) and (min-height: 32rem)';

/** @param {{help: Tabs, results: Tabs, output: HTMLElement, work: HTMLElement}} parts `output` holds the results' panels. */
export function placeResults({ help, results, output, work }) {
  const sideBySide = matchMedia(SIDE_BY_SIDE);

  /** @param {boolean} isBeside */
  function place(isBeside) {
    const focused = document.activeElement;
    if (isBeside) {
      help.join(results, 'Task, help and results');
      help.panels.after(output);
    } else {
      help.separate();
      work.append(output);
    }
    // An element loses the focus when it moves.
    if (focused instanceof HTMLElement) focused.focus({ preventScroll: true });
  }

  const fitWindow = () => place(sideBySide.matches);
  sideBySide.addEventListener('change', fitWindow);
  addEventListener('beforeprint', () => place(false));
  addEventListener('afterprint', fitWindow);
  fitWindow();
}
