// Makes a vertical swipe that starts on a slider only scroll. Chromium moves the thumb as soon as a finger lands,
// whatever `touch-action` says, so that move is held back until the gesture turns out to be a tap or a sideways drag.

/** How far a finger moves, in pixels, before its direction counts. */
const SLOP = 8;
const BEFORE_THE_SLIDER = { capture: true, passive: true };

/**
 * The current touch on a slider, unless it has become a drag.
 * @type {{slider: HTMLInputElement, start: Touch, before: string, held?: string, isScroll?: boolean} | undefined}
 */
let gesture;

/** @param {TouchEvent} event */
function begin({ target, changedTouches }) {
  const isSlider = target instanceof HTMLInputElement && target.type === 'range';
  gesture = isSlider ? { slider: target, start: changedTouches[0], before: target.value } : undefined;
}

/** @param {Event} event */
function holdBack(event) {
  if (gesture?.slider !== event.target) return;
  event.stopImmediatePropagation();
  gesture.held = gesture.slider.value;
  gesture.slider.value = gesture.before;
}

/** @param {TouchEvent} event */
function classify({ changedTouches: [touch] }) {
  if (!gesture || gesture.isScroll) return;
  // Client coordinates barely change while a zoomed-in page pans.
  const across = Math.abs(touch.screenX - gesture.start.screenX);
  const down = Math.abs(touch.screenY - gesture.start.screenY);
  if (Math.max(across, down) < SLOP) return;
  if (across > down) gesture = undefined;
  else gesture.isScroll = true;
}

function finish() {
  if (!gesture) return;
  const { slider, held, isScroll } = gesture;
  gesture = undefined;
  if (isScroll || held === undefined) return;
  slider.value = held;
  for (const type of ['input', 'change']) slider.dispatchEvent(new Event(type, { bubbles: true }));
}

addEventListener('touchstart', begin, BEFORE_THE_SLIDER);
addEventListener('input', holdBack, BEFORE_THE_SLIDER);
addEventListener('touchmove', classify, BEFORE_THE_SLIDER);
addEventListener('touchend', finish, BEFORE_THE_SLIDER);
addEventListener('touchcancel', () => (gesture = undefined), BEFORE_THE_SLIDER);
