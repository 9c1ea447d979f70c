// @ts-nocheck
// Before the first paint: which theme, and whether the contents stand open. Runs alone, in the head, blocking.

const html = document.documentElement;
let theme = null;
let contents = null;
try {
  theme = localStorage.getItem('dsr.theme');
  contents = localStorage.getItem('dsr.contents');
  if (theme !== null && theme !== 'light' && theme !== 'navy') {
    localStorage.removeItem('dsr.theme'); // not one of ours: back to what the system prefers
    theme = null;
  }
} catch { /* storage is blocked: nothing is remembered, everything else works */ }
theme ??= matchMedia('(prefers-color-scheme: dark)').matches ? 'navy' : 'light';
html.classList.remove('light', 'navy');
html.classList.add('js', theme);
// Beside the text where there is room; on a narrow screen the contents lie over the text and start closed.
// The front page lists the designs itself, so there they are closed unless the reader has opened them.
if (html.dataset.page === 'introduction.md') html.dataset.first = '';
contents ??= 'first' in html.dataset ? 'closed' : 'open';
if (matchMedia('(min-width: 68rem)').matches && contents !== 'closed') html.classList.add('contents-open');
