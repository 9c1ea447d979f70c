// Brings one live figure to life: keeps its drawing, control, prediction and caption in step with its playback.
import { make } from '../common/make.js';
import { drawLegend, drawingOf, readData } from './drawings.js';
import * as markup from './markup.js';
import { Playback } from './playback.js';
import { addStills } from './stills.js';
import { svg } from './svg.js';

export class LiveFigure {
  /** The index of the reader's answer. @type {number | null} */
  #answer = null;
  /** Whether the reader has chosen the position on screen, directly or by answering. */
  #hasChosen = false;
  /** Only changes that the reader caused are announced. */
  #hasActed = false;
  /** While the page prints, the charts belong in the text. */
  #isPrinting = false;
  /** The markup that each box holds, so that an unchanged one isn't redrawn. @type {Map<Element, string>} */
  #drawn = new Map();

  /** @param {HTMLElement} figure */
  constructor(figure) {
    const data = readData(figure);
    this.figure = figure;
    this.data = data;
    this.position = data.opensOn;
    this.drawing = drawingOf(data);
    const text = /** @type {HTMLDetailsElement} */ (figure.querySelector('.live-text'));
    this.charts = [...figure.querySelectorAll('.live-position > .drawing')].map(chart => ({
      chart,
      home: /** @type {Element} */ (chart.previousElementSibling),
    }));
    this.answers = markup.answerButtons(data);
    this.control = markup.control(data, figure.id, this.drawing?.stripTitle ?? '');
    this.transport = markup.transport(data.time);
    this.captions = markup.captions(data);
    this.stageBoxes = this.#staged().map(() => make('div', { className: 'live-stage' }));
    /** Names the selected position, unless a stage's own title does. */
    this.showing = make('p', { className: 'live-showing', hidden: Boolean(this.drawing) && !data.sides.length });
    this.legend = make('div', { className: 'live-legend' });
    this.status = make('p', { className: 'sr', role: 'status' });
    this.playback = new Playback(figure, data.time, () => this.#update());

    if (data.answers.length) figure.querySelector('figcaption')?.append(this.answers.element);
    const stages = make('div', { className: 'live-stages' }, ...this.stageBoxes);
    const parts = [this.transport, this.control, this.captions].map(part => part.element);
    text.before(make('div', { className: 'live-player' }, this.showing, stages, this.legend, ...parts, this.status));
    text.open = false;
    figure.style.setProperty('--sides', String(data.positions[0].runs.length));
    this.#listen();
    // With nothing to predict, a chart has nothing to hold back.
    if (!data.time && !data.answers.length) this.playback.finish();
    this.#update();
  }

  #listen() {
    const { playback, transport } = this;
    for (const type of ['click', 'input'])
      this.figure.addEventListener(type, () => (this.#hasActed = true), { capture: true });
    transport.play.addEventListener('click', () => playback.toggle());
    transport.scrubber?.addEventListener('input', () => playback.seek(Number(transport.scrubber?.value)));
    this.answers.buttons.forEach((button, index) => button.addEventListener('click', () => this.#predict(index)));
    this.control.rows.forEach(({ radio }, index) =>
      radio?.addEventListener('change', () => {
        [this.position, this.#hasChosen] = [index, true];
        if (this.drawing) this.#update();
        else playback.finish();
      }),
    );
    new ResizeObserver(() => this.#update()).observe(this.figure);
    addEventListener('beforeprint', () => {
      this.#isPrinting = true;
      addStills(this.figure);
      for (const { chart, home } of this.charts) home.after(chart);
    });
    addEventListener('afterprint', () => {
      this.#isPrinting = false;
      this.#update();
    });
  }

  /** Shows the run that tests this answer. @param {number} index */
  #predict(index) {
    if (this.#answer !== null) return;
    [this.#answer, this.position, this.#hasChosen] = [index, this.data.answers[index].shows, true];
    this.answers.buttons.forEach((button, other) => {
      button.setAttribute('aria-pressed', String(other === index));
      button.setAttribute('aria-disabled', 'true');
    });
    // The question can be in view while the stage is still below the window.
    this.figure.scrollIntoView({ block: 'nearest' });
    this.playback.finish();
  }

  /** The runs on the stage: the baseline's, if there is one, and then the selected position's. */
  #staged() {
    const { positions, sides } = this.data;
    const shown = [...positions.filter(({ isBaseline }) => isBaseline), positions[this.position]];
    return shown.flatMap(({ label, runs }) => runs.map((run, side) => ({ run, label, title: sides[side] ?? label })));
  }

  #update() {
    const { data, playback } = this;
    // A chart opens on what the reader already knows, so its result is another position.
    if (!this.drawing && !this.#hasChosen)
      this.position = (playback.isOver ? data.answers.find(({ isCorrect }) => isCorrect)?.shows : null) ?? data.opensOn;
    this.figure.classList.toggle('is-over', playback.isOver);
    this.control.rows.forEach(({ radio }, index) => radio && (radio.checked = index === this.position));
    setText(this.showing, `${data.control}: ${data.positions[this.position].label}`);
    this.#updatePictures();
    this.#updateTransport();
    this.#updateCaption();
  }

  #updatePictures() {
    const { data, drawing, stageBoxes } = this;
    if (!drawing) {
      if (this.#isPrinting) return;
      this.charts.forEach(({ chart }, index) => {
        if (chart.parentElement !== stageBoxes[0]) stageBoxes[0].append(chart);
        chart.classList.toggle('is-shown', index === this.position);
      });
      return;
    }
    const { time } = this.playback;
    /** @typedef {{box: Element, draw: (width: number) => Sketch, label?: string}} Picture */
    const pictures = /** @type {Picture[]} */ ([
      { box: this.legend, draw: width => drawLegend(data, drawing, width) },
      ...this.#staged().map(({ run, label, title }, index) => ({
        box: stageBoxes[index],
        draw: (/** @type {number} */ width) => drawing.stage(run, title, time, width),
        label: `Replay: ${[...new Set([label, title])].join(', ')}. The caption describes it.`,
      })),
      ...this.control.rows.flatMap(({ cells }) =>
        cells.map(({ run, strip }) => ({
          box: strip,
          draw: (/** @type {number} */ width) => drawing.strip(run, time, width),
        })),
      ),
    ]);
    // Measuring every box first costs one layout for each frame.
    const widths = pictures.map(({ box }) => box.clientWidth);
    pictures.forEach(({ box, draw, label }, index) => {
      if (!widths[index]) return;
      const picture = svg(draw(widths[index]), widths[index], label);
      if (this.#drawn.get(box) !== picture) box.innerHTML = picture;
      this.#drawn.set(box, picture);
    });
  }

  #updateTransport() {
    const { time, isPlaying, isOver, isStill } = this.playback;
    const { play, scrubber, clock } = this.transport;
    const [start, again] = isStill ? ['Show result', 'Go back'] : ['Play', 'Replay'];
    setText(play, isPlaying ? 'Pause' : isOver ? again : start);
    if (!scrubber) return;
    const reading = `${Math.floor(time)} ${this.drawing?.unit}`;
    setText(clock, reading);
    scrubber.value = String(time);
    scrubber.setAttribute('aria-valuetext', reading);
  }

  #updateCaption() {
    const { answers } = this.data;
    const { isOver } = this.playback;
    const { opening, results } = this.captions;
    const answer = this.#answer === null ? null : answers[this.#answer];
    const correct = answers.findIndex(({ isCorrect }) => isCorrect);
    if (answer && isOver) {
      this.answers.buttons[correct].classList.add('is-correct');
      // The reply belongs to the run that tested the answer, and is shown only with it.
      const reply = answer.isCorrect ? 'You were right. ' : `The answer is “${answers[correct].text}”. `;
      setText(results[answer.shows].verdict, reply);
    }
    const shown = isOver ? results[this.position].element : opening;
    for (const caption of this.captions.element.children) caption.classList.toggle('is-shown', caption === shown);
    if (this.#hasActed) setText(this.status, isOver ? shown.textContent : '');
  }
}

/** Leaves equal text alone, or a screen reader would announce it again. @param {Element} element @param {string} words */
function setText(element, words) {
  if (element.textContent !== words) element.textContent = words;
}
