// Plays the run that `cargo learn replay` embeds in its page.
import { createPlayer, recorded } from '../player/player.js';

/** @param {string} id */
const element = id => /** @type {HTMLElement} */ (document.getElementById(id));
const [sides, names, marked] = JSON.parse(element('run').textContent);
const player = createPlayer(recorded(sides), names);
element('watch').append(player.el);
player.begin(marked ?? [], sides[0].from);
