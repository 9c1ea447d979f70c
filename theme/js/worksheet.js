// @ts-nocheck
// Edits, commits and stores a <design-worksheet name="NN">, and imports and exports it as worksheet.toml. Intervals are
// committed singly or all at once, and a first commit never changes. docs/stored-formats.md describes the file and the
// storage keys.
//
// The fields have names such as `answers.ID.low` and `verdict.strongest`. `.worksheet-data` is JSON with the guided
// view's mechanisms, notes and diagrams. It also has the former questions: `became` names each one's replacement, and
// `html` holds its fieldset.
import * as Drafts from './answers/drafts.js';
import * as Recent from './answers/recent.js';
import * as files from './common/files.js';
import { lossWarning } from './common/loss-warning.js';
import { focusTarget } from './common/make.js';
import { onSaveKey } from './common/save-key.js';
import { setText } from './common/set-text.js';
import { store } from './common/store.js';
import * as typed from './common/typed.js';
import { day } from './common/values.js';
import { announce, spoilers } from './worksheets/gates.js';
import { brokenLimit, suggestFix, widthRule } from './worksheets/intervals.js';
import { wasReplaced } from './worksheets/replaced.js';
import * as sheetToml from './worksheets/worksheet-toml.js';

const LARGEST_FILE = 1024 * 1024;
const { FIELDS, VERDICT, parseEnd: end, intervalOf: ends, rank: says } = sheetToml;
const { interval } = typed;

const make = (tag, props = {}, ...children) => {
  const el = document.createElement(tag);
  for (const [key, value] of Object.entries(props)) {
    if (key in el) el[key] = value; else el.setAttribute(key, value);
  }
  el.append(...children);
  return el;
};

// Why an answer cannot be committed, or null. The same rules as `cargo learn`.
const objection = (answer, q) => {
  if (!answer.low.trim() && !answer.high.trim()) return 'not answered yet.';
  if (!answer.low.trim() || !answer.high.trim()) return 'enter both a low and a high value.';
  const read = [end(answer.low, q), end(answer.high, q)];
  const doubt = read.find(({ why }) => why);
  if (doubt) return doubt.why;
  return brokenLimit(read.map(({ value }) => value), q);
};

const faultyField = q => [q.inputs.low, q.inputs.high].find(input => end(input.value, q).why) ?? q.inputs.low;

const offer = (answer, q) => suggestFix(answer, { low: end(answer.low, q), high: end(answer.high, q) }, q);

// How the two fields are understood: "40 to 120 ms", "40 to … ms", or what is in doubt.
const heard = (answer, q) => {
  const read = [answer.low, answer.high].map(text => (text.trim() ? end(text, q) : null));
  if (!read.some(Boolean)) return '';
  const turned = read[0]?.value > read[1]?.value ? '. Put the smaller number first.' : '';
  return read.find(one => one?.why)?.why ?? `Read as ${typed.withUnit(read.map(one => (one ? typed.forDisplay(one.value) : '…')).join(' to '), q.unit)}${turned}`;
};

