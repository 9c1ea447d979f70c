// Replaces the Slides page's menu with the view that its URL asks for. See docs/slides.md.
/** @import { Driver, Manifest } from './types.js' */
import { late } from '../common/late.js';
import { make } from '../common/make.js';
import { LocalDriver } from './local-driver.js';
import { showPrintable } from './print.js';
import { showProjector } from './projector.js';
import { offerToResume, rememberPlace } from './resume.js';
import { Session } from './session.js';
import { SpeakerView } from './speaker.js';

const query = new URLSearchParams(location.search);
/** @type {Driver | undefined} */
const liveDriver = Reflect.get(window, 'deckDriver');

/** Text is fitted by measuring it, so the fonts must be ready first. */
function loadAssets() {
  const fonts = [...document.fonts].filter(font => font.family.includes('Workbook'));
  return Promise.allSettled([
    late.script(document.documentElement.dataset.highlight ?? ''),
    ...fonts.map(font => font.load()),
  ]);
}

/** @param {HTMLElement} data */
async function start(data) {
  /** @type {Manifest} */
  const manifest = JSON.parse(data.textContent);
  const show = manifest.shows.find(({ name }) => name === query.get('deck'));
  if (!show && !liveDriver) {
    data.parentElement?.prepend(
      make(
        'p',
        { className: 'deck-problem', role: 'alert' },
        'This link names slides that are not in this book. Choose from the lists below.',
      ),
    );
    return;
  }
  const view = ['projector', 'print'].find(name => name === query.get('view')) ?? 'speaker';
  document.title = view === 'print' && show ? show.title : `Slides: ${view} view`;
  const root = make(
    'main',
    { className: `deck deck-${view}` },
    make('h1', { className: view === 'print' ? '' : 'sr' }, document.title),
  );
  document.body.replaceChildren(root);
  await loadAssets();
  if (view === 'print') return showPrintable(root, manifest, show ?? manifest.shows[0], query.has('all'));
  const isLive = Boolean(liveDriver);
  // A room remembers its own place.
  const isResumable = show && !isLive && view === 'speaker';
  if (isResumable) await offerToResume(root, manifest, show);
  const session = new Session(manifest, liveDriver ?? new LocalDriver(manifest));
  if (isResumable) session.driver.subscribe(rememberPlace);
  return view === 'projector' ? showProjector(root, session, isLive) : new SpeakerView(root, session, isLive);
}

const data = document.getElementById('deck-manifest');
// Wait for the book's other scripts, which expect the ordinary page.
if (data && (liveDriver || query.has('deck'))) addEventListener('DOMContentLoaded', () => start(data));
