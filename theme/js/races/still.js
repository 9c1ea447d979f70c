// Illustrates a race's answer with its sequence diagram, in the page, on paper and in the exported book.
import { make } from '../common/make.js';
import { moved } from '../live/svg.js';
import { Diagram, HEADER_HEIGHT, svg } from './diagram.js';
import { Graph } from './graph.js';

/** It fits a phone and a small e-reader. */
const WIDTH = 320;

/** @param {Element} figure */
export function addStill(figure, graph = new Graph(figure)) {
  const win = graph.shortestWin();
  if (!win.length) return;
  const diagram = new Diagram(graph, WIDTH);
  const { body, height } = diagram.body(win);
  const sketch = { body: diagram.header() + moved(0, HEADER_HEIGHT, body), height: HEADER_HEIGHT + height };
  const still = make('div', { className: 'race-still' });
  still.innerHTML = svg(sketch, WIDTH, 'A sequence diagram of the moves listed above');
  still.append(make('p', {}, `A bar marks whoever ${graph.data.legend}.`));
  figure.querySelector('.race-answer > ol')?.after(still);
}