class Worksheet extends HTMLElement {
  connectedCallback() {
    if (this.ready) return;
    this.ready = true;
    this.number = this.getAttribute('name');
    this.key = 'dsr.worksheet.' + this.number;
    this.form = this.querySelector('form.worksheet');
    this.design = this.form.dataset.design;
    const data = this.data = JSON.parse(this.querySelector('.worksheet-data').textContent);
    const prepared = el => {
      const id = el.dataset.question;
      const limit = widthRule(el.dataset.scale);
      el.querySelector('.interval').before(make('p', { className: 'q-rule' }, make('b', {}, 'Give an interval that you are 90% sure of. '), limit));
      const note = make('p', { className: 'q-first', hidden: true });
      const read = make('p', { className: 'q-read', hidden: true });
      const wrong = make('p', { className: 'q-wrong', id: `wrong-${this.number}-${id}`, hidden: true });
      el.querySelector('.interval').after(read, wrong);
      el.id ||= `question-${this.number}-${id}`;
      el.append(note);
      const inputs = Object.fromEntries(FIELDS.map(f => [f, el.querySelector(`[name="answers.${id}.${f}"]`)]));
      return [id, { el, note, read, wrong, inputs, text: el.querySelector('legend').textContent.trim(), scale: el.dataset.scale, unit: el.dataset.unit }];
    };
    // Each question with those that stood in its place before: a sheet that says something to one of them goes on asking it.
    this.places = [...this.querySelectorAll('.question')].map(el => {
      const former = data.questions.filter(q => q.became === el.dataset.question).map(q => make('template', { innerHTML: q.html }).content.firstElementChild);
      return new Map([el, ...former].map(prepared));
    });
    this.message = make('div', { className: 'sheet-message', ...focusTarget(`message-${this.number}`), hidden: true });
    this.kept = make('p', { className: 'sheet-kept', role: 'status' });
    this.live = make('p', { className: 'sr', role: 'status' });
    this.commitButton = make('button', { type: 'button', className: 'btn commit-all', onclick: () => this.ask() }, 'Commit worksheet');
    // With `accept`, iOS would grey out a .toml file, because it doesn't know the extension.
    this.file = make('input', { type: 'file', hidden: true, onchange: () => this.import() });
    this.append(this.message, make('p', { className: 'sheet-actions' }, this.commitButton,
      make('button', { type: 'button', className: 'btn quiet', onclick: () => this.export() }, 'Save as worksheet.toml'),
      make('button', { type: 'button', className: 'btn quiet', onclick: () => this.file.click() }, 'Open a worksheet.toml'),
      make('button', { type: 'button', className: 'btn quiet', onclick: () => this.print() }, 'Print this form'), this.file), this.kept, this.live);

    const stored = this.load();
    this.sheet = stored ?? sheetToml.blank(this);
    this.unsaved = new Set(); // names of fields that were typed into since the sheet was saved
    this.show();
    if (!stored) setText(this.kept, store.otherPortNotice() ?? '');
    this.form.addEventListener('submit', e => e.preventDefault());
    this.form.addEventListener('input', e => this.typed(e.target));
    onSaveKey(this, () => this.saveAgain());
    // Whoever leaves at once after a key loses nothing.
    addEventListener('pagehide', () => this.saving && this.save());
    document.addEventListener('dsr:leave', () => this.saving && this.save());
    // Another tab wrote: take what it has, but never let go of a first commit.
    addEventListener('storage', e => {
      if (e.key !== this.key || e.newValue === null) return;
      const other = this.read(e.newValue);
      if (other) this.merge(other);
    });
    if (this.sheet.committed) announce(this.number);
  }

  read(text) {
    return sheetToml.fromJson(this, text);
  }

  load() {
    const text = store.get(this.key);
    if (text === null) return null;
    const sheet = this.read(text);
    if (sheet) return sheet;
    // Damaged, or from a newer edition: set it aside untouched and say so.
    store.setAside(this.key);
    this.fault('The worksheet saved in this browser could not be read. It has been set aside, not deleted, and you are starting with an empty worksheet. If you have a saved worksheet.toml, you can open it below.');
    return null;
  }

  save() {
    clearTimeout(this.saving);
    this.saving = null;
    this.sheet.updated = new Date().toISOString();
    const trouble = store.set(this.key, JSON.stringify(this.sheet));
    if (!trouble) this.unsaved.clear();
    setText(this.kept, trouble ? `${trouble}. Your answers will be lost when you leave this page, so save them as worksheet.toml.` : `Saved in this browser only. ${lossWarning('also save your answers as worksheet.toml')}`.trim());
    this.kept.classList.toggle('save-error', trouble !== null);
    return trouble;
  }

  saveAgain() {
    if (!this.read(store.get(this.key) ?? '')) {
      // Storing an untouched worksheet would mark the design as started.
      if (!this.sheet.updated && !this.unsaved.size) return { note: 'There is nothing to save yet. Your answers are saved as you type.' };
      store.setAside(this.key);
    }
    return { subject: 'Your worksheet is', saveError: this.save(), rescue: 'Save it as worksheet.toml before you leave this page.' };
  }

