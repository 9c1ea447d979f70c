// @ts-nocheck
// Code blocks: colours, hidden lines, a copy button.
import { late } from './common/late.js';

(() => {
  const blocks = [...document.querySelectorAll('main pre > code')];
  if (!blocks.length) return;

  const known = blocks.filter(code => /\blanguage-(?!text\b|console\b)\w/.test(code.className));
  if (known.length) {
    const { script, online } = late;
    const language = code => code.className.match(/\blanguage-([\w+-]+)/)[1];
    const colour = () => script(document.documentElement.dataset.highlight)
      .then(() => known.filter(code => hljs.getLanguage(language(code))).forEach(code => hljs.highlightBlock(code)), () => online(colour));
    colour();
  }

  // What is typed of a terminal block: no prompts, no answers, and no notes, which zsh on a Mac takes for arguments. A # within
  // quotation marks or a word is no note.
  const typed = text => text.split('\n').filter(line => line.startsWith('$ ')).map(line => line.slice(1)
    .replace(/("(?:\\.|[^"\\])*"|'[^']*'|\\.|[^\s"'\\]+)|\s+#.*$/g, (_, kept = '') => kept).trim()).filter(Boolean);

  const button = (pre, text) => {
    const b = document.createElement('button');
    b.type = 'button';
    b.textContent = text;
    let tools = pre.querySelector('.code-tools');
    if (!tools) {
      tools = document.createElement('div');
      tools.className = 'code-tools';
      pre.prepend(tools);
    }
    tools.append(b);
    return b;
  };

  blocks.forEach(code => {
    const pre = code.parentElement;
    if (code.querySelector('.boring')) {
      const b = button(pre, 'Show all lines');
      b.setAttribute('aria-pressed', 'false');
      b.addEventListener('click', () => {
        const on = code.classList.toggle('whole');
        b.setAttribute('aria-pressed', on);
      });
    }
    const copy = button(pre, 'Copy');
    const status = document.createElement('span');
    status.className = 'sr';
    status.setAttribute('role', 'status');
    copy.after(status);
    copy.addEventListener('click', async () => {
      const lines = code.matches('.language-console') ? typed(code.textContent) : [];
      try {
        await navigator.clipboard.writeText(lines.length ? lines.join('\n') + '\n' : code.textContent);
        copy.textContent = 'Copied';
      } catch {
        getSelection().selectAllChildren(code);
        copy.textContent = 'Selected';
      }
      status.textContent = copy.textContent;
      setTimeout(() => { copy.textContent = 'Copy'; status.textContent = ''; }, 2000);
    });
  });
})();
