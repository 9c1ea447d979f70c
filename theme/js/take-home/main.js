// Browsers store work by address, and the room's address stops working after the class. The room's copy of the book
// therefore downloads the reader's answers at each milestone. A page can't tell whether the browser blocked a download,
// so there is always a button too.
import * as Designs from '../answers/designs.js';
import * as AnswerExport from '../answers/export.js';
import * as Records from '../answers/records.js';
import { exportZip } from '../answers/transfer.js';
import { button, make } from '../common/make.js';
import { store } from '../common/store.js';
import { isProjected } from '../essay/play-only.js';
import { isMilestone } from './milestones.js';

/** One action can be two milestones, such as a commit that also passes. */
const SETTLE_MS = 200;
const REMINDER =
  'This copy of the book closes with the class, so your work is downloaded after each pass, commit, vote or win.';
const savedMessage = () =>
  `Your work up to ${new Date().toLocaleTimeString('en-GB', { timeStyle: 'short' })} is in the newest “my-answers” file ` +
  'in your downloads. To continue after class, open any Exercise page of the book and press “Import a file”. ' +
  (store.keys().some(Records.isScratchKey)
    ? 'The file has no scratch copies: to keep one, press “Download” above its editor. '
    : '') +
  'No file?';

function setUp() {
  const { page = '' } = document.documentElement.dataset;
  const opened = Records.timestamp();
  const status = make('span', { role: 'status' }, REMINDER);
  const action = button('Download your work', save, 'link');
  const close = Object.assign(button('OK', dismiss, 'link'), { hidden: true });
  const notice = make(
    'section',
    { className: 'storage-notice take-home', 'aria-label': 'Take your work home' },
    make('p', {}, status, ' ', action, ' ', close),
  );
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let timer;

  /** A result stays in view until it is dismissed. @param {string} message */
  function say(message) {
    status.textContent = message;
    close.hidden = message === REMINDER;
    notice.classList.toggle('has-result', !close.hidden);
  }

  function dismiss() {
    say(REMINDER);
    document.querySelector('main')?.focus({ preventScroll: true });
  }

  async function save() {
    clearTimeout(timer);
    try {
      await exportZip();
      say(savedMessage());
    } catch (error) {
      // The usual advice is to reload, which would close the only page that can still export.
      const [cause] = /** @type {Error} */ (error).message.split(/\.(?: |$)/);
      say(`Could not download your work: ${cause}. Keep this page open, and try again.`);
    }
  }

  /** Also loads what an export needs, so that this page can still make one after the room stops. */
  function show() {
    if (!notice.isConnected) document.querySelector('main')?.prepend(notice);
    void AnswerExport.prepare();
  }

  store.onWrite(write => {
    if (!store.isWork(write.key) || write.newValue === null) return;
    if (write.oldValue === null) show();
    if (!isMilestone(write, opened)) return;
    clearTimeout(timer);
    timer = setTimeout(save, SETTLE_MS);
  });
  addEventListener('storage', ({ key, oldValue }) => key && store.isWork(key) && oldValue === null && show());

  const design = /^designs\/(\d\d)-[^/]+\/(?:evaluate|discuss|exercise)\./.exec(page)?.[1];
  const exercise = design ?? (/^(drills\/\d|reviews\/\d|reality\/r\d)/.test(page) ? Designs.DRILLS : undefined);
  if (exercise || store.hasWork()) show();
  // The room may stop before the reader starts this page's exercise. A failure here is reported by the export.
  if (exercise) Designs.load(exercise).catch(() => {});
}

const isForClass = isProjected() || document.getElementById('deck-manifest');
if ('room' in document.documentElement.dataset && !isForClass) setUp();