  // The page from the sheet.
  show() {
    this.questions = new Map(this.places.map(place => {
      const [id, q] = [...place].find(([id]) => id in this.sheet.answers);
      for (const { el } of place.values()) if (el !== q.el && el.isConnected) el.replaceWith(q.el);
      return [id, q];
    }));
    for (const [id, q] of this.questions) {
      const answer = this.sheet.answers[id];
      for (const f of FIELDS) {
        const input = q.inputs[f];
        if (!input || input.value === answer[f]) continue;
        input.value = answer[f];
      }
      const done = answer.first.length === 2;
      q.note.hidden = !done;
      q.note.textContent = done ? `First commit: ${interval(answer.first, q.unit)}. Only this interval is scored.` : '';
      q.el.classList.toggle('committed', done);
      this.hear(id);
    }
    for (const k of VERDICT) {
      const input = this.form.elements['verdict.' + k];
      if (input && input.value !== this.sheet.verdict[k]) input.value = this.sheet.verdict[k];
    }
    this.commitButton.hidden = this.sheet.committed !== null;
    this.classList.toggle('is-committed', this.sheet.committed !== null);
    this.form.querySelectorAll('textarea').forEach(grow);
    this.form.querySelectorAll('input, textarea').forEach(onPaper);
    this.dispatchEvent(new Event('dsr:sheet'));
  }

  typed(input) {
    const [part, id, field] = input.name.split('.');
    this.unsaved.add(input.name);
    Recent.touch(`${this.number}/predict`);
    if (part === 'verdict') this.sheet.verdict[id] = input.value;
    else this.sheet.answers[id][field] = input.value;
    if (input.matches('textarea')) grow(input);
    onPaper(input);
    const q = this.questions.get(id);
    // A complaint goes as soon as it no longer holds; a new one waits for the next commit.
    if (q?.inputs.low.hasAttribute('aria-invalid')) this.mark(q, objection(this.sheet.answers[id], q));
    if (field === 'low' || field === 'high') {
      this.hear(id);
      // Said aloud once, when the hand rests.
      clearTimeout(this.saying);
      this.saying = setTimeout(() => { setText(this.live, q.read.textContent); }, 1000);
    }
    clearTimeout(this.saving);
    this.saving = setTimeout(() => this.save(), 150);
  }

  // What is understood stands below the fields while one types; after the commit only where it differs from the frozen answer.
  hear(id) {
    const q = this.questions.get(id);
    const answer = this.sheet.answers[id];
    const choice = offer(answer, q);
    const use = value => make('button', { type: 'button', className: 'btn quiet', onclick: () => {
      q.inputs[choice.field].value = typed.bare(value);
      this.typed(q.inputs[choice.field]);
      // “1,200 to 1,800” takes one click, because both ends use the comma in the same way.
      const next = offer(answer, q);
      if (choice.values.length === 2 && next?.values.length === 2 && typedAlike) q.read.querySelectorAll('button')[choice.values.indexOf(value)].click();
      else (q.read.querySelector('button') ?? q.inputs.high).focus();
    } }, `Use ${typed.bare(value)}`);
    const typedAlike = answer.low.includes(',') === answer.high.includes(',');
    q.read.replaceChildren(...(choice ? [choice.words, ...choice.values.flatMap(value => [' ', use(value)])] : [heard(answer, q)]));
    q.read.hidden = !q.read.textContent || !q.wrong.hidden || (answer.first.length > 0 && answer.first.join() === ends(answer, q).join());
  }

  mark(q, what) {
    q.wrong.hidden = what === null || offer(this.sheet.answers[q.el.dataset.question], q) !== null;
    q.wrong.textContent = what === null ? '' : what[0].toUpperCase() + what.slice(1);
    for (const f of ['low', 'high']) {
      if (what === null) {
        q.inputs[f].removeAttribute('aria-invalid');
        q.inputs[f].removeAttribute('aria-describedby');
      } else {
        q.inputs[f].setAttribute('aria-invalid', 'true');
        q.inputs[f].setAttribute('aria-describedby', q.wrong.id);
      }
    }
    this.hear(q.el.dataset.question);
  }

