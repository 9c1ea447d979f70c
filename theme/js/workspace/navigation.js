// The links between steps, each with its status: the step bar, the overview's shortcuts and list, and "Next".
import * as Status from '../answers/status.js';
import * as Transfer from '../answers/transfer.js';
import { button, make } from '../common/make.js';
import { shortView } from '../short-version/view.js';
import * as Dom from './dom.js';
import * as StepLink from './step-link.js';

/** @param {HTMLElement} link */
const nextParagraph = link => make('p', { className: 'workspace-next' }, link);

export class StepNavigation {
  /** Empty until the design's data has loaded. @type {ExerciseStep[]} */
  steps = [];
  /** The open step. @type {StepSection | undefined} */
  current;

  /** @param {StepSection[]} sections */
  constructor(sections) {
    this.sections = sections;
  }

  /** @param {StepSection} section */
  stepOf({ kind }) {
    return this.steps.find(step => step.kind === kind);
  }

  /** @param {string} className @param {(section: StepSection) => Node | string} detail */
  #list(className, detail) {
    return make(
      'ol',
      { className },
      ...this.sections.map((section, index) => {
        const label = make('span', { className: 'step-status' });
        const number = make('span', { className: 'step-number', 'aria-hidden': 'true' });
        const link = make(
          'a',
          { href: `#${section.anchor}` },
          number,
          make('b', {}, section.title),
          ' ',
          detail(section),
          ' ',
          label,
        );
        Dom.live(() => {
          const step = this.stepOf(section);
          const status = (link.dataset.status = step ? Status.of(step) : '');
          label.textContent = link.title = step ? Status.label(step) : '';
          number.textContent = status === 'solved' ? '✓' : String(index + 1);
        });
        return make('li', {}, link);
      }),
    );
  }

  overview() {
    return this.#list('step-list', ({ task }) =>
      make(
        'span',
        { className: 'step-time' },
        ...(task.querySelector('.step-facts dd')?.cloneNode(true).childNodes ?? []),
      ),
    );
  }

  /** A row for the top of the overview, so that a class needn't scroll to find its step. */
  shortcuts() {
    const list = this.#list('step-shortcuts', () => '');
    return make('nav', { 'aria-label': 'Open a step' }, list);
  }

  /** @param {HTMLElement} heading The page's title. */
  bar(heading) {
    const title = Dom.capitalise(heading.textContent.replace(/^Exercise: /, ''));
    return make(
      'nav',
      { className: 'step-bar', 'aria-label': 'Steps' },
      make(
        'a',
        { href: shortView ? 'exercise.html' : `#${heading.id}`, className: 'step-back' },
        title,
        make('span', { className: 'sr' }, ': overview'),
      ),
      this.#list('step-links', () => ''),
      make(
        'span',
        { className: 'workspace-file-actions' },
        make('a', { href: shortView ? 'index.html?short' : 'index.html' }, 'Brief'),
        button('Copy link', () => this.current && StepLink.copy(this.current), 'link'),
        button('Export or import', () => Dom.dialog('Export or import your answers', Transfer.controls()), 'link'),
      ),
    );
  }

  /** Links to the first unfinished step, or to the next one after `current`. @param {StepSection} [current] */
  nextLink(current) {
    if (shortView)
      return nextParagraph(
        make('a', { className: 'btn', href: 'discuss.html?short' }, 'Next: Take a side in the debate'),
      );
    const link = make('a', { className: 'btn' });
    const index = current ? this.sections.indexOf(current) : -1;
    const others = [...this.sections.slice(index + 1), ...this.sections.slice(0, Math.max(index, 0))];
    Dom.live(() => {
      const next = others.find(section => {
        const step = this.stepOf(section);
        return !step || Status.of(step) !== 'solved' || Status.isClaimDue(step);
      });
      const [here, there] = [current, next].map(section => section && this.stepOf(section));
      const name = `step ${next && this.sections.indexOf(next) + 1}, ${next?.kind}`;
      const target = there && Status.isClaimDue(there) ? `the claim for ${name}` : name;
      link.href = next ? `#${next.anchor}` : 'discuss.html';
      link.textContent = next ? `${current ? 'Next:' : 'Open'} ${target}` : 'All steps solved: discuss the design';
      link.classList.toggle('quiet', Boolean(here && Status.isClaimDue(here)));
    });
    return nextParagraph(link);
  }
}
