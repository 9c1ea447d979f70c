// What a reader does with a worksheet. These work in Playwright and, for Firefox, in Puppeteer.

/** Answers every question of a worksheet, in the class view; `over` names other intervals for some. */
export const fill = (page, over = {}) => page.evaluate(entries => {
  document.querySelector('.is-guided .view-toggle')?.click();
  for (const el of document.querySelectorAll('design-worksheet .question')) {
    const id = el.dataset.question;
    const [low, high] = entries[id] ?? (el.dataset.scale === 'share' ? ['20', '45'] : ['1 200', '4800']);
    for (const [field, value] of [['low', low], ['high', high], ['reason', `Because of “${id}” \\ and\nso "on"`]]) {
      const input = el.querySelector(`[name="answers.${id}.${field}"]`);
      input.value = value;
      input.dispatchEvent(new Event('input', { bubbles: true }));
    }
  }
  // The capstone's results wait for a verdict.
  for (const field of document.querySelector('design-worksheet').data.assessed ? ['decision', 'reverses_when'] : []) {
    const input = document.querySelector(`[name="verdict.${field}"]`);
    input.value = 'A';
    input.dispatchEvent(new Event('input', { bubbles: true }));
  }
}, over);

/** Commits a worksheet: the button, and the last look at what will be frozen. */
export const commit = page => page.evaluate(() => {
  document.querySelector('.sheet-actions button').click();
  document.querySelector('.sheet-sure[open] .btn')?.click();
});

/** Goes through a committed worksheet's results, trying the mechanisms of each miss in turn. */
export const explainMisses = page => page.evaluate(() => {
  const body = document.querySelector('.guide-body');
  for (let clicks = 0; !body.textContent.includes('You have solved step 1'); clicks++) {
    if (clicks > 50) throw new Error(`step 1 cannot be solved: ${body.textContent}`);
    const options = [...body.querySelectorAll('.answer-option')];
    (options[options.findIndex(option => option.ariaPressed === 'true') + 1] ?? body.querySelector('.btn')).click();
  }
});