  // A first commit can never be changed: all answers as they were understood, once more, before they freeze.
  ask() {
    if (this.sheet.committed) return;
    const wrong = [];
    for (const [id, q] of this.questions) {
      const what = this.sheet.answers[id].first.length ? null : objection(this.sheet.answers[id], q);
      this.mark(q, what);
      if (what !== null) wrong.push(make('li', {}, make('a', { href: '#' + q.el.id, onclick: e => { e.preventDefault(); faultyField(q).focus(); } }, q.text), ' ' + what[0].toUpperCase() + what.slice(1)));
    }
    if (wrong.length) {
      const n = wrong.length;
      this.fault(`Nothing was committed. ${n} of ${this.questions.size} answers ${n === 1 ? 'needs' : 'need'} attention:`, make('ul', {}, ...wrong));
      return;
    }
    this.message.hidden = true;
    const answers = [...this.questions].filter(([id]) => !this.sheet.answers[id].first.length).flatMap(([id, q]) => [make('dt', {}, q.text), make('dd', {}, interval(ends(this.sheet.answers[id], q), q.unit))]);
    const title = make('p', { id: `sure-${this.number}` }, make('b', {}, 'Commit these answers?'), ' Check them first: your first commit cannot be changed.');
    const close = () => this.sure.close();
    this.sure = make('dialog', { className: 'sheet-sure', tabIndex: -1, onclose: () => this.sure.remove() }, title, make('dl', {}, ...answers), make('p', { className: 'sheet-actions' },
      make('button', { type: 'button', className: 'btn', onclick: () => { close(); this.commit(); } }, 'Commit'),
      make('button', { type: 'button', className: 'btn quiet', onclick: close }, 'Go back')));
    this.sure.setAttribute('aria-labelledby', title.id);
    this.append(this.sure);
    this.sure.showModal();
    this.sure.focus(); // its beginning, and no button that a second Enter would press
  }

  commit() {
    this.freeze([...this.questions.keys()]);
    this.opened();
  }

  // Commits one interval, or says what it needs. Returns whether it is committed.
  commitAnswer(id) {
    const q = this.questions.get(id);
    const what = objection(this.sheet.answers[id], q);
    const choice = q.read.querySelector('button');
    if (!choice) this.mark(q, what);
    if (what === null) this.freeze([id]); else (choice ?? faultyField(q)).focus();
    return what === null;
  }

  freeze(ids) {
    clearTimeout(this.saying);
    // Another tab may have been first: its commits stand.
    const stored = this.read(store.get(this.key) ?? '');
    for (const [id, answer] of Object.entries(this.sheet.answers)) {
      if (stored?.answers[id]?.first.length) answer.first = stored.answers[id].first;
      else if (!answer.first.length && ids.includes(id)) answer.first = ends(answer, this.questions.get(id));
    }
    if (sheetToml.isComplete(this.sheet)) this.sheet.committed ??= stored?.committed ?? new Date().toISOString();
    this.save();
    this.show();
    if (this.sheet.committed) announce(this.number);
  }

  awaitsVerdict() {
    return spoilers.awaitsVerdict(this.sheet, this.data.assessed);
  }

  opened() {
    this.say(`Committed on ${day(this.sheet.committed)}. Only these first answers are scored. In a class, wait for your instructor before you look at the results. To work in a terminal, save the worksheet and run `,
      make('code', {}, `cargo learn check ${this.number}/predict`), `.${this.unsaid()}`);
  }

  // What is still empty and no fault: a debrief lives on it.
  unsaid() {
    const reasons = Object.values(this.sheet.answers).filter(a => !a.reason.trim()).length;
    const lines = (this.data.assessed ? VERDICT : ['decision']).filter(k => !this.sheet.verdict[k].trim()).length;
    const count = (n, one, many) => (n ? [`${n} ${n === 1 ? one : many}`] : []);
    const what = [...count(reasons, 'reason', 'reasons'), ...count(lines, 'verdict field', 'verdict fields')];
    return what.length ? ` You have left ${what.join(' and ')} blank. You will get more out of the ${this.data.assessed ? 'debrief' : 'essay'} if you complete the worksheet.` : '';
  }

  merge(other) {
    this.sure?.close(); // it shows what may no longer be so
    const isReplaced = !this.unsaved.size && wasReplaced(this.number, this, this.sheet);
    const mine = isReplaced ? sheetToml.blank(this) : this.sheet;
    for (const place of this.places) {
      const [own, theirs] = [mine, other].map(sheet => [...place.keys()].find(id => id in sheet.answers));
      if (own === theirs || says(mine.answers[own]) <= says(other.answers[theirs])) continue;
      delete other.answers[theirs];
      other.answers[own] = mine.answers[own];
    }
    // What is being typed here stays; all else is as the other tab has it.
    for (const name of this.unsaved) {
      const [part, id, key] = name.split('.');
      if (part === 'verdict') other.verdict[id] = mine.verdict[id]; else if (id in other.answers) other.answers[id][key] = mine.answers[id][key];
    }
    // Of two first commits the earlier one stands.
    const keep = mine.committed && (!other.committed || mine.committed <= other.committed);
    for (const [name, answer] of Object.entries(other.answers)) {
      const own = mine.answers[name]?.first ?? [];
      if (own.length && (keep || !answer.first.length)) answer.first = own;
    }
    if (keep) other.committed = mine.committed;
    if (sheetToml.isComplete(other)) other.committed ??= new Date().toISOString();
    const news = !this.sheet.committed && other.committed;
    this.sheet = other;
    if (keep && JSON.stringify(mine.answers) !== JSON.stringify(other.answers)) this.save();
    this.show();
    if (news) announce(this.number);
  }

