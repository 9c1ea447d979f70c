// The projector view. It follows the room or the speaker's window, and can also run on its own.
/** @import { Session } from './session.js' */
import { button, make } from '../common/make.js';
import { listenForKeys, toggleFullScreen } from './keys.js';
import { SlideScreen } from './screen.js';
import { listen, send } from './windows.js';

/** How often the projector announces itself, so that a reloaded speaker view finds it again. */
const HELLO_MS = 1000;

/** @param {HTMLElement} root @param {Session} session @param {boolean} isLive */
export function showProjector(root, session, isLive) {
  const screen = new SlideScreen(session.manifest);
  const problem = make('p', { className: 'deck-problem', role: 'status' });
  root.append(screen.element, problem, button('Full screen', toggleFullScreen, 'btn deck-full-screen'));
  session.watch(
    () => {
      screen.show(session.position, session.state.room, session.labChanges);
      problem.textContent = session.state.problem ?? '';
    },
    () => session.clock && screen.showTime(session.clock.left),
  );
  session.driver.subscribe(state => session.receive(state));

  listen(
    source => source === window.opener,
    ({ state, slide, labChanges = null }) => {
      if (state && !isLive) session.receive(state);
      if (slide === session.state.slide) session.changeLab(labChanges);
    },
  );
  listenForKeys(action => {
    if (window.opener && !window.opener.closed) send(window.opener, { action });
    else if (!isLive) {
      // This window's own driver has not followed the speaker's.
      session.driver.go(session.position.show.name, session.position.slide.id);
      session.act(action);
    }
  });
  const hello = () => window.opener && send(window.opener, {});
  hello();
  setInterval(hello, HELLO_MS);
}
