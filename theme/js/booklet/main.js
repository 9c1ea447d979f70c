// Replaces the Booklets page's menu with the booklet that its URL names. See docs/slides.md.
import { button, make } from '../common/make.js';

/** @typedef {{ header: string, html: string, paper: boolean }} Part */
/** @typedef {{ name: string, title: string, laptops: boolean, contents: string[] }} Booklet */

const query = new URLSearchParams(location.search);

/** @param {Part} part */
function drawPart({ header, html, paper }) {
  const section = make('section', { className: 'booklet-part' }, make('p', { className: 'kicker' }, header));
  section.classList.toggle('booklet-starter', paper);
  section.insertAdjacentHTML('beforeend', html);
  return section;
}

/** @param {Booklet} booklet */
function drawTools({ title, laptops }) {
  const paper = make('input', { type: 'checkbox', id: 'with-starters', checked: !laptops || query.has('paper') });
  return make(
    'div',
    { className: 'booklet-tools' },
    make('h1', {}, title),
    make('p', {}, 'Print on A4, double-sided, and staple one corner, so that people see one page at a time.'),
    make('label', {}, paper, ' Include the starter code, for a class without laptops'),
    make(
      'p',
      { className: 'cta' },
      button('Print', () => print(), 'btn'),
      make('a', { className: 'btn quiet', href: location.pathname }, 'All booklets'),
    ),
  );
}

/** @param {HTMLElement} data */
function start(data) {
  /** @type {{ booklets: Booklet[], parts: Record<string, Part[]> }} */
  const { booklets, parts } = JSON.parse(data.textContent);
  const booklet = booklets.find(({ name }) => name === query.get('deck'));
  if (!booklet) {
    const message = 'This link names a booklet that is not in this book. Choose from the lists below.';
    data.parentElement?.prepend(make('p', { role: 'alert' }, make('b', {}, message)));
    return;
  }
  document.title = `Booklet: ${booklet.title}`;
  const sections = booklet.contents.flatMap(id => parts[id]).map(drawPart);
  document.body.replaceChildren(make('main', { className: 'booklet' }, drawTools(booklet), ...sections));
}

const data = document.getElementById('booklets');
// Wait for the book's other scripts, which expect the ordinary page.
if (data && query.has('deck')) addEventListener('DOMContentLoaded', () => start(data));
