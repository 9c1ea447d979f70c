// @ts-nocheck
// A room: one prompt at a time on the wall, with a clock, and the facilitator's notes in a second window that keeps step.
// docs/page-markup.md describes the prompts that this script finds in the page, and what the two windows say to each other.
import { make } from './common/make.js';
import { keyLine, wall } from './common/wall.js';
import * as DebateSlides from './discuss/slides.js';

(() => {
  const html = document.documentElement;
  if (html.classList.contains('print-page')) return;
  const SCHEMA = 1;
  const MINUTE = 60;

  const button = (word, onclick, props = {}) => make('button', { type: 'button', className: 'btn quiet', onclick, ...props }, word);

  // The windows speak to their own origin only. From disk a page's origin is opaque, "null", and cannot be addressed.
  const send = (to, message) => to.postMessage({ dsr: 'room', schema: SCHEMA, ...message }, self.origin === 'null' ? '*' : self.origin);
  const hear = (design, heard) => addEventListener('message', event => {
    const said = event.data;
    if (event.origin === self.origin && said !== null && typeof said === 'object' && said.dsr === 'room' && said.schema === SCHEMA && said.design === design) heard(said, event.source);
  });

  // ---------------------------------------------------------------------------------------------------------------- the clock

  // Counts down from a number of seconds; `changed` hears of each new second and each new state.
  class Clock {
    constructor(seconds, changed) {
      this.full = seconds;
      this.changed = changed;
      [this.left, this.since, this.over, this.shown] = [seconds * 1000, null, false, seconds];
    }

    // Seconds left, counted from the time that has passed: a page in the background is woken rarely.
    get seconds() {
      const passed = this.since === null ? 0 : performance.now() - this.since;
      return Math.max(0, Math.ceil((this.left - passed) / 1000));
    }

    get state() {
      return this.over ? 'over' : this.since !== null ? 'running' : this.left < this.full * 1000 ? 'paused' : 'ready';
    }

    // Another length: the clock stands at it, and waits.
    begin(seconds) {
      this.full = seconds;
      this.reset();
    }

    get text() {
      return `${Math.floor(this.shown / MINUTE)}:${String(this.shown % MINUTE).padStart(2, '0')}`;
    }

    set(left, running) {
      clearInterval(this.beat);
      this.left = left;
      this.over = false;
      this.since = running ? performance.now() : null;
      if (running) this.beat = setInterval(() => this.tick(), 200);
      this.shown = this.seconds;
      this.changed();
    }

    tick() {
      const [before, now] = [this.shown, this.seconds];
      if (now === before) return;
      this.shown = now;
      if (now === 0) {
        clearInterval(this.beat);
        [this.left, this.since, this.over] = [0, null, true];
      }
      this.changed(now === 0 ? 'Time is up.' : before > MINUTE && now <= MINUTE ? 'One minute left.' : '');
    }

    remaining() {
      return this.since === null ? this.left : Math.max(0, this.left - (performance.now() - this.since));
    }

    toggle() {
      if (this.over) this.set(this.full * 1000, true);
      else this.set(this.remaining(), this.since === null);
    }

    reset() {
      this.set(this.full * 1000, false);
    }

    // A minute given when the time is up goes on at once.
    more() {
      this.set(this.remaining() + MINUTE * 1000, this.over || this.since !== null);
    }
  }

  // What the clock can count, as the page says it: a prompt, a report, all of the block. `say` is for the buttons.
  const inWords = seconds => (seconds % MINUTE ? `${seconds} s` : `${seconds / MINUTE} min`);
  const lengthsOf = room => [['prompt', 'Prompt'], ['report', 'Report'], ['all', 'Total'], ['debate', 'Debate']]
    .map(([what, word]) => ({ what, seconds: Number(room?.dataset[what]), word }))
    .filter(({ seconds }) => seconds > 0)
    .map(length => ({ ...length, say: `${length.word} ${inWords(length.seconds)}` }));
  const lengthButtons = (lengths, choose) => make('span', { className: 'lengths', role: 'group', 'aria-label': 'Timer duration' },
    ...lengths.map(length => Object.assign(button(length.say, () => choose(length)), { value: length.what })));
  const showLength = (group, what) => group.querySelectorAll('button').forEach(b => b.setAttribute('aria-pressed', b.value === what));

  const STATES = { ready: 'ready', running: 'running', paused: 'paused', over: 'Time is up' };
  const startWord = state => (state === 'running' ? 'Pause' : 'Start');
  const showClock = (el, { text, state }) => {
    el.replaceChildren(make('span', { className: 'state' }, STATES[state]), ' ', make('span', { className: 'digits' }, text));
    el.dataset.state = state;
  };

  // ----------------------------------------------------------------------------------------------------------------- the wall

  const KEYS = [['→ or Page Down', 'next'], ['← or Page Up', 'previous'], ['S', 'start or pause'], ['R', 'reset'], ['+', 'add a minute'], ['N', 'notes'], ['Esc', 'close']];

  function prompts(sections, room) {
    const listed = sections.map(section => ({
      section,
      number: section.querySelector('.prompt-number').textContent,
      title: section.querySelector('h2, h3').textContent,
    }));
    let all = listed;
    const link = room?.querySelector('.room-notes');
    const design = room?.dataset.design;
    let at = 0;
    let notes = null;

    const number = make('p', { className: 'wall-number', id: 'wall-number' });
    const face = make('p', { className: 'wall-clock', role: 'timer' });
    const text = make('div', { className: 'wall-text' });
    const area = make('div', { className: 'wall-area' }, text);
    const message = make('p', { className: 'wall-message', role: 'status', hidden: true });
    const said = make('p', { className: 'sr', role: 'status' });
    const previous = button('Previous', () => go(-1));
    const next = button('Next', () => go(1));
    const start = button('Start', () => clock.toggle(), { className: 'btn' });
    const lengths = lengthsOf(room);
    let length = lengths[0];
    const choose = chosen => {
      length = chosen;
      clock.begin(chosen.seconds);
    };
    const choice = lengthButtons(lengths, choose);
    const tools = make('p', { className: 'wall-tools' }, previous, next, start,
      button('Reset', () => clock.reset()), button('+1 min', () => clock.more()), ...(lengths.length > 1 ? [choice] : []),
      ...(link ? [button('Open notes in a second window', () => openNotes())] : []), button('Close', () => dialog.close()));
    const keys = keyLine(KEYS.filter(([key]) => link || key !== 'N'));
    const stage = make('div', { className: 'wall-stage' }, make('div', { className: 'wall-head' }, number, face), area, message, tools, keys, said);

    const clock = new Clock(length?.seconds ?? 5 * MINUTE, tell);

    function state() {
      const name = prompt => (prompt ? { number: prompt.number, title: prompt.title } : null);
      const open = dialog.open;
      return { say: 'state', design, now: open ? name(all[at]) : null, next: name(all[open ? at + 1 : at]), first: at === 0, clock: { text: clock.text, state: clock.state }, lengths: lengths.map(({ what, say }) => ({ what, say })), length: length?.what };
    }

    // To the room, to who listens to a screen reader, and to the notes.
    function tell(what = '') {
      showClock(face, clock);
      start.textContent = startWord(clock.state);
      showLength(choice, length?.what);
      if (what) said.textContent = what;
      if (notes && !notes.closed) send(notes, state());
    }

    // The prompt as it stands in the page, without what can be followed or pressed, and without its names.
    function copy({ section, title }) {
      const whole = section.cloneNode(true);
      whole.querySelectorAll('.prompt-number, .prompt-tools, .spoiler').forEach(el => el.remove());
      whole.querySelectorAll('a').forEach(a => a.replaceWith(...a.childNodes));
      whole.querySelectorAll('[id]').forEach(el => el.removeAttribute('id'));
      whole.querySelector('h2, h3').replaceWith(make('h2', { id: 'wall-title' }, title));
      return whole.childNodes;
    }

    function show() {
      number.textContent = all[at].number;
      text.replaceChildren(...copy(all[at]));
      previous.setAttribute('aria-disabled', at === 0);
      next.setAttribute('aria-disabled', at === all.length - 1);
      area.scrollTop = 0;
      fit();
      tell();
    }

    // The largest type in which the whole prompt stands on the wall; in a tiny window it scrolls instead.
    function fit() {
      if (!dialog.open) return;
      const fits = size => {
        text.style.fontSize = `${size}px`;
        return area.scrollHeight <= area.clientHeight && area.scrollWidth <= area.clientWidth;
      };
      let [low, high] = [15, Math.max(16, Math.min(area.clientHeight / 4, area.clientWidth / 12))];
      while (high - low > 0.5) {
        const size = (low + high) / 2;
        if (fits(size)) low = size; else high = size;
      }
      if (fits(low)) ['tabindex', 'role', 'aria-label'].forEach(name => area.removeAttribute(name));
      else Object.entries({ tabindex: 0, role: 'region', 'aria-label': 'Discussion prompt' }).forEach(([name, value]) => area.setAttribute(name, value));
    }

    function open(i) {
      at = i;
      dialog.show(start);
      show();
    }

    function go(step) {
      const to = at + step;
      if (to < 0 || to >= all.length) return;
      open(to);
      said.textContent = `${all[at].number}: ${all[at].title}`;
    }

    const actions = { next: () => (dialog.open ? go(1) : open(at)), previous: () => go(-1), toggle: () => clock.toggle(), reset: () => clock.reset(), more: () => clock.more(), ...Object.fromEntries(lengths.map(one => [one.what, () => choose(one)])) };

    // Leaving the full screen closes the wall, unless the browser left it for the second window.
    let opening = false;
    const pressed = { ArrowRight: () => go(1), PageDown: () => go(1), ArrowLeft: () => go(-1), PageUp: () => go(-1), s: actions.toggle, r: actions.reset, '+': actions.more, '=': actions.more, n: openNotes };
    const dialog = wall(stage, { 'aria-labelledby': 'wall-number wall-title' }, pressed, () => {
      message.hidden = true;
      tell();
    }, () => opening);
    new ResizeObserver(fit).observe(area);
    document.fonts.ready.then(fit);

    const blocked = room && make('p', { className: 'room-blocked', role: 'status', hidden: true });
    function openNotes() {
      if (!link) return;
      if (notes && !notes.closed) return notes.focus();
      opening = true;
      setTimeout(() => { opening = false; }, 1500);
      const name = `dsr-notes-${design}`;
      notes = window.open(link.href, name, 'popup,width=900,height=900');
      const place = dialog.open ? message : blocked;
      place.hidden = notes !== null;
      if (!notes) place.replaceChildren('The browser blocked the second window. ', make('a', { href: link.href, target: name }, 'Open the notes'), ' yourself, or allow pop-ups for this page.');
      // The message takes space from the prompt, and the resize observer would not refit it until the next frame.
      fit();
    }

    function present(slides, i, timer) {
      if (slides !== all && timer) choose(timer);
      all = slides;
      open(i);
    }
    const debate = document.querySelector('.debate');
    if (debate) {
      const { slides } = DebateSlides.of(debate);
      debate.append(make('p', { className: 'prompt-tools' }, button('Present the debate', () => present(slides, 0, lengths.find(({ what }) => what === 'debate')))));
    }
    for (const [i, { section, title }] of listed.entries()) {
      section.append(make('p', { className: 'prompt-tools' }, button('', () => present(listed, i, lengths[0]))));
      section.lastChild.firstChild.append('Present', make('span', { className: 'sr' }, `: ${title}`));
    }
    if (link) room.after(make('p', { className: 'prompt-tools' }, button('Open notes in a second window', openNotes)), blocked);

    hear(design, (heard, from) => {
      // The notes speak first: so they are found again after this page was loaded anew.
      notes = from;
      message.hidden = true;
      if (blocked) blocked.hidden = true;
      clock.tick();
      if (heard.say === 'do' && Object.hasOwn(actions, heard.what)) actions[heard.what]();
      else send(notes, state());
    });
    tell();
  }

  // ---------------------------------------------------------------------------------------------------------------- the notes

  const PATIENCE = 3000;

  // The bar above a facilitator's notes, in the window that a discuss page opened.
  function notes(design) {
    const now = make('p', { className: 'bar-now' });
    const then = make('p', { className: 'bar-next' });
    const face = make('p', { className: 'wall-clock', role: 'timer' });
    // A button that would do nothing stays where it is, says so, and sends nothing.
    const order = what => event => event.currentTarget.getAttribute('aria-disabled') !== 'true' && window.opener && send(window.opener, { say: 'do', design, what });
    const previous = button('Previous', order('previous'));
    const next = button('Next', order('next'));
    const start = button('Start', order('toggle'), { className: 'btn' });
    const more = button('+1 min', order('more'));
    const tools = make('p', { className: 'bar-tools' }, previous, next, start, more);
    const live = make('div', { className: 'bar-live', hidden: true }, make('div', {}, now, then), face, tools);
    const apart = make('p', { className: 'bar-apart', role: 'status' }, 'Connecting to the Discuss page…');
    document.getElementById('content').prepend(make('section', { className: 'room-bar', 'aria-label': 'Projector controls' }, live, apart));

    const name = (word, prompt, none) => [word, ...(prompt ? [make('b', {}, prompt.number), ` ${prompt.title}`] : [none])];
    let last = performance.now();
    let met = false;
    let choice = null;
    const say = what => {
      live.hidden = what !== '';
      if (apart.textContent !== what) apart.textContent = what;
    };
    hear(design, said => {
      if (said.say !== 'state') return;
      last = performance.now();
      met = true;
      say('');
      now.replaceChildren(...name('Now showing: ', said.now, 'nothing. Press “Next” to present the prompt named below, or press “Present” beside any prompt on the Discuss page.'));
      then.replaceChildren(...name('Next: ', said.next, 'none (this is the last one)'));
      showClock(face, said.clock);
      start.textContent = startWord(said.clock.state);
      if (said.lengths?.length > 1 && !choice) {
        choice = lengthButtons(said.lengths, ({ what }) => window.opener && send(window.opener, { say: 'do', design, what }));
        tools.append(choice);
      }
      if (choice) showLength(choice, said.length);
      const able = (el, can) => el.setAttribute('aria-disabled', !can);
      able(previous, said.now && !said.first);
      able(next, said.next);
      // The clock is on the wall: without one there is only a running clock to stop.
      able(start, said.now || said.clock.state === 'running');
      able(more, said.now);
    });
    const ask = () => {
      if (!window.opener || window.opener.closed) return say(met ? 'The Discuss page was closed, so this window shows only the notes.' : 'This window is not connected to a Discuss page, so it shows only the notes.');
      send(window.opener, { say: 'hello', design });
      if (performance.now() - last > PATIENCE) say(met ? 'The Discuss page is not responding: it was closed, or its tab is on another page. Until it reconnects, this window shows only the notes.' : 'The Discuss page cannot be reached, so this window shows only the notes.');
    };
    ask();
    setInterval(ask, 1000);
  }

  const sections = [...document.querySelectorAll('section.prompt')];
  if (sections.length) prompts(sections, document.querySelector('.room'));
  const design = /(?:^|\/)designs\/(\d+)-[^/]+\/facilitate\.md$/.exec(html.dataset.page)?.[1];
  if (design && window.name === `dsr-notes-${design}`) notes(design);
})();
