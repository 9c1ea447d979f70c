// The essays' live figures, which replay recorded runs. docs/live-figures.md describes them.
import { LiveFigure } from './figure.js';

for (const figure of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll('figure.live')))
  new LiveFigure(figure);