  // This sheet and nothing else of the page.
  print() {
    document.documentElement.classList.add('print-sheet');
    addEventListener('afterprint', () => document.documentElement.classList.remove('print-sheet'), { once: true });
    window.print();
  }

  export() {
    const name = files.save('worksheet.toml', sheetToml.toToml(this, this.sheet), 'text/plain');
    this.say(`Saved as ${name}. Put it in `, make('code', {}, `exercises/${this.design}/`), ' to check it in a terminal.');
  }

  async import() {
    const file = this.file.files[0];
    this.file.value = '';
    if (!file) return;
    try {
      if (await files.isZip(file)) throw new Error('it is a zip file, not a single worksheet. Use “Import a file” on the page “Your data”');
      const text = await files.textOf(file, LARGEST_FILE, 'a worksheet');
      if (/^\s*\{\s*"book"/.test(text)) throw new Error('it is a backup of all your data, not a single worksheet. Use “Import a file” on the page “Your data”');
      const { worksheet: sheet, notes } = sheetToml.fromToml(this, text, this.sheet);
      const before = this.sheet;
      this.replace(sheet);
      const words = [`Opened ${file.name}.`, ...notes].join(' ');
      const lost = texts(before).some((text, i) => text.trim() && text !== texts(sheet)[i]);
      if (!lost) return this.say(words);
      Drafts.keepVersion(`${this.number}/predict`, sheetToml.toToml(this, before), 'replaced');
      // What stood here before comes back at a click, with the first commits that there are by now.
      const back = () => {
        for (const [id, answer] of Object.entries(before.answers)) if (!answer.first.length) answer.first = this.sheet.answers[id]?.first ?? [];
        this.replace({ ...before, committed: before.committed ?? this.sheet.committed });
        this.say('Your previous answers have been restored.');
      };
      this.say(words + ' It replaced the answers you had entered here, which are now under “Other versions” on the page “Your data”. ', make('button', { type: 'button', className: 'btn quiet', onclick: back }, 'Restore previous answers'));
    } catch (error) {
      this.fault(`Could not open ${file.name}: ${error.message}. Nothing was changed.`);
    }
  }

  replace(sheet) {
    const news = !this.sheet.committed && sheet.committed;
    this.sheet = sheet;
    this.save();
    this.questions.forEach(q => this.mark(q, null));
    this.show();
    if (news) announce(this.number);
  }

  say(...what) {
    this.message.setAttribute('role', 'group');
    this.tell(what);
  }

  // What went wrong: read out at once, and in view wherever the page stood.
  fault(...what) {
    this.message.setAttribute('role', 'alert');
    this.tell(what);
  }

  tell(what) {
    this.message.hidden = false;
    this.message.replaceChildren(make('div', { id: `message-${this.number}` }, ...what));
    this.message.focus({ preventScroll: true });
    const show = () => this.message.scrollIntoView({ block: 'center' });
    show();
    requestAnimationFrame(show); // what the message is about may have changed the page's height
  }
}

const texts = sheet => [...Object.values(sheet.answers).flatMap(a => FIELDS.map(f => a[f])), ...Object.values(sheet.verdict)];
const grow = area => {
  area.style.height = 'auto';
  if (area.scrollHeight > area.clientHeight) area.style.height = area.scrollHeight + 2 + 'px';
};

// A field on paper shows what fits into it. Its text stands at its label too, where it prints whole over any number of pages.
const onPaper = field => {
  field.closest('label').dataset.text = field.value.trim();
};

customElements.define('design-worksheet', Worksheet);
