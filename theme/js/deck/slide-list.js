// The speaker's list of slides, for skipping, jumping and changing the show.
/** @import { Session } from './session.js' */
/** @import { Position, Show } from './types.js' */
import { button, make } from '../common/make.js';
import { positionsOf } from './position.js';
import { dueAt } from './timing.js';

/** @param {string} title @param {HTMLElement} contents @returns {HTMLDialogElement} */
export function makeDialog(title, contents) {
  const heading = make(
    'div',
    { className: 'speaker-row' },
    make('h2', {}, title),
    button('Close', () => dialog.close()),
  );
  /** @type {HTMLDialogElement} */
  const dialog = make('dialog', { className: 'speaker-dialog', 'aria-label': title }, heading, contents);
  return dialog;
}

export class SlideList {
  contents = make('div');
  sections = make('div', { className: 'speaker-list' });
  dialog = makeDialog('Slides', this.contents);

  /** @param {Session} session @param {() => void} startAgain */
  constructor(session, startAgain) {
    const { manifest } = session;
    this.session = session;
    this.chooser = make(
      'select',
      { onchange: () => this.list(manifest.shows[this.chooser.selectedIndex]) },
      ...manifest.shows.map(({ name, title }) => make('option', { value: name }, title)),
    );
    const reset = button('Start again', () => {
      this.dialog.close();
      startAgain();
    });
    this.contents.append(
      make('div', { className: 'speaker-row' }, make('label', {}, 'Agenda or session ', this.chooser), reset),
      this.sections,
    );
  }

  open() {
    const { show } = this.session.position;
    this.chooser.value = show.name;
    this.list(show);
    this.dialog.showModal();
    /** @type {HTMLElement} */ (this.sections.querySelector('[aria-current]')).focus();
  }

  /** @param {() => unknown} command */
  choose(command) {
    this.dialog.close();
    this.session.attempt(command);
  }

  /** @param {Show} show */
  list(show) {
    const rows = positionsOf(this.session.manifest, show).map(position => this.row(position));
    const sections = show.sections.map(({ title, first }, i) => {
      const own = rows.slice(first, show.sections[i + 1]?.first);
      const open = show.sections.length === 1 || own.some(row => row.hasAttribute('aria-current'));
      return make('details', { open }, make('summary', {}, `${dueAt(show, first)} · ${title}`), ...own);
    });
    this.sections.replaceChildren(...sections);
  }

  /** @param {Position} position */
  row({ show, index, slide }) {
    const row = button('', () => this.choose(() => this.session.go(show.name, slide.id)), '');
    row.append(
      make('small', {}, slide.optional ? 'Optional' : dueAt(show, index)),
      make('small', { innerHTML: slide.kicker }),
      make('span', {}, slide.title),
    );
    if (slide.id === this.session.state.slide) row.setAttribute('aria-current', 'step');
    return row;
  }
}
