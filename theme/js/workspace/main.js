// Turns an exercise page into an overview and one workspace per step. A URL fragment inside a step shows that step
// alone, and any other shows the overview. A short version has only its one step, and any real libraries.
//
// A step starts with an `h3` and the `.step-facts` that `{{step NN.KIND}}` writes. Everything else comes from
// assets/exercises/NN.js, so a new design needs no page code. The editor loads when a step opens, and the WebAssembly
// module when the editor gets the focus.
import * as Designs from '../answers/designs.js';
import * as Downloads from '../answers/downloads.js';
import { PageError } from '../answers/downloads.js';
import * as AnswerExport from '../answers/export.js';
import * as StorageNotices from '../answers/notices.js';
import * as Records from '../answers/records.js';
import * as Transfer from '../answers/transfer.js';
import { button, make } from '../common/make.js';
import { store } from '../common/store.js';
import * as Libraries from '../libraries/main.js';
import { shortView } from '../short-version/view.js';
import { hasPredicted } from '../worksheets/gates.js';
import * as Dom from './dom.js';
import { revealWhenSolved } from './hidden-task.js';
import { StepNavigation } from './navigation.js';
import * as Predict from './predict.js';
import { CodingStep } from './step.js';

function setUp() {
  const html = document.documentElement;
  const stepFacts = [.../** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll('h3 + .step-facts'))];
  const title = document.querySelector('h1');
  if (!stepFacts.length || !title || html.classList.contains('print-page')) return;

  /** The elements from `first` to the end of its step's task. @param {Element} first @returns {Element[]} */
  function taskElements(first) {
    const next = first.nextElementSibling;
    return next?.matches(':not(h2, h3, nav, .libraries, .sources, .as-of)') ? [first, ...taskElements(next)] : [first];
  }

  /** @param {HTMLElement} facts @returns {StepSection} */
  function wrap(facts) {
    const { step: kind = '', design = '' } = facts.dataset;
    const heading = /** @type {HTMLElement} */ (facts.previousElementSibling);
    const element = make('section', {
      className: 'workspace',
      id: `workspace-${kind}`,
      'aria-labelledby': heading.id,
      tabIndex: -1,
      'data-step': `${design}/${kind}`,
    });
    heading.before(element);
    const task = make('div', { className: 'workspace-task' }, ...taskElements(facts).slice(1), facts);
    const panes = make(
      'div',
      { className: 'workspace-panes' },
      make('div', { className: 'workspace-waiting', tabIndex: 0 }, task),
      make('div', { className: 'workspace-waiting' }),
    );
    element.append(heading, panes);
    return { design, kind, anchor: heading.id, title: Dom.capitalise(kind), element, panes, task };
  }

  async function loadSteps() {
    if (navigation.steps.length) return;
    navigation.steps = (await Designs.load(stepFacts[0].dataset.design ?? '')).steps;
    Records.notify();
  }

  /** @param {StepSection} section */
  async function mount(section) {
    if (mounted.has(section)) return;
    mounted.add(section);
    const placeholder = section.panes.lastElementChild;
    placeholder?.replaceChildren(Dom.progress('Downloading the editor…').element);
    try {
      await Promise.all([loadSteps(), Downloads.script('vendor/codemirror.js', 'The editor', () => dsr.codemirror)]);
      const step = navigation.stepOf(section);
      if (!step) throw new PageError('outdated', 'The book has been updated. Reload the page.');
      if (step.kind === 'predict') {
        Predict.mount(section, step, navigation.nextLink(section));
      } else {
        const codingStep = new CodingStep(section, step, navigation.nextLink(section));
        codingSteps.set(section, codingStep);
        codingStep.mount();
        codingStep.setOpen(section === navigation.current);
        if (shortView && hasPredicted(section.design)) codingStep.showFirstResult();
      }
      document.dispatchEvent(new Event('dsr:table'));
      void AnswerExport.prepare();
    } catch (error) {
      mounted.delete(section);
      placeholder?.replaceChildren(
        make('p', { role: 'alert' }, PageError.from(error).message),
        button('Try again', () => mount(section)),
      );
    }
  }

  /** A workspace needs the sidebar's width. This doesn't change the reader's setting. @param {boolean} inStep */
  function setLayout(inStep) {
    if (inStep === html.classList.contains('in-step')) return;
    html.classList.toggle('in-step', inStep);
    // The step bar stands in for these headings, which remain for screen readers.
    for (const link of document.querySelectorAll('main a.header')) link.setAttribute('tabindex', inStep ? '-1' : '0');
    const isOpen = !inStep && matchMedia('(min-width: 68rem)').matches && store.get('dsr.contents') !== 'closed';
    html.classList.toggle('contents-open', isOpen);
    document.getElementById('contents-toggle')?.setAttribute('aria-expanded', String(isOpen));
  }

  function route() {
    const target = document.getElementById(location.hash.slice(1).replace(/^(workspace-\w+)-claim$/, '$1'));
    const onlyStep = target?.closest('.libraries, .libraries ~ .sources') ? undefined : shortView?.step;
    const current = sections.find(({ kind, element }) => (onlyStep ? kind === onlyStep : element.contains(target)));
    navigation.current = current;
    setLayout(Boolean(current));
    for (const section of sections) section.element.classList.toggle('current', section === current);
    for (const [section, codingStep] of codingSteps) codingStep.setOpen(section === current);
    for (const link of /** @type {NodeListOf<HTMLAnchorElement>} */ (bar.querySelectorAll('.step-links a'))) {
      link.setAttribute('aria-current', link.hash === `#${current?.anchor}` ? 'step' : 'false');
    }
    document.title = current ? `${current.title} · ${pageTitle}` : pageTitle;
    if (current) {
      scrollTo(0, 0);
      current.task.parentElement?.scrollTo(0, 0);
      current.element.focus({ preventScroll: true });
      void mount(current);
    } else {
      target?.scrollIntoView();
    }
  }

  const pageTitle = document.title;
  const sections = stepFacts.map(wrap);
  for (const section of sections) revealWhenSolved(section, sections);
  /** @type {Set<StepSection>} */
  const mounted = new Set();
  /** @type {Map<StepSection, CodingStep>} */
  const codingSteps = new Map();
  const navigation = new StepNavigation(sections);
  const bar = navigation.bar(title);
  sections[0].element.before(navigation.overview(), bar);
  document.querySelector('main h2')?.before(navigation.shortcuts());
  document.getElementById('before-you-start')?.before(navigation.nextLink());
  document.querySelector('.workspace-transfer')?.append(Transfer.controls());
  title.after(...StorageNotices.create());
  Libraries.enhance(shortView ? navigation.nextLink() : '');
  addEventListener('hashchange', route);
  route();
  // Opening a step tries again and reports any failure.
  loadSteps().catch(() => {});
}

setUp();
