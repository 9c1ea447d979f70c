// The cover, the licence page and the table of contents, in XHTML.
import { anchor } from './page/links.js';

/** @typedef {import('./main.mjs').Edition} Edition */

export const LICENCE = 'Text and figures: CC BY 4.0. Code: MIT or Apache-2.0, at your option.';

export const escape = (/** @type {string} */ text) =>
  text.replace(/[&<>"]/g, character => `&#${character.charCodeAt(0)};`);

/** The shapes that stand for the three axes throughout the book. */
const AXES = [
  ['cost', 'Cost', 'M3 14h14M3 10h14M3 6h14'],
  ['performance', 'Performance', 'M2 17C8 17 7 4 10 4s2 11 8 12'],
  ['failure', 'Behaviour under failure', 'M2 10h5l2-5 2 10 2-5h2M17 10h1'],
];

const release = (/** @type {Edition} */ { version, only }) =>
  `Release ${escape(version)}${only.length ? ', selected chapters' : ''}`;

/** @param {Edition} edition */
export const cover = edition => `<section class="cover">
  <p class="cover-title">${escape(edition.title)}</p>
  <p class="cover-description">${escape(edition.description)}</p>
  <ul>${AXES.map(([axis, name, shape]) => `<li class="${axis}"><svg viewBox="0 0 20 20" aria-hidden="true"><path d="${shape}"/></svg>${name}</li>`).join('')}</ul>
  <p class="cover-release">${release(edition)}<br/>${LICENCE}</p>
</section>`;

/** @param {Edition} edition */
export function titlePage(edition) {
  const { title, authors, siteUrl } = edition;
  const website = siteUrl
    ? `The web edition is at <a href="${escape(siteUrl)}">${escape(siteUrl)}</a>.`
    : 'To open the web edition, run <code>dsr read</code> in a workbook folder, or <code>cargo book</code> in a clone of the repository.';
  return `<section class="chapter" id="about">
  <h1>${escape(title)}</h1>
  <p class="promise">${release(edition)}</p>
  <h2>About this edition</h2>
  <p>This is a static edition of an interactive workbook. ${website} It has the live labs, the calculators, the exercise checker and the material for instructors.</p>
  <ul>
    <li><b>Worksheets</b> are forms. Fill them in on paper or in a PDF reader, or write your answers in a notebook. Where the text says to <i>commit</i> a worksheet, finish it and leave your answers unchanged from then on.</li>
    <li><b>Labs</b> show one run of the simulator with the default settings, and <b>calculators</b> show one worked example.</li>
    <li><b>Exercises</b> come with their starter code. Hints and solutions are in the web edition and in <code>cargo learn</code>.</li>
    <li><b>Nothing is locked.</b> Lab results, essays and debriefs start on a new page, with a warning. Make your predictions before you read them.</li>
  </ul>
  <h2>Licence</h2>
  <p>By ${escape(authors.join(', ').replace(/^The /, 'the '))}. The text and figures are licensed under <a href="https://creativecommons.org/licenses/by/4.0/">Creative Commons Attribution 4.0 International</a> (CC BY 4.0). The code is licensed under the <a href="https://opensource.org/license/mit">MIT licence</a> or the <a href="https://www.apache.org/licenses/LICENSE-2.0">Apache License 2.0</a>, at your option.</p>
</section>`;
}

/** The id that a contents entry leads to. A part leads to its first page. @param {import('./contents.mjs').Entry} entry @returns {string} */
export const targetOf = ({ path, children }) => (path ? anchor(path) : targetOf(children[0]));

/** @param {import('./contents.mjs').Entry[]} entries @returns {string} */
export const contentsList = entries =>
  `<ol>${entries
    .map(
      entry =>
        `<li class="${entry.path ? 'page' : 'part'}"><a href="#${targetOf(entry)}">${escape(entry.title)}</a>${entry.children.length ? contentsList(entry.children) : ''}</li>`,
    )
    .join('\n')}</ol>`;
